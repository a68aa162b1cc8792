//! Makes the released program compress better, with a few passes of Binaryen's `wasm-opt`.

use std::path::Path;

use crate::Failure;
use crate::project::Project;

const WASM_OPT: &str = "node_modules/binaryen/bin/wasm-opt";

/// These tidy each function alone, and put the copies of a generic function side by side: the download is 3 % smaller. Levels
/// such as `-Os`, which Trunk would ask for, make the copies differ, so their smaller file compresses less well.
const PASSES: [&str; 11] = [
    "remove-unused-brs",
    "optimize-instructions",
    "simplify-locals-nostructure",
    "vacuum",
    "coalesce-locals",
    "rse",
    "reorder-locals",
    "vacuum",
    "duplicate-function-elimination",
    "reorder-functions-by-name",
    "strip-debug",
];

/// Rewrites a WebAssembly file in its place.
pub fn optimise(project: &Project, program: &Path) -> Result<(), Failure> {
    let mut command = project.command("node", &[WASM_OPT, "--shrink-level", "2"]);
    command.args(PASSES.map(|name| format!("--{name}")));
    let status = command.arg(program).arg("--output").arg(program).status();
    let status = status.map_err(|error| format!("cannot run node: {error}"))?;
    if status.success() { Ok(()) } else { Err(format!("wasm-opt has failed on {}", program.display())) }
}
