//! What the picture shows: the data of a node, whom it hears, and whose pongs are missing.

use super::{Msg, Op, PingNode, Ret, Text};
use crate::card::WAITS_FOR;
use netsplit_sim::card::{Card, Content, Item, Row, Value, words};
use netsplit_sim::ordered::Map;
use netsplit_sim::{NodeId, Process};

pub(super) fn node(node: &PingNode) -> Card {
    let missing = node.asked().values().next_back();
    // A tick marks those that have answered the ping that still waits.
    let neighbour = |id: &NodeId| match missing {
        Some(missing) if !missing.contains(id) => Item::group([Item::Node(*id), Item::yes(words("pong", "pong"))]),
        Some(_) => Item::group([Item::Node(*id)]),
        None => Item::Node(*id),
    };
    Card::new([
        data(node.disk()),
        Row::new(words("hears", "能听到"), node.heard.union(&node.hears).map(neighbour)),
        Row::new(WAITS_FOR, missing.into_iter().flatten().copied().map(Item::Node)),
    ])
    .with_requests()
}

pub(super) fn disk(kept: &Map<Text, Text>) -> Card {
    Card::new([data(kept)]).with_requests()
}

fn data(data: &Map<Text, Text>) -> Row {
    Row::keys(words("data", "数据"), data.iter().map(|(key, value)| Value::keyed(key, value)))
}

pub(super) fn content(msg: &Msg) -> Content {
    match msg {
        Msg::Ping { .. } | Msg::Pong { .. } => Content::default(),
        Msg::Data { key, value } => Content::new([Value::keyed(key, value).into()]),
        Msg::Heartbeat => Content::default().heartbeat(true),
    }
}

pub(super) fn request(op: &Op) -> Row {
    match op {
        Op::Ping {} => Row::new(words("ping", "ping"), [Item::word(words("neighbours", "所有邻居"))]),
        Op::Store { key, value } => Row::new(words("store", "存储"), [Value::keyed(key, value).into()]),
        Op::Read { key } => Row::new(words("read", "读取"), [Item::number(key)]),
    }
}

pub(super) fn answer(op: &Op, ret: &Ret) -> Vec<Item> {
    vec![match (op, ret) {
        (_, Ret::Ok) => Item::yes(words("ok", "成功")),
        (Op::Read { key }, Ret::Value(value)) => Value::keyed(key, value).into(),
        (_, Ret::Value(value)) => Value::new(value).into(),
        (_, Ret::Absent) => Item::word(words("no value", "没有值")),
    }]
}
