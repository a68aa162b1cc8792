//! A node that runs the program. It sets the program up by itself, so a restart needs no client, and no fault of the
//! network can keep `init` from it.
//!
//! It sends `init` and `topology` at every start, and holds clients' requests back until the program has answered them.

use super::{Settings, arm, send, skip};
use crate::about::{Line, NODE, STOPPED};
use crate::activity::Activity;
use crate::crash::{Durable, Handler};
use crate::deployment::Deployment;
use crate::execution::Execution;
use crate::execution::files::Files;
use crate::execution::reaction::{Reaction, Stop, StopKind};
use crate::letter::{self, Letter};
use crate::own_request::msg_id;
use crate::protocol::{Program, Timer, View, WAKE_TIMER};
use crate::reasons;
use crate::request::{Answer, Request};
use crate::shown::Shown;
use netsplit_maelstrom::{Address, Body, Client, Message, Outcome, Step};
use netsplit_sim::card::{Card, Item, Row, words};
use netsplit_sim::{Bilingual, CrashMode, Cx, Face, Fixed, NodeId, OpId, Process, Span, Time};
use netsplit_wasi_types::shortened;
use serde::ser::{Serialize, SerializeMap, Serializer};
use std::collections::{BTreeMap, VecDeque};
use std::hash::{Hash, Hasher};
use std::rc::Rc;
use std::sync::Arc;

/// The key of a node's state under which the lines of standard error of its latest event stand. Scripts have the same.
pub const PRINTED: &str = "print output";
/// A node keeps so many of its last lines, and its card shows so many.
const KEPT_LINES: usize = 12;
const SHOWN_LINES: usize = 2;
/// The answers that tell what a node holds.
const READS: [&str; 3] = ["read_ok", "poll_ok", "txn_ok"];
/// With a fast clock, a shorter sleep might take no time at all.
const SHORTEST_SLEEP: Span = Span::micros(1);

#[derive(Clone)]
pub(crate) struct Node {
    deployment: Settings,
    execution: Execution,
    durable: Durable,
    /// The files before the latest event.
    files_before: Files,
    stage: Stage,
    /// What the program gets as soon as it is set up: the requests of clients.
    held: VecDeque<Message>,
    /// The requests of the user's own that the program has not answered, each with its `msg_id`.
    unanswered: Rc<BTreeMap<u64, OpId>>,
    /// The time for which [`Timer::Wake`] is armed.
    wake_at: Option<u64>,
    /// What the program did in the latest event.
    latest: Vec<Arc<Reaction>>,
    activity: Activity,
    last_lines: VecDeque<Arc<str>>,
    last_read: Option<Body>,
    shown: Option<Shown>,
}

#[derive(Clone, Hash)]
enum Stage {
    Booted,
    /// The client waits for the answer to this request of the test's set-up.
    SettingUp(Client, u8),
    Running,
    Stopped(Arc<Stop>),
}

impl Node {
    /// Runs an event: starts the program if need be, gives it the input, and then all that it is ready for.
    fn handle(&mut self, input: Option<Option<Message>>, cx: &mut Cx<Program>) {
        self.latest.clear();
        self.files_before = self.durable.files.clone();
        let mut inputs = VecDeque::new();
        if let Stage::Booted = self.stage {
            cx.line(Line::Start);
            cx.cancel_timer(Timer::Begin);
            let client = Client::new(self.deployment.test.set_up_client(), cx.me.0.into());
            inputs.extend(self.set_up(client, 0, cx).map(Some));
        }
        inputs.extend(input);
        while let Some(input) = match self.stage {
            Stage::Stopped(_) => None,
            Stage::Running => inputs.pop_front().or_else(|| self.held.pop_front().map(Some)),
            _ => inputs.pop_front(),
        } {
            let Some(reaction) = self.execution.step(&self.deployment, (cx.counted(), cx.clock()), input) else {
                return;
            };
            self.carry_out(&reaction, &mut inputs, cx);
            self.latest.push(reaction);
        }
    }

