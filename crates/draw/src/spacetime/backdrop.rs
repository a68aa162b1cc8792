//! Tells the layer of a note's subject where the events and the messages are.

use super::SpaceTimeView;
use super::flight::{End, Flight};
use crate::geometry::{Point, Rect, point};
use crate::message_lane::Lane;
use crate::phrase::Phrase;
use crate::scale::Scale;
use crate::subject::{Backdrop, SubjectLayer, Way};
use crate::{Glance, Language, LessonStep, Palette, Surface};
use netsplit_protocols::picture::Progress;
use netsplit_sim::trace::{Fate, MessageRow};
use netsplit_sim::{EventId, NodeId};
use netsplit_teaching::lesson::Subject;
use netsplit_teaching::lesson::subject::Message;

/// The size of an event with its rim, in pixels.
const EVENT: Point = point(14.0, 14.0);

/// All that moves the subject's arrows.
#[derive(PartialEq)]
pub(super) struct Basis {
    step: Option<LessonStep>,
    scale: Scale,
    screen: Point,
    first_lane: f64,
    is_vertical: bool,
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
            is_vertical: self.showing.vertical,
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
        let to = point(field.scale.x(ends), self.lanes.y(self.tracks.lane(message.row.name.to)?));
        Some(Flight { to, ..flight })
    }

    /// The nearest place between the edges of the axis.
    fn within(&self, at: Point) -> Point {
        point(at.x.min(self.size.x - EVENT.x).max(self.gutter), at.y)
    }
}

impl Backdrop for SpaceTimeView {
    fn size(&self) -> Point {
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
    fn words(&self, message: &Message, glance: &Glance) -> Option<Phrase> {
        let flight = self.whole_flight(message, glance).filter(|it| self.topic.is_some() && it.end != End::Cross)?;
        self.step_message(&flight, glance).into_iter().next()
    }
}
