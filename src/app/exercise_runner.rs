//! Tests the solution of an exercise. Workers run it with more faults at each level, until a run violates a property or
//! all levels pass.

use super::browser;
use super::lab::Lab;
use super::worker_pool::WorkerPool;
use crate::worker::{Found, Task};
use netsplit_scenario::{Scenario, file};
use netsplit_script::read;

/// So many runs must be without fault at each level.
const RUNS: u64 = 200;

/// An exercise, and the user's progress in it.
#[derive(Default)]
pub(crate) struct ExerciseRunner {
    /// The exercise as it was opened; a run that was found is a part of it.
    base: Option<Scenario>,
    /// The kinds of faults at each level.
    pub levels: Vec<&'static [&'static str]>,
    /// So many levels have been passed, this time...
    pub passed: usize,
    /// ...and at best, on this browser.
    pub best: usize,
    /// The run that broke a promise.
    pub found: Option<Found>,
    pool: WorkerPool,
    /// What is being judged.
    text: String,
}

impl ExerciseRunner {
    /// Turns to the exercise of the current run, if it has one.
    pub fn follow(&mut self, lab: &Lab) {
        let scenario = lab.session().scenario();
        let known = self.base.as_ref().map(Scenario::exam);
        if known == Some(scenario.exam()) || (known.is_none() && scenario.exam().is_none()) {
            return;
        }
        let levels = scenario.exam().and_then(|exam| read(exam).ok()).map(|exam| exam.levels).unwrap_or_default();
        let base = scenario.exam().is_some().then(|| scenario.clone());
        *self = ExerciseRunner { levels, ..ExerciseRunner::default() };
        self.best = base.as_ref().and_then(|base| recall(&base.name)).unwrap_or(0);
        self.base = base;
    }
    /// Whether there is an exercise.
    pub fn is_there(&self) -> bool {
        !self.levels.is_empty()
    }
    /// Its name, if it comes with Netsplit.
    pub fn name(&self) -> &str {
        self.base.as_ref().map_or("", |base| &base.name)
    }
    /// Whether a test is running.
    pub fn is_busy(&self) -> bool {
        self.pool.is_active()
    }
    /// How much of the level is done, of a hundred.
    pub fn progress(&self) -> u64 {
        self.pool.done.iter().map(|done| done[0]).sum::<u64>().min(RUNS) * 100 / RUNS
    }

    /// Judges a script, from the first level on.
    pub fn begin(&mut self, text: &str) {
        (self.passed, self.found, self.text) = (0, None, text.to_owned());
        self.begin_level();
    }
    /// The error that ended the test, untranslated.
    pub fn failed(&self) -> Option<&str> {
        self.pool.failed.as_deref()
    }
    /// Breaks off.
    pub fn stop(&mut self) {
        self.pool.stop();
    }

    fn begin_level(&mut self) {
        self.pool.stop();
        let (Some(base), Some(kinds)) = (&self.base, self.levels.get(self.passed)) else { return };
        let scenario = file::print(&base.clone().with_script(&self.text));
        let only = kinds.join(",");
        self.pool = WorkerPool::spawn(|part, of| {
            let (scenario, only, runs) = (scenario.clone(), Some(only.clone()), Some(RUNS.div_ceil(of)));
            Task::Hunt { scenario, condition: None, part, of, only, branches: false, runs }
        });
    }

    /// Reads the workers' messages; true if there is something new.
    pub fn listen(&mut self) -> bool {
        let Some(mut found) = self.pool.listen() else { return false };
        if let Some(found) = found.pop() {
            self.found = Some(found);
            self.pool.stop();
        } else if self.pool.is_done() {
            self.pass();
        }
        true
    }

    fn pass(&mut self) {
        self.passed += 1;
        if self.passed > self.best {
            self.best = self.passed;
            if !self.name().is_empty() {
                browser::remember(&format!("exercise.{}", self.name()), &self.best.to_string());
            }
        }
        self.begin_level();
    }
}

fn recall(name: &str) -> Option<usize> {
    browser::recall(&format!("exercise.{name}"))?.parse().ok()
}
