//! Paints a phrase.

use super::{BAR, DOT, HEIGHT, Look, Phrase, Piece, SIGN};
use crate::geometry::{Point, Rect, point};
use crate::palette::{Ink, Palette};
use crate::surface::{Align, Surface};
use crate::{marks, signs};

impl Phrase {
    /// Paints it with the middle of its left end at `at`. `mark` is how strongly new pieces are marked, from 0 to 1. The
    /// entries of a vector that grew are always marked.
    pub fn paint(&self, surface: &Surface, palette: &Palette, at: Point, mark: f64) {
        for piece in &self.pieces {
            let left = point((at.x + piece.left).round(), at.y.round());
            if piece.is_new && mark > 0.0 && piece.look != Look::Entry {
                surface.rounded(left.x - 2.5, left.y - HEIGHT / 2.0 - 2.0, piece.width + 5.0, HEIGHT + 4.0, 6.0);
                surface.fill(&palette.surface.mix(&palette.changed(), mark));
            }
            piece.paint(surface, palette, left);
        }
    }
}

impl Piece {
    fn paint(&self, surface: &Surface, palette: &Palette, at: Point) {
        let font = self.look.font().css(&palette.fonts);
        let write = |inset: f64, ink: &Ink| surface.text(&self.text, at.x + inset, at.y, &font, ink, Align::Start);
        let top = at.y - HEIGHT / 2.0;
        match self.look {
            Look::Value(tone, _) | Look::Struck(tone) => {
                let is_settled = self.look == Look::Value(tone, true);
                let rect = Rect::from_corner(point(at.x, top), point(self.width, HEIGHT));
                marks::value(surface, palette, rect, tone, is_settled);
                write(self.look.margin() / 2.0, if is_settled { &palette.on_fill } else { &palette.text });
                if self.look == Look::Struck(tone) {
                    let (start, end) = (at.plus(point(-3.0, 6.0)), at.plus(point(self.width + 3.0, -6.0)));
                    surface.strike_out(start, end, &palette.text, 1.25);
                }
            }
            Look::Entry => {
                surface.rounded(at.x, top, self.width, HEIGHT, 3.0);
                surface.fill(&if self.is_new { palette.text.clone() } else { palette.shaded() });
                write(self.look.margin() / 2.0, if self.is_new { &palette.surface } else { &palette.text });
            }
            Look::Strong | Look::Name => write(0.0, &palette.text),
            Look::Warning => write(0.0, &palette.danger),
            Look::Note => write(0.0, &palette.muted),
            Look::No => {
                surface.begin_path();
                signs::exclamation_mark(surface, point(at.x + 7.0, at.y), 5.0);
                surface.fill(&palette.danger);
                write(SIGN, &palette.danger);
            }
            Look::Yes | Look::Refusal => {
                let ink = if self.look == Look::Yes { palette.ok() } else { &palette.text };
                let middle = point(at.x + 5.0, at.y);
                surface.begin_path();
                if self.look == Look::Yes {
                    signs::tick(surface, middle, 4.5)
                } else {
                    signs::cross(surface, middle, 3.5)
                }
                surface.stroke(ink, 2.0);
                write(SIGN, ink);
            }
            Look::Dots(full, of) => {
                for nth in 0..of {
                    surface.disc(at.x + 4.0 + DOT * nth as f64, at.y, 3.25);
                    surface.fill(if nth < full { &palette.text } else { &palette.surface });
                    surface.stroke(if nth < full { &palette.text } else { &palette.line_strong }, 1.25);
                }
                write(self.look.margin(), &palette.text);
            }
            Look::Bar(share) => {
                surface.rounded(at.x, at.y - 4.0, BAR, 8.0, 3.0);
                surface.fill(&palette.shaded());
                surface.rounded(at.x, at.y - 4.0, BAR * share, 8.0, 3.0);
                surface.fill(&palette.muted);
            }
        }
    }
}
