//! Finds the built-in lessons and puzzles.

pub use crate::contents::{NAMES, PUZZLES};
use crate::contents::{SUBJECTS, TEXTS};
use netsplit_text::words;

/// The name that was probably meant by one that there is not.
pub fn nearest(given: &str) -> Option<&'static str> {
    words::nearest(given, &[NAMES, PUZZLES].concat())
}

/// The name of the puzzle about a bug.
pub fn puzzle_of_bug(protocol: &str, bug: &str) -> Option<&'static str> {
    SUBJECTS.iter().find(|it| it.1 == protocol && it.2 == Some(bug)).map(|(name, ..)| *name)
}

/// The names of the lessons and puzzles that run a protocol.
pub fn of_protocol(protocol: &str) -> impl Iterator<Item = &'static str> {
    SUBJECTS.iter().filter(move |(_, own, _)| *own == protocol).map(|(name, ..)| *name)
}

/// The file of a lesson or puzzle.
pub fn text(name: &str) -> Option<&'static str> {
    TEXTS.iter().find(|(known, _)| *known == name).map(|(_, text)| *text)
}
