//! Checks the solution of an exercise or a lab. Workers play the batches of the grader that `netsplit grade` has, too.

use super::editor_state::key_of;
use super::exam::Exam;
use super::exercise_origin::{Origin, to_check};
use super::programs::most_workers;
use super::site_files::{self, SitePath};
use super::worker_pool::WorkerPool;
use crate::worker::GradeTask;
use netsplit_explore::grade::{Exercise, Failure, Grading};
use netsplit_explore::internal::{Answer, Assignment};
use netsplit_scenario::Scenario;
use netsplit_scenario::internal::lab::{self, Cost, Costs, LabFile};
use netsplit_text::Bilingual;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;

/// An exercise, and the user's progress in it.
#[derive(Default)]
pub(crate) struct ExerciseRunner {
    /// The scenario as it was opened.
    opened: Option<Scenario>,
    /// The original from beside the page, once it has come or failed to.
    loaded: Rc<RefCell<Option<Option<Exercise>>>>,
    /// What is checked.
    assignment: Option<Assignment>,
    pub origin: Origin,
    /// Under which the browser keeps the passed levels.
    exam: Exam,
    /// So many levels have been passed at best, on this browser.
    pub best: usize,
    /// The same for its earlier versions.
    pub best_earlier: usize,
    /// The script of the latest check, and its results.
    checked: Option<(String, Grading<Failure>)>,
    /// What its batches have cost.
    costs: BTreeMap<usize, Costs>,
    pool: WorkerPool,
}

impl ExerciseRunner {
    /// Turns to the exercise of the scenario in the editor if it has one, or to its `lab` once that is loaded.
    pub fn follow(&mut self, opened: Option<&Scenario>, lab: Option<&LabFile>) {
        if let Some(opened) = opened.filter(|opened| lab::origin(opened).is_some()) {
            return self.follow_lab(opened, lab);
        }
        if self.opened.as_ref() == opened && self.lab().is_none() {
            return;
        }
        (self.opened, self.loaded) = (opened.cloned(), Rc::default());
        let Some(open) = self.opened.clone().and_then(Exercise::new) else {
            return self.turn_to(None, Exam::default());
        };
        let Some(path) = SitePath::of_scenario(open.scenario()) else { return self.compare(open.namesake()) };
        if self.exam.name != key_of(open.scenario()) {
            let exam = Exam::of_exercise(open.scenario(), &Origin::Loading);
            self.turn_to(Some(Assignment::Exercise(open.into())), exam);
        }
        self.origin = Origin::Loading;
        let loaded = self.loaded.clone();
        spawn_local(async move { drop(loaded.replace(Some(load(&path).await))) });
    }

    /// A lab needs no comparison: what a link names is loaded, and what it holds has no original.
    fn follow_lab(&mut self, opened: &Scenario, lab: Option<&LabFile>) {
        if self.opened.is_some() || self.lab() != lab {
            (self.opened, self.loaded) = Default::default();
            let exam = lab.map(|lab| Exam::of_lab(lab, key_of(opened))).unwrap_or_default();
            self.turn_to(lab.map(|lab| Assignment::Lab(lab.clone().into())), exam);
            self.origin = match lab {
                Some(lab) if lab.address.is_none() => Origin::Unknown,
                Some(lab) if lab.newer_address().is_some() => Origin::EarlierLab,
                _ => Origin::Original,
            };
        }
    }

    /// Decides what is checked.
    fn compare(&mut self, original: Option<Exercise>) {
        let Some(open) = self.opened.clone().and_then(Exercise::new) else { return };
        let (exercise, origin) = to_check(open, original);
        let exam = Exam::of_exercise(exercise.scenario(), &origin);
        let is_same = self.exam == exam && self.exercise().is_some_and(|it| it.difference(&exercise).is_none());
        let assignment = Some(Assignment::Exercise(exercise.into()));
        if !is_same {
            self.turn_to(assignment, exam);
        } else if matches!(origin, Origin::Original | Origin::OtherRun) {
            self.assignment = assignment;
        }
        self.origin = origin;
    }

    fn turn_to(&mut self, assignment: Option<Assignment>, exam: Exam) {
        let passed = exam.passed();
        self.best_earlier = passed.earlier;
        self.best = assignment.as_ref().map_or(0, |it| passed.levels.min(it.levels().len()));
        (self.assignment, self.exam, self.checked, self.pool) = (assignment, exam, None, WorkerPool::default());
    }

