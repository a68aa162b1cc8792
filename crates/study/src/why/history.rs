//! The values that the nodes' variables had, up to a failure.

use super::changes::{Change, changes_of, of_log_ends};
use super::narrator::Narrator;
use super::observe::{FILE, State};
use super::text::size;
use netsplit_run::Recorded;
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, InterventionKind, NodeId};
use serde_json::{Map, Value};
use std::collections::{BTreeMap, BTreeSet};

/// So many events are looked at.
pub(super) const MOST_EVENTS: u32 = 20_000;
/// When the kept values have so many parts together, the older writes are forgotten.
const MOST_PARTS: usize = 1_000_000;

/// An event, and the value that it gave a variable. A value that is older than the history counts as one of the first start.
pub(super) type Write = (EventId, Value);

/// The writes of all variables. A crash writes nothing: the restart writes what differs from before the crash.
#[derive(Default)]
pub(super) struct History {
    /// For each node and variable, in the order of the run.
    writes: BTreeMap<NodeId, BTreeMap<String, Vec<Write>>>,
    /// The events that are known to have changed no variable.
    idle: BTreeSet<EventId>,
    /// Whether the variables are what programs show.
    is_test: bool,
}

impl History {
    /// Of the run up to the event `end`.
    pub fn of(narrator: &Narrator, end: EventId) -> History {
        let (session, mut history, mut kept) = (narrator.session, History::default(), 0);
        history.is_test = narrator.is_test;
        let Recorded::Run(recording) = session.recorded() else { return history };
        recording.watch(end.0.saturating_sub(MOST_EVENTS)..end.0.saturating_add(1), &mut |event, world| {
            let Some(row) = narrator.row(event).filter(|row| row.somewhere().is_some()) else { return };
            let State { durable, volatile } = State::of(narrator, world, row.node);
            if volatile.is_null() {
                return;
            }
            // A program runs one event after its restart, and may show its state later still.
            let is_restart = narrator.is_test
                && matches!(row.what, What::Timer(_))
                && narrator.fault(row.cause).is_some_and(|it| it.kind == InterventionKind::Restart);
            let shows_all = !narrator.is_test || size(&volatile) > 1;
            let writer = if is_restart { row.cause } else { event };
            let writer =
                if row.what == What::Boot || history.writes.contains_key(&row.node) { writer } else { EventId(0) };
            let (known, before) = (history.writes.entry(row.node).or_default(), kept);
            let mut now: Map<_, _> = known
                .keys()
                .filter(|it| shows_all || it.starts_with(FILE))
                .map(|it| (it.clone(), Value::Null))
                .collect();
            for (name, state) in [("disk", durable), ("state", volatile)] {
                match state {
                    Value::Object(variables) => now.extend(variables),
                    other => drop(now.insert(name.to_owned(), other)),
                }
            }
            for (variable, value) in now {
                let writes = known.entry(variable).or_insert_with(|| vec![(EventId(0), Value::Null)]);
                if writes.last().is_none_or(|(_, last)| *last != value) {
                    kept += size(&value);
                    writes.push((writer, value));
                }
            }
            history.idle.extend((kept == before || is_restart).then_some(event));
            if kept > MOST_PARTS {
                history.writes.values_mut().flat_map(BTreeMap::values_mut).for_each(forget_older);
                kept = 0;
            }
        });
        history
    }

    /// Whether an event is known to have changed no variable.
    pub fn is_idle(&self, event: EventId) -> bool {
        self.idle.contains(&event)
    }

    /// The events up to `end` without idle polls: those that change or answer something, `roots`, and what triggers them.
    pub fn without_idle(&self, narrator: &Narrator, roots: &[EventId], end: EventId) -> Vec<EventId> {
        let trace = narrator.session.trace();
        let mut kept: BTreeSet<EventId> = roots.iter().copied().collect();
        kept.extend(narrator.history.iter().filter_map(|op| Some(op.answer.as_ref()?.0)));
        let mut rearming = BTreeSet::new();
        for (event, row) in trace.events_in(0..end.0.saturating_add(1)).rev() {
            let is_polling =
                matches!(row.what, What::Deliver(_) | What::Timer(_) | What::Durable) && self.is_idle(event);
            match (row.what, is_polling && !kept.contains(&event)) {
                (What::Timer(_), true) if rearming.contains(&event) => _ = kept.insert(event),
                (_, true) if !rearming.contains(&event) => {}
                // A timer that is overdue expires whoever started it, so the chain of a periodic one can end here.
                (What::Timer(_), _) => _ = (kept.insert(event), rearming.insert(row.cause)),
                _ => kept.extend([event].into_iter().chain(row.cause.some())),
            }
        }
        kept.into_iter().filter(|event| *event <= end).collect()
    }

    /// Each variable of a node, with its writes up to an event.
    pub fn variables(&self, node: NodeId, upto: EventId) -> impl Iterator<Item = (&str, &[Write])> {
        let all = self.writes.get(&node).into_iter().flatten();
        all.map(move |(name, writes)| (name.as_str(), &writes[..writes.partition_point(|it| it.0 <= upto)]))
    }

    /// The writes of a variable up to an event.
    pub fn writes(&self, node: NodeId, variable: &str, upto: EventId) -> &[Write] {
        self.variables(node, upto).find(|(name, _)| *name == variable).map_or(&[], |(_, writes)| writes)
    }

    /// The variables that an event wrote, with what they were and are.
    pub fn written(&self, node: NodeId, event: EventId) -> impl Iterator<Item = (&str, &Value, &Value)> {
        self.variables(node, event).filter_map(move |(name, writes)| match writes {
            [.., (_, was), (writer, is)] if *writer == event => Some((name, was, is)),
            _ => None,
        })
    }

    /// The same in words, part by part. Files mostly repeat the shown state, so they are told only if nothing else changes.
    pub fn changes(&self, node: NodeId, event: EventId) -> Vec<Change> {
        let only_files = self.written(node, event).all(|(name, ..)| name.starts_with(FILE));
        let told = self.written(node, event).filter(|(name, ..)| only_files || !name.starts_with(FILE));
        let ends = self.log_end(node, EventId(event.0.saturating_sub(1))).zip(self.log_end(node, event));
        let of_variable = |(name, was, is)| match (name, ends) {
            ("first", Some(_)) => Vec::new(),
            ("log", Some((was, is))) => of_log_ends(was, is),
            _ => changes_of(name, was, is),
        };
        told.flat_map(of_variable).collect()
    }

    /// The index `first` and the entries from there on, if a program shows the end of its log in that way.
    fn log_end(&self, node: NodeId, upto: EventId) -> Option<(u64, &[Value])> {
        let value = |name| self.writes(node, name, upto).last().filter(|_| self.is_test).map(|(_, value)| value);
        Some((value("first")?.as_u64()?, value("log")?.as_array()?))
    }
}

/// Halves the writes of a variable that takes much room.
fn forget_older(writes: &mut Vec<Write>) {
    if writes.len() > 2 && writes.iter().map(|(_, value)| size(value)).sum::<usize>() > MOST_PARTS / 1_000 {
        writes.drain(..writes.len() / 2);
        writes[0].0 = EventId(0);
    }
}
