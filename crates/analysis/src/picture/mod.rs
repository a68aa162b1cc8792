//! What the picture shows of a run: a card for each node, the content of each message, and the quorums. The page draws
//! this, and reads it out to screen readers. Where a protocol says nothing, `plain.rs` makes it from the serialised state.
//!
//! The canvas, the table of replicas and the lists for screen readers all show this one description.
//!
//! A protocol's own picture (`Entry::picture`) reads the world and keeps nothing, so it changes no hash. What needs the
//! past is added here from the trace, such as a ruler's earlier moments (`ruler_history.rs`) and the messages of
//! each phase (`phase_history.rs`).

mod act;
mod arrows;
mod clients;
mod crashed;
mod current_request;
pub mod diagram;
mod history;
mod inbox;
mod labels;
mod logs;
mod no_effect;
mod own;
mod partition;
mod phase_history;
mod plain;
mod replicas;
mod ruler_history;
mod telling;
mod tone;

pub use act::Act;
pub use arrows::arrows;
pub use clients::{Clients, server_count};
pub use crashed::BeforeCrashes;
pub use history::{Throughput, previous_requests, throughput};
pub use inbox::{Stack, WAITS_AT, inboxes};
pub use logs::{LogCell, LogRow, Logs, Read, log_message};
use netsplit_protocols::any::{AnyRecording, AnyWorld, Described, Invoked};
use netsplit_run::state::tree;
use netsplit_run::{OpNow, Recorded, Session};
use netsplit_sim::card::{Card, Content, Item, Quorum, Row, RowKind, words};
use netsplit_sim::{EventId, MsgId, NodeId, OpId, Span, Time};
use netsplit_text::CollectSet;
pub use no_effect::NoEffect;
pub use own::{PictureHistory, Symbol, has_logs, named_kind, of_kind, opening, own, own_kind, symbols};
pub use partition::Partition;
pub use replicas::{Column, Entry, Table, has_replicas, replicas};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
pub use telling::{go_to_telling_moment, has_siblings};
pub use tone::{tone, value_text};

/// The card of each node at the cursor, by id. A crashed node shows what its disk has kept.
pub fn cards(session: &dyn Session) -> Vec<Card> {
    (0..session.names().len() as u16).map(|node| card_of(session, NodeId(node))).collect()
}

/// The card of one node at the cursor.
pub fn card_of(session: &dyn Session, node: NodeId) -> Card {
    match recording(session) {
        Some(recording) => card(session, recording.world(), node),
        None => session.state(node).map_or_else(Card::default, plain::logged),
    }
}

/// The card of a node in one of the session's worlds.
pub fn card(session: &dyn Session, world: &dyn AnyWorld, node: NodeId) -> Card {
    let mut card = world.card(node).unwrap_or_else(|| plain::card(world, node, session.names()));
    card.rows.iter_mut().for_each(|row| pad_vectors(&mut row.items, session));
    card.rows.iter_mut().for_each(|row| labels::translate_row(row, session));
    card
}

/// The logical clock of a card, if its protocol keeps one.
pub fn clock(card: &Card) -> Option<&Item> {
    card.rows.iter().find(|row| row.kind == RowKind::Clock)?.items.first()
}

/// The entries of a logical clock. A Lamport clock has one.
pub fn counts(clock: &Item) -> Option<Vec<u64>> {
    match clock {
        Item::Vector(entries) => Some(entries.clone()),
        Item::Text(number) => number.en.parse().ok().map(|count| vec![count]),
        _ => None,
    }
}

/// Replays a range of recorded events, and calls `see` with the logical clock that each left at its node, and with the one
/// that it found there. Nothing is replayed if the protocol keeps no clocks.
pub fn clocks(session: &dyn Session, events: Range<u32>, see: &mut dyn FnMut(EventId, &Item, Option<&Item>)) {
    let Some(recording) = recording(session) else { return };
    let trace = recording.trace();
    let nodes: BTreeSet<NodeId> = trace.events_in(events.clone()).filter_map(|(_, row)| row.somewhere()).collect_set();
    let read = |world: &dyn AnyWorld, node: NodeId| clock(&card(session, world, node)).cloned();
    // Only a protocol's own card has a clock, and that of a node that is down may not.
    let may_keep = |node: &NodeId| {
        let world = recording.world();
        world.face(*node).is_none() || world.card(*node).is_some_and(|card| clock(&card).is_some())
    };
    if !nodes.iter().any(may_keep) {
        return;
    }
    let mut latest = BTreeMap::new();
    recording.watch(events.start.saturating_sub(1)..events.end, &mut |event, world| {
        if event.0 < events.start {
            return latest.extend(nodes.iter().filter_map(|node| Some((*node, read(world, *node)?))));
        }
        let node = trace.event(event).and_then(|row| row.somewhere()).filter(|node| world.face(*node).is_some());
        if let Some((node, stamp)) = node.and_then(|node| Some((node, read(world, node)?))) {
            see(event, &stamp, latest.get(&node));
            latest.insert(node, stamp);
        }
    });
}

/// A request at a node, with its answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Request {
    /// Its number in the run.
    pub id: OpId,
    /// Where it was invoked.
    pub node: NodeId,
    /// When it was invoked.
    pub invoked: Time,
    /// What was asked.
    pub asked: Row,
    /// The answer, and how long it took; nothing while it is pending.
    pub answer: Option<(Vec<Item>, Span)>,
}

