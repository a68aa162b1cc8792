//! Paints messages, events and faults.

use super::Painter;
use crate::geometry::Point;
use crate::palette::Ink;
use crate::spacetime::flight::{End, Flight};
use crate::spacetime::rows::{Dot, HEADS, Sort};
use crate::surface::Align;
use crate::{marks, signs};
use netsplit_run::drawing::is_textbook;
use netsplit_run::faults;
use netsplit_run::faults::FaultIcon;
use netsplit_sim::Shape;
use netsplit_sim::trace::What;

/// How large the dot of a run of local events is: it holds their number.
const COLLAPSED: f64 = 8.0;
/// How far the two lines of a duplicate are from each other, in pixels.
const DOUBLE: f64 = 3.0;
/// Dots beyond this number are smaller, and have no rim.
const ROOMY: usize = 1_200;
/// With at most so many events in view, the large diagram has bold dots and arrows.
const FEW: usize = 90;

impl Painter<'_> {
    pub(super) fn is_figure(&self) -> bool {
        self.view.is_large && self.view.rows.density.is_empty() && self.view.rows.dots.len() <= FEW
    }
    /// The radius of an event, in pixels.
    pub(super) fn dot_size(&self) -> f64 {
        match self.view.rows.dots.len() {
            _ if self.field.has_steps && self.is_figure() => self.half_step().min(5.0),
            count if self.is_figure() => (self.right() / 8.0 / count as f64).clamp(3.0, 4.5),
            count if count > ROOMY => 1.75,
            _ => 2.75,
        }
    }

    pub(super) fn flights(&self) {
        if self.field.has_steps && self.is_figure() {
            return self.step_arrows();
        }
        let flights = &self.view.rows.flights;
        // Some of very many are a hint of who talks to whom, and not each a message to be read.
        let hint = !self.view.rows.density.is_empty();
        let headed = flights.len() <= HEADS && !hint;
        // The more there are, the fainter each.
        let strength = (150.0 / flights.len().max(1) as f64).sqrt().clamp(0.12, if hint { 0.3 } else { 0.8 });
        let width = if self.is_figure() && !self.view.is_busy() { 1.5 } else { 1.0 };
        // Beside the subject of a note, the other messages stand back.
        let stands_back = !self.view.told_flights.is_empty();
        let strength = if stands_back { strength.min(0.5) } else { strength };
        let is_minor = |flight: &&Flight| self.view.is_minor(flight, self.field.trace);
        self.surface.opacity(strength.min(0.22));
        self.flight_lines(flights.iter().filter(is_minor), &self.palette.muted, 1.0);
        for shape in [Shape::Reply, Shape::Request, Shape::Client] {
            let is_bold = width > 1.0 && (shape != Shape::Reply || self.view.is_illustration);
            let ink = if is_bold { &self.palette.text } else { &self.palette.muted };
            let these = || flights.iter().filter(move |it| it.shape == shape && it.end != End::Cross && !is_minor(it));
            self.surface.opacity(strength);
            // Answers are dashed where there is room to see it. In an illustration, dashes mean that a message is still on its way.
            let is_dashed = shape == Shape::Reply && headed && !self.view.is_illustration;
            self.surface.dashes(if is_dashed { &[4.0, 2.5] } else { &[] });
            self.flight_lines(these(), ink, if is_bold { width } else { 1.0 });
            self.surface.dashes(&[]);
            if headed {
                self.surface.opacity(strength.max(0.7));
                self.heads(these(), ink);
            }
        }
        self.surface.opacity(strength.max(0.5));
        self.flight_lines(flights.iter().filter(|flight| flight.end == End::Cross), &self.palette.danger, width);
        self.surface.opacity(1.0);
        self.crosses(headed);
    }

    pub(super) fn flight_lines<'f>(&self, flights: impl Iterator<Item = &'f Flight>, ink: &Ink, width: f64) {
        self.surface.begin_path();
        for flight in flights {
            let Flight { from, to, name, .. } = *flight;
            let detour = self.view.detour(flight);
            let line = |aside: Point| match detour {
                Some(control) => {
                    self.surface.move_to(from.x + aside.x, from.y + aside.y);
                    self.surface.curve_to(control.x + aside.x, control.y + aside.y, to.x + aside.x, to.y + aside.y);
                }
                None => self.surface.add_line(from.x + aside.x, from.y + aside.y, to.x + aside.x, to.y + aside.y),
            };
            line(Point::default());
            if name.copy > 0 {
                // A duplicate is a double line.
                line(to.minus(from).unit().right().times(DOUBLE));
            }
        }
        self.surface.stroke(ink, width);
    }

    pub(super) fn heads<'f>(&self, flights: impl Iterator<Item = &'f Flight>, ink: &Ink) {
        self.surface.begin_path();
        let mut open: Vec<Point> = Vec::new();
        let (short, size) =
            if self.is_figure() && !self.view.is_busy() { (self.dot_size() + 1.0, 9.0) } else { (3.5, 6.5) };
        for flight in flights {
            let along = flight.to.minus(self.view.detour(flight).unwrap_or(flight.from)).unit();
            match flight.end {
                End::Open if self.field.has_steps || self.view.is_illustration => {
                    signs::arrow_head(self.surface, flight.to.plus(along.times(3.0)), along, size)
                }
                End::Open => open.push(flight.to),
                _ if flight.to.distance(flight.from) < 12.0 => {}
                _ => signs::arrow_head(self.surface, flight.to.minus(along.times(short)), along, size),
            }
        }
        self.surface.fill(ink);
        self.surface.begin_path();
        open.iter().for_each(|at| self.surface.add_disc(at.x, at.y, 2.75));
        self.surface.fill(&self.palette.surface);
        self.surface.stroke(ink, 1.25);
    }

    fn crosses(&self, headed: bool) {
        let size = match headed {
            true if self.view.is_illustration => 5.0,
            true => 3.5,
            false => 2.0,
        };
        let lost = self.view.rows.flights.iter().filter(|flight| flight.end == End::Cross);
        marks::lost(self.surface, self.palette, lost.map(|flight| flight.to), size);
    }

    /// In a textbook starting is no event, so a lane begins with its numbers alone.
    pub(super) fn is_counted(&self, dot: &Dot) -> bool {
        let is_start = self.field.trace.event(dot.id).is_some_and(|row| row.what == What::Boot);
        !(is_start && is_textbook(self.glance.session.scenario()))
    }

    pub(super) fn dots(&self) {
        let dots: Vec<&Dot> = self.view.rows.dots.iter().filter(|dot| self.is_counted(dot)).collect();
        let size = self.dot_size();
        let ink = if self.is_figure() { &self.palette.text } else { &self.palette.plain };
        // In the large diagram, a request has a bar to tell it from other events.
        let sort = |dot: &Dot| match dot.sort {
            Sort::Client if self.view.is_large => Sort::Usual,
            Sort::Timer if self.field.has_steps || self.view.is_illustration => Sort::Usual,
            other => other,
        };
        if dots.len() <= ROOMY {
            // A rim keeps dots apart from each other and from the lane's bar.
            self.surface.begin_path();
            dots.iter().for_each(|dot| self.surface.add_disc(dot.at.x, dot.at.y, size + 1.25));
            self.surface.fill(&self.palette.surface);
        }
        self.surface.begin_path();
        for dot in dots.iter().filter(|dot| sort(dot) == Sort::Usual) {
            self.surface.add_disc(dot.at.x, dot.at.y, size);
        }
        self.surface.fill(ink);
        self.surface.begin_path();
        for dot in dots.iter().filter(|dot| sort(dot) == Sort::Timer) {
            self.surface.add_disc(dot.at.x, dot.at.y, size + 0.5);
        }
        self.surface.fill(&self.palette.surface);
        self.surface.stroke(ink, 1.5);
        self.surface.begin_path();
        for dot in dots.iter().filter(|dot| sort(dot) == Sort::Client) {
            signs::diamond(self.surface, dot.at, 5.0);
        }
        self.surface.fill(&self.palette.text);
        for dot in dots {
            if let Sort::Fault(index) = dot.sort {
                self.fault(dot, index);
            } else if let Some(row) =
                self.field.trace.event(dot.id).filter(|_| self.field.has_steps && self.is_figure())
            {
                self.surface.disc(dot.at.x, dot.at.y, size + 0.5);
                self.surface.fill(self.node_ink(row.node.index()));
            }
        }
        self.collapsed();
    }

    /// Runs of local events, each with how many they are.
    fn collapsed(&self) {
        let several = || self.view.rows.dots.iter().filter(|dot| dot.count > 1);
        self.surface.begin_path();
        several().for_each(|dot| self.surface.add_disc(dot.at.x, dot.at.y, COLLAPSED));
        self.surface.fill(&self.palette.surface);
        self.surface.stroke(&self.palette.plain, 1.25);
        let font = &self.palette.fonts.small;
        if several().count() > HEADS {
            return;
        }
        self.surface.upright(|| {
            for dot in several() {
                let (at, told) =
                    (self.ruler().screen(dot.at), if dot.count < 100 { dot.count.to_string() } else { "…".to_owned() });
                self.surface.text(&told, at.x, at.y, font, &self.palette.muted, Align::Middle);
            }
        });
    }

    /// The sign of what somebody did to a node.
    pub(super) fn fault(&self, dot: &Dot, index: u32) {
        let icon = self.glance.session.trace().faults().get(index as usize).map(|it| faults::of_kind(it.kind).icon);
        let (at, palette, ink) = (dot.at, self.palette, &self.palette.warn);
        if matches!(icon, Some(FaultIcon::Crash | FaultIcon::LoseDisk)) {
            return marks::down(self.surface, palette, at, 7.0);
        }
        self.surface.disc(at.x, at.y, 6.5);
        self.surface.fill(&palette.surface);
        self.surface.stroke(ink, 1.5);
        self.surface.begin_path();
        match icon {
            Some(FaultIcon::Restart | FaultIcon::Play | FaultIcon::Check) => signs::onward(self.surface, at, 3.2),
            Some(FaultIcon::Pause) => signs::bars(self.surface, at, 4.5),
            Some(FaultIcon::Mask) => signs::mask(self.surface, at, 5.0),
            _ => signs::bolt(self.surface, at, 4.0),
        }
        self.surface.fill(ink);
    }
}
