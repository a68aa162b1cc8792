//! Judges that no node stays silent for good. A test with the setting `must-answer` goes on after its verdict: it waits, and asks
//! every node twice. A node that answers neither request has failed. A refusal is an answer, and so is one that comes after its
//! client has given up.
//!
//! The requests belong to the schedule and not to the timeline. So shrinking cannot move them closer to a fault, where a right node
//! would be silent, too.

use crate::deployment::Deployment;
use crate::own_request::RequestForm;
use crate::protocol::Program;
use crate::request::{Request, forms, operation};
use netsplit_common::shared::answers::EVERY_REQUEST;
use netsplit_maelstrom::{Address, Finding, Test, as_received, finding};
use netsplit_sim::trace::What;
use netsplit_sim::{
    Bilingual, Condition, Evidence, Localise, NodeId, OpId, Operation, Ratio, Scene, Span, Time, Trace, Violation,
    World, told,
};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::ops::Range;

/// With the test itself, the wait must fit into the hour that a run may last.
pub const LONGEST_WAIT: Span = Span::secs(1_200);

/// The setting `must-answer`.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MustAnswer {
    /// A request of the workload as a timeline has it, or the name of one of the user's own.
    pub request: Value,
    /// The time that the nodes get after the test.
    pub within: Span,
}

/// When the nodes are asked, and judged.
#[derive(Clone, Copy, Debug)]
pub struct AskTimes {
    /// The first request.
    pub first: Time,
    /// The second request.
    pub second: Time,
    /// The verdict.
    pub verdict: Time,
}

impl MustAnswer {
    /// The first request comes after half of the time, so that a node which answers slowly has the other half for it.
    pub fn times(&self, test: &Test) -> AskTimes {
        // A client takes its next request only after it has given up.
        let timeout = if test.workload.is_none() { Span::ZERO } else { Span::micros(test.usual_timeout()) };
        let least = timeout + Span::millis(10);
        let half = self.within.min(LONGEST_WAIT).scale(1, 2).max(least);
        let first = Time::ZERO + Span::micros(test.duration()) + half;
        AskTimes { first, second: first + half, verdict: first + half + half.scale(1, 2).max(least) }
    }

    /// Checks the setting against a test and the user's own requests.
    pub(crate) fn check(&self, test: &Test, own_requests: &[String]) -> Result<(), Bilingual> {
        if self.within > LONGEST_WAIT {
            return Err(told!("`within` can be at most {LONGEST_WAIT}", "`within` 最多为 {LONGEST_WAIT}"));
        }
        let is_known = if let Value::String(name) = &self.request {
            own_requests.iter().any(|entry| RequestForm::read(entry).is_ok_and(|form| form.name == *name))
        } else {
            let mut of_workload = test.workload.into_iter().flat_map(forms);
            operation(&self.request).is_some() && of_workload.any(|form| self.request.get(form.name).is_some())
        };
        if is_known {
            return Ok(());
        }
        let example = "{ read = { key = 0 } }";
        Err(told!(
            "`request` must be a request of the workload, such as {example} for lin-kv, or the name of one in `requests`",
            "`request` 必须是工作负载中的请求（如 lin-kv 的 {example}），或 `requests` 中某个请求的名称"
        ))
    }
}

/// Returns how many more messages a client has sent than it was sent, in a range of events.
pub fn unanswered(trace: &Trace, client: NodeId, events: Range<u32>) -> usize {
    let (mut requests, mut replies) = (0_usize, 0);
    for (_, message) in trace.messages_in(trace.sent_before(events.start)..trace.sent_before(events.end)) {
        requests += usize::from(message.name.from == client);
        replies += usize::from(message.name.to == client);
    }
    requests.saturating_sub(replies)
}

/// Whether every process is up, and no link is cut or loses messages.
pub(crate) fn everything_works(world: &World<Program>) -> bool {
    let network = world.network();
    world.ids().all(|id| world.condition(id) == Condition::Up)
        && network.cut.is_empty()
        && world.ids().all(|id| !is_node(world, id) || !network.severed(NodeId(0), id))
        && network.special.values().chain([&network.link]).all(|link| link.loss == Ratio::ZERO)
}

fn is_node(world: &World<Program>, id: NodeId) -> bool {
    world.view(id).is_some_and(|view| matches!(view.deployment.address(id), Address::Node(_)))
}

#[derive(Clone, Default)]
pub(crate) struct AnswerWatch {
    /// The time of the latest fault, repair or very late message.
    calm_since: Time,
    first_requests: Vec<OpId>,
    second_requests: Vec<OpId>,
    /// The verdict, once it is due. It has no finding if a fault excuses the nodes.
    verdict: Option<Option<Finding>>,
}

