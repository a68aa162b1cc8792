//! The events that a story tells, and why.

use crate::why::code::{Code, Output};
use crate::why::record::{ChangeId, Input, Record};
use netsplit_sim::{EventId, MsgId};
use std::collections::BTreeMap;

/// A token that goes round for ever has no first sender. So with this many steps, only required ones are added.
const MOST_STEPS: usize = 2_000;

/// How much a step matters, the most first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub(in crate::why) enum Importance {
    /// It is never folded: a fault, a change to a value in dispute, or a step that a sentence names.
    Required,
    /// The failure needs it, or may. It is folded only as a repetition.
    Needed,
    /// It is folded in a long story.
    #[default]
    Quiet,
}

/// An event that is a step.
#[derive(Default)]
pub(in crate::why) struct Chosen {
    pub importance: Importance,
    /// What it did that bears on the contradiction, the most important first.
    pub outputs: Vec<Output>,
    /// The other events that it tells: a restart's crash, and the faults that hit its messages or its timer.
    pub faults: Vec<EventId>,
    /// Its messages that the failure needs to come late or never.
    pub late: Vec<MsgId>,
    /// Whether an earlier step has done the same.
    pub is_repetition: bool,
    /// Whether it changes nothing that the failure depends on.
    pub is_aside: bool,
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
    /// Makes an event a step, or a more important one. Nothing for an event that no story tells.
    pub fn add(&mut self, event: EventId, output: Option<Output>, importance: Importance) -> Option<&mut Chosen> {
        let is_full = self.steps.len() >= MOST_STEPS && !self.steps.contains_key(&event);
        if is_full && importance != Importance::Required
            || event > self.end
            || self.record[event].input == Input::Outside
        {
            return None;
        }
        let step = self.steps.entry(self.record.handler(event)).or_default();
        if let Some(output) = output.filter(|output| !step.outputs.contains(output)) {
            step.outputs.insert(if importance < step.importance { 0 } else { step.outputs.len() }, output);
        }
        step.importance = step.importance.min(importance);
        Some(step)
    }

    /// Makes an event a step that is never folded.
    pub fn require(&mut self, event: EventId) -> Option<&mut Chosen> {
        self.add(event, None, Importance::Required)
    }

    pub fn require_change(&mut self, (event, nth): ChangeId) -> Option<&mut Chosen> {
        self.add(event, Some(Output::Change(nth)), Importance::Required)
    }

    pub fn add_sender(&mut self, id: MsgId, importance: Importance) {
        if let Some(sender) = self.record[id].sender {
            self.add(sender, Some(Output::Message(self.record.original(id))), importance);
        }
    }

    /// Adds the sender of a message that the failure needs to come late or never.
    pub fn add_late_message(&mut self, id: MsgId) {
        self.add_sender(id, Importance::Required);
        if let Some(step) = self.record[id].sender.and_then(|sender| self.steps.get_mut(&sender)) {
            step.late.push(id);
        }
    }

    pub fn events(&self) -> Vec<EventId> {
        self.steps.keys().copied().collect()
    }

    /// The last step of the contradiction.
    pub fn last_conflict(&self) -> Option<EventId> {
        Some(*self.steps.iter().rfind(|(_, step)| step.is_conflict)?.0)
    }

    /// The number of the step that tells an event, from 1.
    pub fn number(&self, event: EventId) -> Option<usize> {
        self.record.events.get(event.index())?;
        let handler = self.record.handler(event);
        Some(1 + self.steps.iter().position(|(own, step)| *own == handler || step.faults.contains(&event))?)
    }

    /// The first step that matters and reads a variable after a restart, before that has a new value.
    pub fn first_reader(&self, restart: EventId, variable: &str) -> Option<EventId> {
        let record = self.record;
        let later = (restart.0 + 1..=self.end.0).map(EventId).filter(|it| record[*it].node == record[restart].node);
        for event in later.take_while(|it| record.crash_before(*it).is_none()) {
            let matters = self.steps.get(&event).is_some_and(Chosen::matters);
            if matters && self.code.reads(record, event).contains(variable) {
                return Some(event);
            }
            if record[event].changes.iter().any(|change| change.variable() == variable) {
                break;
            }
        }
        None
    }
}

impl Chosen {
    /// Whether it stays in view even in a long story.
    pub fn matters(&self) -> bool {
        self.importance == Importance::Required || self.importance == Importance::Needed && !self.is_repetition
    }

    /// Its messages that matter.
    pub fn messages(&self) -> impl Iterator<Item = MsgId> {
        self.outputs.iter().filter_map(|output| if let Output::Message(id) = output { Some(*id) } else { None })
    }

    /// The indexes of its changes that matter.
    pub fn changes(&self) -> impl Iterator<Item = usize> {
        self.outputs.iter().filter_map(|output| if let Output::Change(nth) = output { Some(*nth) } else { None })
    }
}
