//! What the picture shows of the quorum store: each node's versions and hints, and the answers that a client collects.

use super::{
    Bug, Client, Doubt, Msg, NodeDisk, Op, Order, Phase, QuorumKv, Record, Ret, Settings, Siblings, Text, Trouble,
    View, Work,
};
use crate::card::{ANSWERS, DATA, value};
use netsplit_common::shared::commit::Outcome;
use netsplit_common::shared::disk_card::with_crashed;
use netsplit_common::shared::kv_card;
use netsplit_sim::card::{Card, Content, Item, MOST_VALUES, Quorum, Row, RowKind, Value, words};
use netsplit_sim::ordered::Map;
use netsplit_sim::{NodeId, Span, World, told};

pub(super) use kv_card::request;

/// The data, and below it the locked keys if a primary orders the writes, or else the hints.
pub(super) fn node<'a>(settings: &Settings, disk: &NodeDisk, in_doubt: impl Iterator<Item = &'a Doubt>) -> Card {
    let data = disk.store.iter().flat_map(|(key, siblings)| versions(Some(key), siblings));
    let pending = |key, siblings| versions(Some(key), siblings).map(|it| Item::from(it.settled(false)));
    let second = if settings.primary_decides() {
        let locked = in_doubt.flat_map(|it| versions(Some(&it.key), &it.siblings));
        Row::new(words("prepared", "已准备"), locked.map(|it| it.settled(false).into()))
    } else {
        let hints = disk.hints.iter().flat_map(|(home, held)| held.iter().map(move |(key, it)| (*home, key, it)));
        let hint = |(home, key, siblings)| Item::group(pending(key, siblings).chain(for_home(home)));
        Row::new(words("hints", "代管"), hints.map(hint))
    };
    let first = disk.store.values().next().map(|siblings| version_vector(settings, siblings));
    let version = (settings.config.order == Order::Versions).then(|| Row::new(words("version", "版本"), first));
    let card = Card::new([Row::keys(DATA, data), second].into_iter().chain(version));
    // If keys have different homes, no one count describes a side of a partition.
    match settings.nodes.len() {
        all if all != settings.home_count() => card,
        all if settings.primary_decides() => card.voting(all, all),
        all => card.voting(settings.write_quorum(), all),
    }
}

/// A version vector has an entry for each writer: for each node if primaries write, and else for each client, with the
/// clients' names after it.
fn version_vector(settings: &Settings, siblings: &Siblings) -> Item {
    let known: Map<NodeId, u64> = siblings.known.vector().collect();
    let vector = |writers: &[NodeId]| Item::Vector(writers.iter().map(|it| known.get(it).map_or(0, |n| *n)).collect());
    if settings.primary_decides() {
        return vector(&settings.nodes);
    }
    Item::group([vector(&settings.clients)].into_iter().chain(settings.clients.iter().copied().map(Item::Node)))
}

/// A crashed node is still bound by what it has prepared. Only the end of its log is searched for that.
pub(super) fn disk(settings: &Settings, disk: &NodeDisk) -> Card {
    let mut in_doubt = Map::new();
    for record in &disk.log[disk.log.len().saturating_sub(4 * MOST_VALUES)..] {
        match record {
            Record::Prepared { txn, doubt } => in_doubt.insert(*txn, doubt),
            Record::Decided { txn, .. } | Record::Refused { txn, .. } => in_doubt.remove(txn),
        };
    }
    node(settings, disk, in_doubt.into_values())
}

pub(super) fn client(client: Option<&Client>) -> Card {
    let votes = client.and_then(|client| {
        let (_, work) = client.current()?;
        Some(Item::votes(work.answers.keys().copied(), needed(client.settings(), work)))
    });
    Card::new([Row::new(ANSWERS, votes)])
}

fn needed(settings: &Settings, work: &Work) -> usize {
    match work.phase {
        Phase::Ask => settings.read_quorum(),
        Phase::Put => settings.write_quorum(),
        Phase::Primary => 1,
    }
}

fn versions<'a>(key: Option<&'a Text>, siblings: &'a Siblings) -> impl Iterator<Item = Value> + 'a {
    siblings.versions.values().map(move |written| value(key, written.value.as_ref()))
}

fn for_home(home: NodeId) -> [Item; 2] {
    [Item::note(words("for", "给")), Item::Node(home)]
}