impl AnswerWatch {
    /// Whether the verdict is yet to come.
    pub fn is_open(&self, deployment: &Deployment) -> bool {
        deployment.must_answer.is_some() && self.verdict.is_none()
    }

    pub fn finding(&self) -> Option<Finding> {
        self.verdict.clone().flatten()
    }

    /// Looks at an event.
    pub fn after(&mut self, deployment: &Deployment, scene: &Scene<Program>) -> Option<Violation> {
        let times = deployment.must_answer.filter(|_| self.verdict.is_none())?;
        let row = scene.trace.event(scene.event)?;
        // No timeout can tell a message that is so late from a lost one.
        let is_late = |sent: Time| row.at.since(sent) > times.second.since(times.first).scale(1, 4);
        match (row.what, scene.history.invoked_in(scene.event)) {
            (_, Some(request)) if row.at == times.first => self.first_requests.push(request.id),
            (_, Some(request)) if row.at == times.second => self.second_requests.push(request.id),
            (What::Fault(_), None) => self.calm_since = row.at,
            (What::Deliver(id), _) if scene.trace.message(id).is_some_and(|it| is_late(it.sent)) => {
                self.calm_since = row.at;
            }
            _ => {}
        }
        if row.at < times.verdict {
            return None;
        }
        let awaits_late_message = scene.world.in_flight().any(|(_, mail)| is_late(mail.sent));
        if self.calm_since >= times.first || awaits_late_message || !everything_works(scene.world) {
            self.verdict = Some(None);
            return None;
        }
        let Some((first, second)) = self.ignored_requests(scene) else {
            self.verdict = Some(Some(finding(EVERY_REQUEST.name, true, EVERY_REQUEST.statement.localise())));
            return None;
        };
        Some(self.blame(deployment, scene, first, second))
    }

    /// The two requests of the first node that has answered neither.
    fn ignored_requests<'a>(
        &self,
        scene: &Scene<'a, Program>,
    ) -> Option<(&'a Operation<Program>, &'a Operation<Program>)> {
        let operation = |id: &OpId| scene.history.operation(*id);
        // After a rewind, the history also has later answers.
        let is_open = |request: &Operation<Program>| request.answer.as_ref().is_none_or(|(at, ..)| *at > scene.event);
        for first in self.first_requests.iter().filter_map(operation) {
            let mut seconds = self.second_requests.iter().filter_map(operation);
            let Some(second) = seconds.find(|second| second.node == first.node) else { continue };
            let is_silent = match first.op {
                Request::Workload(_) => unanswered(scene.trace, first.node, first.invoked.0.0..scene.event.0 + 1) >= 2,
                Request::Own(_) => is_open(first) && is_open(second),
            };
            if is_silent {
                return Some((first, second));
            }
        }
        None
    }

    fn blame(
        &mut self,
        deployment: &Deployment,
        scene: &Scene<Program>,
        first: &Operation<Program>,
        second: &Operation<Program>,
    ) -> Violation {
        let node = match deployment.address(first.node) {
            Address::Client(client) => NodeId(deployment.test.node_of(client) as u16),
            _ => first.node,
        };
        let name = deployment.address(node);
        let text_of = |request: &Request| match request {
            Request::Workload(op) => as_received(op),
            Request::Own(own) => own.name.clone(),
        };
        let mut evidence = Vec::new();
        for request in [first, second] {
            let asked = text_of(&request.op);
            let fact = if request.node == node {
                told!("gets {asked}, and does not answer", "收到 {asked}，但没有响应")
            } else {
                told!("asked {name}: {asked} → no answer", "请求 {name}：{asked} → 没有响应")
            };
            evidence.push(Evidence::new(request.node, request.invoked.0, fact));
        }
        let asked = text_of(&second.op);
        let calm = Span::secs(second.invoked.1.since(self.calm_since).0 / Span::secs(1).0);
        let fact = told!(
            "still does not answer {asked}, although all nodes and links have worked for {calm}",
            "仍然不响应 {asked}，尽管所有节点和链路都已正常 {calm}"
        );
        let sentence = told!([fact], "{name} {fact}", "{name} {fact}");
        self.verdict = Some(Some(finding(EVERY_REQUEST.name, false, sentence)));
        evidence.push(Evidence::new(node, second.invoked.0, fact));
        Violation { invariant: EVERY_REQUEST.name, event: scene.event, evidence }
    }
}
