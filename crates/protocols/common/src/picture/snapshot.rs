//! A global snapshot. The space-time diagram draws it as a cut through the events at which nodes recorded their states.

use netsplit_sim::NodeId;
use netsplit_sim::card::Item;

/// A snapshot, complete or not.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Snapshot {
    /// It tells this snapshot from the others of the run.
    pub id: u64,
    /// The nodes that have recorded their states.
    pub nodes: Vec<NodeId>,
    /// What it has recorded so far, as a caption: `n1 100` `+ n2 70` `= 170`. A line can break between any two items.
    pub summary: Vec<Item>,
}

impl Snapshot {
    /// A snapshot for which these nodes have recorded their states.
    pub fn new(id: u64, nodes: impl IntoIterator<Item = NodeId>, summary: impl IntoIterator<Item = Item>) -> Snapshot {
        Snapshot { id, nodes: nodes.into_iter().collect(), summary: summary.into_iter().collect() }
    }
}
