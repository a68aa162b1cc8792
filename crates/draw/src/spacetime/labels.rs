//! Places the stamps of events and the labels of messages where they cover nothing. All places here are on the screen.

use super::SpaceTimeView;
use super::area::{Area, NAMES};
use super::flight::{End, Flight};
use super::readings::{self, Carried, Stamp};
use super::requests::Bar;
use super::rows::Dot;
use crate::geometry::{Point, Rect, point};
use crate::message_label::in_words;
use crate::metrics::Font;
use crate::phrase::{HEIGHT, Look, Phrase, name_beside};
use crate::wording::Term;
use crate::{Glance, wording};
use netsplit_run::{Capabilities, Selection};
use netsplit_sim::trace::{Fate, MessageRow};
use netsplit_sim::{EventId, MsgId, NodeId, Shape, Trace};
use netsplit_text::SharedSort;

/// With more events or messages than this in view, nothing is labelled.
const SPARSE: usize = 160;
/// The same for a file.
const PRINTED: usize = 5_000;
/// With more messages than this in view, heartbeats are not labelled.
const QUIET: usize = 12;
/// Up to so many equal messages of an illustration have a label each.
const FEW_ALIKE: usize = 5;
/// More lanes of steps than this have no room for names above their first vectors.
const MOST_NAMED: usize = 3;
/// A log shows the vector times of so many events in view...
const STAMPED: usize = 16;
/// ...if finding each means looking at no more events than this.
const SWEPT: u32 = 20_000;
/// The distance between a label and its event or arrow, in pixels.
const AWAY: f64 = 6.0;
/// The same for an event of the large diagram.
const LARGE_AWAY: f64 = 12.0;
/// With less of the axis than this for each event, only the first vector of a lane has names, and messages repeat no stamps.
const ROOM: f64 = 32.0;
/// The room for the words at the end of a break, which say how long its fold is.
const FOLD_LENGTH: Point = point(80.0, 18.0);
/// In lower lanes, a stamp above or below its event would seem to belong to the next lane.
const ROOMY_LANE: f64 = 34.0;
/// The room that the labels of other messages leave in the middle of a subject's arrow.
const TOLD_LABEL: Point = point(110.0, 34.0);

/// What a label belongs to.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Subject {
    Event(EventId),
    Message(MsgId),
    /// The request that this event invoked.
    Request(EventId),
    /// The state that a node recorded at this event, for a snapshot.
    Recorded(EventId),
    /// The state of a node at the cursor.
    Lane(NodeId),
}

/// Which labels get room first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Selected,
    Request,
    ChangedStamp,
    Data,
    Message,
    UnchangedStamp,
}

/// A label in its place.
#[derive(Clone, PartialEq, Debug)]
pub struct Label {
    pub subject: Subject,
    pub phrase: Phrase,
    /// The middle of its left end.
    pub at: Point,
    /// The event, or the point of the arrow, that it stands beside.
    pub anchor: Point,
    /// Whether the names of nodes stand above its entries.
    pub has_names: bool,
    /// Which of its possible places it has. It keeps that while it can, so that nothing jumps.
    choice: usize,
}

impl Label {
    /// Whether a box covers a part of it.
    pub fn is_under(&self, rect: Rect) -> bool {
        let area = Area::of(self.at, self.phrase.width, 0.0, 0.0).named(self.has_names);
        area.meets(Area { least: rect.corner(), most: rect.at(1.0, 1.0) })
    }

    /// Whether two labels lie on each other.
    pub fn overlaps(&self, other: &Label) -> bool {
        let area = |label: &Label, beside| Area::of(label.at, label.phrase.width, beside, 0.0).named(label.has_names);
        // A recorded state has a frame.
        let is_framed = [self, other].iter().any(|it| matches!(it.subject, Subject::Recorded(_)));
        area(self, if is_framed { 9.0 } else { 3.0 }).meets(area(other, 0.0))
    }
}

/// A possible place of a label.
struct Place<'a> {
    phrase: &'a Phrase,
    at: Point,
    anchor: Point,
    /// Whether it may lie on arrows.
    covers_arrows: bool,
    is_at_event: bool,
    has_names: bool,
}

impl SpaceTimeView {
    /// A lesson shows something else of the run, or has other names for its nodes.
    pub fn redirect(&mut self, names: &[String]) {
        self.readings = Default::default();
        self.holds_times = false;
        self.names = names.to_vec();
    }

