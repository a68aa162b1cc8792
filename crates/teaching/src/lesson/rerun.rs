//! Starts a lesson's run again with other settings, and replays what the steps before did.

use super::{Aids, PORTION, Rerun, Step, play};
use netsplit_run::check::check_interventions;
use netsplit_run::{Progress, Refusal, Session, open};
use netsplit_sim::{EventId, Time};

/// Takes a step like [`play`]. If the step has a `rerun`, `session` becomes the new run.
///
/// # Errors
/// What the step asks for cannot be done.
pub fn play_with_aids(
    step: &Step,
    aids: &Aids,
    session: &mut Box<dyn Session>,
    until: Time,
) -> Result<Option<EventId>, Refusal> {
    let over = play(step, &mut **session, until)?;
    if let Some(rerun) = &aids.rerun {
        *session = start_again(rerun, &**session)?;
    }
    Ok(over)
}

/// The new run, at the time at which the next step begins. Earlier actions become entries of its timeline.
fn start_again(rerun: &Rerun, before: &dyn Session) -> Result<Box<dyn Session>, Refusal> {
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
