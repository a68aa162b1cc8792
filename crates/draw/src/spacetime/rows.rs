//! Collects the events and messages of the visible time range.

use super::flight::{End, Flight};
use super::history::is_client_operation;
use super::index::Index;
use super::leaving::Leaving;
use super::showing::Tracks;
use crate::axis::Axis;
use crate::folds::FoldedScale;
use crate::geometry::{Point, point};
use crate::lanes::Lanes;
use netsplit_sim::trace::{Fate, MessageRow, What};
use netsplit_sim::{EventId, MsgId, Time, Trace};
use std::ops::Range;

/// More events than this in view become a density.
pub const DOTS: u32 = 2_000;
/// More messages than this in view lose their heads.
pub const HEADS: usize = 500;
/// Of more messages than this in view, only one of every so many is drawn...
const FLIGHTS: usize = 2_500;
/// ...or than this, if events are a density.
const FLIGHTS_OVER_DENSITY: usize = 700;
/// Of more messages than this, it is not marked which leave the picture.
const MARKED: usize = 300;
/// The width of a density's columns, in pixels.
pub const COLUMN: f64 = 4.0;

/// What sort of dot an event is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Sort {
    /// A message arrived, or a write became durable.
    Usual,
    /// A timer ran out.
    Timer,
    /// A client asked for something.
    Client,
    /// Somebody intervened: the index of the trace's intervention.
    Fault(u32),
}

/// An event in view.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Dot {
    /// Which, or the first of those it stands for.
    pub id: EventId,
    /// Where.
    pub at: Point,
    /// What sort.
    pub sort: Sort,
    /// For how many events of its node it stands.
    pub count: u32,
}

/// What went through hidden nodes.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Bridge {
    /// From which event to which.
    pub events: (EventId, EventId),
    /// Where it begins.
    pub from: Point,
    /// Where it ends.
    pub to: Point,
}

/// An event that concerns the network as a whole.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Mark {
    /// Which.
    pub id: EventId,
    /// Where.
    pub x: f64,
}

/// All that is in view.
#[derive(Default)]
pub struct Rows {
    /// Events at nodes, if they are not too many.
    pub dots: Vec<Dot>,
    /// Messages, or some of them.
    pub flights: Vec<Flight>,
    /// Those of them that leave the picture, unless they are too many.
    pub leaving: Vec<Leaving>,
    /// What went through hidden nodes, likewise.
    pub bridges: Vec<Bridge>,
    /// Events of the network.
    pub marks: Vec<Mark>,
    /// If there are too many: for each lane in view, how many events each column stands for.
    pub density: Vec<(usize, Vec<u32>)>,
    /// How many events the lanes in view have between its edges.
    pub events: u32,
    /// One of every so many messages is drawn.
    pub stride: usize,
}

/// What is looked at, and where everything is in the picture.
pub struct Field<'a> {
    /// What happened.
    pub trace: &'a Trace,
    /// Where it is along the axis.
    pub index: &'a Index,
    /// Which nodes are in which lane.
    pub tracks: &'a Tracks,
    /// What the axis stands for.
    pub axis: Axis,
    /// Whether its columns are steps.
    pub has_steps: bool,
    /// Whether changes of the network are marked, and edges through hidden nodes drawn.
    pub shows_setup: bool,
    /// Where places of the axis are.
    pub scale: FoldedScale<'a>,
    /// Where lanes are.
    pub lanes: &'a Lanes,
    /// How far the run is recorded, or the cursor if it is later.
    pub now: Time,
}

