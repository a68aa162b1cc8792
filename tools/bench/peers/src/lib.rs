//! Adapters that give a peer the same work as Netsplit.

pub mod model;
pub mod raft_core;
