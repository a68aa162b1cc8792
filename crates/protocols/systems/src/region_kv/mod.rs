//! A transactional key-value store with one Raft group per key range. It follows TiKV's published design, which follows
//! Google's (Corbett et al.: Spanner, 2012; Peng, Dabek: Large-scale Incremental Processing Using Distributed
//! Transactions and Notifications, 2010, called Percolator here).
//!
//! - A *region* is a range of keys. Its replicas run unchanged Raft (replica.rs). Its state comes from its log
//!   (state.rs), which holds client writes, splits and merges. So all replicas agree on when a split or merge happened,
//!   and a request is valid only in the epoch that it was meant for.
//! - A *store* holds replicas of many regions (store.rs). It serves clients (serving.rs), lets idle regions hibernate
//!   (hibernation.rs), and carries out the driver's orders (orders.rs).
//! - The *driver* hands out timestamps (driver.rs), and places replicas and leaders (placement.rs).
//! - *Clients* find the region of a key, and run transactions (client.rs, transaction.rs). A region keeps each key's
//!   versions (row.rs) and the queue for its lock (locks.rs).
//!
//! Simpler than TiKV: a merge sends the region's data through its neighbour's log, so their replicas need not be on the
//! same stores. Single-key operations and transactions are independent of each other, like TiKV's two modes.

mod about;
mod card;
mod client;
mod config;
mod deal;
mod driver;
mod hibernation;
mod invariants;
mod lines;
mod locks;
mod orders;
mod picture;
mod placement;
mod region;
mod replica;
mod request;
mod row;
mod serving;
pub(crate) mod state;
mod store;
mod transaction;

pub use about::ABOUT;
pub use client::Client;
pub use config::{Bug, Config, Settings};
pub use deal::{Deal, OPS, Op, Outcome, Ret};
pub use driver::Driver;
pub use invariants::Invariants;
pub use lines::{LINES, Line};
pub use region::{Load, Peer, Region};
pub(crate) use region::{RegionId, Route, Routes};
pub use replica::{Kept, Replica};
pub use request::{Answer, Call, Command, Merge, Request, Status, Txn};
pub use row::{Lock, Row, Version};
pub use state::RegionOutcome;
pub use state::State;
pub use store::Store;
pub use transaction::{Phase, Transaction};

pub use netsplit_common::shared::kv::Text;

use netsplit_common::about::{About, Bugs};
use netsplit_common::picture::{LatestRequest, Picture};
use netsplit_common::{Cast, Impossible};
use netsplit_consistency::Level;
use netsplit_raft::raft::{self, Raft};
use netsplit_sim::card::{Content, Item};
use netsplit_sim::digest::Digested;
use netsplit_sim::{Forger, Node, Protocol, Seat, Shape, Tag, World};
use serde::Serialize;
use std::rc::Rc;
use std::sync::Arc;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct RegionKv;

/// What the driver calls a moment: a later one is a higher number.
pub type Timestamp = u64;

/// What stores, drivers and clients send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Msg {
    /// A replica to another one of its region.
    Raft {
        /// The region.
        region: RegionId,
        /// Who speaks...
        from: Peer,
        /// ...and to whom.
        to: Peer,
        /// What.
        body: raft::Msg,
        /// What the log has made, with a snapshot of the log.
        state: Option<Arc<State>>,
    },
    /// A driver to another.
    Driver {
        /// What.
        body: raft::Msg,
    },
    /// A client asks a region.
    Ask {
        /// Its question.
        call: Call,
        /// The region, and the epoch of its range, as the client knows it.
        region: (RegionId, u64),
        /// What it wants.
        request: Request,
    },
    /// A client asks the driver for a timestamp.
    AskTime {
        /// Its question.
        call: Call,
    },
    /// The answer to either.
    Answer {
        /// The question.
        call: Call,
        /// What came of it.
        answer: Answer,
    },
    /// Where is a key?
    Locate {
        /// The key.
        key: Text,
    },
    /// The answer to it.
    Route {
        /// Its region.
        route: Route,
    },
    /// The leaders of these regions are there, though they hibernate.
    Beat {
        /// Each with its term, and how far its log goes.
        regions: hibernation::Signs,
    },
    /// A follower has not all that a sleeping leader has.
    Awake {
        /// The region.
        region: RegionId,
    },
    /// A store to the drivers: what it has.
    Report {
        /// Its replicas.
        held: Digested<Vec<Held>>,
    },
    /// The driver to a store.
    Order(Order),
    /// A frozen region is to become part of a neighbour.
    Absorb {
        /// All that it has.
        source: Arc<State>,
    },
    /// It cannot.
    RefuseMerge {
        /// The frozen region.
        region: RegionId,
        /// The epoch in which it is frozen.
        version: u64,
    },
    /// A transaction waits for another. If both are the same, a client asks whether that one waits; if so, the driver
    /// answers for whom.
    Waits {
        /// Which.
        txn: Txn,
        /// For which.
        holder: Txn,
    },
    /// It would wait for ever.
    Deadlock {
        /// Which.
        txn: Txn,
    },
}

/// A replica, as its store reports it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Held {
    /// The region, as this replica knows it.
    pub region: Region,
    /// The replica.
    pub peer: Peer,
    /// If it leads: its term, and how much there is to do.
    pub leads: Option<(raft::Term, Load)>,
}

