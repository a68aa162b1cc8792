//! Divides the picture among the sides of a partition, with straight cuts between the nodes where they sit.

use crate::geometry::{Point, Rect, point};
use netsplit_text::SharedSort;

/// A cut wants so much free room between the boxes on its two sides, in pixels.
const CLEAR: f64 = 10.0;

/// Rectangles that fill a room, each with nodes of one side only.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Division {
    /// Each with its side.
    pub cells: Vec<(u16, Rect)>,
}

/// A cut through some boxes that are sorted along its axis.
struct Cut {
    /// So many boxes lie before it.
    before: usize,
    at: f64,
    /// The least is best: whether it touches a box, how mixed the halves stay, and how narrow its gap is.
    cost: (bool, i64, f64),
}

impl Division {
    /// Cuts `room` until no cell holds boxes of two sides. Upright cuts are preferred.
    pub fn of(room: Rect, boxes: &[(u16, Rect)]) -> Division {
        let (mut cells, mut open) = (Vec::new(), vec![(room, boxes.to_vec())]);
        while let Some((room, mut boxes)) = open.pop() {
            let Some(&(side, _)) = boxes.first() else { continue };
            let is_mixed = boxes.iter().any(|(other, _)| *other != side);
            let cuts = [true, false].into_iter().filter(|_| is_mixed);
            let cuts = cuts.filter_map(|upright| Some((upright, best_cut(&mut boxes, upright)?)));
            let Some((upright, cut)) = cuts.min_by_key(|(_, cut)| (cut.cost.0, cut.cost.1)) else {
                cells.push((side, room));
                continue;
            };
            sort(&mut boxes, upright);
            let (start, end) = (room.corner(), room.at(1.0, 1.0));
            let on_cut = |at: Point| if upright { point(cut.at, at.y) } else { point(at.x, cut.at) };
            open.push((Rect::between(on_cut(start), end), boxes.split_off(cut.before)));
            open.push((Rect::between(start, on_cut(end)), boxes));
        }
        Division { cells }
    }

    /// The stretches where two sides meet.
    pub fn borders(&self) -> Vec<[Point; 2]> {
        let later = |nth: usize| self.cells[nth + 1..].iter().map(move |other| (self.cells[nth], *other));
        let pairs = (0..self.cells.len()).flat_map(later).filter(|(a, b)| a.0 != b.0);
        pairs.filter_map(|(a, b)| shared_edge(a.1, b.1)).collect()
    }

    /// The cells of each side that hang together. A side whose nodes sit apart has several such patches.
    pub fn patches(&self) -> Vec<(u16, Vec<Rect>)> {
        let mut patches: Vec<(u16, Vec<Rect>)> = Vec::new();
        for &(side, cell) in &self.cells {
            let touches = |(of, cells): &mut (u16, Vec<Rect>)| {
                *of == side && cells.iter().any(|other| shared_edge(cell, *other).is_some())
            };
            let mut joined: Vec<Rect> = patches.extract_if(.., touches).flat_map(|(_, cells)| cells).collect();
            joined.push(cell);
            patches.push((side, joined));
        }
        patches
    }

    /// The side that a place belongs to.
    pub fn side_at(&self, at: Point) -> Option<u16> {
        self.cells.iter().find(|(_, cell)| cell.grown(0.1).contains(at)).map(|(side, _)| *side)
    }
}

fn along(at: Point, upright: bool) -> f64 {
    if upright { at.x } else { at.y }
}

fn sort(boxes: &mut [(u16, Rect)], upright: bool) {
    boxes.shared_sort_by(|a, b| along(a.1.middle, upright).total_cmp(&along(b.1.middle, upright)));
}

/// Nothing if all boxes stand in one line along such a cut.
fn best_cut(boxes: &mut [(u16, Rect)], upright: bool) -> Option<Cut> {
    sort(boxes, upright);
    let ahead = mixture(boxes.iter().map(|(side, _)| *side));
    let behind = mixture(boxes.iter().rev().map(|(side, _)| *side));
    // Boxes differ in size, so the one that reaches farthest need not be the nearest.
    let mut ends: Vec<f64> = boxes.iter().map(|(_, rect)| along(rect.at(1.0, 1.0), upright)).collect();
    let mut starts: Vec<f64> = boxes.iter().map(|(_, rect)| along(rect.corner(), upright)).collect();
    (1..boxes.len()).for_each(|nth| ends[nth] = ends[nth].max(ends[nth - 1]));
    (1..boxes.len()).rev().for_each(|nth| starts[nth - 1] = starts[nth - 1].min(starts[nth]));
    let cut = |before: usize| {
        let ((_, last), (_, next)) = (boxes[before - 1], boxes[before]);
        let (end, start) = (ends[before - 1], starts[before]);
        let middles = (along(last.middle, upright), along(next.middle, upright));
        let at = if start >= end { (start + end) / 2.0 } else { (middles.0 + middles.1) / 2.0 };
        let mixed = ahead[before - 1] + behind[boxes.len() - before - 1];
        (middles.1 - middles.0 > 0.5).then_some(Cut { before, at, cost: (start - end < CLEAR, mixed, end - start) })
    };
    (1..boxes.len()).filter_map(cut).reduce(|best, next| if next.cost < best.cost { next } else { best })
}

/// How mixed the first one, two, three... of some sides are: their number times their Gini impurity, in thousandths.
fn mixture(sides: impl Iterator<Item = u16>) -> Vec<i64> {
    let (mut counts, mut squares) = (Vec::<i64>::new(), 0);
    let next = |(count, side): (i64, u16)| {
        counts.resize(counts.len().max(usize::from(side) + 1), 0);
        squares += 2 * counts[usize::from(side)] + 1;
        counts[usize::from(side)] += 1;
        1000 * (count * count - squares) / count
    };
    (1..).zip(sides).map(next).collect()
}

fn shared_edge(a: Rect, b: Rect) -> Option<[Point; 2]> {
    let (start, end) = (a.corner().max(b.corner()), a.at(1.0, 1.0).min(b.at(1.0, 1.0)));
    let size = end.minus(start);
    (size.x.min(size.y).abs() < 0.01 && size.x.max(size.y) > 1.0).then_some([start, end])
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Divides a room among four boxes in its corners, row by row.
    fn corners(sides: [u16; 4]) -> Division {
        let at = [(100.0, 50.0), (300.0, 50.0), (100.0, 250.0), (300.0, 250.0)];
        let boxes = at.map(|(x, y)| Rect { middle: point(x, y), size: point(100.0, 60.0) });
        let boxes: Vec<_> = sides.into_iter().zip(boxes).collect();
        let division = Division::of(Rect::from_corner(Point::default(), point(400.0, 300.0)), &boxes);
        assert!(boxes.iter().all(|(side, rect)| division.side_at(rect.corner()) == Some(*side)));
        division
    }

    #[test]
    fn one_straight_cut_is_enough_for_sides_that_sit_together() {
        assert_eq!(corners([0, 1, 0, 1]).borders(), [[point(200.0, 0.0), point(200.0, 300.0)]]);
        assert_eq!(corners([0, 0, 1, 1]).borders(), [[point(0.0, 150.0), point(400.0, 150.0)]]);
    }

    #[test]
    fn a_side_goes_round_a_corner_or_falls_into_patches() {
        assert_eq!(corners([1, 0, 0, 0]).patches().len(), 2);
        assert_eq!(corners([1, 0, 0, 1]).patches().len(), 4);
    }
}
