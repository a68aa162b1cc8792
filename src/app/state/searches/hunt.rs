//! The state of a hunt: a search for other runs of the scenario that violate a property or meet a condition. Web
//! workers run it ([`crate::worker`]).

use crate::app::browser;
use crate::app::browser::worker_pool::WorkerPool;
use crate::app::state::editor::program;
use crate::app::state::playing::run::CurrentRun;
use crate::worker::{Exploration, FoundRun, Limits, Task, WorkerError};
use netsplit_run::{Cursor, Link, Scenario, Tree, file};
use netsplit_script::IdleWarning;
use netsplit_search::hunt::{
    FaultBudget, NeverRepeated, NotGreen, PointCoverage, RunsWithoutVerdict, runs_without_verdict, why_not_green,
};
use netsplit_search::idle_warnings;
use netsplit_search::sweep::hand_back;
use netsplit_search::unreached::Unreached;
use netsplit_sim::intervention::{Planned, in_order};

/// The state of a hunt or an exploration, and its findings.
#[derive(Default)]
pub(crate) struct HuntState {
    /// The condition to search for; `None` means any violation.
    pub condition: Option<String>,
    /// What was found, in the order of finding.
    pub finds: Vec<FoundRun>,
    /// The lines and branches that no run has reached.
    pub unreached: Unreached,
    /// How many faults were tried at the points of a run.
    pub points: PointCoverage,
    /// The runs that ended without a verdict, by reason.
    pub without_verdict: Vec<RunsWithoutVerdict>,
    /// Why it would be no good news if nothing were found.
    pub not_green: Vec<NotGreen>,
    /// What no run has put to use in a script.
    pub warnings: Vec<IdleWarning>,
    /// The parameters of requests that never get a value twice.
    pub never_repeated: Option<NeverRepeated>,
    /// What may go wrong in a run, if somebody has said so.
    pub budget: Option<FaultBudget>,
    /// How much may happen in the next exploration.
    pub limits: Limits,
    /// The next exploration's constraint on states, as it is typed.
    pub constraint: String,
    /// Whether the latest search is an exploration.
    pub explores: bool,
    /// The time limit of the search, in seconds.
    pub seconds: Option<u32>,
    /// The number of the branch that the search started from.
    pub origin: u32,
    /// Whether it has ended by itself, and its panel has not been in view since.
    pub has_unseen_end: bool,
    /// Whether its first find takes over the frame, as in *Try to break it*. Otherwise finds are listed.
    pub ends_at_first: bool,
    pool: WorkerPool,
    /// The find that somebody has opened. The search ends when it is shrunk.
    opened: Option<FoundRun>,
    /// The scenario that the search varies.
    of: Option<Scenario>,
    /// The run's interventions when the search started.
    interventions: Vec<Planned<Tree>>,
    begun: f64,
    /// How long the search has run, in milliseconds.
    took: f64,
    /// Where the current run was paused for the search.
    stopped_at: Option<Cursor>,
}

impl HuntState {
    /// Whether a search is running.
    pub fn is_running(&self) -> bool {
        self.pool.is_active()
    }
    /// Whether it still looks for more finds.
    pub fn is_searching(&self) -> bool {
        self.is_running() && self.opened.is_none()
    }
    /// Whether the latest search was of this protocol, with these nodes and settings.
    pub fn is_about(&self, it: &Scenario) -> bool {
        let same = |of: &Scenario| {
            (&of.protocol, &of.nodes, &of.bugs) == (&it.protocol, &it.nodes, &it.bugs) && of.is_configured_like(it)
        };
        self.of.as_ref().is_some_and(same)
    }
    /// Whether it has found a run of this scenario's code that fails.
    pub fn has_broken(&self, it: &Scenario) -> bool {
        self.finds.iter().any(|found| found.kind.is_some()) && self.is_about(it)
    }
    /// So many runs and events were played, in so many milliseconds; and so many different situations one of them reached.
    pub fn done(&self) -> ([u64; 3], f64) {
        let sum = |at: usize| self.pool.done.iter().map(|done| done[at]).sum();
        let reached = self.pool.done.iter().map(|done| done[2]).max().unwrap_or(0);
        ([sum(0), sum(1), reached], self.took)
    }

    /// The events of the smallest run of a find so far, while a worker shrinks the run that is listed.
    pub fn shrinking(&self, found: &FoundRun) -> Option<u64> {
        let mut all = self.pool.shrinking().filter(|_| self.is_running());
        all.find(|(shrunk, _)| shrunk == found).map(|(_, events)| *events)
    }

    /// What an exploration has gone through.
    pub fn coverage(&self) -> Option<&Exploration> {
        self.pool.coverage.as_ref()
    }

    /// The error that ended the search.
    pub fn failed(&self) -> Option<&WorkerError> {
        self.pool.failed.as_ref()
    }

