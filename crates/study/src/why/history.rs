//! The values that the nodes' variables had, up to a failure.

use super::faults::is_client;
use super::text::{at_most, listed, name, parts};
use netsplit_run::internal::Capabilities;
use netsplit_run::state::tree;
use netsplit_run::{Recorded, Session};
use netsplit_sim::{Bilingual, EventId, NodeId, told};
use serde_json::{Map, Value};
use std::collections::{BTreeMap, BTreeSet};

/// So many of the latest events are looked at.
const MOST_EVENTS: u32 = 20_000;
/// When the kept values have so many parts together, the older writes are forgotten.
const MOST_PARTS: usize = 1_000_000;
/// So many arrivals and losses of a value are told.
const MOST_MOVES: usize = 8;

/// A variable gets a value.
pub(super) struct Write {
    pub event: EventId,
    pub node: NodeId,
    pub variable: String,
    /// Nothing while a crash has taken it.
    pub value: Option<Value>,
    /// Whether the variable may have had the value since an event that was not looked at.
    pub is_older: bool,
}

/// The writes of all variables.
#[derive(Default)]
pub(super) struct History {
    /// In the order of the run.
    writes: Vec<Write>,
    /// The events that are known to have changed no variable.
    idle: BTreeSet<EventId>,
}

impl History {
    /// Of the run up to the event `end`.
    pub fn of(session: &dyn Session, end: EventId) -> History {
        let Recorded::Run(recording) = session.recorded() else { return History::default() };
        let (first, mut history, mut kept) = (end.0.saturating_sub(MOST_EVENTS), History::default(), 0);
        // Nobody sees what a program changes.
        let shows_changes = !Capabilities::of(session.scenario()).needs_runtime;
        let mut known: BTreeMap<NodeId, Map<String, Value>> = BTreeMap::new();
        recording.watch(first..end.0.saturating_add(1), &mut |event, world| {
            let Some(node) = session.trace().event(event).and_then(|row| row.somewhere()) else { return };
            let mut now = Map::new();
            for state in [Some(world.durable(node)), world.volatile(node)].into_iter().flatten() {
                match tree(state, session.names()) {
                    Value::Object(variables) => now.extend(variables),
                    other => drop(now.insert("disk".to_owned(), other)),
                }
            }
            let (is_older, before) = (first > 0 && !known.contains_key(&node), known.entry(node).or_default());
            let changed = now.iter().filter(|(name, value)| before.get(*name) != Some(value));
            let gone = before.keys().filter(|name| !now.contains_key(*name)).map(|name| (name, None));
            for (variable, value) in changed.map(|(name, value)| (name, Some(value.clone()))).chain(gone) {
                kept += value.as_ref().map_or(0, size);
                history.writes.push(Write { event, node, variable: variable.clone(), value, is_older });
            }
            history.idle.extend((shows_changes && *before == now).then_some(event));
            *before = now;
            if kept > MOST_PARTS {
                history.forget_older();
                kept = 0;
            }
        });
        history
    }

    /// Of the first half of the writes, keeps only each variable's last.
    fn forget_older(&mut self) {
        let (later, mut seen) = (self.writes.split_off(self.writes.len() / 2), BTreeSet::new());
        let last = self.writes.drain(..).rev().filter(|it| seen.insert((it.node, it.variable.clone())));
        let last: Vec<Write> = last.map(|it| Write { is_older: true, ..it }).collect();
        self.writes = last.into_iter().rev().chain(later).collect();
    }

    /// Whether an event is known to have changed no variable.
    pub fn is_idle(&self, event: EventId) -> bool {
        self.idle.contains(&event)
    }

    /// The writes of a variable up to an event, the latest first.
    pub fn writes(&self, node: NodeId, variable: &str, upto: EventId) -> impl Iterator<Item = &Write> {
        self.writes.iter().rev().filter(move |it| it.event <= upto && it.node == node && it.variable == variable)
    }

    /// The latest write of each variable of a node, up to an event.
    pub fn variables(&self, node: NodeId, upto: EventId) -> impl Iterator<Item = &Write> {
        let mut seen = BTreeSet::new();
        self.writes.iter().rev().filter(move |it| it.event <= upto && it.node == node && seen.insert(&it.variable))
    }

    /// When something reaches each server and when it is gone again, and these events. `holds` says whether a variable
    /// has it. Nothing if none ever does.
    pub fn moves(
        &self,
        session: &dyn Session,
        holds: impl Fn(&str, &Value) -> bool,
    ) -> Option<(Bilingual, Vec<EventId>)> {
        let (mut holders, mut told, mut events) = (BTreeSet::new(), Vec::new(), Vec::new());
        for writes in self.writes.chunk_by(|one, other| one.event == other.event) {
            let Write { event, node, .. } = writes[0];
            let has = |holders: &BTreeSet<(NodeId, &str)>| holders.iter().any(|(holder, _)| *holder == node);
            let had = has(&holders);
            for Write { variable, value, .. } in writes.iter().filter(|_| !is_client(session, node)) {
                match value.as_ref().is_some_and(|value| holds(variable, value)) {
                    true => holders.insert((node, variable)),
                    false => holders.remove(&(node, variable)),
                };
            }
            let who = name(session, node);
            told.push(match (had, has(&holders)) {
                (false, true) => told!("reaches {who} at {event}", "在 {event} 到达 {who}"),
                (true, false) => told!("is gone from {who} at {event}", "在 {event} 从 {who} 消失"),
                _ => continue,
            });
            events.push(event);
        }
        events.truncate(MOST_MOVES + 1);
        (!events.is_empty()).then(|| (listed(&at_most(told, MOST_MOVES, ("moves", "次变动"))), events))
    }
}

fn size(value: &Value) -> usize {
    1 + parts(value).map(size).sum::<usize>()
}
