//! The interpreter behind a trait, and the programs that it has loaded. The command installs one. The page installs one
//! only in its workers, which load it as a second file.

use super::digest::Digest;
use super::javascript::{self, Entry};
use crate::launch::Launch;
use netsplit_wasi_types::{Boot, Input, Journal, Limits, Output, Reason, Refusal};
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};

/// Runs programs for WASI preview 1.
pub trait Interpreter: Send + Sync {
    /// Validates a module.
    ///
    /// # Errors
    /// The bytes are no program that it can run.
    fn load(&self, wasm: &[u8]) -> Result<Box<dyn Loaded>, Refusal>;
}

/// A program that is ready to start.
pub trait Loaded: Send + Sync {
    /// A new instance, which has not run yet.
    fn start(&self, boot: Boot) -> Box<dyn Instance>;

    /// An instance that repeats the inputs of one whose stack has overflowed. Nothing if all instances have the same
    /// stack. For Netsplit's own crates.
    fn start_with_full_stack(&self, _: Boot) -> Option<Box<dyn Instance>> {
        None
    }
}

/// A running program. Its outputs must depend only on its boot and its inputs.
pub trait Instance {
    /// Runs it until it waits again.
    fn step(&mut self, input: &Input) -> Output;

    /// The fuel that the latest step has used, or 0 if the program has stopped. For Netsplit's own crates.
    fn instructions(&self) -> u64 {
        0
    }

    /// The calls of the latest step. Without them, no kill interrupts it. For Netsplit's own crates.
    fn journal(&self) -> Journal {
        Journal::default()
    }
}

/// A program that was added.
pub(crate) struct Module {
    pub digest: Digest,
    pub bytes: Arc<[u8]>,
    /// Nothing without an interpreter.
    pub loaded: Option<Arc<dyn Loaded>>,
    pub executions: AtomicU64,
    /// The main file of JavaScript with probes, as JSON. All replays share it, because parsing is slow in QuickJS.
    pub instrumented: OnceLock<String>,
    /// What `compile.js` has printed. Nothing if it has failed.
    compiled: OnceLock<Option<Vec<String>>>,
}

impl Module {
    /// Whether a text occurs in the program's file.
    pub fn mentions(&self, text: &str) -> bool {
        let text = text.as_bytes();
        self.bytes.windows(text.len()).any(|part| part[0] == text[0] && part == text)
    }

    /// Whether it is built from Go.
    pub fn is_go(&self) -> bool {
        self.mentions("runtime.goexit")
    }

    /// Whether it is the source of a node in JavaScript, and no WebAssembly.
    pub fn is_javascript(&self) -> bool {
        javascript::is_bundle(&self.bytes)
    }

    /// The runtime of JavaScript has arguments of its own, and passes the others on.
    pub fn arguments(&self, entry: Entry, launch: &Launch) -> Vec<String> {
        if !self.is_javascript() {
            return launch.args.clone();
        }
        // Other threads wait here, so that only one compiles.
        if let Entry::Main = entry
            && let Some(lines) = self.compiled.get_or_init(|| self.compile(launch))
        {
            return javascript::arguments(&self.bytes, Entry::Compiled(lines), launch);
        }
        javascript::arguments(&self.bytes, entry, launch)
    }

    /// Compiles the files of a node in JavaScript, in an instance of its own.
    fn compile(&self, launch: &Launch) -> Option<Vec<String>> {
        let loaded = self.loaded.as_ref()?;
        let limits = Limits { fuel: COMPILE_FUEL, output: COMPILED_BYTES, ..Limits::default() };
        let boot = || Boot { args: self.arguments(Entry::Compile, launch), limits, ..Boot::default() };
        // Whether it succeeds must not depend on the engine's stack: hunts count the instructions of a start.
        let mut instance = loaded.start_with_full_stack(boot()).unwrap_or_else(|| loaded.start(boot()));
        let Output { stdout, stop, .. } = instance.step(&Input::default());
        (stop?.reason == Reason::Exited { code: 0 }).then_some(stdout)
    }
}

/// Enough for the largest bundle.
const COMPILE_FUEL: u64 = 8_000_000_000;
/// Bytecode holds a function's text once more for each function around it. Beyond this, a node starts from its text.
const COMPILED_BYTES: u64 = 32 << 20;

static INTERPRETER: OnceLock<Box<dyn Interpreter>> = OnceLock::new();
/// What runs all nodes in JavaScript.
static RUNTIME: OnceLock<Arc<dyn Loaded>> = OnceLock::new();
static MODULES: Mutex<BTreeMap<Digest, Arc<Module>>> = Mutex::new(BTreeMap::new());

fn modules() -> MutexGuard<'static, BTreeMap<Digest, Arc<Module>>> {
    MODULES.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Sets the interpreter for the programs that are added from now on. Only the first call counts.
pub fn install(interpreter: Box<dyn Interpreter>) {
    INTERPRETER.get_or_init(|| interpreter);
}

pub(super) fn is_installed() -> bool {
    INTERPRETER.get().is_some()
}

/// Makes a program known, so that scenarios with its digest open. It is kept until the process ends.
///
/// # Errors
/// The interpreter refuses it. Without an interpreter, nothing is refused.
pub fn add_program(bytes: Arc<[u8]>) -> Result<Digest, Refusal> {
    let digest = Digest::of(&bytes);
    if module(digest).is_none_or(|known| known.loaded.is_none() && is_installed()) {
        let runtime = RUNTIME.get().filter(|_| javascript::is_bundle(&bytes));
        let loaded = if runtime.is_some() { runtime.cloned() } else { load(&bytes)? };
        let (executions, instrumented, compiled) = Default::default();
        modules().insert(digest, Arc::new(Module { digest, bytes, loaded, executions, instrumented, compiled }));
    }
    Ok(digest)
}

fn load(wasm: &[u8]) -> Result<Option<Arc<dyn Loaded>>, Refusal> {
    INTERPRETER.get().map(|interpreter| interpreter.load(wasm).map(Arc::from)).transpose()
}

/// Loads the runtime of JavaScript. Where an interpreter is installed, it must be there before such a program is added.
///
/// # Errors
/// The interpreter refuses it.
pub fn add_runtime(wasm: &[u8]) -> Result<(), Refusal> {
    if let Some(loaded) = load(wasm)? {
        RUNTIME.get_or_init(|| loaded);
    }
    Ok(())
}

/// Whether that has been done.
pub fn has_runtime() -> bool {
    RUNTIME.get().is_some()
}

pub(crate) fn module(digest: Digest) -> Option<Arc<Module>> {
    modules().get(&digest).cloned()
}

/// The bytes of a program that was added.
pub fn program_bytes(digest: Digest) -> Option<Arc<[u8]>> {
    module(digest).map(|module| module.bytes.clone())
}

/// How many steps of a program the interpreter has executed, in all runs. Remembered outputs do not count.
pub fn executions(digest: Digest) -> u64 {
    module(digest).map_or(0, |module| module.executions.load(Ordering::Relaxed))
}
