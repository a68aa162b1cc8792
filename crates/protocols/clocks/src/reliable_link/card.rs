//! What the picture shows: the parcels that wait for an acknowledgement, those that are delivered, and those that came early.

use super::{Inbox, Msg, Op, Outbox, Parcel, Ret, Seq, Waiting};
use crate::card::DELIVERED;
use netsplit_sim::card::{Card, Content, Item, Row, Value, Words, words};
use netsplit_sim::ordered::Map;
use netsplit_sim::{NodeId, told};
use std::collections::VecDeque;

const UNACKED: Words = words("unacked", "未确认");

/// `tries` has an entry for each parcel in the window.
pub(super) fn sender(outbox: &Outbox, tries: &VecDeque<u32>) -> Card {
    Card::new([
        Row::new(UNACKED, outbox.parcels.iter().take(tries.len()).map(waiting)),
        Row::new(words("tries", "发送次数"), tries.iter().map(Item::number)),
        Row::new(words("queued", "排队"), outbox.parcels.iter().skip(tries.len()).map(waiting)),
    ])
    .with_requests()
}

pub(super) fn outbox(outbox: &Outbox) -> Card {
    let next = Row::new(words("next", "下一条"), [number(outbox.next)]);
    Card::new([Row::new(UNACKED, outbox.parcels.iter().map(waiting)), next]).with_requests()
}

pub(super) fn receiver(inboxes: &Map<NodeId, Inbox>, early: &Map<NodeId, Map<Seq, Parcel>>) -> Card {
    let last: Vec<&Parcel> = inboxes.values().flat_map(|inbox| &inbox.last).collect();
    let count: u64 = inboxes.values().map(|inbox| inbox.delivered).sum();
    let first = count + 1 - last.len() as u64;
    let due = |(from, inbox): (&NodeId, &Inbox)| {
        Item::group([number(inbox.due), Item::note(words("from", "来自")), Item::Node(*from)])
    };
    Card::new([
        Row::log(DELIVERED, first, count, |index| Value::new(&last[(index - first) as usize].text).into()),
        Row::new(words("too early", "提前到达"), early.values().flatten().map(|(seq, parcel)| pending(*seq, parcel))),
        Row::new(words("expects", "等待"), inboxes.iter().map(due)),
    ])
}

pub(super) fn content(msg: &Msg) -> Content {
    match msg {
        Msg::Data { seq, parcel, .. } => Content::new([Value::new(&parcel.text).into(), number(*seq)]),
        Msg::Ack { due } => Content::new([Item::note(words("expects", "等待")), number(*due)]),
    }
}

pub(super) fn request(Op::Send { text }: &Op) -> Row {
    Row::new(words("send", "发送"), [Value::new(text).into()])
}

pub(super) fn answer(ret: &Ret) -> Vec<Item> {
    vec![match ret {
        Ret::Delivered => Item::yes(DELIVERED),
        Ret::GaveUp => Item::refusal(words("gave up", "已放弃")),
        Ret::NotASender => Item::refusal(words("no sender", "不是发送方")),
    }]
}

fn waiting(Waiting { seq, parcel }: &Waiting) -> Item {
    pending(*seq, parcel)
}

fn pending(seq: Seq, parcel: &Parcel) -> Item {
    Item::group([Value::new(&parcel.text).settled(false).into(), number(seq)])
}

fn number(seq: Seq) -> Item {
    Item::word(told!("#{seq}", "#{seq}"))
}
