//! The command-line tools. One of the right version on PATH is used; otherwise it is installed into a folder of its own
//! in Cargo's home, where every checkout finds it, prebuilt where that is possible.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::installer::{first_line_of, install_by};
use crate::project::{Project, in_ci};
use crate::{Failure, report};

pub struct Tool {
    krate: &'static str,
    /// All are needed; the first one tells the version.
    binaries: &'static [&'static str],
    /// For `cargo install`.
    flags: &'static [&'static str],
    /// The crates in which it spends its time, each with its `opt-level`. All others are not optimised.
    optimised: &'static [(&'static str, u8)],
    /// How long a build takes on a small machine.
    patience: &'static str,
    /// Whether conda-forge has it, prebuilt and under the same name.
    in_conda_forge: bool,
}

/// They take the same arguments.
const CONDAS: &[&str] = &["micromamba", "mamba", "conda"];

// Debug builds: an optimised Trunk takes a quarter of an hour, and has little to do. wasm-bindgen reads every module that is
// built, so it is partly optimised.
// wasm-bindgen-cli without --locked: its own lock file asks for versions that are not to be had everywhere. Its default
// features are TLS, for a WebDriver on another machine.
pub const WASM_BINDGEN: Tool = Tool {
    krate: "wasm-bindgen-cli",
    binaries: &["wasm-bindgen", "wasm-bindgen-test-runner"],
    flags: &["--debug", "--no-default-features", "--bin=wasm-bindgen", "--bin=wasm-bindgen-test-runner"],
    // At level 1, walrus would call the unoptimised copies of generic functions that its dependencies have made.
    optimised: &[
        ("walrus", 2),
        ("wasm-bindgen-cli-support", 1),
        ("wasmparser", 1),
        ("wasm-encoder", 1),
        ("leb128fmt", 1),
        ("rustc-demangle", 2),
    ],
    patience: "three minutes",
    in_conda_forge: false,
};
pub const TRUNK: Tool = Tool {
    krate: "trunk",
    binaries: &["trunk"],
    flags: &["--debug", "--locked", "--no-default-features"],
    optimised: &[],
    patience: "about five minutes",
    in_conda_forge: true,
};
/// The newest that the compiler in rust-toolchain.toml builds.
pub const TRUNK_VERSION: &str = "0.21.14";

const WASM_SPLIT: Tool = Tool {
    krate: "wasm_split_cli_support",
    binaries: &["wasm-split-cli"],
    flags: &["--debug", "--locked", "--features=build-binary"],
    optimised: &[],
    patience: "a minute",
    in_conda_forge: false,
};
/// It must fit the version of `wasm_split_helpers` in crates/parts/Cargo.toml.
const WASM_SPLIT_VERSION: &str = "0.2.4";

/// A tool that few steps use. Only CI needs it, and installs it: from conda-forge, or else as its makers advise.
pub struct Extra {
    what: &'static str,
    /// Its name and version in conda-forge.
    package: (&'static str, &'static str),
    /// For `conda create`.
    flags: &'static [&'static str],
    /// Nothing if only the system or conda can install it.
    without_conda: Option<Installer>,
    is_there: fn(&Project) -> bool,
}

/// A command that installs a version of a tool into `bin` of a folder.
type Installer = fn(&Project, &str, &Path) -> Command;

