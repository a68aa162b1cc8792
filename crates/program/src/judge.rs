//! The monitor. It reports a stopped node, a flood or a failed check at once, and judges the clients' history when the test is over.
//! A thorough test also judges it each time that it has doubled.
//!
//! People and searches can move faults and requests anywhere. So final reads count only if the recovery before them
//! was undisturbed. Otherwise a right program would fail, for a partition that the shrinker left open.

use crate::about::KEEPS_RUNNING;
use crate::activity::Activity;
use crate::checks::answering::AnswerWatch;
use crate::checks::{self, Unshown, Watches};
use crate::crash::{Loss, loss_at};
use crate::deployment::Deployment;
use crate::execution::interpreter::Module;
use crate::execution::javascript::lacking::{Lacking, lacking_clause};
use crate::execution::javascript::stop::throwing_code;
use crate::execution::reaction::{Stop, StopKind};
use crate::flood::FloodWatch;
use crate::list::List;
use crate::not_given::{Missing, NodeError, NotGiven, advice_to_give};
use crate::own_invariant::When;
use crate::panic::Panic;
use crate::protocol::{Program, View};
use crate::reasons;
use crate::request::{Answer, is_error};
use crate::shown::shows_state;
use crate::silence::{Silence, SilenceWatch};
use netsplit_common::any::AnyRecording;
use netsplit_common::shared::flood::BOUNDED;
use netsplit_maelstrom::{
    self as maelstrom, Address, Finding, Moment, Outcome, Record, Report, Statistics, Test, Traffic, as_received,
    judge_excusing_outages,
};
use netsplit_sim::trace::What;
use netsplit_sim::{
    Bilingual, Condition, EventId, Evidence, Link, Monitor, NodeId, Ratio, Scene, Span, Time, Violation, World, told,
};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

/// A run keeps its messages, because its nodes may have to read them again.
const MOST_MEGABYTES: u64 = 768;
/// An event of a program counts as so many [steps](Monitor::steps), and one more for each byte of its output. That is far
/// less than it takes: most events of a replay are remembered.
const STEPS: u64 = 2_000;
/// In a test with a budget, instructions count as steps too, so that a slow program cannot make its shrinking long.
const INSTRUCTIONS_PER_STEP: u64 = 1_000;
/// The evidence for a stopped node has so many lines of its standard error.
const QUOTED_LINES: usize = 6;

/// How a test went, as far as it is recorded.
#[derive(Clone, Debug)]
pub struct Summary {
    /// The verdicts on the clients' history.
    pub report: Report,
    /// Operations, messages and latencies.
    pub statistics: Statistics,
    /// The nodes whose programs have stopped, each for the first time.
    pub stopped: Vec<Stopped>,
    /// Whether the test has ended.
    pub is_complete: bool,
    /// Whether a failure may be the fault of the simulation.
    has_doubt: bool,
}

/// A node whose program has stopped.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stopped {
    /// The node.
    pub node: NodeId,
    /// Why, as a sentence that begins with its name.
    pub reason: Bilingual,
    /// The end of its standard error.
    pub stderr: Vec<String>,
}

impl Summary {
    /// Whether the test passed; nothing if that is unknown, or not known yet.
    pub fn holds(&self) -> Option<bool> {
        match self.report.holds() {
            holds if holds == Some(false) || !self.stopped.is_empty() => (!self.has_doubt).then_some(false),
            Some(true) if !self.is_complete => None,
            holds => holds,
        }
    }
}

