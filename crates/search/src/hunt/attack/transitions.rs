//! Plays a run up to its next transition, and partitions the network there (`hunt/transitions.rs`).

use super::client_load::{Asked, ClientLoad};
use super::{Attack, EVENTS_PER_NODE};
use crate::hunt::coverage::leads;
use crate::sweep;
use netsplit_sim::{Intervention, NodeId, Span};

/// A request has as long as so many messages in a row to take effect.
const HOPS: u64 = 6;
/// The most requests that are sent one after the other, to reach another state or to find one with a second step.
const MOST_REQUESTS: u64 = 4;

/// What all transitions of a run have in common.
pub struct Transitions {
    load: ClientLoad,
    /// How long the protocol gets to replace a leader.
    timeout: Span,
    /// Whether changes of roles count, besides the steps of requests.
    includes_roles: bool,
}

/// An event to wait for.
#[derive(Clone, Copy)]
enum Awaited {
    /// A node takes another role and tells somebody.
    RoleChange,
    NewLeader,
    Broadcast,
}

impl Attack {
    /// Draws what the transitions of this run are like.
    pub fn transitions(&mut self) -> Transitions {
        let mut load = ClientLoad::draw(&mut self.draw, self.about, sweep::requests(self.about), false);
        load.asked = Asked::Leaders;
        let doublings = self.any([6..7, 6..8, 6..10]);
        Transitions { load, timeout: self.long(doublings), includes_roles: self.draw.one_in(2) }
    }

    /// Lets the protocol deal with the network as it is, and stops in the middle of an election or a request.
    pub fn play_to_transition(&mut self, transitions: &Transitions) {
        let Transitions { load, timeout, includes_roles } = transitions;
        let settling = self.mean_latency.scale(HOPS, 1);
        if self.is_partitioned() && self.draw.one_in(2) {
            self.send_request(load);
        }
        if self.is_partitioned() || self.leader().is_none() {
            if *includes_roles && self.draw.one_in(2) {
                let changes = self.draw.between(1, 3);
                if (0..changes).all(|_| self.play_to(Some(Awaited::RoleChange), *timeout)) {
                    return;
                }
            } else {
                self.play_to(Some(Awaited::NewLeader), *timeout);
            }
        }
        self.play_to(None, settling);
        if self.is_partitioned() && self.draw.one_in(3) {
            self.end_partition();
            self.play_to(None, settling.scale(3, 1));
        }
        for _ in 0..self.draw.between(0, MOST_REQUESTS) {
            self.send_request(load);
            if !self.draw.one_in(8) {
                self.play_to(None, settling);
            }
        }
        self.send_request(load);
        if self.draw.one_in(2) {
            for _ in 0..MOST_REQUESTS {
                if self.play_to(Some(Awaited::Broadcast), settling) {
                    return;
                }
                self.send_request(load);
            }
        }
    }

    /// Replaces the partition by another, or now and then by none. Often a leader keeps just too few nodes for a majority
    /// of all, but nobody knows which nodes vote.
    pub fn repartition(&mut self) {
        self.end_partition();
        let nodes = self.shown.len() as u64;
        if nodes < 2 || self.draw.one_in(4) {
            return;
        }
        let size = if self.draw.one_in(3) { nodes / 2 } else { self.draw.between(1, nodes.div_ceil(2)) };
        let first = if self.draw.one_in(4) { None } else { self.leader() };
        let first = first.unwrap_or_else(|| self.anybody());
        let mut others: Vec<NodeId> = (0..nodes as u16).map(NodeId).filter(|node| *node != first).collect();
        let mut side = vec![first.into()];
        for _ in 1..size {
            side.push(others.swap_remove(self.draw.0.below(others.len() as u64) as usize).into());
        }
        self.carry_out((Intervention::Partition(vec![side]), None), true);
    }

    fn is_partitioned(&self) -> bool {
        self.session.network().sides.iter().any(|side| *side != 0)
    }

    fn end_partition(&mut self) {
        if self.is_partitioned() {
            self.intervene(Intervention::Heal);
        }
    }

    fn send_request(&mut self, load: &ClientLoad) {
        self.phase.client_load = load.clone();
        if let Some(request) = self.request() {
            self.carry_out((request, None), false);
        }
    }

    /// Plays until just after an event, but no longer than this. Says whether the event came.
    fn play_to(&mut self, awaited: Option<Awaited>, longest: Span) -> bool {
        let until = (self.now() + longest).min(super::LATEST);
        let most = self.session.cursor().events + EVENTS_PER_NODE * self.shown.len() as u32;
        let mut shown = self.shown.clone();
        while let Some(event) = self.step(until, most) {
            let (Some(awaited), Some(node)) = (awaited, self.latest_node()) else { continue };
            let now = self.shown[node.index()];
            let has_new_role = std::mem::replace(&mut shown[node.index()], now) != now;
            let sent = self.session.trace().sent_by(event).count();
            let has_come = match awaited {
                Awaited::RoleChange => has_new_role && sent > 0,
                Awaited::NewLeader => has_new_role && leads(&now),
                Awaited::Broadcast => sent > 1,
            };
            if has_come {
                return true;
            }
        }
        false
    }

    /// The node of the latest event.
    pub(super) fn latest_node(&self) -> Option<NodeId> {
        self.session.trace().event(self.session.cursor().latest()?)?.somewhere()
    }
}
