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
        needs: &[
            Need::WasmTarget,
            Need::WasiTarget,
            Need::WasmBindgen,
            Need::Trunk,
            Need::Browser,
            Need::Node,
            Need::Command,
        ],
        action: Action::Tests(|project, options| page_tests(project, options, &specs(project, true)?), counts::node),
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

/// Tests that a quick run leaves out: they need their thousands of runs to show anything.
const LONG_SEARCHES: [&str; 2] = ["exercises::", "hunt::"];

fn native(project: &Project, options: &TestOptions) -> Result<Command, Failure> {
    let mut command = project.command("cargo", &["test", "--no-fail-fast"]);
    if let Some(word) = &options.filter {
        let word = word.replace('-', "_");
        let packages = filter::packages(project, &word)?;
        if packages.is_empty() {
            return Err(format!("no Rust test has `{word}` in its name; for tests of the page, add `--only page`"));
        }
        command.args(packages.iter().map(|name| format!("--package={name}"))).args(["--tests", &word]);
    } else {
        command.arg("--workspace");
    }
    if options.quick {
        command.env("NETSPLIT_SEEDS", "10").env("PROPTEST_CASES", "100");
        command.arg("--").args(LONG_SEARCHES.map(|name| format!("--skip={name}")));
    } else if std::env::var_os("CI").is_some() {
        // Every commit sweeps seeds that none before it has; the log says which, for trying again.
        let first = first_seed(project)?;
        println!("sweeps begin with seed {first} (NETSPLIT_FIRST_SEED)");
        command.env("NETSPLIT_FIRST_SEED", first.to_string());
        command.env("NETSPLIT_SEEDS", "150"); // of each protocol; 20,000 at leisure
    }
    Ok(command)
}

/// The native tests that need Go. They are ignored otherwise, so that they do not count as passed where it is missing.
fn go_programs(project: &Project, options: &TestOptions) -> Result<Command, Failure> {
    let mut command =
        project.command("cargo", &["test", "--no-fail-fast", "--workspace", "--tests", "--", "--ignored"]);
    command.arg(format!("go::{}", options.filter.as_deref().unwrap_or_default()));
    Ok(command)
}

/// The commit's hash as a number.
fn first_seed(project: &Project) -> Result<u32, Failure> {
    let output = project.command("git", &["rev-parse", "HEAD"]).output();
    let output = output.map_err(|error| format!("cannot ask git for the commit: {error}"))?;
    let hash = String::from_utf8_lossy(&output.stdout);
    let digits = hash.get(..8).ok_or("git names no commit")?;
    u32::from_str_radix(digits, 16).map_err(|_| format!("{digits} is not a commit's hash"))
}

fn wasm(project: &Project, place: Place, options: &TestOptions) -> Command {
    let mut command = wasm_tests::command(project, place);
    command.args(["--test", place.name()]);
    if let Some(filter) = &options.filter {
        command.args(["--", filter]);
    }
    command
}

/// Page tests that run beside each other: each file has its own server and browser.
const BESIDE: &str = "--test-concurrency=2";

fn page_tests(project: &Project, options: &TestOptions, files: &[String]) -> Result<Command, Failure> {
    let mut tests = project.command("node", &["--test", "--test-reporter=spec", BESIDE]);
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
