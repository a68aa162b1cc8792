//! Measures how soon a hunt finds a known bug. It counts turns, not seconds, so every machine gets the same result.

use super::{Catch, Hunter};
use netsplit_protocols::{About, Bug};
use netsplit_scenario::{Scenario, Unplayable, gallery, open_to_judge};
use netsplit_study::flaws::flaws;
use netsplit_study::sweep::base;

/// So many hunts look for the same bug, each with other turns.
pub const TRIES: u64 = 5;

/// How many turns a hunt takes to find a bug of which it knows nothing: the median of [`TRIES`] hunts. A turn is one run, or
/// some random orders of events. A find counts only if the same run is fine without the bug. Nothing if most hunts find
/// nothing within `most` turns.
///
/// # Errors
/// The protocol's first scenario cannot be played.
pub fn turns_to_find(about: &'static About, bug: &Bug, most: u64) -> Result<Option<u64>, Unplayable> {
    let scenario = with_bug(about, bug);
    let mut hunters: Vec<Hunter> =
        (0..TRIES).map(|part| Hunter::new(scenario.clone(), None, part, TRIES)).collect::<Result<_, _>>()?;
    // They take turns, so that none goes beyond the median.
    for turn in 1..=most {
        for at in (0..hunters.len()).rev() {
            if let Some(catch) = hunters[at].turn()?
                && needs_bug(catch)?
            {
                hunters.remove(at);
            }
            if hunters.len() as u64 == TRIES / 2 {
                return Ok(Some(turn));
            }
        }
    }
    Ok(None)
}

/// Whether the run of a catch is fine when no rule is broken.
fn needs_bug(catch: Catch) -> Result<bool, Unplayable> {
    let until = catch.scenario.until;
    let mut session = open_to_judge(Scenario { bugs: Vec::new(), ..catch.scenario })?;
    session.advance(until, catch.events);
    Ok(!flaws(&*session).iter().any(|(_, flaw)| flaw.is_failure()))
}

/// The protocol's first scenario with a bug, and with the settings that the bug needs: those of the scenario that shows it.
fn with_bug(about: &'static About, bug: &Bug) -> Scenario {
    let shown = gallery::of(about).find(|entry| entry.name == bug.name).and_then(|entry| entry.scenario().ok());
    let base = base(about);
    let config = shown.map_or_else(|| base.config.clone(), |shown| shown.config);
    Scenario { bugs: vec![bug.name.to_owned()], config, ..base }
}
