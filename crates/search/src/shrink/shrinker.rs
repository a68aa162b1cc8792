//! Keeps the smallest run so far, tries others in its place, and counts the work.
//!
//! Progress earns budget, as in Hypothesis (MacIver, Donaldson: Test-Case Reduction via Test-Case Generation, 2020). Each time that the
//! run has lost a twentieth of its size, the budget begins anew. So shrinking goes on while it pays, and still ends.

use netsplit_analysis::replay::{Replay, cut_short};
use netsplit_analysis::steps::{Bounds, Followed, Steps, follow};
use netsplit_analysis::tolerance::Allowance;
use netsplit_run::by_hand::is_by_hand;
use netsplit_run::fault_budget::{FaultBudget, FaultKind};
use netsplit_run::{Capabilities, Scenario, Session, open_to_judge};
use netsplit_sim::Time;
use netsplit_sim::digest::digest;
use std::collections::BTreeSet;
use std::rc::Rc;

/// How much [work](netsplit_analysis::replay::work) the replays may take without any progress: some seconds.
pub(crate) const SHRINK_BUDGET: u32 = 4_000_000;
/// A large run gets the work of this many replays instead...
const LEAST_REPLAYS: u64 = 100;
/// ...and its clean-up this many for each entry...
const REPLAYS_PER_ENTRY: u64 = 3;
/// ...but neither gets more work than this.
const MOST_WORK: u64 = 10 * SHRINK_BUDGET as u64;
/// An entry of the timeline is as much to read as this many events. A fault counts twice, or it would stay for the messages
/// that it saves.
const ENTRY: u64 = 5;

/// What shrinking may change, besides the timeline, the workloads and the end.
#[derive(Clone, Copy, Debug, Default)]
pub struct Scope<'a> {
    /// The timeline holds the interventions of a branch of this scenario, and nothing else may change.
    pub trunk: Option<&'a Scenario>,
    /// The run may get another seed, and the network and the disks of this scenario.
    pub searched: Option<&'a Scenario>,
    /// The faults of the search that has found it. If that had no limit on early timeouts or lost messages, neither has shrinking.
    pub allowance: Option<&'a Allowance>,
    /// Whether it may lose nodes.
    pub removes_nodes: bool,
}

impl Scope<'_> {
    /// Whether any number of faults of a kind may be added. These two kinds bring about an order that would otherwise take luck.
    pub(super) fn may_add(self, kind: FaultKind) -> bool {
        matches!(kind, FaultKind::Fire | FaultKind::Lose) && self.allowance.is_some_and(|it| it.most(kind).is_none())
    }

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
pub struct Shrinking {
    /// The events of the smallest run so far.
    pub events: u64,
    /// The entries of its timeline.
    pub entries: u64,
    /// The [work](netsplit_analysis::replay::work) so far.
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

