//! What the picture shows: the running clock of each node, and the measurement that it goes by.

use super::client::Sample;
use super::{Client, Msg, Nanos, Op, Ret, Server};
use crate::card::CLOCK;
use netsplit_sim::Time;
use netsplit_sim::card::{Card, Content, Item, Row, words};

pub(super) fn client(client: &Client, machine: Time) -> Card {
    let best = client.samples.iter().find(|sample| Some(sample.nth) == client.goes_by());
    let source = best.into_iter().flat_map(|it| [Item::Node(it.server), distance('±', it.round_trip.0 / 2)]);
    let mut clock = *client.clock();
    let shown = clock.look(machine);
    let ahead = Some(clock.ahead().0).filter(|ahead| *ahead > 0);
    Card::new([
        Row::new(CLOCK, [time(shown)]),
        Row::new(words("set by", "依据"), source),
        Row::new(words("ahead", "超前"), ahead.map(|ahead| distance('+', ahead))),
        Row::new(words("round trip", "往返时间"), best.map(|it| time(it.round_trip.0))),
        Row::new(words("estimate", "估计"), best.map(|it| estimate(client, it))),
    ])
    .with_requests()
}

/// The server's time, plus the answer's assumed age.
fn estimate(client: &Client, sample: &Sample) -> Item {
    let age = client.settings().half(sample.round_trip);
    let (answer, sum) = (sample.estimate.saturating_sub(age) / 1_000_000, sample.estimate / 1_000_000);
    Item::number(format_args!("{answer} + {} = {sum} ms", sum - answer))
}

/// A Berkeley server also shows how far each clock was ahead of its own.
pub(super) fn server(server: &Server, machine: Time) -> Card {
    let readings = server.ahead.iter().map(|(node, ahead)| Item::group([Item::Node(*node), offset(*ahead)]));
    let readings = server.is_polling().then(|| Row::new(words("readings", "读数"), readings));
    Card::new([Row::new(CLOCK, [time(server.clock().at(machine))])].into_iter().chain(readings)).with_requests()
}

pub(super) fn content(msg: &Msg) -> Content {
    match msg {
        Msg::Ask { .. } | Msg::Poll { .. } => Content::default(),
        Msg::Tell { time: shown, .. } | Msg::Reading { time: shown, .. } => Content::new([time(*shown)]),
        Msg::Adjust { by } => Content::new([offset(*by)]),
    }
}

pub(super) fn request(op: &Op) -> Row {
    match op {
        Op::Sync {} => Row::new(words("sync", "同步"), [Item::word(CLOCK)]),
        Op::Read {} => Row::new(words("read", "读取"), [Item::word(CLOCK)]),
    }
}

pub(super) fn answer(ret: &Ret) -> Vec<Item> {
    match ret {
        Ret::Ok => vec![Item::yes(words("started", "已开始"))],
        Ret::Time(shown) => vec![time(*shown)],
    }
}

/// Always in milliseconds: seconds would hide the differences between clocks.
fn time(nanos: Nanos) -> Item {
    Item::number(format_args!("{} ms", nanos / 1_000_000))
}

fn offset(nanos: i64) -> Item {
    distance(if nanos < 0 { '-' } else { '+' }, nanos.unsigned_abs())
}

/// With one decimal below 10 ms.
fn distance(sign: char, nanos: Nanos) -> Item {
    match nanos / 1_000_000 {
        millis @ 0..10 => Item::number(format_args!("{sign}{millis}.{} ms", nanos / 100_000 % 10)),
        millis => Item::number(format_args!("{sign}{millis} ms")),
    }
}
