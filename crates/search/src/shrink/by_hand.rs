//! Shortens a script's run by playing it by hand. There a message arrives, and a timer expires, only if a step says so. So the
//! run has no heartbeat that its failure does not need, and a step can go without moving all later ones in time. A replay then
//! has some dozen events, where one on the clock has thousands.

use super::passes::remove_entries;
use super::shrinker::Shrinker;
use super::variants::{some_of, try_while_it_pays};
use crate::sweep::Draw;
use netsplit_analysis::steps::{Action, Step, Steps};
use netsplit_analysis::tolerance::Allowance;
use netsplit_run::by_hand::is_by_hand;
use netsplit_run::fault_budget::FaultKind;
use netsplit_run::{Capabilities, Recorded, Scenario, Session, names};
use netsplit_sim::digest::digest;
use netsplit_sim::trace::What;
use netsplit_sim::{Control, EventId, Intervention, InterventionKind, NodeId, Span, Timing, Trace};
use netsplit_text::CollectSet;
use std::collections::{BTreeMap, BTreeSet};

/// A run with no more events stays on the clock. Its few faults say more than "any message may be late".
const SHORT: u64 = 30;

/// Whether a search of a scenario may play by hand: it must survive any order of events.
pub(crate) fn may_play_by_hand(scenario: &Scenario, allowance: &Allowance) -> bool {
    let (can, tolerance) = (Capabilities::of(scenario), allowance.tolerance());
    let orders = [FaultKind::Lose, FaultKind::Hold, FaultKind::Fire, FaultKind::Pause];
    let bounds_nodes = tolerance.down.is_some() || !tolerance.reliable.is_empty();
    let bounds_time = tolerance.delay.is_some() || !tolerance.requests.is_empty();
    // A search goes on from a person's own moves, and does not replace them.
    let has_moves = scenario.timeline.iter().any(|planned| Control::of(&planned.what).is_some());
    can.can_play_by_hand
        && scenario.exam().is_none()
        && scenario.timing == Timing::Asynchronous
        && orders.into_iter().all(|kind| allowance.most(kind).is_none())
        && !(bounds_nodes || bounds_time || has_moves)
}

/// Returns whether the run could be shortened in this way.
pub(super) fn shorten(shrinker: &mut Shrinker) -> bool {
    let searched = shrinker.scope.searched.or(shrinker.scope.trunk);
    let is_allowed = searched.zip(shrinker.scope.allowance).is_some_and(|(it, faults)| may_play_by_hand(it, faults));
    if !is_allowed || !take_over(shrinker) {
        return false;
    }
    remove_ranges(shrinker);
    loop {
        remove_steps(shrinker);
        let before = shrinker.state.events;
        try_while_it_pays(shrinker, &|shrinker, steps, draw| variant(shrinker, steps, draw));
        if shrinker.state.events == before {
            gather_exchanges(shrinker);
            return_to_clock(shrinker);
            return true;
        }
    }
}

/// Tries the run by hand, if possible without its idle events. Returns whether the smallest run is played by hand.
fn take_over(shrinker: &mut Shrinker) -> bool {
    let Some((session, steps)) = shrinker.played().zip(shrinker.steps()) else { return false };
    let was_by_hand = is_by_hand(&*session);
    // A built-in protocol's find keeps its faults, which the gallery and its notes speak of.
    let is_built_in = !Capabilities::of(&shrinker.scenario).can_edit_source;
    if !was_by_hand && (is_built_in || shrinker.state.events <= SHORT) {
        return false;
    }
    let mut all = as_moves(&steps, session.trace());
    if let Some(searched) = shrinker.scope.searched {
        (all.scenario.link.latency, all.scenario.disk) = (searched.link.latency, searched.disk);
    }
    let busy = without_idle(&all, &events_with_effect(&*session, shrinker.is_settled));
    // Each move is an entry, so the run may count as larger although it has fewer events.
    let mut fails = |steps: &Steps| shrinker.follow(steps).is_some_and(|it| shrinker.try_scenario(it.scenario));
    fails(&busy) || was_by_hand || fails(&all)
}

