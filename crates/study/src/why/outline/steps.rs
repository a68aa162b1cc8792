//! The events that a story tells, and why.

use crate::why::code::{Code, Output};
use crate::why::record::{ChangeId, Input, Record};
use netsplit_sim::{EventId, MsgId};
use std::collections::BTreeMap;

/// Distances from the failure. The nearest steps stay in view, and the others are folded.
pub(in crate::why) const REQUIRED: u32 = 0;
pub(in crate::why) const NEAR: u32 = 1;
pub(in crate::why) const CLOSE: u32 = 2;
pub(in crate::why) const RELATED: u32 = 3;
pub(in crate::why) const FAR: u32 = 6;
/// The step only closes a gap between others.
pub(in crate::why) const BACKGROUND: u32 = 10;

/// A token that goes round for ever has no first sender. So with this many steps, no more gaps are closed.
const MOST_STEPS: usize = 2_000;

/// An event that is a step.
#[derive(Default)]
pub(in crate::why) struct Chosen {
    pub distance: u32,
    /// What it did that matters, the most important first.
    pub outputs: Vec<Output>,
    /// The variables that it read for that.
    pub reads: Vec<String>,
    /// The other events that it tells: a restart's crash, and the faults that hit its messages or its timer.
    pub faults: Vec<EventId>,
    /// How often its node does the same again while something waits.
    pub repeats: u32,
    /// A timer that it stops, if something waits afterwards.
    pub stopped: Option<&'static str>,
    pub is_conflict: bool,
    pub is_folded: bool,
}

pub(in crate::why) struct Outline<'a> {
    pub record: &'a Record,
    pub code: &'a dyn Code,
    /// The event at which the failure shows.
    pub end: EventId,
    /// A minimal set of events that causes the failure, if one is known.
    pub needed: Option<&'a [EventId]>,
    pub steps: BTreeMap<EventId, Chosen>,
}

impl Outline<'_> {
    /// Makes an event a step, or brings it nearer. Nothing for an event that no story tells.
    pub fn add(&mut self, event: EventId, output: Option<Output>, distance: u32) -> Option<&mut Chosen> {
        let is_full = distance >= BACKGROUND && self.steps.len() >= MOST_STEPS && !self.steps.contains_key(&event);
        if is_full || event > self.end || self.record[event].input == Input::Outside {
            return None;
        }
        let step = self.steps.entry(self.record.handler(event)).or_insert(Chosen { distance, ..Chosen::default() });
        if let Some(output) = output.filter(|output| !step.outputs.contains(output)) {
            step.outputs.insert(if distance < step.distance { 0 } else { step.outputs.len() }, output);
        }
        step.distance = step.distance.min(distance);
        Some(step)
    }

    pub fn add_change(&mut self, (event, nth): ChangeId, distance: u32) {
        self.add(event, Some(Output::Change(nth)), distance);
    }

    pub fn add_sender(&mut self, id: MsgId, distance: u32) {
        if let Some(sender) = self.record[id].sender {
            self.add(sender, Some(Output::Message(self.record.original(id))), distance);
        }
    }

    pub fn events(&self) -> Vec<EventId> {
        self.steps.keys().copied().collect()
    }

    /// The last step of the contradiction.
    pub fn last_conflict(&self) -> Option<EventId> {
        Some(*self.steps.iter().rfind(|(_, step)| step.is_conflict)?.0)
    }

    pub fn is_needed(&self, event: EventId) -> bool {
        self.needed.is_some_and(|needed| needed.binary_search(&event).is_ok())
    }

    /// The number of the step that tells an event, from 1.
    pub fn number(&self, event: EventId) -> Option<usize> {
        self.record.events.get(event.index())?;
        let handler = self.record.handler(event);
        Some(1 + self.steps.iter().position(|(own, step)| *own == handler || step.faults.contains(&event))?)
    }
}

impl Chosen {
    /// Its messages that matter.
    pub fn messages(&self) -> Vec<MsgId> {
        let mut all = Vec::new();
        for output in &self.outputs {
            if let Output::Message(id) | Output::Field(id, _) = output
                && !all.contains(id)
            {
                all.push(*id);
            }
        }
        all
    }

    /// The indexes of its changes that matter.
    pub fn changes(&self) -> impl Iterator<Item = usize> {
        self.outputs.iter().filter_map(|output| if let Output::Change(nth) = output { Some(*nth) } else { None })
    }
}
