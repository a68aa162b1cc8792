//! Storms: random fault schedules drawn from a seed.
//!
//! The *configuration* is drawn first: which kinds of fault occur, and how often. Runs with a few frequent kinds of
//! fault find bugs that runs with many rare kinds miss (Groce et al.: Swarm Testing, 2012). In some storms only nodes
//! fail, because some guarantees hold only on a well-behaved network. Faults come in bursts, aimed at important nodes.
//! Then everything heals, and the run stays quiet for as long as the protocol may need to recover, so that lasting
//! damage shows.

mod bursts;
mod crosswise;
mod tolerated;

use super::draw::Draw;
use netsplit_analysis::tolerance::Allowance;
use netsplit_protocols::About;
use netsplit_run::arguments::{Arguments, SOME_NODES};
use netsplit_run::model::{Expectation, Prose, Scenario};
use netsplit_run::names;
use netsplit_run::open::open_to_judge;
use netsplit_run::program;
use netsplit_run::tree::Tree;
use netsplit_run::{Capabilities, check};
use netsplit_sim::{Intervention, Link, Manner, Moment, NodeId, Planned, Prominence, Span, Target, Time};
use netsplit_text::CollectMap;
use std::ops::RangeFrom;

/// The scenario with everything that goes wrong, and what clients ask, drawn from the seed. Nodes, settings, bugs and
/// topology stay as they are; no disk lies that did not before, since no protocol promises anything then. Faults that
/// the scenario does not [tolerate](Scenario::tolerates) are left out.
pub fn generate(base: &Scenario, seed: u64) -> Scenario {
    let Ok(about) = check::protocol(base) else {
        return Scenario { seed, ..base.clone() };
    };
    let mut draw = Draw::new(seed);
    let storm_ends = Time::ZERO + draw.millis(1_500, 6_000);
    let quiet_from = storm_ends + Span::millis(1_000); // until then clients ask
    let quiet_ends = quiet_from + about.settles.max(Span::millis(500));
    let only_crashes = draw.one_in(4);
    let mut scenario = Scenario {
        name: String::new(),
        prose: Prose { title: format!("Seed {seed}"), watch: "Faults and operations drawn from the seed.".to_owned() },
        prose_zh: Some(Prose {
            title: format!("种子 {seed}"), watch: "故障与操作均由种子抽取。".to_owned()
        }),
        seed,
        until: quiet_ends + Span::millis(1),
        link: if draw.one_in(3) { base.link } else { draw.link() },
        disk: if draw.one_in(3) { draw.any_millis(1, 30) } else { base.disk },
        timeline: Vec::new(),
        workload: Vec::new(),
        expect: base.expect.iter().filter(|expected| whatever_happens(expected)).cloned().collect(),
        ..base.clone()
    };
    if draw.one_in(3) && !only_crashes {
        scenario.link = draw.bad_link(scenario.link);
    }
    let allowance = Allowance::new(about, base, None);
    (scenario.link, scenario.disk) = allowance.network(base, scenario.link, scenario.disk);
    for _ in 0..draw.0.below(3) {
        let workload = draw.workload(about, &scenario, quiet_from);
        scenario.workload.extend(workload);
    }
    if unused_values(base).is_some() {
        // Each workload counts from 0.
        scenario.workload.truncate(1);
    }
    netsplit_analysis::tolerance::slow_down(allowance.tolerance(), &mut scenario.workload);
    let (chiefs, mut in_charge) = in_charge(base);
    // Nobody can be named by a role that the protocol does not list.
    in_charge.retain(|name| about.roles.iter().any(|role| role.name == *name));
    let any = draw.0.pick(about.roles).map_or("down", |role| role.name);
    let favourite = draw.0.pick(&in_charge).copied().filter(|_| draw.one_in(2)).unwrap_or(any);
    let is_test = Capabilities::of(base).is_maelstrom_test;
    let exposed = is_test.then(|| only_nodes(about, &scenario));
    let mut storm = Storm {
        draw,
        about,
        scenario: exposed.as_ref().unwrap_or(&scenario),
        favourite,
        chief_role: in_charge.first().copied(),
        chiefs,
        unused_values: unused_values(&scenario),
        timeline: Vec::new(),
    };
    storm.rage(storm_ends, if only_crashes { &Storm::CRASHES } else { &Storm::BURSTS });
    storm.corrupt(storm_ends);
    storm.restart_all(storm_ends);
    if !only_crashes {
        storm.repair_all(storm_ends, base);
    }
    let chief = storm.chief();
    storm.ask(chief, quiet_ends); // whoever is stuck is looked at once more
    if !only_crashes {
        // Drawn apart, so that what else is drawn from a seed stays as it is.
        storm.draw = Draw::new(seed ^ CROSSWISE);
        storm.cross(storm_ends);
    }
    if netsplit_run::script::design(base).is_some() {
        // A script may drop a request for one deadline after a fault, and settles within two. This request it owes.
        storm.ask(chief, quiet_from + Span(quiet_ends.since(quiet_from).0 / 2 - Span::millis(100).0));
    }
    if allowance.tolerance().is_stated() {
        storm.keep_to(allowance, storm_ends);
    }
    let mut timeline = storm.timeline;
    if is_test {
        // The test has its own requests, and makes them until the storm ends.
        timeline.retain(|planned| !matches!(planned.what, Intervention::Invoke(..)));
        let rate = Draw::new(seed).between(16, 32) as u32;
        let test = program::with_requests(Scenario { timeline, workload: Vec::new(), ..scenario }, rate);
        return netsplit_run::program::with_crash_modes(
            program::with_time_limit(test, storm_ends.since(Time::ZERO)),
            netsplit_run::program::Kills::Anywhere,
        );
    }
    for planned in &mut timeline {
        if let Intervention::Invoke(target, op) = &mut planned.what {
            *target = names::receiver(about, base, target.clone(), op);
        }
    }
    for workload in &mut scenario.workload {
        let Some(first) = workload.ops.first().cloned() else { continue };
        workload.at = names::receiver(about, base, workload.at.clone(), &first);
        workload.ops.retain(|op| *op == first || names::receiver(about, base, workload.at.clone(), op) == workload.at);
    }
    Scenario { timeline, ..scenario }
}

