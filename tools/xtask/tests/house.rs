//! The rules of the house (docs/architecture.md), each with its reason.

use crate::source::{code, without_tests};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).expect("the workspace").to_owned()
}

/// Of the package in this folder below `crates`.
fn manifest(package: &str) -> String {
    manifest_in(&root().join("crates").join(package))
}

/// The manifest up to what only its tests use.
fn dependencies(package: &str) -> String {
    let text = manifest(package);
    text.split("[dev-dependencies]").next().unwrap_or(&text).to_owned()
}

fn manifest_in(folder: &Path) -> String {
    let path = folder.join("Cargo.toml");
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Every Rust file below a folder, with its path from the root, written with `/`. Files of tests are none of the code.
fn sources(folder: &str) -> BTreeMap<String, String> {
    let mut found = BTreeMap::new();
    let mut todo = vec![root().join(folder)];
    while let Some(path) = todo.pop() {
        if path.is_dir() {
            todo.extend(fs::read_dir(&path).expect("a folder").flatten().map(|entry| entry.path()));
        } else if path.extension().is_some_and(|ending| ending == "rs") && !path.ends_with("tests.rs") {
            let name = path.strip_prefix(root()).expect("below the root").display().to_string().replace('\\', "/");
            found.insert(name, fs::read_to_string(&path).expect("a text"));
        }
    }
    assert!(!found.is_empty(), "{folder} holds no Rust");
    found
}

/// The crates of the families of protocols, and those beside them, as folders below `crates`.
fn families() -> Vec<String> {
    let entries = fs::read_dir(root().join("crates/protocols")).expect("the protocols").flatten();
    let crates = entries.filter(|entry| entry.path().join("Cargo.toml").is_file());
    crates.map(|entry| format!("protocols/{}", entry.file_name().display())).collect()
}

/// The crates whose code runs inside the simulation.
fn simulated() -> Vec<String> {
    [families(), ["sim", "script", "program"].map(str::to_owned).into()].concat()
}

/// The product's crates but the page, as folders below `crates`.
fn crates() -> Vec<String> {
    let entries = fs::read_dir(root().join("crates")).expect("the crates").flatten();
    let crates = entries.filter(|entry| entry.path().is_dir());
    crates.map(|entry| entry.file_name().display().to_string()).chain(families()).collect()
}

/// The folders of those crates, of the packages of their tests, and of the tools in the workspace.
fn packages() -> Vec<PathBuf> {
    let crates = crates().into_iter().map(|package| root().join("crates").join(package));
    let tools = fs::read_dir(root().join("tools")).expect("the tools").flatten().map(|entry| entry.path());
    let folders =
        crates.flat_map(|folder| [folder.join("tests"), folder]).chain(tools).chain([root().join("tests/stored")]);
    folders.filter(|folder| folder.join("Cargo.toml").is_file()).collect()
}

/// The catalogue's protocols, by the names of their folders: those that have an `about.rs`.
fn protocols() -> BTreeMap<String, PathBuf> {
    let sources = simulated().into_iter().map(|package| root().join("crates").join(package).join("src"));
    let entries = sources.flat_map(|source| fs::read_dir(source).expect("a crate's code").flatten());
    let protocols = entries.filter(|entry| entry.path().join("about.rs").is_file());
    protocols.map(|entry| (entry.file_name().display().to_string(), entry.path())).collect()
}

#[test]
fn the_rules_see_the_code_after_an_item_for_tests() {
    let items = [
        "#[cfg(test)]\nmod tests;",
        "#[cfg(test)]\nmod tests {\n    fn one() {\n        open(\"paxos/calm\");\n    }\n}",
        "impl Run {\n    #[cfg(test)]\n    /// One,\n    fn one() {\n        open(\"paxos/calm\");\n    }\n}",
    ];
    for item in items {
        let code = code(&format!("{item}\n\nfn later() {{\n    open(\"raft/calm\");\n}}\n"));
        assert!(code.contains("raft") && !code.contains("paxos"), "{code}");
    }
}

/// A rule that no test exercises may be broken, or never run, and nobody would know. Each protocol's test file holds a
/// table of which test exercises which line, checks it by running them, and writes it to docs/rules.
#[test]
fn every_protocol_has_its_table_of_rules_and_tests() {
    // An entry without rules of its own lists the processes of another, and they have their table there.
    for (name, folder) in protocols().into_iter().filter(|(_, folder)| folder.join("lines.rs").is_file()) {
        let read = |file: &str| fs::read_to_string(folder.join(file)).unwrap_or_default();
        assert!((read("tests.rs") + &read("tests/mod.rs")).contains("rules! {"), "{name} has no table of rules");
        let page = root().join("docs/rules").join(name.replace('_', "-")).with_extension("md");
        assert!(page.is_file(), "`cargo xtask bless` writes {}", page.display());
    }
}

/// An invariant that cannot fail proves nothing. Each protocol's table names a test that violates it, and runs that test.
#[test]
fn every_protocol_has_its_table_of_violations() {
    for (name, folder) in protocols() {
        let read = |file: &str| fs::read_to_string(folder.join(file)).unwrap_or_default();
        let has_table = |line: &str| line.starts_with("violations! {");
        assert!((read("tests.rs") + &read("tests/mod.rs")).lines().any(has_table), "{name} has no `violations!`");
    }
}

/// Among the library's unit tests, a test that plays a run would compile the whole engine a second time.
#[test]
fn the_tests_of_every_protocol_are_in_its_familys_test_program() {
    for (name, folder) in
        protocols().into_iter().filter(|(_, folder)| folder.starts_with(root().join("crates/protocols")))
    {
        let family = folder.ancestors().nth(2).expect("its crate");
        let program = fs::read_to_string(family.join("tests/main.rs")).expect("the family's tests");
        assert!(program.contains(&format!("#[path = \"../src/{name}\"]")), "tests/main.rs of its family lacks {name}");
    }
}

/// Cargo would skip them without a word.
#[test]
fn no_library_has_tests_that_its_manifest_switches_off() {
    let mut found = 0;
    for package in crates() {
        let is_off = |kind: &str| manifest(&package).lines().any(|line| line == format!("{kind} = false"));
        let of_tests =
            fs::read_to_string(root().join("crates").join(&package).join("tests/Cargo.toml")).unwrap_or_default();
        let has_no_unit_tests = is_off("test") && !of_tests.contains("../src/lib.rs");
        for (file, text) in sources(&format!("crates/{package}/src")) {
            assert!(!(has_no_unit_tests && text.contains("#[cfg(test)]")), "the tests of {file} never run");
            let fences = text.lines().filter(|line| line.trim_start().starts_with("//") && line.contains("```"));
            let has_example = fences.step_by(2).any(|opening| opening.ends_with("```"));
            assert!(!(is_off("doctest") && has_example), "the example in {file} never runs");
        }
        assert_eq!(is_off("bench"), is_off("test"), "without `bench = false`, Clippy checks {package} twice");
        found += usize::from(is_off("test"));
    }
    assert!(found > 3, "only {found} such libraries are found");
}

#[test]
fn every_protocol_is_in_the_catalogue() {
    let catalogue = fs::read_to_string(root().join("crates/protocols/src/catalogue.rs")).expect("the catalogue");
    for name in protocols().keys() {
        assert!(catalogue.contains(&format!("::{name}::")), "catalogue.rs lacks {name}");
    }
}

/// Hash tables, clocks and floats differ between runs or machines. Clippy reads the nearest clippy.toml above a crate.
#[test]
fn lints_guard_all_code_that_runs_in_the_simulation() {
    let bans = fs::read_to_string(root().join("crates/sim/clippy.toml")).expect("the bans");
    for package in simulated().into_iter().filter(|package| package != "protocols/lab") {
        let folder = root().join("crates").join(&package);
        let nearest = folder.ancestors().find_map(|folder| fs::read_to_string(folder.join("clippy.toml")).ok());
        assert_eq!(nearest.as_ref(), Some(&bans), "{package}");
        let top = fs::read_to_string(folder.join("src/lib.rs")).expect("a library");
        assert!(top.contains("deny(clippy::float_arithmetic)"), "{package} may compute with floats");
    }
}

/// The tests of a crate are modules of one program: a file that no other names would never run, and nobody would know.
#[test]
fn every_file_of_tests_is_part_of_its_program() {
    let mut found = 0;
    let of_packages = packages().into_iter().map(|folder| (folder, "tests/main.rs"));
    let of_protocols =
        protocols().into_values().flat_map(|folder| [(folder.clone(), "tests.rs"), (folder, "tests/mod.rs")]);
    for (folder, top) in of_packages.chain(of_protocols) {
        let Ok(program) = fs::read_to_string(folder.join(top)) else { continue };
        let folder = folder.join("tests");
        if !folder.is_dir() {
            continue;
        }
        for file in fs::read_dir(&folder).expect("tests").flatten().map(|entry| entry.path()) {
            let name = file.file_stem().expect("a name").display().to_string();
            let is_module = file.extension().is_some_and(|ending| ending == "rs") || file.join("mod.rs").is_file();
            if is_module && !file.ends_with(top) {
                assert!(program.contains(&format!("mod {name};")), "{} has no `mod {name};`", folder.display());
                found += 1;
            }
        }
    }
    assert!(found > 50, "only {found} files of tests are found");
}

/// Dependencies point one way, so that each crate can be read, tested and replaced without those above it.
#[test]
fn dependencies_point_one_way() {
    let layers: [&[&str]; 10] = [
        &["text", "consistency", "parts"],
        &["sim", "histories", "plot"],
        &["protocols/common", "conditions"],
        &["script"],
        &["protocols"],
        &["run"],
        &["analysis"],
        &["search", "teaching"],
        &["draw"],
        &["exchange"],
    ];
    let depends = |package: &str, other: &str| {
        let name = format!("netsplit-{}", other.trim_start_matches("protocols/"));
        [".workspace", " ="].iter().any(|rest| dependencies(package).contains(&format!("\n{name}{rest}")))
    };
    for (height, layer) in layers.iter().enumerate() {
        for (package, other) in
            layer.iter().flat_map(|it| layers[height..].concat().into_iter().map(move |to| (it, to)))
        {
            assert!(!depends(package, other), "{package} must not depend on {other}");
        }
    }
    for package in simulated() {
        assert!(!depends(&package, "histories"), "{package} would wait for it");
        // A program's invariants are conditions. That crate already waits longer, for `maelstrom`.
        assert!(!depends(&package, "conditions") || package == "program", "{package} would wait for it");
    }
    assert!(depends("analysis", "run"), "dependencies are recognised");
}

/// A text is written in one of two ways, so that its Chinese stands beside its English and the compiler checks its gaps.
#[test]
fn the_page_writes_its_texts_with_words_or_told() {
    let is_chinese = |text: &str| text.chars().any(|letter| ('一'..='龥').contains(&letter));
    // The names of the languages, what people type between two times, and the names of faults.
    let exempt = [
        "src/locale/mod.rs",
        "src/app/state/gallery/builder/format.rs",
        "src/app/state/gallery/builder/faults.rs",
        "crates/draw/src/wording.rs",
    ];
    let mut found = 0;
    for (file, text) in sources("src")
        .into_iter()
        .chain(sources("crates/draw/src"))
        .filter(|(file, _)| !exempt.contains(&file.as_str()))
    {
        let code = without_tests(&text).into_iter();
        let code: String = code.filter(|line| !line.trim_start().starts_with("//")).collect();
        // Even pieces are code, and odd pieces are the contents of strings.
        let code = code.replace("\\\"", "").replace("'\"'", "");
        let pieces: Vec<_> = code.split('"').collect();
        for at in (3..pieces.len()).step_by(2).filter(|at| is_chinese(pieces[*at])) {
            let call = pieces[at - 3].rsplit_once('(').map_or("", |(call, _)| call);
            assert!(call.ends_with("words") || call.ends_with("told!"), "{file}: {}", pieces[at]);
            found += 1;
        }
    }
    assert!(found > 500, "only {found} texts are found");
}

/// What runs in a page also runs natively, and is tested there.
#[test]
fn only_the_page_touches_the_browser() {
    for package in crates() {
        let text = manifest(&package);
        for browser in ["web-sys", "js-sys", "wasm-bindgen"] {
            assert!(!text.contains(browser), "{package} depends on {browser}");
        }
    }
}

/// Formats that outlive a release are defined in one place. Settings as values in memory are no format.
#[test]
fn only_run_defines_formats() {
    for package in &[simulated(), vec!["plot".to_owned()]].concat() {
        for format in ["toml", "postcard", "base64"] {
            let depends = dependencies(package).lines().any(|line| line.starts_with(format));
            assert!(!depends, "{package} depends on {format}");
        }
    }
}

/// A `usize` in a state hashes like any number, but a slice of them hashes as bytes, whose count differs in wasm; and
/// pointers differ from run to run.
#[test]
fn no_state_is_as_wide_as_a_pointer() {
    let all = sources("crates/protocols").into_iter().chain(sources("crates/script/src/script"));
    for (file, text) in all.filter(|(file, _)| !file.contains("/tests/") && !file.contains("/lab/")) {
        // These two list the parts that nodes play, which no process keeps.
        let describes_parts = file.ends_with("src/entry.rs") || file.ends_with("common/src/start.rs");
        for narrow in ["Vec<usize>", "[usize]", "[usize;", "Map<usize", "Set<usize>", "*const", "*mut"] {
            assert!(describes_parts || !code(&text).contains(narrow), "{file} has {narrow}");
        }
    }
}

/// Code that nobody can check is code that nobody should run on a link from a stranger.
#[test]
fn no_code_is_unsafe() {
    assert!(manifest_in(&root()).contains("unsafe_code = \"forbid\""));
    for folder in packages().into_iter().chain([root(), root().join("src")]) {
        let inherits = manifest_in(&folder).contains("[lints]\nworkspace = true");
        assert!(inherits, "{} does not inherit the workspace's lints", folder.display());
    }
}

/// A file of styles that index.html does not link is written for nobody.
#[test]
fn the_page_links_every_file_of_styles() {
    let page = fs::read_to_string(root().join("index.html")).expect("the page");
    let files = fs::read_dir(root().join("www/styles")).expect("the styles").flatten();
    let names: Vec<_> = files.map(|entry| entry.file_name().display().to_string()).collect();
    assert!(names.iter().any(|name| name == "tokens.css"));
    for name in names {
        let links = page.matches(&format!("href=\"www/styles/{name}\"")).count();
        assert_eq!(links, 1, "index.html links {name}");
    }
}
