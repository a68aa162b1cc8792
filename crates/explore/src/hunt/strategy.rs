//! The strategies of a hunt. `cargo xtask bench bugs` shows what a change here does to every known bug.

use super::attack::Tactic;
use netsplit_study::sweep::Draw;

/// How a hunt spends one turn.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Strategy {
    /// Random orders of events outside time.
    Walk,
    /// Bursts of faults at random times, as sweeps have them.
    Bursts,
    /// Phases with many faults, on a network of its own.
    ManyFaults,
    /// The same with one tactic, in which a partial partition becomes a complete one. It takes many tries to get through.
    GrowingPartition,
    /// A single fault on a network that stays slow to the end: protocols promise to recover there, too.
    SlowNetwork,
    /// Phases with few faults, on the scenario's network.
    FewFaults,
    /// Phases with crashes alone, on the scenario's network. Some promises hold only while nothing else fails.
    Crashes,
    /// An earlier run goes on in another way from where it reached something new.
    Resume,
}

impl Strategy {
    /// The strategy of a hunt's nth turn. Short runs and walks cost little, and begin when the long runs have had their chance.
    /// Where no node ever `leads`, the turns of [`Strategy::GrowingPartition`] go to [`Strategy::ManyFaults`].
    pub fn of_turn(nth: u64, leads: bool) -> Strategy {
        use Strategy::{Bursts, Crashes, FewFaults, GrowingPartition, ManyFaults, Resume, SlowNetwork, Walk};
        const FIRST: [Strategy; 8] =
            [ManyFaults, ManyFaults, Crashes, ManyFaults, ManyFaults, ManyFaults, Crashes, FewFaults];
        let growing_partition = if leads { GrowingPartition } else { ManyFaults };
        let later = [
            Walk,
            Bursts,
            ManyFaults,
            SlowNetwork,
            ManyFaults,
            Resume,
            ManyFaults,
            Crashes,
            growing_partition,
            Bursts,
            FewFaults,
            ManyFaults,
        ];
        if nth < 32 { FIRST[nth as usize % FIRST.len()] } else { later[(nth % later.len() as u64) as usize] }
    }

    /// The tactic of a run's nth phase.
    pub fn tactic(self, nth: u32, draw: &mut Draw) -> Tactic {
        use Tactic::*;
        let tactics: &[Tactic] = match self {
            // Some protocols decide only once, right at the start.
            Strategy::ManyFaults if nth == 0 && !draw.one_in(4) => &[Race],
            Strategy::GrowingPartition => &[GrowingPartition],
            Strategy::Crashes => &[Cascade],
            Strategy::SlowNetwork => &[IsolatedFault],
            Strategy::FewFaults => &[IsolatedFault, IsolatedFault, Stall, Stall, LateDuplicates],
            Strategy::ManyFaults | Strategy::Resume | Strategy::Bursts | Strategy::Walk => &[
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
                StaleMessages,
                StaleMessages,
                StaleMessages,
                LateDuplicates,
                Filter,
                Churn,
                Stall,
                RandomRules,
                RandomRules,
            ],
        };
        tactics[draw.0.below(tactics.len() as u64) as usize]
    }
}
