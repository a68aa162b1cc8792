//! Consensus other than Raft: Paxos, Multi-Paxos, PBFT and Ben-Or.

// No float decides anything in a run: rounding differs between machines and optimisers.
#![cfg_attr(not(test), deny(clippy::float_arithmetic))]

pub mod ben_or;
pub mod multi_paxos;
pub mod paxos;
pub mod pbft;
