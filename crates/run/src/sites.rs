//! A scenario's sites: the keys `sites`, `site-latency` and `site-pairs` of its `[network]`.

use crate::model::Scenario;
use crate::problem::Problem;
use crate::reserved::SITES;
use crate::tree::Tree;
use netsplit_protocols::{Impossible, Words, words};
use netsplit_sim::{NodeId, Sites, Span};
use netsplit_text::CollectMap;
use std::collections::{BTreeMap, BTreeSet};

/// The most sites that a scenario can have.
pub const MOST_SITES: usize = 64;
/// The latency between two sites if a scenario does not say.
pub const USUAL_LATENCY: Span = Span::millis(30);

/// Which nodes are at which site, and how far the sites are from each other.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SitePlan {
    /// The nodes of each site. A node that is at none is near to all.
    pub groups: Vec<Vec<NodeId>>,
    /// How much longer a message takes from one site to another.
    pub latency: Span,
    /// The same for single pairs of sites, which are counted from 0, the lower one first.
    pub pairs: BTreeMap<(u16, u16), Span>,
}

impl Default for SitePlan {
    fn default() -> SitePlan {
        SitePlan { groups: Vec::new(), latency: USUAL_LATENCY, pairs: BTreeMap::new() }
    }
}

impl SitePlan {
    /// The sites as the engine takes them.
    pub fn build(&self) -> Sites {
        let sites = Sites::new(&self.groups, self.latency);
        self.pairs.iter().fold(sites, |sites, ((a, b), latency)| sites.with_pair(*a, *b, *latency))
    }
}

impl Scenario {
    /// Its sites; no groups if it has none. Names of nodes that it does not have are ignored.
    pub fn sites(&self) -> SitePlan {
        read(self).unwrap_or_default()
    }

    /// The same scenario with other sites.
    #[must_use]
    pub fn with_sites(mut self, plan: &SitePlan) -> Scenario {
        self.reserve(SITES, table(plan, &self));
        self
    }
}

/// The keys and values, in the order in which a file has them.
pub(crate) fn table(plan: &SitePlan, scenario: &Scenario) -> Vec<(&'static str, Tree)> {
    if plan.groups.is_empty() {
        return Vec::new();
    }
    let pair = |((a, b), latency): (&(u16, u16), &Span)| {
        (format!("{}-{}", u32::from(*a) + 1, u32::from(*b) + 1), Tree::Text(latency.exact()))
    };
    let mut table = vec![
        ("sites", Tree::List(plan.groups.iter().map(|group| scenario.named(group)).collect())),
        ("site-latency", Tree::Text(plan.latency.exact())),
    ];
    table
        .extend((!plan.pairs.is_empty()).then(|| ("site-pairs", Tree::Map(plan.pairs.iter().map(pair).collect_map()))));
    table
}

/// Reads the reserved table. A file's reader has said more exactly what is wrong with it; a link can hold anything.
pub(crate) fn read(scenario: &Scenario) -> Result<SitePlan, Problem> {
    match scenario.config.get(SITES) {
        None => Ok(SitePlan::default()),
        Some(table) => plan(table, scenario).ok_or_else(|| problem(NO_GROUPS, &[])),
    }
}

fn plan(table: &Tree, scenario: &Scenario) -> Option<SitePlan> {
    let Tree::Map(fields) = table else { return None };
    let span = |value: &Tree| match value {
        Tree::Text(text) => text.parse().ok(),
        _ => None,
    };
    let Tree::List(groups) = fields.get("sites")? else { return None };
    if groups.len() > MOST_SITES {
        return None;
    }
    let groups: Vec<_> = groups.iter().map(|group| scenario.nodes_in(group)).collect::<Option<_>>()?;
    let pairs = match fields.get("site-pairs") {
        None => BTreeMap::new(),
        Some(Tree::Map(pairs)) => {
            pairs.iter().map(|(key, value)| Some((pair(key, groups.len())?, span(value)?))).collect::<Option<_>>()?
        }
        Some(_) => return None,
    };
    let latency = span(fields.get("site-latency")?)?;
    let mut seen = BTreeSet::new();
    let is_each_once = groups.iter().flatten().all(|node| seen.insert(*node));
    is_each_once.then_some(SitePlan { groups, latency, pairs })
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
