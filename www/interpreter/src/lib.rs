//! `netsplit-wasi` for JavaScript. Only browsers without JSPI download it, and only when somebody runs a program.
//! `src/worker/engine.rs` calls it. Values cross as JSON.

use wasm_bindgen::prelude::*;

/// A program that can be started.
#[wasm_bindgen]
pub struct Program(netsplit_wasi::Program);

/// A program that runs.
#[wasm_bindgen]
pub struct Instance(netsplit_wasi::Instance);

/// Reads a program.
///
/// # Errors
/// It is none. The error is a string, with the `Refusal` as JSON.
#[wasm_bindgen]
pub fn load(wasm: &[u8]) -> Result<Program, String> {
    netsplit_wasi::Program::load(wasm)
        .map(Program)
        .map_err(|refusal| serde_json::to_string(&refusal).unwrap_or_default())
}

#[wasm_bindgen]
impl Program {
    /// Starts it with a `Boot`.
    ///
    /// # Errors
    /// The text is no `Boot`.
    pub fn start(&self, boot: &str) -> Result<Instance, JsError> {
        Ok(Instance(self.0.start(serde_json::from_str(boot)?)))
    }
}

#[wasm_bindgen]
impl Instance {
    /// Gives it an `Input`, and returns its `Output`.
    ///
    /// # Errors
    /// The text is no `Input`.
    pub fn step(&mut self, input: &str) -> Result<String, JsError> {
        Ok(serde_json::to_string(&self.0.step(&serde_json::from_str(input)?))?)
    }

    /// The fuel that the latest step has used.
    pub fn instructions(&self) -> u64 {
        self.0.instructions()
    }

    /// The `Journal` of the latest step.
    pub fn journal(&self) -> String {
        serde_json::to_string(&self.0.journal()).unwrap_or_default()
    }
}
