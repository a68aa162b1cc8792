//! `netsplit build`. Only the test with the real tokio downloads anything.

use super::programs::result;
use super::{code, err, netsplit, out, refused};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use walkdir::WalkDir;

const MAIN: (&str, &str) = ("src/main.rs", "fn main() {}");

fn manifest(name: &str, version: &str) -> String {
    format!("[package]\nname = '{name}'\nversion = '{version}'\nedition = '2021'\n")
}

/// The package `node` with its lock file. `tables` ends its manifest, after `[workspace]`.
fn project(name: &str, tables: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("Zoë's projects").join(name);
    let _ = fs::remove_dir_all(&folder);
    let root = format!("{}[workspace]\n{tables}", manifest("node", "0.1.0"));
    for (path, text) in [files, &[("Cargo.toml", &root)]].concat() {
        fs::create_dir_all(folder.join(path).parent().unwrap()).unwrap();
        fs::write(folder.join(path), text).unwrap();
    }
    let locked = Command::new("cargo").arg("generate-lockfile").current_dir(&folder).output().unwrap();
    assert!(locked.status.success(), "{}", err(&locked));
    folder
}

fn sources(folder: &Path) -> BTreeMap<PathBuf, Option<Vec<u8>>> {
    let entries = WalkDir::new(folder).into_iter().filter_entry(|entry| entry.file_name() != "target");
    entries.flatten().map(|entry| (entry.path().to_owned(), fs::read(entry.path()).ok())).collect()
}

/// Also checks that nothing changes outside the target folder.
fn build(folder: &Path, options: &[&str], environment: &[(&str, &str)]) -> Output {
    let before = sources(folder);
    let mut command = netsplit();
    command.arg("build").args(options).current_dir(folder).env("CARGO_TARGET_DIR", "target");
    let output = command.envs(environment.iter().copied()).output().unwrap();
    assert_eq!(sources(folder), before);
    output
}

fn assert_refused(output: &Output, advice: &str) {
    assert_eq!((code(output), out(output).as_str()), (2, ""), "{}", err(output));
    assert!(err(output).contains(advice), "{}", err(output));
}

#[test]
fn a_workspace_is_built_with_the_users_flags_and_options() {
    let other = manifest("other", "0.1.0");
    let files = [MAIN, ("other/Cargo.toml", &other), ("other/src/main.rs", "#[cfg(mine)] fn main() {}")];
    let folder = project("workspace", "members = ['other']", &files);
    let built = build(&folder, &["--", "--workspace"], &[("RUSTFLAGS", "--cfg mine")]);
    let paths = "target/wasm32-wasip1/release/node.wasm\ntarget/wasm32-wasip1/release/other.wasm\n";
    assert_eq!(out(&built).replace('\\', "/"), paths, "{}", err(&built));
    assert_refused(&build(&folder, &["other"], &[]), "`main` function not found");
}

#[test]
fn whatever_a_build_lacks_is_named() {
    refused(&["build", "no-such-folder"], &["no-such-folder is not the folder of a Rust project"]);
    let folder = project("library", "", &[("src/lib.rs", "")]);
    assert_refused(&build(&folder, &[], &[]), "built no program");
    // Windows also searches the parent's PATH.
    if cfg!(unix) {
        assert_refused(&build(&folder, &[], &[("PATH", "")]), "cannot start cargo");
        assert_refused(&build(&folder, &[], &[("RUSTC", "echo")]), "rustup target add wasm32-wasip1");
    }
    fs::write(folder.join("Cargo.lock"), "version = 4\n").unwrap();
    assert_refused(&build(&folder, &[], &[]), "cargo fetch");
    fs::remove_file(folder.join("Cargo.lock")).unwrap();
    assert_refused(&build(&folder, &[], &[]), "cargo fetch");
}

