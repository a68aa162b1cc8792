//! `--only` of `hunt` and `sweep`, beside what the scenario tolerates.

use crate::args::Only;
use crate::input::InputError;
use netsplit_run::Scenario;
use netsplit_run::fault_budget::{FaultBudget, FaultKind};
use netsplit_run::faults::plural;
use netsplit_run::program::has_power_cuts;

/// The faults that were asked for. Refuses more than the scenario tolerates: a search without them would seem to have tried them.
pub fn tolerated(only: Only, scenario: &Scenario) -> Result<FaultBudget, InputError> {
    if only.names_power_cuts && !has_power_cuts(scenario) {
        let why = "--only power-cut: the crashes of this run are no power cuts. Write crash, or make the run with \
                   `netsplit test --nemesis power-cut`";
        return Err(InputError::Unknown(why.to_owned()));
    }
    let asked = only.budget;
    let budget = scenario.tolerates().budget(Some(asked)).unwrap_or(asked);
    for (name, kind) in FaultKind::NAMED {
        let faults = plural(kind).en;
        let why = match budget.most(kind) {
            // A kind without a number asks for as many as there may be.
            Some(0) if asked.allows(kind) => format!("{faults}, which the scenario does not tolerate. Leave them out"),
            Some(most) if asked.most(kind).is_some_and(|asked| asked > most) => {
                format!("more {faults} than the scenario tolerates. Write {name}={most}")
            }
            _ => continue,
        };
        return Err(InputError::Unknown(format!("--only asks for {why}, or change the scenario's [tolerates]")));
    }
    Ok(budget)
}
