//! Turns the command's arguments into submissions: tables, folders, files and links.

use super::encoding::Encoding;
use super::file::{Data, File};
use super::folder::{self, Entry};
use super::form::{self, Form};
use super::project::Project;
use super::reader::Reader;
use super::roster::{self, Columns, Roster, Row};
use super::schedule::Doubt;
use super::solutions::{self, Content, PACKED, Submission};
use super::table::{Table, Work};
use super::{absent, archive, links, main_file, names, owner, same};
use crate::args::GradeArgs;
use crate::input::labs;
use crate::input_files;
use crate::remark;
use netsplit_run::{gallery, link};
use netsplit_text::words::quoted;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// So many folders and zip files may lie around a class.
const MOST_WRAPPERS: usize = 3;
/// The endings of comments and reports.
const NOTES: [&str; 5] = [".html", ".txt", ".md", ".pdf", ".docx"];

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
    let path = Path::new(given);
    let read = if path.is_dir() {
        folder::entries(path).map(|all| of_folder(path, &all, reader))
    } else if is_file && archive::is_zip(given) {
        Ok(of_class(&[Entry { name: source.clone(), ..Entry::of(File::at(path)) }], reader))
    } else if is_file {
        form::bytes(path).and_then(|bytes| match form::of(names::without_added_ending(given), &bytes) {
            Form::Table => {
                let (roster, _) = roster(&source, &bytes, how, true)?;
                Ok(roster.rows.iter().map(|row| of_row(&source, row)).collect())
            }
            Form::Packed if reader.command.is_none() => Err(PACKED.to_owned()),
            // A pattern of the shell may have named it. The links in /dev are the teacher's own pipes.
            _ if path.is_symlink() && !path.starts_with("/dev") => Ok(one(Content::Ungraded(
                "this is a symbolic link, which may lead to somebody else's solution".to_owned(),
            ))),
            _ => {
                // Standard input and pipes can be read only once.
                let data = if path.is_file() { Data::Disk(path.to_owned()) } else { Data::Memory(bytes.into()) };
                let file = File { source: source.clone(), data, ..File::at(path) };
                let entry = folder::upload_of(path).unwrap_or_else(|| Entry::of(file));
                Ok(vec![Submission { name: source.clone(), ..reader.read(&entry) }])
            }
        })
    } else if let Some(scenario) = gallery::find(given) {
        solutions::held_in(&scenario).map(|answer| one(answer.into())).ok_or("it has no script".to_owned())
    } else if is_link {
        solutions::answer_in_link(&source, given, &mut Vec::new()).map(|answer| one(Content::Answer(answer)))
    } else {
        Err("no such file or link".to_owned())
    };
    read.unwrap_or_else(|reason| one(Content::WrongInput(reason)))
}

/// The submissions in a folder. It is one student's if it has a main file that loads all its other code.
fn of_folder(path: &Path, entries: &[Entry], reader: &Reader<'_>) -> Vec<Submission> {
    let is_main = |name: &str| main_file::MAIN.contains(&names::stem(name));
    let has_main = entries.iter().any(|entry| entry.name == "src" || !entry.is_folder && is_main(&entry.name));
    if has_main && !entries.iter().any(|entry| archive::is_zip(&entry.name)) {
        let whole = Entry { name: path.display().to_string(), ..Entry::at(path) };
        if matches!(main_file::candidates(&Project::of(&whole).files, reader.takes_scripts())[..], [only] if is_main(&only.name))
        {
            return vec![reader.read(&whole)];
        }
    }
    of_class(entries, reader)
}

/// A submission for each entry, or for each one inside the only entry, if that holds a class.
fn of_class(entries: &[Entry], reader: &Reader<'_>) -> Vec<Submission> {
    let inner = match entries {
        [only] if archive::is_zip(&only.name) => class_in(only, reader),
        _ => None,
    };
    inner.as_deref().unwrap_or(entries).iter().map(|entry| reader.read(entry)).collect()
}