impl Field<'_> {
    /// Where an event is in the picture, unless its node is left out; one that a dot stands for is where the dot is.
    pub fn place(&self, event: EventId) -> Option<Point> {
        let node = self.trace.event(event)?.somewhere().filter(|_| self.index.shows(self.trace, event))?;
        let (lane, line) = (self.tracks.lane(node)?, self.index.line(node)?);
        let (_, place, _) = line.dot(line.latest(event.0.saturating_add(1))?)?;
        Some(point(self.scale.x(place), self.lanes.y(lane)))
    }

    /// Where a message is in the picture, unless one of its ends is left out.
    pub fn flight(&self, id: MsgId, row: &MessageRow) -> Option<Flight> {
        let y = |node| Some(self.lanes.y(self.tracks.lane(node)?));
        let (begin, ends) = self.index.ends(self.trace, row);
        let from = point(self.scale.x(begin), y(row.name.from)?);
        let whole = point(self.scale.x(ends), y(row.name.to)?);
        let lanes_apart = ((whole.y - from.y).abs() / self.lanes.height).max(1.0);
        let lost = from.toward(whole, 1.0 - LOST_BEFORE / lanes_apart);
        let lost = if self.axis == Axis::Physical || self.has_steps { point(whole.x, lost.y) } else { lost };
        let (ends, end) = match row.fate {
            Fate::Delivered(_) => (whole, End::Arrow),
            Fate::NobodyThere => (whole, End::Cross),
            Fate::Lost => (lost, End::Cross),
            Fate::Doomed => (lost, End::Open),
            Fate::InFlight => (whole, End::Open),
        };
        let flight = Flight { id, name: row.name, shape: row.tag.shape, from, to: ends, end };
        Some(match end {
            // All messages in flight end beside each other, so that one sees which is ahead.
            End::Open if self.has_steps => Flight { to: point(ends.x, from.toward(ends, self.gone(row)).y), ..flight },
            // A message that waits for a person has not reached the lane, however late it is.
            End::Open if self.axis == Axis::Physical && self.now >= row.ends && self.trace.is_by_hand(u32::MAX) => {
                Flight { to: point(self.scale.x(self.now), lost.y), ..flight }
            }
            End::Open => Flight { to: from.toward(ends, self.gone(row)), ..flight },
            _ => flight,
        })
    }

    /// Which share of its way a message has gone.
    fn gone(&self, row: &MessageRow) -> f64 {
        // In pixels, because it may cross a fold.
        let far = |time: Time| self.scale.x(time) - self.scale.x(row.sent);
        match self.axis {
            Axis::Physical if far(row.ends) <= 0.0 => 1.0,
            Axis::Physical => (far(self.now) / far(row.ends)).clamp(0.0, 1.0),
            Axis::Logical if self.has_steps => {
                let share = self.now.since(row.sent).0 as f64 / row.ends.since(row.sent).0.max(1) as f64;
                // It stays clear of both lanes.
                0.2 + 0.7 * share.min(1.0)
            }
            Axis::Logical => UNDER_WAY,
        }
    }

    /// Whether something between two heights is in view.
    fn in_view(&self, one: f64, other: f64) -> bool {
        one.max(other) >= self.lanes.top - self.lanes.height && one.min(other) <= self.lanes.bottom + self.lanes.height
    }
}

impl Rows {
    /// Gathers what is in view.
    pub fn gather(&mut self, field: &Field) {
        self.dots.clear();
        self.flights.clear();
        self.leaving.clear();
        self.bridges.clear();
        self.marks.clear();
        self.density.clear();
        (self.events, self.stride) = (0, 1);
        let scale = field.scale;
        let (first, last) = scale.visible();
        if first == Time::ZERO && scale.x(Time::ZERO) > scale.places.left + scale.places.width {
            return;
        }
        let in_view =
            || field.lanes.visible().flat_map(|lane| field.tracks.nodes_in(lane).iter().map(move |n| (lane, *n)));
        let lines = || in_view().filter_map(|(lane, node)| Some((lane, field.index.line(node)?)));
        let dots: usize = lines().map(|(_, line)| line.between(first, last).len()).sum();
        self.events = lines().map(|(_, line)| line.events_in(line.between(first, last))).sum();
        let dense = dots > DOTS as usize;
        if dense {
            self.count(field);
        } else {
            for (lane, line) in lines() {
                self.gather_dots(field, lane, line.between(first, last).filter_map(|at| line.dot(at)));
            }
            self.dots.sort_unstable_by_key(|dot| dot.id);
        }
        let network = field.index.network_in(first, last, dense).filter(|_| field.shows_setup);
        self.marks.extend(network.map(|(id, place)| Mark { id, x: scale.x(place) }));
        self.gather_flights(field, if dense { FLIGHTS_OVER_DENSITY } else { FLIGHTS });
    }

