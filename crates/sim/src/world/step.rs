//! The event loop: takes the next item from the queue and runs its handler.

use super::{Condition, Due, Mail, World};
use crate::digest::{StateHasher, digest};
use crate::ids::{EventId, NodeId};
use crate::process::{Cx, Input, KeyedChoices, Node, Protocol};
use crate::recorder::{Ending, Kind, Recorder};
use crate::time::Time;
use std::cell::Cell;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The result of one step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Step {
    /// An event happened.
    Event(EventId),
    /// The step caused no event: for example, a message was lost, or its receiver is paused.
    Nothing,
    /// There is nothing left to happen.
    Idle,
}

impl<P: Protocol> World<P> {
    /// Starts the next node that has not been started, at time zero; `None` once all have been.
    pub(crate) fn boot_next(&mut self, record: &mut impl Recorder<P>) -> Option<EventId> {
        let node = NodeId(u16::try_from(self.events).ok().filter(|&n| usize::from(n) < self.slots.len())?);
        Some(self.boot(node, Kind::Boot, record))
    }

    /// Starts every node.
    pub fn boot_all(&mut self, record: &mut impl Recorder<P>) {
        while self.boot_next(record).is_some() {}
    }

    /// The time of the next queued item. Stale timers at the head of the queue are removed first.
    pub fn next_due(&mut self) -> Option<Time> {
        if self.by_hand {
            return self.next_unattended();
        }
        while let Some((at, due)) = self.queue.peek() {
            let &Due::Timer { node, place, count } = due else { return Some(at) };
            if self.is_armed(node, place, count) {
                return Some(at);
            }
            self.queue.pop();
            self.requeue(node, place, count);
        }
        None
    }

    /// Handles a stale timer entry from the head of the queue: queues the timer again if it was re-armed.
    fn requeue(&mut self, node: NodeId, place: u32, count: u32) {
        let armed = &mut self.slots[node.index()].timers[place as usize];
        if armed.queued.is_some_and(|(queued, _)| queued == count) {
            armed.queued = None;
            self.enqueue(node, place as usize);
        }
    }

    /// Takes the next item from the queue and handles it.
    pub fn step(&mut self, record: &mut impl Recorder<P>) -> Step {
        let (at, due) = loop {
            let next = if self.by_hand { self.pop_unattended() } else { self.queue.pop() };
            let Some((at, due)) = next else { return Step::Idle };
            match due {
                Due::Timer { node, place, count } if !self.is_armed(node, place, count) => {
                    self.requeue(node, place, count);
                }
                due => break (at, due),
            }
        };
        if at > self.now {
            self.now = at;
            self.of_instant = 0;
        }
        self.of_instant += 1;
        let event = match due {
            Due::Mail(mail) => self.arrive(mail, record),
            Due::Timer { node, place, count } => self.expire(node, place, count, record),
            Due::Durable { node, write } => self.sync(node, write, record),
        };
        event.map_or(Step::Nothing, Step::Event)
    }

    pub(super) fn arrive(&mut self, mail: Mail<P>, record: &mut impl Recorder<P>) -> Option<EventId> {
        let (from, to) = (mail.name.from, mail.name.to);
        if mail.doomed || self.network.blocks(P::route(&mail.body), from, to) {
            record.settled(mail.id, self.now, Ending::Lost);
            return None;
        }
        match self.slots[to.index()].condition {
            Condition::Down => {
                record.settled(mail.id, self.now, Ending::NobodyThere);
                None
            }
            Condition::Paused => {
                self.slots[to.index()].held.push((self.now, Due::Mail(mail)));
                None
            }
            Condition::Up => {
                record.settled(mail.id, self.now, Ending::Delivered(EventId(self.events)));
                let input = Input::Msg(from, mail.body);
                Some(self.handle(to, input, Kind::Deliver(mail.id), mail.cause, record))
            }
        }
    }

    pub(super) fn expire(
        &mut self,
        node: NodeId,
        place: u32,
        count: u32,
        record: &mut impl Recorder<P>,
    ) -> Option<EventId> {
        let slot = &mut self.slots[node.index()];
        let armed = &mut slot.timers[place as usize];
        armed.queued = None;
        if slot.condition == Condition::Paused {
            slot.held.push((self.now, Due::Timer { node, place, count }));
            return None;
        }
        armed.due = None;
        let (timer, cause) = (armed.timer, armed.cause);
        let kind = Kind::Timer(P::timer_name(timer));
        Some(self.handle(node, Input::Timer(timer), kind, cause, record))
    }

    fn is_armed(&self, node: NodeId, place: u32, count: u32) -> bool {
        let armed = &self.slots[node.index()].timers[place as usize];
        armed.count == count && armed.due.is_some()
    }

