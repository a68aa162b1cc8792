//! Reads what one student has handed in. Only the script or the program is taken from it.

use super::form::{self, Form};
use super::processes::Process;
use super::{folder, links};
use crate::programs::{self, ProgramError};
use crate::remark;
use netsplit_explore::internal::{Answer, Assignment};
use netsplit_scenario::internal::held;
use netsplit_scenario::internal::lab::{LabFile, MAIN};
use netsplit_scenario::program::internal::javascript::{LIBRARY, files};
use netsplit_scenario::{Scenario, file, link, program};
use netsplit_text::words::quoted;
use std::path::{Component, Path, PathBuf};

/// Why a workbook, a document or an archive is not read.
pub const PACKED: &str = "this is a workbook, a document or an archive: save it as CSV or text, or unpack it";
const NOT_SIMULATED: &str = "this program cannot be simulated. `netsplit grade --processes` runs it on this machine";
/// What a program's file is told, without being loaded.
const NO_SCRIPT: &str = "this is a program, and an exercise takes a script. Labs take programs";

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
}

impl Submission {
    /// One that is named after its source.
    pub fn new(source: &str, content: Content) -> Submission {
        Submission { name: source.to_owned(), source: source.to_owned(), content, same_as: None }
    }
}

/// The answer in a submission, or why there is none.
pub enum Content {
    /// A script, or a program that is loaded.
    Answer(Answer),
    /// A program that runs as real processes.
    Process(Process),
    /// The student has handed in something else.
    Missing(String),
    /// It may be a solution, but the teacher has to choose a file, unpack it, or give an option.
    Ungraded(String),
    /// The command's argument cannot be read.
    WrongInput(String),
}

impl From<Result<Answer, String>> for Content {
    fn from(read: Result<Answer, String>) -> Content {
        read.map_or_else(Content::Missing, Content::Answer)
    }
}

fn script(text: &str) -> Answer {
    Answer::Script(text.replace("\r\n", "\n"))
}

/// The reason without the file's name, which its row has already.
fn refusal(error: ProgramError) -> String {
    if let ProgramError::Refused(_, why) = error { why } else { error.to_string() }
}

fn program_in_file(path: &str) -> Result<Answer, String> {
    let name = Path::new(path).file_name().unwrap_or_default().to_string_lossy().into_owned();
    let digest = programs::load(Path::new(path)).map_err(refusal)?;
    let (_, imports) = program::program_bytes(digest).and_then(|bytes| files(&bytes)).unwrap_or_default();
    // In a folder with a whole class's files, one may be another student's, or the teacher's.
    for other in imports.keys().filter(|other| *other != LIBRARY.0) {
        remark(&format!("warning: {path} loads {}. Check whose that is", quoted(other)));
    }
    Ok(Answer::Program { name, digest })
}

fn program_in_saved_run(bytes: &[u8]) -> Result<Answer, String> {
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

/// Reads the files that are handed in for an assignment.
pub struct Reader<'a> {
    pub assignment: &'a Assignment,
    /// Whether the teacher allows real processes.
    pub processes: bool,
    /// The teacher's command that starts them.
    pub command: Option<&'a str>,
}

