//! Tells early timeouts from late ones. A `fire` makes a timer expire now. For a timer that came due during a pause, that only
//! puts it behind the messages that wait, and is no fault of its own.

use netsplit_run::{Recorded, Session, Tree};
use netsplit_sim::trace::{FaultRow, What};
use netsplit_sim::{Condition, Intervention, Planned, Span, Time, in_order};
use std::collections::{BTreeMap, BTreeSet};

/// A timer is late if it is overdue by so much. Each move by hand takes a little time, too.
const LATE: Span = Span::millis(10);

/// For how many whole milliseconds a timer is overdue at a time, if it is late then.
pub(crate) fn lateness(due: Time, at: Time) -> Option<Span> {
    (due + LATE <= at).then(|| Span::millis(at.since(due).0 / 1_000_000))
}

/// How many timers a run that has been played makes expire before their time. This moves its cursor.
pub fn early_timeouts(session: &mut dyn Session) -> usize {
    let all: Vec<_> = planned_faults(session).into_iter().map(|(fault, planned)| (fault.clone(), planned)).collect();
    let mut early = 0;
    for (fault, planned) in all.iter().filter(|(_, planned)| matches!(planned.what, Intervention::Fire(..))) {
        // The cursor goes along, so that the run is replayed only once.
        session.seek(fault.event.0);
        early += usize::from(early_timer(session, fault, planned).is_some());
    }
    early
}

/// For a run that has been played by hand: whether some timer expires before it is due, and whether a node acts while one of
/// its timers is late.
pub fn untimely_by_hand(session: &dyn Session) -> Untimely {
    let mut found = Untimely::default();
    let Recorded::Run(run) = session.recorded() else { return found };
    let (mut timers, mut paused, mut resumed) = (BTreeMap::new(), BTreeSet::new(), BTreeMap::new());
    run.watch(0..session.cursor().events, &mut |event, world| {
        let Some(row) = session.trace().event(event) else { return };
        let Some(node) = row.somewhere() else { return };
        let running = world.timers(node);
        let before = timers.insert(node, running.clone()).unwrap_or_default();
        // Several timers may have one name.
        let expired = before.iter().filter(|it| row.what == What::Timer(it.0) && !running.contains(it));
        found.is_early |= expired.map(|(.., due)| *due).min().is_some_and(|due| due > row.at);
        // The wait of a pause is that fault's own.
        if paused.remove(&node) {
            resumed.insert(node, row.at);
        }
        if world.condition(node) == Condition::Paused {
            paused.insert(node);
        }
        let since = resumed.get(&node).copied().unwrap_or(Time::ZERO);
        found.is_late |= before.iter().any(|(.., due)| lateness(since.max(*due), row.at).is_some());
    });
    found
}

/// How the timers of a run miss their times.
#[derive(Default)]
pub struct Untimely {
    /// One expires too soon.
    pub is_early: bool,
    /// One is kept waiting.
    pub is_late: bool,
}

/// The name of the timer that an intervention has made expire before its time, if it has.
pub(crate) fn early_timer(session: &dyn Session, fault: &FaultRow, planned: &Planned<Tree>) -> Option<&'static str> {
    let (Intervention::Fire(_, wanted), Recorded::Run(run)) = (&planned.what, session.recorded()) else {
        return None;
    };
    let node = *fault.aim.nodes.first()?;
    let is_at_cursor = session.cursor().events == fault.event.0;
    let mut timers = if is_at_cursor { run.world().timers(node) } else { run.world_after(fault.event.0).timers(node) };
    timers.retain(|(name, ..)| wanted.as_deref().is_none_or(|wanted| wanted == *name));
    let (name, _, due) = timers.into_iter().min_by_key(|(.., due)| *due)?;
    (due > planned.when.at).then_some(name)
}

/// The interventions of the trace, each as it was planned. The requests of workloads are left out. So is a delivery or timeout
/// that was picked by hand, which is an ordinary event.
pub(crate) fn planned_faults(session: &dyn Session) -> Vec<(&FaultRow, Planned<Tree>)> {
    let trace = session.trace();
    let plan = in_order(session.scenario().clone().with_deeds(session.interventions()).timeline);
    let mut rest = &plan[..];
    let mut all = Vec::new();
    for fault in trace.faults() {
        let Some(row) = trace.event(fault.event) else { continue };
        rest = &rest[rest.partition_point(|it| it.when.at < row.at)..];
        let mut of_instant = rest.iter().take_while(|it| it.when.at == row.at);
        if let Some(place) = of_instant.position(|it| it.what.kind() == fault.kind) {
            all.push((fault, rest[place].clone()));
            rest = &rest[place + 1..];
        }
    }
    all
}
