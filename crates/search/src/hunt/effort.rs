//! Measures how soon a hunt finds a known bug. It counts turns and work, not seconds, so every machine gets the same result.

use super::{Catch, Hunter};
use netsplit_analysis::flaws::flaws;
use netsplit_protocols::{About, Bug};
use netsplit_run::gallery::base;
use netsplit_run::{Scenario, Unplayable, gallery, open_to_judge};

/// What a hunt took to find a bug.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Effort {
    /// A turn is one run, or some random orders of events.
    pub turns: u64,
    /// The [work](netsplit_analysis::replay::work) of all turns.
    pub work: u64,
}

/// What one hunt takes to find a bug of which it knows nothing. A find counts only if the same run is fine without the bug.
/// Nothing if it finds nothing within `most` work.
///
/// # Errors
/// The protocol's calm scenario cannot be played.
pub fn effort_to_find(about: &'static About, bug: &Bug, most: u64) -> Result<Option<Effort>, Unplayable> {
    let mut hunter = Hunter::new(with_bug(about, bug), None, 0, 1)?;
    while hunter.work() < most {
        if finds_bug(&mut hunter)? {
            return Ok(Some(Effort { turns: hunter.next, work: hunter.work() }));
        }
    }
    Ok(None)
}

fn finds_bug(hunter: &mut Hunter) -> Result<bool, Unplayable> {
    hunter.turn()?.map_or(Ok(false), needs_bug)
}

/// Whether the run of a catch is fine when no rule is broken.
fn needs_bug(catch: Catch) -> Result<bool, Unplayable> {
    let until = catch.scenario.until;
    let mut session = open_to_judge(Scenario { bugs: Vec::new(), ..catch.scenario })?;
    session.advance(until, catch.events);
    Ok(!flaws(&*session).iter().any(|(_, flaw)| flaw.is_failure()))
}

/// The protocol's calm scenario with a bug, and with the settings that the bug needs: those of the scenario that shows it.
pub(super) fn with_bug(about: &'static About, bug: &Bug) -> Scenario {
    let shown = gallery::of(about).find(|entry| entry.name == bug.name).and_then(|entry| entry.scenario().ok());
    let base = base(about);
    // That scenario may tolerate fewer faults, because its timeline has used them up.
    let tolerance = base.tolerates();
    let mut scenario = Scenario { bugs: vec![bug.name.to_owned()], ..base };
    if let Some(shown) = shown {
        scenario = scenario.configured_like(&shown);
    }
    scenario.with_tolerance(&tolerance)
}
