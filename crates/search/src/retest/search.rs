//! Plays the runs of a retest: the find's steps, and then steps near them, for a fixed amount of work.
//!
//! Most runs leave the steps by bad luck: another node times out first. A find with several elections needs luck at each. So the
//! search keeps the variant that has come furthest, and changes it shortly before the step at which it left.
//!
//! Then come the steps with each added fault, and with pairs of them while the work lasts.

use super::added_faults::{AddedFaults, Fault};
use super::answer::RetestError;
use super::fresh_hunt::WATCHED_EVENT;
use super::neighbours::{self, LONGER};
use super::outcome::{Outcome, fails_at_end, hangs, is_same, open};
use super::setups::level_of;
use super::sites::Sites;
use crate::hunt::successes::served;
use crate::sweep::Draw;
use netsplit_analysis::flaws::Flaw;
use netsplit_analysis::replay::{Judge, Replay, cut_short, first_flaw, work};
use netsplit_analysis::steps::{Bounds, Delivery, Followed, Steps, follow};
use netsplit_analysis::tolerance::Allowance;
use netsplit_protocols::About;
use netsplit_run::fault_budget::FaultKind;
use netsplit_run::tolerance::slowest;
use netsplit_run::{Capabilities, Scenario, Session, lab, program};
use netsplit_sim::{Span, Time, Timing};
use std::collections::BTreeSet;

/// For each unit of a retest's work, the search may have this many runs.
const RUNS_PER_UNIT: u32 = 18;
/// This many of them are random neighbours.
const NEIGHBOURS_PER_UNIT: u32 = 10;
/// Times and latencies decide nothing in a run by hand, so its neighbours are mostly the same run. It gets this many in all.
const MOST_NEIGHBOURS_BY_HAND: u32 = 50;
/// The [work] of the runs with added faults, for each unit.
const FAULT_WORK_PER_UNIT: u64 = 36_000;
/// The work of the neighbours.
const WORK_PER_UNIT: u64 = 15_000;
/// A program gets more. Its runs cost more, and it needs more luck, because its timers cannot be made to expire.
const WORK_PER_UNIT_OF_PROGRAM: u64 = 30_000;
/// Even a long find gets this many runs.
pub(super) const LEAST_RUNS: u32 = 8;
/// These runs are in slow motion. Each costs as much as dozens of the others.
const SLOW_MOTION: [u32; 8] = [16, 32, 48, 64, 96, 128, 256, 512];
/// A run may have this many times the events of the find, and [`MORE_EVENTS`].
const GROWTH: u32 = 20;
const MORE_EVENTS: u32 = 20_000;

pub(super) struct Search<'a> {
    flaw: &'a Flaw,
    about: &'static About,
    bounds: Bounds,
    /// The part of each node of the find.
    parts: Vec<usize>,
    /// The names of the requests that the find has served.
    served: BTreeSet<String>,
    most_events: u32,
    /// Whether the find is a program's test that fails only at its end.
    needs_recovery: bool,
    outcome: Outcome,
    units: u32,
    work_left: u64,
    most_runs: u32,
    is_stopped: bool,
    progress: &'a mut dyn FnMut(u32) -> bool,
}

