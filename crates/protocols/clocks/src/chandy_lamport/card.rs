//! What the picture shows: the money of each branch, and its part of a snapshot. Money that travels is a value, so that a
//! transfer has the same colour on its message and in the snapshot.

use super::{Body, ChandyLamport, Money, Op, Recording, Ret, Snapshot};
use crate::card::{WAITS_FOR, no_link};
use netsplit_common::picture;
use netsplit_common::shared::channel::Packet;
use netsplit_sim::card::{Card, Content, Item, Row, Value, words};
use netsplit_sim::ordered::Map;
use netsplit_sim::{NodeId, World, told};

/// Shows an unfinished snapshot if there is one. A branch does not remember in which order it finished the others, so the
/// one with the highest number stands for them, with its name.
pub(super) fn branch(money: Option<Money>, recordings: &Map<Snapshot, Recording>) -> Card {
    let shown = recordings.iter().max_by_key(|(snapshot, recording)| (!recording.open.is_empty(), snapshot.nth));
    let recorded = shown.into_iter().flat_map(|(snapshot, recording)| [Item::number(recording.money), name(snapshot)]);
    let channels = shown.into_iter().flat_map(|(_, recording)| &recording.channels).filter(|(_, amount)| **amount > 0);
    let in_transit = channels.map(|(from, amount)| {
        Item::group([Value::new(amount).into(), Item::note(words("from", "来自")), Item::Node(*from)])
    });
    let open = shown.into_iter().flat_map(|(_, recording)| recording.open.iter().copied().map(Item::Node));
    Card::new([
        Row::new(words("money", "金额"), money.map(Item::number)),
        Row::new(words("recorded", "已记录"), recorded),
        Row::new(words("in transit", "在途"), in_transit),
        Row::new(WAITS_FOR, open),
    ])
    .with_requests()
}

pub(super) fn content(msg: &Packet<Body>) -> Content {
    match msg {
        Packet::Data { body: Body::Transfer { amount }, .. } => Content::new([Value::new(amount).into()]),
        Packet::Data { body: Body::Marker { snapshot }, .. } => Content::new([name(snapshot)]),
        Packet::Receipt { .. } => Content::default().heartbeat(true),
    }
}

pub(super) fn request(op: &Op) -> Row {
    match op {
        Op::Transfer { to, amount } => {
            let to = Item::group([Item::note(words("to", "给")), Item::Node(*to)]);
            Row::new(words("send", "转账"), [Value::new(amount).into(), to])
        }
        Op::Snapshot {} => Row::new(words("start", "开始"), [Item::word(words("snapshot", "快照"))]),
    }
}

pub(super) fn answer(ret: &Ret) -> Vec<Item> {
    match ret {
        Ret::Sent(amount) => vec![Item::yes(words("sent", "已转出")), Value::new(amount).into()],
        Ret::NoLink => vec![no_link()],
        Ret::Recorded { money, in_channels } => vec![Item::number(format_args!("{money} + {in_channels}"))],
    }
}

/// The latest snapshot of each branch that has started one.
pub(super) fn snapshots(world: &World<ChandyLamport>) -> Vec<picture::Snapshot> {
    let branches = || world.ids().filter_map(|id| Some((id, world.view(id)?)));
    let mut latest: Map<NodeId, Snapshot> = Map::new();
    for snapshot in branches().flat_map(|(_, branch)| branch.recordings().keys().copied()) {
        let known = latest.entry(snapshot.initiator).or_insert(snapshot);
        *known = snapshot.max(*known);
    }
    let (count, each) = (world.ids().count(), branches().next().map_or(0, |(_, it)| it.settings().config.money));
    let describe = |snapshot: &Snapshot| {
        let parts: Vec<_> = branches().filter_map(|(id, it)| Some((id, it.recordings().get(snapshot)?))).collect();
        let is_complete = parts.len() == count && parts.iter().all(|(_, it)| it.open.is_empty());
        let id = u64::from(snapshot.initiator.0) << 32 | u64::from(snapshot.nth);
        let all = is_complete.then_some(each * count as Money);
        picture::Snapshot::new(id, parts.iter().map(|(id, _)| *id), sum(&parts, all))
    };
    latest.values().map(describe).collect()
}

/// `Recorded: 100 at n1 + 70 at n2 + 30 in transit = 200`. A complete snapshot is compared with `all` the money of the bank.
fn sum(parts: &[(NodeId, &Recording)], all: Option<Money>) -> Vec<Item> {
    let sign = |text: &'static str| Item::note(told!("{text}", "{text}"));
    let mut items = vec![Item::note(words("Recorded:", "已记录："))];
    for (nth, (node, part)) in parts.iter().enumerate() {
        let term = [Item::number(part.money), Item::note(words("at", "在")), Item::Node(*node)];
        items.push(Item::group((nth > 0).then(|| sign("+")).into_iter().chain(term)));
    }
    let in_transit: Money = parts.iter().flat_map(|(_, part)| part.channels.values()).sum();
    if in_transit > 0 {
        items.push(Item::group([sign("+"), Value::new(in_transit).into(), Item::note(words("in transit", "在途"))]));
    }
    let total: Money = parts.iter().map(|(_, part)| part.total()).sum();
    let result = |verdict: Item| Item::group([sign("="), Item::number(total), verdict]);
    items.push(match all {
        None => sign("+ …"),
        Some(all) if all == total => result(Item::yes(words("all the money", "分毫不差"))),
        Some(all) => result(Item::no(told!("the bank has {all}", "银行共有 {all}"))),
    });
    items
}

/// Who started a snapshot, and its number there.
fn name(snapshot: &Snapshot) -> Item {
    Item::group([Item::Node(snapshot.initiator), Item::note(told!("#{}", "#{}", snapshot.nth))])
}
