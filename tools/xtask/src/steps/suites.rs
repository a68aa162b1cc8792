//! The steps of `cargo xtask test`.

use std::path::Path;
use std::process::Command;

use super::inputs::{COMPILED, MANUAL, NATIVE, PAGE, WASM, WITHOUT_XTASK};
use super::later::{LONG, SLOW};
use super::lints::clippy;
use super::{Action, Step};
use crate::args::TestOptions;
use crate::builds::{Build, Engine, PAGE_PACKAGES, cargo_test, cargo_test_of, test_page};
use crate::project::{PEER_BENCHES, Project, entries};
use crate::setup::Need;
use crate::tier::Tier;
use crate::wasm_tests::{self, Place};
use crate::{Failure, counts, dist, filter, folders};

const PAGE_AND_COMMAND: &[Build] = &[Build::TestPage, Build::Command];

/// Every suite of tests. Each builds on what those before it have compiled.
pub const SUITES: &[Step] = &[
    Step::new(
        "native",
        "the tests of all crates, but for the slow ones",
        NATIVE,
        Action::Tests(native, counts::libtest),
    )
    .needing(&[Need::WasiTarget, Need::Node]),
    Step::new("slow", "the native tests that take seconds each", NATIVE, Action::Tests(slow, counts::libtest))
        .needing(&[Need::WasiTarget, Need::Node])
        .in_tier(Tier::All),
    Step::new(
        "page-native",
        "the page's state and drawings, natively",
        NATIVE,
        Action::Tests(|project, options| Ok(of_packages(project, options, &PAGE_PACKAGES)), counts::libtest),
    )
    .in_tier(Tier::All),
    Step::new(
        "go-programs",
        "programs in Go run in the simulation",
        NATIVE,
        Action::Tests(|project, options| Ok(of_language(project, options, "go")), counts::libtest),
    )
    .needing(&[Need::Go])
    .in_tier(Tier::All),
    Step::new(
        "python-programs",
        "programs in Python run as real processes",
        NATIVE,
        Action::Tests(|project, options| Ok(of_language(project, options, "python")), counts::libtest),
    )
    .needing(&[Need::Python])
    .in_tier(Tier::All),
    Step::new(
        "mermaid",
        "Mermaid reads the diagrams that the command exports",
        PAGE,
        Action::Tests(|project, options| Ok(page_tests(project, options, &["mermaid.mjs"])), counts::node),
    )
    .needing(&[Need::Browser, Need::NpmPackages])
    .after(&[Build::Command])
    .in_tier(Tier::All),
    Step::new(
        "wasm-node",
        "the WebAssembly tests that need no browser, in Node.js",
        WASM,
        Action::Tests(|project, options| Ok(wasm(project, Place::Node, options)), counts::libtest),
    )
    .needing(&[Need::WasmTarget, Need::WasmBindgen, Need::NpmPackages])
    .in_tier(Tier::All),
    Step::new(
        "wasm-browser",
        "the WebAssembly tests that need a browser, in headless Chromium",
        WASM,
        Action::Tests(|project, options| Ok(wasm(project, Place::Browser, options)), counts::libtest),
    )
    .needing(&[Need::WasmTarget, Need::WasmBindgen, Need::Browser, Need::NpmPackages])
    .in_tier(Tier::All),
    Step::new(
        "page",
        "the page, in headless Chromium",
        PAGE,
        Action::Tests(|project, options| Ok(page_tests(project, options, &specs(project, false)?)), counts::node),
    )
    .needing(&[Need::Browser])
    .after(&[Build::TestPage])
    .in_tier(Tier::All),
    Step::new(
        "page-command",
        "the page and the command work together",
        PAGE,
        Action::Tests(|project, options| Ok(page_tests(project, options, &specs(project, true)?)), counts::node),
    )
    .needing(&[Need::Browser])
    .after(PAGE_AND_COMMAND)
    .in_tier(Tier::All),
    Step::new(
        "manual",
        "the manual's examples print what it shows, and its plain pages work",
        MANUAL,
        Action::Tests(|project, options| Ok(page_tests(project, options, &OF_THE_MANUAL)), counts::node),
    )
    .needing(&[Need::Browser])
    .after(PAGE_AND_COMMAND)
    .in_tier(Tier::All),
    Step::new(
        "page-engines",
        "the page's two engines run programs as the command's do",
        PAGE,
        Action::Tests(page_engines, counts::libtest),
    )
    .needing(&[Need::Browser])
    .after(PAGE_AND_COMMAND)
    .in_tier(Tier::All),
    Step::new(
        "firefox",
        "the page opens, plays and can be read in Firefox",
        PAGE,
        Action::Tests(|project, options| Ok(page_tests(project, options, &["firefox.mjs"])), counts::node),
    )
    .needing(&[Need::Firefox])
    .after(&[Build::TestPage])
    .in_tier(Tier::All),
    Step::new(
        "webkit",
        "the same in WebKitGTK, which has Safari's engine",
        PAGE,
        Action::Tests(|project, options| Ok(page_tests(project, options, &["webkit.mjs"])), counts::node),
    )
    .needing(&[Need::WebKit])
    .after(&[Build::TestPage])
    .in_tier(Tier::All),
    Step::new(
        "native-long",
        "the native tests that try thousands of runs",
        NATIVE,
        Action::Tests(long, counts::libtest),
    )
    .needing(&[Need::WasiTarget, Need::Node])
    .in_tier(Tier::Long),
    Step::new(
        "labs",
        "every lab fails its wrong solutions where it should, and passes its right ones",
        PAGE,
        Action::Tests(|project, options| Ok(page_tests(project, options, &OF_LABS)), counts::node),
    )
    .after(PAGE_AND_COMMAND)
    .in_tier(Tier::Long),
    Step::new(
        "lab-seeds",
        "the labs' verdicts are the same with the seeds 1 and 2",
        PAGE,
        Action::Tests(|project, options| Ok(lab_seeds(project, options, "1,2")), counts::node),
    )
    .after(PAGE_AND_COMMAND)
    .in_tier(Tier::Long),
    Step::new(
        "more-lab-seeds",
        "the labs' verdicts are the same with the seeds 3 and 4",
        PAGE,
        Action::Tests(|project, options| Ok(lab_seeds(project, options, "3,4")), counts::node),
    )
    .after(PAGE_AND_COMMAND)
    .in_tier(Tier::Long),
    Step::new(
        "twin",
        "our Raft and our checkers agree with other implementations",
        NATIVE,
        Action::Tests(|project, options| Ok(of_packages(project, options, &["netsplit-twin"])), counts::libtest),
    )
    .in_tier(Tier::Long),
    Step::new(
        "own-protocol",
        "the example of somebody else's protocol hunts in its tests",
        NATIVE,
        Action::Tests(|project, options| Ok(of_packages(project, options, &["token"])), counts::libtest),
    )
    .in_tier(Tier::Long),
    Step::new(
        "libraries",
        "a new node finds its bug, and the findings in other people's libraries are found again",
        MANUAL,
        Action::Tests(|project, options| Ok(page_tests(project, options, &["libraries.mjs"])), counts::node),
    )
    .needing(&[Need::WasiTarget])
    .after(PAGE_AND_COMMAND)
    .in_tier(Tier::Long),
    Step::new(
        "cargo-test",
        "`cargo test` works without xtask",
        WITHOUT_XTASK,
        Action::Tests(plain_cargo_test, counts::libtest),
    )
    .in_tier(Tier::Long),
    Step::new(
        "trunk-serve",
        "`trunk serve` gives the whole page in a fresh clone",
        WITHOUT_XTASK,
        Action::Tests(|project, options| Ok(page_tests(project, options, &["trunk-serve.mjs"])), counts::node),
    )
    .needing(&[Need::WasmTarget, Need::WasiTarget, Need::WasmBindgen, Need::Trunk, Need::Browser, Need::NpmPackages])
    .in_tier(Tier::Long),
    Step::new(
        "wasm-pack",
        "`wasm-pack test` works without xtask",
        WITHOUT_XTASK,
        Action::Tests(|project, options| Ok(page_tests(project, options, &["wasm-pack.mjs"])), counts::node),
    )
    .needing(&[Need::WasmTarget, Need::WasmBindgen, Need::WasmPack, Need::Browser, Need::NpmPackages])
    .in_tier(Tier::Long),
    Step::new(
        "page-released",
        "the released page loads, has the native hashes, and works offline",
        MANUAL,
        Action::Tests(released_page, counts::node),
    )
    .needing(&[Need::Browser])
    .after(&[Build::ReleasedPage])
    .in_tier(Tier::Long),
    Step::new("size", "a first visit is within its budget", PAGE, Action::Look(|project| dist::check(&project.dist())))
        .after(&[Build::ReleasedPage])
        .in_tier(Tier::Long),
    Step::new(
        "bench",
        "the benchmarks beside peers compile without warnings",
        COMPILED,
        Action::Lint(|project| {
            clippy(
                project,
                &["--all-targets", "--manifest-path", PEER_BENCHES, "--target-dir=target/bench", "--locked"],
            )
        }),
    )
    .needing(&[Need::Python])
    .in_tier(Tier::Long),
];

