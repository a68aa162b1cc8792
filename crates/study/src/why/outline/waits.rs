//! Explains a failure that no set of events causes by itself: who waits for what.

use super::steps::{CLOSE, NEAR, Outline, RELATED, REQUIRED};
use crate::why::code::Output;
use crate::why::record::request::Request;
use crate::why::record::{Input, Record};
use netsplit_sim::{EventId, MsgId, NodeId};
use netsplit_text::internal::SharedSort;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// So many waits are told, the oldest first...
const MOST_WAITS: usize = 3;
/// ...with so many different events each.
const MOST_EVENTS: usize = 8;

/// A request that was not served.
pub(in crate::why) struct Wait<'a> {
    pub request: &'a Request,
    /// The last messages that its node has sent for it.
    pub last_sent: Vec<MsgId>,
    /// Those of them after which nothing came back.
    pub unanswered: Vec<MsgId>,
    /// The last event that it has set off, and that leads nowhere.
    pub dead_end: Option<EventId>,
}

impl<'a> Outline<'a> {
    /// Follows some requests, or else the oldest that waits. Then it follows those at the nodes that they wait for.
    pub fn add_waits(&mut self, mut requests: Vec<&'a Request>) -> Vec<Wait<'a>> {
        let record = self.record;
        let waiting: Vec<&Request> = record.requests.iter().filter(|request| is_waiting(record, request)).collect();
        if requests.is_empty() {
            requests.extend(waiting.first());
        }
        let mut waits = Vec::new();
        while waits.len() < requests.len().min(MOST_WAITS) {
            let wait = self.add_wait(requests[waits.len()]);
            for message in wait.unanswered.iter().map(|id| &record[*id]) {
                if message.arrival.is_some() && requests.iter().all(|request| request.node != message.to) {
                    requests.extend(waiting.iter().find(|request| request.node == message.to));
                }
            }
            waits.push(wait);
        }
        waits
    }

    fn add_wait(&mut self, request: &'a Request) -> Wait<'a> {
        let record = self.record;
        let end = request.answered.unwrap_or(self.end).min(self.end);
        let mut effects = BTreeSet::from([request.asked]);
        for event in (request.asked.0..=end.0).map(EventId) {
            if record[event].cause.is_some_and(|cause| effects.contains(&cause)) {
                effects.insert(event);
            }
        }
        self.add(request.asked, None, REQUIRED);
        self.add_stopped_timer(request.node);
        self.add_each_kind(effects.iter().copied(), CLOSE);
        // An event that changes what the request had changed may have forgotten the request.
        for change in &record[request.asked].changes {
            if let Some(next) = record.changes_of(request.node, &change.path, EventId(request.asked.0 + 1)..end).first()
            {
                self.add_change(*next, RELATED);
            }
        }
        // A round that is still under way says nothing about who answers.
        let mut sent: Vec<MsgId> = effects.iter().flat_map(|event| record[*event].sent.clone()).collect();
        sent.retain(|id| !record.clients.contains(&record[*id].to) || record[*id].to == request.node);
        let has_ended = |id: &&MsgId| record[**id].is_lost || record[**id].arrival_by(end).is_some();
        let last = sent.iter().filter(has_ended).rfind(|id| record[**id].from == request.node);
        let round = last.and_then(|id| record[*id].sender);
        let last_sent: Vec<MsgId> = sent.iter().copied().filter(|id| record[*id].sender == round).collect();
        let mut unanswered = last_sent.clone();
        for back in
            record.messages.iter().filter(|back| back.to == request.node && !back.is_lost && back.sender > round)
        {
            if back.sender.is_some_and(|sender| effects.contains(&sender)) {
                unanswered.retain(|id| record[*id].to != back.from);
            }
        }
        if let Some(id) = unanswered.first().or(last) {
            self.add_sender(*id, RELATED);
        }
        // While some replies are missing, the others are no dead ends.
        let mut dead_ends: Vec<_> = sent.iter().filter_map(|id| Some((*id, dead_end(record, *id, end)?))).collect();
        dead_ends.shared_sort_by_key(|(id, _)| {
            unanswered.is_empty() || record[*id].is_lost || record[*id].to != request.node
        });
        if let Some((id, event)) = dead_ends.last() {
            self.add(*event, record[*id].is_lost.then_some(Output::Message(*id)), NEAR);
        }
        let at_once = record[request.asked].sent.is_empty().then_some(request.asked);
        let dead_end = dead_ends.last().map(|(_, event)| *event).or(at_once);
        Wait { request, last_sent, unanswered, dead_end }
    }

    /// Adds what some nodes keep doing, and what others do with their messages. If that is much, only since the last fault.
    pub fn add_routines(&mut self, nodes: &[NodeId]) {
        let record = self.record;
        for node in nodes.iter().filter(|node| !record.clients.contains(node)).take(MOST_WAITS) {
            let mut events: Vec<EventId> = (0..=self.end.0).map(EventId).collect();
            events.retain(|event| match record[*event].input {
                Input::Message(id) => record[id].sender.is_some() && [record[id].from, record[id].to].contains(node),
                Input::Timer(_) => record[*event].node == Some(*node),
                _ => false,
            });
            if let Some(fault) = record.faults.last()
                && first_of_each_kind(record, events.iter().copied()).len() > MOST_EVENTS
            {
                events.retain(|event| *event > fault.event);
            }
            self.add_each_kind(events.into_iter(), RELATED);
            self.add_stopped_timer(*node);
        }
    }

    /// Adds the last event that stops a timer of a user's script, if that timer never expires again.
    fn add_stopped_timer(&mut self, node: NodeId) {
        let record = self.record;
        let mut later = Vec::new();
        for event in (0..=self.end.0).rev().map(EventId).filter(|event| record[*event].node == Some(node)) {
            if let Some(timer) = record[event].stopped
                && !later.contains(&Input::Timer(timer))
                && !self.code.has_hidden_state()
                && !self.code.is_narrated()
                && let Some(step) = self.add(event, None, NEAR)
            {
                step.stopped = Some(timer);
                return;
            }
            later.push(record[event].input);
        }
    }

    /// Adds the first of all events of one kind, and counts the others.
    fn add_each_kind(&mut self, events: impl Iterator<Item = EventId>, distance: u32) {
        let mut firsts = first_of_each_kind(self.record, events);
        // The first events began the wait, and those that repeat keep it up.
        if firsts.len() > MOST_EVENTS {
            firsts[MOST_EVENTS / 2..].shared_sort_by_key(|(event, repeats)| Reverse((*repeats, *event)));
            firsts.truncate(MOST_EVENTS);
        }
        for (event, repeats) in firsts {
            if let Some(step) = self.add(event, None, distance) {
                step.repeats = repeats;
            }
        }
    }
}

/// The event that receives a message and sends nothing, or that sends only lost ones with it.
fn dead_end(record: &Record, id: MsgId, end: EventId) -> Option<EventId> {
    match record[id].arrival_by(end) {
        Some(arrival) => record[arrival].sent.is_empty().then_some(arrival),
        None => record[id].sender.filter(|sender| record[*sender].sent.iter().all(|sent| record[*sent].is_lost)),
    }
}

/// Whether a request has no answer, although its node has not crashed since.
fn is_waiting(record: &Record, request: &Request) -> bool {
    let mut later = record.faults.iter().filter(|fault| fault.event > request.asked && fault.nodes == [request.node]);
    let has_crashed = later.any(|fault| fault.is_crash() || record.crash_before(fault.event).is_some());
    request.answered.is_none() && !has_crashed
}

/// Events are of one kind if a node gets the same type of input, changes the same variables, and first sends the same type of
/// message. Returns the first of each kind, with the number of the others.
fn first_of_each_kind(record: &Record, events: impl Iterator<Item = EventId>) -> Vec<(EventId, u32)> {
    let mut kinds = BTreeMap::new();
    let mut firsts: Vec<(EventId, u32)> = Vec::new();
    for event in events {
        let it = &record[event];
        let input = match it.input {
            Input::Message(id) => record[id].kind.as_str(),
            Input::Timer(name) if record.has_effect(event) => name,
            _ => continue,
        };
        let variables: BTreeSet<&str> = it.changes.iter().map(|change| change.variable()).collect();
        let output = it.sent.first().map(|id| &record[*id].kind);
        let place = *kinds.entry((it.node, input, variables, output)).or_insert(firsts.len());
        match firsts.get_mut(place) {
            Some((_, repeats)) => *repeats += 1,
            None => firsts.push((event, 0)),
        }
    }
    firsts
}