/// The steps that happen at nodes, behind a switch to playing by hand. The network's faults are then only what never arrives.
fn as_moves(steps: &Steps, trace: &Trace) -> Steps {
    use InterventionKind::{Clock, Crash, Duplicate, Invoke, Restart, Wipe};
    let mut moves = steps.filter_map(&mut |_, step| {
        let stays = match &step.action {
            // A message that was lost has a step, too, with the number of another event.
            Action::Arrival(message, _) => {
                trace.event(step.event).is_some_and(|it| it.what == What::Deliver(message.id))
            }
            Action::Intervention(what, _) => {
                !is_control(step) && matches!(what.kind(), Invoke | Crash | Wipe | Restart | Clock | Duplicate)
            }
            Action::Timeout(_) | Action::End => true,
            Action::Write(_) => false,
        };
        stays.then(|| step.clone())
    });
    let switch = Action::Intervention(Intervention::Control(Control::ByHand(true)), None);
    moves.list.insert(0, Step { action: switch, gap: Span::ZERO, event: EventId(0), sent: [].into() });
    moves
}

/// The events that change a node's variables, or which timers it has. If a history is judged, also those that are part of it.
fn events_with_effect(session: &dyn Session, is_settled: bool) -> BTreeSet<EventId> {
    let mut events = session.cursor().latest().collect_set();
    if !is_settled {
        session.each_operation(&mut |op| events.extend([op.invoked.0].into_iter().chain(op.answer.map(|it| it.0))));
    }
    let Recorded::Run(run) = session.recorded() else { return events };
    let mut states = BTreeMap::new();
    run.watch(0..session.cursor().events, &mut |event, world| {
        let Some(node) = session.trace().event(event).and_then(|row| row.somewhere()) else { return };
        let timers = world.timers(node).into_iter().map(|(name, ..)| name).collect_set();
        let state = digest(&(serde_json::to_vec(&(world.durable(node), world.volatile(node))).ok(), timers));
        if states.insert(node, state) != Some(state) {
            events.insert(event);
        }
    });
    events
}

/// Without the steps that have no effect, and send nothing that has one. Most heartbeats are such.
fn without_idle(steps: &Steps, with_effect: &BTreeSet<EventId>) -> Steps {
    let (mut busy, mut needed) = (steps.clone(), BTreeSet::new());
    busy.list.reverse();
    busy.list.retain(|step| {
        let is_fixed = is_control(step) || matches!(step.action, Action::End);
        let stays = is_fixed || with_effect.contains(&step.event) || step.sent.iter().any(|it| needed.contains(&it.id));
        if let Action::Arrival(message, _) | Action::Intervention(_, Some(message)) = &step.action
            && stays
        {
            needed.insert(message.id);
        }
        stays
    });
    busy.list.reverse();
    busy
}

fn is_control(step: &Step) -> bool {
    matches!(&step.action, Action::Intervention(what, _) if Control::of(what).is_some())
}

fn moves(steps: &Steps) -> Vec<usize> {
    steps.places(|step| !is_control(step) && !matches!(step.action, Action::End))
}

/// Removes halves of the run, then quarters, and so on. A range begins and ends where an exchange of messages begins.
fn remove_ranges(shrinker: &mut Shrinker) {
    let starts = |steps: &Steps| steps.places(|step| !is_control(step) && !matches!(step.action, Action::Arrival(..)));
    let mut length = usize::MAX;
    while length > 1 {
        let mut end = usize::MAX;
        while let Some(steps) = shrinker.steps()
            && end > 0
        {
            // The last of them is the end of the run.
            let starts = starts(&steps);
            length = length.min(starts.len() / 2).max(1);
            end = end.min(starts.len() - 1);
            let start = end.saturating_sub(length);
            shrinker.try_steps(&steps.cut(starts[start]..starts[end]));
            end = start;
        }
        length /= 2;
    }
}

/// Tries to remove each step, from the last to the first, until none can go.
fn remove_steps(shrinker: &mut Shrinker) {
    let mut has_removed = true;
    while std::mem::take(&mut has_removed) {
        let mut nth = usize::MAX;
        while let Some(steps) = shrinker.steps()
            && let Some(earlier) = nth.min(moves(&steps).len()).checked_sub(1)
        {
            nth = earlier;
            let index = moves(&steps)[nth];
            let (alone, with_effects) = (without_step(&steps, index), without_effects(&steps, index));
            has_removed |= shrinker.try_steps(&with_effects)
                || alone.list.len() > with_effects.list.len() && shrinker.try_steps(&alone);
        }
    }
}

