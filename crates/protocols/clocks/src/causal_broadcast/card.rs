//! What the picture shows: the posts that a process has delivered, those that it holds back, and why.

use super::process::Disk;
use super::{CausalBroadcast, Op, Post, Ret, Vector};
use crate::card::{CLOCK, DELIVERED, WAITS_FOR, broadcast, vector};
use netsplit_common::shared::channel::Packet;
use netsplit_sim::card::{Card, Content, Item, Row, Value, words};
use netsplit_sim::{NodeId, World, told};
use std::sync::Arc;

/// A post in flight is looked for among so many of the latest posts of each process.
const RECENT: usize = 256;

/// `missing` is the post that the first held one waits for: its sender, and its number there.
pub(super) fn process(disk: &Disk, missing: Option<(NodeId, u64)>) -> Card {
    let delivered = |index: u64| {
        let post = &disk.delivered[index as usize - 1];
        named(post.from, post.nth, &post.text).detailed(told!("from n{}", "来自 n{}", post.from.0 + 1)).into()
    };
    let held = disk
        .held
        .iter()
        .map(|(from, post)| named(*from, post.stamp.get(from).copied().unwrap_or(0), &post.text).settled(false).into());
    Card::new([
        Row::log(DELIVERED, 1, disk.delivered.len() as u64, delivered),
        Row::new(words("held back", "暂存"), held),
        Row::clock(CLOCK, stamp(&disk.vt)),
        Row::new(WAITS_FOR, missing.map(|(from, nth)| Item::group([Item::Node(from), post_number(nth)]))),
    ])
    .with_requests()
}

pub(super) fn content(msg: &Packet<Post>) -> Content {
    match msg {
        Packet::Data { body, .. } => Content::new([Value::new(&body.text).into(), stamp(&body.stamp)]),
        Packet::Receipt { .. } => Content::default().heartbeat(true),
    }
}

/// [`content`], with the post's name. A post does not say who sent it, but its sender's log shares its text.
pub(super) fn content_in(world: &World<CausalBroadcast>, msg: &Packet<Post>) -> Content {
    let Packet::Data { body, .. } = msg else { return content(msg) };
    let mut posts = world.ids().filter_map(|id| world.view(id)).flat_map(|it| it.delivered().iter().rev().take(RECENT));
    let post = posts.find(|post| Arc::ptr_eq(&post.text, &body.text));
    post.map_or_else(|| content(msg), |it| Content::new([named(it.from, it.nth, &it.text).into(), stamp(&body.stamp)]))
}

/// All processes make up the same texts, so those get their sender: `post 2.3` is the third post of n2, and `re 2.3 (n4)` answers it.
pub(super) fn named(from: NodeId, nth: u64, text: &str) -> Value {
    match text.split_once(' ') {
        Some(("post", number)) if number.parse() == Ok(nth) => Value::new(format!("post {}.{nth}", from.0 + 1)),
        Some(("re", _)) => Value::new(format!("{text} (n{})", from.0 + 1)),
        _ => Value::new(text),
    }
}

pub(super) fn request(Op::Broadcast { text }: &Op) -> Row {
    broadcast(text)
}

pub(super) fn answer(Ret::Posted(nth): &Ret) -> Vec<Item> {
    vec![Item::yes(words("sent", "已发送")), post_number(*nth)]
}

fn stamp(counts: &Vector) -> Item {
    vector(counts.iter().map(|(process, count)| (*process, *count)))
}

fn post_number(nth: u64) -> Item {
    Item::note(told!("post {nth}", "第 {nth} 条"))
}
