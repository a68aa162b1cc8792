//! Chooses the file to grade among all that a student has handed in.

use super::file::File;
use super::form::{self, Form};
use super::links::has_link;
use super::schedule::Doubt;
use super::{names, project};
use crate::remark;
use netsplit_program::javascript::LIBRARY;
use netsplit_text::words::listed;
use std::collections::BTreeSet;

/// The names of a main file, the surest first.
pub const MAIN: [&str; 3] = ["main", "solution", "index"];
/// Words in the paths of code that only goes with a solution.
const ACCESSORIES: [&str; 5] = ["test", "tests", "spec", "config", "sh"];

/// What a file may be, the likeliest solution first. A link may stand in a report.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Code,
    Link,
    Accessory,
    Text,
}

fn rank(file: &File, takes_scripts: bool) -> Option<Rank> {
    let name = file.name.to_lowercase();
    if name.rsplit(['/', '_']).next() == Some(LIBRARY.0) {
        return None;
    }
    let is_accessory = name.split(['/', '.', '_', '-']).any(|word| ACCESSORIES.contains(&word));
    match form::of(&name, &file.bytes().unwrap_or_default()) {
        Form::Script if takes_scripts => Some(Rank::Code),
        Form::Program | Form::Process(_) if !takes_scripts && !is_accessory => Some(Rank::Code),
        Form::Program | Form::Process(_) | Form::Script => Some(Rank::Accessory),
        Form::SavedRun | Form::Scenario => Some(Rank::Link),
        Form::Link if has_link(&file.text()) => Some(Rank::Link),
        Form::Other if name.ends_with(".txt") => Some(Rank::Text),
        Form::Link | Form::Lab | Form::Table | Form::Packed | Form::Other => None,
    }
}

/// The files of the best rank that no other of them imports.
pub fn candidates(files: &[File], takes_scripts: bool) -> Vec<&File> {
    let ranked: Vec<_> = files.iter().filter_map(|file| Some((rank(file, takes_scripts)?, file))).collect();
    let best = ranked.iter().map(|(rank, _)| *rank).min();
    let mut found: Vec<_> = ranked.iter().filter(|(rank, _)| Some(*rank) == best).map(|(_, file)| *file).collect();
    let imported: BTreeSet<_> = found.iter().flat_map(|file| imported_words(file)).collect();
    let is_root = |file: &&File| !imported.contains(&stem(file));
    if found.iter().any(is_root) {
        found.retain(is_root);
    }
    found
}

/// The main file, and a doubt for each other one that might be meant.
pub fn choose(files: &[File], takes_scripts: bool) -> Result<(&File, Vec<Doubt>), String> {
    if let [only] = files
        && only.name != LIBRARY.0
    {
        return Ok((only, Vec::new()));
    }
    // Folders below the solution hold examples and old versions.
    let place = |file: &&File| (file.name.matches('/').count(), place_of_name(file).unwrap_or(MAIN.len()));
    let all = candidates(files, takes_scripts);
    let best = all.iter().map(place).min().ok_or("no file with a script, a program or a link was handed in")?;
    let (found, others): (Vec<_>, Vec<_>) = all.into_iter().partition(|file| place(file) == best);
    if found.iter().any(|file| file.name != found[0].name) {
        let names = listed(found.iter().map(|file| file.name.as_str()));
        return Err(format!("the solution may be any of {names}: call one file main"));
    }
    let main = project::only(&found)?;
    let mut doubts = Vec::new();
    for file in files.iter().filter(|file| file.name != main.name) {
        let why = may_be_instead(&file.source, &main.source);
        let rank = rank(file, takes_scripts);
        // A scenario file usually names the script beside it.
        let is_link = rank == Some(Rank::Link) && !file.name.ends_with(".toml");
        let is_candidate = others.iter().any(|other| other.name == file.name);
        if is_candidate {
            remark(&format!("warning: {} is graded, and not {}", main.source, file.source));
        }
        let may_hold_code = match rank {
            Some(Rank::Text) => file.text().contains('{'),
            None => place_of_name(file).is_some() && form::of(&file.name, &file.bytes()?) == Form::Packed,
            _ => false,
        };
        if is_link || is_candidate || may_hold_code {
            doubts.push(Doubt::AnyLevel(why));
        } else if matches!(rank, Some(Rank::Link | Rank::Accessory)) {
            doubts.push(Doubt::FirstLevel(why));
        }
    }
    Ok((main, doubts))
}

pub fn may_be_instead(other: &str, graded: &str) -> String {
    format!("the solution may be {other} instead of {graded}: remove one")
}

/// Which of the names of a main file it has.
fn place_of_name(file: &File) -> Option<usize> {
    MAIN.iter().position(|main| stem(file).rsplit('_').next() == Some(main))
}

fn stem(file: &File) -> String {
    names::stem(&file.name).to_lowercase()
}

/// The words by which a file names those that it imports, without its own name.
fn imported_words(file: &File) -> Vec<String> {
    let mut words = Vec::new();
    for line in file.text().to_lowercase().lines().map(str::trim_start).filter(|line| !line.starts_with("//")) {
        if line.contains(['"', '\'']) {
            // `import { node } from …` does not import node.mjs.
            let paths = line.split(['"', '\'']).filter(|it| it.starts_with("./") || it.starts_with("../"));
            words.extend(paths.map(|path| names::stem(path).to_owned()));
        } else if line.starts_with("import ") || line.starts_with("from ") {
            words.extend(line.split(|c: char| !c.is_alphanumeric() && c != '_').map(str::to_owned));
        }
    }
    words.retain(|word| *word != stem(file));
    words
}
