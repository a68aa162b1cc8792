//! A world that is played by hand: messages and timers wait until an intervention picks them.
//!
//! `Deliver` and `Fire` are then no faults. Each is the arrival or the timeout itself, so the trace reads like that of any other
//! run. Links lose and duplicate nothing at random. Only what leaves no choice still happens by itself: a write becomes durable,
//! and a message that cannot arrive is lost.
//!
//! Time moves on to when the picked message or timer is due. So nothing is ever early, only the rest is late, and a process that
//! reads its clock at a timeout finds that the time has passed.

use super::aim::Nodes;
use super::{Condition, Due, Mail, World};
use crate::ids::{EventId, MsgName, NodeId};
use crate::intervention::Intervention;
use crate::network::Network;
use crate::process::Protocol;
use crate::recorder::Recorder;
use crate::time::{Span, Time};

/// How long a move takes that need not wait for anything. It keeps events apart in diagrams.
const MOVE: Span = Span::millis(1);
/// No link holds a later intervention.
const LATEST: Time = Time(Span::secs(3_600).0);

impl<P: Protocol> World<P> {
    /// Whether messages and timers wait until an intervention picks them.
    pub fn is_by_hand(&self) -> bool {
        self.by_hand
    }

    #[cold]
    pub(super) fn set_by_hand(&mut self, by_hand: bool, record: &mut impl Recorder<P>) {
        let was_by_hand = std::mem::replace(&mut self.by_hand, by_hand);
        if by_hand || !was_by_hand {
            return;
        }
        for (due, item) in self.queue.extract(&mut |_| true) {
            let due = due.max(self.now);
            match &item {
                Due::Mail(mail) => record.rescheduled(mail.id, due),
                Due::Durable { .. } => {}
                Due::Timer { .. } => continue,
            }
            self.queue.push(due, item);
        }
        for node in self.ids() {
            for place in 0..self.slots[node.index()].timers.len() {
                let armed = &mut self.slots[node.index()].timers[place];
                // An overdue timer starts again. If all expired at once, they would undo what was played.
                if armed.due.is_some_and(|due| due < self.now) {
                    armed.due = Some(self.network.timer_due(self.now + armed.timeout));
                }
                armed.queued = None;
                armed.turn = self.queue.turn();
                self.enqueue(node, place);
            }
        }
    }

    /// The time of the next item that happens by itself.
    #[cold]
    pub(super) fn next_unattended(&mut self) -> Option<Time> {
        self.queue.park(&|item| waiting_label(item, &self.network));
        let (due, _) = self.queue.peek()?;
        Some(due.max(self.now))
    }

    /// Takes that item from the queue.
    #[cold]
    pub(super) fn pop_unattended(&mut self) -> Option<(Time, Due<P>)> {
        self.next_unattended()?;
        self.queue.pop()
    }

    /// The time at which a person's next move takes place.
    #[cold]
    pub(crate) fn time_of_move(&self, what: &Intervention<P::Op>) -> Time {
        let due = match what {
            Intervention::Deliver(name) => self.queue.first_time(label(*name), &|item| item.is_mail(*name)),
            _ => self.picked_timer(what).and_then(|(node, place)| self.slots[node.index()].timers[place].due),
        };
        due.filter(|due| *due >= self.now).unwrap_or(self.now + MOVE).min(LATEST).max(self.now)
    }

    /// Delivers the message or expires the timer that an intervention picks. Nothing if that would run no handler.
    #[cold]
    pub(super) fn pick(&mut self, what: &Intervention<P::Op>, record: &mut impl Recorder<P>) -> Option<EventId> {
        if let Intervention::Deliver(name) = what {
            let mail = self.take_deliverable(*name)?;
            self.of_instant += 1;
            return self.arrive(mail, record);
        }
        let (node, place) = self.picked_timer(what)?;
        self.of_instant += 1;
        let count = self.slots[node.index()].timers[place].count;
        self.expire(node, place as u32, count, record)
    }

    fn take_deliverable(&mut self, name: MsgName) -> Option<Mail<P>> {
        if !self.has(name.to) || self.condition(name.to) != Condition::Up {
            return None;
        }
        match self.queue.pop_first(label(name), &|item| item.is_mail(name) && !is_unattended(item, &self.network))? {
            (_, Due::Mail(mail)) => Some(mail),
            _ => None,
        }
    }

    /// The timer that an intervention lets expire, as its node and its place in the node's list.
    pub(super) fn picked_timer(&self, what: &Intervention<P::Op>) -> Option<(NodeId, usize)> {
        let Intervention::Fire(target, name) = what else { return None };
        let node = *<dyn Nodes>::aim(self, vec![target], None).nodes.first()?;
        if self.condition(node) != Condition::Up {
            return None;
        }
        Some((node, self.first_timer(node, name.as_deref())?))
    }
}

/// The label under which a message is parked in the queue.
pub(super) fn label(name: MsgName) -> u128 {
    u128::from(name.from.0) << 96 | u128::from(name.to.0) << 64 | u128::from(name.nth) << 32 | u128::from(name.copy)
}

/// The label of an item that waits until somebody picks it.
fn waiting_label<P: Protocol>(item: &Due<P>, network: &Network) -> Option<u128> {
    match item {
        _ if is_unattended(item, network) => None,
        Due::Mail(mail) => Some(label(mail.name)),
        // A timer is picked from its node's list, so nobody looks for it here.
        _ => Some(u128::MAX),
    }
}

fn is_unattended<P: Protocol>(item: &Due<P>, network: &Network) -> bool {
    match item {
        Due::Mail(mail) => mail.doomed || network.blocks(P::route(&mail.body), mail.name.from, mail.name.to),
        Due::Timer { .. } => false,
        Due::Durable { .. } => true,
    }
}
