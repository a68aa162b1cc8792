//! Validates a scenario's bounds and names. Files and links go through the same [`check`], so both accept the same
//! scenarios.

use crate::capabilities::Capabilities;
use crate::model::{Expectation, Scenario, Workload};
use crate::problem::Problem;
use crate::start_table::TableError;
use crate::stored::config;
use crate::tolerance::TOLERATES;
use crate::tree::Tree;
use crate::{Link, catalogue};
use crate::{names, sites, start_table};
use netsplit_protocols::any::Obstacle;
use netsplit_protocols::{About, FieldKind, Impossible, OpForm, Words, words};
use netsplit_sim::{
    Bilingual, Clock, Intervention, Latency, Localise, MsgName, NodeId, Planned, Span, Target, Time, Timing, Topology,
    told,
};
use netsplit_text::words::Misspelt;
use serde_json::Value;
use std::collections::BTreeSet;

/// The most nodes a scenario can have.
pub const MOST_NODES: u16 = 2_000;
/// The longest run, and the longest of anything within it.
pub const LONGEST: Span = Span::secs(3_600);
/// The most entries a timeline can have after repetition, and the most that people can add.
pub const MOST_PLANNED: usize = 20_000;
/// The most that all those together may weigh: what they hold is repeated with them. It keeps every find small enough for
/// a file and a link.
const HEAVIEST_PLAN: u64 = 200_000;
/// The most operations that workloads can generate before the run. A closed loop makes most of its own while the run plays.
pub(crate) const MOST_OPS: u64 = 100_000;
/// A workload without `at` becomes one for each node that asks.
const MOST_WORKLOADS: usize = MOST_NODES as usize;
/// A skewed workload needs a table of its keys. All tables together are at most as large as so many of the largest.
const MOST_KEY_TABLES: usize = 32;
const MOST_FORMS: usize = 64;
const MOST_EXPECTATIONS: usize = 64;
const MOST_SPECIAL: usize = 10_000;
const MOST_EDGES: usize = 20_000;
const MOST_KEYS: u32 = 1_000_000;
const MOST_SKEW: u32 = 4;
pub(crate) const LONGEST_NAME: usize = 100;
pub(crate) const LONGEST_TEXT: usize = 2_000;
pub(crate) const LARGEST_TREE: usize = 1_000;
/// It bounds a script and a program's source, too.
pub(crate) const LARGEST_SETTING: usize = 40_000;

/// Why a scenario cannot be played.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", self.localise().en)]
pub struct Unplayable {
    /// Where, as a path through the scenario file.
    pub place: Vec<Step>,
    /// What is wrong there...
    pub problem: Box<Problem>,
    /// ...in English.
    pub message: String,
}

impl Localise for Unplayable {
    fn localise(&self) -> Bilingual {
        let what = Bilingual { en: self.message.clone(), zh: self.problem.localise().zh };
        told!([what], "{}{what}", "{}{what}", prefix(&self.place))
    }
}

/// A step into a scenario file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Step {
    /// Into a table.
    Key(String),
    /// Into a list, counted from 0.
    Index(usize),
}

impl From<&str> for Step {
    fn from(key: &str) -> Step {
        Step::Key(key.to_owned())
    }
}
impl From<usize> for Step {
    fn from(index: usize) -> Step {
        Step::Index(index)
    }
}

/// The place as it stands before a message: `nodes.server: `.
pub fn prefix(place: &[Step]) -> String {
    let mut text = String::new();
    for step in place {
        match step {
            Step::Key(key) if text.is_empty() => text.push_str(key),
            Step::Key(key) => text.extend([".", key]),
            Step::Index(index) => text.push_str(&format!("[{}]", index + 1)),
        }
    }
    if !text.is_empty() {
        text.push_str(": ");
    }
    text
}

impl Unplayable {
    /// Something is wrong right here.
    pub fn new(problem: Problem) -> Unplayable {
        Unplayable { place: Vec::new(), message: problem.to_string(), problem: Box::new(problem) }
    }
    /// The same, seen from one step further out.
    #[must_use]
    pub fn within(mut self, step: impl Into<Step>) -> Unplayable {
        self.place.insert(0, step.into());
        self
    }
}

