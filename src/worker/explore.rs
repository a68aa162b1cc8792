//! Runs an exploration: every order of events within limits. It uses one worker, because workers share no memory.

use super::news::{Coverage, Extent, Found, Pace, SearchNews};
use netsplit_explore::hunt::Hunter;
use netsplit_explore::space::{Bounds, MOST_NODES, Standing, requests, shared};
use netsplit_scenario::{Scenario, Unplayable, check::check, names};
use serde::{Deserialize, Serialize};

/// An exploration ends when its states take so many bytes. A telephone must have room for twice as much.
const MEMORY: usize = 192 << 20;

/// How much may happen besides messages that arrive.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Limits {
    /// Requests of clients.
    pub requests: u8,
    /// Timers that expire.
    pub timeouts: u8,
    /// Crashes, each with a restart.
    pub crashes: u8,
}

impl Default for Limits {
    fn default() -> Limits {
        Limits { requests: 1, timeouts: 2, crashes: 0 }
    }
}

/// Explores a scenario, and tells how far it is and what it finds.
pub fn explore(base: &Scenario, limits: Limits, tell: &mut dyn FnMut(SearchNews)) -> Result<(), Unplayable> {
    let asks = requests(check(base)?, base, limits.requests);
    let (requests, Limits { timeouts, crashes, .. }) = (asks.len() as u8, limits);
    let news =
        |extent, states, depth, gambled| SearchNews::Explored(Coverage { extent, states, depth, requests, gambled });
    if names::size(base) > MOST_NODES {
        tell(news(Extent::TooLarge, 0, 0, false));
        return Ok(());
    }
    let bounds = Bounds { requests, timeouts, crashes, depth: u32::MAX, memory: MEMORY, judging: true, reduced: true };
    let mut pace = Pace::begin();
    let explored = shared::explore(base, &asks, bounds, 1, &mut |space| {
        if pace.is_due() {
            tell(news(Extent::Underway, space.len(), space.depth(), space.has_gambled()));
        }
        false
    })?;
    let Some(explored) = explored else {
        tell(news(Extent::NoInvariants, 0, 0, false));
        return Ok(());
    };
    let extent = match explored.standing {
        Standing::Found(find) => Extent::Violated(find.invariant.to_owned()),
        Standing::Whole => Extent::Whole,
        Standing::Full => Extent::Full,
        Standing::Underway | Standing::Deep | Standing::Stopped => Extent::Underway,
    };
    tell(news(extent, explored.states, explored.depth, explored.gambled));
    let Some(run) = explored.scenario else { return Ok(()) };
    // The scenario's own timeline or seed can spoil the order. The find is then a run of its own, and no branch.
    let hunter = Hunter::new(base.clone(), None, 0, 1)?;
    let alone = hunter.replay(0, &run)?;
    if let Some(caught) = hunter.among_branches().replay(0, &run)?.or(alone) {
        tell(SearchNews::Found(Found::of(&caught, caught.shrink()?)));
    }
    Ok(())
}
