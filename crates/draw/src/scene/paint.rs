//! Paints a scene's shapes and nodes.

use super::{Colour, Pen, Scene, Seat, Shape};
use crate::geometry::{Rect, point};
use crate::metrics::Font;
use crate::palette::{Ink, Palette};
use crate::surface::{Align, Meaning, Surface};
use crate::{gaps, marks, signs};
use netsplit_analysis::picture::Symbol;
use netsplit_run::NodeNow;
use netsplit_sim::{Condition, Manner};

/// In a lower seat a name stands beside its person, and one lower than the second has no name, in pixels.
const LOWEST: (f64, f64) = (34.0, 14.0);
/// The tone of a warning.
const AMBER: usize = 1;

impl Colour {
    fn fill(self, palette: &Palette) -> Ink {
        match self {
            Colour::Tone(tone) => palette.fill(tone).clone(),
            Colour::Warning => palette.fill(AMBER).clone(),
            _ => self.ink(palette),
        }
    }

    fn ink(self, palette: &Palette) -> Ink {
        match self {
            Colour::Text => palette.text.clone(),
            Colour::Muted => palette.muted.clone(),
            Colour::Surface | Colour::Raised => palette.surface.clone(),
            Colour::Well => palette.well.clone(),
            Colour::Line => palette.line.clone(),
            Colour::StrongLine => palette.line_strong.clone(),
            Colour::Accent => palette.accent.clone(),
            Colour::Ok => palette.ok().clone(),
            Colour::Tone(tone) => palette.tones[tone % palette.tones.len()].clone(),
            Colour::PaleTone(tone) => palette.pale(tone),
            Colour::OnTone => palette.on_fill.clone(),
            Colour::Danger => palette.danger.clone(),
            Colour::Warning => palette.tones[AMBER].clone(),
            Colour::PaleWarning => palette.changed().mix(&palette.surface, 0.45),
        }
    }
}

impl Pen {
    fn stroke(self, surface: &Surface, palette: &Palette) {
        surface.dashes(if self.is_dashed { &[4.0, 3.0] } else { &[] });
        surface.stroke(&self.colour.ink(palette), self.width);
        surface.dashes(&[]);
    }
}

impl Scene {
    /// Paints its labels, or all else. Messages are painted between the two. Lines pass behind `words`.
    pub fn paint_shapes(&self, surface: &Surface, palette: &Palette, labels: bool, words: &[Rect]) {
        for shape in self.shapes.iter().filter(|shape| shape.is_label() == labels) {
            match shape {
                Shape::Box { rect, corner, fill, pen } => {
                    surface.round_rect(*rect, *corner);
                    fill.iter().for_each(|fill| surface.fill(&fill.fill(palette)));
                    pen.iter().for_each(|pen| pen.stroke(surface, palette));
                }
                Shape::Curve { start, control, end, pen, is_arrow } => {
                    let (curve, head) = ([*start, *control, *end], 6.0 + 2.0 * pen.width);
                    let [start, control, end] = if *is_arrow { gaps::before_words(curve, head, words) } else { curve };
                    let along = end.minus(control).unit();
                    let stop = if *is_arrow { end.minus(along.times(0.8 * head)) } else { end };
                    surface.begin_path();
                    gaps::add_curve(surface, [start, control, stop], words);
                    pen.stroke(surface, palette);
                    if *is_arrow {
                        surface.begin_path();
                        signs::arrow_head(surface, end, along, head);
                        surface.fill(&pen.colour.ink(palette));
                    }
                }
                Shape::Strike { start, end, colour } => surface.strike_out(*start, *end, &colour.ink(palette), 1.0),
                Shape::Path { points, fill, pen } => {
                    surface.begin_path();
                    points.iter().for_each(|at| surface.line_to(at.x, at.y));
                    fill.iter().for_each(|fill| surface.fill(&fill.fill(palette)));
                    pen.iter().for_each(|pen| pen.stroke(surface, palette));
                }
                Shape::Arc { middle, radius, from, to, pen } => {
                    surface.begin_path();
                    surface.add_arc(middle.x, middle.y, *radius, *from, *to);
                    pen.stroke(surface, palette);
                }
                Shape::Text { text, at, font, colour } => {
                    let ink = colour.ink(palette);
                    let ink =
                        if matches!(colour, Colour::Tone(_) | Colour::Warning) { palette.legible(&ink) } else { &ink };
                    surface.text(text, at.x, at.y, &font.css(&palette.fonts), ink, Align::Start);
                }
                Shape::Phrase { phrase, at } => phrase.paint(surface, palette, *at, 0.0),
                Shape::Value { rect, tone, is_settled } => marks::value(surface, palette, *rect, *tone, *is_settled),
                Shape::Lost { at } => marks::lost(surface, palette, [*at], 5.0),
                Shape::Person { at } => {
                    surface.begin_path();
                    signs::person(surface, *at, 7.0);
                    surface.fill(&palette.muted);
                }
                Shape::Crown { at, colour } => {
                    surface.begin_path();
                    signs::crown(surface, *at, 6.0);
                    surface.fill(&colour.ink(palette));
                }
            }
        }
    }
}