    fn exercise(&self) -> Option<&Exercise> {
        if let Some(Assignment::Exercise(exercise)) = &self.assignment { Some(exercise) } else { None }
    }
    /// The lab, if one is checked.
    pub fn lab(&self) -> Option<&LabFile> {
        if let Some(Assignment::Lab(lab)) = &self.assignment { Some(lab) } else { None }
    }
    /// What each level is called; none if there is nothing to check.
    pub fn levels(&self) -> Vec<Bilingual> {
        self.assignment.as_ref().map(Assignment::levels).unwrap_or_default()
    }
    /// The worst figure of the latest check at a level.
    pub fn cost(&self, level: usize, cost: Cost) -> Option<u64> {
        let (batches, last) = (self.assignment.as_ref()?.batches_of(level), self.grading()?.batches_passed());
        self.costs.range(batches).filter(|(batch, _)| **batch <= last).map(|(_, costs)| costs[cost as usize]).max()
    }
    /// Its name, if it comes with Netsplit.
    pub fn name(&self) -> Option<&str> {
        let scenario = self.exercise()?.scenario();
        let is_original = matches!(self.origin, Origin::Original | Origin::OtherRun);
        (is_original && !scenario.name.starts_with(site_files::PREFIX)).then_some(&scenario.name)
    }
    /// So many levels have been passed in the latest check.
    pub fn passed(&self) -> usize {
        self.grading().map_or(0, Grading::levels_passed)
    }
    /// Why the next one was not.
    pub fn failure(&self) -> Option<&Failure> {
        self.grading()?.failure()
    }
    fn grading(&self) -> Option<&Grading<Failure>> {
        self.checked.as_ref().map(|(_, grading)| grading)
    }
    /// So many levels are shown as passed: those of the latest check, or before any, those of earlier visits.
    pub fn shown_as_passed(&self) -> usize {
        if self.checked.is_some() { self.passed() } else { self.best }
    }
    /// Whether the latest check was of another script than this one.
    pub fn is_outdated(&self, text: &str) -> bool {
        self.checked.as_ref().is_some_and(|(checked, _)| checked != text)
    }
    /// Whether a check is running.
    pub fn is_busy(&self) -> bool {
        self.pool.is_active()
    }
    /// How much of the level is done, of a hundred.
    pub fn progress(&self) -> usize {
        let Some((assignment, grading)) = self.assignment.as_ref().zip(self.grading()) else { return 0 };
        let batches = assignment.batches_of(grading.levels_passed());
        (grading.batches_passed() - batches.start) * 100 / batches.len().max(1)
    }

    /// Checks the answer that is this text, from the first level on.
    pub fn begin(&mut self, text: &str, answer: Answer) {
        let Some(assignment) = self.assignment.as_ref().filter(|_| self.origin != Origin::Loading) else { return };
        self.checked = Some((text.to_owned(), assignment.grading()));
        self.costs.clear();
        self.pool.stop();
        let nodes = self.lab().and_then(|lab| lab.levels.iter().map(|level| level.options.test.nodes).max());
        let task = |part, of| GradeTask::new(assignment, answer.clone(), part as usize, of as usize);
        self.pool = WorkerPool::at_most(most_workers(nodes), task);
    }
    /// The error that ended the check, untranslated.
    pub fn failed(&self) -> Option<&str> {
        self.pool.failed.as_deref()
    }
    /// Breaks off.
    pub fn stop(&mut self) {
        self.pool.stop();
    }

    /// Reads the workers' messages, and takes the original if it has come; true if there is something new.
    pub fn listen(&mut self) -> bool {
        if let Some(original) = self.loaded.take() {
            self.compare(original);
            return true;
        }
        let (Some(_), Some((_, grading))) = (self.pool.listen(), &mut self.checked) else { return false };
        let before = grading.levels_passed();
        for graded in self.pool.graded.drain(..) {
            grading.record(graded.batch, graded.failure);
            self.costs.extend(graded.costs.map(|costs| (graded.batch, costs)));
        }
        if grading.is_over() {
            self.pool.stop();
        }
        if grading.levels_passed() > before {
            self.best = self.best.max(grading.levels_passed());
            self.exam.pass(grading.levels_passed());
        }
        true
    }
}

async fn load(path: &SitePath) -> Option<Exercise> {
    Exercise::new(site_files::scenario(path, &site_files::text(path).await.ok()?).await.ok()?)
}