/// Without a step, and without the arrivals that follow from it.
fn without_effects(steps: &Steps, index: usize) -> Steps {
    let mut removed = BTreeSet::new();
    steps.filter_map(&mut |place, step| {
        let follows = matches!(step.action, Action::Arrival(message, _) if removed.contains(&message.id));
        if place == index || follows {
            removed.extend(step.sent.iter().map(|message| message.id));
            return None;
        }
        Some(step.clone())
    })
}

/// Without a step. In place of each of its messages, the latest earlier one of the same kind arrives.
fn without_step(steps: &Steps, index: usize) -> Steps {
    let arrives = |id| steps.list.iter().any(|step| matches!(step.action, Action::Arrival(it, _) if it.id == id));
    let mut shorter = steps.cut(index..index + 1);
    for step in &mut shorter.list[index..] {
        if let Action::Arrival(message, _) = &mut step.action
            && steps.list[index].sent.iter().any(|sent| sent.id == message.id)
        {
            let mut earlier = steps.list[..index].iter().rev().flat_map(|step| &*step.sent);
            *message = earlier.find(|it| it.kind == message.kind && !arrives(it.id)).copied().unwrap_or(*message);
        }
    }
    shorter
}

/// A few changes at once. Often a step can go only if another comes sooner, or if two nodes swap their parts.
fn variant(shrinker: &Shrinker, steps: &Steps, draw: &mut Draw) -> Steps {
    let nodes = names::size(&shrinker.scenario) as u64;
    let mut variant = steps.clone();
    for _ in 0..draw.between(1, 4) {
        variant = changed(&variant, nodes, draw).unwrap_or(variant);
    }
    variant
}

fn changed(steps: &Steps, nodes: u64, draw: &mut Draw) -> Option<Steps> {
    let moves = moves(steps);
    let range = some_of(moves.len(), draw)?;
    let (first, last) = (moves[range.start], moves[range.end - 1]);
    Some(match draw.0.below(8) {
        0 | 1 => without_effects(steps, *draw.0.pick(&steps.places(|it| it.is_beginning() && !is_control(it)))?),
        2 => without_step(steps, first),
        3 | 4 => steps.cut(first..last + 1),
        5 => {
            let (from, to) = if draw.one_in(2) { (first, last) } else { (last, first) };
            steps.moved(from, to)
        }
        _ => {
            let [one, other] = [(); 2].map(|()| NodeId(draw.0.below(nodes) as u16));
            let swap = |node| {
                if node == one {
                    other
                } else if node == other {
                    one
                } else {
                    node
                }
            };
            let mut swapped = steps.renamed(&|node| Some(swap(node)));
            let start = if draw.one_in(2) { first } else { moves[0] };
            let end = if start == first { swapped.list.len() } else { last + 1 };
            swapped.list[..start].clone_from_slice(&steps.list[..start]);
            swapped.list[end..].clone_from_slice(&steps.list[end..]);
            swapped
        }
    })
}

/// Lets each message arrive as soon after its sending as the failure allows, so that one exchange ends before the next begins.
fn gather_exchanges(shrinker: &mut Shrinker) {
    let mut index = 0;
    while let Some(steps) = shrinker.steps()
        && index < steps.list.len()
    {
        // For each step, the place of the one that has begun its exchange.
        let mut roots = Vec::new();
        for (place, step) in steps.list[..=index].iter().enumerate() {
            let sender = match step.action {
                Action::Arrival(message, _) => steps.list[..place].iter().position(|it| it.event == message.cause),
                _ => None,
            };
            roots.push(sender.map_or(place, |sender| roots[sender]));
        }
        if let Some(before) = roots[..index].iter().rposition(|root| *root == roots[index])
            && before + 1 < index
        {
            shrinker.try_steps(&steps.moved(index, before + 1));
        }
        index += 1;
    }
}

/// Many failures need no special order, but only their requests and faults. A short run on the clock says so.
fn return_to_clock(shrinker: &mut Shrinker) {
    let mut timed = shrinker.scenario.clone();
    timed.timeline.retain(|planned| {
        let is_pick = matches!(planned.what, Intervention::Deliver(_) | Intervention::Fire(..));
        !is_pick && Control::of(&planned.what) != Some(Control::ByHand(true))
    });
    timed.timeline.iter_mut().for_each(|planned| planned.when.after = 0);
    let most = 2 * shrinker.state.events;
    if let Some(replay) = shrinker.fails(&timed).filter(|it| u64::from(it.events) <= most) {
        shrinker.accept(timed, replay);
        remove_entries(shrinker);
    }
}
