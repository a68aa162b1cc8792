//! Work that would hold the page up, done beside it: `www/worker.js` runs this same program in a worker, where nothing is
//! drawn, and hands it tasks.

use js_sys::{Date, Function};
use netsplit_explore::hunt::{Hunter, Tally, Wanted};
use netsplit_scenario::{JUDGED_WITHIN, OpNow, catalogue, file, gallery, verdicts};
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
    /// Look for runs that break a promise, or in which a condition is so, until the worker is stopped; says [`HuntNews`].
    Hunt {
        /// The scenario, as a file.
        scenario: String,
        /// The condition, if one is looked for.
        condition: Option<String>,
        /// Which share of the runs this worker plays...
        part: u64,
        /// ...of so many.
        of: u64,
        /// The [`FaultBudget`](netsplit_explore::hunt::FaultBudget) of faults, if it is not the usual one.
        only: Option<String>,
        /// Whether every run is to be a branch of the scenario.
        branches: bool,
        /// After so many runs it is over.
        runs: Option<u64>,
    },
}

/// What a hunt says.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum HuntNews {
    /// How far it is.
    Done {
        /// So many runs were played...
        runs: u64,
        /// ...with so many events in all...
        events: u64,
        /// ...and so many different situations.
        reached: u64,
    },
    /// It has found something that it had not found before, or a much shorter run of it.
    Found(Found),
}

/// A run in which what was looked for is so.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Found {
    /// What is wrong in it, as [`Flaw::kind`](netsplit_study::flaws::Flaw::kind) has it; nothing if a condition was looked for.
    pub kind: Option<String>,
    /// What that is about: an invariant, a consistency model, a condition.
    pub subject: String,
    /// How many events it has.
    pub events: u32,
    /// The link to it.
    pub link: String,
    /// Whether that is the scenario that was searched, with interventions.
    pub is_branch: bool,
}

/// A hunt says how far it is after so many milliseconds.
const NEWS: f64 = 400.0;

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
    match serde_json::from_str(task)? {
        Task::Judge { protocol, history } => {
            let about = catalogue::about(&protocol).ok_or_else(|| JsError::new("there is no such protocol"))?;
            verdicts::judge(about, &history, JUDGED_WITHIN, |judged| tell(say, &judged));
        }
        Task::Hunt { scenario, condition, part, of, only, branches, runs } => {
            let base = file::parse(&scenario)?;
            let wanted = condition.map(|text| Wanted::read(&text, &base)).transpose()?.transpose()?;
            let hunter = Hunter::new(base, wanted, part, of)?;
            let hunter = if branches { hunter.among_branches() } else { hunter };
            let hunter = match only {
                Some(budget) => hunter.with_only(budget.parse()?),
                None => hunter,
            };
            hunt(hunter, runs.unwrap_or(u64::MAX), say)?;
        }
    }
    Ok(())
}

fn hunt(mut hunt: Hunter, runs: u64, say: &Function) -> Result<(), JsError> {
    let mut told = Date::now();
    while hunt.done.runs < runs {
        let caught = hunt.turn()?;
        if Date::now() - told > NEWS {
            let Tally { runs, walks, events, reached } = hunt.done;
            tell(say, &HuntNews::Done { runs: runs + walks, events, reached });
            told = Date::now();
        }
        let Some(caught) = caught else { continue };
        let Some(small) = hunt.news(&caught)? else { continue };
        let kind = caught.flaw.as_ref().map(|flaw| flaw.kind().to_owned());
        let subject = caught.flaw.as_ref().map_or_else(|| caught.subject(), |flaw| flaw.subject());
        tell(
            say,
            &HuntNews::Found(Found {
                kind,
                subject,
                events: small.events,
                link: small.link,
                is_branch: small.is_branch,
            }),
        );
    }
    Ok(())
}

fn tell(say: &Function, part: &impl Serialize) {
    if let Ok(text) = serde_json::to_string(part) {
        // Whoever listens is gone if it throws.
        let _ = say.call1(&JsValue::NULL, &text.into());
    }
}
