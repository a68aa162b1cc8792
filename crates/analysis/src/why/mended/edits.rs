//! Finds the edits of a changed script that a failure needs, by playing its run with each of them undone.

use super::{Suspect, recurs};
use crate::why::failure::Failure;
use netsplit_run::Session;
use netsplit_run::edits::{Edit, edits, undone};
use netsplit_script::appendix_line;

/// Each edit takes a run. More of them are told as one change.
const MOST_EDITS: usize = 12;
/// Each needed edit takes a note.
const MOST_NEEDED: usize = 3;

/// The parts of a `change` to blame in its place. There are none if it is only one part.
pub(super) fn needed_edits(session: &dyn Session, failure: &Failure, change: &Suspect) -> Vec<Suspect> {
    let scenario = session.scenario();
    let Some((original, changed)) = change.mended.script().zip(scenario.script()) else { return Vec::new() };
    let mut all = edits(original, changed);
    // The checks are edited only to follow the rules, as when a variable moves to memory.
    all.retain(|edit| appendix_line(changed).is_none_or(|checks| edit.line < checks));
    if !(2..=MOST_EDITS).contains(&all.len()) {
        return Vec::new();
    }
    // The suspect, and whether the failure stays without it. Nothing if the script does not compile without it.
    let without = |some: &[Edit]| {
        let suspect = Suspect::of_change(scenario, &undone(changed, some)?, Some(some.first()?.line))?;
        let stays = recurs(session, failure, suspect.mended.clone())?;
        Some((suspect, stays))
    };
    let mut needed = Vec::new();
    let mut not_ruled_out = Vec::new();
    for edit in &all {
        match without(std::slice::from_ref(edit)) {
            Some((_, true)) => continue,
            Some((suspect, false)) => needed.push(suspect),
            None => {}
        }
        not_ruled_out.push(edit.clone());
    }
    if needed.len() > 1 {
        needed.truncate(MOST_NEEDED);
        return needed;
    }
    if not_ruled_out.len() == all.len() {
        return Vec::new();
    }
    // Edits that cannot be undone alone belong together, as a declaration and its use do.
    match without(&not_ruled_out) {
        Some((suspect, false)) => vec![suspect],
        _ => needed,
    }
}
