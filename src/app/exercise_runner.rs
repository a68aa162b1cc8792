//! Checks the solution of an exercise or a lab. Workers play the batches of the grader that `netsplit grade` has, too.
//!
//! A link can hold any exam under any name. So the open exercise is compared with its original: the gallery's, or the
//! file beside the page that its name stands for.
//!
//! That only informs an honest reader. A grade comes from the command, which takes nothing but the solution from a
//! link.

use super::editor_state::key_of;
use super::programs::most_workers;
use super::progress;
use super::site_files::{self, SitePath};
use super::worker_pool::WorkerPool;
use crate::worker::GradeTask;
use netsplit_explore::grade::{Difference, Exercise, Failure, Grading};
use netsplit_explore::internal::{Answer, Assignment};
use netsplit_scenario::Scenario;
use netsplit_scenario::internal::lab::{self, Cost, Costs, LabFile};
use netsplit_text::Bilingual;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;

/// How the open exercise stands to its original.
#[derive(Clone, Default, PartialEq, Debug)]
pub(crate) enum Origin {
    /// It is the original.
    #[default]
    Original,
    /// It has the original's name and exam in another run, such as one that a check has found. The original is checked.
    OtherRun,
    /// It is the original of an earlier release, and is checked by its own exam. This one has replaced it.
    Earlier(Box<Exercise>),
    /// It differs so from this original, and is checked as it is.
    Changed(Difference, Box<Exercise>),
    /// There is no original to compare it with.
    Unknown,
    /// The original is on its way.
    Loading,
}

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
    key: String,
    /// So many levels have been passed at best, on this browser.
    pub best: usize,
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
        let Some(open) = self.opened.clone().and_then(Exercise::new) else { return self.turn_to(None, String::new()) };
        let Some(path) = SitePath::of_scenario(open.scenario()) else { return self.compare(open.namesake()) };
        if self.key != key_of(open.scenario()) {
            self.turn_to(Some(Assignment::Exercise(open.clone().into())), key_of(open.scenario()));
        }
        self.origin = Origin::Loading;
        let loaded = self.loaded.clone();
        spawn_local(async move { drop(loaded.replace(Some(load(&path).await))) });
    }

    /// A lab needs no comparison: what a link names is loaded, and what it holds has no original.
    fn follow_lab(&mut self, opened: &Scenario, lab: Option<&LabFile>) {
        if self.opened.is_some() || self.lab() != lab {
            (self.opened, self.loaded) = Default::default();
            self.turn_to(lab.map(|lab| Assignment::Lab(lab.clone().into())), key_of(opened));
            self.origin = if lab.is_some_and(|lab| lab.address.is_none()) { Origin::Unknown } else { Origin::Original };
        }
    }

    /// Decides what is checked.
    fn compare(&mut self, original: Option<Exercise>) {
        let Some(open) = self.opened.clone().and_then(Exercise::new) else { return };
        let (exercise, origin) = match original.map(|original| (open.difference(&original), original)) {
            None => (open, Origin::Unknown),
            Some((None, original)) => (original, Origin::Original),
            Some((Some(Difference::Scenario), original)) if !open.scenario().name.is_empty() => {
                (original, Origin::OtherRun)
            }
            Some((Some(difference), original)) => (open, Origin::Changed(difference, original.into())),
        };
        let newer = exercise.newer_version().filter(|_| matches!(origin, Origin::Original | Origin::OtherRun));
        let origin = newer.map_or(origin, |newer| Origin::Earlier(newer.into()));
        let key = progress_key(exercise.scenario(), &origin);
        let is_same = self.key == key && self.exercise().is_some_and(|it| it.difference(&exercise).is_none());
        let assignment = Some(Assignment::Exercise(exercise.into()));
        if !is_same {
            self.turn_to(assignment, key);
        } else if matches!(origin, Origin::Original | Origin::OtherRun) {
            self.assignment = assignment;
        }
        self.origin = origin;
    }

    fn turn_to(&mut self, assignment: Option<Assignment>, key: String) {
        self.best = assignment.as_ref().map_or(0, |it| progress::levels(&key).min(it.levels().len()));
        (self.assignment, self.key, self.checked, self.pool) = (assignment, key, None, WorkerPool::default());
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
        for graded in self.pool.graded.drain(..) {
            grading.record(graded.batch, graded.failure);
            self.costs.extend(graded.costs.map(|costs| (graded.batch, costs)));
        }
        if grading.is_over() {
            self.pool.stop();
        }
        if grading.levels_passed() > self.best {
            self.best = grading.levels_passed();
            progress::pass(&self.key, self.best);
        }
        true
    }
}

/// Under which the passed levels are kept. They count for an original only if the exercise is known to be that.
fn progress_key(scenario: &Scenario, origin: &Origin) -> String {
    let may_differ = match origin {
        Origin::Changed(..) | Origin::Earlier(_) => true,
        Origin::Unknown => scenario.name.starts_with(site_files::PREFIX),
        _ => false,
    };
    if may_differ { key_of(&Scenario { name: String::new(), ..scenario.clone() }) } else { key_of(scenario) }
}

async fn load(path: &SitePath) -> Option<Exercise> {
    Exercise::new(site_files::scenario(path, &site_files::text(path).await.ok()?).await.ok()?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn levels_count_for_a_file_only_if_it_was_compared() {
        let calm = netsplit_scenario::file::parse("protocol = 'raft'\nuntil = '1s'").unwrap();
        let scenario = Scenario { name: "file/week1/hello".to_owned(), ..calm };
        assert_eq!(progress_key(&scenario, &Origin::Original), scenario.name);
        assert_ne!(progress_key(&scenario, &Origin::Unknown), scenario.name);
    }
}
