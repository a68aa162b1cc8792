//! Paints what only the large diagram has: the bars of requests, and the cut of a snapshot.

use super::Painter;
use crate::geometry::{Point, point};
use crate::palette::Ink;
use crate::phrase::Look;
use crate::spacetime::requests::Bar;

/// The height of a request's bar, in pixels.
const BAR: f64 = 18.0;
/// The width of a snapshot's cut.
const CUT: f64 = 11.0;
/// The opacity of a tinted region.
const TINT: f64 = 0.12;

impl Painter<'_> {
    /// A bar for each request, in the colour of its value, and dashed until it is answered.
    pub(super) fn requests(&self) {
        for Bar { from, to, is_answered, is_blamed, phrases, .. } in &self.view.requests.bars {
            let mut pieces = phrases.iter().flat_map(|it| &it.pieces).rev();
            let tone = pieces.find_map(|it| if let Look::Value(tone, _) = it.look { Some(tone) } else { None });
            let ink = if *is_blamed { &self.palette.danger } else { &self.palette.tones[tone.unwrap_or(0)] };
            let (height, left) = (BAR.min(self.view.lanes.height * 0.7), from.x.max(self.left() - BAR));
            let width = to.x.min(self.right() + BAR) - left;
            self.surface.rounded(left - height / 2.0, from.y - height / 2.0, width + height, height, height / 2.0);
            self.surface.fill(&self.palette.surface.mix(ink, 0.16));
            self.surface.dashes(if *is_answered { &[] } else { &[4.0, 3.0] });
            self.surface.stroke(ink, if *is_blamed { 2.5 } else { 1.25 });
            self.surface.dashes(&[]);
        }
    }

    /// The cut through the events at which nodes recorded their states. It has a gap at a node that has not yet.
    pub(super) fn snapshot(&self) {
        let (view, ink) = (self.view, &self.palette.differs);
        let place = |lane| self.field.place(view.snapshots.event_of(view.tracks.alone(lane)?)?);
        let places: Vec<Option<Point>> = view.lanes.visible().map(place).collect();
        for part in places.split(Option::is_none) {
            let border: Vec<Point> = part.iter().flatten().copied().collect();
            // Straight and broad: a marker runs inside the cut, and only what is in transit crosses it.
            self.region(&border, self.left(), ink, CUT, 0.0);
        }
        // Whatever a node does until it records is before the snapshot.
        let Some(latest) = &view.snapshots.latest else { return };
        let is_waiting = |lane: &usize| view.tracks.alone(*lane).is_some_and(|node| !latest.nodes.contains(&node));
        let width = (self.field.scale.x(view.cursor).min(self.right()) - self.left()).max(0.0);
        self.surface.opacity(TINT);
        for lane in view.lanes.visible().filter(is_waiting) {
            let top = view.lanes.y(lane) - view.lanes.height / 2.0;
            self.surface.rounded(self.left(), top, width, view.lanes.height, 0.0);
            self.surface.fill(ink);
        }
        self.surface.opacity(1.0);
    }

    /// Draws a border of this width through a point on each of some lanes, and tints all between it and `edge`. `bend` is the share
    /// of the way to the next lane for which the border heads straight across.
    pub(super) fn region(&self, border: &[Point], edge: f64, ink: &Ink, width: f64, bend: f64) {
        let (Some(first), Some(last)) = (border.first(), border.last()) else { return };
        let reach = self.view.lanes.height / 2.0;
        self.surface.begin_path();
        self.surface.move_to(first.x, first.y - reach);
        self.surface.line_to(first.x, first.y);
        for (from, to) in border.iter().zip(&border[1..]) {
            let across = bend * (to.y - from.y);
            self.surface.cubic_to(point(from.x, from.y + across), point(to.x, to.y - across), *to);
        }
        self.surface.line_to(last.x, last.y + reach);
        self.surface.opacity(0.4);
        self.surface.stroke(ink, width);
        self.surface.line_to(edge, last.y + reach);
        self.surface.line_to(edge, first.y - reach);
        self.surface.opacity(TINT);
        self.surface.fill(ink);
        self.surface.opacity(1.0);
    }
}