    /// Gathers exactly these events, and the messages that they have sent.
    pub fn gather_events(&mut self, field: &Field, events: &Range<u32>) {
        *self = Rows { stride: 1, ..Rows::default() };
        let trace = field.trace;
        for id in events.clone().map(EventId) {
            let Some(row) = trace.event(id) else { continue };
            match field.place(id) {
                Some(at) => self.dots.push(Dot { id, at, sort: sort(trace, row.what), count: 1 }),
                None => self.marks.push(Mark { id, x: field.scale.x(row.at) }),
            }
        }
        self.events = self.dots.len() as u32;
        let sent = trace.messages_in(trace.sent_before(events.start)..trace.sent_before(events.end));
        self.flights.extend(sent.filter_map(|(id, row)| field.flight(id, row)));
    }

    fn gather_dots(&mut self, field: &Field, lane: usize, dots: impl Iterator<Item = (EventId, Time, u32)>) {
        let y = field.lanes.y(lane);
        self.dots.extend(dots.filter_map(|(id, place, count)| {
            let sort = sort(field.trace, field.trace.event(id)?.what);
            Some(Dot { id, at: point(field.scale.x(place), y), sort, count })
        }));
    }

    fn gather_flights(&mut self, field: &Field, most: usize) {
        let (first, last) = field.scale.visible();
        let reaching = field.index.count_messages(first, last) + field.index.count_bridges(first, last);
        // Powers of two: then those that are drawn are the same ones while one zooms a little.
        self.stride = reaching.div_ceil(most).next_power_of_two();
        for id in field.index.messages_in(first, last, self.stride) {
            let Some(row) = field.trace.message(id).filter(|row| row.sent <= field.now) else { continue };
            // The trace may know the end of a message that is still on its way at the last time drawn.
            let is_ahead = field.axis == Axis::Physical && row.ends > field.now && row.fate != Fate::Doomed;
            let fate = if is_ahead { Fate::InFlight } else { row.fate };
            let Some(flight) = field.flight(id, &MessageRow { fate, ..*row }) else { continue };
            let reaches = flight.to.x >= field.scale.places.left
                && flight.from.x <= field.scale.places.left + field.scale.places.width;
            if reaches && field.in_view(flight.from.y, flight.to.y) {
                self.flights.push(flight);
            }
        }
        self.flights.sort_unstable_by_key(|flight| flight.id);
        if self.flights.len() <= MARKED {
            let leaving =
                self.flights.iter().filter_map(|flight| Leaving::of(flight, &field.scale.places, field.lanes));
            self.leaving.extend(leaving);
        }
        for events in field.index.bridges_in(first, last, self.stride).filter(|_| field.shows_setup) {
            let (Some(from), Some(to)) = (field.place(events.0), field.place(events.1)) else { continue };
            if from.y != to.y && field.in_view(from.y, to.y) {
                self.bridges.push(Bridge { events, from, to });
            }
        }
    }

    fn count(&mut self, field: &Field) {
        let scale = field.scale;
        let columns = (scale.places.width / COLUMN).ceil() as usize;
        let borders: Vec<f64> =
            (1..=columns).map(|column| scale.nanos(scale.places.left + column as f64 * COLUMN)).collect();
        let (first, last) = scale.visible();
        for lane in field.lanes.visible() {
            let mut cells = vec![0; columns];
            for line in field.tracks.nodes_in(lane).iter().filter_map(|node| field.index.line(*node)) {
                let in_view = line.between(first, last);
                let mut from = in_view.start;
                for (cell, border) in cells.iter_mut().zip(&borders) {
                    let to = line.beyond(*border, from).min(in_view.end);
                    *cell += line.events_in(from..to);
                    from = to;
                }
                // What is at the very edge belongs to the last column.
                cells.iter_mut().last().into_iter().for_each(|cell| *cell += line.events_in(from..in_view.end));
            }
            self.density.push((lane, cells));
        }
    }
}

fn sort(trace: &Trace, what: What) -> Sort {
    match what {
        What::Boot | What::Deliver(_) | What::Durable => Sort::Usual,
        What::Timer(_) => Sort::Timer,
        What::Fault(_) if is_client_operation(trace, what) => Sort::Client,
        What::Fault(index) => Sort::Fault(index),
    }
}

/// A lost message's line ends so many lanes before its receiver's. On another lane, it would seem to have arrived there.
const LOST_BEFORE: f64 = 0.45;
/// How far the line of a message on its way gets where there is no telling how far it is.
const UNDER_WAY: f64 = 0.7;
