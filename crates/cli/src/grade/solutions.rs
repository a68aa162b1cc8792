//! Reads what was handed in. Only the script or the program is taken from it.

use super::table::{Encoding, Table};
use super::{links, roster};
use crate::args::GradeArgs;
use crate::programs::{self, ProgramError};
use crate::remark;
use netsplit_explore::internal::{Answer, Assignment};
use netsplit_scenario::internal::held;
use netsplit_scenario::program::internal::javascript::{LIBRARY, files, is_javascript, typescript_advice};
use netsplit_scenario::{Scenario, file, gallery, link, program};
use netsplit_text::words::quoted;
use std::io::Read;
use std::path::{Component, Path};

/// The largest file that is read, in bytes: a table with thousands of links.
const LARGEST: u64 = 64 << 20;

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
}

/// The answer in a submission, or why there is none.
pub enum Content {
    /// A script, or a program that is loaded.
    Answer(Answer),
    /// The student has handed in something else.
    Missing(String),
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

fn program_in_saved_run(path: &str) -> Result<Answer, String> {
    let saved = program::unpack(&bytes(path)?).map_err(|why| why.en)?;
    let named = link::decode(&saved.link).ok().and_then(|link| program::named(&link.scenario));
    let name = named.map(|named| named.name).unwrap_or_default();
    Ok(Answer::Program { digest: programs::add(&name, saved.program).map_err(refusal)?, name })
}

/// The script or the JavaScript that a scenario holds.
fn held_in(scenario: &Scenario) -> Option<Result<Answer, String>> {
    let Some(named) = program::named(scenario) else { return scenario.script().map(script).map(Ok) };
    let lacking = "it names a program, and does not hold it. Hand in the program's file";
    let bundle = held::bundle_of(scenario).ok_or(lacking.to_owned());
    let digest = bundle.and_then(|bundle| programs::add(&named.name, bundle).map_err(refusal));
    Some(digest.map(|digest| Answer::Program { name: named.name, digest }))
}

/// The submissions that an argument stands for.
pub fn read(given: &str, how: &GradeArgs, assignment: &Assignment) -> Vec<Submission> {
    let is_file = given == "-" || Path::new(given).exists();
    let is_link =
        !is_file && (links::has_link(given) || given.contains('#') || given.starts_with(link::lesson::PREFIX));
    let source = match given {
        "-" => "standard input".to_owned(),
        _ if is_link => {
            format!("link {}", how.solutions.iter().position(|it| it == given).unwrap_or(0) + 1)
        }
        _ => given.to_owned(),
    };
    let one = |content| vec![Submission { name: source.clone(), source: source.clone(), content }];
    let read = if is_file {
        text(given).and_then(|text| match form(given, &text) {
            Form::Table => roster(&source, &text, how).map(|it| rows(&source, &it)),
            Form::Link => Ok(one(answer_in_link(&source, &text).into())),
            Form::Program | Form::SavedRun if matches!(assignment, Assignment::Exercise(_)) => {
                Ok(one(Content::Missing(NO_SCRIPT.to_owned())))
            }
            Form::Program => Ok(one(program_in_file(given).into())),
            Form::SavedRun => Ok(one(program_in_saved_run(given).into())),
            Form::Scenario => Ok(vec![of_scenario(given, &source, &text)]),
            Form::Script => Ok(one(Content::Answer(script(&text)))),
        })
    } else if let Some(scenario) = gallery::find(given) {
        scenario.script().map(|text| one(Content::Answer(script(text)))).ok_or("it has no script".to_owned())
    } else if is_link {
        answer_in_link(&source, given).map(|answer| one(Content::Answer(answer)))
    } else {
        Err("no such file or link".to_owned())
    };
    read.unwrap_or_else(|reason| one(Content::WrongInput(reason)))
}

enum Form {
    Table,
    Link,
    Program,
    SavedRun,
    Scenario,
    Script,
}

/// What a file is, by its ending or else by its text.
fn form(path: &str, text: &str) -> Form {
    let ending = |ending: &str| path.to_lowercase().ends_with(ending);
    match () {
        () if program::is_saved(text.as_bytes()) => Form::SavedRun,
        () if ending(".wasm") || is_program(text) => Form::Program,
        () if is_javascript(path) || typescript_advice(path).is_some() => Form::Program,
        () if ending(".csv") || ending(".tsv") => Form::Table,
        () if ending(".script") => Form::Script,
        () if ending(".toml") || file::script_text(text).is_some() => Form::Scenario,
        () if !text.lines().filter(|line| !line.trim_start().starts_with("//")).any(links::has_link) => Form::Script,
        () if text.contains(roster::SEPARATORS) || text.lines().filter(|it| it.contains('#')).count() > 1 => {
            Form::Table
        }
        () => Form::Link,
    }
}

/// Whether a file begins like WebAssembly, or like a program for Linux.
fn is_program(text: &str) -> bool {
    text.starts_with("\0asm") || text.starts_with("\x7fELF")
}

fn bytes(path: &str) -> Result<Vec<u8>, String> {
    let from: Box<dyn Read> = match path {
        "-" => Box::new(std::io::stdin().lock()),
        _ => Box::new(std::fs::File::open(path).map_err(|error| error.to_string())?),
    };
    let mut bytes = Vec::new();
    from.take(LARGEST + 1).read_to_end(&mut bytes).map_err(|error| error.to_string())?;
    if bytes.len() as u64 > LARGEST {
        return Err(format!("the file has more than {} MB", LARGEST >> 20));
    }
    if bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"\xd0\xcf\x11\xe0") {
        return Err("this is a workbook or an archive: save it as CSV, or unpack it".to_owned());
    }
    Ok(bytes)
}

