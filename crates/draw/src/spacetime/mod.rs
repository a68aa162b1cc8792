//! The space-time diagram: a lane per node, events as dots, and messages as arrows. Layout always has time from left to
//! right. For a vertical diagram, coordinates are swapped at the screen.
//!
//! The time to draw a frame depends on what is visible, not on the length of the run (`index.rs`, `spans.rs`). Where
//! events are dense, a lane shows their exact number in each column. Where messages are dense, the diagram draws one of
//! every 2, 4 or 8, always the same ones, and says so.
//!
//! The axis is simulated time or Lamport time. Along Lamport time, nodes stand at different places at the same moment,
//! so the cursor and cuts are lines with a step at each lane. The index keeps times, and the window counts places on a
//! folded axis; `crates/draw/src/folds.rs` converts between them, and `fit/` chooses the folds.
//!
//! For clocks and snapshots, the large diagram has steps in place of simulated time (`steps.rs`).

mod activity;
mod area;
mod backdrop;
mod bridges;
mod caption;
mod clocks;
mod cone;
mod contrast;
mod cutline;
mod fit;
mod flight;
mod history;
mod illustration;
mod index;
mod labels;
mod leaving;
mod lit;
mod paint;
mod pointing;
mod printed;
mod readings;
mod requests;
mod rows;
mod showing;
mod snapshot;
mod spans;
mod step_labels;
mod steps;
mod text_filter;

use super::axis::{Axis, TICK};
use super::folds::Folds;
use super::geometry::{Point, point};
use super::lanes::Lanes;
use super::ruler::AXIS;
use super::subject::SubjectLayer;
use super::window::Window;
use super::{Glance, Thing, phrase};
use clocks::{Merge, Pair};
pub use clocks::{clocks_in_words, compared_events};
use cone::{Cone, Way};
pub use contrast::Contrast;
use cutline::Crossing;
pub use cutline::CutLine;
use fit::Fit;
use flight::Flight;
use history::History;
use index::Index;
pub use index::Kind;
use labels::Label;
pub use lit::Lit;
use netsplit_analysis::picture::diagram::is_client;
use netsplit_run::Session;
use netsplit_sim::{EventId, NodeId, Time, Trace};
pub use printed::{FooterLine, PrintedDiagram};
use readings::Readings;
use requests::Requests;
use rows::{Field, Rows};
use showing::Tracks;
pub use showing::{Group, Showing};
use snapshot::Snapshots;
use std::ops::{Range, RangeInclusive};
pub use steps::Topic;

/// The drawing of space-time.
#[derive(Default)]
pub struct SpaceTimeView {
    /// How large it is on the screen.
    screen: Point,
    /// The same without the caption, and as if it were not turned.
    size: Point,
    /// Whether it is the large picture, and drawn like a figure in a book.
    is_large: bool,
    /// Whether it has been given the times to show. Whoever chose them has left room.
    holds_times: bool,
    /// Whether it is the figure of a problem, which does not show how its run was set up.
    is_of_problem: bool,
    /// Whether it illustrates a text (`illustration.rs`).
    is_illustration: bool,
    /// Whether the run stands at a note. The figure must then not depend on the frames before.
    is_at_note: bool,
    /// The events to draw, if it is for a file. It then has no frame rate to keep, and labels them however many they are.
    printed: Option<Range<u32>>,
    /// If there is one, the axis is one of steps.
    topic: Option<Topic>,
    showing: Showing,
    tracks: Tracks,
    index: Index,
    /// The width of the column of names.
    gutter: f64,
    /// The visible places of the folded axis.
    window: Window,
    folds: Folds,
    fit: Fit,
    lanes: Lanes,
    rows: Rows,
    history: History,
    /// Whether the window was ever laid out for this run.
    opened: bool,
    /// The cursor's place on the axis.
    cursor: Time,
    /// How many events are over at the cursor.
    done: u32,
    playing: bool,
    has_many_messages: bool,
    readings: Readings,
    /// What a lesson calls the nodes, to make room for that.
    names: Vec<String>,
    labels: Vec<Label>,
    cone: Option<Cone>,
    way: Way,
    crossing: Crossing,
    requests: Requests,
    snapshots: Snapshots,
    pair: Option<Pair>,
    merge: Option<Merge>,
    subject: SubjectLayer,
    /// The whole arrows of the subject's messages, which `rows` then lacks.
    told_flights: Vec<Flight>,
    /// What the subject was laid out for.
    subject_basis: Option<backdrop::Basis>,
}

