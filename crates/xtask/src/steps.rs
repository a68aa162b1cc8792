//! The steps of `cargo xtask test`, as data: what each runs, what it needs, how its result is counted.

use std::process::Command;

use crate::args::TestOptions;
use crate::counts::{self, Counts};
use crate::project::Project;
use crate::setup::{Need, WASM_TARGET};
use crate::wasm_tests::{self, Place};
use crate::{Failure, dist, filter, folders, programs, workflows};

/// One step.
pub struct Step {
    pub name: &'static str,
    pub about: &'static str,
    pub needs: &'static [Need],
    pub action: Action,
}

pub enum Action {
    /// A command that passes or fails as a whole, and counts as one.
    Lint(fn(&Project) -> Command),
    /// A command that runs tests.
    Tests(fn(&Project, &TestOptions) -> Result<Command, Failure>, Parser),
    /// Something that xtask looks at itself; counts as one, and gives a table or the reason why not.
    Look(fn(&Project) -> Result<String, Failure>),
}

/// Reads a runner's counts from its output.
pub type Parser = fn(&str) -> Counts;

const PAGE_AND_COMMAND: &[Need] =
    &[Need::WasmTarget, Need::WasiTarget, Need::WasmBindgen, Need::Trunk, Need::Browser, Need::Node, Need::Command];

/// Every step, in the order they run: cheap before dear, each building on what the one before has compiled. Those that need
/// Trunk run beside the others, or after them if they need the command, too.
pub const STEPS: &[Step] = &[
    Step {
        name: "fmt",
        about: "the code is formatted",
        needs: &[],
        action: Action::Lint(|project| project.command("cargo", &["fmt", "--all", "--check"])),
    },
    Step {
        name: "javascript",
        about: "no warnings in the JavaScript, and its types fit",
        needs: &[Need::Node],
        action: Action::Lint(|project| project.command("npm", &["run", "--silent", "lint"])),
    },
    Step {
        name: "workflows",
        about: "no mistakes in the workflows for GitHub Actions",
        needs: &[Need::Actionlint],
        action: Action::Look(workflows::lint),
    },
    Step {
        name: "clippy",
        about: "no warnings, natively",
        needs: &[],
        action: Action::Lint(|project| {
            project.command("cargo", &["clippy", "--workspace", "--all-targets", "--", "-D", "warnings"])
        }),
    },
    Step {
        name: "shapes",
        about: "the public items of the release keep their shapes, and those added since are recorded",
        needs: &[],
        action: Action::Lint(|project| project.command("cargo", &["run", "-qp", "netsplit-shapes", "check"])),
    },
    Step {
        name: "example",
        about: "a protocol of somebody else's fits the interfaces",
        needs: &[],
        action: Action::Lint(|project| {
            let args = ["clippy", "--manifest-path", "examples/own-protocol/Cargo.toml", "--target-dir", "target"];
            let mut command = project.command("cargo", &args);
            command.args(["--", "-D", "warnings"]);
            command
        }),
    },
    Step {
        name: "rust-node",
        about: "the example node in Rust is formatted and has no warnings",
        needs: &[Need::WasiTarget],
        action: Action::Look(programs::lint_rust),
    },
    Step {
        name: "go-node",
        about: "the same for the one in Go",
        needs: &[Need::Go],
        action: Action::Look(programs::lint_go),
    },
    Step {
        name: "python-node",
        about: "the same for the one in Python",
        needs: &[Need::Ruff],
        action: Action::Look(programs::lint_python),
    },
    Step {
        name: "clippy-wasm",
        about: "no warnings in what the browser runs",
        needs: &[Need::WasmTarget],
        action: Action::Lint(|project| {
            let args = ["clippy", "-p", "netsplit", "--all-targets", "--target", WASM_TARGET, "--", "-D", "warnings"];
            project.command("cargo", &args)
        }),
    },
    Step {
        name: "native",
        about: "every test of every crate",
        needs: &[Need::WasiTarget, Need::Node],
        action: Action::Tests(native, counts::libtest),
    },
    Step {
        name: "go-programs",
        about: "programs in Go run in the simulation",
        needs: &[Need::Go],
        action: Action::Tests(go_programs, counts::libtest),
    },
    Step {
        name: "mermaid",
        about: "Mermaid reads the diagrams that the command exports",
        needs: &[Need::Browser, Need::Node, Need::Command],
        action: Action::Tests(
            |project, options| page_tests(project, options, &["tests/e2e/mermaid.mjs".to_owned()]),
            counts::node,
        ),
    },
    Step {
        name: "wasm-node",
        about: "the WebAssembly tests that need no browser, in Node.js",
        needs: &[Need::WasmTarget, Need::WasmBindgen, Need::Node],
        action: Action::Tests(|project, options| Ok(wasm(project, Place::Node, options)), counts::libtest),
    },
    Step {
        name: "wasm-browser",
        about: "the WebAssembly tests that need a browser, in headless Chromium",
        needs: &[Need::WasmTarget, Need::WasmBindgen, Need::Browser, Need::Node],
        action: Action::Tests(|project, options| Ok(wasm(project, Place::Browser, options)), counts::libtest),
    },
    Step {
        name: "page",
        about: "the released page, in headless Chromium",
        needs: &[Need::WasmTarget, Need::WasiTarget, Need::WasmBindgen, Need::Trunk, Need::Browser, Need::Node],
        action: Action::Tests(|project, options| page_tests(project, options, &specs(project, false)?), counts::node),
    },
    Step {
        name: "page-command",
        about: "the released page and the command work together",
        needs: PAGE_AND_COMMAND,
        action: Action::Tests(|project, options| page_tests(project, options, &specs(project, true)?), counts::node),
    },
    Step {
        name: "page-engines",
        about: "the page's two engines run programs as the command's do",
        needs: PAGE_AND_COMMAND,
        action: Action::Tests(page_engines, counts::libtest),
    },
    Step {
        name: "firefox",
        about: "the released page opens, plays and can be read in Firefox",
        needs: &[Need::WasmTarget, Need::WasiTarget, Need::WasmBindgen, Need::Trunk, Need::Node, Need::Firefox],
        action: Action::Tests(
            |project, options| page_tests(project, options, &["tests/e2e/firefox.mjs".to_owned()]),
            counts::node,
        ),
    },
    Step {
        name: "webkit",
        about: "the same in WebKitGTK, which has Safari's engine",
        needs: &[Need::WasmTarget, Need::WasiTarget, Need::WasmBindgen, Need::Trunk, Need::Node, Need::WebKit],
        action: Action::Tests(
            |project, options| page_tests(project, options, &["tests/e2e/webkit.mjs".to_owned()]),
            counts::node,
        ),
    },
    Step {
        name: "size",
        about: "a first visit is within its budget",
        needs: dist::NEEDS,
        action: Action::Look(|project| dist::check(&project.dist())),
    },
];

