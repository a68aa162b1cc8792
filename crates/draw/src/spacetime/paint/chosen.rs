//! Paints the selection, the hovered item, the shading over the future, and marks that cross all lanes.

use super::Painter;
use crate::axis::Axis;
use crate::geometry::{Point, point};
use crate::metrics::Font;
use crate::palette::Ink;
use crate::spacetime::cone::Side;
use crate::spacetime::flight::{End, Flight};
use crate::spacetime::illustration::fault_word;
use crate::{Thing, signs};
use netsplit_run::Selection;
use netsplit_sim::trace::What;
use netsplit_sim::{EventId, MsgId};

/// How strongly what is not lit is veiled.
const UNLIT: f64 = 0.62;

impl Painter<'_> {
    /// The selected event with the messages it received and sent, the selected and the hovered message.
    pub(super) fn chosen(&self) {
        let trace = self.glance.session.trace();
        let hovered = match self.glance.hover {
            Some(Thing::Message(id, _)) => vec![id],
            Some(Thing::Event(event)) => self.messages_of(event),
            _ => Vec::new(),
        };
        let selected: Vec<MsgId> = match self.glance.selection {
            Some(Selection::Event(event)) => self.messages_of(event),
            Some(Selection::Message(name)) => {
                self.view.rows.flights.iter().filter(|flight| flight.name == name).map(|flight| flight.id).collect()
            }
            _ => Vec::new(),
        };
        for (ids, ink, width) in [(hovered, &self.palette.text, 1.5), (selected, &self.palette.accent, 2.0)] {
            let these: Vec<Flight> = ids.iter().filter_map(|id| self.field.flight(*id, trace.message(*id)?)).collect();
            self.flight_lines(these.iter(), ink, width);
            self.heads(these.iter().filter(|flight| flight.end != End::Cross), ink);
        }
        for (event, ink) in self.chosen_events() {
            if let Some(at) = self.field.place(event) {
                self.surface.disc(at.x, at.y, self.dot_size() + 3.25);
                self.surface.stroke(ink, 2.0);
            }
        }
    }

    /// The causal past and future of an event, lit before what neither could know of the other.
    pub(super) fn cone(&self) {
        let Some(cone) = self.view.cone.as_ref().filter(|_| !self.field.has_steps) else { return };
        self.surface.begin_path();
        self.surface.add_rect(self.left(), self.top(), self.right() - self.left(), self.bottom() - self.top());
        self.surface.opacity(UNLIT);
        self.surface.fill(&self.palette.surface);
        self.surface.opacity(1.0);
        let trace = self.glance.session.trace();
        for (side, ink) in [(Side::Past, &self.palette.past), (Side::Future, &self.palette.future)] {
            let lit = |flight: &&Flight| trace.message(flight.id).and_then(|row| cone.side_of(row)) == Some(side);
            let flights = || self.view.rows.flights.iter().filter(lit);
            self.flight_lines(flights(), ink, 1.5);
            self.heads(flights().filter(|flight| flight.end != End::Cross), ink);
            self.surface.begin_path();
            for dot in self.view.rows.dots.iter().filter(|dot| cone.side(dot.id) == Some(side)) {
                self.surface.add_disc(dot.at.x, dot.at.y, self.dot_size().max(4.0));
            }
            self.surface.fill(ink);
            self.lit_columns(side, ink);
        }
    }

    /// The way that orders two events, and the one that is compared with.
    pub(super) fn way(&self) {
        let place = |event: &EventId| self.field.place(*event);
        let points: Vec<Point> = self.view.way.events.iter().filter_map(place).collect();
        self.surface.begin_path();
        points.windows(2).for_each(|step| self.surface.add_line(step[0].x, step[0].y, step[1].x, step[1].y));
        self.surface.opacity(if self.field.has_steps { 0.3 } else { 1.0 });
        self.surface.stroke(&self.palette.accent, if self.field.has_steps { 9.0 } else { 3.0 });
        self.surface.opacity(1.0);
        if let Some(at) = self.glance.pinned.as_ref().and_then(place).filter(|_| self.view.pair.is_none()) {
            self.surface.begin_path();
            self.surface.add_rect(at.x - 7.0, at.y - 7.0, 14.0, 14.0);
            self.surface.stroke(&self.palette.accent, 2.0);
        }
    }

    /// The cut, with its handles, what it finds in the channels, and what goes back over it.
    pub(super) fn cut(&self) {
        if self.glance.cut.is_none() {
            return;
        }
        let crossing = &self.view.crossing;
        let ink = if crossing.backwards.is_empty() { self.palette.ok() } else { &self.palette.danger };
        let these = |ids: &[MsgId]| {
            let ids = ids.to_vec();
            self.view.rows.flights.iter().filter(move |flight| ids.binary_search(&flight.id).is_ok())
        };
        self.flight_lines(these(&crossing.channels), self.palette.ok(), 2.0);
        self.flight_lines(these(&crossing.backwards), &self.palette.danger, 3.0);
        self.heads(these(&crossing.backwards), &self.palette.danger);
        let lanes = self.view.lanes;
        let nodes = (0..lanes.count).filter_map(|lane| self.view.tracks.alone(lane));
        let places: Vec<Point> = nodes.filter_map(|node| self.view.handle_of(node)).collect();
        self.surface.begin_path();
        for (at, place) in places.iter().enumerate() {
            let half = lanes.height / 2.0;
            self.surface.add_line(place.x, place.y - half, place.x, place.y + half);
            if let Some(next) = places.get(at + 1) {
                self.surface.add_line(place.x, place.y + half, next.x, next.y - half);
            }
        }
        self.surface.dashes(&[6.0, 3.0]);
        self.surface.stroke(ink, 2.0);
        self.surface.dashes(&[]);
        self.surface.begin_path();
        for place in places.iter().filter(|place| place.y > self.top() - 10.0 && place.y < self.bottom() + 10.0) {
            self.surface.add_rect(place.x - 5.0, place.y - 5.0, 10.0, 10.0);
        }
        self.surface.fill(&self.palette.surface);
        self.surface.stroke(ink, 2.0);
    }

    fn chosen_events(&self) -> Vec<(EventId, &Ink)> {
        let hovered = match self.glance.hover {
            Some(Thing::Event(event)) => Some((event, &self.palette.line_strong)),
            _ => None,
        };
        let selected = match self.glance.selection {
            Some(Selection::Event(event)) => Some((event, &self.palette.accent)),
            _ => None,
        };
        hovered.into_iter().chain(selected).collect()
    }

    fn messages_of(&self, event: EventId) -> Vec<MsgId> {
        // Among steps, the look of an arrow has a meaning of its own.
        if self.field.has_steps {
            return Vec::new();
        }
        let trace = self.glance.session.trace();
        let received = match trace.event(event).map(|row| row.what) {
            Some(What::Deliver(id)) => Some(id),
            _ => None,
        };
        received.into_iter().chain(trace.sent_by(event).map(|(id, _)| id)).collect()
    }

    /// What happened to the network as a whole, and what was violated: lines through all lanes where one place is one moment
    /// for all of them.
    pub(super) fn marks(&self) {
        let top = self.top();
        let visible: Vec<f64> = self.view.rows.marks.iter().map(|mark| mark.x).filter(|x| self.in_view(*x)).collect();
        let at_once = self.view.axis() == Axis::Physical;
        self.surface.begin_path();
        for x in visible.iter().filter(|_| at_once || self.field.has_steps) {
            let x = self.surface.crisp(*x);
            self.surface.add_line(x, top, x, self.bottom());
        }
        self.surface.opacity(0.5);
        self.surface.dashes(&[3.0, 3.0]);
        self.surface.stroke(&self.palette.warn, 1.0);
        self.surface.dashes(&[]);
        self.surface.opacity(1.0);
        self.surface.begin_path();
        visible.iter().for_each(|x| signs::flag(self.surface, point(*x, top - 1.0), 5.0));
        self.surface.fill(&self.palette.warn);
        // An illustration says in words what happens to the network, and its note marks what is wrong.
        if self.view.is_illustration {
            self.surface.upright(|| self.mark_words());
        } else {
            self.violations(at_once);
        }
    }

    fn mark_words(&self) {
        let mut free = self.left();
        for mark in &self.view.rows.marks {
            let Some(word) = fault_word(self.field.trace, mark.id) else { continue };
            let word = self.glance.lang.of(word);
            let width = Font::Small.width(word);
            let left = (mark.x + 5.0).min(self.right() - width - 2.0);
            if left >= free {
                let at = self.view.turned(point(left, self.bottom() - 10.0));
                let palette = self.palette;
                self.surface.haloed(word, at.x, at.y, &palette.fonts.small, &palette.text, &palette.surface);
                free = left + width + 5.0;
            }
        }
    }

    fn violations(&self, at_once: bool) {
        let trace = self.glance.session.trace();
        let place = |event: EventId| {
            let x = self.field.scale.x(self.view.index.place_of(trace, event)?);
            let end = self.field.place(event).filter(|_| !at_once).map_or(self.bottom(), |at| at.y);
            self.in_view(x).then_some(point(x, end))
        };
        let violated: Vec<Point> =
            self.glance.session.violations().iter().filter_map(|violation| place(violation.event)).collect();
        let top = self.top();
        self.surface.begin_path();
        violated.iter().for_each(|at| self.surface.add_line(at.x, top, at.x, at.y.max(top)));
        self.surface.stroke(&self.palette.danger, 2.0);
        self.surface.begin_path();
        violated.iter().for_each(|at| signs::diamond(self.surface, point(at.x, top), 6.0));
        self.surface.fill(&self.palette.danger);
    }
}
