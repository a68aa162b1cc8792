//! Decides which faults a search may still add to a run. Sweeps and hunts both ask here, so both keep to what a scenario
//! tolerates.

use super::request_rate::is_too_close;
use netsplit_program::SHOWN_ROLES;
use netsplit_protocols::About;
use netsplit_run::fault_budget::{FaultBudget, FaultKind};
use netsplit_run::model::Scenario;
use netsplit_run::names::request_name;
use netsplit_run::program;
use netsplit_run::tolerance::Tolerance;
use netsplit_run::tree::Tree;
use netsplit_run::{Capabilities, names};
use netsplit_sim::{Intervention, Link, Moment, NodeId, Planned, Span, Target, Time};
use std::collections::BTreeMap;

/// The faults that may still be added to one run.
#[derive(Clone, Debug)]
pub struct Allowance {
    tolerance: Tolerance,
    /// The same for links, which get what the latency between sites leaves of the delay.
    of_links: Tolerance,
    budget: FaultBudget,
    /// The scenario's own network.
    link: Link,
    liars: Vec<NodeId>,
    /// If only the links and messages between the first nodes may fail: their number.
    networked: Option<u16>,
    /// The first of a program's services. Their messages to and from nodes can be late, as in Maelstrom, and nothing else.
    first_service: u16,
    /// How far each clock was set forward (true) and back. Both are bounded, so leaving out a jump keeps to the bound.
    jumped: BTreeMap<(NodeId, bool), u64>,
    /// The admitted requests whose rate is bounded.
    requests: Vec<Planned<Tree>>,
}

impl Allowance {
    /// What the scenario tolerates; of that, no more than `only`.
    pub fn new(about: &'static About, scenario: &Scenario, only: Option<FaultBudget>) -> Allowance {
        let mut tolerance = scenario.tolerates();
        let (mut networked, mut first_service) = (None, u16::MAX);
        if Capabilities::of(scenario).is_maelstrom_test {
            // As in Maelstrom, clients and services never fail, and their links lose nothing.
            let nodes = names::count(scenario, &about.parts[0]);
            tolerance.reliable.extend((nodes..names::total(about, scenario) as u16).map(NodeId));
            tolerance.faults = tolerance.faults.or(only).or(Some(program::usual_faults()));
            networked = Some(nodes);
            first_service = nodes.saturating_add(names::count(scenario, &about.parts[1]));
        }
        let usual = || tolerance.in_order(FaultBudget::usual(names::liars(about, scenario)));
        let budget = tolerance.budget(only).unwrap_or_else(usual);
        let of_links = tolerance.across(scenario.site_plan().build().farthest());
        let (jumped, requests) = Default::default();
        Allowance {
            tolerance,
            of_links,
            budget,
            link: scenario.link,
            liars: Vec::new(),
            networked,
            first_service,
            jumped,
            requests,
        }
    }

    /// What the scenario states.
    pub fn tolerance(&self) -> &Tolerance {
        &self.tolerance
    }
    /// Whether a fault of this kind is left.
    pub fn allows(&self, kind: FaultKind) -> bool {
        self.budget.allows(kind)
    }
    /// How many faults of a kind are left; nothing if there is no limit.
    pub fn most(&self, kind: FaultKind) -> Option<u32> {
        self.budget.most(kind)
    }
    /// The nodes that were allowed to lie.
    pub fn liars(&self) -> &[NodeId] {
        &self.liars
    }

    /// The network and the disks' delay that a run may have in place of the drawn ones. Nobody can count their faults, so
    /// those must be unlimited.
    pub fn network(&self, base: &Scenario, link: Link, disk: Span) -> (Link, Span) {
        let any_disk = self.budget.most(FaultKind::Disk).is_none() && self.tolerance.reliable.is_empty();
        let link = self.in_order(link);
        (if self.allows_link(&link) { link } else { self.link }, if any_disk { disk } else { base.disk })
    }

    /// The link with its messages in order, if the protocol needs that.
    pub fn in_order(&self, link: Link) -> Link {
        Link { fifo: link.fifo || self.tolerance.fifo, ..link }
    }