impl<'a> Search<'a> {
    pub fn new(
        find: &dyn Session,
        flaw: &'a Flaw,
        about: &'static About,
        units: u32,
        progress: &'a mut dyn FnMut(u32) -> bool,
    ) -> Search<'a> {
        let bounds = Bounds::of(find.scenario(), &Replay::of(find, Some(find.cursor().time)), &open);
        let is_program = Capabilities::of(find.scenario()).needs_runtime;
        let work_left = u64::from(units) * if is_program { WORK_PER_UNIT_OF_PROGRAM } else { WORK_PER_UNIT };
        let most_events = find.cursor().events * GROWTH + MORE_EVENTS;
        let is_by_hand = find.trace().is_by_hand(find.cursor().events);
        let most_neighbours = if is_by_hand { MOST_NEIGHBOURS_BY_HAND } else { u32::MAX };
        Search {
            flaw,
            about,
            bounds,
            parts: find.parts().to_vec(),
            served: served(find),
            most_events,
            needs_recovery: fails_at_end(find),
            outcome: Outcome::default(),
            units,
            work_left,
            most_runs: units.saturating_mul(NEIGHBOURS_PER_UNIT).clamp(LEAST_RUNS, most_neighbours),
            is_stopped: false,
            progress,
        }
    }

    /// What the runs have shown so far.
    pub fn outcome(&self) -> Result<&Outcome, RetestError> {
        if self.is_stopped && !self.has_found() { Err(RetestError::Stopped) } else { Ok(&self.outcome) }
    }

    fn has_found(&self) -> bool {
        self.outcome.failure.as_ref().is_some_and(|(flaw, _)| is_same(flaw, self.flaw))
    }

    fn is_over(&self) -> bool {
        let is_spent = self.outcome.runs >= self.most_runs || self.work_left == 0 && self.outcome.runs >= LEAST_RUNS;
        self.is_stopped || self.has_found() || is_spent
    }

    /// Plays a run, and notes what is wrong with it.
    pub fn judge(&mut self, run: Scenario) {
        self.play(run, &|_| true);
        self.count_run();
    }

    fn count_run(&mut self) {
        self.outcome.runs += 1;
        self.is_stopped |= !(self.progress)(self.outcome.runs);
    }

    /// Plays a run, and notes its failure if that is the find's, or the first other one that `counts`.
    fn play(&mut self, mut run: Scenario, counts: &dyn Fn(&Flaw) -> bool) {
        let Some(mut session) = open(&run) else { return };
        let (failure, _) = first_flaw(&mut *session, self.most_events, Judge::Everything);
        self.work_left = self.work_left.saturating_sub(work(&*session));
        self.outcome.note(&*session);
        let end = session.cursor().time;
        if let Some((_, flaw)) = failure
            && (is_same(&flaw, self.flaw) || self.outcome.failure.is_none() && counts(&flaw))
            && self.bounds.admit(&run, &Replay::of(&*session, Some(end)), &open)
        {
            if !Capabilities::of(&run).is_maelstrom_test {
                cut_short(&mut run, end);
            }
            self.outcome.failure = Some((flaw, run));
        }
    }

    /// Follows the steps as they are, with each node in its own place.
    pub fn follow_first(&mut self, steps: &Steps) -> Option<Followed> {
        if self.is_stopped || self.has_found() {
            return None;
        }
        self.follow(&Steps { may_swap: false, ..steps.clone() })
    }

    fn follow(&mut self, steps: &Steps) -> Option<Followed> {
        let followed = self.steer(steps)?;
        self.judge(self.run_to_judge(&followed));
        Some(followed)
    }

    fn steer(&mut self, steps: &Steps) -> Option<Followed> {
        let has_levels = has_levels(&steps.scenario);
        let link = steps.scenario.link;
        let has_any_latency = !link.fifo && slowest(&link).is_none();
        let may_add = |kind| !has_levels || kind == FaultKind::Hold && has_any_latency;
        let followed = follow(steps, &open, steps.allowance(self.about, &may_add), self.most_events)?;
        self.work_left = self.work_left.saturating_sub(followed.work());
        Some(followed)
    }

    fn run_to_judge(&self, followed: &Followed) -> Scenario {
        let mut run = followed.scenario.clone();
        // The recovery takes most of the time. The first runs have it, in case the failure shows only then.
        if !self.needs_recovery
            && self.outcome.runs >= LEAST_RUNS
            && let Some(test) = program::test_of(&run)
        {
            run.until = Time::ZERO + Span::micros(test.time_limit);
        }
        run
    }

    pub fn try_neighbours(&mut self, steps: &Steps) {
        let mut draw = Draw::new(steps.scenario.seed);
        let mut best = (0, steps.clone());
        let mut nth = 0;
        let mut lag = Span::ZERO;
        // A fix may let only some nodes serve. The find must then ask those.
        let is_refused = !self.served.is_subset(&self.outcome.served);
        let may_pin = may_delay_any_message(&steps.scenario);
        // A program's runs are too dear to stretch, and a level has its own lengths of faults.
        let may_slow_down = !Capabilities::of(&steps.scenario).needs_runtime && !has_levels(&steps.scenario);
        while !self.is_over() {
            let variant = match nth {
                0 => steps.clone(),
                1 => steps.clone().with_ordered_arrivals(),
                2 => steps.clone().with_ordered_arrivals().with_patience(LONGER),
                3 => steps.clone().with_ordered_arrivals().with_ordered_timeouts(),
                4 if may_pin => neighbours::on_fastest_links(steps, Delivery::InOrder),
                5 if may_pin => neighbours::on_fastest_links(steps, Delivery::Late),
                _ if may_slow_down && SLOW_MOTION.contains(&nth) => neighbours::in_slow_motion(steps, &mut draw),
                _ if is_refused && draw.one_in(3) => neighbours::with_requests_elsewhere(steps, &self.parts, &mut draw),
                _ if lag > Span::millis(1) && draw.one_in(6) => neighbours::with_lag(steps, lag, &mut draw),
                _ if draw.one_in(5) => neighbours::with_failing_extras(steps, &mut draw)
                    .unwrap_or_else(|| neighbours::with_other_luck(steps, &mut draw)),
                _ if draw.one_in(2) => neighbours::with_other_luck(steps, &mut draw),
                _ => neighbours::with_other_wait(&best.1, best.0, &mut draw),
            };
            nth += 1;
            let Some(followed) = self.follow(&variant) else { return };
            if nth == 1 {
                lag = followed.longest_lag(&variant);
            }
            let reached = reached(&variant, &followed);
            // A tie goes to the later one only now and then, or changes would pile up.
            if reached > best.0 || reached == best.0 && draw.one_in(4) {
                best = (reached, variant);
            }
        }
    }

    /// Follows `steps` with each added fault, and then with pairs of them. `own` are the same steps with the find's code.
    pub fn try_added_faults(&mut self, find: &Scenario, own: &Steps, steps: &Steps) {
        // A lab's level asks for its share of answers under its own faults, and the other timing models bound all delays.
        if lab::origin(find).is_some() || steps.scenario.timing != Timing::Asynchronous {
            return;
        }
        self.most_runs = self.units.saturating_mul(RUNS_PER_UNIT);
        self.work_left += u64::from(self.units) * FAULT_WORK_PER_UNIT;
        let mut allowance = Allowance::new(self.about, &steps.scenario, level_of(find));
        for planned in &find.timeline {
            allowance.admit(&planned.what, &[], 0);
        }
        let may_wait = may_delay_any_message(&steps.scenario) && allowance.tolerance().delay.is_none();
        let Some(sites) = self.sites(own, steps) else { return };
        let faults = AddedFaults::new(sites, allowance, may_wait);
        self.outcome.fault_runs.possible = faults.list.len() as u32;
        self.try_faults(&faults, &[]);
        for fault in &faults.list {
            if self.is_over() {
                return;
            }
            // A fault that changes nothing is done with, too.
            self.try_faults(&faults, &[*fault]);
            self.outcome.fault_runs.singles += 1;
        }
        for (nth, second) in faults.list.iter().enumerate() {
            for first in &faults.list[..nth] {
                if self.is_over() {
                    return;
                }
                self.outcome.fault_runs.pairs += u32::from(self.try_faults(&faults, &[*first, *second]));
            }
        }
    }

    /// The sites of the variant of the steps that the changed code follows best.
    fn sites(&mut self, own: &Steps, steps: &Steps) -> Option<Sites> {
        let mut best: Option<(usize, Steps, Steps, Followed)> = None;
        for (own, steps) in orderly_variants(own).into_iter().zip(orderly_variants(steps)) {
            let followed = self.steer(&steps)?;
            let taken = (0..steps.end()).filter(|index| followed.event_of(*index).is_some()).count();
            if best.as_ref().is_none_or(|(most, ..)| taken > *most) {
                best = Some((taken, own, steps, followed));
            }
        }
        let (_, own, steps, changed) = best?;
        Some(Sites::new(&steps, &self.steer(&own)?, &changed))
    }

    /// Follows the steps with some faults, and says whether there was such a run.
    fn try_faults(&mut self, all: &AddedFaults, faults: &[Fault]) -> bool {
        let Some(followed) = all.steps_with(faults).and_then(|steps| self.steer(&steps)) else { return false };
        self.work_left = self.work_left.saturating_sub(WATCHED_EVENT * u64::from(followed.session.trace().len()));
        // A violation shows in the steered run already, so most runs need not be played again.
        let shows_at_once = matches!(self.flaw, Flaw::Invariant(_)) && !hangs(self.flaw) && !self.needs_recovery;
        if !shows_at_once || !followed.session.violations().is_empty() {
            // The find's own faults are never repaired here, and any request may wait for that.
            self.play(self.run_to_judge(&followed), &|other| !hangs(other));
        }
        self.count_run();
        true
    }
}

