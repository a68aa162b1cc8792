//! What the pictures with a row for each server share: the places of servers and clients.

use super::room::{CLIENT, columns, strips};
use super::sides::beside_rows;
use super::{Colour, Pen, SEAT, Scene, Seat, Setting, Shape};
use crate::geometry::{Rect, point};
use crate::phrase::HEIGHT;
use crate::surface::Align;
use netsplit_sim::NodeId;
use std::f64::consts::FRAC_PI_2;

/// The room before a column of nodes with inboxes, for the arrows between them, and the greatest height of a row there.
pub const GUTTER: f64 = 20.0;
const HIGHEST_ROW: f64 = 110.0;

/// How far to the right the server of a row stands, from 0 to 1. The servers form a ring, so messages cross open space.
pub fn indent(nth: usize, count: usize) -> f64 {
    // The corners of a regular polygon, from the top down, lie on the right and the left in turn.
    let corner = |nth: usize| {
        let across = (((2 * nth + 1) as f64 / count as f64 - 1.0) * FRAC_PI_2).cos();
        if (nth + count / 2).is_multiple_of(2) { across } else { -across }
    };
    let least = (0..count).map(corner).fold(0.0, f64::min);
    let most = (0..count).map(corner).fold(0.0, f64::max);
    (corner(nth) - least) / (most - least)
}

impl Scene {
    /// A leader's disc is dark.
    pub(super) fn seat_server(&mut self, node: NodeId, rect: Rect, leads: bool, setting: &Setting) {
        let disc = Some((setting.name(node).to_owned(), leads.then_some(Colour::Text)));
        self.seats[node.index()] = Some(Seat { rect, disc });
    }

    /// The background that joins a server to its row. Without a fill it is hollow: the server does not run.
    pub(super) fn band(&mut self, row: Rect, fill: Option<Colour>) {
        let pen = fill.is_none().then_some(Pen::dashed(Colour::Line, 1.0));
        let half = row.size.y / 2.0;
        let rect = Rect::between(row.corner().plus(point(half, 0.0)), row.at(1.0, 1.0));
        self.shapes.push(Shape::Box { rect, corner: 8.0, fill, pen });
        self.shapes.push(Shape::Box { rect: row, corner: half, fill, pen: None });
    }

    /// Seats nodes below the rows, or above them if their side of a partition is there. Returns the room that is left.
    pub(super) fn seat_around(&mut self, nodes: &[NodeId], rows: &[NodeId], room: Rect, setting: &Setting) -> Rect {
        let is_with =
            |node: &NodeId, row: Option<&NodeId>| row.is_none_or(|it| setting.side(*node) == setting.side(*it));
        let (mut below, mut above): (Vec<NodeId>, Vec<NodeId>) =
            nodes.iter().partition(|node| is_with(node, rows.last()));
        // A side without rows takes the edge that is free.
        if below.is_empty() {
            below.extend(above.extract_if(.., |node| !is_with(node, rows.first())));
        }
        let room = self.seat_at_edge(&above, true, room, setting);
        self.seat_below(&below, room, setting)
    }

    /// Gives each of some nodes a row at the top or the bottom of `room`, with its summary beside it. They get as much height
    /// as the other nodes, because all inboxes are equally high. Returns the room that is left.
    pub(super) fn seat_in_rows(&mut self, nodes: &[NodeId], is_top: bool, room: Rect, setting: &Setting) -> Rect {
        let unseated = setting.shown(|node| self.rect(node).is_none()).len().max(nodes.len());
        let height = ((room.size.y - SEAT).max(0.0) / unseated as f64).min(HIGHEST_ROW);
        let taken = height * nodes.len() as f64;
        let rest = room.below(taken);
        let top = if is_top { room.corner() } else { room.at(0.0, 1.0).minus(point(0.0, taken)) };
        for (node, row) in nodes.iter().zip(strips(Rect::from_corner(top, point(room.size.x, taken)), nodes.len())) {
            let size = point(setting.seat_size(*node).x, SEAT.min(0.9 * height));
            let rect = Rect { middle: row.at(0.0, 0.5).plus(point(GUTTER + size.x / 2.0, 0.0)), size };
            self.seat(*node, rect);
            self.claim(*node, row);
            if height >= HEIGHT {
                let at = rect.at(1.0, 0.5).plus(point(12.0, 0.0));
                self.shapes.push(Shape::phrase(setting.summary(*node, row.at(1.0, 0.0).x - at.x), at, Align::Start));
            }
        }
        if is_top { rest } else { Rect::from_corner(room.corner(), rest.size) }
    }