/// The heights that lanes can have...
const LANE: RangeInclusive<f64> = 15.0..=68.0;
/// ...and the widths of columns, which have names at their head.
const COLUMNS: RangeInclusive<f64> = 44.0..=160.0;
/// The width of the axis if it is at the side.
const SIDE: f64 = 70.0;
/// The height of the names if they are above.
const HEADINGS: f64 = 28.0;
/// In the large diagram, lanes and columns are up to so far apart.
const LARGE_LANE: f64 = 240.0;
/// The caption has room of its own if lanes stay so high.
const LANE_WITH_CAPTION: f64 = 56.0;
/// A large diagram is enlarged by this factor...
const ENLARGED: f64 = 1.3;
/// ...if each event then has so many pixels of the axis, and each lane so many of the height.
const ENLARGED_ROOM: Point = point(26.0, 88.0);

/// A diagram of steps is enlarged by up to this factor...
const STEPS_ENLARGED: f64 = 1.5;
/// ...while it stays so wide, and each lane so high.
const STEPS_ROOM: Point = point(720.0, 84.0);

impl SpaceTimeView {
    /// An empty drawing.
    pub fn new() -> SpaceTimeView {
        SpaceTimeView::default()
    }
    /// Forgets the run that was drawn.
    pub fn forget(&mut self) {
        let showing = Showing { axis: self.showing.axis, vertical: self.showing.vertical, ..Showing::default() };
        *self = SpaceTimeView { screen: self.screen, is_large: self.is_large, showing, ..SpaceTimeView::default() };
    }

    /// Forgets how nodes stood, in a run that comes to something else; what is in view stays so.
    pub fn forget_standings(&mut self) {
        (self.history, self.rows, self.index) = (History::default(), Rows::default(), Index::new(self.topic));
        (self.readings, self.cone, self.pair) = (Readings::default(), None, None);
        (self.requests, self.snapshots) = (Requests::default(), Snapshots::default());
        self.fit.forget();
    }

    /// Makes it the large picture, or the small one below another.
    pub fn set_large(&mut self, is_large: bool, session: &dyn Session) {
        if self.is_large != is_large {
            (self.is_large, self.requests, self.snapshots) = (is_large, Requests::default(), Snapshots::default());
            self.layout(self.screen.x, self.screen.y, session);
        }
    }
    /// How many times as large it is best drawn on a canvas of this size: a run of few events has room for larger stamps.
    pub fn enlargement(&self, width: f64, height: f64) -> f64 {
        if self.topic.is_some() {
            let needed = AXIS + caption::HEIGHT + STEPS_ROOM.y * self.lanes.count as f64;
            return (width / STEPS_ROOM.x).min(height / needed).clamp(1.0, STEPS_ENLARGED);
        }
        let events = if self.holds_times || self.is_illustration { Some(0) } else { self.fit.events() };
        let Some(events) = events.filter(|_| self.is_large) else { return 1.0 };
        let (across, down) = (width / f64::from(events.max(20)), height / (self.lanes.count + 1) as f64);
        (across / ENLARGED_ROOM.x).min(down / ENLARGED_ROOM.y).clamp(1.0, ENLARGED)
    }