/// Variants of steps that keep each node in its place. The first ones keep their order best after an added fault.
fn orderly_variants(steps: &Steps) -> Vec<Steps> {
    // The messages that were on their way at the end get their steps with the sites, unless the find has delayed them.
    let end = steps.end();
    let mut steps = steps.filter_map(&mut |index, step| (index <= end || step.entry().is_some()).then(|| step.clone()));
    steps.may_swap = false;
    let ordered = steps.clone().with_ordered_arrivals();
    // An added timeout and those that keep the order would each take the whole of a limit.
    if steps.scenario.tolerates().budget(None).is_some_and(|faults| faults.most(FaultKind::Fire).is_some()) {
        return vec![ordered, steps];
    }
    let mut variants = vec![ordered.with_ordered_timeouts()];
    if may_delay_any_message(&steps.scenario) {
        variants.push(neighbours::on_fastest_links(&steps, Delivery::InOrder));
    }
    variants.push(steps);
    variants
}

/// A level of an exercise or a lab has its own faults, and a find does not name its level.
fn has_levels(scenario: &Scenario) -> bool {
    scenario.exam().is_some() || lab::origin(scenario).is_some()
}

fn may_delay_any_message(scenario: &Scenario) -> bool {
    let is_tolerated = scenario.tolerates().budget(None).is_none_or(|faults| faults.most(FaultKind::Hold).is_none());
    is_tolerated && !scenario.link.fifo && scenario.timing == Timing::Asynchronous && !has_levels(scenario)
}

/// The event of the find at which a run has first missed the beginning of something.
fn reached(steps: &Steps, followed: &Followed) -> u32 {
    let first = (0..steps.end()).find(|index| steps.list[*index].is_beginning() && followed.has_missed(*index));
    steps.list[first.unwrap_or(steps.end())].event.0
}
