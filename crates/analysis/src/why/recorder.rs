//! Replays a simulated run, and makes its [`Record`].

use super::code::{Code, State};
use super::faults::{clock_in_words, effect_in_words, fault_in_words};
use super::record::request::Request;
use super::record::{Event, Fault, Input, Message, Record};
use super::text::part;
use super::value::{parts, size, variant};
use netsplit_protocols::any::AnyWorld;
use netsplit_run::program::unusual_crash;
use netsplit_run::state::tree;
use netsplit_run::{Recorded, Session, program};
use netsplit_sim::card::Item;
use netsplit_sim::trace::{EventRow, Fate, MessageRow, What};
use netsplit_sim::{Clock, EventId, InterventionKind, MsgId, MsgName, NodeId, Time, told};
use serde_json::Value;
use std::collections::{BTreeMap, VecDeque};

/// A variable's whole value is kept if it has at most so many parts.
pub(super) const SMALL_VALUE: usize = 16;
/// The contents of messages and changes take about so many bytes at most. Beyond that, large ones are left out.
const MOST_BYTES: usize = 128 << 20;
const LARGE: usize = 1_000;
/// About what one part of a tree takes.
const BYTES_PER_PART: usize = 64;

struct Recorder<'a> {
    session: &'a dyn Session,
    code: &'a dyn Code,
    record: Record,
    /// Each node's latest known state.
    states: BTreeMap<NodeId, State>,
    /// For each node, the handler of each message that waits for its disk.
    held_back: BTreeMap<NodeId, VecDeque<EventId>>,
    /// Each node's running timers, and when they are due.
    timers: BTreeMap<NodeId, Vec<(&'static str, Time)>>,
    /// When each timer was due that a `fire` has set to its own moment, and that has not expired yet.
    fired: BTreeMap<(NodeId, &'static str), Time>,
    /// The clocks that faults have set.
    clocks: BTreeMap<NodeId, Clock>,
    bytes: usize,
}

/// The run up to the event `last`. Only the events that are `wanted` have changes, and contents in their messages.
pub(super) fn record(
    session: &dyn Session,
    code: &dyn Code,
    last: EventId,
    wanted: &dyn Fn(EventId) -> bool,
) -> Record {
    let names = session.names().to_vec();
    let nodes = (0..names.len() as u16).map(NodeId);
    let record = Record {
        clients: nodes.clone().filter(|node| part(session, *node) == program::CLIENT).collect(),
        variables: nodes.map(|_| BTreeMap::new()).collect(),
        names,
        ..Record::default()
    };
    let mut recorder = Recorder {
        session,
        code,
        record,
        states: BTreeMap::new(),
        held_back: BTreeMap::new(),
        timers: BTreeMap::new(),
        fired: BTreeMap::new(),
        clocks: BTreeMap::new(),
        bytes: 0,
    };
    for mut op in session.history().into_iter().filter(|op| op.invoked.0 <= last) {
        op.answer.take_if(|(event, ..)| *event > last);
        recorder.record.requests.push(Request::of(session, &op));
    }
    let events = 0..last.0.saturating_add(1).min(session.trace().len());
    for (event, row) in session.trace().events_in(events.clone()) {
        recorder.add_event(event, row, last);
    }
    if let Recorded::Run(recording) = session.recorded() {
        recording.watch(events, &mut |event, world| {
            recorder.note_fault(event, world);
            recorder.note_held_back(event, world);
            if wanted(event) {
                recorder.note_contents(event, world);
                recorder.note_timers(event, world);
                recorder.note_state(event, world);
            } else if let Some(node) = recorder.record[event].node {
                recorder.states.remove(&node);
            }
        });
    }
    recorder.link_messages();
    code.amend(&mut recorder.record);
    recorder.record
}

impl Recorder<'_> {
    fn add_event(&mut self, event: EventId, row: &EventRow, last: EventId) {
        let input = match row.what {
            What::Boot => Input::Start,
            What::Timer(name) => Input::Timer(name),
            What::Deliver(id) => Input::Message(id),
            What::Durable => Input::Continues(row.cause),
            What::Fault(index) => self.intervention(event, index as usize),
        };
        self.record.events.push(Event {
            at: row.at,
            node: row.somewhere(),
            input,
            cause: row.cause.some(),
            is_by_hand: self.session.trace().is_by_hand(event.0),
            ..Event::default()
        });
        for (id, mail) in self.session.trace().sent_by(event) {
            let arrival = if let Fate::Delivered(arrival) = mail.fate { Some(arrival) } else { None };
            self.record.messages.push(Message {
                from: mail.name.from,
                to: mail.name.to,
                kind: mail.tag.name.to_owned(),
                json: String::new(),
                description: None,
                sender: Some(self.record.handler(mail.cause)),
                arrival: arrival.filter(|arrival| *arrival <= last),
                is_lost: matches!(mail.fate, Fate::Lost | Fate::Doomed | Fate::NobodyThere),
                lost_by: None,
                copy_of: if mail.name.copy > 0 {
                    self.message_named(MsgName { copy: 0, ..mail.name }, event)
                } else {
                    None
                },
                reply_to: None,
                is_lie: self.session.trace().is_lie(id),
            });
        }
    }

    fn intervention(&mut self, event: EventId, index: usize) -> Input {
        let fault = &self.session.trace().faults()[index];
        if fault.kind == InterventionKind::Invoke {
            return self
                .record
                .requests
                .binary_search_by_key(&event, |it| it.invoked)
                .map_or(Input::Outside, Input::Request);
        }
        if fault.kind == InterventionKind::Control {
            return Input::Outside;
        }
        // A node that is down cannot crash, and one that runs cannot restart.
        let mut own = self.record.faults.iter().filter(|it| it.nodes == fault.aim.nodes);
        let is_down =
            own.rfind(|it| it.is_crash() || it.kind == InterventionKind::Restart).is_some_and(Fault::is_crash);
        if fault.kind == if is_down { InterventionKind::Crash } else { InterventionKind::Restart } {
            return Input::Outside;
        }
        let is_scheduling = matches!(fault.kind, InterventionKind::Deliver | InterventionKind::Fire);
        self.record.faults.push(Fault {
            event,
            kind: fault.kind,
            nodes: fault.aim.nodes.clone(),
            message: fault.aim.message.and_then(|name| self.message_named(name, event)),
            sides: Vec::new(),
            is_unusual: unusual_crash(self.session, fault).is_some(),
            is_move: is_scheduling && self.session.trace().is_by_hand(event.0),
            puts_off_timer: false,
            text: fault_in_words(self.session, fault),
        });
        Input::Fault(self.record.faults.len() - 1)
    }

    fn message_named(&self, name: MsgName, latest: EventId) -> Option<MsgId> {
        let trace = self.session.trace();
        let mut earlier = trace.messages_in(0..trace.sent_before(latest.0 + 1));
        Some(earlier.rfind(|(_, mail)| mail.name == name)?.0)
    }

    fn note_fault(&mut self, event: EventId, world: &dyn AnyWorld) {
        let Input::Fault(index) = self.record[event].input else { return };
        let fault = &mut self.record.faults[index];
        if fault.kind == InterventionKind::Partition && !fault.is_repair() {
            fault.sides.clone_from(&world.network().sides);
        }
        if let Some(text) = effect_in_words(self.session, fault.kind, &fault.nodes, world) {
            fault.text = text;
        }
        if let (InterventionKind::Clock, &[node]) = (fault.kind, &fault.nodes[..]) {
            let after = *world.clock(node);
            let before = self.clocks.insert(node, after).unwrap_or_default();
            fault.text = clock_in_words(&self.record.names[node.index()], before, after, world.moment().at);
        }
    }

    fn note_timers(&mut self, event: EventId, world: &dyn AnyWorld) {
        let it = &mut self.record.events[event.index()];
        let Some(node) = it.node else { return };
        let running: Vec<_> = world.timers(node).into_iter().map(|(name, _, due)| (name, due)).collect();
        let before = self.timers.insert(node, running.clone()).unwrap_or_default();
        // Several timers may have one name, so they are told apart by their times.
        let mut changed = before.iter().copied().filter(|timer| !running.contains(timer));
        match it.input {
            _ if !self.states.contains_key(&node) => {}
            Input::Message(_) => {
                it.stopped = before.iter().map(|(name, _)| *name).find(|name| running.iter().all(|it| it.0 != *name));
            }
            Input::Timer(name) => {
                let own = changed.find(|timer| timer.0 == name).map(|(_, due)| due);
                it.due = self.fired.remove(&(node, name)).or(own);
            }
            Input::Fault(index) if self.record.faults[index].kind == InterventionKind::Fire => {
                let Some((timer, due)) = changed.next() else { return };
                let (due, now) = (*self.fired.entry((node, timer)).or_insert(due), it.at);
                if due <= now && !self.record.faults[index].is_move {
                    let name = self.record.name(node).to_owned();
                    let fault = &mut self.record.faults[index];
                    fault.puts_off_timer = true;
                    fault.text =
                        told!("{name} puts off its overdue timer `{timer}`", "{name} 推迟处理已过期的定时器 `{timer}`");
                }
            }
            _ => {}
        }
        // A handler may stop such a timer, or start it anew.
        let now = self.record[event].at;
        self.fired.retain(|(at, name), _| *at != node || running.iter().any(|it| it.0 == *name && it.1 <= now));
    }

    /// Messages and answers wait for the disk. The trace has only the end of the write that releases them, and that write may
    /// be an earlier handler's.
    fn note_held_back(&mut self, event: EventId, world: &dyn AnyWorld) {
        let Some(node) = self.record[event].node else { return };
        let before: usize = self.held_back.values().map(VecDeque::len).sum();
        if before == 0 && world.unsynced(node) == 0 {
            return;
        }
        let mut after = 0;
        for effect in world.unreleased() {
            match effect.and_then(|op| self.record.requests.get_mut(op.0 as usize)) {
                Some(request) => request.answered = request.answered.min(Some(event)),
                None => after += 1,
            }
        }
        let holds_answer = self.record.answered_in(event).any(|request| request.ended != Some(event));
        self.record.events[event.index()].waits_for_disk = after > before || holds_answer;
        let queue = self.held_back.entry(node).or_default();
        queue.extend(std::iter::repeat_n(event, usize::saturating_sub(after, before)));
        let mut released = self.session.trace().sent_by(event).filter(|(_, mail)| mail.name.copy == 0);
        for _ in after..before {
            if let (Some(handler), Some((id, _))) = (queue.pop_front(), released.next()) {
                self.record.messages[id.index()].sender = Some(handler);
            }
        }
    }

    fn has_room_for(&mut self, bytes: usize) -> bool {
        self.bytes = self.bytes.saturating_add(bytes);
        bytes < LARGE || self.bytes < MOST_BYTES
    }

    fn note_contents(&mut self, event: EventId, world: &dyn AnyWorld) {
        let names = self.session.names();
        let sent = self.session.trace().sent_before(event.0)..self.session.trace().sent_before(event.0 + 1);
        if sent.is_empty() {
            return;
        }
        world.contents(&|id| sent.contains(&id.0), &mut |id, content| {
            let json = fields(&self.record[id].kind, &tree(content.body, names)).to_string();
            if self.has_room_for(json.len()) {
                let message = &mut self.record.messages[id.index()];
                message.json = json;
                message.description = content.description.map(|mut it| {
                    settle(&mut it.items);
                    it.text(names)
                });
            }
        });
    }

    fn note_state(&mut self, event: EventId, world: &dyn AnyWorld) -> Option<()> {
        let node = self.record[event].node?;
        if self.record[event].input == Input::Start {
            self.states.entry(node).or_default();
        }
        let inspected = State::of(world, node, self.session.names())?;
        let known = self.states.get(&node);
        let unknown = State::default();
        let before = known.unwrap_or(&unknown);
        let after = self.code.state(event, before, inspected)?;
        for name in before.differing(&after) {
            let variable = self.record.variables[node.index()].entry(name.to_owned()).or_default();
            let value = after.volatile.get(name).or(after.durable.get(name));
            variable.is_durable |= after.durable.contains_key(name);
            variable.writes.push((event, value.filter(|value| size(value) <= SMALL_VALUE).cloned()));
        }
        let mut changes = if known.is_some() { self.code.changes(before, &after) } else { Vec::new() };
        let changes_nothing = known.is_some() && changes.is_empty();
        changes.retain(|it| self.has_room_for((size(&it.old) + size(&it.new)) * BYTES_PER_PART));
        self.states.insert(node, after);
        let it = &mut self.record.events[event.index()];
        it.changes = changes;
        it.changes_nothing = changes_nothing;
        Some(())
    }

    /// Gives each message to its handler, and finds the fault that lost it.
    fn link_messages(&mut self) {
        let record = &mut self.record;
        let repairs: Vec<_> = record.faults.iter().map(|it| record.repair(it).map(|repair| repair.event)).collect();
        for (id, mail) in self.session.trace().messages_in(0..record.messages.len() as u32) {
            let sender = record[record.original(id)].sender;
            if let (None, Some(sender)) = (record[id].copy_of, sender) {
                record.events[sender.index()].sent.push(id);
            }
            if let Some(arrival) = record[id].arrival {
                record.events[arrival.index()].cause = sender;
            }
            record.messages[id.index()].sender = sender;
            if record[id].is_lost {
                let mut faults = record.faults.iter().zip(&repairs);
                record.messages[id.index()].lost_by =
                    faults.position(|(fault, repair)| loses(record, fault, *repair, mail));
            }
        }
    }
}

