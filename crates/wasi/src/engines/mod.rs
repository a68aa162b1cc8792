//! The engines. Each passes a program's calls to its `Process`, and suspends the program where that has no answer.

pub mod wasmi;
#[cfg(has_compiler)]
pub mod wasmtime;

use netsplit_wasi_host::internal::Process;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// What executes a program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Engine {
    /// wasmtime, with its compiler Winch.
    Wasmtime,
    /// The interpreter.
    Wasmi,
}

impl Engine {
    /// All engines, whether or not this build has them.
    pub const ALL: [Engine; 2] = [Engine::Wasmtime, Engine::Wasmi];

    /// The name of its crate.
    pub fn name(self) -> &'static str {
        match self {
            Engine::Wasmtime => "wasmtime",
            Engine::Wasmi => "wasmi",
        }
    }
}

/// An instance in an engine.
pub trait Machine: Send {
    /// Starts or resumes the program, and returns when it waits or stops.
    fn run(&mut self);
}

/// A process that an engine uses during a step, and the caller between steps.
#[derive(Clone)]
pub struct Shared(Arc<Mutex<Process>>);

impl Shared {
    pub fn new(process: Process) -> Self {
        Shared(Arc::new(Mutex::new(process)))
    }

    pub fn lock(&self) -> MutexGuard<'_, Process> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
