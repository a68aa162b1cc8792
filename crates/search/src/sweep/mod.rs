//! Seed sweeps: runs one scenario with many seeds, each with its own random faults and operations. Every run is checked
//! as `netsplit run` checks it.

mod anything;
mod bug_rates;
mod draw;
pub(crate) mod hand_back;
pub(crate) mod storm;

pub use anything::random_scenario;
pub use bug_rates::bug_rate;
pub(crate) use draw::ANOTHER_KEY;
pub(crate) use draw::form;
pub use draw::{Draw, requests};
pub use hand_back::hand_back;
pub use storm::{filled_in, generate};

use crate::shrink::{Scope, Shrinking, shrink};
use netsplit_analysis::Conclusion;
use netsplit_analysis::assumptions::is_taken_over;
use netsplit_analysis::flaws::Flaw;
use netsplit_analysis::replay::{Judge, cut_short, first_flaw};
use netsplit_histories::verdict::Level;
use netsplit_run::branches::Branches;
use netsplit_run::check::Unplayable;
use netsplit_run::gallery::base;
use netsplit_run::link::{Link, View, encode};
use netsplit_run::model::Scenario;
use netsplit_run::open::{open, open_to_judge};
use netsplit_run::session::Session;
use netsplit_text::SharedSort;
use std::ops::Range;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

/// What to sweep.
#[derive(Clone, Debug)]
pub struct Sweep {
    /// The scenario that every run is made from.
    pub base: Scenario,
    /// The seeds.
    pub seeds: Range<u64>,
    /// Run the scenario as it is written, instead of drawing faults and operations.
    pub as_written: bool,
    /// How many threads to use; with one, none is started.
    pub threads: usize,
    /// Whether the first failure ends it.
    pub stop_at_first: bool,
}

/// How far a sweep has come.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Done {
    /// How many seeds have been run.
    pub seeds: u64,
    /// How many of them failed.
    pub failed: u64,
}

/// What came of a sweep.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Report {
    /// How many seeds have been run, and how many failed.
    pub done: Done,
    /// How many events there were in all.
    pub events: u64,
    /// The failures by seed; of many, the ones with the lowest seeds.
    pub failures: Vec<Failure>,
    /// The seeds in order of which nobody knows whether they fail: a search was given up.
    pub undecided: Vec<u64>,
}

/// A seed that failed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Failure {
    /// The seed.
    pub seed: u64,
    /// The invariant that was violated first; empty if none was.
    pub invariant: &'static str,
    /// After which event it failed.
    pub event: u32,
    /// What is wrong with it.
    pub flaw: Flaw,
}

/// How many failures a report names.
const NAMED: usize = 1_000;

/// One seed's run, played to its end or its first violation.
pub struct Tried {
    /// The run; as a rule without its hash.
    pub session: Box<dyn Session>,
    /// What was wrong with it.
    pub failure: Option<Failure>,
}

/// Runs one seed.
pub fn try_seed(base: &Scenario, seed: u64, as_written: bool) -> Result<Tried, Unplayable> {
    play(base, seed, as_written, Judge::Everything).map(|(tried, _)| tried)
}

/// Runs one seed, and says whether nobody knows if anything is wrong.
fn play(base: &Scenario, seed: u64, as_written: bool, judge: Judge) -> Result<(Tried, bool), Unplayable> {
    let scenario = if as_written { Scenario { seed, ..base.clone() } } else { generate(base, seed) };
    let mut session = open_to_judge(scenario.clone())?;
    let (mut flaw, mut undecided) = first_flaw(&mut *session, u32::MAX, judge);
    if undecided {
        // One run among many is judged in a hurry. The few that are too hard for that get the time that a single run gets.
        session = open(scenario)?;
        (flaw, undecided) = first_flaw(&mut *session, u32::MAX, judge);
    }
    if let Some(found) = flaw.as_ref().filter(|_| is_taken_over(session.scenario(), &[]))
        && Conclusion::of_flaws(&*session, vec![found.clone()]).is_excused_by_move()
    {
        (flaw, undecided) = (None, true);
    }
    let failure = flaw.map(|(event, flaw)| {
        let invariant = if let Flaw::Invariant(name) = flaw { name } else { "" };
        Failure { seed, invariant, event: event.0, flaw }
    });
    Ok((Tried { session, failure }, undecided))
}

