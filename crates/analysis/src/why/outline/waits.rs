//! Explains a failure that no set of events causes by itself: who waits for what.
//!
//! A wait is a node that has not replied, or a variable that an `eventually` needs, with the lines that could change
//! it. A step in which a node ignores or refuses a message stays in view, with the conditions that decided it. Steps
//! that repeat for ever are shown for two rounds.

use super::steps::{Importance, Outline};
use crate::why::record::Record;
use crate::why::record::request::Request;
use netsplit_sim::{EventId, MsgId};
use std::collections::BTreeSet;

/// So many waits are told, the oldest first.
const MOST_WAITS: usize = 3;

/// A request that was not served.
pub(in crate::why) struct Wait<'a> {
    pub request: &'a Request,
    /// The last messages that its node has sent for it.
    pub last_sent: Vec<MsgId>,
    /// Those of them after which nothing came back.
    pub unanswered: Vec<MsgId>,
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
        self.require(request.asked);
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
            self.add_sender(*id, Importance::Required);
            if let Some(arrival) = record[*id].arrival_by(end) {
                self.require(arrival);
            }
        }
        Wait { request, last_sent, unanswered }
    }
}

/// Whether a request has no answer, although its node has not crashed since.
fn is_waiting(record: &Record, request: &Request) -> bool {
    let mut later = record.faults.iter().filter(|fault| fault.event > request.asked && fault.nodes == [request.node]);
    let has_crashed = later.any(|fault| fault.is_crash() || record.crash_before(fault.event).is_some());
    request.answered.is_none() && !has_crashed
}