/// The values above those of a scenario's workloads, if a search must not send one value twice. Somebody's own script may
/// rely on that. The catalogue's protocols do not, and an exercise says itself what is sent.
pub fn unused_values(scenario: &Scenario) -> Option<RangeFrom<u64>> {
    let Capabilities { can_edit_source, is_maelstrom_test, .. } = Capabilities::of(scenario);
    let is_own = can_edit_source && !is_maelstrom_test && netsplit_run::script::levels(scenario).is_empty();
    let turns = scenario.workload.iter().map(|it| it.until.since(it.from).0 / it.every.0.max(1) + 1);
    is_own.then(|| turns.fold(1_000, u64::max)..)
}

/// A program's scenario without its clients and services, which no fault may strike.
fn only_nodes(about: &About, scenario: &Scenario) -> Scenario {
    let mut scenario = scenario.clone();
    scenario.nodes.extend(about.parts[1..].iter().map(|part| (part.name.to_owned(), 0)));
    scenario
}

/// Whether something is expected of every run. The rest is about what the scenario itself plans: so many answers, a leader at
/// some moment.
fn whatever_happens(expected: &Expectation) -> bool {
    matches!(expected, Expectation::Consistent(_, true))
}

/// What sets these draws apart from the others of a seed.
const CROSSWISE: u64 = 0x0c60_55e1_0000_0000;