    /// Reads and places the labels of what is in view. True if something was read.
    pub(super) fn label(&mut self, glance: &Glance) -> bool {
        self.readings.set_shows_changes(self.is_large);
        let (dots, trace) = (&self.rows.dots, glance.session.trace());
        let most = if self.printed.is_some() { PRINTED } else { SPARSE };
        let is_sparse = self.rows.density.is_empty() && dots.len().max(self.rows.flights.len()) <= most;
        let ends = dots.first().zip(dots.last()).filter(|_| is_sparse);
        let wanted = ends.map_or(0..0, |(first, last)| first.id.0..last.id.0 + 1);
        let is_cheap = wanted.len() <= readings::MOST || self.printed.is_some();
        let has_read = self.readings.read(glance, if is_cheap { wanted } else { 0..0 });
        let selected = if let Some(Selection::Event(event)) = glance.selection { Some(event) } else { None };
        let chosen: Vec<EventId> =
            selected.into_iter().chain(glance.pinned.filter(|it| Some(*it) != selected)).collect();
        let is_logical = !Capabilities::of(glance.session.scenario()).has_physical_time;
        let shows_all = is_logical && dots.len() <= STAMPED && trace.len() <= SWEPT && !self.playing;
        let in_view = dots.iter().map(|dot| dot.id).filter(|_| shows_all);
        let is_asked = |_: &EventId| !self.is_large || is_logical;
        let unstamped = in_view
            .chain(chosen.iter().copied().filter(is_asked))
            .filter(|event| self.readings.stamp(*event).is_none());
        self.readings.read_vectors(glance, &unstamped.collect::<Vec<_>>());
        if is_sparse && !glance.now.direction().shows_heartbeats() {
            // What has not been read yet may be one.
            let is_shown = |id: MsgId| self.readings.content(id).is_some_and(|it| !it.is_heartbeat);
            self.rows.flights.retain(|flight| is_shown(flight.id));
            self.rows.leaving.retain(|leaving| is_shown(leaving.id));
        }
        self.told_flights = self.whole_flights(glance);
        if let Some(subject) = self.told(glance) {
            self.rows.flights.retain(|flight| !subject.has_message(flight.id));
            self.rows.leaving.retain(|leaving| !subject.has_message(leaving.id));
        }
        // They stand for messages of any type.
        if glance.now.direction().chooses_messages() {
            self.rows.bridges.clear();
        }
        if is_sparse && self.is_timed_illustration() {
            self.leave_out_unexplained(glance);
            self.rows.leaving.clear();
        }
        // The two limits differ, so that a figure does not keep changing its look while it plays.
        let stays_busy = self.has_many_messages && self.playing && !self.is_at_note;
        self.has_many_messages = self.rows.flights.len() > if stays_busy { QUIET / 4 } else { QUIET };
        if self.is_busy() || self.topic.is_some() {
            self.rows.leaving.clear();
        }
        self.merge = self.explained_merge(glance);
        // Among steps every stamp has room, and none moves for being picked.
        let chosen = if self.topic.is_some() { Vec::new() } else { chosen };
        self.labels = self.placed(glance, &chosen, is_sparse);
        has_read
    }

