//! Finds the way of an arrow: as straight as it can be, round other nodes, and apart from the arrows before it.

use super::placing::Placer;
use super::{Backdrop, Way};
use crate::geometry::Rect;
use crate::message_lane::Lane;
use netsplit_protocols::picture::Progress;
use netsplit_sim::trace::Fate;
use netsplit_teaching::lesson::subject::Message;

/// The bends that are tried to each side. All lengths are in pixels.
const BENDS: [f64; 8] = [0.0, 30.0, 60.0, 100.0, 150.0, 210.0, 280.0, 380.0];
/// A shorter arrow could be overlooked.
const SHORTEST: f64 = 56.0;
/// The distance between an arrow and its nodes.
const APART: f64 = 3.0;
/// A lost message gets this share of its way, unless something stops it...
const LOST_AT: f64 = 0.62;
/// ...and one to a node that is down gets this near to it.
const BEFORE_RECEIVER: f64 = 12.0;
/// The least way of one that a break stops.
const SHORTEST_LOST: f64 = 22.0;

/// The lane of a message, up to its head or its cross.
pub(super) fn lane(way: Way, message: &Message, backdrop: &dyn Backdrop, placer: &Placer) -> Lane {
    let whole = match way {
        Way::Timed(lane) => return lane,
        Way::Between(from, to) => cheapest(from.grown(APART), to.grown(APART), placer),
    };
    if message.progress != Progress::Lost {
        return whole;
    }
    if message.row.fate == Fate::NobodyThere {
        return whole.until((1.0 - BEFORE_RECEIVER / whole.length()).max(LOST_AT));
    }
    // A cross on a word would hide it, and one beyond a partition's break would be untrue.
    let stop = backdrop.barrier(whole).map(|share| share.max(SHORTEST_LOST / whole.length()).min(1.0));
    let shares = match stop {
        Some(stop) => [1.0, 0.9, 0.8, 0.7, 0.6, 0.5].map(|part| part * stop),
        None => [LOST_AT, 0.5, 0.72, 0.4, 0.82, 0.3],
    };
    let free = shares.into_iter().find(|share| placer.has_room_for_tip(whole.at(*share)));
    whole.until(free.unwrap_or(shares[0]))
}

fn cheapest(from: Rect, to: Rect, placer: &Placer) -> Lane {
    let mut best = (f64::MAX, Lane::between(from, to, 0.0));
    for bend in BENDS.into_iter().flat_map(|bend| [bend, -bend]).skip(1) {
        // Traffic keeps to the right, so that a question and its answer bend apart.
        let of_bend = bend.abs() * if bend < 0.0 { 0.3 } else { 0.2 };
        if of_bend >= best.0 {
            continue;
        }
        let lane = Lane::between(from, to, bend);
        let cost = of_bend + 5.0 * (SHORTEST - lane.length()).max(0.0) + placer.cost_of_arrow(lane);
        if cost < best.0 {
            best = (cost, lane);
        }
    }
    best.1
}
