//! The lists that an address can name, as `#labs` does.

use super::Address;
use crate::course;
use netsplit_run::course::Course;
use netsplit_text::{Bilingual, Localise, Words, words};

/// All things of one kind.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs)] // The names say it.
pub enum List {
    Protocols,
    Labs,
    Chapters,
    Lessons,
    Puzzles,
    Practice,
    Theory,
}

impl List {
    /// The list that somebody means by a word. The singular is what is left of an item's address without its name.
    pub(super) fn named(word: &str) -> Option<List> {
        Some(match word {
            "protocols" | "protocol" | "scenarios" | "exercises" | "gallery" => List::Protocols,
            "labs" | "lab" => List::Labs,
            "chapters" | "chapter" => List::Chapters,
            "lessons" | "lesson" => List::Lessons,
            "puzzles" | "puzzle" => List::Puzzles,
            "practice" | "problems" => List::Practice,
            "theory" => List::Theory,
            _ => return None,
        })
    }

    /// Its fragment.
    pub(super) fn name(self) -> &'static str {
        match self {
            List::Protocols => "protocols",
            List::Labs => "labs",
            List::Chapters => "chapters",
            List::Lessons => "lessons",
            List::Puzzles => "puzzles",
            List::Practice => "practice",
            List::Theory => "theory",
        }
    }

    /// What people call it.
    pub(crate) fn title(self) -> Words {
        match self {
            List::Protocols => words("Protocols", "协议"),
            List::Labs => words("Labs", "实验"),
            List::Chapters => words("Readings", "阅读"),
            List::Lessons => words("Lessons", "互动课"),
            List::Puzzles => words("Puzzles", "谜题"),
            List::Practice => words("Practice", "做题"),
            List::Theory => words("Theory", "理论"),
        }
    }

    /// Netsplit's course with only the items of this kind, in one section.
    pub fn in_course(self) -> Course {
        let mut course = course::built_in();
        let items = course.sections.iter().flat_map(|section| &section.items);
        let is_listed = |item: &&String| Address::parse(item).is_ok_and(|(address, _)| self.holds(&address));
        let items = Vec::from_iter(items.filter(is_listed).cloned());
        course.about = Bilingual::default();
        course.sections.truncate(1);
        if let Some(section) = course.sections.first_mut() {
            (section.title, section.about, section.items) = (self.title().localise(), Bilingual::default(), items);
        }
        course
    }

    fn holds(self, address: &Address) -> bool {
        match self {
            List::Protocols => matches!(address, Address::Scenario(_)),
            List::Labs => matches!(address, Address::Lab(_)),
            List::Chapters => matches!(address, Address::Chapter(_)),
            List::Lessons => matches!(address, Address::Lesson(_)),
            List::Puzzles => matches!(address, Address::Puzzle(_)),
            List::Practice => matches!(address, Address::Practice(_) | Address::Mixed(_)),
            List::Theory => matches!(address, Address::Theory(_)),
        }
    }
}