type Verdict = Result<(), Unplayable>;

/// Puts a place on what is found there.
pub(crate) trait Within {
    fn within(self, step: impl Into<Step>) -> Self;
}
impl<T> Within for Result<T, Unplayable> {
    fn within(self, step: impl Into<Step>) -> Result<T, Unplayable> {
        self.map_err(|unplayable| unplayable.within(step))
    }
}

fn ensure(holds: bool, problem: impl FnOnce() -> Problem) -> Verdict {
    if holds { Ok(()) } else { Err(Unplayable::new(problem())) }
}

fn each<T>(items: &[T], most: usize, check: impl Fn(&T) -> Verdict) -> Verdict {
    ensure(items.len() <= most, || Problem::Entries { count: items.len(), most })?;
    items.iter().enumerate().try_for_each(|(index, item)| check(item).within(index))
}

/// The protocol of a scenario, as its settings make it: a script has roles and requests of its own.
///
/// # Errors
/// There is no such protocol, or the script has a mistake.
pub fn protocol(scenario: &Scenario) -> Result<&'static About, Unplayable> {
    let found = catalogue::find(&scenario.protocol);
    let protocol = found.ok_or_else(|| Unplayable::new(catalogue::unknown(&scenario.protocol)).within("protocol"))?;
    match (protocol.about_with)(scenario.protocol_config()) {
        Ok(about) => Ok(about),
        Err(Obstacle::Impossible(it)) => {
            let setting = it.setting;
            Err(Unplayable::new(Problem::Impossible(it)).within(setting).within("config"))
        }
        // Which setting is to blame is found out when the run starts.
        Err(_) => Ok(protocol.about),
    }
}

/// Checks bounds and names. What only the protocol can judge (its settings, the fields of its operations) is left to
/// [`open`](crate::open()). Returns the protocol.
pub fn check(scenario: &Scenario) -> Result<&'static About, Unplayable> {
    // Whatever passes must fit into a link.
    config::whole(scenario).iter().try_for_each(|(key, value)| setting(value).within(key.as_str())).within("config")?;
    let about = protocol(scenario)?;
    let checker = Checker { about, scenario };
    checker.prose()?;
    checker.clockwork()?;
    checker.nodes().within("nodes")?;
    scenario.tolerance.delay.map_or(Ok(()), positive).within("delay").within(TOLERATES)?;
    if let Err(TableError { why, keys }) = start_table::check(scenario) {
        let refusal = Unplayable::new(start_table::problem(why));
        return Err(keys.iter().fold(refusal, |it, key| it.within(key.as_str())).within(start_table::KEY));
    }
    checker.bugs().within("bugs")?;
    checker.network().within("network")?;
    duration(scenario.disk).within("write").within("disk")?;
    checker.planned(&scenario.timeline).within("timeline")?;
    checker.workloads().within("workload")?;
    each(&scenario.expect, MOST_EXPECTATIONS, |expected| checker.expectation(expected)).within("expect")?;
    Ok(about)
}

/// Checks what people did in a run of a scenario that has been checked.
pub fn check_interventions(
    scenario: &Scenario,
    about: &'static About,
    planned: &[Planned<Tree>],
) -> Result<(), Unplayable> {
    Checker { about, scenario }.planned(planned)
}

/// How much there is on a timeline, counted before it is written out.
#[derive(Clone, Default)]
pub struct TimelineSize {
    entries: u64,
    weight: u64,
}

impl TimelineSize {
    /// Counts an entry that happens so many times.
    ///
    /// # Errors
    /// With it, the timeline holds more than a scenario may.
    pub fn add(&mut self, what: &Intervention<Tree>, times: u32) -> Result<(), Unplayable> {
        let weight = match what {
            Intervention::Partition(groups) => 1 + groups.iter().map(|group| 1 + group.len()).sum::<usize>(),
            Intervention::Invoke(_, op) => 1 + weight(op),
            _ => 1,
        };
        self.entries = self.entries.saturating_add(u64::from(times));
        self.weight = self.weight.saturating_add((weight as u64).saturating_mul(u64::from(times)));
        let count = self.entries;
        ensure(count <= MOST_PLANNED as u64, || Problem::Timeline { count, most: MOST_PLANNED })?;
        ensure(self.weight <= HEAVIEST_PLAN, || Problem::HeavyTimeline { most: HEAVIEST_PLAN })
    }
}

