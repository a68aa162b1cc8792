//! Resolves the targets of an intervention to nodes. It needs no protocol's types, so it is compiled once.

use crate::face::Face;
use crate::ids::{MsgName, NodeId};
use crate::intervention::Target;
use std::cmp::Reverse;

/// The targets of an intervention, with roles resolved to nodes.
#[derive(Clone, PartialEq, Eq, Debug, Default, serde::Serialize)]
pub struct Aim {
    /// The nodes, in the order in which the intervention names them. Empty if it names none, or none was found.
    pub nodes: Vec<NodeId>,
    /// The message that it applies to.
    pub message: Option<MsgName>,
}

/// The nodes of a world, as far as targets can tell them apart.
pub(super) trait Nodes {
    fn count(&self) -> usize;
    fn is_down(&self, node: NodeId) -> bool;
    fn face_of(&self, node: NodeId) -> Option<Face>;
    fn rank_in_role(&self, node: NodeId, role: &str) -> Option<u64>;
}

impl dyn Nodes + '_ {
    pub(super) fn aim(&self, targets: Vec<&Target>, message: Option<MsgName>) -> Aim {
        let mut nodes = Vec::new();
        for target in targets {
            nodes.extend(self.resolve(target, &nodes));
        }
        Aim { nodes, message }
    }

    /// The side of each node in a partition: its group's number from 1, or 0 if no group has it. A node that one group
    /// names by its role and another by its id goes with its role.
    pub(super) fn sides(&self, groups: &[Vec<Target>]) -> Vec<u16> {
        let mut sides = vec![0; self.count()];
        let (mut taken, mut by_role) = (Vec::new(), Vec::new());
        for (side, group) in groups.iter().enumerate() {
            for target in group {
                let is_role = matches!(target, Target::Role(_));
                let found = self.resolve(target, &taken).or_else(|| self.resolve(target, &by_role));
                let Some(node) = found.filter(|node| is_role || !by_role.contains(node)) else { continue };
                sides[node.index()] = side as u16 + 1;
                taken.push(node);
                by_role.extend(is_role.then_some(node));
            }
        }
        sides
    }

    /// The node that a target means at this moment. A role never means a node in `taken`.
    fn resolve(&self, target: &Target, taken: &[NodeId]) -> Option<NodeId> {
        let mut free = (0..self.count() as u16).map(NodeId).filter(|node| !taken.contains(node));
        match target {
            Target::Node(node) => (node.index() < self.count()).then_some(*node),
            Target::Role(role) if role == "down" => free.find(|node| self.is_down(*node)),
            Target::Role(role) => {
                let figure = |node: NodeId| {
                    let face = self.face_of(node).filter(|face| face.role == role.as_str());
                    let headline = face.map(|face| face.headline.map_or(0, |(_, figure)| figure));
                    Some((headline.or_else(|| self.rank_in_role(node, role))?, Reverse(node)))
                };
                free.filter_map(figure).max().map(|(_, Reverse(node))| node)
            }
        }
    }
}
