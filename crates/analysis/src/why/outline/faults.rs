//! Adds the faults and their repairs. None of them is folded.

use super::run::MOST_EVENTS;
use super::steps::{Importance, Outline};
use crate::why::code::Output;
use crate::why::record::{Fault, Input};
use netsplit_sim::{EventId, InterventionKind};

impl Outline<'_> {
    /// Adds a fault. One that hits a message or a timer is told by the step that has it.
    pub fn add_fault(&mut self, fault: &Fault) {
        let record = self.record;
        let message = fault.message.map(|id| &record[id]);
        let (teller, output) = match fault.kind {
            InterventionKind::Deliver => (message.and_then(|it| it.arrival_by(self.end)), None),
            InterventionKind::Fire if !fault.puts_off_timer => {
                let mut later = (fault.event.0 + 1..=self.end.0).map(EventId);
                let next = later.find(|it| record[*it].node == record[fault.event].node);
                (next.filter(|next| matches!(record[*next].input, Input::Timer(_))), None)
            }
            _ => (message.and_then(|it| it.sender), fault.message.map(|id| Output::Message(record.original(id)))),
        };
        // By hand, every message and timer waits for a move, so such a move is no fault.
        let importance = if fault.is_move { Importance::Quiet } else { Importance::Required };
        match teller.and_then(|event| self.add(event, output, importance)) {
            Some(step) if step.faults.contains(&fault.event) => {}
            Some(step) => step.faults.push(fault.event),
            None => _ = self.add(fault.event, None, importance),
        }
        if let Some(repair) = record.repair(fault) {
            self.require(repair.event);
        }
    }

    /// Adds the faults that the failure needs, and all that come among the steps or last until them.
    pub fn add_faults(&mut self) {
        let record = self.record;
        // Before the last events of a long run, only the faults count that explain a step.
        let first = self.steps.keys().rev().nth(MOST_EVENTS - 1).copied().unwrap_or(EventId(0));
        let mut causes = Vec::new();
        for (event, step) in self.steps.range(..first).filter(|(_, step)| step.matters()) {
            causes.extend(step.messages().filter_map(|id| record[id].lost_by).map(|it| record.faults[it].event));
            causes.extend(record.crash_before(*event).map(|crash| crash.event));
        }
        for fault in &record.faults {
            let lasts = fault.can_last() && record.repair(fault).is_none_or(|repair| repair.event >= first);
            let is_needed = self.needed.is_some_and(|needed| needed.contains(&fault.event));
            if fault.event >= first || lasts || is_needed || causes.contains(&fault.event) {
                self.add_fault(fault);
            }
        }
    }

    /// Adds the last faults, however long before the other steps they come.
    pub fn add_last_faults(&mut self) {
        let faults = &self.record.faults[..self.record.faults.partition_point(|it| it.event <= self.end)];
        for fault in &faults[faults.len().saturating_sub(MOST_EVENTS)..] {
            self.add_fault(fault);
        }
    }

    /// A crash and its restart are one step if no other comes between.
    pub fn merge_crashes(&mut self) {
        for pair in self.events().windows(2) {
            if self.record.crash_before(pair[1]).is_some_and(|crash| crash.event == pair[0])
                && let Some(crash) = self.steps.remove(&pair[0])
                && let Some(restart) = self.require(pair[1])
            {
                restart.faults.push(pair[0]);
                restart.is_conflict |= crash.is_conflict;
            }
        }
    }
}
