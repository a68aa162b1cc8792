//! Random orders of events outside time (`space/walk.rs`). They reach orders that no latency gives.

use super::runner::{Runner, Turn};
use super::strategy::{Seeds, Strategy};
use super::walk_room::{WALKED, room};
use crate::space::{MOST_NODES, Walker, any_requests};
use netsplit_run::{Tree, Unplayable, locals, names};
use netsplit_sim::Planned;

/// An event of a walk is about as much work as so many plain ones.
const WALKED_EVENT: u64 = 2;

pub(super) struct Walks {
    walker: Walker,
    /// What clients ask.
    asks: Vec<Planned<Tree>>,
    /// How many local states and messages the walker may keep.
    room: usize,
}

impl Walks {
    /// Nothing if the hunt cannot walk. Walks know no limits on faults, and no conditions.
    pub fn new(runner: &Runner) -> Result<Option<Walks>, Unplayable> {
        let (base, nodes) = (&runner.base, names::size(&runner.base));
        if runner.is_limited() || runner.wanted.is_some() || nodes > MOST_NODES {
            return Ok(None);
        }
        let Some(room) = room(base)? else { return Ok(None) };
        let asks = any_requests(runner.about, base, 24);
        Ok(locals(base, &asks)?.map(|locals| Walks { walker: Walker::new(nodes, locals), asks, room }))
    }
}

impl Strategy for Walks {
    fn turn(&mut self, runner: &mut Runner, seeds: Seeds) -> Turn {
        let (walker, mut draw) = (&mut self.walker, seeds.draw());
        if (walker.is_full() || walker.kept() > self.room)
            && let Some(locals) = locals(&runner.base, &self.asks)?
        {
            *walker = Walker::new(names::size(&runner.base), locals);
        }
        let mut events = 0;
        let mut found = None;
        while events < WALKED && found.is_none() && walker.kept() <= self.room {
            let length = 60 << draw.0.below(4);
            let (walked, counterexample) = walker.walk(&mut draw, length);
            events += walked;
            found = counterexample;
            runner.done.walks += 1;
        }
        runner.done.events += events as u64;
        // The work of an event in the other runs is the best guess for what a script's handlers take here.
        let usual = (runner.work - runner.apart.work) / runner.random_events().max(1);
        runner.work += events as u64 * usual.max(WALKED_EVENT);
        let Some(found) = found else { return Ok(None) };
        let shortest = walker.shorten(found);
        let Some(scenario) = walker.replay(&shortest, &runner.base, &self.asks)? else { return Ok(None) };
        runner.replay(seeds.of_hunt, &scenario)
    }
}
