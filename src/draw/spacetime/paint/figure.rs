//! Paints what only the large diagram has: the bars of requests, and the cut of a snapshot.

use super::Painter;
use crate::draw::geometry::{Point, point};
use crate::draw::phrase::Look;
use crate::draw::spacetime::flight::Flight;
use crate::draw::spacetime::requests::Bar;
use netsplit_text::{Words, words};

/// The height of a request's bar, in pixels.
const BAR: f64 = 18.0;
const CUT: Words = words("snapshot", "快照");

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

    /// The cut through the events at which nodes recorded their states, and the values that cross it.
    pub(super) fn snapshot(&self) {
        let (snapshots, lanes, trace) = (&self.view.snapshots, &self.view.lanes, self.glance.session.trace());
        let nodes = (0..lanes.count).filter_map(|lane| self.view.tracks.alone(lane));
        let places: Vec<Point> = nodes.filter_map(|node| self.field.place(snapshots.event_of(node)?)).collect();
        let (Some(first), Some(last)) = (places.first(), places.last()) else { return };
        let (context, ink, reach) = (self.surface.context(), &self.palette.differs, lanes.height * 0.42);
        context.begin_path();
        context.move_to(first.x, first.y - reach);
        context.line_to(first.x, first.y);
        for pair in places.windows(2) {
            let middle = (pair[0].y + pair[1].y) / 2.0;
            context.bezier_curve_to(pair[0].x, middle, pair[1].x, middle, pair[1].x, pair[1].y);
        }
        context.line_to(last.x, last.y + reach);
        self.surface.stroke(ink, 3.0);
        context.line_to(self.left().min(last.x), last.y + reach);
        context.line_to(self.left().min(first.x), first.y - reach);
        self.surface.opacity(0.08);
        self.surface.fill(ink);
        self.surface.opacity(1.0);
        let in_transit = |flight: &&Flight| {
            let has_value = self.view.readings.content(flight.id).is_some_and(|it| it.has_data());
            has_value && trace.message(flight.id).is_some_and(|row| snapshots.is_crossed_by(row))
        };
        self.flight_lines(self.view.rows.flights.iter().filter(in_transit), &self.palette.text, 3.0);
        let (at, font) = (self.view.turned(point(first.x + 6.0, first.y - reach + 7.0)), &self.palette.fonts.name);
        let name = self.glance.lang.of(CUT);
        self.surface.upright(|| self.surface.haloed(name, at.x, at.y, font, ink, &self.palette.surface));
    }
}
