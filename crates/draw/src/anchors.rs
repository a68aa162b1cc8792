//! Finds places for the boxes that belong to a node: its inbox, and the reason for what it has done. All lengths are in pixels.

use super::geometry::{Point, Rect, point};
use std::ops::Range;

/// The room between a box and its node.
const APART: f64 = 10.0;
/// How many places are tried along each side of a node, and the distance between two of them.
const TRIES: u32 = 24;
const STEP: f64 = 28.0;

/// A box in a column.
#[derive(Clone, Copy)]
pub struct Wanted {
    /// Where its middle should be.
    pub middle: f64,
    /// Its height.
    pub height: f64,
}

/// The tops of boxes that are sorted from the top down. Each is as near to its wanted place as it can be, without covering
/// another or leaving `room`. If they do not fit, the last ones stick out.
pub fn spread(boxes: &[Wanted], room: Range<f64>) -> Vec<f64> {
    /// Boxes that touch, and so move together.
    struct Stack {
        count: usize,
        top: f64,
        height: f64,
    }
    let mut stacks: Vec<Stack> = Vec::new();
    for wanted in boxes {
        let mut stack = Stack { count: 1, top: wanted.middle - wanted.height / 2.0, height: wanted.height };
        let top_of = |stack: &Stack| stack.top.min(room.end - stack.height).max(room.start);
        while let Some(above) = stacks.pop_if(|above| top_of(above) + above.height > top_of(&stack) + 0.01) {
            let count = above.count + stack.count;
            let top = (above.top * above.count as f64 + (stack.top - above.height) * stack.count as f64) / count as f64;
            stack = Stack { count, top, height: above.height + stack.height };
        }
        stacks.push(stack);
    }
    let mut tops = Vec::new();
    for stack in stacks {
        let mut top = stack.top.min(room.end - stack.height).max(room.start);
        for wanted in &boxes[tops.len()..][..stack.count] {
            tops.push(top);
            top += wanted.height;
        }
    }
    tops
}

/// The least distance between two heights that are sorted.
pub fn least_distance(heights: &[f64]) -> f64 {
    heights.windows(2).map(|pair| pair[1] - pair[0]).fold(f64::MAX, f64::min)
}

/// A place of this size in `room`, near a node, that covers as little as possible of the `obstacles`. Beyond one of the
/// `other_nodes`, it would seem to be that one's.
pub fn beside(node: Rect, size: Point, room: Rect, obstacles: &[Rect], other_nodes: &[Rect]) -> Rect {
    let reach = node.size.plus(size).times(0.5).plus(point(APART, APART));
    let mut offsets = Vec::new();
    for step in 0..TRIES {
        let further = STEP * f64::from(step);
        for side in [1.0, -1.0] {
            offsets.push(point(side * (reach.x + further), 0.0));
            offsets.extend([-reach.y, reach.y].map(|y| point(side * further, y)));
        }
    }
    let (first, last) = (room.corner().plus(size.times(0.5)), room.at(1.0, 1.0).minus(size.times(0.5)));
    let cost = |place: &Rect| {
        let covered: f64 = obstacles.iter().map(|obstacle| shared_area(*place, *obstacle)).sum();
        let gap = place.gap(node);
        let is_nearer = |other: &Rect| place.gap(*other).y < 0.0 && place.gap(*other).x < gap.x;
        let passed = if other_nodes.iter().any(is_nearer) { size.x * size.y / 2.0 } else { 0.0 };
        // In a picture of rows, a box that is level with its node belongs to it even from afar.
        covered
            + passed
            + 10.0 * shared_area(*place, node)
            + gap.x.max(0.0)
            + 10.0 * (place.middle.y - node.middle.y).abs()
    };
    let places = offsets.into_iter().map(|offset| Rect { middle: node.middle.plus(offset).min(last).max(first), size });
    let cheapest = places.map(|place| (cost(&place), place)).min_by(|a, b| a.0.total_cmp(&b.0));
    cheapest.map_or(node, |(_, place)| place)
}

fn shared_area(one: Rect, other: Rect) -> f64 {
    let shared = one.at(1.0, 1.0).min(other.at(1.0, 1.0)).minus(one.corner().max(other.corner()));
    shared.x.max(0.0) * shared.y.max(0.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tops(middles: &[f64], room: Range<f64>) -> Vec<f64> {
        spread(&middles.iter().map(|&middle| Wanted { middle, height: 20.0 }).collect::<Vec<_>>(), room)
    }

    #[test]
    fn boxes_stay_level_with_their_nodes_and_share_a_height_evenly() {
        assert_eq!(tops(&[10.0, 50.0, 90.0], 0.0..100.0), [0.0, 40.0, 80.0]);
        assert_eq!(tops(&[10.0, 60.0, 60.0], 0.0..100.0), [0.0, 40.0, 60.0]);
        assert_eq!(tops(&[70.0, 100.0, 100.0], 0.0..100.0), [40.0, 60.0, 80.0]);
        assert_eq!(tops(&[0.0, 0.0, 0.0], 0.0..50.0), [0.0, 20.0, 40.0]);
    }

    #[test]
    fn a_box_goes_past_what_is_in_its_row_and_stays_in_the_room() {
        let room = Rect::between(point(0.0, 0.0), point(600.0, 200.0));
        let node = Rect { middle: point(20.0, 100.0), size: point(40.0, 40.0) };
        let rows = [40.0, 100.0, 160.0].map(|y| Rect::between(point(0.0, y - 25.0), point(300.0, y + 25.0)));
        let place = beside(node, point(200.0, 40.0), room, &rows, &[]);
        assert_eq!(place.middle.y, 100.0);
        assert!((300.0..300.0 + STEP).contains(&place.corner().x), "{place:?}");
        let full = beside(node, point(200.0, 40.0), room, &[room], &[]);
        assert!(!full.overlaps(node) && full.corner().x >= 0.0, "{full:?}");
    }

    #[test]
    fn a_box_does_not_go_past_another_node() {
        let room = Rect::between(point(0.0, 0.0), point(600.0, 200.0));
        let [node, other] = [20.0, 150.0].map(|x| Rect { middle: point(x, 30.0), size: point(40.0, 40.0) });
        let place = beside(node, point(200.0, 40.0), room, &[other], &[other]);
        assert!(place.corner().y > 50.0 && place.corner().x < 40.0, "{place:?}");
    }
}
