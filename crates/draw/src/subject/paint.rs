//! Paints the layer: its arrows, and over them its labels.

use super::placing::{HEAD, NUMBER, PADDING};
use super::{Arrow, Form, Label, SubjectLayer};
use crate::geometry::point;
use crate::message_lane::Lane;
use crate::palette::Ink;
use crate::surface::{Align, Meaning};
use crate::{Glance, Palette, Surface, Thing, gaps, marks, signs};
use netsplit_protocols::picture::Progress;
use netsplit_run::Selection;

/// The width of an arrow's line, in pixels.
const WIDTH: f64 = 2.25;

impl SubjectLayer {
    pub fn paint(&self, surface: &Surface, palette: &Palette, glance: &Glance) {
        for frame in &self.frames {
            surface.round_rect(*frame, 5.0);
            surface.stroke(&palette.accent, 1.5);
        }
        for label in &self.labels {
            let Some(start) = label.tie else { continue };
            let end = label.rect.edge_toward(start);
            surface.begin_path();
            gaps::add_curve(surface, [start, start.toward(end, 0.5), end], &self.in_front);
            surface.stroke(label.ink(palette), 1.25);
        }
        for arrow in &self.arrows {
            let (id, name) = (arrow.message.id, arrow.message.row.name);
            let is_chosen =
                glance.selection == Some(Selection::Message(name)) || glance.hover == Some(Thing::Message(id, name));
            self.arrow(arrow, if is_chosen { 1.5 * WIDTH } else { WIDTH }, surface, palette);
        }
        for label in &self.labels {
            surface.standing_for(&label.meanings, || label.paint(surface, palette));
        }
    }

    /// Its line is dashed where the message has not been yet.
    fn arrow(
        &self,
        Arrow { message, stands_for, lane, is_lie }: &Arrow,
        width: f64,
        surface: &Surface,
        palette: &Palette,
    ) {
        let is_lost = message.progress == Progress::Lost;
        let ink = if is_lost || *is_lie { &palette.danger } else { &palette.accent };
        let lane = *lane;
        // The line ends within the head, which would otherwise lose its tip.
        let line = if is_lost { lane } else { lane.until(1.0 - 0.7 * HEAD / lane.length().max(HEAD)) };
        let flown = if let Progress::InFlight(part) = message.progress { 0.7 * part as f64 / 1_000.0 } else { 1.0 };
        let stroke = |part: Lane, dashes: &[f64]| {
            surface.begin_path();
            gaps::add_curve(surface, [part.start, part.control, part.end], &self.in_front);
            surface.dashes(dashes);
            surface.stroke(ink, width);
            surface.dashes(&[]);
        };
        surface.standing_for(&Vec::from_iter(stands_for.iter().copied().map(Meaning::Line)), || {
            stroke(line.until(flown), &[]);
            if flown < 1.0 {
                stroke(line.reversed().until(1.0 - flown), &[6.0, 4.0]);
            }
        });
        surface.standing_for(&Vec::from_iter(stands_for.iter().copied().map(Meaning::Tip)), || {
            if is_lost {
                return marks::lost(surface, palette, [lane.end], 6.0);
            }
            surface.begin_path();
            signs::arrow_head(surface, lane.end, lane.along(1.0), HEAD);
            surface.fill(ink);
        });
    }
}

impl Label {
    fn ink<'a>(&self, palette: &'a Palette) -> &'a Ink {
        match self.form {
            Form::Message | Form::Tag => &palette.accent,
            Form::BadMessage | Form::Fault => &palette.danger,
        }
    }

    /// A message's label has round ends, as it has in any run. A tag has corners.
    fn paint(&self, surface: &Surface, palette: &Palette) {
        let (ink, mut left) = (self.ink(palette), self.rect.at(0.0, 0.5));
        let is_tag = matches!(self.form, Form::Tag | Form::Fault);
        let mut number_at = self.rect.middle;
        if !self.phrase.pieces.is_empty() {
            surface.round_rect(self.rect, if is_tag { 5.0 } else { self.rect.size.y });
            surface.fill(&palette.raised);
            surface.stroke(ink, 1.5);
            number_at = left.plus(point(4.0 + NUMBER / 2.0, 0.0));
        }
        if let Some(number) = self.number {
            surface.disc(number_at.x, number_at.y, NUMBER / 2.0);
            surface.fill(ink);
            let font = &palette.fonts.small_strong;
            surface.text(&number.to_string(), number_at.x, number_at.y, font, &palette.surface, Align::Middle);
            left.x += NUMBER;
        }
        self.phrase.paint(surface, palette, left.plus(point(PADDING, 0.0)), 0.0);
    }
}