    /// Begins a hunt.
    pub fn start(&mut self, run: &mut CurrentRun, condition: Option<String>) {
        let scenario = self.begin(run);
        (self.condition, self.explores) = (condition.clone(), false);
        let only = self.budget.map(|budget| budget.to_string());
        let nodes = netsplit_run::program::test_of(run.session().scenario()).map(|test| test.nodes);
        self.pool = WorkerPool::at_most(program::most_workers(nodes), |part, of| {
            let (scenario, condition) = (scenario.clone(), condition.clone());
            Task::Hunt { scenario, condition, part, of, only: only.clone() }
        });
    }
    /// Begins an exploration.
    pub fn explore(&mut self, run: &mut CurrentRun) {
        let (scenario, limits) = (self.begin(run), self.limits);
        self.explores = true;
        let constraint = Some(self.constraint.trim().to_owned()).filter(|text| !text.is_empty());
        let task = |_, _| Task::Explore { scenario: scenario.clone(), limits, constraint: constraint.clone() };
        self.pool = WorkerPool::of(1, task);
    }
    /// Begins anew with the current run as it stands, with all that was done to it. It does not play on meanwhile.
    /// Gives that run as a scenario file.
    fn begin(&mut self, run: &mut CurrentRun) -> String {
        if run.playing() {
            self.stopped_at = Some(run.cursor());
            run.set_playing(false);
        }
        let session = run.session();
        let played = session.scenario().clone().with_deeds(session.interventions());
        let switch = hand_back(&played);
        self.finds.clear();
        self.opened = None;
        self.ends_at_first = false;
        self.has_unseen_end = false;
        (self.unreached, self.points, self.without_verdict, self.not_green, self.warnings) = Default::default();
        (self.begun, self.took) = (browser::now(), 0.0);
        self.of = Some(session.scenario().clone());
        self.never_repeated = NeverRepeated::of(session.scenario());
        self.origin = run.branches().current();
        self.interventions = session.interventions().to_vec();
        self.interventions.extend(switch.clone());
        file::print(&played.with_deeds(switch.as_slice()))
    }
    /// All that is done in a find, if this is still the scenario that it is a branch of.
    pub fn branch(&self, find: &Link, scenario: &Scenario) -> Option<Vec<Planned<Tree>>> {
        let fits = self.of.as_ref() == Some(scenario);
        fits.then(|| in_order([&self.interventions[..], &find.interventions].concat()))
    }
    /// Ends the search, because whoever opens a find has what they wanted. Only the shrinking of that find goes on.
    pub fn finish_with(&mut self, found: &FoundRun) {
        self.pool.keep_worker_of_find(found);
        self.opened = Some(found.clone());
        self.ends_at_first = false;
        self.has_unseen_end = false;
    }
    /// The shortest known run of the find that was opened.
    pub fn shortest_of_opened(&self) -> Option<&FoundRun> {
        let opened = self.opened.as_ref()?;
        self.finds.iter().find(|known| is_same_kind(known, opened))
    }
    /// Terminates all workers.
    pub fn stop(&mut self) {
        self.pool.stop();
        self.has_unseen_end = false;
    }
    /// Resumes the current run, if the search paused it and its cursor has not moved.
    pub fn resume_run(&mut self, run: &mut CurrentRun) {
        if self.stopped_at.take() == Some(run.cursor()) {
            run.set_playing(true);
        }
    }

    /// Reads the workers' messages; true if there is something new.
    pub fn listen(&mut self, now: f64) -> bool {
        let Some(found) = self.pool.listen() else { return false };
        let unshrunk = self.pool.shrinking().map(|(found, _)| found.clone());
        found.into_iter().chain(unshrunk).for_each(|found| keep(&mut self.finds, found));
        if let Some(scenario) = self.of.as_ref().filter(|_| !self.explores) {
            let covered = self.pool.covered();
            self.unreached = Unreached::of(scenario, &covered);
            self.without_verdict = runs_without_verdict(&covered).to_vec();
            if self.condition.is_none() {
                let ([runs, ..], _) = self.done();
                self.not_green = why_not_green(&covered, runs);
                self.warnings = idle_warnings(scenario, &covered);
            }
            self.points = covered.points;
        }
        self.took = now - self.begun;
        let is_late = self.seconds.is_some_and(|seconds| self.took >= 1_000.0 * f64::from(seconds));
        // A find is shrunk to its end, even after the time limit.
        let is_opened_shrunk = self.opened.as_ref().is_some_and(|opened| self.shrinking(opened).is_none());
        if self.pool.is_done()
            || is_opened_shrunk
            || is_late && self.finds.iter().all(|found| self.shrinking(found).is_none())
        {
            self.stop();
            self.has_unseen_end = self.opened.is_none();
        }
        true
    }
}

fn is_same_kind(one: &FoundRun, other: &FoundRun) -> bool {
    one.kind == other.kind && one.subject == other.subject
}

/// Keeps the shortest run of each kind.
fn keep(finds: &mut Vec<FoundRun>, found: FoundRun) {
    match finds.iter_mut().find(|known| is_same_kind(known, &found)) {
        Some(known) if (known.events, known.gave_up) <= (found.events, found.gave_up) => {}
        Some(known) => *known = found,
        None => finds.push(found),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_shortest_run_of_each_kind_is_kept() {
        let found = |subject: &str, events| FoundRun {
            kind: Some("invariant".to_owned()),
            subject: subject.to_owned(),
            events,
            link: String::new(),
            is_branch: true,
            gave_up: false,
            beyond_network: Vec::new(),
            error: None,
            remark: None,
        };
        let mut finds = Vec::new();
        for (subject, events) in [("a", 30), ("b", 9), ("a", 12), ("a", 20)] {
            keep(&mut finds, found(subject, events));
        }
        assert_eq!(finds, [found("a", 12), found("b", 9)]);
    }
}
