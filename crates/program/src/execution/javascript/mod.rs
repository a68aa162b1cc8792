//! Nodes in JavaScript. They run on QuickJS, which is a program for WASI like any other (`www/javascript`), so they have the
//! same clock, disk and limits. That runtime also holds the part of Node.js that they get (`www/javascript/node`).
//!
//! What that part prints, and when it looks at the clock or draws random bytes, is part of a run's hash. Tests pin the
//! hashes of stored runs.
//!
//! A stranger's code never reaches the JavaScript of the browser or of the machine. QuickJS comes from an npm
//! package, so building the runtime needs no compiler for C.

mod bundle;
pub(crate) mod lacking;
pub(crate) mod stop;

pub use bundle::{LIBRARY, bundle, files, is_bundle, is_javascript, typescript_advice};
pub use lacking::{lacking_clause, lacking_remark};

use crate::launch::Launch;

/// The runtime, by its path in the site.
pub const RUNTIME: &str = "programs/javascript.wasm";

/// An export of `driver.wat`. Its number goes up with each release that changes what a node can notice.
const VERSION: &[u8] = b"netsplit runtime 5.";

/// Whether a runtime plays the runs of this release. The command may find the site of another.
pub fn is_current_runtime(wasm: &[u8]) -> bool {
    wasm.windows(VERSION.len()).any(|part| part == VERSION)
}

/// The file of `www/javascript/node` that runs a node.
#[derive(Clone, Copy)]
pub(crate) enum Entry<'a> {
    Main,
    /// It only prints the lines that `Compiled` takes.
    Compile,
    /// As `Main`, but from bytecode. Only `Compile` may have made that, because QuickJS does not check it.
    Compiled(&'a [String]),
    /// It only prints the main file with probes, as JSON.
    Instrument,
    /// For a replay that reports handlers, calls and variables. It takes what `Instrument` has printed.
    Trace(&'a str),
    /// For a replay that reports which function is busy.
    Sample,
}

/// The arguments with which the runtime runs a bundle: a function that calls `start.js`, and what that is given.
pub(crate) fn arguments(bundle: &[u8], entry: Entry, launch: &Launch) -> Vec<String> {
    let file = match entry {
        Entry::Main | Entry::Compiled(_) => "./main.js",
        Entry::Compile => "./compile.js",
        Entry::Instrument => "./instrument.js",
        Entry::Trace(_) => "./trace.js",
        Entry::Sample => "./sample.js",
    };
    let launch = serde_json::to_string(launch).unwrap_or_default();
    let mut arguments = vec![format!("(host, program) => host(16, './start.js')(host, '{file}', program, {launch})")];
    match entry {
        Entry::Compiled(lines) => arguments.extend_from_slice(lines),
        Entry::Trace(instrumented) => arguments.push(format!("[{},{instrumented}]", bundle::json(bundle))),
        _ => arguments.push(bundle::json(bundle).into()),
    }
    arguments
}