pub(super) fn content(msg: &Msg) -> Content {
    let items = |key, siblings| versions(key, siblings).map(Item::Value);
    match msg {
        Msg::Read { key, .. } => Content::new([Item::number(key)]),
        Msg::Have { siblings, .. } if siblings.versions.is_empty() => {
            Content::new([Item::refusal(words("no value", "没有值"))])
        }
        Msg::Have { siblings, .. } => Content::new(items(None, siblings)),
        Msg::Write { key, siblings, .. } | Msg::HandOn { key, siblings } => Content::new(items(Some(key), siblings)),
        Msg::Wrote { .. } => Content::default().agreeing(true),
        Msg::Hold { home, key, siblings, .. } => Content::new(items(Some(key), siblings).chain(for_home(*home))),
        Msg::Held { home, .. } => Content::new(for_home(*home)).agreeing(true),
        Msg::Taken { key, .. } => Content::new([Item::number(key)]).agreeing(true),
        Msg::Compare { .. } => Content::default().heartbeat(true),
        Msg::Differ { .. } => Content::default().agreeing(false),
        Msg::Exchange { entries, .. } => Content::new(entries.iter().flat_map(|(key, it)| items(Some(key), it))),
        Msg::Ask { op, .. } => Content::new([kv_card::entry(op).into()]),
        Msg::Told { ret, .. } => Content::new(result(None, ret)),
        Msg::Prepare { doubt, .. } => {
            Content::new(versions(Some(&doubt.key), &doubt.siblings).map(|it| it.settled(false).into()))
        }
        Msg::Vote { yes, .. } => Content::default().agreeing(*yes),
        Msg::Decision { outcome: Outcome::Aborted, .. } => Content::new([Item::refusal(words("abort", "中止"))]),
        Msg::Decision { .. } => Content::new([Item::yes(words("commit", "提交"))]),
        Msg::Inquire { .. } => Content::default(),
    }
}

/// The time stamp of a copy, if it comes from the writer's clock and decides which write wins.
pub(super) fn clock_stamp(settings: &Settings, siblings: &Siblings) -> Option<Item> {
    if !settings.broken(Bug::LastWriteWins) || siblings.versions.is_empty() {
        return None;
    }
    let millis = siblings.stamp() / Span::millis(1).0;
    Some(Item::note(told!("stamp {millis} ms", "时间戳 {millis} ms")))
}

/// [`content`], with the version vector or the time stamp of a value that is written or read.
pub(super) fn content_in(world: &World<QuorumKv>, msg: &Msg) -> Content {
    let mut content = content(msg);
    if let Msg::Write { siblings, .. } | Msg::Have { siblings, .. } = msg
        && !siblings.versions.is_empty()
        && let Some(View::Client(client)) = world.ids().filter_map(|id| world.view(id)).last()
        && client.settings().config.order == Order::Versions
    {
        let settings = client.settings();
        content.items.push(clock_stamp(settings, siblings).unwrap_or_else(|| version_vector(settings, siblings)));
    }
    content
}

pub(super) fn answer(op: &Op, ret: &Ret) -> Vec<Item> {
    result(Some(op.key()), ret)
}

fn result(key: Option<&Text>, ret: &Ret) -> Vec<Item> {
    match ret {
        Ret::Key(ret) => kv_card::answer(key.map(|key| &**key), ret),
        Ret::Trouble(Trouble::Disagree(values)) => {
            let values = values.iter().map(|it| value(key, Some(it)).into());
            values.chain([Item::note(words("conflict", "冲突"))]).collect()
        }
        Ret::Trouble(Trouble::Unavailable) => vec![Item::refusal(words("unavailable", "不可用"))],
    }
}

/// During a read of a key whose homes disagree: who has the newest versions, and who has answered.
pub(super) fn quorums(world: &World<QuorumKv>) -> Vec<Quorum> {
    let reading = world.ids().find_map(|id| match world.view(id)? {
        View::Client(client) => Some((id, client, client.work().values().rev().find(|work| work.phase == Phase::Ask)?)),
        View::Node(_) => None,
    });
    let Some((id, client, work)) = reading else { return Vec::new() };
    let (settings, key) = (client.settings(), work.op.key());
    let copy = |id| if let View::Node(node) = world.view(id)? { Some((id, node.siblings(key))) } else { None };
    let copies: Vec<(NodeId, Siblings)> = settings.homes(key).into_iter().filter_map(copy).collect();
    let mut newest = Siblings::default();
    copies.iter().for_each(|(_, it)| settings.put_together(&mut newest, it));
    let holders: Vec<NodeId> =
        copies.iter().filter(|(_, it)| it.versions == newest.versions).map(|(id, _)| *id).collect();
    if holders.is_empty() || holders.len() == copies.len() {
        return Vec::new();
    }
    let kept: Vec<Item> = versions(Some(key), &newest).map(Item::Value).collect();
    let has_newest = |row: &Row| row.kind == RowKind::Keys && kept.iter().all(|it| row.items.contains(it));
    let holders = with_crashed(world, holders, &has_newest);
    let stored = [Item::note(words("stored", "已存储"))].into_iter().chain(kept);
    let answered = [Item::note(words("answered", "已响应")), Item::Node(id)];
    vec![
        Quorum::new(stored, holders, settings.write_quorum()),
        Quorum::new(answered, work.answers.keys().copied(), settings.read_quorum()),
    ]
}
