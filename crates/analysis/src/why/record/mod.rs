//! A run as plain data: what each event received, changed and sent. Every story is built from this alone, whether the
//! nodes are scripts, protocols in Rust, simulated programs or real processes.

pub(super) mod request;

use super::TreeStep;
use super::changes::Change;
use super::value::{Printer, is_empty, part_at};
use crate::tolerance::early_timeouts::lateness;
use netsplit_sim::{Bilingual, EventId, InterventionKind, MsgId, NodeId, Span, Time};
use request::Request;
use serde_json::Value;
use std::collections::BTreeMap;
use std::ops::{Index, Range};

/// A run up to some event.
#[derive(Default)]
pub(super) struct Record {
    pub names: Vec<String>,
    /// The nodes that only pass requests on.
    pub clients: Vec<NodeId>,
    pub events: Vec<Event>,
    pub messages: Vec<Message>,
    pub requests: Vec<Request>,
    /// With their repairs, in order.
    pub faults: Vec<Fault>,
    /// For each node, its variables by name.
    pub variables: Vec<BTreeMap<String, Variable>>,
    /// The values in dispute, which no ellipsis may hide.
    pub disputed: Vec<Value>,
    /// Whether the reader has asked for everything, so that long labels are not cut.
    pub is_told_in_full: bool,
}

/// What an event did. A crash changes nothing: the restart changes what differs from before the crash.
#[derive(Default)]
pub(super) struct Event {
    pub at: Time,
    pub node: Option<NodeId>,
    pub input: Input,
    /// The event that sent its message, or started its timer.
    pub cause: Option<EventId>,
    pub changes: Vec<Change>,
    pub sent: Vec<MsgId>,
    /// Whether it is known to have changed no variable. The changes of early events are not recorded.
    pub changes_nothing: bool,
    /// Whether its messages or answers wait for a write.
    pub waits_for_disk: bool,
    /// A timer that ran before it, and does not after it.
    pub stopped: Option<&'static str>,
    /// If it is a timer: when that was due.
    pub due: Option<Time>,
    /// Whether messages and timers wait for a person's moves.
    pub is_by_hand: bool,
}

/// What sets an event off.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum Input {
    Start,
    Timer(&'static str),
    Message(MsgId),
    /// An index of [`Record::requests`].
    Request(usize),
    /// An index of [`Record::faults`].
    Fault(usize),
    /// It finishes an earlier event, as the end of a write does. That one has its effects.
    Continues(EventId),
    /// A real process acts, and its recording does not say on what.
    Unknown,
    /// It is no part of any story: a test's own client does something, or an intervention has no effect.
    #[default]
    Outside,
}

pub(super) struct Message {
    pub from: NodeId,
    pub to: NodeId,
    pub kind: String,
    /// Its fields as JSON, which takes far less room than a tree. Empty if they are unknown.
    pub json: String,
    /// Its content in its protocol's words.
    pub description: Option<Bilingual>,
    /// Nothing if a test's own client sent it.
    pub sender: Option<EventId>,
    pub arrival: Option<EventId>,
    pub is_lost: bool,
    /// The crash, cut or partition that lost it, as an index of [`Record::faults`].
    pub lost_by: Option<usize>,
    pub copy_of: Option<MsgId>,
    /// The message that it says it answers.
    pub reply_to: Option<MsgId>,
    pub is_lie: bool,
}

/// A fault or a repair.
#[derive(Clone)]
pub(super) struct Fault {
    pub event: EventId,
    pub kind: InterventionKind,
    pub nodes: Vec<NodeId>,
    pub message: Option<MsgId>,
    /// For a partition, the side of each node.
    pub sides: Vec<u16>,
    /// Whether a crash has interrupted a handler, or damaged a file.
    pub is_unusual: bool,
    /// Whether it only delivers a message or fires a timer in a run that is played by hand.
    pub is_move: bool,
    /// Whether it fires a timer that is overdue already, and so lets the node handle everything else first.
    pub puts_off_timer: bool,
    pub text: Bilingual,
}

#[derive(Default)]
pub(super) struct Variable {
    pub is_durable: bool,
    /// The events that wrote it, each with the value if that is small.
    pub writes: Vec<(EventId, Option<Value>)>,
}

/// What is unusual about the arrival of a message.
#[derive(Clone, Copy)]
pub(super) enum Oddity {
    /// It has arrived before.
    Duplicate,
    /// Its receiver has crashed since it was sent.
    AfterCrash,
    /// This message has arrived, which its sender sent later.
    Overtaken(MsgId),
}

