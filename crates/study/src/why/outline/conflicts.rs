//! Finds the values that conflict in a failure, and the events that made them. A story begins with these.

use super::steps::{FAR, NEAR, Outline, RELATED, REQUIRED};
use crate::why::TreeStep;
use crate::why::code::Output;
use crate::why::failure::Failure;
use crate::why::record::Input;
use crate::why::record::request::Request;
use crate::why::value::{at, bare, contains, is_empty, named_parts, parts};
use netsplit_protocols::script::internal::{Reads, ghost};
use netsplit_run::state::tree;
use netsplit_run::{Recorded, Session, open_to_judge};
use netsplit_sim::{EventId, NodeId};
use netsplit_text::internal::SharedSort;
use serde_json::Value;
use std::mem::discriminant;
use std::slice::from_ref;

/// So many of the variables that an invariant read last are told.
const MOST_VALUES: usize = 4;
/// So many facts stay in view.
const MOST_FACTS: usize = 6;

/// A variable, or a part of one, whose value is a piece of evidence.
#[derive(PartialEq)]
pub(in crate::why) struct Held {
    /// Nothing for a ghost variable.
    pub node: Option<NodeId>,
    pub path: Vec<TreeStep>,
    pub value: Value,
    /// The event since which it has that value.
    pub since: Option<EventId>,
}

impl Outline<'_> {
    fn add_conflict(&mut self, event: EventId, output: Option<Output>, distance: u32) {
        if let Some(step) = self.add(event, output, distance) {
            step.is_conflict = true;
        }
    }

    /// Adds an event that shows something. If it answers a request, that is what counts.
    fn add_fact(&mut self, event: EventId, distance: u32) {
        match self.record.requests.iter().find(|request| request.ended == Some(event)) {
            Some(request) => self.add_conflict(request.event_by(self.end), Some(Output::Answer), distance),
            None => self.add_conflict(event, None, distance),
        }
    }

    /// Adds an operation of the contradiction.
    pub fn add_request(&mut self, request: &Request) {
        let output = request.answered.map(|_| Output::Answer);
        self.add_conflict(request.event_by(self.end), output, REQUIRED);
        self.add(request.asked, None, FAR);
        // The answer may come with a change to what the request had stored, such as its entry in a log.
        let answered = request.event_by(self.end);
        for (nth, change) in self.record[answered].changes.iter().enumerate() {
            let writer = self.record.last_change(answered, &change.path).map(|(writer, _)| writer);
            if writer == Some(request.asked) && change.path.len() > 1 && !change.is_loss() {
                self.add_change((answered, nth), REQUIRED);
            }
        }
        for call in &request.calls {
            self.add(*call, None, NEAR);
        }
    }

    /// Adds the evidence of a check in Rust, and the changes of the variables that it is about.
    pub fn add_evidence(&mut self, failure: &Failure) {
        let record = self.record;
        for (nth, event) in failure.events().into_iter().rev().enumerate() {
            self.add_fact(event, if nth < MOST_FACTS { REQUIRED } else { FAR });
            let Some(node) = record[event].node else { continue };
            for path in &failure.places {
                if let Some(change) = record.changes_of(node, path, EventId(0)..EventId(event.0 + 1)).pop()
                    && record[change.0].input != Input::Start
                {
                    self.add_change(change, NEAR);
                }
            }
        }
        // The other nodes decide whether an entry has a majority.
        for entry in failure.places.iter().filter(|path| path.len() > 1) {
            for node in (0..record.names.len() as u16).map(NodeId) {
                for change in record.changes_of(node, entry, EventId(0)..self.end) {
                    self.add_change(change, RELATED);
                }
            }
        }
    }

    /// Adds the writes of what a script's invariant has read, and returns those values.
    pub fn add_reads(&mut self, session: &dyn Session, failure: &Failure, reads: &Reads) -> Vec<Held> {
        let read = self.telling_reads(failure, reads);
        let mut ghosts = Vec::new();
        for (name, value) in &reads.ghosts {
            let value = tree(value, session.names());
            if !reads.is_liveness && (value.is_number() || !is_empty(&value)) {
                ghosts.push((*name, value));
            }
        }
        // A flag only says since when the check applies.
        ghosts.shared_sort_by_key(|(_, value)| value.is_boolean());
        let mut all = Vec::new();
        for (node, name, value) in &read {
            let others = read.iter().filter(|other| other.1 == *name).map(|other| &other.2);
            let mut rivals = others.chain(ghosts.iter().map(|(_, value)| value));
            let part = rivals.find_map(|rival| differing_part(value, rival));
            let mut held = Held::new(Some(*node), name, value, part);
            let mut changes = self.record.changes_of(*node, &held.path, EventId(0)..EventId(self.end.0 + 1));
            if let Some((event, nth)) = changes.pop() {
                self.add_conflict(event, Some(Output::Change(nth)), REQUIRED);
                held.since = Some(event);
            }
            all.push(held);
        }
        if let Some((name, value)) = ghosts.first() {
            let rivals: Vec<&Value> = read.iter().map(|(.., value)| value).collect();
            let mut held = Held::new(None, name, value, remembered_part(value, &rivals));
            held.since = remembered_at(session, failure, name, &held);
            let is_set_at_start = held.since.is_none_or(|event| self.record[event].input == Input::Start);
            if !(value.is_boolean() && is_set_at_start) {
                held.since.into_iter().for_each(|event| self.add_fact(event, REQUIRED));
                all.push(held);
            }
        }
        if !reads.is_liveness && !self.steps.contains_key(&self.record.handler(self.end)) {
            self.add_fact(self.end, REQUIRED);
        }
        all
    }

    /// The last variables that an invariant read. Those that never changed, and those of nodes that did not fail, give way.
    fn telling_reads(&self, failure: &Failure, reads: &Reads) -> Vec<(NodeId, &'static str, Value)> {
        let record = self.record;
        let failed = failure.nodes();
        let mut ranked = Vec::new();
        for (node, name, value) in reads.variables.iter().rev() {
            let alike: Vec<_> = reads.variables.iter().filter(|other| other.1 == *name).collect();
            let all_agree = alike.len() > 1 && alike.iter().all(|other| other.2 == *value);
            let is_only_condition = all_agree && alike.iter().any(|other| !failed.contains(&other.0));
            if is_only_condition && alike.len() < reads.variables.len() {
                continue;
            }
            let changes = record.changes_of(*node, &[TreeStep::Key((*name).to_owned())], EventId(0)..EventId::NONE);
            let is_unchanged = changes.iter().all(|(event, _)| record[*event].input == Input::Start);
            ranked.push(((is_unchanged, !failed.contains(node)), (*node, *name, tree(value, &record.names))));
        }
        ranked.shared_sort_by_key(|(rank, _)| *rank);
        let mut read: Vec<_> = ranked.into_iter().take(MOST_VALUES).map(|(_, read)| read).collect();
        read.shared_sort_by_key(|(node, ..)| *node);
        read
    }
}