/// Without `--long`, sweeps and property tests try only their first so many seeds and cases, and other loops a sample.
const SAMPLES: [(&str, &str); 3] = [("NETSPLIT_SEEDS", "20"), ("PROPTEST_CASES", "256"), ("NETSPLIT_SAMPLE", "1")];

fn native(project: &Project, options: &TestOptions) -> Result<Command, Failure> {
    if let Some(word) = &options.filter {
        return named(project, &word.replace('-', "_"));
    }
    let mut command = cargo_test(project, Engine::of(options.tier));
    command.arg("--").args(SLOW.iter().chain(LONG).map(|name| format!("--skip={name}")));
    Ok(sampled(command, options))
}

fn slow(project: &Project, options: &TestOptions) -> Result<Command, Failure> {
    if options.filter.is_some() {
        return native(project, options);
    }
    let mut command = cargo_test(project, Engine::of(options.tier));
    command.args(["--tests", "--"]).args(SLOW).args(LONG.iter().map(|name| format!("--skip={name}")));
    Ok(sampled(command, options))
}

fn long(project: &Project, options: &TestOptions) -> Result<Command, Failure> {
    if options.filter.is_some() {
        return native(project, options);
    }
    let mut command = cargo_test(project, Engine::of(options.tier));
    command.args(["--tests", "--"]).args(LONG);
    Ok(command)
}

