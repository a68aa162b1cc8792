//! Finds the row of the student who has handed in a file or a folder.

use super::folder::Entry;
use super::names::{self, is_number};
use super::project::Project;
use super::roster::Row;
use unicode_normalization::UnicodeNormalization;

/// A shorter number in a name that a student chose is rather that of the lab.
const SHORTEST_ID: usize = 4;
/// Authors name themselves within so many characters of a file.
const CREDITS_WITHIN: usize = 500;

/// The only row that an entry belongs to. Nothing if its name and its number disagree. `siblings` lie in its folder.
pub fn of(entry: &Entry, siblings: &[Entry], rows: &[Row]) -> Option<usize> {
    if let Some(attempt) = names::attempt(&entry.name) {
        return of_attempt(attempt.title, siblings, rows);
    }
    let exported = names::exported(&entry.name);
    let (by_name, id, is_sure_id) = if let Some(exported) = &exported {
        (named(exported.student, rows), exported.id, true)
    } else {
        let whole = if entry.is_folder { &entry.name } else { names::stem(names::without_added_ending(&entry.name)) };
        let bare = names::without_copy_mark(whole).unwrap_or(whole);
        let parts: Vec<_> = bare.split('_').flat_map(|part| part.split(" - ")).collect();
        // Words such as "lab2" may follow the name or stand before it.
        let mut readings = vec![whole.to_owned()];
        readings.extend((1..=parts.len()).rev().map(|end| parts[..end].join(" ")));
        readings.extend((1..parts.len()).map(|start| parts[start..].join(" ")));
        let by_name = readings.iter().map(|it| named(it, rows)).find(|rows| !rows.is_empty()).unwrap_or_default();
        let long = parts.iter().find(|part| is_number(part) && part.len() >= SHORTEST_ID);
        let id = long.or(parts.first().filter(|part| is_number(part)));
        (by_name, id.copied().unwrap_or_default(), false)
    };
    let by_id = matching(rows, |row| !id.is_empty() && number(row) == id.trim_start_matches('0'));
    match (&by_id[..], &by_name[..]) {
        // Moodle names a group's folder with the group's number, which may also be a student's.
        ([row], []) if names::moodle(&entry.name).is_some_and(|it| is_other_name(it.student, &rows[*row])) => None,
        ([row], _) if by_name.is_empty() || by_name.contains(row) => Some(*row),
        ([], [row]) => {
            let own = number(&rows[*row]);
            // Moodle's folders have the number of a participant. Its gradebook has an "ID number", which is another.
            let is_other_kind = names::moodle(&entry.name).is_some()
                && rows.iter().all(|row| !row.id.contains(char::is_alphabetic) && !is_in_a_name(row, siblings));
            let is_namesake =
                !is_other_kind && !own.is_empty() && !id.is_empty() && (is_sure_id || own.len() == id.len());
            (!is_namesake).then_some(*row)
        }
        _ => None,
    }
}

fn is_in_a_name(row: &Row, entries: &[Entry]) -> bool {
    entries
        .iter()
        .filter_map(|entry| names::exported(&entry.name))
        .any(|it| it.id.trim_start_matches('0') == number(row))
}

/// The row with the longest login that ends the title. What comes before it is the assignment, which all attempts share.
fn of_attempt(title: &str, siblings: &[Entry], rows: &[Row]) -> Option<usize> {
    let attempts: Vec<_> = siblings.iter().filter_map(|entry| names::attempt(&entry.name)).collect();
    for (at, _) in title.match_indices('_') {
        let (assignment, login) = title.split_at(at + 1);
        if !attempts.iter().all(|attempt| attempt.title.starts_with(assignment)) {
            return None;
        }
        let has_login =
            |row: &Row| row.logins.iter().chain([&row.id, &row.name]).any(|it| it.eq_ignore_ascii_case(login));
        match matching(rows, has_login)[..] {
            [] => {}
            [row] => return Some(row),
            _ => return None,
        }
    }
    None
}

/// Whether others may share the work. Canvas names a group's files after the group, with the number of one member.
pub fn may_be_shared(entry: &Entry, row: usize, rows: &[Row]) -> bool {
    let Some(exported) = names::exported(&entry.name) else {
        let parts = names::stem(&entry.name).split('_');
        return parts.flat_map(|part| named(part, rows)).any(|other| other != row);
    };
    // Platforms drop or replace letters that are not ASCII.
    let is_comparable = !exported.id.is_empty() && !exported.student.is_empty() && rows[row].name.is_ascii();
    let student = words(exported.student).concat();
    let rest = words(&rows[row].name).iter().fold(student, |rest, word| rest.replacen(word, "", 1));
    is_comparable && !rest.is_empty() && !named(exported.student, rows).contains(&row)
}

fn is_other_name(name: &str, row: &Row) -> bool {
    let has_name = row.name.contains(char::is_alphabetic) && !row.name.contains('@');
    has_name && !words(&row.name).iter().any(|word| words(name).contains(word))
}

/// The words of a solution's file names and first lines, where partners write their names.
pub struct Credits {
    pub source: String,
    words: Vec<String>,
}

impl Credits {
    pub fn of(entry: &Entry) -> Credits {
        let mut all = words(names::exported(&entry.name).map_or(&entry.name, |it| it.own));
        for file in Project::of(entry).files {
            all.extend(words(&file.name));
            all.extend(words(&file.text().chars().take(CREDITS_WITHIN).collect::<String>()));
        }
        Credits { source: entry.source.clone(), words: all }
    }

    /// Whether they have a student's name or login.
    pub fn mention(&self, row: &Row) -> bool {
        let mut names = row.logins.iter().chain([&row.name]).map(|name| words(name));
        let is_there =
            |name: &[String]| self.words.windows(name.len()).any(|it| name.iter().all(|word| it.contains(word)));
        // Shorter ones are variables, too.
        names.any(|name| name.concat().len() > 2 && is_there(&name))
    }
}

/// The rows with this name or login. Li Wei and Wei Li may be two students, so the order of the words counts first.
fn named(name: &str, rows: &[Row]) -> Vec<usize> {
    let given = words(name);
    if given.is_empty() {
        return Vec::new();
    }
    let letters = given.concat();
    let exact = matching(rows, |row| row.logins.iter().chain([&row.name]).any(|it| words(it).concat() == letters));
    if !exact.is_empty() {
        return exact;
    }
    matching(rows, |row| {
        let own = words(&row.name);
        (1..own.len()).any(|first| own[first..].concat() + &own[..first].concat() == letters)
    })
}

fn matching(rows: &[Row], fits: impl Fn(&Row) -> bool) -> Vec<usize> {
    (0..rows.len()).filter(|row| fits(&rows[*row])).collect()
}

/// Moodle writes "Participant 17", and spreadsheets drop leading zeros or add ".0".
fn number(row: &Row) -> &str {
    row.id.trim_end_matches(".0").trim_start_matches(|c: char| !matches!(c, '1'..='9'))
}

/// The words of a name, in small letters. In the names of files, macOS separates accents from their letters.
fn words(name: &str) -> Vec<String> {
    let name: String = name.to_lowercase().nfkc().collect();
    name.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_owned).collect()
}
