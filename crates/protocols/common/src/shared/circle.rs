//! A consistent-hashing ring (Karger et al. 1997). Nodes and keys are hashed onto the ring, and a key belongs to the
//! nodes that follow it. Any process that knows the nodes can compute a key's owners.

use crate::HashRing;
use netsplit_sim::NodeId;
use netsplit_sim::digest::digest;

/// A consistent-hashing ring.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Circle {
    points: Vec<(u64, NodeId)>,
}

impl Circle {
    /// A ring with `points` virtual nodes for each node, so that the shares are about equal.
    pub fn of(nodes: impl Iterator<Item = NodeId>, points: u32) -> Circle {
        let place = |node: NodeId| (0..points).map(move |nth| (digest(&(node.0, nth)), node));
        let mut points: Vec<(u64, NodeId)> = nodes.flat_map(place).collect();
        points.sort_unstable();
        Circle { points }
    }

    /// The display data of the ring, with these keys on it.
    pub fn drawn<'a>(&self, keys: impl Iterator<Item = &'a str>) -> HashRing {
        let place = |hash: u64| (hash >> 48) as u16;
        HashRing {
            nodes: self.points.iter().map(|(point, node)| (place(*point), *node)).collect(),
            keys: keys.map(|key| place(digest(key))).collect(),
        }
    }

    /// The first `most` distinct nodes that follow a key on the ring.
    pub fn after(&self, key: &str, most: usize) -> Vec<NodeId> {
        let hash = digest(key);
        let start = self.points.partition_point(|(point, _)| *point < hash);
        let mut nodes = Vec::new();
        for (_, node) in self.points[start..].iter().chain(&self.points[..start]) {
            if nodes.len() == most {
                break;
            }
            if !nodes.contains(node) {
                nodes.push(*node);
            }
        }
        nodes
    }
}
