//! The data on each node: its protocol's card, the last request with its answer, and what has just changed.

use super::tally::Tally;
use crate::Glance;
use crate::requests::{client_rows, request_row};
use netsplit_analysis::picture::{self, BeforeCrashes, Symbol, server_count};
use netsplit_protocols::Arrows;
use netsplit_protocols::picture::first_value;
use netsplit_run::{NodeNow, Recorded};
use netsplit_sim::card::{Card, Item, Row, RowKind, Topic, Value, text, words};
use netsplit_sim::{Condition, EventId, Span};
use netsplit_text::SharedSort;

/// Beyond so many nodes, none shows its data.
const MOST: usize = 200;
/// Up to so many nodes, cards follow the time between events too.
const TIMED: usize = 24;
/// A paused run that moves by more events than this has jumped.
const STEP: u32 = 3;
/// A change is marked fully for the first of these times, and fades until the second, in milliseconds.
const MARKED_MS: (f64, f64) = (700.0, 1_200.0);

/// How a node is drawn where there is room for cards.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Form {
    /// A head above its rows.
    #[default]
    Card,
    /// A person, with the rows in a bubble.
    Person,
    /// A disc above its only row.
    Figure,
}

impl Form {
    /// A node with more rows than this is a card.
    pub const FIGURE_ROWS: usize = 1;
}

/// The data on one node.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct NodeData {
    pub rows: Vec<ShownRow>,
    pub form: Form,
    /// Whether its first row is a large figure in place of its card.
    pub is_large: bool,
    /// As [`Card::shows_requests`].
    pub shows_requests: bool,
    /// As [`Card::quorum_size`].
    pub quorum_size: Option<(usize, usize)>,
    /// How long its last request took, and how long ago the answer came.
    pub answered: Option<(Span, Span)>,
    /// Whether its last row is a request with its answer.
    ends_with_request: bool,
    /// Whether it is a client, whose answer says most.
    pub is_client: bool,
    /// The role and the term that a program shows. They stand in the head, so that the smallest card has them.
    pub role: Option<String>,
    pub term: Option<String>,
    /// Whether its rows are from before its crash, and not from its disk.
    pub is_outdated: bool,
    card: Card,
    tally: Option<Tally>,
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
    /// The event that changed it, if the run was paused there.
    event: Option<EventId>,
}

impl ShownRow {
    pub fn is_empty(&self) -> bool {
        self.row.items.is_empty() && self.row.more == 0
    }
    /// Whether it is a store's data, and a key has several values.
    pub fn has_conflict(&self) -> bool {
        picture::has_siblings(&self.row)
    }
    /// How strongly its change is marked, from 1 to 0. The mark stays while the run is paused at its event.
    pub fn mark(&self, glance: &Glance) -> f64 {
        let stays = glance.pace == 0.0 && self.event.is_some() && self.event == glance.now.cursor().latest();
        if stays { 1.0 } else { self.fading_mark(glance) }
    }
    /// With reduced motion the mark ends at once.
    fn fading_mark(&self, glance: &Glance) -> f64 {
        let left = ((MARKED_MS.1 - (glance.wall_ms - self.changed)) / (MARKED_MS.1 - MARKED_MS.0)).clamp(0.0, 1.0);
        if glance.calm { left.ceil() } else { left }
    }
}

