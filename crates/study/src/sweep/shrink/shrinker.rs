//! Keeps the smallest run so far, tries others in its place, and counts the work.
//!
//! Progress earns budget, as in Hypothesis (MacIver, Donaldson: Test-Case Reduction via Test-Case Generation, 2020). A run that
//! loses a tenth of its size earns a tenth of the first budget. So shrinking goes on while it pays, and still ends.

use crate::sweep::replay::Replay;
use crate::sweep::steps::{Bounds, Followed, Steps, follow};
use crate::sweep::{Allowance, cut_short, work};
use netsplit_run::internal::Capabilities;
use netsplit_run::{Scenario, Session, open_to_judge};
use netsplit_sim::Time;
use netsplit_sim::digest::digest;
use std::collections::BTreeSet;
use std::rc::Rc;

/// How much [work](crate::sweep::work) the replays may take without any progress: some seconds.
pub const SHRINK_BUDGET: u32 = 4_000_000;
/// An entry of the timeline is as much to read as this many events.
const ENTRY: u64 = 6;
/// Starting a program's nodes takes about this much work.
const PROGRAM_START: u64 = 5_000;

/// What shrinking may change, besides the timeline, the workloads and the end.
#[derive(Clone, Copy, Debug, Default)]
pub struct Scope<'a> {
    /// The timeline holds the interventions of a branch of this scenario, and nothing else may change.
    pub trunk: Option<&'a Scenario>,
    /// The run may get another seed, and the network and the disks of this scenario.
    pub searched: Option<&'a Scenario>,
    /// Whether it may lose nodes.
    pub removes_nodes: bool,
}

impl Scope<'_> {
    fn open(self, scenario: &Scenario) -> Option<Box<dyn Session>> {
        match self.trunk {
            Some(trunk) => open_branch(trunk, scenario),
            None => open_to_judge(scenario.clone()).ok(),
        }
    }
}

/// A trunk with the end and the expectations of `added`, and with its timeline as interventions.
pub fn open_branch(trunk: &Scenario, added: &Scenario) -> Option<Box<dyn Session>> {
    let scenario = Scenario { until: added.until, expect: added.expect.clone(), ..trunk.clone() };
    let mut session = open_to_judge(scenario).ok()?;
    session.plan(&added.timeline).ok().map(|()| session)
}

/// How far shrinking has come.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Shrinking {
    /// The events of the smallest run so far.
    pub events: u64,
    /// The entries of its timeline.
    pub entries: u64,
    /// The [work](crate::sweep::work) so far.
    pub spent: u64,
    /// Shrinking ends at this much work, and as a rule long before. Progress raises it.
    pub budget: u64,
    /// Whether the budget ran out before each entry was shown to be needed. The last report says so.
    pub gave_up: bool,
}

impl Shrinking {
    /// The beginning, with a run of so many events.
    pub fn of(scenario: &Scenario, events: u32) -> Shrinking {
        let entries = scenario.timeline.len() as u64;
        Shrinking { events: events.into(), entries, spent: 0, budget: SHRINK_BUDGET.into(), gave_up: false }
    }
}

pub(super) struct Shrinker<'a> {
    /// The smallest run so far.
    pub scenario: Scenario,
    /// When it fails.
    pub failure: Time,
    /// Whether nothing that happens after that time matters.
    pub is_settled: bool,
    pub scope: Scope<'a>,
    pub state: Shrinking,
    /// Its steps and the faults that they may add, once they are read.
    steps: Option<(Rc<Steps>, Allowance)>,
    bounds: Bounds,
    /// The least size so far. A simpler run can be larger, and must not earn the same budget again.
    least_size: u64,
    /// The digests of the runs that were followed.
    tried: BTreeSet<u64>,
    is_stopped: bool,
    replay: &'a mut dyn FnMut(&Scenario) -> Replay,
    progress: &'a mut dyn FnMut(Shrinking) -> bool,
}

impl<'a> Shrinker<'a> {
    /// Returns the smallest run, and whether shrinking gave up.
    pub fn run(
        scenario: Scenario,
        is_settled: bool,
        scope: Scope<'a>,
        replay: &'a mut dyn FnMut(&Scenario) -> Replay,
        progress: &'a mut dyn FnMut(Shrinking) -> bool,
        passes: fn(&mut Shrinker),
    ) -> (Scenario, bool) {
        let first = replay(&scenario);
        let Some(failure) = first.at else { return (scenario, true) };
        let mut shrinker = Shrinker {
            state: Shrinking::of(&scenario, first.events),
            bounds: Bounds::of(&scenario, &first, &|it| scope.open(it)),
            scenario: scenario.clone(),
            failure,
            is_settled,
            scope,
            steps: None,
            least_size: 0,
            tried: BTreeSet::new(),
            is_stopped: false,
            replay,
            progress,
        };
        shrinker.accept(scenario, first);
        shrinker.least_size = shrinker.size();
        shrinker.spend(first.work);
        passes(&mut shrinker);
        shrinker.spend(0);
        (shrinker.scenario, shrinker.state.gave_up)
    }

    pub fn is_over(&self) -> bool {
        self.is_stopped || self.state.spent >= self.state.budget
    }

