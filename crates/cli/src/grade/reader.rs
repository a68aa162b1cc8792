//! Reads the solution in a student's files, and notes why it may fail without the student's fault.
//!
//! It reads only the files of one [`Entry`]. Whatever lies beside them may be another student's solution or the teacher's, and
//! the link to a failing run holds all that was loaded.

use super::file::File;
use super::folder::Entry;
use super::form::{self, Form};
use super::processes::Process;
use super::project::Project;
use super::schedule::Doubt;
use super::solutions::{self, Content, PACKED, Submission, refusal, script};
use super::{archive, main_file, names};
use crate::input_files;
use crate::programs;
use netsplit_program::javascript::{LIBRARY, bundle, is_javascript, typescript_advice};
use netsplit_run::file;
use netsplit_run::lab::LabFile;
use netsplit_search::grade::{Answer, Assignment};
use netsplit_text::words::quoted;

const NOT_SIMULATED: &str = "this program cannot be simulated. `netsplit grade --processes` runs it on this machine";
/// What a program's file is told, without being loaded.
const NO_SCRIPT: &str = "this is a program, and an exercise takes a script. Labs take programs";

/// Reads the files that are handed in for an assignment.
pub struct Reader<'a> {
    pub assignment: &'a Assignment,
    /// Whether the teacher allows real processes.
    pub processes: bool,
    /// The teacher's command that starts them.
    pub command: Option<&'a str>,
}

impl Reader<'_> {
    pub fn takes_scripts(&self) -> bool {
        matches!(self.assignment, Assignment::Exercise(_))
    }

    /// The solution among a student's files.
    pub fn read(&self, entry: &Entry) -> Submission {
        let project = Project::of(entry);
        let mut submission = Submission::new(&entry.source, Content::Missing(String::new()));
        submission.name.clone_from(&entry.name);
        submission.doubts.extend(project.unopened.clone().map(Doubt::AnyLevel));
        submission.content = match self.content(entry, &project, &mut submission) {
            Ok(content) => content,
            Err(reason) => Content::Ungraded(project.unopened.unwrap_or(reason)),
        };
        submission
    }

    /// Also gives the submission its source and its doubts.
    fn content(&self, entry: &Entry, project: &Project, submission: &mut Submission) -> Result<Content, String> {
        let is_whole = entry.is_folder || entry.files.iter().any(|file| archive::is_zip(&file.name));
        if self.command.is_some() && is_whole && !project.files.is_empty() {
            return Ok(Content::Process(Process::new(project, None, self.command)));
        }
        let (main, doubts) = main_file::choose(&project.files, self.takes_scripts())?;
        submission.source.clone_from(&main.source);
        submission.doubts.extend(doubts);
        self.content_of(project, main, submission)
    }

    /// The solution that begins in one file of a project.
    pub fn content_of(&self, project: &Project, main: &File, submission: &mut Submission) -> Result<Content, String> {
        let bytes = main.bytes()?;
        let process = |command| Ok(Content::Process(Process::new(project, Some(main), command)));
        let answer = match form::of(&main.name, &bytes) {
            Form::Program | Form::SavedRun | Form::Process(_) | Form::Lab if self.takes_scripts() => {
                Err(NO_SCRIPT.into())
            }
            Form::Process(_) if !self.processes => Err(NOT_SIMULATED.into()),
            Form::Process(interpreter) => return process(self.command.or(interpreter)),
            Form::Program | Form::Packed | Form::Other if self.command.is_some() => return process(self.command),
            Form::Other if self.processes => Err("it is not known how to start this file: give --command".into()),
            Form::Packed => Err(PACKED.into()),
            Form::Program => program(project, main, bytes, &mut submission.doubts),
            Form::SavedRun => solutions::program_in_saved_run(&bytes),
            // One student's file adds no rows to the class.
            Form::Link | Form::Table => solutions::answer_in_link(&main.source, &main.text(), &mut submission.doubts),
            Form::Lab => solutions::first_version(&LabFile::read(&main.text(), None).map_err(|it| it.to_string())?),
            Form::Scenario => of_scenario(project, main, submission),
            Form::Script if self.takes_scripts() => Ok(script(&code(main, &mut submission.doubts)?)),
            // It may be a note, or a program in a language that needs --command.
            Form::Script | Form::Other => {
                let answer = script(&code(main, &mut submission.doubts)?);
                self.assignment.candidate(&answer).map_err(|failure| failure.reason)?;
                Ok(answer)
            }
        };
        answer.map(Content::Answer)
    }
}

