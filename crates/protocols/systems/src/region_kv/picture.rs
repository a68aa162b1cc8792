//! The picture of the regions: all keys from left to right, and for each store the regions that it has and leads.

use super::card::pairs_of;
use super::{RegionKv, State, Text, View};
use netsplit_common::picture::{Cell, Emphasis, Grid, Picture};
use netsplit_sim::card::{Item, words};
use netsplit_sim::{NodeId, World, told};

pub(super) fn picture(world: &World<RegionKv>) -> Option<Picture> {
    let store = |node| if let View::Store(store) = world.view(node)? { Some(store) } else { None };
    let stores = &world.ids().find_map(store)?.settings().stores;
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
    let heads = starts.iter().enumerate().map(|(nth, start)| vec![head(start, starts.get(nth + 1).copied())]);
    let mut grid = Grid::new(words("holds", "保存"), heads);
    for node in stores {
        let (mut cells, mut column) = (Vec::new(), 0);
        while let Some(start) = starts.get(column) {
            let newest = replicas(*node)
                .filter(|(state, _)| state.region.covers(start))
                .max_by_key(|(state, _)| state.region.version);
            let width = newest
                .map_or(1, |(state, _)| starts[column..].iter().take_while(|key| state.region.covers(key)).count());
            cells.push(newest.map_or_else(|| Cell::new([]), cell).spanning(width));
            column += width;
        }
        grid.add_row(*node, cells);
    }
    Some(Picture::new(grid).captioned(match starts.len() {
        1 => told!("One region holds all keys, and one store leads it", "一个 Region 保存所有键，由一个存储节点领导"),
        count => told!(
            "The keys are cut into {count} regions, and each elects its own leader",
            "键被切分成 {count} 个 Region，各自选举领导者"
        ),
    }))
}

fn head(start: &str, end: Option<&str>) -> Item {
    Item::word(match (start, end) {
        ("", None) => told!("all keys", "所有键"),
        ("", Some(end)) => told!("keys before {end}", "{end} 之前"),
        (_, None) => told!("keys from {start}", "从 {start} 起"),
        (_, Some(end)) => told!("keys {start} to {end}", "{start} 到 {end}"),
    })
}

fn cell((state, leads): (&State, bool)) -> Cell {
    let role =
        if leads { Item::word(words("leader", "领导者")) } else { Item::note(words("follower", "跟随者")) };
    let cell = Cell::new(std::iter::once(role).chain(pairs_of(state).map(Item::Value).take(4)));
    if leads { cell.with(Emphasis::Leading) } else { cell }
}