/// The entries of a zip file, unless it is one student's.
fn class_in(zip: &Entry, reader: &Reader<'_>) -> Option<Vec<Entry>> {
    let is_exported = |entry: &Entry| names::exported(names::base(&entry.name)).is_some();
    if is_exported(zip) {
        return None;
    }
    let entries = unwrapped(zip.open().ok()?, is_exported);
    if entries.iter().any(is_exported) {
        return Some(entries);
    }
    let is_project = |entry: &Entry| entry.name == "src" || main_file::MAIN.contains(&names::stem(&entry.name));
    let has_several = entries.iter().filter(|entry| archive::is_zip(&entry.name)).count() > 1
        || main_file::candidates(&Project::of(zip).files, reader.takes_scripts()).len() > 1;
    (has_several && !entries.iter().any(is_project)).then_some(entries)
}

/// The entries without the folders and zip files that only hold all of them.
fn unwrapped(mut entries: Vec<Entry>, is_students: impl Fn(&Entry) -> bool) -> Vec<Entry> {
    for _ in 0..MOST_WRAPPERS {
        if let [only] = &entries[..]
            && !is_students(only)
            && let Ok(inner) = only.open()
            && !inner.is_empty()
        {
            entries = inner;
        }
    }
    entries
}

/// The table to write again at `path`, and a submission for each row: its files in the folders, or else its link.
pub fn read_table(path: &str, how: &GradeArgs, reader: &Reader<'_>) -> Result<(Table, Vec<Submission>), String> {
    let (folders, files): (Vec<_>, Vec<_>) =
        how.solutions.iter().partition(|it| Path::new(it).is_dir() || archive::is_zip(it));
    let [given] = files[..] else {
        return Err(
            "--table writes one table again: give exactly one CSV file, and otherwise only folders or zip files"
                .to_owned(),
        );
    };
    if how.file_column.is_some() && folders.is_empty() {
        return Err("--file-column needs the folder or the zip file that holds the files".to_owned());
    }
    let source = solutions::source_of(given);
    if is_input(path, how) {
        return Err(format!("--table would overwrite {path}, which is part of the input: name another file"));
    }
    let read = form::bytes(Path::new(given)).and_then(|bytes| match form::of(given, &bytes) {
        Form::Table | Form::Link | Form::Other => roster(source, &bytes, how, folders.is_empty()),
        Form::Packed => Err(PACKED.to_owned()),
        _ => Err("--table needs a table with a name and a link in each row. For other files, use --csv".to_owned()),
    });
    let (roster, encoding) = read.map_err(|reason| format!("{source}: {reason}"))?;
    let (entries, stray) = entries_by_row(&folders, &roster.rows, &[given.as_str(), how.exercise.as_str()])?;
    let has_work: Vec<_> =
        roster.rows.iter().zip(&entries).map(|(row, own)| links::has_link(&row.link) || !own.is_empty()).collect();
    let credits: Vec<_> = entries.iter().flatten().map(owner::Credits::of).collect();
    let (mut submissions, mut work) = (Vec::new(), Vec::new());
    for (nth, (row, entries)) in roster.rows.iter().zip(entries).enumerate() {
        let mut linked = of_row(source, row);
        if has_work[nth] {
            let name = linked.name.clone();
            submissions.push(choose(name, entries, links::has_link(&row.link).then_some(linked), reader));
            work.push(Work::HandedIn);
            continue;
        }
        // A cell without a link may still hold a note about the work.
        let mut kind = if row.link.is_empty() { Work::Absent } else { Work::HandedIn };
        if row.link.is_empty() {
            let ungraded = |why: &str| Content::Ungraded(format!("no solution was found, {why}"));
            if !row.file.is_empty() {
                linked.content = ungraded(&format!("since there is no file or folder {}", quoted(&row.file)));
            } else if !has_work.contains(&true) {
                linked.content = ungraded("here or in any other row");
            } else if absent::may_be_no_student(&roster, nth, &has_work) {
                linked.content = ungraded("and this row may be no student's");
                kind = Work::NoStudent;
            } else if let Some(stray) = &stray {
                linked.content = ungraded(&format!("but {stray} may be this student's"));
            } else if absent::is_listed_as_submitted(&roster.layout.records[nth]) {
                linked.content = ungraded("but the table says that one was submitted");
            } else if let Some(partner) = credits.iter().find(|it| it.mention(row)) {
                linked.content = ungraded(&format!("but {} names this student", partner.source));
            } else if let Some(why) = absent::doubt_from_others(&roster, nth, &has_work) {
                linked.content = ungraded(why);
            } else if !folders.is_empty() {
                linked.content = Content::Missing("nothing was handed in".into());
            }
        }
        submissions.push(linked);
        work.push(kind);
    }
    let table = Table::create(path, roster, encoding, work, how).map_err(|reason| format!("{source}: {reason}"))?;
    Ok((table, submissions))
}

