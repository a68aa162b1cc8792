//! The picture of the regions: all keys from left to right, and for each store the regions that it has and leads.

use super::card::pairs_of;
use super::{Op, RegionKv, State, Text, View};
use netsplit_common::picture::{Cell, Emphasis, Grid, LatestRequest, Picture, mention};
use netsplit_sim::card::{Item, Value, words};
use netsplit_sim::{Bilingual, NodeId, Time, World, told};

pub(super) fn picture(world: &World<RegionKv>, latest: Option<&LatestRequest<RegionKv>>) -> Option<Picture> {
    let store = |node| if let View::Store(store) = world.view(node)? { Some(store) } else { None };
    let settings = world.ids().find_map(store)?.settings();
    let stores = &settings.stores;
    let replicas =
        |node: NodeId| store(node).into_iter().flat_map(|it| it.regions()).map(|(kept, it)| (&*kept.state, it.leads()));
    // Stores learn of a split one by one, so a column begins wherever any of them has a border.
    let mut starts: Vec<&str> = vec![""];
    for (state, _) in stores.iter().flat_map(|node| replicas(*node)) {
        for border in std::iter::once(&state.region.start).chain(&state.region.end).map(|border: &Text| &**border) {
            if let Err(place) = starts.binary_search(&border) {
                starts.insert(place, border);
            }
        }
    }
    let asked = if let Some(Op::Key(op)) = latest.map(|it| it.op) { Some(&**op.key()) } else { None };
    // A request for all keys has an empty one.
    let asked = asked.filter(|key| !key.is_empty());
    // The stores of a key's region that are down, by the newest list of its members.
    let down = |key: &str| -> Vec<NodeId> {
        let regions = stores.iter().flat_map(|node| replicas(*node)).map(|(state, _)| &state.region);
        let newest = regions.filter(|it| it.covers(key)).max_by_key(|it| (it.version, it.configuration));
        let members = newest.into_iter().flat_map(|it| &it.peers).map(|peer| settings.store_of(*peer));
        members.filter(|node| store(*node).is_none()).collect()
    };
    let heads = starts.iter().enumerate().map(|(nth, start)| head(start, starts.get(nth + 1).copied(), asked));
    let mut grid = Grid::new(words("holds", "保存"), heads);
    for node in stores {
        let (mut cells, mut column) = (Vec::new(), 0);
        while let Some(start) = starts.get(column) {
            let newest = replicas(*node)
                .filter(|(state, _)| state.region.covers(start))
                .max_by_key(|(state, _)| state.region.version);
            let width = newest
                .map_or(1, |(state, _)| starts[column..].iter().take_while(|key| state.region.covers(key)).count());
            cells.push(match newest {
                Some(replica) => cell(replica).spanning(width),
                None if store(*node).is_none() && down(start).contains(node) => {
                    Cell::new([Item::no(words("down", "已崩溃"))])
                }
                None => Cell::new([]),
            });
            column += width;
        }
        grid.add_row(*node, cells);
    }
    let drivers_down = settings.drivers.iter().filter(|node| world.view(**node).is_none()).count();
    let is_held = |key: &str| stores.iter().flat_map(|node| replicas(*node)).any(|(state, _)| state.region.covers(key));
    let is_replaced =
        |node: &&NodeId| store(**node).is_none() && starts.iter().all(|key| is_held(key) && !down(key).contains(node));
    let replaced = stores.iter().find(is_replaced).map(|node| mention(*node));
    // Before a node has started, it is not running either.
    let has_started = world.now() > Time::ZERO;
    let caption = match (asked, starts.len()) {
        _ if has_started && 2 * drivers_down >= settings.drivers.len() => {
            told!("Too few drivers are up, so no transaction gets a timestamp", "在线的调度器太少，事务拿不到时间戳")
        }
        _ if has_started && let Some(gone) = replaced => {
            told!(
                "{gone} is down, and the regions have their copies on other stores",
                "{gone} 已崩溃，各 Region 的副本都在其他存储节点上"
            )
        }
        (Some(key), _) => {
            let leads = |node: &NodeId| replicas(*node).any(|(state, leads)| leads && state.region.covers(key));
            let region = starts.partition_point(|start| *start <= key);
            route(key, region, stores.iter().copied().find(leads), down(key).first().copied())
        }
        (None, 1) => {
            told!("One region holds all keys, and one store leads it", "一个 Region 保存所有键，由一个存储节点领导")
        }
        (None, count) => told!(
            "The keys are cut into {count} regions, and each elects its own leader",
            "键被切分成 {count} 个 Region，各自选举领导者"
        ),
    };
    Some(Picture::new(grid).captioned(caption))
}

/// Says who serves a key. Regions are numbered from the left.
fn route(key: &str, region: usize, leader: Option<NodeId>, down: Option<NodeId>) -> Bilingual {
    match (leader.map(mention), down.map(mention)) {
        (Some(leader), None) => told!(
            "{key} lies in region {region}, so it goes to that region's leader, {leader}",
            "{key} 属于 Region {region}，所以交给它的领导者 {leader}"
        ),
        (Some(leader), Some(down)) => told!(
            "{down} is down, but region {region} has elected {leader}, which serves {key}",
            "{down} 已崩溃，但 Region {region} 选出了 {leader}，由它负责 {key}"
        ),
        (None, Some(down)) => told!(
            "{down} is down, and region {region} must elect a leader to serve {key}",
            "{down} 已崩溃，Region {region} 须选出领导者来负责 {key}"
        ),
        (None, None) => told!(
            "{key} lies in region {region}, which has no leader yet",
            "{key} 属于 Region {region}，它还没有领导者"
        ),
    }
}

/// A range's borders, and the key that is asked for if it lies between them.
fn head(start: &str, end: Option<&str>, asked: Option<&str>) -> Vec<Item> {
    let from = if start.is_empty() { Item::word(words("first key", "最小的键")) } else { Item::number(start) };
    let to = end.map_or(Item::word(words("last key", "最大的键")), Item::number);
    let mut head = vec![Item::group([from, Item::note(words("to", "至")), to])];
    head.extend(
        asked.filter(|key| start <= *key && end.is_none_or(|end| *key < end)).map(|key| Item::from(Value::new(key))),
    );
    head
}

fn cell((state, leads): (&State, bool)) -> Cell {
    let role = if leads { Item::word(words("leader", "领导者")) } else { Item::note(words("copy", "副本")) };
    let cell = Cell::new(std::iter::once(role).chain(pairs_of(state).map(Item::Value).take(4)));
    if leads { cell.with(Emphasis::Leading) } else { cell }
}
