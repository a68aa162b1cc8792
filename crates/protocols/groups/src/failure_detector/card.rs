//! What the picture shows: whom a node suspects and trusts, and how near each silence is to a suspicion.

use super::{Disk, FailureDetector, Msg, Peer, Ret};
use netsplit_sim::card::{Card, Content, Item, Row, Words, words};
use netsplit_sim::{NodeId, Time, told};

const SUSPECTS: Words = words("suspects", "怀疑");
/// No more bars fit on a card, and each takes a pass over the window of φ.
const BARS: usize = 4;

pub(super) fn node(node: &FailureDetector, clock: Time) -> Card {
    let peers = node.peers();
    let bar = |(neighbour, peer): (&NodeId, &Peer)| {
        let value = peer.arrivals.suspicion(clock, &node.settings().config);
        Item::group([Item::Node(*neighbour), Item::Bar { value, of: 1_000 }])
    };
    let mut bars = Row::new(words("silence", "静默"), peers.iter().take(BARS).map(bar));
    bars.more = peers.len().saturating_sub(BARS) as u64;
    let trusted = peers.iter().filter(|(_, peer)| !peer.suspected).map(|(neighbour, _)| Item::Node(*neighbour));
    let longest = peers.iter().min_by_key(|(_, peer)| peer.arrivals.latest);
    let longest =
        longest.map(|(it, peer)| Item::group([Item::Node(*it), Item::Span(clock.since(peer.arrivals.latest))]));
    Card::new([
        Row::new(SUSPECTS, node.suspects().map(Item::Node)),
        bars,
        Row::new(words("longest", "最久"), longest),
        Row::new(words("trusts", "信任"), trusted),
    ])
    .with_requests()
}

pub(super) fn disk(disk: &Disk) -> Card {
    Card::new([Row::new(words("epoch", "Epoch"), [Item::number(disk.epoch)])]).with_requests()
}

pub(super) fn content(Msg::Heartbeat { number, .. }: &Msg) -> Content {
    Content::new([Item::note(told!("#{number}", "#{number}"))]).heartbeat(true)
}

pub(super) fn request() -> Row {
    Row::new(words("list", "列出"), [Item::word(words("suspects", "被怀疑者"))])
}

pub(super) fn answer(Ret::Suspects(suspects): &Ret) -> Vec<Item> {
    if suspects.is_empty() {
        return vec![Item::word(words("nobody", "没有"))];
    }
    suspects.iter().copied().map(Item::Node).collect()
}
