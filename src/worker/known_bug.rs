//! Searches for a run that fails because a rule is switched off.

use super::news::{News, tell};
use js_sys::Function;
use netsplit_analysis::why::notes_of_find;
use netsplit_run::{catalogue, link};
use netsplit_search::hunt::{BugReport, hunt_bug};
use wasm_bindgen::JsError;

pub(super) fn search(protocol: &str, bug: &str, say: &Function) -> Result<(), JsError> {
    let about = catalogue::about(protocol).ok_or_else(|| JsError::new("there is no such protocol"))?;
    let bug = about.bugs.iter().find(|it| it.name == bug).ok_or_else(|| JsError::new("there is no such bug"))?;
    Ok(hunt_bug(about, bug, &mut |report| {
        tell(say, &News::Bug(report.clone()));
        if let BugReport::Found { link, .. } = report {
            tell(say, &News::Notes(link::decode(&link).ok().and_then(|link| notes_of_find(&link.scenario, None))));
        }
    })?)
}
