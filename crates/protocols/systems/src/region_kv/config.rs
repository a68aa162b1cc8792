//! The settings of the region store, and the bugs that can be switched on.

use super::{Peer, Region, RegionId, Text};
use netsplit_common::about::Bugs;
use netsplit_common::impossible::{in_order, long_enough, within};
use netsplit_common::{Cast, Impossible, words};
use netsplit_raft::raft::{self, Configuration, Reads};
use netsplit_sim::{NodeId, Span};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// What a scenario can set.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    /// The keys at which regions begin at first; before them all there is one more.
    pub splits: Vec<Text>,
    /// How many replicas a region has.
    pub replicas: u16,
    /// How many sites there are. Stores, drivers and clients are dealt out to them in turn.
    pub sites: u16,
    /// A region with more keys than this splits; neighbours merge that have a quarter of them together. 0 is never.
    pub split_size: u32,
    /// A region that is asked for more than so much in a second splits. 0 is never.
    pub split_load: u32,
    /// Whether the driver moves replicas and leaders to stores that have less to do.
    pub balance: bool,
    /// How often stores report to the drivers, and drivers look for something to do.
    pub tick: Span,
    /// How long a store may be silent before its replicas are replaced.
    pub replace_after: Span,
    /// The range from which a replica draws its election timeout.
    pub election_timeout: (Span, Span),
    /// How often the leader of a region tells its followers that it is there, unless the region hibernates.
    pub heartbeat: Span,
    /// How long a client waits for an answer.
    pub client_timeout: Span,
    /// How long a client waits when it has met a lock.
    pub lock_wait: Span,
    /// Whether transactions lock what they read.
    pub pessimistic: bool,
    /// What is in an account that nobody has written yet.
    pub funds: u32,
}

impl Default for Config {
    fn default() -> Config {
        Config {
            splits: vec!["k3".into(), "k6".into()],
            replicas: 3,
            sites: 1,
            split_size: 0,
            split_load: 0,
            balance: true,
            tick: Span::millis(100),
            replace_after: Span::secs(2),
            election_timeout: (Span::millis(150), Span::millis(300)),
            heartbeat: Span::millis(50),
            client_timeout: Span::millis(300),
            lock_wait: Span::millis(20),
            pessimistic: false,
            funds: 10,
        }
    }
}

/// The rules that can be broken on purpose.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(usize)]
pub enum Bug {
    /// A region's epoch is looked at when a request comes, and not when it is applied.
    OldEpochAccepted,
    /// The replica of a new region starts when the first message for it comes, and again with the split.
    SplitStartsEarly,
    /// A lock that has been there for long is removed.
    PrimaryNotLookedUp,
    /// The driver's leader hands out timestamps that it has not reserved.
    TimestampsNotReserved,
    /// An order to remove a replica is carried out whichever replica it speaks of.
    RemovedTwice,
}

/// More rules that can be broken on purpose; they need rare schedules. They follow [`Bug`] in the catalogue's list.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum RareBug {
    /// A split that is applied late replaces the replica that has begun meanwhile.
    LateSplitOverwrites = Bug::RemovedTwice as isize + 1,
    /// A store that never applies a split never begins its replica of the new region.
    SnapshotSkipsSplit,
    /// A transaction gets a lock although the row may have dropped a version that it wrote.
    LateLockAccepted,
}

/// What every process knows from the start.
#[derive(Debug)]
pub struct Settings {
    /// What the scenario set.
    pub config: Config,
    /// Which rules are broken.
    bugs: Bugs,
    /// The stores, in ascending order.
    pub stores: Vec<NodeId>,
    /// The drivers.
    pub drivers: Vec<NodeId>,
    clients: Vec<NodeId>,
    /// The regions that there are at first.
    pub regions: Vec<Region>,
}

