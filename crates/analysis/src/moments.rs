//! Finds a scenario's key moment: the first violation, or else the first planned fault, or else the first leader.

use netsplit_run::{Progress, Scenario, Session, Unplayable, open_unhashed};
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, InterventionKind, Prominence, Time};

/// Nobody looks further for it than so many events.
const FAR: u32 = 20_000;

/// Plays a run up to its key moment, and answers with the event there: the first violation, or else the first fault that the
/// scenario plans, or else the first event after which somebody leads. Nothing if there is none of these.
pub fn go_to_key_moment(session: &mut dyn Session) -> Option<EventId> {
    let scenario = session.scenario();
    let (end, breaks_rules) = (scenario.until, !scenario.bugs.is_empty());
    let plans_faults = scenario.timeline.iter().any(|planned| planned.what.kind() != InterventionKind::Invoke);
    let mut found = None;
    // Only where a rule is broken, something worse than a fault may follow.
    while session.cursor().events < FAR && (found.is_none() || breaks_rules) {
        let before = session.cursor().events;
        match session.advance(end, 1) {
            Progress::Violated => return session.cursor().latest(),
            Progress::Paused | Progress::Reached if session.cursor().events > before => {}
            _ => break,
        }
        let latest = session.cursor().latest();
        found = found
            .or_else(|| latest.filter(|event| if plans_faults { is_fault(session, *event) } else { leads(session) }));
    }
    found.into_iter().for_each(|EventId(event)| session.seek(event + 1));
    found
}

/// Whether somebody broke something there.
fn is_fault(session: &dyn Session, event: EventId) -> bool {
    let trace = session.trace();
    let Some(What::Fault(number)) = trace.event(event).map(|row| row.what) else { return false };
    let kind = trace.faults().get(number as usize).map(|fault| fault.kind);
    kind.is_some_and(|kind| !matches!(kind, InterventionKind::Invoke | InterventionKind::Control))
}

fn leads(session: &dyn Session) -> bool {
    let leading =
        |node: &netsplit_run::NodeNow| node.face.as_ref().is_some_and(|face| face.prominence == Prominence::Leading);
    session.nodes().iter().any(leading)
}

/// When that is in a run of a scenario.
///
/// # Errors
/// The scenario cannot be played.
pub fn key_time(scenario: &Scenario) -> Result<Option<Time>, Unplayable> {
    let mut session = open_unhashed(scenario.clone())?;
    let event = go_to_key_moment(&mut *session);
    Ok(event.and_then(|event| Some(session.trace().event(event)?.at)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_run::{gallery, open};

    #[test]
    fn the_key_moment_is_what_the_scenario_is_about() {
        for (name, wanted) in [
            ("raft/leader-crash", "crash"),
            ("raft/minority-partition", "partition"),
            ("raft/vote-not-durable", "election-safety"),
        ] {
            let mut session = open(gallery::find(name).expect("it is in the gallery")).expect("it can be played");
            let event = go_to_key_moment(&mut *session).expect("something happens");
            let violated = session.violations().iter().find(|it| it.event == event).map(|it| it.invariant);
            let fault = session.trace().faults().iter().find(|it| it.event == event).map(|it| it.name());
            assert_eq!(violated.or(fault), Some(wanted), "{name}");
            assert_eq!(session.cursor().latest(), Some(event));
        }
        let calm = gallery::find("raft/calm").expect("it is in the gallery");
        assert!(key_time(&calm).expect("it can be played").is_some_and(|at| at > Time::ZERO));
    }
}
