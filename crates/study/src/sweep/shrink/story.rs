//! Begins with what the story of a failure needs. Delta debugging would take hundreds of replays of the whole run to learn that.
//!
//! The needed events are no scenario: between them, messages are lost and timers are late without any fault. So they only
//! guide the search. Every candidate is replayed, and has no kind of fault that the run did not have.

use super::enact::{NeededEvents, enact};
use super::nodes::is_request;
use super::steps::{Step, carry_out, steps_of};
use super::{Leeway, Smaller, with_requests};
use crate::sweep::Draw;
use crate::why::Needs;
use netsplit_run::fault_budget::FaultKind;
use netsplit_run::session::Session;
use netsplit_run::tree::Tree;
use netsplit_sim::trace::EventRow;
use netsplit_sim::{Intervention, Planned, Time, in_order};

/// The search for the needed events plays at most so many.
const MOST_EVENTS: u64 = 200_000;
/// So many candidates are made from one story.
const CANDIDATES: u32 = 200;

impl Smaller<'_> {
    /// Tries two kinds of run in turn: one that is steered through the needed events, and one with the entries near them.
    pub(super) fn follow_story(&mut self) {
        let Some(session) = self.played() else { return };
        let Some(needed) = self.needed_events(&*session) else { return };
        let mut requests = session.history();
        requests.retain(|op| !self.scenario.workload.is_empty() && needed.iter().any(|row| row.at == op.invoked.1));
        let Some(whole) = with_requests(&self.scenario, requests) else { return };
        let trace = session.trace();
        let own = if let Leeway::Any(base) = self.leeway { base } else { &whole };
        let adds_loss =
            |it: &Planned<Tree>| matches!(it.what, Intervention::Network(link) if link.loss > own.link.loss);
        let has_added_loss = whole.link.loss > own.link.loss || whole.timeline.iter().any(adds_loss);
        let timeline = in_order(whole.timeline.clone());
        let story = NeededEvents { trace, needed, steps: steps_of(&timeline, trace), timeline, has_added_loss };
        self.try_changed(|it| it.timeline.retain(|it| !is_request(it) || story.needs(it)));
        let mut draw = Draw::new(self.state.events);
        for nth in 0..CANDIDATES {
            if self.is_over() {
                break;
            }
            let other = if nth % 2 == 0 {
                self.steered(whole.clone(), &mut draw, &|session, most| enact(&story, session, most))
            } else {
                let steps = story.candidate(&mut draw);
                self.steered(whole.clone(), &mut draw, &|session, most| carry_out(&steps, session, most))
            };
            if let Some(other) = other {
                self.accept_if_smaller(other);
            }
        }
    }

    fn needed_events(&mut self, session: &dyn Session) -> Option<Vec<EventRow>> {
        let (mut needs, before) = (Needs::of_first_failure(session)?.within(MOST_EVENTS), self.state.spent);
        while !self.is_over() && !needs.go_on() {
            self.state.spent = before + MOST_EVENTS - needs.budget_left();
            self.report();
        }
        needs.answer().ok()?.events.into_iter().map(|event| session.trace().event(event).copied()).collect()
    }
}

impl NeededEvents<'_> {
    fn needs(&self, planned: &Planned<Tree>) -> bool {
        self.needed.iter().any(|row| row.at == planned.when.at)
    }

    /// The needed steps, and some of the faults before needed events. Long pauses between needed events become short.
    fn candidate(&self, draw: &mut Draw) -> Vec<Step> {
        // Nobody knows the protocol's timeouts, so each candidate guesses how far a fault reaches, and how long a pause must be.
        let (reach, longest) = (draw.any_millis(2, 3_000), draw.any_millis(20, 3_000));
        let only_needed = draw.one_in(4);
        // The first events often lead only to a state that is as good as the start.
        let skipped = if draw.one_in(2) { draw.0.below(self.needed.len().max(1) as u64) as usize } else { 0 };
        let (start, needed) = (self.needed[..skipped].last().map_or(Time::ZERO, |row| row.at), &self.needed[skipped..]);
        let shortened = |time: Time| {
            let earlier = || needed.iter().map(|row| row.at).take_while(move |at| *at < time);
            let pauses = std::iter::once(start).chain(earlier()).zip(earlier().chain([time]));
            pauses.fold(Time::ZERO, |sum, (from, to)| sum + to.since(from).min(longest))
        };
        let (mut kept, mut before) = (Vec::new(), start);
        for (planned, step) in self.timeline.iter().zip(&self.steps).filter(|(planned, _)| planned.when.at >= start) {
            let at = planned.when.at;
            let Some(next) = needed.iter().find(|row| row.at >= at) else { break };
            let is_near = FaultKind::of(&planned.what).is_none() || next.at.since(at) <= reach;
            if !self.needs(planned) && (only_needed || !is_near || is_request(planned)) {
                continue;
            }
            let mut step = step.clone();
            (step.gap, before) = (shortened(at).since(shortened(before)), at);
            kept.push(step);
        }
        kept
    }
}
