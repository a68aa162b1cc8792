//! Boxes along the rim of a rectangle. This leaves the middle free for messages, and wastes less room than a circle.

use crate::geometry::{Point, Rect, point};

/// More boxes than this do not stand in a row.
const LONGEST_ROW: usize = 8;
/// Two boxes are not set further apart than this, across and down, in pixels.
const WIDEST_GAP: Point = point(280.0, 150.0);

/// The distance between the two nearest boxes, in multiples of `gap`.
pub fn spacing(seats: &[Point], size: Point, gap: Point) -> f64 {
    let pairs = seats.iter().enumerate().flat_map(|(nth, a)| seats[nth + 1..].iter().map(move |b| (*a, *b)));
    let apart = |(a, b): (Point, Point)| {
        let free = Rect { middle: a, size }.gap(Rect { middle: b, size });
        (free.x / gap.x).max(free.y / gap.y)
    };
    pairs.map(apart).fold(f64::MAX, f64::min)
}

/// How many boxes stand in the top row, in the bottom row, and at each side between them.
#[derive(Clone, Copy)]
pub struct Rim {
    top: usize,
    bottom: usize,
    side: usize,
    /// The share of the width that a row of two takes, if there are sides.
    narrow: f64,
}

impl Rim {
    /// The rim of `middles` on which `count` boxes are furthest apart. If it costs little, the last `clients` of them have the
    /// bottom row to themselves.
    pub fn best(count: usize, clients: usize, middles: Rect, size: Point, gap: Point) -> Option<Rim> {
        let rows = (0..=LONGEST_ROW).flat_map(|top| (0..=LONGEST_ROW).map(move |bottom| (top, bottom)));
        let rows = rows.filter(|(top, bottom)| count.checked_sub(top + bottom).is_some_and(|rest| rest % 2 == 0));
        let rows = rows.filter(|(top, bottom)| (*top > 0 && *bottom > 0) || (count, *top, *bottom) == (2, 0, 0));
        let (abreast, stacked) =
            ((middles.size.x / (size.x + gap.x)) as usize + 1, (middles.size.y / (size.y + gap.y)) as usize + 1);
        let rows = rows.filter(|(top, bottom)| *top.max(bottom) <= abreast && (count - top - bottom) / 2 <= stacked);
        let candidates = rows.flat_map(|(top, bottom)| {
            [0.6, 1.0].map(|narrow| {
                let rim = Rim { top, bottom, side: (count - top - bottom) / 2, narrow };
                let spacing = spacing(&rim.positions(clients, middles, size), size, gap);
                let own_row = if bottom == clients && spacing >= 1.0 { 2.5 } else { 1.0 };
                // Of two equal arrangements, the one that stands on its wider row.
                (spacing * own_row + if bottom >= top { 0.001 } else { 0.0 }, rim)
            })
        });
        candidates.reduce(|best, next| if next.0 > best.0 { next } else { best }).map(|(_, rim)| rim)
    }

    /// The middles of the boxes, clockwise.
    pub fn positions(&self, clients: usize, middles: Rect, size: Point) -> Vec<Point> {
        let columns = self.top.max(self.bottom).max(if self.side > 0 { self.top.min(1) + 2 } else { 1 });
        let most =
            point((columns - 1) as f64 * (size.x + WIDEST_GAP.x), (self.side + 1) as f64 * (size.y + WIDEST_GAP.y));
        let area = Rect { size: point(middles.size.x.min(most.x), middles.size.y.min(most.y)), ..middles };
        let row = |count: usize, y: f64| {
            let width = if count == 2 && (self.side > 0 || self.top.max(self.bottom) > 2) { self.narrow } else { 1.0 };
            let share = move |nth: usize| if count == 1 { 0.0 } else { nth as f64 / (count - 1) as f64 - 0.5 };
            (0..count).map(move |nth| area.at(0.5 + width * share(nth), y))
        };
        let side = |x: f64| (1..=self.side).map(move |nth| area.at(x, nth as f64 / (self.side + 1) as f64));
        let mut seats: Vec<Point> = side(0.0).rev().chain(row(self.top, 0.0)).chain(side(1.0)).collect();
        if self.bottom == clients {
            seats.extend(row(self.bottom, 1.0));
        } else {
            seats.extend(row(self.bottom, 1.0).rev());
        }
        if clients == 0 && self.top > 0 {
            // The first node is at the top.
            seats.rotate_left(self.side);
        }
        seats
    }
}
