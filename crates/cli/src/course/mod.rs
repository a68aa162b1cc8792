//! `netsplit course`: checks a course before it is handed out. `netsplit site` makes the same check.

mod item;
mod public;

use crate::args::CourseArgs;
use crate::grade::{self, trial};
use crate::input::{self, InputError};
use crate::published::{self, Source};
use crate::{CommandError, ExitStatus, lesson, site};
use item::Item;
use netsplit_program::javascript::LIBRARY;
use netsplit_run::course::Course;
use netsplit_run::file::Kind;
use netsplit_run::{file, lab};
use netsplit_search::grade::Assignment;
use netsplit_text::line;
pub use public::Public;
use serde_json::json;
use std::collections::BTreeSet;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

/// The course of a folder that has several.
pub const MAIN_COURSE: &str = "course.toml";

/// What is right about an item, or a mistake.
type Finding = Result<String, String>;

/// Checks the courses of a folder, or one course file.
pub fn course(how: &CourseArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let one = how.course.file_name().filter(|_| how.course.is_file());
    let folder = if one.is_some() { how.course.with_file_name(".") } else { how.course.clone() };
    let files = site::folder(&folder).and_then(|folder| published::files(&folder)).map_err(InputError::Unknown)?;
    let mut courses = courses(&files);
    courses.retain(|name| one.is_none_or(|one| one == name.as_str()));
    if courses.is_empty() {
        return Err(no_course(&how.course).into());
    }
    let mut mistakes = 0;
    let mut tell = |item: &str, finding: Finding| {
        mistakes += usize::from(finding.is_err());
        if how.json {
            let (Ok(text) | Err(text)) = &finding;
            writeln!(out, "{}", json!({ "item": item, "mistake": finding.is_err(), "text": text }))?;
        } else {
            writeln!(out, "{}: {}", line(item), line(&finding.unwrap_or_else(|why| format!("MISTAKE: {why}"))))?;
        }
        out.flush()
    };
    let exposed = check(&courses, &files, &Public::of(&courses, &files), how.solutions.as_deref(), &mut tell)?;
    exposed.into_iter().try_for_each(|(name, why)| tell(&name, Err(why)))?;
    if how.json {
        writeln!(out, "{}", json!({ "mistakes": mistakes }))?;
    } else {
        writeln!(out, "mistakes: {mistakes}")?;
    }
    Ok(if mistakes == 0 { ExitStatus::Well } else { ExitStatus::Violated })
}

/// The error for a folder without a course.
pub fn no_course(folder: &Path) -> InputError {
    let why = format!("{} has no course with a [[section]]. `netsplit new course` writes one", folder.display());
    InputError::Unknown(why)
}

/// The names of the course files.
pub fn courses(files: &[Source]) -> Vec<String> {
    let is_course = |(name, path): &&Source| {
        let text = || input::file_text(&path.to_string_lossy())?.ok();
        name == MAIN_COURSE || name.ends_with(".toml") && text().is_some_and(|text| file::kind(&text) == Kind::Course)
    };
    files.iter().filter(is_course).map(|(name, _)| name.clone()).collect()
}

/// Reads the course file of this name.
pub fn read(name: &str, files: &[Source]) -> Result<Course, String> {
    let text = files.iter().find(|(it, _)| it == name).and_then(|(_, path)| input::file_text(&path.to_string_lossy()));
    let text = text.ok_or("no such file")?.map_err(|error| error.to_string())?;
    file::course(&text).map_err(|error| error.to_string())
}

