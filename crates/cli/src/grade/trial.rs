//! Tries an exercise or a lab before it is handed out.

use super::file::File;
use super::folder::Entry;
use super::form::{self, Form};
use super::project::Project;
use super::reader::Reader;
use super::same::digests;
use super::schedule::{self, Grade};
use super::solutions::{self, Content, Submission};
use crate::published::Source;
use crate::threads::threads;
use netsplit_search::grade::{Answer, Assignment};
use std::path::Path;

/// A file with more bytes, such as a lecture's video, is not tried as a solution.
const LARGEST_SOLUTION: u64 = 32 << 20;

/// The first level that the first version fails, in words. Nothing if it passes them all. Level 1 comes with the reason,
/// which may be a syntax error that the teacher did not intend.
pub fn level_failed_by_first_version(assignment: &Assignment) -> Result<Option<String>, String> {
    let answer = first_version(assignment)?;
    // Students may have to add a handler before anything can be played.
    let candidate = match assignment.candidate(&answer) {
        Ok(candidate) => candidate,
        Err(failure) => return Ok(Some(format!("level 1: {}", failure.reason))),
    };
    Ok((0..assignment.levels().len()).find_map(|level| {
        let finding = assignment.batches_of(level).find_map(|batch| candidate.play(batch).finding)?;
        Some(match level {
            0 => format!("level 1: {}", candidate.explain(finding).reason),
            _ => format!("level {}", level + 1),
        })
    }))
}

fn first_version(assignment: &Assignment) -> Result<Answer, String> {
    match assignment {
        Assignment::Exercise(exercise) => Ok(solutions::script(exercise.scenario().script().unwrap_or_default())),
        Assignment::Lab(lab) => solutions::first_version(lab),
    }
}

/// Why the solution in a file or a folder does not pass every level.
pub fn why_solution_fails(assignment: &Assignment, path: &Path) -> Option<String> {
    match reader(assignment).read(&Entry::at(path)).content {
        Content::Answer(answer) => why_fails(assignment, &answer),
        Content::Missing(reason) | Content::Ungraded(reason) | Content::WrongInput(reason) => Some(reason),
        Content::Process(_) => unreachable!("the reader allows no processes"),
    }
}

/// The files that pass every level of an assignment, with the others that they load, each with that assignment's index.
/// A first version is no solution: it may build on the assignment before.
pub fn solutions_among(files: &[Source], assignments: &[Assignment]) -> Vec<(String, usize)> {
    let first_versions = assignments.iter().flat_map(first_version).map(|answer| digests(&Content::Answer(answer)));
    let first_versions: Vec<_> = first_versions.collect();
    let is_small = |(_, path): &&Source| path.metadata().is_ok_and(|file| file.len() <= LARGEST_SOLUTION);
    let file = |(name, path): &Source| File { name: name.clone(), source: name.clone(), ..File::at(path) };
    let files = files.iter().filter(is_small).map(file).collect();
    let project = Project::of(&Entry { name: String::new(), source: String::new(), is_folder: true, files });
    let solves = |main: &File, assignment: &Assignment| {
        let mut submission = Submission::new(&main.source, Content::Missing(String::new()));
        let Ok(content) = reader(assignment).content_of(&project, main, &mut submission) else { return false };
        !first_versions.contains(&digests(&content))
            && matches!(&content, Content::Answer(answer) if why_fails(assignment, answer).is_none())
    };
    let mut found = Vec::new();
    for main in &project.files {
        // Slides are read once, and not for each assignment.
        if main.bytes().is_ok_and(|bytes| form::of(&main.name, &bytes) != Form::Packed)
            && let Some(nth) = assignments.iter().position(|assignment| solves(main, assignment))
        {
            found.push((main.source.clone(), nth));
        }
    }
    found
}

fn reader(assignment: &Assignment) -> Reader<'_> {
    Reader { assignment, processes: false, command: None }
}

fn why_fails(assignment: &Assignment, answer: &Answer) -> Option<String> {
    match schedule::grade_all(assignment, &[answer], threads(None), false, |_, _| Ok(())) {
        Ok(grades) => grades.iter().flatten().find_map(|grade| Grade::explained(grade, &assignment.levels())),
        Err(error) => Some(error.to_string()),
    }
}
