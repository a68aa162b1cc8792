//! Decides which steps stay in view. The others are folded into the next one that does.
//!
//! A step is folded if it repeats an earlier one, or if the failure does not need it and it changes nothing, not even through
//! its messages. A story of more than 40 steps folds all that the failure does not need. Faults and changes to a value in
//! dispute are never folded.
//!
//! A repetition stays in view if the failure needs what it changes or sends, and not only the timer that it starts again. So does
//! the step whose message or request a step in view gets or answers. Its own causes stay folded, or a token would unfold all
//! its rounds. So that step does not name them by their numbers.

use super::steps::{Chosen, Importance, Outline};
use netsplit_sim::EventId;
use netsplit_text::{CollectSet, SharedSort};
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// A story is short if it has at most so many steps without its repetitions.
const SHORT: usize = 40;

impl Outline<'_> {
    /// Folds the repetitions and asides, and in a long story the quiet steps. With `most_steps`, it leaves about so many
    /// instead. The required steps and the last one always stay in view.
    pub fn fold(&mut self, most_steps: Option<usize>) {
        let is_news = |step: &Chosen| step.matters() || !(step.is_repetition || step.is_aside);
        // Asides count, or else folding them would bring all the routine of a long story into view.
        let is_short = self.steps.values().filter(|step| step.matters() || !step.is_repetition).count() <= SHORT;
        let usual = self.steps.values().filter(|step| if is_short { is_news(step) } else { step.matters() }).count();
        let last = self.steps.keys().next_back().copied();
        let mut ranked: Vec<_> = self.steps.iter_mut().collect();
        // A request is a cause, and the steps after it only follow from it.
        let requests: BTreeSet<EventId> = self.record.requests.iter().map(|request| request.asked).collect_set();
        ranked.shared_sort_by_key(|(event, step)| {
            (!is_news(step), step.importance, !requests.contains(*event), Reverse(**event))
        });
        for (nth, (event, step)) in ranked.into_iter().enumerate() {
            let is_fixed = step.importance == Importance::Required || Some(*event) == last;
            step.is_folded = !is_fixed && nth >= most_steps.unwrap_or(usual);
        }
        if most_steps.is_none() {
            self.unfold_needed();
            self.unfold_cited();
        }
    }

    /// Backwards, so that an arrival is judged before its sending.
    fn unfold_needed(&mut self) {
        for &event in self.needed.unwrap_or_default().iter().rev() {
            let mut arrivals = self.record[event].sent.iter().flat_map(|id| self.record.arrivals(*id));
            let is_received = arrivals.any(|arrival| self.steps.get(&arrival).is_some_and(|step| !step.is_folded));
            if is_received || !self.record[event].changes.is_empty() {
                self.unfold(event);
            }
        }
    }

    fn unfold_cited(&mut self) {
        let in_view = Vec::from_iter(self.steps.iter().filter(|(_, step)| !step.is_folded).map(|(event, _)| *event));
        for event in in_view {
            let sender = self.record.received(event).and_then(|message| message.sender);
            for cited in self.record.answered_in(event).map(|request| request.asked).chain(sender) {
                self.unfold(cited);
            }
        }
    }

    fn unfold(&mut self, event: EventId) {
        if let Some(step) = self.steps.get_mut(&event) {
            step.is_folded = false;
        }
    }
}