pub const GO: Extra = Extra {
    what: "Go 1.21 or newer",
    package: ("go-nocgo", "1.26.3"),
    flags: &[],
    without_conda: None,
    is_there: |project| first_line_of(project, "go", &["env", "GOVERSION"]).is_some_and(|line| builds_for_wasi(&line)),
};
pub const RUFF: Extra = Extra {
    what: "Ruff",
    package: ("ruff", "0.16.9"),
    // It runs without the Python that its package asks for, which would hide the machine's own.
    flags: &["--no-deps"],
    without_conda: Some(|project, version, folder| {
        let mut pip = project.command("python3", &["-m", "pip", "install", &format!("ruff=={version}"), "--target"]);
        pip.arg(folder);
        pip
    }),
    is_there: |project| project.which("ruff").is_some(),
};
pub const WASM_PACK: Extra = Extra {
    what: "wasm-pack",
    package: ("wasm-pack", "0.14.0"),
    flags: &[],
    without_conda: Some(|project, version, folder| {
        let mut cargo = project.command("cargo", &["install", "--debug", &format!("wasm-pack@{version}"), "--root"]);
        cargo.arg(folder);
        cargo
    }),
    is_there: |project| project.which("wasm-pack").is_some(),
};
pub const ACTIONLINT: Extra = Extra {
    what: "actionlint",
    package: ("actionlint", "1.7.12"),
    flags: &[],
    without_conda: Some(|project, version, folder| {
        let module = format!("github.com/rhysd/actionlint/cmd/actionlint@v{version}");
        let mut go = project.command("go", &["install", &module]);
        go.env("GOBIN", folder.join("bin"));
        go
    }),
    is_there: |project| project.which("actionlint").is_some(),
};

/// `go1.21.5`, `go1.26rc1`.
fn builds_for_wasi(version: &str) -> bool {
    let minor =
        version.strip_prefix("go1.").and_then(|rest| rest.split(|letter: char| !letter.is_ascii_digit()).next());
    minor.and_then(|minor| minor.parse::<u32>().ok()).is_some_and(|minor| minor >= 21)
}

/// Where the tools are that were installed for this project.
pub fn folders(project: &Project) -> Vec<PathBuf> {
    let wasm_bindgen = project.locked_version("wasm-bindgen").unwrap_or_default();
    [
        (WASM_BINDGEN.krate, wasm_bindgen.as_str()),
        (TRUNK.krate, TRUNK_VERSION),
        (WASM_SPLIT.krate, WASM_SPLIT_VERSION),
        GO.package,
        RUFF.package,
        WASM_PACK.package,
        ACTIONLINT.package,
    ]
    .map(|(name, version)| project.tool(name, version).join("bin"))
    .to_vec()
}

/// Looks for `extra`. In CI, it installs it if it is missing.
pub fn ensure_extra(project: &Project, extra: &Extra) -> Result<(), Failure> {
    if !(extra.is_there)(project) && in_ci() {
        let (name, version) = extra.package;
        if let Some(conda) = find_conda(project) {
            from_conda_forge(project, conda, extra.package, extra.flags)?;
        } else if let Some(installer) = extra.without_conda {
            let command = installer(project, version, &project.tool(name, version));
            install_by(project, &format!("{name} {version}"), command)?;
        }
    }
    if !(extra.is_there)(project) {
        return Err(format!("{} is not here (conda-forge has it as {})", extra.what, extra.package.0));
    }
    report::note(&format!("have {}", extra.what));
    Ok(())
}

/// Makes sure that children find `tool` in exactly `version`.
pub fn ensure(project: &Project, tool: &Tool, version: &str) -> Result<(), Failure> {
    if is_there(project, tool, version) {
        report::note(&format!("have {} {version}", tool.binaries[0]));
        return Ok(());
    }
    if project.which("cargo-binstall").is_some() {
        match prebuilt(project, tool, version) {
            Ok(()) if is_there(project, tool, version) => return Ok(()),
            _ => report::note(&format!("no prebuilt {} for this machine", tool.krate)),
        }
    }
    if tool.in_conda_forge
        && let Some(conda) = find_conda(project)
    {
        match from_conda_forge(project, conda, (tool.krate, version), &[]) {
            Ok(()) if is_there(project, tool, version) => return Ok(()),
            _ => report::note(&format!("conda-forge has no {} {version} for this machine", tool.krate)),
        }
    }
    build(project, tool, version)?;
    if is_there(project, tool, version) {
        Ok(())
    } else {
        Err(format!("{} {version} was installed and is still not found", tool.krate))
    }
}

