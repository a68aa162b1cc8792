//! Pieces that the cards of several protocols of this family share.

use netsplit_sim::NodeId;
use netsplit_sim::card::{Item, Row, Value, Words, words};

pub const CLOCK: Words = words("clock", "时钟");
pub const DELIVERED: Words = words("delivered", "已交付");
pub const WAITS_FOR: Words = words("waits for", "等待");

/// A vector with zeros for the processes that have no entry. `entries` are sorted by process.
pub fn vector(entries: impl Iterator<Item = (NodeId, u64)>) -> Item {
    let mut all = Vec::new();
    for (process, count) in entries {
        all.resize(process.index(), 0);
        all.push(count);
    }
    Item::Vector(all)
}

pub fn local_event() -> Row {
    Row::new(words("event", "事件"), [Item::word(words("local", "本地"))])
}

pub fn send_to(node: NodeId) -> Row {
    Row::new(words("send to", "发往"), [Item::Node(node)])
}

pub fn broadcast(text: &str) -> Row {
    Row::new(words("broadcast", "广播"), [Value::new(text).into()])
}

pub fn no_link() -> Item {
    Item::refusal(words("no link", "没有链路"))
}
