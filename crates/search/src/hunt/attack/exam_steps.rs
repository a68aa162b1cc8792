//! The steps that graded runs are made of. They are counted in time, because a busy solution could use up a number of events.

use super::{Attack, Phase};
use crate::hunt::MOST_EVENTS;
use netsplit_run::Scenario;
use netsplit_sim::trace::{Fate, What};
use netsplit_sim::{EventId, Intervention, NodeId, Prominence, Span, Time};

/// Most elections take no longer than this.
const ELECTION: Span = Span::millis(2_200);
/// Most answers take no longer than this...
pub(super) const USUAL_ANSWER: Span = Span::millis(200);
/// ...and one that takes this long is late.
const LATE_ANSWER: Span = Span::millis(1_200);
/// Late messages are awaited for so long at the end.
const LATEST_MESSAGE: Span = Span::secs(5);

/// A lab's test with more events fails. A flood that timers feed would otherwise take minutes.
pub const MOST_TEST_EVENTS: u32 = 100_000;

/// An event of a server.
#[derive(Clone, Copy)]
pub(super) struct Seen {
    pub event: EventId,
    pub node: NodeId,
    pub what: What,
    /// What the node has become in it, if its role has changed.
    pub changed: Option<Prominence>,
}

impl Seen {
    pub fn becomes(self, prominence: Prominence) -> bool {
        self.changed == Some(prominence)
    }
}

impl Attack {
    /// Clients ask for a while, until the scenario's own faults are over.
    pub fn warm_up(&mut self, base: &Scenario) {
        let planned = base.timeline.iter().map(|planned| planned.when.at).max().unwrap_or_default();
        let length = self.draw.millis(100, 1_400).max(planned.since(Time::ZERO) + Span::millis(1));
        if let Some(limit) = self.time_limit {
            self.await_leader();
            self.wait(length.scale(1, 2).min(limit.since(Time::ZERO).scale(1, 4)), None);
        } else {
            self.wait(length, Some(Span::millis(100)));
        }
        self.repair(base);
    }

    /// Delivers at once the messages that were made late.
    pub fn deliver_late_messages(&mut self) {
        for (name, id) in std::mem::take(&mut self.late) {
            if self.session.trace().message(id).is_some_and(|it| it.fate == Fate::InFlight) {
                self.intervene(Intervention::Deliver(name));
            }
        }
    }

    /// Repairs everything, gives the solution time to recover, and then asks every node.
    pub fn final_requests(&mut self, base: &Scenario, recovery: Span) {
        self.repair(base);
        let arrived = self.in_flight().iter().map(|mail| mail.due).fold(self.now(), Time::max);
        self.wait(arrived.since(self.now()).min(LATEST_MESSAGE), None);
        // Requests can repair what a solution would never repair by itself, so half of the runs have none here.
        let pace = self.draw.one_in(2).then(|| recovery.scale(1, 8));
        self.wait(recovery.scale(1, 2), pace);
        self.wait(recovery.scale(1, 2) + USUAL_ANSWER, None);
        self.ask_everybody();
    }

    /// Sends every request to every node at once, and waits for the answers.
    pub(super) fn ask_everybody(&mut self) {
        let asked = self.now();
        self.ask_each_request(&self.everybody());
        self.wait(USUAL_ANSWER, None);
        if self.is_waiting(asked) {
            self.wait(LATE_ANSWER - USUAL_ANSWER, None);
            // Deadlines are checked at events, and a solution may have none left.
            self.ask_each_request(&self.everybody());
        }
    }

    pub(super) fn ask_each_request(&mut self, nodes: &[NodeId]) {
        for name in self.exam_load.as_ref().map(|load| load.names()).unwrap_or_default() {
            for node in nodes {
                let request = self.completed(name.clone());
                self.carry_out((Intervention::Invoke((*node).into(), request), None), false);
            }
        }
    }

    /// Sends a request to a node, and plays until just after its answer. A lab's test has its own requests.
    pub(super) fn await_answer(&mut self, node: NodeId) {
        const STEP: Span = Span::millis(4);
        if self.time_limit.is_some() {
            self.await_event(USUAL_ANSWER.scale(3, 1), |it, seen| {
                let mut sent = it.session.trace().sent_by(seen.event);
                seen.node == node && sent.any(|(_, answer)| it.clients.contains(&answer.name.to))
            });
            return;
        }
        let asked = self.now();
        self.ask(node).into_iter().for_each(|request| self.carry_out((request, None), false));
        for _ in 0..USUAL_ANSWER.0 / STEP.0 {
            if !self.is_waiting(asked) {
                break;
            }
            self.wait(STEP, None);
        }
    }