/// What the driver wants done.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Order {
    /// A replica is not needed any more.
    Remove {
        /// Of which region.
        region: RegionId,
        /// Which.
        peer: Peer,
    },
    /// A region is to be two.
    Split {
        /// Which.
        region: RegionId,
        /// The epoch of its range for which this is meant.
        version: u64,
        /// What the new one is called.
        new: RegionId,
    },
    /// A region is to become part of another.
    Merge {
        /// Which.
        region: RegionId,
        /// The epoch of its range for which this is meant.
        version: u64,
        /// Of which other one.
        into: Merge,
    },
    /// Another replica is to lead.
    Transfer {
        /// The region.
        region: RegionId,
        /// Which.
        to: Peer,
    },
    /// A region is to have other replicas.
    Configure {
        /// Which.
        region: RegionId,
        /// The epoch of its replicas for which this is meant.
        configuration: u64,
        /// All of them.
        peers: Vec<Peer>,
    },
}

/// What processes wait for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// Stores and drivers: time to look around.
    Tick,
    /// What Raft waits for in a region.
    Raft(RegionId, raft::Timer),
    /// What Raft waits for in the driver.
    Driver(raft::Timer),
    /// A client: no answer has come.
    Retry,
    /// A client: something was locked, or not to be had.
    Later,
}

/// What invariants see of a process.
#[derive(Clone, Copy)]
pub enum View<'a> {
    /// A store.
    Store(&'a Store),
    /// A driver.
    Driver(&'a Driver),
    /// A client.
    Client(&'a Client),
}

impl Protocol for RegionKv {
    type Msg = Msg;
    type Timer = Timer;
    type Op = Op;
    type Ret = Ret;
    type Line = Line;
    type View<'a> = View<'a>;

    fn tag(msg: &Msg) -> Tag {
        let (name, shape) = match msg {
            Msg::Raft { body, .. } | Msg::Driver { body } => return Raft::tag(body),
            Msg::Ask { .. } => ("Ask", Shape::Client),
            Msg::AskTime { .. } => ("AskTime", Shape::Client),
            Msg::Answer { .. } => ("Answer", Shape::Client),
            Msg::Locate { .. } => ("Locate", Shape::Client),
            Msg::Route { .. } => ("Route", Shape::Client),
            Msg::Beat { .. } => ("Beat", Shape::Request),
            Msg::Awake { .. } => ("Awake", Shape::Reply),
            Msg::Report { .. } => ("Report", Shape::Request),
            Msg::Order(_) => ("Order", Shape::Request),
            Msg::Absorb { .. } => ("Absorb", Shape::Request),
            Msg::RefuseMerge { .. } => ("RefuseMerge", Shape::Reply),
            Msg::Waits { .. } => ("Waits", Shape::Client),
            Msg::Deadlock { .. } => ("Deadlock", Shape::Client),
        };
        Tag { name, shape }
    }

    fn content(msg: &Msg) -> Option<Content> {
        Some(card::content(msg))
    }
    fn request(op: &Op) -> Option<netsplit_sim::card::Row> {
        Some(card::request(op))
    }
    fn answer(op: &Op, ret: &Ret) -> Option<Vec<Item>> {
        Some(card::answer(op, ret))
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Tick => "tick",
            Timer::Raft(_, timer) | Timer::Driver(timer) => Raft::timer_name(timer),
            Timer::Retry => "retry",
            Timer::Later => "later",
        }
    }

    fn forge(msg: &mut Msg, forger: &mut Forger) {
        match msg {
            Msg::Raft { body, .. } | Msg::Driver { body } => Raft::forge(body, forger),
            Msg::Ask { request: Request::Run(op), .. } => forger.one(&mut [op]),
            Msg::Answer { answer: Answer::Ret(ret), .. } => forger.one(&mut [ret]),
            _ => {}
        }
    }
    fn forge_answer(ret: &mut Ret, forger: &mut Forger) {
        if let Ret::Key(ret) = ret {
            forger.one(&mut [ret]);
        }
    }
}

/// The parts of [`ABOUT`], by their place there.
const STORE: usize = 0;
const DRIVER: usize = 1;
const CLIENT: usize = 2;

netsplit_common::register!(RegionKv);

impl netsplit_common::Entry for RegionKv {
    const ABOUT: &'static About = &ABOUT;
    const HAS_LEADERS: bool = false;
    const LABELS: &'static [netsplit_common::Words] = about::LABELS;
    type Config = Config;
    type Monitor = Invariants;

    fn processes(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<Self>>>, Impossible> {
        let settings = Arc::new(Settings::new(config, bugs, cast)?);
        let seats = [Seat::<Self, Store>::new, Seat::<Self, Driver>::new, Seat::<Self, Client>::new];
        cast.seats(Self::ABOUT, &settings, &seats)
    }

    fn promise(_config: &Config) -> Option<Level> {
        Some(Level::Linearizable)
    }

    fn measure(world: &World<Self>, monitor: &Invariants) -> Vec<u64> {
        let [busiest, average] = invariants::loads(world);
        vec![monitor.count(), busiest, average]
    }

    fn picture(world: &World<RegionKv>, latest: Option<&LatestRequest<RegionKv>>) -> Option<Picture> {
        picture::picture(world, latest)
    }
}
