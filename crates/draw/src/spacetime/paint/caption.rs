//! Paints the caption of the large diagram.

use super::Painter;
use crate::geometry::{Point, point};
use crate::phrase::HEIGHT;
use crate::spacetime::caption;

/// The distance from one line to the next, in pixels.
const LINE: f64 = HEIGHT + 3.0;
/// The caption has room for so many lines.
const LINES: usize = 3;
/// The room beside a caption.
const GAP: f64 = 14.0;
/// The sum of a snapshot is the point of its figure, so it is up to so many times as large as other text.
const SUM: f64 = 1.5;

impl Painter<'_> {
    /// The caption, on the screen.
    pub(super) fn caption(&self) {
        let screen = self.view.screen;
        if let Some(pair) = &self.view.pair {
            return self.pair(pair);
        }
        if let Some(merge) = &self.view.merge {
            return self.merge(merge);
        }
        let mut lines = self.view.caption(self.glance, screen.x - 2.0 * GAP);
        // The end of a long sum has its result.
        lines.drain(..lines.len().saturating_sub(LINES));
        let times = match &lines[..] {
            [sum] if self.view.snapshots.latest.is_some() => ((screen.x - 2.0 * GAP) / sum.width).clamp(1.0, SUM),
            _ => 1.0,
        };
        let middle = point(screen.x / 2.0, screen.y - caption::HEIGHT / 2.0).times(1.0 / times);
        self.surface.look_closer(times, Point::default());
        for (nth, line) in lines.iter().enumerate() {
            let at = middle.plus(point(-line.width / 2.0, LINE * (nth as f64 - (lines.len() - 1) as f64 / 2.0)));
            self.ground(at, line.width, LINE);
            line.paint(self.surface, self.palette, at, 0.0);
        }
        self.surface.look_closer(1.0, Point::default());
    }

    /// In a low diagram the caption lies on the lanes.
    fn ground(&self, left: Point, width: f64, height: f64) {
        self.surface.rounded(left.x - 6.0, left.y - height / 2.0, width + 12.0, height, 6.0);
        self.surface.fill(&self.palette.surface);
    }
}
