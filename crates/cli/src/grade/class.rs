//! Turns the command's arguments into submissions: tables, folders, files and links.

use super::encoding::Encoding;
use super::form::{self, Form};
use super::roster::{self, Columns, Roster, Row};
use super::solutions::{self, Content, PACKED, Reader, Submission};
use super::table::{Table, Work};
use super::{folder, links, same};
use crate::args::GradeArgs;
use crate::remark;
use netsplit_scenario::internal::lab::LabFile;
use netsplit_scenario::{file, gallery, link};
use std::path::{Path, PathBuf};

/// The submissions that an argument stands for.
pub fn read(given: &str, how: &GradeArgs, reader: &Reader<'_>) -> Vec<Submission> {
    let is_file = given == "-" || Path::new(given).exists();
    let is_link =
        !is_file && (links::has_link(given) || given.contains('#') || given.starts_with(link::lesson::PREFIX));
    let source = match is_link {
        true => format!("link {}", how.solutions.iter().position(|it| it == given).unwrap_or(0) + 1),
        false => solutions::source_of(given).to_owned(),
    };
    let one = |content| vec![Submission::new(&source, content)];
    let read = if Path::new(given).is_dir() {
        folder::entries(given).map(|all| all.into_iter().map(|entry| reader.entries(&[entry])).collect())
    } else if is_file {
        form::bytes(given).and_then(|bytes| match form::of(given, &bytes) {
            Form::Table => {
                let (roster, _) = roster(&source, &bytes, how, true)?;
                Ok(roster.rows.iter().map(|row| of_row(&source, row)).collect())
            }
            Form::Packed if reader.command.is_none() => Err(PACKED.to_owned()),
            _ => Ok(vec![reader.file(given, bytes)]),
        })
    } else if let Some(scenario) = gallery::find(given) {
        solutions::held_in(&scenario).map(|answer| one(answer.into())).ok_or("it has no script".to_owned())
    } else if is_link {
        solutions::answer_in_link(&source, given).map(|answer| one(Content::Answer(answer)))
    } else {
        Err("no such file or link".to_owned())
    };
    read.unwrap_or_else(|reason| one(Content::WrongInput(reason)))
}

/// The table to write again at `path`, and a submission for each row: its files in the folders, or else its link.
pub fn read_table(path: &str, how: &GradeArgs, reader: &Reader<'_>) -> Result<(Table, Vec<Submission>), String> {
    let (folders, files): (Vec<_>, Vec<_>) = how.solutions.iter().partition(|it| Path::new(it).is_dir());
    let [given] = files[..] else {
        return Err("--table writes one table again: give exactly one CSV file".to_owned());
    };
    let source = solutions::source_of(given);
    if is_input(path, how) {
        return Err(format!("--table would overwrite {path}, which is part of the input: name another file"));
    }
    let read = form::bytes(given).and_then(|bytes| match form::of(given, &bytes) {
        Form::Table | Form::Link | Form::Other => roster(source, &bytes, how, folders.is_empty()),
        Form::Packed => Err(PACKED.to_owned()),
        _ => Err("--table needs a table with a name and a link in each row. For other files, use --csv".to_owned()),
    });
    let (roster, encoding) = read.map_err(|reason| format!("{source}: {reason}"))?;
    let entries = entries_by_row(&folders, &roster.rows)?;
    let submission = |(row, entries): (&Row, &Vec<PathBuf>)| {
        let mut linked = of_row(source, row);
        let is_link = links::has_link(&row.link);
        if !is_link && entries.is_empty() {
            if !folders.is_empty() {
                linked.content = Content::Missing("nothing was handed in".into());
            }
            return (linked, Work::Absent);
        }
        let name = linked.name.clone();
        let chosen = choose(name, entries, is_link.then_some(linked), reader);
        let Content::Ungraded(reason) = &chosen.content else { return (chosen, Work::Graded) };
        remark(&format!("warning: {} is not graded, so the grade in the table stays as it is: {reason}", chosen.name));
        (chosen, Work::Ungraded)
    };
    let (submissions, work) = roster.rows.iter().zip(&entries).map(submission).unzip();
    let table = Table::create(path, roster, encoding, work, how).map_err(|reason| format!("{source}: {reason}"))?;
    Ok((table, submissions))
}