/// The link to a seed's run, where it fails. What was to come after that is left out, unless it is the end that something is
/// expected of; and if faults were drawn, so are those that the failure does not need.
/// While the run is shrunk, `progress` hears how far that is, and says whether to go on.
pub fn link(
    base: &Scenario,
    seed: u64,
    as_written: bool,
    progress: &mut dyn FnMut(Shrinking) -> bool,
) -> Result<String, Unplayable> {
    let Tried { session, failure } = try_seed(base, seed, as_written)?;
    let mut scenario = session.scenario().clone();
    let keeps_end = matches!(
        failure.as_ref().map(|failure| &failure.flaw),
        Some(
            Flaw::Expectation(_)
                | Flaw::Deadlock
                | Flaw::Consistency(Level::CausalConvergence)
                | Flaw::ScriptIsolation(_)
        )
    );
    if !keeps_end {
        cut_short(&mut scenario, session.cursor().time);
    }
    scenario.timeline.shared_sort_by_key(|planned| planned.when);
    if let Some(failure) = failure.filter(|_| !as_written) {
        scenario = shrink(scenario, &failure.flaw, Scope { removes_nodes: true, ..Scope::default() }, progress);
    }
    link_to(scenario)
}

/// The link to a scenario's run, at its end.
pub fn link_to(scenario: Scenario) -> Result<String, Unplayable> {
    let mut session = open(scenario.clone())?;
    session.advance(scenario.until, u32::MAX);
    encode(&Link {
        scenario,
        interventions: Vec::new(),
        cursor: session.cursor(),
        hash: session.hash(),
        view: View::default(),
        branches: Branches::default(),
    })
}

impl Sweep {
    /// Runs all seeds. `progress` hears how far it is, and says whether to go on.
    pub fn run(&self, progress: impl FnMut(Done) -> bool + Send) -> Result<Report, Unplayable> {
        self.judged_by(Judge::Everything, progress)
    }

    /// Like [`Sweep::run`]. `watch` sees each seed and its run, on the thread that played it.
    pub fn run_watched(
        &self,
        watch: &(dyn Fn(u64, &Tried) + Sync),
        progress: impl FnMut(Done) -> bool + Send,
    ) -> Result<Report, Unplayable> {
        self.played(Judge::Everything, watch, progress)
    }

    fn judged_by(&self, judge: Judge, progress: impl FnMut(Done) -> bool + Send) -> Result<Report, Unplayable> {
        self.played(judge, &|_, _| {}, progress)
    }

    fn played(
        &self,
        judge: Judge,
        watch: &(dyn Fn(u64, &Tried) + Sync),
        progress: impl FnMut(Done) -> bool + Send,
    ) -> Result<Report, Unplayable> {
        let shared = Shared {
            sweep: self,
            watch,
            judge,
            next: AtomicU64::new(self.seeds.start),
            stop: AtomicBool::new(false),
            state: Mutex::new((Report::default(), None, progress)),
        };
        if self.threads <= 1 {
            shared.work();
        } else {
            std::thread::scope(|scope| {
                for _ in 0..self.threads {
                    scope.spawn(|| shared.work());
                }
            });
        }
        let (mut report, refused, _) = shared.state.into_inner().unwrap_or_else(|poisoned| poisoned.into_inner());
        report.failures.shared_sort_by_key(|failure| failure.seed);
        report.failures.truncate(NAMED);
        report.undecided.shared_sort();
        refused.map_or(Ok(report), Err)
    }
}

/// What the threads of a sweep share.
struct Shared<'a, F> {
    sweep: &'a Sweep,
    watch: &'a (dyn Fn(u64, &Tried) + Sync),
    judge: Judge,
    next: AtomicU64,
    stop: AtomicBool,
    state: Mutex<(Report, Option<Unplayable>, F)>,
}

impl<F: FnMut(Done) -> bool> Shared<'_, F> {
    fn work(&self) {
        while !self.stop.load(Ordering::Relaxed) {
            // Seeds are handed out in order, so every seed before a failing one has been or is being run.
            let seed = self.next.fetch_add(1, Ordering::Relaxed);
            if !self.sweep.seeds.contains(&seed) {
                break;
            }
            let tried = play(&self.sweep.base, seed, self.sweep.as_written, self.judge);
            tried.iter().for_each(|(tried, _)| (self.watch)(seed, tried));
            self.record(seed, tried);
        }
    }

    fn record(&self, seed: u64, tried: Result<(Tried, bool), Unplayable>) {
        let mut state = self.state.lock().unwrap_or_else(|poisoned| poisoned.into_inner());
        let (report, refused, progress) = &mut *state;
        match tried {
            Ok((Tried { session, failure }, undecided)) => {
                report.done.seeds += 1;
                report.undecided.extend(undecided.then_some(seed));
                report.done.failed += u64::from(failure.is_some());
                report.events += u64::from(session.cursor().events);
                let stop = failure.is_some() && self.sweep.stop_at_first;
                report.failures.extend(failure);
                if report.failures.len() >= 2 * NAMED {
                    report.failures.shared_sort_by_key(|failure| failure.seed);
                    report.failures.truncate(NAMED);
                }
                if !progress(report.done) || stop {
                    self.stop.store(true, Ordering::Relaxed);
                }
            }
            Err(unplayable) => {
                *refused = Some(unplayable);
                self.stop.store(true, Ordering::Relaxed);
            }
        }
    }
}
