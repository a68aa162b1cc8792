//! What all runs of the search have in common: the scenario under a steady load, and how long faults and runs last.

use crate::hunt::attack::Phase;
use crate::hunt::runner::Runner;
use crate::hunt::timing::USUAL_TIMEOUT;
use crate::hunt::{MOST_EVENTS, network_profile};
use crate::sweep::Draw;
use netsplit_run::{Capabilities, Scenario, Unplayable};
use netsplit_sim::{Moment, Planned, Span, Time};

/// A fault lasts twice as long as the longest timer, within these bounds. Some protocols count several ticks of a short timer.
const OUTAGE: (Span, Span) = (Span::millis(600), Span::secs(6));
/// On a slow network it lasts as long as so many messages in a row, and runs grow with it.
const HOPS: u64 = 8;
/// The timers are those of the first so many events.
const PROBE: u32 = 300;
/// A scenario without a workload gets about so many requests at most.
const REQUESTS: u64 = 64;
/// The number of requests in a program's test.
const TEST_REQUESTS: u64 = 24;

pub struct Setup {
    pub scenario: Scenario,
    /// How long a fault lasts.
    outage: Span,
    /// Every run has points until then at least.
    points_until: Time,
    ending: Ending,
}

enum Ending {
    /// A run goes on for so long after its last repair.
    Quiet(Span),
    /// A program's test: its faults end at this time limit, and it has a verdict only at its own end.
    Test(Time),
}

impl Setup {
    /// How long a fault lasts that begins at a time.
    pub fn outage_at(&self, now: Time) -> Span {
        match self.ending {
            Ending::Quiet(_) => self.outage,
            Ending::Test(limit) => self.outage.min(limit.since(now)),
        }
    }

    /// Until when a run has points, and when it ends, if its last fault began at this time.
    pub fn course(&self, last_fault: Option<Time>) -> (Time, Time) {
        let points_until = last_fault.map_or(Time::ZERO, |at| at + self.outage.scale(2, 1)).max(self.points_until);
        match self.ending {
            Ending::Quiet(quiet) => {
                let end = last_fault.map_or(self.points_until, |at| at + self.outage) + quiet;
                (points_until, end.max(points_until).min(network_profile::END))
            }
            Ending::Test(limit) => (points_until.min(limit), self.scenario.until),
        }
    }

    /// Runs are compared with each other at the same times. A test is judged only as a whole, so it is never cut short.
    pub fn next_snapshot(&self, now: Time) -> Time {
        match self.ending {
            Ending::Quiet(_) => Time((now.0 + 1).next_multiple_of(self.outage.0 / 4)),
            Ending::Test(_) => Time::NEVER,
        }
    }
}

impl Runner {
    pub(super) fn steady_setup(&mut self, seed_offset: u64) -> Result<Setup, Unplayable> {
        let seed = self.base.seed.wrapping_add(seed_offset);
        if Capabilities::of(&self.base).is_maelstrom_test {
            // A program may start much faster than it notices a fault.
            let outage = self.timing().timeout().max(USUAL_TIMEOUT).scale(2, 1);
            let plan = self.plan_test(outage.scale(2, 1), TEST_REQUESTS);
            let scenario = self.calm_test(plan.limit, plan.requests, seed);
            let limit = Time::ZERO + plan.limit;
            return Ok(Setup { scenario, outage, points_until: limit, ending: Ending::Test(limit) });
        }
        let mut scenario = self.fitted(&network_profile::endless(&self.base, seed));
        let outage = self.longest_timer(&scenario)?.scale(2, 1).clamp(OUTAGE.0, OUTAGE.1);
        let outage = outage.max(network_profile::mean_latency(&scenario.link).scale(HOPS, 1));
        let points_until = self.base.until.max(Time::ZERO + outage.scale(2, 1));
        let quiet = (Span::millis(500) + self.about.settles).max(outage);
        if scenario.workload.is_empty() {
            self.add_requests(&mut scenario, points_until + outage.scale(4, 1) + quiet, outage)?;
        }
        Ok(Setup { scenario, outage, points_until, ending: Ending::Quiet(quiet) })
    }

    fn longest_timer(&mut self, scenario: &Scenario) -> Result<Span, Unplayable> {
        let (mut attack, mut longest) = (self.attack(scenario.clone(), &mut Draw::new(0))?, Span::ZERO);
        while let Some(event) = attack.step(network_profile::END, PROBE) {
            longest = attack.timers_at(event).iter().map(|(.., due)| due.since(attack.now())).fold(longest, Span::max);
        }
        self.count(&mut attack);
        Ok(longest)
    }

    /// Puts requests on the timeline, several for each outage. A branch cannot have another workload.
    fn add_requests(&mut self, scenario: &mut Scenario, until: Time, outage: Span) -> Result<(), Unplayable> {
        let mut attack = self.attack(scenario.clone(), &mut Draw::new(scenario.seed))?;
        let pace = outage.scale(1, 4).max(until.since(Time::ZERO).scale(1, REQUESTS));
        attack.play_until(Phase::quiet(pace), until.min(network_profile::END), MOST_EVENTS);
        for Planned { when, what } in attack.session.interventions().iter().cloned() {
            scenario.timeline.push(Planned { when: Moment { after: 0, ..when }, what });
        }
        self.count(&mut attack);
        Ok(())
    }
}
