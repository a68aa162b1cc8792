//! Compares what the faults of a find hit in its own run, and in a replay with other code.
//!
//! A timeline names times and the numbers of messages. One more message or another timer, and its faults hit something else or
//! nothing. Such a replay may hold for that reason alone.

use crate::bodies::Bodies;
use crate::misses::misses;
use crate::tolerance::early_timeouts::planned_faults;
use netsplit_run::{Capabilities, Session, faults, program};
use netsplit_sim::trace::{Fate, FaultRow, MessageRow, What};
use netsplit_sim::{Bilingual, EventId, InterventionKind, MsgId, MsgName, NodeId, told};
use netsplit_text::{CollectSet, SharedSort};
use serde_json::Value;
use std::collections::BTreeMap;

/// The fields that only number a program's messages.
pub const NUMBERING_FIELDS: [&str; 2] = ["msg_id", "in_reply_to"];

/// Says which fault of a find first hits something else in the `replay`. Only those up to the event `last` count.
pub fn displaced_fault(find: &dyn Session, last: EventId, replay: &dyn Session) -> Option<Bilingual> {
    let (old, new) = (Played::of(find), Played::of(replay));
    let (old_misses, new_misses) = (misses(find, EventId(0)), misses(replay, EventId(0)));
    // The faults of a whole test are drawn blindly, and are as good for one program as for another.
    let is_aimed = program::test_of(find.scenario()).is_none_or(|test| test.period.is_none());
    let mut twins = planned_faults(replay).into_iter();
    for (fault, planned) in planned_faults(find) {
        let (key, at) = (faults::of(&planned.what).key, planned.when.at);
        if fault.event > last || at > replay.cursor().time {
            break;
        }
        let twin = twins.as_slice().iter().position(|(_, other)| *other == planned).and_then(|nth| twins.nth(nth));
        if old_misses.contains_key(&fault.event) {
            continue;
        }
        let hit = match twin {
            Some((twin, _)) if !new_misses.contains_key(&twin.event) => {
                other_hit((&old, fault), (&new, twin), is_aimed)
            }
            _ => Some(told!("hits nothing", "落空了")),
        };
        if let Some(hit) = hit {
            return Some(told!([hit], "the `{key}` at {at} {hit}", "{at} 的 `{key}` {hit}"));
        }
    }
    let spared = if is_aimed { first_spared(&old, last, &new)? } else { return None };
    let [from, to] = [spared.name.from, spared.name.to].map(|node| &find.names()[node.index()]);
    let (tag, at) = (spared.tag.name, spared.sent);
    Some(told!(
        "no fault hits the `{tag}` that {from} had sent to {to} at {at}",
        "{from} 在 {at} 发给 {to} 的 `{tag}` 不再被任何故障命中"
    ))
}

/// A run, with its messages at hand.
struct Played<'a> {
    run: &'a dyn Session,
    bodies: Bodies,
    ids: BTreeMap<MsgName, MsgId>,
}

