//! Seats nodes so that one straight break parts each side of a partition from the next.

use super::{Layout, Plan, seats};
use crate::cluster::division::Division;
use crate::geometry::{Point, Rect};
use netsplit_text::SharedSort;

/// The `usual` seats if they will do, or else the same seats swapped, or else a strip for each side.
pub fn by_side(usual: Layout, plan: &Plan, sides: &[u16]) -> Layout {
    if sit_together(&usual, sides) {
        return usual;
    }
    let swapped = swapped(usual, plan.outside, sides);
    if sit_together(&swapped, sides) {
        return swapped;
    }
    let plan = Plan { sites: sides, ..*plan };
    let strips = if swapped.detail == super::Detail::Discs { super::by_site(&plan) } else { seats(&plan) };
    // The data matters more than a straight break.
    let shows_as_much = std::mem::discriminant(&strips.detail) == std::mem::discriminant(&swapped.detail);
    if shows_as_much && sit_together(&strips, sides) { Layout { grounds: Vec::new(), ..strips } } else { swapped }
}

/// Seats the `sides` from left to right, in the order of their numbers. Those who stand `outside` the group swap only among
/// themselves.
fn swapped(mut layout: Layout, outside: &[bool], sides: &[u16]) -> Layout {
    let at = &mut layout.at;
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
    layout
}

/// Whether straight cuts alone part the sides, and touch no box.
fn sit_together(layout: &Layout, sides: &[u16]) -> bool {
    let seat = |(side, at): (&u16, &_)| (*side, Rect { middle: *at, size: layout.size });
    let boxes: Vec<_> = sides.iter().zip(&layout.at).map(seat).collect();
    let Some(all) = boxes.iter().map(|(_, rect)| *rect).reduce(Rect::union) else { return true };
    let mut distinct = sides.to_vec();
    distinct.shared_sort();
    distinct.dedup();
    Division::of(all.grown(1.0), &boxes).cells.len() == distinct.len()
}