/// Nearly all values in messages are pending, so a story does not say that.
fn settle(items: &mut [Item]) {
    for item in items {
        match item {
            Item::Value(value) => value.settled = true,
            Item::Group(parts) => settle(parts),
            _ => {}
        }
    }
}

fn loses(record: &Record, fault: &Fault, repair: Option<EventId>, mail: &MessageRow) -> bool {
    let has_begun = record[fault.event].at <= mail.ends;
    let is_over = repair.is_some_and(|repair| repair < mail.cause);
    let hits = match mail.fate {
        Fate::NobodyThere => fault.is_crash() && fault.nodes == [mail.name.to],
        _ => fault.severs(mail.name.from, mail.name.to),
    };
    has_begun && !is_over && hits
}

/// A message without the outer levels that only name its type.
pub(super) fn fields<'a>(kind: &str, body: &'a Value) -> &'a Value {
    let letters = |name: &str| name.replace(['-', '_'], "").to_lowercase();
    let mut open = VecDeque::from([body]);
    // An envelope has the message in one of its fields.
    while let Some(value) = open.pop_front() {
        match variant(value) {
            Some((name, content)) if letters(name) == letters(kind) => return content,
            _ => open.extend(parts(value).filter(|part| part.is_object())),
        }
    }
    variant(body).map_or(body, |(_, content)| content)
}
