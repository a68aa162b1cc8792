//! Tries an exercise or a lab before it is handed out.

use super::folder::Entry;
use super::reader::Reader;
use super::schedule::{self, Grade};
use super::solutions::{self, Content};
use crate::threads::threads;
use netsplit_explore::internal::{Answer, Assignment};
use std::path::Path;

/// The first level that the first version fails, in words. Nothing if it passes them all. Level 1 comes with the reason,
/// which may be a syntax error that the teacher did not intend.
pub fn level_failed_by_first_version(assignment: &Assignment) -> Result<Option<String>, String> {
    let answer = match assignment {
        Assignment::Exercise(exercise) => Answer::Script(exercise.scenario().script().unwrap_or_default().to_owned()),
        Assignment::Lab(lab) => solutions::first_version(lab)?,
    };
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

/// Why the solution in a file or a folder does not pass every level.
pub fn why_solution_fails(assignment: &Assignment, path: &Path) -> Option<String> {
    let answer = match (Reader { assignment, processes: false, command: None }).read(&Entry::at(path)).content {
        Content::Answer(answer) => answer,
        Content::Missing(reason) | Content::Ungraded(reason) | Content::WrongInput(reason) => return Some(reason),
        Content::Process(_) => unreachable!("the reader allows no processes"),
    };
    match schedule::grade_all(assignment, &[&answer], threads(None), false, |_, _| Ok(())) {
        Ok(grades) => grades.iter().flatten().find_map(|grade| Grade::explained(grade, &assignment.levels())),
        Err(error) => Some(error.to_string()),
    }
}
