//! Looks for a smaller run among random variants. The other passes try each change once, and give up on it if another node then
//! times out first. Here a change gets many tries, each with other luck.

use super::passes::Unit;
use super::shrinker::Shrinker;
use crate::sweep::Draw;
use netsplit_analysis::steps::Steps;
use std::ops::Range;

/// A search ends after this many variants without a gain.
const MOST_MISSES: u64 = 400;
/// A small run has few variants, and gets only this many for each unit of its size.
const MISSES_PER_SIZE: u64 = 4;
/// It also ends after this much work without a gain.
const MOST_WORK: u64 = 750_000;

/// Tries one change or a few at a time.
pub(super) fn try_variants(shrinker: &mut Shrinker) {
    try_random(shrinker, &|steps, draw| {
        let mut variant = steps.clone();
        loop {
            variant = changed(&variant, draw).unwrap_or(variant);
            if draw.one_in(2) {
                return variant;
            }
        }
    });
}

/// Tries variants, each with other luck. `vary` gets the steps of the smallest run.
pub(super) fn try_random(shrinker: &mut Shrinker, vary: &dyn Fn(&Steps, &mut Draw) -> Steps) {
    try_while_it_pays(shrinker, &|shrinker, steps, draw| with_other_luck(vary(steps, draw), shrinker, draw));
}

/// Tries variants as they are, until many in a row have gained nothing.
pub(super) fn try_while_it_pays(shrinker: &mut Shrinker, vary: &dyn Fn(&Shrinker, &Steps, &mut Draw) -> Steps) {
    let mut draw = Draw::new(shrinker.state.spent);
    // The size, the work and the variants at or since the last gain.
    let mut size = shrinker.size();
    let mut spent = shrinker.state.spent;
    let mut misses = 0;
    while misses < MOST_MISSES.min(MISSES_PER_SIZE * size)
        && shrinker.state.spent - spent < MOST_WORK
        && let Some(steps) = shrinker.steps()
    {
        misses += 1;
        let variant = vary(shrinker, &steps, &mut draw);
        if shrinker.try_steps(&variant) && shrinker.has_gained_since(size) {
            size = shrinker.size();
            spent = shrinker.state.spent;
            misses = 0;
        }
    }
}

fn with_other_luck(mut steps: Steps, shrinker: &Shrinker, draw: &mut Draw) -> Steps {
    if let Some(searched) = shrinker.scope.searched {
        if !draw.one_in(3) {
            steps.scenario.seed = draw.0.below(10_000);
        }
        if draw.one_in(4) {
            steps.scenario.link.latency = searched.link.latency;
            steps.scenario.disk = searched.disk;
        }
    }
    match draw.0.below(6) {
        0 => steps.with_ordered_arrivals(),
        1 => steps.with_ordered_timeouts(),
        2 | 3 => steps.without_repeats(),
        _ => steps,
    }
}

/// Removes or moves some steps, or shortens the time between them. Nothing if there are none for the change that it draws.
fn changed(steps: &Steps, draw: &mut Draw) -> Option<Steps> {
    Some(match draw.0.below(11) {
        0 => Unit::Phase.remove(steps, 0..some_of(Unit::Phase.places(steps).len(), draw)?.end),
        1..=4 => {
            let unit = *draw.0.pick(&Unit::ALL)?;
            unit.remove(steps, some_of(unit.places(steps).len(), draw)?)
        }
        5 | 6 => steps.hurried(some_of(steps.end(), draw)?),
        7 => {
            let steps = steps.without_repeats();
            let longest = steps.list[..steps.end()].iter().map(|step| step.gap).max()?;
            steps.with_longest_gap(longest.scale(draw.between(1, 15), 16 << draw.0.below(4)))
        }
        8 => {
            let kind = steps.list[*draw.0.pick(&Unit::Fault.places(steps))?].entry();
            steps.without_entries(&steps.places(|step| step.entry() == kind))
        }
        _ => {
            let from = *draw.0.pick(&steps.places(|step| step.entry().is_some()))?;
            let by = some_of(steps.end(), draw)?.len();
            steps.moved(from, if draw.one_in(4) { from + by } else { from.saturating_sub(by) })
        }
    })
}

/// A range within a count. Short ones are as likely as long ones.
pub(super) fn some_of(count: usize, draw: &mut Draw) -> Option<Range<usize>> {
    let most = 2 << draw.0.below(u64::from(count.checked_ilog2()?) + 1);
    let length = draw.between(most / 2, (most - 1).min(count as u64));
    let start = draw.0.below(count as u64 - length + 1) as usize;
    Some(start..start + length as usize)
}
