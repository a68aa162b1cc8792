//! A client's request, with the values that it writes.

use crate::variant::variant_name;
use crate::why::TreeStep;
use crate::why::value::{Printer, bare, contains, is_word, named_parts, parts, size, variant};
use netsplit_protocols::about::{REFUSALS, UNKNOWN};
use netsplit_run::{OpNow, Session};
use netsplit_sim::{EventId, MsgId, NodeId};
use serde_json::Value;

/// The field of a request that names its key.
pub(in crate::why) const KEY: &str = "key";
const SMALL: u64 = 100;

/// How a request has ended, from worst to best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::why) enum Outcome {
    Refused,
    /// It is open, or its client cannot know whether it took effect.
    Unknown,
    Served,
}

pub(in crate::why) struct Request {
    /// The events at which the history has it begin and end.
    pub invoked: EventId,
    pub ended: Option<EventId>,
    /// The node that is asked, and its handlers that get and answer the request.
    pub node: NodeId,
    pub asked: EventId,
    pub answered: Option<EventId>,
    /// The handlers of its other calls, if it takes several, as a poll with its commit does.
    pub calls: Vec<EventId>,
    /// The message with its answer, if a test's client has asked.
    pub reply: Option<MsgId>,
    /// `put x 1`.
    pub text: String,
    pub answer: Value,
    pub answer_text: String,
    pub outcome: Outcome,
    /// The keys that it reads or writes.
    pub keys: Vec<String>,
    pub writes: Vec<Written>,
    /// Whether it must see all updates, because the faults are long over.
    pub is_final: bool,
}

/// A value that a request writes.
#[derive(Clone, PartialEq, Eq)]
pub(in crate::why) struct Written {
    pub key: Option<String>,
    pub value: String,
    /// Whether it is added to a counter, so that no read returns it as it is.
    pub is_delta: bool,
}

impl Outcome {
    pub fn of(op: &OpNow) -> Outcome {
        match op.answer.as_ref().map(|(.., answer)| variant_name(answer)) {
            None | Some(UNKNOWN) => Outcome::Unknown,
            Some(name) if REFUSALS.contains(&name) => Outcome::Refused,
            Some(_) => Outcome::Served,
        }
    }
}

impl Request {
    /// It writes the last field that its protocol declares, unless that is the key.
    pub fn of(session: &dyn Session, op: &OpNow) -> Request {
        let printer = Printer::new(session.names());
        let (name, fields) = variant(&op.op).unwrap_or(("", &op.op));
        let arguments: Vec<(&str, &Value)> = match session.about().ops.iter().find(|form| form.name == name) {
            Some(form) => form.fields.iter().map(|field| (field.name, &fields[field.name])).collect(),
            None => parts(fields).map(|value| (KEY, value)).collect(),
        };
        let key = fields.get(KEY).map(bare);
        let mut text = name.to_owned();
        let mut written = None;
        for (field, value) in arguments.into_iter().filter(|(_, value)| !value.is_null()) {
            text += " ";
            text += &if is_word(&bare(value)) { bare(value) } else { printer.value(value) };
            if field != KEY && size(value) == 1 && !session.names().contains(&bare(value)) {
                written = Some(Written { key: key.clone(), value: bare(value), is_delta: false });
            }
        }
        let (ended, answer) = op.answer.clone().map(|(event, _, answer)| (event, answer)).unzip();
        Request {
            invoked: op.invoked.0,
            ended,
            node: op.node,
            asked: op.invoked.0,
            answered: ended,
            calls: Vec::new(),
            reply: None,
            text,
            answer_text: answer.as_ref().map(|it| answer_text(printer, it)).unwrap_or_default(),
            answer: answer.unwrap_or_default(),
            outcome: Outcome::of(op),
            keys: Vec::from_iter(key),
            writes: Vec::from_iter(written),
            is_final: false,
        }
    }

    /// Its answer if that has come by an event, and else its arrival.
    pub fn event_by(&self, end: EventId) -> EventId {
        self.answered.filter(|answered| *answered <= end).unwrap_or(self.asked)
    }
}

/// `ok`, `"red"`, or `held 2`.
pub(in crate::why) fn answer_text(printer: Printer, answer: &Value) -> String {
    match variant(answer) {
        Some((name, Value::Null)) => name.to_owned(),
        Some(("value", content)) => printer.value(content),
        Some((name, content)) => format!("{name} {}", printer.value(content)),
        None => printer.value(answer),
    }
}

impl Written {
    /// Whether a message or a variable has the value, together with its key if there is one.
    pub fn is_in(&self, held: &Value) -> bool {
        if parts(held).any(|part| self.is_in(part)) {
            return true;
        }
        let Some(key) = &self.key else {
            return size(held) == 1 && bare(held) == self.value || held.get(&self.value).is_some();
        };
        let all = named_parts(held);
        for (step, part) in &all {
            // A number is a key only under that name, or after a word in a list. Elsewhere it is a term or an index.
            let may_be_key = part.is_string() || *step == TreeStep::Key(KEY.to_owned()) || held[0].is_string();
            let is_key = may_be_key && size(part) == 1 && self.has_key(&bare(part));
            if is_key && all.iter().any(|(other, part)| other != step && contains(part, &self.value)) {
                return true;
            }
        }
        contains(&held[key], &self.value)
    }

    /// The same for a part of a variable, whose path may have the key.
    pub fn is_at(&self, path: &[TreeStep], held: &Value) -> bool {
        let is_under_key = path.iter().any(|step| matches!(step, TreeStep::Key(name) if self.has_key(name)));
        // A set of tuples has their words as its keys.
        let is_member = match path.last() {
            Some(TreeStep::Key(name))
                if !held.is_null() && (self.key.is_none() || name.contains(' ') && is_under_key) =>
            {
                name.split(' ').any(|word| word == self.value)
            }
            _ => false,
        };
        // A small number that stands alone is more often a term or a count.
        let is_ambiguous = self.key.is_none() && !self.is_delta && held.as_u64().is_some_and(|number| number < SMALL);
        is_member || is_under_key && contains(held, &self.value) || self.is_in(held) && !is_ambiguous
    }

    /// Programs make their own keys from those of requests: `log-7`.
    fn has_key(&self, name: &str) -> bool {
        let Some(key) = &self.key else { return false };
        name == key || name.split(|letter: char| !letter.is_alphanumeric()).any(|word| word == key)
    }
}
