//! A scenario's sites: the keys `sites`, `site-latency` and `site-pairs` of its `[network]`.

use crate::problem::Problem;
use netsplit_protocols::{Impossible, Words, words};
use netsplit_sim::{NodeId, Sites, Span};
use netsplit_text::CollectMap;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The most sites that a scenario can have.
pub const MOST_SITES: usize = 64;
/// The latency between two sites if a scenario does not say.
pub const USUAL_LATENCY: Span = Span::millis(30);

/// Which nodes are at which site, and how far the sites are from each other. A scenario keeps each `Node` as a name.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct SitePlan<Node = NodeId> {
    /// The nodes of each site. A node that is at none is near to all.
    pub groups: Vec<Vec<Node>>,
    /// How much longer a message takes from one site to another.
    pub latency: Span,
    /// The same for single pairs of sites, which are counted from 0, the lower one first.
    #[serde(with = "as_list")]
    pub pairs: BTreeMap<(u16, u16), Span>,
}

/// Workers get scenarios as JSON, whose keys cannot be pairs.
mod as_list {
    use super::{BTreeMap, CollectMap, Deserialize, Span};
    use serde::{Deserializer, Serializer};

    type Pairs = BTreeMap<(u16, u16), Span>;

    pub fn serialize<S: Serializer>(pairs: &Pairs, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(pairs)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Pairs, D::Error> {
        Ok(Vec::<((u16, u16), Span)>::deserialize(deserializer)?.collect_map())
    }
}

impl<Node> Default for SitePlan<Node> {
    fn default() -> SitePlan<Node> {
        SitePlan { groups: Vec::new(), latency: USUAL_LATENCY, pairs: BTreeMap::new() }
    }
}

impl<Node> SitePlan<Node> {
    /// The same latencies between other groups. Without a group, there are none.
    pub(crate) fn with_groups<Other>(&self, groups: Vec<Vec<Other>>) -> SitePlan<Other> {
        if groups.is_empty() {
            return SitePlan::default();
        }
        SitePlan { groups, latency: self.latency, pairs: self.pairs.clone() }
    }
}

impl SitePlan {
    /// Whether there are not too many sites, each node is at one at most, and each pair is of two of them.
    pub(crate) fn is_possible(&self) -> bool {
        let mut seen = BTreeSet::new();
        self.groups.len() <= MOST_SITES
            && self.groups.iter().flatten().all(|node| seen.insert(*node))
            && self.pairs.keys().all(|(a, b)| a != b && usize::from(*a.max(b)) < self.groups.len())
    }

    /// The sites as the engine takes them.
    pub fn build(&self) -> Sites {
        let sites = Sites::new(&self.groups, self.latency);
        self.pairs.iter().fold(sites, |sites, ((a, b), latency)| sites.with_pair(*a, *b, *latency))
    }
}

/// The two sites that a key such as `1-3` names, if there are so many.
pub(crate) fn pair(key: &str, count: usize) -> Option<(u16, u16)> {
    let site = |text: &str| text.parse::<u16>().ok()?.checked_sub(1).filter(|site| usize::from(*site) < count);
    let (a, b) = key.split_once('-')?;
    let (a, b) = (site(a)?, site(b)?);
    (a != b).then_some((a.min(b), a.max(b)))
}

pub(crate) const NO_GROUPS: Words = words(
    "write one list of nodes for each site, like sites = [[\"n1\", \"n2\"], [\"n3\"]]",
    "请为每个站点写一个节点列表，如 sites = [[\"n1\", \"n2\"], [\"n3\"]]",
);
pub(crate) const TOO_MANY: Words =
    words("there are {count} sites, and at most {most} are possible", "有 {count} 个站点，最多只能有 {most} 个");
pub(crate) const TWICE: Words = words(
    "{node} is at site {site} already, and a node can be at one site only",
    "{node} 已在站点 {site}，一个节点只能位于一个站点",
);
pub(crate) const NO_PAIR: Words = words(
    "`{key}` is no pair of sites: write two different numbers from 1 to {count}, like 1-2",
    "`{key}` 不是一对站点：请写 1 到 {count} 之间两个不同的编号，如 1-2",
);
pub(crate) const PAIR_TWICE: Words = words(
    "`{key}` has a latency already, which holds in both directions",
    "`{key}` 已有延迟，且该延迟对两个方向都有效",
);
pub(crate) const NO_SITES: Words = words(
    "`{key}` needs sites: add a line like sites = [[\"n1\", \"n2\"], [\"n3\"]]",
    "`{key}` 需要站点：请添加一行，如 sites = [[\"n1\", \"n2\"], [\"n3\"]]",
);

/// What is wrong with the sites, with the gaps of its text filled.
pub(crate) fn problem(text: Words, gaps: &[(&'static str, &dyn std::fmt::Display)]) -> Problem {
    Problem::Impossible(gaps.iter().fold(Impossible::new("sites", text), |it, (gap, value)| it.with(gap, value)))
}
