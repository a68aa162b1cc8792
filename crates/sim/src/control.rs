//! Who drives a run: its scenario and the clock, or a person. A control cancels a part of the plan, or switches to
//! playing by hand. The page's inboxes, puzzles, drawn diagrams and the finds of `explore` are all runs by hand.
//!
//! A control stands among the interventions, so that branches, undo and workers carry it like any other.

use serde::{Deserialize, Serialize};

/// A change in who drives a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Control {
    /// With `true`, messages and timers wait until an intervention picks them. With `false`, they come by themselves again.
    ByHand(bool),
    /// The rest of this part of the scenario's plan does not happen. This is no event, so the run has the same hash as that of a
    /// scenario which never planned it.
    Cancel(PlanPart),
}

/// A part of what a scenario plans.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum PlanPart {
    /// Everything but requests. That includes repairs, which would undo a person's own faults.
    Faults,
    /// The requests of the timeline and of the workloads.
    Requests,
}

impl PlanPart {
    /// Both parts.
    pub const ALL: [PlanPart; 2] = [PlanPart::Faults, PlanPart::Requests];
}
