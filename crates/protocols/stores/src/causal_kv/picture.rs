//! The picture of the causal store: what each node shows of a few keys, and the writes that wait for another.

use super::{CausalKv, SiteNode, Text, View, Write};
use crate::card::value;
use netsplit_common::picture::{Cell, Emphasis, Grid, Picture, mention};
use netsplit_sim::card::{Item, words};
use netsplit_sim::ordered::Set;
use netsplit_sim::{NodeId, World, told};

/// So many keys fit on a phone.
const MOST_KEYS: usize = 4;
/// More nodes have no room for a row each.
const MOST_NODES: usize = 12;

pub(super) fn picture(world: &World<CausalKv>) -> Option<Picture> {
    let settings = match world.ids().find_map(|id| world.view(id))? {
        View::Node(node) => node.settings(),
        View::Client(client) => client.settings(),
    };
    if settings.nodes.len() > MOST_NODES {
        return None;
    }
    let running = || settings.nodes.iter().filter_map(|id| Some((*id, node(world, *id)?)));
    let waiting = running().find_map(|(id, it)| held(it).find_map(|write| Some((id, &write.key, it.awaited(write)?))));
    let mut keys: Set<&Text> = waiting.iter().flat_map(|(_, key, awaited)| [*key, *awaited]).collect();
    for key in running().flat_map(|(_, node)| node.disk().store.keys().take(MOST_KEYS)) {
        if keys.len() < MOST_KEYS {
            keys.insert(key);
        }
    }
    let has_shards = settings.config.shards > 1;
    let site = has_shards.then(|| vec![Item::word(words("site", "站点"))]);
    let heads = site.into_iter().chain(keys.iter().map(|key| vec![Item::number(key)]));
    let mut grid = Grid::new(words("shows its clients", "向客户端显示"), heads);
    for id in settings.nodes.iter().copied() {
        let cells = node(world, id).into_iter().flat_map(|node| {
            let site = has_shards.then(|| Cell::new([Item::number(settings.site(id) + 1)]));
            site.into_iter().chain(keys.iter().map(move |key| cell(world, id, node, key)))
        });
        grid.add_row(id, cells);
    }
    let is_checked = !settings.broken(super::Bug::NoDependencyCheck) && !settings.broken(super::Bug::ForgetsReads);
    Some(Picture::new(grid).captioned(match waiting {
        Some((id, key, awaited)) => {
            told!(
                "{} hides “{key}” until its site has “{awaited}”",
                "{} 暂不显示“{key}”，直到本站点有了“{awaited}”",
                mention(id)
            )
        }
        None if is_checked => told!(
            "A site shows a write only after those that it depends on",
            "站点先显示被依赖的写入，再显示依赖它的写入"
        ),
        None => told!("With this bug, a write can appear before its cause", "有这个缺陷时，写入可能先于它的起因出现"),
    }))
}

fn node(world: &World<CausalKv>, id: NodeId) -> Option<&SiteNode> {
    if let View::Node(node) = world.view(id)? { Some(node) } else { None }
}

/// The first write of each other site that a node holds back.
fn held(node: &SiteNode) -> impl Iterator<Item = &Write> {
    node.disk().waiting.values().filter_map(|queue| queue.front())
}

fn cell(world: &World<CausalKv>, id: NodeId, here: &SiteNode, key: &Text) -> Cell {
    let settings = here.settings();
    let is_awaited = held(here).any(|write| here.awaited(write) == Some(key));
    let keeper = settings.keeper(key, settings.site(id));
    if let Some(write) = held(here).find(|write| write.key == *key) {
        let waits =
            here.awaited(write).map(|it| Item::group([Item::note(words("waits for", "等待")), Item::number(it)]));
        return Cell::new(
            [Item::Value(value(None, write.stored.value.as_ref()).settled(false))].into_iter().chain(waits),
        );
    }
    if keeper != id {
        let asks = [Item::word(words("awaited", "等待中")), Item::note(words("at", "位于")), Item::Node(keeper)];
        return Cell::new(asks.into_iter().filter(|_| is_awaited)).with(Emphasis::Warning);
    }
    let Some(stored) = here.disk().store.get(key) else {
        let word = words("not here yet", "尚未到达");
        return if is_awaited {
            Cell::new([Item::word(word)]).with(Emphasis::Warning)
        } else {
            Cell::new([Item::note(word)])
        };
    };
    // Only the writer remembers the dependencies, until all sites have confirmed the write.
    let write = node(world, stored.version.node).and_then(|writer| {
        let mut sent = settings.keepers(key).into_iter().flat_map(|to| writer.disk().channels.unconfirmed(to));
        sent.find(|(_, write)| write.stored.version == stored.version)
    });
    // A cause that has been overwritten is not the value that the picture shows.
    let is_overwritten = |other: &Text, version| {
        let keeper = node(world, settings.keeper(other, settings.site(id)));
        keeper.and_then(|it| it.disk().store.get(other)).is_some_and(|it| it.version > version)
    };
    let cause = write.and_then(|(_, write)| {
        write.deps.iter().find(|(other, version)| other != key && !is_overwritten(other, *version))
    });
    let remark = match cause {
        _ if is_awaited => Some(Item::note(words("older value", "较旧的值"))),
        Some((other, _)) => Some(Item::group([Item::note(words("depends on", "依赖")), Item::number(other)])),
        None => None,
    };
    Cell::new([Item::Value(value(None, stored.value.as_ref()))].into_iter().chain(remark))
}
