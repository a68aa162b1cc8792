//! Looks for a shorter run among random variants of a find. Delta debugging tries each change once, and gives up on it if the
//! timing then falls otherwise. Here a change gets many tries, each with other luck.

use super::steps::{Step, carry_out, rounded_up, steps_of};
use super::{Leeway, Smaller};
use crate::sweep::{Draw, work};
use netsplit_run::model::Scenario;
use netsplit_run::session::Session;
use netsplit_sim::{Span, Time};

/// An entry of the timeline is as much to read as so many events.
const ENTRY: u64 = 4;
/// The search ends after so many variants without a gain, or after as many as the run is long.
const MOST_MISSES: u64 = 600;
/// It also ends after so much work without a gain.
const MOST_WORK: u64 = 750_000;
/// The budget has room for only a few hundred replays of a run of this size. So its variants must save a third of its time,
/// and often much more.
const LARGE: u64 = 1_000;

impl Smaller<'_> {
    /// Says whether a variant has replaced the run.
    pub(super) fn try_variants(&mut self) -> bool {
        let has_choices = !self.scenario.timeline.is_empty() || matches!(self.leeway, Leeway::Any(_));
        if self.is_over() || !has_choices {
            return false;
        }
        let (mut draw, mut steps, first) = (Draw::new(self.state.events), self.steps(), self.size());
        // The size, the work and the variants since the run last lost a twentieth.
        let (mut size, mut spent, mut misses) = (first, self.state.spent, 0);
        while misses < size.min(MOST_MISSES) && self.state.spent - spent < MOST_WORK && !self.is_over() {
            misses += 1;
            let Some(other) = self.variant(&steps, &mut draw) else { continue };
            if self.accept_if_smaller(other) {
                steps = self.steps();
            }
            if self.size() < size - size / 20 {
                (size, spent, misses) = (self.size(), self.state.spent, 0);
            }
        }
        self.size() < first
    }

    /// Takes a run in which it happens, if that has less to read; says whether it did.
    pub(super) fn accept_if_smaller(&mut self, other: Scenario) -> bool {
        let found = self.admitted(&other).filter(|(_, events)| self.size_of(&other, (*events).into()) < self.size());
        found.map(|(end, events)| self.accept(other, end, events)).is_some()
    }

    pub(super) fn is_large(&self) -> bool {
        self.size() >= LARGE
    }

    fn size(&self) -> u64 {
        self.size_of(&self.scenario, self.state.events)
    }

    /// How much there is to read. Another network than the searched one adds a quarter.
    fn size_of(&self, scenario: &Scenario, events: u64) -> u64 {
        let size = events + ENTRY * scenario.timeline.len() as u64;
        let is_other = |base: &Scenario| (base.link, base.disk) != (scenario.link, scenario.disk);
        size + if matches!(self.leeway, Leeway::Any(base) if is_other(base)) { size / 4 } else { 0 }
    }

    fn steps(&mut self) -> Vec<Step> {
        let Some(mut session) = self.leeway.open(&self.scenario) else { return Vec::new() };
        session.advance(self.scenario.until, self.state.events as u32);
        self.state.spent += work(&*session);
        steps_of(&self.scenario.timeline, session.trace())
    }

    /// The run with a change or two. Nothing if it is no shorter.
    fn variant(&mut self, steps: &[Step], draw: &mut Draw) -> Option<Scenario> {
        let mut steps = steps.to_vec();
        let length = |steps: &[Step]| steps.iter().map(|step| step.gap.0).sum::<u64>();
        let most = if self.is_large() { (length(&steps) / 3 * 2) >> draw.0.below(3) } else { u64::MAX };
        for _ in 0..draw.between(1, 2) {
            change(&mut steps, draw);
        }
        if length(&steps) > most {
            return None;
        }
        self.steered(self.scenario.clone(), draw, &|session, most| carry_out(&steps, session, most))
    }

    /// A scenario whose timeline is what `steer` does, perhaps with other luck. Nothing if it is no shorter than the run.
    pub(super) fn steered(
        &mut self,
        mut other: Scenario,
        draw: &mut Draw,
        steer: &dyn Fn(&mut dyn Session, u32) -> bool,
    ) -> Option<Scenario> {
        let last = other.timeline.drain(..).map(|it| it.when.at).max().unwrap_or(Time::ZERO);
        let tail = other.until.since(last);
        if let Leeway::Any(base) = self.leeway {
            if !draw.one_in(3) {
                other.seed = draw.0.below(10_000);
            }
            if draw.one_in(4) {
                (other.link, other.disk) = (base.link, base.disk);
            }
        }
        if !other.workload.is_empty() && draw.one_in(4) {
            other.workload.remove(draw.0.below(other.workload.len() as u64) as usize);
        }
        let mut session = self.leeway.open(&other)?;
        let is_short = steer(&mut *session, self.size() as u32);
        self.state.spent += work(&*session);
        other.timeline = session.interventions().to_vec();
        other.until = rounded_up(session.cursor().time + tail);
        is_short.then_some(other)
    }
}

/// Leaves out some steps, or shortens the time between them.
fn change(steps: &mut Vec<Step>, draw: &mut Draw) {
    let count = steps.len() as u64;
    if count == 0 {
        return;
    }
    // Few steps are as likely as many.
    let most = 1 << draw.0.below(u64::from(count.ilog2()) + 1);
    let length = draw.between(1, most);
    let from = draw.0.below(count - length + 1) as usize;
    let some = from..from + length as usize;
    let (sixteenths, total) = (draw.between(1, 15), steps.iter().map(|step| step.gap.0).sum::<u64>());
    let shorten = |step: &mut Step| step.gap = step.gap.scale(sixteenths, 16);
    match draw.0.below(8) {
        0 => drop(steps.drain(..some.start)),
        1 => drop(steps.drain(some)),
        2 | 3 => {
            // The later steps keep their times.
            let gaps = steps.drain(some).fold(Span::ZERO, |sum, step| sum + step.gap);
            steps.get_mut(from).into_iter().for_each(|next| next.gap = next.gap + gaps);
        }
        4 => steps[some].iter_mut().for_each(shorten),
        5 => {
            let longest = steps.iter().map(|step| step.gap).max().unwrap_or_default();
            let most = longest.scale(sixteenths, 16 << draw.0.below(4));
            steps.iter_mut().for_each(|step| step.gap = step.gap.min(most));
        }
        _ => {
            // The longer a gap, the likelier it is the one.
            let (moment, mut passed) = (draw.0.below(total.max(1)), 0);
            let mut ends = steps.iter().map(|step| {
                passed += step.gap.0;
                passed
            });
            ends.position(|end| end > moment).into_iter().for_each(|nth| shorten(&mut steps[nth]));
        }
    }
}
