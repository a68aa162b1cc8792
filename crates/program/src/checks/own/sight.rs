//! The states that nodes show, as a condition sees them, and as the evidence of a violation quotes them.

use crate::checks::breach::{At, Fact};
use crate::own_invariant::OwnInvariant;
use crate::protocol::Program;
use crate::shown::Shown;
use netsplit_conditions::{Sight, Witness};
use netsplit_sim::{Condition, EventId, Face, Manner, NodeId, Scene, Time, Trace, Violation, told};
use netsplit_wasi_types::shortened;
use serde_json::Value;
use std::rc::Rc;

const LONGEST_VALUE: usize = 120;

/// What a node shows.
pub(super) struct State {
    pub line: Shown,
    pub condition: Condition,
    pub fields: Value,
    /// For each invariant, the event in which the fields that it reads last changed.
    pub changed: Vec<EventId>,
}

/// A moment at which a node's state is what it shows.
pub(super) struct ShownSight<'a> {
    pub scene: &'a Scene<'a, Program>,
    pub states: &'a [Option<Rc<State>>],
}

impl ShownSight<'_> {
    /// What each node shows of the witnesses against the nth invariant.
    pub fn shown_facts(&self, nth: usize, witnesses: &[Witness]) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (node, state) in self.scene.world.ids().zip(self.states) {
            let mut values = Vec::new();
            for witness in witnesses.iter().filter(|it| it.node == node) {
                values.push(format!("{} = {}", witness.path, value_text(witness, witnesses)));
            }
            if let Some(state) = state
                && !values.is_empty()
            {
                facts.push((At { node, event: state.changed[nth] }, told!("shows {}", "显示 {}", values.join(", "))));
            }
        }
        facts.sort_by_key(|(at, _)| at.event);
        facts
    }

    /// The same, and the latest event if that has made the invariant false in another way.
    pub fn facts(&self, nth: usize, invariant: &OwnInvariant, witnesses: &[Witness]) -> Vec<Fact> {
        let mut facts = self.shown_facts(nth, witnesses);
        let here = At { node: self.scene.node.unwrap_or(NodeId(0)), event: self.scene.event };
        if self.scene.node.is_some_and(|node| self.condition(node) == Condition::Down) {
            facts.push((here, told!("is down, and so shows nothing", "已宕机，因此不显示任何状态")));
        } else if facts.is_empty() {
            facts.push((
                here,
                told!("has an event after which `{}` is false", "的一个事件之后，`{}` 不成立", invariant.text),
            ));
        }
        facts
    }

    fn fields(&self, node: NodeId) -> Option<&Value> {
        Some(&self.states.get(node.index())?.as_ref()?.fields)
    }
}

impl Sight for ShownSight<'_> {
    fn events(&self) -> u32 {
        self.scene.event.0 + 1
    }
    fn time(&self) -> Time {
        self.scene.world.now()
    }
    fn trace(&self) -> &Trace {
        self.scene.trace
    }
    /// Checking ends with the first.
    fn violations(&self) -> &[Violation] {
        &[]
    }
    fn name(&self, node: NodeId) -> &str {
        self.fields(node).and_then(|it| it["name"].as_str()).unwrap_or_default()
    }
    fn condition(&self, node: NodeId) -> Condition {
        self.scene.world.condition(node)
    }
    fn manner(&self, node: NodeId) -> Manner {
        self.scene.world.manner(node)
    }
    fn unsynced(&self, node: NodeId) -> usize {
        self.scene.world.unsynced(node)
    }
    fn latest(&self, node: NodeId) -> EventId {
        self.scene.world.latest(node)
    }
    fn face(&self, _: NodeId) -> Option<Face> {
        None
    }
    fn durable(&self, _: NodeId) -> Value {
        Value::Null
    }
    fn volatile(&self, node: NodeId) -> Option<Value> {
        self.fields(node).cloned()
    }
}

/// A witness's value. A long one begins near the place where it differs from another node's.
fn value_text(witness: &Witness, all: &[Witness]) -> String {
    let json = |it: &Witness| it.value.as_ref().filter(|it| !it.is_null()).map_or("none".to_owned(), Value::to_string);
    let own = json(witness);
    let other =
        all.iter().find(|it| it.path == witness.path && it.value != witness.value).map(json).unwrap_or_default();
    let equal = own.chars().zip(other.chars()).take_while(|(one, other)| one == other).count();
    if equal < LONGEST_VALUE / 2 {
        return shortened(&own, LONGEST_VALUE);
    }
    let rest: String = own.chars().skip(equal - LONGEST_VALUE / 4).collect();
    format!("…{}", shortened(&rest, LONGEST_VALUE))
}
