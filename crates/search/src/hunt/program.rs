//! The turns of a hunt in somebody's program. Its test has its own requests, and is judged only after a recovery. So each
//! turn is a whole test: faults until its time limit, then repairs, and then the rest of it. Its lengths follow from the
//! program's own times (`timing.rs`).
//!
//! For the same reason a find is a scenario of its own, not a branch. The shrinker lowers its time limit, and puts its
//! requests on the timeline.

use super::FaultKind;
use super::attack::{Attack, LeaderChange, Phase, Tactic};
use super::runner::{Runner, Turn};
use super::theme::Theme;
use super::timing::{self, Timing, USUAL_TIMEOUT};
use crate::sweep::Draw;
use crate::sweep::storm::generate;
use netsplit_run::program::maelstrom::{Op, Workload};
use netsplit_run::program::{self, Additions, Nemesis, Options, with_requests, with_time_limit};
use netsplit_run::{Scenario, Tree, Unplayable};
use netsplit_sim::{Intervention, Span, Time, in_order};

/// The setting with the times after which a test reads again.
const REPAIRS: &str = "repairs";
const RECOVERY: &str = "recovery";
/// The shortest repeat of a test has so many requests, if its time limit is then within these bounds.
const REPEAT_REQUESTS: u64 = 200;
const REPEAT_AT_LEAST: Span = Span::secs(1);
const REPEAT_AT_MOST: Span = Span::secs(10);
/// In any case, it lasts for this number of elections.
const REPEAT_ELECTIONS: u64 = 4;
/// A verdict needs a success of each kind of request. Faults may stop a program with elections altogether, so it gets this number of
/// requests before them.
const WARM_UP_REQUESTS: u64 = 16;
/// One in so many tests has no warm-up, so that faults also meet the first election, and nodes that are nearly idle.
const WITHOUT_WARM_UP: u64 = 8;

/// The times and the load of a test.
#[derive(Clone, Copy)]
pub(super) struct TestPlan {
    /// The time before the first fault.
    warm_up: Span,
    pub limit: Span,
    pub requests: u64,
}

impl Runner {
    /// Learns the program's times.
    pub(super) fn learn_timing(&mut self) -> Result<(), Unplayable> {
        let probe = |limit, requests, seed| {
            let test = self.calm_test(limit, requests, seed);
            // The user's own requests need no answer, and would only disturb the election.
            if self.has_workload() { test } else { with_requests(test, 0) }
        };
        self.timing = Some(timing::learn(&probe)?);
        Ok(())
    }

    fn has_workload(&self) -> bool {
        program::test_of(&self.base).is_some_and(|test| test.workload.is_some())
    }

    pub(super) fn timing(&self) -> Timing {
        self.timing.unwrap_or_default()
    }

    /// A short test with one phase.
    pub(super) fn short_test(&mut self, mut draw: Draw, number: u64) -> Turn {
        // Few requests make a find short, and a short time limit makes them overlap.
        let timeout = self.timing().draw_timeout(&mut draw);
        let length = any_span(&mut draw, timeout.scale(1, 20), 128);
        let races = draw.one_in(3);
        // Nodes race where a message is late while other requests go on, which takes more of them.
        let requests = if races { 64 << draw.0.below(3) } else { 12 << draw.0.below(4) };
        let plan = self.draw_plan(length, requests, &mut draw);
        let mut attack = self.begin_test(plan, timeout, &mut draw, number)?;
        let phase = match draw.0.below(4) {
            _ if races => attack.stragglers(plan.limit.scale(draw.between(4, 40), plan.requests)),
            0 => attack.phase(Theme::Crashes.tactic(1, &mut draw)),
            _ => attack.phase(Theme::ManyFaults.tactic(1, &mut draw)),
        };
        self.finish_test(number, attack, phase, plan.limit)
    }

    /// A test of some timeouts, with few requests and overlapping faults.
    pub(super) fn swarm_test(&mut self, mut draw: Draw, number: u64) -> Turn {
        let timeout = self.timing().draw_timeout(&mut draw);
        let length = any_span(&mut draw, timeout, 8);
        let plan = self.draw_plan(length, 12 << draw.0.below(3), &mut draw);
        let mut attack = self.begin_test(plan, timeout, &mut draw, number)?;
        let phase = attack.phase(Tactic::Swarm);
        self.finish_test(number, attack, phase, plan.limit)
    }

    /// A test of up to 60 timeouts, with one fault for most of it.
    pub(super) fn long_test(&mut self, mut draw: Draw, number: u64) -> Turn {
        let timeout = self.timing().draw_timeout(&mut draw);
        let length = any_span(&mut draw, timeout.scale(4, 1), 15);
        let plan = self.draw_plan(length, 12 << draw.0.below(4), &mut draw);
        let mut attack = self.begin_test(plan, timeout, &mut draw, number)?;
        let begin = plan.warm_up + any_span(&mut draw, timeout.scale(1, 1_000), 2_000);
        self.play_stretch(&mut attack, Phase::default(), Time::ZERO + begin.min(plan.limit));
        attack.begin_lasting_fault();
        self.finish_test(number, attack, Phase::default(), plan.limit)
    }