#[test]
fn a_tokio_that_does_not_fit_is_refused() {
    let files = [
        MAIN,
        (".cargo/config.toml", "source.crates-io.replace-with = 'vendor'\nsource.vendor.directory = 'vendor'"),
        ("vendor/old/Cargo.toml", &manifest("tokio", "0.2.0")),
        ("vendor/old/.cargo-checksum.json", r#"{"files": {}}"#),
        ("vendor/old/src/lib.rs", ""),
        ("vendor/new/Cargo.toml", &manifest("tokio", "1.999.0")),
        ("vendor/new/.cargo-checksum.json", r#"{"files": {}}"#),
        ("vendor/new/src/lib.rs", ""),
    ];
    for (dependencies, advice) in [
        ("tokio = '1'", "tokio 1.999.0 cannot be simulated"),
        ("tokio = '1'\nold = { package = 'tokio', version = '0.2' }", "both tokio 0.2.0 and 1.999.0"),
        ("tokio.path = 'vendor/new'", "not a published version"),
    ] {
        let folder = project("unfit", &format!("[dependencies]\n{dependencies}"), &files);
        assert_refused(&build(&folder, &[], &[]), advice);
    }
}

/// Its task would answer, but the main task never lets go of the thread.
const BLOCKING_NODE: &str = r#"#[tokio::main] async fn main() {
    for line in std::io::stdin().lines() {
        tokio::spawn(async move { println!("{line:?}") });
        std::thread::sleep(std::time::Duration::from_millis(1));
    }
}"#;

#[test]
fn a_node_on_the_real_tokio_is_simulated() {
    // The oldest version has no `tokio::fs` on WASI, so there a kill loses elements.
    for (version, features, after_kills) in [("1.22.0", "", "fails"), ("1.55.1", "files", "holds")] {
        let tables = format!(
            "[features]\nfiles = []\n[dependencies]\nserde_json = '1'\n\
             tokio = {{ version = '={version}', features = ['full'] }}\n\
             [profile.dev]\ndebug = false\nstrip = true\nlto = true"
        );
        let files = [("src/main.rs", include_str!("guests/tokio_set.rs")), ("src/bin/blocks.rs", BLOCKING_NODE)];
        let folder = project(version, &tables, &files);
        let options = ["--profile", "dev", "--", "--features", features];
        let built = build(&folder, &options, &[]);
        assert_eq!(code(&built), 0, "{}", err(&built));

        let again = err(&build(&folder, &options, &[]));
        assert!(!again.contains("Compiling") && !again.contains("node.wasm"), "{again}");
        for call in ["std::io::stdin", "std::thread::sleep"] {
            assert!(again.contains(&format!("blocks.wasm seems to use {call}")), "{again}");
        }

        let blocks = folder.join("target/wasm32-wasip1/debug/blocks.wasm");
        let silent = result(blocks.to_str().unwrap(), "-w echo --time-limit 2").to_string();
        assert!(silent.contains("seems to use std::io::stdin"), "{silent}");

        let node = folder.join("target/wasm32-wasip1/debug/node.wasm");
        let common = "-w g-set --time-limit 4 --rate 10 --recovery 2 --nemesis-interval 1";
        let test = |options: &str| result(node.to_str().unwrap(), &format!("{common} {options}"));
        let first = test("--node-count 3 --nemesis partition");
        assert_eq!(first["verdict"], "holds", "{first}");
        assert_eq!(test("--node-count 3 --nemesis partition")["hash"], first["hash"]);
        assert_eq!(test("--node-count 1 --concurrency 20 --nemesis kill")["verdict"], after_kills);
        let mut switches = vec!["spawn_blocking", "handle", "runtime", "thread"];
        if features == "files" {
            switches.extend(["join_set", "block_in_place"]);
        }
        for switch in switches {
            let stopped = test(&format!("-- {switch}")).to_string();
            assert!(stopped.contains("no threads"), "{switch}: {stopped}");
        }
        assert!(test("-- deadlock").to_string().contains("all tasks"));
    }
}
