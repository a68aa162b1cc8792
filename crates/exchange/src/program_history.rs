//! The history of a program's test, as the events that Jepsen records for its workload.

use netsplit_program::history;
use netsplit_run::program::maelstrom::{Micro, Op, Outcome, Record, Workload};
use netsplit_run::program::test_of;
use netsplit_run::{Recorded, Session};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// An invocation or a completion.
pub struct Event {
    pub process: usize,
    /// `invoke`, `ok`, `fail` or `info`.
    pub kind: &'static str,
    pub function: &'static str,
    pub value: Value,
    pub is_final: bool,
    /// In nanoseconds.
    pub time: u64,
}

/// How the formats differ.
#[derive(Clone, Copy)]
pub struct Dialect {
    /// Writes the function of a step.
    pub name: fn(&str) -> String,
    /// Whether a `cas` that found another value can be answered with false. Jepsen knows only that it failed.
    pub has_refusals: bool,
}

/// The events up to the cursor, in order; nothing for another protocol.
pub fn events(session: &dyn Session, dialect: Dialect) -> Option<Vec<Event>> {
    let (workload, Recorded::Run(recording)) = (test_of(session.scenario())?.workload, session.recorded()) else {
        return None;
    };
    Some(of_records(workload, &history(recording), session.cursor().events.into(), dialect))
}

/// The events that come before the moment with the order `end`.
pub fn of_records(workload: Option<Workload>, records: &[Record], end: u64, dialect: Dialect) -> Vec<Event> {
    let (name, mut events, mut processes) = (dialect.name, BTreeMap::new(), BTreeMap::new());
    for (place, Record { client, op, invoked, completed }) in records.iter().cloned().enumerate() {
        if matches!(completed, Some((_, Outcome::Skipped))) {
            continue;
        }
        // A final poll starts over, and after an unknown outcome a client may overlap itself. Both make a new process.
        let known = processes.remove(&client).filter(|_| !matches!(op, Op::FinalPoll(_)));
        let (process, function, is_final) = (known.unwrap_or(place), op.name(), op.is_final());
        let event = |kind, value, micros: u64| Event { process, kind, function, value, is_final, time: 1_000 * micros };
        let asked = value(workload, &op, None, name);
        events.insert((invoked.order, 0), event("invoke", asked.clone(), invoked.at));
        let Some((when, outcome)) = completed else { continue };
        let (kind, said) = match &outcome {
            Outcome::Ok(body) => ("ok", value(workload, &op, serde_json::from_str(body.text()).ok().as_ref(), name)),
            // The error says that the register has no value.
            Outcome::Failed(_) if matches!(op, Op::Get { .. }) && outcome.serves(&op) => ("ok", asked),
            Outcome::Failed(_) if dialect.has_refusals && outcome.serves(&op) => ("ok", json!([asked[0], false])),
            Outcome::Failed(_) => ("fail", asked),
            _ => ("info", asked),
        };
        events.insert((when.order, 1), event(kind, said, when.at));
        processes.extend((kind != "info").then_some((client, process)));
    }
    events.retain(|(order, _), _| *order < end);
    events.into_values().collect()
}

/// The value of an invocation, or with the body of its answer that of its completion.
fn value(workload: Option<Workload>, op: &Op, answer: Option<&Value>, name: fn(&str) -> String) -> Value {
    let said = answer.unwrap_or(&Value::Null);
    match op {
        Op::Echo(_) => answer.map_or_else(|| json!(op.argument()), |said| said["echo"].clone()),
        Op::Generate => said["id"].clone(),
        Op::Broadcast(element) | Op::Insert(element) => json!(element),
        Op::Add(delta) => json!(delta),
        Op::Read | Op::FinalRead => {
            said[if workload == Some(Workload::Broadcast) { "messages" } else { "value" }].clone()
        }
        Op::Get { key } => json!([key, said["value"]]),
        Op::Write { key, value } => json!([key, value]),
        Op::Cas { key, from, to } => json!([key, [from, to]]),
        Op::Send { key, message } if answer.is_some() => json!([[name("send"), key, [said["offset"], message]]]),
        Op::Send { key, message } => json!([[name("send"), key, message]]),
        Op::Assign(keys) => json!(keys),
        Op::Poll | Op::FinalPoll(_) if answer.is_some() => json!([[name("poll"), said["msgs"]]]),
        Op::Poll | Op::FinalPoll(_) => json!([[name("poll")]]),
        Op::Txn(steps) => {
            let step = |(place, step): (usize, &Micro)| match step {
                Micro::Read(key) => json!([name("r"), key, said["txn"][place][2]]),
                Micro::Write(key, value) => json!([name("w"), key, value]),
                Micro::Append(key, value) => json!([name("append"), key, value]),
            };
            steps.iter().enumerate().map(step).collect()
        }
        Op::Init | Op::Topology => Value::Null,
    }
}
