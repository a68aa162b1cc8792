//! How soon a hunt finds a known bug. It is counted in turns and not in seconds, so the result is the same on every machine.

use super::Hunter;
use netsplit_protocols::{About, Bug};
use netsplit_scenario::{Scenario, Unplayable, gallery};
use netsplit_study::sweep::base;

/// So many hunts look for the same bug, each with other turns.
pub const TRIES: u64 = 5;

/// How many turns a hunt takes to find a bug of which it knows nothing: the median of [`TRIES`] hunts. A turn is one run, or
/// some random orders of events. Nothing if most hunts find nothing within `most` turns. They hunt in the
/// protocol's first scenario, with the settings that the bug needs: those of the scenario that shows it.
///
/// # Errors
/// The protocol's first scenario cannot be played.
pub fn turns_to_find(about: &'static About, bug: &Bug, most: u64, threads: usize) -> Result<Option<u64>, Unplayable> {
    let shown = gallery::of(about).find(|entry| entry.name == bug.name).and_then(|entry| entry.scenario().ok());
    let base = base(about);
    let config = shown.map_or_else(|| base.config.clone(), |shown| shown.config);
    let scenario = Scenario { bugs: vec![bug.name.to_owned()], config, ..base };
    let tries: Vec<u64> = (0..TRIES).collect();
    let mut turns = Vec::new();
    for together in tries.chunks(threads.max(1)) {
        // A hunt that takes longer than the median so far cannot change it.
        let most = median(&mut turns).unwrap_or(most);
        std::thread::scope(|scope| {
            let hunts: Vec<_> =
                together.iter().map(|part| scope.spawn(|| turns_of_one(scenario.clone(), *part, most))).collect();
            for hunt in hunts {
                turns.push(hunt.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))?);
            }
            Ok(())
        })?;
    }
    Ok(median(&mut turns))
}

/// The median of [`TRIES`] hunts, if those that are still to come find nothing.
fn median(turns: &mut [Option<u64>]) -> Option<u64> {
    // A hunt that finds nothing takes longer than any other.
    turns.sort_unstable_by_key(|turns| turns.unwrap_or(u64::MAX));
    *turns.get(TRIES as usize / 2)?
}

fn turns_of_one(scenario: Scenario, part: u64, most: u64) -> Result<Option<u64>, Unplayable> {
    let mut hunter = Hunter::new(scenario, None, part, TRIES)?;
    for turn in 1..=most {
        if hunter.turn()?.is_some() {
            return Ok(Some(turn));
        }
    }
    Ok(None)
}
