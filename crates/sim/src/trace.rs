//! The trace of a run: one row per event and per message, appended while the run plays. Only a message's fate changes
//! later. Rows are plain numbers, so that a hundred thousand events fit in ten megabytes. The contents of messages
//! are recomputed on demand. Every event has its direct causes.

use crate::Tag;
use crate::control::Control;
use crate::ids::{EventId, MsgId, MsgName, NodeId};
use crate::intervention::{Intervention, InterventionKind};
use crate::process::Protocol;
use crate::recorder::{Ending, Kind, Recorder, Sent};
use crate::time::Time;
use crate::world::Aim;
use std::marker::PhantomData;

mod logged;

pub use logged::{Logged, Misplaced};

/// A list that grows in chunks: growing by doubling costs wasm half its speed.
#[derive(Clone, Debug)]
pub struct Column<T> {
    chunks: Vec<Vec<T>>,
    len: usize,
}

const CHUNK: usize = 1 << 12;

impl<T> Default for Column<T> {
    fn default() -> Self {
        Column { chunks: Vec::new(), len: 0 }
    }
}

impl<T> Column<T> {
    /// Adds a row.
    pub fn push(&mut self, row: T) {
        if self.len.is_multiple_of(CHUNK) {
            self.chunks.push(Vec::with_capacity(CHUNK));
        }
        self.chunks[self.len / CHUNK].push(row);
        self.len += 1;
    }
    /// How many rows there are.
    pub fn len(&self) -> usize {
        self.len
    }
    /// Whether there are none.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }
    /// The row at an index.
    pub fn get(&self, at: usize) -> Option<&T> {
        self.chunks.get(at / CHUNK)?.get(at % CHUNK)
    }
    fn get_mut(&mut self, at: usize) -> Option<&mut T> {
        self.chunks.get_mut(at / CHUNK)?.get_mut(at % CHUNK)
    }
    /// The rows from one index up to another.
    pub(crate) fn range(&self, rows: std::ops::Range<usize>) -> impl DoubleEndedIterator<Item = &T> {
        let rows = rows.start.min(self.len)..rows.end.min(self.len);
        rows.map(|at| &self.chunks[at / CHUNK][at % CHUNK])
    }
    /// Keeps the first `len` rows.
    pub(crate) fn truncate(&mut self, len: usize) {
        if len >= self.len {
            return;
        }
        self.chunks.truncate(len.div_ceil(CHUNK));
        if let (Some(last), rest @ 1..) = (self.chunks.last_mut(), len % CHUNK) {
            last.truncate(rest);
        }
        self.len = len;
    }
}

/// One event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct EventRow {
    /// When it happened.
    pub at: Time,
    /// Where; [`EventRow::NOWHERE`] for an event of the network.
    pub node: NodeId,
    /// What it is.
    pub what: What,
    /// The event that sent the message or armed the timer; [`EventId::NONE`] if it came from outside.
    pub cause: EventId,
    /// The event before it at the same node; [`EventId::NONE`] for the first.
    pub before: EventId,
    /// Its Lamport time: one more than the greater of `cause`'s and `before`'s.
    pub lamport: u32,
    first_sent: u32,
    first_line: u32,
}

/// What an event is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum What {
    /// A process started for the first time.
    Boot,
    /// This message arrived.
    Deliver(MsgId),
    /// This timer ran out.
    Timer(&'static str),
    /// A write became durable.
    Durable,
    /// An intervention: the index of the trace's [`FaultRow`].
    Fault(u32),
}

impl EventRow {
    /// The node of events that happen to the network as a whole.
    pub const NOWHERE: NodeId = NodeId(u16::MAX);
    /// Where it happened, unless it happened to the network.
    pub fn somewhere(&self) -> Option<NodeId> {
        (self.node != EventRow::NOWHERE).then_some(self.node)
    }
}

/// One message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MessageRow {
    /// Its name: sender, receiver and sequence number.
    pub name: MsgName,
    /// The name and shape that it is drawn with.
    pub tag: Tag,
    /// The event that sent it.
    pub cause: EventId,
    /// When it was sent.
    pub sent: Time,
    /// When it arrived or was lost; while it is in flight, the expected time.
    pub ends: Time,
    /// How it ended, or what is known of that.
    pub fate: Fate,
}

