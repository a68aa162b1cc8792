//! Explains a failure that no set of events causes by itself: who waits for what.

use super::changes::changes;
use super::faults::is_client;
use super::fold::triggers;
use super::observe::{Observed, in_run};
use super::step::Narrator;
use super::text::{NODES, Sentence, at_most, listed, name, same};
use super::{StateField, TreeStep, WriteSearch};
use netsplit_run::OpNow;
use netsplit_run::internal::Capabilities;
use netsplit_sim::trace::{EventRow, Fate, MessageRow, Trace, What};
use netsplit_sim::{Bilingual, EventId, Evidence, InterventionKind, NodeId, told};
use std::collections::{BTreeMap, BTreeSet};

/// So many waits are told, the oldest first...
const MOST_WAITS: usize = 3;
/// ...with so many different events each...
const MOST_EVENTS: usize = 12;
/// ...and so many of the latest interventions.
const MOST_FAULTS: usize = 6;
/// Of a program, so many messages of one type on one link are shown.
const MOST_ALIKE: usize = 2;

/// Who waits for what.
#[derive(Default)]
pub(super) struct Waits {
    /// One sentence for each wait.
    pub told: Vec<Sentence>,
    /// The nodes that wait for each other, if some do.
    pub deadlock: Option<Bilingual>,
    /// The event at which the messages of the first request led nowhere.
    pub dead_end: Option<EventId>,
    /// The events that show it, each with how often it happens again in the same way.
    pub events: BTreeMap<EventId, u32>,
}

