//! `cargo xtask test`: set up, run every step, sum up. A failure does not stop the steps after it.

use std::collections::BTreeMap;
use std::process::{Command, ExitCode};
use std::thread;
use std::time::Instant;

use crate::args::TestOptions;
use crate::counts::Counts;
use crate::project::Project;
use crate::report::{self, LeftOut, Row};
use crate::setup::{self, Need};
use crate::steps::{Action, Parser, STEPS, Step};
use crate::{Failure, dist, passed, process, slowest, steps};

/// Needs that could not be met, and why.
type Unmet = BTreeMap<Need, Failure>;

pub fn test(project: &Project, options: &TestOptions) -> Result<ExitCode, Failure> {
    let start = Instant::now();
    let steps = chosen(options)?;
    let files = if options.runs_all() { None } else { passed::files(project) };
    let (mut rows, mut left) = (Vec::new(), Vec::new());
    for step in steps {
        match files.and_then(|files| passed::before(project, step.name, files)) {
            Some(passed) => rows.push(Row { step: step.name, counts: Counts { passed, failed: 0 }, elapsed: None }),
            None => left.push(step),
        }
    }
    let unmet = set_up(project, &left);
    let mut prepared = vec![("set-up", start.elapsed())];
    // Cargo builds one thing at a time in a folder, and many steps leave a core idle. The page has a folder of its own.
    let (with_page, others): (Vec<&Step>, Vec<&Step>) = left.iter().partition(|step| step.needs.contains(&Need::Trunk));
    // What needs both builds comes last, so that no step waits for Cargo's lock.
    let (last, of_page): (Vec<&Step>, Vec<&Step>) =
        with_page.iter().partition(|step| step.needs.contains(&Need::Command));
    let run_all = |steps: &[&Step], unmet: &Unmet| -> Vec<Row> {
        steps.iter().map(|step| timed(project, step, options, unmet, files)).collect()
    };
    thread::scope(|scope| {
        let page = scope.spawn(|| {
            let start = Instant::now();
            let unmet = build_page(project, &with_page, unmet.clone());
            (start.elapsed(), run_all(&of_page, &unmet), unmet)
        });
        rows.extend(run_all(&others, &unmet));
        let (building, page_rows, unmet) = page.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic));
        prepared.extend((!with_page.is_empty()).then_some(("building the page", building)));
        rows.extend(page_rows);
        rows.extend(run_all(&last, &unmet));
    });
    rows.sort_by_key(|row| STEPS.iter().position(|step| step.name == row.step));
    let all: Counts = rows.iter().map(|row| row.counts).sum();
    if all.total() == 0 {
        report::heading("no test ran: nothing that is here has that name");
    }
    let output = |row: &Row| Some((row.step, std::fs::read_to_string(project.log(row.step)).ok()?));
    let ran = || rows.iter().filter(|row| row.counts.total() > 0);
    report::slowest(&slowest::slowest(&Vec::from_iter(ran().filter(|row| row.elapsed.is_some()).filter_map(output))));
    // A step may have failed half an hour ago, and CI may show only the end of the output.
    for (step, output) in rows.iter().filter(|row| row.counts.failed > 0).filter_map(output) {
        report::reminder(step, &output);
    }
    let left_out = LeftOut { steps: STEPS.len() - ran().count(), long_tests: !options.has_long_tests() };
    report::close(&prepared, &rows, &left_out, start.elapsed());
    // Choosing no test must not look like success.
    Ok(ExitCode::from(u8::from(all.failed > 0 || all.passed == 0)))
}

fn chosen(options: &TestOptions) -> Result<Vec<&'static Step>, Failure> {
    let unknown = |name: &&String| STEPS.iter().all(|step| step.name != name.as_str());
    if let Some(name) = options.only.iter().chain(&options.skip).find(unknown) {
        let names: Vec<_> = STEPS.iter().map(|step| step.name).collect();
        return Err(format!("no step is called `{name}`; there are: {}", names.join(", ")));
    }
    let named = |names: &[String], step: &Step| names.iter().any(|name| name == step.name);
    let by_default = |step: &Step| {
        let all = !options.quick && options.filter.is_none();
        all || ["fmt", "native"].contains(&step.name)
    };
    let fits_filter = |step: &Step| options.filter.is_none() || matches!(step.action, Action::Tests(..));
    Ok(STEPS
        .iter()
        .filter(|step| if options.only.is_empty() { by_default(step) } else { named(&options.only, step) })
        .filter(|step| !named(&options.skip, step) && fits_filter(step))
        .collect())
}

fn set_up(project: &Project, steps: &[&Step]) -> Unmet {
    let start = Instant::now();
    report::heading("set-up");
    let mut needs: Vec<Need> = steps.iter().flat_map(|step| step.needs).copied().collect();
    needs.sort_unstable();
    needs.dedup();
    setup::install_packages(project, &needs);
    let unmet: Unmet = needs
        .into_iter()
        .filter_map(|need| setup::ensure(project, need).err().map(|failure| (need, failure)))
        .inspect(|(need, failure)| {
            let what = if need.is_extra() { "missing" } else { "FAILED" };
            report::note(&format!("{what}: {failure}"));
        })
        .collect();
    report::note(&report::seconds(start.elapsed()));
    unmet
}

