//! The scenario file format: TOML for people to read and write (`docs/scenarios.md`). Every error has a position.

mod alter;
pub mod document;
pub(crate) mod misread;
mod new_lesson;
mod pasted;
mod print;
mod read;
pub(crate) mod reading;
mod size;
mod strings;
mod value;

pub use super::config::set_config;
pub use alter::{Unsettable, alter};
pub use new_lesson::new_lesson;
pub use print::{print, quoted};
pub use reading::parse_reading;

use crate::catalogue::SCRIPT;
use crate::check::{LARGEST_SETTING, Step, Unplayable};
use crate::course::Course;
use crate::lab::LabFile;
use crate::lesson::{Lesson, Show, Written};
use crate::model::Scenario;
use crate::notes::Notes;
use crate::session::Session;
use crate::start::open as start;
use misread::Misread;
use netsplit_conditions::Mistake;
use netsplit_protocols::picture::PictureKind;
use netsplit_sim::{Bilingual, Localise, Time, told};
use pasted::mended;
use read::Doubt;
use std::ops::Range;
use toml::Spanned;
use toml::de::{DeTable, DeValue};
use value::{Bad, Fields};

/// The longest file that is read, in bytes. It has room for the longest timeline, as [`print()`] writes it.
pub const LONGEST_FILE: usize = 8 << 20;
/// Finding the line of a warning reads the file up to there.
const MOST_DOUBTS: usize = 100;

/// What is wrong with a scenario file: where, what was given, and what would be accepted.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{}", self.localise().en)]
pub struct FileError {
    /// The line, from 1.
    pub line: u32,
    /// The character in the line, from 1.
    pub column: u32,
    /// What is wrong...
    pub misread: Box<Misread>,
    /// ...in English.
    pub message: String,
}

impl Localise for FileError {
    fn localise(&self) -> Bilingual {
        let what = Bilingual { en: self.message.clone(), zh: self.misread.localise().zh };
        told!([what], "line {}, column {}: {what}", "第 {} 行第 {} 列：{what}", self.line, self.column)
    }
}

impl FileError {
    /// Whether it is in the script, and not in what the scenario says around it.
    pub fn is_in_script(&self) -> bool {
        self.misread.place_in_script().is_some()
    }
}

/// Reads a scenario file. What only the protocol can judge (its settings, the fields of its operations) is left to
/// [`open`].
pub fn parse(text: &str) -> Result<Scenario, FileError> {
    let text = &mended(text);
    read(text, Time::ZERO).map(|(_, reading)| reading.scenario)
}

/// Reads a scenario file and starts the run.
pub fn open(text: &str) -> Result<Box<dyn Session>, FileError> {
    open_until(text, Time::ZERO)
}

/// As [`open`], for a run that will be played until a time of its own, if the file's is earlier: what comes between the two is
/// not too late then.
pub fn open_until(text: &str, until: Time) -> Result<Box<dyn Session>, FileError> {
    let text = &mended(text);
    let (document, read::Reading { scenario, origins, .. }) = read(text, until)?;
    start(scenario).map_err(|error| misplaced(text, &document, &origins, error))
}

/// What in a scenario file can be played and is hardly meant, such as a fault that repeats beyond the end of the run.
pub fn doubts(text: &str) -> Vec<FileError> {
    let text = &mended(text);
    let odd = |doubt| match doubt {
        Doubt::Odd(bad) => Some(at(text, bad.span, *bad.misread)),
        Doubt::Late(..) => None,
    };
    let Ok((document, reading)) = read(text, Time::NEVER) else { return Vec::new() };
    let mut warnings = crate::script::warnings(&reading.scenario);
    warnings.extend(crate::drawing::warnings(&reading.scenario));
    let placed = warnings.into_iter().map(|warning| misplaced(text, &document, &reading.origins, warning));
    placed.chain(reading.doubts.into_iter().filter_map(odd)).take(MOST_DOUBTS).collect()
}

/// The number of lines that a scenario file has above the first line of its script. Nothing if the script's lines are not
/// lines of the file.
pub fn lines_above_script(text: &str) -> Option<u32> {
    let text = &mended(text);
    let document = document(text).ok()?;
    lines_above(text, document.get_ref().get("protocol")?.get_ref().get(SCRIPT)?.span())
}

/// The number of lines above the content of a text in triple quotes, which stands in the file as it is.
fn lines_above(text: &str, value: Range<usize>) -> Option<u32> {
    let above = text.get(..value.start)?.matches('\n').count() as u32;
    let content = ["'''", "\"\"\""].iter().find_map(|quotes| text.get(value.clone())?.strip_prefix(quotes))?;
    Some(above + u32::from(content.starts_with(['\n', '\r'])))
}

