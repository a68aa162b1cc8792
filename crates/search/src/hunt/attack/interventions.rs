//! From the actions of rules and rounds to interventions.

use super::Attack;
use crate::hunt::FaultKind;
use crate::hunt::fault_rule::{Action, Lengths, Selector, Share};
use netsplit_run::names::{self, request_name};
use netsplit_run::{Capabilities, MailNow, Tree};
use netsplit_sim::ordered::Set;
use netsplit_sim::trace::{MessageRow, What};
use netsplit_sim::{
    Condition, EventId, Intervention, Latency, Link, Manner, MsgName, NodeId, Shape, Span, Target, Time,
};

/// A fault or a request, and what follows so much later, such as its repair. The allowance pays for the first alone.
pub type Steps = (Intervention<Tree>, Option<(Span, Intervention<Tree>)>);

impl Attack {
    /// Does these at a node, each so long from now, as far as they are allowed then. Some need an event that has sent messages.
    pub(super) fn fire(&mut self, event: Option<EventId>, here: NodeId, actions: &[(Span, Action)]) {
        let now = self.now();
        for (after, action) in actions {
            for steps in self.steps(event, here, *action) {
                self.plan(now + *after, steps, true);
            }
        }
    }

    pub(super) fn plan(&mut self, at: Time, steps: Steps, is_fault: bool) {
        let place = self.agenda.partition_point(|(other, ..)| *other > at);
        self.agenda.insert(place, (at, steps, is_fault));
    }

    /// The repair that is planned already for the same link or disk, or else `repair`. That one restores the present state,
    /// which may be an earlier fault's.
    pub(super) fn first_repair(&self, repair: Intervention<Tree>) -> Intervention<Tree> {
        use Intervention::{Disk, Relink};
        let is_alike = |what: &&Intervention<Tree>| {
            let kinds = (*what, &repair);
            matches!(kinds, (Relink(..), Relink(..)) | (Disk(..), Disk(..))) && what.targets() == repair.targets()
        };
        let repairs = self.agenda.iter().filter(|(.., is_fault)| !is_fault);
        repairs.map(|(_, (what, _), _)| what).find(is_alike).cloned().unwrap_or(repair)
    }

    /// Intervenes, unless that would go beyond what is allowed, and plans what follows.
    pub(super) fn carry_out(&mut self, (mut what, then): Steps, is_fault: bool) {
        if let Intervention::Invoke(target, op) = &mut what {
            // A program's test makes the requests of its workload itself, because their values must be unique.
            let is_own = self.about.ops.iter().any(|form| form.cluster && form.name == request_name(op));
            if Capabilities::of(self.session.scenario()).is_maelstrom_test && !is_own {
                return;
            }
            *target = names::receiver(self.about, self.session.scenario(), target.clone(), op);
        }
        if !self.allowance.admit_request(&what, self.session.cursor().time, self.session.scenario()) {
            return;
        }
        if self.breaks_fifo(&what) || self.misleads_exam(&what) {
            return;
        }
        self.allowance.bound_clock(&mut what);
        let mut late = None;
        if let Intervention::Delay(name, by) = what {
            let Some(mail) = self.in_flight().into_iter().find(|mail| mail.name == name) else { return };
            if !self.allowance.tolerance().allows_delay(mail.due.since(mail.sent) + by) {
                return;
            }
            late = Some((name, mail.id));
        }
        if is_fault && !self.admit(&what) {
            return;
        }
        self.late.extend(late);
        if let Some((later, then)) = then {
            self.plan(self.now() + later, (then, None), false);
        }
        self.intervene(what);
    }

    /// Whether a crash of a graded node would lose a write to a disk that was made slow. Nothing that depends on that write has
    /// left the node. But the exam has seen the variables, and would blame the solution for forgetting them.
    fn misleads_exam(&self, what: &Intervention<Tree>) -> bool {
        let (Intervention::Crash(Target::Node(node), _), Some(world)) = (what, self.world()) else {
            return false;
        };
        let (write, lies) = world.disk(*node);
        self.exam_load.is_some() && write > self.session.scenario().disk && !lies && world.unsynced(*node) > 0
    }

    /// Whether an intervention could let a message overtake another, although the protocol needs them in order.
    pub(super) fn breaks_fifo(&self, what: &Intervention<Tree>) -> bool {
        // A message that is doubled goes behind all others that are due at the same time.
        let has_follower = |name: &MsgName| {
            let mut on_link = self.in_flight();
            on_link.retain(|mail| (mail.name.from, mail.name.to) == (name.from, name.to));
            let due = on_link.iter().find(|mail| mail.name == *name).map(|mail| mail.due);
            on_link.iter().any(|mail| mail.name.nth > name.nth && Some(mail.due) == due)
        };
        self.allowance.tolerance().fifo
            && match what {
                Intervention::Delay(..) => true,
                Intervention::Duplicate(name) => has_follower(name),
                _ => false,
            }
    }

