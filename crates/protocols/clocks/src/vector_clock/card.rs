//! What the picture shows: the vector of each process, and the vector on each message.

use super::{Note, Op, Order, Ret, Vector};
use crate::card::{CLOCK, local_event, no_link, send_to, vector};
use netsplit_sim::card::{Card, Content, Item, Row, words};

pub(super) fn process(clock: &Vector) -> Card {
    Card::new([Row::clock(CLOCK, vector(clock.entries()))]).with_requests()
}

pub(super) fn content(note: &Note) -> Content {
    Content::new([vector(note.stamp.entries())])
}

pub(super) fn request(op: &Op) -> Row {
    match *op {
        Op::Local {} => local_event(),
        Op::Send { to } => send_to(to),
        Op::Compare { a, b } => Row::new(words("compare", "比较"), [Item::Node(a), Item::Node(b)]),
    }
}

pub(super) fn answer(op: &Op, ret: &Ret) -> Vec<Item> {
    let order = match ret {
        Ret::At(event) => return vec![Item::note(words("event", "事件")), Item::number(event)],
        Ret::Unheard => return vec![Item::refusal(words("not heard", "未听说"))],
        Ret::NoLink => return vec![no_link()],
        Ret::Is(Order::Concurrent) => return vec![Item::word(words("concurrent", "并发"))],
        Ret::Is(Order::Equal) => return vec![Item::word(words("equal", "相等"))],
        Ret::Is(Order::Before) => Item::note(words("before", "先于")),
        Ret::Is(Order::After) => Item::note(words("after", "后于")),
    };
    match *op {
        Op::Compare { a, b } => vec![Item::group([Item::Node(a), order, Item::Node(b)])],
        Op::Local {} | Op::Send { .. } => vec![order],
    }
}
