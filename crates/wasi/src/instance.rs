//! A running program: its process, and the engine's instance that executes it.

use crate::engines::{Machine, Shared};
use netsplit_wasi_types::{Input, Journal, Output};
use std::sync::{Mutex, PoisonError};

/// A running program. It cannot be copied, but another instance that gets the same boot and inputs reaches the same state.
pub struct Instance {
    process: Shared,
    /// A stopped program gives its memory back. The lock is never taken: it only makes this type `Sync`.
    machine: Option<Mutex<Box<dyn Machine>>>,
}

impl Instance {
    pub(crate) fn new(process: Shared, machine: Option<Box<dyn Machine>>) -> Self {
        Instance { process, machine: machine.map(Mutex::new) }
    }

    /// Sets the clocks, adds to standard input, and runs the program until it waits or stops. The first step starts it.
    pub fn step(&mut self, input: &Input) -> Output {
        self.process.lock().begin_step(input);
        if let Some(machine) = &mut self.machine {
            machine.get_mut().unwrap_or_else(PoisonError::into_inner).run();
        }
        let output = self.process.lock().output();
        if output.stop.is_some() {
            self.machine = None;
        }
        output
    }

    /// The fuel that the latest step has used, or 0 if the program has stopped. For Netsplit's own crates.
    pub fn instructions(&self) -> u64 {
        self.process.lock().instructions()
    }

    /// The calls of the latest step. For Netsplit's own crates.
    pub fn journal(&self) -> Journal {
        self.process.lock().journal().clone()
    }
}