/// Parts of the names of the native tests that only `--long` runs. Most try thousands of runs.
const LONG: &[&str] = &[
    "collections::queues_are_decided",
    "exercises::every_first_version_fails",
    "exercises::right_solutions",
    "faults::every_rule_runs_under_faults",
    "go::the_example_broadcasts",
    "go::the_example_passes_kafka",
    "go::the_example_passes_transactions",
    "hunt::rare_bugs",
    "levels::causal_kv_keeps_causes",
    "liars::no_protocol_falls",
    "sweep::a_seed_stands_for_one_run",
    "sweep::every_storm_ends",
    "sweep::lost_disks",
    "theory::the_scheduler_wins",
    "valency::the_adversary",
    "valency::the_same_adversary",
    "verdicts::a_primary_copy",
    "why::a_violation_needed_little",
    "why::what_a_write_needed",
];
/// Without `--long`, sweeps and property tests try only their first so many seeds and cases.
const SAMPLES: [(&str, &str); 2] = [("NETSPLIT_SEEDS", "20"), ("PROPTEST_CASES", "256")];
/// The comparisons with raft-rs and other checkers are long tests, too.
const LONG_PACKAGE: &str = "netsplit-twin";

/// Starts a program of tests so that it prints the time of each, which libtest offers only to a nightly toolchain. Given to
/// Cargo, the variable would make it compile everything again.
const TIMED: &str = r#"--config=target.'cfg(unix)'.runner=['sh', '-c', 'RUSTC_BOOTSTRAP=1 exec "$0" "$@" -Zunstable-options --report-time']"#;

