//! Makes a catch small. Where the shrinker cannot, the hunt looks for the same in another run.

use super::{Catch, Hunter, Shrinking, Small};
use netsplit_scenario::{Scenario, Unplayable};
use netsplit_study::sweep::{Draw, SHRINK_BUDGET};

/// At most this much work is spent on the last phase of a long run.
const SHORTENING: u64 = 1_000_000;
/// Nobody reads a longer timeline.
const MOST_ENTRIES: usize = 100;

type Progress<'a> = &'a mut dyn FnMut(Shrinking) -> bool;

impl Hunter {
    /// The smallest run that is to be had for the catch of the latest turn.
    pub(super) fn smallest(&mut self, catch: &Catch, progress: Progress) -> Result<Small, Unplayable> {
        let (shorter, mut spent) = self.last_phase_alone(catch.clone(), progress)?;
        let mut gave_up = false;
        let small = self.shrunk(&shorter, &mut spent, &mut |state| {
            gave_up = state.gave_up;
            progress(state)
        })?;
        if small.scenario.timeline.len() <= MOST_ENTRIES || self.points.is_exhaustive() {
            return Ok(small);
        }
        // In such a run, every fault changes the timing of all later ones.
        let (mut state, begun) = (Shrinking::of(&small.scenario, small.events), self.work);
        (state.spent, state.budget, state.gave_up) = (spent, spent + 2 * u64::from(SHRINK_BUDGET), gave_up);
        while state.spent < state.budget && progress(state) {
            let other = self.turn()?;
            state.spent = spent + self.work - begun;
            if let Some(other) = other.filter(|other| other.flaw == catch.flaw && other.events < small.events / 2) {
                return self.shrunk(&other, &mut state.spent, progress);
            }
        }
        Ok(small)
    }

    /// Shrinks a catch, and adds the work to what was `spent` before.
    fn shrunk(&self, catch: &Catch, spent: &mut u64, progress: Progress) -> Result<Small, Unplayable> {
        let before = *spent;
        catch.shrink_towards(&self.base, &mut |mut it| {
            (it.spent, it.budget) = (it.spent + before, it.budget + before);
            *spent = it.spent;
            progress(it)
        })
    }

    /// The same catch in a shorter run, if there is one, and the work that this took. Leaving out the earlier phases of a
    /// long run would shift all that follows them. So its last phase is tried alone, with other luck each time.
    fn last_phase_alone(&mut self, mut catch: Catch, progress: Progress) -> Result<(Catch, u64), Unplayable> {
        let Some((scenario, phase)) = self.latest.take() else { return Ok((catch, 0)) };
        let (mut draw, begun) = (Draw::new(catch.number), self.work);
        loop {
            let mut state = Shrinking::of(&catch.scenario, catch.events);
            // The more interventions a run has, the more replays it would take to shrink it.
            let worth = SHORTENING.min(state.events * (state.entries / 4).max(50));
            state.spent = self.work - begun;
            state.budget += worth;
            if state.spent >= worth || !progress(state) {
                return Ok((catch, state.spent));
            }
            let mut attack = self.begin(&Scenario { seed: draw.0.below(1 << 20), ..scenario.clone() }, &mut draw)?;
            attack.play(phase.clone(), catch.events.min(250 << draw.0.below(5)));
            if !catch.flaw.as_ref().is_some_and(|flaw| flaw.is_final()) || draw.one_in(2) {
                self.heal(&mut attack);
            }
            let other = self.judge(catch.number, attack);
            catch = other.filter(|other| other.flaw == catch.flaw && other.events < catch.events).unwrap_or(catch);
        }
    }
}
