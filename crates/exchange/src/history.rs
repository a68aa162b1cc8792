//! Exports a run's client history, in the format of `netsplit check` or of Jepsen. The run itself is checked on the
//! same history, so the verdicts agree.

use crate::program_history::{self, Dialect, Event};
use crate::story::Export;
use netsplit_histories::causal::StoreOperation;
use netsplit_histories::kv::{Input, Output};
use netsplit_run::Session;
use netsplit_run::program::maelstrom::{Record, Workload};
use netsplit_run::verdicts::asked;
use netsplit_sim::EventId;
use netsplit_text::{SharedSort, line};
use serde_json::{Value, json};

/// Before one of [`STEPS`], it makes a text stand for a keyword of EDN.
const KEYWORD: &str = "\0:";
/// The functions of a transaction's steps.
const STEPS: [&str; 5] = ["r", "w", "append", "send", "poll"];

const JSON: Dialect = Dialect { name: str::to_owned, has_refusals: true };
const EDN: Dialect = Dialect { name: |name| format!("{KEYWORD}{name}"), has_refusals: false };

/// The history of a program's test, simulated or real, with an object for each invocation and each completion.
pub fn records_as_json_lines(workload: Option<Workload>, records: &[Record]) -> String {
    program_history::of_records(workload, records, u64::MAX, JSON).into_iter().map(json_line).collect()
}

fn json_line(Event { process, kind, function, value, is_final, time }: Event) -> String {
    let object =
        json!({ "process": process, "type": kind, "f": function, "value": value, "time": time, "final?": is_final });
    format!("{object}\n")
}

/// An object for each operation, up to the cursor. Times are moments in the order of events, of which each event has two.
/// A program's test has an object for each invocation and each completion.
pub fn json_lines(session: &dyn Session) -> Export {
    if let Some(events) = program_history::events(session, JSON) {
        return Export { text: events.into_iter().map(json_line).collect(), events: 0..session.cursor().events };
    }
    let object = |operation: &StoreOperation| {
        let (f, value) = question(operation, "get", "put");
        let (key, answered) = (&operation.input.0, operation.answer.as_ref().map(|(when, _)| when));
        let mut object = json!({
            "process": operation.client, "f": f, "key": key, "value": value, "invoked": operation.invoked, "answered": answered,
        });
        match operation.output() {
            Some(Output::Read(value)) => object["answer"] = json!(value),
            Some(Output::CasFailed) => object["answer"] = json!(false),
            Some(Output::Done) | None => {}
        }
        format!("{object}\n")
    };
    export(session, |operations| operations.iter().map(object).collect())
}

/// A map for each event, up to the cursor. Values are pairs of key and value, as in Jepsen's independent tests.
pub fn edn(session: &dyn Session) -> Export {
    if let Some(events) = program_history::events(session, EDN) {
        let map = |(index, Event { process, kind, function, value, is_final, time })| {
            let (value, mark) = (written(&value), if is_final { ", :final? true" } else { "" });
            format!(
                "{{:index {index}, :process {process}, :type :{kind}, :f :{function}, :value {value}, :time {time}{mark}}}\n"
            )
        };
        return Export { text: events.into_iter().enumerate().map(map).collect(), events: 0..session.cursor().events };
    }
    export(session, |operations| {
        let mut events: Vec<(u64, String)> = Vec::new();
        for operation in operations {
            let (f, value) = question(operation, "read", "write");
            let key = &operation.input.0;
            let mut event = |when: u64, kind: &str, value: Value| {
                let time = session.trace().event(EventId((when / 2) as u32)).map_or(0, |row| row.at.0);
                let pair = written(&json!([key, value]));
                events.push((
                    when,
                    format!(":process {}, :type :{kind}, :f :{f}, :value {pair}, :time {time}", operation.client),
                ));
            };
            event(operation.invoked, "invoke", value.clone());
            match &operation.answer {
                Some((when, Output::Done)) => event(*when, "ok", value),
                Some((when, Output::Read(read))) => event(*when, "ok", json!(read)),
                Some((when, Output::CasFailed)) => event(*when, "fail", value),
                None => {}
            }
        }
        events.shared_sort_by_key(|(when, _)| *when);
        events.iter().enumerate().map(|(index, (_, event))| format!("{{:index {index}, {event}}}\n")).collect()
    })
}

fn export(session: &dyn Session, write: impl Fn(&[StoreOperation]) -> String) -> Export {
    let (_, operations) = asked(session.about(), &session.history());
    Export { text: write(&operations), events: 0..session.cursor().events }
}

/// What was asked for, and with which value.
fn question(operation: &StoreOperation, read: &'static str, write: &'static str) -> (&'static str, Value) {
    match &operation.input.1 {
        Input::Get => (read, Value::Null),
        Input::Put(value) => (write, json!(value)),
        Input::Append(value) => ("append", json!(value)),
        Input::Delete => ("delete", Value::Null),
        Input::Cas { expect, value } => ("cas", json!([expect, value])),
    }
}

/// A value in EDN.
fn written(value: &Value) -> String {
    match value {
        Value::Null => "nil".to_owned(),
        Value::Array(items) => format!("[{}]", items.iter().map(written).collect::<Vec<_>>().join(" ")),
        Value::Object(fields) => {
            let entries = fields.iter().map(|(key, value)| format!("{} {}", written(&json!(key)), written(value)));
            format!("{{{}}}", entries.collect::<Vec<_>>().join(", "))
        }
        Value::String(text) if text.strip_prefix(KEYWORD).is_some_and(|name| STEPS.contains(&name)) => {
            text[1..].to_owned()
        }
        other => line(&other.to_string()).into_owned(),
    }
}