impl Request {
    /// The answer as a row, or how long it has been awaited at `now`.
    pub fn answer_row(&self, now: Time) -> Row {
        let waiting = || vec![Item::note(words("waiting", "已等待")), Item::Span(now.since(self.invoked))];
        Row::new(words("answer", "响应"), self.answer.as_ref().map_or_else(waiting, |(items, _)| items.clone()))
    }
}

/// For each node that has had a request by the cursor: the one that it has just answered, or else the one that it works on,
/// or else its last.
pub fn requests(session: &dyn Session) -> Vec<Request> {
    let Some(recording) = recording(session) else { return Vec::new() };
    requests_at(session, &current_request::by_node(recording, session.names().len()))
}

/// The request that an event has invoked, as it stands at the cursor.
pub fn request_of(session: &dyn Session, event: EventId) -> Option<Request> {
    let mut by_node = vec![None; session.names().len()];
    recording(session)?.operations(&mut |Invoked { id, node, invoked, .. }| {
        if invoked.0 == event {
            by_node[node.index()] = Some(id);
        }
    });
    requests_at(session, &by_node).pop()
}

/// The requests with these numbers, by node, as they stand at the cursor.
fn requests_at(session: &dyn Session, current: &[Option<OpId>]) -> Vec<Request> {
    let (mut all, names) = (Vec::new(), session.names());
    let Some(recording) = recording(session) else { return all };
    let events = recording.world().events();
    recording.operations(&mut |Invoked { id, node, op, invoked: (_, invoked), answer }| {
        if current.get(node.index()) != Some(&Some(id)) {
            return;
        }
        let (asked, answered) = recording.operation(id);
        let mut asked = asked.unwrap_or_else(|| plain::request(&tree(op, names)));
        labels::translate_row(&mut asked, session);
        let answer = answer.filter(|(event, ..)| event.0 < events).map(|(_, at, body)| {
            let mut items = answered.unwrap_or_else(|| plain::answer(&tree(body, names)));
            complete(&mut items, session);
            (items, at.since(invoked))
        });
        all.push(Request { id, node, invoked, asked, answer });
    });
    all.reverse();
    all
}

/// What an operation of the history asks, and its answer if it has one.
pub fn operation(session: &dyn Session, now: &OpNow) -> (Row, Option<Vec<Item>>) {
    let (asked, answer) = recording(session).map_or((None, None), |recording| recording.operation(now.id));
    let mut answer = now.answer.as_ref().map(|(.., ret)| answer.unwrap_or_else(|| plain::answer(ret)));
    answer.iter_mut().for_each(|items| complete(items, session));
    let mut asked = asked.unwrap_or_else(|| plain::request(&now.op));
    labels::translate_row(&mut asked, session);
    (asked, answer)
}

/// The content of the messages in flight at the cursor for which `wanted` is true.
pub fn in_flight(session: &dyn Session, wanted: &dyn Fn(MsgId) -> bool) -> Vec<(MsgId, Content)> {
    let mut all = Vec::new();
    if let Some(recording) = recording(session) {
        recording.world().contents(wanted, &mut |id, message| all.push((id, content(session, message))));
    }
    all
}

/// Replays a range of recorded events, and calls `see` with the content of each message that they sent.
pub fn sent(session: &dyn Session, events: Range<u32>, see: &mut dyn FnMut(MsgId, Content)) {
    if let Some(recording) = recording(session) {
        recording.contents(events, &mut |sent, message, _| see(sent.id, content(session, message)));
    }
}

/// What an honest sender would have said instead of a lie, or what a damaged message said at first. Nothing for an old
/// message that a liar repeats. It replays from the nearest checkpoint, so keep the result.
pub fn truth(session: &dyn Session, lie: MsgId) -> Option<Content> {
    let (recording, mut found) = (recording(session)?, None);
    let cause = recording.trace().message(lie)?.cause.0;
    recording.contents(cause..cause + 1, &mut |sent, message, truth| {
        if sent.id == lie {
            found = if sent.lie { truth.map(|it| content(session, it)) } else { Some(content(session, message)) };
        }
    });
    found
}

/// The quorums that matter at the cursor: two at most.
pub fn quorums(session: &dyn Session) -> Vec<Quorum> {
    let mut quorums = recording(session).map_or_else(Vec::new, |recording| recording.world().quorums());
    quorums.truncate(2);
    quorums
}

/// Whether leading nodes are in charge of the others, and not merely stand out.
pub fn has_leaders(session: &dyn Session) -> bool {
    recording(session).is_some_and(|recording| recording.world().has_leaders())
}

fn content(session: &dyn Session, message: Described<Content>) -> Content {
    let mut content = message.description.unwrap_or_else(|| plain::content(&tree(message.body, session.names())));
    complete(&mut content.items, session);
    content
}

/// Adds what a protocol's description of a message or an answer cannot know.
fn complete(items: &mut [Item], session: &dyn Session) {
    pad_vectors(items, session);
    labels::translate(items, session);
}

/// Gives every vector an entry for each node of the first part, unless the names of its entries follow it.
fn pad_vectors(items: &mut [Item], session: &dyn Session) {
    for item in items {
        match item {
            Item::Vector(entries) => {
                let parts = session.parts();
                let members = parts.iter().take_while(|part| **part == parts[0]).count();
                entries.resize(entries.len().max(members), 0);
            }
            Item::Group(items) if matches!(items[..], [Item::Vector(_), Item::Node(_), ..]) => {}
            Item::Group(items) => pad_vectors(items, session),
            _ => {}
        }
    }
}

fn recording(session: &dyn Session) -> Option<&dyn AnyRecording> {
    match session.recorded() {
        Recorded::Run(recording) => Some(recording),
        Recorded::Log(_) => None,
    }
}
