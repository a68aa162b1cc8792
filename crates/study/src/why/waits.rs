//! Explains a failure that no set of events causes by itself: who waits for what.

use super::history::History;
use super::narrator::Narrator;
use super::text::{NODES, Sentence, at_most, listed, name, same};
use netsplit_protocols::script::internal::{Reads, lines_that_set};
use netsplit_run::OpNow;
use netsplit_run::internal::Capabilities;
use netsplit_sim::trace::{EventRow, Fate, MessageRow, Trace, What};
use netsplit_sim::{Bilingual, EventId, InterventionKind, NodeId, Shape, told};
use netsplit_text::internal::SharedSort;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// So many waits are told, the oldest first...
const MOST_WAITS: usize = 3;
/// ...with so many different events each.
const MOST_EVENTS: usize = 8;

/// Who waits for what.
#[derive(Default)]
pub(super) struct Waits {
    /// One sentence for each wait. A deadlock comes first.
    pub told: Vec<Sentence>,
    /// The events that show it, each with its distance in the units of a slice.
    pub events: Vec<(EventId, u32)>,
    /// How often an event happens again in the same way.
    pub repeats: BTreeMap<EventId, u32>,
}

/// Whether a request has no answer after an event, although its node has not crashed since.
fn is_waiting(trace: &Trace, op: &OpNow, end: EventId) -> bool {
    use InterventionKind::{Crash, Restart, Wipe};
    let mut later = trace.faults().iter().filter(|fault| (op.invoked.0..=end).contains(&fault.event));
    op.invoked.0 <= end
        && op.answer.as_ref().is_none_or(|(event, ..)| *event > end)
        && !later.any(|fault| matches!(fault.kind, Crash | Restart | Wipe) && fault.aim.nodes.contains(&op.node))
}

/// Whether a message has arrived by the event `end`, or never will.
fn has_ended(mail: &MessageRow, end: EventId) -> bool {
    match mail.fate {
        Fate::InFlight => false,
        Fate::Delivered(event) => event <= end,
        Fate::Doomed | Fate::Lost | Fate::NobodyThere => true,
    }
}