/// Who is in charge when all is calm, and the roles they play: what befalls those matters most.
fn in_charge(base: &Scenario) -> (Vec<NodeId>, Vec<&'static str>) {
    if Capabilities::of(base).is_maelstrom_test {
        return Default::default(); // its nodes show no roles
    }
    let calm = Scenario {
        nodes: base.nodes.clone(),
        until: Time::ZERO + Span::secs(1),
        ..Scenario::new(&base.protocol).configured_like(base)
    };
    let until = calm.until;
    let Ok(mut session) = open_to_judge(calm) else { return Default::default() };
    session.advance(until, 5_000);
    let faces = session.nodes().into_iter().filter_map(|node| Some((node.id, node.face?)));
    let leading = faces.filter(|(_, face)| face.prominence == Prominence::Leading);
    let (nodes, mut roles): (_, Vec<_>) = leading.map(|(node, face)| (node, face.role)).unzip();
    roles.dedup();
    (nodes, roles)
}

/// Writes a burst of faults from a moment on, and says when it is over.
type Burst<'s> = fn(&mut Storm<'s>, Time) -> Time;

struct Storm<'s> {
    draw: Draw,
    about: &'static About,
    scenario: &'s Scenario,
    /// The role that this storm is aimed at more than at others.
    favourite: &'static str,
    /// The role of those who are in charge.
    chief_role: Option<&'static str>,
    /// Who is in charge when all is calm.
    chiefs: Vec<NodeId>,
    /// The values for its requests, if none may come twice.
    unused_values: Option<RangeFrom<u64>>,
    timeline: Vec<Planned<Tree>>,
}

impl<'s> Storm<'s> {
    fn at(&mut self, at: Time, what: Intervention<Tree>) {
        self.timeline.push(Planned { when: Moment { at, after: 0 }, what });
    }
    fn target(&mut self) -> Target {
        if self.draw.one_in(2) { self.favourite() } else { self.draw.target(self.about, self.scenario) }
    }
    fn favourite(&self) -> Target {
        Target::Role(self.favourite.to_owned())
    }
    fn node(&mut self) -> NodeId {
        self.draw.node(self.about, self.scenario)
    }
    /// Whoever is in charge when all is calm, if anybody is.
    fn chief(&mut self) -> NodeId {
        match self.draw.0.pick(&self.chiefs).copied() {
            Some(chief) if !self.draw.one_in(3) => chief,
            _ => self.node(),
        }
    }
    /// Somebody who asks, as a rule.
    fn client(&mut self) -> NodeId {
        let clients: Vec<NodeId> = names::clients(self.about, self.scenario).collect();
        match self.draw.0.pick(&clients).copied() {
            Some(client) if !self.draw.one_in(4) => client,
            _ => self.node(),
        }
    }
    fn nodes(&self) -> u16 {
        names::total(self.about, self.scenario) as u16
    }
    /// An operation for once.
    fn filled_in(&mut self, mut op: Tree, now: Time) -> Tree {
        let value = self.unused_values.as_mut().and_then(Iterator::next).unwrap_or(now.0 / 1_000);
        let last = value.saturating_sub(1).to_string();
        Arguments::of(self.about, self.scenario).fill_in(&mut op, &last, &mut self.draw.0);
        let names = names::names(self.about, self.scenario);
        let mut node = || names.get(self.node().index()).cloned().unwrap_or_default();
        let first = node();
        filled_in(op, &value.to_string(), &first, &mut node)
    }
    /// Some moment, to a tenth of a millisecond.
    fn between(&mut self, from: Time, until: Time) -> Time {
        const TENTH: u64 = 100_000;
        from + Span(self.draw.0.below(until.since(from).0 / TENTH + 1) * TENTH)
    }
    /// About as long as a message takes.
    fn moment(&mut self) -> Span {
        self.draw.millis(0, 25)
    }
    /// Some of the nodes, each once.
    fn some_nodes(&mut self, count: usize) -> Vec<NodeId> {
        self.some_of(self.nodes(), count)
    }
    /// Some of those that play the first part: the others are clients, and the like.
    fn some_of_the_first(&mut self, count: usize) -> Vec<NodeId> {
        self.some_of(names::count(self.scenario, &self.about.parts[0]), count)
    }
    fn some_of(&mut self, nodes: u16, count: usize) -> Vec<NodeId> {
        let mut nodes: Vec<NodeId> = (0..nodes).map(NodeId).collect();
        let mut some = Vec::new();
        while some.len() < count && !nodes.is_empty() {
            let at = self.draw.0.below(nodes.len() as u64) as usize;
            some.push(nodes.swap_remove(at));
        }
        some
    }