    /// A test in which late messages outlast up to three changes of leader.
    pub(super) fn leader_change_test(&mut self, mut draw: Draw, number: u64) -> Turn {
        let timeout = self.timing().draw_timeout(&mut draw);
        let change = LeaderChange::draw(&mut draw, timeout, self.client_timeout());
        let times = draw.between(1, 3);
        let plan = self.plan_test(timeout + change.length().scale(times, 1), times * (32 << draw.0.below(3)));
        let mut attack = self.begin(&self.calm_test(plan.limit, plan.requests, number), &mut draw)?;
        attack.time_limit = Some(Time::ZERO + plan.limit);
        self.play_stretch(&mut attack, Phase::default(), Time::ZERO + (plan.warm_up + timeout).min(plan.limit));
        attack.change_leaders(change, times);
        self.finish_test(number, attack, Phase::default(), plan.limit)
    }

    /// The run that a sweep has for a seed. If the program has elections, its faults follow a warm-up, and stretch with a long timeout.
    pub(super) fn storm_test(&mut self, draw: Draw, number: u64, seed: u64) -> Turn {
        if self.timing().election.is_none() {
            return self.sweep(draw, number, seed);
        }
        let mut storm = generate(&self.base, seed);
        let test = program::test_of(&storm).expect("the storm of a test is a test");
        let length = Span::micros(test.time_limit);
        let requests = test.period.map_or(0, |period| test.time_limit / period);
        let plan = self.plan_test(length.scale(self.timing().timeout().0, USUAL_TIMEOUT.0).max(length), requests);
        for planned in &mut storm.timeline {
            let stretched = planned.when.at.since(Time::ZERO).scale((plan.limit - plan.warm_up).0, length.0);
            planned.when.at = Time::ZERO + plan.warm_up + stretched;
        }
        self.as_written(self.with_load(storm, plan.limit, plan.requests), draw, number)
    }

    /// A test that has faults for about this time, and at least this number of requests during them.
    pub(super) fn plan_test(&self, length: Span, requests: u64) -> TestPlan {
        let length = length.min(self.timing().longest_faults());
        let Some(election) = self.timing().election else {
            return TestPlan { warm_up: Span::ZERO, limit: length, requests };
        };
        // Requests have one rate from the start, so a shorter test would waste most of them on the election.
        let length = whole_millis(length.max(election));
        let before_faults = if self.has_workload() { WARM_UP_REQUESTS } else { 0 };
        let requests = requests.max(2 * before_faults);
        // Some elections take longer than the one that was seen.
        let warm_up = whole_millis(election.scale(3, 2) + length.scale(before_faults, requests));
        let limit = warm_up + length;
        TestPlan { warm_up, limit, requests: requests * limit.0 / length.0 }
    }

    /// The same, but now and then without a warm-up.
    fn draw_plan(&self, length: Span, requests: u64, draw: &mut Draw) -> TestPlan {
        let plan = self.plan_test(length, requests);
        if plan.warm_up > Span::ZERO && draw.one_in(WITHOUT_WARM_UP) {
            return TestPlan { warm_up: Span::ZERO, requests, ..plan };
        }
        plan
    }

    /// How long a client waits for an ordinary request; zero without a workload.
    fn client_timeout(&self) -> Span {
        match program::test_of(&self.base) {
            Some(test) if test.workload.is_some() => {
                let read = if test.workload == Some(Workload::LinKv) { Op::Get { key: 0 } } else { Op::Read };
                Span::micros(test.timeout(&read))
            }
            _ => Span::ZERO,
        }
    }

    /// A test at the end of its warm-up.
    fn begin_test(&mut self, plan: TestPlan, timeout: Span, draw: &mut Draw, seed: u64) -> Result<Attack, Unplayable> {
        let mut attack = self.begin(&self.calm_test(plan.limit, plan.requests, seed), draw)?;
        attack.timeout = timeout;
        self.play_stretch(&mut attack, Phase::default(), Time::ZERO + plan.warm_up);
        Ok(attack)
    }

    /// Plays a phase until the test's time limit, repairs everything, and plays the rest.
    fn finish_test(&mut self, number: u64, mut attack: Attack, phase: Phase, limit: Span) -> Turn {
        let scenario = attack.session.scenario().clone();
        self.play_stretch(&mut attack, Phase { pace: None, ..phase }, Time::ZERO + limit);
        attack.end_lasting_fault();
        attack.repair(&scenario);
        self.play_stretch(&mut attack, Phase::default(), scenario.until);
        Ok(self.judge(number, attack))
    }

    fn play_stretch(&self, attack: &mut Attack, phase: Phase, until: Time) {
        attack.play_until(phase, until, self.timing().most_events(until.since(attack.now())));
    }