/// Whether a file is the exercise, a file that this names, the table, or in a folder of submissions.
fn is_input(path: &str, how: &GradeArgs) -> bool {
    let Ok(path) = Path::new(path).canonicalize() else { return false };
    let exercise = Path::new(&how.exercise);
    let bytes = exercise.is_file().then(|| std::fs::read(exercise).ok()).flatten();
    let text = netsplit_text::text(bytes.unwrap_or_default());
    let named = match file::kind(&text) {
        file::Kind::Lab => LabFile::read(&text, None).ok().and_then(|lab| lab.after).map(|it| it + ".toml"),
        _ => file::script_file(&text).map(|(_, script)| script),
    };
    let given = how.solutions.iter().chain([&how.exercise]).map(PathBuf::from);
    let mut all = given.chain(named.map(|name| exercise.with_file_name(name)));
    all.any(|input| input.canonicalize().is_ok_and(|input| path.starts_with(input)))
}

/// What to grade for a student who has entries, a link or both. Warns of whatever differs from it.
fn choose(name: String, entries: &[PathBuf], linked: Option<Submission>, reader: &Reader<'_>) -> Submission {
    // Moodle has a folder for each way to hand in. Loose files may be parts of one program.
    let (folders, files): (Vec<_>, Vec<_>) = entries.iter().cloned().partition(|entry| entry.is_dir());
    let groups = folders.chunks(1).chain([&files[..]]).filter(|group| !group.is_empty());
    let mut all: Vec<_> =
        groups.map(|group| (reader.entries(group), false)).chain(linked.map(|it| (it, true))).collect();
    all.sort_by_cached_key(|(submission, is_link)| match &submission.content {
        Content::Answer(answer) if reader.assignment.candidate(answer).is_ok() => 0,
        Content::Process(_) => 0,
        // A file that cannot be played may be only a note.
        Content::Answer(_) if *is_link => 1,
        Content::Ungraded(_) => 2,
        Content::Answer(_) => 3,
        Content::Missing(_) | Content::WrongInput(_) => 4,
    });
    let (chosen, _) = all.remove(0);
    for (other, _) in all {
        if same::digests(&chosen.content).is_some_and(|own| Some(own) != same::digests(&other.content)) {
            remark(&format!("warning: {name}: {} is graded, and not {}, which differs", chosen.source, other.source));
        }
    }
    Submission { name, ..chosen }
}

fn entries_by_row(folders: &[&String], rows: &[Row]) -> Result<Vec<Vec<PathBuf>>, String> {
    let mut by_row = vec![Vec::new(); rows.len()];
    for given in folders {
        for entry in folder::entries(given).map_err(|reason| format!("{given}: {reason}"))? {
            match folder::owner(&entry, rows) {
                Some(row) => by_row[row].push(entry),
                None => remark(&format!(
                    "warning: {} is not graded, because it fits no single row. Name it after a student's name or ID",
                    entry.display()
                )),
            }
        }
    }
    Ok(by_row)
}

fn roster(source: &str, bytes: &[u8], how: &GradeArgs, needs_links: bool) -> Result<(Roster, Encoding), String> {
    let written = how.grade_column.iter().chain(&how.feedback_column).map(String::as_str).collect();
    let columns = Columns { names: &how.name_column, link: how.link_column.as_deref(), written, needs_links };
    let (text, encoding) = Encoding::read(bytes, how.encoding, &columns.likely_headings())?;
    if let (Encoding::CodePage(page), None) = (encoding, how.encoding) {
        remark(&format!("{source}: read as {}. If names look wrong, choose another --encoding", page.name()));
    }
    let roster = roster::read(&text, &columns)?;
    remark(&format!("{source}: {}", roster.reading));
    for (line, warning) in &roster.warnings {
        remark(&format!("warning: {source}:{line}: {warning}"));
    }
    Ok((roster, encoding))
}

fn of_row(table: &str, row: &Row) -> Submission {
    let source = format!("{table}:{}", row.line);
    let unnamed = Submission::new(&source, solutions::answer_in_link(&source, &row.link).into());
    if row.name.is_empty() { unnamed } else { Submission { name: row.name.clone(), ..unnamed } }
}
