//! Late messages that outlast a change of leader: some of the leader's messages are held back, it is replaced, and then they arrive.
//!
//! Independent faults seldom do that. A message that is due during a partition is lost, and one that comes a heartbeat after it
//! meets a node that knows its successor. Unlike the aim `handovers`, this needs no roles, and no requests of its own.
//!
//! If no node shows a role, the one with the most messages counts as the leader. In a program with elections, this
//! takes about a quarter of a hunt's work.

use super::{Attack, Phase};
use crate::hunt::fault_rule::{Action, FaultRule, Share, Trigger};
use crate::hunt::{FaultKind, MOST_EVENTS};
use crate::sweep::Draw;
use netsplit_sim::{Intervention, NodeId, Span};

/// The number of latest messages, for each node, that tell which node is the busiest.
const RECENT: u32 = 16;

/// The lengths of the three stages of a change.
#[derive(Clone, Copy)]
pub struct LeaderChange {
    /// Messages are held back. Those that get through, and retries, let the nodes go on without them.
    holding: Span,
    /// The leader is cut off, paused or down.
    outage: Span,
    /// Everything works.
    settling: Span,
}

impl LeaderChange {
    /// A client that waits for the old leader asks again only after its own timeout, so most outages outlast that, too.
    pub fn draw(draw: &mut Draw, timeout: Span, client_timeout: Span) -> LeaderChange {
        let for_clients = if draw.one_in(4) { Span::ZERO } else { client_timeout.scale(draw.between(6, 8), 4) };
        LeaderChange {
            holding: timeout.scale(1 << draw.0.below(3), 2),
            outage: timeout.scale(draw.between(6, 12), 4) + for_clients,
            settling: timeout.scale(draw.between(2, 4), 4),
        }
    }

    pub fn length(self) -> Span {
        self.holding + self.outage + self.settling
    }
}

impl Attack {
    /// Replaces the leader so many times. Afterwards, no message is late.
    pub fn change_leaders(&mut self, change: LeaderChange, times: u64) {
        for left in (1..=times).rev() {
            let leader = self.likely_leader();
            let holding = self.holding(leader, change.length().scale(left, 1));
            self.play_until(holding, self.after(change.holding), MOST_EVENTS);
            self.take_out(leader, change.outage);
            // The messages arrive before the leader hears of its successor, or after that, or after the next change.
            if !self.draw.one_in(4) {
                self.release();
            }
            self.wait(change.settling.scale(1, 2), None);
            if left == 1 || self.draw.one_in(3) {
                self.release();
            }
            self.wait(change.settling.scale(1, 2), None);
        }
    }

    /// A node that shows that it leads, or else the one that has lately exchanged the most messages with other nodes.
    fn likely_leader(&mut self) -> NodeId {
        if let Some(leader) = self.leader() {
            return leader;
        }
        let mut messages = vec![0_u32; self.servers as usize];
        for (from, to) in self.recent_links(RECENT * self.servers as u32) {
            if from.index().max(to.index()) < messages.len() {
                messages[from.index()] += 1;
                messages[to.index()] += 1;
            }
        }
        let most = messages.iter().copied().max();
        let mut busiest = self.everybody();
        busiest.retain(|node| Some(messages[node.index()]) == most);
        self.draw.0.pick(&busiest).copied().unwrap_or(NodeId(0))
    }

    /// A phase that delays some of the messages to a node, or from it, or both.
    fn holding(&mut self, node: NodeId, late_by: Span) -> Phase {
        let eighths = self.any([2, 3, 4]);
        let incoming = Action::Hold(Share::To(node, eighths), late_by);
        let outgoing = Action::Hold(Share::From(node, eighths), late_by);
        // Most programs ignore an old leader, but that one has no reason to ignore its followers.
        let actions = self.any([vec![incoming], vec![incoming], vec![outgoing], vec![incoming, outgoing]]);
        Phase { rules: vec![FaultRule::at(Trigger::Anything, 1, &actions)], ..Phase::default() }
    }

    /// Plays an outage of a node, up to the moment of its repair.
    fn take_out(&mut self, node: NodeId, length: Span) {
        let kinds = self.outages();
        let repair = match self.draw.0.pick(&kinds) {
            Some(FaultKind::Crash) => {
                self.fault(Intervention::crash(node.into()));
                Intervention::Restart(node.into())
            }
            Some(FaultKind::Pause) => {
                self.fault(Intervention::Pause(node.into()));
                Intervention::Resume(node.into())
            }
            _ => {
                let size = self.any([1, self.minority()]);
                self.cut_off(node, size, &[]);
                Intervention::Heal
            }
        };
        self.wait(length, None);
        self.intervene(repair);
    }

    /// Delivers the late messages, mostly in the order in which they were sent.
    fn release(&mut self) {
        if self.draw.one_in(4) {
            self.late.reverse();
        }
        self.deliver_late_messages();
    }
}
