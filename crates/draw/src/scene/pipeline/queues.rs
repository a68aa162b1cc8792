//! Queues as stacks in front of their nodes. A request that nobody waits for is hollow.

use super::{BESIDE, GAP, HEAD, LINE, Layout};
use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::phrase::HEIGHT;
use crate::scene::shape::{Colour, Pen, Shape};
use crate::surface::Align;
use netsplit_protocols::picture::Queue;
use netsplit_sim::NodeId;
use netsplit_sim::card::words;

/// A queue with a higher limit is drawn with so many places, until it needs more.
const PLACES: usize = 40;
/// The room for a node's note beside it, in pixels.
const NOTE: f64 = 104.0;
/// Narrower requests are drawn as one bar.
const NARROWEST: f64 = 3.0;

impl Layout<'_> {
    /// Seats the last stage at the right of its rows, with each node's queue before it. The legend stands above `room`.
    pub(super) fn queues(&mut self, rows: &[(NodeId, Rect)], room: Rect) {
        let Some(&(_, top)) = rows.first() else { return };
        let seat = self.widest(&rows.iter().map(|(node, _)| *node).collect::<Vec<_>>()).min(top.size.x);
        let note = if self.is_wide { NOTE } else { 0.0 };
        let width = (top.size.x - note - seat - GAP).max(0.0);
        let queues: Vec<&Queue> = rows.iter().filter_map(|(node, _)| self.station(*node)?.queue.as_ref()).collect();
        let places = queues.iter().map(|it| it.limit.min(PLACES).max(it.wanted.len())).fold(1, usize::max);
        let has_heading_above = !self.is_wide && top.size.y >= HEIGHT + 14.0;
        let height = (top.size.y - if has_heading_above { HEIGHT + 1.0 } else { top.size.y * 0.3 }).min(30.0);
        for (node, row) in rows {
            let track = Rect { middle: row.at(0.0, 0.5).plus(point(width / 2.0, 0.0)), size: point(width, height) };
            let seat = self.seat(*node, row.at(1.0, 0.5).minus(point(note + seat / 2.0, 0.0)), *row);
            if has_heading_above {
                self.heading(*node, track.corner().minus(point(0.0, HEIGHT / 2.0)), width);
            } else if self.is_wide && row.size.y >= LINE {
                self.remarks(*node, seat.at(1.0, 0.5).plus(point(BESIDE, 0.0)), note - BESIDE, row.size.y);
            }
            if let Some(queue) = self.station(*node).and_then(|station| station.queue.as_ref()) {
                self.queue(queue, track, places);
                self.scene.inlets.push((*node, Rect { middle: track.at(0.0, 0.5), size: point(8.0, 24.0) }));
            }
        }
        let has_abandoned = queues.iter().any(|queue| queue.abandoned() > 0);
        let above = if has_heading_above { top.middle.y - height / 2.0 - HEIGHT } else { top.middle.y - 24.0 };
        self.legend(room, above.min(room.corner().y.max(top.corner().y)) - HEAD / 2.0, has_abandoned);
    }

    /// A node's heading, or the items of its note one below the other if it has several.
    fn remarks(&mut self, node: NodeId, at: Point, width: f64, height: f64) {
        let note = self.station(node).map_or(&[][..], |station| &station.note);
        if note.len() < 2 || LINE * note.len() as f64 > height {
            return self.heading(node, at, width);
        }
        let lines = note.chunks(1).map(|item| self.setting.phrase(item, width)).collect();
        self.write(lines, at.minus(point(0.0, LINE * (note.len() - 1) as f64 / 2.0)), Align::Start);
    }

    /// The oldest request is next to the node. Those beyond the limit are red, and have no ground.
    fn queue(&mut self, queue: &Queue, track: Rect, places: usize) {
        let inner = track.grown(-(track.size.y / 8.0).min(3.0));
        let pitch = inner.size.x.max(0.0) / places as f64;
        let stretch = |from: usize, count: usize| {
            let corner = inner.at(1.0, 0.0).minus(point(pitch * (from + count) as f64, 0.0));
            Rect::from_corner(corner, point(pitch * count as f64, inner.size.y))
        };
        let ground = stretch(0, queue.limit.min(places)).grown((track.size.y - inner.size.y) / 2.0);
        self.scene.shapes.push(Shape::filled(ground, 5.0_f64.min(track.size.y / 3.0), Colour::Well));
        let mut place = 0;
        while let Some(&is_wanted) = queue.wanted.get(place) {
            let end = if place < queue.limit { queue.limit.min(queue.wanted.len()) } else { queue.wanted.len() };
            let alike = || queue.wanted[place..end].iter().take_while(|it| **it == is_wanted).count();
            let count = if pitch < NARROWEST { alike() } else { 1 };
            let mut rect = stretch(place, count);
            rect.size.x -= (pitch * 0.25).min(4.0);
            let colour = if place < queue.limit { Colour::Accent } else { Colour::Danger };
            self.scene.shapes.push(request(rect, is_wanted, colour));
            place += count;
        }
    }

    fn legend(&mut self, room: Rect, y: f64, has_abandoned: bool) {
        let keys =
            [(false, words("nobody waits for it", "已无人等待")), (true, words("request in the queue", "排队的请求"))];
        let mut right = room.at(1.0, 0.0).x - if self.is_wide { NOTE } else { 0.0 };
        for (is_wanted, text) in keys.into_iter().filter(|(is_wanted, _)| *is_wanted || has_abandoned) {
            let text = self.setting.lang.of(text).to_owned();
            let label = Shape::text(text, point(right, y), Align::End, Font::Small, Colour::Muted);
            let Some(rect) = label.label_rect().filter(|rect| self.scene.is_free(*rect)) else { return };
            if rect.corner().x - 14.0 < room.corner().x {
                return;
            }
            let key = Rect { middle: rect.at(0.0, 0.5).minus(point(9.0, 0.0)), size: point(8.0, 12.0) };
            self.scene.shapes.extend([label, request(key, is_wanted, Colour::Accent)]);
            right -= rect.size.x + 30.0;
        }
    }
}

fn request(rect: Rect, is_wanted: bool, colour: Colour) -> Shape {
    let corner = (rect.size.x / 4.0).min(rect.size.y / 4.0).clamp(0.0, 3.0);
    let edge = if colour == Colour::Danger { colour } else { Colour::StrongLine };
    match is_wanted {
        true => Shape::filled(rect, corner, colour),
        false => Shape::Box { rect, corner, fill: Some(Colour::Surface), pen: Some(Pen::solid(edge, 1.0)) },
    }
}
