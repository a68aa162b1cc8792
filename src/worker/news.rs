//! What a worker says to the page, and how often.

use super::{ChangeNews, ExecutionNews, ExplainNews, Graded, RetestNews, SearchReport};
use js_sys::{Date, Function};
use netsplit_run::verdicts::Judged;
use netsplit_search::hunt::BugReport;
use serde::{Deserialize, Serialize};
use wasm_bindgen::{JsError, JsValue};

/// A search says how far it is after so many milliseconds. The page renders each time, and takes a core from the search.
const EVERY: f64 = 400.0;

/// What a worker says. Each [`Task`](super::Task) names the kinds that it is answered with.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum News {
    /// The verdict on one consistency model.
    Judged(Judged),
    /// The progress or a find of a hunt or an exploration.
    Search(SearchReport),
    /// The progress or the find of a hunt for a known bug.
    Bug(BugReport),
    /// The progress or a find of the search of a changed script.
    Change(ChangeNews),
    /// The file of notes that tells a find. A failure without a story, such as a missed expectation, has none.
    Notes(Option<String>),
    /// The progress or the story of an explanation.
    Explain(ExplainNews),
    /// A batch of a grade has ended.
    Graded(Graded),
    /// The progress or the answer of a retest.
    Retest(RetestNews),
    /// What a program has done for an [`Order`](super::Order).
    Execution(ExecutionNews),
    /// Whether the worker waits for `trunk serve` to build the interpreter. `www/worker.js` says this, in any task.
    AwaitsInterpreter(bool),
}

/// Sends news to the page, as JSON.
pub(super) fn tell(say: &Function, news: &News) {
    if let Ok(text) = serde_json::to_string(news) {
        // Whoever listens is gone if it throws.
        let _ = say.call1(&JsValue::NULL, &text.into());
    }
}

/// The error, or else `undefined`. An export that can be suspended is called without wasm-bindgen's JavaScript, which would
/// throw it. For the same reason it takes only JavaScript's own values.
pub(super) fn outcome(result: Result<(), JsError>) -> JsValue {
    result.map_or_else(JsValue::from, |()| JsValue::UNDEFINED)
}

/// When a search says how far it is.
pub(super) struct Pace {
    next: f64,
}

impl Pace {
    /// Begins to wait.
    pub fn begin() -> Pace {
        Pace { next: Date::now() + EVERY }
    }
    /// Whether it is time. If so, the next wait begins.
    pub fn is_due(&mut self) -> bool {
        let is_due = Date::now() >= self.next;
        if is_due {
            *self = Pace::begin();
        }
        is_due
    }
}
