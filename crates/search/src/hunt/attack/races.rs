//! The aims `races` and `late-answers`: a node is held up at each point of a request, while another node changes and reads
//! the same data.
//!
//! The test has no other requests. Under a load, most points of a node belong to requests that only wait for their turn.

use super::Attack;
use super::exam_steps::USUAL_ANSWER;
use netsplit_run::program::maelstrom::{Micro, Op, Workload};
use netsplit_sim::{Intervention, NodeId, Span, Time};

/// A node is held up for so long at most, so that its client still hears the answer.
const LONGEST_PAUSE: Span = Span::secs(4);
/// An answer is late by so much, which is less than usual timeouts.
const LATE: Span = Span::millis(300);

/// How a node is held up after one of its calls.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Holdup {
    /// It pauses until the rival is done.
    Overtaken,
    /// It pauses until leases and timeouts have run out.
    LongPause,
    /// The rival gets in after this call and every later one.
    Starved,
    /// It reads, and the answer to its call comes after the rival is done, and after its own next request.
    LateRead,
    /// The same for an update. A node that takes the silence for a failure repeats or denies what has happened.
    LateUpdate,
    /// The same without a rival, so that a repeated call finds the data as the first one left it.
    LateUpdateAlone,
}

const RACES: [Holdup; 4] = [Holdup::Overtaken, Holdup::LongPause, Holdup::Starved, Holdup::LateRead];
const LATE_ANSWERS: [Holdup; 2] = [Holdup::LateUpdate, Holdup::LateUpdateAlone];
/// A test of `late-answers` has time for at least so many calls, so the next one of its kind begins after them.
const CALLS_IN_A_TEST: usize = 4;

/// Makes requests that all conflict.
struct Requests {
    workload: Option<Workload>,
    value: u32,
}

impl Requests {
    fn update(&mut self) -> Op {
        self.value += 1;
        let value = self.value;
        match self.workload {
            Some(Workload::Kafka) => Op::Send { key: 0, message: value },
            Some(Workload::TxnRwRegister) => {
                Op::Txn([Micro::Read(0), Micro::Write(0, value), Micro::Write(1, value)].into())
            }
            Some(Workload::TxnListAppend) => {
                Op::Txn([Micro::Read(0), Micro::Append(0, value), Micro::Append(1, value)].into())
            }
            _ => Op::Write { key: 0, value },
        }
    }
}

impl Attack {
    /// Plays until the time limit. `turn` decides the kind of holdup, and the call at which the test begins.
    pub(super) fn races(&mut self, turn: usize) {
        self.hold_up_each_call(RACES[turn % RACES.len()], 1 + turn / RACES.len());
    }

    /// As [`Attack::races`], with late answers during updates.
    pub(super) fn late_answers(&mut self, turn: usize) {
        let kinds = LATE_ANSWERS.len();
        self.hold_up_each_call(LATE_ANSWERS[turn % kinds], 1 + turn / kinds * CALLS_IN_A_TEST);
    }

    /// Holds up one request after so many calls, the next after one more, and so on.
    fn hold_up_each_call(&mut self, holdup: Holdup, mut calls: usize) {
        let mut requests = Requests { workload: self.workload(), value: 100 };
        let mut reads = vec![self.first_keys_read()];
        if requests.workload == Some(Workload::Kafka) {
            let assign = Op::Assign([0].into());
            for node in self.everybody() {
                while self.ask_at(node, assign.clone()).is_some() {}
            }
            self.wait(USUAL_ANSWER, None);
            reads.push(assign);
        }
        self.reorders = true;
        while self.goes_on() {
            let node = self.server();
            let rival = NodeId(((u64::from(node.0) + 1) % self.servers) as u16);
            let read = self.draw.0.pick(&reads).cloned().expect("there is one");
            let only_reads = match holdup {
                Holdup::LateRead => true,
                Holdup::Overtaken => self.draw.one_in(3),
                Holdup::LongPause | Holdup::Starved | Holdup::LateUpdate | Holdup::LateUpdateAlone => false,
            };
            let client = self.ask_at(node, if only_reads { read.clone() } else { requests.update() });
            if (0..calls).all(|_| self.await_call(node, client)) {
                self.hold_up(holdup, (node, client), rival, &mut requests);
                calls += 1;
            } else {
                calls = 1;
            }
            self.ask_and_wait(node, read);
            self.await_client(client);
            self.ask_and_wait(rival, self.first_keys_read());
            self.wait(USUAL_ANSWER, None);
        }
    }

    fn hold_up(
        &mut self,
        holdup: Holdup,
        (node, client): (NodeId, Option<NodeId>),
        rival: NodeId,
        requests: &mut Requests,
    ) {
        let until = self.after(LONGEST_PAUSE);
        if matches!(holdup, Holdup::LateRead | Holdup::LateUpdate | Holdup::LateUpdateAlone) {
            self.wait(self.mean_latency.scale(3, 2), None);
            for mail in self.in_flight().into_iter().filter(|mail| mail.name.to == node) {
                self.fault(Intervention::Delay(mail.name, LATE));
            }
            if holdup != Holdup::LateUpdateAlone {
                self.overtake(rival, requests, until);
            }
            self.ask_and_wait(rival, self.first_keys_read());
            return;
        }
        loop {
            self.fault(Intervention::Pause(node.into()));
            self.overtake(rival, requests, until);
            if holdup != Holdup::Starved && self.now() + USUAL_ANSWER.scale(3, 1) < until {
                self.ask_and_wait(rival, self.first_keys_read());
            }
            if holdup == Holdup::LongPause {
                self.wait(until.since(self.now()), None);
            }
            self.intervene(Intervention::Resume(node.into()));
            if holdup != Holdup::Starved || self.now() >= until || !self.await_call(node, client) {
                return;
            }
        }
    }

    /// Asks a node for updates until one succeeds. It may have to wait for a lock, or refuse while another has that.
    fn overtake(&mut self, rival: NodeId, requests: &mut Requests, until: Time) {
        while self.goes_on() && self.now() < until {
            let client = self.ask_at(rival, requests.update());
            if self.await_success(client, until.since(self.now())) {
                return;
            }
            self.wait(USUAL_ANSWER.min(until.since(self.now())), None);
        }
    }

    /// Plays until a node sends something to a service or another node. False if it answers the client first.
    fn await_call(&mut self, node: NodeId, client: Option<NodeId>) -> bool {
        let mut has_answered = false;
        let called = self.await_event(USUAL_ANSWER.scale(3, 1), |it, seen| {
            has_answered = it.session.trace().sent_by(seen.event).any(|(_, sent)| Some(sent.name.to) == client);
            has_answered || seen.node == node && it.asks_somebody(seen)
        });
        called.is_some() && !has_answered
    }
}
