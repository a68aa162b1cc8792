//! The ways to crash a node of a program: between two effects of its latest handler, between emptying a file and writing it, and
//! with a power cut.

use super::Attack;
use netsplit_program::{Effect, emptied_points, has_power_cuts, latest_effects};
use netsplit_run::Tree;
use netsplit_sim::{CrashMode, Intervention, NodeId};

/// A handler that writes a long file piece by piece has thousands of effects. So many at each end are tried.
const OUTER_EFFECTS: u16 = 8;
/// A search of every point tries so many outcomes of a power cut.
const POWER_CUTS: u32 = 4;

impl Attack {
    /// A crash of a node. If its latest handler has gone on to its files after another effect, the crash mostly falls between the two.
    pub(super) fn crash(&mut self, node: NodeId) -> Intervention<Tree> {
        let mut mode = CrashMode::default();
        let risky = self.gaps_before_files(node);
        if !risky.is_empty() && !self.draw.one_in(4) {
            mode.effects = self.draw.0.pick(&risky).copied();
        }
        let emptied = self.emptied_points(node);
        if emptied > 0 && self.draw.one_in(3) {
            mode = CrashMode { emptied: Some(self.draw.between(1, emptied.into()) as u16), ..CrashMode::default() };
        }
        if self.has_power_cuts(node) && !self.draw.one_in(4) {
            let seed = self.draw.between(1, 1_000) as u32;
            mode.power_cut = Some(self.any([0, seed]));
        }
        Intervention::Crash(node.into(), mode)
    }

    /// All ways to crash a node right after its event. The ordinary one is the last.
    pub(super) fn crash_modes(&self, node: NodeId) -> Vec<CrashMode> {
        let count = self.effects(node).len() as u16;
        let gaps = (1..count).filter(|done| *done <= OUTER_EFFECTS || count - done <= OUTER_EFFECTS);
        let seeds = 0..if self.has_power_cuts(node) { POWER_CUTS } else { 0 };
        let mut modes = Vec::new();
        let inside = (1..=self.emptied_points(node).min(2 * OUTER_EFFECTS)).map(|nth| (None, Some(nth)));
        for (effects, emptied) in gaps.map(|done| (Some(done), None)).chain(inside).chain([(None, None)]) {
            let power_cuts = seeds.clone().map(Some).chain([None]);
            modes.extend(power_cuts.map(|power_cut| CrashMode { effects, emptied, power_cut }));
        }
        modes
    }

    /// The numbers of effects after which a node's latest handler goes on to its files. A kill before a message does no more
    /// than a crash and a lost message.
    pub(super) fn gaps_before_files(&self, node: NodeId) -> Vec<u16> {
        let later = (0..u16::MAX).zip(self.effects(node)).skip(1);
        later.filter(|(_, effect)| !matches!(effect, Effect::Send(..))).map(|(done, _)| done).collect()
    }

    fn emptied_points(&self, node: NodeId) -> u16 {
        let count = self.world().filter(|_| self.splits_writes).map_or(0, |world| emptied_points(world, node));
        u16::try_from(count).unwrap_or(u16::MAX)
    }

    fn effects(&self, node: NodeId) -> Vec<Effect> {
        self.world().map(|world| latest_effects(world, node)).unwrap_or_default()
    }

    fn has_power_cuts(&self, node: NodeId) -> bool {
        self.world().is_some_and(|world| has_power_cuts(world, node))
    }
}
