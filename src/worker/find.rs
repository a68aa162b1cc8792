//! Searches a changed script for a run that fails.

use super::news::{News, Pace, tell};
use js_sys::Function;
use netsplit_run::Scenario;
use netsplit_search::hunt::change::{ChangeProgress, ChangeSearch, Finding};
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use wasm_bindgen::JsError;

/// What the search of a changed script says.
#[derive(Serialize, Deserialize)]
pub(crate) enum ChangeNews {
    Searched(ChangeProgress),
    Unsafe(Box<Scenario>),
    /// The search goes on, because an unsafe run would outrank it.
    Stalls(Box<Scenario>),
}

thread_local! {
    static SEARCH: RefCell<Option<ChangeSearch>> = const { RefCell::new(None) };
}

/// Begins this worker's part of a search, or goes on with it.
pub(super) fn search_change(
    original: &Scenario,
    changed: &Scenario,
    (part, of): (u64, u64),
    percent: u32,
    say: &Function,
) -> Result<(), JsError> {
    let mut search = SEARCH.take().map_or_else(|| ChangeSearch::new(original, changed, part, of), Ok)?;
    search_until(&mut search, percent, say)?;
    SEARCH.set(Some(search));
    Ok(())
}

fn search_until(search: &mut ChangeSearch, percent: u32, say: &Function) -> Result<(), JsError> {
    let mut pace = Pace::begin();
    loop {
        match search.turn()? {
            Some(Finding::Unsafe(small)) => {
                tell(say, &News::Change(ChangeNews::Unsafe(Box::new(small.scenario))));
                return Ok(());
            }
            Some(Finding::Stalls(small)) => tell(say, &News::Change(ChangeNews::Stalls(Box::new(small.scenario)))),
            None => {}
        }
        // Adding the coverage up takes too long for every turn.
        if pace.is_due() {
            let progress = search.progress();
            let is_done = progress.percent >= percent;
            tell(say, &News::Change(ChangeNews::Searched(progress)));
            if is_done {
                return Ok(());
            }
        }
    }
}
