//! Holds a person's faults and requests to the allowance of searches.

use super::{Assumption, Audit, Offence};
use crate::tolerance::allowance::Allowance;
use crate::tolerance::early_timeouts::{early_timer, planned_faults};
use netsplit_run::fault_budget::FaultKind;
use netsplit_run::names::request_name;
use netsplit_run::{Scenario, Tree};
use netsplit_sim::trace::FaultRow;
use netsplit_sim::{Intervention, InterventionKind, NodeId, Planned};
use std::collections::BTreeMap;

impl Audit<'_> {
    pub(super) fn check_faults(&mut self) {
        let whole = Allowance::new(self.session.about(), &self.scenario, None);
        let mut left = whole.clone();
        let mut down = BTreeMap::new();
        for (fault, planned) in planned_faults(self.session) {
            let node = fault.aim.nodes.first().copied();
            let is_crashed = node.is_some_and(|node| down.get(&node) == Some(&InterventionKind::Restart));
            let does_nothing = is_crashed && matches!(fault.kind, InterventionKind::Crash | InterventionKind::Pause);
            if fault.event.0 >= self.first && !does_nothing {
                let down: Vec<NodeId> = down.keys().copied().collect();
                if let Some(assumption) = self.broken_by(fault, &planned, &down, &whole, &mut left) {
                    self.note(assumption, fault.event, Offence::Fault);
                }
            }
            crate::replay::track_down(&mut down, fault);
        }
    }

    /// Pays for an intervention from what is `left` of the `whole` allowance, or says why that is not possible.
    fn broken_by(
        &self,
        fault: &FaultRow,
        planned: &Planned<Tree>,
        down: &[NodeId],
        whole: &Allowance,
        left: &mut Allowance,
    ) -> Option<Assumption> {
        let tolerance = whole.tolerance();
        let what = planned.what.aimed(&fault.aim.nodes);
        let mut bounded = what.clone();
        left.bound_clock(&mut bounded);
        match &what {
            Intervention::Invoke(_, op) => {
                let (_, interval) = tolerance.interval(request_name(op))?;
                // The person's requests have replaced those of the plan.
                let is_admitted = left.admit_request(&what, planned.when.at, &Scenario::new(&self.scenario.protocol));
                return (!is_admitted).then_some(Assumption::RequestInterval(interval));
            }
            Intervention::Damage(_) if !whole.allows(FaultKind::Lie) => return Some(Assumption::IntactMessages),
            Intervention::Clock(..) if bounded != what => return Some(Assumption::BoundedClocks),
            Intervention::Partition(groups) if groups.is_empty() => return None,
            // A search would not risk it, but it does harm only if another message overtakes.
            Intervention::Delay(..)
                if tolerance.fifo && tolerance.faults.is_none_or(|it| it.allows(FaultKind::Hold)) =>
            {
                return None;
            }
            Intervention::Fire(..) if !tolerance.is_stated() => return None,
            Intervention::Fire(..) if self.built_in.may_be_early(early_timer(self.session, fault, planned)?) => {
                return None;
            }
            _ => {}
        }
        let kind = FaultKind::of(&what)?;
        if left.admit(&what, down, 0) {
            return None;
        }
        let reliable = fault.aim.nodes.first().filter(|node| kind.strikes_node() && !tolerance.may_fail(**node));
        let limit = |kind| whole.most(kind).map(|most| Assumption::Faults(kind, most));
        match (&what, reliable) {
            (Intervention::Fire(..), _) if !whole.allows(kind) => Some(Assumption::TimersOnTime),
            (_, Some(node)) => Some(Assumption::Reliable(*node)),
            (Intervention::Network(link), _) if link.loss > self.scenario.link.loss => limit(FaultKind::Lose),
            (Intervention::Network(link), _) if link.duplicate > self.scenario.link.duplicate => {
                limit(FaultKind::Again)
            }
            _ if !left.allows(kind) => limit(kind),
            // If a link is too slow, its messages show that.
            _ if kind == FaultKind::Slow => None,
            _ => tolerance.down.map(Assumption::Down),
        }
    }
}
