//! Searches for a run that fails because a rule is switched off.

use super::find::{FindNews, notes_of};
use super::news::tell;
use js_sys::Function;
use netsplit_run::{catalogue, link};
use netsplit_search::hunt::{BugReport, hunt_bug};
use serde::{Deserialize, Serialize};
use wasm_bindgen::JsError;

/// Asks a worker for a run that shows a bug of the catalogue. It says [`BugReport`]s, and last the notes of its find.
#[derive(Serialize, Deserialize)]
pub(crate) struct BugTask {
    pub protocol: String,
    pub bug: String,
}

pub(super) fn search(task: &BugTask, say: &Function) -> Result<(), JsError> {
    let about = catalogue::about(&task.protocol).ok_or_else(|| JsError::new("there is no such protocol"))?;
    let bug = about.bugs.iter().find(|bug| bug.name == task.bug).ok_or_else(|| JsError::new("there is no such bug"))?;
    Ok(hunt_bug(about, bug, &mut |report| {
        tell(say, &report);
        if let BugReport::Found { link, .. } = report {
            tell(say, &FindNews::Notes(link::decode(&link).ok().and_then(|link| notes_of(&link.scenario, None))));
        }
    })?)
}