struct Checker<'a> {
    about: &'static About,
    scenario: &'a Scenario,
}

impl Checker<'_> {
    fn prose(&self) -> Verdict {
        short(&self.scenario.name, LONGEST_NAME).within("name")?;
        let prose = |prose: &crate::Prose| {
            short(&prose.title, LONGEST_NAME).within("title")?;
            short(&prose.watch, LONGEST_TEXT).within("watch")
        };
        prose(&self.scenario.prose)?;
        self.scenario.prose_zh.as_ref().map_or(Ok(()), prose).within("zh")
    }

    fn clockwork(&self) -> Verdict {
        let Scenario { until, pace, .. } = self.scenario;
        ensure(*until > Time::ZERO, || Problem::NoLength).within("until")?;
        moment(*until).within("until")?;
        ensure(*pace > Span::ZERO, || Problem::NoPace).within("pace")?;
        duration(*pace).within("pace")
    }

    fn nodes(&self) -> Verdict {
        let parts: Vec<_> = self.about.parts.iter().map(|part| part.name).collect();
        for given in self.scenario.nodes.keys() {
            let unknown = || Problem::NoPart { protocol: self.about.name, part: Misspelt::new(given, &parts) };
            ensure(parts.contains(&given.as_str()), unknown).within(given.as_str())?;
        }
        for part in self.about.parts {
            let count = names::count(self.scenario, part);
            let few = || Problem::TooFew { count, least: part.least, part: part.name };
            ensure(count >= part.least, few).within(part.name)?;
        }
        let count = names::total(self.about, self.scenario);
        ensure((1..=u32::from(MOST_NODES)).contains(&count), || Problem::Nodes { count, most: MOST_NODES })
    }

    fn bugs(&self) -> Verdict {
        let bugs: Vec<_> = self.about.bugs.iter().map(|bug| bug.name).collect();
        each(&self.scenario.bugs, bugs.len().max(1), |given| {
            let unknown = || Problem::NoBug { protocol: self.about.name, bug: Misspelt::new(given, &bugs) };
            ensure(bugs.contains(&given.as_str()), unknown)
        })
    }

    fn network(&self) -> Verdict {
        link(&self.scenario.link)?;
        self.topology().within("topology")?;
        let sites = self.scenario.site_plan();
        ensure(sites.is_possible(), || sites::problem(sites::NO_GROUPS, &[])).within("sites")?;
        duration(sites.latency).within("site-latency")?;
        sites.pairs.into_values().try_for_each(duration).within("site-pairs")?;
        match self.scenario.timing {
            Timing::Asynchronous => Ok(()),
            Timing::PartiallySynchronous { gst, bound } => {
                moment(gst).within("gst")?;
                positive(bound).within("bound")
            }
            Timing::Synchronous { round } => positive(round).within("round"),
        }
        .within("timing")?;
        let mut seen = BTreeSet::new();
        let special = &self.scenario.special;
        ensure(special.len() <= MOST_SPECIAL, || Problem::Links { count: special.len(), most: MOST_SPECIAL })?;
        for (index, (from, to, behaviour)) in special.iter().enumerate() {
            let verdict = ensure(seen.insert((*from, *to)), || Problem::LinkTwice)
                .and_then(|()| self.ends(*from, *to))
                .and_then(|()| link(behaviour));
            verdict.within(index).within("link")?;
        }
        Ok(())
    }

    fn topology(&self) -> Verdict {
        match &self.scenario.topology {
            Topology::Random(degree) => {
                let odd = || Problem::Degree { given: *degree, most: MOST_NODES };
                ensure((1..=MOST_NODES).contains(degree), odd).within("random")
            }
            Topology::Edges(edges) => each(edges, MOST_EDGES, |(a, b)| self.ends(*a, *b)).within("edges"),
            _ => Ok(()),
        }
    }

    fn planned(&self, planned: &[Planned<Tree>]) -> Verdict {
        let mut size = TimelineSize::default();
        planned.iter().enumerate().try_for_each(|(index, entry)| size.add(&entry.what, 1).within(index))?;
        each(planned, MOST_PLANNED, |entry| {
            moment(entry.when.at).within("at")?;
            self.intervention(&entry.what).within(crate::faults::of(&entry.what).key)
        })
    }

    fn intervention(&self, what: &Intervention<Tree>) -> Verdict {
        match what {
            Intervention::Crash(target, _)
            | Intervention::Restart(target)
            | Intervention::Pause(target)
            | Intervention::Resume(target)
            | Intervention::Wipe(target)
            | Intervention::Turn(target, _) => self.target(target),
            Intervention::Fire(target, timer) => {
                self.target(target)?;
                timer.as_deref().map_or(Ok(()), |name| short(name, LONGEST_NAME))
            }
            Intervention::Clock(target, offset, drift) => {
                self.target(target)?;
                duration(Span(offset.unsigned_abs()))?;
                let most = Clock::MAX_DRIFT;
                ensure((-most..=most).contains(drift), || Problem::Drift { given: *drift, most })
            }
            Intervention::Disk(target, write, _) => {
                self.target(target)?;
                duration(*write)
            }
            Intervention::Invoke(target, op) => {
                self.target(target)?;
                self.op(op)
            }
            Intervention::Cut(from, to) | Intervention::Mend(from, to) => self.target_pair(from, to),
            Intervention::Relink(from, to, behaviour) => {
                self.target_pair(from, to)?;
                link(behaviour)
            }
            Intervention::Partition(groups) => self.partition(groups),
            Intervention::Heal => Ok(()),
            Intervention::Control(_) => {
                const REFUSAL: Words = words("a program cannot be played by hand", "程序不能手动运行");
                let can_play = Capabilities::of(self.scenario).can_play_by_hand;
                ensure(can_play, || Problem::Impossible(Impossible::new("timeline", REFUSAL)))
            }
            Intervention::Network(behaviour) => link(behaviour),
            Intervention::Drop(message)
            | Intervention::Duplicate(message)
            | Intervention::Deliver(message)
            | Intervention::Damage(message) => self.message(message),
            Intervention::Delay(message, by) => {
                self.message(message)?;
                duration(*by).within("by")
            }
        }
    }

    fn partition(&self, groups: &[Vec<Target>]) -> Verdict {
        let mut seen = BTreeSet::new();
        for target in groups.iter().flatten() {
            self.target(target)?;
            let twice = matches!(target, Target::Node(node) if !seen.insert(*node));
            ensure(!twice, || Problem::TwoSides)?;
        }
        let most = usize::from(MOST_NODES);
        ensure(groups.len() <= most, || Problem::Groups { count: groups.len(), most })
    }

    /// A node may send a message to itself.
    fn message(&self, message: &MsgName) -> Verdict {
        self.node(message.from)?;
        self.node(message.to)
    }

    fn ends(&self, from: NodeId, to: NodeId) -> Verdict {
        self.node(from)?;
        self.node(to)?;
        ensure(from != to, || Problem::LinkToItself)
    }

    fn target_pair(&self, from: &Target, to: &Target) -> Verdict {
        self.target(from)?;
        self.target(to)?;
        let same = matches!((from, to), (Target::Node(a), Target::Node(b)) if a == b);
        ensure(!same, || Problem::LinkToItself)
    }

    fn node(&self, node: NodeId) -> Verdict {
        let count = names::total(self.about, self.scenario);
        ensure(u32::from(node.0) < count, || Problem::NoNode { number: node.0, count })
    }

    fn target(&self, target: &Target) -> Verdict {
        match target {
            Target::Node(node) => self.node(*node),
            Target::Role(role) => self.role(role),
        }
    }

    fn role(&self, role: &str) -> Verdict {
        let roles = target_roles(self.about);
        ensure(roles.contains(&role), || Problem::NoRole(Misspelt::new(role, &roles)))
    }

    fn op(&self, op: &Tree) -> Verdict {
        tree(op)?;
        let ops: Vec<_> = self.about.ops.iter().map(|op| op.name).collect();
        let name = match op {
            Tree::Text(name) => name.as_str(),
            Tree::Map(fields) if fields.len() == 1 => fields.keys().next().map_or("", String::as_str),
            _ => return Err(Unplayable::new(Problem::NotAnOperation { protocol: self.about.name, ops })),
        };
        let unknown = || Problem::NoOperation { protocol: self.about.name, op: Misspelt::new(name, &ops) };
        ensure(ops.contains(&name) || self.is_program_with_wrong_setting(), unknown)?;
        names::own_request(self.about, name).map_or(Ok(()), |form| self.own_request(form, op))
    }

    /// The operations of such a program are not known, and the start of its run names the setting.
    fn is_program_with_wrong_setting(&self) -> bool {
        let settings = || self.scenario.protocol_config();
        self.about.name == netsplit_program::PROGRAM && (netsplit_program::PROTOCOL.about_with)(settings()).is_err()
    }

    /// Nothing else looks at these fields before the program gets them.
    fn own_request(&self, form: &OpForm, op: &Tree) -> Verdict {
        let fields = &Value::from(op.clone())[form.name];
        let is_node =
            |value: &Value| value.as_str().is_some_and(|it| names::find(self.about, self.scenario, it).is_some());
        for field in form.fields {
            let value = &fields[field.name];
            let (fits, wanted) = match field.kind {
                FieldKind::Node => (is_node(value), words("{field} must name a node", "{field} 必须是节点名")),
                FieldKind::Nodes => (
                    value.as_array().is_some_and(|all| all.iter().all(is_node)),
                    words("{field} must be a list of nodes", "{field} 必须是节点列表"),
                ),
                FieldKind::Number => (value.is_i64(), words("{field} must be a whole number", "{field} 必须是整数")),
                FieldKind::Text => (!value.is_null(), words("{field} is missing", "缺少 {field}")),
            };
            ensure(fits, || {
                Problem::Impossible(Impossible::new(form.name, wanted).with("field", format!("`{}`", field.name)))
            })?;
        }
        Ok(())
    }

    fn workloads(&self) -> Verdict {
        let count: u64 = self.scenario.workload.iter().map(first_turns).fold(0, u64::saturating_add);
        let skewed = self.scenario.workload.iter().filter(|workload| workload.skew > 0);
        let keys: u64 = skewed.map(|workload| u64::from(workload.keys)).sum();
        let most = if keys > MOST_KEY_TABLES as u64 * u64::from(MOST_KEYS) { MOST_KEY_TABLES } else { MOST_WORKLOADS };
        each(&self.scenario.workload, most, |workload| self.workload(workload))?;
        ensure(count <= MOST_OPS, || Problem::Operations { count, most: MOST_OPS })
    }

    fn workload(&self, workload: &Workload) -> Verdict {
        self.target(&workload.at).within("at")?;
        moment(workload.from).within("from")?;
        moment(workload.until).within("until")?;
        positive(workload.every).within(if workload.patience.is_none() { "every" } else { "think" })?;
        workload.patience.map_or(Ok(()), positive).within("patience")?;
        let odd = || Problem::Keys { given: workload.keys, most: MOST_KEYS };
        ensure((1..=MOST_KEYS).contains(&workload.keys), odd).within("keys")?;
        ensure(workload.skew <= MOST_SKEW, || Problem::Skew(u64::from(workload.skew) * 50)).within("skew")?;
        ensure(!workload.ops.is_empty(), || Problem::NothingToAsk).within("ops")?;
        each(&workload.ops, MOST_FORMS, |op| self.op(op)).within("ops")
    }

    fn expectation(&self, expected: &Expectation) -> Verdict {
        match expected {
            Expectation::Violated(name) => {
                let invariants: Vec<_> = self.about.invariants.iter().map(|invariant| invariant.name).collect();
                let unknown = || {
                    let invariant = Misspelt::new(name, &invariants);
                    Problem::NoInvariant { protocol: self.about.name, invariant }
                };
                ensure(invariants.contains(&name.as_str()), unknown).within("violated")
            }
            Expectation::Roles { role, at, least, most } => {
                let roles: Vec<_> = self.about.roles.iter().map(|role| role.name).collect();
                let unknown = || Problem::NoRole(Misspelt::new(role, &roles));
                ensure(roles.contains(&role.as_str()), unknown).within("role")?;
                let late = || Problem::AfterEnd { at: *at, end: self.scenario.until };
                ensure(*at <= self.scenario.until, late).within("at")?;
                ensure(least <= most, || Problem::LeastIsMore { least: *least, most: *most }).within("least")
            }
            Expectation::Answered(_) | Expectation::Consistent(..) => Ok(()),
        }
    }
}

