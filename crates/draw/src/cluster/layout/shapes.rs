//! Positions by the shape of the network: a circle, a grid, a tree and so on. They take no account of the nodes' size.

use crate::geometry::{Point, Rect, point};
use netsplit_sim::Topology;
use netsplit_text::SharedSort;
use std::f64::consts::{PI, TAU};

/// More nodes than this do not fit round one circle.
const CIRCLE: usize = 40;
/// The leaves of a larger tree than this do not fit beside each other.
const TREE: usize = 63;
/// A line of more nodes than this turns back.
const ROW: usize = 9;

/// How much wider than high a circle may be.
const STRETCH: f64 = 1.8;

/// Positions within `room` for as many nodes as `sites` has entries. Round a circle, nodes of one site sit together.
pub fn positions(topology: &Topology, sites: &[u16], room: Rect) -> Vec<Point> {
    let count = sites.len();
    match topology {
        Topology::Line if count <= ROW => grid(count, count.max(1), room),
        Topology::Line => winding(count, room),
        Topology::Grid => grid(count, (count as u32).isqrt().max(1) as usize, room),
        Topology::Tree if count <= TREE => tree(count, room),
        Topology::Tree => round_tree(count, room),
        Topology::Star if (3..=CIRCLE).contains(&count) => {
            std::iter::once(room.middle).chain(circle(&Order::of(&vec![0; count - 1]), room)).collect()
        }
        Topology::Ring if count <= 3 * CIRCLE => circle(&Order::of(&vec![0; count]), room),
        Topology::Ring => winding(count, room),
        _ if count <= CIRCLE => circle(&Order::of(sites), room),
        _ => honeycomb(count, room),
    }
}

fn columns(count: usize, room: Rect) -> usize {
    ((count as f64 * room.size.x / room.size.y).sqrt().ceil() as usize).clamp(1, count.max(1))
}

/// Who follows whom round the circle, and where the gaps between sites are.
struct Order {
    /// The seat, in order round the circle, of each member.
    seat_of: Vec<usize>,
    /// For each seat, whether there is a gap after it.
    gaps: Vec<bool>,
}

impl Order {
    /// The order of the nodes' ids, unless sites would then be mixed.
    fn of(sites: &[u16]) -> Order {
        let count = sites.len();
        let mut order: Vec<usize> = (0..count).collect();
        let mut distinct = sites.to_vec();
        distinct.shared_sort();
        distinct.dedup();
        let borders = (0..count).filter(|at| sites[*at] != sites[(at + 1) % count]).count();
        if borders > distinct.len() {
            let first = |site: u16| sites.iter().position(|s| *s == site);
            order.shared_sort_by_key(|member| (first(sites[*member]), *member));
        }
        let gaps = (0..count).map(|at| sites[order[at]] != sites[order[(at + 1) % count]]).collect();
        let mut seat_of = vec![0; count];
        for (seat, member) in order.into_iter().enumerate() {
            seat_of[member] = seat;
        }
        Order { seat_of, gaps }
    }
}

/// How much wider than a usual distance a gap between two sites is.
const GAP: f64 = 0.55;

fn circle(order: &Order, room: Rect) -> Vec<Point> {
    let count = order.seat_of.len();
    if count == 1 {
        return vec![room.at(0.5, 0.5)];
    }
    let (across, down) = (room.size.x / 2.0, room.size.y / 2.0);
    let (across, down) = (across.min(down * STRETCH), down.min(across * 1.25));
    let middle = room.at(0.5, 0.5);
    let evenly = Evenly::round(across, down);
    let whole = count as f64 + GAP * order.gaps.iter().filter(|gap| **gap).count() as f64;
    let mut angles = Vec::with_capacity(count);
    let mut passed = 0.0;
    for gap in &order.gaps {
        angles.push(evenly.angle(passed / whole));
        passed += 1.0 + if *gap { GAP } else { 0.0 };
    }
    let place = |seat: &usize| point(middle.x + across * angles[*seat].cos(), middle.y + down * angles[*seat].sin());
    let mut places: Vec<Point> = order.seat_of.iter().map(place).collect();
    // An odd circle leaves room below it.
    let bottom = places.iter().map(|at| at.y).fold(f64::MIN, f64::max);
    let spare = (middle.y + down - bottom) / 2.0;
    places.iter_mut().for_each(|at| at.y += spare);
    places
}