    /// Shows it in another way; what is in view stays in view.
    pub fn show(&mut self, showing: &Showing, session: &dyn Session) {
        if self.showing == *showing {
            return;
        }
        let times = self.visible();
        let other_axis = self.showing.axis != showing.axis;
        if other_axis {
            self.folds = Folds::default();
        }
        let turned = (self.showing.vertical != showing.vertical).then_some(self.window.scale);
        self.showing = showing.clone();
        // A run that has just begun is shown as it will be.
        let begun = session.trace().len() > 4 * session.names().len() as u32;
        self.opened &= !other_axis || begun;
        self.layout(self.screen.x, self.screen.y, session);
        self.index.read(session, &self.showing, &self.tracks);
        if let Some(before) = turned.filter(|_| self.opened) {
            self.window.fit(before.from, before.from + before.span());
        }
        if other_axis && begun && self.topic.is_none() {
            let place = |time| self.place_of_moment(session.trace().first_after(time), time).0 as f64;
            let (from, to) = (place(times.0), place(times.1));
            let least = match self.showing.axis {
                Axis::Physical => session.scenario().pace.0 as f64 / 10.0,
                Axis::Logical => 8.0 * TICK.0 as f64,
            };
            self.window.show(from, to.max(from + least));
        }
    }
    /// What the axis measures. Steps are columns, as Lamport times are.
    fn axis(&self) -> Axis {
        if self.topic.is_some() { Axis::Logical } else { self.showing.axis }
    }
    /// The types of the messages that were sent.
    pub fn kinds(&self) -> &[Kind] {
        self.index.kinds()
    }
    /// The services that have only started.
    pub fn unused_services<'a>(&'a self, glance: &'a Glance) -> impl Iterator<Item = NodeId> + 'a {
        let services = glance.now.nodes().iter().filter(|now| now.face.as_ref().is_some_and(|it| it.role == "service"));
        services.map(|now| now.id).filter(|node| self.index.line(*node).is_some_and(|line| line.dot(1).is_none()))
    }
    /// Lays the lanes out, for a run or a size that is new.
    pub fn layout(&mut self, width: f64, height: f64, session: &dyn Session) {
        self.screen = point(width, height);
        let may_have_steps = self.is_large && self.showing.axis == Axis::Physical && self.printed.is_none();
        let topic = Topic::of(session).filter(|_| may_have_steps);
        if self.topic != topic {
            (self.topic, self.index, self.fit, self.opened) = (topic, Index::new(topic), Fit::default(), false);
            (self.readings, self.requests) = (Readings::default(), Requests::default());
        }
        self.tracks = Tracks::of(session.names().len(), &self.showing);
        if self.is_large {
            self.tracks.move_up(|node| is_client(session, node));
        }
        let count = self.tracks.len();
        let has_room = height - AXIS - caption::HEIGHT >= LANE_WITH_CAPTION * count as f64;
        // An illustration's caption is the text beside it.
        let is_high = topic.is_some() || (has_room && !self.is_illustration);
        self.size = self.turned(point(width, if self.is_large && is_high { height - caption::HEIGHT } else { height }));
        let sizes = |usual: RangeInclusive<f64>| if self.is_large { *usual.start()..=LARGE_LANE } else { usual };
        let (lane, columns) = (sizes(LANE), sizes(COLUMNS));
        if self.showing.vertical {
            self.gutter = HEADINGS;
            self.lanes = self.lanes.between(SIDE, self.size.y, count, columns);
        } else {
            let names = session.names().iter().chain(&self.names).map(String::as_str);
            let names = names.chain(self.showing.groups.iter().map(|group| group.name.as_str()));
            let longest =
                names.map(|name| name.chars().map(|letter| letter.len_utf8().min(2)).sum::<usize>()).max().unwrap_or(2);
            self.gutter = (38.0 + 8.5 * longest as f64).clamp(52.0, (width * 0.25).max(52.0));
            // The requests of a problem have their labels above the lane, also above the first.
            let top = if self.is_of_problem { AXIS + phrase::HEIGHT / 2.0 } else { AXIS };
            self.lanes = self.lanes.between(top, self.size.y, count, lane);
        }
        let (left, width) = (self.gutter, (self.size.x - self.gutter).max(1.0));
        if self.opened {
            self.window.resize(left, width);
        } else {
            self.open(session, left, width);
            self.opened = width > 1.0;
        }
        self.window.nearest = self.axis().nearest();
    }

    /// A place on the screen as if nothing were turned, and back.
    fn turned(&self, at: Point) -> Point {
        if self.showing.vertical { point(at.y, at.x) } else { at }
    }

