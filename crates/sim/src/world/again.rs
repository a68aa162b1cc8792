//! Replays single events from another run of the same world, each at its original time, whichever other events were
//! replayed. The queue does not run by itself: the caller picks every event.

use super::{Due, World};
use crate::ids::{EventId, MsgName, NodeId};
use crate::intervention::Intervention;
use crate::network::Network;
use crate::process::{Input, Protocol};
use crate::ratio::Ratio;
use crate::recorder::{Ending, Kind, Recorder};
use crate::time::Time;
use std::sync::Arc;

/// Unused timers are cleared from the queue once in this many events.
const TIDY: u32 = 512;

impl<P: Protocol> World<P> {
    /// The timer that expires next: the one that the next intervention picks, or else the head of the queue.
    pub(crate) fn next_timer(&self, planned: Option<&Intervention<P::Op>>) -> Option<P::Timer> {
        if let Some((node, place)) = planned.and_then(|what| self.picked_timer(what)) {
            return Some(self.slots[node.index()].timers[place].timer);
        }
        match self.queue.peek() {
            Some((_, Due::Timer { node, place, .. })) => Some(self.slots[node.index()].timers[*place as usize].timer),
            _ => None,
        }
    }
    /// How many random choices a node has made.
    pub(crate) fn choices(&self, node: NodeId) -> u64 {
        self.slots[node.index()].choices
    }

    /// Replaces a node's process with the one that it has in another world.
    pub(crate) fn take_process(&mut self, node: NodeId, other: &World<P>) {
        self.slots[node.index()].node = other.slots[node.index()].node.clone();
    }

    /// Turns off hashing and makes the network lossy, so that monitors do not assume reliable links.
    pub(crate) fn forsake(&mut self) {
        self.hashing = false;
        self.distrust();
    }
    /// Sets the default loss to 100 %, so that only messages that are replayed explicitly arrive.
    pub(crate) fn distrust(&mut self) {
        if self.network.link.loss != Ratio::ONE {
            let network: &mut Network = Arc::make_mut(&mut self.network);
            network.link.loss = Ratio::ONE;
        }
    }

    /// Advances the time, and completes the writes that are due and hold back no effects.
    pub(crate) fn pass(&mut self, now: Time) {
        if now > self.now {
            self.now = now;
            self.of_instant = 0;
        }
        for slot in &mut self.slots {
            slot.disk.settle(now);
        }
        if self.events % TIDY == TIDY - 1 {
            self.queue.extract(&mut |due| !matches!(due, Due::Mail(_)));
        }
    }

    /// Restores a node's counters of random choices and of messages per receiver to their values in the original run,
    /// so that the next event makes the same draws.
    pub(crate) fn take_up(&mut self, node: NodeId, choices: u64, sent: &[(NodeId, u32)]) {
        let slot = &mut self.slots[node.index()];
        slot.choices = choices;
        for (to, nth) in sent {
            *slot.routes.sent.of(*to) = *nth;
        }
    }
    /// The next operation has this number.
    pub(crate) fn number_ops_from(&mut self, op: u32) {
        self.ops = op;
    }

    /// Delivers the named message, if `sent_in` sent it, its receiver is up, and the link works.
    pub(crate) fn deliver_again(
        &mut self,
        name: MsgName,
        sent_in: EventId,
        record: &mut impl Recorder<P>,
    ) -> Option<EventId> {
        if self.condition(name.to) != super::Condition::Up {
            return None;
        }
        let passes = |body: &P::Msg| !self.network.blocks(P::route(body), name.from, name.to);
        let mut taken = self.queue.extract(
            &mut |due| matches!(due, Due::Mail(mail) if mail.name == name && mail.cause == sent_in && passes(&mail.body)),
        );
        let Some((_, Due::Mail(mail))) = taken.pop() else { return None };
        record.settled(mail.id, self.now, Ending::Delivered(EventId(self.events)));
        let input = Input::Msg(name.from, mail.body);
        Some(self.handle(name.to, input, Kind::Deliver(mail.id), mail.cause, record))
    }

    /// Fires a timer, if `armed_in` armed it or it is overdue: timers may be late, but not early.
    pub(crate) fn expire_again(
        &mut self,
        node: NodeId,
        timer: P::Timer,
        armed_in: EventId,
        record: &mut impl Recorder<P>,
    ) -> Option<EventId> {
        let now = self.now;
        let slot = &mut self.slots[node.index()];
        if slot.condition != super::Condition::Up {
            return None;
        }
        let armed = slot.timers.iter_mut().find(|armed| armed.timer == timer)?;
        armed.due.filter(|due| *due <= now || armed.cause == armed_in)?;
        armed.due = None;
        let (cause, kind) = (armed.cause, Kind::Timer(P::timer_name(timer)));
        Some(self.handle(node, Input::Timer(timer), kind, cause, record))
    }

    /// Completes the write of event `written_in`, and all earlier writes of the node.
    pub(crate) fn sync_again(
        &mut self,
        node: NodeId,
        written_in: EventId,
        record: &mut impl Recorder<P>,
    ) -> Option<EventId> {
        let slot = &mut self.slots[node.index()];
        if slot.condition != super::Condition::Up {
            return None;
        }
        let mut effects = slot.disk.complete_up_to(written_in)?;
        let event = self.next_event(Some(node));
        record.event(event, self.now, Some(node), written_in, Kind::Durable);
        self.carry_out(node, event, &mut effects, record);
        Some(event)
    }
}
