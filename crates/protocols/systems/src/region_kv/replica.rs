//! A replica of a region: an unchanged Raft server, and the state built from its log.

use super::request::Request;
use super::state::State;
use super::{Call, Load, Peer, Region, RegionKv, Settings};
use netsplit_raft::raft::{self, Configuration, Disk, Index, Raft, Server, Term};
use netsplit_sim::digest::{Derived, digest};
use netsplit_sim::ordered::{Map, Set};
use netsplit_sim::{Cx, Effect, Inner, InnerDisk, Input, NodeId, OpId, Seat, Span};
use serde::Serialize;
use std::hash::{Hash, Hasher};
use std::ops::Range;
use std::sync::Arc;

/// What a store has of a replica on its disk.
#[derive(Clone, Serialize)]
pub struct Kept {
    /// The replica's name.
    pub peer: Peer,
    /// What Raft has there.
    raft: Disk,
    /// What Raft is given when it starts.
    #[serde(skip)]
    settings: Derived<Arc<raft::Settings>>,
    /// What the log has made, as far as it is applied.
    pub state: Arc<State>,
}

/// Raft's disk counts by its digest, as that of every inner process does.
impl Hash for Kept {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.peer, digest(&self.raft), &self.state).hash(state);
    }
}

/// What there is of it while the store is up.
#[derive(Clone, Hash, Serialize)]
pub struct Replica {
    raft: Inner<Raft>,
    /// The reads that wait until it is certain that this replica leads.
    pub(super) reads: Map<OpId, Read>,
    /// Whether it hibernates: nobody wants anything of the region, and its timers rest.
    pub asleep: bool,
    /// The timers that have run out meanwhile.
    #[serde(skip)]
    due: Set<raft::Timer>,
    /// For how many ticks a leader has had nothing to do, or a sleeping follower has heard nothing.
    pub(super) quiet: u32,
    /// How much it is asked for.
    pub(super) load: Meter,
}

/// A read on its way.
#[derive(Clone, Hash, Debug, Serialize)]
pub(super) struct Read {
    pub client: NodeId,
    pub call: Call,
    /// The epoch of the region as the client knows it.
    pub version: u64,
    pub request: Request,
}

/// Counts requests, of which the older ones matter less and less.
#[derive(Clone, Copy, Hash, Default, Debug, Serialize)]
pub(super) struct Meter {
    now: u32,
    /// In sixteenths.
    before: u32,
}

impl Meter {
    pub fn count(&mut self) {
        self.now += 1;
    }
    /// A tick has passed. The decay is rounded up, or it would stop before zero.
    pub fn tick(&mut self) {
        self.before = self.before - self.before.div_ceil(8) + 2 * std::mem::take(&mut self.now);
    }
    /// How many there are in a second.
    pub fn per_second(self, tick: Span) -> u32 {
        (u64::from(self.before) * Span::secs(1).0 / tick.0.max(1) / 16) as u32
    }
}

impl Kept {
    /// A replica that is there from the beginning of its region.
    pub(crate) fn founded(peer: Peer, state: State, settings: &Settings) -> Kept {
        let members = Arc::new(Configuration::of(state.region.peers.clone()));
        let raft = Disk::founded(members.clone());
        Kept { peer, raft, settings: Derived(settings.raft(members)), state: Arc::new(state) }
    }

    /// A replica that is added, and knows nothing yet.
    pub(crate) fn added(peer: Peer, region: Region, settings: &Settings) -> Kept {
        let settings = Derived(settings.raft(Arc::new(Configuration::of(Vec::new()))));
        let mut state = State::new(region);
        state.applied = 0;
        Kept { peer, raft: Disk::default(), settings, state: Arc::new(state) }
    }

    /// Starts it. Returns what it asks for as well.
    pub fn boot(&self, cx: &mut Cx<RegionKv>) -> (Replica, Vec<Effect<Raft>>) {
        let node = Seat::<Raft, Server>::with_disk(self.settings.0.clone(), self.raft.clone());
        let (raft, effects) = Inner::boot(&InnerDisk::new(&*node), self.peer, &[], cx);
        let (reads, due, load) = Default::default();
        (Replica { raft, reads, asleep: false, due, quiet: 0, load }, effects)
    }

    /// Whether Raft has something on its disk that is not here yet.
    pub(crate) fn is_behind(&self, replica: &Replica) -> bool {
        !self.raft.is_same(replica.server().disk())
    }
    /// What Raft has written comes onto the disk.
    pub fn write(&mut self, replica: &Replica) {
        self.raft.clone_from(replica.server().disk());
    }
}

impl Replica {
    /// The Raft server.
    pub(crate) fn server(&self) -> &Server {
        match self.raft.view() {
            Some(raft::View::Server(server)) => server,
            _ => unreachable!("a replica is a server, and runs"),
        }
    }
    /// Whether it leads its region.
    pub(crate) fn leads(&self) -> bool {
        self.server().is_leader()
    }
    /// What a leader says while it sleeps: its term, and how far its log goes.
    pub(crate) fn sign(&self) -> (Term, Index) {
        (self.server().current_term(), self.server().commit_index())
    }
    /// How much there is in the region, and how much it is asked for.
    pub fn load(&self, state: &State, tick: Span) -> Load {
        Load { keys: state.keys(), requests: self.load.per_second(tick) }
    }

    /// Something happens to the Raft server.
    pub fn on(&mut self, input: Input<Raft>, peer: Peer, cx: &mut Cx<RegionKv>) -> Vec<Effect<Raft>> {
        self.raft.on(input, peer, &[], cx)
    }

    /// A timer has run out. Returns whether it sleeps, and that can wait.
    pub(crate) fn sleeps_through(&mut self, timer: raft::Timer) -> bool {
        if self.asleep {
            self.due.insert(timer);
        }
        self.asleep
    }

    /// Its timers go on: what is to be armed anew.
    pub(crate) fn wake(&mut self, settings: &Settings) -> impl Iterator<Item = (raft::Timer, Range<Span>)> + use<> {
        (self.asleep, self.quiet) = (false, 0);
        let (shortest, longest) = settings.config.election_timeout;
        std::mem::take(&mut self.due).into_iter().map(move |timer| match timer {
            raft::Timer::Heartbeat => (timer, Span::ZERO..Span::ZERO),
            raft::Timer::Silence => (timer, shortest..shortest),
            _ => (timer, shortest..longest),
        })
    }
}