/// An event, and the index of one of its changes.
pub(super) type ChangeId = (EventId, usize);

impl Index<EventId> for Record {
    type Output = Event;
    fn index(&self, event: EventId) -> &Event {
        &self.events[event.index()]
    }
}

impl Index<MsgId> for Record {
    type Output = Message;
    fn index(&self, message: MsgId) -> &Message {
        &self.messages[message.index()]
    }
}

impl Index<ChangeId> for Record {
    type Output = Change;
    fn index(&self, (event, nth): ChangeId) -> &Change {
        &self[event].changes[nth]
    }
}

impl Message {
    pub fn fields(&self) -> Value {
        serde_json::from_str(&self.json).unwrap_or_default()
    }

    pub fn arrival_by(&self, end: EventId) -> Option<EventId> {
        self.arrival.filter(|arrival| *arrival <= end)
    }
}

impl Fault {
    pub fn is_repair(&self) -> bool {
        super::is_repair(self.kind, &self.nodes)
    }

    pub fn is_crash(&self) -> bool {
        self.kind.is_crash()
    }

    /// Whether it is of a kind that a repair ends.
    pub fn can_last(&self) -> bool {
        use InterventionKind::{Cut, Partition, Pause};
        !self.is_repair() && (self.is_crash() || matches!(self.kind, Cut | Partition | Pause))
    }

    /// Whether messages on a link are lost while it lasts.
    pub fn severs(&self, from: NodeId, to: NodeId) -> bool {
        let is_cut = self.kind == InterventionKind::Cut && self.nodes == [from, to];
        is_cut || self.sides.get(from.index()) != self.sides.get(to.index())
    }
}

