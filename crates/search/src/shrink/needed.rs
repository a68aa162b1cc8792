//! Begins with what the story of a failure needs. Removing ranges would take hundreds of replays of the whole run to learn that.
//!
//! The needed events are no run: between them, messages are lost and timers are late without any fault. So they only say which steps
//! to keep.

use super::shrinker::Shrinker;
use super::variants::try_random;
use crate::sweep::Draw;
use netsplit_analysis::steps::{Action, Step, Steps};
use netsplit_analysis::why::Needs;
use netsplit_run::fault_budget::FaultKind;
use netsplit_run::{Capabilities, Session};
use netsplit_sim::{EventId, Span};
use std::collections::BTreeSet;

/// The search for the needed events plays at most this many.
const MOST_EVENTS: u64 = 200_000;

/// Tries only the requests that the failure is about. If the run is still far longer than its story, it tries only the needed steps.
pub(super) fn keep_needed(shrinker: &mut Shrinker) {
    let Some((session, steps)) = shrinker.played().zip(shrinker.steps()) else { return };
    let story = events_of_story(shrinker, &*session);
    let needed = story.clone().unwrap_or_else(|| requests_in_evidence(&*session));
    let others = steps.places(|step| step.request().is_some() && !needed.contains(&step.event));
    if !others.is_empty() {
        shrinker.try_steps(&steps.without_entries(&others));
    }
    if story.is_some() && 2 * shrinker.state.events > 3 * needed.len() as u64 {
        let may_drop = shrinker.scope.may_add(FaultKind::Lose)
            || steps.list.iter().any(|step| step.fault() == Some(FaultKind::Lose));
        try_random(shrinker, &|_, draw| around(&steps, &needed, may_drop && draw.one_in(2), draw));
    }
}

/// Nothing for a program, because the search would execute it many times.
fn events_of_story(shrinker: &mut Shrinker, session: &dyn Session) -> Option<BTreeSet<EventId>> {
    if Capabilities::of(session.scenario()).needs_runtime {
        return None;
    }
    let mut needs = Needs::of_first_failure(session)?.within(MOST_EVENTS);
    let mut left = MOST_EVENTS;
    while !shrinker.is_over() && !needs.go_on() {
        shrinker.spend(left - needs.budget_left());
        left = needs.budget_left();
    }
    Some(needs.answer().ok()?.events.into_iter().collect())
}

fn requests_in_evidence(session: &dyn Session) -> BTreeSet<EventId> {
    let evidence = session.violations().first().map_or(&[][..], |violation| &violation.evidence);
    let mut requests = BTreeSet::new();
    for op in session.history() {
        let ended = op.answer.map_or(op.invoked.0, |(event, ..)| event);
        if evidence.iter().any(|fact| fact.event == ended) {
            requests.insert(op.invoked.0);
        }
    }
    requests
}

/// The needed steps, the faults shortly before them, and the repairs. Nobody knows the protocol's timeouts, so it draws how far a
/// fault reaches, and how long a wait must be. With `drops_others`, the messages that the story does not need are lost.
fn around(steps: &Steps, needed: &BTreeSet<EventId>, drops_others: bool, draw: &mut Draw) -> Steps {
    let reach = draw.any_millis(2, 3_000);
    let mut is_near = vec![false; steps.list.len()];
    let mut distance = Span::MAX;
    for (index, step) in steps.list.iter().enumerate().rev() {
        if needed.contains(&step.event) {
            distance = Span::ZERO;
        }
        is_near[index] = distance <= reach;
        distance = distance + step.gap;
    }

    let kept = steps.filter_map(&mut |index, step| {
        if drops_others && let Action::Arrival(message, _) | Action::Intervention(_, Some(message)) = step.action {
            if !needed.contains(&message.cause) && !needed.contains(&step.event) {
                return None;
            }
            if !needed.contains(&step.event) && message.kind.from != message.kind.to {
                return Some(Step { action: message.dropped(), ..step.clone() });
            }
        }
        let is_fault_or_repair = step.entry().is_some() && step.request().is_none();
        let stays = needed.contains(&step.event)
            || is_fault_or_repair && (is_near[index] || step.fault().is_none())
            || matches!(step.action, Action::End);
        let mut step = stays.then(|| step.clone())?;
        if let Action::Timeout(timeout) = &mut step.action {
            timeout.is_repeat = false;
        }
        Some(step)
    });
    // The first events often lead only to a state that is as good as the start.
    let starts = kept.places(Step::is_beginning);
    let start = if draw.one_in(2) { 0 } else { draw.0.pick(&starts).copied().unwrap_or(0) };
    let shorter = kept.cut(0..start).with_longest_gap(draw.any_millis(5, 3_000));
    if draw.one_in(2) { shorter.with_ordered_timeouts() } else { shorter }
}