/// Checks every item of some courses. `tell` hears each finding with the name of its item. Returns the solutions that
/// students could get, each with the reason.
pub fn check(
    courses: &[String],
    files: &[Source],
    public: &Public<'_>,
    solutions: Option<&Path>,
    mut tell: impl FnMut(&str, Finding) -> io::Result<()>,
) -> Result<Vec<(String, String)>, CommandError> {
    let mut solutions = solutions.map(Solutions::read).transpose().map_err(InputError::Unknown)?.unwrap_or_default();
    let (mut graded_items, mut assignments) = (Vec::new(), Vec::new());
    for name in courses {
        let sections = read(name, files).map(|course| course.sections);
        let sections = sections.or_else(|why| tell(name, Err(why)).map(|()| Vec::new()))?;
        for written in sections.iter().flat_map(|section| &section.items) {
            let own = solutions.take(written);
            let checked = item::open(written, name, files).and_then(|item| findings(item, &own));
            let (findings, assignment) = checked.unwrap_or_else(|why| (vec![Err(why)], None));
            // An item may be a whole link.
            let shown: String = written.chars().take(100).collect();
            findings.into_iter().try_for_each(|it| tell(&shown, it))?;
            if let Some(assignment) = assignment {
                graded_items.push(shown);
                assignments.push(assignment);
            }
        }
    }
    public.mistakes.iter().try_for_each(|(name, why)| tell(name, Err(why.clone())))?;
    let mut exposed = Vec::new();
    for (name, path) in &solutions.files {
        // Teachers push that folder to a repository, and `netsplit serve` serves all of it.
        if files.iter().any(|(_, own)| own == path) {
            exposed.push((name.clone(), "this solution lies in the course's folder. Move it out".to_owned()));
        } else if !solutions.taken.contains(name) && !name.ends_with(LIBRARY.0) {
            tell(name, Err("this solution fits no item. For week1/lab.toml, name it week1/lab.mjs".to_owned()))?;
        }
    }
    for (name, nth) in trial::solutions_among(&public.partition().0, &assignments) {
        let item = &graded_items[nth];
        exposed.push((name, format!("it solves {item}, and would be published. Move it out of the course's folder")));
    }
    Ok(exposed)
}

/// What is right and wrong about an item, and its assignment, if that is checked.
fn findings(item: Item, solutions: &BTreeSet<Source>) -> Result<(Vec<Finding>, Option<Assignment>), String> {
    let (assignment, is_own) = match item {
        Item::Lesson(file) => {
            let mistakes = lesson::mistakes(&file)?;
            let right = mistakes.is_empty().then(|| Ok("every step plays".to_owned()));
            return Ok((mistakes.into_iter().map(Err).chain(right).collect(), None));
        }
        Item::Run { scenario, is_own } if is_own || !solutions.is_empty() || lab::origin(&scenario).is_some() => {
            (grade::assignment_of(*scenario).map_err(|error| error.to_string())?, is_own)
        }
        Item::Run { .. } | Item::Other => (None, false),
    };
    let Some(assignment) = assignment else {
        let useless = "it has a solution, but no levels".to_owned();
        return if solutions.is_empty() { Ok((vec![Ok("opens".to_owned())], None)) } else { Err(useless) };
    };
    let mut findings = Vec::new();
    if is_own {
        let unsolved = if solutions.is_empty() { "; no solution is given" } else { "" };
        findings.push(match trial::level_failed_by_first_version(&assignment)? {
            Some(level) => Ok(format!("the first version fails {level}{unsolved}")),
            None => Err("the first version passes every level, so students have nothing to do".to_owned()),
        });
    }
    findings.extend(solutions.iter().map(|(name, path)| match trial::why_solution_fails(&assignment, path) {
        None => Ok(format!("the solution {name} passes")),
        Some(why) => Err(format!("the solution {name} fails: {why}")),
    }));
    if findings.is_empty() {
        findings.push(Ok("opens".to_owned()));
    }
    if let Assignment::Lab(lab) = &assignment {
        findings.extend(grade::skipped_levels(lab).into_iter().map(Ok));
    }
    Ok((findings, Some(assignment)))
}

/// The teacher's solutions. Each has the path of its item with another ending, or is a folder of that name.
#[derive(Default)]
struct Solutions {
    folder: PathBuf,
    files: Vec<Source>,
    /// The files that belong to an item.
    taken: BTreeSet<String>,
}

impl Solutions {
    fn read(folder: &Path) -> Result<Solutions, String> {
        let folder = site::folder(folder)?;
        Ok(Solutions { files: published::files(&folder)?, folder, taken: BTreeSet::new() })
    }

    fn take(&mut self, item: &str) -> BTreeSet<Source> {
        let address = item.rsplit('#').next().unwrap_or(item);
        let stem = address.trim_start_matches("file/").trim_start_matches("./").trim_end_matches(".toml");
        let mut found = BTreeSet::new();
        for (name, _) in &self.files {
            let solution = match name.strip_prefix(stem).and_then(|rest| rest.chars().next()) {
                Some('.') => name,
                Some('/') => stem,
                _ => continue,
            };
            found.insert((solution.to_owned(), self.folder.join(solution)));
            self.taken.insert(name.clone());
        }
        found
    }
}
