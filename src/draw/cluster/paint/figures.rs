//! Paints a node as its symbol: a person beside a bubble, or a drum or a disc above its value.

use super::Painter;
use super::cards::CORNER;
use crate::draw::cluster::layout::ROW;
use crate::draw::cluster::typeset::{BoxText, LEADING, PADDING, SYMBOL, TIP};
use crate::draw::geometry::{Point, Rect, point};
use crate::draw::phrase::Look;
use crate::draw::surface::Align;
use crate::draw::{Standing, signs};
use netsplit_scenario::NodeNow;
use netsplit_sim::{Condition, Manner};
use netsplit_study::picture::internal::Symbol;

impl Painter<'_> {
    pub(super) fn person(&self, now: &NodeNow, text: &BoxText, rect: Rect) {
        let (surface, palette) = (self.surface, self.palette);
        let at = rect.corner().plus(point(text.symbol_width / 2.0, 17.0));
        surface.context().begin_path();
        signs::person(surface, at, 16.0);
        surface.fill(match now.condition {
            _ if now.manner != Manner::Honest => &palette.danger,
            Condition::Up => &palette.muted,
            _ => &palette.line,
        });
        surface.text(&text.name, at.x, at.y + 25.0, &palette.fonts.name, &palette.text, Align::Middle);
        if text.lines.is_empty() {
            return;
        }
        let height = ROW * text.lines.len() as f64 + 2.0 * LEADING;
        let bubble =
            Rect::from_corner(rect.corner().plus(point(text.indent, 0.0)), point(rect.size.x - text.indent, height));
        let has_failed = text.lines.iter().flat_map(|line| &line.phrase.pieces).any(|piece| piece.look == Look::No);
        let (ink, width) = if has_failed { (&palette.danger, 1.5) } else { (&palette.line_strong, 1.0) };
        surface.round_rect(bubble.grown(-0.5), CORNER);
        surface.fill(&palette.raised);
        surface.stroke(ink, width);
        let base = bubble.corner().plus(point(1.5, 15.0));
        surface.context().begin_path();
        surface.context().move_to(base.x, base.y - 6.0);
        surface.context().line_to(base.x - TIP, base.y);
        surface.context().line_to(base.x, base.y + 6.0);
        surface.fill(&palette.raised);
        surface.stroke(ink, width);
        for (nth, line) in text.lines.iter().enumerate() {
            self.line(now.id, line, bubble.corner().plus(point(PADDING, LEADING + ROW * (nth as f64 + 0.5))));
        }
    }

    pub(super) fn figure(&self, now: &NodeNow, text: &BoxText, rect: Rect) {
        let (surface, palette, standing) = (self.surface, self.palette, Standing::of(now));
        let top = rect.at(0.5, 0.0);
        let body = Rect { middle: top.plus(point(0.0, SYMBOL / 2.0)), size: point(text.symbol_width, SYMBOL) };
        let is_store = self.symbol(now.id) == Symbol::Store;
        if is_store {
            surface.context().begin_path();
            signs::drum(surface, body);
        } else {
            surface.round_rect(body, SYMBOL / 2.0);
        }
        let (ground, ink, edge) = match standing {
            Standing::Leading => (&palette.text, &palette.raised, &palette.line_strong),
            Standing::Down => (&palette.well, &palette.muted, &palette.line_strong),
            Standing::Plain | Standing::Striving | Standing::Outside => (&palette.raised, &palette.text, &palette.text),
        };
        surface.fill(ground);
        surface.dashes(if now.condition == Condition::Up { &[] } else { &[5.0, 4.0] });
        surface.stroke(if now.manner == Manner::Honest { edge } else { &palette.danger }, 1.5);
        surface.dashes(&[]);
        let name = body.middle.plus(point(0.0, if is_store { 6.0 } else { 0.0 }));
        surface.text(&text.name, name.x, name.y, &palette.fonts.name, ink, Align::Middle);
        self.figure_signs(now, text, body.at(1.0, 0.0).plus(point(10.0, 8.0)));
        if !self.view.cards.nodes[now.id.index()].is_large {
            self.timer(now, Rect { size: body.size.plus(point(0.0, 6.0)), ..body }, false);
        }
        for (nth, line) in text.lines.iter().enumerate() {
            let left = -line.phrase.width * line.scale / 2.0;
            self.line(now.id, line, top.plus(point(left, SYMBOL + LEADING + ROW * (nth as f64 + 0.5))));
        }
    }

    /// The sign of its role and a liar's mask, one below the other.
    fn figure_signs(&self, now: &NodeNow, text: &BoxText, at: Point) {
        if text.has_sign {
            self.role_sign(
                now,
                at,
                if now.condition == Condition::Up { &self.palette.text } else { &self.palette.danger },
            );
        }
        if now.manner != Manner::Honest {
            self.mask(at.plus(point(0.0, 16.0)), 7.5, &self.palette.danger, &self.palette.surface);
        }
    }
}
