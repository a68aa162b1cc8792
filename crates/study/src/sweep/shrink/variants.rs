//! Looks for a smaller run among random variants. The other passes try each change once, and give up on it if another node then
//! times out first. Here a change gets many tries, each with other luck.

use super::passes::Unit;
use super::shrinker::Shrinker;
use crate::sweep::Draw;
use crate::sweep::steps::Steps;
use netsplit_sim::Span;
use std::ops::Range;

/// The search ends after this many variants without a gain. A smaller run has fewer variants, and gets fewer.
const MOST_MISSES: u64 = 600;
/// It also ends after this much work without a gain.
const MOST_WORK: u64 = 750_000;

pub(super) fn try_variants(shrinker: &mut Shrinker) {
    let mut draw = Draw::new(shrinker.state.spent);
    let mut misses = 0;
    let mut size = shrinker.size();
    let mut last_gain = shrinker.state.spent;
    while misses < MOST_MISSES.min(8 * shrinker.size())
        && shrinker.state.spent - last_gain < MOST_WORK
        && let Some(steps) = shrinker.steps()
    {
        misses += 1;
        let mut variant = changed(&steps, &mut draw);
        while draw.one_in(2) {
            variant = changed(&variant, &mut draw);
        }
        if let Some(searched) = shrinker.scope.searched {
            if draw.one_in(2) {
                variant.scenario.seed = draw.0.below(10_000);
            }
            if draw.one_in(4) {
                variant.scenario.link.latency = searched.link.latency;
                variant.scenario.disk = searched.disk;
            }
        }
        variant = match draw.0.below(6) {
            0 => variant.with_ordered_arrivals(),
            1 => variant.with_ordered_timeouts(),
            2 | 3 => variant.without_repeats(),
            _ => variant,
        };
        if shrinker.try_steps(&variant) && shrinker.has_gained_since(size) {
            size = shrinker.size();
            misses = 0;
            last_gain = shrinker.state.spent;
        }
    }
}

/// Removes some steps, or shortens the time between them.
fn changed(steps: &Steps, draw: &mut Draw) -> Steps {
    let unit = Unit::ALL[draw.0.below(3) as usize];
    match draw.0.below(10) {
        8 => draw.0.pick(&steps.places(|step| step.entry().is_some())).map(|from| {
            let by = some_of(steps.end(), draw).map_or(0, |range| range.len());
            steps.moved(*from, if draw.one_in(4) { from + by } else { from.saturating_sub(by) })
        }),
        0 => some_of(Unit::Phase.places(steps).len(), draw).map(|range| Unit::Phase.remove(steps, 0..range.end)),
        1 | 2 | 9 => some_of(steps.end(), draw).map(|range| steps.hurried(range)),
        3 => {
            let mut steps = steps.without_repeats();
            let longest = steps.list.iter().map(|step| step.gap).max().unwrap_or(Span::ZERO);
            let most = longest.scale(draw.between(1, 15), 16 << draw.0.below(4));
            for step in &mut steps.list {
                step.gap = step.gap.min(most);
            }
            Some(steps)
        }
        _ => some_of(unit.places(steps).len(), draw).map(|range| unit.remove(steps, range)),
    }
    .unwrap_or_else(|| steps.clone())
}

/// A range within a count. Short ones are as likely as long ones.
fn some_of(count: usize, draw: &mut Draw) -> Option<Range<usize>> {
    let most = 2 << draw.0.below(u64::from(count.checked_ilog2()?) + 1);
    let length = draw.between(most / 2, (most - 1).min(count as u64));
    let start = draw.0.below(count as u64 - length + 1) as usize;
    Some(start..start + length as usize)
}
