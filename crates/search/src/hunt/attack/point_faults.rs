//! The faults that can follow an event: of the messages that it sent, of its node's links, and of that node. A fault of another
//! node belongs to that node's latest event.
//!
//! Any choice of the messages is lost, one or all are late, or one arrives twice. Of more than four, only one, all but
//! one, or all are lost. A link is cut in one direction or is slow, or the node is cut off from all others. The node
//! crashes or loses its disk, and restarts at once or later. Or it pauses, lies or times out early, or its clock or
//! disk goes wrong.

use super::Attack;
use super::interventions::Steps;
use crate::hunt::FaultKind;
use netsplit_run::{Capabilities, Session, Tree};
use netsplit_sim::digest::digest;
use netsplit_sim::trace::{EventRow, Fate, MessageRow, What};
use netsplit_sim::{Condition, EventId, Intervention, Latency, Link, Manner, NodeId, Span, Time};
use std::collections::BTreeMap;

/// Up to so many receivers of a broadcast, every choice of them is a fault.
const MOST_RECEIVERS: usize = 4;
/// How fast or slow a skewed clock runs, in parts per million.
const DRIFT: i32 = 200_000;

/// One fault, with its repair. That of a broadcast has an intervention for each message.
pub struct PointFault {
    pub steps: Vec<Steps>,
    strikes: Strikes,
    /// When it is repaired.
    until: Time,
}

/// What a fault changes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Strikes {
    /// Something, at once.
    Now,
    /// The messages that arrive over a link.
    Arrivals(NodeId, NodeId),
    /// The messages that are sent over a link from now on.
    Departures(NodeId, NodeId),
    /// The messages between a node and all others.
    Links(NodeId),
    /// A node's events.
    Events(NodeId),
}

impl PointFault {
    pub fn is_of_messages(&self) -> bool {
        self.steps.iter().all(|(what, _)| what.message().is_some())
    }

    /// A digest of the fault and of the first event that it would change in a run, if it came after so many events. Nothing if
    /// it would change none.
    pub fn effect(&self, run: &Exposure, after: u32) -> Option<u64> {
        let first = if self.strikes == Strikes::Now {
            after
        } else {
            let exposed = run.events.get(&self.strikes)?;
            match exposed.get(exposed.partition_point(|(event, _)| *event < after)) {
                Some((event, at)) => Some(*event).filter(|_| *at <= self.until)?,
                // The run ended before the fault would, so nobody knows.
                None => Some(u32::MAX).filter(|_| run.end < self.until)?,
            }
        };
        let steps: Vec<_> = self.steps.iter().map(|(what, then)| (what, then.as_ref().map(|(span, _)| span))).collect();
        Some(digest(&(first, steps)))
    }
}

/// The events of a run that a fault could change, with their times, by what it strikes.
pub struct Exposure {
    events: BTreeMap<Strikes, Vec<(u32, Time)>>,
    end: Time,
}

impl Exposure {
    pub fn of(run: &dyn Session) -> Exposure {
        let (trace, mut events) = (run.trace(), BTreeMap::<_, Vec<_>>::new());
        let link = |message: &MessageRow| Some((message.name.from, message.name.to)).filter(|(from, to)| from != to);
        for (event, row) in trace.events() {
            let mut expose = |strikes| events.entry(strikes).or_default().push((event.0, row.at));
            expose(Strikes::Events(row.node));
            if let What::Deliver(id) = row.what
                && let Some((from, to)) = trace.message(id).and_then(link)
            {
                [Strikes::Arrivals(from, to), Strikes::Links(from), Strikes::Links(to)]
                    .into_iter()
                    .for_each(&mut expose);
            }
            for (from, to) in trace.sent_by(event).filter_map(|(_, message)| link(message)) {
                expose(Strikes::Departures(from, to));
            }
        }
        Exposure { events, end: run.recorded_until() }
    }
}