    fn placed(&self, glance: &Glance, chosen: &[EventId], is_sparse: bool) -> Vec<Label> {
        let field = self.field(glance.session.trace(), glance.now.cursor().time);
        let stamp = |event: EventId| self.readings.stamp(event).or(self.readings.vector(event));
        let (recorded, states) = (self.recorded_states(glance), self.lane_states(glance));
        let words = self.event_words(glance);
        let mut wanted: Vec<(Rank, Subject, Vec<Place>)> = Vec::new();
        for (event, phrase) in &words {
            let places = field.place(*event).map(|at| self.around(phrase, at, false));
            wanted.extend(places.map(|places| (Rank::Data, Subject::Event(*event), places)));
        }
        for (event, phrase) in &recorded {
            wanted.extend(
                field
                    .place(*event)
                    .map(|at| (Rank::Selected, Subject::Recorded(*event), self.around(phrase, at, false))),
            );
        }
        for (node, phrase) in &states {
            wanted.push((Rank::Request, Subject::Lane(*node), Vec::from_iter(self.below_lane(*node, phrase))));
        }
        let beside = |stamp, at, wants_names: bool| {
            self.beside_event(stamp, at, wants_names && self.is_large && names_fit(stamp, glance.names()))
        };
        for event in chosen {
            let places = stamp(*event).zip(field.place(*event)).map(|(stamp, at)| beside(stamp, at, true));
            wanted.extend(places.map(|places| (Rank::Selected, Subject::Event(*event), places)));
        }
        let (is_roomy, is_busy) = (self.size.x >= ROOM * self.rows.dots.len() as f64, self.is_busy());
        // A dot that stands for several events has no one stamp.
        for dot in self.rows.dots.iter().filter(|dot| is_sparse && dot.count == 1 && !chosen.contains(&dot.id)) {
            let Some(stamp) = stamp(dot.id) else { continue };
            let rank = if stamp.is_news { Rank::ChangedStamp } else { Rank::UnchangedStamp };
            let is_first = || self.rows.dots.iter().find(|it| it.at.y == dot.at.y).is_some_and(|it| it.id == dot.id);
            // Among steps, colours say whose an entry is, and the names stand only at the start.
            let is_start = self.index.step_after(dot.id.0 + 1).0 == 0 && self.lanes.count <= MOST_NAMED;
            let mut places =
                beside(stamp, dot.at, if self.topic.is_some() { is_start } else { is_roomy || is_first() });
            // Among many arrows, changes are easier to follow if they all stand above their lanes.
            places.retain(|place| place.covers_arrows || stamp.entries() > 0 || !is_busy);
            self.leave_room_for_subject(dot, &mut places, glance);
            wanted.push((rank, Subject::Event(dot.id), places));
        }
        let given = if self.is_of_problem { self.given_requests() } else { Vec::new() };
        for bar in self.requests.bars.iter().filter(|_| is_sparse && given.is_empty()) {
            let middle = self.middle(bar);
            let places = bar.phrases.iter().flat_map(|phrase| self.around(phrase, middle, false));
            let places = places.filter(|it| it.covers_arrows || self.is_illustration);
            wanted.push((Rank::Request, Subject::Request(bar.event), places.collect()));
        }
        let has_room = is_roomy || !self.is_large || self.entries().is_none_or(|count| count == 1);
        let messages = if is_sparse && has_room { self.messages(glance) } else { Vec::new() };
        for (rank, flight, phrases) in &messages {
            let mut places = Vec::new();
            for (nth, phrase) in phrases.iter().enumerate() {
                if self.topic.is_some() {
                    places.extend(self.at_tip(flight, phrase));
                    // A label would hide a short arrow.
                    if flight.from.distance(flight.to) < phrase.width + HEIGHT {
                        continue;
                    }
                }
                places.extend(self.beside_arrow(flight, phrase));
                // In a fan of arrows no place is free. Data is then written on its own arrow, over the others.
                if self.is_large || (*rank == Rank::Data && nth + 1 == phrases.len()) {
                    places.extend(self.on_arrow(flight, phrase));
                }
            }
            if self.is_illustration {
                places.retain(|place| self.is_only_at(flight, place));
            }
            wanted.push((*rank, Subject::Message(flight.id), places));
        }
        self.settled(given, wanted)
    }

    /// Puts those places of a stamp last that the subject's layer needs: the middles of its arrows, and the side of the cursor
    /// where a node's rows get their tags.
    fn leave_room_for_subject(&self, dot: &Dot, places: &mut [Place], glance: &Glance) {
        let Some(subject) = self.told(glance) else { return };
        let is_in_lane = |node| self.tracks.lane(node).is_some_and(|lane| self.lanes.y(lane) == dot.at.y);
        let has_tags = subject.rows.iter().any(|(node, _)| is_in_lane(*node));
        let now = self.scale().x(self.cursor);
        places.shared_sort_by_key(|place| {
            let area = Area::of(place.at, place.phrase.width, HEIGHT, HEIGHT);
            let is_at_arrow = self.told_flights.iter().any(|it| area.holds(self.turned(self.arrow_point(it, 0.5))));
            let is_at_tags = has_tags && place.at.x + place.phrase.width > now + 2.0 * AWAY;
            (place.covers_arrows, is_at_arrow || is_at_tags)
        });
    }

