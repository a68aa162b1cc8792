//! Checks the solution of an exercise or a lab. Workers play the batches of the grader that `netsplit grade` has, too.

use super::check_results::CheckResults;
pub(crate) use super::check_results::LevelResult;
use super::exam::Exam;
use super::origin::{Origin, to_check};
use crate::app::browser::load::Load;
use crate::app::browser::site_files;
use crate::app::browser::worker_pool::WorkerPool;
use crate::app::state::editor::code::{EditorState, key_of};
use crate::app::state::editor::drafts::{Drafts, Owner};
use crate::app::state::editor::program::most_workers;
use crate::worker::{GradeTask, Task, WorkerError};
use netsplit_run::lab::{Cost, LabFile};
use netsplit_run::{Scenario, lab};
use netsplit_search::grade::{Answer, Assignment, Exercise, Failure};
use netsplit_teaching::address::SitePath;
use netsplit_text::Bilingual;

/// An exercise, and the user's progress in it.
#[derive(Default)]
pub(crate) struct ExerciseRunner {
    /// The scenario as it was opened.
    opened: Option<Scenario>,
    /// The original from beside the page, once it has come or failed to.
    loaded: Load<Option<Exercise>>,
    /// The solution, if somebody has asked for it.
    pub solution: Load,
    /// What is checked.
    assignment: Option<Assignment>,
    pub origin: Origin,
    /// Under which the browser keeps the passed levels.
    exam: Exam,
    /// So many levels have been passed at best, on this browser; none for the code of a link.
    pub best: usize,
    /// The same for its earlier versions.
    pub best_earlier: usize,
    /// The results of the text that was checked last.
    checked: Option<CheckResults>,
    /// So many of its passed levels are stored.
    stored: usize,
    /// The batch with which the next check begins.
    failed_last: Option<usize>,
    /// Which of the editor's opened texts the progress was read for, and whether that is the user's own.
    progress_of: Option<(u32, bool)>,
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
        (self.opened, self.loaded) = (opened.cloned(), Load::default());
        let Some(open) = self.opened.clone().and_then(Exercise::new) else {
            return self.turn_to(None, Exam::default());
        };
        let Some(path) = SitePath::of_scenario(open.scenario()) else { return self.compare(open.namesake()) };
        if self.exam.name != key_of(open.scenario()) {
            let exam = Exam::of_exercise(open.scenario(), &Origin::Loading);
            self.turn_to(Some(Assignment::Exercise(open.into())), exam);
        }
        self.origin = Origin::Loading;
        self.loaded = Load::start(async move { load(&path).await });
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
        (self.progress_of, self.solution) = Default::default();
        (self.assignment, self.exam, self.checked, self.pool) = (assignment, exam, None, WorkerPool::default());
    }

    /// Has the passed levels read from the browser's storage again, because something else has changed them.
    pub fn read_progress_again(&mut self) {
        self.progress_of = None;
    }

    /// Tells the editor whose code it has, and stores what that has passed if it is the user's.
    pub fn sync(&mut self, editor: &mut EditorState, drafts: &mut Drafts) {
        if editor.owner == Owner::Undecided && self.assignment.is_some() && self.origin != Origin::Loading {
            editor.decide_owner(self.first_version(), drafts);
        }
        let is_own = editor.owner == Owner::User;
        let before = self.progress_of.replace((editor.opened, is_own));
        if before != self.progress_of {
            if before.is_some_and(|(opened, _)| opened != editor.opened) && self.is_outdated(&editor.text) {
                (self.checked, self.pool) = Default::default();
            }
            let passed = if is_own { self.exam.passed() } else { Default::default() };
            (self.best, self.best_earlier) = (passed.levels.min(self.levels().len()), passed.earlier);
            self.failed_last = self.exam.failed_last().filter(|_| is_own);
        }
        let Some(checked) = &self.checked else { return };
        if let Some(batch) = checked.failed_batch()
            && self.failed_last.replace(batch) != Some(batch)
            && is_own
        {
            self.exam.fail(batch);
        }
        let levels = checked.levels_passed();
        if is_own && levels > self.stored {
            (self.stored, self.best) = (levels, self.best.max(levels));
            self.exam.pass(levels);
            // As a draft, the first version would hide a teacher's later one.
            if self.first_version() != Some(&checked.text) {
                editor.mark_passed(&checked.text, &self.exam.digest, levels, drafts);
            }
        }
    }

    /// The scenario of the original exercise, if that is checked.
    pub fn original(&self) -> Option<&Scenario> {
        self.exercise().filter(|_| matches!(self.origin, Origin::Original | Origin::OtherRun)).map(Exercise::scenario)
    }
    /// The code that students begin with, if it is known.
    pub fn first_version(&self) -> Option<&str> {
        match (self.lab(), &self.origin) {
            (Some(lab), _) => Some(&lab.first_version),
            (None, Origin::Changed(_, original)) => original.scenario().script(),
            (None, _) => self.original()?.script(),
        }
    }
    /// Tells the exam from its other versions.
    pub fn exam_digest(&self) -> &str {
        &self.exam.digest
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
        self.checked.as_ref()?.cost(level, cost)
    }
    /// Its name, if it comes with Netsplit.
    pub fn name(&self) -> Option<&str> {
        Some(self.original()?.name.as_str()).filter(|name| !SitePath::is_in_name(name))
    }
    /// How a level stands with the checked text. Before any check, that is the stored progress.
    pub fn result(&self, level: usize) -> LevelResult {
        match &self.checked {
            Some(checked) => checked.result(level, self.is_busy()),
            None if level < self.best => LevelResult::Passed,
            None => LevelResult::Open,
        }
    }
    /// Whether a level shows as passed, though another text than the editor's has passed it.
    pub fn is_of_other_code(&self, level: usize, editor: &EditorState) -> bool {
        if self.result(level) != LevelResult::Passed {
            return false;
        }
        if self.checked.is_some() {
            return self.is_outdated(&editor.text);
        }
        match editor.drafts.iter().find(|draft| draft.passed.get(&self.exam.digest) > Some(&level)) {
            Some(best) => best.text != editor.text,
            // The first version is never marked as a draft.
            None => self.first_version() != Some(&editor.text),
        }
    }
    /// So many levels from the first on have passed with the checked text.
    pub fn passed(&self) -> usize {
        self.checked.as_ref().map_or(0, CheckResults::levels_passed)
    }
    /// The level at which the latest check has failed, and why.
    pub fn failure(&self) -> Option<(usize, &Failure)> {
        self.checked.as_ref()?.failure()
    }
    /// Whether the latest check was of another script than this one.
    pub fn is_outdated(&self, text: &str) -> bool {
        self.checked.as_ref().is_some_and(|checked| checked.text != text)
    }
    /// Whether the latest check was of this text, and has failed.
    pub fn has_failed(&self, text: &str) -> bool {
        self.failure().is_some() && !self.is_outdated(text)
    }
    /// Whether a check is running, and has no result yet.
    pub fn is_busy(&self) -> bool {
        self.pool.is_active() && self.failure().is_none()
    }
    /// Whether it has found a failure, and is shrinking its run.
    pub fn is_shrinking(&self) -> bool {
        self.pool.is_active() && self.failure().is_some()
    }

    /// Checks the answer that is this text, at `only` one level or at all.
    pub fn begin(&mut self, text: &str, answer: Answer, only: Option<usize>) {
        let Some(assignment) = self.assignment.as_ref().filter(|_| self.origin != Origin::Loading) else { return };
        let levels = (0..assignment.levels().len()).map(|level| assignment.batches_of(level)).collect();
        self.checked.take_if(|checked| checked.text != text);
        let plan = self.checked.get_or_insert_with(|| CheckResults::new(text, levels)).plan(only, self.failed_last);
        self.stored = 0;
        self.pool.stop();
        let nodes = self.lab().and_then(|lab| lab.levels.iter().map(|level| level.options.test.nodes).max());
        let share = |part: u64, of: u64| plan.iter().copied().skip(part as usize).step_by(of as usize).collect();
        let task = |part, of| Task::Grade(Box::new(GradeTask::new(assignment, answer.clone(), share(part, of))));
        self.pool = WorkerPool::at_most(most_workers(nodes).min(plan.len() as u64), task);
    }
    /// The error that ended the check.
    pub fn failed(&self) -> Option<&WorkerError> {
        self.pool.failed.as_ref()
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
        let (Some(_), Some(checked)) = (self.pool.listen(), &mut self.checked) else { return false };
        self.pool.graded.drain(..).for_each(|graded| checked.record(graded));
        if checked.is_over() {
            self.pool.stop();
        } else if let Some(batch) = checked.failed_batch() {
            self.pool.keep_worker_of_batch(batch);
        }
        true
    }
}

async fn load(path: &SitePath) -> Option<Exercise> {
    Exercise::new(site_files::scenario(path, &site_files::text(path).await.ok()?).await.ok()?)
}