impl Attack {
    /// The faults that are allowed now, if `event` is the latest at its node. Most last for `outage`. The list begins with those
    /// of [`Attack::message_faults_at`].
    pub fn faults_at(&self, event: EventId, outage: Span) -> Vec<PointFault> {
        let mut all = self.message_faults_at(event, outage);
        let node = self.session.trace().event(event).and_then(EventRow::somewhere);
        let is_up = |node: &NodeId| self.world().is_some_and(|world| world.condition(*node) == Condition::Up);
        if let Some(node) = node.filter(is_up) {
            let others = self.link_faults(node, outage).into_iter().chain(self.node_faults(node, event, outage));
            all.extend(others.filter_map(|(strikes, steps)| self.admitted(vec![steps], strikes, outage)));
        }
        all
    }

    /// The faults of the messages that an event has just sent. After one of them there is none.
    pub fn message_faults_at(&self, event: EventId, outage: Span) -> Vec<PointFault> {
        let all = (self.session.cursor().latest() == Some(event)).then(|| self.message_faults(event, outage));
        all.into_iter().flatten().filter_map(|steps| self.admitted(steps, Strikes::Now, outage)).collect()
    }

    fn admitted(&self, steps: Vec<Steps>, strikes: Strikes, outage: Span) -> Option<PointFault> {
        (outage > Span::ZERO && self.would_admit(&steps)).then(|| PointFault {
            steps,
            strikes,
            until: self.now() + outage,
        })
    }

    /// Carries out a fault that [`Attack::faults_at`] has named.
    pub fn inject(&mut self, steps: &[Steps]) {
        steps.iter().for_each(|steps| self.carry_out(steps.clone(), true));
    }

    fn would_admit(&self, steps: &[Steps]) -> bool {
        let is_allowed = |(what, _): &Steps| {
            FaultKind::of(what).is_some_and(|kind| self.allowance.allows(kind)) && !self.breaks_fifo(what)
        };
        steps.iter().all(is_allowed) && {
            let (mut allowance, (down, reserved)) = (self.allowance.clone(), self.outages_to_count());
            steps.iter().all(|(what, _)| allowance.admit(what, &down, reserved))
        }
    }

    fn message_faults(&self, event: EventId, outage: Span) -> Vec<Vec<Steps>> {
        let sent = self.session.trace().sent_by(event).map(|(_, message)| message);
        let sent: Vec<_> = sent.filter(|it| it.fate == Fate::InFlight && it.name.from != it.name.to).collect();
        let tolerance = self.allowance.tolerance();
        let late_by = |message: &MessageRow, by: Span| {
            let room = tolerance.delay.map_or(by, |most| (message.sent + most).since(message.ends));
            Some(by.min(room)).filter(|by| *by > Span::ZERO && !tolerance.fifo)
        };
        let mut all: Vec<Vec<Steps>> = Vec::new();
        for chosen in choices(&sent) {
            all.push(chosen.iter().map(|it| (Intervention::Drop(it.name), None)).collect());
            if chosen.len() == 1 || chosen.len() == sent.len() {
                // One is overtaken by the next round trip, the other by a timeout.
                for by in [self.mean_latency.scale(4, 1), outage] {
                    let delay = |it: &&MessageRow| Some((Intervention::Delay(it.name, late_by(it, by)?), None));
                    all.extend(chosen.iter().map(delay).collect::<Option<_>>());
                }
            }
        }
        for message in sent {
            let later =
                late_by(message, outage).map(|by| (Span::ZERO, Intervention::Delay(message.name.duplicated(), by)));
            all.extend(later.map(|later| vec![(Intervention::Duplicate(message.name), Some(later))]));
            all.push(vec![(Intervention::Duplicate(message.name), None)]);
        }
        all
    }