/// The roles that scenarios can name a node by: those of the protocol, those that a program may show, and `down`.
pub(crate) fn target_roles(about: &About) -> Vec<&'static str> {
    let shown = netsplit_program::SHOWN_ROLES.into_iter().filter(|_| about.name == netsplit_program::PROGRAM);
    about.roles.iter().map(|role| role.name).chain(shown).chain(["down"]).collect()
}

/// How many operations a workload generates; in a closed loop, if all are answered at once.
pub(crate) fn turns(workload: &Workload) -> u64 {
    workload.until.since(workload.from).0.div_ceil(workload.every.0.max(1))
}

/// How many of them are made before the run: of a closed loop, enough that the protocol has read each form.
pub(crate) fn first_turns(workload: &Workload) -> u64 {
    turns(workload).min(workload.patience.map_or(u64::MAX, |_| 32 * workload.ops.len() as u64))
}

/// How links behave.
fn link(link: &netsplit_sim::Link) -> Verdict {
    latency(&link.latency).within("latency")
}

fn latency(latency: &Latency) -> Verdict {
    let (first, second) = match *latency {
        Latency::Constant(span) => (span, span),
        Latency::Uniform(low, high) => {
            ensure(low <= high, || Problem::Backwards(low, high)).within("uniform")?;
            (low, high)
        }
        Latency::Normal(mean, deviation) => (mean, deviation),
        Latency::Exponential(least, mean) => (least, mean),
        Latency::HeavyTail(least, most) => {
            ensure(least <= most, || Problem::Backwards(least, most)).within("heavy-tail")?;
            (least, most)
        }
    };
    duration(first)?;
    duration(second)
}

