//! The types that all nodes of all scripts share: messages, requests, answers and timers.

use super::{ScriptNode, card};
use crate::checks::check_reads;
use crate::intern::lasting;
use crate::value::Value;
use netsplit_sim::card::{Content, Item, Row};
use netsplit_sim::ordered::Map;
use netsplit_sim::{Alter, Forger, MsgName, Protocol, Shape, Tag};
use serde::ser::SerializeStructVariant;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// How a history writes the answer to a request that was abandoned.
pub const ABANDONED: &str = "abandoned";

/// The protocol of all scripts.
#[derive(Clone, Copy, Debug)]
pub struct Script;

/// What nodes send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Letter {
    /// The message's name.
    pub name: &'static str,
    /// The names of what it carries.
    pub fields: &'static [&'static str],
    /// What it carries.
    pub values: Box<[Value]>,
}

impl Letter {
    /// As invariants and pictures see it: its fields, with `name`, `from` and `to`.
    pub(crate) fn as_map(&self, MsgName { from, to, .. }: MsgName) -> Map<Value, Value> {
        let own = [("name", Value::text(self.name)), ("from", Value::Node(from)), ("to", Value::Node(to))];
        let mut map = Map::default();
        for (name, value) in self.fields.iter().copied().zip(self.values.iter().cloned()).chain(own) {
            map.insert(Value::text(name), value);
        }
        map
    }
}

/// What clients ask.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Request {
    /// The request's name.
    pub name: &'static str,
    /// What it carries, by name.
    pub given: Vec<(&'static str, Value)>,
}

/// What clients are told. The names are those of all stores (`protocols::shared::kv`), so that their histories are judged.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Answer {
    /// It is done.
    Ok,
    /// A value.
    Value(Value),
    /// The key has no value.
    Absent,
    /// The key has another value than the expected one.
    CasFailed,
    /// It cannot be done now, and nothing was changed.
    Refused {
        /// Why not.
        reason: Arc<str>,
    },
    /// The script knows no such request, and nothing was changed.
    Unsupported,
    /// Nobody knows whether it was done, and it will not be done later.
    Abandoned,
}

/// As if it were derived, except for `Abandoned`. Stored hashes have that as the one value that no `reply` gives.
impl Hash for Answer {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if let Answer::Abandoned = self {
            return Answer::Value(Value::None).hash(state);
        }
        std::mem::discriminant(self).hash(state);
        match self {
            Answer::Value(value) => value.hash(state),
            Answer::Refused { reason } => reason.hash(state),
            Answer::Ok | Answer::Absent | Answer::CasFailed | Answer::Unsupported | Answer::Abandoned => {}
        }
    }
}

/// A timer by its name.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Timer(pub &'static str);

/// A line of the script by its number among those with something to run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Line(pub u16);

impl From<Line> for u16 {
    fn from(Line(number): Line) -> u16 {
        number
    }
}

impl Protocol for Script {
    type Msg = Letter;
    type Timer = Timer;
    type Op = Request;
    type Ret = Answer;
    type Line = Line;
    type View<'a> = &'a ScriptNode;

    fn tag(letter: &Letter) -> Tag {
        Tag { name: letter.name, shape: Shape::Request }
    }
    fn is_watched(letter: &Letter, sender: &ScriptNode) -> bool {
        check_reads(&sender.deployment.design).messages.contains(&letter.name)
    }
    fn content(msg: &Letter) -> Option<Content> {
        Some(card::content(msg))
    }
    fn request(op: &Request) -> Option<Row> {
        Some(card::request(op))
    }
    fn answer(op: &Request, ret: &Answer) -> Option<Vec<Item>> {
        Some(card::answer(op, ret))
    }
    fn timer_name(Timer(name): Timer) -> &'static str {
        // A timer with arguments has a number after its name.
        name.bytes().position(|letter| letter == b' ').map_or(name, |end| &name[..end])
    }
    fn forge(letter: &mut Letter, forger: &mut Forger) {
        let mut parts: Vec<&mut dyn Alter> = letter.values.iter_mut().map(|value| value as &mut dyn Alter).collect();
        if !parts.is_empty() {
            forger.one(&mut parts);
        }
    }
    fn forge_answer(answer: &mut Answer, forger: &mut Forger) {
        match answer {
            Answer::Value(value) => value.alter(forger),
            Answer::Absent => *answer = Answer::Value(Value::text("'")),
            Answer::CasFailed => *answer = Answer::Ok,
            Answer::Ok => *answer = Answer::CasFailed,
            Answer::Refused { .. } | Answer::Unsupported | Answer::Abandoned => {}
        }
    }
}

