//! Builds and lints the example nodes in examples/programs.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::project::Project;
use crate::setup::WASI_TARGET;
use crate::{Failure, folders, process, report};

/// The site's folder for what only people who run a program wait for.
pub const SITE_FOLDER: &str = "programs";

const GO: &str = "examples/programs/go";
const RUST: &str = "examples/programs/rust/Cargo.toml";
const PYTHON: &str = "examples/programs/python";
/// A folder of their own, so that they do not wait for a build of the workspace.
const BUILT: &str = "target/programs";
const FOR_WASI: [&str; 6] = ["--locked", "--release", "--target", WASI_TARGET, "--target-dir", BUILT];

/// Builds the Rust example, and copies it into `folder`.
pub fn copy_example(project: &Project, folder: &Path) -> Result<(), Failure> {
    folders::copy_file(&build_rust(project)?, &folder.join("broadcast.wasm"))
}

/// Returns the path of the module.
pub fn build_rust(project: &Project) -> Result<PathBuf, Failure> {
    run(project.command("cargo", &["build", "--manifest-path", RUST]).args(FOR_WASI))?;
    Ok(project.root.join(BUILT).join(WASI_TARGET).join("release/node.wasm"))
}

/// Returns the paths of the module and of the native program.
pub fn build_go(project: &Project) -> Result<(PathBuf, PathBuf), Failure> {
    let native = project.root.join(BUILT).join(format!("go-node{}", std::env::consts::EXE_SUFFIX));
    let (module, build) = (native.with_extension("wasm"), ["build", "-buildvcs=false", "-o"]);
    run(go(project, &build).arg(&module))?;
    run(go(project, &build).arg(&native).env_remove("GOOS").env_remove("GOARCH"))?;
    Ok((module, native))
}

/// The steps of Gossip Glomers, each on a line: its name, and its options. Comments begin with `# `.
pub fn challenges(project: &Project) -> Result<String, Failure> {
    let path = project.root.join(GO).join("challenges.txt");
    std::fs::read_to_string(&path).map_err(|error| format!("cannot read {}: {error}", path.display()))
}

pub fn lint_rust(project: &Project) -> Result<String, Failure> {
    run(&mut project.command("cargo", &["fmt", "--check", "--manifest-path", RUST]))?;
    run(project
        .command("cargo", &["clippy", "--all-targets", "--manifest-path", RUST])
        .args(FOR_WASI)
        .args(["--", "-D", "warnings"]))
}

pub fn lint_go(project: &Project) -> Result<String, Failure> {
    let unformatted = run(&mut project.command("gofmt", &["-l", GO]))?;
    if !unformatted.is_empty() {
        return Err(format!("`gofmt -w` would change {unformatted}"));
    }
    run(&mut go(project, &["vet"]))
}

pub fn lint_python(project: &Project) -> Result<String, Failure> {
    let ruff = |args| run(project.command("ruff", args).args(["--no-cache", "--line-length=120", PYTHON]));
    ruff(&["format", "--check"])?;
    ruff(&["check", "--quiet"])
}

fn go(project: &Project, args: &[&str]) -> Command {
    let mut command = project.command("go", args);
    command.current_dir(project.root.join(GO)).env("GOOS", "wasip1").env("GOARCH", "wasm");
    command
}

/// Returns the command's standard output.
pub fn run(command: &mut Command) -> Result<String, Failure> {
    let shown = process::shown(command);
    let ended = command.output().map_err(|error| format!("cannot run `{shown}`: {error}"))?;
    if ended.status.success() {
        return Ok(String::from_utf8_lossy(&ended.stdout).into_owned());
    }
    let output = [ended.stdout, ended.stderr].concat();
    Err(format!("`{shown}` failed:\n{}", report::excerpt(&String::from_utf8_lossy(&output))))
}