    fn rage(&mut self, until: Time, bursts: &[Burst<'s>]) {
        let kinds: Vec<Burst<'s>> =
            (0..self.draw.between(1, 4)).filter_map(|_| self.draw.0.pick(bursts).copied()).collect();
        let calm_between = self.draw.any_millis(40, 600);
        let overlap = self.draw.one_in(2);
        let mut now = Time::ZERO + self.draw.any_millis(1, 500);
        while now < until {
            if let Some(burst) = self.draw.0.pick(&kinds).copied() {
                let over = burst(self, now);
                now = if overlap { now } else { over };
            }
            now += self.draw.millis(1, 1 + calm_between.0 / 1_000_000 * 2);
        }
        self.timeline.retain(|planned| planned.when.at < until);
    }

    /// As many nodes as the protocol puts up with become liars, most of them for good; whoever is in charge when all is
    /// calm is often one.
    fn corrupt(&mut self, until: Time) {
        let most = names::liars(self.about, self.scenario);
        if most == 0 {
            return;
        }
        let honest = names::count(self.scenario, &self.about.parts[0]);
        let mut left: Vec<NodeId> = (0..honest).map(NodeId).collect();
        let count = if self.draw.one_in(4) { self.draw.between(0, u64::from(most)) } else { u64::from(most) };
        for _ in 0..count {
            let chief = left.iter().position(|node| self.chiefs.contains(node)).filter(|_| self.draw.one_in(2));
            let at = chief.unwrap_or_else(|| self.draw.0.below(left.len() as u64) as usize);
            let liar = left.swap_remove(at);
            let mut now = if self.draw.one_in(2) { Time::ZERO } else { Time::ZERO + self.draw.millis(0, 1_000) };
            while now < until {
                let manner = self.draw.0.pick(&Manner::LIES).copied().unwrap_or_default();
                self.at(now, Intervention::Turn(liar.into(), manner));
                now += self.draw.any_millis(200, 8_000);
            }
            if self.draw.one_in(4) {
                self.at(until, Intervention::Turn(liar.into(), Manner::Honest));
            }
        }
    }

    /// Everybody is up.
    fn restart_all(&mut self, at: Time) {
        for node in (0..self.nodes()).map(NodeId) {
            self.at(at, Intervention::Restart(node.into()));
        }
    }

    /// Everything else works again.
    fn repair_all(&mut self, at: Time, base: &Scenario) {
        self.at(at, Intervention::Heal);
        self.at(at, Intervention::Network(Link { latency: self.scenario.link.latency, ..base.link }));
        for node in (0..self.nodes()).map(NodeId) {
            self.at(at, Intervention::Resume(node.into()));
            self.at(at, Intervention::Clock(node.into(), 0, 0));
            self.at(at, Intervention::Disk(node.into(), base.disk, base.disk_lies));
        }
    }
}

/// The gaps of a workload's form, filled in with this value and one key; each of a list with another node.
pub fn filled_in(op: Tree, value: &str, node: &str, more: &mut impl FnMut() -> String) -> Tree {
    match op {
        Tree::Text(text) if text == SOME_NODES => Tree::List(vec![Tree::Text(node.to_owned())]),
        Tree::Text(text) => Tree::Text(text.replace("{k}", "k0").replace("{n}", value).replace("{node}", node)),
        Tree::List(items) => Tree::List(items.into_iter().map(|item| filled_in(item, value, &more(), more)).collect()),
        Tree::Map(fields) => {
            Tree::Map(fields.into_iter().map(|(name, it)| (name, filled_in(it, value, node, more))).collect_map())
        }
        other => other,
    }
}
