//! Replays a run for a search, and measures the work that a run takes.

use crate::flaws::{Flaw, flaws, unfinished};
use crate::tolerance::excess::is_out_of_order;
use netsplit_run::session::{Progress, Recorded, Session};
use netsplit_run::{Scenario, program};
use netsplit_sim::trace::FaultRow;
use netsplit_sim::{EventId, InterventionKind, NodeId, Span, Time, Trace};
use std::collections::BTreeMap;

/// So many steps of a script take about as long as a plain event.
const STEPS: u64 = 64;
/// An intervention is checked and converted, which takes about as long as so many events.
const INTERVENTION: u64 = 4;
/// Opening a run and judging it take about as long as so many events.
const OPENING: u64 = 300;
/// Starting a program at one node takes about this much work.
const PROGRAM_START: u64 = 5_000;

/// The work that a run has taken so far, in plain events. Searches use it in place of processor time, because it is the
/// same on every machine.
pub fn work(session: &dyn Session) -> u64 {
    let steps = match session.recorded() {
        Recorded::Run(run) => run.steps().unwrap_or(0),
        Recorded::Log(_) => 0,
    };
    let entries = session.scenario().timeline.len() + session.interventions().len();
    OPENING + u64::from(session.trace().len()) + steps / STEPS + INTERVENTION * entries as u64
}

/// The work of starting the programs of a run, which [`work`] leaves out.
pub fn work_of_start(scenario: &Scenario) -> u64 {
    program::test_of(scenario).map_or(0, |test| PROGRAM_START * u64::from(test.nodes))
}

/// What a run is held to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Judge {
    /// The protocol's invariants.
    Invariants,
    /// What the scenario expects and the store promises as well.
    Everything,
}

/// What came of replaying a run.
#[derive(Clone, Copy, Debug, Default)]
pub struct Replay {
    /// When it showed what is looked for, if it did.
    pub at: Option<Time>,
    /// The number of events that were played.
    pub events: u32,
    /// The [`work`] that this took.
    pub work: u64,
    /// The most nodes that were crashed or paused at once.
    pub(super) down: usize,
    /// Whether a message overtook another, although the protocol needs them in order.
    pub(super) breaks_fifo: bool,
}

impl Replay {
    /// A run that was played, and when it showed what is looked for, if it did.
    pub fn of(session: &dyn Session, at: Option<Time>) -> Replay {
        let breaks_fifo = at.is_some() && session.scenario().tolerates().fifo && is_out_of_order(session.trace());
        Replay {
            at,
            events: session.cursor().events,
            work: work(session),
            down: most_down(session.trace()),
            breaks_fifo,
        }
    }
    /// A run of which only that time is known.
    pub fn at(at: Option<Time>) -> Replay {
        Replay { at, ..Replay::default() }
    }
}

/// Updates the nodes that are crashed or paused. Each has the intervention that brings it back.
pub(crate) fn track_down(down: &mut BTreeMap<NodeId, InterventionKind>, fault: &FaultRow) {
    for node in &fault.aim.nodes {
        match fault.kind {
            kind if kind.is_crash() => _ = down.insert(*node, InterventionKind::Restart),
            InterventionKind::Pause => _ = down.entry(*node).or_insert(InterventionKind::Resume),
            kind if down.get(node) == Some(&kind) => _ = down.remove(node),
            _ => {}
        }
    }
}

fn most_down(trace: &Trace) -> usize {
    let (mut down, mut most) = (BTreeMap::new(), 0);
    for fault in trace.faults() {
        track_down(&mut down, fault);
        most = most.max(down.len());
    }
    most
}

/// Plays at most `budget` events of a run, and says when it has this flaw, if that is its first.
pub fn fails_at(session: &mut dyn Session, flaw: &Flaw, budget: u32) -> Option<Time> {
    let judge = if flaw.is_final() { Judge::Invariants } else { Judge::Everything };
    let (event, first) = first_flaw(session, budget, judge).0?;
    let at = session.trace().event(event)?.at;
    (first == *flaw).then_some(at)
}

/// Plays a run to its end or its first violation, at most `budget` events, and gives its first flaw.
/// The second value says whether the verdict is unknown.
pub fn first_flaw(session: &mut dyn Session, budget: u32, judge: Judge) -> (Option<(EventId, Flaw)>, bool) {
    let until = session.scenario().until;
    match session.advance(until, budget) {
        Progress::Violated if crate::flaws::doubt(session).is_some() => (None, true),
        Progress::Violated => {
            let first = session.violations().first();
            (first.map(|violation| (violation.event, Flaw::Invariant(violation.invariant))), false)
        }
        Progress::Full => (unfinished(session, until), false),
        Progress::Reached if judge == Judge::Everything => {
            let (failures, unknown): (Vec<_>, Vec<_>) = flaws(session).into_iter().partition(|(_, it)| it.is_failure());
            let undecided = failures.is_empty() && !unknown.is_empty();
            (failures.into_iter().next(), undecided)
        }
        Progress::Reached | Progress::Paused => (None, false),
    }
}

/// A find goes on for this long after its failure.
pub(crate) const AFTER_FAILURE: Span = Span::millis(100);

/// Ends a scenario soon after a moment, without what it plans for later.
pub fn cut_short(scenario: &mut Scenario, end: Time) {
    scenario.timeline.retain(|planned| planned.when.at <= end);
    scenario.until = scenario.until.min(end + AFTER_FAILURE);
}