/// How a message ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fate {
    /// It is on its way.
    InFlight,
    /// It is in flight and will be lost.
    Doomed,
    /// It caused this event.
    Delivered(EventId),
    /// The network lost it.
    Lost,
    /// Its receiver was down.
    NobodyThere,
}

/// One intervention, as it was carried out.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FaultRow {
    /// The event.
    pub event: EventId,
    /// What was done.
    pub kind: InterventionKind,
    /// The nodes or the message that it applied to.
    pub aim: Aim,
}

impl FaultRow {
    /// Its name: `crash`, `invoke`.
    pub fn name(&self) -> &'static str {
        self.kind.name()
    }
}

/// All that happened in a run.
#[derive(Clone, Debug, Default)]
pub struct Trace {
    events: Column<EventRow>,
    messages: Column<MessageRow>,
    lines: Column<u16>,
    faults: Vec<FaultRow>,
    /// The events at which playing by hand began or ended. Monitors ask at every event, so `faults` is too long to search.
    switches: Vec<(EventId, bool)>,
    /// The forged messages, in order. They are few, so a separate list keeps the rows small.
    lies: Vec<MsgId>,
    /// Causes besides `cause` and `before`, as sorted (event, cause) pairs. In an imported log, one event can receive
    /// from several events at once.
    joins: Vec<(EventId, EventId)>,
    /// The latest event of each node.
    latest: Vec<EventId>,
}

impl Trace {
    /// A process reports that it took a branch as a line with this bit set. The other bits number the branch.
    pub const BRANCH: u16 = 1 << 15;

    /// How many events there are.
    pub fn len(&self) -> u32 {
        self.events.len() as u32
    }
    /// Whether nothing has happened.
    pub fn is_empty(&self) -> bool {
        self.events.is_empty()
    }
    /// How many messages have been sent.
    pub fn sent(&self) -> u32 {
        self.messages.len() as u32
    }
    /// An event.
    pub fn event(&self, id: EventId) -> Option<&EventRow> {
        self.events.get(id.index())
    }
    /// All events in order.
    pub fn events(&self) -> impl DoubleEndedIterator<Item = (EventId, &EventRow)> {
        self.events_in(0..self.len())
    }
    /// The events from one number up to another.
    pub fn events_in(&self, range: std::ops::Range<u32>) -> impl DoubleEndedIterator<Item = (EventId, &EventRow)> {
        let end = range.end.min(self.len());
        (range.start.min(end)..end).filter_map(|id| Some((EventId(id), self.event(EventId(id))?)))
    }
    /// The direct causes of an event: the previous event at its node, and the events that sent or armed its input.
    pub fn causes(&self, event: EventId) -> impl Iterator<Item = EventId> {
        let first = self.joins.partition_point(|(joined, _)| *joined < event);
        let joins = self.joins[first..].iter().take_while(move |(joined, _)| *joined == event).map(|(_, cause)| *cause);
        let row = self.event(event);
        row.into_iter().flat_map(|row| [row.before, row.cause]).filter_map(EventId::some).chain(joins)
    }
    /// A message.
    pub fn message(&self, id: MsgId) -> Option<&MessageRow> {
        self.messages.get(id.index())
    }
    /// Whether a liar sent it instead of, or in addition to, the message of its process.
    pub fn is_lie(&self, id: MsgId) -> bool {
        self.lies.binary_search(&id).is_ok()
    }
    /// The intervention that damaged a message, if one has.
    pub fn damage(&self, name: MsgName) -> Option<EventId> {
        let damage = self
            .faults
            .iter()
            .rev()
            .find(|fault| fault.kind == InterventionKind::Damage && fault.aim.message == Some(name));
        damage.map(|fault| fault.event)
    }
    /// The messages from one number up to another.
    pub fn messages_in(&self, range: std::ops::Range<u32>) -> impl DoubleEndedIterator<Item = (MsgId, &MessageRow)> {
        let end = range.end.min(self.sent());
        (range.start.min(end)..end).filter_map(|id| Some((MsgId(id), self.message(MsgId(id))?)))
    }
    /// The messages that an event sent.
    pub fn sent_by(&self, event: EventId) -> impl DoubleEndedIterator<Item = (MsgId, &MessageRow)> {
        let first = self.event(event).map_or(0, |row| row.first_sent);
        let end = self.event(EventId(event.0.saturating_add(1))).map_or(self.sent(), |row| row.first_sent);
        self.messages_in(first..end)
    }
    /// The lines of the pseudo-code that ran in an event.
    pub fn lines_of(&self, event: EventId) -> impl DoubleEndedIterator<Item = u16> {
        self.path_of(event).filter(|line| line & Trace::BRANCH == 0)
    }
    /// The lines that ran in an event, and among them the [branches](Trace::BRANCH) that it took.
    pub fn path_of(&self, event: EventId) -> impl DoubleEndedIterator<Item = u16> {
        let first = self.event(event).map_or(0, |row| row.first_line);
        let end = self.event(EventId(event.0.saturating_add(1))).map_or(self.lines.len() as u32, |row| row.first_line);
        self.lines.range(first as usize..end as usize).copied()
    }
    /// The interventions in order.
    pub fn faults(&self) -> &[FaultRow] {
        &self.faults
    }
    /// The events at which playing by hand began (`true`) or ended, in order.
    pub fn switches(&self) -> &[(EventId, bool)] {
        &self.switches
    }

