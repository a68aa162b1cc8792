//! Finds the interventions of a run that hit nothing. The engine makes an event of each, so the trace alone does not show that.

use crate::replay::track_down;
use crate::tolerance::early_timeouts::planned_faults;
use netsplit_protocols::any::AnyWorld;
use netsplit_run::{Recorded, Session, Tree};
use netsplit_sim::trace::{Fate, FaultRow};
use netsplit_sim::{Bilingual, EventId, Intervention, InterventionKind, MsgName, NodeId, Planned, Target, told};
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

/// What to say of an intervention whose message was never sent, or has arrived before. The trace shows that without a replay.
pub fn missed_message_in_words(session: &dyn Session, fault: &FaultRow) -> Option<Bilingual> {
    let (name, trace) = (fault.aim.message?, session.trace());
    let from = session.names().get(name.from.index())?;
    let to = session.names().get(name.to.index())?;
    let mut earlier = trace.messages_in(0..trace.sent_before(fault.event.0));
    match earlier.rfind(|(_, row)| row.name == name).map(|(_, row)| row.fate) {
        None => Some(told!(
            "nothing happens: {from} has not sent {to} the message that this step is for",
            "什么也没有发生：{from} 没有给 {to} 发送这一步所针对的消息"
        )),
        Some(Fate::Delivered(arrival)) if arrival < fault.event => Some(told!(
            "nothing happens: the message from {from} to {to} has arrived already",
            "什么也没有发生：{from} 发给 {to} 的消息已经到达"
        )),
        Some(_) => None,
    }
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
