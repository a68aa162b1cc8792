//! What protocols of the catalogue assume without a `[tolerates]`. Their invariants promise nothing once these assumptions are
//! broken, so searches may break them. A person who sees two holders of a lock must still be told why.
//!
//! The table is not in the protocols' descriptions, because `About` is released and cannot get another field.

use netsplit_run::Scenario;
use netsplit_run::fault_budget::{FaultBudget, FaultKind};

/// The assumptions of one protocol.
#[derive(Clone, Copy, Default)]
pub(super) struct BuiltIn {
    /// The faults that it does not tolerate.
    forbidden: &'static [FaultKind],
    /// If only some timers must not be early, their names.
    not_early: Option<&'static [&'static str]>,
    /// If only some timers must not be late, their names.
    not_late: Option<&'static [&'static str]>,
}

impl BuiltIn {
    pub fn of(scenario: &Scenario) -> BuiltIn {
        use FaultKind::{Cut, Fire, Hold, Lose, Part, Pause, Slow};
        match scenario.protocol.as_str() {
            _ if scenario.tolerates().faults.is_some() => BuiltIn::default(),
            // A lease must end at its holder before it ends at a server.
            "lock" => BuiltIn { forbidden: &[Fire], not_early: Some(&["expire"]), not_late: Some(&["lease"]) },
            // A timeout must mean a crash.
            "three-phase-commit" => BuiltIn {
                forbidden: &[Pause, Part, Cut, Slow, Hold, Lose, Fire],
                not_early: Some(&["acks", "silence", "poll"]),
                not_late: None,
            },
            "bully" => BuiltIn { forbidden: &[Pause, Part, Cut, Slow], ..BuiltIn::default() },
            _ => BuiltIn::default(),
        }
    }

    pub fn is_empty(self) -> bool {
        self.forbidden.is_empty()
    }

    pub fn forbids(self, kind: FaultKind) -> bool {
        self.forbidden.contains(&kind)
    }

    /// The scenario with these assumptions in its `[tolerates]`.
    pub fn stated_in(self, scenario: Scenario) -> Scenario {
        if self.is_empty() {
            return scenario;
        }
        let mut tolerance = scenario.tolerates();
        tolerance.faults =
            Some(self.forbidden.iter().fold(FaultBudget::usual(0), |all, kind| all.with(*kind, Some(0))));
        scenario.with_tolerance(&tolerance)
    }

    /// Whether it is known which timers the protocol relies on.
    pub fn names_timers(self) -> bool {
        self.not_early.is_some()
    }

    pub fn may_be_early(self, timer: &str) -> bool {
        self.not_early.is_some_and(|names| !names.contains(&timer))
    }

    pub fn may_be_late(self, timer: &str) -> bool {
        self.not_late.is_some_and(|names| !names.contains(&timer))
    }
}
