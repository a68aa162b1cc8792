//! The lessons, puzzles and chapters of Netsplit's course, in its order. `build.rs` takes these tables from the course's file.
//!
//! The page uses only the names, and loads a file when somebody opens it. So the texts are no part of its program.

macro_rules! table {
    ($name:literal) => {
        include!(concat!(env!("OUT_DIR"), "/", $name, ".rs"))
    };
}

/// A chapter of the course.
#[derive(PartialEq, Eq, Debug)]
pub struct Chapter {
    /// Its name in addresses, and that of its reading's file.
    pub name: &'static str,
    /// The protocols whose articles belong to it.
    pub protocols: &'static [&'static str],
}

/// The chapters.
pub const CHAPTERS: &[Chapter] = table!("chapters");
/// The names of the lessons.
pub const NAMES: &[&str] = table!("lessons");
/// The names of the puzzles.
pub const PUZZLES: &[&str] = table!("puzzles");
/// Each lesson and puzzle with its protocol, and with the bug that a puzzle is about.
pub(crate) const SUBJECTS: &[(&str, &str, Option<&str>)] = table!("subjects");
/// Each lesson and puzzle with its file.
pub(crate) const TEXTS: &[(&str, &str)] = table!("texts");
/// Each chapter with the file of its reading.
pub(crate) const READINGS: &[(&str, &str)] = table!("readings");