    pub(super) fn admit(&mut self, what: &Intervention<Tree>) -> bool {
        let (down, reserved) = self.outages_to_count();
        self.allowance.admit(what, &down, reserved)
    }

    /// If only so many nodes may be down: those that are, and how many the scenario's timeline will yet stop.
    pub(super) fn outages_to_count(&self) -> (Vec<NodeId>, usize) {
        let (mut down, mut reserved) = (Vec::new(), 0);
        if let Some(world) = self.world().filter(|_| self.allowance.tolerance().down.is_some()) {
            down.extend((0..self.shown.len() as u16).map(NodeId).filter(|it| world.condition(*it) != Condition::Up));
            let later = self.session.scenario().timeline.iter().filter(|it| it.when >= world.moment());
            let stops = FaultKind::stops_node;
            reserved = later.filter(|it| FaultKind::of(&it.what).is_some_and(stops)).count();
        }
        (down, reserved)
    }

    pub(super) fn in_flight(&self) -> Vec<MailNow> {
        self.world().map(|world| world.in_flight()).unwrap_or_default()
    }

    fn steps(&mut self, event: Option<EventId>, here: NodeId, action: Action) -> Vec<Steps> {
        use Intervention as Do;
        let once = |what| (what, None);
        let mut node = |whom| self.whom(here, whom);
        let outage = |node: NodeId, begin: fn(Target) -> Do<Tree>, length, end: fn(Target) -> Do<Tree>| {
            vec![(begin(node.into()), Some((length, end(node.into()))))]
        };
        match action {
            Action::Crash(who, back) => {
                let node = node(who);
                vec![(self.crash(node), Some((back, Do::Restart(node.into()))))]
            }
            Action::Wipe(who, back) => outage(node(who), Do::Wipe, back, Do::Restart),
            Action::Pause(who, back) => outage(node(who), Do::Pause, back, Do::Resume),
            Action::Part(who, others, heal) => {
                partition(std::iter::once(who).chain((0..others).map(|_| Selector::Another)).map(node).collect(), heal)
            }
            Action::PartWith(who, other, heal) => partition([who, other].into_iter().map(node).collect(), heal),
            Action::Cut(from, to, mend) => cut(node(from), node(to), mend).into_iter().collect(),
            Action::Slow(from, to, latency, length) => {
                let (from, to, usual) = (node(from), node(to), self.session.network().link);
                let slow = Link { latency: Latency::Constant(latency), ..usual };
                let relink = |link| Do::Relink(from.into(), to.into(), link);
                (from != to).then(|| (relink(slow), Some((length, relink(usual))))).into_iter().collect()
            }
            Action::Hold(share, by) => {
                self.sent(event, share).into_iter().map(|name| once(Do::Delay(name, by))).collect()
            }
            Action::Lose(share) => self.sent(event, share).into_iter().map(|name| once(Do::Drop(name))).collect(),
            Action::Again(share, by) => {
                // Copies of what copies have caused would multiply, and leave no events for anything else.
                let event = event.filter(|event| !self.is_echo(*event));
                let again = |name: MsgName| (Do::Duplicate(name), Some((Span::ZERO, Do::Delay(name.duplicated(), by))));
                self.sent(event, share).into_iter().map(again).collect()
            }
            Action::Random(kind, lengths) => {
                let fault = self.random_fault(kind, lengths, here);
                self.steps(event, here, fault)
            }
            Action::ThinOut(name, eighths, lengths) => {
                let broadcast = self.sent(event, Share::Eighths(name, 8));
                self.thin_out(broadcast, eighths, lengths)
            }
            Action::Release => {
                let mut late = self.late.clone();
                if late.iter().any(|(name, _)| name.to == here) {
                    late.retain(|(name, _)| name.to == here && !self.draw.one_in(4));
                } else {
                    late = self.draw.0.pick(&late).copied().into_iter().collect();
                }
                late.into_iter().map(|(name, _)| once(Do::Deliver(name))).collect()
            }
            Action::Blackout => self.between_servers().into_iter().map(|name| once(Do::Drop(name))).collect(),
            Action::Fire(who) => {
                let node = node(who);
                let timers = self.world().map(|world| world.timers(node)).unwrap_or_default();
                vec![once(Do::Fire(node.into(), self.draw.0.pick(&timers).map(|(name, ..)| (*name).to_owned())))]
            }
            Action::Ask(who) => {
                let node = node(who);
                let request = if self.draw.one_in(3) { self.request() } else { self.ask(node) };
                request.map(once).into_iter().collect()
            }
            Action::OwnRequest(who) => {
                let node = node(who);
                self.own_request(node).map(once).into_iter().collect()
            }
            Action::AskBoth(one, other, deaf) => {
                let (one, other) = (node(one), node(other));
                let op = if self.changes { self.draw.change(self.about) } else { self.operation() };
                let Some(op) = op else { return Vec::new() };
                let requests = [one, other].map(|node| once(Do::Invoke(node.into(), self.completed(op.clone()))));
                cut(one, other, deaf).into_iter().chain(cut(other, one, deaf)).chain(requests).collect()
            }
            Action::Lie(manners) => vec![once(self.lie(manners))],
            Action::Clock(who, ahead, drift) => {
                vec![once(Do::Clock(node(who).into(), ahead * 1_000_000, drift * 1_000))]
            }
            Action::Disk(who, write) => {
                vec![once(Do::Disk(node(who).into(), write, self.session.scenario().disk_lies))]
            }
        }
    }

