//! Raft, and a key-value store on it.

// No float decides anything in a run: rounding differs between machines and optimisers.
#![cfg_attr(not(test), deny(clippy::float_arithmetic))]

pub mod raft;
pub mod raft_kv;

use crate::raft::{Disk, Server, StateMachine};

/// The server's disk.
pub fn disk_mut(server: &mut Server) -> &mut Disk {
    &mut server.disk
}

/// The server's state machine.
pub fn state_machine_mut(server: &mut Server) -> &mut StateMachine {
    &mut server.state_machine
}