impl NodeData {
    /// Takes the card from `before` a crash, if there is one, and moves its role and term into the head.
    fn show_program(&mut self, before: Option<Card>) {
        self.is_outdated = before.is_some();
        if let Some(card) = before {
            self.card = card;
        }
        // The card of a program that has stopped begins with the reason, which says more.
        self.role = None;
        self.term = None;
        while let Some(row) = self.card.rows.first()
            && let [Item::Text(_)] = row.items[..]
        {
            let shown = Some(text(&row.items, &[]).en);
            match row.topic {
                Some(Topic::Role) => self.role = shown,
                Some(Topic::Term(_)) if self.role.is_some() => self.term = shown,
                _ => break,
            }
            self.card.rows.remove(0);
        }
    }
    /// Puts a count of votes back on a card that was just read. Only a paused run is searched for one.
    fn keep_tally(&mut self, glance: &Glance, now: &NodeNow) {
        self.tally.take_if(|tally| !tally.stays(glance, now, &self.card));
        if self.tally.is_none() && glance.pace == 0.0 {
            self.tally = Tally::completed(glance, now, &self.card);
        }
        if let Some(tally) = &self.tally {
            tally.put_on(&mut self.card);
        }
    }
    /// The number of its rows, empty or not, without a request.
    pub fn own_rows(&self) -> usize {
        self.rows.len() - usize::from(self.ends_with_request)
    }
    /// A client's request and its answer.
    pub fn request(&self) -> Option<[&Row; 2]> {
        let [asked, answer, ..] = &self.rows[..] else { return None };
        (self.is_client && !asked.is_empty()).then_some([&asked.row, &answer.row])
    }
    /// Whether its card has nothing, not even in the rows that a lesson hides.
    pub fn is_empty(&self) -> bool {
        self.card.rows.iter().all(|row| row.items.is_empty() && row.more == 0)
    }
    /// The numbers of at most `most` rows, in their order. Empty rows are left out, and then the later ones; a request stays.
    pub fn shown(&self, most: usize) -> Vec<usize> {
        let mut kept: Vec<usize> = (0..self.rows.len()).filter(|nth| !self.rows[*nth].is_empty()).collect();
        let is_request = |nth: usize| self.ends_with_request && nth + 1 == self.rows.len();
        kept.shared_sort_by_key(|nth| if is_request(*nth) { 1 } else { 2 * nth });
        kept.truncate(most);
        kept.shared_sort();
        kept
    }
    /// The row that stands for the node where it has only one line: the first with data, or else the first with anything but
    /// entries that are no data. A client's answer comes before its request.
    pub fn summary(&self) -> Option<&ShownRow> {
        self.summary_number().map(|nth| &self.rows[nth])
    }
    /// The number of that row.
    pub fn summary_number(&self) -> Option<usize> {
        let answer = Some(1).filter(|_| self.is_client && self.rows.len() > 1);
        let rows = || answer.into_iter().chain(0..self.rows.len()).filter(|nth| !self.rows[*nth].row.items.is_empty());
        let parts = |nth: &usize| self.rows[*nth].row.items.iter().flat_map(Item::parts);
        let with_data = rows().find(|nth| parts(nth).any(|it| matches!(it, Item::Value(value) if !value.neutral)));
        // A write alone would look as if it had been done.
        let refusal = answer.filter(|nth| parts(nth).any(|it| matches!(it, Item::No(_) | Item::Refusal(_))));
        refusal
            .or(with_data)
            .or_else(|| rows().find(|nth| first_value(&self.rows[*nth].row.items).is_none()))
            .or(rows().next())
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
    /// The keys of the requests that are shown.
    pub asked_keys: Vec<String>,
    /// By part, how many rows its nodes have while they run, empty or not.
    row_counts: Vec<usize>,
    pub before_crashes: BeforeCrashes,
}

impl CardLayer {
    /// Forgets what was read. A node that is down keeps the form that it had.
    pub fn forget(&mut self) {
        *self = CardLayer { row_counts: std::mem::take(&mut self.row_counts), ..CardLayer::default() };
    }

