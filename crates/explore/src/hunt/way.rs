//! The strategies that a hunt spends its turns on. `cargo xtask bench bugs` shows how a change here affects each known
//! bug.

use super::attack::Tactic;
use netsplit_study::sweep::Draw;

/// A way to spend a turn.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Way {
    /// Random orders of events outside time.
    Walk,
    /// Bursts of faults at random times, as sweeps have them.
    Storm,
    /// Phases with many faults, on a network of its own.
    Siege,
    /// The same with one tactic, in which a partial partition becomes a complete one. It takes many tries to get through.
    Erosion,
    /// A single fault on a network that stays slow to the end: protocols promise to recover there, too.
    Crawl,
    /// Phases with few faults, on the scenario's network.
    Accidents,
    /// Phases with crashes alone, on the scenario's network. Some promises hold only while nothing else fails.
    Crashes,
    /// An earlier run goes on in another way from where it reached something new.
    Further,
}

impl Way {
    /// The way of a hunt's nth turn. Short runs and walks cost little, and begin when the long runs have had their chance.
    /// Where no node ever `leads`, the turns of [`Way::Erosion`] go to sieges.
    pub fn of_turn(nth: u64, leads: bool) -> Way {
        use Way::{Accidents, Crashes, Crawl, Erosion, Further, Siege, Storm, Walk};
        const FIRST: [Way; 8] = [Siege, Siege, Crashes, Siege, Siege, Siege, Crashes, Accidents];
        let erosion = if leads { Erosion } else { Siege };
        let later = [Walk, Storm, Siege, Crawl, Siege, Further, Siege, Crashes, erosion, Storm, Accidents, Siege];
        if nth < 32 { FIRST[nth as usize % FIRST.len()] } else { later[(nth % later.len() as u64) as usize] }
    }

    /// The tactic of a run's nth phase.
    pub fn tactic(self, nth: u32, draw: &mut Draw) -> Tactic {
        use Tactic::*;
        let tactics: &[Tactic] = match self {
            // Some protocols decide only once, right at the start.
            Way::Siege if nth == 0 && !draw.one_in(4) => &[Race],
            Way::Erosion => &[Erosion],
            Way::Crashes => &[Cascade],
            Way::Crawl => &[Accident],
            Way::Accidents => &[Accident, Accident, Stall, Stall, Echoes],
            Way::Siege | Way::Further | Way::Storm | Way::Walk => &[
                Race,
                Interruption,
                Interruption,
                Interruption,
                Desertion,
                Desertion,
                Seesaw,
                Seesaw,
                Split,
                Split,
                Stragglers,
                Stragglers,
                Stragglers,
                Echoes,
                Filter,
                Churn,
                Stall,
                Ambush,
                Ambush,
            ],
        };
        tactics[draw.0.below(tactics.len() as u64) as usize]
    }
}
