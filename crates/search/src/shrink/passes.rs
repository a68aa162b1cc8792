//! The passes that remove steps. They go from large parts to small ones, as delta debugging does (Zeller, Hildebrandt: Simplifying
//! and Isolating Failure-Inducing Input, 2002). And they go from the end to the start, because what comes before a change stays as
//! it is.

use super::shrinker::Shrinker;
use netsplit_analysis::steps::{Action, Step, Steps};
use netsplit_run::Tree;
use netsplit_run::fault_budget::FaultKind;
use netsplit_run::names::request_name;
use netsplit_sim::{Intervention, InterventionKind, Span, Target};
use std::ops::Range;

/// A wait without a timeout is left as it is, unless it is longer than this.
const SHORT_WAIT: Span = Span::millis(100);

/// Tries the last phase alone, then the last two, three, four, six, and so on. Such runs are short, and so are cheap to try.
pub(super) fn begin_later(shrinker: &mut Shrinker) {
    let Some(steps) = shrinker.steps() else { return };
    let starts = steps.places(|step| step.is_beginning() && step.request().is_none());
    let mut count = 1;
    while count < starts.len() && !shrinker.try_steps(&steps.cut(0..starts[starts.len() - count])) {
        count += count.div_ceil(4);
    }
}

/// Steps that can go together.
#[derive(PartialEq)]
enum Group {
    /// The faults of a kind, with their repairs.
    Fault(FaultKind),
    /// The requests of a name.
    Operation(String),
    Key(Tree),
    Client(Target),
}

fn groups_of(step: &Step) -> Vec<Group> {
    let mut groups = Vec::new();
    groups.extend(step.fault().or(repaired_by(step)).map(Group::Fault));
    if let Action::Intervention(Intervention::Invoke(client, op), _) = &step.action {
        groups.extend(key_of(op).cloned().map(Group::Key));
        groups.push(Group::Operation(request_name(op).to_owned()));
        groups.push(Group::Client(client.clone()));
    }
    groups
}

fn repaired_by(step: &Step) -> Option<FaultKind> {
    match step.entry()? {
        InterventionKind::Restart => Some(FaultKind::Crash),
        InterventionKind::Resume => Some(FaultKind::Pause),
        InterventionKind::Mend => Some(FaultKind::Cut),
        _ => None,
    }
}

fn key_of(op: &Tree) -> Option<&Tree> {
    let Tree::Map(named) = op else { return None };
    let Tree::Map(fields) = named.values().next()? else { return None };
    fields.get("key")
}

/// Removes all faults of a kind at once, and all requests of a name, for a key or of a client.
pub(super) fn remove_groups(shrinker: &mut Shrinker) {
    let mut tried = Vec::new();
    while let Some(steps) = shrinker.steps()
        && let Some(group) = steps.list.iter().flat_map(groups_of).find(|group| !tried.contains(group))
    {
        let places = steps.places(|step| groups_of(step).contains(&group));
        // Ranges remove a small group with fewer tries.
        if places.len() > 1 + shrinker.scenario.timeline.len() / 10 {
            shrinker.try_steps(&steps.without_entries(&places));
        }
        tried.push(group);
    }
}

/// What a range is made of.
#[derive(Clone, Copy)]
pub(super) enum Unit {
    /// The steps from one beginning up to the next. Their time goes with them.
    Phase,
    Request,
    /// Faults and repairs.
    Fault,
}

impl Unit {
    pub const ALL: [Unit; 3] = [Unit::Phase, Unit::Request, Unit::Fault];

    pub fn places(self, steps: &Steps) -> Vec<usize> {
        match self {
            Unit::Phase => steps.places(Step::is_beginning),
            Unit::Request => steps.places(|step| step.request().is_some()),
            Unit::Fault => steps.places(|step| step.entry().is_some() && step.request().is_none()),
        }
    }