    /// Reads the cards at the cursor. `outside` says which nodes are clients. `arrows` may have a large figure in place of
    /// a card.
    pub fn read(&mut self, glance: &Glance, outside: &[bool], arrows: Option<&Arrows>) {
        let (session, nodes, direction) = (glance.session, glance.now.nodes(), glance.now.direction());
        self.nodes.resize(if nodes.len() <= MOST { nodes.len() } else { 0 }, NodeData::default());
        if self.nodes.is_empty() {
            return;
        }
        let (requests, time) = (picture::requests(session), glance.now.cursor().time);
        let events = glance.now.cursor().events;
        let jumped = std::mem::replace(&mut self.events, events).abs_diff(events) > STEP && glance.pace == 0.0;
        let servers = server_count(session).unwrap_or(0);
        for ((data, now), outside) in self.nodes.iter_mut().zip(nodes).zip(outside) {
            let moved = data.read.replace((now.latest, now.condition)) != Some((now.latest, now.condition));
            if moved || nodes.len() <= TIMED {
                data.card = picture::card_of(session, now.id);
                if now.id.index() < servers {
                    data.show_program(self.before_crashes.shown(session, now.id).map(|(card, _)| card));
                } else {
                    self.before_crashes.keep_settled(session, now.id, &mut data.card);
                    if nodes.len() <= TIMED {
                        data.keep_tally(glance, now);
                    }
                }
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
            let first = data.is_client.then(|| client_rows(request, time, glance.asked));
            let first = first.into_iter().flatten().map(|row| if request.is_some() { never_empty(row) } else { row });
            let last = request.filter(|_| data.ends_with_request).map(|it| request_row(it, time, glance.asked));
            let large = arrows.and_then(|arrows| arrows.figure(now.id)).filter(|row| direction.shows_row(&row.label));
            (data.is_large, data.shows_requests) =
                (large.is_some(), data.card.shows_requests && direction.shows_requests());
            let own = large.map_or_else(|| direction.rows(&data.card.rows), |row| vec![row.clone()]);
            let rows = first.chain(own).chain(last).collect();
            // Only an event changes data, and after a jump everything would be marked.
            let changed = (moved && !jumped).then_some(glance.wall_ms);
            data.rows = with_changes(rows, std::mem::take(&mut data.rows), changed);
            // A large figure is no row of the card, so it cannot be compared with that.
            if moved && glance.pace == 0.0 && nodes.len() <= TIMED && !data.is_large {
                mark_latest_event(&mut data.rows, glance, now);
            }
            mark_told_changes(&mut data.rows, glance, now);
        }
        let key = |item: &Item| match item {
            Item::Value(value) => value.key.clone(),
            Item::Text(text) => Some(text.en.clone()),
            _ => None,
        };
        self.asked_keys = requests.iter().filter_map(|request| key(request.asked.items.first()?)).collect();
    }

    /// Gives each node its form. All of one part have the same, and empty rows count, so that forms do not keep changing.
    /// A lesson has `fixed` counts of rows, by part.
    pub fn choose_forms(&mut self, glance: &Glance, symbols: &[Symbol], fixed: Option<&[usize]>) {
        let parts = glance.session.parts();
        self.row_counts.resize(glance.session.about().parts.len(), 0);
        for (part, count) in self.row_counts.iter_mut().enumerate() {
            let nodes = || self.nodes.iter().zip(glance.now.nodes()).filter(|(_, now)| parts[now.id.index()] == part);
            let most = nodes().map(|(data, _)| data.own_rows()).max();
            let is_any_up = nodes().any(|(_, now)| now.condition != Condition::Down);
            // A row that `show` names may come and go.
            let may_shrink = is_any_up && glance.now.direction().named_rows().is_none();
            *count = most.unwrap_or(0).max(if may_shrink { 0 } else { *count });
        }
        for ((data, symbol), part) in self.nodes.iter_mut().zip(symbols).zip(parts) {
            data.form = match symbol {
                Symbol::Person => Form::Person,
                _ if data.role.is_some() => Form::Card,
                _ if fixed.unwrap_or(&self.row_counts).get(*part).is_some_and(|count| *count <= Form::FIGURE_ROWS) => {
                    Form::Figure
                }
                _ => Form::Card,
            };
        }
        // Two peers, such as a sender and its receiver, look alike.
        if let [one, other] = &mut self.nodes[..]
            && matches!((one.form, other.form), (Form::Card, Form::Figure) | (Form::Figure, Form::Card))
        {
            (one.form, other.form) = (Form::Card, Form::Card);
        }
    }

    /// Whether a change is still marked.
    pub fn is_marking(&self, glance: &Glance) -> bool {
        // One frame longer, so that the last mark is painted away.
        let earlier = Glance { wall_ms: glance.wall_ms - 50.0, ..*glance };
        self.nodes.iter().flat_map(|node| &node.rows).any(|row| row.fading_mark(&earlier) > 0.0)
    }
}

/// A request without arguments, such as `read`, has its name as its item. An empty row would be left out.
fn never_empty(row: Row) -> Row {
    if row.items.is_empty() { Row::new(words("", ""), [Item::Note(row.label)]) } else { row }
}

/// Rows that differ from the `old` ones are marked as changed at `wall_ms`, if that is given.
fn with_changes(rows: Vec<Row>, old: Vec<ShownRow>, wall_ms: Option<f64>) -> Vec<ShownRow> {
    let mut old = old.into_iter();
    let compared = |row: Row| match (old.next(), wall_ms) {
        (Some(was), Some(changed)) if was.row.items != row.items => {
            ShownRow { row, before: Some(was.row.items), changed, event: None }
        }
        (Some(was), _) if was.row.items == row.items => ShownRow { row, ..was },
        _ => ShownRow { row, before: None, changed: f64::MIN, event: None },
    };
    rows.into_iter().map(compared).collect()
}

/// Compares rows with those before the node's latest event: all if that is the run's latest, and else only a clock. After a
/// jump, the picture before says nothing about that.
fn mark_latest_event(rows: &mut [ShownRow], glance: &Glance, now: &NodeNow) {
    let is_at_note = glance.now.step.as_ref().is_some_and(|step| step.changes.is_some());
    let is_latest = now.latest == glance.now.cursor().latest() && now.condition == Condition::Up && !is_at_note;
    let is_compared = |shown: &ShownRow| is_latest || shown.row.kind == RowKind::Clock;
    let latest = now.latest.filter(|_| rows.iter().any(is_compared));
    let (Recorded::Run(recording), Some(latest)) = (glance.session.recorded(), latest) else { return };
    let world = recording.world_after(latest.0);
    let card = picture::card(glance.session, &*world, now.id);
    let before = glance.now.direction().rows(&card.rows);
    for shown in rows.iter_mut().filter(|shown| is_compared(shown)) {
        let Some(was) = before.iter().find(|was| was.label == shown.row.label) else { continue };
        shown.before = Some(was.items.clone());
        // All is new on a node that starts.
        shown.event = Some(latest).filter(|_| world.face(now.id).is_some());
    }
}

/// Marks the rows that have changed since the note before, while the run stands at a note.
fn mark_told_changes(rows: &mut [ShownRow], glance: &Glance, now: &NodeNow) {
    for change in glance.now.step.iter().flat_map(|step| &step.changes).flatten().filter(|it| it.node == now.id) {
        if let Some(shown) = rows.iter_mut().find(|shown| shown.row.label == change.row.label) {
            (shown.before, shown.event) = (Some(change.was.clone()), glance.now.cursor().latest());
        }
    }
}

pub fn key_of(item: &Item) -> Option<&String> {
    if let Item::Value(value) = item { value.key.as_ref() } else { None }
}

/// Whether a row that is no log has another value of the same key.
pub fn is_sibling(item: &Item, row: &Row) -> bool {
    let key = key_of(item).filter(|_| row.kind != RowKind::Log);
    key.is_some() && row.items.iter().filter(|other| key_of(other) == key).count() > 1
}
