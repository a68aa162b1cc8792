//! Parses histories whose events or operations are maps: Jepsen's EDN, JSON Lines and JSON arrays.

use super::calls::{Dated, Event, EventKind, Pairing, Timed};
use super::notation::{Notation, Reader};
use super::source::{Mistake, Position, Source};
use super::{Call, Value, jepsen};
use std::io::BufRead;

/// Reads a history.
pub fn read<R: BufRead>(source: Source<R>, notation: Notation, pairing: &mut Pairing) -> Result<(), Mistake> {
    Reader::new(source, notation).maps(|at, map| {
        let Value::Map(entries) = &map else {
            let example = match notation {
                Notation::Edn => "a map such as {:process 0, :type :invoke, :f :read}",
                Notation::Json => "a JSON object such as {\"process\": 0, \"type\": \"invoke\", \"f\": \"read\"}",
            };
            return Err(Mistake::new(at, map.to_string(), example));
        };
        if map.get("process").is_some_and(|process| pairing.is_nemesis(process)) {
            return Ok(());
        }
        let names = entries.iter().map(|(name, _)| name);
        if map.get("type").is_some() {
            pairing.unused(names.filter(|name| !is_one_of(name, &OF_EVENTS)));
            let event = Event { process: pairing.client(process(at, &map)?), ..Event::of_map(at, &map)? };
            let (time, index) = (number(at, &map, "time")?, number(at, &map, "index")?);
            return pairing.event(Dated { event, time, index });
        }
        if let (Some(Value::Text(message)), Some(Value::Text(logger))) = (map.get("message"), map.get("logger_name")) {
            return jepsen::logged(at, logger, message, pairing);
        }
        if let Some(unknown) = names.clone().find(|name| !is_one_of(name, &OF_OPERATIONS)) {
            let found = format!("the field `{}`", unknown.plain());
            return Err(Mistake::new(at, found, format!("`type`, or only {}", OF_OPERATIONS.join(", "))));
        }
        let client = pairing.client(process(at, &map)?);
        pairing.operation(operation(at, &map, client)?)
    })
}

/// What is read of an event. Jepsen's tests add fields of their own.
const OF_EVENTS: [&str; 8] = ["process", "type", "f", "key", "value", "time", "index", "error"];

/// What a whole operation may have.
const OF_OPERATIONS: [&str; 8] = ["process", "f", "key", "value", "invoked", "answered", "answer", "failed"];

fn is_one_of(name: &Value, known: &[&str]) -> bool {
    matches!(name, Value::Name(name) | Value::Text(name) if known.contains(&name.as_str()))
}

impl Event {
    /// The event that a map tells of. Only numbers are clients here: who has a name is [`Event::NOBODY`].
    pub fn of_map(at: Position, map: &Value) -> Result<Event, Mistake> {
        let kind = EventKind::of(at, map.get("type").ok_or_else(|| missing(at, "`type`"))?)?;
        let process = if let Value::Int(process) = process(at, map)? { *process } else { Event::NOBODY };
        let value = map.get("value").cloned().unwrap_or(Value::Nil);
        Ok(Event { at, process, kind, function: function(at, map, &value)?, key: key(map), value })
    }
}

/// An operation with its times.
fn operation(at: Position, map: &Value, process: i64) -> Result<Timed, Mistake> {
    let neither = || Mistake::new(at, "an object with neither `type` nor `invoked`", "one of them");
    let invoked = number(at, map, "invoked")?.ok_or_else(neither)?;
    let answered = number(at, map, "answered")?;
    if answered.is_some_and(|answered| answered < invoked) {
        return Err(Mistake::new(at, "an answer before its question", "`answered` not less than `invoked`"));
    }
    let value = map.get("value").cloned().unwrap_or(Value::Nil);
    let function = function(at, map, &value)?;
    let call = Call {
        at,
        process,
        function,
        key: key(map),
        invoked: 0,
        answer: answered.map(|_| (0, map.get("answer").unwrap_or(&value).clone())),
        failed: map.get("failed") == Some(&Value::Bool(true)),
        value,
    };
    Ok(Timed { invoked, answered, call })
}

fn process(at: Position, map: &Value) -> Result<&Value, Mistake> {
    match map.get("process") {
        Some(process @ (Value::Int(_) | Value::Text(_) | Value::Name(_))) => Ok(process),
        Some(other) => Err(Mistake::new(at, other.to_string(), "a process: a whole number or a name")),
        None => Err(missing(at, "`process`")),
    }
}

fn missing(at: Position, field: &str) -> Mistake {
    Mistake::new(at, "a map without it", field)
}

/// What was asked for. Elle's histories of transactions need not say that they are some.
fn function(at: Position, map: &Value, value: &Value) -> Result<String, Mistake> {
    match map.get("f") {
        Some(Value::Name(function) | Value::Text(function)) => Ok(function.clone()),
        None | Some(Value::Nil) if is_transaction(value) => Ok("txn".to_owned()),
        Some(other) => Err(Mistake::new(at, other.to_string(), "a function such as read")),
        None => Err(missing(at, "`f`, such as read")),
    }
}

/// Whether a value is a list of operations such as `[:r 1 nil]`.
fn is_transaction(value: &Value) -> bool {
    let is_operation = |part: &Value| matches!(part.list(), Some([Value::Name(_) | Value::Text(_), _, _]));
    value.list().is_some_and(|parts| !parts.is_empty() && parts.iter().all(is_operation))
}

fn key(map: &Value) -> Option<Value> {
    map.get("key").filter(|key| **key != Value::Nil).cloned()
}

fn number(at: Position, map: &Value, name: &str) -> Result<Option<i64>, Mistake> {
    match map.get(name) {
        None | Some(Value::Nil) => Ok(None),
        Some(Value::Int(value)) => Ok(Some(*value)),
        Some(other) => {
            // What JavaScript cannot count to, it writes as text.
            let read = if let Value::Text(text) = other { text.parse().ok() } else { None };
            let mistake = || Mistake::new(at, format!("`{name}` of {other}"), "a whole number");
            read.map(Some).ok_or_else(mistake)
        }
    }
}
