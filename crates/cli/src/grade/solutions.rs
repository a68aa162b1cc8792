//! What one student has handed in. Only the script or the program is taken from it.

use super::links;
use super::processes::Process;
use super::schedule::Doubt;
use crate::programs::{self, ProgramError};
use crate::remark;
use netsplit_run::lab::{LabFile, MAIN};
use netsplit_run::program::{self, held};
use netsplit_run::{Scenario, link};
use netsplit_search::grade::Answer;

/// Why a workbook, a document or an archive is not read.
pub const PACKED: &str = "this is a workbook, a document or an archive: save it as CSV or text, or unpack it";

/// What somebody has handed in.
pub struct Submission {
    /// Whose it is: the name in its row, or else its source.
    pub name: String,
    /// Where it stands: a file, with the line if that is a table, or with the file that it takes its script from.
    pub source: String,
    /// What there is to grade.
    pub content: Content,
    /// The first other name with the same solution.
    pub same_as: Option<String>,
    pub doubts: Vec<Doubt>,
}

impl Submission {
    /// One that is named after its source.
    pub fn new(source: &str, content: Content) -> Submission {
        Submission { name: source.to_owned(), source: source.to_owned(), content, same_as: None, doubts: Vec::new() }
    }
}

/// The answer in a submission, or why there is none.
pub enum Content {
    /// A script, or a program that is loaded.
    Answer(Answer),
    /// A program that runs as real processes.
    Process(Process),
    /// The student has handed in nothing.
    Missing(String),
    /// It may be a solution, but the teacher has to choose a file, unpack it, or give an option.
    Ungraded(String),
    /// The command's argument cannot be read.
    WrongInput(String),
}

impl From<Result<Answer, String>> for Content {
    fn from(read: Result<Answer, String>) -> Content {
        read.map_or_else(Content::Ungraded, Content::Answer)
    }
}

pub fn script(text: &str) -> Answer {
    Answer::Script(text.replace("\r\n", "\n"))
}

/// The reason without the file's name, which its row has already.
pub fn refusal(error: ProgramError) -> String {
    if let ProgramError::Refused(_, why) = error { why } else { error.to_string() }
}

pub fn program_in_saved_run(bytes: &[u8]) -> Result<Answer, String> {
    let saved = program::unpack(bytes).map_err(|why| why.en)?;
    let named = link::decode(&saved.link).ok().and_then(|link| program::named(&link.scenario));
    let name = named.map(|named| named.name).unwrap_or_default();
    Ok(Answer::Program { digest: programs::add(&name, saved.program).map_err(refusal)?, name })
}

/// The script or the JavaScript that a scenario holds.
pub fn held_in(scenario: &Scenario) -> Option<Result<Answer, String>> {
    let Some(named) = program::named(scenario) else { return scenario.script().map(script).map(Ok) };
    let lacking = "it names a program, and does not hold it. Hand in the program's file";
    let bundle = held::bundle_of(scenario).ok_or(lacking.to_owned());
    let digest = bundle.and_then(|bundle| programs::add(&named.name, bundle).map_err(refusal));
    Some(digest.map(|digest| Answer::Program { name: named.name, digest }))
}

/// The code that a lab's students begin with.
pub fn first_version(lab: &LabFile) -> Result<Answer, String> {
    programs::provide_runtime(MAIN).map_err(refusal)?;
    let test = lab.test_of_source(0, &lab.first_version).map_err(|why| why.en)?;
    held_in(&test).expect("the test of a source holds it")
}

/// What messages call a file.
pub fn source_of(path: &str) -> &str {
    if path == "-" { "standard input" } else { path }
}

/// The solution in the first link of a text that opens.
pub fn answer_in_link(source: &str, text: &str, doubts: &mut Vec<Doubt>) -> Result<Answer, String> {
    let scenarios = links::scenarios(text)?;
    if let count @ 2.. = scenarios.len() {
        remark(&format!("warning: {source}: there are {count} links, and the first one that opens is graded"));
        doubts.push(Doubt::AnyLevel(format!("the solution may be another of the {count} links: remove all but one")));
    }
    scenarios.first().and_then(held_in).unwrap_or(Err("the link holds no script".to_owned()))
}