impl Seat {
    /// Paints its node: a client as a person, and a server as a disc, which only a long name stretches.
    pub fn paint(&self, surface: &Surface, palette: &Palette, now: &NodeNow, name: &str, symbol: Symbol) {
        let (name, fill) = self.disc.as_ref().map_or((name, None), |(label, fill)| (label.as_str(), *fill));
        let name = Font::Name.shortened(if self.rect.size.y >= LOWEST.1 { name } else { "" }, self.rect.size.x - 2.0);
        let (width, height) = (Font::Name.width(&name), self.rect.size.y);
        let (fill, edge) = match now.condition {
            Condition::Down => (Colour::Well, Colour::StrongLine),
            _ => (fill.unwrap_or(Colour::Surface), fill.unwrap_or(Colour::Text)),
        };
        let mut ink = if now.condition == Condition::Down { Colour::Muted } else { Colour::Text };
        let mut at = self.rect.middle;
        // The corners of the letters stay clear of the round edge.
        let fits_in_disc = (width / 2.0).hypot(7.0) <= height / 2.0 - 1.5;
        let stretched = if fits_in_disc { height } else { (width + 13.0).max(height) };
        let mut body = Rect { middle: at, size: point(stretched.min(self.rect.size.x), height) };
        body.size.y = height.min(body.size.x);
        if symbol == Symbol::Person {
            surface.begin_path();
            if height >= LOWEST.0 {
                signs::person(surface, at.minus(point(0.0, 7.5)), height / 2.0 - 7.5);
                at.y += height / 2.0 - 6.0;
            } else {
                signs::person(surface, at.minus(point(width / 2.0 + 1.0, 0.0)), (height / 2.0).min(7.0));
                at.x += 7.0;
            }
            surface.fill(&if edge == Colour::Text { Colour::Muted } else { edge }.ink(palette));
        } else {
            surface.round_rect(body, height);
            surface.fill(&fill.fill(palette));
            Pen { colour: edge, width: 1.25, is_dashed: now.condition != Condition::Up }.stroke(surface, palette);
            if now.condition != Condition::Down {
                ink = fill.text();
            }
        }
        surface.standing_for(&[Meaning::Node(now.id)], || {
            surface.text(&name, at.x, at.y, &palette.fonts.name, &ink.ink(palette), Align::Middle);
        });
        paint_fault(surface, palette, now, body);
    }
}

/// A sign at the left corner, away from the labels, for a crash, a pause or a liar.
fn paint_fault(surface: &Surface, palette: &Palette, now: &NodeNow, body: Rect) {
    // On a small disc, it would reach the name.
    let inset = if body.size.y < 28.0 { 0.0 } else { 0.1 };
    let (at, radius) = (body.at(inset, inset), (body.size.y * 0.2).clamp(5.0, 8.0));
    let sign = match now.condition {
        Condition::Down if now.latest.is_some() => return marks::down(surface, palette, at, radius),
        Condition::Paused => signs::bars,
        _ if now.manner != Manner::Honest => signs::mask,
        _ => return,
    };
    surface.disc(at.x, at.y, radius);
    surface.fill(&palette.danger);
    surface.begin_path();
    sign(surface, at, 0.72 * radius);
    surface.fill(&palette.surface);
}
