//! Plays a run and injects faults: checks every event against the fault rules, and schedules the actions of those that fire.

mod client_load;
mod interventions;
mod phase;
mod rounds;
mod triggers;

pub use phase::{Phase, Tactic};

use super::coverage::{Coverage, Places, Shown, leads};
use super::fault_rule::{Action, FaultRule, Trigger};
use super::{FaultBudget, FaultKind, network_profile};
use netsplit_protocols::About;
use netsplit_protocols::any::AnyWorld;
use netsplit_query::Watch;
use netsplit_scenario::check::TimelineSize;
use netsplit_scenario::session::Recorded;
use netsplit_scenario::{Progress, Scenario, Session, Tree, names};
use netsplit_sim::{Condition, EventId, Intervention, Link, Manner, MsgName, NodeId, Span, Time};
use netsplit_study::find::sight;
use netsplit_study::sweep::Draw;

/// A run under attack.
pub struct Attack {
    /// The run.
    pub session: Box<dyn Session>,
    /// The first event that matches the condition, if one is looked for.
    pub matched: Option<EventId>,
    /// After how many events something was last reached that no run had reached before.
    pub news: Option<u32>,
    /// What this and earlier runs have reached.
    pub coverage: Coverage,
    /// About how long a message takes.
    pub mean_latency: Span,
    /// Whether the network stays as slow as it is when all else is repaired.
    pub slow: bool,
    /// Whether clients ask for changes of the cluster.
    changes: bool,
    phase: Phase,
    /// What may still go wrong.
    budget: FaultBudget,
    watch: Option<Watch>,
    about: &'static About,
    draw: Draw,
    /// What is to be done, the earliest last.
    agenda: Vec<(Time, Intervention<Tree>)>,
    places: Places,
    /// What each node shows; nothing while it is down.
    shown: Vec<Option<Shown>>,
    clients: Vec<NodeId>,
    liars: Vec<NodeId>,
    /// Copies of messages that may still be on their way.
    copies: Vec<MsgName>,
    /// The latest value in a request.
    values: u64,
    /// How much is on the timeline, and whether that is enough: a find must fit into a link.
    size: TimelineSize,
    full: bool,
    /// So many events were looked at.
    seen: u32,
}

/// Interventions are possible for an hour of simulated time. Some of it is left for the quiet at the end.
const LATEST: Time = Time(Span::secs(3_000).0);

impl Attack {
    /// A run at its beginning, or played up to where it is to be attacked.
    pub fn new(
        session: Box<dyn Session>,
        watch: Option<Watch>,
        budget: FaultBudget,
        mut draw: Draw,
        coverage: Coverage,
    ) -> Self {
        let seen = session.cursor().events;
        let mut size = TimelineSize::default();
        let mut planned = session.scenario().timeline.iter().chain(session.interventions());
        let full = planned.any(|planned| size.add(&planned.what, 1).is_err());
        Attack {
            size,
            full,
            about: session.about(),
            shown: vec![None; session.names().len()],
            clients: names::clients(session.about(), session.scenario()).collect(),
            mean_latency: network_profile::mean_latency(&session.network().link),
            session,
            matched: None,
            news: None,
            coverage,
            slow: false,
            changes: draw.one_in(3),
            phase: Phase::default(),
            budget,
            watch,
            draw,
            agenda: Vec::new(),
            places: Places::default(),
            liars: Vec::new(),
            copies: Vec::new(),
            // Above the values of the scenario's own clients, and of the requests so far.
            values: 1_000 + 10 * u64::from(seen),
            seen,
        }
    }

    /// Counts a liar that the run has already: what a protocol tolerates is the number of all liars.
    pub fn count_liar(&mut self, what: &Intervention<Tree>) {
        if FaultKind::of(what) == Some(FaultKind::Lie) {
            self.afford(what);
        }
    }

    /// Plays a phase, as a rule with a liar if there may be one. It has so many events, or fewer if little happens.
    pub fn play(&mut self, phase: Phase, events: u32) {
        if !self.draw.one_in(3) {
            self.fire(None, NodeId(0), &[(Span::ZERO, Action::Lie(&Manner::LIES))]);
        }
        let longest = self.mean_latency.scale(500, 1).max(Span::secs(5)) + self.about.settles;
        let events = events + phase.overtime;
        self.play_until(phase, (self.now() + longest).min(LATEST), events);
    }

    /// Attacks up to a time, or until what is looked for is found, or so many more events are over.
    pub fn play_until(&mut self, phase: Phase, until: Time, events: u32) {
        self.phase = phase;
        let end = self.session.cursor().events + events;
        let (mut request, mut round) = (self.next_request(), self.round());
        while self.session.cursor().events < end && !self.is_over() {
            let now = self.now();
            if let Some((_, what)) = self.agenda.pop_if(|(at, _)| *at <= now) {
                self.intervene(what);
                continue;
            }
            let next = self.agenda.last().map_or(until, |(at, _)| *at).min(until).min(request).min(round);
            match self.session.advance(next, 1) {
                Progress::Paused | Progress::Violated => self.look(),
                Progress::Full => break,
                Progress::Reached if next == until => break,
                Progress::Reached if self.agenda.last().is_some_and(|(at, _)| *at == next) => {}
                Progress::Reached if next == round => round = self.round(),
                Progress::Reached => {
                    self.request().into_iter().for_each(|what| self.intervene(what));
                    request = self.next_request();
                }
            }
        }
        self.phase = Phase::default();
    }