    pub fn remove(self, steps: &Steps, range: Range<usize>) -> Steps {
        let places = self.places(steps);
        match self {
            Unit::Phase => steps.cut(places[range.start]..places.get(range.end).copied().unwrap_or(steps.end())),
            Unit::Request | Unit::Fault => steps.without_entries(&places[range]),
        }
    }
}

/// Removes halves of the phases, requests and faults, then quarters, down to single ones or to one of `most_parts`.
pub(super) fn remove_ranges(shrinker: &mut Shrinker, most_parts: usize) {
    let count = |shrinker: &mut Shrinker, unit: Unit| shrinker.steps().map_or(0, |steps| unit.places(&steps).len());
    let mut lengths = Unit::ALL.map(|unit| count(shrinker, unit).div_ceil(2));
    while lengths != [0; 3] {
        for (unit, length) in Unit::ALL.into_iter().zip(&mut lengths) {
            *length = count(shrinker, unit).div_ceil(2).min(*length);
            let mut end = count(shrinker, unit);
            if end > length.saturating_mul(most_parts) {
                end = 0;
            }
            while end > 0
                && let Some(steps) = shrinker.steps()
            {
                let start = end.saturating_sub(*length);
                shrinker.try_steps(&unit.remove(&steps, start..end));
                end = start.min(count(shrinker, unit));
            }
            *length = if *length == 1 { 0 } else { length.div_ceil(2) };
        }
    }
}

/// Removes the wait before each entry and before the end, or else the later half of it while that works.
pub(super) fn shorten_waits(shrinker: &mut Shrinker, most_parts: usize) {
    if shrinker.scenario.timeline.len() > most_parts {
        return;
    }
    let mut nth = usize::MAX;
    while nth > 0
        && let Some(steps) = shrinker.steps()
    {
        let ends = steps.places(|step| step.entry().is_some() || matches!(step.action, Action::End));
        nth = nth.min(ends.len()) - 1;
        let start = if nth == 0 { 0 } else { ends[nth - 1] + 1 };
        let end = ends[nth];
        // The wait begins when the messages of the entry before have arrived, or a timer expires.
        let first = (start..end).find(|index| matches!(steps.list[*index].action, Action::Timeout(_))).unwrap_or(end);
        let wait = steps.list[first..=end].iter().fold(Span::ZERO, |sum, step| sum + step.gap);
        let before = shrinker.size();
        if (first < end || wait > SHORT_WAIT)
            && !shrinker.try_steps(&steps.with_wait(first..end, wait.min(Span::millis(1))))
            && shrinker.try_steps(&steps.with_wait(first..end, wait.scale(1, 2)))
            && shrinker.size() < before
        {
            nth += 1;
        }
    }
}

/// Moves requests and faults apart again, so that one can watch them happen.
pub(super) fn spread(shrinker: &mut Shrinker) {
    let Some(steps) = shrinker.steps() else { return };
    for least in [Span::millis(5), Span::millis(1)] {
        let spread = steps.filter_map(&mut |_, step| {
            let gap = if step.is_barrier() && step.gap > Span::ZERO { step.gap.max(least) } else { step.gap };
            Some(Step { gap, ..step.clone() })
        });
        if shrinker.try_steps(&spread) {
            return;
        }
    }
}

/// Removes entries of the timeline as they stand, until each is known to be needed.
pub(super) fn remove_entries(shrinker: &mut Shrinker) {
    let mut length = shrinker.scenario.timeline.len().div_ceil(4);
    while length > 0 && !shrinker.is_over() {
        let before = shrinker.scenario.timeline.len();
        let mut end = before;
        while end > 0 && !shrinker.is_over() {
            let start = end.saturating_sub(length);
            shrinker.try_change(|scenario| drop(scenario.timeline.drain(start..end)));
            end = start.min(shrinker.scenario.timeline.len());
        }
        if length > 1 || shrinker.scenario.timeline.len() == before {
            length /= 2;
        }
    }
}
