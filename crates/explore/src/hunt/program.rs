//! The turns of a hunt in somebody's program. Its test has its own requests, and is judged only after a recovery. So each
//! turn is a whole test: faults until its time limit, then repairs, and then the rest of it.
//!
//! For the same reason a find is a scenario of its own, not a branch. The shrinker lowers its time limit, and puts its
//! requests on the timeline.

use super::attack::{Attack, Phase, Tactic};
use super::strategy::Theme;
use super::turns::Turn;
use super::{FaultKind, Hunter, MOST_EVENTS};
use netsplit_scenario::Scenario;
use netsplit_scenario::program::{self, Nemesis, Options, with_requests, with_time_limit};
use netsplit_sim::internal::CrashMode;
use netsplit_sim::{Intervention, Span, Time, in_order};
use netsplit_study::sweep::Draw;

/// The setting with the times after which a test reads again.
const REPAIRS: &str = "repairs";
/// The shortest repeat of a test has so many requests, if its time limit is then within these bounds.
const REPEAT_REQUESTS: u64 = 200;
const REPEAT_AT_LEAST: Span = Span::secs(1);
const REPEAT_AT_MOST: Span = Span::secs(10);

impl Hunter {
    /// A short test with one phase.
    pub(super) fn short_test(&mut self, mut draw: Draw, number: u64) -> Turn {
        // Few requests make a find short, and a short time limit makes them overlap.
        let (limit, races) = (draw.any_millis(50, 6_400), draw.one_in(3));
        // Nodes race where a message is late while other requests go on, which takes more of them.
        let requests = if races { 64 << draw.0.below(3) } else { 12 << draw.0.below(4) };
        let scenario = self.calm_test(limit, requests, number);
        let mut attack = self.begin(&scenario, &mut draw)?;
        let phase = match draw.0.below(4) {
            _ if races => attack.stragglers(limit.scale(draw.between(4, 40), requests)),
            0 => attack.phase(Theme::Crashes.tactic(1, &mut draw)),
            _ => attack.phase(Theme::ManyFaults.tactic(1, &mut draw)),
        };
        self.finish_test(number, attack, phase, limit)
    }

    /// A test of some seconds, with few requests and overlapping faults.
    pub(super) fn swarm_test(&mut self, mut draw: Draw, number: u64) -> Turn {
        let limit = draw.any_millis(1_000, 8_000);
        let scenario = self.calm_test(limit, 12 << draw.0.below(3), number);
        let mut attack = self.begin(&scenario, &mut draw)?;
        let phase = attack.phase(Tactic::Swarm);
        self.finish_test(number, attack, phase, limit)
    }

    /// A test of up to a minute, with one fault for most of it.
    pub(super) fn long_test(&mut self, mut draw: Draw, number: u64) -> Turn {
        let limit = draw.any_millis(4_000, 60_000);
        let scenario = self.calm_test(limit, 12 << draw.0.below(4), number);
        let mut attack = self.begin(&scenario, &mut draw)?;
        attack.play_until(Phase::default(), Time::ZERO + draw.any_millis(1, 2_000), MOST_EVENTS);
        attack.begin_lasting_fault();
        self.finish_test(number, attack, Phase::default(), limit)
    }

    /// Plays a phase until the test's time limit, repairs everything, and plays the rest.
    fn finish_test(&mut self, number: u64, mut attack: Attack, phase: Phase, limit: Span) -> Turn {
        let scenario = attack.session.scenario().clone();
        attack.play_until(Phase { pace: None, ..phase }, Time::ZERO + limit, MOST_EVENTS);
        attack.end_lasting_fault();
        attack.repair(&scenario);
        attack.play_until(Phase::default(), scenario.until, MOST_EVENTS);
        Ok(self.judge(number, attack))
    }

    /// The nth repeat of the person's own test, with another seed. Three times in four, its nemesis draws other faults.
    pub(super) fn own_test(&mut self, mut draw: Draw, number: u64, nth: u64) -> Turn {
        let scenario = Scenario { seed: self.base.seed.wrapping_add(number), ..self.base.clone() };
        let is_allowed = |other: &Scenario| {
            let mut allowance = self.allowance.clone();
            allowance.tolerance().down.is_none() && other.timeline.iter().all(|it| allowance.admit(&it.what, &[], 0))
        };
        let redrawn = with_other_faults(&scenario).filter(|other| !draw.one_in(4) && is_allowed(other));
        self.as_written(shortened(redrawn.unwrap_or(scenario), nth), draw, number)
    }

    /// The test with a time limit, about so many requests, and no faults.
    pub(super) fn calm_test(&self, limit: Span, requests: u64, seed: u64) -> Scenario {
        let rate = (Span::secs(requests).0 / limit.0).max(1) as u32;
        let calm =
            Scenario { seed, timeline: Vec::new(), workload: Vec::new(), expect: Vec::new(), ..self.base.clone() };
        with_time_limit(with_requests(calm, rate), limit)
    }
}

/// A long test, cut short for its nth repeat. Lengths go 1, 2, 1, 4, 1, 2, 1, 8, so each gets the same share of the work.
fn shortened(scenario: Scenario, nth: u64) -> Scenario {
    let Some((Some(period), time_limit)) = program::test_of(&scenario).map(|it| (it.period, it.time_limit)) else {
        return scenario;
    };
    let shortest = Span::micros(period).0.saturating_mul(REPEAT_REQUESTS).clamp(REPEAT_AT_LEAST.0, REPEAT_AT_MOST.0);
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
        let crash = CrashMode::of(&planned.what);
        options.power_cuts |= crash.is_some_and(|it| it.power_cut.is_some());
        let nemesis = match planned.what {
            Intervention::Partition(_) | Intervention::Cut(..) | Intervention::Heal => Nemesis::Partition,
            _ if crash.is_some() => Nemesis::Kill,
            Intervention::Restart(_) => Nemesis::Kill,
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
