//! The state of a node after each event, and the fields that the event changed.

use super::{FieldShape, StateField, TreeStep};
use netsplit_protocols::any::AnyWorld;
use netsplit_run::state::tree;
use netsplit_run::{Recorded, Session};
use netsplit_sim::{Condition, EventId, Face, NodeId};
use netsplit_text::CollectSet;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// What an event left at its node.
#[derive(Clone, PartialEq, Debug)]
pub struct Passage {
    /// The event.
    pub event: EventId,
    /// What the node shows; nothing if it does not run.
    pub face: Option<Face>,
    /// The fields that the event changed; none for the node's first.
    pub changes: Vec<FieldChange>,
}

/// A field that an event changed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FieldChange {
    /// The field.
    pub field: StateField,
    /// What it was...
    pub was: FieldShape,
    /// ...and is.
    pub is: FieldShape,
}

/// What recorded events, given in order, left at their nodes; if wanted, with what they changed. Of a log nothing is known.
pub fn passages(session: &dyn Session, events: &[EventId], changing: bool) -> Vec<Passage> {
    let (mut passages, mut known) = (Vec::new(), BTreeMap::new());
    let Recorded::Run(recording) = session.recorded() else { return passages };
    let (Some(first), Some(last)) = (events.first(), events.last()) else { return passages };
    let (trace, names) = (session.trace(), session.names());
    let rows = || events.iter().filter_map(|event| trace.event(*event));
    // Where states are compared, those before are wanted too.
    let befores: BTreeSet<EventId> = rows().filter_map(|row| row.before.some()).filter(|_| changing).collect_set();
    if befores.first().is_some_and(|before| before < first) {
        let world = recording.world_after(first.0);
        for node in rows().filter(|row| row.before < *first).filter_map(|row| row.somewhere()) {
            known.entry(node).or_insert_with(|| Both::of(&*world, node, names));
        }
    }
    recording.watch(first.0..last.0 + 1, &mut |event, world| {
        let (wanted, before) = (events.binary_search(&event).is_ok(), befores.contains(&event));
        let Some(node) = trace.event(event).and_then(|row| row.somewhere()).filter(|_| wanted || before) else {
            return;
        };
        let now = changing.then(|| Both::of(world, node, names));
        if wanted {
            let face = (world.condition(node) == Condition::Up).then(|| world.face(node)).flatten();
            // Before its first event a node has no state.
            let both = known.get(&node).zip(now.as_ref());
            let changes = both.map_or_else(Vec::new, |(before, now)| changes(before, now));
            passages.push(Passage { event, face, changes });
        }
        known.extend(now.map(|now| (node, now)));
    });
    passages
}

/// A node's state, as far as it can be asked about.
struct Both {
    /// What a crash leaves.
    durable: Value,
    /// The rest; nothing while the node is down.
    volatile: Option<Value>,
}

impl Both {
    fn of(world: &dyn AnyWorld, node: NodeId, names: &[String]) -> Both {
        Both {
            durable: tree(world.durable(node), names),
            volatile: world.volatile(node).map(|state| tree(state, names)),
        }
    }
}

/// What is different between two states of a node, field by field.
fn changes(before: &Both, after: &Both) -> Vec<FieldChange> {
    let mut found = Vec::new();
    let root = |durable| StateField { durable, path: Vec::new() };
    differ(&root(true), &before.durable, &after.durable, &mut found);
    match (&before.volatile, &after.volatile) {
        (Some(was), Some(is)) => differ(&root(false), was, is, &mut found),
        (None, None) => {}
        (was, is) => found.push(FieldChange { field: root(false), was: shape(was.as_ref()), is: shape(is.as_ref()) }),
    }
    found
}

fn differ(field: &StateField, was: &Value, is: &Value, found: &mut Vec<FieldChange>) {
    if was == is {
        return;
    }
    match (was, is) {
        // Tables that have nothing in common are two things, and one of them came in place of the other.
        (Value::Object(was), Value::Object(is)) if is.keys().any(|name| was.contains_key(name)) => {
            let gone = was.keys().filter(|name| !is.contains_key(*name));
            for name in gone.chain(is.keys()) {
                let part = field.part(TreeStep::Key(name.clone()));
                match (was.get(name), is.get(name)) {
                    (Some(was), Some(is)) => differ(&part, was, is, found),
                    (was, is) => found.push(FieldChange { field: part, was: shape(was), is: shape(is) }),
                }
            }
        }
        (Value::Array(was), Value::Array(is)) if was.len() == is.len() && is.iter().any(|it| it.is_object()) => {
            let both = was.iter().zip(is).enumerate();
            both.for_each(|(at, (was, is))| differ(&field.part(TreeStep::Item(at)), was, is, found));
        }
        _ => found.push(FieldChange { field: field.clone(), was: FieldShape::of(was), is: FieldShape::of(is) }),
    }
}

fn shape(value: Option<&Value>) -> FieldShape {
    value.map_or(FieldShape::Absent, FieldShape::of)
}