#[derive(Clone, Default)]
pub(crate) struct Judge {
    deployment: Option<Arc<Deployment>>,
    traffic: Traffic,
    /// What happened in the latest event.
    activity: Activity,
    flood: FloodWatch,
    watches: Watches,
    answering: AnswerWatch,
    lacking: Lacking,
    not_given: NotGiven,
    /// Those of them that the error of the first stopped node points to.
    suspects: Rc<Vec<Missing>>,
    silence: SilenceWatch,
    /// The invariant that a silent node has violated, with that node and the cause.
    silent: Option<Rc<(&'static str, Address, Silence)>>,
    /// The time of the latest event.
    now: Time,
    lacks_service: bool,
    /// The crashes that were no ordinary ones.
    losses: List<(EventId, Rc<Loss>)>,
    /// Each invocation and each answer. Checkpoints share them.
    history: List<Record>,
    answers: u32,
    /// The requests of the user's own, and those that got an error.
    own_requests: u32,
    own_errors: u32,
    /// The property that has failed before the end.
    failed_early: Option<&'static str>,
    /// The time of the latest fault, repair, ordinary request or very late message.
    disturbed: Time,
    /// The time of the latest fault or repair; of the end, if a fault lasts until then.
    last_fault: Option<Time>,
    is_recovery_over: bool,
    stopped: Rc<Vec<Stopped>>,
    /// Once the test is over: its results, and the history that they are about.
    result: Option<Rc<(Report, Statistics, Vec<Record>)>>,
    /// An event reports one violation at most. The last of these is next.
    unreported: Vec<Violation>,
    steps: u64,
    bytes: u64,
    instructions: u64,
    limit: Option<Rc<Bilingual>>,
}

fn judge_of(recording: &dyn AnyRecording) -> Option<&Judge> {
    recording.monitor()?.downcast_ref()
}

/// How the test of a recording went. Nothing if it is of another protocol, or has no event yet.
pub fn summary(recording: &dyn AnyRecording) -> Option<Summary> {
    let judge = judge_of(recording)?;
    let deployment = judge.deployment.as_deref()?;
    let (mut report, statistics) = match &judge.result {
        Some(result) => (result.0.clone(), result.1),
        None => judge.results(deployment, &history(recording)),
    };
    report.findings.extend(judge.watches.findings(deployment));
    report.remarks.extend(judge.watches.own.remarks(deployment));
    report.findings.extend(judge.answering.finding());
    if !deployment.is_lab {
        report.remarks.extend(advice_to_give(&judge.suspects(&report)));
    }
    let mut stopped = judge.stopped.to_vec();
    for finding in &mut report.findings {
        if let Some((invariant, node, cause)) = judge.silent.as_deref()
            && *invariant == finding.property
        {
            cause.add_to(&mut finding.sentence, *node);
        }
        if finding.holds != Some(true) {
            judge.lacking.add_to(&mut finding.sentence, &[]);
        }
    }
    for stop in &mut stopped {
        judge.lacking.add_to(&mut stop.reason, &stop.stderr);
    }
    // Otherwise a sentence above names them.
    if stopped.is_empty() && report.findings.iter().all(|finding| finding.holds == Some(true)) {
        report.remarks.extend(judge.lacking.ignored_locales());
    }
    Some(Summary {
        report,
        statistics,
        stopped,
        is_complete: judge.result.is_some() && !judge.answering.is_open(deployment),
        has_doubt: doubt(recording).is_some(),
    })
}

/// The clients' history of a recording, as it is judged: with the final reads only once they are known to count.
pub fn history(recording: &dyn AnyRecording) -> Vec<Record> {
    let Some(judge) = judge_of(recording) else { return Vec::new() };
    judge.result.as_ref().map_or_else(|| judge.records_so_far(), |result| result.2.clone())
}

/// What happened in the latest event of a recording. Nothing if it is of another protocol.
pub fn activity(recording: &dyn AnyRecording) -> Option<&Activity> {
    Some(&judge_of(recording)?.activity)
}

/// What the crash in an event has lost, if it was no ordinary one.
pub fn loss_in(recording: &dyn AnyRecording, event: EventId) -> Option<&Loss> {
    judge_of(recording)?.losses.backwards().find(|(at, _)| *at == event).map(|(_, loss)| &**loss)
}

/// Why a failure may be the fault of the simulation, as a clause. A test that fails has no verdict then.
pub fn doubt(recording: &dyn AnyRecording) -> Option<Bilingual> {
    let judge = judge_of(recording)?;
    let deployment = judge.deployment.as_ref()?;
    // A lab has left a service out on purpose.
    if judge.lacks_service && !deployment.is_lab {
        return Some(told!(
            "the program used a service that its test was made without. Add it under [nodes], or write its name anywhere in the program and make the test again",
            "程序用到了创建测试时没有加入的服务。请在 [nodes] 中加入它，或在程序中任意位置写出它的名称，然后重新创建测试"
        ));
    }
    // A refusal does not excuse what has failed before it.
    if recording.violations().first()?.invariant != KEEPS_RUNNING {
        return None;
    }
    let name = judge.lacking.fatal()?;
    Some(lacking_clause(&told!("{name}", "{name}")))
}

/// The list of what nodes have asked for and the simulation lacks, if there is any. They may have caught the refusals.
pub fn lacking_names(recording: &dyn AnyRecording) -> Option<Bilingual> {
    judge_of(recording)?.lacking.functions()
}

/// A remark on the locales and formatting options that nodes have asked for, and the simulation has ignored.
pub fn ignored_locales(recording: &dyn AnyRecording) -> Option<Bilingual> {
    judge_of(recording)?.lacking.ignored_locales()
}

/// Why the first node that has stopped did so, as a sentence that begins with its name.
pub fn first_stop(recording: &dyn AnyRecording) -> Option<Bilingual> {
    Some(judge_of(recording)?.stopped.first()?.reason.clone())
}

/// All that nodes have looked for and were not given, whether they need it or not.
pub fn not_given(recording: &dyn AnyRecording) -> Vec<Missing> {
    judge_of(recording).map(|judge| judge.not_given.all()).unwrap_or_default()
}

/// Whether a node has written to a service that its scenario lacks.
pub fn lacks_service(recording: &dyn AnyRecording) -> bool {
    judge_of(recording).is_some_and(|judge| judge.lacks_service)
}

/// If a test has ended without a verdict because requests did not succeed: some of them, as the evidence of a violation.
pub fn unserved(recording: &dyn AnyRecording) -> Option<Violation> {
    let judge = judge_of(recording)?;
    let (report, _, records) = judge.result.as_deref().filter(|_| recording.violations().is_empty())?;
    let finding = report.findings.iter().find(|it| it.holds.is_none() && !it.operations.is_empty())?;
    let last = EventId(recording.trace().len().checked_sub(1)?);
    Some(violation(judge.deployment.as_deref()?, finding, records, (None, last)))
}

/// The violation of a rule about log entries, if a recording has one, and the index of those entries.
pub fn blamed_index(recording: &dyn AnyRecording) -> Option<(&Violation, u64)> {
    let (invariant, index) = judge_of(recording)?.watches.blamed_index?;
    Some((recording.violations().iter().find(|it| it.invariant == invariant)?, index))
}

/// The user's invariants that cannot be judged yet, because they name something that no node has shown.
pub fn unshown(recording: &dyn AnyRecording) -> Vec<Unshown> {
    let Some(Judge { deployment: Some(deployment), watches, .. }) = judge_of(recording) else { return Vec::new() };
    watches.own.unshown(deployment)
}

/// Each `sometimes` that was true in a recording, with the first such event.
pub fn seen(recording: &dyn AnyRecording) -> Vec<(&'static str, EventId)> {
    let Some(Judge { deployment: Some(deployment), watches, .. }) = judge_of(recording) else { return Vec::new() };
    watches.own.seen(deployment)
}

/// Whether an invariant of a recording demands that something happens in time.
pub fn is_liveness(recording: &dyn AnyRecording, invariant: &str) -> bool {
    let deployment = judge_of(recording).and_then(|judge| judge.deployment.as_ref());
    deployment.is_some_and(|deployment| checks::is_liveness(deployment, invariant))
}

/// The conditions of the user's invariants, as they are written.
pub fn invariant_conditions(recording: &dyn AnyRecording) -> Vec<&'static str> {
    let deployment = judge_of(recording).and_then(|it| it.deployment.as_ref());
    deployment.iter().flat_map(|it| &it.invariants).filter(|it| it.when != When::Sometimes).map(|it| it.text).collect()
}