    fn sync(&mut self, node: NodeId, write: u32, record: &mut impl Recorder<P>) -> Option<EventId> {
        let slot = &mut self.slots[node.index()];
        if slot.condition == Condition::Paused {
            slot.held.push((self.now, Due::Durable { node, write }));
            return None;
        }
        if slot.disk.is_behind(write) {
            // The node resumed just as this write completed. The writes that came due during the pause go first.
            self.queue.push(self.now, Due::Durable { node, write });
            return None;
        }
        let mut write = slot.disk.complete(write)?;
        if write.effects.is_empty() {
            return None;
        }
        let event = self.next_event(Some(node));
        record.event(event, self.now, Some(node), write.cause, Kind::Durable);
        self.carry_out(node, event, &mut write.effects, record);
        self.seal(event, Some(node), 0);
        Some(event)
    }

    /// Runs a handler as one event, and carries out its effects.
    pub(super) fn handle(
        &mut self,
        node: NodeId,
        input: Input<P>,
        kind: Kind<'_, P>,
        cause: EventId,
        record: &mut impl Recorder<P>,
    ) -> EventId {
        let event = self.next_event(Some(node));
        record.event(event, self.now, Some(node), cause, kind);
        let said = if self.hashing { digest_input(&input) } else { 0 };
        self.run(node, event, record, |process, cx| process.on(input, cx));
        self.seal(event, Some(node), said);
        event
    }

    /// Starts a process from its disk as one event.
    pub(super) fn boot(&mut self, node: NodeId, kind: Kind<'_, P>, record: &mut impl Recorder<P>) -> EventId {
        let event = self.next_event(Some(node));
        self.of_instant += 1;
        record.event(event, self.now, Some(node), EventId::NONE, kind);
        self.slots[node.index()].condition = Condition::Up;
        self.run(node, event, record, |process, cx| process.boot(cx));
        self.seal(event, Some(node), 1);
        event
    }

    /// Runs `act` on a process. If it writes to the disk, its messages and replies wait for that write.
    fn run(
        &mut self,
        node: NodeId,
        event: EventId,
        record: &mut impl Recorder<P>,
        act: impl FnOnce(&mut dyn Node<P>, &mut Cx<P>),
    ) {
        let mut effects = std::mem::take(&mut self.effects);
        let slot = &mut self.slots[node.index()];
        let before = slot.disk.slow().then(|| slot.node.clone());
        let mut choices = KeyedChoices { seed: self.seed, node, made: slot.choices };
        let mut cx = Cx {
            me: node,
            neighbours: &self.neighbours[node.index()],
            clock: slot.clock,
            now: self.now,
            choices: &mut choices,
            out: &mut effects,
            looked: Cell::new(false),
            remarks: self.remarks.as_ref(),
        };
        if Rc::get_mut(&mut slot.node).is_none() {
            slot.node = slot.node.fork(); // a checkpoint, or `before`, still holds the original
        }
        act(Rc::get_mut(&mut slot.node).expect("just forked"), &mut cx);
        slot.choices = choices.made;
        match before {
            Some(before) => self.write(node, event, &*before, &mut effects),
            None => slot.disk.keep(event),
        }
        self.carry_out(node, event, &mut effects, record);
        self.effects = effects;
    }

    fn write(
        &mut self,
        node: NodeId,
        event: EventId,
        before: &dyn Node<P>,
        effects: &mut Vec<crate::process::Effect<P>>,
    ) {
        let slot = &mut self.slots[node.index()];
        if slot.node.disk_digest() == before.disk_digest() {
            slot.disk.join(effects);
            return;
        }
        let (write, done) = slot.disk.begin(self.now, event, before, &*slot.node, effects);
        self.queue.push(done, Due::Durable { node, write });
    }

    /// Adds an event and the resulting state to the run's hash. For an event of the network, the run's hash uses the
    /// first node's state, and the event's own digest uses none.
    pub(super) fn seal(&mut self, event: EventId, node: Option<NodeId>, said: u64) {
        if !self.hashing {
            return;
        }
        let at = node.unwrap_or(NodeId(0));
        let slot = &self.slots[at.index()];
        let left = (slot.condition, slot.node.digest());
        let mut hasher = StateHasher::after(self.chain);
        (event.0, self.now.0, at.0, said).hash(&mut hasher);
        left.hash(&mut hasher);
        if let Some(liar) = &slot.liar {
            liar.hash(&mut hasher);
        }
        self.chain = hasher.finish();
        self.sealed = digest(&(said, node.map(|_| (left, &slot.liar))));
    }
}

fn digest_input<P: Protocol>(input: &Input<P>) -> u64 {
    match input {
        Input::Msg(from, msg) => {
            let mut hasher = StateHasher::default();
            (2u8, from).hash(&mut hasher);
            P::hash_msg(msg, &mut hasher);
            hasher.finish()
        }
        Input::Timer(timer) => crate::digest::digest(&(3u8, timer)),
        Input::Op(id, op) => crate::digest::digest(&(4u8, id, op)),
    }
}
