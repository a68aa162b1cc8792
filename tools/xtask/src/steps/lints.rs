//! The steps of `cargo xtask lint`.

use std::process::Command;

use super::inputs::{COMPILED, FORMATTED, JAVASCRIPT, WORKFLOWS};
use super::{Action, Step};
use crate::project::Project;
use crate::setup::{Need, WASM_TARGET};
use crate::{lock_files, programs, workflows};

const PROFILE: &str = "--profile=lint";

/// In the order in which they run: the quick ones first.
pub const LINTS: &[Step] = &[
    Step::new(
        "fmt",
        "the code is formatted",
        FORMATTED,
        Action::Lint(|project| project.command("cargo", &["fmt", "--all", "--check"])),
    ),
    Step::new(
        "javascript",
        "no warnings in the JavaScript, and its types fit",
        JAVASCRIPT,
        Action::Lint(|project| project.command("npm", &["run", "--silent", "lint"])),
    )
    .needing(&[Need::NpmPackages]),
    Step::new("workflows", "no mistakes in the workflows for GitHub Actions", WORKFLOWS, Action::Look(workflows::lint))
        .needing(&[Need::Actionlint]),
    Step::new(
        "lock-files",
        "every Cargo.lock fits its manifests",
        &[&["*Cargo.toml", "*Cargo.lock"]],
        Action::Look(lock_files::lint),
    ),
    Step::new(
        "clippy",
        "no warnings natively, also in the example of somebody else's protocol",
        COMPILED,
        Action::Lint(|project| clippy(project, &[PROFILE, "--workspace", "--all-targets"])),
    ),
    Step::new(
        "rust-node",
        "the example node in Rust is formatted and has no warnings",
        &[&["examples/programs/rust", "crates/node", "rustfmt.toml"]],
        Action::Look(programs::lint_rust),
    )
    .needing(&[Need::WasiTarget]),
    Step::new("go-node", "the same for the one in Go", &[&["examples/programs/go"]], Action::Look(programs::lint_go))
        .needing(&[Need::Go]),
    Step::new(
        "python-node",
        "the same for the one in Python",
        &[&["examples/programs/python"]],
        Action::Look(programs::lint_python),
    )
    .needing(&[Need::Ruff]),
    Step::new(
        "clippy-wasm",
        "no warnings in what the browser runs",
        COMPILED,
        Action::Lint(|project| {
            // `clippy` has checked the page's unit tests, and the crates below it, whose code is the same natively.
            let choice = ["-pnetsplit", "-pnetsplit-page", "--no-deps", "--lib", "--bins", "--test=*"];
            clippy(project, &[&[PROFILE, "--target", WASM_TARGET], &choice[..]].concat())
        }),
    )
    .needing(&[Need::WasmTarget]),
];

/// Clippy for the packages and targets that `choice` names.
pub fn clippy(project: &Project, choice: &[&str]) -> Command {
    let mut command = project.command("cargo", &["clippy"]);
    command.args(choice).args(["--", "-D", "warnings"]);
    command
}