/// The fields that one of the user's invariants reads. None for any other invariant.
pub fn invariant_fields<'a>(recording: &'a dyn AnyRecording, name: &str) -> Vec<&'a str> {
    let invariant =
        judge_of(recording).and_then(|it| it.deployment.as_ref()?.invariants.iter().find(|it| it.name == name));
    invariant.iter().flat_map(|it| &it.condition.mentions).filter_map(|it| it.field()).collect()
}

impl Monitor<Program> for Judge {
    fn after(&mut self, scene: &Scene<Program>) -> Result<(), Violation> {
        self.now = scene.world.now();
        let here = scene.node.and_then(|node| Some((node, scene.world.view(node)?)));
        self.activity =
            here.filter(|_| runs_a_handler(scene)).map(|(_, view)| view.activity.clone()).unwrap_or_default();
        if let Some((node, view)) = here {
            self.deployment.get_or_insert_with(|| view.deployment.clone());
            self.count_work(scene, view);
            if view.deployment.module.is_javascript() {
                self.lacking.note(&self.activity.stderr);
            }
            self.note_missing(view, scene.event);
            self.silence.note(node, view, self.now);
            self.note_stop(node, view, scene.event);
        } else if let Some(loss) = scene.node.and_then(|node| loss_at(scene.world, node))
            && self.losses.backwards().all(|(_, known)| !Rc::ptr_eq(known, loss))
        {
            self.losses.push((scene.event, loss.clone()));
        }
        if let Some(deployment) = self.deployment.clone().filter(|_| self.result.is_none()) {
            let disturbed_before = self.disturbed;
            self.watch(&deployment, scene);
            self.note_flood(&deployment, scene);
            if self.stopped.is_empty() {
                self.note_end_of_recovery(&deployment, scene, disturbed_before);
                self.unreported.extend(self.watches.after(&deployment, scene, &self.activity));
            }
            let answers = self.answers;
            self.note_operations(&deployment, scene);
            self.count_own_requests(scene);
            if is_over(&deployment, scene.world) {
                self.conclude(&deployment, scene);
            } else if deployment.test.thorough && self.answers > answers && self.answers.is_power_of_two() {
                self.judge_so_far(&deployment, scene);
            }
        }
        if let Some(deployment) = &self.deployment
            && self.stopped.is_empty()
        {
            self.unreported.extend(self.answering.after(deployment, scene));
        }
        let Some(mut violation) = self.unreported.pop() else { return Ok(()) };
        // A stop's evidence begins with its reason, and any other ends with it.
        let evidence = &mut violation.evidence;
        let is_stop = violation.invariant == KEEPS_RUNNING;
        let reason = if is_stop { evidence.first_mut() } else { evidence.last_mut() };
        if let Some(reason) = reason {
            let mut text = Bilingual { en: reason.text.clone(), zh: reason.zh.clone() };
            if checks::demands_answers(violation.invariant)
                && let Some(deployment) = &self.deployment
                && let Some(cause) = self.silence.cause(reason.node, &deployment.module, self.now)
            {
                let node = deployment.address(reason.node);
                cause.add_to(&mut text, node);
                self.silent = Some(Rc::new((violation.invariant, node, cause)));
            }
            let stop = self.stopped.iter().find(|stop| is_stop && stop.node == reason.node);
            self.lacking.add_to(&mut text, stop.map_or(&[], |stop| &stop.stderr));
            *reason = Evidence::new(reason.node, reason.event, text);
        }
        Err(Violation { event: scene.event, ..violation })
    }

