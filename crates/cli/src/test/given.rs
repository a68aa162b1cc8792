//! What a simulated program gets of this machine: the variables, arguments and files that the options name, and nothing else.

use crate::args::TestArgs;
use crate::input_files;
use crate::io_error::describe;
use netsplit_program::javascript::is_bundle;
use netsplit_program::{Missing, advice_to_give};
use netsplit_run::program::held::LONGEST_SOURCE;
use netsplit_run::{Code, Scenario, Tree};
use netsplit_text::{Bilingual, told};
use std::collections::BTreeMap;
use std::io::Read;
use std::path::{Component, Path, PathBuf, absolute};

/// Variables that every shell has, or that runtimes and many packages name.
const COMMON: [&str; 19] = [
    "CI",
    "COLORTERM",
    "FORCE_COLOR",
    "NO_COLOR",
    "PWD",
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
    if serde_json::json!(files).to_string().len() > LONGEST_SOURCE {
        return Err(format!("--file: {}", too_large()));
    }
    if let Code::Program(program) = &mut scenario.code {
        program.files = files.into();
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

/// Names the variables that are set here, and that the program would read if it were given them. It then behaves differently from
/// what its user may expect, even if the test holds. `missing` is what its nodes have looked for.
pub fn withheld_variables(how: &TestArgs, program: &[u8], missing: &[Missing]) -> Option<Bilingual> {
    let given = variables(how);
    let mut names: Vec<String> = std::env::vars_os().filter_map(|(name, _)| name.into_string().ok()).collect();
    names.retain(|name| !COMMON.contains(&&**name) && !given.contains_key(name));
    if is_bundle(program) {
        names.retain(|name| missing.contains(&Missing::Variable(name.clone())));
    } else {
        // WebAssembly fetches its whole environment at once, so nobody sees which variables it reads.
        let text = String::from_utf8_lossy(program);
        names.retain(|name| name.len() >= SHORTEST_NAME && *name == name.to_uppercase() && text.contains(name));
    }
    names.sort();
    let names = names.join(", ");
    (!names.is_empty()).then(|| {
        told!(
            "the program names environment variables that are set here, but that it was not given: {names}. Give them with --env",
            "程序提到了本机已设置、但未提供给它的环境变量：{names}。请用 --env 提供"
        )
    })
}

/// Names the files that nodes have looked for, and that a real process would have found here.
pub fn withheld_files(how: &TestArgs, missing: &[Missing]) -> Option<Bilingual> {
    let folder = how.bin.parent().unwrap_or(Path::new(""));
    let is_here = |path: &str| Path::new(path).is_file() || folder.join(path).is_file();
    let files = missing.iter().filter(|it| matches!(it, Missing::File(path) if is_here(path)));
    advice_to_give(&Vec::from_iter(files.cloned())).pop()
}
