//! Goes back from the steps to the events that they depend on.
//!
//! It is a backward slice in which a dependency has a length. An event that a value came from is near, and one that only
//! decided a condition is far (Sridharan, Fink, Bodík: Thin Slicing, 2007).

use super::steps::{FAR, NEAR, Outline, REQUIRED};
use crate::why::TreeStep;
use crate::why::changes::Change;
use crate::why::code::{Output, Source};
use crate::why::record::request::KEY;
use crate::why::record::{ChangeId, Input};
use crate::why::value::{bare, is_empty, parts};
use netsplit_sim::EventId;
use std::collections::BTreeSet;

/// The lengths of dependencies. A value came from the event.
const DATA: u32 = 1;
/// The event decided an output that no value went into, such as a vote.
const DECISION: u32 = 2;
/// It wrote the value that is replaced, or sent a message whose values were not used.
const CONTEXT: u32 = 3;
/// It only decided a condition, or may have.
const CONTROL: u32 = 4;
/// Added for an event that the failure is known not to need.
const ASIDE: u32 = 4;
/// So many messages may explain what a node does with hidden state.
const MOST_HEARD: usize = 4;

struct Slice<'o, 'a> {
    outline: &'o mut Outline<'a>,
    /// What is still to be visited, the nearest first.
    open: BTreeSet<(u32, EventId, Option<Output>)>,
    is_explained: bool,
}

impl Outline<'_> {
    /// Adds the events that the steps depend on, as far as they are not too far. If the loss of a value `is_explained`
    /// already, guesses would only distract.
    pub fn add_dependencies(&mut self, is_explained: bool) {
        let mut open = BTreeSet::new();
        let last = self.last_conflict();
        for (event, step) in &self.steps {
            // The earlier answers of a contradiction are mostly right.
            let is_earlier_answer = step.outputs.contains(&Output::Answer) && Some(*event) != last;
            open.insert((
                step.distance + if is_earlier_answer { CONTEXT } else { 0 },
                *event,
                step.outputs.first().copied(),
            ));
        }
        let mut slice = Slice { outline: self, open, is_explained };
        let mut seen = BTreeSet::new();
        while let Some((distance, event, output)) = slice.open.pop_first() {
            if seen.insert((event, output)) && slice.outline.add(event, output, distance).is_some() {
                slice.visit(event, output, distance);
            }
        }
    }
}

impl Slice<'_, '_> {
    fn reach(&mut self, event: EventId, output: Option<Output>, mut distance: u32) {
        let is_start = self.outline.record[event].input == Input::Start;
        if self.outline.needed.is_some() && !self.outline.is_needed(event) && !is_start {
            distance += ASIDE;
        }
        if distance <= FAR || self.outline.is_needed(event) {
            self.open.insert((distance, event, output));
        }
    }

    fn reach_change(&mut self, change: Option<ChangeId>, distance: u32) {
        let Some((event, nth)) = change else { return };
        let record = self.outline.record;
        let Change { old, new, .. } = &record[(event, nth)];
        // Only a script says which first values its start has computed.
        let is_computed = self.outline.code.sources(record, event, None).is_some();
        let is_first_value = old.is_null() && is_empty(new) && !is_computed;
        if !is_first_value && (record[event].input != Input::Start || is_computed && !is_empty(new)) {
            self.reach(event, Some(Output::Change(nth)), distance);
        }
    }

    fn reach_sender(&mut self, event: EventId, field: Option<&'static str>, distance: u32) {
        let record = self.outline.record;
        let Input::Message(id) = record[event].input else { return };
        let id = record.original(id);
        if let Some(sender) = record[id].sender {
            self.reach(sender, Some(field.map_or(Output::Message(id), |field| Output::Field(id, field))), distance);
        }
    }

    fn visit(&mut self, event: EventId, output: Option<Output>, distance: u32) {
        let record = self.outline.record;
        if let (Some(Output::Change(nth)), ..=NEAR) = (output, distance) {
            let change = &record[(event, nth)];
            let length = if is_empty(&change.old) { CONTEXT } else { DATA };
            let previous =
                record.last_change(event, &change.path).filter(|(writer, _)| record[*writer].input != Input::Start);
            self.reach_change(previous, distance + length);
        }
        let Some(sources) = self.outline.code.sources(record, event, output) else {
            return self.guess(event, distance);
        };
        let has_data = !sources.data.is_empty();
        self.reach_sender(event, None, distance + if has_data { CONTEXT } else { DATA });
        let data = sources.data.iter().map(|source| (source, DATA));
        let tested = sources.tested.iter().map(|source| (source, if has_data { CONTROL } else { DECISION }));
        for (source, length) in data.chain(tested) {
            match source {
                Source::Field(name) => self.reach_sender(event, Some(name), distance + length),
                Source::Variable(name) => self.read(event, name, distance + length),
            }
        }
    }