    /// Brings everything to the present moment. True while something still moves by itself.
    pub fn frame(&mut self, glance: &Glance) -> bool {
        let session = glance.session;
        let (direction, purpose) = (glance.now.direction(), (self.is_of_problem, self.is_illustration));
        let is_asked_for = direction.asks_for_diagram() || (self.topic.is_some() && glance.now.is_told);
        self.is_of_problem = direction.is_of_problem();
        self.is_illustration = self.is_large && is_asked_for && !self.is_of_problem;
        self.is_at_note = self.told(glance).is_some();
        let has_new_purpose = purpose != (self.is_of_problem, self.is_illustration);
        if self.tracks.nodes() != session.names().len() || !self.opened || has_new_purpose {
            self.layout(self.screen.x, self.screen.y, session);
        }
        self.index.read(session, &self.showing, &self.tracks);
        self.history.frame(glance);
        let cursor = glance.now.cursor();
        (self.done, self.playing) = (cursor.events, glance.pace > 0.0);
        self.cursor = self.place_of_moment(cursor.events, cursor.time);
        let scale = self.window.scale;
        self.keep_fit(glance);
        let place = self.folded(self.cursor);
        let gliding = match self.topic {
            Some(_) => self.window.glide_on(glance.wall_ms, glance.calm),
            None => !self.fit.is_whole() && self.window.frame(place, self.playing, glance.wall_ms, glance.calm),
        };
        let now = self.drawn_until(glance);
        let mut rows = std::mem::take(&mut self.rows);
        match &self.printed {
            Some(events) => rows.gather_events(&self.field(session.trace(), now), events),
            None => rows.gather(&self.field(session.trace(), now)),
        }
        self.rows = rows;
        if self.is_large && self.topic.is_none() {
            let mut requests = std::mem::take(&mut self.requests);
            requests.gather(glance, &self.field(session.trace(), now), self.scale().x(self.cursor));
            self.requests = requests;
        }
        if self.is_large {
            self.snapshots.find(glance);
        }
        let trace = session.trace();
        let marked = if self.topic.is_some() && !self.playing { glance.marked } else { &[] };
        let compared = compared_events(session, glance.pinned, glance.selection, marked);
        self.way.find(trace, compared);
        let known = self.pair.take().filter(|pair| Some(pair.events) == compared);
        self.pair = compared.filter(|_| self.is_large).map(|events| known.unwrap_or_else(|| Pair::of(session, events)));
        let has_read = self.label(glance);
        // A violation selects its event. A figure that is not about clocks is not veiled for that.
        let is_wanted = !self.is_large || self.entries().is_some() || matches!(glance.hover, Some(Thing::Event(_)));
        let lit = Cone::wanted(glance, self.playing).filter(|_| is_wanted && self.pair.is_none());
        self.cone = lit.map(|event| Cone::of(event, trace, self.cone.take()));
        self.crossing.find(glance);
        self.lay_out_subject(glance, has_read);
        gliding || has_read || (self.topic.is_some() && self.window.scale != scale)
    }

    /// The time up to which the run is drawn. On the screen, that includes the recorded future.
    fn drawn_until(&self, glance: &Glance) -> Time {
        let cursor = glance.now.cursor().time;
        if self.printed.is_some() || self.is_timed_illustration() {
            cursor
        } else {
            glance.session.recorded_until().max(cursor)
        }
    }

    /// All arrows in view, with those of the subject.
    fn arrows(&self) -> impl Iterator<Item = &Flight> {
        self.rows.flights.iter().chain(&self.told_flights)
    }

    /// Where everything of a trace is in the picture.
    fn field<'a>(&'a self, trace: &'a Trace, now: Time) -> Field<'a> {
        let (index, tracks, axis, scale) = (&self.index, &self.tracks, self.axis(), self.scale());
        let shows_setup = !self.is_of_problem;
        Field {
            trace,
            index,
            tracks,
            axis,
            has_steps: self.topic.is_some(),
            shows_setup,
            scale,
            lanes: &self.lanes,
            now,
        }
    }

