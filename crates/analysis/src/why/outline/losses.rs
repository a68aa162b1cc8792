//! Follows the values in dispute forward from their requests: the messages that carry them, and the variables that gain and
//! lose them. This finds what no needed event shows, such as the message that was lost.
//!
//! It looks for the key and the value, so it misses a value that a protocol encodes or computes with.

use super::steps::{Importance, Outline};
use crate::why::code::Output;
use crate::why::dispute::Held;
use crate::why::record::request::{Outcome, Request, Written};
use crate::why::record::{ChangeId, Input, Message, Record};
use crate::why::value::{contains, path_text};
use netsplit_sim::{EventId, MsgId, NodeId};
use netsplit_text::CollectSet;
use std::collections::{BTreeMap, BTreeSet};

/// So many values are followed.
const MOST_VALUES: usize = 3;
/// So many events in which one node gains a copy of one stay in view.
const MOST_GAINS: usize = 4;

/// How a value in dispute is lost.
#[derive(Clone, Copy)]
pub(in crate::why) enum Loss<'a> {
    /// A node loses the value of a request in this change.
    Dropped(&'a Request, ChangeId),
    /// It has a service replace that value.
    Overwritten(&'a Request),
    /// The last message with it is lost.
    Undelivered(&'a Request, MsgId),
    /// A restart loses a variable of the contradiction.
    Forgotten(ChangeId),
}

/// A value that is followed.
struct Followed<'a> {
    request: &'a Request,
    written: &'a Written,
    /// Whether the failure lacks it. Otherwise it shows in the failure.
    is_missing: bool,
}

impl<'a> Outline<'a> {
    /// Follows the values that the contradiction is about, and returns the step in which one is lost. With `is_final`, every
    /// value has had the time to reach every node. Otherwise a node may well lack one.
    pub fn add_losses(&mut self, held: &[Held], is_final: bool) -> Option<(EventId, Loss<'a>)> {
        let record = self.record;
        let mut nodes: BTreeSet<NodeId> = held.iter().filter_map(|it| it.node).collect_set();
        for (event, _) in self.steps.iter().filter(|(_, step)| step.is_conflict) {
            nodes.extend(self.server(*event));
        }
        let forgotten = self.forgotten();
        let all = self.values_to_follow(held);
        let values: Vec<&Written> = all.iter().map(|it| it.written).collect();
        let searched = self.searched_variables(held);
        let (mut dropped, mut undelivered) = (None, None);
        for value in &all {
            self.require(value.request.asked);
            let mut last_copy = self.follow_variables(value, &values, held, &|_| true);
            if value.is_missing && !searched.is_empty() {
                last_copy = self.follow_variables(value, &values, held, &|name| searched.contains(name)).or(last_copy);
            }
            if let Some(change @ (event, _)) = last_copy {
                // A service does as it is asked.
                let loss = match record[event].cause.filter(|_| self.code.is_service(record, event)) {
                    Some(cause) => (cause, Loss::Overwritten(value.request)),
                    None => (event, Loss::Dropped(value.request, change)),
                };
                dropped.get_or_insert(loss);
            }
            if let Some(id) = self.follow_messages(value, &nodes).filter(|_| is_final) {
                undelivered = undelivered.or(record[id].sender.map(|it| (it, Loss::Undelivered(value.request, id))));
            }
        }
        dropped.or(forgotten).or(undelivered)
    }

    /// The last restart that loses a value of the contradiction.
    fn forgotten(&self) -> Option<(EventId, Loss<'a>)> {
        for (event, step) in self.steps.iter().rev().filter(|(event, _)| self.record.fault(**event).is_some()) {
            if let Some(nth) = step.changes().find(|nth| step.is_conflict && self.record[(*event, *nth)].is_loss()) {
                return Some((*event, Loss::Forgotten((*event, nth))));
            }
        }
        None
    }

    /// The node of an event; for a client, the one that has answered it.
    fn server(&self, event: EventId) -> Option<NodeId> {
        match self.record.received(event) {
            Some(message) if self.record.is_at_client(event) => Some(message.from),
            _ => self.record[event].node,
        }
    }

    /// The writes of the contradiction's own requests, then those that it shows.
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
                // An open write is no part of the contradiction if an earlier read has seen its value.
                let was_read =
                    own.iter().any(|it| it.asked != request.asked && it.keys.len() == 1 && has_read(it, written));
                let holders = held.iter().filter(|it| written.is_at(&it.path, &it.value)).count();
                let has_no_values = own.is_empty() && held.is_empty();
                let is_changed = has_no_values && request.outcome != Outcome::Refused && self.is_in_conflict(written);
                // Only a replay tells apart the many equal updates of a counter.
                let is_summed = written.is_delta && self.code.has_variables();
                if is_written || holders > 0 || (is_read || was_read) && users > 0 || is_changed || is_summed {
                    let is_missing = !is_read && (held.is_empty() || holders < held.len());
                    values.push(Followed { request, written, is_missing });
                }
            }
        }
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

    /// The variables in which the failure has looked for a value. A copy elsewhere, as in a table of replies, does not help.
    fn searched_variables(&self, held: &[Held]) -> BTreeSet<String> {
        let mut searched: BTreeSet<String> = held.iter().map(|it| path_text(&it.path[..1])).collect_set();
        if let Some(last) = self.last_conflict() {
            for request in self.record.answered_in(last) {
                searched.extend(self.code.reads(self.record, request.asked));
                searched.extend(self.code.reads(self.record, last));
            }
        }
        searched
    }

    /// Returns the change in which a node loses its only copy `among` some variables, if the failure lacks the value for that.
    fn follow_variables(
        &mut self,
        value: &Followed,
        all: &[&Written],
        held: &[Held],
        among: &dyn Fn(&str) -> bool,
    ) -> Option<ChangeId> {
        let record = self.record;
        let reader = self.last_conflict().and_then(|event| self.server(event));
        // For each node, how many copies it has, and how many it has ever gained.
        let mut copies: BTreeMap<NodeId, (usize, usize)> = BTreeMap::new();
        let mut drops = Vec::new();
        for event in (value.request.asked.0..=self.end.0).map(EventId) {
            let Some(node) = record[event].node.filter(|node| !record.clients.contains(node)) else { continue };
            let [mut gains, mut losses] = moves(record, event, value.written, all);
            gains.retain(|change| among(record[*change].variable()));
            losses.retain(|change| among(record[*change].variable()));
            let (count, gained) = copies.entry(node).or_default();
            let had_copy = *count > 0;
            *count = (*count + gains.len()).saturating_sub(losses.len());
            let hands_it_on = record[event].sent.iter().any(|id| carries(&record[*id], value.written));
            if !gains.is_empty() && *gained < MOST_GAINS {
                *gained += 1;
                self.require_change(gains[0]);
            } else if had_copy && *count == 0 && !hands_it_on {
                drops.push((node, losses[0]));
            }
        }
        let is_gone = copies.values().all(|(count, _)| *count == 0);
        let mut counted = Vec::new();
        for (node, loss) in drops {
            self.require_change(loss);
            let is_cleanup = record[loss].is_loss() && record.answered_in(loss.0).next().is_some();
            let is_checked = held.is_empty() || held.iter().any(|it| it.path[0] == record[loss].path[0]);
            let counts =
                record.fault(loss.0).is_some() || is_checked && !is_cleanup && (is_gone || Some(node) == reader);
            if counts && value.is_missing && copies[&node].0 == 0 {
                counted.push(loss);
            }
        }
        // A node that only follows another one in losing the value has not decided that.
        let mut dropped = counted.pop()?;
        while let Some(earlier) = counted.iter().find(|(event, _)| record[dropped.0].cause == Some(*event)) {
            dropped = *earlier;
        }
        Some(dropped)
    }

    /// Adds the way of a value to some nodes. Returns the last message with it, if that is lost and its node never gets it.
    fn follow_messages(&mut self, value: &Followed, nodes: &BTreeSet<NodeId>) -> Option<MsgId> {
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
        let mut lost = None;
        for node in nodes.iter().filter(|node| **node != value.request.node) {
            match (reached.get(node), attempts.get(node).map(Vec::as_slice)) {
                (Some(arrival), _) => self.add_route(*arrival, &reached),
                (None, Some(sent @ [.., last])) if value.is_missing => {
                    self.add_sender(sent[0], Importance::Required);
                    self.add_sender(*last, Importance::Required);
                    self.add_route(reached[&record[*last].from], &reached);
                    lost = Some(*last).filter(|last| record[*last].is_lost).or(lost);
                }
                // It is never sent there, so the story shows how far it gets.
                (None, _) => self.add_route(reached.values().copied().max().unwrap_or(self.end), &reached),
            }
        }
        lost
    }

    /// Adds the first arrival of a value at a node, and those by which it came there.
    fn add_route(&mut self, mut arrival: EventId, reached: &BTreeMap<NodeId, EventId>) {
        while let Some(earlier) = self.record.received(arrival).and_then(|message| reached.get(&message.from)) {
            self.add(arrival, None, Importance::Needed);
            arrival = *earlier;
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
