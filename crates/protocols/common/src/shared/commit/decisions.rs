//! Tracks votes and decisions from the nodes' logs, and checks the properties that hold under any failure: AC2 and AC3
//! (Bernstein, Hadzilacos, Goodman 1987, section 7.3). Each protocol decides when to check agreement (AC1).
//!
//! A decision counts once it is durable. Until then no other node hears of it, and a crash undoes it.

use super::log::Record;
use super::{Outcome, Txn};
use crate::transactions::txn_name;
use netsplit_sim::digest::StateHasher;
use netsplit_sim::ordered::Map;
use netsplit_sim::{EventId, Evidence, NodeId, Protocol, Scene, Violation, told};
use std::hash::Hash;

/// The votes and decisions of each transaction.
#[derive(Clone, Default)]
pub struct Decisions {
    txns: Map<Txn, Seen>,
    /// How much of each node's log has been read.
    read: Map<NodeId, usize>,
}

#[derive(Clone, Default)]
struct Seen {
    /// The nodes that became ready to vote yes, with the event. The vote may not be durable or sent yet.
    yes: Map<NodeId, EventId>,
    /// Each node's decision, with the event. A no vote counts as a decision.
    decided: Map<NodeId, (Outcome, EventId)>,
}

impl Decisions {
    /// Hashes the state, without event ids.
    pub fn hash_memory(&self, hasher: &mut StateHasher) {
        for (txn, Seen { yes, decided }) in &self.txns {
            (txn, yes.len(), decided.len()).hash(hasher);
            yes.keys().for_each(|node| node.hash(hasher));
            decided.iter().for_each(|(node, (outcome, _))| (node, outcome).hash(hasher));
        }
        self.read.hash(hasher);
    }
    /// Records that a node is ready to vote yes.
    pub fn ready(&mut self, node: NodeId, txn: Txn, event: EventId) {
        self.txns.entry(txn).or_default().yes.entry(node).or_insert(event);
    }

    /// The event in which a node became ready to vote yes.
    pub fn yes(&self, node: NodeId, txn: Txn) -> Option<EventId> {
        self.txns.get(&txn)?.yes.get(&node).copied()
    }

    /// The decisions that a node has added to its log since the last call.
    pub fn read<R: Record>(&mut self, node: NodeId, log: &[R]) -> Vec<(Txn, Outcome)> {
        let known = self.read.insert(node, log.len()).unwrap_or(0);
        log.iter().skip(known).filter_map(|record| Some((record.txn(), record.decided()?))).collect()
    }

    /// Records and checks a durable decision: a node never reverses one (AC2), and a commit needs a yes from every
    /// participant (AC3).
    pub fn decided<P: Protocol>(
        &mut self,
        scene: &Scene<P>,
        decision: Decision,
        participants: &[NodeId],
    ) -> Result<(), Violation> {
        let Decision { node, txn, outcome, event } = decision;
        let seen = self.txns.entry(txn).or_default();
        let before = seen.decided.insert(node, (outcome, event));
        if let Some((first, since)) = before.filter(|(first, _)| *first != outcome) {
            let earlier = Decision { outcome: first, event: since, ..decision };
            let evidence = vec![earlier.evidence(), decision.evidence()];
            return Err(Violation { invariant: "no-reversal", event, evidence });
        }
        let silent = participants.iter().find(|voter| !seen.yes.contains_key(voter));
        if let Some(&silent) = silent.filter(|_| outcome == Outcome::Committed) {
            let name = txn_name(txn);
            let (since, text) = match seen.decided.get(&silent) {
                Some((_, since)) => (*since, told!([name], "voted no on {name}", "对{name}投了反对票")),
                None => (
                    scene.world.latest(silent).some().unwrap_or(event),
                    told!([name], "has not voted on {name}", "尚未对{name}投票"),
                ),
            };
            let evidence = vec![Evidence::new(silent, since, text), decision.evidence()];
            return Err(Violation { invariant: "commit-needs-every-yes", event, evidence });
        }
        Ok(())
    }

    /// Checks that all nodes that decide on a transaction decide the same (AC1).
    pub fn agreed(&self, decision: Decision) -> Result<(), Violation> {
        let others = self.txns.get(&decision.txn).into_iter().flat_map(|seen| &seen.decided);
        let other = others.map(|(&node, &(outcome, event))| Decision { node, outcome, event, ..decision });
        let Some(other) = other.into_iter().find(|other| other.outcome != decision.outcome) else { return Ok(()) };
        let evidence = vec![other.evidence(), decision.evidence()];
        Err(Violation { invariant: "agreement", event: decision.event, evidence })
    }
}

/// A node's decision on a transaction.
#[derive(Clone, Copy)]
pub struct Decision {
    /// Who.
    pub node: NodeId,
    /// Which transaction.
    pub txn: Txn,
    /// What.
    pub outcome: Outcome,
    /// In which event.
    pub event: EventId,
}

impl Decision {
    fn evidence(self) -> Evidence {
        let name = txn_name(self.txn);
        let text = match self.outcome {
            Outcome::Committed => told!([name], "committed {name}", "提交了{name}"),
            Outcome::Aborted => told!([name], "aborted {name}", "中止了{name}"),
        };
        Evidence::new(self.node, self.event, text)
    }
}
