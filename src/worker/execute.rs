//! Executes a program for the page: plays its runs here, and sends what the program answered. The page then plays the same runs
//! from those outputs. Only when it has them all is the first run replayed, to find the code that ran in each event.

use super::engine::{EngineModule, connect};
use super::error::WorkerError;
use super::news::{News, Pace, outcome, tell};
use super::test_outcome::TestOutcome;
use js_sys::{Date, Function, JsString};
use netsplit_parts::export;
use netsplit_program::javascript::is_current_runtime;
use netsplit_program::{Digest, EventCode, Outputs, Tracer, add_runtime};
use netsplit_run::{Cursor, Progress, Recorded, Scenario, Session, Tree, Unplayable, open_unhashed, program};
use netsplit_sim::{EventId, Planned, Time};
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use std::collections::BTreeMap;
use wasm_bindgen::prelude::*;

/// After so many milliseconds the worker reports, and looks whether the page wants something else.
const SLICE: f64 = 120.0;
/// While it traces, it looks more often: an edit must not wait for that.
const TRACING_SLICE: f64 = 10.0;

/// The runs that the page wants to play.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Order {
    /// Reports name it, so that the page knows those of an earlier order.
    pub number: u32,
    /// Their program. An order without goals only loads it.
    pub program: Digest,
    /// The runs, in the order in which they are played.
    pub goals: Vec<Goal>,
}

/// A run, and how far to play it.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Goal {
    /// Its scenario.
    pub scenario: Scenario,
    /// What people did.
    pub interventions: Vec<Planned<Tree>>,
    /// It is played until it has both so many events and this time.
    pub to: Cursor,
}

impl Goal {
    /// Whether a session plays this run.
    pub fn is_of(&self, session: &dyn Session) -> bool {
        self.interventions == session.interventions() && self.scenario == *session.scenario()
    }
}

/// What the worker says about an order.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ExecutionNews {
    /// More is known.
    Executed {
        /// The order's number.
        order: u32,
        /// What the program has answered since the last report.
        outputs: Outputs,
        /// How far the run under way has come...
        reached: Time,
        /// ...of how much.
        of: Time,
        /// How the test of the first run ends, once that is known.
        outcome: Option<TestOutcome>,
        /// Whether all goals are reached.
        is_done: bool,
    },
    /// The code of more events of the first run is known.
    Traced {
        /// The order's number.
        order: u32,
        /// The events since the last report.
        code: Vec<(EventId, EventCode)>,
    },
}

struct Execution {
    order: u32,
    /// The runs that are not at their goals yet. The last one is under way.
    runs: Vec<(Box<dyn Session>, Cursor)>,
    /// Whether the first run is still among them.
    is_first: bool,
    outcome: Option<TestOutcome>,
    tracer: Tracer,
}

/// What is left of an order when its goals are reached.
struct Tracing {
    order: u32,
    tracer: Tracer,
    unreported: BTreeMap<EventId, EventCode>,
    pace: Pace,
}

thread_local! {
    static TRACING: RefCell<Option<Tracing>> = const { RefCell::new(None) };
    static CURRENT: RefCell<Option<Execution>> = const { RefCell::new(None) };
}

/// Gives this worker a program, its engine, and its runtime if it is JavaScript. If the program cannot run, the result is a
/// `WorkerError` as JSON.
#[wasm_bindgen]
pub fn receive_program(engine: EngineModule, runtime: Option<Vec<u8>>, wasm: Vec<u8>) -> Option<String> {
    export!(|engine: EngineModule, runtime: Option<Vec<u8>>, wasm: Vec<u8>| -> Option<String> {
        connect(engine);
        program::forget(); // So does the page, when somebody has edited the program before.
        let error = if runtime.is_some_and(|runtime| !is_current_runtime(&runtime) || add_runtime(&runtime).is_err()) {
            WorkerError::NoRuntime
        } else {
            WorkerError::Refused(program::add_program(wasm.into()).err()?)
        };
        serde_json::to_string(&error).ok()
    })
}

/// Takes an [`Order`], written as JSON, in place of the one before. The [`outcome`] is an error if it is none, or if one of its
/// runs cannot be played.
#[wasm_bindgen]
pub fn take_order(order: JsString) -> JsValue {
    export!(|order: JsString| -> JsValue { outcome(begin(&String::from(order))) })
}

fn begin(order: &str) -> Result<(), JsError> {
    let order: Order = serde_json::from_str(order)?;
    program::collect_fresh(true);
    let start = |goal: Goal| {
        let mut session = open_unhashed(goal.scenario)?;
        session.plan(&goal.interventions)?;
        Ok((session, goal.to))
    };
    let runs = order.goals.into_iter().rev().map(start).collect::<Result<_, Unplayable>>()?;
    CURRENT.set(Some(Execution {
        order: order.number,
        runs,
        is_first: true,
        outcome: None,
        tracer: Tracer::default(),
    }));
    TRACING.set(None);
    Ok(())
}

/// Works on the order for a moment, and says [`ExecutionNews`]. True if there is more to do.
#[wasm_bindgen]
pub fn execute(say: Function) -> bool {
    export!(|say: Function| -> bool { execute_slice(&say) })
}

fn execute_slice(say: &Function) -> bool {
    let Some(mut execution) = CURRENT.take() else { return trace(say) };
    let end = Date::now() + SLICE;
    while let Some((session, to)) = execution.runs.last_mut().filter(|_| Date::now() < end) {
        let goes_on = step_towards(&mut **session, *to);
        if execution.is_first && execution.outcome.is_none() {
            execution.outcome = TestOutcome::of(&**session);
        }
        if let (true, Recorded::Run(run), Some(event)) =
            (execution.is_first, session.recorded(), session.cursor().latest())
        {
            execution.tracer.note(run.trace(), event, run.world());
        }
        if !goes_on {
            execution.runs.pop();
            execution.is_first = false;
        }
    }
    let (reached, of) = execution.runs.last().map(|(session, to)| (session.cursor().time, to.time)).unwrap_or_default();
    let (order, outcome, is_done) = (execution.order, execution.outcome.clone(), execution.runs.is_empty());
    if is_done {
        TRACING.set(Some(Tracing {
            order,
            tracer: execution.tracer,
            unreported: BTreeMap::new(),
            pace: Pace::begin(),
        }));
    } else {
        CURRENT.set(Some(execution));
    }
    let news = ExecutionNews::Executed { order, outputs: program::take_fresh(), reached, of, outcome, is_done };
    tell(say, &News::Execution(news));
    true
}

/// Traces for a moment. True if there is more to do.
fn trace(say: &Function) -> bool {
    let Some(mut tracing) = TRACING.take() else { return false };
    let (end, mut goes_on) = (Date::now() + TRACING_SLICE, true);
    while goes_on && Date::now() < end {
        goes_on = tracing.tracer.step(&mut tracing.unreported);
    }
    if !goes_on || tracing.pace.is_due() {
        let code = std::mem::take(&mut tracing.unreported).into_iter().collect();
        tell(say, &News::Execution(ExecutionNews::Traced { order: tracing.order, code }));
    }
    TRACING.set(goes_on.then_some(tracing));
    goes_on
}

/// Plays one event; false if the run is at its goal, or can go no further.
fn step_towards(session: &mut dyn Session, to: Cursor) -> bool {
    if session.cursor().events < to.events {
        return session.step();
    }
    matches!(session.advance(to.time, 1), Progress::Paused | Progress::Violated)
}
