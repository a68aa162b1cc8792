//! The address of anything that the page opens, or that a course lists: what follows the `#` of a link.
//!
//! The page, the command, the search and the site's generator all use this one parser. A further kind of item is one more
//! variant of [`Address`], so match on it without a wildcard wherever each kind needs its own handling.

mod error;
mod list;
mod site_path;
mod summary;

pub use error::AddressError;
pub use list::List;
pub use site_path::SitePath;
pub use summary::Summary;

use crate::contents::{CHAPTERS, Chapter, NAMES, PUZZLES, READINGS};
use crate::practice::{KINDS, Kind};
use crate::theory::{self, PAGES, Page};
use crate::{best_scenarios, lesson};
use netsplit_run::lab::SiteLab;
use netsplit_run::link::LinkError;
use netsplit_run::link::lesson::{self as lesson_link, PREFIX as LESSON};
use netsplit_run::notes::name_and_note;
use netsplit_run::program::PROGRAM;
use netsplit_run::sandbox::sandbox_name;
use netsplit_run::{Link, file, gallery, lab, link};
use netsplit_text::words;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;

const COURSE: &str = "course";
const CHAPTER: &str = "chapter/";
const THEORY: &str = "theory/";
const PRACTICE: &str = "practice/";
/// What may follow that in place of a kind's name.
const MIXED: &str = "mixed";
const REVIEW: &str = "review";
const WORKSHEET: &str = "worksheet";
const LOG: &str = "log";

