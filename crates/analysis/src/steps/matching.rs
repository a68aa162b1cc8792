//! Decides which events and messages of a run stand for which steps.
//!
//! A message stands for one of the same kind that the same step has sent. If that step is gone, or did not send it, the next
//! message of the kind does. An arrival is that of such a message. A timeout stands for one with the same name that sends the
//! same. All other events are extra, and just happen.

use super::rename::Places;
use super::{Action, Message, MessageKind, Step, Steps, Timeout};
use netsplit_run::Session;
use netsplit_sim::trace::{EventRow, Fate, MessageRow, What};
use netsplit_sim::{EventId, MsgId, NodeId, Trace};
use std::collections::{BTreeMap, VecDeque};

/// A timeout is compared with no more than this many steps.
const LOOKAHEAD: usize = 500;

/// What has become of a step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Status {
    Open,
    /// This event stands for it.
    Done(EventId),
    /// Its message was lost.
    Lost,
    Missed,
}

pub(super) struct Matching<'a> {
    steps: &'a [Step],
    may_swap: bool,
    pub status: Vec<Status>,
    /// The step that the run waits for.
    pub next: usize,
    /// The last step that has happened before its turn and begins something. The steps before it are overdue.
    pub ahead: usize,
    pub places: Places,
    /// The open steps whose messages are on their way.
    pub pending: Vec<(usize, MsgId)>,
    /// The latest extra messages, each with the last fault that has hit a message of its kind.
    pub extra: Vec<(Option<usize>, MsgId)>,
    last_fault: BTreeMap<MessageKind, usize>,
    /// The open interventions that keep their places.
    barriers: VecDeque<usize>,
    /// The messages that have not been sent yet, each with a step about it.
    awaited: BTreeMap<(MessageKind, MsgId, usize), EventId>,
    /// What each node's last timeout has sent.
    last_sent: BTreeMap<NodeId, &'static str>,
    /// The number of events that have been compared with the steps.
    seen: u32,
}

impl<'a> Matching<'a> {
    pub fn new(steps: &'a Steps, session: &dyn Session) -> Matching<'a> {
        let mut awaited = BTreeMap::new();
        let mut barriers = VecDeque::new();
        for (index, step) in steps.list.iter().enumerate() {
            if let Action::Arrival(message, _) | Action::Intervention(_, Some(message)) = &step.action {
                awaited.insert((message.kind, message.id, index), message.cause);
            }
            if step.is_barrier() {
                barriers.push_back(index);
            }
        }
        Matching {
            steps: &steps.list,
            may_swap: steps.may_swap,
            status: vec![Status::Open; steps.list.len()],
            next: 0,
            ahead: 0,
            places: Places::new(session),
            pending: Vec::new(),
            extra: Vec::new(),
            last_fault: BTreeMap::new(),
            barriers,
            awaited,
            last_sent: BTreeMap::new(),
            seen: 0,
        }
    }

    pub fn is_open(&self, index: usize) -> bool {
        self.status[index] == Status::Open
    }

    /// The first open intervention that keeps its place, or else the number of steps.
    pub fn barrier(&self) -> usize {
        self.barriers.front().copied().unwrap_or(self.steps.len())
    }

    /// The message of a step, if it is on its way.
    pub fn message_of(&self, index: usize) -> Option<MsgId> {
        self.pending.iter().find(|(step, _)| *step == index).map(|(_, id)| *id)
    }

    pub fn close(&mut self, index: usize, status: Status) {
        self.status[index] = status;
        self.pending.retain(|(step, _)| *step != index);
        if self.barrier() == index {
            self.barriers.pop_front();
        }
        if let Action::Arrival(message, _) | Action::Intervention(_, Some(message)) = &self.steps[index].action {
            self.awaited.remove(&(message.kind, message.id, index));
        }
    }

    /// Whether a node has an open step before this one. Repeated timeouts do not count.
    pub fn has_earlier_step(&self, node: NodeId, index: usize) -> bool {
        self.open_steps().take_while(|(earlier, _)| *earlier < index).any(|(_, step)| match &step.action {
            Action::Arrival(message, _) => message.kind.to == node,
            Action::Timeout(timeout) => timeout.node == node && !timeout.is_repeat,
            _ => false,
        })
    }

    /// The timeout that is a node's next step, if one is.
    pub fn next_timeout(&self, node: NodeId) -> Option<&'a Timeout> {
        let (index, timeout) = self.open_steps().find_map(|(index, step)| match &step.action {
            Action::Timeout(timeout) if timeout.node == node && !timeout.is_repeat => Some((index, timeout)),
            _ => None,
        })?;
        (!self.has_earlier_step(node, index)).then_some(timeout)
    }

    fn open_steps(&self) -> impl Iterator<Item = (usize, &'a Step)> {
        (self.next..).zip(&self.steps[self.next..]).take(LOOKAHEAD).filter(|(index, _)| self.is_open(*index))
    }