impl Waits {
    /// The waits of some requests after the event `end`, and of those at other nodes.
    pub fn of_requests<'a>(
        narrator: &'a Narrator,
        history: &History,
        mut requests: Vec<&'a OpNow>,
        end: EventId,
    ) -> Waits {
        let mut waits = Waits::default();
        for op in narrator.history.iter().filter(|op| is_waiting(narrator.session.trace(), op, end)) {
            if requests.iter().all(|known| known.node != op.node && op.invoked.0 < end) {
                requests.push(op);
            }
        }
        let awaited = requests.iter().take(MOST_WAITS).map(|op| waits.of_request(narrator, history, op, end)).collect();
        waits.told.splice(..0, deadlock(narrator, &awaited).map(Sentence::plain));
        waits
    }

    /// What some nodes keep doing since the last fault, and which lines could change the variable that a promise waits for.
    pub fn of_nodes(narrator: &Narrator, nodes: &BTreeSet<NodeId>, reads: Option<&Reads>, end: EventId) -> Waits {
        let mut waits = Waits::default();
        nodes.iter().take(MOST_WAITS).for_each(|node| waits.of_node(narrator.session.trace(), *node, end, 2));
        if let Some(((node, variable, _), design)) =
            reads.and_then(|it| it.variables.last()).zip(narrator.design.as_ref())
        {
            let setters =
                lines_that_set(design, narrator.session.parts()[node.index()], variable).into_iter().map(|line| {
                    let line = &design.program.lines[usize::from(line)];
                    let (row, block) = (line.row + 1, &line.block);
                    told!("line {row} of `{block}`", " `{block}` 中的第 {row} 行")
                });
            let (node, setters) =
                (name(narrator.session, *node), listed(&at_most(setters.collect(), 3, ("lines", "行"))));
            waits.told.push(Sentence::plain(match setters.en.is_empty() {
                true => told!(
                    "The check waits for {node}.{variable}, which no line sets.",
                    "该检查在等待 {node}.{variable}，但没有哪一行给它赋值。"
                ),
                false => told!(
                    [setters],
                    "The check waits for {node}.{variable}, which changes only in {setters}.",
                    "该检查在等待 {node}.{variable}，只有{setters}会改变它。"
                ),
            }));
        }
        waits
    }

    /// Follows what a request set off. Returns its node, and the nodes from which nothing came back.
    fn of_request(
        &mut self,
        narrator: &Narrator,
        history: &History,
        op: &OpNow,
        end: EventId,
    ) -> (NodeId, BTreeSet<NodeId>) {
        let (session, trace, asked) = (narrator.session, narrator.session.trace(), narrator.asked_at(op));
        let (here, distance) = (narrator.node(asked).unwrap_or(op.node), 2 * self.told.len() as u32);
        let mut effects = BTreeSet::from([asked]);
        for (event, row) in trace.events_in(asked.0..end.0.saturating_add(1)) {
            if effects.contains(&row.cause) {
                effects.insert(event);
            }
        }
        self.fold(trace, effects.iter().copied(), distance + 2);
        self.of_node(trace, here, end, distance + 5);
        // An event that changes a variable which the request had changed may have forgotten the request.
        let written = history.written(here, asked).map(|(name, ..)| history.writes(here, name, end));
        self.events.extend(written.filter_map(|writes| Some((writes.iter().find(|it| it.0 > asked)?.0, distance + 2))));
        let sent =
            || effects.iter().flat_map(|event| trace.sent_by(*event)).filter(|(_, mail)| !narrator.is_unsent(mail));
        // A round that is still under way says nothing about who answers.
        let ended = |mail: &MessageRow| has_ended(mail, end);
        let last = sent().rev().find(|(_, mail)| mail.name.from == here && ended(mail)).map(|(_, mail)| mail);
        let round = last.into_iter().flat_map(|last| trace.sent_by(last.cause));
        let mut awaited: BTreeSet<NodeId> = round.map(|(_, mail)| mail.name.to).collect();
        for (_, back) in sent().filter(|(_, mail)| mail.name.to == here && matches!(mail.fate, Fate::Delivered(_))) {
            if last.is_some_and(|last| back.cause > last.cause) {
                awaited.remove(&back.name.from);
            }
        }
        let (node, request) = (name(session, here), narrator.request(op.id));
        let whom = listed(&at_most(awaited.iter().map(|node| same(name(session, *node))).collect(), 5, NODES));
        let what = match last.map(|mail| mail.tag.name) {
            Some(kind) if awaited.is_empty() => {
                told!("it has a reply to every {kind} that it last sent", "它最后发出的 {kind} 都已有回复")
            }
            Some(kind) => {
                told!([whom], "it sent {kind} to {whom} and has no reply", "它向 {whom} 发出了 {kind}，但没有回复")
            }
            None if narrator.interruption(asked).is_some() => {
                told!("it crashed before it sent anything", "它还没有发出任何消息就崩溃了")
            }
            None if Capabilities::of_protocol(&session.scenario().protocol).is_maelstrom_test => told!(
                "the request itself set off no message. A message is sent only when its line break is written and flushed",
                "该请求本身没有引起任何消息。消息要写出换行符并刷新输出后才会发出"
            ),
            None => told!("the request itself set off no message", "该请求本身没有引起任何消息"),
        };
        let text =
            told!([what], "{node} has not answered {request}: {what}.", "{node} 一直没有响应请求 {request}：{what}。");
        self.told.push(Sentence::at(asked, text));
        let leads_nowhere = |mail: &MessageRow| match mail.fate {
            Fate::Delivered(event) => trace.sent_by(event).next().is_none(),
            _ => true,
        };
        let matters = |mail: &MessageRow| !matches!(mail.fate, Fate::Delivered(_)) || mail.name.to != here;
        let dead_ends = || sent().rev().filter(|(_, mail)| ended(mail) && leads_nowhere(mail));
        let dead_end = dead_ends().find(|(_, mail)| matters(mail)).or_else(|| dead_ends().next());
        let dead_end =
            dead_end.map(|(_, mail)| if let Fate::Delivered(event) = mail.fate { event } else { mail.cause });
        // Of a dead end that repeats, the first time is told.
        let first = dead_end.and_then(|last| effects.iter().find(|it| kind(trace, **it) == kind(trace, last)));
        self.events.extend([asked].iter().chain(first).map(|event| (*event, distance)));
        // A node that never got the message keeps nobody waiting.
        awaited.retain(|node| {
            sent().any(|(_, it)| it.name.to == *node && matches!(it.fate, Fate::Delivered(_)) && ended(it))
        });
        (here, awaited)
    }

    /// Shows what a node has done, and what others did with its messages. If that is much, only since the last fault.
    fn of_node(&mut self, trace: &Trace, node: NodeId, end: EventId, distance: u32) {
        let is_its =
            |row: &EventRow| row.node == node || trace.event(row.cause).is_some_and(|cause| cause.node == node);
        let is_between_servers = |row: &EventRow| match row.what {
            What::Deliver(id) => trace.message(id).is_some_and(|mail| mail.tag.shape != Shape::Client),
            what => matches!(what, What::Timer(_)),
        };
        let from = |first: u32| {
            let own = trace.events_in(first..end.0.saturating_add(1)).filter(|(_, row)| is_its(row));
            own.filter(|(_, row)| is_between_servers(row)).map(|(event, _)| event)
        };
        let is_much = first_of_each_kind(trace, from(0)).len() > MOST_EVENTS;
        let fault = trace.faults().iter().rfind(|it| is_much && it.event <= end && it.kind != InterventionKind::Invoke);
        self.fold(trace, from(fault.map_or(0, |it| it.event.0)), distance);
    }

    /// Adds the first of all events of one kind, and counts the others.
    fn fold(&mut self, trace: &Trace, events: impl Iterator<Item = EventId>, distance: u32) {
        let mut folded = first_of_each_kind(trace, events);
        // The first events began the wait, and those that repeat keep it up.
        if folded.len() > MOST_EVENTS {
            folded[MOST_EVENTS / 2..].shared_sort_by_key(|(event, again)| Reverse((*again, *event)));
            folded.truncate(MOST_EVENTS);
        }
        self.events.extend(folded.iter().map(|(event, _)| (*event, distance)));
        self.repeats.extend(folded);
    }
}