    /// Other nodes and services are heard at once, because a program may need them to answer `init`.
    fn receive(&mut self, message: Message, cx: &mut Cx<Program>) {
        self.activity = Activity::receiving(&message);
        match self.stage {
            Stage::Stopped(_) => self.handle(None, cx),
            Stage::Booted | Stage::SettingUp(..) if matches!(message.src, Address::Client(_)) => {
                self.held.push_back(message);
                self.handle(None, cx);
            }
            _ => {
                cx.line(Line::Read);
                self.handle(Some(Some(message)), cx);
            }
        }
    }

    /// The nth request of the set-up; nothing if that is complete.
    fn set_up(&mut self, mut client: Client, nth: u8, cx: &mut Cx<Program>) -> Option<Message> {
        let test = &self.deployment.test;
        let Some(op) = test.set_up().get(usize::from(nth)) else {
            cx.cancel_timer(Timer::Answer);
            self.stage = Stage::Running;
            return None;
        };
        arm(Timer::Answer, Span::micros(test.timeout(op)), cx);
        let Step::Send(request) = client.start(test, op.clone()) else { return None };
        self.stage = Stage::SettingUp(client, nth);
        Some(request)
    }

    /// Ends the pending request of the set-up, and returns the next one.
    fn conclude(&mut self, outcome: &Outcome, cx: &mut Cx<Program>) -> Option<Message> {
        let Stage::SettingUp(client, nth) = &self.stage else { return None };
        if outcome.is_ok() {
            return self.set_up(client.clone(), nth + 1, cx);
        }
        let op = &self.deployment.test.set_up()[usize::from(*nth)];
        if *outcome == Outcome::Timeout {
            self.stop(reasons::not_set_up(op.name(), None), &[], StopKind::Silence, cx);
        } else {
            self.stop(reasons::not_set_up(op.name(), Some(outcome.describe(op))), &[], StopKind::Other, cx);
        }
        None
    }

    fn carry_out(&mut self, reaction: &Reaction, inputs: &mut VecDeque<Option<Message>>, cx: &mut Cx<Program>) {
        self.durable.files.change(reaction);
        self.activity.stderr.extend(reaction.stderr.iter().cloned());
        let mut has_printed = false;
        for line in &reaction.stderr {
            if let Some(shown) = Shown::of(line) {
                self.shown = Some(shown);
            } else {
                has_printed = true;
                self.last_lines.push_back(line.clone());
            }
        }
        if has_printed {
            cx.line(Line::Print);
            self.last_lines.drain(..self.last_lines.len().saturating_sub(KEPT_LINES));
        }
        let mut has_sent = false;
        for envelope in &reaction.messages {
            let Message { dest, body, .. } = &envelope.message;
            match (self.deployment.id(*dest), dest, &mut self.stage) {
                (.., Stage::Stopped(_)) => return,
                (Some(_), ..) => {
                    if matches!(dest, Address::Client(_)) && READS.contains(&&*envelope.kind) {
                        self.last_read = Some(body.clone());
                    }
                    has_sent = true;
                    send(&self.deployment, envelope.clone(), &mut self.activity, cx);
                }
                (None, Address::Service(kind), _) => {
                    self.stop(reasons::no_service(kind.name(), self.deployment.is_lab), &[], StopKind::Other, cx);
                }
                (None, _, Stage::SettingUp(client, _)) => {
                    if let Some(Step::Done(outcome)) = client.receive(&self.deployment.test, body) {
                        inputs.extend(self.conclude(&outcome, cx).map(Some));
                    }
                }
                (None, ..) => {
                    if let Some(id) = body.in_reply_to().and_then(|it| Rc::make_mut(&mut self.unanswered).remove(&it)) {
                        cx.reply(id, Answer::Own(body.clone()));
                    }
                }
            }
        }
        if has_sent {
            cx.line(Line::Send);
        }
        match (&reaction.stop, &self.stage) {
            (_, Stage::Stopped(_)) => {}
            (Some(stop), _) => self.stop(stop.reason(), &stop.stderr, stop.kind, cx),
            (None, _) => self.sleep_until(reaction.wake_at, cx),
        }
    }

