//! The [`Assumptions`] of a run's protocol, in the terms of fault budgets.

use netsplit_protocols::Assumptions;
use netsplit_run::fault_budget::{FaultBudget, FaultKind};
use netsplit_run::{Scenario, Session, faults};

/// The protocol's own assumptions, if they hold in a run.
#[derive(Clone, Copy)]
pub(super) struct BuiltIn(Assumptions);

impl BuiltIn {
    pub fn of(session: &dyn Session) -> BuiltIn {
        let is_replaced = session.scenario().tolerates().faults.is_some();
        BuiltIn(if is_replaced { Assumptions::NONE } else { session.about().assumptions })
    }

    pub fn is_empty(self) -> bool {
        self.0.forbidden.is_empty()
    }

    fn forbidden(self) -> impl Iterator<Item = FaultKind> {
        self.0.forbidden.iter().filter_map(|kind| faults::of_kind(*kind).family)
    }

    pub fn forbids(self, kind: FaultKind) -> bool {
        self.forbidden().any(|forbidden| forbidden == kind)
    }

    /// The scenario with these assumptions in its `[tolerates]`.
    pub fn stated_in(self, scenario: Scenario) -> Scenario {
        if self.is_empty() {
            return scenario;
        }
        let mut tolerance = scenario.tolerates();
        tolerance.faults = Some(self.forbidden().fold(FaultBudget::usual(0), |all, kind| all.with(kind, Some(0))));
        scenario.with_tolerance(&tolerance)
    }

    /// Whether it is known which timers the protocol relies on.
    pub fn names_timers(self) -> bool {
        self.0.not_early.is_some()
    }

    pub fn may_be_early(self, timer: &str) -> bool {
        self.0.not_early.is_some_and(|names| !names.contains(&timer))
    }

    pub fn may_be_late(self, timer: &str) -> bool {
        self.0.not_late.is_some_and(|names| !names.contains(&timer))
    }
}
