//! Exports a run in the Informal Trace Format (Apalache ADR 015), for the viewers and tools of TLA+ and Quint: one
//! state after each event. Every integer is a `#bigint`, as the format has required since 2023-09-14.

use crate::story::{Export, conclusion, title};
use netsplit_scenario::state::tree_of_maps;
use netsplit_scenario::{Recorded, Session};
use netsplit_sim::{EventId, NodeId};
use netsplit_study::transcript::Transcript;
use serde_json::{Map, Value, json};
use std::ops::Range;

/// Every state holds every node.
pub const MOST_EVENTS: u32 = 10_000;
/// States are added until the file is so long, in bytes.
const LONGEST: usize = 64 << 20;

const VARIABLES: [&str; 6] = ["event", "time", "node", "what", "nodes", "in_flight"];

/// The states after the events of a range; leaves the cursor anywhere. `wanted` is the end of what was asked for.
pub fn write(session: &mut dyn Session, events: Range<u32>, wanted: u32) -> Export {
    let transcript = Transcript::of(session);
    let head = json!({
        "format": "ITF", "format-description": "https://apalache-mc.org/docs/adr/015adr-trace.html",
        "source": title(session), "description": "a state after every event; times are in nanoseconds",
    });
    let head = conclusion(session, wanted).into_iter().fold(head, |head, conclusion| conclusion.added_to(head));
    let mut text = format!("{{\"#meta\":{head},\n\"vars\":{},\n\"states\":[", json!(VARIABLES));
    let mut nodes: Vec<String> = Vec::new();
    let mut shown = events.start..events.start;
    for event in events.map(EventId) {
        session.seek(event.0 + 1);
        look(session, event, &mut nodes);
        let index = event.0 - shown.start;
        let state = state(session, &transcript, event, index, &nodes);
        if text.len() + state.len() > LONGEST {
            break;
        }
        text.push_str(if index == 0 { "\n" } else { ",\n" });
        text.push_str(&state);
        shown.end = event.0 + 1;
    }
    text.push_str("\n]}\n");
    Export { text, events: shown }
}

/// Brings the nodes' texts up to date: only those that an event can have changed are written anew.
fn look(session: &dyn Session, event: EventId, nodes: &mut Vec<String>) {
    let trace = session.trace();
    let row = trace.event(event);
    let one = match row.map(|row| row.what) {
        // An intervention may be about nodes besides the one where it happens.
        Some(netsplit_sim::trace::What::Fault(_)) | None => None,
        Some(_) => row.and_then(|row| row.somewhere()),
    };
    if nodes.is_empty() {
        nodes.resize(session.names().len(), String::new());
    } else if let Some(node) = one {
        nodes[node.index()] = entry(session, node);
        return;
    }
    for (node, text) in (0..).map(NodeId).zip(nodes.iter_mut()) {
        *text = entry(session, node);
    }
}

/// A node's entry in the map of all.
fn entry(session: &dyn Session, node: NodeId) -> String {
    let Some(state) = session.state(node) else {
        return json!([session.names()[node.index()], nothing()]).to_string();
    };
    let (durable, volatile) = match session.recorded() {
        // Here maps must be told from records.
        Recorded::Run(recording) => {
            let (world, tree) = (recording.world(), |state| tree_of_maps(state, session.names()));
            (tree(world.durable(node)), world.volatile(node).map(tree))
        }
        Recorded::Log(_) => (state.durable, state.volatile),
    };
    let (durable, volatile) = (value(&durable), volatile.as_ref());
    let shown = json!({
        "up": volatile.is_some(), "durable": durable, "volatile": volatile.map_or_else(nothing, value),
        "lamport": number(state.lamport),
    });
    json!([session.names()[node.index()], shown]).to_string()
}

fn state(session: &dyn Session, transcript: &Transcript, event: EventId, index: u32, nodes: &[String]) -> String {
    let told = transcript.tell(session, event);
    let name = |node: NodeId| session.names().get(node.index()).map_or("", String::as_str);
    let mail = session.in_flight();
    let mail = mail.iter().map(|mail| {
        let (sender, receiver) = (name(mail.name.from), name(mail.name.to));
        let nth = json!({ "nth": number(mail.name.nth), "copy": number(mail.name.copy) });
        json!({ "sender": sender, "receiver": receiver, "type": mail.tag.name, "number": nth })
    });
    let fields = [
        ("event", number(event.0)),
        ("time", number(told.time)),
        ("node", told.node.as_deref().unwrap_or("").into()),
        ("what", told.what.as_str().into()),
        ("in_flight", json!({ "#set": mail.collect::<Vec<Value>>() })),
    ];
    let fields: Vec<String> = fields.iter().map(|(name, value)| format!("\"{name}\":{value}")).collect();
    format!("{{\"#meta\":{{\"index\":{index}}},{},\"nodes\":{{\"#map\":[{}]}}}}", fields.join(","), nodes.join(","))
}

/// What stands for nothing: the format has no null.
fn nothing() -> Value {
    json!({ "#tup": [] })
}

fn number(n: impl ToString) -> Value {
    json!({ "#bigint": n.to_string() })
}

/// A value of the format: there are no fractions and no null.
fn value(of: &Value) -> Value {
    match of {
        Value::Null => nothing(),
        Value::Bool(_) | Value::String(_) => of.clone(),
        Value::Number(n) if n.is_f64() => n.to_string().into(),
        Value::Number(n) => number(n),
        Value::Array(items) => items.iter().map(value).collect(),
        Value::Object(fields) => match fields.get(MAP) {
            Some(pairs) => json!({ MAP: value(pairs) }),
            None => Value::Object(fields.iter().map(|(name, of)| (field(name), value(of))).collect::<Map<_, _>>()),
        },
    }
}

/// The key that marks a map, as in `netsplit_scenario::state::tree_of_maps`.
const MAP: &str = "#map";

/// The words of Python. Its reader makes classes of records, which cannot have such fields.
const KEYWORDS: [&str; 35] = [
    "False", "None", "True", "and", "as", "assert", "async", "await", "break", "class", "continue", "def", "del",
    "elif", "else", "except", "finally", "for", "from", "global", "if", "import", "in", "is", "lambda", "nonlocal",
    "not", "or", "pass", "raise", "return", "try", "while", "with", "yield",
];

/// The name of a field: letters, digits and `_`, beginning with a letter. `tag` is what the format knows variants by.
fn field(name: &str) -> String {
    let mut name: String = name.chars().map(|c| if c.is_ascii_alphanumeric() { c } else { '_' }).collect();
    if !name.starts_with(|c: char| c.is_ascii_alphabetic()) {
        name.insert(0, 'f');
    }
    if name == "tag" || KEYWORDS.contains(&name.as_str()) {
        name.push('_');
    }
    name
}