    /// Whether a message's label touches no other arrow and no lane, and leaves room for the subject's labels.
    fn is_only_at(&self, flight: &Flight, place: &Place) -> bool {
        let area = Area::of(place.at, place.phrase.width, 3.0, 2.0);
        let around = Area::of(place.at, place.phrase.width, 2.0 * AWAY, 2.0 * AWAY);
        let crosses = |from: Point, to: Point| area.is_crossed(self.turned(from), self.turned(to));
        let is_on_lane = |lane| crosses(point(0.0, self.lanes.y(lane)), point(self.size.x, self.lanes.y(lane)));
        let is_in_the_way = |told: &Flight| {
            let middle = self.turned(told.from.toward(told.to, 0.5));
            area.meets(Area { least: middle.minus(TOLD_LABEL.times(0.5)), most: middle.plus(TOLD_LABEL.times(0.5)) })
        };
        !self.arrows().any(|other| other.id != flight.id && crosses(other.from, other.to))
            && !self.arrows().any(|other| other.end == End::Cross && around.holds(self.turned(other.to)))
            && !self.lanes.visible().any(is_on_lane)
            && !self.told_flights.iter().any(is_in_the_way)
    }

    /// The middle of the part of a request's bar that is in view.
    fn middle(&self, bar: &Bar) -> Point {
        point((bar.from.x.max(self.gutter) + bar.to.x.min(self.size.x)) / 2.0, bar.from.y)
    }

    /// A problem cannot be solved without its requests, so none is left out. Those of a lane stand in a row above it, and
    /// push each other aside.
    fn given_requests(&self) -> Vec<Label> {
        let (least, most) = (self.gutter + AWAY / 2.0, self.size.x - AWAY / 2.0);
        let rise = (self.lanes.height / 2.0).clamp(HEIGHT, HEIGHT / 2.0 + LARGE_AWAY);
        let mut labels = Vec::new();
        for lane in self.lanes.visible() {
            let bars = Vec::from_iter(self.requests.bars.iter().filter(|bar| self.lanes.at(bar.from.y) == Some(lane)));
            let whole = |bar: &Bar| bar.phrases.first().cloned().unwrap_or_default();
            let fits = bars.iter().map(|bar| whole(bar).width + AWAY).sum::<f64>() - AWAY <= most - least;
            let (first, mut free) = (labels.len(), least);
            for bar in bars {
                let (phrase, anchor) = (if fits { whole(bar) } else { bar.brief() }, self.middle(bar));
                let at = point((anchor.x - phrase.width / 2.0).max(free), anchor.y - rise);
                free = at.x + phrase.width + AWAY;
                labels.push(Label {
                    subject: Subject::Request(bar.event),
                    phrase,
                    at,
                    anchor,
                    has_names: false,
                    choice: 0,
                });
            }
            // Back from the right edge.
            let mut end = most;
            for label in labels[first..].iter_mut().rev() {
                label.at.x = label.at.x.min(end - label.phrase.width);
                end = label.at.x - AWAY;
            }
        }
        labels
    }

    /// Adds each wanted label to `labels` at the first of its places that is free, in the order of their ranks.
    fn settled(&self, mut labels: Vec<Label>, mut wanted: Vec<(Rank, Subject, Vec<Place>)>) -> Vec<Label> {
        let earlier = if self.is_at_note { &[] } else { &self.labels[..] };
        let before = |subject: Subject| earlier.iter().find(|it| it.subject == subject).map(|it| it.choice);
        wanted.shared_sort_by_key(|(rank, subject, _)| (*rank, before(*subject).is_none(), *subject));
        for (rank, subject, places) in wanted {
            // The label of a growing arrow may find a better place, so only a stamp tries its last place first.
            let kept = before(subject).filter(|choice| matches!(subject, Subject::Event(_)) && *choice < places.len());
            let kept = kept.filter(|choice| self.topic.is_none() || !places[*choice].covers_arrows);
            let label = kept.into_iter().chain(0..places.len()).find_map(|choice| {
                let place = &places[choice];
                if !self.is_clear(place, rank == Rank::Selected && place.covers_arrows) {
                    return None;
                }
                let Place { at, anchor, has_names, .. } = *place;
                let label = Label { subject, phrase: place.phrase.clone(), at, anchor, has_names, choice };
                (!labels.iter().any(|other| label.overlaps(other))).then_some(label)
            });
            labels.extend(label);
        }
        labels
    }