    /// Whether playing by hand began or ended with this event, if it did either.
    pub fn switch_at(&self, event: EventId) -> Option<bool> {
        self.switches.iter().find(|(at, _)| *at == event).map(|(_, by_hand)| *by_hand)
    }

    /// Whether the run is played by hand after its first `events` events.
    pub fn is_by_hand(&self, events: u32) -> bool {
        self.switches.iter().rfind(|(event, _)| event.0 < events).is_some_and(|(_, by_hand)| *by_hand)
    }

    /// The number of the first event after a time.
    pub fn first_after(&self, time: Time) -> u32 {
        let (mut low, mut high) = (0, self.len());
        while low < high {
            let middle = low + (high - low) / 2;
            match self.event(EventId(middle)) {
                Some(row) if row.at <= time => low = middle + 1,
                _ => high = middle,
            }
        }
        low
    }
    /// The number of messages that the first `events` events sent.
    pub fn sent_before(&self, events: u32) -> u32 {
        self.event(EventId(events)).map_or(self.sent(), |row| row.first_sent)
    }

    /// Keeps the first `events` events. Messages that ended after them, or after `now`, are in flight again; the caller
    /// must then set their expected fates with `expect`.
    pub(crate) fn truncate(&mut self, events: u32, now: Time) {
        if let Some(row) = self.event(EventId(events)).copied() {
            self.events.truncate(events as usize);
            self.messages.truncate(row.first_sent as usize);
            self.lines.truncate(row.first_line as usize);
        }
        self.faults.retain(|fault| fault.event.0 < events);
        self.switches.retain(|(event, _)| event.0 < events);
        self.lies.retain(|lie| lie.0 < self.messages.len() as u32);
        self.joins.retain(|(event, _)| event.0 < events);
        self.forget_ends(events, now);
        for node in 0..self.latest.len() {
            let last = self.events().rev().find(|(_, row)| row.node.index() == node);
            self.latest[node] = last.map_or(EventId::NONE, |(id, _)| id);
        }
    }

    fn forget_ends(&mut self, events: u32, now: Time) {
        for at in 0..self.messages.len() {
            let Some(message) = self.messages.get_mut(at) else {
                continue;
            };
            let undone = match message.fate {
                Fate::Delivered(event) => event.0 >= events,
                Fate::Lost | Fate::NobodyThere => message.ends > now,
                Fate::InFlight | Fate::Doomed => false,
            };
            if undone {
                message.fate = Fate::InFlight;
            }
        }
    }

