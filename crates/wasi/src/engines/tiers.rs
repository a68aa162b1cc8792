//! A module's machine code: Winch's at first, and Cranelift's once the module has run for long enough.
//!
//! The choice depends on real time, and no output depends on the choice.

use super::wasmtime::{Compiled, Compiler};
use super::{Machine, Shared};
use netsplit_wasi_host::Module;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::{Duration, Instant};

/// Cranelift begins when instances have run for so many times as long as Winch took to compile. That scales with
/// the module, the machine and the build. Cranelift takes about four times as long for QuickJS, and nine times for Go.
const RUN_TIME_PER_COMPILE_TIME: u32 = 4;

pub struct Tiers {
    module: Arc<Module>,
    baseline: Compiled,
    optimised: OnceLock<Option<Compiled>>,
    /// The time that instances have yet to run. Nothing once Cranelift has begun.
    until_optimising: Mutex<Option<Duration>>,
}

impl Tiers {
    /// Nothing if Winch cannot compile the module.
    pub fn new(module: &Arc<Module>) -> Option<Arc<Tiers>> {
        let begun = Instant::now();
        let baseline = Compiled::new(module.wasm(), Compiler::Winch).ok()?;
        let until_optimising = Mutex::new(Some(begun.elapsed() * RUN_TIME_PER_COMPILE_TIME));
        Some(Arc::new(Tiers { module: module.clone(), baseline, optimised: OnceLock::new(), until_optimising }))
    }

    pub fn start_baseline(&self, process: &Shared) -> Option<Box<dyn Machine>> {
        self.baseline.start(process).ok()
    }

    /// Waits for Cranelift.
    pub fn start_optimised(&self, process: &Shared) -> Option<Box<dyn Machine>> {
        self.optimise()?.start(process).ok()
    }

    /// Starts the fastest code that is ready.
    pub fn start_fastest(self: &Arc<Self>, process: &Shared) -> Option<Box<dyn Machine>> {
        if let Some(Some(optimised)) = self.optimised.get() {
            return optimised.start(process).ok();
        }
        // Only later instances gain, so a job that starts no more of them compiles nothing.
        if self.until_optimising().take_if(|left| left.is_zero()).is_some() {
            let tiers = self.clone();
            // Without the thread, Winch's code stays in use.
            let _ = std::thread::Builder::new().spawn(move || tiers.optimise().is_some());
        }
        Some(Box::new(Timed { machine: self.start_baseline(process)?, tiers: self.clone() }))
    }

    fn optimise(&self) -> Option<&Compiled> {
        self.optimised.get_or_init(|| Compiled::new(self.module.wasm(), Compiler::Cranelift).ok()).as_ref()
    }

    fn until_optimising(&self) -> MutexGuard<'_, Option<Duration>> {
        self.until_optimising.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// An instance whose time counts towards optimising.
struct Timed {
    machine: Box<dyn Machine>,
    tiers: Arc<Tiers>,
}

impl Machine for Timed {
    fn run(&mut self) {
        let begun = Instant::now();
        self.machine.run();
        if let Some(left) = &mut *self.tiers.until_optimising() {
            *left = left.saturating_sub(begun.elapsed());
        }
    }
}
