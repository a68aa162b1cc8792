//! What a kind of code can say about its events. The defaults are for code that says nothing.

use crate::why::TreeStep;
use crate::why::changes::{Change, changes};
use crate::why::record::Record;
use crate::why::text::Detail;
use netsplit_protocols::any::AnyWorld;
use netsplit_run::script::PRINTED;
use netsplit_run::state::tree;
use netsplit_sim::{Bilingual, EventId, MsgId, NodeId};
use serde_json::{Map, Value};
use std::collections::BTreeSet;

/// Something that an event did.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::why) enum Output {
    /// An index of its changes.
    Change(usize),
    Message(MsgId),
    Answer,
}

/// An event that is to be told.
pub(in crate::why) struct Wanted {
    pub event: EventId,
    /// Those that matter first.
    pub outputs: Vec<Output>,
    /// So many of them bear on the contradiction.
    pub disputed: usize,
}

impl From<EventId> for Wanted {
    fn from(event: EventId) -> Wanted {
        Wanted { event, outputs: Vec::new(), disputed: 0 }
    }
}

/// A node's variables.
#[derive(Clone, PartialEq, Default)]
pub(in crate::why) struct State {
    pub durable: Map<String, Value>,
    pub volatile: Map<String, Value>,
}

/// What a step says about its code.
#[derive(Default)]
pub(in crate::why) struct Wording {
    /// The event in its protocol's own words.
    pub sentence: Option<Bilingual>,
    /// A better name for its timer.
    pub timer: Option<Bilingual>,
    /// The function that ran.
    pub handler: Bilingual,
    /// The number and text of the line that had the output.
    pub line: Option<(u32, String)>,
    /// What has decided it: the cause of its sentence, or the conditions in people's code.
    pub conditions: Vec<Bilingual>,
    /// Whatever else there is to say.
    pub remark: Option<Bilingual>,
}

pub(in crate::why) trait Code {
    /// Whether the protocol has its own sentences, and readers do not know its source.
    fn is_narrated(&self) -> bool {
        false
    }
    /// Whether nodes may have more state than their variables, so that it cannot be compared or copied.
    fn has_hidden_state(&self) -> bool {
        false
    }
    /// The variables after an event, from what the inspector shows. Nothing if they are not known yet.
    fn state(&self, _event: EventId, _before: &State, inspected: State) -> Option<State> {
        Some(inspected)
    }
    /// What an event wrote.
    fn changes(&self, before: &State, after: &State) -> Vec<Change> {
        before.changes(after)
    }
    /// Corrects who sent, asked and answered what, where the trace has more than the nodes' own events.
    fn amend(&self, _record: &mut Record) {}
    /// Whether any of their variables are known.
    fn has_variables(&self) -> bool {
        true
    }
    /// Whether an event is at one of the test's services.
    fn is_service(&self, _record: &Record, _event: EventId) -> bool {
        false
    }
    /// The variables that an event is known to have read.
    fn reads(&self, _record: &Record, _event: EventId) -> BTreeSet<String> {
        BTreeSet::new()
    }
    /// The variables that an event is known to have set, even to the values that they had.
    fn writes(&self, _event: EventId) -> BTreeSet<String> {
        BTreeSet::new()
    }
    /// The words for each of some events.
    fn wordings(&self, record: &Record, events: &[Wanted]) -> Vec<Wording>;
    /// A change in words. Nothing if it would mean nothing to a reader.
    fn change_text(&self, record: &Record, change: &Change) -> Option<Bilingual> {
        Some(change.text(record.printer()))
    }
    /// The lines that ran in an event. With `in_full`, each is quoted.
    fn lines(&self, _event: EventId, _in_full: bool) -> Vec<Detail> {
        Vec::new()
    }
}

impl State {
    /// Nothing while the node is down. What it prints is output, and no state.
    pub fn of(world: &dyn AnyWorld, node: NodeId, names: &[String]) -> Option<State> {
        let mut volatile = table("state", tree(world.volatile(node)?, names));
        volatile.remove(PRINTED);
        Some(State { durable: table("disk", tree(world.durable(node), names)), volatile })
    }

    pub fn get(&self, variable: &str) -> &Value {
        self.volatile.get(variable).or(self.durable.get(variable)).unwrap_or(&Value::Null)
    }

    /// The variables that have another value in a later state, the durable ones first.
    pub fn differing<'a>(&'a self, later: &'a State) -> Vec<&'a str> {
        let mut names = Vec::new();
        for name in [&later.durable, &self.durable, &later.volatile, &self.volatile].into_iter().flat_map(Map::keys) {
            if self.get(name) != later.get(name) && !names.contains(&name.as_str()) {
                names.push(name.as_str());
            }
        }
        names
    }

    pub fn changes(&self, later: &State) -> Vec<Change> {
        let mut all = Vec::new();
        for name in self.differing(later) {
            all.extend(changes(&[TreeStep::Key(name.to_owned())], self.get(name), later.get(name)));
        }
        all
    }
}

fn table(name: &str, state: Value) -> Map<String, Value> {
    match state {
        Value::Object(variables) => variables,
        other => Map::from_iter([(name.to_owned(), other)]),
    }
}
