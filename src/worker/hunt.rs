//! Plays a worker's share of a hunt.

use super::news::Pace;
use super::search_report::{FoundRun, SearchReport};
use netsplit_run::{Scenario, Unplayable};
use netsplit_search::hunt::{Hunter, Tally};

/// Hunts in `base` until the worker is stopped, and tells how far it is and what it finds.
pub(super) fn hunt(mut hunt: Hunter, base: &Scenario, tell: &mut dyn FnMut(SearchReport)) -> Result<(), Unplayable> {
    let mut pace = Pace::begin();
    loop {
        let caught = hunt.turn()?;
        let is_first = caught.as_ref().is_some_and(|caught| hunt.is_new(caught));
        if pace.is_due() || is_first {
            tell(done(&hunt));
        }
        let Some(caught) = caught else { continue };
        if is_first {
            // Stopping ends a worker at once, so the page gets a run that it can open before shrinking begins.
            tell(SearchReport::Caught(FoundRun::of(&caught, caught.shrink(&mut |_| false)?, true, base)));
        }
        let mut gave_up = false;
        let small = hunt.news(&caught, &mut |shrinking| {
            gave_up = shrinking.gave_up;
            if is_first && pace.is_due() {
                tell(SearchReport::Shrunk(shrinking.events));
            }
            true
        })?;
        if let Some(small) = small {
            tell(SearchReport::Found(FoundRun::of(&caught, small, gave_up, base)));
        }
    }
}

fn done(hunt: &Hunter) -> SearchReport {
    let Tally { runs, walks, events, reached } = hunt.done;
    SearchReport::Done { runs: runs + walks, events, reached, covered: hunt.covered() }
}