    fn limit_reached(&self) -> Option<&Bilingual> {
        self.limit.as_deref()
    }
    fn steps(&self) -> Option<u64> {
        Some(self.steps)
    }
}

impl Judge {
    fn count_work(&mut self, scene: &Scene<Program>, view: View) {
        if view.output > 0 && scene.trace.lines_of(scene.event).next().is_some() {
            self.steps += STEPS + view.output;
            self.bytes += view.output;
            self.count_instructions(view);
        }
        if self.bytes > MOST_MEGABYTES << 20 && self.limit.is_none() {
            self.limit = Some(Rc::new(told!(
                "a program's nodes can write {MOST_MEGABYTES} MB of messages, logs and files in one run",
                "一次运行中，程序的各节点最多写出 {MOST_MEGABYTES} MB 的消息、日志和文件"
            )));
        }
    }

    fn count_instructions(&mut self, view: View) {
        let Some(budget) = view.deployment.instruction_budget else { return };
        self.instructions += view.instructions;
        self.steps += view.instructions / INSTRUCTIONS_PER_STEP;
        if self.instructions > budget && self.limit.is_none() {
            let millions = budget / 1_000_000;
            self.limit = Some(Rc::new(told!(
                "the nodes have used up their budget of {millions} million instructions. Look for a busy loop, a very short timer, or data that is sent or saved far too often",
                "各节点用完了 {millions} 百万条指令的预算。请检查是否有忙循环、过短的定时器，或过于频繁地发送或保存数据"
            )));
        }
    }

