//! Paints a node as its symbol: a person beside a bubble, or a disc above its value.

use super::Painter;
use super::cards::CORNER;
use crate::Standing;
use crate::cluster::layout::ROW;
use crate::cluster::typeset::{BoxText, LEADING, PADDING, SYMBOL, TIP};
use crate::geometry::{Rect, point};
use crate::phrase::Look;
use crate::scene::{Colour, Seat};
use netsplit_analysis::picture::Symbol;
use netsplit_protocols::picture::first_value;
use netsplit_run::NodeNow;

impl Painter<'_> {
    pub(super) fn person(&self, now: &NodeNow, text: &BoxText, rect: Rect) {
        let (surface, palette) = (self.surface, self.palette);
        let seat =
            Seat { rect: Rect::from_corner(rect.corner(), point(text.symbol_width, SYMBOL)).grown(1.0), disc: None };
        seat.paint(surface, palette, now, &text.name, Symbol::Person);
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
        surface.begin_path();
        surface.move_to(base.x, base.y - 6.0);
        surface.line_to(base.x - TIP, base.y);
        surface.line_to(base.x, base.y + 6.0);
        surface.fill(&palette.raised);
        surface.stroke(ink, width);
        for (nth, line) in text.lines.iter().enumerate() {
            self.line(now.id, line, bubble.corner().plus(point(PADDING, LEADING + ROW * (nth as f64 + 0.5))));
        }
    }

    pub(super) fn figure(&self, now: &NodeNow, text: &BoxText, rect: Rect) {
        let top = rect.at(0.5, 0.0);
        let body = Rect { middle: top.plus(point(0.0, SYMBOL / 2.0)), size: point(text.symbol_width, SYMBOL) };
        self.server(now, text, body);
        if text.has_sign {
            self.role_sign(now, body.at(1.0, 0.0).plus(point(8.0, 6.0)));
        }
        if !self.view.cards.nodes[now.id.index()].is_large {
            self.timer(now, Rect { size: body.size.plus(point(0.0, 6.0)), ..body }, false);
        }
        for (nth, line) in text.lines.iter().enumerate() {
            let left = -line.phrase.width * line.scale / 2.0;
            self.line(now.id, line, top.plus(point(left, SYMBOL + LEADING + ROW * (nth as f64 + 0.5))));
        }
    }

    /// The disc of a server. A leader's is dark, so that colour is left to the values.
    pub(super) fn server(&self, now: &NodeNow, text: &BoxText, rect: Rect) {
        // Beside arrows about a node, such as next hops, a fill that is about all other nodes would be misread.
        let is_about_one = self.view.arrows.as_ref().is_some_and(|it| first_value(&it.caption).is_none());
        let fill = match Standing::of(now) {
            Standing::Leading => Some(Colour::Text),
            Standing::Striving if is_about_one => None,
            Standing::Striving => Some(Colour::Accent),
            Standing::Plain | Standing::Outside | Standing::Down => None,
        };
        let seat = Seat { rect, disc: Some((text.name.clone(), fill)) };
        seat.paint(self.surface, self.palette, now, &text.name, self.symbol(now.id));
    }
}
