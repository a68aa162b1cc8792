//! Tells the layer of a note's subject where the events and the messages are.

use super::flight::{End, Flight};
use super::labels::message_phrases;
use super::{Showing, SpaceTimeView};
use crate::axis::TICK;
use crate::geometry::{Point, Rect, point};
use crate::message_lane::Lane;
use crate::phrase::{Look, Phrase};
use crate::scale::Scale;
use crate::subject::{Backdrop, SubjectLayer, Way};
use crate::{Glance, Language, LessonStep, Palette, Surface};
use netsplit_protocols::picture::Progress;
use netsplit_sim::trace::{Fate, MessageRow};
use netsplit_sim::{EventId, NodeId};
use netsplit_teaching::lesson::Subject;
use netsplit_teaching::lesson::subject::Message;
use netsplit_text::CollectSet;

/// The size of an event with its rim, in pixels.
const EVENT: Point = point(14.0, 14.0);

/// All that moves the subject's arrows.
#[derive(PartialEq)]
pub(super) struct Basis {
    step: Option<LessonStep>,
    scale: Scale,
    screen: Point,
    first_lane: f64,
    showing: Showing,
    lang: Language,
}

impl SpaceTimeView {
    /// The subject, if this diagram is the figure of its note.
    pub(super) fn told<'a>(&self, glance: &Glance<'a>) -> Option<&'a Subject> {
        glance.now.subject().filter(|_| self.is_large)
    }

    /// Lays the subject out anew if the diagram has moved, or `has_read` other labels.
    pub(super) fn lay_out_subject(&mut self, glance: &Glance, has_read: bool) {
        let basis = self.told(glance).map(|_| Basis {
            step: glance.now.step.clone(),
            scale: self.window.scale,
            screen: self.screen,
            first_lane: self.lanes.y(0),
            showing: self.showing.clone(),
            lang: glance.lang,
        });
        if basis != self.subject_basis || has_read {
            self.subject = if basis.is_some() { SubjectLayer::of(self, glance) } else { SubjectLayer::default() };
            self.subject_basis = basis;
        }
    }

    /// The whole way of a message, also where that lies ahead.
    fn whole_flight(&self, message: &Message, glance: &Glance) -> Option<Flight> {
        let field = self.field(glance.session.trace(), self.drawn_until(glance));
        let is_lost = message.progress == Progress::Lost;
        let fate = if is_lost && message.row.fate == Fate::Doomed { Fate::Lost } else { message.row.fate };
        let flight = field.flight(message.id, &MessageRow { fate, ..message.row })?;
        if is_lost || flight.end == End::Arrow {
            return Some(flight);
        }
        let (_, ends) = self.index.ends(field.trace, &message.row);
        let x = if self.topic.is_some() { self.step_ahead(message, glance) } else { field.scale.x(ends) };
        Some(Flight { to: point(x, self.lanes.y(self.tracks.lane(message.row.name.to)?)), ..flight })
    }

    /// Among steps, the messages in flight end in columns of their own, in the order in which they will arrive.
    fn step_ahead(&self, message: &Message, glance: &Glance) -> f64 {
        let messages = self.told(glance).into_iter().flat_map(|subject| subject.messages());
        let told = messages.filter(|it| matches!(it.progress, Progress::InFlight(_))).map(|it| it.id);
        let others = self.rows.flights.iter().filter(|it| it.end == End::Open).map(|it| it.id);
        let trace = glance.session.trace();
        let in_flight = told.chain(others).filter_map(|id| Some((trace.message(id)?.ends, id))).collect_set();
        let place = in_flight.range(..=(message.row.ends, message.id)).count();
        let now = self.scale().x(self.cursor);
        let room = (self.size.x - EVENT.x - now) / in_flight.len().max(1) as f64;
        now + place as f64 * room.min(TICK.0 as f64 / self.window.scale.per_pixel)
    }

    /// The arrows that the layer will draw, so that other labels can keep off them.
    pub(super) fn whole_flights(&self, glance: &Glance) -> Vec<Flight> {
        let messages = self.told(glance).into_iter().flat_map(|subject| subject.messages());
        let flights = messages.filter_map(|message| self.whole_flight(message, glance));
        flights.map(|it| Flight { from: self.within(it.from), to: self.within(it.to), ..it }).collect()
    }

    /// The nearest place between the edges of the axis.
    fn within(&self, at: Point) -> Point {
        point(at.x.min(self.size.x - EVENT.x).max(self.gutter), at.y)
    }
}

impl Backdrop for SpaceTimeView {
    fn canvas_size(&self) -> Point {
        self.screen
    }
    fn paint(&self, surface: &Surface, palette: &Palette, glance: &Glance) {
        self.paint_picture(surface, palette, glance);
    }
    fn nodes(&self) -> Vec<Rect> {
        let names = Rect::from_corner(Point::default(), self.turned(point(self.gutter - 4.0, self.size.y)));
        let axis = Rect::from_corner(Point::default(), self.turned(point(self.size.x, self.lanes.top - 4.0)));
        vec![names, axis]
    }
    fn way(&self, message: &Message, glance: &Glance) -> Option<Way> {
        let flight = self.whole_flight(message, glance)?;
        let (start, end) = (self.within(flight.from), self.within(flight.to));
        let control = self.detour(&Flight { from: start, to: end, ..flight }).unwrap_or(start.toward(end, 0.5));
        // The head ends before the dot of the arrival.
        let short = if message.progress == Progress::Arrived { EVENT.x / 2.0 - 1.0 } else { 0.0 };
        let end = end.minus(end.minus(control).unit().times(short));
        let [start, control, end] = [start, control, end].map(|at| self.turned(at));
        Some(Way::Timed(Lane { start, control, end }))
    }
    fn place(&self, node: NodeId, event: Option<EventId>, glance: &Glance) -> Option<Rect> {
        let field = self.field(glance.session.trace(), self.drawn_until(glance));
        let now = point(self.scale().x(self.cursor), self.lanes.y(self.tracks.lane(node)?));
        let at = event.and_then(|event| field.place(event)).unwrap_or(now);
        Some(Rect { middle: self.turned(self.within(at)), size: EVENT })
    }
    fn explains_numbers(&self) -> bool {
        self.topic.is_some()
    }
    fn words(&self, message: &Message, glance: &Glance) -> Option<Phrase> {
        if self.topic.is_some() {
            let flight = self.whole_flight(message, glance).filter(|it| it.end != End::Cross)?;
            return self.step_message(&flight, glance).into_iter().next();
        }
        let took = self.duration_label(&message.row, glance).filter(|_| message.progress == Progress::Arrived)?;
        let carried = self.readings.content(message.id)?;
        let mut phrase = message_phrases(message.row.tag.name, Look::Name, carried).into_iter().next()?;
        phrase.append(took);
        Some(phrase)
    }
}