    fn note_missing(&mut self, view: View, event: EventId) {
        let Some((_, reactions)) = view.executed else { return };
        let is_missing = |to: Address| matches!(to, Address::Service(_)) && view.deployment.id(to).is_none();
        for reaction in reactions {
            self.not_given.note(reaction, event);
            self.lacks_service |= reaction.messages.iter().any(|it| is_missing(it.message.dest));
        }
    }

    fn note_stop(&mut self, node: NodeId, view: View, event: EventId) {
        let Some(stop) = view.stop.filter(|_| self.stopped.iter().all(|known| known.node != node)) else { return };
        let name = view.deployment.address(node);
        let mut why = stop.reason();
        if stop.kind == StopKind::Silence
            && let Some(cause) = self.silence.cause(node, &view.deployment.module, self.now)
        {
            cause.add_to(&mut why, name);
        }
        let stderr = stop.log();
        if self.stopped.is_empty() {
            if view.deployment.module.is_javascript() {
                self.lacking.note_first_stop(&stderr, &view.deployment.module.bytes);
            }
            self.suspects = Rc::new(self.not_given.suspects(&self.error_of(stop, &view.deployment.module, event)));
            let quote = |line: &String| told!("logged: {line}", "日志：{line}");
            let facts = std::iter::once(why.clone()).chain(telling(&stderr).iter().map(quote));
            let evidence = facts.map(|fact| Evidence::new(node, event, fact)).collect();
            self.unreported.push(Violation { invariant: KEEPS_RUNNING, event, evidence });
        }
        let reason = told!([why], "{name} {why}", "{name} {why}");
        Rc::make_mut(&mut self.stopped).push(Stopped { node, reason, stderr });
    }

    fn error_of(&self, stop: &Stop, module: &Module, event: EventId) -> NodeError {
        // What it logged in earlier events did not stop it. But a node that is stopped for its silence says nothing at that time.
        let mut lines = Vec::from_iter(self.activity.stderr.iter().map(|line| &**line));
        if stop.kind == StopKind::Silence {
            lines.extend(stop.stderr.iter().map(String::as_str));
        }
        lines.retain(|line| !shows_state(line));
        let exit = (stop.kind == StopKind::Exit).then_some(event);
        let code = throwing_code(&stop.stderr, &module.bytes).unwrap_or_default();
        NodeError { text: lines.join("\n"), code, is_early: !self.history.backwards().any(is_served), exit }
    }

    /// What the nodes were not given, if that may be why the test does not hold.
    fn suspects(&self, report: &Report) -> Vec<Missing> {
        if !self.stopped.is_empty() {
            return self.suspects.to_vec();
        }
        let Some((_, _, records)) = self.result.as_deref() else { return Vec::new() };
        let operations = report.findings.iter().filter(|it| it.holds != Some(true)).flat_map(|it| &it.operations);
        for record in operations.filter_map(|place| records.get(*place)) {
            if let Some((_, Outcome::Failed(error) | Outcome::Indefinite(error))) = &record.completed {
                let is_early = !records.iter().any(is_served);
                let error = NodeError { text: error.text().to_owned(), code: String::new(), is_early, exit: None };
                return self.not_given.suspects(&error);
            }
        }
        Vec::new()
    }

    /// A flood ends the run, because it would never end by itself.
    fn note_flood(&mut self, deployment: &Deployment, scene: &Scene<Program>) {
        let flood = self.limit.is_none().then(|| self.flood.after(deployment, scene, &self.activity));
        let Some((node, why)) = flood.flatten() else { return };
        let (name, event) = (deployment.address(node), scene.event);
        let reason = told!([why], "{name} {why}", "{name} {why}");
        self.unreported.push(Violation {
            invariant: BOUNDED.name,
            event,
            evidence: vec![Evidence::new(node, event, why)],
        });
        Rc::make_mut(&mut self.stopped).push(Stopped { node, reason, stderr: Vec::new() });
        self.limit = Some(Rc::new(told!("the nodes flood the network", "各节点淹没了网络")));
    }

