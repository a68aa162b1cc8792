//! Builds the node as WebAssembly, retests the failing runs in `finds`, and hunts for another one.
//!
//! It needs the command `netsplit`, on the PATH or named by the variable `NETSPLIT`.

use std::path::Path;
use std::process::{Command, Stdio};
use std::{env, fs};

/// Another version of Netsplit plays other runs, so everybody uses this one.
const VERSION: &str = "0.2.1";
/// On one thread, every machine plays the same runs of a program.
const RUNS: &str = "200";

#[test]
fn old_finds_do_not_return_and_a_hunt_finds_nothing() {
    check_version();
    let program = build();

    // The retest comes first, so that a bug is saved only once.
    fs::create_dir_all("finds").expect("cannot create the folder `finds`");
    if has_finds() {
        let hold = run(&["retest", "finds", "--program", &program]);
        assert!(
            hold,
            "a find fails or has no clear answer. Fix the node, or delete a find that can no longer be followed"
        );
    }

    let find = unused_name();
    let hunt =
        ["hunt", "scenario.toml", "--program", &program, "--runs", RUNS, "--threads=1", "--first", "--save", &find];
    if !run(&hunt) {
        assert!(Path::new(&find).exists(), "the hunt has no verdict; its output above says why");
        run(&["why", &find]);
        panic!("a run fails. Its story is above, and `netsplit open {find}` shows it");
    }
}

fn netsplit() -> Command {
    Command::new(env::var_os("NETSPLIT").filter(|path| !path.is_empty()).unwrap_or("netsplit".into()))
}

fn check_version() {
    let install = format!(
        "Get Netsplit's source in version {VERSION} from whoever gave you this project, and run this in it:\n\n    \
         cargo install --locked --force --path crates/cli\n\n\
         If you have that command already, set the variable NETSPLIT to its absolute path."
    );
    let name = netsplit().get_program().to_string_lossy().into_owned();
    let output = match netsplit().arg("--version").output() {
        Ok(output) => output,
        Err(error) => panic!("this test needs Netsplit {VERSION}, but cannot start `{name}`: {error}.\n{install}"),
    };
    let printed = String::from_utf8_lossy(&output.stdout);
    let found = printed.lines().next().unwrap_or_default();
    assert!(
        found == format!("netsplit {VERSION}"),
        "this test needs Netsplit {VERSION}, but `{name} --version` prints {found:?}.\n{install}\n\
         To move the project to another version, replace {VERSION} in tests/hunt.rs, the README and the workflow."
    );
}

/// Returns the path of the program.
fn build() -> String {
    let mut build = netsplit();
    // scenario.toml names the program below `target`.
    build.args(["build", "--", "--bin", env!("CARGO_PKG_NAME")]).env("CARGO_TARGET_DIR", "target");
    let output = build.stderr(Stdio::inherit()).output().expect("the command has started before");
    assert!(output.status.success(), "the node does not build for the simulation; the output above says why");
    String::from_utf8_lossy(&output.stdout).trim().to_owned()
}

/// Returns whether the command succeeded.
fn run(arguments: &[&str]) -> bool {
    netsplit().args(arguments).status().expect("the command has started before").success()
}

fn has_finds() -> bool {
    let entries = fs::read_dir("finds").expect("cannot read the folder `finds`");
    entries.flatten().any(|entry| !entry.file_name().to_string_lossy().starts_with('.'))
}

fn unused_name() -> String {
    let mut names = (1..).map(|number| format!("finds/{number}.netsplit"));
    names.find(|name| !Path::new(name).exists()).expect("numbers do not run out")
}
