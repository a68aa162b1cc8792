//! What a protocol assumes without a `[tolerates]`. Its invariants promise nothing once these assumptions are broken, so
//! searches may break them. A person who sees two holders of a lock must still be told why.

use netsplit_sim::InterventionKind;

/// The assumptions of one protocol.
#[derive(Clone, Copy, Debug)]
pub struct Assumptions {
    /// The faults that it does not tolerate. Each stands for its whole family in a fault budget.
    pub forbidden: &'static [InterventionKind],
    /// If only some timers must not be early, their names.
    pub not_early: Option<&'static [&'static str]>,
    /// If only some timers must not be late, their names.
    pub not_late: Option<&'static [&'static str]>,
}

impl Assumptions {
    /// It assumes nothing.
    pub const NONE: Assumptions = Assumptions { forbidden: &[], not_early: None, not_late: None };
}
