//! `cargo xtask test` and `cargo xtask lint`: set up, run every step, sum up. A failure does not stop the steps after it.

use std::collections::BTreeMap;
use std::process::{Command, ExitCode};
use std::sync::OnceLock;
use std::thread;
use std::time::{Duration, Instant};

use crate::args::TestOptions;
use crate::builds::Build;
use crate::counts::Counts;
use crate::project::{Project, in_ci};
use crate::report::{self, LeftOut, Row};
use crate::setup::{self, Need};
use crate::steps::{self, Action, Parser, Step};
use crate::tier::Tier;
use crate::{Failure, passed, process, slowest};

/// A step that has to run, with the digest of its inputs if its result is to be kept.
type Due = (&'static Step, Option<u64>);

/// The outcome of a set-up or a build, and its duration. The first step that needs it does the work, and others wait for that.
#[derive(Default)]
struct Preparation(OnceLock<(Result<(), Failure>, Duration)>);

impl Preparation {
    fn once(&self, work: impl FnOnce() -> Result<(), Failure>) -> Result<(), &Failure> {
        let (outcome, _) = self.0.get_or_init(|| {
            let start = Instant::now();
            (work(), start.elapsed())
        });
        outcome.as_ref().copied()
    }

    /// `None` if no step has needed it.
    fn elapsed(&self) -> Option<Duration> {
        self.0.get().map(|(_, elapsed)| *elapsed)
    }
}

/// Runs those of a command's `own` steps that the options choose.
pub fn run_steps(project: &Project, own: &'static [Step], options: &TestOptions) -> Result<ExitCode, Failure> {
    let start = Instant::now();
    let (mut rows, mut due) = (Vec::new(), Vec::<Due>::new());
    for step in chosen(own, options)? {
        // A filter runs only a part of a step.
        let inputs = if options.filter.is_some() { None } else { passed::digest(project, step.inputs) };
        let passed = inputs.and_then(|inputs| passed::before(project, step.name, options.tier, inputs));
        match passed {
            Some(passed) if !options.runs_all() => {
                rows.push(Row { step: step.name, counts: Counts { passed, failed: 0 }, elapsed: None })
            }
            _ => due.push((step, inputs)),
        }
    }
    let needs = due.iter().flat_map(|(step, _)| step.all_needs()).map(|need| (need, Preparation::default())).collect();
    let builds = due.iter().flat_map(|(step, _)| step.builds).map(|build| (*build, Preparation::default())).collect();
    let runner = Runner { project, options, needs, builds };
    // At once, because it may ask for a password.
    setup::install_packages(project, &Vec::from_iter(runner.needs.keys().copied()));
    let for_packages = start.elapsed();
    rows.extend(runner.run_all(&due));
    let for_tools: Duration = runner.needs.values().filter_map(Preparation::elapsed).sum();
    let mut prepared = vec![("set-up", for_packages + for_tools)];
    prepared.extend(runner.builds.iter().filter_map(|(build, it)| Some((build.name(), it.elapsed()?))));
    rows.sort_by_key(|row| steps::all().position(|step| step.name == row.step));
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
    let is_left_out = |step: &&Step| step.tier <= options.tier.max(Tier::All) && ran().all(|row| row.step != step.name);
    let long_tests = own.iter().any(|step| step.tier == Tier::Long) && !options.has_long_tests();
    let left_out = LeftOut { steps: own.iter().filter(is_left_out).map(|step| step.name).collect(), long_tests };
    report::close(&prepared, &rows, &left_out, start.elapsed());
    // Choosing no test must not look like success.
    Ok(ExitCode::from(u8::from(all.failed > 0 || all.passed == 0)))
}

fn chosen(own: &'static [Step], options: &TestOptions) -> Result<Vec<&'static Step>, Failure> {
    let resolved =
        |names: &[String]| names.iter().map(|name| Ok(steps::named(name)?.name)).collect::<Result<Vec<_>, Failure>>();
    let (only, skip) = (resolved(&options.only)?, resolved(&options.skip)?);
    let is_wanted = |step: &Step| {
        if !only.is_empty() {
            only.contains(&step.name)
        } else if options.quick || options.filter.is_some() {
            ["fmt", "native"].contains(&step.name)
        } else {
            (options.lint || own.iter().any(|it| it.name == step.name)) && step.tier <= options.tier
        }
    };
    let fits_filter = |step: &Step| options.filter.is_none() || matches!(step.action, Action::Tests(..));
    Ok(steps::all().filter(|step| is_wanted(step) && !skip.contains(&step.name) && fits_filter(step)).collect())
}

/// What the steps of one command share.
struct Runner<'a> {
    project: &'a Project,
    options: &'a TestOptions,
    /// Each is met when a step first has it. So the native tests compile while the browser's tools are installed.
    needs: BTreeMap<Need, Preparation>,
    builds: BTreeMap<Build, Preparation>,
}

impl Runner<'_> {
    /// Cargo builds one thing at a time in a folder, and many steps leave a core idle. So two threads share the steps: one has
    /// the native ones and then those with the command, the other has the browser's and then the lints.
    fn run_all(&self, due: &[Due]) -> Vec<Row> {
        let (mut native, mut browser, mut lints, mut with_command) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
        for due @ (step, _) in due {
            if steps::LINTS.iter().any(|lint| lint.name == step.name) {
                lints.push(due);
            } else if !step.all_needs().any(|need| need == Need::WasmBindgen) {
                native.push(due);
            } else if step.builds.contains(&Build::Command) {
                with_command.push(due);
            } else {
                // What is built for the browser has folders of its own, as the lints have.
                browser.push(due);
            }
        }
        let in_turn = |steps: &[&Due]| Vec::from_iter(steps.iter().map(|(step, inputs)| self.timed(step, *inputs)));
        // Both threads wait for these, so that only one step at a time drives the page.
        let of_browser = OnceLock::new();
        let after_browser = |steps: &[&Due]| {
            of_browser.get_or_init(|| in_turn(&browser));
            in_turn(steps)
        };
        let rows = thread::scope(|scope| {
            let beside = scope.spawn(|| after_browser(&lints));
            let mut rows = in_turn(&native);
            rows.extend(after_browser(&with_command));
            rows.extend(beside.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
            rows
        });
        rows.into_iter().chain(of_browser.into_inner().into_iter().flatten()).collect()
    }

    /// Runs a step, and keeps that it has passed on these `inputs`. Its time is without its builds.
    fn timed(&self, step: &Step, inputs: Option<u64>) -> Row {
        report::heading(&format!("{}: {}", step.name, step.about));
        let _ = std::fs::remove_file(self.project.log(step.name)); // of an earlier run
        let ready = self.prepare(step);
        let start = Instant::now();
        let counts = match ready {
            Ok(()) => self.run(step),
            Err(counts) => counts,
        };
        let (Counts { passed, failed }, elapsed) = (counts, start.elapsed());
        report::of_step(step.name, &format!("{passed} passed, {failed} failed in {}", report::seconds(elapsed)));
        if let Some(inputs) = inputs {
            passed::keep(self.project, step.name, self.options.tier, counts, step.inputs, inputs);
        }
        Row { step: step.name, counts, elapsed: Some(elapsed) }
    }

    /// Builds what a step needs. If the step cannot run, this says why, and the error is how the step counts.
    fn prepare(&self, step: &Step) -> Result<(), Counts> {
        let missing = |optional| {
            let mut needs = step.all_needs().filter(|need| need.is_optional(in_ci()) == optional);
            needs.find_map(|need| self.needs[&need].once(|| setup::ensure(self.project, need)).err())
        };
        if let Some(failure) = missing(true) {
            report::of_step(step.name, &format!("left out: {failure}"));
            return Err(Counts::default());
        }
        let unbuilt = || step.builds.iter().find_map(|build| self.built(*build).err());
        missing(false).or_else(unbuilt).map_or(Ok(()), |failure| {
            report::of_step(step.name, &format!("cannot run: {failure}"));
            Err(Counts::FAIL)
        })
    }

    fn built(&self, build: Build) -> Result<(), &Failure> {
        self.builds[&build].once(|| {
            let _ = std::fs::remove_file(self.project.log(build.name())); // of an earlier run
            build.run(self.project)
        })
    }

    fn run(&self, step: &Step) -> Counts {
        let Runner { project, options, .. } = *self;
        let outcome = match step.action {
            Action::Lint(command) => run_lint(project, step, command(project)),
            Action::Tests(command, parser) => command(project, options)
                .and_then(|tests| run_tests(project, step, tests, parser, options.filter.as_deref())),
            Action::Look(look) => look(project).map(|table| {
                print!("{table}");
                Counts::PASS
            }),
        };
        outcome.unwrap_or_else(|failure| {
            println!("{failure}");
            Counts::FAIL
        })
    }
}

fn run_lint(project: &Project, step: &Step, lint: Command) -> Result<Counts, Failure> {
    report::command(step.name, &process::shown(&lint));
    process::succeed(lint, &project.log(step.name)).map(|()| Counts::PASS)
}

fn run_tests(
    project: &Project,
    step: &Step,
    tests: Command,
    parser: Parser,
    filter: Option<&str>,
) -> Result<Counts, Failure> {
    report::command(step.name, &process::shown(&tests));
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
    use crate::steps::{LINTS, SUITES};

    fn names(filter: Option<&str>, only: &[&str], skip: &[&str]) -> Result<Vec<&'static str>, Failure> {
        let owned = |names: &[&str]| names.iter().map(|&name| name.to_owned()).collect();
        let options = TestOptions {
            filter: filter.map(ToOwned::to_owned),
            only: owned(only),
            skip: owned(skip),
            ..TestOptions::default()
        };
        Ok(chosen(SUITES, &options)?.into_iter().map(|step| step.name).collect())
    }

    fn of_tier(own: &'static [Step], tier: Tier) -> Vec<&'static Step> {
        chosen(own, &TestOptions { tier, ..TestOptions::default() }).expect("no step is named")
    }

    #[test]
    fn each_step_belongs_to_one_command_and_only_long_builds_the_released_page() {
        assert_eq!(of_tier(LINTS, Tier::Native).len(), LINTS.len());
        assert_eq!(of_tier(SUITES, Tier::Long).len(), SUITES.len());
        assert!(of_tier(SUITES, Tier::All).iter().all(|step| !step.builds.contains(&Build::ReleasedPage)));
        assert!(of_tier(SUITES, Tier::All).iter().any(|step| step.name == "page"));
    }

    #[test]
    fn the_lints_can_join_the_tests_of_a_tier() {
        let options = TestOptions { lint: true, tier: Tier::All, ..TestOptions::default() };
        let both = chosen(SUITES, &options).expect("no step is named");
        assert_eq!(both.len(), LINTS.len() + of_tier(SUITES, Tier::All).len());
    }

    #[test]
    fn the_first_tier_needs_only_rustup_and_node() {
        let needs = Vec::from_iter(of_tier(SUITES, Tier::Native).into_iter().flat_map(Step::all_needs));
        assert_eq!(needs, [Need::WasiTarget, Need::Node]);
    }

    #[test]
    fn in_ci_no_linter_is_left_out() {
        let optional = |in_ci| LINTS.iter().flat_map(Step::all_needs).filter(|need| need.is_optional(in_ci)).count();
        assert_eq!((optional(true), optional(false)), (0, 3));
    }

    #[test]
    fn any_step_can_be_named() {
        assert_eq!(names(None, &["size", "example"], &[]), Ok(vec!["clippy", "size"]));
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
        let steps = chosen(SUITES, &TestOptions { quick: true, ..TestOptions::default() }).expect("no step is named");
        assert_eq!(steps.iter().map(|step| step.name).collect::<Vec<_>>(), ["fmt", "native"]);
    }

    #[test]
    fn every_step_is_a_job_of_the_weekly_workflow() {
        let workflow = include_str!("../../../.github/workflows/long.yml");
        let listed = workflow.lines().skip_while(|line| line.trim() != "step:").skip(1);
        let jobs: Vec<_> = listed.map_while(|line| line.trim().strip_prefix("- ")).collect();
        assert_eq!(jobs, Vec::from_iter(SUITES.iter().map(|step| step.name)));
    }

    #[test]
    fn the_help_names_every_step() {
        let help = crate::args::HELP.split_whitespace().collect::<Vec<_>>().join(" ");
        for own in [LINTS, SUITES] {
            let listed: Vec<_> = own.iter().map(|step| step.name).collect();
            assert!(help.contains(&format!("Steps: {} cargo", listed.join(", "))));
        }
    }
}