/// A file's text. Notes what an editor or an upload seems to have done to it.
fn code(file: &File, doubts: &mut Vec<Doubt>) -> Result<String, String> {
    let text = input_files::text(&file.bytes()?);
    let damage = if text.trim().is_empty() {
        "is empty, so its upload may have failed"
    } else if text.starts_with("{\\rtf") || text.trim_start().starts_with(['<', '`']) {
        "was saved as rich text, a web page or Markdown"
    } else if text.lines().any(is_retyped) {
        "has typographic quotes or other signs that are not code, so an editor may have changed it"
    } else {
        return Ok(text);
    };
    doubts.push(Doubt::FirstLevel(format!("the file {} {damage}", file.source)));
    Ok(text)
}

/// Whether a line's code has what word processors, web pages and wrong encodings put in the place of ASCII.
fn is_retyped(line: &str) -> bool {
    let code = line.split("//").next().unwrap_or(line);
    let is_usual = |c: char| c.is_alphanumeric() || c.is_ascii_punctuation() || c.is_ascii_whitespace();
    !code.chars().all(is_usual) || ["&gt;", "&lt;", "&amp;", "&quot;", "&nbsp;"].iter().any(|it| code.contains(it))
}

fn program(project: &Project, main: &File, mut bytes: Vec<u8>, doubts: &mut Vec<Doubt>) -> Result<Answer, String> {
    let name = names::base(&main.name).to_owned();
    if let Some(advice) = typescript_advice(&name) {
        return Err(advice.en);
    }
    if is_javascript(&name) {
        let source = code(main, doubts)?;
        // Canvas exports only the last upload, which may have been one corrected module.
        if source.contains("export") && !["import", "require", "stdin"].iter().any(|word| source.contains(word)) {
            doubts.push(Doubt::FirstLevel(format!("the file {} seems to be only a part of a program", main.source)));
        }
        let mut failure = None;
        let mut missing: Vec<String> = Vec::new();
        let read = |path: &str| match import(project, main, path, doubts) {
            Ok(Some(text)) => {
                // A name without an ending is tried with several.
                let bare = path.trim_end_matches("/index.js").trim_end_matches(".json");
                missing.retain(|tried| tried.rsplit_once('.').is_none_or(|(stem, _)| stem != bare));
                Some(text)
            }
            Ok(None) => {
                missing.push(path.to_owned());
                None
            }
            Err(why) => {
                failure = Some(why);
                None
            }
        };
        bytes = bundle(&name, source, read).map_err(|why| why.en)?;
        if let Some(why) = failure {
            return Err(why);
        }
        if let Some(path) = missing.first() {
            doubts.push(Doubt::FirstLevel(not_own(path)));
        }
    }
    Ok(Answer::Program { digest: programs::add(&name, bytes).map_err(refusal)?, name })
}

/// The text of a file that a program loads: the student's own, or else our library.
fn import(project: &Project, main: &File, path: &str, doubts: &mut Vec<Doubt>) -> Result<Option<String>, String> {
    if let Some(file) = project.find(main, path)? {
        return code(file, doubts).map(Some);
    }
    Ok((names::base(path) == LIBRARY.0).then(|| LIBRARY.1.to_owned()))
}

/// Why a file that a solution names is not read.
fn not_own(path: &str) -> String {
    format!(
        "it loads {}, which is not among the student's files. A solution with several files needs a folder or a zip \
         file of its own, inside the class's",
        quoted(path)
    )
}

fn of_scenario(project: &Project, main: &File, submission: &mut Submission) -> Result<Answer, String> {
    let text = main.text();
    let Some((_, name)) = file::script_file(&text) else {
        if let Some(own) = file::script_text(&text) {
            return Ok(script(&own));
        }
        return solutions::held_in(&file::parse(&text).map_err(|error| error.to_string())?)
            .ok_or("it has no script")?;
    };
    submission.source = format!("{} (script {name})", main.source);
    let file = project.find(main, &name)?.ok_or_else(|| not_own(&name))?;
    let text = code(file, &mut submission.doubts).map_err(|why| format!("its script {}: {why}", quoted(&name)))?;
    Ok(script(&text))
}