impl Settings {
    /// The settings for the processes of a cast, if they are possible.
    pub fn new(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Settings, Impossible> {
        let spans = [
            ("tick", config.tick),
            ("election-timeout", config.election_timeout.0),
            ("heartbeat", config.heartbeat),
            ("client-timeout", config.client_timeout),
            ("lock-wait", config.lock_wait),
        ];
        for (setting, span) in spans {
            long_enough(setting, span)?;
        }
        in_order("election-timeout", config.election_timeout)?;
        let (stores, drivers) = (cast.playing(super::STORE), cast.playing(super::DRIVER));
        enough_stores(config.replicas, stores.len())?;
        within("sites", config.sites, 1..=64)?;
        if config.splits.first().is_some_and(|first| first.is_empty())
            || !config.splits.windows(2).all(|pair| pair[0] < pair[1])
        {
            let words = words(
                "these keys must be in ascending order, each once, and none empty",
                "这些键须按升序排列，各出现一次，且不能为空",
            );
            return Err(Impossible::new("splits", words));
        }
        let clients = cast.playing(super::CLIENT);
        let mut settings = Settings { config: config.clone(), bugs, stores, drivers, clients, regions: Vec::new() };
        settings.regions = settings.first_regions();
        Ok(settings)
    }

    /// The first region is at the first stores, the second begins at the second store, and so on: neighbours are at
    /// different sites.
    fn first_regions(&self) -> Vec<Region> {
        let starts = std::iter::once(&Text::from("")).chain(&self.config.splits).cloned().collect::<Vec<_>>();
        let ends = self.config.splits.iter().cloned().map(Some).chain([None]);
        let region = |(at, (start, end)): (usize, (&Text, Option<Text>))| {
            let store = |nth: usize| NodeId(((at + nth) % self.stores.len()) as u16);
            let mut peers: Vec<Peer> = (0..usize::from(self.config.replicas)).map(store).collect();
            peers.sort_unstable();
            Region { id: at as RegionId + 1, start: start.clone(), end, version: 1, configuration: 1, peers }
        };
        starts.iter().zip(ends).enumerate().map(region).collect()
    }

    /// Whether a rule is broken.
    pub(crate) fn broken(&self, bug: Bug) -> bool {
        self.bugs.on(bug as usize)
    }

    /// Whether one of the rare bugs is switched on.
    pub(super) fn repeats(&self, bug: RareBug) -> bool {
        self.bugs.on(bug as usize)
    }

    /// The store where a replica is.
    pub(crate) fn store_of(&self, peer: Peer) -> NodeId {
        self.stores[peer.index() % self.stores.len()]
    }
    /// The store to ask next about a region when this one was of no help.
    pub(crate) fn next_store(&self, region: &Region, after: NodeId) -> NodeId {
        let stores: Vec<NodeId> = region.peers.iter().map(|peer| self.store_of(*peer)).collect();
        next(&stores, after)
    }
    /// The driver to ask next.
    pub(crate) fn next_driver(&self, after: NodeId) -> NodeId {
        next(&self.drivers, after)
    }
    /// The replica of a generation at a store; nothing once there have been too many.
    pub(crate) fn peer(&self, store: NodeId, generation: u64) -> Option<Peer> {
        let number = self.stores.binary_search(&store).ok()? as u64;
        u16::try_from(generation * self.stores.len() as u64 + number).ok().map(NodeId)
    }
    /// The replica at the same store that is as old as its region.
    pub(crate) fn founder(&self, peer: Peer) -> Peer {
        NodeId(peer.0 % self.stores.len() as u16)
    }
    /// The generation of a replica: 0 if it is as old as its region.
    pub(crate) fn generation(&self, peer: Peer) -> u64 {
        u64::from(peer.0) / self.stores.len() as u64
    }
    /// The site of a node.
    pub(crate) fn site(&self, node: NodeId) -> u16 {
        let place = |nodes: &[NodeId]| nodes.binary_search(&node).ok();
        let place = place(&self.stores).or_else(|| place(&self.drivers)).or_else(|| place(&self.clients));
        place.unwrap_or(0) as u16 % self.config.sites
    }

    /// How the replicas of a region run Raft: with leases, so that reads need no messages, and with snapshots.
    pub fn raft(&self, members: Arc<Configuration>) -> Arc<raft::Settings> {
        let config = raft::Config {
            election_timeout: self.config.election_timeout,
            heartbeat: self.config.heartbeat,
            client_timeout: self.config.client_timeout,
            noop_on_election: true,
            pre_vote: true,
            check_quorum: true,
            snapshot_every: SNAPSHOT_EVERY,
            reads: Reads::Lease,
            ..raft::Config::default()
        };
        Arc::new(raft::Settings::inside(config, members))
    }
}

/// A region has at least two replicas, each at another store.
fn enough_stores(replicas: u16, stores: usize) -> Result<(), Impossible> {
    if (2..=stores).contains(&usize::from(replicas)) {
        return Ok(());
    }
    let words = words(
        "`replicas` is {replicas}, but must be at least 2 and at most the number of stores ({stores}): change it, or add stores",
        "`replicas` 是 {replicas}，但它至少为 2，且不能超过存储节点数（{stores}）：请修改它，或增加存储节点",
    );
    Err(Impossible::new("replicas", words).with("replicas", replicas).with("stores", stores))
}

/// A replica writes a snapshot after so many entries.
const SNAPSHOT_EVERY: u32 = 32;

/// The one after this, in a circle.
fn next(nodes: &[NodeId], after: NodeId) -> NodeId {
    let place = nodes.iter().position(|node| *node == after).map_or(0, |place| place + 1);
    nodes.get(place).or(nodes.first()).copied().unwrap_or(after)
}
