//! Converts between the nodes' numbers, which runs and searches use, and the names that a scenario's tolerance and sites hold.

use crate::model::Scenario;
use crate::names;
use crate::sites::SitePlan;
use crate::tolerance::Tolerance;
use netsplit_sim::NodeId;

impl Scenario {
    /// What the scenario says that its protocol tolerates. Names of nodes that it does not have are ignored.
    pub fn tolerates(&self) -> Tolerance {
        self.tolerance.with_reliable(self.nodes_named(&self.tolerance.reliable).into_iter().collect())
    }

    /// The same scenario with another tolerance. Its run stays the same.
    #[must_use]
    pub fn with_tolerance(mut self, tolerance: &Tolerance) -> Scenario {
        self.tolerance = tolerance.with_reliable(self.names_of(&Vec::from_iter(tolerance.reliable.iter().copied())));
        self
    }

    /// Its sites; no groups if it has none. Names of nodes that it does not have are ignored.
    pub fn site_plan(&self) -> SitePlan {
        self.sites.with_groups(self.sites.groups.iter().map(|group| self.nodes_named(group)).collect())
    }

    /// The same scenario with other sites.
    #[must_use]
    pub fn with_sites(mut self, plan: &SitePlan) -> Scenario {
        self.sites = plan.with_groups(plan.groups.iter().map(|group| self.names_of(group)).collect());
        self
    }

    fn names_of(&self, nodes: &[NodeId]) -> Vec<String> {
        // Most lists are empty, and the description of a script is not free.
        if nodes.is_empty() {
            return Vec::new();
        }
        let all = self.about().map(|about| names::names(about, self)).unwrap_or_default();
        nodes.iter().filter_map(|node| all.get(node.index()).cloned()).collect()
    }

    fn nodes_named(&self, list: &[String]) -> Vec<NodeId> {
        if list.is_empty() {
            return Vec::new();
        }
        let Some(about) = self.about() else { return Vec::new() };
        list.iter().filter_map(|name| names::find(about, self, name)).collect()
    }
}
