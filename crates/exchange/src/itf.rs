//! Exports a run in the Informal Trace Format (Apalache ADR 015), for the viewers and tools of TLA+ and Quint: one
//! state after each event. Every integer is a `#bigint`, as the format has required since 2023-09-14.

use crate::story::{Export, Selection, conclusion, title};
use netsplit_analysis::transcript::Transcript;
use netsplit_run::state::tree_of_maps;
use netsplit_run::{Recorded, Session};
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, NodeId};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::ops::Range;

/// Every state holds every node.
pub const MOST_EVENTS: u32 = 10_000;
/// States are added until the file is so long, in bytes.
const LONGEST: usize = 64 << 20;

const VARIABLES: [&str; 6] = ["event", "time", "node", "what", "nodes", "in_flight"];

/// The states after the events of a range; leaves the cursor anywhere.
pub(crate) fn write(session: &mut dyn Session, Selection { events, wanted, verdict, .. }: Selection) -> Export {
    let transcript = Transcript::of(session);
    let head = json!({
        "format": "ITF", "format-description": "https://apalache-mc.org/docs/adr/015adr-trace.html",
        "source": title(session), "description": "a state after every event; times are in nanoseconds",
    });
    let head =
        conclusion(session, wanted, verdict).into_iter().fold(head, |head, conclusion| conclusion.added_to(head));
    let mut text = format!("{{\"#meta\":{head},\n\"vars\":{},\n\"states\":[", json!(VARIABLES));
    let shape = Shape::of(session, events.clone());
    let mut nodes = vec![String::new(); session.names().len()];
    let mut shown = events.start..events.start;
    for event in events.map(EventId) {
        session.seek(event.0 + 1);
        let index = event.0 - shown.start;
        for node in changed(session, event, index == 0) {
            nodes[node.index()] = entry(session, node, &shape);
        }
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

/// The nodes that an event can have changed. Before the first event of an export, none is known.
fn changed(session: &dyn Session, event: EventId, is_first: bool) -> Vec<NodeId> {
    // An intervention may be about nodes besides the one where it happens.
    let row = session.trace().event(event).filter(|row| !is_first && !matches!(row.what, What::Fault(_)));
    match row.and_then(|row| row.somewhere()) {
        Some(node) => vec![node],
        None => (0..).map(NodeId).take(session.names().len()).collect(),
    }
}

/// What one place of the nodes' states holds, in all states of an export. A script has one kind of value for sets and maps, so
/// only all states together tell which a variable is, and typed readers need it to stay that.
#[derive(Default)]
struct Shape {
    /// Whether it is a whole state. That of a script maps the names of variables to their values.
    is_state: bool,
    has_set: bool,
    /// Whether it has held a map that is neither empty nor a set.
    has_map: bool,
    /// The places within it: fields by their names, and [`KEYS`] and [`VALUES`].
    parts: BTreeMap<String, Shape>,
}

/// The keys of a map, and the items of a set.
const KEYS: &str = "#keys";
/// The values of a map, and the items of a list.
const VALUES: &str = "#values";
static UNKNOWN: Shape = Shape { is_state: false, has_set: false, has_map: false, parts: BTreeMap::new() };

impl Shape {
    fn of(session: &mut dyn Session, events: Range<u32>) -> Shape {
        let state = |name: &str| (name.to_owned(), Shape { is_state: true, ..Shape::default() });
        let mut shape = Shape { parts: ["durable", "volatile"].map(state).into(), ..Shape::default() };
        for event in events.clone() {
            session.seek(event + 1);
            let Recorded::Run(recording) = session.recorded() else { break };
            for node in changed(session, EventId(event), event == events.start) {
                let (world, tree) = (recording.world(), |state| tree_of_maps(state, session.names()));
                shape.note_in("durable", &tree(world.durable(node)));
                shape.note_in("volatile", &world.volatile(node).map(tree).unwrap_or_default());
            }
        }
        shape
    }

    fn note_in(&mut self, part: &str, of: &Value) {
        if of.is_array() || of.is_object() {
            self.parts.entry(part.to_owned()).or_default().note(of);
        }
    }

    fn note(&mut self, of: &Value) {
        if let Some(items) = of[SET].as_array() {
            self.has_set = true;
            items.iter().for_each(|item| self.note_in(KEYS, item));
        } else if let Some(pairs) = of[MAP].as_array() {
            for pair in pairs {
                self.has_map = true;
                self.note_in(KEYS, &pair[0]);
                self.note_in(self.place_of(&pair[0]), &pair[1]);
            }
        } else if let Some(fields) = of.as_object() {
            fields.iter().for_each(|(name, field)| self.note_in(name, field));
        } else if let Some(items) = of.as_array() {
            items.iter().for_each(|item| self.note_in(VALUES, item));
        }
    }

    /// The place of a map's value. All values share one, except the variables of a state.
    fn place_of<'k>(&self, key: &'k Value) -> &'k str {
        if self.is_state { key.as_str().unwrap_or(VALUES) } else { VALUES }
    }

    fn part(&self, name: &str) -> &Shape {
        self.parts.get(name).unwrap_or(&UNKNOWN)
    }
}

/// A node's entry in the map of all.
fn entry(session: &dyn Session, node: NodeId, shape: &Shape) -> String {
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
    let durable = value(&durable, shape.part("durable"));
    let volatile = volatile.map(|volatile| value(&volatile, shape.part("volatile")));
    let shown = json!({
        "up": volatile.is_some(), "durable": durable, "volatile": volatile.unwrap_or_else(nothing),
        "lamport": number(state.lamport),
    });
    json!([session.names()[node.index()], shown]).to_string()
}

fn state(session: &dyn Session, transcript: &Transcript, event: EventId, index: u32, nodes: &[String]) -> String {
    let told = transcript.tell(session, event, None);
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
fn value(of: &Value, shape: &Shape) -> Value {
    let key = |key: &Value| value(key, shape.part(KEYS));
    let pair = |pair: &Value| [key(&pair[0]), value(&pair[1], shape.part(shape.place_of(&pair[0])))];
    match of {
        Value::Null => nothing(),
        Value::Bool(_) | Value::String(_) => of.clone(),
        Value::Number(n) if n.is_f64() => n.to_string().into(),
        Value::Number(n) => number(n),
        Value::Array(items) => items.iter().map(|item| value(item, shape.part(VALUES))).collect(),
        Value::Object(fields) => match (of[SET].as_array(), of[MAP].as_array()) {
            (Some(keys), _) if shape.has_map => {
                json!({ MAP: Vec::from_iter(keys.iter().map(|it| json!([key(it), true]))) })
            }
            (Some(keys), _) => json!({ SET: Vec::from_iter(keys.iter().map(key)) }),
            (_, Some(_empty)) if shape.has_set && !shape.has_map => json!({ SET: [] }),
            (_, Some(pairs)) => json!({ MAP: Vec::from_iter(pairs.iter().map(pair)) }),
            _ => Value::Object(fields.iter().map(|(name, of)| (field(name), value(of, shape.part(name)))).collect()),
        },
    }
}

/// The keys that mark a map and a set, as in `netsplit_run::state::tree_of_maps`.
const MAP: &str = "#map";
const SET: &str = "#set";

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
