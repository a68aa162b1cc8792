//! Tells a trigger from a fault that only moves later events.
//!
//! A timeline aims its requests and faults by their times. If a lost message has cost a retry, the run without that loss is ahead
//! of its timeline. It then holds only because the later faults miss. So a second replay follows the run's [`Steps`] without the
//! fault and its retries. If that run fails too, the failure does not need the fault.

use super::Search;
use crate::replay::work;
use crate::steps::{Action, Step, Steps, follow};
use crate::why::record::{Fault, Record};
use netsplit_run::{Scenario, open_to_judge};
use netsplit_sim::{EventId, InterventionKind, MsgId, Span};

/// A run that follows the steps may have this many times the events of the failing one.
const GROWTH: u32 = 3;
/// It goes on this much longer, because its messages take other times.
const SLACK: Span = Span::millis(100);

impl Search<'_> {
    /// Whether the failure also happens without a fault, and without those that were found needless before.
    pub(super) fn is_needless(&mut self, fault: &Fault) -> bool {
        let (session, record) = (self.session, self.outline.record);
        // By hand, times do not matter, and a step that is left out would be one more late message.
        if self.is_spent() || record.events.iter().any(|event| event.is_by_hand) {
            return false;
        }
        let steps = self.steps.get_or_insert_with(|| {
            let mut steps = Steps::read(&session.scenario().clone().with_deeds(session.interventions()), session);
            steps.extend(SLACK);
            steps
        });
        let Some(fewer) = without(steps, record, fault) else { return false };
        let is_needless = self.fails_along(&fewer);
        if is_needless {
            self.steps = Some(fewer);
        }
        is_needless
    }

    fn fails_along(&mut self, steps: &Steps) -> bool {
        let open = |scenario: &Scenario| open_to_judge(scenario.clone()).ok();
        let allowance = steps.allowance(self.session.about(), &|_| false);
        let Some(followed) = follow(steps, &open, allowance, GROWTH * self.session.trace().len()) else { return false };
        let Some(mut run) = open(&followed.scenario) else { return false };
        let fails = self.failure.recurs(&mut *run, followed.scenario.until);
        self.spent += followed.work() + work(&*run);
        fails == Some(true)
    }
}

/// The messages that a fault has lost or delayed.
pub(super) fn hindered(record: &Record, fault: &Fault) -> Vec<MsgId> {
    if matches!(fault.kind, InterventionKind::Drop | InterventionKind::Delay) {
        return Vec::from_iter(fault.message);
    }
    let mut lost = Vec::new();
    for (id, message) in (0..).map(MsgId).zip(&record.messages) {
        if message.lost_by.is_some_and(|index| record.faults[index].event == fault.event) {
            lost.push(id);
        }
    }
    lost
}

/// The steps without a fault and its retries. Nothing if the fault does more than move later entries, or there are none.
fn without(steps: &Steps, record: &Record, fault: &Fault) -> Option<Steps> {
    let mut hindered = hindered(record, fault);
    let recovery = recovery(record, fault, &hindered);
    let repair = record.repair(fault).map(|repair| repair.event);
    let mut has_later_entry = false;
    for step in steps.list.iter().filter(|step| step.event > fault.event && Some(step.event) != repair) {
        // What happens while a message is missing could also win a race against it. But in this run, the fault has let it win.
        if step.is_barrier() && step.event < recovery {
            return None;
        }
        has_later_entry |= step.entry().is_some() && !is_entry_of(step, fault);
    }
    if !has_later_entry {
        return None;
    }
    let place = steps.list.iter().position(|step| is_entry_of(step, fault))?;
    // A delayed message that still comes first has needed no retry.
    hindered.retain(|id| first_arrival(record, *id) != record[*id].arrival);
    Some(steps.without_entries(&[place]).without_retries(&hindered))
}

/// The event in which a fault is repaired, and the messages that it has hindered, or their retries, have arrived.
fn recovery(record: &Record, fault: &Fault, hindered: &[MsgId]) -> EventId {
    let mut recovery = match record.repair(fault) {
        Some(repair) => repair.event,
        None if fault.can_last() => return EventId::NONE,
        None => fault.event,
    };
    for id in hindered {
        match first_arrival(record, *id) {
            Some(arrival) => recovery = recovery.max(arrival),
            None if record[*id].is_lost => {}
            None => return EventId::NONE,
        }
    }
    recovery
}

/// The arrival of a message or of its retry, whichever comes first. A retry is the next one of its type on its link that arrives.
fn first_arrival(record: &Record, id: MsgId) -> Option<EventId> {
    let message = &record[id];
    let later = record.messages[id.index() + 1..].iter();
    let mut alike = later.filter(|it| (it.from, it.to, &it.kind) == (message.from, message.to, &message.kind));
    alike.find_map(|it| it.arrival).into_iter().chain(message.arrival).min()
}

/// A delay belongs to the step of its arrival, and an early timeout to that of the timer, which comes right after it.
fn is_entry_of(step: &Step, fault: &Fault) -> bool {
    if step.entry() != Some(fault.kind) {
        return false;
    }
    match &step.action {
        Action::Arrival(message, _) => Some(message.id) == fault.message,
        Action::Timeout(timeout) => step.event.0 == fault.event.0 + 1 && fault.nodes == [timeout.node],
        _ => step.event == fault.event,
    }
}
