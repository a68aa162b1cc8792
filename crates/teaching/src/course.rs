//! Netsplit's own course: a course file like any teacher's, and the readings of its chapters.

pub use crate::contents::{CHAPTERS, Chapter};
use netsplit_run::course::Course;
use netsplit_run::file;

/// The course's file.
pub const FILE: &str = include_str!("../course/course.toml");

/// The course.
pub fn built_in() -> Course {
    file::course(FILE).expect("a test reads the course")
}

impl Chapter {
    /// The chapter that a protocol belongs to.
    pub fn of_protocol(protocol: &str) -> Option<&'static Chapter> {
        CHAPTERS.iter().find(|chapter| chapter.protocols.contains(&protocol))
    }
}
