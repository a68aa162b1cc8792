//! Applies interventions to a world. Each is one event, even if it changes nothing.

use super::aim::{Aim, Nodes};
use super::by_hand::label;
use super::{Condition, Due, Mail, World};
use crate::control::Control;
use crate::crash::CrashMode;
use crate::digest::digest;
use crate::face::Face;
use crate::ids::{EventId, MsgId, MsgName, NodeId};
use crate::intervention::Intervention;
use crate::network::Network;
use crate::process::{Input, Protocol};
use crate::recorder::{Ending, Kind, Recorder, Sent};
use crate::time::{Span, Time};
use std::sync::Arc;

/// A message counts as impossible to damage after this many random attempts.
const ATTEMPTS: u64 = 16;

impl<P: Protocol> World<P> {
    /// Applies an intervention at the current time, and returns its event.
    pub fn apply(&mut self, what: &Intervention<P::Op>, record: &mut impl Recorder<P>) -> EventId {
        if self.by_hand
            && let Some(event) = self.pick(what, record)
        {
            return event;
        }
        let aim = <dyn Nodes>::aim(self, what.targets(), what.message());
        let first = aim.nodes.first().copied();
        if let (Intervention::Restart(_), Some(node)) = (what, first)
            && self.condition(node) == Condition::Down
        {
            return self.boot(node, Kind::Fault(what, &aim), record);
        }
        if let (Intervention::Invoke(_, op), Some(node)) = (what, first) {
            self.of_instant += 1;
            return self.invoke(node, op, Kind::Fault(what, &aim), record);
        }
        let event = self.next_event(first);
        self.of_instant += 1;
        record.event(event, self.now, first, EventId::NONE, Kind::Fault(what, &aim));
        self.alter(what, &aim, record);
        self.seal(event, first, digest(what));
        event
    }

    fn invoke(&mut self, node: NodeId, op: &P::Op, kind: Kind<'_, P>, record: &mut impl Recorder<P>) -> EventId {
        let id = self.next_op();
        record.invoked(id, node, op, EventId(self.events), self.now);
        if self.condition(node) == Condition::Up {
            return self.handle(node, Input::Op(id, op.clone()), kind, EventId::NONE, record);
        }
        let event = self.next_event(Some(node)); // the node is not up, so the operation is never answered
        record.event(event, self.now, Some(node), EventId::NONE, kind);
        self.seal(event, Some(node), digest(op));
        event
    }

    #[cold]
    fn alter(&mut self, what: &Intervention<P::Op>, aim: &Aim, record: &mut impl Recorder<P>) {
        let node = aim.nodes.first().copied();
        let pair = (aim.nodes.len() == 2).then(|| (aim.nodes[0], aim.nodes[1]));
        match *what {
            Intervention::Crash(_, mode) if mode.is_ordinary() => {
                node.into_iter().for_each(|node| self.crash(node, record))
            }
            Intervention::Crash(_, mode) => node.into_iter().for_each(|node| self.crash_in_mode(node, mode, record)),
            Intervention::Wipe(_) => node.into_iter().for_each(|node| self.wipe(node, record)),
            Intervention::Pause(_) => node.into_iter().for_each(|node| self.pause(node)),
            Intervention::Resume(_) => node.into_iter().for_each(|node| self.resume(node)),
            Intervention::Fire(_, ref name) => node.into_iter().for_each(|node| self.fire(node, name.as_deref())),
            Intervention::Clock(_, offset, drift) => {
                let now = self.now;
                node.into_iter().for_each(|node| self.slots[node.index()].clock.adjust(now, offset, drift));
            }
            Intervention::Disk(_, latency, lying) => {
                node.into_iter().for_each(|node| self.slots[node.index()].disk.set_manner(latency, lying));
            }
            Intervention::Cut(..) => pair.into_iter().for_each(|pair| self.network_mut().set_cut(pair, true)),
            Intervention::Mend(..) => pair.into_iter().for_each(|pair| self.network_mut().set_cut(pair, false)),
            Intervention::Partition(ref groups) => {
                let sides = <dyn Nodes>::sides(self, groups);
                self.network_mut().sides = sides;
            }
            Intervention::Heal => self.network_mut().heal(),
            Intervention::Relink(_, _, link) => pair.into_iter().for_each(|pair| self.network_mut().relink(pair, link)),
            Intervention::Network(link) => self.network_mut().link = link,
            Intervention::Control(Control::ByHand(by_hand)) => self.set_by_hand(by_hand, record),
            Intervention::Control(Control::Cancel(_)) => {} // a world has no plan
            Intervention::Drop(name) => self.drop_message(name, record),
            Intervention::Duplicate(name) => self.duplicate(name, record),
            // It cannot reach a handler, or it would have been picked.
            Intervention::Deliver(name) if self.by_hand => {
                for (_, mail) in self.take_mail(name) {
                    self.arrive(mail, record);
                }
            }
            Intervention::Deliver(name) => self.reschedule(name, None, record),
            Intervention::Delay(name, by) => self.reschedule(name, Some(by), record),
            Intervention::Damage(name) => self.damage(name),
            Intervention::Turn(_, manner) => node.into_iter().for_each(|node| self.turn(node, manner)),
            Intervention::Restart(_) | Intervention::Invoke(..) => {} // no such node, or it is up already
        }
    }

