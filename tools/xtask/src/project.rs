//! Where the project's files are, and which versions its lock file holds.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::Failure;

/// The manifest of the benchmarks in our workspace, which every lint compiles.
pub const OWN_BENCHES: &str = "tools/bench/Cargo.toml";
/// The manifest of those that link a peer. They are a workspace of their own.
pub const PEER_BENCHES: &str = "tools/bench/peers/Cargo.toml";

/// The checkout that this xtask was built from.
#[derive(Clone)]
pub struct Project {
    pub root: PathBuf,
    /// Where the tools are that were installed for it.
    pub tools: Vec<PathBuf>,
}

impl Project {
    pub fn find() -> Result<Self, Failure> {
        // Set by `cargo run`, and truer than the path at compile time when a checkout has been moved.
        let manifest = std::env::var_os("CARGO_MANIFEST_DIR")
            .map_or_else(|| PathBuf::from(env!("CARGO_MANIFEST_DIR")), PathBuf::from);
        let root = manifest.ancestors().nth(2).map(Path::to_owned);
        let root = root.filter(|root| root.join("Trunk.toml").is_file());
        root.map(|root| Self { root, tools: Vec::new() })
            .ok_or_else(|| format!("{} is not inside the checkout", manifest.display()))
    }

    /// Where a tool of that version is installed, for all checkouts of this person: a tool takes minutes to build.
    pub fn tool(&self, krate: &str, version: &str) -> PathBuf {
        let cargo = cargo_home();
        cargo.unwrap_or_else(|| self.root.join("target")).join("netsplit-tools").join(format!("{krate}-{version}"))
    }

    /// The full output of the last run of each step.
    pub fn log(&self, name: &str) -> PathBuf {
        self.root.join("target/xtask").join(format!("{name}.log"))
    }

    pub fn dist(&self) -> PathBuf {
        self.root.join("dist")
    }

    /// A command run in the checkout, finding the tools of the right versions first.
    pub fn command(&self, program: &str, args: &[&str]) -> Command {
        let path = self.search_path();
        // Looked up here: `Command` would search the PATH of this process, not the one set for the child.
        let found = find_in(&path, program).unwrap_or_else(|| PathBuf::from(program));
        let mut command = Command::new(found);
        command
            .args(args)
            .current_dir(&self.root)
            .env("PATH", std::env::join_paths(&path).unwrap_or_default())
            .env("CARGO_TERM_COLOR", "never")
            .env("NO_COLOR", "true")
            // Trunk otherwise asks the network, at every build, whether there is a newer Trunk.
            .env("TRUNK_SKIP_VERSION_CHECK", "true");
        command
    }

    /// A command that compiles optimised code. That needs none of the passes in .cargo/config.toml, which would make it larger.
    pub fn optimising_command(&self, program: &str, args: &[&str]) -> Command {
        let mut command = self.command(program, args);
        // Even an empty variable replaces the flags of that file.
        command.env("RUSTFLAGS", std::env::var_os("RUSTFLAGS").unwrap_or_default());
        command
    }

    /// The path of a program, as children will find it.
    pub fn which(&self, program: &str) -> Option<PathBuf> {
        find_in(&self.search_path(), program)
    }

    fn search_path(&self) -> Vec<PathBuf> {
        let inherited = std::env::var_os("PATH").unwrap_or_default();
        self.tools.iter().cloned().chain(std::env::split_paths(&inherited)).collect()
    }

    /// The one version of `package` in Cargo.lock.
    pub fn locked_version(&self, package: &str) -> Result<String, Failure> {
        let path = self.root.join("Cargo.lock");
        let lock = fs::read_to_string(&path).map_err(|error| format!("cannot read {}: {error}", path.display()))?;
        match locked_versions(&lock, package).as_slice() {
            [version] => Ok((*version).to_owned()),
            [] => Err(format!("Cargo.lock holds no {package}")),
            several => Err(format!(
                "Cargo.lock holds {package} {}: one tool can match only one of them, so pin it in Cargo.toml",
                several.join(" and ")
            )),
        }
    }
}

/// Whether this runs in continuous integration, where nobody can answer a question.
pub fn in_ci() -> bool {
    std::env::var_os("CI").is_some()
}

/// Cargo's own folder.
pub fn cargo_home() -> Option<PathBuf> {
    let named = std::env::var_os("CARGO_HOME").filter(|it| !it.is_empty()).map(PathBuf::from);
    named.or_else(|| Some(std::env::home_dir()?.join(".cargo")))
}

/// The name and the folder of every protocol: the folders with an `about.rs` in the crates of the families and of scripts.
pub fn protocols(root: &Path) -> Result<Vec<(String, PathBuf)>, Failure> {
    let families = root.join("crates/protocols");
    let crates = entries(&families)?.into_iter().map(|name| families.join(name)).chain([root.join("crates/script")]);
    let mut found = Vec::new();
    let sources = crates.map(|folder| folder.join("src")).chain([root.join("crates/script/src/systems")]);
    for source in sources.filter(|source| source.is_dir()) {
        let folders = entries(&source)?.into_iter().map(|name| (name.replace('_', "-"), source.join(name)));
        found.extend(folders.filter(|(_, folder)| folder.join("about.rs").is_file()));
    }
    Ok(found)
}

/// The names in a folder, sorted.
pub fn entries(folder: &Path) -> Result<Vec<String>, Failure> {
    let found = fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))?.flatten();
    let mut names: Vec<String> = found.map(|entry| entry.file_name().display().to_string()).collect();
    names.sort();
    Ok(names)
}

fn find_in(path: &[PathBuf], program: &str) -> Option<PathBuf> {
    which::which_in_global(program, std::env::join_paths(path).ok()).ok()?.next()
}

fn locked_versions<'a>(lock: &'a str, package: &str) -> Vec<&'a str> {
    let name = format!("name = \"{package}\"");
    lock.split("[[package]]")
        .filter(|entry| entry.lines().any(|line| line == name))
        .filter_map(|entry| entry.lines().find_map(|line| line.strip_prefix("version = ")))
        .map(|version| version.trim_matches('"'))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const LOCK: &str = r#"
[[package]]
name = "wasm-bindgen"
version = "0.2.130"
dependencies = ["wasm-bindgen-macro"]

[[package]]
name = "wasm-bindgen-macro"
version = "0.2.131"

[[package]]
name = "syn"
version = "1.0.9"

[[package]]
name = "syn"
version = "2.0.1"
"#;

    #[test]
    fn the_lock_file_gives_versions_by_exact_name() {
        assert_eq!(locked_versions(LOCK, "wasm-bindgen"), ["0.2.130"]);
        assert_eq!(locked_versions(LOCK, "syn"), ["1.0.9", "2.0.1"]);
        assert!(locked_versions(LOCK, "yew").is_empty());
    }
}