impl Held {
    fn new(node: Option<NodeId>, variable: &str, value: &Value, part: Option<TreeStep>) -> Held {
        let value = at(value, part.as_slice()).clone();
        let path = [TreeStep::Key(variable.to_owned())].into_iter().chain(part).collect();
        Held { node, path, value, since: None }
    }
}

/// The first item of a list or table that a rival has otherwise.
fn differing_part(value: &Value, rival: &Value) -> Option<TreeStep> {
    for (step, part) in named_parts(value) {
        let other = at(rival, from_ref(&step));
        let has_same_fields = part.as_object().zip(other.as_object()).is_none_or(|(a, b)| a.keys().eq(b.keys()));
        if other != part && discriminant(other) == discriminant(part) && has_same_fields {
            return Some(step);
        }
    }
    None
}

/// The item of a ghost variable that conflicts with the values that were `read`: one that they have otherwise, one whose key
/// is among them, or one that they lack.
fn remembered_part(ghost: &Value, read: &[&Value]) -> Option<TreeStep> {
    if let Some(step) = read.iter().find_map(|rival| differing_part(ghost, rival)) {
        return Some(step);
    }
    if let Some(key) = read.iter().map(|value| bare(value)).find(|key| ghost.get(key).is_some()) {
        return Some(TreeStep::Key(key));
    }
    let is_held = |part: &Value| read.iter().any(|value| covers(value, part));
    for (step, part) in named_parts(ghost) {
        // A set of tuples has their words as its keys.
        let tuple = match &step {
            TreeStep::Key(words) if words.contains(' ') => &words.split(' ').collect(),
            _ => part,
        };
        if !is_held(tuple) {
            return Some(step);
        }
    }
    None
}

/// Whether a value has all numbers and texts of another.
fn covers(value: &Value, other: &Value) -> bool {
    match other {
        Value::Array(_) | Value::Object(_) => parts(other).all(|part| covers(value, part)),
        _ => contains(value, &bare(other)),
    }
}

/// The event since which a ghost variable holds something. Only the monitor has ghosts, so the run is played again.
fn remembered_at(session: &dyn Session, failure: &Failure, name: &str, held: &Held) -> Option<EventId> {
    let mut again = open_to_judge(session.scenario().clone()).ok()?;
    again.plan(session.interventions()).ok()?;
    let mut known = None;
    let mut since = None;
    while again.cursor().events < failure.event.0 && again.step() {
        let Recorded::Run(recording) = again.recorded() else { return None };
        if let Some(now) = ghost(recording, failure.name, name).filter(|now| known.as_ref() != Some(*now)) {
            let has_it = *at(&tree(now, again.names()), &held.path[1..]) == held.value;
            since = if has_it { since.or(again.cursor().latest()) } else { None };
            known = Some(now.clone());
        }
    }
    since
}
