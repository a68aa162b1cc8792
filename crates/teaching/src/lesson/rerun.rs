//! Starts a lesson's run again with other settings, and replays what the steps before did.

use super::{PORTION, Rerun, Step, play};
use netsplit_run::check::check_interventions;
use netsplit_run::{Progress, Refusal, Session, open};
use netsplit_sim::{EventId, Time};

/// Takes a whole step: it is [played](play), and if it has a `rerun`, `session` becomes the new run.
///
/// # Errors
/// What the step asks for cannot be done.
pub fn take(step: &Step, session: &mut Box<dyn Session>, until: Time) -> Result<Option<EventId>, Refusal> {
    let over = play(step, &mut **session, until)?;
    if let Some(rerun) = &step.rerun {
        *session = start_again(rerun, &**session)?;
    }
    Ok(over)
}

/// The new run, at the time at which the next step begins. Earlier actions become entries of its timeline.
///
/// # Errors
/// The new run cannot be played.
pub fn start_again(rerun: &Rerun, before: &dyn Session) -> Result<Box<dyn Session>, Refusal> {
    let replayed = before.scenario().timeline.iter().skip(rerun.scenario.timeline.len());
    let mut actions: Vec<_> = replayed.chain(before.interventions()).cloned().collect();
    actions.retain(|action| {
        let is_possible = check_interventions(&rerun.scenario, before.about(), std::slice::from_ref(action)).is_ok();
        is_possible && (rerun.replays_later || action.when.at <= rerun.at)
    });
    let mut session = open(rerun.scenario.clone().with_deeds(&actions))?;
    while !matches!(session.advance(rerun.at, PORTION), Progress::Reached | Progress::Full) {}
    Ok(session)
}
