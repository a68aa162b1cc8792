//! Keeps the requests that a search adds as far apart as a scenario tolerates.

use netsplit_run::model::{Scenario, Workload};
use netsplit_run::names::request_name;
use netsplit_run::tolerance::Tolerance;
use netsplit_run::tree::Tree;
use netsplit_sim::{Intervention, Planned, Time};
use std::collections::BTreeSet;

/// Whether a request at a time would come too close to one of its name, on a timeline or of a workload.
pub(super) fn is_too_close(
    tolerance: &Tolerance,
    (op, at): (&Tree, Time),
    timeline: &[Planned<Tree>],
    workloads: &[Workload],
) -> bool {
    let Some(limit @ (_, interval)) = tolerance.interval(request_name(op)) else { return false };
    let is_alike = |other: &Tree| tolerance.interval(request_name(other)) == Some(limit);
    let is_near = |from: Time, until: Time| from.since(at).max(at.since(until)) < interval;
    let asks = |what: &Intervention<Tree>| matches!(what, Intervention::Invoke(_, other) if is_alike(other));
    timeline.iter().any(|planned| is_near(planned.when.at, planned.when.at) && asks(&planned.what))
        || workloads.iter().any(|workload| is_near(workload.from, workload.until) && workload.ops.iter().any(is_alike))
}

/// How many requests of a scenario's timeline come too close to an earlier one, or to a workload.
pub(crate) fn count_too_close(tolerance: &Tolerance, scenario: &Scenario) -> usize {
    let is_counted = |(nth, planned): &(usize, &Planned<Tree>)| match &planned.what {
        Intervention::Invoke(_, op) => {
            is_too_close(tolerance, (op, planned.when.at), &scenario.timeline[..*nth], &scenario.workload)
        }
        _ => false,
    };
    scenario.timeline.iter().enumerate().filter(is_counted).count()
}

/// Leaves each limited request to the first workload that has it, and slows that one down as far as needed.
pub fn slow_down(tolerance: &Tolerance, workloads: &mut Vec<Workload>) {
    let mut taken = BTreeSet::new();
    for workload in workloads.iter_mut() {
        workload.ops.retain(|op| tolerance.interval(request_name(op)).is_none_or(|(name, _)| taken.insert(name)));
        let intervals = workload.ops.iter().filter_map(|op| Some(tolerance.interval(request_name(op))?.1));
        workload.every = intervals.fold(workload.every, Ord::max);
    }
    workloads.retain(|workload| !workload.ops.is_empty());
}
