//! The tasks that run in a web worker, so that they do not block the page. `www/worker.js` starts a second copy of this
//! program and passes it tasks.

mod engine;
mod error;
mod execute;
mod explain;
mod explore;
mod find;
mod grade;
mod known_bug;
mod news;
mod released;
mod retest;
mod test_outcome;

pub use engine::wait_with;
pub(crate) use error::WorkerError;
pub(crate) use execute::{ExecutionNews, Goal, Order};
pub(crate) use explain::{ExplainNews, ExplainTask, explain_link};
pub(crate) use find::{FindNews, FindTask, notes_without_find};
pub(crate) use grade::{BatchResult, GradeTask, Graded};
pub(crate) use known_bug::BugTask;
pub(crate) use news::{Exploration, FoundRun, Scope, SearchReport};
pub use news::{Extent, Limits};
pub use released::{Coverage, Found, SearchNews};
pub(crate) use retest::{RetestAnswer, RetestNews, RetestStage, RetestTask, RetestVerdict};
pub(crate) use test_outcome::TestOutcome;

use js_sys::{Function, JsString};
use netsplit_run::{JUDGED_WITHIN, OpNow, Scenario, catalogue, file, gallery, verdicts};
use netsplit_search::hunt::{Hunter, Tally, Wanted};
use news::{Pace, tell};
use serde::{Deserialize, Serialize};
use wasm_bindgen::prelude::*;

/// Something to be done.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Task {
    /// Judge what clients saw; says a [`verdicts::Judged`] for each consistency model.
    Judge {
        /// The protocol's name.
        protocol: String,
        /// The operations.
        history: Vec<OpNow>,
    },
    /// Look for runs that break a promise, or in which a condition is so, until the worker is stopped; says [`SearchNews`].
    Hunt {
        /// The scenario, as a file.
        scenario: String,
        /// The condition, if one is looked for.
        condition: Option<String>,
        /// Which share of the runs this worker plays...
        part: u64,
        /// ...of so many.
        of: u64,
        /// The [`FaultBudget`](netsplit_search::hunt::FaultBudget) of faults, if it is not the usual one.
        only: Option<String>,
        /// Whether every run is to be a branch of the scenario.
        branches: bool,
        /// After so many runs it is over.
        runs: Option<u64>,
    },
    /// Go through every order of events; says [`SearchNews`].
    Explore {
        /// The scenario, as a file.
        scenario: String,
        /// How much may happen.
        limits: Limits,
        /// It goes on only from states in which this condition holds.
        constraint: Option<String>,
    },
}

/// Brings the scenarios that are not part of the program ([`gallery::shelve`]).
#[wasm_bindgen]
pub fn shelve(scenarios: String) {
    gallery::shelve(scenarios);
}

/// Does a task, written as JSON; `say` hears what is found, as JSON too, one thing after the other.
///
/// # Errors
/// The task is none.
#[wasm_bindgen]
pub fn work(task: &str, say: &Function) -> Result<(), JsError> {
    if let Ok(task) = serde_json::from_str::<BugTask>(task) {
        return known_bug::search(&task, say);
    }
    if let Ok(task) = serde_json::from_str::<FindTask>(task) {
        return find::work(task, say);
    }
    if let Ok(task) = serde_json::from_str::<GradeTask>(task) {
        return grade::grade(task, say);
    }
    if let Ok(task) = serde_json::from_str::<RetestTask>(task) {
        retest::work(task, say);
        return Ok(());
    }
    if let Ok(task) = serde_json::from_str::<ExplainTask>(task) {
        if let Some(story) = explain_link(&task, &mut |news| tell(say, &news)) {
            tell(say, &ExplainNews::Explained(Box::new(story)));
        }
        return Ok(());
    }
    match serde_json::from_str(task)? {
        Task::Judge { protocol, history } => {
            let about = catalogue::about(&protocol).ok_or_else(|| JsError::new("there is no such protocol"))?;
            verdicts::judge(about, &history, JUDGED_WITHIN, |judged| tell(say, &judged));
        }
        Task::Hunt { scenario, condition, part, of, only, branches, runs } => {
            let base = file::parse(&scenario)?;
            let wanted = condition.map(|text| Wanted::read(&text, &base)).transpose()?.transpose()?;
            let hunter = Hunter::new(base.clone(), wanted, part, of)?;
            let hunter = if branches { hunter.among_branches() } else { hunter };
            let hunter = match only {
                Some(budget) => hunter.with_only(budget.parse()?),
                None => hunter,
            };
            hunt(hunter, &base, runs.unwrap_or(u64::MAX), say)?;
        }
        Task::Explore { scenario, limits, constraint } => {
            explore::explore(&file::parse(&scenario)?, limits, constraint, &mut |news| tell(say, &news))?;
        }
    }
    Ok(())
}

fn hunt(mut hunt: Hunter, base: &Scenario, runs: u64, say: &Function) -> Result<(), JsError> {
    let mut pace = Pace::begin();
    while hunt.done.runs < runs {
        let caught = hunt.turn()?;
        let is_first = caught.as_ref().is_some_and(|caught| hunt.is_new(caught));
        if pace.is_due() || is_first {
            tell(say, &done(&hunt));
        }
        let Some(caught) = caught else { continue };
        if is_first {
            // Stopping ends a worker at once, so the page gets a run that it can open before shrinking begins.
            tell(say, &SearchReport::Caught(FoundRun::of(&caught, caught.shrink(&mut |_| false)?, true, base)));
        }
        let mut gave_up = false;
        let small = hunt.news(&caught, &mut |shrinking| {
            gave_up = shrinking.gave_up;
            if is_first && pace.is_due() {
                tell(say, &SearchReport::Shrunk(shrinking.events));
            }
            true
        })?;
        if let Some(small) = small {
            tell(say, &SearchReport::Found(FoundRun::of(&caught, small, gave_up, base)));
        }
    }
    tell(say, &done(&hunt));
    Ok(())
}

fn done(hunt: &Hunter) -> SearchReport {
    let Tally { runs, walks, events, reached } = hunt.done;
    SearchReport::Done { runs: runs + walks, events, reached, covered: hunt.covered() }
}

/// [`work`] as an export that can be suspended.
#[wasm_bindgen]
pub fn take_task(task: JsString, say: Function) -> JsValue {
    news::outcome(work(&String::from(task), &say))
}