/// Builds the released page, once for all these steps. If that fails, they cannot run.
fn build_page(project: &Project, steps: &[&Step], mut unmet: Unmet) -> Unmet {
    if steps.iter().any(|step| step.needs.iter().all(|need| !unmet.contains_key(need))) {
        report::heading("building the released page, beside the other steps");
        unmet.extend(dist::build_quietly(project).err().map(|failure| (Need::Trunk, failure)));
    }
    unmet
}

/// Runs a step, and keeps that it has passed on these `files`.
fn timed(project: &Project, step: &Step, options: &TestOptions, unmet: &Unmet, files: Option<u64>) -> Row {
    let start = Instant::now();
    report::heading(&format!("{}: {}", step.name, step.about));
    let counts = run(project, step, options, unmet);
    let (Counts { passed, failed }, elapsed) = (counts, start.elapsed());
    report::of_step(step.name, &format!("{passed} passed, {failed} failed in {}", report::seconds(elapsed)));
    if let Some(files) = files {
        passed::keep(project, step.name, counts, files);
    }
    Row { step: step.name, counts, elapsed: Some(elapsed) }
}

fn run(project: &Project, step: &Step, options: &TestOptions, unmet: &Unmet) -> Counts {
    let missing = |extra: bool| step.needs.iter().filter(move |need| need.is_extra() == extra);
    if let Some(failure) = missing(true).find_map(|need| unmet.get(need)) {
        report::of_step(step.name, &format!("left out: {failure}"));
        return Counts::default();
    }
    if let Some(failure) = missing(false).find_map(|need| unmet.get(need)) {
        report::of_step(step.name, &format!("cannot run: {failure}"));
        return Counts::FAIL;
    }
    let log = project.log(step.name);
    let _ = std::fs::remove_file(&log); // of an earlier run
    let outcome = build_command(project, step, options).and_then(|()| match step.action {
        Action::Lint(command) => run_lint(project, step, command(project)),
        Action::Tests(command, parser) => command(project, options)
            .and_then(|tests| run_tests(project, step, tests, parser, options.filter.as_deref())),
        Action::Look(look) => look(project).map(|table| {
            print!("{table}");
            Counts::PASS
        }),
    });
    outcome.unwrap_or_else(|failure| {
        println!("{failure}");
        Counts::FAIL
    })
}

/// Builds the command, if the step needs it. After the native tests there is nothing left to do.
fn build_command(project: &Project, step: &Step, options: &TestOptions) -> Result<(), Failure> {
    if !step.needs.contains(&Need::Command) {
        return Ok(());
    }
    let mut build = steps::cargo_test(project, options);
    build.arg("--no-run");
    run_lint(project, step, build).map(drop)
}

fn run_lint(project: &Project, step: &Step, lint: Command) -> Result<Counts, Failure> {
    report::of_step(step.name, &process::shown(&lint));
    let finished = process::run(lint, &project.log(step.name))?;
    if finished.success { Ok(Counts::PASS) } else { Err(explained(project, step, &finished.output)) }
}

fn run_tests(
    project: &Project,
    step: &Step,
    tests: Command,
    parser: Parser,
    filter: Option<&str>,
) -> Result<Counts, Failure> {
    report::of_step(step.name, &process::shown(&tests));
    let finished = process::run(tests, &project.log(step.name))?;
    let counts = parser(&finished.output).agreeing_with(finished.success);
    if counts.failed > 0 {
        println!("{}", explained(project, step, &finished.output));
    }
    if counts.total() == 0 && filter.is_none() {
        // Runners skip a file meant for another place without a word and with success: nothing run is nothing tested.
        return Err(format!("no test ran\n{}", explained(project, step, &finished.output)));
    }
    Ok(counts)
}

fn explained(project: &Project, step: &Step, output: &str) -> Failure {
    format!("{}\n    all of it: {}", report::excerpt(output), project.log(step.name).display())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(filter: Option<&str>, only: &[&str], skip: &[&str]) -> Result<Vec<&'static str>, Failure> {
        let owned = |names: &[&str]| names.iter().map(|&name| name.to_owned()).collect();
        let options = TestOptions {
            filter: filter.map(ToOwned::to_owned),
            only: owned(only),
            skip: owned(skip),
            ..TestOptions::default()
        };
        Ok(chosen(&options)?.into_iter().map(|step| step.name).collect())
    }

    #[test]
    fn all_steps_run_unless_some_are_named() {
        assert_eq!(names(None, &[], &[]).map(|all| all.len()), Ok(STEPS.len()));
        assert_eq!(names(None, &["page", "fmt"], &[]), Ok(vec!["fmt", "page"]));
        assert_eq!(names(None, &["page", "fmt"], &["page"]), Ok(vec!["fmt"]));
        assert!(names(None, &["everything"], &[]).is_err());
    }

    #[test]
    fn a_filter_runs_native_tests_unless_steps_are_named() {
        assert_eq!(names(Some("raft"), &[], &[]), Ok(vec!["native"]));
        assert_eq!(names(Some("raft"), &["page", "fmt"], &[]), Ok(vec!["page"]));
    }

    #[test]
    fn a_quick_run_builds_no_page() {
        let steps = chosen(&TestOptions { quick: true, ..TestOptions::default() }).expect("no step is named");
        assert_eq!(steps.iter().map(|step| step.name).collect::<Vec<_>>(), ["fmt", "native"]);
    }

    #[test]
    fn the_help_names_every_step() {
        let listed: Vec<_> = STEPS.iter().map(|step| step.name).collect();
        let help = crate::args::HELP.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(help.contains(&format!("Steps: {}", listed.join(", "))));
    }
}