/// Makes sure of the splitter. It cannot tell its version, so only the one that was installed here will do.
pub fn ensure_splitter(project: &Project) -> Result<(), Failure> {
    let folder = project.tool(WASM_SPLIT.krate, WASM_SPLIT_VERSION);
    if project.which(WASM_SPLIT.binaries[0]).is_some_and(|found| found.starts_with(folder)) {
        report::note(&format!("have {} {WASM_SPLIT_VERSION}", WASM_SPLIT.binaries[0]));
        return Ok(());
    }
    build(project, &WASM_SPLIT, WASM_SPLIT_VERSION)
}

fn is_there(project: &Project, tool: &Tool, version: &str) -> bool {
    let [first, rest @ ..] = tool.binaries else {
        return false;
    };
    let found = first_line_of(project, first, &["--version"]);
    let folder = |binary: &str| project.which(binary).and_then(|path| path.parent().map(ToOwned::to_owned));
    // Of one installation: a test runner left over from another version must not be taken for this one.
    found.is_some_and(|line| says_version(&line, version)) && rest.iter().all(|binary| folder(binary) == folder(first))
}

/// `trunk 0.21.14`, `wasm-bindgen 0.2.130 (a1b2c3)`.
fn says_version(line: &str, version: &str) -> bool {
    line.split_whitespace().nth(1) == Some(version)
}

fn prebuilt(project: &Project, tool: &Tool, version: &str) -> Result<(), Failure> {
    let mut command = project.command("cargo", &["binstall", "--no-confirm", "--disable-strategies", "compile"]);
    command.arg("--root").arg(project.tool(tool.krate, version)).arg(format!("{}@{version}", tool.krate));
    command.env("BINSTALL_DISABLE_TELEMETRY", "true");
    install_by(project, &format!("{} {version}, prebuilt", tool.krate), command)
}

fn find_conda(project: &Project) -> Option<&'static str> {
    CONDAS.iter().copied().find(|conda| project.which(conda).is_some())
}

fn from_conda_forge(project: &Project, conda: &str, package: (&str, &str), flags: &[&str]) -> Result<(), Failure> {
    let (name, version) = package;
    let mut command =
        project.command(conda, &["create", "--yes", "--override-channels", "--channel", "conda-forge", "--prefix"]);
    command.arg(project.tool(name, version)).args(flags).arg(format!("{name}={version}"));
    install_by(project, &format!("{name} {version}, prebuilt by conda-forge"), command)
}

fn build(project: &Project, tool: &Tool, version: &str) -> Result<(), Failure> {
    let root = project.tool(tool.krate, version);
    let objects = root.join("build");
    let mut command = project.command("cargo", &["install"]);
    command.args(tool.flags).arg("--root").arg(&root).arg("--target-dir").arg(&objects);
    command.arg(format!("{}@{version}", tool.krate));
    // Nobody debugs them: without debug information they build faster and take a quarter of the room.
    command.env("CARGO_PROFILE_DEV_DEBUG", "0").env("CARGO_PROFILE_DEV_DEBUG_ASSERTIONS", "false");
    command.env("CARGO_PROFILE_DEV_LTO", "off").env("CARGO_INCREMENTAL", "0");
    command.args(
        tool.optimised.iter().map(|(name, level)| format!("--config=profile.dev.package.{name}.opt-level={level}")),
    );
    let what = format!("{} {version}", tool.krate);
    report::note(&format!("{what} is built from source, once: {}", tool.patience));
    let outcome = install_by(project, &what, command);
    let _ = fs::remove_dir_all(objects);
    outcome
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn go_builds_for_wasi_from_1_21_on() {
        assert_eq!(["go1.19.8", "go1.21", "go1.26rc1", ""].map(builds_for_wasi), [false, true, true, false]);
    }

    #[test]
    fn only_exactly_the_right_version_will_do() {
        assert!(says_version("trunk 0.21.14", "0.21.14"));
        assert!(says_version("wasm-bindgen 0.2.130 (a1b2c3)", "0.2.130"));
        assert!(!says_version("wasm-bindgen 0.2.13", "0.2.130"));
        assert!(!says_version("trunk", "0.21.14"));
    }
}
