//! Explains the conflicting entries, the timers and the dashed entries, in the room that is left below the rows.

use super::entries::conflicting;
use super::{GAP, HEAD, LINE, Table};
use crate::geometry::{Rect, point};
use crate::metrics::Font;
use crate::scene::shape::{Colour, Pen, Shape};
use crate::surface::Align;
use netsplit_sim::card::{Words, words};
use std::f64::consts::{FRAC_PI_2, PI};

/// The distance between the places that are tried, in pixels.
const STEP: f64 = 24.0;

impl Table<'_> {
    pub(super) fn legend(&mut self) {
        if !self.is_ring || !self.setting.picked.is_empty() {
            return;
        }
        let text = words("conflicts with a committed entry", "与已提交的条目冲突");
        if self.rows.iter().any(|row| row.first_conflicting().is_some_and(|index| index < self.window.end))
            && let Some(rect) = self.explain(text, [self.entries, self.role])
        {
            self.add(conflicting(rect));
        }
        if self.view.direction.shows_timers()
            && self.rows.iter().any(|row| row.timer.is_some())
            && let Some(Rect { middle, .. }) =
                self.explain(words("election timer", "选举定时器"), [self.nodes, self.role])
        {
            self.add(Shape::Arc {
                middle,
                radius: 5.0,
                from: -FRAC_PI_2,
                to: PI,
                pen: Pen::solid(Colour::Accent, 2.5),
            });
        }
        let mut dashed =
            self.rows.iter().flat_map(|row| &row.entries).filter(|it| !it.is_committed && it.no_effect.is_none());
        let text = words("the node does not know yet", "该节点还不知道");
        let right = self.body.at(1.0, 0.0).x - self.explanation_width(text) - GAP;
        if dashed.any(|it| self.window.contains(&it.index) && Some(it.index) <= self.view.logs.committed)
            && let Some(rect) = self.explain(text, [right, self.role])
        {
            self.add(Shape::Box { rect, corner: 3.0, fill: None, pen: Some(Pen::dashed(Colour::Text, 1.25)) });
        }
    }

    fn explanation_width(&self, text: Words) -> f64 {
        LINE + GAP + Font::Small.width(self.setting.lang.of(text))
    }

    /// Writes a text from the first free place on, or else further left. Returns the box for its sample.
    fn explain(&mut self, text: Words, places: [f64; 2]) -> Option<Rect> {
        let (end, size) = (self.body.at(1.0, 1.0), point(self.explanation_width(text), LINE));
        let further_left = (1..=((self.role - self.nodes) / STEP) as u32).map(|nth| self.role - STEP * f64::from(nth));
        let mut rects = places
            .into_iter()
            .chain(further_left)
            .map(|x| Rect { middle: point(x + size.x / 2.0, end.y + HEAD / 2.0 + 1.0), size });
        // The sample before another text is no label, so it needs room, too.
        let padded = size.plus(point(2.0 * (LINE + 2.0 * GAP), 0.0));
        let is_free = |it: &Rect| it.at(1.0, 0.0).x <= end.x && self.scene.is_free(Rect { size: padded, ..*it });
        let rect = rects.find(is_free)?;
        self.add(Shape::text(
            self.setting.lang.of(text).to_owned(),
            rect.at(1.0, 0.5),
            Align::End,
            Font::Small,
            Colour::Muted,
        ));
        Some(Rect::from_corner(rect.corner(), point(LINE, LINE)))
    }
}