/// An event's node, input and lines, and the type of its first message.
fn kind(trace: &Trace, event: EventId) -> Option<(NodeId, &'static str, Vec<u16>, Option<&'static str>)> {
    let row = trace.event(event)?;
    let input = match row.what {
        What::Deliver(id) => trace.message(id)?.tag.name,
        What::Timer(timer) => timer,
        What::Fault(_) | What::Durable | What::Boot => "",
    };
    Some((row.node, input, trace.path_of(event).collect(), trace.sent_by(event).next().map(|(_, mail)| mail.tag.name)))
}

/// Of events of one kind the first, with the number of the others; in order.
fn first_of_each_kind(trace: &Trace, events: impl Iterator<Item = EventId>) -> Vec<(EventId, u32)> {
    let mut kinds = BTreeMap::new();
    for event in events {
        kinds.entry(kind(trace, event)).and_modify(|(_, again)| *again += 1).or_insert((event, 0));
    }
    kinds.into_values().collect::<BTreeSet<_>>().into_iter().collect()
}

/// The nodes that wait for each other in a cycle, if there are any.
fn deadlock(narrator: &Narrator, awaited: &BTreeMap<NodeId, BTreeSet<NodeId>>) -> Option<Bilingual> {
    let mut stuck: BTreeSet<NodeId> = awaited.keys().copied().collect();
    // A node is in a cycle only if it waits for one of the cycle, and one of the cycle waits for it.
    while let Some(free) = stuck
        .iter()
        .copied()
        .find(|node| awaited[node].is_disjoint(&stuck) || stuck.iter().all(|other| !awaited[other].contains(node)))
    {
        stuck.remove(&free);
    }
    let names: Vec<String> = stuck.iter().map(|node| name(narrator.session, *node).to_owned()).collect();
    let nodes = Bilingual::list(&names);
    (names.len() > 1)
        .then(|| told!([nodes], "{nodes} wait for each other: a deadlock.", "{nodes} 互相等待：这是死锁。"))
}
