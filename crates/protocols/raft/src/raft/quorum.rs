//! Quorums: a majority of the servers, or during a membership change a majority of the old servers together with a
//! majority of the new ones (thesis, §4.3). All counting of votes and replicas is done here.

use super::Index;
use netsplit_sim::NodeId;
use serde::Serialize;

/// The servers of a cluster (C), or in the middle of a change both the old and the new ones (C_old,new).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Configuration {
    /// The servers, in ascending order; in the middle of a change, the old ones.
    pub servers: Vec<NodeId>,
    /// In the middle of a change, the new ones.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next: Option<Vec<NodeId>>,
}

impl Configuration {
    /// A configuration that is not joint.
    pub fn of(servers: Vec<NodeId>) -> Configuration {
        Configuration { servers, next: None }
    }
    /// Whether it is C_old,new.
    pub fn is_joint(&self) -> bool {
        self.next.is_some()
    }
    /// Whether a server has a vote in it.
    pub fn has(&self, server: NodeId) -> bool {
        self.sets().any(|servers| servers.contains(&server))
    }
    /// All servers, each once; the old ones first.
    pub fn all(&self) -> impl Iterator<Item = NodeId> + '_ {
        let new = self.next.iter().flatten().filter(|server| !self.servers.contains(server));
        self.servers.iter().chain(new).copied()
    }
    /// The servers other than this one.
    pub fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + '_ {
        self.all().filter(move |server| *server != me)
    }
    /// Whether the servers that satisfy `by` form a quorum.
    pub fn decided(&self, mut by: impl FnMut(NodeId) -> bool) -> bool {
        self.sets().all(|servers| servers.iter().filter(|server| by(**server)).count() >= majority(servers))
    }
    /// The highest index that a quorum has reached, given the index of each server.
    pub fn agreed(&self, mut reached: impl FnMut(NodeId) -> Index) -> Index {
        self.sets().map(|servers| majority_reached(servers, &mut reached)).min().unwrap_or(0)
    }
    /// The servers, and in the middle of a change the new ones too.
    pub(super) fn sets(&self) -> impl Iterator<Item = &Vec<NodeId>> {
        std::iter::once(&self.servers).chain(&self.next)
    }
}

/// The size of a majority of these servers.
pub(super) fn majority(servers: &[NodeId]) -> usize {
    servers.len() / 2 + 1
}

/// Clusters up to this size are counted without allocating.
const SMALL: usize = 9;

fn majority_reached(servers: &[NodeId], mut reached: impl FnMut(NodeId) -> Index) -> Index {
    let (mut small, mut large) = ([0; SMALL], Vec::new());
    let row = match servers.len() {
        len @ 0..=SMALL => &mut small[..len],
        len => {
            large.resize(len, 0);
            &mut large[..]
        }
    };
    for (place, server) in row.iter_mut().zip(servers) {
        *place = reached(*server);
    }
    row.sort_unstable();
    row.len().checked_sub(majority(servers)).map_or(0, |at| row[at])
}