    /// Sets the expected fate of a message in flight.
    pub(crate) fn expect(&mut self, id: MsgId, due: Time, doomed: bool) {
        if let Some(message) = self.messages.get_mut(id.index()) {
            message.ends = due;
            message.fate = if doomed { Fate::Doomed } else { Fate::InFlight };
        }
    }

    fn begin(&mut self, id: EventId, at: Time, node: NodeId, cause: EventId, what: What) {
        let before = self.latest_at(node);
        let lamport = 1 + self.lamport_of(cause).max(self.lamport_of(before));
        let (first_sent, first_line) = (self.messages.len() as u32, self.lines.len() as u32);
        self.events.push(EventRow { at, node, what, cause, before, lamport, first_sent, first_line });
        self.set_latest(node, id);
    }
    fn sent_off(&mut self, sent: Sent, tag: Tag) {
        if sent.lie {
            self.lies.push(sent.id);
        }
        let fate = if sent.doomed { Fate::Doomed } else { Fate::InFlight };
        self.messages.push(MessageRow { name: sent.name, tag, cause: sent.cause, sent: sent.at, ends: sent.due, fate });
    }
    fn settle(&mut self, id: MsgId, at: Time, ending: Ending) {
        if let Some(message) = self.messages.get_mut(id.index()) {
            message.ends = at;
            message.fate = match ending {
                Ending::Delivered(event) => Fate::Delivered(event),
                Ending::Lost => Fate::Lost,
                Ending::NobodyThere => Fate::NobodyThere,
            };
        }
    }
    fn note(&mut self, event: EventId, kind: InterventionKind, aim: &Aim) -> u32 {
        self.faults.push(FaultRow { event, kind, aim: aim.clone() });
        (self.faults.len() - 1) as u32
    }

    fn latest_at(&self, node: NodeId) -> EventId {
        self.latest.get(node.index()).copied().unwrap_or(EventId::NONE)
    }
    fn lamport_of(&self, event: EventId) -> u32 {
        event.some().and_then(|id| self.event(id)).map_or(0, |row| row.lamport)
    }
    fn set_latest(&mut self, node: NodeId, event: EventId) {
        if node == EventRow::NOWHERE {
            return;
        }
        if self.latest.len() <= node.index() {
            self.latest.resize(node.index() + 1, EventId::NONE);
        }
        self.latest[node.index()] = event;
    }
}

/// Writes what a world does into a trace.
pub struct Tracer<'a, P> {
    trace: &'a mut Trace,
    protocol: PhantomData<P>,
}

impl<'a, P> Tracer<'a, P> {
    /// A tracer that appends to `trace`.
    pub fn new(trace: &'a mut Trace) -> Self {
        Tracer { trace, protocol: PhantomData }
    }
}

impl<P: Protocol> Recorder<P> for Tracer<'_, P> {
    fn event(&mut self, id: EventId, at: Time, node: Option<NodeId>, cause: EventId, kind: Kind<'_, P>) {
        let what = match kind {
            Kind::Boot => What::Boot,
            Kind::Deliver(msg) => What::Deliver(msg),
            Kind::Timer(name) => What::Timer(name),
            Kind::Durable => What::Durable,
            Kind::Fault(fault, aim) => {
                if let Intervention::Control(Control::ByHand(by_hand)) = fault {
                    self.trace.switches.push((id, *by_hand));
                }
                What::Fault(self.trace.note(id, fault.kind(), aim))
            }
        };
        self.trace.begin(id, at, node.unwrap_or(EventRow::NOWHERE), cause, what);
    }
    fn sent(&mut self, sent: Sent, body: &P::Msg) {
        self.trace.sent_off(sent, P::tag(body));
    }
    fn rescheduled(&mut self, id: MsgId, due: Time) {
        if let Some(message) = self.trace.messages.get_mut(id.index()) {
            message.ends = due;
        }
    }
    fn settled(&mut self, id: MsgId, at: Time, ending: Ending) {
        self.trace.settle(id, at, ending);
    }
    fn line(&mut self, _event: EventId, line: u16) {
        self.trace.lines.push(line);
    }
}
