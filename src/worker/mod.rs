//! The tasks that run in a web worker, so that they do not block the page. `www/worker.js` starts a second copy of this
//! program and passes it a `Task`, which the worker answers with `News`.

mod engine;
mod error;
mod execute;
mod explain;
mod explore;
mod find;
mod grade;
mod hunt;
mod known_bug;
mod news;
mod retest;
mod search_report;
mod task;
mod test_outcome;

pub use engine::wait_with;
pub(crate) use error::WorkerError;
pub(crate) use execute::{ExecutionNews, Goal, Order};
pub(crate) use explain::{ExplainNews, ExplainTask, explain_link};
pub(crate) use find::ChangeNews;
pub(crate) use grade::{BatchResult, GradeTask, Graded};
pub(crate) use news::News;
pub(crate) use retest::{RetestAnswer, RetestNews, RetestStage, RetestTask, RetestVerdict};
pub(crate) use search_report::{Exploration, Extent, FoundRun, Limits, Scope, SearchReport};
pub(crate) use task::Task;
pub(crate) use test_outcome::TestOutcome;

use js_sys::{Function, JsString};
use netsplit_parts::export;
use netsplit_run::gallery;
use wasm_bindgen::prelude::*;

/// Brings the scenarios that are not part of the program ([`gallery::shelve`]).
#[wasm_bindgen]
pub fn shelve(scenarios: String) {
    gallery::shelve(scenarios);
}

/// Does a `Task`, written as JSON; `say` hears its `News`, as JSON too. This export can be suspended.
#[wasm_bindgen]
pub fn take_task(task: JsString, say: Function) -> JsValue {
    export!(|task: JsString, say: Function| -> JsValue {
        let task = serde_json::from_str::<Task>(&String::from(task)).map_err(JsError::from);
        news::outcome(task.and_then(|task| task.run(&say)))
    })
}
