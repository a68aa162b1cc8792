//! Draws steps near those of a find.
//!
//! They have other seeds, other waits and longer faults. Messages that the edit has added get the find's losses and
//! delays, too, and a refused request goes to other nodes.

use crate::sweep::Draw;
use netsplit_analysis::steps::{Action, Delivery, ExtraMessages, Step, Steps};
use netsplit_run::fault_budget::FaultKind;
use netsplit_run::tolerance::slowest;
use netsplit_sim::{Intervention, Latency, Link, NodeId, Span, Target};

/// Some runs wait this many times as long for a timeout. A far longer timer is a common attempt at a fix.
pub(super) const LONGER: u64 = 30;

/// The same steps with another seed, and perhaps another pace.
pub(super) fn with_other_luck(steps: &Steps, draw: &mut Draw) -> Steps {
    let mut other = if draw.one_in(3) { steps.without_repeats() } else { steps.clone() };
    other.scenario.seed = draw.0.below(10_000);
    other.may_swap = !draw.one_in(4);
    if draw.one_in(3) {
        let eighths = draw.between(4, 24);
        for step in &mut other.list {
            step.gap = step.gap.scale(eighths, 8);
        }
    }
    if draw.one_in(4) {
        other = other.with_patience(LONGER);
    }
    match draw.0.below(4) {
        0 => other.with_ordered_arrivals(),
        1 => other.with_ordered_arrivals().with_ordered_timeouts(),
        _ => other,
    }
}

/// The same steps on links that always take their least latency, where every message waits for its step. One more message gives all
/// later ones other latencies, and no delay can help a message that now comes too late. A long find seldom survives that.
pub(super) fn on_fastest_links(steps: &Steps, delivery: Delivery) -> Steps {
    let mut other = steps.clone().with_ordered_timeouts();
    let least = match other.scenario.link.latency {
        Latency::Constant(least) | Latency::Uniform(least, _) => least,
        Latency::Exponential(least, _) | Latency::HeavyTail(least, _) => least,
        Latency::Normal(..) => Span::ZERO,
    };
    other.scenario.link.latency = Latency::Constant(least);
    for step in &mut other.list {
        if let Action::Arrival(_, own @ Delivery::Free) = &mut step.action {
            *own = delivery;
        }
    }
    other
}

/// The same steps in slow motion: every wait and every slow link takes up to 32 times as long, as far as that is tolerated. That
/// outlasts a window that the changed code has only made wider.
pub(super) fn in_slow_motion(steps: &Steps, draw: &mut Draw) -> Steps {
    let times = 2 << draw.0.below(5);
    let tolerance = steps.scenario.tolerates().across(steps.scenario.site_plan().build().farthest());
    let mut other = steps.clone().with_patience(times);
    other.scenario.seed = draw.0.below(10_000);
    for step in &mut other.list {
        step.gap = step.gap.scale(times, 1);
        if let Action::Intervention(Intervention::Relink(_, _, link), _) = &mut step.action
            && link.latency != steps.scenario.link.latency
            && let Some(latency) = slowest(link)
        {
            let slower = Link { latency: Latency::Constant(latency.scale(times, 1)), ..*link };
            if tolerance.allows_link(&slower) {
                *link = slower;
            }
        }
    }
    other
}

/// The same steps with another wait before one request or fault. Those shortly before the event `reached` are the likeliest.
pub(super) fn with_other_wait(steps: &Steps, reached: u32, draw: &mut Draw) -> Steps {
    let mut other = steps.clone();
    let places = steps.places(|step| step.entry().is_some() && step.event.0 <= reached);
    let Some(doublings) = places.len().checked_ilog2() else { return with_other_luck(steps, draw) };
    let among = places.len().min(2 << draw.0.below(u64::from(doublings) + 1));
    let place = places[places.len() - 1 - draw.0.below(among as u64) as usize];
    let longest = steps.list.iter().map(waited).max().unwrap_or_default().0 / 1_000_000;
    let gap = &mut other.list[place].gap;
    *gap = if draw.one_in(4) { gap.scale(draw.0.below(8), 8) } else { *gap + draw.any_millis(1, 2 * longest.max(1)) };
    other
}

fn waited(step: &Step) -> Span {
    if let Action::Timeout(timeout) = &step.action { timeout.waited } else { step.gap }
}

/// The same steps, with one request or fault as much later as a timer has become longer.
pub(super) fn with_lag(steps: &Steps, lag: Span, draw: &mut Draw) -> Steps {
    let mut other = steps.clone();
    if let Some(place) = draw.0.pick(&steps.places(|step| step.entry().is_some())) {
        other.list[*place].gap = other.list[*place].gap + lag;
    }
    other.scenario.seed = draw.0.below(10_000);
    if draw.one_in(2) { other } else { with_other_wait(&other, u32::MAX, draw) }
}

/// The same steps, in which the messages that the changed code adds fail as those of the find do. Nothing if none of those fails.
pub(super) fn with_failing_extras(steps: &Steps, draw: &mut Draw) -> Option<Steps> {
    let length = steps.list.iter().fold(Span::ZERO, |sum, step| sum + step.gap);
    let faults: Vec<FaultKind> = steps.list.iter().filter_map(Step::fault).collect();
    let delay = match draw.0.pick(&faults)? {
        FaultKind::Lose | FaultKind::Part | FaultKind::Cut => None,
        FaultKind::Hold => Some(draw.any_millis(1, 1 + length.0 / 500_000)),
        _ => return None,
    };
    let extra = ExtraMessages::Fail { delay, count: 1 << draw.0.below(6), seed: draw.0.below(u64::MAX) };
    // So may those of the last steps, because the find did not need them to.
    let first = steps.end() - draw.0.below(1 + steps.end() as u64 / 2) as usize;
    let mut other = steps.filter_map(&mut |index, step| {
        let is_free = index >= first && matches!(step.action, Action::Arrival(_, Delivery::Free));
        (!is_free).then(|| step.clone())
    });
    other.extra = extra;
    other.extend(length.scale(draw.0.below(4), 1));
    Some(other)
}

/// The same steps, with some requests at another node of the same part. `parts` has the part of each node.
pub(super) fn with_requests_elsewhere(steps: &Steps, parts: &[usize], draw: &mut Draw) -> Steps {
    let mut other = steps.clone();
    let nth = draw.0.below(parts.len() as u64) as usize;
    for step in &mut other.list {
        if let Action::Intervention(Intervention::Invoke(Target::Node(node), _), _) = &mut step.action
            && !draw.one_in(3)
        {
            let alike = (0..parts.len()).filter(|id| parts.get(*id) == parts.get(node.index()));
            *node = alike.cycle().nth(nth).map_or(*node, |id| NodeId(id as u16));
        }
    }
    other
}