    /// Counts the event's messages, and notes whether it disturbs the recovery.
    fn watch(&mut self, deployment: &Deployment, scene: &Scene<Program>) {
        for (_, message) in scene.trace.sent_by(scene.event).filter(|(_, message)| message.name.copy == 0) {
            self.traffic.count(deployment.address(message.name.from), deployment.address(message.name.to));
        }
        let Some(row) = scene.trace.event(scene.event) else { return };
        // A request of the user's own counts as a fault.
        let op = scene.history.invoked_in(scene.event).and_then(|it| it.op.op());
        let disturbs = match row.what {
            What::Fault(_) => op.is_none_or(|op| !op.is_final()),
            What::Deliver(id) => scene.trace.message(id).is_some_and(|it| is_late(deployment, row.at.since(it.sent))),
            What::Boot | What::Timer(_) | What::Durable => false,
        };
        if matches!(row.what, What::Fault(_)) && op.is_none() {
            self.last_fault = Some(row.at);
        }
        if disturbs {
            self.disturbed = row.at;
        }
    }

    /// Has the user's `eventually` judged, if this is the first event after the recovery.
    fn note_end_of_recovery(&mut self, deployment: &Deployment, scene: &Scene<Program>, disturbed_before: Time) {
        if self.is_recovery_over || scene.world.now() < deployment.recovered_by() {
            return;
        }
        self.is_recovery_over = true;
        // The final reads of a store are ordinary requests, and this may be the first of them.
        let is_request = scene.history.invoked_in(scene.event).is_some();
        let disturbed = if is_request { disturbed_before } else { self.disturbed };
        let was_calm = has_recovered(deployment, scene.world, disturbed);
        self.unreported.extend(self.watches.after_recovery(deployment, scene, was_calm));
    }

    fn count_own_requests(&mut self, Scene { history, event, .. }: &Scene<Program>) {
        self.own_requests += u32::from(history.invoked_in(*event).is_some_and(|it| it.op.op().is_none()));
        for request in history.answered_in(*event) {
            self.own_errors += u32::from(matches!(&request.answer, Some((.., Answer::Own(reply))) if is_error(reply)));
        }
    }

    fn note_operations(&mut self, deployment: &Deployment, scene: &Scene<Program>) {
        let moment = |event: EventId, at: Time| Moment { order: event.0.into(), at: at.0 / 1_000 };
        for operation in scene.history.invoked_in(scene.event).into_iter().chain(scene.history.answered_in(scene.event))
        {
            let Address::Client(client) = deployment.address(operation.node) else { continue };
            let Some(op) = operation.op.op().cloned() else { continue };
            let completed = match &operation.answer {
                Some((event, at, Answer::Workload(_, outcome))) if *event == scene.event => {
                    Some((moment(*event, *at), outcome.clone()))
                }
                _ => None,
            };
            let invoked = moment(operation.invoked.0, operation.invoked.1);
            self.answers += u32::from(completed.as_ref().is_some_and(|(_, outcome)| *outcome != Outcome::Skipped));
            self.history.push(Record { client, op, invoked, completed });
        }
    }

    /// The operations in the order of invocation, each as it was last noted.
    fn records(&self) -> Vec<Record> {
        let mut records = BTreeMap::new();
        for record in self.history.backwards() {
            records.entry(record.invoked).or_insert_with(|| record.clone());
        }
        records.into_values().collect()
    }

    /// Final reads are left out, because nobody knows yet whether they count.
    fn records_so_far(&self) -> Vec<Record> {
        self.records().into_iter().filter(|record| !record.op.is_final()).collect()
    }

    fn judge_so_far(&mut self, deployment: &Deployment, scene: &Scene<Program>) {
        if self.failed_early.is_some() {
            return;
        }
        let (records, mut test) = (self.records_so_far(), deployment.test.clone());
        // Later answers can still make up for a share that is too small.
        test.availability = None;
        if let Some(finding) = maelstrom::judge(&test, &records).failure() {
            self.failed_early = Some(finding.property);
            self.unreported.push(violation(deployment, finding, &records, (scene.node, scene.event)));
        }
    }

