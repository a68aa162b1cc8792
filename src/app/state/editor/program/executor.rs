//! The page's handle to the worker that executes a program ahead of the page.

use crate::app::browser::worker_client::{WorkerClient, WorkerMessage};
use crate::app::state::editor::run_code::RunCode;
use crate::locale::ErrorMessage;
use crate::worker::{ExecutionNews, Goal, News, Order, TestOutcome, WorkerError};
use netsplit_program::Digest;
use netsplit_program::javascript::is_bundle;
use netsplit_run::{Cursor, Session, program};
use netsplit_sim::{Span, Time};
use netsplit_text::{told, words};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Beyond the end of its scenario, a run is executed so far ahead of the cursor.
const AHEAD: Span = Span::secs(10);

/// A worker and its order.
#[derive(Default)]
pub(crate) struct Executor {
    client: Option<WorkerClient>,
    order: Option<Order>,
    orders: u32,
    /// How far the run under way has come, and of how much; nothing when the order is done.
    progress: Option<(Time, Time)>,
    /// Whether the worker waits for the interpreter to be built.
    awaits_interpreter: bool,
    /// Why the order cannot be done.
    failure: Option<ErrorMessage>,
    /// How the test of the order's first run ends.
    outcome: Option<TestOutcome>,
    /// The code of that run's events. It stays if the next order only plays the run further.
    code: Option<Rc<RunCode>>,
}

impl Executor {
    /// How far the worker has come, and of how much; nothing if it is idle.
    pub fn progress(&self) -> Option<(Time, Time)> {
        self.progress
    }
    /// Whether the worker waits for the interpreter to be built.
    pub fn awaits_interpreter(&self) -> bool {
        self.awaits_interpreter
    }
    /// Why the latest order has failed.
    pub fn failure(&self) -> Option<&ErrorMessage> {
        self.failure.as_ref()
    }
    /// How the test of a run ends, if that is the first run of the order.
    pub fn outcome(&self, session: &dyn Session) -> Option<&TestOutcome> {
        self.outcome
            .as_ref()
            .filter(|_| self.order.iter().filter_map(|it| it.goals.first()).any(|it| it.is_of(session)))
    }
    /// The code that ran in the first run of the order, as far as it is known.
    pub fn code(&self) -> Option<&Rc<RunCode>> {
        self.code.as_ref()
    }
    /// Whether it has an order, done or not.
    pub fn has_order(&self) -> bool {
        self.order.is_some()
    }
    /// Ends the worker.
    pub fn stop(&mut self) {
        *self = Executor::default();
    }

    /// Has these runs of a program executed, in place of those before.
    pub fn order(&mut self, program: Digest, goals: Vec<Goal>) {
        // All nodes in JavaScript share their runtime, which takes longer to load than most tests take to run.
        let is_source = |digest| program::program_bytes(digest).is_some_and(|bytes| is_bundle(&bytes));
        let fits = |order: &Order| order.program == program || is_source(order.program) && is_source(program);
        if !self.order.as_ref().is_some_and(fits) || self.client.is_none() {
            self.client = WorkerClient::spawn();
            self.awaits_interpreter = false;
        }
        self.orders += 1;
        self.progress = Some((Time::ZERO, goals.first().map_or(Time::ZERO, |goal| goal.to.time)));
        (self.failure, self.outcome) = (None, None);
        let is_first = |run: &Goal| {
            goals.first().is_some_and(|it| it.interventions == run.interventions && it.scenario == run.scenario)
        };
        self.code.take_if(|code| !is_first(&code.run));
        let order = self.order.insert(Order { number: self.orders, program, goals });
        match &mut self.client {
            Some(client) => client.order(order),
            None => self.fail(NO_WORKER.into()),
        }
    }

    /// Has the runs that the page shows executed, unless the order covers them. True if there is something new.
    pub fn follow(&mut self, program: Digest, sessions: &[&dyn Session]) -> bool {
        let is_done = self.progress.is_none() && self.failure.is_none();
        let goals = self.order.iter().flat_map(|order| &order.goals);
        // Only the first run is traced.
        let is_traced = goals.clone().zip(sessions).take(1).all(|(goal, session)| covers(goal, *session, is_done));
        if !is_traced || !sessions.iter().all(|session| goals.clone().any(|goal| covers(goal, *session, is_done))) {
            self.order(program, sessions.iter().map(|session| goal(*session)).collect());
            return true;
        }
        let is_stuck = is_done && sessions.iter().any(|session| session.awaited().is_some());
        if is_stuck {
            self.break_down("its run is not that of the page");
        }
        is_stuck
    }

    /// Hands the worker's outputs to the page's runs; true if it has said anything.
    pub fn listen(&mut self) -> bool {
        let messages = self.client.as_mut().map(WorkerClient::listen).unwrap_or_default();
        let has_news = !messages.is_empty();
        for message in messages {
            match message {
                WorkerMessage::News(News::Execution(news)) => self.hear(news),
                WorkerMessage::News(News::AwaitsInterpreter(is_waiting)) => self.awaits_interpreter = is_waiting,
                WorkerMessage::Failed(WorkerError::Exception(reason)) => self.break_down(&reason),
                WorkerMessage::Failed(error) => self.fail(error.into()),
                WorkerMessage::News(_) | WorkerMessage::Done => {}
            }
        }
        has_news
    }

    fn hear(&mut self, news: ExecutionNews) {
        match news {
            ExecutionNews::Traced { order, code } => {
                if let Some(run) = self.order.as_ref().filter(|it| it.number == order).and_then(|it| it.goals.first()) {
                    let empty = || Rc::new(RunCode { run: run.clone(), events: BTreeMap::new() });
                    Rc::make_mut(self.code.get_or_insert_with(empty)).events.extend(code);
                }
            }
            ExecutionNews::Executed { order, outputs, reached, of, outcome, is_done } => {
                // Those of an earlier order count, too: the worker sends each output once.
                program::remember(outputs);
                if order == self.orders {
                    self.progress = (!is_done).then_some((reached, of));
                    self.outcome = outcome;
                }
            }
        }
    }

    /// The worker has failed for a reason in English.
    fn break_down(&mut self, reason: &str) {
        self.fail(told!("The program could not be run: {reason}", "无法运行程序：{reason}").into());
    }

    fn fail(&mut self, reason: ErrorMessage) {
        self.failure.get_or_insert(reason);
        (self.client, self.progress) = (None, None);
        self.awaits_interpreter = false;
    }
}

const NO_WORKER: netsplit_text::Words = words(
    "This browser starts no web workers, so it cannot run a program.",
    "此浏览器无法启动 Web Worker，因此不能运行程序。",
);

/// How far a run must be executed: to its end, and beyond that as far as somebody has asked.
fn needed(session: &dyn Session) -> Cursor {
    let (here, end) = (session.cursor(), session.scenario().until);
    match session.awaited() {
        Some(to) => Cursor { events: to.events.max(here.events + 1), time: to.time.max(end) },
        None => Cursor { events: 0, time: here.time.max(end) },
    }
}

/// Which events lie before a goal's time is known only when the order is done.
fn covers(goal: &Goal, session: &dyn Session, is_done: bool) -> bool {
    let to = needed(session);
    goal.to.time >= to.time && (!is_done || goal.to.events >= to.events) && goal.is_of(session)
}

fn goal(session: &dyn Session) -> Goal {
    let mut to = needed(session);
    if to.time > session.scenario().until {
        to.time += AHEAD;
    }
    Goal { scenario: session.scenario().clone(), interventions: session.interventions().to_vec(), to }
}
