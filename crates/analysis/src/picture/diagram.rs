//! What the large space-time diagram shows besides events and messages: what each event changed, and snapshots.

use super::{card, clock, clocks, operation, recording};
use netsplit_protocols::any::AnyWorld;
use netsplit_protocols::picture::Snapshot;
use netsplit_run::Session;
use netsplit_sim::card::{Item, Row, RowKind, text};
use netsplit_sim::trace::What;
use netsplit_sim::{Bilingual, EventId, InterventionKind, NodeId, told};
use netsplit_text::CollectSet;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// Only changes of so many rows of a card are shown: the first ones matter most.
pub const ROWS: usize = 2;
/// The text of a diagram covers so many events before the cursor...
const EVENTS_TOLD: u32 = 140;
/// ...and so many requests.
const REQUESTS_TOLD: usize = 12;

/// Whether a node is a client. The diagram shows its requests, and not its state.
pub fn is_client(session: &dyn Session, node: NodeId) -> bool {
    let part = session.parts().get(node.index()).and_then(|part| session.about().parts.get(*part));
    part.is_some_and(|part| part.is_client)
}

/// The rows of cards whose changes a diagram shows.
#[derive(Clone, Copy)]
pub enum ChosenRows<'a> {
    /// The first so many and the votes of an election, except at clients.
    First(usize),
    /// Those with these English labels.
    Named(&'a [String]),
}

/// Replays a range of recorded events, and calls `see` with the first of the `chosen` rows that each changed on its node's card.
/// Nodes with a logical clock are left out, because that is their stamp.
pub fn changes(session: &dyn Session, events: Range<u32>, chosen: ChosenRows, see: &mut dyn FnMut(EventId, &Row)) {
    let Some(recording) = recording(session) else { return };
    let trace = recording.trace();
    let is_shown = |node: &NodeId| matches!(chosen, ChosenRows::Named(_)) || !is_client(session, *node);
    let is_chosen = |(nth, row): &(usize, &Row)| match chosen {
        ChosenRows::First(most) => *nth < most || is_election(row),
        ChosenRows::Named(labels) => labels.contains(&row.label.en),
    };
    let node_of = |event: EventId| trace.event(event)?.somewhere().filter(is_shown);
    let nodes: BTreeSet<NodeId> = events.clone().map(EventId).filter_map(node_of).collect_set();
    let rows = |world: &dyn AnyWorld, node: NodeId| {
        let card =
            Some(card(session, world, node)).filter(|card| world.face(node).is_some() && clock(card).is_none())?;
        Some(card.rows)
    };
    // A length of time grows by itself.
    let is_data = |row: &&Row| {
        !row.items.is_empty() && !row.items.iter().flat_map(Item::parts).any(|item| matches!(item, Item::Span(_)))
    };
    let mut latest: BTreeMap<NodeId, Vec<Row>> = BTreeMap::new();
    recording.watch(events.start.saturating_sub(1)..events.end, &mut |event, world| {
        if event.0 < events.start {
            return latest.extend(nodes.iter().filter_map(|node| Some((*node, rows(world, *node)?))));
        }
        let Some((node, now)) = node_of(event).and_then(|node| Some((node, rows(world, node)?))) else { return };
        let is_new = |row: &&Row| latest.get(&node).is_none_or(|before| !before.contains(row));
        if let Some(row) = now.iter().enumerate().filter(is_chosen).map(|(_, row)| row).filter(is_data).find(is_new) {
            // Where rows are named, the lanes are read as a history, which need not repeat itself.
            let before = latest.get(&node).and_then(|rows| rows.iter().find(|it| it.label == row.label));
            let mut news = row.clone();
            if let (ChosenRows::Named(_), Some(before), RowKind::Keys | RowKind::Log) = (chosen, before, row.kind) {
                news.items.retain(|item| !before.items.contains(item));
                if row.kind == RowKind::Log {
                    (news.kind, news.more) = (RowKind::Plain, 0);
                }
            }
            see(event, if news.items.is_empty() { row } else { &news });
        }
        latest.insert(node, now);
    });
}