/// A type of message with its sender, or a timer.
type Input = (Option<NodeId>, &'static str);

impl<'a> Played<'a> {
    fn of(run: &'a dyn Session) -> Played<'a> {
        let ids = run.trace().messages_in(0..u32::MAX).map(|(id, row)| (row.name, id)).collect();
        Played { run, bodies: Bodies::of(run, 0..run.trace().len()), ids }
    }

    fn message(&self, fault: &FaultRow) -> Option<(MsgId, &'a MessageRow)> {
        let id = *self.ids.get(&fault.aim.message?)?;
        Some((id, self.run.trace().message(id)?))
    }

    fn lost(&self) -> impl Iterator<Item = (MsgId, &'a MessageRow)> {
        let all = self.run.trace().messages_in(0..u32::MAX);
        all.filter(|(_, row)| matches!(row.fate, Fate::Doomed | Fate::Lost | Fate::NobodyThere))
    }

    /// The inputs of a node among some events. All timers of a program have one name, so they say nothing.
    fn inputs(&self, node: NodeId, events: std::ops::Range<u32>) -> Vec<Input> {
        let trace = self.run.trace();
        let has_timers = !Capabilities::of(self.run.scenario()).needs_runtime;
        let mut inputs = Vec::new();
        for (_, row) in trace.events_in(events).filter(|(_, row)| row.node == node) {
            match row.what {
                What::Deliver(id) => inputs.extend(trace.message(id).map(|it| (Some(it.name.from), it.tag.name))),
                What::Timer(name) if has_timers => inputs.push((None, name)),
                _ => {}
            }
        }
        inputs
    }

    /// The timer that a `fire` has brought about.
    fn fired(&self, fault: &FaultRow) -> Option<&'static str> {
        let trace = self.run.trace();
        let events = fault.event.0..trace.first_after(trace.event(fault.event)?.at);
        let mut inputs = self.inputs(*fault.aim.nodes.first()?, events).into_iter();
        inputs.find(|(sender, _)| sender.is_none()).map(|(_, timer)| timer)
    }
}

/// What a fault hits in the replay, if that is something else.
fn other_hit(
    (old, fault): (&Played, &FaultRow),
    (new, twin): (&Played, &FaultRow),
    is_aimed: bool,
) -> Option<Bilingual> {
    if let Some(((old_id, before), (new_id, after))) = old.message(fault).zip(new.message(twin)) {
        let (before, after) = (before.tag.name, after.tag.name);
        if before != after {
            return Some(told!("hits `{after}` in place of `{before}`", "命中了 `{after}`，而不是 `{before}`"));
        }
        let is_same = has_same_fields((old, old_id), (new, new_id));
        return (!is_same).then(|| told!("hits another `{after}`", "命中了另一条 `{after}`"));
    }
    if fault.kind == InterventionKind::Fire && old.fired(fault) != new.fired(twin) {
        return Some(told!("hits another timer", "命中了另一个定时器"));
    }
    if !is_aimed || fault.kind == InterventionKind::Invoke {
        return None;
    }
    if fault.aim.nodes != twin.aim.nodes {
        return Some(told!("hits another node", "命中了另一个节点"));
    }
    if !fault.kind.stops_node() {
        return None;
    }
    // What a node loses depends on how far it has come. Inputs that only the new code has do not count.
    let node = *fault.aim.nodes.first()?;
    let known = old.inputs(node, 0..old.run.trace().len()).collect_set();
    let (mut before, mut after) = (old.inputs(node, 0..fault.event.0), new.inputs(node, 0..twin.event.0));
    after.retain(|input| known.contains(input));
    before.shared_sort();
    after.shared_sort();
    let name = &old.run.names()[node.index()];
    (before != after).then(|| told!("hits {name} after other events", "命中 {name} 时，它经历的事件已经不同"))
}

/// The first message that the find has lost, as to a partition or a crash, and whose like the replay does not lose.
fn first_spared<'a>(old: &Played<'a>, last: EventId, new: &Played) -> Option<&'a MessageRow> {
    let kind = |row: &MessageRow| (row.name.from, row.name.to, row.tag.name);
    let mut lost: BTreeMap<_, Vec<MsgId>> = BTreeMap::new();
    for (id, row) in new.lost() {
        lost.entry(kind(row)).or_default().push(id);
    }
    for (id, row) in old.lost().take_while(|(_, row)| row.cause <= last && row.sent <= new.run.cursor().time) {
        let alike = lost.entry(kind(row)).or_default();
        let Some(nth) = alike.iter().position(|twin| has_same_fields((old, id), (new, *twin))) else {
            return Some(row);
        };
        alike.remove(nth);
    }
    None
}

/// A fix often adds a field, so only those count that both messages have.
fn has_same_fields(one: (&Played, MsgId), other: (&Played, MsgId)) -> bool {
    let [one, other] = [one, other].map(|(played, id)| played.bodies.get(played.run, id));
    match (&one, &other) {
        (Value::Object(one), Value::Object(other)) => one.iter().all(|(name, value)| {
            NUMBERING_FIELDS.contains(&name.as_str()) || other.get(name).is_none_or(|twin| twin == value)
        }),
        _ => one == other || one.is_null() || other.is_null(),
    }
}
