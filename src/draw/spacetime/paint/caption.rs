//! Paints the caption of the large diagram, and the rings of the two events that it compares.

use super::Painter;
use crate::draw::geometry::{Point, point};
use crate::draw::metrics::Font;
use crate::draw::phrase::{HEIGHT, Look, Phrase};
use crate::draw::spacetime::caption::{self, Pair};
use crate::draw::surface::Align;

/// The distance from one line to the next, in pixels.
const LINE: f64 = HEIGHT + 3.0;
/// The caption has room for so many lines.
const LINES: usize = 3;
/// The radius of the ring of a compared event.
const RING: f64 = 9.5;
/// The room between the parts of a caption.
const GAP: f64 = 14.0;
const LETTERS: [&str; 2] = ["A", "B"];

impl Painter<'_> {
    /// The caption, on the screen.
    pub(super) fn caption(&self) {
        let screen = self.view.screen;
        let middle = point(screen.x / 2.0, screen.y - caption::HEIGHT / 2.0);
        if let Some(pair) = &self.view.pair {
            return self.pair(pair, middle);
        }
        let mut lines = self.view.caption(self.glance, screen.x - 2.0 * GAP);
        // The end of a long sum has its result.
        lines.drain(..lines.len().saturating_sub(LINES));
        for (nth, line) in lines.iter().enumerate() {
            let at = middle.plus(point(-line.width / 2.0, LINE * (nth as f64 - (lines.len() - 1) as f64 / 2.0)));
            self.ground(at, line.width, LINE);
            line.paint(self.surface, self.palette, at, 0.0);
        }
    }

    /// In a low diagram the caption lies on the lanes.
    fn ground(&self, left: Point, width: f64, height: f64) {
        self.surface.rounded(left.x - 6.0, left.y - height / 2.0, width + 12.0, height, 6.0);
        self.surface.fill(&self.palette.surface);
    }

    /// The two clocks above each other, with the greater entries marked, and the verdict beside them.
    fn pair(&self, pair: &Pair, middle: Point) {
        let (surface, fonts, lang) = (self.surface, &self.palette.fonts, self.glance.lang);
        let entry = |row: usize, at: usize| {
            let count = |row: usize| pair.clocks[row].get(at).copied().unwrap_or(0);
            Phrase::of(count(row).to_string(), Look::Entry, count(row) > count(1 - row))
        };
        let count = pair.clocks[0].len();
        let column = (0..count).flat_map(|at| [entry(0, at).width, entry(1, at).width]).fold(24.0, f64::max) + 2.0;
        let (verdict, reason) = pair.verdict();
        let (verdict, reason) = (lang.of(verdict), reason.map_or("", |it| lang.of(it)));
        let table = 2.0 * RING + 6.0 + column * count as f64;
        let width = table + GAP + Font::Name.width(verdict).max(Font::Small.width(reason));
        let left = (middle.x - width / 2.0).max(4.0);
        self.ground(point(left, middle.y), width, caption::HEIGHT);
        let (x, y) = (|at: usize| left + 2.0 * RING + 6.0 + column * (at as f64 + 0.5), [-1.0, LINE - 1.0]);
        for (at, name) in self.glance.names().iter().enumerate().take(count).filter(|_| count > 1) {
            let name = surface.shortened(name, &fonts.small, column);
            surface.text(&name, x(at), middle.y - LINE + 3.0, &fonts.small, &self.palette.muted, Align::Middle);
        }
        for (row, y) in y.map(|y| middle.y + y).into_iter().enumerate() {
            self.ring(point(left + RING, y), LETTERS[row]);
            for (at, entry) in (0..count).map(|at| (at, entry(row, at))) {
                entry.paint(surface, self.palette, point(x(at) - entry.width / 2.0, y), 0.0);
            }
        }
        surface.text(verdict, left + table + GAP, middle.y + y[0], &fonts.name, &self.palette.text, Align::Start);
        surface.text(reason, left + table + GAP, middle.y + y[1], &fonts.small, &self.palette.muted, Align::Start);
    }

    /// The rings of the compared events, on the screen.
    pub(super) fn rings(&self) {
        for (event, letter) in self.view.pair.iter().flat_map(|pair| pair.events.into_iter().zip(LETTERS)) {
            if let Some(at) = self.field.place(event).filter(|at| self.in_view(at.x)) {
                self.ring(self.view.turned(at), letter);
            }
        }
    }

    fn ring(&self, at: Point, letter: &str) {
        self.surface.disc(at.x, at.y, RING);
        self.surface.fill(&self.palette.surface);
        self.surface.stroke(&self.palette.accent, 2.5);
        self.surface.text(letter, at.x, at.y, &self.palette.fonts.small_strong, &self.palette.accent, Align::Middle);
    }
}