    fn sleep_until(&mut self, wake_at: Option<u64>, cx: &mut Cx<Program>) {
        if std::mem::replace(&mut self.wake_at, wake_at) == wake_at {
            return;
        }
        match wake_at {
            Some(at) => arm(Timer::Wake, (Span(at) - cx.counted()).max(SHORTEST_SLEEP), cx),
            None => cx.cancel_timer(Timer::Wake),
        }
    }

    /// `stderr` is the end of its standard error, if the interpreter knows more than the last lines.
    fn stop(&mut self, reason: Bilingual, stderr: &[String], kind: StopKind, cx: &mut Cx<Program>) {
        cx.line(Line::Stop);
        cx.cancel_timer(Timer::Wake);
        cx.cancel_timer(Timer::Answer);
        let stderr = if stderr.is_empty() { self.lines().collect() } else { stderr.to_vec() };
        self.stage = Stage::Stopped(Stop::new(reason, stderr, kind));
        self.held.clear();
    }

    fn lines(&self) -> impl DoubleEndedIterator<Item = String> {
        self.last_lines.iter().map(|line| shortened(line, 300))
    }

    fn handler(&self) -> Option<Handler<'_>> {
        self.stopped().is_none().then_some(Handler {
            deployment: &self.deployment,
            files_before: &self.files_before,
            files: &self.durable.files,
            reactions: &self.latest,
        })
    }

    fn stopped(&self) -> Option<&Stop> {
        if let Stage::Stopped(stop) = &self.stage { Some(stop) } else { None }
    }
}

impl Process<Program> for Node {
    type Config = Arc<Deployment>;
    type Disk = Durable;

    fn boot(deployment: &Arc<Arc<Deployment>>, durable: Durable, cx: &mut Cx<Program>) -> Node {
        let files = durable.files.or_given(&deployment.launch.disk);
        arm(Timer::Begin, Span::ZERO, cx);
        Node {
            deployment: Fixed::new(deployment),
            execution: Execution::new(deployment, cx.choose(u64::MAX), &files),
            files_before: files.clone(),
            durable: Durable { files, loss: None },
            stage: Stage::Booted,
            held: VecDeque::new(),
            unanswered: Rc::default(),
            wake_at: None,
            latest: Vec::new(),
            activity: Activity::default(),
            last_lines: VecDeque::new(),
            last_read: None,
            shown: None,
        }
    }

    fn on_msg(&mut self, _from: NodeId, letter: Letter, cx: &mut Cx<Program>) {
        self.receive(letter.envelope.message, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Cx<Program>) {
        self.activity = Activity::default();
        if timer == Timer::Wake {
            cx.line(Line::Wake);
            self.wake_at = None;
        }
        self.handle((timer == Timer::Wake).then_some(None), cx);
        if let (Timer::Answer, Stage::SettingUp(client, _)) = (timer, &mut self.stage)
            && let Some(outcome) = client.time_out()
        {
            self.conclude(&outcome, cx);
        }
    }

    fn on_op(&mut self, id: OpId, request: Request, cx: &mut Cx<Program>) {
        if let Request::Own(own) = &request {
            Rc::make_mut(&mut self.unanswered).insert(msg_id(id), id);
            let src = Address::Client(self.deployment.test.set_up_client());
            return self.receive(Message { src, dest: self.deployment.address(cx.me), body: own.body(id) }, cx);
        }
        self.latest.clear();
        self.activity = Activity::default();
        skip(id, request, cx);
    }

    fn disk(&self) -> &Durable {
        &self.durable
    }

    fn crashed(&self, mode: CrashMode, can_unsend: bool) -> Option<(Durable, usize)> {
        let (files, loss) = self.handler()?.crash(mode, can_unsend);
        let unsent = loss.unsent.len();
        Some((Durable { files, loss: Some(Rc::new(loss)) }, unsent))
    }

    fn view(&self) -> View<'_> {
        let output = self.latest.iter().map(|reaction| reaction.bytes).sum();
        let instructions = self.latest.iter().map(|reaction| reaction.instructions).sum();
        let setting_up = if let Stage::SettingUp(client, _) = &self.stage { client.op() } else { None };
        let (stop, shown) = (self.stopped(), self.shown.as_ref());
        let executed = Some((&self.execution, &self.latest[..]));
        View {
            setting_up,
            stop,
            shown,
            output,
            instructions,
            executed,
            handler: self.handler(),
            ..View::idle(&self.deployment, &self.activity)
        }
    }

