//! Chooses the steps of a story, and those that stay in view. Each part adds events to the [`Outline`].

mod asides;
mod contradiction;
mod faults;
mod folds;
pub(super) mod losses;
mod run;
pub(super) mod steps;
pub(super) mod waits;

pub(super) use steps::Outline;