    /// Compares the run's latest events with the steps. `made` is a step that the caller has brought about, with its event.
    pub fn update(&mut self, session: &dyn Session, made: Option<(usize, EventId)>) {
        let trace = session.trace();
        for (event, row) in trace.events_in(self.seen..trace.len()) {
            let index = match (made, row.what) {
                (Some((index, its_event)), _) if its_event == event => Some(index),
                (_, What::Deliver(id)) => self.arrival_of(id),
                (_, What::Timer(name)) => self.timeout_of(session, event, row, name),
                (_, What::Durable) => self.write_of(self.places.in_steps(row.node)),
                (_, What::Boot | What::Fault(_)) => None,
            };
            if let Some(index) = index {
                self.close(index, Status::Done(event));
            }
            let expected = index.map_or(&[][..], |index| &self.steps[index].sent);
            for (id, message) in trace.sent_by(event) {
                self.bind(id, message, expected);
            }
        }
        self.seen = trace.len();
        while let Some(&(index, _)) = self.pending.iter().find(|(_, id)| is_lost(trace, *id)) {
            if self.steps[index].is_barrier() {
                self.pending.retain(|(step, _)| *step != index);
            } else {
                self.close(index, Status::Lost);
            }
        }
    }

    /// Lets a message stand for one of the steps', if there is one of its kind. `expected` are those that its step has sent.
    fn bind(&mut self, id: MsgId, row: &MessageRow, expected: &[Message]) {
        let from = self.places.in_steps(row.name.from);
        let kind = MessageKind { from, to: self.places.in_steps(row.name.to), tag: row.tag.name };
        let steps_about = |old: MsgId| (kind, old, 0)..=(kind, old, usize::MAX);
        let is_awaited = |it: &&Message| it.kind == kind && self.awaited.range(steps_about(it.id)).next().is_some();
        let Some(old) = expected.iter().find(is_awaited).map(|it| it.id).or_else(|| self.overdue(kind)) else {
            self.extra.push((self.last_fault.get(&kind).copied(), id));
            return;
        };
        while let Some((&key, _)) = self.awaited.range(steps_about(old)).next() {
            self.awaited.remove(&key);
            self.pending.push((key.2, id));
            if self.steps[key.2].entry().is_some() {
                self.last_fault.insert(kind, key.2);
            }
        }
    }

    /// The first message of a kind that should have been sent by now.
    fn overdue(&self, kind: MessageKind) -> Option<MsgId> {
        let ((first, id, _), cause) = self.awaited.range((kind, MsgId(0), 0)..).next()?;
        let reached = self.steps.get(self.next)?.event;
        (*first == kind && *cause <= reached).then_some(*id)
    }

    fn arrival_of(&self, id: MsgId) -> Option<usize> {
        let is_arrival = |index: usize| matches!(self.steps[index].action, Action::Arrival(..));
        self.pending.iter().find(|(index, it)| *it == id && is_arrival(*index)).map(|(index, _)| *index)
    }

    fn write_of(&self, node: NodeId) -> Option<usize> {
        let (index, _) = self.open_steps().find(|(_, step)| matches!(step.action, Action::Write(it) if it == node))?;
        (index < self.barrier() || !self.has_earlier_step(node, index)).then_some(index)
    }

    fn timeout_of(&mut self, session: &dyn Session, event: EventId, row: &EventRow, name: &str) -> Option<usize> {
        let tags: Vec<&str> = session.trace().sent_by(event).map(|(_, message)| message.tag.name).collect();
        let node = self.places.in_steps(row.node);
        let mut own = None;
        let mut of_other = None;
        for (index, step) in self.open_steps() {
            let Action::Timeout(timeout) = &step.action else { continue };
            let is_alike = match step.sent.first() {
                Some(message) => tags.contains(&message.kind.tag),
                None => tags.is_empty() || index == self.next,
            };
            if timeout.name != name || !is_alike {
                continue;
            }
            // A repeat must not use up the steps that come after an intervention.
            let has_turn =
                if timeout.is_repeat { index < self.barrier() } else { !self.has_earlier_step(timeout.node, index) };
            if timeout.node == node {
                own = Some((index, has_turn));
                break;
            }
            if has_turn && !step.sent.is_empty() {
                of_other = of_other.or(Some((index, timeout.node)));
            }
        }
        if let Some(tag) = tags.first() {
            self.last_sent.insert(row.node, tag);
        }
        let index = match (own, of_other) {
            (Some((index, true)), _) => index,
            (_, Some((index, other))) if self.swap(session, node, other, &tags) => index,
            (Some((index, false)), _) if index < self.barrier() => index,
            _ => return None,
        };
        if self.steps[index].is_beginning() {
            self.ahead = self.ahead.max(index);
        }
        Some(index)
    }

    /// Lets a node that has timed out take the place of another, unless that one sends the same at its own timeouts.
    fn swap(&mut self, session: &dyn Session, node: NodeId, other: NodeId, tags: &[&str]) -> bool {
        let sends_the_same = self.last_sent.get(&self.places.in_run(other)).is_some_and(|tag| tags.contains(tag));
        self.may_swap && !sends_the_same && self.places.swap(session, node, other)
    }
}

fn is_lost(trace: &Trace, id: MsgId) -> bool {
    trace.message(id).is_none_or(|message| matches!(message.fate, Fate::Lost | Fate::NobodyThere))
}