    /// The control point of an arrow that is bent. Steps stand on a grid, so there an arrow often runs exactly through an event.
    pub(super) fn detour(&self, flight: &Flight) -> Option<Point> {
        let is_roomy = self.topic.is_some() && self.rows.flights.len() <= QUIET && self.rows.dots.len() <= SPARSE;
        if is_roomy { flight.detour(self.rows.dots.iter().map(|dot| dot.at)) } else { None }
    }

    /// The point at a share of an arrow's way.
    pub(super) fn arrow_point(&self, flight: &Flight, share: f64) -> Point {
        match self.detour(flight) {
            Some(control) => flight.from.along_curve(control, flight.to, share),
            None => flight.from.toward(flight.to, share),
        }
    }

    /// Whether the large diagram has too many messages to label each.
    pub(super) fn is_busy(&self) -> bool {
        self.is_large && self.topic.is_none() && self.has_many_messages
    }

    /// Whether minor messages are faint. Not in a file, whose reader cannot ask what they did.
    pub(super) fn fades_messages(&self) -> bool {
        self.is_busy() && self.printed.is_none()
    }

    /// Whether a message of a busy figure has so far changed none of the rows that its receiver's lane shows. Such messages are
    /// faint, and have no label.
    pub(super) fn is_minor(&self, flight: &Flight, trace: &Trace) -> bool {
        let is_refusal = || self.readings.content(flight.id).is_none_or(|it| it.agrees == Some(false));
        self.fades_messages()
            && trace.message(flight.id).is_some_and(|row| match row.fate {
                Fate::Delivered(event) => {
                    // A request for a vote changes nothing that its receiver shows, but the vote does.
                    let mut answers = trace.sent_by(event).filter(|(_, it)| it.tag.shape == Shape::Reply);
                    !is_refusal() && !self.has_effect(row, trace) && !answers.any(|(_, it)| self.has_effect(it, trace))
                }
                fate => fate == Fate::InFlight,
            })
    }

    /// Whether a message has changed a row of its receiver's lane, or has set off a broadcast, as the deciding vote does.
    fn has_effect(&self, message: &MessageRow, trace: &Trace) -> bool {
        let Fate::Delivered(event) = message.fate else { return false };
        self.readings.stamp(event).is_some()
            || (message.tag.shape == Shape::Reply && trace.sent_by(event).nth(1).is_some())
    }

    /// The messages to be labelled, each with its name and content, and with its content alone. A broadcast has one label,
    /// on its longest arrow. In a busy figure the lanes show what came of a message, so a yes and a repetition have none.
    fn messages(&self, glance: &Glance) -> Vec<(Rank, &Flight, Vec<Phrase>)> {
        let flights = &self.rows.flights;
        if self.topic.is_some() {
            return flights.iter().map(|it| (Rank::Data, it, self.step_message(it, glance))).collect();
        }
        let row = |flight: &Flight| glance.session.trace().message(flight.id);
        let said = |flight: &Flight| {
            Some((row(flight)?.cause, row(flight)?.tag.name, &self.readings.content(flight.id)?.phrase))
        };
        let lit = glance.lit.filter(|lit| !lit.events().is_empty());
        let is_faded = |flight: &Flight| lit.is_some_and(|lit| !lit.carries(flight.id));
        let (mut messages, mut told) = (Vec::new(), Vec::new());
        for copies in flights.chunk_by(|one, other| said(one) == said(other)) {
            let major = copies.iter().filter(|it| !self.is_minor(it, glance.session.trace()) && !is_faded(it));
            let longest = major.max_by(|a, b| a.from.distance(a.to).total_cmp(&b.from.distance(b.to)));
            let Some(flight) = longest else { continue };
            let Some((row, carried)) = row(flight).zip(self.readings.content(flight.id)) else { continue };
            if self.is_busy() || self.is_repeated_often(row, carried, glance) {
                let words = (row.tag.name, &carried.phrase);
                if (flight.shape == Shape::Reply && carried.agrees != Some(false)) || told.contains(&words) {
                    continue;
                }
                told.push(words);
            }
            if !carried.is_heartbeat || (flights.len() <= QUIET && !self.is_large) {
                let rank = if carried.has_data() { Rank::Data } else { Rank::Message };
                let name = if self.is_illustration { in_words(row.tag.name) } else { row.tag.name.to_owned() };
                let mut phrases = message_phrases(&name, Look::Note, carried);
                if flight.end == End::Arrow
                    && let Some(took) = self.duration_label(row, glance)
                {
                    phrases[0].append(took);
                }
                if self.is_large && copies.iter().all(|it| it.end == End::Cross) {
                    phrases[0].append(Phrase::of(
                        wording::say(glance.lang, Term::Lost).to_owned(),
                        Look::Warning,
                        false,
                    ));
                }
                messages.push((rank, flight, phrases));
            }
        }
        messages
    }