/// The error at the place in the file where what it speaks of is written.
fn misplaced(text: &str, document: &Spanned<DeTable<'_>>, origins: &[u32], error: Unplayable) -> FileError {
    at(text, find(document.get_ref(), &error.place, origins).unwrap_or(0..0), Misread::Problem(*error.problem))
}

/// Reads a lesson's file. Only a run can say whether its conditions make sense.
///
/// # Errors
/// What is wrong with it, and where.
pub fn lesson(text: &str) -> Result<Lesson<Written>, FileError> {
    let text = &mended(text);
    read::lesson(&document(text)?).map_err(|bad| in_file(Kind::Lesson, text, bad))
}

/// Reads a file of notes. A file that comes with its run has no `scenario`, and is `given` that. `opening` names the picture
/// that a scenario opens on. Only a run can say whether the conditions make sense.
///
/// # Errors
/// What is wrong with it, and where.
pub fn notes(
    text: &str,
    given: Option<&Scenario>,
    opening: &dyn Fn(&Scenario) -> PictureKind,
) -> Result<Notes<Written>, FileError> {
    let text = &mended(text);
    read::notes(text, &document(text)?, given, opening).map_err(|bad| in_file(Kind::Lesson, text, bad))
}

/// Whether a lesson's file has notes in place of steps.
pub fn has_notes(text: &str) -> bool {
    let text = &mended(text);
    has_table(text, &document(text), "note")
}

/// Reads the table `name` of a file as a lesson's `[show]` for a scenario.
///
/// # Errors
/// What is wrong with it, and where.
pub fn read_show(text: &str, name: &'static str, scenario: &Scenario) -> Result<Show, FileError> {
    let text = &mended(text);
    read::show_of(&document(text)?, name, scenario).map_err(|bad| at(text, bad.span, *bad.misread))
}

/// Reads a course file.
///
/// # Errors
/// What is wrong with it, and where.
pub fn course(text: &str) -> Result<Course, FileError> {
    let text = &mended(text);
    read::course(&document(text)?).map_err(|bad| in_file(Kind::Course, text, bad))
}

impl LabFile {
    /// Reads a lab's file. `address` says where the page finds it.
    ///
    /// # Errors
    /// What is wrong with it, and where.
    pub fn read(text: &str, address: Option<&str>) -> Result<LabFile, FileError> {
        let text = &mended(&text.replace("\r\n", "\n"));
        // A link must be able to hold it, and a line break.
        let most = LARGEST_SETTING - 2;
        if text.len() > most {
            return Err(at(text, 0..0, Misread::TooLong { bytes: text.len(), most }));
        }
        let lab = read::lab(text, &document(text)?).map_err(|bad| in_file(Kind::Lab, text, bad))?;
        Ok(LabFile { address: address.map(str::to_owned), ..lab })
    }
}

/// What a file is meant to be.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// A scenario, which may be an exercise.
    Scenario,
    /// A lesson: it has steps, notes, or a puzzle.
    Lesson,
    /// A course: it has sections.
    Course,
    /// A lab: it has levels.
    Lab,
}

/// What a file is meant to be, whether it has mistakes or not.
pub fn kind(text: &str) -> Kind {
    let text = &mended(text);
    let document = document(text);
    let has = |key: &str| has_table(text, &document, key);
    match () {
        () if has("step") || has("puzzle") || has("note") => Kind::Lesson,
        () if has("section") => Kind::Course,
        () if has("level") || has("first-version") => Kind::Lab,
        () => Kind::Scenario,
    }
}

/// In a file that is no TOML, a line that begins the table counts.
fn has_table(text: &str, document: &Result<Spanned<DeTable<'_>>, FileError>, key: &str) -> bool {
    match document {
        Ok(document) => document.get_ref().get(key).is_some(),
        Err(_) => {
            let mut names = text.lines().filter_map(|line| line.trim_start().strip_prefix('[')?.split_once(']'));
            names.any(|(name, _)| name.trim_matches(['[', ' ', '\t']) == key)
        }
    }
}

/// The script in a scenario file, or the name of its file ([`script_file`]). All else in the file may be wrong, as long as
/// it is TOML.
pub fn script_text(text: &str) -> Option<String> {
    let text = &mended(text);
    let document = document(text).ok()?;
    let within = |table| document.get_ref().get(table)?.get_ref().get(SCRIPT)?.get_ref().as_str();
    within("protocol").or_else(|| within("config")).map(str::to_owned)
}

