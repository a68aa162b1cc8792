//! Warns of a node that blocks its thread, and expects tokio's workers to go on meanwhile.
//!
//! Such a node does not panic. It only falls silent, so a test cannot tell why. But the linker keeps only what a program
//! uses, and two functions of crates/cli/tokio/single_thread.rs hold a marker.

use wasmparser::{Parser, Payload};

const WORKERS: &str = "netsplit:tokio-workers";
const ASYNC_STDIN: &str = "netsplit:tokio-stdin";
/// The symbol of `std::thread::sleep`, in later and earlier versions of Rust.
const SLEEP: [&str; 2] = ["3std6thread9functions5sleep", "3std6thread5sleep"];

/// The warnings for a WebAssembly module, as sentences that follow its name.
pub fn warnings(module: &[u8]) -> Vec<String> {
    let text = String::from_utf8_lossy(module);
    let mut warnings = Vec::new();
    if !text.contains(WORKERS) {
        return warnings;
    }
    if !text.contains(ASYNC_STDIN) {
        warnings.push(warning("std::io::stdin", "tokio::io::stdin"));
    }
    if has_sleep(module) {
        warnings.push(warning("std::thread::sleep", "tokio::time::sleep"));
    }
    warnings
}

/// Reads only the name section, because debug information also names unused functions. A stripped module has neither.
fn has_sleep(module: &[u8]) -> bool {
    for payload in Parser::new(0).parse_all(module) {
        if let Ok(Payload::CustomSection(section)) = payload
            && section.name() == "name"
        {
            let names = String::from_utf8_lossy(section.data());
            return SLEEP.iter().any(|symbol| names.contains(symbol));
        }
    }
    false
}

fn warning(call: &str, replacement: &str) -> String {
    format!(
        "seems to use {call}. A simulated node has one thread, so no other task runs while that call waits. \
         If the node does not answer, use {replacement}, or test its native build"
    )
}