/// Counts of copies and of confirmations have a topic. They change with nearly every answer.
fn is_election(row: &Row) -> bool {
    row.topic.is_none() && row.items.iter().any(|item| matches!(item, Item::Votes { .. }))
}

/// The protocol's snapshots at the cursor.
pub fn snapshots(session: &dyn Session) -> Vec<Snapshot> {
    recording(session).map_or_else(Vec::new, |recording| recording.world().snapshots())
}

/// Replays a range of recorded events, and calls `see` with a snapshot's id, a node, and the event at which that node recorded
/// its state for it.
pub fn recordings(session: &dyn Session, events: Range<u32>, see: &mut dyn FnMut(u64, NodeId, EventId)) {
    let Some(recording) = recording(session) else { return };
    let mut known = BTreeSet::new();
    recording.watch(events.start.saturating_sub(1)..events.end, &mut |event, world| {
        // A node that restarts brings back what it had recorded.
        let row =
            recording.trace().event(event).filter(|row| event.0 >= events.start && !is_restart(session, row.what));
        for snapshot in world.snapshots() {
            for node in snapshot.nodes.iter().filter(|node| known.insert((snapshot.id, **node))) {
                row.iter().filter(|row| row.node == *node).for_each(|_| see(snapshot.id, *node, event));
            }
        }
    });
}

fn is_restart(session: &dyn Session, what: What) -> bool {
    let What::Fault(index) = what else { return false };
    session.trace().faults().get(index as usize).is_some_and(|it| it.kind == InterventionKind::Restart)
}

/// The diagram up to the cursor in words: a line with the stamps of each node, one for each of the last requests that took
/// time, and one for each snapshot. `names` are the nodes' names, by id. It replays the last events.
pub fn lines(session: &dyn Session, names: &[String]) -> Vec<Bilingual> {
    let cursor = session.cursor().events;
    let events = cursor.saturating_sub(EVENTS_TOLD)..cursor;
    let mut stamps: BTreeMap<NodeId, Vec<Bilingual>> = BTreeMap::new();
    let mut add = |event: EventId, stamp: Bilingual| {
        let node = session.trace().event(event).and_then(|row| row.somewhere());
        node.into_iter().for_each(|node| stamps.entry(node).or_default().push(stamp.clone()));
    };
    clocks(session, events.clone(), &mut |event, clock, _| add(event, text(std::slice::from_ref(clock), names)));
    changes(session, events, ChosenRows::First(ROWS), &mut |event, row| add(event, row.text(names)));
    let lanes = stamps.into_iter().map(|(node, stamps)| {
        let (name, stamps) = (&names[node.index()], stamps.into_iter().map(|it| Item::group([Item::Text(it)])));
        let stamps = text(&stamps.collect::<Vec<_>>(), names);
        told!([stamps], "{name}: {stamps}", "{name}：{stamps}")
    });
    let mut history = session.history();
    history.retain(|it| it.answer.as_ref().is_none_or(|(event, ..)| *event != it.invoked.0));
    let requests = history[history.len().saturating_sub(REQUESTS_TOLD)..].iter().map(|request| {
        let (name, (asked, answer)) = (&names[request.node.index()], operation(session, request));
        let label = asked.label;
        let (asked, answer) =
            (text(&asked.items, names), answer.map_or(told!("waiting", "等待中"), |it| text(&it, names)));
        told!([label, asked, answer], "{name}: {label} {asked} → {answer}", "{name}：{label} {asked} → {answer}")
    });
    lanes.chain(requests).chain(snapshots(session).iter().map(|it| summary(it, names))).collect()
}

fn summary(snapshot: &Snapshot, names: &[String]) -> Bilingual {
    text(&snapshot.summary.iter().flat_map(Item::parts).cloned().collect::<Vec<_>>(), names)
}
