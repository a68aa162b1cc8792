//! Routes, and shortest paths in a known topology.

use netsplit_sim::NodeId;
use netsplit_sim::ordered::Map;
use serde::Serialize;

/// A number of hops.
pub type Distance = u32;

/// The routes of a router, by destination.
pub type Table = Map<NodeId, Route>;

/// The way to a destination.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Route {
    /// How far it is.
    pub distance: Distance,
    /// The neighbour that packets go to.
    pub next: NodeId,
    /// Distance vector: for how many periods that neighbour has not confirmed it.
    pub age: u32,
}

/// Dijkstra's algorithm: the routes from a router to all that it can reach. Where every link costs 1, the nearest router
/// that is yet to be looked at is the one that was found first.
pub fn shortest(me: NodeId, links: &dyn Fn(NodeId) -> Vec<NodeId>) -> Table {
    let mut table = Table::new();
    let mut found = vec![(me, Route { distance: 0, next: me, age: 0 })];
    let mut at = 0;
    while let Some(&(node, route)) = found.get(at) {
        at += 1;
        for neighbour in links(node) {
            if neighbour != me && !table.contains_key(&neighbour) {
                let next = if node == me { neighbour } else { route.next };
                let longer = Route { distance: route.distance + 1, next, age: 0 };
                table.insert(neighbour, longer);
                found.push((neighbour, longer));
            }
        }
    }
    table
}