/// The way round an ellipse in steps of the same length, where steps of the same angle would crowd its ends.
struct Evenly {
    /// How far it is from the top to each of so many angles.
    far: Vec<f64>,
}

impl Evenly {
    const STEPS: usize = 720;

    fn round(across: f64, down: f64) -> Evenly {
        let at = |step: usize| {
            let angle = Evenly::turn(step as f64);
            point(across * angle.cos(), down * angle.sin())
        };
        let mut far = vec![0.0];
        for step in 1..=Evenly::STEPS {
            far.push(far[step - 1] + at(step).distance(at(step - 1)));
        }
        Evenly { far }
    }
    fn turn(step: f64) -> f64 {
        -PI / 2.0 + TAU * step / Evenly::STEPS as f64
    }
    /// The angle after a share of the whole way.
    fn angle(&self, share: f64) -> f64 {
        let wanted = share * self.far[Evenly::STEPS];
        let after = self.far.partition_point(|far| *far <= wanted).clamp(1, Evenly::STEPS);
        let (before, step) = (self.far[after - 1], self.far[after] - self.far[after - 1]);
        Evenly::turn((after - 1) as f64 + if step > 0.0 { (wanted - before) / step } else { 0.0 })
    }
}

/// Rows of which every other one is shifted by half a place, as many as keep neighbours furthest apart: no shape has more
/// room for so many, and whoever looks for a number reads it like a page.
fn honeycomb(count: usize, room: Rect) -> Vec<Point> {
    let steps = |rows: usize| {
        let columns = count.div_ceil(rows);
        (room.size.x / (columns as f64 - 0.5), room.size.y / (rows as f64 - 1.0).max(0.5))
    };
    let apart = |rows: usize| {
        let (across, down) = steps(rows);
        across.min(down.hypot(across / 2.0)).min(2.0 * down)
    };
    let rows = (1..=count).max_by(|a, b| apart(*a).total_cmp(&apart(*b))).unwrap_or(1);
    let ((across, down), columns) = (steps(rows), count.div_ceil(rows).max(1));
    let place = |at: usize| {
        let (row, column) = (at / columns, at % columns);
        let shifted = column as f64 + if row % 2 == 1 { 0.5 } else { 0.0 };
        point(room.corner().x + across * shifted, room.corner().y + down * row as f64)
    };
    (0..count).map(place).collect()
}

/// The middles of equal cells, row by row.
pub fn grid(count: usize, columns: usize, room: Rect) -> Vec<Point> {
    let rows = count.div_ceil(columns).max(1);
    let place = |at: usize| {
        let (x, y) = ((at % columns) as f64 + 0.5, (at / columns) as f64 + 0.5);
        room.at(x / columns as f64, y / rows as f64)
    };
    (0..count).map(place).collect()
}

/// Rows that turn back at their ends, so that neighbours stay neighbours.
pub fn winding(count: usize, room: Rect) -> Vec<Point> {
    let columns = columns(count, room);
    let turned = |at: usize| {
        let (row, column) = (at / columns, at % columns);
        row * columns + if row % 2 == 1 { columns - 1 - column } else { column }
    };
    let cells = grid(count.div_ceil(columns) * columns, columns, room);
    (0..count).map(|at| cells[turned(at)]).collect()
}

fn tree(count: usize, room: Rect) -> Vec<Point> {
    let level = |at: usize| (at + 1).ilog2();
    let levels = count.checked_sub(1).map_or(1, |last| level(last) + 1);
    let place = |at: usize| {
        let here = level(at);
        let across = (at + 1 - (1 << here)) as f64 + 0.5;
        room.at(across / f64::from(1u32 << here), (f64::from(here) + 0.5) / f64::from(levels))
    };
    (0..count).map(place).collect()
}

/// A tree that grows outward from its root in the middle.
fn round_tree(count: usize, room: Rect) -> Vec<Point> {
    let levels = f64::from(count.max(2).ilog2());
    let place = |at: usize| {
        let here = (at + 1).ilog2();
        let turn = ((at + 1 - (1 << here)) as f64 + 0.5) / f64::from(1u32 << here);
        let (angle, share) = (TAU * turn - PI / 2.0, f64::from(here) / levels / 2.0);
        room.at(0.5 + share * angle.cos(), 0.5 + share * angle.sin())
    };
    (0..count).map(place).collect()
}
