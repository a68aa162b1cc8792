//! What the picture shows of the causal store: the visible data, the writes that are held back, and what they wait for.

use super::{Deps, Msg, NodeDisk, Stored, Version};
use crate::card::{DATA, value};
use netsplit_common::shared::channel::Packet;
use netsplit_common::shared::kv::{Op, Ret, Text};
use netsplit_common::shared::kv_card;
use netsplit_sim::card::{Card, Content, Item, Row, words};
use netsplit_sim::ordered::Map;
use netsplit_sim::told;

pub(super) use kv_card::request;

/// `met` holds the dependencies that are known to be there, for each write that is held back.
pub(super) fn node(disk: &NodeDisk, met: &Map<Version, Deps>) -> Card {
    let data = disk
        .store
        .iter()
        .map(|(key, it)| value(Some(key), it.value.as_ref()).detailed(told!("#{}", "#{}", it.version.number)));
    let held =
        disk.waiting.values().flatten().map(|it| value(Some(&it.key), it.stored.value.as_ref()).settled(false).into());
    let missing = disk.waiting.values().filter_map(|queue| queue.front()).flat_map(|write| {
        let met = met.get(&write.stored.version);
        write.deps.iter().filter(move |it| met.is_none_or(|met| !met.contains(*it)))
    });
    Card::new([
        Row::keys(DATA, data),
        Row::new(words("held back", "暂缓"), held),
        Row::new(words("waits for", "等待"), missing.map(|(key, version)| dependency(key, *version))),
    ])
}

pub(super) fn client(context: &Deps) -> Card {
    Card::new([Row::new(words("has seen", "已看到"), context.iter().map(|(key, version)| dependency(key, *version)))])
}

fn stamp(version: Version) -> Item {
    Item::note(told!("#{}", "#{}", version.number))
}

fn dependency(key: &Text, version: Version) -> Item {
    Item::group([Item::number(key), stamp(version)])
}

fn write(key: &Text, written: Option<&Text>, deps: &Deps) -> Content {
    let after =
        deps.iter().map(|(key, at)| Item::group([Item::note(words("after", "依赖")), Item::number(key), stamp(*at)]));
    Content::new([value(Some(key), written).into()].into_iter().chain(after))
}

pub(super) fn content(msg: &Msg) -> Content {
    match msg {
        Msg::Get { key, .. } => Content::new([Item::number(key)]),
        Msg::Got { stored: None, .. } => Content::new(kv_card::answer(None, &Ret::Absent)),
        Msg::Got { stored: Some(Stored { version, value: it }), .. } => {
            Content::new([value(None, it.as_ref()).into(), stamp(*version)])
        }
        Msg::PutAfter { key, value, deps, .. } => write(key, value.as_ref(), deps),
        Msg::Done { version, .. } => Content::new([stamp(*version)]).agreeing(true),
        Msg::Replicate { packet: Packet::Data { body, .. } } => {
            write(&body.key, body.stored.value.as_ref(), &body.deps)
        }
        Msg::Replicate { packet: Packet::Receipt { .. } } => Content::default().agreeing(true).heartbeat(true),
        Msg::DepCheck { key, version, .. } => Content::new([dependency(key, *version)]),
        Msg::DepMet { key, version, .. } => Content::new([dependency(key, *version)]).agreeing(true),
    }
}

pub(super) fn answer(op: &Op, ret: &Ret) -> Vec<Item> {
    kv_card::answer(Some(op.key()), ret)
}