    fn face(&self) -> Face {
        let role = if self.stopped().is_some() { STOPPED } else { NODE };
        let prominence = self.shown.as_ref().filter(|_| role == NODE).map(Shown::prominence).unwrap_or_default();
        Face { role, prominence, ring: Some(WAKE_TIMER), ..Face::default() }.noting(self.stopped().map(Stop::reason))
    }

    fn card(&self, _me: NodeId, _clock: Time, _counted: Span) -> Option<Card> {
        let stop = self.stopped().map(|stop| {
            let Bilingual { en, zh } = stop.reason();
            let reason = Bilingual { en: shortened(&en, 32), zh: shortened(&zh, 16) };
            Row::new(words("stopped", "已停止"), [Item::no(reason)])
        });
        if let Some(shown) = &self.shown {
            return Some(Card::new(stop.into_iter().chain(shown.rows())));
        }
        let read = self.last_read.as_ref().map(|body| Row::new(words("read", "读到"), letter::items(body)));
        // The latest line comes first, because a small card leaves out its last rows.
        let lines = self.last_lines.iter().rev().take(SHOWN_LINES).map(|line| {
            let text = shortened(without_date(line), 32);
            Row::new(words("log", "日志"), [Item::note(Bilingual { zh: text.clone(), en: text })])
        });
        Some(Card::new(stop.into_iter().chain(read).chain(lines)))
    }

    fn disk_card(_: &Arc<Deployment>, _: &Durable) -> Option<Card> {
        Some(Card::default())
    }
}

/// A line without the date and time that loggers put first. They would fill the card.
fn without_date(mut line: &str) -> &str {
    let is_date = |word: &str| word.len() >= 8 && word.chars().all(|it| it.is_ascii_digit() || "/:.-+TZ".contains(it));
    while let Some((_, rest)) = line.split_once(' ').filter(|(word, _)| is_date(word)) {
        line = rest;
    }
    line
}

/// The rest follows from the inputs.
impl Hash for Node {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.execution, &self.durable, &self.stage, &self.held).hash(state);
        self.latest.iter().for_each(|reaction| reaction.digest.hash(state));
    }
}

impl Serialize for Node {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let printed = &self.activity.stderr;
        let lines = self.stopped().map_or_else(|| self.lines().collect(), Stop::log);
        let read = self.last_read.as_ref().map(letter::fields);
        let mut all =
            serializer.serialize_map(Some(3 + usize::from(self.shown.is_some()) + usize::from(!printed.is_empty())))?;
        all.serialize_entry("stopped", &self.stopped().map(|stop| stop.reason().en))?;
        if let Some(shown) = &self.shown {
            all.serialize_entry("state", &shown.json())?;
        }
        all.serialize_entry("read", &read)?;
        all.serialize_entry("log", &lines)?;
        if !printed.is_empty() {
            all.serialize_entry(PRINTED, printed)?;
        }
        all.end()
    }
}