    /// Gives the clean-up a budget of its own, whatever the passes have left.
    pub fn begin_clean_up(&mut self) {
        self.state.budget = self.state.budget.max(self.state.spent + u64::from(SHRINK_BUDGET));
    }

    /// Notes whether the budget has run out. What follows takes few replays, and runs all the same.
    pub fn note_giving_up(&mut self) {
        self.state.gave_up = self.is_over();
        self.begin_clean_up();
    }

    pub fn spend(&mut self, work: u64) {
        self.state.spent += work;
        self.is_stopped = self.is_stopped || !(self.progress)(self.state);
    }

    /// How much there is to read in the smallest run.
    pub fn size(&self) -> u64 {
        self.size_of(&self.scenario, self.state.events)
    }

    /// Whether the smallest run has lost a twentieth of an earlier size. Less than that is no reason to search on.
    pub fn has_gained_since(&self, size: u64) -> bool {
        self.size() < size - size / 20
    }

    /// Another network than the searched one adds a quarter.
    fn size_of(&self, scenario: &Scenario, events: u64) -> u64 {
        let size = events + ENTRY * scenario.timeline.len() as u64;
        let is_other =
            self.scope.searched.is_some_and(|it| (it.link.latency, it.disk) != (scenario.link.latency, scenario.disk));
        size + if is_other { size / 4 } else { 0 }
    }

    /// The smallest run, played. Nothing if shrinking is over.
    pub fn played(&mut self) -> Option<Box<dyn Session>> {
        if self.is_over() {
            return None;
        }
        let mut session = self.scope.open(&self.scenario)?;
        session.advance(self.scenario.until, SHRINK_BUDGET);
        self.spend(session.trace().len().into());
        Some(session)
    }

    /// The steps of the smallest run. Nothing if shrinking is over.
    pub fn steps(&mut self) -> Option<Rc<Steps>> {
        if self.steps.is_none() || self.is_over() {
            let session = self.played()?;
            let mut steps = Steps::read(&self.scenario, &*session);
            // A smaller run may fail later. One that is judged at its end would only grow.
            if self.is_settled && !Capabilities::of(&self.scenario).is_maelstrom_test {
                steps.extend(self.failure.since(Time::ZERO));
            }
            let allowance = steps.allowance(session.about(), true);
            self.steps = Some((Rc::new(steps), allowance));
        }
        self.steps.as_ref().map(|(steps, _)| steps.clone())
    }

    /// Follows steps, until that run is larger than the smallest. Nothing if it was tried before.
    pub fn follow(&mut self, steps: &Steps) -> Option<Followed> {
        self.steps()?;
        let allowance = self.steps.as_ref()?.1.clone();
        let followed = follow(steps, &|it| self.scope.open(it), allowance, self.size() as u32)?;
        let start = if Capabilities::of(&self.scenario).needs_runtime { PROGRAM_START } else { 0 };
        self.spend(start + work(&*followed.session));
        let Scenario { timeline, until, seed, link, disk, nodes, .. } = &followed.scenario;
        self.tried.insert(digest(&(timeline, until, seed, link, disk, nodes))).then_some(followed)
    }

    /// Takes the run that follows some steps, if it fails and is no larger. Returns whether it is smaller.
    pub fn try_steps(&mut self, steps: &Steps) -> bool {
        let before = self.size();
        if let Some(Followed { scenario, .. }) = self.follow(steps)
            && let Some(replay) = self.fails(&scenario)
            && self.size_of(&scenario, replay.events.into()) <= before
        {
            self.accept(scenario, replay);
        }
        self.size() < before
    }

    /// Keeps a change that makes the scenario simpler, if the run still fails. Returns whether it did.
    pub fn try_change(&mut self, change: impl FnOnce(&mut Scenario)) -> bool {
        let mut other = self.scenario.clone();
        change(&mut other);
        other != self.scenario && self.try_scenario(other)
    }

    /// Takes a run of any size, if it fails. Returns whether it did.
    pub fn try_scenario(&mut self, other: Scenario) -> bool {
        let Some(replay) = self.fails(&other) else { return false };
        self.accept(other, replay);
        true
    }

    /// The replay of a run, if it fails in the same way and keeps to the bounds.
    pub fn fails(&mut self, scenario: &Scenario) -> Option<Replay> {
        if self.is_over() {
            return None;
        }
        let replay = (self.replay)(scenario);
        self.spend(replay.work);
        (replay.at.is_some() && self.bounds.admit(scenario, &replay, &|it| self.scope.open(it))).then_some(replay)
    }

    /// Takes a failing run, up to its failure if that is enough.
    pub fn accept(&mut self, other: Scenario, replay: Replay) {
        let mut shorter = other.clone();
        cut_short(&mut shorter, replay.at.unwrap_or(other.until));
        let of_shorter = if self.is_settled || shorter == other { Some(replay) } else { self.fails(&shorter) };
        self.scenario = if of_shorter.is_some() { shorter } else { other };
        let replay = of_shorter.unwrap_or(replay);
        self.failure = replay.at.unwrap_or_default();
        self.state.events = replay.events.into();
        self.state.entries = self.scenario.timeline.len() as u64;
        let least = self.least_size.min(self.size());
        self.state.budget += u64::from(SHRINK_BUDGET) * (self.least_size - least) / self.least_size.max(1);
        self.least_size = least;
        self.steps = None;
    }
}
