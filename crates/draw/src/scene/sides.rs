//! Seats the sides of a partition together. Each layout says what belongs to a node, and the cluster view draws the grounds and
//! the break, as it does for cards.
//!
//! The order follows the partition that the run is going to have, or had last, so nothing moves when that begins or ends.

use super::room::{CLIENT, columns, strips};
use super::{Colour, Scene, Setting, Shape};
use crate::geometry::{Rect, point};
use crate::phrase::HEIGHT;
use netsplit_sim::NodeId;
use netsplit_text::SharedSort;

/// The room that two extents leave for a break, in pixels.
const BETWEEN: f64 = 11.0;

/// Moves the rows or columns of each side together. The sides keep the order of their first nodes.
pub fn gather<T>(all: &mut [T], node: impl Fn(&T) -> NodeId, setting: &Setting) {
    let sides: Vec<usize> = all.iter().map(|it| setting.side(node(it))).collect();
    all.shared_sort_by_key(|it| sides.iter().position(|side| *side == setting.side(node(it))));
}

/// Shares the `places` of some nodes among `others`, each of which gets a part of those of its own side. `split` divides the
/// place of a side. Nothing if there are no sides, or if a node's side has no place.
fn share_sides(
    others: &[NodeId],
    places: &[(NodeId, Rect)],
    split: &dyn Fn(Rect, usize) -> Vec<Rect>,
    setting: &Setting,
) -> Option<Vec<(NodeId, Rect)>> {
    let sides: Vec<_> = places.chunk_by(|a, b| setting.side(a.0) == setting.side(b.0)).collect();
    let mut shared = Vec::new();
    for side in &sides {
        let own: Vec<NodeId> =
            others.iter().copied().filter(|it| setting.side(*it) == setting.side(side[0].0)).collect();
        shared.extend(own.iter().copied().zip(split(side[0].1.union(side[side.len() - 1].1), own.len())));
    }
    (sides.len() > 1 && shared.len() == others.len()).then_some(shared)
}

/// The part of a `column` for each client, beside the rows of its own side.
pub fn beside_rows(
    clients: &[NodeId],
    rows: &[NodeId],
    column: Rect,
    setting: &Setting,
) -> Option<Vec<(NodeId, Rect)>> {
    let rows: Vec<(NodeId, Rect)> = rows.iter().copied().zip(strips(column, rows.len())).collect();
    let places = share_sides(clients, &rows, &|side, count| strips(side, count).collect(), setting)?;
    places.iter().all(|(_, it)| it.size.y >= HEIGHT).then_some(places)
}

/// Takes the clients out of a list whose side has no row. They cannot stand beside the rows.
pub fn without_rows(clients: &mut Vec<NodeId>, rows: &[NodeId], setting: &Setting) -> Vec<NodeId> {
    clients.extract_if(.., |client| rows.iter().all(|row| setting.side(*row) != setting.side(*client))).collect()
}

impl Scene {
    /// Says that a part of the picture belongs to a node, so that no break runs through it.
    pub(super) fn claim(&mut self, node: NodeId, place: Rect) {
        let size = place.size.minus(point(BETWEEN, BETWEEN)).max(place.size.times(0.5));
        self.claims.push((node, Rect { size, ..place }));
    }

    /// The same for rows of equal height.
    pub(super) fn claim_rows(&mut self, rows: &[NodeId], body: Rect) {
        rows.iter().zip(strips(body, rows.len())).for_each(|(node, strip)| self.claim(*node, strip));
    }

    /// The box of each seated node with all that belongs to it.
    pub fn extents(&self) -> Vec<(NodeId, Rect)> {
        let extent = |node: NodeId| {
            let claims = self.claims.iter().filter(|(owner, _)| *owner == node).map(|(_, rect)| *rect);
            Some((node, claims.fold(self.rect(node)?, Rect::union)))
        };
        (0..self.seats.len() as u16).map(NodeId).filter_map(extent).collect()
    }

    /// Makes the grey backgrounds within a room white, because the grounds of the sides are grey.
    pub fn raise_backgrounds(&mut self, room: Rect) {
        for shape in &mut self.shapes {
            if let Shape::Box { rect, fill: fill @ Some(Colour::Well), .. } = shape
                && room.contains(rect.middle)
            {
                *fill = Some(Colour::Raised);
            }
        }
    }

    /// Seats `others` below `nodes`, which share a `width` in the middle of `room`. Returns the room that is left.
    pub(super) fn seat_below_columns(
        &mut self,
        others: &[NodeId],
        (nodes, width): (&[NodeId], f64),
        room: Rect,
        setting: &Setting,
    ) -> Rect {
        let height = if others.is_empty() { 0.0 } else { CLIENT.y.min(room.size.y / 3.0) };
        let strip = Rect { size: point(width, height), ..room.below(room.size.y - height) };
        let places: Vec<(NodeId, Rect)> = nodes.iter().copied().zip(columns(strip, nodes.len())).collect();
        let Some(places) = share_sides(others, &places, &|side, count| columns(side, count).collect(), setting) else {
            return self.seat_below(others, room, setting);
        };
        places.into_iter().for_each(|(client, place)| self.seat_client(client, place, setting));
        Rect::from_corner(room.corner(), room.size.minus(point(0.0, height)))
    }
}