    fn conclude(&mut self, deployment: &Deployment, scene: &Scene<Program>) {
        let mut records = self.records();
        let world = scene.world;
        let has_recovered = has_recovered(deployment, world, self.disturbed);
        if !is_whole(world) {
            self.last_fault = Some(world.now());
        }
        let ignores_reads = records.iter().any(|record| record.op.is_final()) && !has_recovered;
        records.retain(|record| !(ignores_reads && record.op.is_final()));
        let (mut report, statistics) = self.results(deployment, &records);
        self.doubt_set_up(&mut report, deployment, world);
        if ignores_reads {
            let limit = Span::micros(deployment.test.time_limit);
            report.remarks.insert(0, told!(
                "the final reads do not count, because a fault or a request came after the time limit of {limit}, or a fault lasted beyond it",
                "最终读取不算数：时限 {limit} 之后仍有故障或请求，或有故障持续到时限之后"
            ));
        }
        let is_news = |it: &&Finding| it.holds == Some(false) && Some(it.property) != self.failed_early;
        let failures = report.findings.iter().rev().filter(is_news);
        self.unreported
            .extend(failures.map(|finding| violation(deployment, finding, &records, (scene.node, scene.event))));
        self.result = Some(Rc::new((report, statistics, records)));
    }

    fn results(
        &self,
        Deployment { module, test, checks, invariants, .. }: &Deployment,
        records: &[Record],
    ) -> (Report, Statistics) {
        // The settings know only the nemesis's faults. Those of people and searches excuse a silent node, too.
        let mut as_played = test.clone();
        as_played.repairs.extend(self.last_fault.map(|at| at.0 / 1_000));
        let judge = if checks.serves_within.is_some() { judge_excusing_outages } else { maelstrom::judge };
        let mut report = judge(&as_played, records);
        for finding in report.findings.iter_mut().filter(|it| it.holds != Some(true)) {
            if let Some(node) = silent_node(test, finding, records)
                && let Some(cause) = self.silence.cause(NodeId(node as u16), module, self.now)
            {
                cause.add_to(&mut finding.sentence, Address::Node(node));
            }
        }
        report.remarks.extend(checks.never_due(test));
        if let Judge { own_requests: sent @ 1.., own_errors, .. } = self {
            report.remarks.push(told!(
                "requests of your own: {sent} ({own_errors} got an error)",
                "自定义请求：{sent} 个（{own_errors} 个得到错误响应）"
            ));
        }
        let has_invariants = invariants.iter().any(|it| it.when != When::Sometimes);
        if test.workload.is_none() && !has_invariants && !checks.has_leaders() {
            report.remarks.push(told!(
                "the test has no workload and no invariant, so it only checks that the nodes keep running",
                "该测试没有工作负载，也没有不变式，因此只检查节点是否持续运行"
            ));
        }
        let duplicates = report.findings.iter().find(|it| it.property == "unique" && it.holds == Some(false));
        if duplicates.is_some_and(|it| may_hold_process_id(it, records)) && module.is_go() {
            report.remarks.push(crate::reasons::same_process_id());
        }
        (report, Statistics::of(test, records, self.traffic))
    }

    /// A short test may end before a node's time for its set-up has run out. That explains why the node served nobody.
    fn doubt_set_up(&self, report: &mut Report, deployment: &Deployment, world: &World<Program>) {
        let waiting = world.ids().find_map(|id| Some((id, world.view(id)?.setting_up?)));
        let Some((node, op)) = waiting.filter(|_| report.holds().is_none()) else { return };
        let name = deployment.address(node);
        let why = reasons::not_set_up(op.name(), None);
        let mut sentence = told!([why], "{name} {why}", "{name} {why}");
        if let Some(cause) = self.silence.cause(node, &deployment.module, self.now) {
            cause.add_to(&mut sentence, name);
        }
        (report.findings[0].holds, report.findings[0].sentence) = (None, sentence);
    }
}

fn runs_a_handler(scene: &Scene<Program>) -> bool {
    let is_input =
        scene.trace.event(scene.event).is_some_and(|row| matches!(row.what, What::Deliver(_) | What::Timer(_)));
    // A request never reaches a paused node.
    is_input || scene.history.invoked_in(scene.event).is_some_and(|it| scene.world.condition(it.node) == Condition::Up)
}

