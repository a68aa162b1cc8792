//! Paints nodes as cards or as single lines. Both begin with the node's symbol.

use super::Painter;
use crate::cluster::cards::{Form, ShownRow};
use crate::cluster::layout::{Detail, HEAD, ROW};
use crate::cluster::typeset::{AFTER_NAME, BoxText, GAP, Line, PADDING, SIGN};
use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::surface::{Align, Meaning};
use crate::{Standing, signs};
use netsplit_analysis::picture::Symbol;
use netsplit_run::NodeNow;
use netsplit_sim::card::Row;
use netsplit_sim::{Condition, Manner, NodeId};

/// The radius of a card's corners.
pub const CORNER: f64 = 7.0;
/// The radius of the clock at the end of a timer's bar.
const CLOCK: f64 = 5.0;

impl Painter<'_> {
    pub(super) fn cards(&self) {
        for (now, text) in self.glance.now.nodes().iter().zip(&self.view.texts) {
            let Some(rect) = self.view.rect(now.id) else { continue };
            // Whole pixels keep the hairlines sharp.
            let rect = Rect::from_corner(point(rect.corner().x.round(), rect.corner().y.round()), rect.size);
            match self.view.form(now.id) {
                Some(Form::Person) => self.person(now, text, rect),
                Some(Form::Figure) => self.figure(now, text, rect),
                Some(Form::Card) => self.card(now, text, rect, point(rect.size.x, HEAD)),
                None => self.card(now, text, rect, point(text.indent - GAP / 2.0, rect.size.y)),
            }
        }
    }

    fn card(&self, now: &NodeNow, text: &BoxText, rect: Rect, head: Point) {
        let head = Rect::from_corner(rect.corner(), head);
        self.frame(now, rect, head);
        self.head(now, text, head);
        self.rows(now, text, rect);
        self.timer(now, head, self.view.detail != Detail::Lines);
    }

    /// The ground and the edge. A node that is down or paused has a dashed edge.
    fn frame(&self, now: &NodeNow, rect: Rect, head: Rect) {
        let (standing, palette) = (Standing::of(now), self.palette);
        self.surface.round_rect(rect, CORNER);
        let body = if standing == Standing::Down { &palette.well } else { &palette.raised };
        self.surface.fill(&body.mix(&palette.accent, if self.glance.marked.contains(&now.id) { 0.07 } else { 0.0 }));
        if rect.size.y > head.size.y {
            self.surface.begin_path();
            let (left, right) = (head.at(0.0, 1.0), head.at(1.0, 1.0));
            self.surface.add_line(left.x, left.y - 0.5, right.x, right.y - 0.5);
            self.surface.stroke(&palette.line, 1.0);
        }
        self.surface.round_rect(rect.grown(-0.5), CORNER);
        self.surface.dashes(if now.condition == Condition::Up { &[] } else { &[5.0, 4.0] });
        let (ink, width) = match standing {
            _ if now.manner != Manner::Honest => (&palette.danger, 2.0),
            Standing::Leading | Standing::Striving => (&palette.text, 1.5),
            Standing::Plain | Standing::Outside | Standing::Down => (&palette.line_strong, 1.0),
        };
        self.surface.stroke(ink, width);
        self.surface.dashes(&[]);
    }

    /// The node's symbol, the sign of its role, the role and the headline.
    fn head(&self, now: &NodeNow, text: &BoxText, head: Rect) {
        let (palette, font) = (self.palette, &self.palette.fonts.small);
        let width = Font::Name.width(&text.name) + if self.symbol(now.id) == Symbol::Person { SIGN } else { 0.0 };
        let middle = head.at(0.0, 0.5).plus(point(PADDING + 1.0 + width / 2.0, -0.5));
        self.server(now, text, Rect { middle, size: point(width + 14.0, HEAD - 4.0) });
        let mut at = head.at(0.0, 0.5).plus(point(PADDING + width + AFTER_NAME, 0.0));
        if text.has_sign {
            self.role_sign(now, at.plus(point(6.0, 0.0)));
            at.x += SIGN;
        }
        let ink = if Standing::of(now) == Standing::Down { &palette.danger } else { &palette.muted };
        self.surface.text(&text.role, at.x, at.y, font, ink, Align::Start);
        self.surface.text(&text.headline, head.at(1.0, 0.0).x - PADDING, at.y, font, &palette.muted, Align::End);
    }

    /// The crown of a leader, or the chevrons of a candidate.
    pub(super) fn role_sign(&self, now: &NodeNow, at: Point) {
        self.surface.begin_path();
        if Standing::of(now) == Standing::Leading {
            signs::crown(self.surface, at, 6.0);
            self.surface.fill(&self.palette.text);
        } else {
            signs::chevrons(self.surface, at, 5.5);
            self.surface.stroke(&self.palette.text, 1.75);
        }
    }

    fn rows(&self, now: &NodeNow, text: &BoxText, rect: Rect) {
        let first = if self.view.detail == Detail::Lines { rect.size.y / 2.0 } else { HEAD + 3.0 + ROW / 2.0 };
        for (nth, line) in text.lines.iter().enumerate() {
            let at = rect.corner().plus(point(0.0, first + ROW * nth as f64));
            let is_conflict = self.row_of(now.id, line).is_some_and(ShownRow::has_conflict);
            let ink = if is_conflict { &self.palette.danger } else { &self.palette.muted };
            self.surface.standing_for(&self.meanings(now.id, line), || {
                self.surface.text(&line.label, at.x + PADDING, at.y, &self.palette.fonts.small, ink, Align::Start);
            });
            self.line(now.id, line, at.plus(point(text.indent, 0.0)));
        }
    }

    fn row_of(&self, node: NodeId, line: &Line) -> Option<&ShownRow> {
        self.view.cards.nodes.get(node.index())?.rows.get(line.row?)
    }

    /// The phrase of a line, with the middle of its left end at `at`.
    pub(super) fn line(&self, node: NodeId, line: &Line, at: Point) {
        let mark = self.row_of(node, line).map_or(0.0, |shown| shown.mark(self.glance));
        let paint = || line.phrase.paint(self.surface, self.palette, Point::default(), mark);
        self.surface.standing_for(&self.meanings(node, line), || match line.scale {
            1.0 => line.phrase.paint(self.surface, self.palette, at, mark),
            scale => self.surface.scaled(at, scale, paint),
        });
    }

    /// The row of a note's subject that a line shows, if it shows one.
    fn meanings(&self, node: NodeId, line: &Line) -> Vec<Meaning> {
        let (Some(subject), Some(shown)) = (self.glance.now.subject(), self.row_of(node, line)) else {
            return Vec::new();
        };
        let is_shown = |(owner, row): &(NodeId, Row)| *owner == node && row.label == shown.row.label;
        Vec::from_iter(subject.rows.iter().position(is_shown).map(Meaning::Row))
    }

    /// A thin bar under the head that runs down with the node's timer. It may end in a small clock.
    pub(super) fn timer(&self, now: &NodeNow, head: Rect, has_clock: bool) {
        let name = now.face.as_ref().and_then(|face| face.ring);
        let Some(timer) = now.timers.iter().find(|timer| Some(timer.name) == name) else { return };
        let (whole, left) = (timer.due.since(timer.armed).0.max(1), timer.due.since(self.glance.now.cursor().time));
        let (palette, start) = (self.palette, head.at(0.0, 1.0).plus(point(1.0, -2.0)));
        let bar = Rect::from_corner(start, point((head.size.x - 2.0) * (left.0 as f64 / whole as f64).min(1.0), 2.5));
        if !has_clock {
            // A short bar says little without its whole length.
            self.surface.round_rect(Rect::from_corner(start, point(head.size.x - 2.0, 4.0)), 2.0);
            self.surface.fill(&palette.line);
            self.surface.round_rect(Rect::from_corner(start, point(bar.size.x, 4.0)), 2.0);
            return self.surface.fill(&palette.muted);
        }
        self.surface.round_rect(bar, 1.0);
        self.surface.fill(&palette.line_strong);
        let at = point(bar.at(1.0, 0.0).x.max(start.x + CLOCK).min(head.at(1.0, 0.0).x - CLOCK - 1.0), start.y + 1.0);
        self.surface.disc(at.x, at.y, CLOCK);
        self.surface.fill(&palette.raised);
        self.surface.add_line(at.x, at.y + 0.5, at.x, at.y - 3.0);
        self.surface.add_line(at.x, at.y, at.x + 2.5, at.y + 1.0);
        self.surface.stroke(&palette.muted, 1.1);
    }
}
