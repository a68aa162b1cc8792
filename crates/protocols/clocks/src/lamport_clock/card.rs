//! What the picture shows: the clock of each process, and its broadcasts in the order of their stamps.

use super::process::Disk;
use super::{Body, Msg, Op, Ret, Stamp, Text};
use crate::card::{CLOCK, WAITS_FOR, broadcast, local_event, no_link, send_to};
use netsplit_common::shared::channel::Packet;
use netsplit_sim::card::{Card, Content, Item, Row, Value, words};
use netsplit_sim::{NodeId, told};

/// The delivered broadcasts are solid, and the queue follows them dashed. `awaited` holds up the front of the queue.
pub(super) fn process(disk: &Disk, awaited: Option<NodeId>) -> Card {
    let queue: Vec<&(Stamp, Text)> = disk.queue.values().collect();
    let delivered = disk.delivered.len();
    let entry = |index: u64| {
        let at = index as usize - 1;
        let (stamp, text) = disk.delivered.get(at).unwrap_or_else(|| queue[at - delivered]);
        let stamp = told!("{} at n{}", "{}，n{}", stamp.clock, stamp.process.0 + 1);
        Value::new(text).settled(at < delivered).detailed(stamp).into()
    };
    Card::new([
        Row::clock(CLOCK, Item::number(disk.clock)),
        Row::log(words("order", "顺序"), 1, (delivered + queue.len()) as u64, entry),
        Row::new(WAITS_FOR, awaited.map(Item::Node)),
    ])
    .with_requests()
}

pub(super) fn content(msg: &Msg) -> Content {
    let mut items = vec![Item::number(msg.clock)];
    if let Packet::Data { body, .. } = &msg.packet {
        if let Body::Request { text, .. } = body {
            items.push(Value::new(text).settled(false).into());
        }
        // What is sent again keeps its first stamp.
        if body.clock() != msg.clock {
            items.push(Item::group([Item::note(words("stamp", "时间戳")), Item::number(body.clock())]));
        }
    }
    Content::new(items)
}

pub(super) fn request(op: &Op) -> Row {
    match op {
        Op::Local {} => local_event(),
        Op::Send { to } => send_to(*to),
        Op::Broadcast { text } => broadcast(text),
    }
}

pub(super) fn answer(ret: &Ret) -> Vec<Item> {
    match ret {
        Ret::At(clock) => vec![Item::note(CLOCK), Item::number(clock)],
        Ret::Delivered(nth) => vec![Item::yes(told!("delivered as no. {nth}", "第 {nth} 个交付"))],
        Ret::NoLink => vec![no_link()],
    }
}
