//! Follows the values of requests forward: the messages that carry them, and the variables that gain and lose them.
//! This finds what a slice cannot, because it is no cause of anything: the message that was lost, or came too late.
//!
//! It looks for the key and the value, so it misses a value that a protocol encodes or computes with.

use super::conflicts::Held;
use super::steps::{CLOSE, FAR, NEAR, Outline, RELATED};
use crate::why::code::Output;
use crate::why::record::request::{Outcome, Request, Written};
use crate::why::record::{ChangeId, Input, Message, Record};
use crate::why::value::contains;
use netsplit_sim::{EventId, MsgId, NodeId};
use netsplit_text::internal::SharedSort;
use std::collections::{BTreeMap, BTreeSet};

/// So many values are followed.
const MOST_VALUES: usize = 3;
/// So many events in which a node gains a copy of one are told.
const MOST_GAINS: usize = 4;
/// So many messages are told after the last one that carries it.
const MOST_SUCCESSORS: usize = 2;

/// A value that is followed, and where it ends.
pub(in crate::why) struct Followed<'a> {
    pub request: &'a Request,
    pub written: &'a Written,
    /// Whether the contradiction is about it. Otherwise the failure only needs its request.
    pub is_central: bool,
    /// Whether the failure lacks it. Otherwise it shows in the failure.
    pub is_missing: bool,
    /// The last event in which a node loses its only copy.
    pub dropped: Option<EventId>,
    /// The first event in which it reaches a node of the contradiction, and changes nothing.
    pub ignored: Option<EventId>,
    /// The last message with it that is lost on its way to such a node, which never gets it.
    pub lost: Option<MsgId>,
}