    /// Whether an illustration has so many messages like this one that only the first needs a label.
    fn is_repeated_often(&self, row: &MessageRow, carried: &Carried, glance: &Glance) -> bool {
        let is_alike = |flight: &&Flight| {
            glance.session.trace().message(flight.id).is_some_and(|it| it.tag == row.tag)
                && self.readings.content(flight.id).is_some_and(|it| it.phrase == carried.phrase)
        };
        self.is_illustration && self.arrows().filter(is_alike).count() > FEW_ALIKE
    }

    fn below_lane<'a>(&self, node: NodeId, phrase: &'a Phrase) -> Option<Place<'a>> {
        let at = self.turned(point(self.gutter + HEIGHT / 2.0, self.lanes.y(self.tracks.lane(node)?) + HEIGHT));
        Some(Place { phrase, at, anchor: at, covers_arrows: true, is_at_event: false, has_names: false })
    }

    /// Ahead of a message that has not arrived.
    fn at_tip<'a>(&self, flight: &Flight, phrase: &'a Phrase) -> Option<Place<'a>> {
        let at = self.turned(flight.to).plus(point(2.0 * AWAY, 0.0));
        (flight.end != End::Arrow).then_some(Place {
            phrase,
            at,
            anchor: at,
            covers_arrows: false,
            is_at_event: false,
            has_names: false,
        })
    }

    fn beside_event<'a>(&self, stamp: &'a Stamp, event: Point, has_names: bool) -> Vec<Place<'a>> {
        let mut places = self.around(&stamp.phrase, event, has_names);
        if has_names {
            places.extend(self.around(&stamp.phrase, event, false));
        }
        places
    }

    /// The places around a point of a lane: first those that must be free of arrows.
    fn around<'a>(&self, phrase: &'a Phrase, point_of_lane: Point, has_names: bool) -> Vec<Place<'a>> {
        let away = if self.is_large { LARGE_AWAY } else { AWAY };
        let (anchor, width, rise) = (self.turned(point_of_lane), phrase.width, HEIGHT / 2.0 + away);
        let drop = rise + if has_names { NAMES } else { 0.0 };
        let offsets = if self.showing.vertical || self.lanes.height < ROOMY_LANE {
            vec![point(away + 2.0, 0.0), point(-away - 2.0 - width, 0.0)]
        } else {
            let mut lefts = vec![-width / 2.0, AWAY - width, -AWAY];
            if self.is_illustration {
                // Between steep arrows, only the corners are free.
                lefts.extend([-2.0 * AWAY - width, 2.0 * AWAY]);
            }
            lefts.into_iter().flat_map(|x| [point(x, -rise), point(x, drop)]).collect()
        };
        let place = |offset: &Point, covers_arrows| Place {
            phrase,
            at: anchor.plus(*offset),
            anchor,
            covers_arrows,
            is_at_event: true,
            has_names,
        };
        [false, true].into_iter().flat_map(|covers| offsets.iter().map(move |offset| place(offset, covers))).collect()
    }

    fn beside_arrow<'a>(&self, flight: &Flight, phrase: &'a Phrase) -> Vec<Place<'a>> {
        let (from, to) = (self.turned(flight.from), self.turned(flight.to));
        let (right, left, half) = (AWAY, -AWAY - phrase.width, HEIGHT / 2.0);
        let offsets = [(left, 0.0), (right, 0.0), (left, half), (right, -half), (left, -half), (right, half)];
        let shares: &[f64] = match self.topic {
            Some(_) => &self.label_shares(flight),
            None if self.is_illustration => &[0.5, 0.7, 0.3, 0.8, 0.2, 0.6, 0.4, 0.88, 0.12],
            None => &[0.5, 0.7, 0.3, 0.85],
        };
        let shares = shares.iter().copied().filter(|_| from.distance(to) >= HEIGHT / 2.0);
        let around = |anchor: Point| {
            offsets.map(|(x, y)| Place {
                phrase,
                at: anchor.plus(point(x, y)),
                anchor,
                covers_arrows: false,
                is_at_event: false,
                has_names: false,
            })
        };
        shares.flat_map(|share| around(self.turned(self.arrow_point(flight, share)))).collect()
    }

    fn on_arrow<'a>(&self, flight: &Flight, phrase: &'a Phrase) -> Vec<Place<'a>> {
        let place = |anchor: Point| Place {
            phrase,
            at: anchor.minus(point(phrase.width / 2.0, 0.0)),
            anchor,
            covers_arrows: true,
            is_at_event: false,
            has_names: false,
        };
        self.label_shares(flight).into_iter().map(|share| place(self.turned(self.arrow_point(flight, share)))).collect()
    }

    /// Labels stand between the lanes, and at the front of a message in flight.
    fn label_shares(&self, flight: &Flight) -> [f64; 3] {
        let half_lane = (self.lanes.height / 2.0 / (flight.to.y - flight.from.y).abs().max(1.0)).min(0.5);
        match self.topic {
            Some(_) if flight.end == End::Open => [0.7, 0.5, 0.3],
            Some(_) if half_lane < 0.4 => [1.0 - half_lane, half_lane, 0.6],
            Some(_) if self.is_crossed_near(flight, 0.5) => [0.25, 0.75, 0.5],
            _ if self.is_large => [0.5, 0.7, 0.3],
            _ => [0.75, 0.5, 0.25],
        }
    }

    /// Whether another arrow passes this share of an arrow's way, so that a label there could belong to either.
    fn is_crossed_near(&self, flight: &Flight, share: f64) -> bool {
        let at = flight.from.toward(flight.to, share);
        self.arrows().any(|it| it.id != flight.id && at.distance_to_stretch(it.from, it.to) < HEIGHT)
    }

    /// Whether a place is in the picture, and covers no event and no arrow that it must not.
    fn is_clear(&self, place: &Place, covers_events: bool) -> bool {
        let field = Area { least: self.turned(point(self.gutter, self.lanes.top)), most: self.turned(self.size) };
        let area = |beside, above| Area::of(place.at, place.phrase.width, beside, above).named(place.has_names);
        let (area, around) = (area(1.0, 0.0), area(4.0, 3.0));
        let fold_length = |x: f64| Area {
            least: self.turned(point(x - FOLD_LENGTH.x / 2.0, self.size.y - FOLD_LENGTH.y)),
            most: self.turned(point(x + FOLD_LENGTH.x / 2.0, self.size.y)),
        };
        let crosses = |flight: &Flight| {
            let middle = self.turned(self.arrow_point(flight, 0.5));
            // The head of an arrow is wider than its line, and it ends beside the stamp of its arrival.
            let area = if self.is_illustration && place.is_at_event { around } else { area };
            area.is_crossed(self.turned(flight.from), middle) || area.is_crossed(middle, self.turned(flight.to))
        };
        [area.least, area.most, place.anchor].into_iter().all(|corner| field.holds(corner))
            && !(self.is_large && self.scale().breaks().any(|(_, x)| area.meets(fold_length(x))))
            && (covers_events || !self.rows.dots.iter().any(|dot| around.holds(self.turned(dot.at))))
            && (place.covers_arrows || !self.arrows().any(crosses))
    }
}

/// Whether a stamp is a vector, and the name of each node fits above its entry.
fn names_fit(stamp: &Stamp, names: &[String]) -> bool {
    let mut entries = stamp.phrase.pieces.iter().zip(names);
    stamp.entries() > 1 && entries.all(|(entry, name)| Font::Small.width(name) <= entry.width + 1.0)
}

/// The label of a message, and a shorter one for where there is little room.
pub(super) fn message_phrases(name: &str, look: Look, carried: &Carried) -> Vec<Phrase> {
    let look = carried.agrees.map_or(look, |agrees| if agrees { Look::Yes } else { Look::Refusal });
    let name = Phrase::of(name_beside(name, &carried.phrase).to_owned(), look, false);
    let mut whole = name.clone();
    whole.append(carried.phrase.clone());
    vec![whole, if carried.has_data() { carried.phrase.clone() } else { name }]
}
