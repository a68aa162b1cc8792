//! Finds the step at which the good value is lost, or else the bad one is first made.

use super::spread::Followed;
use super::steps::{NEAR, Outline, REQUIRED};
use crate::why::TreeStep;
use crate::why::changes::{Change, changes};
use crate::why::code::{Output, Source};
use crate::why::record::request::Request;
use crate::why::record::{ChangeId, Input, Record};
use crate::why::value::{at, bare, is_empty, parts, size};
use netsplit_sim::{EventId, MsgId};
use serde_json::Value;

/// What happens in the step at which a failure begins.
#[derive(Clone, Copy)]
pub(in crate::why) enum Origin<'a> {
    /// A bug that is switched on acts.
    Bug,
    /// A request gets no further.
    DeadEnd(&'a Request),
    /// A node loses the value of a request.
    Dropped(&'a Request),
    /// It has a service replace that value.
    Overwritten(&'a Request),
    /// It crashes before it has done anything with that value.
    Unsaved(&'a Request),
    /// A node gets it, and does not keep it.
    Ignored(&'a Request),
    /// The last message with it is lost.
    Lost(&'a Request, MsgId),
    /// A restart has lost what a later step reads.
    Forgotten(ChangeId),
    /// A value comes back after a crash, but differs.
    Restored(ChangeId),
    /// The last value of the contradiction is made. Later steps only pass it on.
    Made,
}

impl<'a> Outline<'a> {
    /// With `is_final`, every value has had the time to reach every node. Otherwise a node may well lack one.
    pub fn origin(&self, values: &[Followed<'a>], is_final: bool) -> Option<(EventId, Origin<'a>)> {
        let record = self.record;
        for value in values {
            // If the last step only takes over what a message says, the loss has begun at the sender.
            if let Some(event) = value.dropped.filter(|it| Some(*it) != self.last_conflict() || self.maker(*it) == *it)
            {
                // Where code has hidden state, only a service says what it reads. It does as it is asked.
                if self.code.has_hidden_state() && self.code.sources(record, event, None).is_some() {
                    return Some((record[event].cause?, Origin::Overwritten(value.request)));
                }
                return Some((event, Origin::Dropped(value.request)));
            }
        }
        for (event, step) in self.steps.iter().rev() {
            for change in step.changes().map(|nth| (*event, nth)) {
                if since_crash(record, change).is_some() {
                    return Some((*event, Origin::Restored(change)));
                }
                if record.fault(*event).is_some()
                    && record[change].is_loss()
                    && (step.is_conflict || self.is_read(change))
                {
                    return Some((*event, Origin::Forgotten(change)));
                }
            }
        }
        let last = self.last_conflict()?;
        let reads_nothing = record.answered_in(last).all(|request| parts(&request.answer).all(is_empty));
        for value in values.iter().filter(|value| is_final && value.is_central && value.is_missing) {
            if let Some(crash) = self.early_crash(value.request) {
                return Some((crash, Origin::Unsaved(value.request)));
            }
            // Nobody can see whether a sum has a part.
            if let Some(event) = value.ignored
                && (!value.written.is_delta || reads_nothing)
            {
                return Some((event, Origin::Ignored(value.request)));
            }
            if let Some(id) = value.lost {
                return Some((record[id].sender?, Origin::Lost(value.request, id)));
            }
        }
        Some((self.maker(last), Origin::Made))
    }

    /// Brings the steps near in which the conflicting values are first made.
    pub fn add_makers(&mut self) {
        for event in self.events() {
            if self.steps[&event].is_conflict && !self.record.is_at_client(event) {
                self.add(self.maker(event), None, NEAR);
            }
        }
    }

    /// Adds the decisive step. Code with hidden state may have read anything there, so the step tells all its variables.
    pub fn add_origin(&mut self, event: EventId) {
        let record = self.record;
        let tells_all = self.code.has_hidden_state()
            && self.code.sources(record, event, None).is_none()
            && record.fault(event).is_none();
        if let (Some(step), Some(node), true) = (self.add(event, None, REQUIRED), record[event].node, tells_all) {
            step.reads = record.variables[node.index()].keys().cloned().collect();
        }
    }

    /// The crash of a request's node, if that has changed and sent nothing since the request, except answers.
    fn early_crash(&self, request: &Request) -> Option<EventId> {
        let record = self.record;
        for event in
            (request.asked.0..self.end.0).map(EventId).filter(|event| record[*event].node == Some(request.node))
        {
            if record.fault(event).is_some_and(|fault| fault.is_crash()) {
                return Some(event);
            }
            if !record[event].changes.is_empty()
                || record[event].sent.iter().any(|id| !record.clients.contains(&record[*id].to))
            {
                break;
            }
        }
        None
    }

    /// Whether a later step is known to read what a change has left.
    fn is_read(&self, change: ChangeId) -> bool {
        let record = self.record;
        self.steps.range(change.0..).any(|(event, step)| {
            let reads_it = step.reads.iter().any(|read| read == record[change].variable());
            reads_it && record.last_change(*event, &record[change].path) == Some(change)
        })
    }

    /// Goes back from a step for as long as its value only comes out of a message.
    fn maker(&self, mut event: EventId) -> EventId {
        let mut output = self.steps[&event].outputs.first().copied();
        let record = self.record;
        while let Input::Message(id) = record[event].input {
            let Some(sender) = record[id].sender else { break };
            let is_forwarded = record[event]
                .sent
                .iter()
                .any(|sent| record[*sent].kind == record[id].kind && record[*sent].json == record[id].json);
            output = match self.code.sources(record, event, output).map(|sources| sources.data).as_deref() {
                Some([Source::Field(name)]) if is_copy(record, event, output, &record[id].fields()[name]) => {
                    Some(Output::Field(id, name))
                }
                // An answer that was kept until the request was complete.
                Some([Source::Variable(name)]) if output == Some(Output::Answer) => {
                    let writer =
                        record.last_change(event, &[TreeStep::Key(name.clone())]).map_or(event, |(writer, _)| writer);
                    return if record.answered_in(event).all(|request| request.asked < writer) {
                        writer
                    } else {
                        event
                    };
                }
                None if is_forwarded && record[id].reply_to.is_some() || record.is_at_client(event) => None,
                _ => break,
            };
            event = sender;
        }
        event
    }
}

/// Whether an output is a field of the received message as it came, or one of its parts, and not computed from it.
fn is_copy(record: &Record, event: EventId, output: Option<Output>, field: &Value) -> bool {
    let value = match output {
        Some(Output::Change(nth)) => record[(event, nth)].new.clone(),
        Some(Output::Field(id, name)) => record[id].fields()[name].clone(),
        _ => record.answered_in(event).find_map(|request| parts(&request.answer).next()).cloned().unwrap_or_default(),
    };
    bare(&value) == bare(field) || parts(field).any(|part| *part == value)
}

/// If a change brings back a record that a crash had taken, but with one part different: that difference.
pub(in crate::why) fn since_crash(record: &Record, id: ChangeId) -> Option<Change> {
    let change = &record[id];
    let loss = record.last_change(id.0, &change.path).filter(|loss| record.fault(loss.0).is_some())?;
    let before = at(&record[loss].old, change.path.strip_prefix(&record[loss].path[..])?);
    let [difference] = changes(&change.path, before, &change.new).try_into().ok()?;
    let is_record = record[loss].is_loss() && before.is_object() && size(before) > 3;
    (is_record && difference.path.len() > change.path.len() && !change.is_items).then_some(difference)
}
