//! What a simulated program gets of this machine: the variables, arguments and files that the options name, and nothing else.

use crate::args::TestArgs;
use crate::input_files;
use crate::io_error::describe;
use netsplit_scenario::internal::held::LONGEST_SOURCE;
use netsplit_scenario::{Scenario, Tree};
use netsplit_text::{Bilingual, told};
use std::collections::BTreeMap;
use std::io::Read;
use std::path::{Component, Path, PathBuf, absolute};

/// Variables that every shell has, or that the runtimes of Go and Rust name.
const COMMON: [&str; 14] = [
    "HOME",
    "PATH",
    "USER",
    "LANG",
    "TERM",
    "SHELL",
    "TMPDIR",
    "TEMP",
    "GOROOT",
    "GOPATH",
    "GOOS",
    "GOARCH",
    "CGO_ENABLED",
    "RUST_BACKTRACE",
];
/// Shorter names occur in any large file by chance.
const SHORTEST_NAME: usize = 4;

/// Puts them into the scenario, so that links and saved runs have them.
pub fn add_to(scenario: &mut Scenario, how: &TestArgs) -> Result<(), String> {
    let env: Vec<String> = variables(how).iter().map(|(name, value)| format!("{name}={value}")).collect();
    let args: Vec<String> = how.arguments.iter().map(|it| it.to_string_lossy().into_owned()).collect();
    for (key, texts) in [("env", env), ("args", args)] {
        if !texts.is_empty() {
            scenario.config.insert(key.to_owned(), Tree::List(texts.into_iter().map(Tree::Text).collect()));
        }
    }
    let mut files = BTreeMap::new();
    for given in &how.file {
        let (name, path) = match given.split_once('=').filter(|_| !Path::new(given).exists()) {
            Some((name, path)) => (on_disk(Path::new(name)), Path::new(path)),
            None => (on_disk(&beside(&how.bin, Path::new(given))), Path::new(given)),
        };
        let text = text_of(path).map_err(|why| format!("--file {given}: {why}"))?;
        if ["", "tmp"].contains(&&*name) || files.insert(name.clone(), text).is_some() {
            return Err(format!("--file {given}: the simulated disk has /{name} already"));
        }
    }
    let json = serde_json::json!(files).to_string();
    if json.len() > LONGEST_SOURCE {
        return Err(format!("--file: {}", too_large()));
    }
    if !files.is_empty() {
        scenario.config.insert("files".to_owned(), Tree::Text(json));
    }
    Ok(())
}

/// Of several values for a name, the last counts.
fn variables(how: &TestArgs) -> BTreeMap<String, String> {
    how.env.iter().cloned().collect()
}

/// A path from the program's folder, if it is inside.
fn beside(bin: &Path, path: &Path) -> PathBuf {
    let inside = || Some(absolute(path).ok()?.strip_prefix(absolute(bin).ok()?.parent()?).ok()?.to_owned());
    inside().unwrap_or_else(|| path.to_owned())
}

/// On the simulated disk, the program's folder is the root, and `..` stays there.
fn on_disk(path: &Path) -> String {
    let mut parts = Vec::new();
    for part in path.components() {
        match part {
            Component::Normal(name) => parts.push(name.to_string_lossy()),
            Component::ParentDir => drop(parts.pop()),
            Component::Prefix(_) | Component::RootDir | Component::CurDir => {}
        }
    }
    parts.join("/")
}

fn text_of(path: &Path) -> Result<String, String> {
    if !path.is_file() {
        return Err(if path.exists() { "this is no ordinary file" } else { "there is no such file" }.into());
    }
    let mut bytes = Vec::new();
    let read = input_files::open(path).and_then(|file| file.take(LONGEST_SOURCE as u64 + 1).read_to_end(&mut bytes));
    if read.map_err(|error| describe(&error))? > LONGEST_SOURCE {
        return Err(too_large());
    }
    String::from_utf8(bytes).map_err(|_| "a run holds only text in UTF-8".to_owned())
}

fn too_large() -> String {
    format!("a run holds at most {LONGEST_SOURCE} bytes of files, counted as JSON")
}

/// WebAssembly fetches its whole environment at once, so nobody sees which variables it reads. This names those that are set
/// here, were not given, and occur in its file.
pub fn withheld_variables(how: &TestArgs, wasm: &[u8]) -> Option<Bilingual> {
    let given = variables(how);
    let text = String::from_utf8_lossy(wasm);
    let mut names: Vec<String> = std::env::vars_os().filter_map(|(name, _)| name.into_string().ok()).collect();
    names.retain(|name| name.len() >= SHORTEST_NAME && !COMMON.contains(&&**name) && !given.contains_key(name));
    names.retain(|name| *name == name.to_uppercase() && text.contains(name));
    names.sort();
    let names = names.join(", ");
    (!names.is_empty()).then(|| {
        told!(
            "the program names environment variables that are set here, but that it was not given: {names}. Give them with --env",
            "程序提到了本机已设置、但未提供给它的环境变量：{names}。请用 --env 提供"
        )
    })
}
