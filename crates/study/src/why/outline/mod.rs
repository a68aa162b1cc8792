//! Chooses the steps of a story. Each part adds events to the [`Outline`], with their distance from the failure.

pub(super) mod conflicts;
pub(super) mod folds;
pub(super) mod gaps;
pub(super) mod origin;
mod recorded;
pub(super) mod slice;
pub(super) mod spread;
pub(super) mod steps;
mod variables;
pub(super) mod waits;

pub(super) use steps::Outline;