impl Record {
    pub fn printer(&self) -> Printer<'_> {
        Printer { names: &self.names, kept: &self.disputed }
    }

    pub fn name(&self, node: NodeId) -> &str {
        self.names.get(node.index()).map_or("?", String::as_str)
    }

    /// The event that has the effects of this one.
    pub fn handler(&self, event: EventId) -> EventId {
        if let Input::Continues(earlier) = self[event].input { earlier } else { event }
    }

    /// Gives the effects of an event to the earlier one that it finishes.
    pub fn merge(&mut self, event: EventId, earlier: EventId) {
        let it = &mut self.events[event.index()];
        it.input = Input::Continues(earlier);
        let changes = std::mem::take(&mut it.changes);
        for id in std::mem::take(&mut it.sent) {
            self.messages[id.index()].sender = Some(earlier);
            self.events[earlier.index()].sent.push(id);
        }
        self.events[earlier.index()].changes.extend(changes);
    }

    pub fn received(&self, event: EventId) -> Option<&Message> {
        if let Input::Message(id) = self[event].input { Some(&self[id]) } else { None }
    }

    pub fn fault(&self, event: EventId) -> Option<&Fault> {
        if let Input::Fault(index) = self[event].input { self.faults.get(index) } else { None }
    }

    /// Whether an event is a timer that an intervention has let expire.
    pub fn is_fired(&self, event: EventId) -> bool {
        let fault = self.before(event).next().and_then(|before| self.fault(before));
        matches!(self[event].input, Input::Timer(_))
            && fault.is_some_and(|fault| fault.kind == InterventionKind::Fire && self[fault.event].at == self[event].at)
    }

    /// Whether it is such a timer, and was not due yet.
    pub fn is_early(&self, event: EventId) -> bool {
        self.is_fired(event) && self[event].due.is_none_or(|due| due > self[event].at)
    }

    /// If it is a timer that a pause or a person has kept waiting: for how long, in whole milliseconds.
    pub fn lateness(&self, event: EventId) -> Option<Span> {
        lateness(self[event].due?, self[event].at)
    }

    pub fn is_at_client(&self, event: EventId) -> bool {
        self[event].node.is_some_and(|node| self.clients.contains(&node))
    }

    /// Whether an event is known to change, send or answer anything.
    pub fn has_effect(&self, event: EventId) -> bool {
        !self[event].changes.is_empty() || !self[event].sent.is_empty() || self.answered_in(event).next().is_some()
    }

    pub fn answered_in(&self, event: EventId) -> impl Iterator<Item = &Request> {
        self.requests.iter().filter(move |request| request.answered == Some(event))
    }

    /// The earlier events of an event's node, the latest first.
    pub fn before(&self, event: EventId) -> impl Iterator<Item = EventId> {
        (0..event.0).rev().map(EventId).filter(move |earlier| self[*earlier].node == self[event].node)
    }

    /// What is unusual about the message that an event receives, and the earlier event that makes it so, `among` some.
    pub fn oddity(&self, event: EventId, among: &dyn Fn(EventId) -> bool) -> Option<(Oddity, EventId)> {
        let Input::Message(id) = self[event].input else { return None };
        let message = &self[id];
        let sent = message.sender?;
        let mut found = None;
        for earlier in self.before(event).take_while(|earlier| *earlier > sent).filter(|earlier| among(*earlier)) {
            match self[earlier].input {
                Input::Message(other) if self.original(other) == self.original(id) => {
                    return Some((Oddity::Duplicate, earlier));
                }
                Input::Message(other) if self[other].from == message.from && message.reply_to.is_none() => {
                    // A copy is as old as its original.
                    let is_later = self[self.original(other)].sender > Some(sent);
                    found = found.or(is_later.then_some((Oddity::Overtaken(other), earlier)));
                }
                Input::Fault(index) if self.faults[index].is_crash() => found = Some((Oddity::AfterCrash, earlier)),
                _ => {}
            }
        }
        found
    }

    /// The message as it was sent, if this is a copy.
    pub fn original(&self, id: MsgId) -> MsgId {
        self[id].copy_of.unwrap_or(id)
    }

    /// The arrivals of a message and its copies.
    pub fn arrivals(&self, id: MsgId) -> impl Iterator<Item = EventId> {
        let id = self.original(id);
        self.messages.iter().filter(move |it| it.copy_of == Some(id)).chain([&self[id]]).filter_map(|it| it.arrival)
    }

    /// What ends a fault.
    pub fn repair(&self, fault: &Fault) -> Option<&Fault> {
        use InterventionKind::{Cut, Heal, Mend, Partition, Pause, Restart, Resume};
        let later = self.faults.partition_point(|it| it.event <= fault.event);
        self.faults[later..].iter().find(|it| match (fault.kind, it.kind) {
            (Partition | Cut, Heal) | (Partition, Partition) => !fault.is_repair(),
            (kind, Restart) if kind.is_crash() => it.nodes == fault.nodes,
            (Pause, Resume) | (Cut, Mend) => it.nodes == fault.nodes,
            _ => false,
        })
    }

    /// The crash that an event ends, if it is a restart.
    pub fn crash_before(&self, event: EventId) -> Option<&Fault> {
        let restart = self.fault(event)?;
        let crash = self.faults.iter().rfind(|it| it.is_crash() && it.event < event && it.nodes == restart.nodes)?;
        (self.repair(crash)?.event == event).then_some(crash)
    }

    /// Whether a change at the restart after a crash is the crash's doing. Anything else is new on the disk, and the handler of
    /// the start has written it.
    pub fn is_lost_in(&self, crash: &Fault, change: &Change) -> bool {
        let is_durable = self.variables[crash.nodes[0].index()].get(change.variable()).is_some_and(|it| it.is_durable);
        !is_durable || change.is_loss() || crash.kind == InterventionKind::Wipe
    }

    /// The value that a variable has just before an event, if that is small.
    pub fn value(&self, event: EventId, variable: &str) -> Option<&Value> {
        let writes = &self.variables[self[event].node?.index()].get(variable)?.writes;
        writes.iter().rfind(|(writer, _)| *writer < event)?.1.as_ref()
    }

    /// Whether a place at an event's node is known to have a value after that event.
    pub fn has_after(&self, event: EventId, path: &[TreeStep], value: &Value) -> bool {
        let Some(node) = self[event].node else { return false };
        match self.changes_of(node, path, EventId(0)..EventId(event.0 + 1)).pop().map(|last| &self[last]) {
            Some(last) => path.strip_prefix(&last.path[..]).is_some_and(|rest| part_at(&last.new, rest) == value),
            None => is_empty(value),
        }
    }

    /// The changes of a place at a node within some events, in order.
    pub fn changes_of(&self, node: NodeId, path: &[TreeStep], events: Range<EventId>) -> Vec<ChangeId> {
        let mut found = Vec::new();
        let Some(TreeStep::Key(name)) = path.first() else { return found };
        let Some(variable) = self.variables[node.index()].get(name) else { return found };
        for (writer, _) in &variable.writes {
            let writer = self.handler(*writer);
            for (nth, change) in self[writer].changes.iter().enumerate() {
                if events.contains(&writer) && change.touches(path) {
                    found.push((writer, nth));
                }
            }
        }
        found
    }
}