impl<'a> Outline<'a> {
    /// Follows the values that the contradiction is about.
    pub fn add_spread(&mut self, held: &[Held]) -> Vec<Followed<'a>> {
        let mut nodes: BTreeSet<NodeId> = held.iter().filter_map(|it| it.node).collect();
        for (event, _) in self.steps.iter().filter(|(_, step)| step.is_conflict) {
            nodes.extend(self.server(*event));
        }
        let mut all = self.values_to_follow(held);
        let values: Vec<&Written> = all.iter().map(|it| it.written).collect();
        for value in &mut all {
            let is_told = value.request.answered.is_some_and(|answered| self.steps.contains_key(&answered));
            self.add(value.request.asked, None, if is_told || !value.is_central { FAR } else { NEAR });
            if value.is_central {
                self.follow_variables(value, &nodes, &values, held);
            }
            self.follow_messages(value, &nodes);
        }
        all
    }

    /// The node of an event; for a client, the one that has answered it.
    fn server(&self, event: EventId) -> Option<NodeId> {
        match self.record.received(event) {
            Some(message) if self.record.is_at_client(event) => Some(message.from),
            _ => self.record[event].node,
        }
    }

    /// The writes of the contradiction's own requests, then those that it shows, then those that the failure needs.
    fn values_to_follow(&self, held: &[Held]) -> Vec<Followed<'a>> {
        let record = self.record;
        let is_own = |request: &&Request| {
            let step = self.steps.get(&request.event_by(self.end)).filter(|step| step.is_conflict);
            step.is_some_and(|step| step.outputs.contains(&Output::Answer) || step.changes().next().is_none())
        };
        let (own, others): (Vec<_>, Vec<_>) =
            record.requests.iter().rev().filter(|it| it.asked <= self.end).partition(is_own);
        let last = own.iter().max_by_key(|request| request.event_by(self.end));
        let mut values = Vec::new();
        for request in own.iter().chain(&others) {
            for written in request.writes.iter().rev() {
                // A transaction or a read of a whole set has many values that are beside the point.
                let users =
                    own.iter().filter(|it| written.key.as_ref().is_some_and(|key| it.keys.contains(key))).count();
                let is_written = is_own(request) && (request.writes.len() == 1 || users > 1);
                let is_read = last.is_some_and(|last| last.asked != request.asked && has_read(last, written));
                let holders = held.iter().filter(|it| written.is_at(&it.path, &it.value)).count();
                let has_no_values = own.is_empty() && held.is_empty();
                let is_changed = has_no_values && request.outcome != Outcome::Refused && self.is_in_conflict(written);
                let is_shown = holders > 0 || is_read && users > 0 || is_changed;
                let is_central = is_written || is_shown || written.is_delta;
                let is_missing = !is_read && (held.is_empty() || holders < held.len());
                if is_central || own.is_empty() && self.is_needed(request.invoked) {
                    values.push(Followed {
                        request,
                        written,
                        is_central,
                        is_missing,
                        dropped: None,
                        ignored: None,
                        lost: None,
                    });
                }
            }
        }
        values.shared_sort_by_key(|value| !value.is_central);
        values.truncate(MOST_VALUES);
        values
    }

    /// Whether a step of the contradiction has a value in the change that matters, or else writes it anywhere.
    fn is_in_conflict(&self, written: &Written) -> bool {
        self.steps.iter().filter(|(_, step)| step.is_conflict).any(|(event, step)| {
            let changes = &self.record[*event].changes;
            match step.changes().next().map(|nth| &changes[nth]) {
                Some(main) => written.is_at(&main.path, &main.old) || written.is_at(&main.path, &main.new),
                None => written.key.is_some() && changes.iter().any(|change| written.is_at(&change.path, &change.new)),
            }
        })
    }

    fn follow_variables(&mut self, value: &mut Followed, nodes: &BTreeSet<NodeId>, all: &[&Written], held: &[Held]) {
        let record = self.record;
        let reader = self.last_conflict().and_then(|event| self.server(event));
        let mut copies: BTreeMap<NodeId, usize> = BTreeMap::new();
        let mut gained: BTreeMap<NodeId, Vec<ChangeId>> = BTreeMap::new();
        let mut drops = Vec::new();
        for event in (value.request.asked.0..=self.end.0).map(EventId) {
            let Some(node) = record[event].node.filter(|node| !record.clients.contains(node)) else { continue };
            let [gains, losses] = moves(record, event, value.written, all);
            let before = copies.get(&node).copied().unwrap_or(0);
            let after = (before + gains.len()).saturating_sub(losses.len());
            copies.insert(node, after);
            if !gains.is_empty() {
                gained.entry(node).or_default().push(gains[0]);
            } else if before > 0
                && after == 0
                && !record[event].sent.iter().any(|id| carries(&record[*id], value.written))
            {
                drops.push((node, losses[0]));
            }
        }
        let is_gone = copies.values().all(|count| *count == 0);
        for (node, loss) in drops.into_iter().filter(|(node, _)| value.is_missing && copies[node] == 0) {
            let is_cleanup = record[loss].is_loss() && record.answered_in(loss.0).next().is_some();
            let is_checked = held.is_empty() || held.iter().any(|it| it.path[0] == record[loss].path[0]);
            if record.fault(loss.0).is_some() || is_checked && !is_cleanup && (is_gone || Some(node) == reader) {
                self.add_change(loss, NEAR);
                self.add_change(gained[&node][0], CLOSE);
                value.dropped = Some(loss.0);
            }
        }
        for (node, gains) in gained {
            // Without the needed events, nothing else leads to the node that stores the value.
            let is_store = self.needed.is_none() && self.code.sources(record, gains[0].0, None).is_some();
            if !is_store && !nodes.contains(&node) {
                continue;
            }
            for gain in gains.into_iter().take(MOST_GAINS) {
                self.add_change(gain, if is_store || Some(node) == reader { CLOSE } else { RELATED });
            }
        }
    }

    fn follow_messages(&mut self, value: &mut Followed, nodes: &BTreeSet<NodeId>) {
        let record = self.record;
        // For each node, the event in which the value first reaches it, and the messages that were to bring it.
        let mut reached = BTreeMap::from([(value.request.node, value.request.asked)]);
        let mut attempts: BTreeMap<NodeId, Vec<MsgId>> = BTreeMap::new();
        for event in (value.request.asked.0..=self.end.0).map(EventId) {
            if let Input::Message(id) = record[event].input
                && attempts.get(&record[id].to).is_some_and(|sent| sent.contains(&record.original(id)))
            {
                reached.entry(record[id].to).or_insert(event);
            }
            for id in &record[event].sent {
                let Message { from, to, .. } = &record[*id];
                let is_news = reached.contains_key(from) && !reached.contains_key(to) && !record.clients.contains(to);
                if is_news && carries(&record[*id], value.written) {
                    attempts.entry(*to).or_default().push(*id);
                }
            }
        }
        for node in nodes.iter().filter(|node| **node != value.request.node) {
            match (reached.get(node), attempts.get(node).map(Vec::as_slice)) {
                (Some(arrival), _) if value.is_central => {
                    self.add_route(*arrival, &reached);
                    if value.is_missing && record[*arrival].changes.is_empty() {
                        value.ignored = Some(*arrival);
                    }
                }
                (None, Some(sent @ [.., last])) if value.is_missing => {
                    self.add_sender(sent[0], if value.is_central || record[sent[0]].is_lost { NEAR } else { FAR });
                    self.add_sender(*last, FAR);
                    self.add_route(reached[&record[*last].from], &reached);
                    if record[*last].is_lost {
                        value.lost = Some(*last);
                        self.add_successors(*last);
                    }
                }
                // It is never sent there, so the story shows how far it gets.
                (None, None) if value.is_missing && value.is_central && self.needed.is_none() => {
                    self.add_route(reached.values().copied().max().unwrap_or(self.end), &reached);
                }
                _ => {}
            }
        }
    }

    /// Adds the next messages of the same type that arrive on the same link, and their replies. They show why the lost value
    /// is not sent again.
    fn add_successors(&mut self, lost: MsgId) {
        let record = self.record;
        let end = self.end;
        let Message { from, to, kind, .. } = &record[lost];
        let later =
            record.messages[lost.index()..].iter().filter(|it| (&it.from, &it.to, &it.kind) == (from, to, kind));
        for arrival in later.filter_map(|it| it.arrival_by(end)).take(MOST_SUCCESSORS) {
            // Where nothing is acknowledged, a later message says nothing about an earlier one.
            if let Some(reply) = record[arrival].sent.iter().find(|id| record[**id].to == *from) {
                self.add(arrival, None, RELATED);
                self.add(record[*reply].arrival.unwrap_or(arrival), None, FAR);
            }
        }
    }

    /// Adds the first arrival of a value at a node, and those by which it came there.
    fn add_route(&mut self, mut arrival: EventId, reached: &BTreeMap<NodeId, EventId>) {
        let mut distance = RELATED;
        while let Some(earlier) = self.record.received(arrival).and_then(|message| reached.get(&message.from)) {
            self.add(arrival, None, distance);
            arrival = *earlier;
            distance = FAR;
        }
    }
}

/// The changes of an event that gain a value, and those that lose it. A counter that changes to none of `all` values may have
/// added to it.
fn moves(record: &Record, event: EventId, written: &Written, all: &[&Written]) -> [Vec<ChangeId>; 2] {
    let mut gains = Vec::new();
    let mut losses = Vec::new();
    for (nth, change) in record[event].changes.iter().enumerate() {
        let had = written.is_at(&change.path, &change.old);
        let has = written.is_at(&change.path, &change.new);
        let may_be_sum = written.is_delta && !change.is_loss() && !all.iter().any(|other| other.is_in(&change.new));
        if has && !had {
            gains.push((event, nth));
        } else if had && !has && !may_be_sum {
            losses.push((event, nth));
        }
    }
    [gains, losses]
}

fn has_read(request: &Request, written: &Written) -> bool {
    let is_about_key = request.keys.len() == 1 && request.keys.first() == written.key.as_ref();
    written.is_in(&request.answer) || is_about_key && contains(&request.answer, &written.value)
}

fn carries(message: &Message, written: &Written) -> bool {
    message.json.contains(&written.value) && written.is_in(&message.fields())
}
