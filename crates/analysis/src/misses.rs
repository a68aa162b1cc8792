//! Finds the interventions of a run that hit nothing. The engine makes an event of each, so the trace alone does not show that.

use crate::replay::track_down;
use crate::tolerance::early_timeouts::planned_faults;
use netsplit_protocols::any::AnyWorld;
use netsplit_run::{Recorded, Session, Tree};
use netsplit_sim::trace::FaultRow;
use netsplit_sim::{EventId, Intervention, InterventionKind, MsgName, NodeId, Planned, Target};
use std::collections::BTreeMap;

/// Why an intervention hit nothing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Miss {
    /// Too few nodes have a role that it names.
    Role,
    /// It crashes or pauses a node that is down.
    Down(NodeId),
    /// It restarts a node that is not down.
    NotDown(NodeId),
    /// It resumes a node that is not paused.
    NotPaused(NodeId),
    /// The node has no such timer running.
    Timer(NodeId),
    /// The message is not in flight.
    Message(MsgName),
}

/// The interventions from the event `first` on that hit nothing, by their events. Only timers and messages take a replay.
pub fn misses(session: &dyn Session, first: EventId) -> BTreeMap<EventId, (Planned<Tree>, Miss)> {
    let mut found = BTreeMap::new();
    let mut down = BTreeMap::new();
    for (fault, planned) in planned_faults(session) {
        if let Some(miss) = possible_miss(fault, &planned.what, &down)
            && fault.event >= first
        {
            found.insert(fault.event, (planned, miss));
        }
        track_down(&mut down, fault);
    }
    let unsure = found.iter().filter(|(_, (_, miss))| matches!(miss, Miss::Timer(_) | Miss::Message(_)));
    let unsure: Vec<u32> = unsure.map(|(event, _)| event.0).collect();
    if let (Recorded::Run(run), Some(first), Some(last)) = (session.recorded(), unsure.first(), unsure.last()) {
        run.watch(first.saturating_sub(1)..*last, &mut |event, world| {
            let next = EventId(event.0 + 1);
            if found.get(&next).is_some_and(|(planned, miss)| is_there(*miss, &planned.what, world)) {
                found.remove(&next);
            }
        });
    }
    found
}

/// The miss that the trace shows. A timer or a message counts as missed until a replay finds it.
fn possible_miss(
    fault: &FaultRow,
    what: &Intervention<Tree>,
    down: &BTreeMap<NodeId, InterventionKind>,
) -> Option<Miss> {
    let targets = what.targets();
    if fault.aim.nodes.len() < targets.len() && targets.iter().any(|target| matches!(target, Target::Role(_))) {
        return Some(Miss::Role);
    }
    if let Some(name) = fault.aim.message {
        return Some(Miss::Message(name));
    }
    let node = *fault.aim.nodes.first()?;
    let is_down = down.get(&node) == Some(&InterventionKind::Restart);
    let is_paused = down.get(&node) == Some(&InterventionKind::Resume);
    match what {
        // A power cut may still take what a program had not synced when it was killed.
        Intervention::Crash(_, mode) if is_down && mode.power_cut.is_none() => Some(Miss::Down(node)),
        Intervention::Pause(_) if is_down => Some(Miss::Down(node)),
        Intervention::Restart(_) if !is_down => Some(Miss::NotDown(node)),
        Intervention::Resume(_) if !is_paused => Some(Miss::NotPaused(node)),
        Intervention::Fire(..) => Some(Miss::Timer(node)),
        _ => None,
    }
}

/// Whether the world right before an intervention has its timer or message.
fn is_there(miss: Miss, what: &Intervention<Tree>, world: &dyn AnyWorld) -> bool {
    match (miss, what) {
        (Miss::Message(name), _) => world.in_flight().iter().any(|mail| mail.name == name),
        (Miss::Timer(node), Intervention::Fire(_, wanted)) => {
            world.timers(node).iter().any(|(name, ..)| wanted.as_deref().is_none_or(|wanted| wanted == *name))
        }
        _ => false,
    }
}
