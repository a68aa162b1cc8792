//! What the picture shows of ABD: each server's values with their tags, and the two phases of a client.

use super::{Abd, Client, Msg, Phase, Register, ServerDisk, Settings, Tag, View};
use crate::card::{ANSWERS, DATA, value};
use netsplit_common::shared::disk_card::with_crashed;
use netsplit_common::shared::kv::{Op, Ret, Text};
use netsplit_common::shared::kv_card;
use netsplit_sim::card::{Card, Content, Item, Quorum, Row, words};
use netsplit_sim::{World, told};

pub(super) use kv_card::request;

pub(super) fn server(settings: &Settings, ServerDisk { registers }: &ServerDisk) -> Card {
    let data = registers
        .iter()
        .map(|(key, it)| value(Some(key), it.value.as_ref()).detailed(told!("tag {}", "标签 {}", it.tag.number)));
    let tags = registers.iter().map(|(key, it)| key_and_tag(key, it.tag));
    Card::new([Row::keys(DATA, data), Row::new(words("tags", "标签"), tags)])
        .voting(settings.enough(), settings.servers.len())
}

/// The value that a client has found or is storing, and who has answered in this phase.
pub(super) fn client(client: Option<&Client>) -> Card {
    let found = words("found", "已找到");
    let Some((client, work)) = client.and_then(|client| Some((client, client.work()?))) else {
        return Card::new([Row::new(ANSWERS, []), Row::new(found, [])]);
    };
    let label = if work.phase == Phase::Query { found } else { words("stores", "存入") };
    let votes = Item::votes(work.answered.iter().copied(), client.settings().enough());
    let known = work.register.tag.writer.map(|_| register(Some(&work.key), &work.register));
    Card::new([Row::new(ANSWERS, [votes]), Row::new(label, known.into_iter().flatten())])
}

fn tag(tag: Tag) -> impl Iterator<Item = Item> {
    [Item::note(told!("#{}", "#{}", tag.number))].into_iter().chain(tag.writer.map(Item::Node))
}

fn key_and_tag(key: &Text, it: Tag) -> Item {
    Item::group([Item::number(key)].into_iter().chain(tag(it)))
}

fn register(key: Option<&Text>, it: &Register) -> Vec<Item> {
    vec![value(key, it.value.as_ref()).into(), Item::group(tag(it.tag))]
}

pub(super) fn content(msg: &Msg) -> Content {
    match msg {
        Msg::Query { key, .. } => Content::new([Item::number(key)]),
        Msg::Have { register: it, .. } => Content::new(register(None, it)),
        Msg::Update { key, register: it, .. } => Content::new(register(Some(key), it)),
        Msg::Ack { .. } => Content::default().agreeing(true),
    }
}

pub(super) fn answer(op: &Op, ret: &Ret) -> Vec<Item> {
    kv_card::answer(Some(op.key()), ret)
}

/// While a client queries: who stores the newest value of its key, and who has answered.
pub(super) fn quorums(world: &World<Abd>) -> Vec<Quorum> {
    let querying = world.ids().find_map(|id| match world.view(id)? {
        View::Client(client) => Some((id, client, client.work().filter(|work| work.phase == Phase::Query)?)),
        View::Server(_) => None,
    });
    let Some((id, client, work)) = querying else { return Vec::new() };
    let copy =
        |id| if let View::Server(server) = world.view(id)? { Some((id, server.register(&work.key))) } else { None };
    let copies: Vec<_> = world.ids().filter_map(copy).filter(|(_, it)| it.tag.writer.is_some()).collect();
    let Some((_, newest)) = copies.iter().max_by_key(|(_, it)| it.tag) else { return Vec::new() };
    let holders = copies.iter().filter(|(_, it)| it.tag == newest.tag).map(|(id, _)| *id);
    let holders = with_crashed(world, holders, &|row| row.items.contains(&key_and_tag(&work.key, newest.tag)));
    let stored = [Item::note(words("stored", "已存储")), value(Some(&work.key), newest.value.as_ref()).into()];
    let (answered, needed) = ([Item::note(words("answered", "已响应")), Item::Node(id)], client.settings().enough());
    vec![Quorum::new(stored, holders, needed), Quorum::new(answered, work.answered.iter().copied(), needed)]
}
