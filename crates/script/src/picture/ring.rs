//! The marks of a ring. Without `positions`, the nodes stand evenly round it, in their order.

use super::{Given, Mark};
use crate::mistake::Wrong;
use crate::value::Value;
use netsplit_common::picture::{ArcStyle, Ring, RingArrow, Tint};
use netsplit_sim::NodeId;
use netsplit_sim::card::Item;

pub(super) const MARKS: &[Mark] = &[
    Mark { name: "positions", takes: &["count"], optional: 0 },
    Mark { name: "node", takes: &["node", "label", "tint", "position"], optional: 3 },
    Mark { name: "key", takes: &["position", "text", "tint"], optional: 1 },
    Mark { name: "arc", takes: &["start", "end", "tint"], optional: 1 },
    Mark { name: "token", takes: &["start", "end", "label"], optional: 0 },
    Mark { name: "next", takes: &["node", "successor"], optional: 0 },
    Mark { name: "fingers", takes: &["node", "list"], optional: 0 },
    Mark { name: "focus", takes: &["node"], optional: 0 },
    Mark { name: "hop", takes: &["sender", "receiver"], optional: 0 },
    Mark { name: "pending", takes: &["sender", "receiver", "text"], optional: 0 },
    Mark { name: "section", takes: &["title", "list"], optional: 0 },
    Mark { name: "queued", takes: &["label"], optional: 0 },
    Mark { name: "messages", takes: &[], optional: 0 },
];

/// The positions from one node to the next, unless the script says how many there are.
const STEP: u64 = 16;
/// A list names at most so many nodes.
const MOST_NODES: usize = 64;

pub(super) fn draw(ring: &mut Ring, given: &Given) -> Result<(), Wrong> {
    if ring.size == 0 {
        ring.size = STEP * given.nodes.max(1) as u64;
    }
    match given.mark.name {
        "positions" => match given.value(0) {
            Value::Number(count @ 1..=0x1_0000_0000) => ring.size = *count as u64,
            _ => return Err(given.expected(0, "a number from 1 to 4294967296", " 1 到 4294967296 的数")),
        },
        "node" => {
            let (node, tint) = (given.node(0)?, tint(given, 2)?);
            let position = position(ring, given, if *given.value(3) == Value::None { 0 } else { 3 })?;
            ring.members.retain(|member| member.node != node);
            let member = ring.add_member(node, Some(position));
            (member.label, member.tint) = (given.label(1), tint);
        }
        "key" => {
            let (position, tint) = (position(ring, given, 0)?, tint(given, 2)?);
            ring.add_key(position, given.words(1)).tint = tint;
        }
        "arc" => ring.add_arc(position(ring, given, 0)?, position(ring, given, 1)?, tint(given, 2)?, ArcStyle::Thick),
        "token" => add_token(ring, given)?,
        "next" => ring.arrows.push((given.node(0)?, given.node(1)?, RingArrow::Next)),
        "fingers" => {
            let node = given.node(0)?;
            ring.arrows.extend(nodes(given, 1)?.into_iter().map(|finger| (node, finger, RingArrow::Finger)));
        }
        "focus" => ring.focus = Some(given.node(0)?),
        "hop" => ring.arrows.push((given.node(0)?, given.node(1)?, RingArrow::Hop)),
        "pending" => ring.arrows.push((given.node(0)?, given.node(1)?, RingArrow::Pending(given.words(2)))),
        "section" => {
            let section = ring.section.get_or_insert_default();
            (section.title, section.inside) = (given.words(0), nodes(given, 1)?);
        }
        "queued" => ring.section.get_or_insert_default().queue.push(Item::group(given.label(0))),
        _ => ring.labels_messages = true,
    }
    Ok(())
}

/// A token stands halfway between its two positions.
fn add_token(ring: &mut Ring, given: &Given) -> Result<(), Wrong> {
    let (start, end) = (position(ring, given, 0)?, position(ring, given, 1)?);
    let middle = start + ((end + ring.size - start) % ring.size / 2).max(1);
    ring.add_arc(start, middle, Tint::Marked, ArcStyle::Trail(0, Item::group(given.label(2))));
    Ok(())
}

/// A number, or a node for its position.
fn position(ring: &Ring, given: &Given, nth: usize) -> Result<u64, Wrong> {
    match given.value(nth) {
        Value::Number(number) => Ok(number.rem_euclid(ring.size as i64) as u64),
        Value::Node(node) => {
            let drawn = ring.members.iter().find(|member| member.node == *node).and_then(|member| member.position);
            Ok(drawn.unwrap_or(node.index() as u64 * ring.size / given.nodes.max(1) as u64) % ring.size)
        }
        _ => Err(given.expected(nth, "a number or a node", "数或节点")),
    }
}

fn nodes(given: &Given, nth: usize) -> Result<Vec<NodeId>, Wrong> {
    let node = |item: &Value| if let Value::Node(node) = item { Some(*node) } else { None };
    let nodes = given.value(nth).items().ok().and_then(|items| items.iter().take(MOST_NODES).map(node).collect());
    nodes.ok_or_else(|| given.expected(nth, "a list of nodes", "节点的列表"))
}

fn tint(given: &Given, nth: usize) -> Result<Tint, Wrong> {
    let tints =
        [("plain", &Tint::Plain), ("active", &Tint::Active), ("marked", &Tint::Marked), ("alarm", &Tint::Alarm)];
    given.choice(nth, &tints).cloned()
}
