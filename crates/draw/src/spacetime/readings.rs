//! The clock stamps of the events in view, and the contents of their messages. The trace holds neither, so the events are
//! replayed, and the result is kept.

use super::clocks::ClockChange;
use super::steps::Topic;
use crate::Glance;
use crate::phrase::{Look, Phrase, Typesetter};
use crate::wording::Language;
use netsplit_analysis::picture;
use netsplit_analysis::picture::diagram::{ChosenRows, ROWS, changes, is_client};
use netsplit_protocols::picture::first_value;
use netsplit_sim::card::{Content, Item, Row, RowKind, Value};
use netsplit_sim::causality::vector;
use netsplit_sim::ordered::Map;
use netsplit_sim::trace::EventRow;
use netsplit_sim::{EventId, MsgId};
use std::ops::Range;

/// More events than this are not read for one frame, and twice as many are not kept.
pub const MOST: usize = 1_000;
/// So many events beside the view are read with it, so that panning seldom replays.
const MARGIN: u32 = 100;
/// While the run plays, no replay is longer than this, in events. Checkpoints of a long run are further apart, and its
/// labels then appear when it is paused.
const LONGEST_REPLAY: usize = 4_096;
/// While the run plays, so many events are replayed in a millisecond of the browser's clock, on average.
const REPLAYED_PER_MS: f64 = 16.0;
/// Vectors with more entries do not fit beside an event.
const ENTRIES: usize = 12;
/// The content of a message takes at most this width, in pixels.
const CONTENT: f64 = 150.0;
/// The same for a row that has changed.
const CHANGE: f64 = 130.0;

/// The logical clock at an event, or what the event changed on its node's card.
pub struct Stamp {
    pub phrase: Phrase,
    /// Empty if it is no clock.
    pub clock: ClockChange,
    /// Whether the event changed it.
    pub is_news: bool,
}

impl Stamp {
    /// How many entries the clock has.
    pub fn entries(&self) -> usize {
        self.clock.after.len()
    }
}

/// What a message carries.
pub struct Carried {
    pub phrase: Phrase,
    pub value: Option<Value>,
    pub agrees: Option<bool>,
    pub is_heartbeat: bool,
}

impl Carried {
    /// Whether it has a value or a vector.
    pub fn has_data(&self) -> bool {
        self.phrase.pieces.iter().any(|it| matches!(it.look, Look::Value(..) | Look::Entry))
    }
}

/// What is known of a range of events.
#[derive(Default)]
pub struct Readings {
    /// Whether events without a clock are stamped with what they changed.
    shows_changes: bool,
    events: Range<u32>,
    /// What the readings depend on: the language, the number of interventions, and the last event that was read.
    basis: (Language, usize, Option<EventRow>),
    /// The browser's time before which a playing run is not replayed again.
    rests_until: f64,
    stamps: Map<EventId, Stamp>,
    contents: Map<MsgId, Carried>,
    /// Vector times from the trace, for events at which the protocol keeps no clock.
    vectors: Map<EventId, Stamp>,
}

impl Readings {
    /// Has events show what they changed, or no longer.
    pub fn set_shows_changes(&mut self, shows_changes: bool) {
        if self.shows_changes != shows_changes {
            *self = Readings { shows_changes, ..Readings::default() };
        }
    }
    /// The protocol's own stamp of an event.
    pub fn stamp(&self, event: EventId) -> Option<&Stamp> {
        self.stamps.get(&event)
    }
    /// The vector time of an event that [`Readings::read_vectors`] was asked for.
    pub fn vector(&self, event: EventId) -> Option<&Stamp> {
        self.vectors.get(&event)
    }
    /// What a message carries.
    pub fn content(&self, message: MsgId) -> Option<&Carried> {
        self.contents.get(&message)
    }

    /// Reads those of the `wanted` events that are not known yet, if that is cheap enough. True if it has.
    pub fn read(&mut self, glance: &Glance, wanted: Range<u32>) -> bool {
        if self.basis != self.basis_in(glance) {
            *self = Readings { shows_changes: self.shows_changes, ..Readings::default() };
            self.basis = self.basis_in(glance);
        }
        let is_known = self.events.start <= wanted.start && wanted.end <= self.events.end;
        if is_known || wanted.is_empty() {
            return false;
        }
        let session = glance.session;
        let end = wanted.end.saturating_add(MARGIN).min(session.trace().len());
        let goes_on = self.events.contains(&wanted.start) && self.events.len() < 2 * MOST;
        let start = if goes_on { self.events.end } else { wanted.start.saturating_sub(MARGIN) };
        let cost = (session.stretch(start).start..end).len();
        if glance.pace > 0.0 && (cost > LONGEST_REPLAY || glance.wall_ms < self.rests_until) {
            return false;
        }
        self.rests_until = glance.wall_ms + cost as f64 / REPLAYED_PER_MS;
        if !goes_on {
            (self.stamps, self.contents, self.events) = (Map::new(), Map::new(), start..start);
        }
        self.replay(glance, start..end);
        self.events.end = end;
        self.basis = self.basis_in(glance);
        true
    }