    /// It was found, or enough was done.
    fn is_over(&self) -> bool {
        let busy = self.phase.rounds.is_some() || !self.phase.rules.is_empty();
        self.is_found() || (busy && self.full)
    }
    /// Whether the condition has come true; without one, whether an invariant is violated.
    pub fn is_found(&self) -> bool {
        self.matched.is_some() || (self.watch.is_none() && !self.session.violations().is_empty())
    }

    /// How far the run has come.
    pub fn now(&self) -> Time {
        self.session.cursor().time
    }
    fn anybody(&mut self) -> NodeId {
        NodeId(self.draw.0.below(self.shown.len() as u64) as u16)
    }
    /// One of the nodes that play the protocol's first part.
    fn server(&mut self) -> NodeId {
        let servers = names::count(self.session.scenario(), &self.about.parts[0]);
        NodeId(self.draw.0.below(u64::from(servers.max(1))) as u16)
    }
    /// One of the nodes that believe that they are in charge.
    fn leader(&mut self) -> Option<NodeId> {
        let nodes = (0..).map(NodeId).zip(&self.shown);
        let leaders: Vec<NodeId> = nodes.filter_map(|(node, shown)| leads(shown).then_some(node)).collect();
        self.draw.0.pick(&leaders).copied()
    }
    /// The world at the cursor; what is attacked is no log.
    fn world(&self) -> Option<&dyn AnyWorld> {
        match self.session.recorded() {
            Recorded::Run(run) => Some(run.world()),
            Recorded::Log(_) => None,
        }
    }

    /// Everybody is up, and everything works as it did at first. Only messages may still take as long as they do.
    pub fn repair(&mut self, first: &Scenario) {
        self.agenda.clear();
        self.copies.clear();
        let now = self.session.network();
        let latency = if self.slow { now.link.latency } else { first.link.latency };
        let usual = Link { latency, ..first.link };
        let (cut, link) = (!now.cut.is_empty() || now.sides.iter().any(|side| *side != 0), now.link);
        let special: Vec<(NodeId, NodeId)> = now.special.keys().copied().collect();
        if cut {
            self.intervene(Intervention::Heal);
        }
        if link != usual {
            self.intervene(Intervention::Network(usual));
        }
        for (from, to) in special {
            let own = first.special.iter().find(|(a, b, _)| (*a, *b) == (from, to)).map(|(_, _, link)| *link);
            self.intervene(Intervention::Relink(from.into(), to.into(), own.unwrap_or(usual)));
        }
        for node in (0..self.shown.len() as u16).map(NodeId) {
            let Some(world) = self.world() else { return };
            let (condition, drifts) = (world.condition(node), world.clock(node).drift() != 0);
            let slow = world.disk(node) != (first.disk, first.disk_lies);
            match condition {
                Condition::Up => {}
                Condition::Paused => self.intervene(Intervention::Resume(node.into())),
                Condition::Down => self.intervene(Intervention::Restart(node.into())),
            }
            if drifts {
                self.intervene(Intervention::Clock(node.into(), 0, 0));
            }
            if slow {
                self.intervene(Intervention::Disk(node.into(), first.disk, first.disk_lies));
            }
        }
    }

    /// Looks at the events that have happened since, and fires rules.
    fn look(&mut self) {
        while self.seen < self.session.cursor().events && !self.is_found() {
            let event = EventId(self.seen);
            self.seen += 1;
            if let Some(watch) = &mut self.watch
                && watch.after(&*sight(&*self.session))
            {
                self.matched = Some(event);
                return;
            }
            let Some(here) = self.session.trace().event(event).and_then(|row| row.somewhere()) else { continue };
            let (triggers, now) = (self.triggers(event, here), self.now());
            for at in 0..self.phase.rules.len() {
                let rule = &mut self.phase.rules[at];
                let fires = rule.left > 0
                    && rule.ready <= now
                    && rule.at.is_none_or(|node| node == here)
                    && triggers.contains(&rule.trigger);
                if fires && self.draw.one_in(rule.odds) {
                    (rule.left, rule.ready) = (rule.left - 1, now + rule.rest);
                    let actions = rule.actions.clone();
                    self.fire(Some(event), here, &actions);
                }
            }
        }
    }

    /// One fault, where the latest event was.
    pub fn inject_fault(&mut self) {
        let Some(event) = self.seen.checked_sub(1).map(EventId) else { return };
        if let Some(here) = self.session.trace().event(event).and_then(|row| row.somewhere()) {
            let harm = FaultRule::plain(&mut self.draw, Trigger::Anything, 1, self.mean_latency);
            self.fire(Some(event), here, &harm.actions);
        }
    }

    fn intervene(&mut self, what: Intervention<Tree>) {
        if self.is_found() {
            return;
        }
        // Each counts twice, which leaves room for the repairs at the end.
        self.full |= self.size.add(&what, 2).is_err();
        // What cannot be done here is left undone.
        let _refusal = self.session.intervene(what);
        self.look();
    }
}