    fn crash(&mut self, node: NodeId, record: &mut impl Recorder<P>) {
        if self.condition(node) == Condition::Down {
            return;
        }
        self.lose_held(node, record);
        let slot = &mut self.slots[node.index()];
        slot.node = slot.disk.crash(&*slot.node);
        slot.condition = Condition::Down;
        slot.timers.iter_mut().for_each(|armed| armed.due = None);
    }

    #[cold]
    fn crash_in_mode(&mut self, node: NodeId, mode: CrashMode, record: &mut impl Recorder<P>) {
        // Messages have left once time has passed, or any other event has happened.
        let is_fresh =
            |mail: &&Mail<P>| mail.name.from == node && mail.sent == self.now && mail.cause.0 + 2 == self.events;
        let fresh: Vec<(MsgId, MsgName)> =
            self.in_flight().map(|(_, mail)| mail).filter(is_fresh).map(|mail| (mail.id, mail.name)).collect();
        let slot = &self.slots[node.index()];
        let can_unsend = !fresh.is_empty() && slot.liar.is_none();
        // A slow disk loses whole handlers.
        let crashed = if slot.disk.pending() == 0 { slot.node.crashed(mode, can_unsend) } else { None };
        self.crash(node, record);
        let Some((left, unsent)) = crashed else { return };
        self.slots[node.index()].node = left;
        for name in last_messages(fresh, unsent) {
            self.drop_message(name, record);
        }
    }

    fn wipe(&mut self, node: NodeId, record: &mut impl Recorder<P>) {
        self.crash(node, record);
        let slot = &mut self.slots[node.index()];
        slot.node = slot.node.blank();
        slot.disk.wipe();
    }

    fn pause(&mut self, node: NodeId) {
        let slot = &mut self.slots[node.index()];
        if slot.condition == Condition::Up {
            slot.condition = Condition::Paused;
        }
    }

    fn resume(&mut self, node: NodeId) {
        let slot = &mut self.slots[node.index()];
        if slot.condition == Condition::Paused {
            slot.condition = Condition::Up;
            for (_, due) in std::mem::take(&mut slot.held) {
                self.queue.push(self.now, due);
            }
        }
    }

    /// Timers run out by being rescheduled to now, so that the event that follows is an ordinary one, caused by
    /// whatever armed the timer.
    fn fire(&mut self, node: NodeId, name: Option<&str>) {
        let Some(place) = self.first_timer(node, name) else { return };
        let armed = &mut self.slots[node.index()].timers[place];
        armed.count += 1;
        armed.due = Some(self.now);
        armed.turn = self.queue.turn();
        self.enqueue(node, place);
    }

    /// The place of the armed timer that is due first, among those with this name if one is given.
    pub(super) fn first_timer(&self, node: NodeId, name: Option<&str>) -> Option<usize> {
        let armed = self.slots[node.index()].timers.iter().enumerate().filter(|(_, armed)| armed.due.is_some());
        let named = armed.filter(|(_, armed)| name.is_none_or(|name| P::timer_name(armed.timer) == name));
        named.min_by_key(|(_, armed)| armed.due).map(|(place, _)| place)
    }

