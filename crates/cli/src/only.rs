//! `--only` of `hunt` and `sweep`, beside what the scenario tolerates.

use crate::remark;
use netsplit_scenario::Scenario;
use netsplit_scenario::fault_budget::{FaultBudget, FaultKind};
use netsplit_scenario::internal::faults::plural;

/// The faults that were asked for, as far as the scenario tolerates them. Warns of those that it does not.
pub fn tolerated(asked: FaultBudget, scenario: &Scenario) -> FaultBudget {
    let budget = scenario.tolerates().budget(Some(asked)).unwrap_or(asked);
    for (name, kind) in FaultKind::NAMED {
        match budget.most(kind) {
            // A kind without a number asks for as many as there may be.
            Some(0) if asked.allows(kind) => {
                let faults = plural(kind).en;
                remark(&format!(
                    "warning: --only asks for {faults}, which the scenario does not tolerate; none is added"
                ));
            }
            Some(most) if asked.most(kind).is_some_and(|asked| asked > most) => {
                remark(&format!("warning: --only asks for more than the scenario tolerates; using {name}={most}"));
            }
            _ => {}
        }
    }
    budget
}