    /// Plays until some node leads, if there are leaders.
    pub(super) fn await_leader(&mut self) {
        if self.leader().is_none() {
            self.await_election();
        }
    }

    /// Plays until a node becomes the leader, and returns it.
    pub(super) fn await_election(&mut self) -> Option<NodeId> {
        self.await_event(self.election_time(), |_, seen| seen.becomes(Prominence::Leading))
    }

    /// Plays until a leader has passed a request on, and the answers have had time to come.
    pub(super) fn await_commit(&mut self, leader: NodeId) {
        self.await_relay(leader);
        self.wait(self.mean_latency.scale(3, 1), None);
    }

    pub(super) fn election_time(&self) -> Span {
        if self.coverage.has_leaders { ELECTION } else { Span::ZERO }
    }

    /// Plays until just after an event that is wanted, and returns its node. Nothing if none comes within a time.
    pub(super) fn await_event(
        &mut self,
        longest: Span,
        mut is_wanted: impl FnMut(&mut Attack, Seen) -> bool,
    ) -> Option<NodeId> {
        let (until, end) = (self.after(longest), self.seen + MOST_EVENTS);
        while !self.is_too_busy {
            let (event, before) = (EventId(self.seen), self.shown.clone());
            self.play_until(
                Phase { pace: self.exam_load.as_ref().map(|_| USUAL_ANSWER), ..Phase::default() },
                until,
                1,
            );
            self.is_too_busy = self.seen >= end;
            let row = self.session.trace().event(event).filter(|_| self.seen > event.0)?;
            let Some(node) = row.somewhere().filter(|node| u64::from(node.0) < self.servers) else { continue };
            let changed =
                self.prominence(node).filter(|now| before[node.index()].is_some_and(|it| it.prominence != *now));
            let seen = Seen { event, node, what: row.what, changed };
            if is_wanted(self, seen) {
                return Some(node);
            }
        }
        None
    }

    pub(super) fn prominence(&self, node: NodeId) -> Option<Prominence> {
        self.shown[node.index()].map(|it| it.prominence)
    }

    /// Whose message arrives in an event.
    pub(super) fn sender(&self, seen: Seen) -> Option<NodeId> {
        let What::Deliver(id) = seen.what else { return None };
        Some(self.session.trace().message(id)?.name.from)
    }

    /// Plays until a node passes something on to all others, and no timer is the cause.
    pub(super) fn await_relay(&mut self, node: NodeId) {
        self.await_event(USUAL_ANSWER.scale(3, 1), |it, seen| {
            seen.node == node && !matches!(seen.what, What::Timer(_)) && it.is_broadcast(seen)
        });
    }

    /// Whether a node has sent as many messages as there are others.
    pub(super) fn is_broadcast(&self, seen: Seen) -> bool {
        self.session.trace().sent_by(seen.event).count() as u64 + 1 >= self.servers
    }

    /// Whether a lab's test has time for more faults.
    pub(super) fn goes_on(&self) -> bool {
        let has_ended = self.is_found() || self.is_too_busy || self.full || self.session.limit_reached().is_some();
        !has_ended && Some(self.now()) < self.time_limit && self.seen < MOST_TEST_EVENTS
    }

    /// The time so much later, or a test's time limit if that comes first.
    pub(super) fn after(&self, length: Span) -> Time {
        (self.now() + length).min(self.time_limit.unwrap_or(Time::NEVER))
    }

    /// Whether a request from this time on has no answer.
    fn is_waiting(&self, since: Time) -> bool {
        self.session.history().iter().any(|op| op.invoked.1 >= since && op.answer.is_none())
    }

    pub(super) fn everybody(&self) -> Vec<NodeId> {
        (0..self.servers as u16).map(NodeId).collect()
    }

    /// Plays without new faults. `pace` is the average time between two requests.
    pub(super) fn wait(&mut self, length: Span, pace: Option<Span>) {
        let (until, before) = (self.after(length), self.session.cursor().events);
        if !self.is_too_busy {
            self.play_until(Phase { pace, ..Phase::default() }, until, MOST_EVENTS);
            self.is_too_busy = self.session.cursor().events - before >= MOST_EVENTS;
        }
    }
}