/// The node of the first operation of a finding that got no answer at all.
pub fn silent_node(test: &Test, finding: &Finding, records: &[Record]) -> Option<u32> {
    let mut operations = finding.operations.iter().filter_map(|place| records.get(*place));
    let record = operations.find(|record| matches!(record.completed, Some((_, Outcome::Timeout))))?;
    Some(test.node_of(record.client))
}

fn is_served(record: &Record) -> bool {
    record.completed.as_ref().is_some_and(|(_, outcome)| outcome.serves(&record.op))
}

/// Whether an id that was given out twice has the digit of Go's constant process id.
fn may_hold_process_id(duplicates: &Finding, records: &[Record]) -> bool {
    let first = duplicates.operations.first().and_then(|place| records.get(*place)?.completed.as_ref());
    matches!(first, Some((_, Outcome::Ok(answer))) if answer.field("id").is_some_and(|id| id.contains('3')))
}

/// The lines of a standard error that tell most: from a panic's message on, or else the last.
fn telling(stderr: &[String]) -> &[String] {
    let from = Panic::first_line(stderr).unwrap_or(stderr.len().saturating_sub(QUOTED_LINES));
    &stderr[from..stderr.len().min(from + QUOTED_LINES)]
}

/// Whether a message that takes so long could explain why nodes have not converged.
fn is_late(deployment: &Deployment, took: Span) -> bool {
    took > Span::micros(deployment.test.recovery / 2).max(Span::secs(1))
}

/// Whether the nodes have been left in peace since the time limit. `disturbed` is the time of the latest disturbance.
fn has_recovered(deployment: &Deployment, world: &World<Program>, disturbed: Time) -> bool {
    disturbed <= Time::ZERO + Span::micros(deployment.test.time_limit)
        && is_whole(world)
        && !world.in_flight().any(|(_, mail)| is_late(deployment, world.now().since(mail.sent)))
}

fn is_over(deployment: &Deployment, world: &World<Program>) -> bool {
    let waits = || world.ids().any(|id| world.view(id).is_some_and(|view| view.is_waiting));
    let latest = Time::ZERO + Span::micros(deployment.test.duration());
    world.now() > deployment.last_request() && (world.now() > latest || !waits())
}

/// Whether every process runs, and every link carries at least some messages.
fn is_whole(world: &World<Program>) -> bool {
    let (network, carries) = (world.network(), |link: &Link| link.loss != Ratio::ONE);
    let nodes = || {
        world
            .ids()
            .filter(|id| world.view(*id).is_some_and(|view| matches!(view.deployment.address(*id), Address::Node(_))))
    };
    world.ids().all(|id| world.condition(id) == Condition::Up)
        && network.cut.is_empty()
        && nodes().all(|node| !network.severed(NodeId(0), node))
        && carries(&network.link)
        && network.special.values().all(carries)
}

/// A finding with the operations that show it, and then its sentence.
fn violation(
    deployment: &Deployment,
    finding: &Finding,
    records: &[Record],
    (here, now): (Option<NodeId>, EventId),
) -> Violation {
    let fact = |Record { client, op, invoked, completed }: &Record| {
        let (moment, outcome) = completed.as_ref().map_or((invoked, &Outcome::Timeout), |(at, outcome)| (at, outcome));
        let (node, outcome) = (deployment.test.node_of(*client), outcome.describe(op));
        let op = as_received(op);
        let text = told!([outcome], "asked n{node}: {op} → {outcome}", "请求 n{node}：{op} → {outcome}");
        Some(Evidence::new(deployment.id(Address::Client(*client))?, EventId(moment.order as u32), text))
    };
    let mut evidence: Vec<_> = finding.operations.iter().filter_map(|place| fact(records.get(*place)?)).collect();
    Evidence::sort(&mut evidence);
    let (node, event) = evidence.last().map_or((here.unwrap_or(NodeId(0)), now), |it| (it.node, it.event));
    let sentence = &finding.sentence;
    evidence.push(Evidence::new(node, event, told!([sentence], "shows that {sentence}", "表明：{sentence}")));
    Violation { invariant: finding.property, event: now, evidence }
}
