//! Checks the properties proved in Ben-Or 1983 against the processes' messages and decisions.

use super::{BenOr, Bit, Round, Voter};
use netsplit_common::shared::calm::Healed;
use netsplit_common::shared::flood::Flood;
use netsplit_sim::digest::StateHasher;
use netsplit_sim::ordered::Map;
use netsplit_sim::trace::What;
use netsplit_sim::{Bilingual, EventId, Evidence, Monitor, NodeId, Reported, Scene, Time, Violation, told};
use std::hash::Hash;

/// What has been seen so far.
#[derive(Clone, Default)]
pub struct Invariants {
    /// Who was the first to decide.
    decided: Option<(Bit, NodeId, EventId)>,
    /// Who was the first to propose a bit in a round.
    proposed: Map<Round, (Bit, NodeId, EventId)>,
    /// Since when all have decided.
    all_decided: Option<Time>,
    healed: Healed,
    flood: Flood,
    reported: Reported,
}

impl Monitor<BenOr> for Invariants {
    fn after(&mut self, scene: &Scene<BenOr>) -> Result<(), Violation> {
        self.healed.after(scene);
        self.flood.after(scene, scene.world.size().pow(2))?;
        let Scene { world, event, node, .. } = *scene;
        let Some((node, voter)) = node.and_then(|node| Some((node, world.view(node)?))) else { return Ok(()) };
        // With a single process all happens within a handler: nothing has happened until the disk has it.
        if voter.settings().enough() == 1 && world.unsynced(node) > 0 {
            return Ok(());
        }
        let verdicts = [
            self.proposed(voter, node, event),
            self.decided(voter, node, event),
            self.ends(voter, node, event),
            self.falls_silent(scene, voter, node),
        ];
        self.reported.first_new(verdicts)
    }
    fn hash_memory(&self, hasher: &mut StateHasher) {
        self.decided.map(|(bit, ..)| bit).hash(hasher);
        self.proposed.iter().for_each(|(round, (bit, ..))| (round, bit).hash(hasher));
    }
}

impl Invariants {
    /// No round has proposals of both bits. A process proposes at most once an event that others can have heard of, so
    /// its last two rounds are enough to look at.
    fn proposed(&mut self, voter: &Voter, node: NodeId, event: EventId) -> Result<(), Violation> {
        for back in 0..2 {
            let Some(round) = voter.round().checked_sub(back).filter(|round| *round > 0) else { break };
            let said = voter.record().said.get(round as usize - 1);
            let Some(bit) = said.and_then(|said| said.proposal.flatten()) else { continue };
            let (first, who, when) = *self.proposed.entry(round).or_insert((bit, node, event));
            if first != bit {
                let say = |bit: Bit| told!("proposed {bit} in round {round}", "在第 {round} 轮提议了 {bit}");
                let evidence = vec![evidence(who, when, say(first)), evidence(node, event, say(bit))];
                return Err(Violation { invariant: "one-proposal", event, evidence });
            }
        }
        Ok(())
    }

    /// All decide the same, and nothing that nobody began with.
    fn decided(&mut self, voter: &Voter, node: NodeId, event: EventId) -> Result<(), Violation> {
        let Some(bit) = voter.decided() else { return Ok(()) };
        let here = evidence(node, event, told!("decided {bit}", "决定了 {bit}"));
        let settings = voter.settings();
        if settings.processes.iter().all(|process| settings.input(*process) != bit) {
            return Err(Violation { invariant: "validity", event, evidence: vec![here] });
        }
        let (first, who, when) = *self.decided.get_or_insert((bit, node, event));
        if first != bit {
            let evidence = vec![evidence(who, when, told!("decided {first}", "决定了 {first}")), here];
            return Err(Violation { invariant: "agreement", event, evidence });
        }
        Ok(())
    }

    /// With coins that nobody knows, it is as good as certain that somebody has decided by then.
    fn ends(&self, voter: &Voter, node: NodeId, event: EventId) -> Result<(), Violation> {
        let most = voter.settings().config.most_rounds;
        if self.decided.is_some() || voter.round() <= most {
            return Ok(());
        }
        let text =
            told!("is in round {}, and no process has decided", "已到第 {} 轮，仍没有进程作出决定", voter.round());
        Err(Violation { invariant: "ends", event, evidence: vec![evidence(node, event, text)] })
    }

    /// Once all have decided, and whatever was on its way has arrived, nobody lacks anything.
    fn falls_silent(&mut self, scene: &Scene<BenOr>, voter: &Voter, node: NodeId) -> Result<(), Violation> {
        let Scene { world, trace, event, .. } = *scene;
        let decided = |node| world.view(node).is_some_and(|voter: &Voter| voter.decided().is_some());
        self.all_decided = world.ids().all(decided).then(|| self.all_decided.unwrap_or(world.now()));
        let (Some(since), Some(row)) = (self.all_decided, trace.event(event)) else { return Ok(()) };
        let patience = voter.settings().config.again.scale(8, 1);
        let asks = matches!(row.what, What::Timer(_)) && trace.sent_before(event.0 + 1) > trace.sent_before(event.0);
        if !asks || world.now().since(since) <= patience || !self.healed.lasted(scene, patience) {
            return Ok(());
        }
        let text = told!(
            "still asks the others, although all have decided since {since}",
            "仍在询问其他进程，尽管从 {since} 起所有进程都已决定"
        );
        Err(Violation { invariant: "falls-silent", event, evidence: vec![evidence(node, event, text)] })
    }
}

fn evidence(node: NodeId, event: EventId, text: Bilingual) -> Evidence {
    Evidence::new(node, event, text)
}