    most_faults: Option<FaultBudget>,
    /// The size at which the budget last began anew.
    renewed_at: u64,
    /// The work of one replay of the smallest run.
    replay_work: u64,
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
            most_faults: None,
            renewed_at: u64::MAX,
            replay_work: 0,
            tried: BTreeSet::new(),
            is_stopped: false,
            replay,
            progress,
        };
        shrinker.accept(scenario, first);

        shrinker.spend(first.work);
        passes(&mut shrinker);
        shrinker.spend(0);
        (shrinker.scenario, shrinker.state.gave_up)
    }

    /// Lets no later run have more faults of a kind than the smallest one has. A hunt may have had a budget for them.
    pub fn limit_faults(&mut self) {
        let mut budget = FaultBudget::default();
        for kind in faults_of(&self.scenario) {
            budget = budget.with(kind, budget.most(kind).map(|most| most + 1));
        }
        self.most_faults = Some(budget);
    }

    pub fn is_over(&self) -> bool {
        self.is_stopped || self.state.spent >= self.state.budget
    }

    /// Measures progress from here on. A run is larger once all its requests and faults are entries.
    pub fn begin(&mut self) {
        self.renewed_at = self.size();
    }

    /// Gives the clean-up a budget of its own, whatever the passes have left. If the largest budget could not pay for one replay
    /// of each entry, it gets the least: it would take minutes, and give up all the same.
    pub fn begin_clean_up(&mut self) {
        let can_finish = self.state.entries * self.replay_work <= MOST_WORK;
        self.renew_budget(if can_finish { REPLAYS_PER_ENTRY * self.state.entries } else { 0 });
    }

    fn renew_budget(&mut self, replays: u64) {
        let work = (replays * self.replay_work).clamp(SHRINK_BUDGET.into(), MOST_WORK);
        self.state.budget = self.state.budget.max(self.state.spent + work);
    }

    /// Notes whether the budget has run out. What follows takes few replays, and runs all the same.
    pub fn note_giving_up(&mut self) {
        self.state.gave_up = self.is_over();
        self.renew_budget(LEAST_REPLAYS);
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

    /// Another network than the searched one adds a quarter. A kind of fault that the first run did not have adds a half, because
    /// a reader would take it for a cause.
    fn size_of(&self, scenario: &Scenario, events: u64) -> u64 {
        let size = events + ENTRY * (scenario.timeline.len() + faults_of(scenario).count()) as u64;
        let is_other =
            self.scope.searched.is_some_and(|it| (it.link.latency, it.disk) != (scenario.link.latency, scenario.disk));
        let has_other_kind = self.most_faults.is_some_and(|first| faults_of(scenario).any(|kind| !first.allows(kind)));
        size + if is_other { size / 4 } else { 0 } + if has_other_kind { size / 2 } else { 0 }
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
            let allowance = steps.allowance(session.about(), &|kind| self.scope.may_add(kind));
            self.steps = Some((Rc::new(steps), allowance));
        }
        self.steps.as_ref().map(|(steps, _)| steps.clone())
    }

    /// Follows steps, until that run is larger than the smallest. Nothing if it was tried before.
    pub fn follow(&mut self, steps: &Steps) -> Option<Followed> {
        self.follow_within(steps, self.size() as u32)
    }

    pub fn follow_within(&mut self, steps: &Steps, most_events: u32) -> Option<Followed> {
        self.steps()?;
        let allowance = self.steps.as_ref()?.1.clone();
        let followed = follow(steps, &|it| self.scope.open(it), allowance, most_events)?;
        self.spend(followed.work());
        let Scenario { timeline, until, seed, link, disk, nodes, .. } = &followed.scenario;
        self.tried.insert(digest(&(timeline, until, seed, link, disk, nodes))).then_some(followed)
    }

    /// Takes the run that follows some steps, if it fails and is no larger. Returns whether it did.
    pub fn try_steps(&mut self, steps: &Steps) -> bool {
        // By hand, the steered run is the one that its scenario gives. So it need not be played again to see that it holds.
        let is_settled = self.is_settled;
        let holds = |session: &dyn Session| is_settled && is_by_hand(session) && session.violations().is_empty();
        if let Some(Followed { scenario, session, .. }) = self.follow(steps)
            && !holds(&*session)
            && let Some(replay) = self.fails(&scenario)
            && self.size_of(&scenario, replay.events.into()) <= self.size()
        {
            self.accept(scenario, replay);
            return true;
        }
        false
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
        let is_within =
            |mut budget: FaultBudget| faults_of(scenario).all(|kind| budget.spend(kind) || self.scope.may_add(kind));
        if self.is_over() || !self.most_faults.is_none_or(is_within) {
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
        self.replay_work = replay.work;
        if self.has_gained_since(self.renewed_at) {
            self.renewed_at = self.size();
            self.renew_budget(LEAST_REPLAYS);
        }
        self.steps = None;
    }
}

fn faults_of(scenario: &Scenario) -> impl Iterator<Item = FaultKind> {
    scenario.timeline.iter().filter_map(|planned| FaultKind::of(&planned.what))
}
