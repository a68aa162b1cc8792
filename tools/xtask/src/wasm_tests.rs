//! Tests as WebAssembly: Cargo builds them once, and they run in Node.js or in Chromium.

use std::process::Command;

use crate::project::Project;
use crate::setup::WASM_TARGET;

/// Where they run. A file of tests is written for one of the two, and skipped in the other.
#[derive(Clone, Copy)]
pub enum Place {
    Node,
    /// Driven by Playwright, as the page tests are: no WebDriver is needed.
    Browser,
}

impl Place {
    /// The folder in `tests` that has all its tests. They are one program, because each takes long to link and to load.
    pub fn name(self) -> &'static str {
        match self {
            Place::Node => "node",
            Place::Browser => "browser",
        }
    }
}

/// `cargo test` for the WebAssembly target, running the tests there.
pub fn command(project: &Project, place: Place) -> Command {
    let (runner, only) = match place {
        Place::Node => ("wasm-bindgen-test-runner", "WASM_BINDGEN_TEST_ONLY_NODE"),
        Place::Browser => ("node tests/e2e/wasm.mjs", "WASM_BINDGEN_TEST_ONLY_WEB"),
    };
    let mut command = project.command("cargo", &["test", "--target", WASM_TARGET]);
    command.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", runner).env(only, "1");
    command
}

/// Runs the measurements of a test file, built for speed.
pub fn bench(project: &Project, place: Place, package: &str, test: &str) -> Command {
    let mut command = command(project, place);
    command.args(["--release", "-p", package, "--test", test, "--", "--include-ignored", "--nocapture"]);
    // Cargo builds tests so that they can unwind, whatever the profile says: were the profile not told so, what tests use
    // would be there twice, once of each kind, and neither fits the other.
    command.env("CARGO_PROFILE_RELEASE_PANIC", "unwind");
    command
}