    /// Seats clients in a column beside the rows, each above its request and the answer.
    pub(super) fn seat_clients(&mut self, clients: &[NodeId], rows: &[NodeId], column: Rect, setting: &Setting) {
        let evenly = || clients.iter().copied().zip(strips(column, clients.len())).collect();
        for (client, place) in beside_rows(clients, rows, column, setting).unwrap_or_else(evenly) {
            self.seat_client(client, place, setting);
            for row in rows {
                self.bend_round_seats(client, *row);
            }
        }
    }

    /// Seats clients side by side at the bottom of `room`, each above its request and the answer if a `width` has room for
    /// that. Returns the room that is left.
    pub(super) fn seat_clients_below(&mut self, clients: &[NodeId], width: f64, room: Rect, setting: &Setting) -> Rect {
        let has_room = CLIENT.x * clients.len() as f64 <= width && 3.5 * CLIENT.y <= room.size.y;
        if !has_room || clients.is_empty() || !clients.iter().all(|node| setting.is_client(*node)) {
            return self.seat_below(clients, room, setting);
        }
        let strip = Rect { size: point(width, CLIENT.y), ..room.below(room.size.y - CLIENT.y) };
        for (client, place) in clients.iter().zip(columns(strip, clients.len())) {
            self.seat_client(*client, place, setting);
        }
        Rect::from_corner(room.corner(), room.size.minus(point(0.0, CLIENT.y)))
    }

    /// Seats a client above its request and the answer.
    pub(super) fn seat_client(&mut self, client: NodeId, place: Rect, setting: &Setting) {
        let line = HEIGHT + 2.0;
        let lines = (((place.size.y - SEAT + 4.0) / line) as usize).min(2);
        let size = setting.seat_size(client).min(place.size.minus(point(0.0, line * lines as f64 + 6.0)));
        // A halo or a red mark may go round it.
        let gap = (place.size.y - size.y - line * lines as f64 - 3.0).clamp(0.0, 7.0);
        let rect = Rect { middle: place.middle.minus(point(0.0, (line * lines as f64 + gap) / 2.0)), size };
        self.seat(client, rect);
        self.claim(client, place);
        for (nth, phrase) in setting.request_lines(client, place.size.x).into_iter().take(lines).enumerate() {
            let at = rect.at(0.5, 1.0).plus(point(0.0, gap + line * (nth as f64 + 0.6)));
            self.shapes.push(Shape::phrase(phrase, at, Align::Middle));
        }
    }

    /// Lets a link go round the nodes in its way.
    pub(super) fn bend_round_seats(&mut self, from: NodeId, to: NodeId) {
        let Some((start, end)) = self.rect(from).zip(self.rect(to)) else { return };
        let others = || self.seats.iter().flatten().filter(|seat| seat.rect != start && seat.rect != end);
        let hidden = |bend: &f64| {
            let control = start.middle.control_toward(end.middle, *bend);
            let way = (1..16).map(|step| start.middle.along_curve(control, end.middle, f64::from(step) / 16.0));
            way.filter(|at| others().any(|seat| seat.rect.grown(6.0).contains(*at))).count()
        };
        let bend = [0.0, 50.0, -50.0, 100.0, -100.0].into_iter().min_by_key(hidden).unwrap_or(0.0);
        self.bends.extend([((from, to), bend), ((to, from), -bend)]);
    }
}