/// The waits after the event `end`: of the requests or nodes that the evidence names; without evidence, of all requests.
pub(super) fn waits(narrator: &Narrator, evidence: &[Evidence], end: EventId) -> Waits {
    let trace = narrator.session.trace();
    let (mut waits, since) = Waits::after_faults(trace, end);
    let shown = evidence.iter().filter_map(|piece| piece.event.some());
    let mut requests: Vec<&OpNow> = shown.clone().filter_map(|event| narrator.invoked(event)).collect();
    if Capabilities::of(narrator.session.scenario()).is_maelstrom_test {
        // A test is judged at its end, by the answers that the evidence names.
        waits.events.extend(shown.clone().flat_map(|event| triggers(trace, event)).map(|event| (event, 0)));
        waits.among_nodes(narrator, end);
    } else if requests.is_empty() && !evidence.is_empty() {
        let nodes: BTreeSet<NodeId> = evidence.iter().map(|piece| piece.node).collect();
        nodes.into_iter().take(MOST_WAITS).for_each(|node| waits.of_node(narrator, node, since, end));
    } else {
        for op in narrator.history.iter().filter(|op| is_waiting(trace, op, end)) {
            if requests.iter().all(|known| known.node != op.node) {
                requests.push(op);
            }
        }
        let awaited = requests.iter().take(MOST_WAITS).map(|op| (op.node, waits.of_request(narrator, op, end)));
        let awaited = awaited.collect();
        waits.deadlock = deadlock(narrator, &awaited);
    }
    for event in shown {
        waits.events.entry(event).or_insert(0);
    }
    waits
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
    /// Begins with the latest faults and repairs. Also returns the last of them.
    fn after_faults(trace: &Trace, end: EventId) -> (Waits, EventId) {
        let faults = trace.faults().iter().filter(|fault| fault.event <= end && fault.kind != InterventionKind::Invoke);
        let events: BTreeMap<EventId, u32> = faults.map(|fault| (fault.event, 0)).rev().take(MOST_FAULTS).collect();
        let last = events.keys().next_back().copied().unwrap_or(EventId(0));
        (Waits { events, ..Waits::default() }, last)
    }

    /// What the nodes keep doing whose variables a promise has read, since the last of these was `written`.
    pub fn of_variables(narrator: &Narrator, nodes: &[NodeId], written: Option<&EventId>, end: EventId) -> Waits {
        let trace = narrator.session.trace();
        let (mut waits, since) = Waits::after_faults(trace, end);
        for node in nodes.iter().collect::<BTreeSet<_>>().into_iter().take(MOST_WAITS) {
            waits.repeats(trace, *node, written.map_or(since, |written| since.max(*written)), end);
        }
        waits
    }

    /// Adds the first events of each kind in which a test's nodes talk to each other or to a service.
    fn among_nodes(&mut self, narrator: &Narrator, end: EventId) {
        let (trace, mut counts) = (narrator.session.trace(), BTreeMap::<_, usize>::new());
        let is_inner =
            |mail: &MessageRow| ![mail.name.from, mail.name.to].iter().any(|it| is_client(narrator.session, *it));
        for (_, mail) in trace.messages_in(0..trace.sent_before(end.0)).filter(|(_, mail)| is_inner(mail)) {
            let count = counts.entry((mail.name.from, mail.name.to, mail.tag.name)).or_default();
            *count += 1;
            let arrival = if let Fate::Delivered(event) = mail.fate { Some(event) } else { None };
            let events = triggers(trace, mail.cause).into_iter().chain(arrival.filter(|event| *event <= end));
            self.events.extend(events.filter(|_| *count <= MOST_ALIKE).map(|event| (event, 0)));
        }
    }

    /// Follows what a request set off. Returns the nodes from which nothing came back.
    fn of_request(&mut self, narrator: &Narrator, op: &OpNow, end: EventId) -> BTreeSet<NodeId> {
        let (session, trace, asked) = (narrator.session, narrator.session.trace(), op.invoked.0);
        let mut effects = BTreeSet::from([asked]);
        for (event, row) in trace.events_in(asked.0..end.0.saturating_add(1)) {
            if effects.contains(&row.cause) {
                effects.insert(event);
            }
        }
        self.fold(trace, effects.iter().copied());
        self.note_overwrites(narrator, op, end);
        self.repeats(trace, op.node, end, end);
        let sent = || effects.iter().flat_map(|event| trace.sent_by(*event));
        // A round that is still under way says nothing about who answers.
        let ended = |mail: &MessageRow| has_ended(mail, end);
        let last = sent().rev().find(|(_, mail)| mail.name.from == op.node && ended(mail)).map(|(_, mail)| mail);
        let round = last.into_iter().flat_map(|last| trace.sent_by(last.cause));
        let mut awaited: BTreeSet<NodeId> = round.map(|(_, mail)| mail.name.to).collect();
        for (_, back) in sent().filter(|(_, mail)| mail.name.to == op.node && matches!(mail.fate, Fate::Delivered(_))) {
            if last.is_some_and(|last| back.cause > last.cause) {
                awaited.remove(&back.name.from);
            }
        }
        let (node, request) = (name(session, op.node), narrator.request(op.id));
        let whom = listed(&at_most(awaited.iter().map(|node| same(name(session, *node))).collect(), 5, NODES));
        let what = match last.map(|mail| mail.tag.name) {
            Some(kind) if awaited.is_empty() => {
                told!("it has a reply to every {kind} that it last sent", "它最后发出的 {kind} 都已有回复")
            }
            Some(kind) => {
                told!([whom], "it sent {kind} to {whom} and has no reply", "它向 {whom} 发出了 {kind}，但没有回复")
            }
            None => told!("the request itself set off no message", "该请求本身没有引起任何消息"),
        };
        let text = told!(
            [what],
            "{node} has not answered {request} of {asked}: {what}.",
            "{node} 一直没有响应 {asked} 的请求 {request}：{what}。"
        );
        self.told.push(Sentence::at(asked, text));
        let leads_nowhere = |mail: &MessageRow| match mail.fate {
            Fate::Delivered(event) => trace.sent_by(event).next().is_none(),
            _ => true,
        };
        let matters = |mail: &MessageRow| !matches!(mail.fate, Fate::Delivered(_)) || mail.name.to != op.node;
        let dead_ends = || sent().rev().filter(|(_, mail)| ended(mail) && leads_nowhere(mail));
        let dead_end = dead_ends().find(|(_, mail)| matters(mail)).or_else(|| dead_ends().next());
        let dead_end =
            dead_end.map(|(_, mail)| if let Fate::Delivered(event) = mail.fate { event } else { mail.cause });
        if self.dead_end.is_none() {
            self.dead_end = dead_end.or(effects.last().copied());
            self.note_dead_end(narrator);
        }
        awaited
    }

    /// Says when a node heard of another one last, and shows what it keeps doing since the event `since`.
    fn of_node(&mut self, narrator: &Narrator, node: NodeId, since: EventId, end: EventId) {
        let (trace, who) = (narrator.session.trace(), name(narrator.session, node));
        self.repeats(trace, node, since, end);
        let mut all = trace.events_in(0..end.0.saturating_add(1));
        self.told.push(match all.rfind(|(_, row)| row.node == node && matches!(row.what, What::Deliver(_))) {
            Some((heard, _)) => Sentence::at(
                heard,
                told!("{who} receives its last message at {heard}.", "{who} 在 {heard} 收到最后一条消息。"),
            ),
            None => Sentence::plain(told!("{who} never receives a message.", "{who} 从未收到消息。")),
        });
    }

    /// Shows what a node has done, and what others did with its messages. If that is much, only since the event `since`.
    fn repeats(&mut self, trace: &Trace, node: NodeId, since: EventId, end: EventId) {
        let is_its =
            |row: &EventRow| row.node == node || trace.event(row.cause).is_some_and(|cause| cause.node == node);
        let from = |first: u32| {
            let own = trace.events_in(first..end.0.saturating_add(1)).filter(|(_, row)| is_its(row));
            own.filter(|(_, row)| row.what != What::Boot).map(|(event, _)| event)
        };
        let is_little = first_of_each_kind(trace, from(0)).len() <= MOST_EVENTS;
        self.fold(trace, from(if is_little { 0 } else { since.0 }));
    }

    /// Adds the first of all events that have the same node, input and lines, and counts the others.
    fn fold(&mut self, trace: &Trace, events: impl Iterator<Item = EventId>) {
        let mut folded = first_of_each_kind(trace, events);
        // The first events began the wait, and the last ones keep it up.
        if folded.len() > MOST_EVENTS {
            folded.drain(MOST_EVENTS / 2..folded.len() - MOST_EVENTS / 2);
        }
        self.events.extend(folded);
    }

    /// Adds the events that later changed a variable which the request had changed: they may have forgotten it.
    fn note_overwrites(&mut self, narrator: &Narrator, op: &OpNow, end: EventId) {
        let trace = narrator.session.trace();
        let own = trace.events_in(op.invoked.0.0..end.0.saturating_add(1)).filter(|(_, row)| row.node == op.node);
        let kinds = first_of_each_kind(trace, own.map(|(event, _)| event));
        let observed = in_run(narrator.session, &kinds.iter().map(|(event, _)| *event).take(100).collect());
        let variables = |it: &Observed| {
            let changed = changes("state", &it.before.volatile, &it.after.volatile);
            changed.iter().map(|change| change.variable().to_owned()).collect::<BTreeSet<_>>()
        };
        let Some((request, later)) = observed.split_first() else { return };
        let written = variables(request);
        for it in later.iter().filter(|it| !variables(it).is_disjoint(&written)).take(MOST_EVENTS / 2) {
            self.events.entry(it.event).or_insert(0);
        }
    }

    /// Adds the dead end, and the events that wrote what it read.
    fn note_dead_end(&mut self, narrator: &Narrator) {
        let session = narrator.session;
        let Some(it) = in_run(session, &self.dead_end.into_iter().collect()).pop() else { return };
        let node = session.trace().event(it.event).map_or(NodeId(0), |row| row.node);
        for (durable, variable, _) in narrator.variables_read(&it).into_iter().take(4) {
            let field = StateField { durable, path: vec![TreeStep::Key(variable.to_owned())] };
            let write = WriteSearch::new(node, field, it.event.0).run(session);
            if let Some(write) = write.filter(|write| write.event.index() >= session.names().len()) {
                self.events.entry(write.event).or_insert(0);
            }
        }
        self.events.entry(it.event).or_insert(0);
    }
}

/// Of events with the same node, input and lines the first, with the number of the others; in order.
fn first_of_each_kind(trace: &Trace, events: impl Iterator<Item = EventId>) -> Vec<(EventId, u32)> {
    let mut kinds = BTreeMap::new();
    for (event, row) in events.filter_map(|event| Some((event, trace.event(event)?))) {
        let input = match row.what {
            What::Deliver(id) => trace.message(id).map_or(("", 0), |mail| (mail.tag.name, u32::from(mail.name.from.0))),
            What::Timer(timer) => (timer, u32::MAX),
            What::Fault(index) => ("", index),
            What::Durable | What::Boot => ("", u32::MAX),
        };
        let path: Vec<u16> = trace.path_of(event).collect();
        kinds.entry((row.node, input, path)).and_modify(|(_, again)| *again += 1).or_insert((event, 0));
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
