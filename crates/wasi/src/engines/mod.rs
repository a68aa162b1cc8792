//! The engines. Each passes a program's calls to its `Process`, and suspends the program where that has no answer.

#[cfg(has_compiler)]
pub mod tiers;
pub mod wasmi;
#[cfg(has_compiler)]
pub mod wasmtime;

use netsplit_wasi_host::Process;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// What executes a program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Engine {
    /// wasmtime with Winch, and with Cranelift once the module has run for long enough.
    Wasmtime,
    /// wasmtime with the compiler that takes little time.
    Winch,
    /// wasmtime with the compiler that makes fast code. Its stack is small: repeat with Winch what overflows it.
    Cranelift,
    /// The interpreter.
    Wasmi,
}

impl Engine {
    /// All engines, whether or not this build has them.
    pub const ALL: [Engine; 4] = [Engine::Wasmtime, Engine::Winch, Engine::Cranelift, Engine::Wasmi];

    /// Its name in lower case.
    pub fn name(self) -> &'static str {
        match self {
            Engine::Wasmtime => "wasmtime",
            Engine::Winch => "winch",
            Engine::Cranelift => "cranelift",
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
