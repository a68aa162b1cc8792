//! Reads a folder of submissions, as learning platforms export it: a file or a folder for each student.

use super::form::{self, Form};
use super::links::has_link;
use super::roster::Row;
use netsplit_scenario::program::internal::javascript::LIBRARY;
use netsplit_text::words::listed;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use unicode_normalization::UnicodeNormalization;
use walkdir::{DirEntry, WalkDir};

/// Systems and tools leave these behind.
const IGNORED: [&str; 5] = ["__MACOSX", "__pycache__", "node_modules", "Thumbs.db", "desktop.ini"];
/// The names of a main file, the surest first.
const MAIN: [&str; 3] = ["main", "solution", "index"];
/// What Moodle and Canvas put after a student's ID, if not the number of the file.
const AFTER_ID: [&str; 3] = ["assignsubmission", "link", "text"];

/// The last part of a path.
pub fn name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

fn stem(path: &Path) -> String {
    path.file_stem().unwrap_or_default().to_string_lossy().to_lowercase()
}

fn is_wanted(entry: &DirEntry) -> bool {
    let name = name(entry.path());
    !name.starts_with('.') && !IGNORED.contains(&name.as_str()) && !name.ends_with(LIBRARY.0)
}

/// The files and folders in a folder, by name.
pub fn entries(folder: &str) -> Result<Vec<PathBuf>, String> {
    let all = WalkDir::new(folder).min_depth(1).max_depth(1).sort_by_file_name().into_iter().filter_entry(is_wanted);
    let all = all.map(|entry| entry.map(DirEntry::into_path).map_err(|error| error.to_string()));
    Some(all.collect::<Result<Vec<_>, _>>()?).filter(|all| !all.is_empty()).ok_or("the folder is empty".to_owned())
}

/// The files at or below a path. A symbolic link is left out, because it may lead to somebody else's solution.
pub fn files(path: &Path) -> Vec<PathBuf> {
    let all = WalkDir::new(path).follow_root_links(false).sort_by_file_name().into_iter();
    let all = all.filter_entry(|entry| entry.depth() == 0 || is_wanted(entry));
    all.flatten().filter(|entry| entry.file_type().is_file()).map(DirEntry::into_path).collect()
}

/// The file to grade among all that a student has handed in.
pub fn main_file(entries: &[PathBuf]) -> Result<PathBuf, String> {
    let all: Vec<_> = entries.iter().flat_map(|entry| files(entry)).collect();
    if let [only] = all.as_slice() {
        return Ok(only.clone());
    }
    // Code goes before a link, which may stand in a report.
    let rank = |path: &PathBuf| {
        let given = path.to_string_lossy();
        let bytes = form::bytes(&given).ok()?;
        let kind = match form::of(&given, &bytes) {
            Form::Program | Form::Script | Form::Process(_) => 0,
            Form::SavedRun | Form::Scenario => 1,
            Form::Link if has_link(&netsplit_text::text(bytes)) => 1,
            Form::Link | Form::Lab | Form::Table | Form::Packed | Form::Other => return None,
        };
        Some((kind, MAIN.iter().position(|main| stem(path).rsplit('_').next() == Some(main)).unwrap_or(MAIN.len())))
    };
    let ranked: Vec<_> = all.iter().filter_map(|path| Some((rank(path)?, path))).collect();
    let best = ranked.iter().map(|(rank, _)| *rank).min();
    let mut found: Vec<_> = ranked.iter().filter(|(rank, _)| Some(*rank) == best).map(|(_, path)| *path).collect();
    let imported: BTreeSet<_> = found.iter().flat_map(|path| imported_words(path)).collect();
    if found.iter().any(|path| !imported.contains(&stem(path))) {
        found.retain(|path| !imported.contains(&stem(path)));
    }
    match found.as_slice() {
        [] => Err("no file with a script, a program or a link was handed in".to_owned()),
        [only] => Ok(only.to_path_buf()),
        several => {
            let names: Vec<_> = several.iter().map(|path| name(path)).collect();
            Err(format!("the solution may be any of {}: call one file main", listed(names.iter().map(String::as_str))))
        }
    }
}

/// The words in a file's lines that import others, without its own name.
fn imported_words(path: &Path) -> Vec<String> {
    let text = netsplit_text::text(form::bytes(&path.to_string_lossy()).unwrap_or_default()).to_lowercase();
    let imports = |line: &&str| {
        ["import ", "from ", "} from "].iter().any(|it| line.starts_with(it)) || line.contains("require(")
    };
    let words =
        text.lines().filter(imports).flat_map(|line| line.split(|c: char| !c.is_alphanumeric() && !"_-:".contains(c)));
    words.filter(|word| *word != stem(path)).map(str::to_owned).collect()
}

/// The only row that an entry belongs to. Canvas and Moodle name it `NAME_ID_…`, and people name it after themselves.
pub fn owner(entry: &Path, rows: &[Row]) -> Option<usize> {
    let only = |fits: &dyn Fn(&Row) -> bool| {
        let mut all = (0..rows.len()).filter(|row| fits(&rows[*row]));
        all.next().filter(|_| all.next().is_none())
    };
    let whole = if entry.is_dir() { name(entry) } else { stem(entry) };
    let parts: Vec<_> = whole.split('_').collect();
    let id = parts.iter().position(|part| part.parse::<u64>().is_ok());
    let names = [words(&whole), words(&parts[..id.unwrap_or(1)].join(" "))];
    let has_name = |row: &Row| !row.name.is_empty() && names.iter().any(|it| it.concat() == words(&row.name).concat());
    let has_words =
        |row: &Row| !row.name.is_empty() && names.iter().any(|it| sorted(it.clone()) == sorted(words(&row.name)));
    // Li Wei and Wei Li may be two students.
    let by_name = if rows.iter().any(has_name) { only(&has_name) } else { only(&has_words) };
    // The number in ada_2.mjs is no student's.
    let id = id.filter(|id| *id == 0 || id + 1 < parts.len() || parts[*id].len() > 3);
    let Some(id) = id else { return by_name };
    let is_exported = parts.get(id + 1).is_some_and(|next| AFTER_ID.contains(next) || next.parse::<u64>().is_ok());
    let is_namesake = |row: usize| {
        let own = number(&rows[row]);
        !own.is_empty() && own != parts[id] && (is_exported || own.len() == parts[id].len())
    };
    match (only(&|row| number(row) == parts[id]), by_name) {
        (Some(by_id), Some(by_name)) if by_id != by_name => None,
        (None, Some(by_name)) if is_namesake(by_name) => None,
        (by_id, by_name) => by_id.or(by_name),
    }
}

/// Moodle writes "Participant 17".
fn number(row: &Row) -> &str {
    row.id.trim_start_matches(|c: char| !c.is_ascii_digit())
}

/// The words of a name, in small letters. In the names of files, macOS separates accents from their letters.
fn words(name: &str) -> Vec<String> {
    let name: String = name.to_lowercase().nfc().collect();
    name.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_owned).collect()
}

fn sorted(mut words: Vec<String>) -> Vec<String> {
    words.sort();
    words
}
