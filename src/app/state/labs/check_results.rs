//! What the checks of one text have found, and the order in which a check plays its batches.
//!
//! Runs repeat, so a batch that has passed with this text is not played again. Results count in the order of the plan, so
//! they do not depend on the number of workers.

use crate::worker::{BatchResult, Graded};
use netsplit_run::lab::{Cost, Costs};
use netsplit_search::grade::Failure;
use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;

/// How a level stands.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum LevelResult {
    /// None of its tests has failed, and not all were played.
    Open,
    /// It is being checked, and so many percent of its tests have passed.
    Checking(usize),
    Passed,
    Failed,
}

/// The results of one text.
#[derive(Default)]
pub(crate) struct CheckResults {
    pub text: String,
    /// The batches of each level.
    levels: Vec<Range<usize>>,
    /// For each batch that counts, whether it has passed, and its costs.
    played: BTreeMap<usize, (bool, Option<Costs>)>,
    /// The rest of the latest check's plan. A batch that fails stays at its front.
    plan: VecDeque<usize>,
    /// What the workers have said of those batches.
    reported: BTreeMap<usize, Graded>,
}

impl CheckResults {
    pub fn new(text: &str, levels: Vec<Range<usize>>) -> CheckResults {
        CheckResults { text: text.to_owned(), levels, ..CheckResults::default() }
    }

    /// Plans a check of one level or of all, and returns its batches. `failed_last` comes first, unless it has failed with
    /// this very text: then the check finds out how many levels that passes.
    pub fn plan(&mut self, only: Option<usize>, failed_last: Option<usize>) -> Vec<usize> {
        let asked = only.map_or(0..self.levels.last().map_or(0, |last| last.end), |level| self.batches_of(level));
        let first = failed_last.filter(|batch| asked.contains(batch) && !self.played.contains_key(batch));
        // A check that plays nothing would look like a broken button.
        let repeats = self.count(asked.clone(), true) == asked.len();
        self.played.retain(|batch, (has_passed, _)| !asked.contains(batch) || (*has_passed && !repeats));
        let others = asked.filter(|batch| Some(*batch) != first && !self.played.contains_key(batch));
        self.plan = first.into_iter().chain(others).collect();
        self.reported.clear();
        self.plan.clone().into()
    }

    /// Takes a worker's report.
    pub fn record(&mut self, graded: Graded) {
        self.reported.insert(graded.batch, graded);
        while let Some(next) = self.next_report() {
            let has_passed = next.result == BatchResult::Passed;
            self.played.insert(next.batch, (has_passed, next.costs));
            if !has_passed {
                break;
            }
            self.plan.pop_front();
        }
    }
    fn next_report(&self) -> Option<&Graded> {
        self.reported.get(self.plan.front()?)
    }

    /// The batch at which the latest check has failed.
    pub fn failed_batch(&self) -> Option<usize> {
        self.next_report().map(|graded| graded.batch)
    }
    /// Its level and its reason. The shrunk run takes the place of the first one.
    pub fn failure(&self) -> Option<(usize, &Failure)> {
        let Graded { batch, result, .. } = self.next_report()?;
        let (BatchResult::Shrinking(failure) | BatchResult::Failed(failure)) = result else { return None };
        Some((self.levels.partition_point(|level| level.end <= *batch), failure))
    }
    /// Whether the latest check needs no more reports.
    pub fn is_over(&self) -> bool {
        self.plan.is_empty() || self.next_report().is_some_and(|it| matches!(it.result, BatchResult::Failed(_)))
    }

    /// How a level stands. `is_busy` says whether workers are playing the plan.
    pub fn result(&self, level: usize, is_busy: bool) -> LevelResult {
        let batches = self.batches_of(level);
        let is_next = self.plan.front().is_some_and(|next| batches.contains(next));
        match self.count(batches.clone(), true) {
            _ if self.count(batches.clone(), false) > 0 => LevelResult::Failed,
            passed if is_busy && is_next => LevelResult::Checking(passed * 100 / batches.len()),
            passed @ 1.. if passed == batches.len() => LevelResult::Passed,
            _ => LevelResult::Open,
        }
    }
    /// How many levels from the first on have passed.
    pub fn levels_passed(&self) -> usize {
        (0..self.levels.len()).take_while(|level| self.result(*level, false) == LevelResult::Passed).count()
    }
    /// The worst figure at a level.
    pub fn cost(&self, level: usize, cost: Cost) -> Option<u64> {
        self.played.range(self.batches_of(level)).filter_map(|(_, (_, costs))| Some((*costs)?[cost as usize])).max()
    }

    fn batches_of(&self, level: usize) -> Range<usize> {
        self.levels.get(level).cloned().unwrap_or_default()
    }
    fn count(&self, batches: Range<usize>, passed: bool) -> usize {
        self.played.range(batches).filter(|(_, (has_passed, _))| *has_passed == passed).count()
    }
}

#[cfg(test)]
mod tests {
    use super::LevelResult::{Checking, Failed, Open, Passed};
    use super::*;

    fn three_levels() -> CheckResults {
        CheckResults::new("", vec![0..2, 2..4, 4..6])
    }

    fn report(results: &mut CheckResults, batches: &[usize], result: BatchResult) -> [LevelResult; 3] {
        for &batch in batches {
            results.record(Graded { batch, result: result.clone(), costs: None });
        }
        [0, 1, 2].map(|level| results.result(level, true))
    }

    #[test]
    fn the_last_failure_comes_first_and_says_nothing_of_other_levels() {
        let mut results = three_levels();
        assert_eq!(results.plan(None, Some(5)), [5, 0, 1, 2, 3, 4]);
        assert_eq!(report(&mut results, &[0, 1], BatchResult::Passed), [Open, Open, Checking(0)]);
        let failure: Failure = serde_json::from_str(r#"{ "reason": "wrong", "reason_zh": "" }"#).unwrap();
        assert_eq!(report(&mut results, &[5], BatchResult::Shrinking(failure.clone())), [Open, Open, Failed]);
        assert_eq!(results.failure(), Some((2, &failure)));
        assert!(!results.is_over());
        assert_eq!(results.plan(None, Some(5)), [0, 1, 2, 3, 4, 5]);
    }

    #[test]
    fn a_mended_run_does_not_pass_its_level() {
        let mut results = three_levels();
        results.plan(None, Some(5));
        assert_eq!(report(&mut results, &[5, 0], BatchResult::Passed), [Checking(50), Open, Open]);
    }

    #[test]
    fn a_level_alone_is_progress_only_with_those_before_it() {
        let mut results = three_levels();
        assert_eq!(results.plan(Some(1), Some(5)), [2, 3]);
        assert_eq!(report(&mut results, &[3, 2], BatchResult::Passed), [Open, Passed, Open]);
        assert_eq!((results.is_over(), results.levels_passed()), (true, 0));
        assert_eq!(results.plan(None, None), [0, 1, 4, 5]);
        report(&mut results, &[0, 1], BatchResult::Passed);
        assert_eq!(results.levels_passed(), 2);
        assert_eq!(results.plan(Some(1), None), [2, 3]);
    }
}
