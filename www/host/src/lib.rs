//! `netsplit-wasi-host` for JavaScript. `www/engine.js` runs programs in the browser's own engine, and passes their calls to
//! this file. Its items are those of that crate, and values cross as JSON.

use netsplit_wasi_host::{CALLS, Global};
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// An instance's memory and globals.
    pub type Guest;
    #[wasm_bindgen(method)]
    fn size(this: &Guest) -> u32;
    #[wasm_bindgen(method)]
    fn read(this: &Guest, at: usize, into: &mut [u8]);
    #[wasm_bindgen(method)]
    fn write(this: &Guest, at: usize, bytes: &[u8]);
    #[wasm_bindgen(method)]
    fn get(this: &Guest, global: u32) -> i64;
    #[wasm_bindgen(method)]
    fn set(this: &Guest, global: u32, value: i64);
}

impl netsplit_wasi_host::Guest for &Guest {
    fn size(&mut self) -> u64 {
        Guest::size(self).into()
    }
    fn read(&mut self, at: usize, into: &mut [u8]) {
        Guest::read(self, at, into);
    }
    fn write(&mut self, at: usize, bytes: &[u8]) {
        Guest::write(self, at, bytes);
    }
    fn get(&mut self, global: Global) -> i64 {
        Guest::get(self, global as u32)
    }
    fn set(&mut self, global: Global, value: i64) {
        Guest::set(self, global as u32, value);
    }
}

/// The names of the functions that programs import. A call is named by its place here.
#[wasm_bindgen]
pub fn calls() -> Vec<String> {
    CALLS.iter().map(|call| call.name.to_owned()).collect()
}

/// The names of the exported globals. A [`Guest`] is asked for one by its place here.
#[wasm_bindgen]
pub fn globals() -> Vec<String> {
    Global::ALL.map(|global| global.name().to_owned()).into()
}

/// The `Refusal` of a module that the browser cannot compile.
#[wasm_bindgen]
pub fn damaged(error: &str) -> String {
    serde_json::to_string(&netsplit_wasi_host::Module::damaged(error)).unwrap_or_default()
}

/// A checked module.
#[wasm_bindgen]
pub struct Module(netsplit_wasi_host::Module);

#[wasm_bindgen]
impl Module {
    /// Checks a file.
    ///
    /// # Errors
    /// It is no program. The error is a string, with the `Refusal`.
    #[wasm_bindgen(constructor)]
    pub fn new(wasm: &[u8]) -> Result<Module, String> {
        netsplit_wasi_host::Module::new(wasm)
            .map(Module)
            .map_err(|refusal| serde_json::to_string(&refusal).unwrap_or_default())
    }

    /// What the browser compiles.
    pub fn wasm(&self) -> Vec<u8> {
        self.0.wasm().to_vec()
    }
}

/// The host's side of one instance.
#[wasm_bindgen]
pub struct Process(netsplit_wasi_host::Process);

#[wasm_bindgen]
impl Process {
    /// A process with a `Boot`.
    ///
    /// # Errors
    /// The text is no `Boot`.
    #[wasm_bindgen(constructor)]
    pub fn new(module: &Module, boot: &str) -> Result<Process, JsError> {
        Ok(Process(netsplit_wasi_host::Process::new(&module.0, serde_json::from_str(boot)?)))
    }

    /// Whether none of its code may run any more.
    pub fn has_stopped(&self) -> bool {
        self.0.has_stopped()
    }

    /// Begins a step with an `Input`.
    ///
    /// # Errors
    /// The text is no `Input`.
    pub fn begin_step(&mut self, input: &str) -> Result<(), JsError> {
        self.0.begin_step(&serde_json::from_str(input)?);
        Ok(())
    }

    /// Gives a new instance its limits.
    pub fn start(&mut self, mut guest: &Guest) {
        self.0.start(&mut guest);
    }

    /// Makes a call. Returns its error number, or nothing if the program waits or has stopped.
    pub fn call(&mut self, mut guest: &Guest, call: usize, args: &[i64]) -> Option<i32> {
        self.0.call(&mut guest, &CALLS[call], args.iter().copied())
    }

    /// Tries the call again in which the program waits.
    pub fn retry(&mut self, mut guest: &Guest) -> Option<i32> {
        self.0.retry(&mut guest)
    }

    /// `_start` has ended, for this `Reason` of the engine's.
    ///
    /// # Errors
    /// The text is no `Reason`.
    pub fn end(&mut self, mut guest: &Guest, reason: &str) -> Result<(), JsError> {
        self.0.end(&mut guest, serde_json::from_str(reason)?);
        Ok(())
    }

    /// Takes the step's `Output`.
    ///
    /// # Errors
    /// Never: an output is plain data.
    pub fn output(&mut self) -> Result<String, JsError> {
        Ok(serde_json::to_string(&self.0.output())?)
    }

    /// The fuel that the latest step has used.
    pub fn instructions(&self) -> u64 {
        self.0.instructions()
    }

    /// The `Journal` of the latest step.
    pub fn journal(&self) -> String {
        serde_json::to_string(self.0.journal()).unwrap_or_default()
    }
}