/// An answer as every store gives it; the values of a store are texts.
pub(super) fn answer(request: &str, value: Value) -> Answer {
    match (request, value) {
        ("get", Value::None) => Answer::Absent,
        ("get", value) => Answer::Value(Value::text(&value.to_string())),
        ("cas", Value::Bool(false)) => Answer::CasFailed,
        ("put" | "delete" | "cas", _) | (_, Value::None) => Answer::Ok,
        (_, value) => Answer::Value(value),
    }
}

impl Serialize for Answer {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        match self {
            Answer::Ok => to.serialize_unit_variant("Answer", 0, "ok"),
            Answer::Value(value) => to.serialize_newtype_variant("Answer", 1, "value", value),
            Answer::Absent => to.serialize_unit_variant("Answer", 2, "absent"),
            Answer::CasFailed => to.serialize_unit_variant("Answer", 3, "cas-failed"),
            Answer::Refused { reason } => {
                let mut parts = to.serialize_struct_variant("Answer", 4, "refused", 1)?;
                parts.serialize_field("reason", reason)?;
                parts.end()
            }
            Answer::Unsupported => to.serialize_unit_variant("Answer", 5, "unsupported"),
            Answer::Abandoned => to.serialize_unit_variant("Answer", 6, ABANDONED),
        }
    }
}

impl Serialize for Letter {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        if self.values.is_empty() {
            return to.serialize_unit_variant("Letter", 0, self.name);
        }
        let mut parts = to.serialize_struct_variant("Letter", 0, self.name, self.values.len())?;
        for (name, value) in self.fields.iter().zip(&self.values) {
            parts.serialize_field(name, value)?;
        }
        parts.end()
    }
}

impl Serialize for Request {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        let mut parts = to.serialize_struct_variant("Request", 0, self.name, self.given.len())?;
        for (name, value) in &self.given {
            parts.serialize_field(name, value)?;
        }
        parts.end()
    }
}

impl<'de> Deserialize<'de> for Request {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Request, D::Error> {
        let mut all = BTreeMap::<String, BTreeMap<String, Value>>::deserialize(from)?;
        let Some((name, given)) = all.pop_first().filter(|_| all.is_empty()) else {
            return Err(de::Error::custom("a request is one name with what it carries"));
        };
        let given = given.into_iter().map(|(name, value)| (lasting(&name), value)).collect();
        Ok(Request { name: lasting(&name), given })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::digest::digest;

    #[test]
    fn answers_keep_their_stored_hashes() {
        #[derive(Hash)]
        enum Stored {
            Ok,
            Value(Value),
            Absent,
            CasFailed,
            Refused { reason: Arc<str> },
            Unsupported,
        }
        for (answer, stored) in [
            (Answer::Ok, Stored::Ok),
            (Answer::Value(Value::Number(7)), Stored::Value(Value::Number(7))),
            (Answer::Absent, Stored::Absent),
            (Answer::CasFailed, Stored::CasFailed),
            (Answer::Refused { reason: "busy".into() }, Stored::Refused { reason: "busy".into() }),
            (Answer::Unsupported, Stored::Unsupported),
            (Answer::Abandoned, Stored::Value(Value::None)),
        ] {
            assert_eq!(digest(&answer), digest(&stored), "{answer:?}");
        }
    }
}
