//! What is built once for several steps of `cargo xtask test`.

use std::path::PathBuf;
use std::process::Command;

use crate::args::TestOptions;
use crate::project::Project;
use crate::setup::Need;
use crate::{Failure, dist, process, serve};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Build {
    /// The command `netsplit`, as the native tests build it.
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
            Build::TestPage | Build::ReleasedPage => dist::NEEDS,
        }
    }

    /// Its output goes to the log of its name.
    pub fn run(self, project: &Project, options: &TestOptions) -> Result<(), Failure> {
        let log = project.log(self.name());
        match self {
            Build::Command => {
                let mut build = cargo_test(project, options);
                build.args(["--no-run", "--test", "command"]);
                process::succeed(build, &log)
            }
            Build::TestPage => {
                let mut build = project.command("trunk", &["build", serve::SHARED_WITH_TESTS, "--dist"]);
                build.arg(test_page(project));
                process::succeed(build, &log)?;
                dist::add_plain_pages(project, &test_page(project), &log)
            }
            Build::ReleasedPage => dist::build(project, &log),
        }
    }
}

/// Not `dist`, which may be being served, or hold the released page.
pub fn test_page(project: &Project) -> PathBuf {
    project.root.join("target/xtask/page")
}

/// Packages without native tests. Left in, they would bring in dependencies or be compiled for nothing.
const WITHOUT_TESTS: [&str; 4] = ["netsplit", "netsplit-host", "netsplit-interpreter", "token"];
/// The comparisons with raft-rs and other checkers are long tests.
const LONG_PACKAGE: &str = "netsplit-twin";

/// Starts a program of tests so that it prints the time of each, which libtest offers only to a nightly toolchain. Given to
/// Cargo, the variable would make it compile everything again.
pub const TIMED: &str = r#"--config=target.'cfg(unix)'.runner=['sh', '-c', 'RUSTC_BOOTSTRAP=1 exec "$0" "$@" -Zunstable-options --report-time']"#;

/// `cargo test` for all crates. All commands share it: for another set of crates, Cargo compiles much again.
pub fn cargo_test(project: &Project, options: &TestOptions) -> Command {
    let mut command = project.command("cargo", &["test", "--no-fail-fast", TIMED, "--workspace"]);
    let excluded = WITHOUT_TESTS.into_iter().chain((!options.long).then_some(LONG_PACKAGE));
    command.args(excluded.map(|name| format!("--exclude={name}")));
    command
}
