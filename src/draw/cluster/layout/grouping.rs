//! Lets nodes swap seats, so that a planned partition will be one break through the picture.

use crate::draw::cluster::division::Division;
use crate::draw::geometry::{Point, Rect};
use netsplit_text::internal::SharedSort;

/// Seats the `sides` from left to right, in the order of their numbers, unless they sit together already. Those who stand
/// `outside` the group swap only among themselves.
pub fn group_sides(at: &mut [Point], outside: &[bool], sides: &[u16]) {
    if sit_together(at, sides) {
        return;
    }
    for is_outside in [false, true] {
        let mut nodes: Vec<usize> = (0..at.len()).filter(|node| outside[*node] == is_outside).collect();
        let mut seats: Vec<(usize, Point)> = nodes.iter().map(|node| (*node, at[*node])).collect();
        nodes.shared_sort_by_key(|node| (sides[*node], *node));
        // Of seats in one column, the lower is nearer to the clients.
        seats.shared_sort_by_key(|(_, at)| (at.x.round() as i64, -at.y as i64));
        let mut seats: Vec<_> = nodes.iter().zip(seats).map(|(node, seat)| (sides[*node], seat)).collect();
        // Within a side, the seats keep their order.
        seats.shared_sort_by_key(|(side, (owner, _))| (*side, *owner));
        nodes.iter().zip(seats).for_each(|(node, (_, (_, seat)))| at[*node] = seat);
    }
}

/// Whether straight cuts alone part the sides. It depends on the order of the seats, not on their size.
fn sit_together(at: &[Point], sides: &[u16]) -> bool {
    let boxes: Vec<_> = sides.iter().zip(at).map(|(side, at)| (*side, Rect::between(*at, *at))).collect();
    let Some(all) = boxes.iter().map(|(_, rect)| *rect).reduce(Rect::union) else { return true };
    let mut distinct = sides.to_vec();
    distinct.shared_sort();
    distinct.dedup();
    Division::of(all.grown(1.0), &boxes).cells.len() == distinct.len()
}
