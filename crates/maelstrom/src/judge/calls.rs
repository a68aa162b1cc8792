//! Translates records into the history that `netsplit-histories` takes.

use crate::choices::Workload;
use crate::op::Op;
use crate::outcome::{KEY_DOES_NOT_EXIST, Outcome};
use crate::record::Record;
use crate::settings::Test;
use crate::sightings::sightings;
use crate::{json, request};
use netsplit_histories::formats::{Call, Position, Value};
use netsplit_histories::workload::History;
use std::collections::BTreeMap;

/// The history of the workload's operations, and for each of its calls the index of the record.
pub fn history(test: &Test, records: &[Record]) -> (History, Vec<usize>) {
    let workload = test.workload;
    let places: Vec<usize> = (0..records.len()).filter(|place| records[*place].counts()).collect();
    let mut first_seen: BTreeMap<usize, Vec<Value>> = BTreeMap::new();
    for (element, sighting) in sightings(workload, records).elements {
        if let Some((_, place)) = sighting.first_seen {
            first_seen.entry(place).or_default().push(int(element));
        }
    }
    let mut processes: BTreeMap<u32, i64> = BTreeMap::new();
    let mut calls = Vec::with_capacity(places.len());
    for &place in &places {
        let as_read = if test.strict { read_of_nothing(&records[place]) } else { None };
        let record = as_read.as_ref().unwrap_or(&records[place]);
        // A final poll starts over. And after an indefinite outcome, the client's next operation may overlap this one.
        // Either way the client counts as a new process, which is named after its first record.
        if matches!(record.op, Op::FinalPoll(_)) {
            processes.remove(&record.client);
        }
        let process = *processes.entry(record.client).or_insert(place as i64);
        let call = call(workload, record, place, process, first_seen.remove(&place).unwrap_or_default());
        if call.answer.is_none() {
            processes.remove(&record.client);
        }
        calls.push(call);
    }
    let finals = (0..places.len()).filter(|call| records[places[*call]].op == Op::FinalRead);
    (History::new(calls, finals), places)
}

/// A compare-and-set that found no value tells as much as a read that found none.
fn read_of_nothing(record: &Record) -> Option<Record> {
    let Op::Cas { key, .. } = record.op else { return None };
    record.outcome()?.is_error(KEY_DOES_NOT_EXIST).then(|| Record { op: Op::Get { key }, ..record.clone() })
}

/// `first_seen` are the elements of a set that no read had shown before this one.
fn call(workload: Option<Workload>, record: &Record, place: usize, process: i64, first_seen: Vec<Value>) -> Call {
    let (key, value) = arguments(&record.op);
    // An invocation and an answer in the same event overlap.
    let answered = record.completed.as_ref().map_or(0, |(when, _)| when.order.saturating_mul(2).saturating_add(1));
    let (answer, failed) = match record.outcome() {
        Some(Outcome::Ok(_)) => (Some(said(workload, record, &value, first_seen)), false),
        // The error says that the register has no value.
        Some(Outcome::Failed(_)) if matches!(record.op, Op::Get { .. }) && record.is_served() => {
            (Some(Value::Nil), false)
        }
        // The error says that the register has another value than the expected one.
        Some(Outcome::Failed(_)) if record.is_served() => (Some(Value::Bool(false)), false),
        Some(Outcome::Failed(_)) => (Some(Value::Nil), true),
        _ => (None, false),
    };
    Call {
        at: Position { line: place as u64 + 1, column: 1 },
        process,
        function: record.op.name().to_owned(),
        key,
        value,
        invoked: record.invoked.order.saturating_mul(2),
        answer: answer.map(|said| (answered, said)),
        failed,
    }
}

fn int(number: impl Into<i64>) -> Value {
    Value::Int(number.into())
}

/// An operation of `kafka`: a transaction with one part.
fn of_log(function: &str, arguments: impl IntoIterator<Item = Value>) -> Value {
    Value::List(vec![Value::List([Value::Name(function.to_owned())].into_iter().chain(arguments).collect())])
}

/// An operation's key and value.
fn arguments(op: &Op) -> (Option<Value>, Value) {
    match *op {
        Op::Broadcast(element) | Op::Insert(element) => (None, int(element)),
        Op::Add(delta) => (None, int(delta)),
        Op::Get { key } => (Some(int(key)), Value::Nil),
        Op::Write { key, value } => (Some(int(key)), int(value)),
        Op::Cas { key, from, to } => (Some(int(key)), Value::List(vec![int(from), int(to)])),
        Op::Send { key, message } => (None, of_log("send", [int(key), int(message)])),
        Op::Poll | Op::FinalPoll(_) => (None, of_log("poll", [])),
        Op::Txn(ref parts) => (None, json::value(&request::transaction(parts))),
        Op::Init | Op::Topology | Op::Echo(_) | Op::Generate => (None, Value::Nil),
        Op::Read | Op::FinalRead | Op::Assign(_) => (None, Value::Nil),
    }
}

/// The value of a successful operation's answer.
fn said(workload: Option<Workload>, record: &Record, asked: &Value, first_seen: Vec<Value>) -> Value {
    let Some(result) = record.result(workload) else { return asked.clone() };
    match record.op {
        // An earlier read of a set may lack anything, so only its new elements matter. Whole reads would take memory
        // that grows with the square of the run.
        Op::Read if result.starts_with('[') => Value::List(first_seen),
        Op::Send { key, message } => of_log("send", [int(key), Value::List(vec![json::value(result), int(message)])]),
        Op::Poll | Op::FinalPoll(_) => of_log("poll", [json::value(result)]),
        _ => json::value(result),
    }
}