fn text(path: &str) -> Result<String, String> {
    Ok(String::from_utf8(netsplit_text::decode(bytes(path)?)).unwrap_or_else(|error| {
        let text = String::from_utf8_lossy(error.as_bytes()).into_owned();
        if !is_program(&text) && !program::is_saved(text.as_bytes()) {
            remark(&format!("warning: {path} is not UTF-8, so some letters are printed as \u{fffd}. Save it as UTF-8"));
        }
        text
    }))
}

/// The only argument as a table to write again at `path`, and its submissions.
pub fn read_table(path: &str, how: &GradeArgs) -> Result<(Table, Vec<Submission>), String> {
    let [given] = how.solutions.as_slice() else {
        return Err("--table writes one table again: give exactly one CSV file".to_owned());
    };
    let source = if given == "-" { "standard input" } else { given };
    if Path::new(path).canonicalize().is_ok_and(|path| Path::new(given).canonicalize().is_ok_and(|it| it == path)) {
        return Err(format!("--table would overwrite {given}: name another file"));
    }
    let read = bytes(given).and_then(|bytes| {
        let (text, encoding) = Encoding::read(bytes);
        if !matches!(form(given, &text), Form::Table) {
            return Err(
                "--table needs a table with a name and a link in each row. For other files, use --csv".to_owned()
            );
        }
        let roster = roster(source, &text, how)?;
        let submissions = rows(source, &roster);
        Ok((Table::create(path, roster, encoding, how.grade_column.as_deref())?, submissions))
    });
    read.map_err(|reason| format!("{source}: {reason}"))
}

fn roster(source: &str, text: &str, how: &GradeArgs) -> Result<roster::Roster, String> {
    let roster = roster::read(text, &how.name_column, how.link_column.as_deref(), how.grade_column.as_deref())?;
    remark(&format!("{source}: {}", roster.reading));
    for (line, warning) in &roster.warnings {
        remark(&format!("warning: {source}:{line}: {warning}"));
    }
    Ok(roster)
}

fn rows(source: &str, roster: &roster::Roster) -> Vec<Submission> {
    let submission = |row: &roster::Row| {
        let source = format!("{source}:{}", row.line);
        let name = if row.name.is_empty() { source.clone() } else { row.name.clone() };
        let content = answer_in_link(&source, &row.link).into();
        Submission { name, source, content }
    };
    roster.rows.iter().map(submission).collect()
}

fn answer_in_link(source: &str, text: &str) -> Result<Answer, String> {
    if let count @ 2.. = links::count(text) {
        remark(&format!("warning: {source}: there are {count} links, and the first one that opens is graded"));
    }
    held_in(&links::scenario(text)?).unwrap_or(Err("the link holds no script".to_owned()))
}

fn of_scenario(path: &str, source: &str, scenario: &str) -> Submission {
    let name = source.to_owned();
    let Some((_, other)) = file::script_file(scenario) else {
        let held = || held_in(&file::parse(scenario).map_err(|error| error.to_string())?).ok_or("it has no script")?;
        let answer = file::script_text(scenario).map_or_else(held, |text| Ok(script(&text)));
        return Submission { source: name.clone(), name, content: answer.into() };
    };
    // In a folder with a whole class's files, this may be another student's.
    remark(&format!("warning: {source} takes its script from {}. Check whose that is", quoted(&other)));
    let content = script_beside(path, &other).map(|text| script(&text)).into();
    Submission { name, source: format!("{source} (script {other})"), content }
}

fn script_beside(path: &str, name: &str) -> Result<String, String> {
    // Somebody else wrote this name, and the teacher's own solution may lie in the folder above.
    if !Path::new(name).components().all(|part| matches!(part, Component::Normal(_) | Component::CurDir)) {
        return Err(format!("its script {} must lie in its own folder", quoted(name)));
    }
    let beside = Path::new(path).with_file_name(name);
    // With a folder before it, "-" is a file and not standard input.
    text(&Path::new(".").join(&beside).to_string_lossy()).map_err(|reason| format!("{}: {reason}", beside.display()))
}
