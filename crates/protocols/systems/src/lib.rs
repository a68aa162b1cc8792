//! Whole systems that contain consensus protocols.

// No float decides anything in a run: rounding differs between machines and optimisers.
#![cfg_attr(not(test), deny(clippy::float_arithmetic))]

pub mod device_coordinator;
mod refusals;
pub mod region_kv;
