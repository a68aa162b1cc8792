//! Raft, and a key-value store on it.

// No float decides anything in a run: rounding differs between machines and optimisers.
#![cfg_attr(not(test), deny(clippy::float_arithmetic))]

pub mod raft;
pub mod raft_kv;
