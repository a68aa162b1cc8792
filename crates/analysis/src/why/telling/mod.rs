//! Puts an outline into words.

pub(super) mod inputs;
pub(super) mod messages;
pub(super) mod remarks;
pub(super) mod steps;
