//! Parses histories whose events or operations are maps: Jepsen's EDN, JSON Lines and JSON arrays.

use super::calls::{Dated, Event, EventKind, Pairing, Stamp, Timed};
use super::notation::{Notation, Reader};
use super::source::{Mistake, Position, Source};
use super::{Call, Value, jepsen};
use std::io::BufRead;

/// Reads a history.
pub fn read<R: BufRead>(source: Source<R>, notation: Notation, pairing: &mut Pairing) -> Result<(), Mistake> {
    let comments = Reader::new(source, notation).maps(|at, map| {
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
            let event = event(at, &map, pairing.client(at, process(at, &map)?)?)?;
            let (time, index) = (stamp(at, &map, "time")?, index(at, &map)?);
            return pairing.event(Dated { event, time, index, is_final: is_true(&map, "final?") });
        }
        if map.get("valid?").is_some() {
            return Err(Mistake::new(at, "the results of a test", "its history: history.edn in the same folder"));
        }
        if let (Some(Value::Text(message)), Some(Value::Text(logger))) = (map.get("message"), map.get("logger_name")) {
            return jepsen::logged(at, logger, message, pairing);
        }
        if let Some(unknown) = names.clone().find(|name| !is_one_of(name, &OF_OPERATIONS)) {
            let found = format!("the field `{}`", unknown.plain());
            return Err(Mistake::new(at, found, format!("`type`, or only {}", OF_OPERATIONS.join(", "))));
        }
        let client = pairing.client(at, Some(process(at, &map)?.ok_or_else(|| missing(at, "`process`"))?))?;
        pairing.operation(operation(at, &map, client)?)
    })?;
    pairing.other_lines(comments);
    Ok(())
}

/// What is read of an event. Jepsen's tests add fields of their own.
const OF_EVENTS: [&str; 9] = ["process", "type", "f", "key", "value", "time", "index", "error", "final?"];

/// What a whole operation may have.
const OF_OPERATIONS: [&str; 9] = ["process", "f", "key", "value", "invoked", "answered", "answer", "failed", "final?"];

fn is_one_of(name: &Value, known: &[&str]) -> bool {
    matches!(name, Value::Name(name) | Value::Text(name) if known.contains(&name.as_str()))
}

impl Event {
    /// The event that a map tells of. Only numbers are clients here: who has a name is [`Event::NOBODY`].
    pub fn of_map(at: Position, map: &Value) -> Result<Event, Mistake> {
        let process = process(at, map)?.ok_or_else(|| missing(at, "`process`"))?;
        event(at, map, if let Value::Int(process) = process { *process } else { Event::NOBODY })
    }
}

fn event(at: Position, map: &Value, process: i64) -> Result<Event, Mistake> {
    let kind = EventKind::of(at, map.get("type").ok_or_else(|| missing(at, "`type`"))?)?;
    let value = map.get("value").cloned().unwrap_or(Value::Nil);
    Ok(Event { at, process, kind, function: function(at, map, &value)?, key: key(map), value })
}

/// An operation with its times.
fn operation(at: Position, map: &Value, process: i64) -> Result<Timed, Mistake> {
    let neither = || Mistake::new(at, "an object with neither `type` nor `invoked`", "one of them");
    let invoked = stamp(at, map, "invoked")?.ok_or_else(neither)?;
    let answered = stamp(at, map, "answered")?;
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
        failed: is_true(map, "failed"),
        value,
    };
    Ok(Timed { invoked, answered, call, is_final: is_true(map, "final?") })
}

fn is_true(map: &Value, field: &str) -> bool {
    map.get(field) == Some(&Value::Bool(true))
}

fn process(at: Position, map: &Value) -> Result<Option<&Value>, Mistake> {
    match map.get("process") {
        process @ (None | Some(Value::Int(_) | Value::Text(_) | Value::Name(_))) => Ok(process),
        Some(other) => Err(Mistake::new(at, other.to_string(), "a process: a whole number or a name")),
    }
}

fn missing(at: Position, field: &str) -> Mistake {
    Mistake::new(at, format!("a map without {field}"), format!("{field} in every map"))
}

/// What was asked for. Elle's histories of transactions need not say that they are some.
fn function(at: Position, map: &Value, value: &Value) -> Result<String, Mistake> {
    match map.get("f") {
        Some(Value::Name(function) | Value::Text(function)) => Ok(function.clone()),
        None | Some(Value::Nil) if is_transaction(value) => Ok("txn".to_owned()),
        Some(other) => Err(Mistake::new(at, other.to_string(), "a function such as read")),
        None => Err(Mistake::new(at, "a map without `f`", "`f` with the operation's name, such as read")),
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

/// A number, which may be a text: that is how JavaScript writes what it cannot count to.
fn number<T>(
    at: Position,
    map: &Value,
    name: &str,
    parse: impl Fn(&str) -> Option<T>,
    expected: &str,
) -> Result<Option<T>, Mistake> {
    let Some(value) = map.get(name).filter(|value| **value != Value::Nil) else { return Ok(None) };
    parse(&value.plain()).map(Some).ok_or_else(|| Mistake::new(at, format!("`{name}` of {value}"), expected))
}

fn index(at: Position, map: &Value) -> Result<Option<i64>, Mistake> {
    number(at, map, "index", |text| text.parse().ok(), "a whole number")
}

fn stamp(at: Position, map: &Value, name: &str) -> Result<Option<Stamp>, Mistake> {
    number(at, map, name, billionths, "a whole number or a decimal, in any unit, such as 17 or 1767261600.125")
}

/// A decimal, perhaps with an exponent, times 10^9. It is cut off there: times that differ by less are the same.
fn billionths(text: &str) -> Option<Stamp> {
    let (decimal, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let (whole, fraction) = decimal.split_once('.').unwrap_or((decimal, ""));
    let digits: Stamp = [whole, fraction].concat().parse().ok()?;
    let shift = i64::from(exponent.parse::<i16>().ok()?) + 9 - i64::try_from(fraction.len()).ok()?;
    let factor = Stamp::checked_pow(10, u32::try_from(shift.unsigned_abs()).ok()?)?;
    if shift < 0 { Some(digits / factor) } else { digits.checked_mul(factor) }
}