fn duration(span: Span) -> Verdict {
    ensure(span <= LONGEST, || Problem::TooLong(span))
}

fn positive(span: Span) -> Verdict {
    ensure(span > Span::ZERO, || Problem::Zero)?;
    duration(span)
}

fn moment(time: Time) -> Verdict {
    duration(time.since(Time::ZERO))
}

fn short(text: &str, most: usize) -> Verdict {
    let length = text.chars().take(most + 1).count();
    ensure(length <= most, || Problem::LongText { most })
}

fn tree(value: &Tree) -> Verdict {
    ensure(weight(value) <= LARGEST_TREE, || Problem::LargeValue { most: LARGEST_TREE })
}

fn setting(value: &Tree) -> Verdict {
    ensure(weight(value) <= LARGEST_SETTING, || Problem::LargeValue { most: LARGEST_SETTING })
}

/// Roughly how many words of memory a value takes.
fn weight(value: &Tree) -> usize {
    match value {
        Tree::Bool(_) | Tree::Int(_) => 1,
        Tree::Text(text) => 1 + text.len(),
        Tree::List(items) => 1 + items.iter().map(weight).sum::<usize>(),
        Tree::Map(fields) => 16 + fields.iter().map(|(key, value)| key.len() + weight(value)).sum::<usize>(),
    }
}

/// Checks a link: its scenario, and what people did.
pub fn check_link(link: &Link) -> Result<&'static About, Unplayable> {
    let about = check(&link.scenario)?;
    check_interventions(&link.scenario, about, &link.interventions)
        .map_err(|unplayable| unplayable.within("interventions"))?;
    let count = link.view.places.len();
    ensure(count <= usize::from(MOST_NODES), || Problem::Places { count, most: MOST_NODES })
        .map_err(|unplayable| unplayable.within("view"))?;
    Ok(about)
}