impl Reader<'_> {
    /// The solution among a student's files and folders, of which there is at least one.
    pub fn entries(&self, entries: &[PathBuf]) -> Submission {
        let first = &entries[0];
        let whole = |content| Submission::new(&first.to_string_lossy(), content);
        let own_folder = entries.iter().find(|entry| entry.is_dir() && !entry.is_symlink());
        let mut submission = match self.command.zip(own_folder) {
            Some((command, folder)) => whole(Content::Process(Process::with_command(folder, command))),
            None => {
                let main = folder::main_file(entries).map(|path| path.to_string_lossy().into_owned());
                let read = main.and_then(|path| Ok(self.file(&path, form::bytes(&path)?)));
                read.unwrap_or_else(|reason| whole(Content::Ungraded(reason)))
            }
        };
        // Students may share a main file, and differ in what it imports.
        if let (Content::Process(process), Some(folder)) = (&mut submission.content, own_folder) {
            process.path.clone_from(folder);
        }
        Submission { name: folder::name(first), ..submission }
    }

    /// The solution in a file.
    pub fn file(&self, path: &str, bytes: Vec<u8>) -> Submission {
        let source = source_of(path);
        let ungraded = |reason: &str| Content::Ungraded(reason.to_owned());
        let takes_scripts = matches!(self.assignment, Assignment::Exercise(_));
        let content = match (form::of(path, &bytes), self.command) {
            (Form::Program | Form::SavedRun | Form::Process(_) | Form::Lab, _) if takes_scripts => {
                Content::Missing(NO_SCRIPT.to_owned())
            }
            (Form::Process(_), _) if !self.processes => ungraded(NOT_SIMULATED),
            (Form::Process(_) | Form::Program | Form::Packed | Form::Other, Some(command))
            | (Form::Process(Some(command)), None) => Content::Process(Process::with_command(Path::new(path), command)),
            (Form::Process(None), None) => Content::Process(Process::of_executable(Path::new(path), &bytes)),
            (Form::Other, None) if self.processes => ungraded("it is not known how to start this file: give --command"),
            (Form::Packed, None) => ungraded(PACKED),
            (Form::Program, None) => program_in_file(path).into(),
            (Form::SavedRun, _) => program_in_saved_run(&bytes).into(),
            // One student's file adds no rows to the class.
            (Form::Link | Form::Table, _) => answer_in_link(source, &netsplit_text::text(bytes)).into(),
            (Form::Lab, _) => {
                let lab = LabFile::read(&text(path, bytes), None).map_err(|error| error.to_string());
                lab.and_then(|lab| first_version(&lab)).into()
            }
            (Form::Scenario, _) => return of_scenario(path, source, &text(path, bytes)),
            // It may be a program in a language that needs --command.
            (Form::Other, None) if !takes_scripts => {
                Content::Ungraded(self.assignment.candidate(&script("")).expect_err("a lab takes no script").reason)
            }
            (Form::Script | Form::Other, _) => Content::Answer(script(&text(path, bytes))),
        };
        Submission::new(source, content)
    }
}

fn text(path: &str, bytes: Vec<u8>) -> String {
    String::from_utf8(netsplit_text::decode(bytes)).unwrap_or_else(|error| {
        remark(&format!("warning: {path} is not UTF-8, so some letters are printed as \u{fffd}. Save it as UTF-8"));
        String::from_utf8_lossy(error.as_bytes()).into_owned()
    })
}

/// The solution in the first link of a text that opens.
pub fn answer_in_link(source: &str, text: &str) -> Result<Answer, String> {
    let scenarios = links::scenarios(text)?;
    if let count @ 2.. = scenarios.len() {
        remark(&format!("warning: {source}: there are {count} links, and the first one that opens is graded"));
    }
    scenarios.first().and_then(held_in).unwrap_or(Err("the link holds no script".to_owned()))
}

fn of_scenario(path: &str, source: &str, scenario: &str) -> Submission {
    let Some((_, other)) = file::script_file(scenario) else {
        let held = || held_in(&file::parse(scenario).map_err(|error| error.to_string())?).ok_or("it has no script")?;
        let answer = file::script_text(scenario).map_or_else(held, |text| Ok(script(&text)));
        return Submission::new(source, answer.into());
    };
    // In a folder with a whole class's files, this may be another student's.
    remark(&format!("warning: {source} takes its script from {}. Check whose that is", quoted(&other)));
    let content = script_beside(path, &other).map(|text| script(&text)).into();
    Submission { source: format!("{source} (script {other})"), ..Submission::new(source, content) }
}

fn script_beside(path: &str, name: &str) -> Result<String, String> {
    // Somebody else wrote this name, and the teacher's own solution may lie in the folder above.
    if !Path::new(name).components().all(|part| matches!(part, Component::Normal(_) | Component::CurDir)) {
        return Err(format!("its script {} must lie in its own folder", quoted(name)));
    }
    let beside = Path::new(path).with_file_name(name);
    // With a folder before it, "-" is a file and not standard input.
    let path = Path::new(".").join(&beside).to_string_lossy().into_owned();
    form::bytes(&path).map(|bytes| text(&path, bytes)).map_err(|reason| format!("{}: {reason}", beside.display()))
}
