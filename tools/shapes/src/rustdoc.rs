//! Gets rustdoc's JSON for every library of a workspace.
//!
//! `cargo doc` would check all crates once more, because it does not share Clippy's results. So this module asks Cargo where
//! those are, and runs rustdoc itself.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use rustdoc_types::{Crate, FORMAT_VERSION};
use serde_json::Value;

use crate::Failure;

/// Compiles nothing after the step `clippy`. With `--examples`, dependencies have the same features as with `--all-targets`.
const CLIPPY: &str = "clippy --workspace --lib --examples --message-format=json-render-diagnostics -- -D warnings";
/// Libraries that only our own tests and benchmarks use. No release promises them.
const NOT_PROMISED: [&str; 3] = ["netsplit_bench", "netsplit_sample", "workspace_hack"];
const METADATA: &str = "metadata --format-version=1 --filter-platform=host-tuple";

/// The documentation of each library, with its hidden items.
pub fn libraries(workspace: &Path) -> Result<Vec<Crate>, Failure> {
    let messages = cargo(workspace, CLIPPY)?;
    let metadata = cargo(workspace, METADATA)?.pop().ok_or("`cargo metadata` printed nothing")?;
    let checked: BTreeMap<&str, Library> = messages.iter().filter_map(Library::of).collect();
    let mut crates = Vec::new();
    for id in list(&metadata["workspace_members"]) {
        let Some(library) = checked.get(text(id)) else { continue };
        if NOT_PROMISED.contains(&library.name()) {
            continue;
        }
        let find = |all| list(all).find(|it| it["id"] == *id).ok_or_else(|| format!("`cargo metadata` lacks {id}"));
        let json = library.json();
        if modified(&json) <= modified(&library.file) {
            let mut rustdoc = library.rustdoc(find(&metadata["packages"])?);
            for dependency in list(&find(&metadata["resolve"]["nodes"])?["deps"]) {
                let is_normal = list(&dependency["dep_kinds"]).any(|it| it["kind"].is_null());
                if let Some(used) = checked.get(text(&dependency["pkg"])).filter(|_| is_normal) {
                    rustdoc.arg(format!("--extern={}={}", text(&dependency["name"]), used.file.display()));
                }
            }
            output(rustdoc.current_dir(workspace))?;
        }
        crates.push(read(&json)?);
    }
    Ok(crates)
}

/// A library that Clippy has checked, or a procedural macro.
struct Library<'a> {
    message: &'a Value,
    /// What `--extern` takes.
    file: PathBuf,
}

impl<'a> Library<'a> {
    /// The library that a message of Cargo reports, with its package's id.
    fn of(message: &'a Value) -> Option<(&'a str, Self)> {
        let is = |kind: &str| list(&message["target"]["kind"]).any(|it| it == kind);
        // A library that a macro uses is also compiled in full, and then has a second file.
        let [file] = message["filenames"].as_array()?.as_slice() else { return None };
        let library = Self { message, file: text(file).into() };
        (is("lib") || is("rlib") || is("proc-macro")).then(|| (text(&message["package_id"]), library))
    }

    fn name(&self) -> &str {
        text(&self.message["target"]["name"])
    }

    fn json(&self) -> PathBuf {
        self.file.with_extension("rustdoc").join(self.name()).with_extension("json")
    }

    /// The command that writes [`Self::json`], but for the library's dependencies.
    fn rustdoc(&self, package: &Value) -> Command {
        let target = &self.message["target"];
        let folder = |file: &Path| file.parent().unwrap_or(file).to_owned();
        let mut command = Command::new("rustdoc");
        command
            .args([text(&target["src_path"]), "--crate-name", self.name(), "--edition", text(&target["edition"])])
            .args(["-Zunstable-options", "--output-format=json", "--document-hidden-items", "--cap-lints=allow"])
            .args(list(&self.message["features"]).map(|feature| format!("--cfg=feature={feature}")))
            .arg(format!("-Ldependency={}", folder(&self.file).display()))
            .arg(format!("--out-dir={}", folder(&self.json()).display()))
            // JSON is an unstable output. The toolchain is pinned, so its format is, too.
            .env("RUSTC_BOOTSTRAP", "1")
            .env("CARGO_MANIFEST_DIR", folder(Path::new(text(&package["manifest_path"]))))
            .env("CARGO_PKG_NAME", text(&package["name"]))
            .env("CARGO_PKG_VERSION", text(&package["version"]));
        command
    }
}

fn read(json: &Path) -> Result<Crate, Failure> {
    let text = fs::read_to_string(json).map_err(|error| format!("cannot read {}: {error}", json.display()))?;
    let advice = "after a change of the toolchain, choose the version of rustdoc-types for its `format_version`";
    let read: Crate = serde_json::from_str(&text).map_err(|error| format!("{}: {error}; {advice}", json.display()))?;
    if read.format_version != FORMAT_VERSION {
        return Err(format!("{} has format {}; {advice}", json.display(), read.format_version));
    }
    Ok(read)
}

/// The lines of JSON that Cargo prints.
fn cargo(workspace: &Path, args: &str) -> Result<Vec<Value>, Failure> {
    let printed = output(Command::new("cargo").args(args.split(' ')).current_dir(workspace))?;
    printed
        .lines()
        .map(|line| line.parse().map_err(|error| format!("`cargo {args}` printed no JSON: {error}")))
        .collect()
}

fn output(command: &mut Command) -> Result<String, Failure> {
    let output = command.output().map_err(|error| format!("cannot run {command:?}: {error}"))?;
    if !output.status.success() {
        return Err(format!("{command:?} failed:\n{}", String::from_utf8_lossy(&output.stderr)));
    }
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

fn modified(file: &Path) -> Option<std::time::SystemTime> {
    file.metadata().and_then(|it| it.modified()).ok()
}

fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
