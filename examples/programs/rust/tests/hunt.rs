//! Builds the node as WebAssembly, retests the failing runs in `finds`, and hunts for another one.
//!
//! It needs the command `netsplit`, on the PATH or named by the variable `NETSPLIT`.

use std::path::Path;
use std::process::Command;
use std::{env, fs};

/// On one thread, every machine plays the same runs of a program.
const RUNS: &str = "200";
const PROGRAM: &str = concat!("target/wasm32-wasip1/release/", env!("CARGO_PKG_NAME"), ".wasm");

#[test]
fn old_finds_are_gone_and_a_hunt_finds_nothing() {
    let build = ["build", "--release", "--target", "wasm32-wasip1", "--target-dir", "target"];
    let built = Command::new(env!("CARGO")).args(build).status().expect("cannot start Cargo");
    assert!(built.success(), "the node does not build. It needs `rustup target add wasm32-wasip1`");

    // The retest comes first, so that a bug is saved only once.
    fs::create_dir_all("finds").expect("cannot create the folder `finds`");
    if has_finds() {
        let are_gone = netsplit(&["retest", "finds", "--program", PROGRAM]);
        assert!(are_gone, "a find is not gone. Fix the node, or delete a find that can no longer be followed");
    }

    let find = unused_name();
    let hunt =
        ["hunt", "scenario.toml", "--program", PROGRAM, "--runs", RUNS, "--threads=1", "--first", "--save", &find];
    if !netsplit(&hunt) {
        assert!(Path::new(&find).exists(), "the hunt has no verdict; its output above says why");
        netsplit(&["why", &find]);
        panic!("a run fails. Its story is above, and `netsplit open {find}` shows it");
    }
}

/// Returns whether the command succeeded.
fn netsplit(arguments: &[&str]) -> bool {
    let command = env::var_os("NETSPLIT").unwrap_or("netsplit".into());
    let status = Command::new(command).args(arguments).status();
    status.expect("cannot start `netsplit`. Put it on the PATH, or set NETSPLIT to its path").success()
}

fn has_finds() -> bool {
    let entries = fs::read_dir("finds").expect("cannot read the folder `finds`");
    entries.flatten().any(|entry| !entry.file_name().to_string_lossy().starts_with('.'))
}

fn unused_name() -> String {
    let mut names = (1..).map(|number| format!("finds/{number}.netsplit"));
    names.find(|name| !Path::new(name).exists()).expect("numbers do not run out")
}