/// All texts that are values in a file of any kind, without its comments. None if it is no TOML.
pub fn strings(text: &str) -> Vec<String> {
    let text = &mended(text);
    let Ok(document) = document(text) else { return Vec::new() };
    let mut found = Vec::new();
    let mut values: Vec<_> = document.get_ref().values().collect();
    while let Some(value) = values.pop() {
        match value.get_ref() {
            DeValue::String(text) => found.push(text.to_string()),
            DeValue::Array(items) => values.extend(items.iter()),
            DeValue::Table(table) => values.extend(table.values()),
            _ => {}
        }
    }
    found
}

/// Says what is wrong with a condition where it stands in a lesson's file.
pub fn misread_condition(text: &str, written: Written, mistake: Mistake) -> FileError {
    let text = &mended(text);
    at(text, written.span, Misread::Condition(mistake, written.text))
}

/// Where a scenario names the file that its script is in, and the name. A script has braces, and a name has none.
pub fn script_file(text: &str) -> Option<(Range<usize>, String)> {
    let text = &mended(text);
    let document = document(text).ok()?;
    let DeValue::Table(protocol) = document.get_ref().get("protocol")?.get_ref() else { return None };
    let script = protocol.get(SCRIPT)?;
    let DeValue::String(name) = script.get_ref() else { return None };
    let is_name = !name.trim().is_empty() && !name.contains(['{', '=', '\n']);
    is_name.then(|| (script.span(), name.to_string()))
}

/// What is planned for after the end, the file's own or this one, is refused.
fn read(text: &str, until: Time) -> Result<(Spanned<DeTable<'_>>, read::Reading), FileError> {
    let document = document(text)?;
    let reading = read::playable(Fields::document(&document), until);
    let reading = reading.map_err(|bad| at(text, bad.span, *bad.misread))?;
    Ok((document, reading))
}

/// Parses a [`mended`] text.
fn document(text: &str) -> Result<Spanned<DeTable<'_>>, FileError> {
    if let Some((start, misread)) = size::excess(text) {
        return Err(at(text, start..start, misread));
    }
    DeTable::parse(text).map_err(|error| {
        if let Some((start, misread)) = pasted::cause(text, &error) {
            return at(text, start..start, misread);
        }
        let message = error.message().lines().collect::<Vec<_>>().join("; ");
        at(text, error.span().unwrap_or(0..0), Misread::NotToml(message))
    })
}

fn in_file(kind: Kind, text: &str, bad: Bad) -> FileError {
    FileError { message: bad.misread.in_file(kind).en, ..at(text, bad.span, *bad.misread) }
}

fn at(text: &str, span: Range<usize>, misread: Misread) -> FileError {
    let before = text.get(..span.start).unwrap_or(text);
    let line = before.matches('\n').count() as u32 + 1;
    let column = before.rsplit('\n').next().unwrap_or("").chars().count() as u32 + 1;
    // A script from a file of its own is not in triple quotes, and keeps its own lines.
    let (line, column) = match misread.place_in_script() {
        Some((inner, column)) => (lines_above(text, span).unwrap_or(0) + inner, column),
        None => (line, column),
    };
    FileError { line, column, message: misread.to_string(), misread: Box::new(misread) }
}

/// Where in the document a place of the scenario is, or the innermost part of it that is written down.
/// `origins` says which `[[timeline]]` entry each entry of the scenario's timeline came from.
fn find(document: &DeTable<'_>, place: &[Step], origins: &[u32]) -> Option<Range<usize>> {
    let mut place = place.to_vec();
    if let [Step::Key(key), Step::Index(index), ..] = place.as_mut_slice()
        && key == "timeline"
    {
        *index = origins.get(*index).map_or(0, |origin| *origin as usize);
    }
    let (Step::Key(first), rest) = place.split_first()? else { return None };
    // A script stands where other files name the protocol.
    let mut value = document.get(first.as_str()).or_else(|| document.get("protocol"))?;
    for step in rest {
        let inner = match (step, value.get_ref()) {
            (Step::Key(key), DeValue::Table(fields)) => fields.get(key.as_str()),
            (Step::Index(index), DeValue::Array(items)) => items.get(*index),
            _ => None,
        };
        // What a value is about may be written under another name, or not at all: then the whole stands for it.
        value = inner.unwrap_or(value);
    }
    Some(value.span())
}
