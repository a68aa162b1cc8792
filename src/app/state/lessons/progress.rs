//! What the browser remembers of somebody's way through lessons and a course. `labs/exam.rs` has the passed levels.

use super::progress_keys::{COURSE, ENTERED, HAS_LEFT, OPENED, PLACE, SHOWN, TAKEN, entry, is_built_in};
use crate::app::browser;
use crate::app::state::labs::sites;
use netsplit_teaching::address::{Address, SitePath};

fn lists(words: Option<String>, word: &str) -> bool {
    words.is_some_and(|words| words.split(' ').any(|known| known == word))
}

fn has(list: &str, address: &str) -> bool {
    // Only a file's address means something else on another site.
    let is_shared = !SitePath::is_in_name(address) && lists(browser::recall(list), &entry(address));
    is_shared || has_word(list, &entry(address))
}

fn add(list: &str, address: &str) {
    sites::add(list, &entry(address));
}

/// Whether a stored list has a word.
pub(super) fn has_word(list: &str, word: &str) -> bool {
    lists(sites::recall(list), word)
}

/// The key of something that is stored for each lesson or puzzle.
pub(super) fn of_lesson(key: &str, address: &Address) -> String {
    format!("{key}.{}", entry(&address.to_string()))
}

/// Whether the lesson at an address was taken to its end.
pub(crate) fn is_taken(address: &Address) -> bool {
    has(TAKEN, &address.to_string())
}
/// Notes that it was.
pub(crate) fn take(address: &Address) {
    add(TAKEN, &address.to_string());
}

/// Whether hints have shown the solution of a puzzle that the reader has never solved.
pub(crate) fn is_only_shown(address: &Address) -> bool {
    has(SHOWN, &address.to_string()) && !is_taken(address)
}
/// Notes that hints have shown it.
pub(crate) fn show(address: &Address) {
    add(SHOWN, &address.to_string());
}

/// Whether an item of a course was opened. The course lists it as `fragment`.
pub(crate) fn is_opened(address: &Address, fragment: &str) -> bool {
    has(OPENED, &opened_as(address, fragment))
}
/// Notes that it was.
pub(crate) fn open(address: &Address, fragment: &str) {
    add(OPENED, &opened_as(address, fragment));
}
/// A file has one entry, however a course spells it.
fn opened_as(address: &Address, fragment: &str) -> String {
    if matches!(address, Address::File(_)) { address.to_string() } else { fragment.to_owned() }
}

fn place_key(course: Option<&SitePath>) -> String {
    course.map_or_else(|| PLACE.to_owned(), |path| format!("{PLACE}.{}", path.as_str()))
}
/// Notes which item of a teacher's course, or else of Netsplit's, was opened last.
pub(crate) fn enter(course: Option<&SitePath>, index: usize, address: &str) {
    sites::store(&place_key(course), &format!("{index} {}", entry(address)));
}
/// The index among a course's `fragments` of the item that was opened last. The course may have gained or lost items since.
pub(crate) fn entered(course: Option<&SitePath>, fragments: &[&str]) -> Option<usize> {
    let stored = sites::recall(&place_key(course)).or_else(|| sites::recall(ENTERED))?;
    let (index, known) = stored.split_once(' ')?;
    let was: usize = index.parse().ok()?;
    (0..fragments.len()).filter(|index| entry(fragments[*index]) == known).min_by_key(|index| index.abs_diff(was))
}

/// Whether any lesson was taken, or any item opened.
pub(crate) fn has_begun() -> bool {
    let has_shared = |list| browser::recall(list).is_some_and(|words| words.split(' ').any(is_built_in));
    [TAKEN, OPENED, SHOWN].into_iter().any(|list| has_shared(list) || sites::recall(list).is_some())
}

/// The teacher's course that was opened last on this site.
pub(crate) fn course() -> Option<SitePath> {
    SitePath::new(&sites::recall(COURSE)?).ok()
}
/// False if the reader has left it for Netsplit's own.
pub(crate) fn follows_teachers_course() -> bool {
    sites::recall(HAS_LEFT).is_none_or(|it| it.is_empty())
}
/// Follows a teacher's course, or else Netsplit's own.
pub(crate) fn choose_course(path: Option<&SitePath>) {
    if let Some(path) = path {
        sites::store(COURSE, path.as_str());
    }
    sites::store(HAS_LEFT, if path.is_none() { "yes" } else { "" });
}
