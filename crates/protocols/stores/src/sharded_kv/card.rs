//! What the picture shows of the sharded store: the keys that each node holds, and the members that it knows of.

use super::{Members, Msg, NodeDisk, Op, Ret, Summary, Whole};
use crate::card::{DATA, value};
use netsplit_common::shared::kv::{self, Text};
use netsplit_common::shared::kv_card;
use netsplit_sim::NodeId;
use netsplit_sim::card::{Card, Content, Item, Row, words};

pub(super) fn node(disk: &NodeDisk) -> Card {
    let data = disk.store.iter().map(|(key, stored)| value(Some(key), stored.value.as_ref()));
    Card::new([Row::keys(DATA, data), Row::new(words("members", "成员"), members(&disk.members))])
}

pub(super) fn client(asks: Option<NodeId>) -> Card {
    Card::new([Row::new(words("asks", "询问"), asks.map(Item::Node))])
}

/// Their number first, because the names rarely fit.
fn members(members: &Members) -> impl Iterator<Item = Item> {
    [Item::number(members.all().count())].into_iter().chain(members.all().map(Item::Node))
}

pub(super) fn content(msg: &Msg) -> Content {
    match msg {
        Msg::Request { op: Op::Key(op), .. } => Content::new([kv_card::entry(op).into()]),
        Msg::Request { op, .. } => Content::new([Item::word(request(op).label)]),
        Msg::Response { ret, .. } => Content::new(result(None, ret)),
        Msg::Write { key, value: it, .. } => Content::new([value(Some(key), it.as_ref()).into()]),
        Msg::Written { .. } => Content::default().agreeing(true),
        Msg::Read { key, .. } => Content::new([Item::number(key)]),
        Msg::Found { stored: Some(stored), .. } => Content::new([value(None, stored.value.as_ref()).into()]),
        Msg::Found { stored: None, .. } => Content::new(kv_card::answer(None, &kv::Ret::Absent)),
        Msg::List { .. } => Content::default(),
        Msg::Listed { keys, .. } => Content::new(keys.iter().map(Item::number)),
        Msg::Transfer { entries } => {
            Content::new(entries.iter().map(|(key, it)| value(Some(key), it.value.as_ref()).into()))
        }
        Msg::Received { entries, .. } => Content::new(entries.iter().map(|(key, _)| Item::number(key))).agreeing(true),
        Msg::View { members: it } => Content::new(members(it)),
        Msg::ViewSeen { members: it } => Content::new(members(it)).heartbeat(true),
    }
}

pub(super) fn request(op: &Op) -> Row {
    match op {
        Op::Key(op) => kv_card::request(op),
        Op::Whole(Whole::Keys {}) => Row::new(words("list keys", "列出键"), []),
        Op::Whole(Whole::Stats {}) => Row::new(words("stats", "统计"), []),
        Op::Whole(Whole::Join {}) => Row::new(words("join", "加入"), []),
        Op::Whole(Whole::Leave {}) => Row::new(words("leave", "离开"), []),
    }
}

pub(super) fn answer(op: &Op, ret: &Ret) -> Vec<Item> {
    result(if let Op::Key(op) = op { Some(op.key()) } else { None }, ret)
}

fn result(key: Option<&Text>, ret: &Ret) -> Vec<Item> {
    match ret {
        Ret::Key(ret) => kv_card::answer(key.map(|key| &**key), ret),
        Ret::Whole(Summary::Keys(keys)) => keys.iter().map(Item::number).collect(),
        Ret::Whole(Summary::Stats(held)) => {
            held.iter().map(|(node, keys)| Item::group([Item::Node(*node), Item::number(keys)])).collect()
        }
        Ret::Whole(Summary::Done) => kv_card::answer(None, &kv::Ret::Ok),
        Ret::Whole(Summary::Refused) => vec![Item::refusal(words("refused", "被拒绝"))],
    }
}
