//! Plays every scenario of the gallery once, and lets all checks look at that run.
//! A further check implements [`Check`] and joins the list in `checks`. It needs no loop of its own.

mod outcomes;
mod replays;

use crate::{golden, labels, logs, narration, pipelines, true_pictures};
use netsplit_run::{Progress, Session, gallery, open};
use netsplit_sim::Time;
use std::collections::BTreeSet;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// A run stops so many times, at equal intervals.
const STOPS: u64 = 40;

/// A check of the gallery's runs. It fails by a panic, and the test then names it and the scenario.
pub trait Check {
    fn name(&self) -> &'static str {
        std::any::type_name::<Self>()
    }
    /// Called before a run's first event. Returns whether the check looks at this run.
    fn begin(&mut self, _run: &dyn Session) -> bool {
        true
    }
    fn after_event(&mut self, _run: &dyn Session) {}
    /// Called when the run has been played up to one of its `stops`.
    fn at_stop(&mut self, _run: &dyn Session, _stop: Time) {}
    fn at_end(&mut self, _run: &dyn Session) {}
    /// Called after the last run. Most checks assert here that they have met enough cases.
    fn finish(&mut self) {}
}

fn checks() -> Vec<Box<dyn Check>> {
    vec![
        Box::new(outcomes::ExpectationsAreMet),
        Box::new(outcomes::BugsFailAsExpected::default()),
        Box::new(outcomes::IntrosAreShortAndHaveAFault::default()),
        Box::new(outcomes::ImpliedModelsChangeNoVerdict::default()),
        Box::new(replays::LinksOpenAsTheSameRun),
        Box::new(replays::EditableSystemsPlayTheSameRun),
        Box::new(replays::ParityHashesAreCurrent::read()),
        Box::new(golden::GoldenFiles::default()),
        Box::new(narration::NoDeliveryIsSilent::default()),
        Box::new(labels::NotesHaveChinese),
        Box::new(labels::EvidenceHasChinese::default()),
        Box::new(labels::LabelsHaveChinese::default()),
        Box::new(labels::SystemsHaveChinese),
        Box::new(labels::TimersHaveActions::default()),
        Box::new(true_pictures::PicturesIgnoreTheFuture::default()),
        Box::new(true_pictures::ChosenValuesHadAMajority::default()),
        Box::new(true_pictures::ChainsAgreeOnCommittedUpdates::default()),
        Box::new(logs::LogsShowOnlyWhatHappened::default()),
        Box::new(pipelines::PipelinesShowWhatNodesHold),
    ]
}

#[test]
fn one_run_of_each_scenario_passes_all_checks() {
    let mut checks = checks();
    let mut failures = Vec::new();
    for entry in gallery::entries() {
        let name = entry.full_name();
        let mut run = open(entry.scenario().expect(&name)).expect(&name);
        let mut active = Active { scenario: &name, checks: checks.iter_mut().collect(), failures: &mut failures };
        play(&mut *run, &mut active);
    }
    // A check that has failed has not seen all its cases.
    checks.retain(|check| failures.iter().all(|failure| failure.check != check.name()));
    let mut active = Active { scenario: "the gallery", checks: checks.iter_mut().collect(), failures: &mut failures };
    active.each(|check| check.finish());
    let lines = Vec::from_iter(failures.iter().map(|failure| format!("{} fails {}", failure.scenario, failure.check)));
    assert!(lines.is_empty(), "\n{}", lines.join("\n"));
}

fn play(run: &mut dyn Session, active: &mut Active) {
    active.retain(|check| check.begin(run));
    for stop in stops(run) {
        loop {
            let before = run.cursor().events;
            let progress = run.advance(stop, 1);
            if run.cursor().events > before {
                active.each(|check| check.after_event(run));
            }
            if matches!(progress, Progress::Reached | Progress::Full) {
                break;
            }
        }
        active.each(|check| check.at_stop(run, stop));
    }
    active.each(|check| check.at_end(run));
}

fn stops(run: &dyn Session) -> BTreeSet<Time> {
    let until = run.scenario().until;
    (1..=STOPS).map(|stop| Time(until.0 * stop / STOPS)).chain([replays::link_time(run)]).collect()
}

struct Failure {
    scenario: String,
    check: &'static str,
}

/// The checks that look at one scenario. A check that fails is left out for the rest of that run, and the others go on.
struct Active<'a> {
    scenario: &'a str,
    checks: Vec<&'a mut Box<dyn Check>>,
    failures: &'a mut Vec<Failure>,
}

impl Active<'_> {
    /// Calls each check, and keeps those for which `call` returns true.
    fn retain(&mut self, call: impl Fn(&mut dyn Check) -> bool) {
        self.checks.retain_mut(|check| {
            catch_unwind(AssertUnwindSafe(|| call(check.as_mut()))).unwrap_or_else(|_| {
                println!("That was {} in {}.", check.name(), self.scenario);
                self.failures.push(Failure { scenario: self.scenario.to_owned(), check: check.name() });
                false
            })
        });
    }

    fn each(&mut self, call: impl Fn(&mut dyn Check)) {
        self.retain(|check| {
            call(check);
            true
        });
    }
}