/// Whether a file is the exercise, a file that this names, the table, or in a folder of submissions.
fn is_input(path: &str, how: &GradeArgs) -> bool {
    let Ok(path) = Path::new(path).canonicalize() else { return false };
    let exercise = Path::new(&how.exercise);
    let bytes = exercise.is_file().then(|| std::fs::read(exercise).ok()).flatten();
    let text = input_files::text(&bytes.unwrap_or_default());
    let named = labs::needed_file(&text).unwrap_or_default();
    let given = how.solutions.iter().chain([&how.exercise]).map(PathBuf::from);
    let mut all = given.chain(named.map(|name| exercise.with_file_name(name)));
    all.any(|input| input.canonicalize().is_ok_and(|input| path.starts_with(input)))
}

/// What to grade for a student who has entries, a link or both. Warns of whatever differs from it.
fn choose(name: String, entries: Vec<Entry>, linked: Option<Submission>, reader: &Reader<'_>) -> Submission {
    // Moodle has a folder for each way to hand in. Loose files may be parts of one program.
    let (mut uploads, loose): (Vec<_>, Vec<_>) =
        entries.into_iter().partition(|entry| entry.is_folder || names::exported(&entry.name).is_some());
    uploads.sort_by_cached_key(|entry| Reverse(names::upload_time(&entry.name)));
    let dated: Vec<_> = uploads.iter().filter(|entry| names::has_upload_time(&entry.name)).collect();
    let times: BTreeSet<_> = dated.iter().filter_map(|entry| names::upload_time(&entry.name)).collect();
    let several = dated.iter().filter(|_| dated.len() > 1);
    let versions: Vec<_> = several.map(|entry| same::digests(&reader.read(entry).content)).collect();
    if times.len() < dated.len() && versions.iter().any(|it| *it != versions[0]) {
        let why = "it is not clear which upload is the latest: name one in a column, and give that as --file-column";
        return Submission { name, ..Submission::new(&dated[0].source, Content::Ungraded(why.to_owned())) };
    }
    // An earlier upload stands in only if the latest has no solution, such as a report that was sent after the code.
    if versions.first().is_some_and(Option::is_some) {
        let earlier: Vec<String> = dated[1..].iter().map(|entry| entry.source.clone()).collect();
        uploads.retain(|entry| !earlier.contains(&entry.source));
    }
    if let Some(first) = loose.first() {
        uploads.push(Entry { files: loose.iter().flat_map(|entry| entry.files.clone()).collect(), ..first.clone() });
    }
    let mut all: Vec<_> =
        uploads.iter().map(|entry| (reader.read(entry), false)).chain(linked.map(|it| (it, true))).collect();
    all.sort_by_cached_key(|(submission, is_link)| match &submission.content {
        Content::Answer(answer) if reader.assignment.candidate(answer).is_ok() => 0,
        Content::Process(_) => 0,
        // A file that cannot be played may be only a note.
        Content::Answer(_) if *is_link => 1,
        Content::Ungraded(_) => 2,
        Content::Answer(_) => 3,
        Content::Missing(_) | Content::WrongInput(_) => 4,
    });
    let (mut chosen, _) = all.remove(0);
    for (other, _) in all {
        if same::digests(&chosen.content).is_some_and(|own| Some(own) != same::digests(&other.content)) {
            remark(&format!("warning: {name}: {} is graded, and not {}, which differs", chosen.source, other.source));
            let is_note = same::digests(&other.content).is_none() && NOTES.iter().any(|it| other.source.ends_with(it));
            if !is_note {
                chosen.doubts.push(Doubt::AnyLevel(main_file::may_be_instead(&other.source, &chosen.source)));
            }
        }
    }
    Submission { name, ..chosen }
}

