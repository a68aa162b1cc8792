//! Decides which steps stay in view. The others are folded into the next one that does.

use super::steps::{FAR, NEAR, Outline, RELATED};
use crate::why::record::Input;
use netsplit_sim::EventId;
use netsplit_text::internal::SharedSort;
use std::cmp::Reverse;

impl Outline<'_> {
    /// Leaves about so many `lines`. The required steps stay in view whatever their number, and the near ones may take
    /// half as many lines again.
    pub fn fold(&mut self, lines: usize) {
        let mut ranked: Vec<_> = self.steps.keys().map(|event| (self.rank(*event), Reverse(*event))).collect();
        ranked.shared_sort_by_key(|it| *it);
        for (nth, (rank, Reverse(event))) in ranked.into_iter().enumerate() {
            let is_shown = rank == 0 || nth < lines || rank <= NEAR && nth < lines.saturating_add(lines / 2);
            self.steps.entry(event).or_default().is_folded = !is_shown;
        }
    }

    /// A step's distance, and more if it only passes something on: the steps before and after it tell that.
    fn rank(&self, event: EventId) -> u32 {
        let record = self.record;
        let step = &self.steps[&event];
        let is_last = self.steps.range(event..).nth(1).is_none();
        let is_reaction = matches!(record[event].input, Input::Message(_) | Input::Timer(_));
        let only_sends = record[event].changes.is_empty() && step.reads.is_empty() && !record[event].sent.is_empty();
        let has_loss = step.messages().iter().any(|id| record[*id].is_lost);
        if is_last || step.distance == 0 {
            0
        } else if is_reaction
            && !has_loss
            && step.repeats == 0
            && (step.distance > NEAR || record.received(event).is_none())
            && (only_sends || record.is_at_client(event))
        {
            step.distance + if record.received(event).is_some() { RELATED } else { FAR }
        } else {
            step.distance
        }
    }
}
