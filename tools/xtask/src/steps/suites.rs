//! The steps of `cargo xtask test`.

use std::path::Path;
use std::process::Command;

use super::inputs::{COMPILED, MANUAL, NATIVE, PAGE, WASM};
use super::lints::clippy;
use super::{Action, Step};
use crate::args::TestOptions;
use crate::builds::{Build, TIMED, cargo_test, test_page};
use crate::project::{Project, entries};
use crate::setup::Need;
use crate::wasm_tests::{self, Place};
use crate::{Failure, counts, dist, filter, folders};

const PAGE_AND_COMMAND: &[Build] = &[Build::TestPage, Build::Command];

/// Every suite of tests. Each builds on what those before it have compiled.
pub const SUITES: &[Step] = &[
    Step::new("native", "every test of every crate", NATIVE, Action::Tests(native, counts::libtest))
        .needing(&[Need::WasiTarget, Need::Node]),
    Step::new(
        "go-programs",
        "programs in Go run in the simulation",
        NATIVE,
        Action::Tests(go_programs, counts::libtest),
    )
    .needing(&[Need::Go]),
    Step::new(
        "mermaid",
        "Mermaid reads the diagrams that the command exports",
        PAGE,
        Action::Tests(|project, options| Ok(page_tests(project, options, &["mermaid.mjs"])), counts::node),
    )
    .needing(&[Need::Browser, Need::Node])
    .after(&[Build::Command]),
    Step::new(
        "wasm-node",
        "the WebAssembly tests that need no browser, in Node.js",
        WASM,
        Action::Tests(|project, options| Ok(wasm(project, Place::Node, options)), counts::libtest),
    )
    .needing(&[Need::WasmTarget, Need::WasmBindgen, Need::Node]),
    Step::new(
        "wasm-browser",
        "the WebAssembly tests that need a browser, in headless Chromium",
        WASM,
        Action::Tests(|project, options| Ok(wasm(project, Place::Browser, options)), counts::libtest),
    )
    .needing(&[Need::WasmTarget, Need::WasmBindgen, Need::Browser, Need::Node]),
    Step::new(
        "page",
        "the page, in headless Chromium",
        PAGE,
        Action::Tests(|project, options| Ok(page_tests(project, options, &specs(project, false)?)), counts::node),
    )
    .needing(&[Need::Browser])
    .after(&[Build::TestPage]),
    Step::new(
        "page-command",
        "the page and the command work together",
        PAGE,
        Action::Tests(|project, options| Ok(page_tests(project, options, &specs(project, true)?)), counts::node),
    )
    .needing(&[Need::Browser])
    .after(PAGE_AND_COMMAND),
    Step::new(
        "page-engines",
        "the page's two engines run programs as the command's do",
        PAGE,
        Action::Tests(page_engines, counts::libtest),
    )
    .needing(&[Need::Browser])
    .after(PAGE_AND_COMMAND),
    Step::new(
        "manual",
        "the manual's examples print what it shows, and its plain pages work",
        MANUAL,
        Action::Tests(|project, options| Ok(page_tests(project, options, &OF_THE_MANUAL)), counts::node),
    )
    .needing(&[Need::Browser])
    .after(PAGE_AND_COMMAND),
    Step::new(
        "firefox",
        "the page opens, plays and can be read in Firefox",
        PAGE,
        Action::Tests(|project, options| Ok(page_tests(project, options, &["firefox.mjs"])), counts::node),
    )
    .needing(&[Need::Firefox])
    .after(&[Build::TestPage]),
    Step::new(
        "webkit",
        "the same in WebKitGTK, which has Safari's engine",
        PAGE,
        Action::Tests(|project, options| Ok(page_tests(project, options, &["webkit.mjs"])), counts::node),
    )
    .needing(&[Need::WebKit])
    .after(&[Build::TestPage]),
    Step::new(
        "page-released",
        "the released page loads, has the native hashes, and works offline",
        MANUAL,
        Action::Tests(released_page, counts::node),
    )
    .needing(&[Need::Browser])
    .after(&[Build::ReleasedPage])
    .long(),
    Step::new("size", "a first visit is within its budget", PAGE, Action::Look(|project| dist::check(&project.dist())))
        .after(&[Build::ReleasedPage])
        .long(),
    Step::new(
        "bench",
        "the benchmarks compile without warnings",
        COMPILED,
        Action::Lint(|project| {
            clippy(project, &["--manifest-path", "tools/bench/Cargo.toml", "--target-dir", "target/bench", "--locked"])
        }),
    )
    .needing(&[Need::Python])
    .long(),
];

/// Parts of the names of the native tests that only `--long` runs. Most try thousands of runs.
const LONG: &[&str] = &[
    "every_failure_of_the_gallery_has_a_short_story",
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
    command.args(["--test", "engines", "--"]).args(&options.filter);
    command.env("NETSPLIT_BROWSER", "chromium").env(SITE, test_page(project));
    Ok(command)
}

fn wasm(project: &Project, place: Place, options: &TestOptions) -> Command {
    let mut command = wasm_tests::command(project, place);
    command.args(["--profile", "serve", "--test", place.name(), "--"]).args(&options.filter);
    command.args((!options.has_long_tests()).then_some("--skip=long_"));
    command
}

/// The folder of the page's tests.
const FOLDER: &str = "tests/e2e";
/// The variable that tells them where the page is (tests/e2e/lab.mjs).
const SITE: &str = "NETSPLIT_SITE";
/// Page tests that run beside each other: each file has its own server and browser.
const BESIDE: &str = "--test-concurrency=2";

const OF_THE_MANUAL: [&str; 2] = ["manual.spec.mjs", "plain.spec.mjs"];
const ONLY_RELEASED: [&str; 2] = ["loading.spec.mjs", "offline.spec.mjs"];
const ALSO_RELEASED: [&str; 3] = ["page.spec.mjs", "parity.spec.mjs", "plain.spec.mjs"];

fn released_page(project: &Project, options: &TestOptions) -> Result<Command, Failure> {
    Ok(tests_of_site(project, options, &project.dist(), &[&ONLY_RELEASED[..], &ALSO_RELEASED].concat()))
}

fn page_tests(project: &Project, options: &TestOptions, files: &[impl AsRef<str>]) -> Command {
    tests_of_site(project, options, &test_page(project), files)
}

fn tests_of_site(project: &Project, options: &TestOptions, site: &Path, files: &[impl AsRef<str>]) -> Command {
    let mut tests = project.command("node", &["--test", "--test-reporter=spec", BESIDE]);
    tests.env(SITE, site).envs(options.has_long_tests().then_some(("NETSPLIT_LONG", "1")));
    tests.args(options.filter.iter().map(|filter| format!("--test-name-pattern={filter}")));
    // Named one by one: whether a folder will do differs between versions of Node.
    tests.args(files.iter().map(|file| format!("{FOLDER}/{}", file.as_ref())));
    tests
}

/// The files of page tests that no other step has: those that use the command, or those that do not.
fn specs(project: &Project, with_command: bool) -> Result<Vec<String>, Failure> {
    let folder = project.root.join(FOLDER);
    let is_free = |name: &str| !OF_THE_MANUAL.contains(&name) && !ONLY_RELEASED.contains(&name);
    let uses_command = |name: &str| folders::read(&folder.join(name)).is_ok_and(|text| text.contains("./command.mjs"));
    let mut names = entries(&folder)?;
    names.retain(|name| name.ends_with(".spec.mjs") && is_free(name) && uses_command(name) == with_command);
    Ok(names)
}
