//! The themes of a hunt's random runs.

use super::attack::Tactic;
use crate::sweep::Draw;

/// What goes wrong in the phases of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Theme {
    /// Many faults, on a network of its own.
    ManyFaults,
    /// A single fault on a network that stays slow to the end: protocols promise to recover there, too.
    SlowNetwork,
    /// Few faults, on the scenario's network.
    FewFaults,
    /// Crashes alone, on the scenario's network. Some promises hold only while nothing else fails.
    Crashes,
}

impl Theme {
    /// The theme of a hunt's nth long run.
    pub fn of_run(nth: u64) -> Theme {
        use Theme::{Crashes, FewFaults, ManyFaults, SlowNetwork};
        let themes = [ManyFaults, Crashes, ManyFaults, FewFaults, ManyFaults, SlowNetwork, ManyFaults, ManyFaults];
        themes[(nth % themes.len() as u64) as usize]
    }

    /// The tactic of a run's nth phase.
    pub fn tactic(self, nth: u32, draw: &mut Draw) -> Tactic {
        use Tactic::*;
        let tactics: &[Tactic] = match self {
            // Some protocols decide only once, right at the start.
            Theme::ManyFaults if nth == 0 && draw.one_in(2) => &[Race],
            Theme::Crashes => &[Cascade],
            Theme::SlowNetwork | Theme::FewFaults => &[IsolatedFault],
            Theme::ManyFaults => &[
                Race,
                PartialBroadcast,
                PartialBroadcast,
                PartialBroadcast,
                AnswerThenIsolate,
                AnswerThenIsolate,
                LeaderChurn,
                LeaderChurn,
                Split,
                Split,
                Split,
                BareQuorum,
                Swarm,
                Swarm,
                Noise,
                Noise,
            ],
        };
        tactics[draw.0.below(tactics.len() as u64) as usize]
    }
}
