//! What is built once for several steps of `cargo xtask test`.

use std::fmt::Display;
use std::path::PathBuf;
use std::process::Command;

use crate::project::Project;
use crate::setup::Need;
use crate::tier::Tier;
use crate::{Failure, dist, plain_pages, process};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Build {
    /// The command `netsplit`, with wasmtime, as its tests build it.
    Command,
    /// The page as `cargo xtask serve` builds it, with its plain pages, in [`test_page`].
    TestPage,
    /// The site in `dist`.
    ReleasedPage,
}

impl Build {
    pub fn name(self) -> &'static str {
        match self {
            Build::Command => "build-command",
            Build::TestPage => "build-page",
            Build::ReleasedPage => "build-release",
        }
    }

    pub fn needs(self) -> &'static [Need] {
        match self {
            Build::Command => &[],
            Build::TestPage => dist::NEEDS,
            Build::ReleasedPage => dist::NEEDS_OF_RELEASE,
        }
    }

    /// Its output goes to the log of its name.
    pub fn run(self, project: &Project) -> Result<(), Failure> {
        let log = project.log(self.name());
        match self {
            Build::Command => {
                let mut build = cargo_test(project, Engine::Wasmtime);
                build.args(["--no-run", "--test", "command"]);
                process::succeed(build, &log)
            }
            Build::TestPage => {
                let mut build = project.command("trunk", &["build", "--dist"]);
                build.arg(test_page(project));
                process::succeed(build, &log)?;
                plain_pages::add_to_site(project, &test_page(project), &log)
            }
            Build::ReleasedPage => dist::build(project, &log),
        }
    }
}

/// Not `dist`, which may be being served, or hold the released page.
pub fn test_page(project: &Project) -> PathBuf {
    project.root.join("target/xtask/page")
}

/// What runs people's programs in a native build.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Engine {
    Interpreter,
    /// It takes minutes to compile. Only `netsplit-wasi` and the crates above it differ from the other build.
    Wasmtime,
}

impl Engine {
    /// The first tier does without wasmtime. The others need it, and use it in all their steps, so that the command is built once.
    pub fn of(tier: Tier) -> Engine {
        if tier == Tier::Native { Engine::Interpreter } else { Engine::Wasmtime }
    }
}

/// The profile of the native tests in Cargo.toml, and their folder in `target`.
pub const PROFILE: &str = "native";

/// Packages without native tests, and four whose tests are steps of their own, because they take long to build.
const EXCLUDED: [&str; 8] = [
    "netsplit",
    "netsplit-bench",
    "netsplit-host",
    "netsplit-interpreter",
    "token",
    "netsplit-draw",
    "netsplit-page",
    "netsplit-twin",
];

/// The page and its drawings, whose native tests are one step.
pub const PAGE_PACKAGES: [&str; 2] = ["netsplit-draw", "netsplit-page"];

/// `cargo test` for all crates.
pub fn cargo_test(project: &Project, engine: Engine) -> Command {
    let mut command = project.command("cargo", &["test", "--profile", PROFILE, "--no-fail-fast", "--workspace"]);
    command.args(EXCLUDED.map(|name| format!("--exclude={name}")));
    if engine == Engine::Interpreter {
        command.arg("--no-default-features");
    }
    command
}

/// `cargo test` for some packages, without wasmtime. It shares what it compiles with [`cargo_test`].
pub fn cargo_test_of(project: &Project, packages: impl IntoIterator<Item = impl Display>) -> Command {
    let mut command =
        project.command("cargo", &["test", "--profile", PROFILE, "--no-fail-fast", "--no-default-features"]);
    command.arg("--package=workspace-hack").args(packages.into_iter().map(|name| format!("--package={name}")));
    command
}
