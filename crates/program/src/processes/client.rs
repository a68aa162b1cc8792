//! A client of the workload.

use super::{Settings, arm, send, skip};
use crate::about::{CLIENT, Line};
use crate::activity::Activity;
use crate::deployment::Deployment;
use crate::letter::{Envelope, Letter};
use crate::protocol::{Program, Timer, View};
use crate::request::{Answer, Request};
use netsplit_maelstrom::{self as maelstrom, Address, Op, Outcome, Step};
use netsplit_sim::card::Card;
use netsplit_sim::{Cx, Face, Fixed, NodeId, OpId, Process, Prominence, Span, Time};
use serde::{Serialize, Serializer};
use std::sync::Arc;

/// So long after the last request, the judge looks whether the test is over.
const SOON: Span = Span::millis(1);

#[derive(Clone, Hash, Serialize)]
pub(crate) struct Client {
    #[serde(skip)]
    deployment: Settings,
    node: NodeId,
    #[serde(serialize_with = "in_words")]
    waiting: Option<(OpId, Op)>,
    #[serde(skip)]
    client: maelstrom::Client,
    #[serde(skip)]
    activity: Activity,
}

fn in_words<S: Serializer>(waiting: &Option<(OpId, Op)>, serializer: S) -> Result<S::Ok, S::Error> {
    waiting.as_ref().map(|(_, op)| op.to_string()).serialize(serializer)
}

impl Client {
    fn go_on(&mut self, step: Step, cx: &mut Cx<Program>) {
        match step {
            Step::Send(message) => {
                cx.line(Line::Ask);
                send(&self.deployment, Envelope::new(message), &mut self.activity, cx);
            }
            Step::Done(outcome) => {
                cx.line(if outcome == Outcome::Timeout { Line::GiveUp } else { Line::Answered });
                cx.cancel_timer(Timer::Answer);
                if let Some((id, op)) = self.waiting.take() {
                    cx.reply(id, Answer::Workload(op, outcome));
                }
            }
        }
    }

    fn arm_check(deployment: &Deployment, cx: &mut Cx<Program>) {
        let (now, latest) = (Time::ZERO + cx.counted(), Time::ZERO + Span::micros(deployment.test.duration()));
        let last_verdict = deployment.must_answer.map(|times| times.verdict);
        let mut checks = [deployment.last_request() + SOON, latest].into_iter().chain(last_verdict);
        if let Some(at) = checks.find(|at| now + SOON <= *at) {
            arm(Timer::Check, at.since(now), cx);
        }
    }
}

impl Process<Program> for Client {
    type Config = Arc<Deployment>;
    type Disk = ();

    fn boot(deployment: &Arc<Arc<Deployment>>, (): (), cx: &mut Cx<Program>) -> Client {
        let number = if let Address::Client(number) = deployment.address(cx.me) { number } else { 0 };
        let node = deployment.test.node_of(number);
        let client = maelstrom::Client::new(number, node);
        Client::arm_check(deployment, cx);
        let (deployment, activity) = (Fixed::new(deployment), Activity::default());
        Client { deployment, node: NodeId(node as u16), waiting: None, client, activity }
    }

    fn on_op(&mut self, id: OpId, request: Request, cx: &mut Cx<Program>) {
        self.activity = Activity::default();
        let op = match request {
            Request::Workload(op) if !self.client.is_busy() => op,
            _ => return skip(id, request, cx),
        };
        let test = &self.deployment.test;
        arm(Timer::Answer, Span::micros(test.timeout(&op)), cx);
        let step = self.client.start(test, op.clone());
        self.waiting = Some((id, op));
        self.go_on(step, cx);
    }

    fn on_msg(&mut self, _from: NodeId, letter: Letter, cx: &mut Cx<Program>) {
        self.activity = Activity::receiving(&letter.envelope.message);
        let (test, body) = (&self.deployment.test, &letter.envelope.message.body);
        if let Some(step) = self.client.receive(test, body) {
            self.go_on(step, cx);
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<Program>) {
        self.activity = Activity::default();
        if timer == Timer::Check {
            Client::arm_check(&self.deployment, cx);
        } else if let Some(outcome) = self.client.time_out() {
            self.go_on(Step::Done(outcome), cx);
        }
    }

    fn disk(&self) -> &() {
        &()
    }
    fn view(&self) -> View<'_> {
        View { is_waiting: self.waiting.is_some(), ..View::idle(&self.deployment, &self.activity) }
    }
    fn face(&self) -> Face {
        Face { role: CLIENT, prominence: Prominence::Outside, ..Face::default() }
    }
    fn card(&self, _me: NodeId, _clock: Time, _counted: Span) -> Option<Card> {
        Some(Card::default())
    }
}