fn sampled(mut command: Command, options: &TestOptions) -> Command {
    if !options.has_long_tests() {
        command.envs(SAMPLES);
    }
    command
}

/// Leaves out the long native tests, unless they are wanted.
fn shortened(mut command: Command, options: &TestOptions) -> Command {
    if !options.has_long_tests() {
        command.args(LONG.iter().map(|name| format!("--skip={name}")));
    }
    sampled(command, options)
}

/// `cargo test` for the tests with `word` in their name, which builds only their crates.
fn named(project: &Project, word: &str) -> Result<Command, Failure> {
    let packages = filter::packages(project, word)?;
    if packages.is_empty() {
        return Err(format!("no Rust test has `{word}` in its name; for tests of the page, add `--only page`"));
    }
    let mut command = cargo_test_of(project, packages);
    command.args(["--tests", word]);
    Ok(command)
}

/// `cargo test` with wasmtime, for the tests of `crates/wasi` and of the command. Always both: for the first alone, Cargo
/// would compile wasmtime again.
fn with_wasmtime(project: &Project) -> Command {
    let mut command = cargo_test(project, Engine::Wasmtime);
    command.args(["--test", "engines", "--test", "command", "--"]);
    command
}

/// The modules of the tests of `crates/wasi`.
const OF_WASI: [&str; 3] = ["modules::", "node::", "rust::"];

/// The native tests that need another language, in the modules of its name. They are ignored otherwise, so that they do not
/// count as passed where it is missing.
fn of_language(project: &Project, options: &TestOptions, language: &str) -> Command {
    let mut command = with_wasmtime(project);
    command.arg("--ignored").arg(format!("{language}::{}", options.filter.as_deref().unwrap_or_default()));
    shortened(command, options)
}

fn of_packages(project: &Project, options: &TestOptions, packages: &[&str]) -> Command {
    let mut command = cargo_test_of(project, packages);
    command.args(&options.filter);
    sampled(command, options)
}

fn plain_cargo_test(project: &Project, options: &TestOptions) -> Result<Command, Failure> {
    let mut command = project.command("cargo", &["test"]);
    command.args(&options.filter);
    Ok(command)
}

/// The tests of `crates/wasi` once more, with the browser beside the native engines.
fn page_engines(project: &Project, options: &TestOptions) -> Result<Command, Failure> {
    let mut command = with_wasmtime(project);
    match &options.filter {
        Some(word) => command.arg(word),
        None => command.args(OF_WASI),
    };
    command.env("NETSPLIT_BROWSER", "chromium").env(SITE, test_page(project));
    Ok(command)
}

fn wasm(project: &Project, place: Place, options: &TestOptions) -> Command {
    let mut command = wasm_tests::command(project, place);
    command.args(["--test", place.name(), "--"]).args(&options.filter);
    command.args(options.has_long_tests().then_some("--include-ignored"));
    command
}

/// The folder of the page's tests.
const FOLDER: &str = "tests/e2e";
/// The variable that tells them where the page is (tests/e2e/lab.mjs).
const SITE: &str = "NETSPLIT_SITE";
/// Page tests that run beside each other: each file has its own server and browser.
const BESIDE: &str = "--test-concurrency=2";

const OF_LABS: [&str; 2] = ["finds.mjs", "levels.mjs"];
const OF_THE_MANUAL: [&str; 2] = ["manual.spec.mjs", "plain.spec.mjs"];
const ONLY_RELEASED: [&str; 3] = ["loading.spec.mjs", "offline.spec.mjs", "parts.spec.mjs"];
const ALSO_RELEASED: [&str; 3] = ["page.spec.mjs", "parity.spec.mjs", "plain.spec.mjs"];

/// Grades the labs' solutions with some seeds. More than two would make the step take too long.
fn lab_seeds(project: &Project, options: &TestOptions, seeds: &str) -> Command {
    let mut tests = page_tests(project, options, &["seeds.mjs"]);
    tests.env("NETSPLIT_LAB_SEEDS", seeds);
    tests
}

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