    fn basis_in(&self, glance: &Glance) -> (Language, usize, Option<EventRow>) {
        let last = self.events.end.checked_sub(1).and_then(|last| glance.session.trace().event(EventId(last)));
        (glance.lang, glance.session.interventions().len(), last.cloned())
    }

    fn replay(&mut self, glance: &Glance, events: Range<u32>) {
        let (session, setter) = (glance.session, Typesetter { names: glance.names(), lang: glance.lang });
        picture::clocks(session, events.clone(), &mut |event, now, before| {
            self.stamps.extend(stamp(setter, now, before).map(|stamp| (event, stamp)));
        });
        if self.shows_changes {
            // A snapshot's cut says what was recorded, so its lanes show only the state, which is the first row.
            let is_snapshot = Topic::of(session) == Some(Topic::Snapshots);
            let chosen = match glance.now.direction().named_rows() {
                _ if is_snapshot => ChosenRows::First(1),
                Some(labels) => ChosenRows::Named(labels),
                None => ChosenRows::First(ROWS),
            };
            changes(session, events.clone(), chosen, &mut |event, row| {
                let is_first = session.trace().event(event).is_some_and(|it| it.before == EventId::NONE);
                // Keys and entries of a log need no label, unless they may be what a client has read.
                let is_clients = session.trace().event(event).is_some_and(|it| is_client(session, it.node));
                let is_named_log = row.kind == RowKind::Log && matches!(chosen, ChosenRows::Named(_));
                let has_label =
                    (!is_snapshot || is_first) && (row.kind == RowKind::Plain || is_clients || is_named_log);
                for row in glance.now.direction().rows(std::slice::from_ref(row)) {
                    self.stamps.entry(event).or_insert_with(|| change(setter, &row, has_label));
                }
            });
        }
        picture::sent(session, events, &mut |id, Content { mut items, agrees, is_heartbeat, .. }| {
            glance.now.direction().trim(&mut items);
            let phrase = setter.fitted(&items, 0, false, None, CONTENT);
            let phrase = if phrase.is_cut { Phrase::default() } else { phrase };
            self.contents.insert(id, Carried { phrase, value: first_value(&items).cloned(), agrees, is_heartbeat });
        });
    }

    /// Keeps the vector times of these events, and of no others. Each new one takes a sweep through the trace.
    pub fn read_vectors(&mut self, glance: &Glance, wanted: &[EventId]) {
        let (trace, names) = (glance.session.trace(), glance.names());
        self.vectors.retain(|event, _| wanted.contains(event));
        for event in wanted.iter().filter(|_| names.len() <= ENTRIES) {
            let node = trace.event(*event).and_then(EventRow::somewhere);
            let Some(node) = node.filter(|_| !self.vectors.contains_key(event)) else { continue };
            let now: Vec<u64> = vector(trace, *event, names.len()).into_iter().map(u64::from).collect();
            let before = now.iter().enumerate().map(|(at, count)| count.saturating_sub(u64::from(at == node.index())));
            let (before, setter) = (Item::Vector(before.collect()), Typesetter { names, lang: glance.lang });
            self.vectors.extend(stamp(setter, &Item::Vector(now), Some(&before)).map(|stamp| (*event, stamp)));
        }
    }
}

/// A stamp with the entries marked that grew. A Lamport clock looks like a vector with one entry.
fn stamp(setter: Typesetter, now: &Item, before: Option<&Item>) -> Option<Stamp> {
    let entries = picture::counts(now).filter(|entries| entries.len() <= ENTRIES)?;
    let before = before.and_then(picture::counts).unwrap_or_default();
    let clock = ClockChange { before: before.clone(), after: entries.clone() };
    let phrase = setter.phrase(&[Item::Vector(entries)], Some(&[Item::Vector(before)]));
    Some(Stamp { is_news: phrase.pieces.iter().any(|piece| piece.is_new), clock, phrase })
}

/// A row that has changed.
fn change(setter: Typesetter, row: &Row, has_label: bool) -> Stamp {
    let label = has_label.then(|| setter.lang.either(&row.label).to_owned());
    let mut phrase = label.map_or_else(Phrase::default, |label| Phrase::of(label, Look::Note, false));
    phrase.append(setter.row(row, None, CHANGE));
    Stamp { phrase, clock: ClockChange::default(), is_news: true }
}