/// What a fragment names. `Display` writes the fragment, without a step.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Address {
    /// The list of Netsplit's own course.
    Course,
    /// All things of one kind.
    List(List),
    /// The reading of one of its chapters.
    Chapter(&'static Chapter),
    /// A built-in lesson.
    Lesson(&'static str),
    /// A built-in puzzle.
    Puzzle(&'static str),
    /// A theory page.
    Theory(&'static Page),
    /// One of the site's labs.
    Lab(SiteLab),
    /// Problems of a kind, one after the other.
    Practice(&'static Kind),
    /// The problem of a kind and a seed.
    Problem(&'static Kind, u32),
    /// The mixed problems that end a chapter.
    Mixed(&'static Chapter),
    /// Problems of the kinds that the reader has missed, or has not seen for a while.
    Review,
    /// The page that prints problems and their key.
    Worksheet,
    /// A scenario of the gallery, by its full name, with its notes if it has any.
    Scenario(String),
    /// A file beside the page.
    File(SitePath),
    /// Somebody's own lesson or puzzle, with its whole file.
    OwnLesson(String),
    /// A whole file of notes, and their run unless the file names it.
    Notes(String, Option<Box<Link>>),
    /// A run that somebody has seen.
    Link(Box<Link>),
    /// The dialog that opens a program.
    Program,
    /// A log that was opened in the page. No address can bring it back.
    Log,
}

impl Address {
    /// The fragment of a run that is too large for a link. It opens nothing, and says why.
    pub const TOO_LARGE: &str = "too-large";

    /// Reads a fragment, and the step, note or part that it ends with, from 0. An empty one is the gallery's first scenario.
    /// Punctuation at its end does not count.
    ///
    /// # Errors
    /// It names nothing that there is, or holds a link that does not open.
    pub fn parse(fragment: &str) -> Result<(Address, usize), AddressError> {
        if let Some((text, step)) = lesson_link::decode(fragment).transpose()? {
            if file::has_notes(&text) {
                return Ok((Address::Notes(text, lesson_link::moves(fragment).transpose()?.map(Box::new)), step));
            }
            return Ok((Address::OwnLesson(text), step));
        }
        let fragment = lesson_link::without_moves(fragment);
        if let Some((path, step)) = SitePath::parse(fragment).transpose()? {
            return Ok((Address::File(path), step));
        }
        let fragment = link::without_punctuation(fragment);
        if let Some(list) = List::named(fragment) {
            return Ok((Address::List(list), 0));
        }
        if let Some((name, step)) = fragment.strip_prefix(LESSON).map(name_and_step) {
            let unknown = || AddressError::unknown(words("lesson", "课程"), name, &[NAMES, PUZZLES].concat());
            return Ok((Address::of_lesson(name).ok_or_else(unknown)?, step));
        }
        if let Some((name, part)) = fragment.strip_prefix(CHAPTER).map(name_and_step) {
            return Ok((Address::Chapter(chapter_named(name)?), part));
        }
        if let Some(path) = fragment.strip_prefix(PRACTICE) {
            return Ok((practice_at(path)?, 0));
        }
        if let Some(name) = fragment.strip_prefix(THEORY) {
            let names = Vec::from_iter(PAGES.iter().map(|page| page.name));
            let unknown = || AddressError::unknown(words("page of theory", "理论页面"), name, &names);
            return Ok((Address::Theory(theory::find(name).ok_or_else(unknown)?), 0));
        }
        if let Some(name) = fragment.strip_prefix(lab::PREFIX) {
            let unknown = || AddressError::unknown(words("lab", "实验"), name, &lab::NAMES);
            return Ok((Address::Lab(SiteLab::at(fragment).ok_or_else(unknown)?), 0));
        }
        match fragment {
            "" => Ok((Address::Scenario(gallery::first()), 0)),
            COURSE => Ok((Address::Course, 0)),
            PROGRAM => Ok((Address::Program, 0)),
            LOG => Ok((Address::Log, 0)),
            Address::TOO_LARGE => Err(AddressError::NoLink),
            _ => run_at(fragment),
        }
    }

    /// The built-in lesson or puzzle of this name.
    pub fn of_lesson(name: &str) -> Option<Address> {
        let among = |names: &[&'static str]| names.iter().copied().find(|known| *known == name);
        among(NAMES).map(Address::Lesson).or_else(|| among(PUZZLES).map(Address::Puzzle))
    }

    /// The fragment of a course's item. That is a whole link, what follows its `#`, or a file beside the `course`.
    ///
    /// # Errors
    /// It names a file that the page may not load.
    pub fn fragment_of_item(written: &str, course: Option<&SitePath>) -> Result<String, AddressError> {
        let fragment = written.rsplit_once('#').map_or(written, |(_, fragment)| fragment);
        match course {
            Some(course) if fragment.contains('.') && SitePath::parse(fragment).is_none() => {
                Ok(course.beside(fragment)?.fragment())
            }
            _ => Ok(fragment.to_owned()),
        }
    }

    /// The fragment that opens it at a step, counted from 0. People count from 1.
    pub fn at_step(&self, step: usize) -> String {
        format!("{self}/{}", step + 1)
    }

    /// The path in the site of the one file that holds it, if that comes with Netsplit. A scenario's file has its notes.
    pub fn built_in_file(&self) -> Option<String> {
        match self {
            // A teacher's files stand beside these folders, and may well be in one that is called `course`.
            Address::Chapter(chapter) => Some(format!("netsplit-course/{}.toml", chapter.name)),
            Address::Lesson(name) => Some(format!("lessons/{name}.toml")),
            Address::Puzzle(name) => Some(format!("puzzles/{name}.toml")),
            Address::Lab(lab) => lab.paths().into_iter().next(),
            Address::Scenario(name) => {
                let with_notes = best_scenarios::with_first(name.split('/').next()?)?;
                with_notes.contains(name).then(|| format!("notes/{name}.toml"))
            }
            Address::Course | Address::List(_) | Address::Theory(_) | Address::Program | Address::Log => None,
            Address::Practice(_) | Address::Problem(..) | Address::Mixed(_) | Address::Review | Address::Worksheet => {
                None
            }
            Address::File(_) | Address::OwnLesson(_) | Address::Notes(..) | Address::Link(_) => None,
        }
    }

    /// The text of that file, if it is a lesson, a puzzle or a reading. For the command only: it brings all these texts into
    /// a program.
    pub fn built_in_text(&self) -> Option<&'static str> {
        match self {
            Address::Lesson(name) | Address::Puzzle(name) => lesson::text(name),
            Address::Chapter(chapter) => READINGS.iter().find(|(name, _)| *name == chapter.name).map(|(_, text)| *text),
            _ => None,
        }
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Address::Course => f.write_str(COURSE),
            Address::List(list) => f.write_str(list.name()),
            Address::Chapter(chapter) => write!(f, "{CHAPTER}{}", chapter.name),
            Address::Lesson(name) | Address::Puzzle(name) => write!(f, "{LESSON}{name}"),
            Address::Theory(page) => write!(f, "{THEORY}{}", page.name),
            Address::Lab(lab) => f.write_str(&lab.shortest_address()),
            Address::Practice(kind) => write!(f, "{PRACTICE}{}", kind.name),
            Address::Problem(kind, seed) => write!(f, "{PRACTICE}{}/{seed}", kind.name),
            Address::Mixed(chapter) => write!(f, "{PRACTICE}{MIXED}/{}", chapter.name),
            Address::Review => write!(f, "{PRACTICE}{REVIEW}"),
            Address::Worksheet => write!(f, "{PRACTICE}{WORKSHEET}"),
            Address::Scenario(name) => f.write_str(name),
            Address::File(path) => f.write_str(&path.fragment()),
            Address::OwnLesson(text) | Address::Notes(text, None) => f.write_str(&lesson_link::encode(text)),
            Address::Notes(text, Some(run)) => {
                f.write_str(&lesson_link::with_moves(&lesson_link::encode(text), &link::encode_unchecked(run)))
            }
            Address::Link(run) => f.write_str(&link::encode_unchecked(run)),
            Address::Program => f.write_str(PROGRAM),
            Address::Log => f.write_str(LOG),
        }
    }
}

/// It is stored as its fragment.
impl Serialize for Address {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.to_string())
    }
}

impl<'de> Deserialize<'de> for Address {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Address, D::Error> {
        Ok(Address::parse(&String::deserialize(deserializer)?).map_err(serde::de::Error::custom)?.0)
    }
}

/// Splits `gossip/3` into a name and a step, from 0.
fn name_and_step(path: &str) -> (&str, usize) {
    let (name, step) = path.split_once('/').unwrap_or((path, "1"));
    (name, step.parse::<usize>().unwrap_or(1).saturating_sub(1))
}

fn chapter_named(name: &str) -> Result<&'static Chapter, AddressError> {
    let names = Vec::from_iter(CHAPTERS.iter().map(|chapter| chapter.name));
    CHAPTERS
        .iter()
        .find(|it| it.name == name)
        .ok_or_else(|| AddressError::unknown(words("chapter", "章节"), name, &names))
}

fn practice_at(path: &str) -> Result<Address, AddressError> {
    let (name, rest) = path.split_once('/').unwrap_or((path, ""));
    let names = Vec::from_iter(KINDS.iter().map(|kind| kind.name));
    let kind = Kind::named(name).ok_or_else(|| AddressError::unknown(words("kind of problem", "题型"), name, &names));
    Ok(match (name, rest) {
        (MIXED, chapter) => Address::Mixed(chapter_named(chapter)?),
        (REVIEW, "") => Address::Review,
        (WORKSHEET, "") => Address::Worksheet,
        (_, "") => Address::Practice(kind?),
        (_, seed) => Address::Problem(kind?, seed.parse().map_err(|_| AddressError::Seed(seed.to_owned()))?),
    })
}

/// A scenario of the gallery and its note, or a link. It reads no scenario's file, because a course lists many.
fn run_at(fragment: &str) -> Result<(Address, usize), AddressError> {
    let (name, note) = name_and_note(fragment);
    let protocol = name.split('/').next().unwrap_or(name);
    for entry in gallery::entries().filter(|entry| entry.about.name == protocol) {
        // A protocol's name stands for its first scenario.
        if name == protocol || name == entry.full_name() {
            return Ok((Address::Scenario(entry.full_name()), note));
        }
        if name == sandbox_name(protocol) {
            return Ok((Address::Scenario(name.to_owned()), note));
        }
    }
    // Links have no such sign.
    if fragment.contains('/') {
        return Err(AddressError::NoScenario(fragment.to_owned()));
    }
    match link::decode(fragment) {
        Err(LinkError::Foreign(_)) => Err(AddressError::NoScenario(fragment.to_owned())),
        read => Ok((Address::Link(Box::new(read?)), 0)),
    }
}