    fn allows_link(&self, link: &Link) -> bool {
        let (own, unlimited) = (&self.link, |kind| self.budget.most(kind).is_none());
        let timing = |link: &Link| (link.latency, link.reorder, link.fifo);
        self.of_links.allows_link(link)
            && (link.loss <= own.loss || unlimited(FaultKind::Lose))
            && (link.duplicate <= own.duplicate || unlimited(FaultKind::Again))
            && (timing(link) == timing(own) || unlimited(FaultKind::Slow))
    }

    /// Whether all nodes that a fault names are among those whose links may fail. Partitions never reach the others.
    fn is_networked(&self, what: &Intervention<Tree>) -> bool {
        let Some(nodes) = self.networked.filter(|_| !matches!(what, Intervention::Partition(_))) else { return true };
        let is_node = |target: &Target| match target {
            Target::Node(node) => node.0 < nodes,
            Target::Role(role) => role == program::NODE || SHOWN_ROLES.contains(&role.as_str()),
        };
        let is_delay = matches!(what, Intervention::Delay(..));
        let is_exposed = |node: NodeId| node.0 < nodes || is_delay && node.0 >= self.first_service;
        what.targets().into_iter().all(is_node)
            && what.message().is_none_or(|it| is_exposed(it.from) && is_exposed(it.to))
    }

    /// Reduces the jump and the drift of a named node's clock to what is tolerated. Call it before [`admit`](Self::admit).
    pub fn bound_clock(&self, what: &mut Intervention<Tree>) {
        if let (Intervention::Clock(Target::Node(node), offset, drift), Some((most_drift, most_offset))) =
            (what, self.tolerance.clock_bounds())
        {
            let left = most_offset.0.saturating_sub(self.jumped.get(&(*node, *offset > 0)).copied().unwrap_or(0));
            *offset = offset.signum() * offset.unsigned_abs().min(left) as i64;
            *drift = drift.signum() * drift.unsigned_abs().min(most_drift) as i32;
        }
    }

    /// Counts a request that a search adds to a scenario at a time; false if it must not. Anything else is admitted.
    pub fn admit_request(&mut self, what: &Intervention<Tree>, at: Time, scenario: &Scenario) -> bool {
        let Intervention::Invoke(_, op) = what else { return true };
        if self.tolerance.interval(request_name(op)).is_none() {
            return true;
        }
        let admitted = !is_too_close(&self.tolerance, (op, at), &scenario.timeline, &scenario.workload)
            && !is_too_close(&self.tolerance, (op, at), &self.requests, &[]);
        self.requests.extend(admitted.then(|| Planned { when: Moment { at, after: 0 }, what: what.clone() }));
        admitted
    }

    /// Pays for an intervention that is about to happen; false if it must not. `down` are the nodes that are crashed or
    /// paused, and `reserved` more will be by the scenario's own timeline. A liar counts once, however often it changes its
    /// manner.
    pub fn admit(&mut self, what: &Intervention<Tree>, down: &[NodeId], reserved: usize) -> bool {
        let Some(kind) = FaultKind::of(what) else { return true };
        let node = what.targets().into_iter().next().and_then(|target| match target {
            Target::Node(node) => Some(*node),
            Target::Role(_) => None,
        });
        let tolerated = match what {
            _ if !self.is_networked(what) => false,
            Intervention::Network(link) => return self.allows_link(link),
            Intervention::Relink(_, _, link) => self.of_links.allows_link(link),
            _ if kind.strikes_node() && node.is_some_and(|node| !self.tolerance.may_fail(node)) => false,
            _ if kind.stops_node() => {
                let others = down.iter().filter(|other| Some(**other) != node).count();
                self.tolerance.allows_down(others + reserved + 1)
            }
            _ => true,
        };
        let liar = node.filter(|_| kind == FaultKind::Lie);
        if liar.is_some_and(|liar| self.liars.contains(&liar)) {
            return true;
        }
        let admitted = tolerated && self.budget.spend(kind);
        self.liars.extend(liar.filter(|_| admitted));
        if let (Intervention::Clock(_, offset, _), Some(node), true) = (what, node, admitted) {
            let jumped = self.jumped.entry((node, *offset > 0)).or_default();
            *jumped = jumped.saturating_add(offset.unsigned_abs());
        }
        admitted
    }
}