    /// The nth repeat of the person's own test, with another seed. Three times in four, its nemesis draws other faults.
    pub(super) fn own_test(&mut self, mut draw: Draw, number: u64, nth: u64) -> Turn {
        let scenario = Scenario { seed: self.base.seed.wrapping_add(number), ..self.base.clone() };
        let is_allowed = |other: &Scenario| {
            let mut allowance = self.allowance.clone();
            allowance.tolerance().down.is_none() && other.timeline.iter().all(|it| allowance.admit(&it.what, &[], 0))
        };
        let redrawn = with_other_faults(&scenario).filter(|other| !draw.one_in(4) && is_allowed(other));
        self.as_written(shortened(redrawn.unwrap_or(scenario), nth, self.timing()), draw, number)
    }

    /// The test with a time limit, about so many requests, and no faults.
    pub(super) fn calm_test(&self, limit: Span, requests: u64, seed: u64) -> Scenario {
        let calm =
            Scenario { seed, timeline: Vec::new(), workload: Vec::new(), expect: Vec::new(), ..self.base.clone() };
        self.with_load(calm, limit, requests)
    }

    /// The test with a time limit, and about so many requests.
    fn with_load(&self, mut scenario: Scenario, limit: Span, requests: u64) -> Scenario {
        // A store needs its recovery only to serve again. For other workloads and for an `eventually` it is a promise: the time to converge.
        if let Some(test) = program::test_of(&scenario)
            && Additions::of(&scenario).eventually.is_empty()
            && matches!(test.workload, Some(Workload::LinKv | Workload::TxnRwRegister | Workload::TxnListAppend))
            && let Some(recovery) = self.timing().recovery(Span::micros(test.recovery))
        {
            scenario.config.insert(RECOVERY.to_owned(), Tree::Text(recovery.exact()));
        }
        let rate = (Span::secs(requests).0 / limit.0).max(1) as u32;
        with_time_limit(with_requests(scenario, rate), limit)
    }
}

/// A length from the shortest up to so many times that. Every order of magnitude is as likely.
fn any_span(draw: &mut Draw, shortest: Span, times: u64) -> Span {
    let millis = |span: Span| span.0.div_ceil(Span::millis(1).0);
    draw.any_millis(millis(shortest), millis(shortest.scale(times, 1)))
}

/// Rounds up. Finer times make links longer and find no more.
fn whole_millis(span: Span) -> Span {
    Span(span.0.next_multiple_of(Span::millis(1).0))
}

/// A long test, cut short for its nth repeat. Lengths go 1, 2, 1, 4, 1, 2, 1, 8, so each gets the same share of the work.
fn shortened(scenario: Scenario, nth: u64, timing: Timing) -> Scenario {
    let Some((Some(period), time_limit)) = program::test_of(&scenario).map(|it| (it.period, it.time_limit)) else {
        return scenario;
    };
    let shortest = Span::micros(period).0.saturating_mul(REPEAT_REQUESTS).clamp(REPEAT_AT_LEAST.0, REPEAT_AT_MOST.0);
    let shortest = shortest.max(timing.election.unwrap_or_default().0 * REPEAT_ELECTIONS);
    let limit = Span(shortest.saturating_mul(1 << nth.trailing_ones()));
    if limit < Span::micros(time_limit) { with_time_limit(scenario, limit) } else { scenario }
}

/// The test with the faults that a nemesis draws from its seed. A scenario holds the faults and not the nemesis, so its kinds and
/// its interval are read from them. Nothing if the timeline has entries that no nemesis makes, or none.
fn with_other_faults(scenario: &Scenario) -> Option<Scenario> {
    let mut options = Options::new(program::test_of(scenario)?);
    let limit = Time::ZERO + Span::micros(options.test.time_limit);
    let (mut begun, mut lengths) = ([None; Nemesis::ALL.len()], Vec::new());
    for planned in in_order(scenario.timeline.clone()) {
        options.power_cuts |= matches!(planned.what, Intervention::Crash(_, mode) if mode.power_cut.is_some());
        let nemesis = match planned.what {
            Intervention::Partition(_) | Intervention::Cut(..) | Intervention::Heal => Nemesis::Partition,
            Intervention::Crash(..) | Intervention::Restart(_) => Nemesis::Kill,
            Intervention::Pause(_) | Intervention::Resume(_) => Nemesis::Pause,
            _ => return None,
        };
        let (begun, at) = (&mut begun[nemesis as usize], planned.when.at);
        if FaultKind::of(&planned.what).is_some() {
            options.nemesis.push(nemesis);
            *begun = begun.or(Some(at));
        } else if let Some(begun) = begun.take().filter(|_| at < limit) {
            lengths.push(at.since(begun).0 / 1_000);
        }
    }
    // If the time limit has ended every fault, the usual interval stays.
    let mean = lengths.iter().sum::<u64>().checked_div(lengths.len() as u64);
    options.nemesis_interval = mean.unwrap_or(options.nemesis_interval);
    (options.seed, options.test.repairs) = (scenario.seed, Vec::new());
    let named = program::named(scenario).filter(|_| !options.nemesis.is_empty())?;
    let mut drawn = program::scenario(&named.name, named.digest?, &options).ok()?;
    let mut other = Scenario { timeline: drawn.timeline, until: drawn.until, ..scenario.clone() };
    other.config.remove(REPAIRS);
    other.config.extend(drawn.config.remove_entry(REPAIRS));
    Some(other)
}
