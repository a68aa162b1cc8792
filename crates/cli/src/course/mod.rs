//! `netsplit course`: checks a course before it is handed out. `netsplit site` warns of the same mistakes.

mod item;

use crate::args::CourseArgs;
use crate::grade::{self, trial};
use crate::input::{self, InputError};
use crate::published::{self, Source};
use crate::{CommandError, ExitStatus, lesson, site};
use item::Item;
use netsplit_explore::internal::Assignment;
use netsplit_scenario::file::{self, Kind};
use netsplit_scenario::internal::lab;
use netsplit_scenario::program::internal::javascript::LIBRARY;
use netsplit_text::line;
use serde_json::json;
use std::collections::BTreeSet;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

/// What is right about an item, or a mistake.
type Finding = Result<String, String>;

/// Checks the courses of a folder, or one course file.
pub fn course(how: &CourseArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let one = how.course.file_name().filter(|_| how.course.is_file());
    let folder = if one.is_some() { how.course.with_file_name(".") } else { how.course.clone() };
    let files = site::folder(&folder).and_then(|folder| published::files(&folder)).map_err(InputError::Unknown)?;
    let courses: Vec<_> = courses(&files).filter(|(name, _)| one.is_none_or(|one| one == name.as_str())).collect();
    if courses.is_empty() {
        let why =
            format!("{} has no course with a [[section]]. `netsplit new course` writes one", how.course.display());
        return Err(InputError::Unknown(why).into());
    }
    let mut mistakes = 0;
    check(courses, &files, how.solutions.as_deref(), |item, finding| {
        mistakes += usize::from(finding.is_err());
        if how.json {
            let (Ok(text) | Err(text)) = &finding;
            writeln!(out, "{}", json!({ "item": item, "mistake": finding.is_err(), "text": text }))?;
        } else {
            writeln!(out, "{}: {}", line(item), line(&finding.unwrap_or_else(|why| format!("MISTAKE: {why}"))))?;
        }
        out.flush()
    })?;
    if how.json {
        writeln!(out, "{}", json!({ "mistakes": mistakes }))?;
    } else {
        writeln!(out, "mistakes: {mistakes}")?;
    }
    Ok(if mistakes == 0 { ExitStatus::Well } else { ExitStatus::Violated })
}

/// The paths and texts of the course files.
pub fn courses(files: &[Source]) -> impl Iterator<Item = (String, Result<String, InputError>)> {
    files.iter().filter(|(name, _)| name.ends_with(".toml")).filter_map(|(name, path)| {
        let text = input::file_text(&path.to_string_lossy())?;
        let is_course = name == "course.toml" || text.as_ref().is_ok_and(|text| file::kind(text) == Kind::Course);
        is_course.then(|| (name.clone(), text))
    })
}

/// Checks every item of some courses. `tell` hears each finding with the name of its item.
pub fn check(
    courses: impl IntoIterator<Item = (String, Result<String, InputError>)>,
    files: &[Source],
    solutions: Option<&Path>,
    mut tell: impl FnMut(&str, Finding) -> io::Result<()>,
) -> Result<(), CommandError> {
    let mut solutions = solutions.map(Solutions::read).transpose().map_err(InputError::Unknown)?.unwrap_or_default();
    for (name, text) in courses {
        let read = text.map_err(|it| it.to_string()).and_then(|text| file::course(&text).map_err(|it| it.to_string()));
        let sections = read.map(|course| course.sections).or_else(|why| tell(&name, Err(why)).map(|()| Vec::new()))?;
        for written in sections.iter().flat_map(|section| &section.items) {
            let own = solutions.take(written);
            let findings = item::open(written, &name, files).and_then(|item| findings(item, &own));
            // An item may be a whole link.
            let shown: String = written.chars().take(100).collect();
            findings.unwrap_or_else(|why| vec![Err(why)]).into_iter().try_for_each(|it| tell(&shown, it))?;
        }
    }
    for (name, path) in &solutions.files {
        if files.iter().any(|(_, public)| public == path) {
            tell(name, Err("this solution would be published. Move it out of the course's folder".to_owned()))?;
        } else if !solutions.taken.contains(name) && !name.ends_with(LIBRARY.0) {
            tell(name, Err("this solution fits no item. For week1/lab.toml, name it week1/lab.mjs".to_owned()))?;
        }
    }
    Ok(())
}

fn findings(item: Item, solutions: &BTreeSet<Source>) -> Result<Vec<Finding>, String> {
    let (assignment, is_own) = match item {
        Item::Lesson(file) => {
            let mistakes = lesson::mistakes(&file)?;
            let right = mistakes.is_empty().then(|| Ok("every step plays".to_owned()));
            return Ok(mistakes.into_iter().map(Err).chain(right).collect());
        }
        Item::Run { scenario, is_own } if is_own || !solutions.is_empty() || lab::origin(&scenario).is_some() => {
            (grade::assignment_of(*scenario).map_err(|error| error.to_string())?, is_own)
        }
        Item::Run { .. } | Item::Other => (None, false),
    };
    let Some(assignment) = assignment else {
        let useless = "it has a solution, but no levels".to_owned();
        return if solutions.is_empty() { Ok(vec![Ok("opens".to_owned())]) } else { Err(useless) };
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
    Ok(findings)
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
