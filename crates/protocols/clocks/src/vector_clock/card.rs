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
        Ret::Unheard => return vec![Item::no(words("not heard", "未听说"))],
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

#[cfg(test)]
mod tests {
    use super::super::{Config, VectorClock};
    use super::*;
    use netsplit_lab::{Plan, constant, n};

    #[test]
    fn the_vector_travels_on_the_message_and_stays_on_the_disk() {
        let config = Config { spontaneous: false, ..Config::default() };
        let mut lab = Plan::<VectorClock> { config, link: constant(5), ..Plan::of(&[3]) }.start();
        lab.ask(n(1), Op::Send { to: n(3) }).run(1);
        assert_eq!(lab.contents(), ["Note [2]"]);
        assert_eq!(lab.run(10).card(n(3)), "clock [2 0 2]");
        let compare = Op::Compare { a: n(1), b: n(3) };
        let ret = lab.ask(n(3), compare.clone()).run(1).last_reply().expect("an answer");
        assert_eq!(Content::new(answer(&compare, &ret)).text(&[]).en, "n1 before n3");
        assert_eq!(lab.crash(n(3)).card(n(3)), "clock [2 0 3]");
    }
}