    /// See [`Action::ThinOut`]. A single message is no broadcast.
    fn thin_out(&mut self, mut broadcast: Vec<MsgName>, eighths: u64, lengths: Lengths) -> Vec<Steps> {
        let half = broadcast.len() / 2;
        let mut faults = Vec::new();
        while half > 0 && !broadcast.is_empty() {
            let name = broadcast.swap_remove(self.draw.0.below(broadcast.len() as u64) as usize);
            if faults.len() < half || self.draw.0.below(8) < eighths {
                let delay = Intervention::Delay(name, lengths.draw(&mut self.draw));
                faults.push((self.any([Intervention::Drop(name), delay]), None));
            }
        }
        faults
    }

    /// Some of the messages that an event sent.
    fn sent(&mut self, event: Option<EventId>, share: Share) -> Vec<MsgName> {
        if let Share::InFlight(eighths) = share {
            let names = self.in_flight().into_iter().map(|mail| mail.name);
            let is_late = |name: &MsgName| self.late.iter().any(|(late, _)| late == name);
            return names.filter(|name| !is_late(name) && self.draw.0.below(8) < eighths).collect();
        }
        let Some(event) = event else { return Vec::new() };
        let mut is_meant = |message: &MessageRow| match share {
            Share::Eighths(name, eighths) => message.tag.name == name && self.draw.0.below(8) < eighths,
            Share::To(node, eighths) => message.name.to == node && self.draw.0.below(8) < eighths,
            Share::From(node, eighths) => message.name.from == node && self.draw.0.below(8) < eighths,
            _ => true,
        };
        let sent = self.session.trace().sent_by(event);
        let mut sent: Vec<MsgName> = sent.filter(|(_, it)| is_meant(it)).map(|(_, it)| it.name).collect();
        let all = sent.len() as u64;
        let count = match share {
            Share::One => 1,
            Share::Most => self.draw.between(all.div_ceil(2), all),
            _ => all,
        };
        while sent.len() as u64 > count {
            sent.swap_remove(self.draw.0.below(sent.len() as u64) as usize);
        }
        sent
    }

    /// The messages that are on their way, except those of clients.
    fn between_servers(&self) -> Vec<MsgName> {
        self.in_flight().into_iter().filter(|mail| mail.tag.shape != Shape::Client).map(|mail| mail.name).collect()
    }

    /// Whether an event comes of the copy of a message, by way of messages and writes.
    fn is_echo(&self, event: EventId) -> bool {
        let trace = self.session.trace();
        let causes = std::iter::successors(trace.event(event), |row| trace.event(row.cause));
        let is_copy = |what| matches!(what, What::Deliver(id) if trace.message(id).is_some_and(|it| it.name.copy > 0));
        causes.map(|row| row.what).take_while(|what| matches!(what, What::Deliver(_) | What::Durable)).any(is_copy)
    }

    fn whom(&mut self, here: NodeId, whom: Selector) -> NodeId {
        match whom {
            Selector::Here => here,
            Selector::This(node) => node,
            Selector::Another => {
                let other = self.anybody();
                if other == here { NodeId((here.0 + 1) % self.shown.len() as u16) } else { other }
            }
        }
    }

    /// One more node lies, often a leader. If there may be no more liars, one of them lies in another manner.
    fn lie(&mut self, manners: &[Manner]) -> Intervention<Tree> {
        let liar = match self.allowance.allows(FaultKind::Lie) {
            true => self.leader().filter(|_| self.draw.one_in(2)),
            false => self.draw.0.pick(self.allowance.liars()).copied(),
        };
        let manner = manners[self.draw.0.below(manners.len() as u64) as usize];
        Intervention::Turn(liar.unwrap_or_else(|| self.server()).into(), manner)
    }
}

fn partition(side: Set<NodeId>, length: Span) -> Vec<Steps> {
    let side = side.iter().copied().map(Target::Node).collect();
    vec![(Intervention::Partition(vec![side]), Some((length, Intervention::Heal)))]
}

fn cut(from: NodeId, to: NodeId, length: Span) -> Option<Steps> {
    let mend = Intervention::Mend(from.into(), to.into());
    (from != to).then(|| (Intervention::Cut(from.into(), to.into()), Some((length, mend))))
}