    fn link_faults(&self, node: NodeId, outage: Span) -> Vec<(Strikes, Steps)> {
        use Intervention::{Cut, Heal, Mend, Partition, Relink};
        let (network, mut all) = (self.session.network(), Vec::new());
        let latency = Latency::Constant(outage.scale(1, 2).min(self.allowance.tolerance().delay.unwrap_or(Span::MAX)));
        for other in (0..self.shown.len() as u16).map(NodeId).filter(|other| *other != node) {
            for (from, to) in [(node, other), (other, node)] {
                let mend = Mend(from.into(), to.into());
                all.push((Strikes::Arrivals(from, to), (Cut(from.into(), to.into()), Some((outage, mend)))));
            }
            let (usual, set) = (*network.link(node, other), |link| Relink(node.into(), other.into(), link));
            if usual.latency != latency {
                let slow = set(Link { latency, ..usual });
                all.push((Strikes::Departures(node, other), (slow, Some((outage, self.first_repair(set(usual)))))));
            }
        }
        // Partitions do not reach a program's clients and services.
        if u64::from(node.0) < self.servers || !Capabilities::of(self.session.scenario()).is_maelstrom_test {
            all.push((Strikes::Links(node), (Partition(vec![vec![node.into()]]), Some((outage, Heal)))));
        }
        all
    }

    fn node_faults(&self, node: NodeId, event: EventId, outage: Span) -> Vec<(Strikes, Steps)> {
        use Intervention::{Clock, Crash, Disk, Fire, Pause, Restart, Resume, Turn, Wipe};
        let Some(world) = self.world() else { return Vec::new() };
        let (at, later) = (|| node.into(), Strikes::Events(node));
        let until = |what: Intervention<Tree>, repair| (what, Some((outage, repair)));
        let (write, lies) = world.disk(node);
        let usual_disk = self.first_repair(Disk(at(), write, lies));
        let mut all = vec![
            (later, until(Disk(at(), write + self.mean_latency.scale(4, 1), lies), usual_disk)),
            (later, until(Pause(at()), Resume(at()))),
        ];
        for sign in [1, -1] {
            let mut skew = Clock(at(), i64::from(sign) * outage.0 as i64, sign * DRIFT);
            self.allowance.bound_clock(&mut skew);
            all.extend((skew != Clock(at(), 0, 0)).then(|| (later, until(skew, Clock(at(), 0, 0)))));
        }
        if u64::from(node.0) < self.servers {
            all.extend(Manner::LIES.map(|manner| (later, until(Turn(at(), manner), Turn(at(), Manner::Honest)))));
        }
        all.extend(
            self.timers_at(event).iter().map(|(name, ..)| (Strikes::Now, (Fire(at(), Some((*name).to_owned())), None))),
        );
        let crashes = self.crash_modes(node).into_iter().map(|mode| Crash(at(), mode));
        for stop in std::iter::once(Wipe(at())).chain(crashes) {
            all.extend([Span::ZERO, outage].map(|down| (Strikes::Now, (stop.clone(), Some((down, Restart(at())))))));
        }
        all
    }

    /// The timers that are running at an event's node, each with the event that started it and the time when it is due.
    pub fn timers_at(&self, event: EventId) -> Vec<(&'static str, EventId, Time)> {
        let node = self.session.trace().event(event).and_then(EventRow::somewhere);
        self.world().zip(node).map(|(world, node)| world.timers(node)).unwrap_or_default()
    }
}

/// The ways to choose some of the items. Of many: each alone, all but each, and all.
fn choices<T: Copy>(items: &[T]) -> Vec<Vec<T>> {
    let those =
        |is_chosen: &dyn Fn(usize) -> bool| (0..items.len()).filter(|at| is_chosen(*at)).map(|at| items[at]).collect();
    if items.len() <= MOST_RECEIVERS {
        return (1..1usize << items.len()).map(|bits| those(&|at| bits >> at & 1 == 1)).collect();
    }
    let around_each = (0..items.len()).flat_map(|one| [those(&|at| at == one), those(&|at| at != one)]);
    around_each.chain([items.to_vec()]).collect()
}
