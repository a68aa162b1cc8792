//! Calls the engine that runs people's own programs: the browser's own (`www/engine.js`), or else the interpreter
//! (`www/interpreter`).
//!
//! The browser's engine answers a step with a promise. This whole program is then suspended until that settles, so the
//! simulation needs no asynchronous code. That only works below an export that `www/worker.js` has made suspendable.
//!
//! No JavaScript may lie between that export and the import that waits (`www/suspension.js`). So neither goes through
//! the wrappers of `wasm-bindgen`.

use netsplit_program::{Instance, Interpreter, Loaded, install};
use netsplit_run::program::wasi::{Boot, Input, Journal, Output, Refusal};
use std::cell::{Cell, RefCell};
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// The module of either engine.
    #[wasm_bindgen(typescript_type = "unknown")]
    pub type EngineModule;
    #[wasm_bindgen(method, catch)]
    fn load(this: &EngineModule, wasm: &[u8]) -> Result<JsProgram, JsValue>;

    type JsProgram;
    #[wasm_bindgen(method)]
    fn start(this: &JsProgram, boot: &str) -> JsInstance;

    type JsInstance;
    #[wasm_bindgen(method)]
    fn step(this: &JsInstance, input: &str) -> JsValue;
    #[wasm_bindgen(method)]
    fn instructions(this: &JsInstance) -> u64;
    #[wasm_bindgen(method)]
    fn journal(this: &JsInstance) -> String;
    #[wasm_bindgen(method)]
    fn free(this: &JsInstance);
}

// An interpreter must be `Send`, and JavaScript's objects are not. A worker has one thread.
thread_local! {
    static MODULE: RefCell<Option<EngineModule>> = const { RefCell::new(None) };
    static PROGRAMS: RefCell<Vec<JsProgram>> = const { RefCell::new(Vec::new()) };
    static SETTLED: Cell<fn(JsValue) -> JsValue> = const { Cell::new(std::convert::identity) };
}

/// Sets the function that waits for a promise, and returns its value.
pub fn wait_with(settled: fn(JsValue) -> JsValue) {
    SETTLED.set(settled);
}

/// Lets this module execute all programs of this worker.
pub(super) fn connect(module: EngineModule) {
    if MODULE.replace(Some(module)).is_none() {
        install(Box::new(Connected));
    }
}

struct Connected;

/// An index into `PROGRAMS`.
struct ProgramIndex(usize);

struct Running(JsInstance);

impl Interpreter for Connected {
    fn load(&self, wasm: &[u8]) -> Result<Box<dyn Loaded>, Refusal> {
        let loaded = MODULE.with_borrow(|module| module.as_ref().expect("`connect` has set it").load(wasm));
        let program = loaded.map_err(|thrown| {
            let refusal = thrown.as_string().and_then(|text| serde_json::from_str(&text).ok());
            refusal.unwrap_or_else(|| Refusal::Damaged { detail: format!("{thrown:?}") })
        })?;
        PROGRAMS.with_borrow_mut(|programs| {
            programs.push(program);
            Ok(Box::new(ProgramIndex(programs.len() - 1)) as Box<dyn Loaded>)
        })
    }
}

impl Loaded for ProgramIndex {
    fn start(&self, boot: Boot) -> Box<dyn Instance> {
        let boot = serde_json::to_string(&boot).expect("a boot is plain data");
        Box::new(Running(PROGRAMS.with_borrow(|programs| programs[self.0].start(&boot))))
    }
}

impl Instance for Running {
    fn step(&mut self, input: &Input) -> Output {
        let output = self.0.step(&serde_json::to_string(input).expect("an input is plain data"));
        let output = SETTLED.get()(output).as_string().unwrap_or_default();
        serde_json::from_str(&output).expect("the engine's host was built from the same types")
    }

    fn instructions(&self) -> u64 {
        self.0.instructions()
    }

    fn journal(&self) -> Journal {
        serde_json::from_str(&self.0.journal()).expect("the engine's host was built from the same types")
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        self.0.free();
    }
}
