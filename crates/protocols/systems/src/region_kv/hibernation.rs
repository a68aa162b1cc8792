//! Idle regions hibernate: all their replicas stop their timers, and no heartbeats are sent. One store-to-store message
//! stands in for the heartbeats of all hibernating leaders. A replica that misses it wakes up and starts an election.

use super::{Line, Msg, RegionId, RegionKv, Store, Timer};
use netsplit_raft::raft;
use netsplit_sim::ordered::Map;
use netsplit_sim::{Cx, NodeId};

/// The leaders of sleeping regions, each with its term and how far its log goes.
pub(super) type Signs = Vec<(RegionId, raft::Term, raft::Index)>;

/// A region sleeps when nobody has wanted anything for so many ticks...
const SLEEP_AFTER: u32 = 3;
/// ...and a follower wakes that has not heard of its leader for so many.
const WAKE_AFTER: u32 = 3;

impl Store {
    /// Something is wanted of a region: its timers go on.
    pub(super) fn wake(&mut self, id: RegionId, cx: &mut Cx<RegionKv>) {
        let Some(replica) = self.replicas.get_mut(&id).filter(|replica| replica.asleep) else { return };
        cx.line(Line::Wake);
        for (timer, after) in replica.wake(&self.settings) {
            cx.set_timer(Timer::Raft(id, timer), after);
        }
    }

    /// The leaders of sleeping regions at another store are there. Whoever follows one of them, and has all that it has, can
    /// sleep as well.
    pub(super) fn on_beat(&mut self, from: NodeId, regions: Signs, cx: &mut Cx<RegionKv>) {
        for (id, term, commit) in regions {
            let Some(replica) = self.replicas.get_mut(&id) else { continue };
            let (own, reached) = replica.sign();
            if (own, reached) == (term, commit) && !replica.leads() {
                (replica.asleep, replica.quiet) = (true, 0);
            } else {
                cx.send(from, Msg::Awake { region: id });
            }
        }
    }

    pub(super) fn on_tick(&mut self, cx: &mut Cx<RegionKv>) {
        let tick = self.settings.config.tick;
        cx.set_timer(Timer::Tick, tick..tick);
        let mut beats: Map<NodeId, Signs> = Map::new();
        let mut woken = Vec::new();
        for ((id, replica), kept) in self.replicas.iter_mut().zip(self.disk.replicas.values()) {
            replica.load.tick();
            let leads = replica.leads();
            replica.quiet = if replica.asleep && !leads || replica.server().is_quiet() { replica.quiet + 1 } else { 0 };
            if leads && replica.quiet >= SLEEP_AFTER && kept.state.merging.is_none() {
                if !replica.asleep {
                    cx.line(Line::Sleep);
                }
                replica.asleep = true;
                let (term, commit) = replica.sign();
                for peer in kept.state.region.peers.iter().filter(|peer| **peer != kept.peer) {
                    beats.entry(self.settings.store_of(*peer)).or_default().push((*id, term, commit));
                }
            } else if replica.asleep && (leads || replica.quiet > WAKE_AFTER) {
                woken.push(*id);
            }
        }
        for (store, regions) in beats {
            cx.send(store, Msg::Beat { regions });
        }
        woken.into_iter().for_each(|id| self.wake(id, cx));
        self.report(cx);
    }
}
