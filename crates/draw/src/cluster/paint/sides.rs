//! Paints a partition: grey grounds, and a red break between them.

use super::Painter;
use crate::geometry::Rect;
use crate::marks;

/// The width of the gap between two grounds, in pixels.
const GAP: f64 = 12.0;

impl Painter<'_> {
    pub(super) fn sides(&self) {
        let (surface, sides) = (self.surface, &self.view.sides);
        let Some(whole) = sides.division.cells.iter().map(|(_, cell)| *cell).reduce(Rect::union) else { return };
        surface.opacity(sides.strength);
        surface.round_rect(whole, 10.0);
        surface.fill(&self.palette.well);
        surface.begin_path();
        for [start, end] in &sides.borders {
            let gap = Rect::between(*start, *end).grown(GAP.min(2.0 * self.view.radius()) / 2.0);
            surface.add_rect(gap.corner().x, gap.corner().y, gap.size.x, gap.size.y);
        }
        surface.fill(&self.palette.surface);
        surface.opacity(1.0);
    }

    pub(super) fn breaks(&self) {
        self.surface.opacity(self.view.sides.strength);
        for [start, end] in &self.view.sides.borders {
            marks::partition(self.surface, self.palette, *start, *end, &self.view.words);
        }
        self.surface.opacity(1.0);
    }

    pub(super) fn side_captions(&self) {
        self.surface.opacity(self.view.sides.strength);
        self.view.sides.captions.iter().for_each(|caption| self.caption(caption));
        self.surface.opacity(1.0);
    }
}
