//! `netsplit grade`: grades solutions against the teacher's exercise or lab.

mod links;
mod report;
mod roster;
mod schedule;
mod solutions;
mod table;

use crate::args::{GradeArgs, Part};
use crate::input::{self, InputError, labs};
use crate::progress::{self, Bar};
use crate::threads::threads;
use crate::{CommandError, ExitStatus, remark};
use netsplit_explore::grade::Exercise;
use netsplit_explore::internal::{Answer, Assignment};
use netsplit_scenario::gallery;
use report::Report;
use schedule::Grade;
use solutions::{Content, Submission};
use std::io::{ErrorKind, Write};

/// Grades all solutions, and prints each grade as soon as those before it are known.
pub fn grade(how: &GradeArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let assignment = assignment(&how.exercise)?.with_seed(how.seed);
    let (table, submissions) = if let Some(path) = &how.table {
        let (table, submissions) = solutions::read_table(path, how).map_err(InputError::Unknown)?;
        (Some(table), submissions)
    } else {
        let Part { part, of } = how.part;
        let all = (0..).zip(how.solutions.iter().flat_map(|given| solutions::read(given, how, &assignment)));
        (None, all.filter(|(nth, _)| nth % of == part - 1).map(|(_, it)| it).collect())
    };
    let (answers, places) = distinct(&submissions);

    let mut report = Report::begin(how, &assignment, &submissions, table, out)?;
    let mut bar = Bar::new((answers.len() * assignment.batches()) as u64);
    let mut printed = 0;
    let written = schedule::grade_all(&assignment, &answers, threads(how.threads), |grades, batches| {
        while let Some(submission) = submissions.get(printed) {
            let unread;
            let grade = match (&submission.content, places[printed]) {
                (Content::Missing(reason) | Content::WrongInput(reason), _) => {
                    unread = Grade::unread(reason);
                    Some(&unread)
                }
                (Content::Answer(_), place) => grades[place].as_ref(),
            };
            let Some(grade) = grade else { break };
            progress::clear();
            report.row(submission, grade, out)?;
            out.flush()?;
            printed += 1;
        }
        bar.show_also_in_logs(batches as u64, format_args!("{printed}/{} solutions graded", submissions.len()));
        Ok(())
    });
    progress::clear();
    match written.and_then(|()| report.end(out)) {
        // Nobody knows the remaining grades, so this is no success.
        Err(error) if error.kind() == ErrorKind::BrokenPipe => return Ok(ExitStatus::Violated),
        written => written?,
    }
    let wrong = submissions.iter().filter_map(|it| match &it.content {
        Content::WrongInput(reason) => Some(format!("{}: {reason}", it.source)),
        _ => None,
    });
    match wrong.collect::<Vec<_>>().join("\nnetsplit: ") {
        none if none.is_empty() => Ok(if report.have_all_passed() { ExitStatus::Well } else { ExitStatus::Violated }),
        reasons => {
            out.flush()?;
            Err(InputError::Unknown(reasons).into())
        }
    }
}

fn assignment(given: &str) -> Result<Assignment, InputError> {
    let scenario = input::read(given)?.scenario;
    if let Some(lab) = labs::of(&scenario).transpose()? {
        if let Some(name) = lab.newer_address() {
            remark(&format!(
                "warning: this is {name} of an earlier release, and its own levels count. Today's are stricter: use \
                 `netsplit grade {name}` for those"
            ));
        }
        for (level, number) in lab.levels.iter().zip(1..) {
            if let Some(why) = level.checks.never_due(&level.options.test_with_repairs()) {
                remark(&format!("warning: in level {number}, {}", why.en));
            }
        }
        return Ok(Assignment::Lab(lab.into()));
    }
    let exercise = Exercise::new(scenario).ok_or_else(|| {
        let known = gallery::entries().filter_map(|entry| Exercise::new(entry.scenario().ok()?));
        let known: Vec<_> = known.map(|it| it.scenario().name.clone()).collect();
        InputError::Unknown(format!(
            "{} is no exercise: it has no exam with a `level`. The gallery has {}, and labs such as lab/echo",
            netsplit_text::words::quoted(given),
            known.join(", ")
        ))
    })?;
    if let Some(original) = exercise.namesake().filter(|original| exercise.difference(original).is_some()) {
        remark(&format!(
            "warning: this exercise has the name or the title of {}, but differs from it. If it is your own, remove its \
             `name` and change its title, or the page takes it for the gallery's",
            original.scenario().name
        ));
    }
    if let Some(newer) = exercise.newer_version() {
        let name = &newer.scenario().name;
        remark(&format!("warning: this is {name} of an earlier release, and its own exam counts. Today's is stricter"));
    }
    Ok(Assignment::Exercise(exercise.into()))
}

/// The different answers, and for each submission the place of its own. Equal answers get equal grades.
fn distinct(submissions: &[Submission]) -> (Vec<&Answer>, Vec<usize>) {
    let (mut answers, mut known) = (Vec::new(), std::collections::BTreeMap::new());
    let places = submissions.iter().map(|submission| match &submission.content {
        Content::Answer(answer) => *known.entry(answer).or_insert_with(|| {
            answers.push(answer);
            answers.len() - 1
        }),
        Content::Missing(_) | Content::WrongInput(_) => 0,
    });
    let places = places.collect();
    (answers, places)
}