/// Each row's entries, and words for those that may belong to a row without any. The teacher's `own_files` may lie among them.
fn entries_by_row(
    folders: &[&String],
    rows: &[Row],
    own_files: &[&str],
) -> Result<(Vec<Vec<Entry>>, Option<String>), String> {
    let own_files: Vec<_> = own_files.iter().flat_map(std::fs::canonicalize).collect();
    let mut by_row = vec![Vec::new(); rows.len()];
    let mut strays = Vec::new();
    for given in folders {
        let path = Path::new(given);
        // Among several folders, as a pattern of the shell names them, each may be a student's.
        let whole = if path.is_dir() && folders.len() > 1 { Entry::at(path) } else { Entry::of(File::at(path)) };
        let is_students = (whole.is_folder || archive::is_zip(given)) && owner::of(&whole, &[], rows).is_some();
        let mut entries = if is_students {
            vec![whole]
        } else {
            folder::entries(path).map_err(|reason| format!("{given}: {reason}"))?
        };
        entries.retain(|entry| !std::fs::canonicalize(&entry.source).is_ok_and(|path| own_files.contains(&path)));
        let unwrapped = unwrapped(entries.clone(), |entry| owner::of(entry, &[], rows).is_some());
        let mut named = Vec::new();
        for (nth, row) in rows.iter().enumerate().filter(|(_, row)| !row.file.is_empty()) {
            if let Some(entry) = folder::find(&entries, &row.file).or_else(|| folder::find(&unwrapped, &row.file)) {
                named.push(entry.source.clone());
                by_row[nth].push(entry);
            }
        }
        for (entry, row) in with_owners(&unwrapped, rows, MOST_WRAPPERS) {
            let is_named = named.iter().any(|source| Path::new(source).starts_with(&entry.source));
            if is_named || row.is_some_and(|row| !rows[row].file.is_empty()) {
                continue;
            }
            let Some(row) = row else {
                remark(&format!(
                    "warning: {} is not graded, because it fits no single row. Name it after a student's name or ID, \
                     or use --file-column",
                    entry.source
                ));
                strays.push(entry.source);
                continue;
            };
            if owner::may_be_shared(&entry, row, rows) {
                remark(&format!(
                    "warning: {} may be a group's, and counts only for {}. --file-column names each member's work",
                    entry.source, rows[row].name
                ));
                strays.push(entry.source.clone());
            }
            by_row[row].push(entry);
        }
    }
    let stray = if strays.len() > 1 { Some("one of the files named above".to_owned()) } else { strays.pop() };
    Ok((by_row, stray))
}

/// Each entry with its row. A folder with the work of several students, such as a section's, is opened, `depth` deep.
fn with_owners(entries: &[Entry], rows: &[Row], depth: usize) -> Vec<(Entry, Option<usize>)> {
    let mut owned = Vec::new();
    // Brightspace adds a table of contents.
    for entry in entries.iter().filter(|entry| entry.name != "index.html") {
        let row = owner::of(entry, entries, rows);
        if row.is_none() && entry.is_folder && depth > 0 && names::exported(&entry.name).is_none() {
            let inner = with_owners(&entry.open().unwrap_or_default(), rows, depth - 1);
            if inner.iter().filter_map(|(_, row)| *row).collect::<BTreeSet<_>>().len() > 1 {
                owned.extend(inner);
                continue;
            }
        }
        owned.push((entry.clone(), row));
    }
    owned
}

fn roster(source: &str, bytes: &[u8], how: &GradeArgs, needs_links: bool) -> Result<(Roster, Encoding), String> {
    let written = how.grade_column.iter().chain(&how.feedback_column).map(String::as_str).collect();
    let columns = Columns {
        names: &how.name_column,
        link: how.link_column.as_deref(),
        file: how.file_column.as_deref(),
        written,
        needs_links,
    };
    let (text, encoding) = Encoding::read(bytes, how.encoding)?;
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
    let mut doubts = Vec::new();
    if row.has_other_link {
        doubts.push(Doubt::AnyLevel("the row has links in several columns: choose one with --link-column".to_owned()));
    }
    let content = match solutions::answer_in_link(&source, &row.link, &mut doubts) {
        Err(reason) if row.link.is_empty() => Content::Missing(reason),
        // A form may have cut the link, and a spreadsheet exports only a hyperlink's text.
        read => read.into(),
    };
    let unnamed = Submission { doubts, ..Submission::new(&source, content) };
    if row.name.is_empty() { unnamed } else { Submission { name: row.name.clone(), ..unnamed } }
}
