//! What the page asks a worker to do.

use super::news::{News, tell};
use super::{ExplainNews, ExplainTask, GradeTask, Limits, RetestTask};
use super::{explain_link, explore, find, grade, hunt, known_bug, retest};
use js_sys::Function;
use netsplit_analysis::why::notes_of_find;
use netsplit_program::Digest;
use netsplit_run::program::named;
use netsplit_run::{JUDGED_WITHIN, OpNow, Scenario, catalogue, file, verdicts};
use netsplit_search::grade::Answer;
use netsplit_search::hunt::{Hunter, Wanted};
use serde::{Deserialize, Serialize};
use wasm_bindgen::JsError;

/// Something to be done.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Task {
    /// Judge what clients saw; says [`News::Judged`] for each consistency model.
    Judge {
        /// The protocol's name.
        protocol: String,
        /// The operations.
        history: Vec<OpNow>,
    },
    /// Look for runs that break a promise, or in which a condition is so, until the worker is stopped; says [`News::Search`].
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
    },
    /// Go through every order of events; says [`News::Search`].
    Explore {
        /// The scenario, as a file.
        scenario: String,
        /// How much may happen.
        limits: Limits,
        /// It goes on only from states in which this condition holds.
        constraint: Option<String>,
    },
    /// Look for a run that shows a bug of the catalogue; says [`News::Bug`], and last the [`News::Notes`] of its find.
    HuntBug { protocol: String, bug: String },
    /// Search one part of a changed script's runs until one is unsafe, or so many percent of a round are done; says
    /// [`News::Change`]. A worker that has searched before goes on from there.
    SearchChange { original: Box<Scenario>, changed: Box<Scenario>, part: u64, of: u64, percent: u32 },
    /// Write the notes of a failing run; says [`News::Notes`].
    WriteNotes { find: Box<Scenario>, original: Option<Box<Scenario>> },
    /// Explain a failure; says [`News::Explain`] if there is such a failure.
    Explain(Box<ExplainTask>),
    /// Play batches of an answer's grade until one fails; says [`News::Graded`] for each.
    Grade(Box<GradeTask>),
    /// Find out whether a find still fails; says [`News::Retest`].
    Retest(Box<RetestTask>),
}

impl Task {
    /// The program that its runs execute, if they have one.
    pub fn program(&self) -> Option<Digest> {
        match self {
            Task::Hunt { scenario, .. } | Task::Explore { scenario, .. } => named(&file::parse(scenario).ok()?)?.digest,
            Task::Explain(task) => named(&task.link.scenario)?.digest,
            Task::Grade(task) => {
                if let Answer::Program { digest, .. } = task.answer {
                    Some(digest)
                } else {
                    None
                }
            }
            Task::Retest(task) => named(&task.changed)?.digest,
            Task::Judge { .. } | Task::HuntBug { .. } | Task::SearchChange { .. } | Task::WriteNotes { .. } => None,
        }
    }

    /// Does the task; `say` hears its news.
    pub(super) fn run(self, say: &Function) -> Result<(), JsError> {
        match self {
            Task::Judge { protocol, history } => {
                let about = catalogue::about(&protocol).ok_or_else(|| JsError::new("there is no such protocol"))?;
                verdicts::judge(about, &history, JUDGED_WITHIN, |judged| tell(say, &News::Judged(judged)));
            }
            Task::Hunt { scenario, condition, part, of, only } => {
                let base = file::parse(&scenario)?;
                let wanted = condition.map(|text| Wanted::read(&text, &base)).transpose()?.transpose()?;
                let mut hunter = Hunter::new(base.clone(), wanted, part, of)?.among_branches();
                if let Some(budget) = only {
                    hunter = hunter.with_only(budget.parse()?);
                }
                hunt::hunt(hunter, &base, &mut |report| tell(say, &News::Search(report)))?;
            }
            Task::Explore { scenario, limits, constraint } => {
                let base = file::parse(&scenario)?;
                explore::explore(&base, limits, constraint, &mut |report| tell(say, &News::Search(report)))?;
            }
            Task::HuntBug { protocol, bug } => known_bug::search(&protocol, &bug, say)?,
            Task::SearchChange { original, changed, part, of, percent } => {
                find::search_change(&original, &changed, (part, of), percent, say)?;
            }
            Task::WriteNotes { find, original } => tell(say, &News::Notes(notes_of_find(&find, original.as_deref()))),
            Task::Explain(task) => {
                if let Some(story) = explain_link(&task, &mut |news| tell(say, &News::Explain(news))) {
                    tell(say, &News::Explain(ExplainNews::Explained(Box::new(story))));
                }
            }
            Task::Grade(task) => grade::grade(*task, say)?,
            Task::Retest(task) => retest::work(*task, say),
        }
        Ok(())
    }
}