/// `cargo test` for all crates. All commands share it: for another set of crates, Cargo compiles much again.
pub fn cargo_test(project: &Project, options: &TestOptions) -> Command {
    let mut command = project.command("cargo", &["test", "--no-fail-fast", TIMED, "--workspace"]);
    if !options.long {
        command.args(["--exclude", LONG_PACKAGE]);
    }
    command
}

fn native(project: &Project, options: &TestOptions) -> Result<Command, Failure> {
    let mut command = match &options.filter {
        Some(word) => named(project, &word.replace('-', "_"))?,
        None => cargo_test(project, options),
    };
    command.arg("--");
    Ok(shortened(command, options))
}

/// Leaves out the long native tests, unless they are wanted.
fn shortened(mut command: Command, options: &TestOptions) -> Command {
    if !options.has_long_tests() {
        command.envs(SAMPLES).args(LONG.iter().map(|name| format!("--skip={name}")));
    }
    command
}

/// `cargo test` for the tests with `word` in their name, which builds only their crates.
fn named(project: &Project, word: &str) -> Result<Command, Failure> {
    let packages = filter::packages(project, word)?;
    if packages.is_empty() {
        return Err(format!("no Rust test has `{word}` in its name; for tests of the page, add `--only page`"));
    }
    let mut command = project.command("cargo", &["test", "--no-fail-fast", TIMED, "--tests", word]);
    command.args(packages.iter().map(|name| format!("--package={name}")));
    Ok(command)
}

/// The native tests that need Go. They are ignored otherwise, so that they do not count as passed where it is missing.
fn go_programs(project: &Project, options: &TestOptions) -> Result<Command, Failure> {
    let mut command = cargo_test(project, options);
    command.args(["--tests", "--", "--ignored"]).arg(format!("go::{}", options.filter.as_deref().unwrap_or_default()));
    Ok(shortened(command, options))
}

/// The tests of `crates/wasi` once more, with the browser beside the native engines.
fn page_engines(project: &Project, options: &TestOptions) -> Result<Command, Failure> {
    let mut command = cargo_test(project, options);
    command.args(["--test", "engines", "--"]).args(&options.filter).env("NETSPLIT_BROWSER", "chromium");
    Ok(command)
}

fn wasm(project: &Project, place: Place, options: &TestOptions) -> Command {
    let mut command = wasm_tests::command(project, place);
    command.args(["--test", place.name()]);
    if options.has_long_tests() {
        command.arg("--").args(&options.filter);
    } else {
        // The others play little, and optimising would take much longer than they do.
        command.args(["--config=profile.dev.opt-level=0", "--", "--skip=long_"]);
    }
    command
}

/// Page tests that run beside each other: each file has its own server and browser.
const BESIDE: &str = "--test-concurrency=2";

fn page_tests(project: &Project, options: &TestOptions, files: &[String]) -> Result<Command, Failure> {
    let mut tests = project.command("node", &["--test", "--test-reporter=spec", BESIDE]);
    if options.has_long_tests() {
        tests.env("NETSPLIT_LONG", "1");
    }
    if let Some(filter) = &options.filter {
        tests.arg(format!("--test-name-pattern={filter}"));
    }
    // Named one by one: whether a folder will do differs between versions of Node.
    tests.args(files);
    Ok(tests)
}

/// The files of page tests that use the command, or those that do not.
fn specs(project: &Project, with_command: bool) -> Result<Vec<String>, Failure> {
    const FOLDER: &str = "tests/e2e";
    let entries = std::fs::read_dir(project.root.join(FOLDER)).map_err(|error| format!("{FOLDER}: {error}"))?;
    let uses_command =
        |path: &str| folders::read(&project.root.join(path)).is_ok_and(|text| text.contains("./command.mjs"));
    let mut specs: Vec<String> = entries
        .filter_map(|entry| entry.ok()?.file_name().into_string().ok())
        .filter(|name| name.ends_with(".spec.mjs"))
        .map(|name| format!("{FOLDER}/{name}"))
        .filter(|path| uses_command(path) == with_command)
        .collect();
    specs.sort();
    Ok(specs)
}
