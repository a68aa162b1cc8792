//! Finds the asides: events that the failure does not need, and that change nothing it depends on. Even a short story
//! folds them.

use super::steps::{Importance, Outline};
use crate::why::code::Output;
use crate::why::record::request::Request;
use crate::why::record::{Input, Record};
use netsplit_sim::EventId;
use std::collections::{BTreeMap, BTreeSet};

impl Outline<'_> {
    /// The asides. `news` are the events that are no repetitions, and `is_wait` says that the failure is about something that
    /// does not happen.
    pub(super) fn asides(&self, news: &[EventId], is_wait: bool) -> BTreeSet<EventId> {
        let mut asides = match self.needed {
            // Any message that is ignored or refused may explain a wait.
            _ if is_wait => self.idle_timers(news),
            Some(needed) => self.without_effect(needed),
            None => &self.idle_timers(news) | &self.unrelated_requests(),
        };
        asides.retain(|event| !self.is_known_to_matter(*event));
        asides
    }

    fn is_known_to_matter(&self, event: EventId) -> bool {
        self.steps.get(&event).is_some_and(|step| step.importance != Importance::Quiet)
    }

    /// The events that are not `needed` and change nothing, not even through their messages.
    fn without_effect(&self, needed: &[EventId]) -> BTreeSet<EventId> {
        let record = self.record;
        let mut found = BTreeSet::new();
        // Backwards, so that an arrival is judged before its sending.
        for event in (0..=self.end.0).rev().map(EventId) {
            if needed.binary_search(&event).is_ok() || self.is_known_to_matter(event) || !self.changes_nothing(event) {
                continue;
            }
            // A lost message may be the reason why something did not happen.
            let mut sent = record[event].sent.iter().map(|id| &record[*id]);
            if sent.all(|it| !it.is_lost && it.arrival_by(self.end).is_none_or(|arrival| found.contains(&arrival))) {
                found.insert(event);
            }
        }
        found
    }

    /// The variables of our own clients are bookkeeping.
    fn changes_nothing(&self, event: EventId) -> bool {
        let it = &self.record[event];
        let is_bookkeeping = self.code.is_narrated() && self.record.is_at_client(event);
        let is_handler = matches!(it.input, Input::Message(_) | Input::Timer(_) | Input::Request(_));
        is_handler && (is_bookkeeping || it.changes_nothing && it.stopped.is_none())
    }

    /// The timers on which a node does nothing. If a condition keeps it from acting, that is a refusal, and stays.
    fn idle_timers(&self, events: &[EventId]) -> BTreeSet<EventId> {
        let record = self.record;
        let mut idle = Vec::new();
        for &event in events {
            let is_timer = matches!(record[event].input, Input::Timer(_));
            if is_timer && record[event].changes_nothing && !record.has_effect(event) {
                idle.push(event.into());
            }
        }
        let wordings = idle.iter().zip(self.code.wordings(record, &idle));
        wordings.filter(|(_, wording)| wording.conditions.is_empty()).map(|(wanted, _)| wanted.event).collect()
    }

    /// The events of the requests that have nothing to do with the wrong answers. This stands in for the needed events,
    /// where those are not known.
    fn unrelated_requests(&self) -> BTreeSet<EventId> {
        let record = self.record;
        let is_required = |event| self.steps.get(&event).is_some_and(|step| step.importance == Importance::Required);
        let has_wrong_answer =
            |event| self.steps.get(&event).is_some_and(|step| step.outputs.contains(&Output::Answer));
        let own: Vec<&Request> = record.requests.iter().filter(|it| has_wrong_answer(it.event_by(self.end))).collect();
        let mut unrelated = BTreeSet::new();
        let Some(begin) = own.iter().map(|request| request.asked).min() else {
            return unrelated;
        };
        let keys: Vec<&String> = own.iter().flat_map(|request| &request.keys).collect();
        for (index, events) in events_by_request(record, self.end) {
            let request = &record.requests[index];
            let may_share_key =
                keys.is_empty() || request.keys.is_empty() || request.keys.iter().any(|key| keys.contains(&key));
            let is_racing_write =
                !request.writes.is_empty() && request.answered.is_none_or(|answered| answered > begin);
            // What it has left at a service shows in the replies to the requests that matter.
            let changes_node =
                events.iter().any(|event| !record[*event].changes_nothing && !self.code.is_service(record, *event));
            let has_odd_message = events.iter().any(|event| self.is_odd(*event));
            let may_matter =
                is_required(request.asked) || may_share_key && (is_racing_write || changes_node || has_odd_message);
            if !may_matter {
                unrelated.extend(events);
            }
        }
        unrelated
    }
}

/// For the index of each request, the events that it has set off through messages.
fn events_by_request(record: &Record, end: EventId) -> BTreeMap<usize, Vec<EventId>> {
    let mut owners = BTreeMap::new();
    for (index, request) in record.requests.iter().enumerate() {
        owners.extend(request.calls.iter().chain([&request.asked]).map(|event| (*event, index)));
    }
    let mut all: BTreeMap<usize, Vec<EventId>> = BTreeMap::new();
    for event in (0..=end.0).map(EventId) {
        let sender = record.received(event).and_then(|message| message.sender);
        if let Some(&owner) = owners.get(&event).or_else(|| owners.get(&sender?)) {
            owners.insert(event, owner);
            all.entry(owner).or_default().push(event);
        }
    }
    all
}