    fn network_mut(&mut self) -> &mut Network {
        // A message that waited by hand may now be cut off, and is then lost by itself.
        self.queue.unpark();
        unshared(&mut self.network)
    }

    fn drop_message(&mut self, name: MsgName, record: &mut impl Recorder<P>) {
        for (_, mail) in self.take_mail(name) {
            record.settled(mail.id, self.now, Ending::Lost);
        }
    }

    fn duplicate(&mut self, name: MsgName, record: &mut impl Recorder<P>) {
        for (due, mail) in self.take_mail(name) {
            let mut copy = mail.clone();
            copy.id = MsgId(self.messages);
            self.messages += 1;
            copy.name = mail.name.duplicated();
            record.sent(
                Sent {
                    id: copy.id,
                    name: copy.name,
                    cause: mail.cause,
                    at: mail.sent,
                    due,
                    doomed: mail.doomed,
                    lie: mail.lie,
                },
                &copy.body,
            );
            self.queue.push(due, Due::Mail(mail));
            self.queue.push(due, Due::Mail(copy));
        }
    }

    /// Delays a message, or delivers it at once if `later` is `None`.
    fn reschedule(&mut self, name: MsgName, later: Option<Span>, record: &mut impl Recorder<P>) {
        for (due, mail) in self.take_mail(name) {
            let due = later.map_or(self.now, |by| (due + by).max(self.now));
            record.rescheduled(mail.id, due);
            self.queue.push(due, Due::Mail(mail));
        }
    }

    fn damage(&mut self, name: MsgName) {
        for (due, mut mail) in self.take_mail(name) {
            if let Some(body) = self.damaged(&mail) {
                (mail.body, mail.lie) = (body, true);
            }
            self.queue.push(due, Due::Mail(mail));
        }
    }

    /// The damaged version of a message, if [`Protocol::forge`] can alter it.
    pub fn damaged(&self, mail: &Mail<P>) -> Option<P::Msg> {
        let MsgName { from, to, nth, .. } = mail.name;
        let draw = |attempt| {
            let mut body = mail.body.clone();
            let mut forger = self.forger(from, u32::from(to.0), u64::from(nth) << 8 | attempt);
            P::forge(&mut body, &mut forger);
            (body != mail.body).then_some(body)
        };
        (0..ATTEMPTS).find_map(draw) // a draw may repeat the original value
    }

    pub(super) fn take_mail(&mut self, name: MsgName) -> Vec<(Time, Mail<P>)> {
        // Copies can share a name, and a person means one of them.
        let taken = if self.by_hand {
            self.queue.pop_first(label(name), &|due| due.is_mail(name)).into_iter().collect()
        } else {
            self.queue.extract(&mut |due| due.is_mail(name))
        };
        let mail = |(at, due)| match due {
            Due::Mail(mail) => Some((at, mail)),
            _ => None,
        };
        taken.into_iter().filter_map(mail).collect()
    }
}

/// The last so many of some messages, with their copies. Those have lower ids than their original.
#[inline(never)]
fn last_messages(mut all: Vec<(MsgId, MsgName)>, mut count: usize) -> Vec<MsgName> {
    all.sort_unstable_by_key(|(id, _)| id.0);
    let mut last = Vec::new();
    while let Some((_, name)) = all.pop_if(|(_, name)| count > 0 || name.copy > 0) {
        count -= usize::from(name.copy == 0);
        last.push(name);
    }
    last
}

/// The network of one world, copied first if checkpoints share it. Not generic, so that the copying is compiled once.
#[inline(never)]
fn unshared(network: &mut Arc<Network>) -> &mut Network {
    Arc::make_mut(network)
}

impl<P: Protocol> Nodes for World<P> {
    fn count(&self) -> usize {
        self.size()
    }
    fn is_down(&self, node: NodeId) -> bool {
        self.condition(node) == Condition::Down
    }
    fn face_of(&self, node: NodeId) -> Option<Face> {
        self.face(node)
    }
    fn rank_in_role(&self, node: NodeId, role: &str) -> Option<u64> {
        P::rank_in_role(self.view(node)?, role)
    }
}