    /// Goes to the last write of a variable that an event has read, but not of another key than it is asked for.
    fn read(&mut self, event: EventId, variable: &str, distance: u32) {
        let record = self.outline.record;
        let key = match record[event].input {
            Input::Message(id) => record[id].fields().get(KEY).map(bare),
            Input::Request(index) => record.requests[index].keys.first().cloned(),
            _ => None,
        };
        let is_of_other_key = |change: &ChangeId| match (&key, record[*change].path.get(1)) {
            (Some(key), Some(TreeStep::Key(other))) => {
                other != key && record.requests.iter().any(|it| it.keys.contains(other))
            }
            _ => false,
        };
        let Some(node) = record[event].node else { return };
        let writes = record.changes_of(node, &[TreeStep::Key(variable.to_owned())], EventId(0)..event);
        let write = writes.into_iter().rfind(|change| !is_of_other_key(change));
        let is_forgotten = write.is_some_and(|write| record.fault(write.0).is_some() && record[write].is_loss());
        self.reach_change(write, if is_forgotten { distance.min(NEAR) } else { distance });
        if let Some(step) = self.outline.steps.get_mut(&event).filter(|it| it.reads.iter().all(|read| read != variable))
        {
            step.reads.insert(if is_forgotten { 0 } else { step.reads.len() }, variable.to_owned());
        }
    }

    /// Code that does not say what it reads may have read anything at its node.
    fn guess(&mut self, event: EventId, distance: u32) {
        let record = self.outline.record;
        // An earlier fact that changes nothing only says how a node stood.
        let is_bystander =
            self.outline.steps.get(&event).is_some_and(|step| step.is_conflict && step.outputs.is_empty());
        if is_bystander && record[event].changes.is_empty() && self.outline.last_conflict() != Some(event) {
            return;
        }
        self.reach_sender(event, None, distance + DECISION);
        let Some(node) = record[event].node else { return };
        if distance > REQUIRED || self.is_explained {
            return;
        }
        let variables = &record.variables[node.index()];
        for name in variables.keys() {
            match record.last_change(event, &[TreeStep::Key(name.clone())]) {
                Some((writer, _)) if self.outline.is_needed(writer) => self.reach(writer, None, CONTROL),
                change => self.reach_change(change, CONTROL),
            }
        }
        if !self.outline.code.has_hidden_state()
            || self.outline.last_conflict() != Some(event)
            || record.fault(event).is_some()
        {
            return;
        }
        self.reach_other_replies(event);
        if variables.values().all(|variable| variable.is_durable) {
            self.reach_news(event);
        }
    }

    /// Goes to the replies to calls that were made together with the one that an event has the reply to.
    fn reach_other_replies(&mut self, event: EventId) {
        let record = self.outline.record;
        let caller = |reply| record[record.received(reply)?.reply_to?].sender;
        let Some(call) = caller(event) else { return };
        for earlier in record.before(event).take_while(|earlier| *earlier > call) {
            if caller(earlier) == Some(call) {
                self.reach(earlier, None, DECISION);
            }
        }
    }

    /// Goes to the last message of each type that told a node something for the first time.
    fn reach_news(&mut self, event: EventId) {
        let record = self.outline.record;
        let life: Vec<_> = record.before(event).take_while(|earlier| record.crash_before(*earlier).is_none()).collect();
        let mut known = BTreeSet::new();
        let mut news = Vec::new();
        for earlier in life.into_iter().rev() {
            let Some(message) = record.received(earlier).filter(|message| message.reply_to.is_none()) else { continue };
            let has_content = parts(&message.fields()).any(|field| !is_empty(field));
            if has_content && known.insert((&message.kind, &message.json)) {
                news.retain(|(_, kind)| *kind != &message.kind);
                news.push((earlier, &message.kind));
            }
        }
        for (earlier, _) in news.into_iter().rev().take(MOST_HEARD) {
            self.reach(earlier, None, CONTROL);
        }
    }
}
