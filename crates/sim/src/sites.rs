//! Sites: groups of nodes that are far from each other, such as data centres.

use crate::ids::NodeId;
use crate::time::Span;
use std::collections::BTreeMap;

/// Where the nodes are, and how much longer a message takes from one site to another. That time adds to the latency of
/// the message's link, and no intervention changes it. A node that is at no site is near to all.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Sites {
    /// The site of each node, by its number.
    of: Vec<Option<u16>>,
    latency: Span,
    /// Pairs of sites with a latency of their own, the lower number first.
    pairs: BTreeMap<(u16, u16), Span>,
}

impl Sites {
    /// One site for each group, numbered from 0, with this latency between any two. A node that is in several groups is
    /// at the last of them.
    pub fn new(groups: &[Vec<NodeId>], latency: Span) -> Sites {
        let mut of = vec![None; groups.iter().flatten().map(|node| node.index() + 1).max().unwrap_or(0)];
        for (site, group) in (0..=u16::MAX).zip(groups) {
            group.iter().for_each(|node| of[node.index()] = Some(site));
        }
        Sites { of, latency, pairs: BTreeMap::new() }
    }

    /// The same with another latency between two of the sites, in both directions.
    #[must_use]
    pub fn with_pair(mut self, a: u16, b: u16, latency: Span) -> Sites {
        self.pairs.insert((a.min(b), a.max(b)), latency);
        self
    }

    /// The site of a node.
    pub fn site(&self, node: NodeId) -> Option<u16> {
        *self.of.get(node.index())?
    }

    /// How much longer a message takes from one node to another.
    pub(crate) fn between(&self, from: NodeId, to: NodeId) -> Span {
        match (self.site(from), self.site(to)) {
            (Some(a), Some(b)) if a != b => self.pairs.get(&(a.min(b), a.max(b))).copied().unwrap_or(self.latency),
            _ => Span::ZERO,
        }
    }

    /// The most that [`Sites::between`] can be.
    pub fn farthest(&self) -> Span {
        let count = self.of.iter().flatten().max().map_or(0, |last| usize::from(*last) + 1);
        let usual = (self.pairs.len() < count * count.saturating_sub(1) / 2).then_some(self.latency);
        self.pairs.values().copied().chain(usual).max().unwrap_or_default()
    }
}