    /// Where on the axis a moment of the run is, with so many events over: on a logical one, where the furthest of all nodes
    /// has come to.
    fn place_of_moment(&self, events: u32, time: Time) -> Time {
        match self.showing.axis {
            _ if self.topic.is_some() => self.index.step_after(events),
            Axis::Physical => time,
            Axis::Logical => {
                let latest = self.index.lines().iter().filter_map(|line| line.place_of_latest(events));
                latest.max().unwrap_or(Time::ZERO)
            }
        }
    }
    /// The time at a place of the axis: on a logical one, of the latest event in the column there or before.
    fn time_on_axis(&self, place: Time) -> Time {
        match self.axis() {
            Axis::Physical => place,
            Axis::Logical => {
                let place = Time(place.0 + TICK.0 / 2);
                self.index.lines().iter().filter_map(|line| line.time_at(place)).max().unwrap_or(Time::ZERO)
            }
        }
    }
    /// On a logical axis: the border behind what some nodes had done when so many events were over.
    fn step_of(&self, nodes: &[NodeId], events: u32) -> f64 {
        let lines = nodes.iter().filter_map(|node| self.index.line(*node));
        let place = lines.filter_map(|line| line.place_of_latest(events)).max().unwrap_or(Time::ZERO);
        self.scale().x(Time(place.0 + TICK.0 / 2))
    }

    /// Drags the picture by so many pixels; along the axis, it no longer follows the cursor.
    pub fn pan(&mut self, dx: f64, dy: f64) {
        let by = self.turned(point(dx, dy));
        self.pan_along(by.x);
        self.lanes.scroll(-by.y);
    }
    /// Drags it so many pixels along the axis, however it is turned.
    pub fn pan_along(&mut self, by: f64) {
        if by != 0.0 {
            self.fit.release();
        }
        self.window.pan(by);
    }
    /// How far along the axis a place on the screen is.
    pub fn along(&self, x: f64, y: f64) -> f64 {
        self.turned(point(x, y)).x
    }
    /// Shows `factor` times as much detail (2: half as much time), with what is at `x` along the axis staying there; while
    /// the run plays and is followed, with the cursor staying where it is.
    pub fn zoom(&mut self, factor: f64, x: f64) {
        let x = if self.window.follows && self.playing { self.scale().x(self.cursor) } else { x };
        let longest = self.index.furthest().max(self.cursor).0.max(1_000_000_000) as f64;
        self.fit.release();
        self.window.zoom(factor, x, self.folds.place(longest));
    }
    /// Shows these times, wherever the cursor goes.
    pub fn hold_times(&mut self, times: &Range<Time>) {
        self.unfold(|_| false);
        self.show_times(times.start.0 as f64, times.end.0 as f64);
        self.window.follows = false;
        self.holds_times = true;
    }
    /// Keeps the cursor in view.
    pub fn follow(&mut self) {
        self.window.follow();
    }
    /// Brings an event into view.
    pub fn center_on(&mut self, event: EventId, session: &dyn Session) {
        let Some(row) = session.trace().event(event) else { return };
        match self.topic {
            // A selected event is at the cursor.
            Some(_) => self.follow(),
            None => self.reveal(self.showing.axis.place(row)),
        }
        if let Some(lane) = row.somewhere().and_then(|node| self.tracks.lane(node)) {
            self.lanes.reveal(lane);
        }
    }
    /// Brings a time to the left edge, with as much in view as there is.
    pub fn begin_at(&mut self, time: Time, session: &dyn Session) {
        let place = self.place_of_moment(session.trace().first_after(time), time);
        self.pan_along(self.window.scale.left - self.scale().x(place));
    }
    /// The first and the last time in view.
    pub fn visible(&self) -> (Time, Time) {
        let (first, last) = self.scale().visible();
        (self.time_on_axis(first), self.time_on_axis(last))
    }
    /// The time at a place along the axis.
    pub fn time_at(&self, x: f64) -> Time {
        self.time_on_axis(self.scale().time(x.max(self.gutter)))
    }
    /// Where a time is along the axis.
    pub(crate) fn x_of(&self, time: Time) -> f64 {
        let logical = || self.index.lines().iter().filter_map(|line| line.place_at(time)).max();
        self.scale().x(match self.axis() {
            Axis::Physical => time,
            Axis::Logical => logical().unwrap_or(Time::ZERO),
        })
    }
}

#[cfg(test)]
mod tests;

/// The tone of a lane. Neighbours differ clearly, and red is not among them.
pub fn lane_tone(lane: usize) -> usize {
    const TONES: [usize; 6] = [2, 3, 4, 5, 6, 1];
    TONES[lane % TONES.len()]
}
