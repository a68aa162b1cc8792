//! Joins scenarios and the texts of the theory pages, for `gallery::shelve` in `crates/run`.
//!
//! The page loads one file of them when it starts. If it has several parts, that file has only the first protocol's family, and
//! the other texts come with their code. In the command, in tests and in the JavaScript API they are part of the program.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use crate::project::{entries, protocols};
use crate::{Failure, folders, named};

/// Where the texts of the theory pages are.
const THEORY: &str = "crates/teaching/src/theory/texts";
/// The folder of a protocol that holds the notes of its scenarios, and that of the site.
const NOTES: &str = "notes";
/// The file that the gallery's search loads.
const SEARCHED: &str = "search.txt";
/// The folders of the chapters, lessons and puzzles, each with its name in the site (`Address::built_in_file`).
pub const TEACHING: [(&str, &str); 3] = [
    ("crates/teaching/course", "netsplit-course"),
    ("crates/teaching/lessons", "lessons"),
    ("crates/teaching/puzzles", "puzzles"),
];
/// What stands before each scenario; its full name follows, up to the end of the line (`gallery::shelve`).
const MARK: char = '\u{1e}';
/// The element that says where the program's files are (Trunk.toml).
const LOADER: &str = "data-wasm=";

/// The page begins with a run of this protocol, so its code is in the first part (`crates/protocols/src/catalogue.rs`).
pub const FIRST_PROTOCOL: &str = "raft";

/// The protocols of one crate.
#[derive(Default)]
pub struct Family {
    pub protocols: Vec<String>,
    /// All their scenarios.
    pub texts: String,
}

impl Family {
    /// Whether the page loads its scenarios when it starts.
    pub fn is_first(&self) -> bool {
        self.protocols.iter().any(|name| name == FIRST_PROTOCOL)
    }
}

/// Writes the scenarios that the page starts with into `folder`, and the name of that file into the page beside the program's.
pub fn write(root: &Path, folder: &Path, html: &str, is_split: bool) -> Result<String, Failure> {
    copy_notes(root, folder)?;
    folders::write(&folder.join(SEARCHED), searched(root)?)?;
    let scenarios = joined(root, is_split)?;
    let name = named::write(folder, "scenarios", "txt", scenarios.as_bytes())?;
    if !html.contains(LOADER) {
        return Err(format!("the page has no element with {LOADER}"));
    }
    let html = html.replacen(LOADER, &format!("data-scenarios=\"{name}\" {LOADER}"), 1);
    // The program asks for them when it starts: by then they are there.
    let early =
        format!("<link rel=\"preload\" href=\"{name}\" crossorigin=\"anonymous\" as=\"fetch\" type=\"text/plain\">");
    Ok(html.replacen("</head>", &format!("{early}</head>"), 1))
}

/// The page fetches a scenario's notes when it opens that, from `notes/PROTOCOL/SCENARIO.toml`.
fn copy_notes(root: &Path, site: &Path) -> Result<(), Failure> {
    for (name, protocol) in protocols(root)? {
        if protocol.join(NOTES).is_dir() {
            folders::copy(&protocol.join(NOTES), &site.join(NOTES).join(name))?;
        }
    }
    Ok(())
}

fn joined(root: &Path, is_split: bool) -> Result<String, Failure> {
    let families = families(root)?.into_values().filter(|family| !is_split || family.is_first());
    let scenarios: String = families.map(|family| family.texts).collect();
    Ok(if is_split { scenarios } else { scenarios + &theory(root)? })
}

/// All families, by the names of their crates in Rust.
pub fn families(root: &Path) -> Result<BTreeMap<String, Family>, Failure> {
    let mut families = BTreeMap::<String, Family>::new();
    for (name, protocol) in protocols(root)? {
        let package = protocol.ancestors().find(|folder| folder.join("Cargo.toml").is_file()).and_then(Path::file_name);
        let family = families.entry(format!("netsplit_{}", package.unwrap_or_default().display())).or_default();
        // Any other folder of a protocol may hold scenarios: its starts, its exercises.
        for folder in entries(&protocol)?.into_iter().filter(|folder| folder != NOTES) {
            family.texts += &marked(&protocol.join(folder), &name, ".toml")?;
        }
        family.protocols.push(name);
    }
    Ok(families)
}

/// The texts of the theory pages.
pub fn theory(root: &Path) -> Result<String, Failure> {
    marked(&root.join(THEORY), "theory", "")
}

/// All notes, lessons, puzzles, chapters and labs, each under its path in the site, without the ending.
fn searched(root: &Path) -> Result<String, Failure> {
    let mut texts = String::new();
    for (name, protocol) in protocols(root)? {
        texts += &marked(&protocol.join(NOTES), &format!("{NOTES}/{name}"), ".toml")?;
    }
    for (folder, name) in TEACHING.into_iter().chain([("www/labs", "labs")]) {
        texts += &marked(&root.join(folder), name, ".toml")?;
    }
    Ok(texts)
}

/// The files of a folder that have this ending, each under `PREFIX/NAME`, without the ending. A missing folder has none.
fn marked(folder: &Path, prefix: &str, ending: &str) -> Result<String, Failure> {
    let mut texts = String::new();
    for file in if folder.is_dir() { entries(folder)? } else { Vec::new() } {
        if let Some(name) = file.strip_suffix(ending) {
            let text = fs::read_to_string(folder.join(&file)).map_err(|error| format!("{file}: {error}"))?;
            texts += &format!("{MARK}{prefix}/{name}\n{text}");
        }
    }
    Ok(texts)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_scenario_stands_under_its_full_name() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let all = joined(&root, false).expect("the scenarios are there");
        for (name, file) in [
            ("raft-kv/calm", "protocols/raft/src/raft_kv/scenarios/calm.toml"),
            ("script/echo", "script/src/script/starts/echo.toml"),
            ("script/counter", "script/src/script/exercises/counter.toml"),
            ("script/textbook-raft", "script/src/script/textbook/textbook-raft.toml"),
            ("theory/cap.txt", "teaching/src/theory/texts/cap.txt"),
        ] {
            let text = fs::read_to_string(root.join("crates").join(file)).expect("a scenario");
            assert!(all.contains(&format!("{MARK}{name}\n{text}")), "{name}");
        }
    }
}
