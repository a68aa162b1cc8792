//! Asks whether a find still fails after its code has changed.

mod answer;

pub use answer::{Answer, Difference, Retest, RetestError};

use crate::sweep::{Judge, first_flaw_kind};
use netsplit_run::{Scenario, open_to_judge};
use netsplit_text::Localise;

/// Retests a find. `changed` is the same scenario with other code. `progress` gets the number of runs so far, and says whether to
/// go on.
///
/// # Errors
/// One of the two cannot be played, the find does not fail, or `progress` has ended the search.
pub fn retest(
    find: &Scenario,
    changed: &Scenario,
    progress: &mut dyn FnMut(u32) -> bool,
) -> Result<Retest, RetestError> {
    let mut old = open_to_judge(find.clone()).map_err(RetestError::Find)?;
    let (_, flaw) = first_flaw_kind(&mut *old, u32::MAX, Judge::Everything).0.ok_or(RetestError::Holds)?;
    let mut new = open_to_judge(changed.clone()).map_err(RetestError::Changed)?;
    if !progress(0) {
        return Err(RetestError::Stopped);
    }
    let answer = match first_flaw_kind(&mut *new, u32::MAX, Judge::Everything).0 {
        Some((_, other)) if other == flaw => Answer::StillFails,
        Some((_, other)) => Answer::OtherFailure(other.localise()),
        None => Answer::Gone,
    };
    Ok(Retest { failure: flaw.localise(), answer, difference: None, runs: 1, run: changed.clone() })
}
