//! `netsplit grade`: grades solutions against the teacher's exercise or lab.
//!
//! `owner.rs` matches uploads to students, `points.rs` turns levels into points, and `table.rs` writes the marks.

mod absent;
mod archive;
mod class;
mod encoding;
mod feedback;
mod file;
mod folder;
mod form;
mod links;
mod main_file;
mod maximum;
mod names;
mod owner;
mod points;
mod processes;
mod project;
mod reader;
mod report;
mod roster;
mod same;
mod schedule;
mod solutions;
mod staged;
mod table;
pub mod trial;

use crate::args::{GradeArgs, Part};
use crate::input::{self, InputError, labs};
use crate::progress::{self, Bar};
use crate::threads::threads;
use crate::{CommandError, ExitStatus, list, remark, terminal};
use netsplit_run::Scenario;
use netsplit_search::grade::{Answer, Assignment, Exercise};
use points::Scale;
pub use processes::skipped_levels;
use reader::Reader;
use report::Report;
use schedule::Grade;
use solutions::{Content, Submission};
use std::io::{ErrorKind, Write};

/// Grades all solutions, and prints each grade as soon as those before it are known.
pub fn grade(how: &GradeArgs, out: &mut impl Write) -> Result<ExitStatus, CommandError> {
    let assignment = assignment(&how.exercise)?.with_seed(how.seed);
    let scale = Scale::new(&assignment, how).map_err(InputError::Unknown)?;
    match &assignment {
        _ if !how.processes => {}
        Assignment::Lab(lab) => processes::announce(lab)?,
        Assignment::Exercise(_) => {
            return Err(InputError::Unknown("--processes needs a lab: an exercise takes scripts".to_owned()).into());
        }
    }
    let reader = Reader { assignment: &assignment, processes: how.processes, command: how.command.as_deref() };
    let (table, mut all) = if let Some(path) = &how.table {
        let (table, all) = class::read_table(path, how, &reader).map_err(InputError::Unknown)?;
        (Some(table), all)
    } else {
        (None, how.solutions.iter().flat_map(|given| class::read(given, how, &reader)).collect())
    };
    let same = same::mark(&mut all, &assignment);
    let Part { part, of } = how.part;
    let submissions: Vec<_> = (0..).zip(all).filter(|(nth, _)| nth % of == part - 1).map(|(_, it)| it).collect();

    let mut report = Report::begin(how, &assignment, &submissions, table, scale, out)?;
    let written = grade_in_order(&assignment, &submissions, how, &mut report, out);
    progress::clear();
    if let (Err(_), Some(path)) = (&written, &how.table) {
        remark(&format!("warning: grading has stopped early, so nothing is written to {path}"));
    }
    if written.is_err() && terminal::is_closed() {
        // Nobody knows the remaining grades, so this is no success.
        return Ok(ExitStatus::Violated);
    }
    written?;
    report.end(&same, out)?;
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

fn grade_in_order(
    assignment: &Assignment,
    submissions: &[Submission],
    how: &GradeArgs,
    report: &mut Report<'_>,
    out: &mut impl Write,
) -> Result<(), CommandError> {
    let (answers, places) = distinct(submissions);
    let known = |nth: usize, grades: &[Option<Grade>]| match &submissions.get(nth)?.content {
        Content::Missing(reason) => Some(Grade::zero(reason)),
        Content::Ungraded(reason) | Content::WrongInput(reason) => Some(Grade::unread(reason)),
        Content::Answer(_) => grades[places[nth]].clone(),
        Content::Process(_) => None,
    };
    let mut print = |report: &mut Report<'_>, grade: Grade| {
        progress::clear();
        let submission = &submissions[report.rows()];
        report.row(submission, &grade.doubted(&submission.doubts, assignment.levels().len()), out)?;
        out.flush()?;
        // Without a table, the other grades would reach nobody.
        let is_unheard = terminal::is_closed() && how.table.is_none() && report.rows() < submissions.len();
        if is_unheard { Err(std::io::Error::from(ErrorKind::BrokenPipe)) } else { Ok(()) }
    };
    let work = answers.len() * assignment.batches();
    let mut bar = Bar::new(work as u64);
    let grades = schedule::grade_all(assignment, &answers, threads(how.threads), !how.no_shrink, |grades, batches| {
        while let Some(grade) = known(report.rows(), grades) {
            print(report, grade)?;
        }
        let words = match submissions.len() {
            1 => place_of(batches, assignment),
            all => format!("{}/{all} solutions graded, {}% of the work", report.rows(), 100 * batches / work.max(1)),
        };
        bar.show_also_in_logs(batches as u64, words);
        Ok(())
    })?;
    progress::clear();
    // Real processes come last, because the simulation's threads would slow them.
    while let Some(submission) = submissions.get(report.rows()) {
        let grade = match (&submission.content, assignment) {
            (Content::Process(process), Assignment::Lab(lab)) => process.grade(lab)?,
            _ => known(report.rows(), &grades).expect("only labs take processes, and all else is graded"),
        };
        print(report, grade)?;
    }
    Ok(())
}

/// Names the level and the test that follow so many passed batches.
fn place_of(batches: usize, assignment: &Assignment) -> String {
    let levels = assignment.levels();
    for (level, title) in levels.iter().enumerate() {
        let own = assignment.batches_of(level);
        if own.contains(&batches) {
            let (number, test, title) = (level + 1, batches - own.start + 1, netsplit_text::line(&title.en));
            return format!("level {number} of {} ({title}), test {test} of {}", levels.len(), own.len());
        }
    }
    "the tests are over".to_owned()
}

fn assignment(given: &str) -> Result<Assignment, InputError> {
    assignment_of(input::read(given)?.scenario)?.ok_or_else(|| {
        let known: Vec<_> = list::exercises().into_iter().map(|(name, _)| name).collect();
        InputError::Unknown(format!(
            "{} is no exercise: it has no exam with a `level`. The gallery has {}, and labs such as lab/echo",
            netsplit_text::words::quoted(given),
            known.join(", ")
        ))
    })
}

/// The exercise or the lab that a scenario belongs to. Warns of what its teacher may not expect.
pub fn assignment_of(scenario: Scenario) -> Result<Option<Assignment>, InputError> {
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
        return Ok(Some(Assignment::Lab(lab.into())));
    }
    let Some(exercise) = Exercise::new(scenario) else { return Ok(None) };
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
    Ok(Some(Assignment::Exercise(exercise.into())))
}

/// The different answers, and for each submission the place of its own. Equal answers get equal grades.
fn distinct(submissions: &[Submission]) -> (Vec<&Answer>, Vec<usize>) {
    let (mut answers, mut known) = (Vec::new(), std::collections::BTreeMap::new());
    let places = submissions.iter().map(|submission| match &submission.content {
        Content::Answer(answer) => *known.entry(answer).or_insert_with(|| {
            answers.push(answer);
            answers.len() - 1
        }),
        Content::Process(_) | Content::Missing(_) | Content::Ungraded(_) | Content::WrongInput(_) => 0,
    });
    let places = places.collect();
    (answers, places)
}
