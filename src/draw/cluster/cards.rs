//! The data on each node: its protocol's card, the last request with its answer, and what has just changed.

use crate::draw::Glance;
use crate::draw::phrase::first_value;
use crate::draw::requests::{client_rows, request_row};
use netsplit_scenario::{NodeNow, Recorded, Session};
use netsplit_sim::card::{Card, Item, Row, RowKind, Value};
use netsplit_sim::{Condition, EventId, Span};
use netsplit_study::picture;
use netsplit_text::internal::SharedSort;

/// Beyond so many nodes, none shows its data.
const MOST: usize = 200;
/// Up to so many nodes, cards follow the time between events too.
const TIMED: usize = 24;
/// A paused run that moves by more events than this has jumped.
const STEP: u32 = 3;
/// A change is marked fully for the first of these times, and fades until the second, in milliseconds.
const MARKED_MS: (f64, f64) = (700.0, 1_200.0);

/// The data on one node.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct NodeData {
    pub rows: Vec<ShownRow>,
    /// As [`Card::quorum_size`].
    pub quorum_size: Option<(usize, usize)>,
    /// How long its last request took, and how long ago the answer came.
    pub answered: Option<(Span, Span)>,
    /// Whether its last row is a request with its answer.
    ends_with_request: bool,
    /// Whether it is a client, whose answer says most.
    pub is_client: bool,
    card: Card,
    read: Option<(Option<EventId>, Condition)>,
}

/// A row with its last change.
#[derive(Clone, PartialEq, Debug)]
pub struct ShownRow {
    pub row: Row,
    /// Its items before the change.
    pub before: Option<Vec<Item>>,
    /// When it changed, by the browser's clock.
    changed: f64,
}

impl ShownRow {
    /// How strongly its change is marked, from 1 to 0. With reduced motion the mark does not fade.
    pub fn mark(&self, glance: &Glance) -> f64 {
        let left = ((MARKED_MS.1 - (glance.wall_ms - self.changed)) / (MARKED_MS.1 - MARKED_MS.0)).clamp(0.0, 1.0);
        if glance.calm { left.ceil() } else { left }
    }
}

impl NodeData {
    /// At most `most` rows, in their order. Empty rows are left out first, and then the later ones; a request stays.
    pub fn shown(&self, most: usize) -> Vec<&ShownRow> {
        let mut kept: Vec<usize> = (0..self.rows.len()).collect();
        let is_request = |nth: usize| self.ends_with_request && nth + 1 == self.rows.len();
        kept.shared_sort_by_key(|nth| {
            (self.rows[*nth].row.items.is_empty(), if is_request(*nth) { 1 } else { 2 * nth })
        });
        kept.truncate(most);
        kept.shared_sort();
        kept.into_iter().map(|nth| &self.rows[nth]).collect()
    }
    /// The row that stands for the node where it has only one line: the first with a value, or else the first with anything.
    /// A client's answer comes before its request.
    pub fn summary(&self) -> Option<&ShownRow> {
        let answer = self.rows.get(1).filter(|_| self.is_client);
        let rows = || answer.into_iter().chain(&self.rows);
        let with_value = rows().find(|shown| first_value(&shown.row.items).is_some());
        with_value.or_else(|| rows().find(|shown| !shown.row.items.is_empty())).or(self.rows.first())
    }
    /// The value that stands for the node where it is only a disc.
    pub fn value(&self) -> Option<&Value> {
        first_value(&self.summary()?.row.items)
    }
}

/// The data on all nodes.
#[derive(Default)]
pub struct CardLayer {
    /// By node; empty if there are too many.
    pub nodes: Vec<NodeData>,
    /// The number of events at which they were read.
    events: u32,
}

impl CardLayer {
    /// Reads the cards at the cursor. `outside` says which nodes are clients.
    pub fn read(&mut self, glance: &Glance, outside: &[bool]) {
        let (session, nodes, direction) = (glance.session, glance.now.nodes(), glance.now.direction());
        self.nodes.resize(if nodes.len() <= MOST { nodes.len() } else { 0 }, NodeData::default());
        if self.nodes.is_empty() {
            return;
        }
        let (requests, time) = (picture::requests(session), glance.now.cursor().time);
        let events = glance.now.cursor().events;
        let jumped = std::mem::replace(&mut self.events, events).abs_diff(events) > STEP && glance.pace == 0.0;
        for ((data, now), outside) in self.nodes.iter_mut().zip(nodes).zip(outside) {
            let moved = data.read.replace((now.latest, now.condition)) != Some((now.latest, now.condition));
            if moved || nodes.len() <= TIMED {
                data.card = picture::card_of(session, now.id);
            }
            let request = requests.iter().find(|request| request.node == now.id);
            let asks = !session.about().ops.is_empty();
            data.is_client =
                *outside && asks && !data.card.shows_requests && (request.is_some() || data.card.rows.is_empty());
            // A request is not on the disk.
            data.ends_with_request = data.card.shows_requests && request.is_some() && now.condition != Condition::Down;
            data.ends_with_request &= direction.shows_requests();
            data.quorum_size = data.card.quorum_size;
            let latency = request.and_then(|it| Some((it.invoked, it.answer.as_ref()?.1))).filter(|_| data.is_client);
            let latency = latency.filter(|_| direction.shows_figures());
            data.answered = latency.map(|(invoked, took)| (took, time.since(invoked + took)));
            let first = data.is_client.then(|| client_rows(request, time, glance.asked)).into_iter().flatten();
            let last = request.filter(|_| data.ends_with_request).map(|it| request_row(it, time, glance.asked));
            let rows = first.chain(direction.rows(&data.card.rows)).chain(last).collect();
            // Only an event changes data, and after a jump everything would be marked.
            let changed = (moved && !jumped).then_some(glance.wall_ms);
            data.rows = with_changes(rows, std::mem::take(&mut data.rows), changed);
            if moved && glance.pace == 0.0 && nodes.len() <= TIMED {
                mark_clock(&mut data.rows, session, now);
            }
        }
    }

    /// Whether a change is still marked.
    pub fn is_marking(&self, glance: &Glance) -> bool {
        // One frame longer, so that the last mark is painted away.
        let earlier = Glance { wall_ms: glance.wall_ms - 50.0, ..*glance };
        self.nodes.iter().flat_map(|node| &node.rows).any(|row| row.mark(&earlier) > 0.0)
    }
}

/// Rows that differ from the `old` ones are marked as changed at `wall_ms`, if that is given.
fn with_changes(rows: Vec<Row>, old: Vec<ShownRow>, wall_ms: Option<f64>) -> Vec<ShownRow> {
    let mut old = old.into_iter();
    let compared = |row: Row| match (old.next(), wall_ms) {
        (Some(was), Some(changed)) if was.row.items != row.items => {
            ShownRow { row, before: Some(was.row.items), changed }
        }
        (Some(was), _) if was.row.items == row.items => ShownRow { row, ..was },
        _ => ShownRow { row, before: None, changed: f64::MIN },
    };
    rows.into_iter().map(compared).collect()
}

/// Compares a clock with the one before the node's latest event. After a jump, the picture before says nothing about that.
fn mark_clock(rows: &mut [ShownRow], session: &dyn Session, now: &NodeNow) {
    let Some(shown) = rows.iter_mut().find(|shown| shown.row.kind == RowKind::Clock) else { return };
    let (Recorded::Run(recording), Some(latest)) = (session.recorded(), now.latest) else { return };
    let before = picture::card(session, &*recording.world_after(latest.0), now.id);
    shown.before = picture::clock(&before).map(|stamp| vec![stamp.clone()]);
}
