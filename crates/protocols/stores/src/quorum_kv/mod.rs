//! A key-value store with quorum replication. Each key is stored on a few nodes, and is available while enough of them
//! can be reached (DeCandia et al.: Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007; Gifford: Weighted
//! Voting for Replicated Data, SOSP 1979).
//!
//! A key has N *homes*: the nodes that follow it on the hash ring. A *client* sends a write to all of them, and is done
//! when W have it on disk. It sends a read to all of them, and is done when R have answered. If R + W > N, every read
//! reaches a node that has the latest write; otherwise reads can be stale. The levels *One*, *Quorum* and *All* set R
//! and W.
//!
//! No node orders the writes. Each write carries the set of writes that its writer knew of (version.rs), and replaces
//! those versions. Two concurrent writes are both kept, and a reader is told of the conflict. With *timestamps*
//! instead, the later write wins, and a writer must first ask for the latest timestamp (Gifford's version numbers).
//!
//! Replicas converge in three ways. A read that finds different versions sends each home what it lacks (*read repair*,
//! client.rs). A write for an unreachable home is left with the next node on the ring, which forwards it later (*hinted
//! hand-off*). And pairs of nodes compare their data (*anti-entropy*; both in repair.rs).
//!
//! In the strong mode, the first home is the *primary copy*: all reads and writes go through it, and a write is a
//! transaction over all homes (transaction.rs). This mode supports compare-and-set, but one crash blocks it.

mod about;
mod card;
mod client;
mod config;
mod invariants;
mod lines;
mod node;
mod picture;
mod reasons;
mod repair;
mod start;
mod transaction;
mod version;

pub use about::ABOUT;
pub(crate) use client::ClientDisk;
pub use client::{Client, Ended, How, Phase, Work};
pub use config::{Bug, Config, Level, Order, Settings};
pub use invariants::Invariants;
pub use lines::{LINES, Line};
pub(crate) use node::NodeDisk;
pub use node::StoreNode;
pub use transaction::{Doubt, Record, Vote};
pub use version::{Dot, Known, Siblings, Written};

pub use netsplit_common::shared::kv::{Op, Text};

use netsplit_common::about::{About, Bugs};
use netsplit_common::picture::{LatestRequest, Picture};
use netsplit_common::shared::commit::{Outcome, Txn};
use netsplit_common::shared::kv;
use netsplit_common::start::Setup;
use netsplit_common::{Cast, Impossible};
use netsplit_sim::card::{Content, Item, Quorum, Row};
use netsplit_sim::{Node, NodeId, OpId, Protocol, Seat, Shape, Tag, World};
use serde::Serialize;
use std::rc::Rc;
use std::sync::Arc;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct QuorumKv;

/// What clients and nodes send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Msg {
    /// A client asks a home what it has.
    Read {
        /// The operation.
        id: OpId,
        /// The key.
        key: Text,
    },
    /// What it has.
    Have {
        /// The operation.
        id: OpId,
        /// The versions.
        siblings: Siblings,
    },
    /// A client gives a home a write, or what it lacked.
    Write {
        /// The operation.
        id: OpId,
        /// The key.
        key: Text,
        /// The versions.
        siblings: Siblings,
    },
    /// They are on the disk.
    Wrote {
        /// The operation.
        id: OpId,
    },
    /// A client leaves a write with a node that is no home of the key.
    Hold {
        /// The operation.
        id: OpId,
        /// The home that it is for.
        home: NodeId,
        /// The key.
        key: Text,
        /// The versions.
        siblings: Siblings,
    },
    /// They are on the disk, to be handed on.
    Held {
        /// The operation.
        id: OpId,
        /// The home that it is for.
        home: NodeId,
    },
    /// A node hands on what it holds.
    HandOn {
        /// The key.
        key: Text,
        /// The versions.
        siblings: Siblings,
    },
    /// The home has it.
    Taken {
        /// The key.
        key: Text,
        /// What it was given.
        known: Known,
    },
    /// Is what we share the same?
    Compare {
        /// The root of the sender's tree.
        root: u64,
    },
    /// No.
    Differ {
        /// The leaves of the sender's tree.
        leaves: Vec<u64>,
    },
    /// What is in the leaves that differ.
    Exchange {
        /// Which.
        leaves: Vec<u64>,
        /// The keys there, with what the sender has of them.
        entries: Vec<(Text, Siblings)>,
        /// Whether the sender wants the same in return.
        answer: bool,
    },
    /// A client asks the primary.
    Ask {
        /// The operation.
        id: OpId,
        /// What.
        op: Op,
    },
    /// The primary has done it, or not.
    Told {
        /// The operation.
        id: OpId,
        /// What came of it.
        ret: Ret,
        /// What was read or written.
        how: How,
    },
    /// The primary asks for a vote.
    Prepare {
        /// The transaction.
        txn: Txn,
        /// What it does.
        doubt: Doubt,
    },
    /// A home votes.
    Vote {
        /// The transaction.
        txn: Txn,
        /// Whether it can commit.
        yes: bool,
    },
    /// How a transaction ended.
    Decision {
        /// The transaction.
        txn: Txn,
        /// How.
        outcome: Outcome,
    },
    /// A home in doubt asks how it ended.
    Inquire {
        /// The transaction.
        txn: Txn,
    },
}

/// What clients and nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// A client: some homes have not answered.
    Hurry(OpId),
    /// A client: too few have answered.
    GiveUp(OpId),
    /// A node: time to hand on what it holds.
    Tick,
    /// A node: time to compare.
    Compare,
}

/// What is answered.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(untagged)]
pub enum Ret {
    /// As any store does.
    Key(kv::Ret),
    /// What only this one says.
    Trouble(Trouble),
}

/// What only a store says that has no one copy.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Trouble {
    /// The replicas disagree: these were written in ignorance of each other.
    Disagree(Vec<Text>),
    /// Too few homes have answered. What was to be written may yet appear.
    Unavailable,
}

/// What invariants see of a process.
#[derive(Clone, Copy, Debug)]
pub enum View<'a> {
    /// A node.
    Node(&'a StoreNode),
    /// A client.
    Client(&'a Client),
}

impl Protocol for QuorumKv {
    type Msg = Msg;
    type Timer = Timer;
    type Op = Op;
    type Ret = Ret;
    type Line = Line;
    type View<'a> = View<'a>;

    fn tag(msg: &Msg) -> Tag {
        let (name, shape) = match msg {
            Msg::Read { .. } => ("Read", Shape::Client),
            Msg::Have { .. } => ("Have", Shape::Client),
            Msg::Write { .. } => ("Write", Shape::Client),
            Msg::Wrote { .. } => ("Wrote", Shape::Client),
            Msg::Hold { .. } => ("Hold", Shape::Client),
            Msg::Held { .. } => ("Held", Shape::Client),
            Msg::HandOn { .. } => ("HandOn", Shape::Request),
            Msg::Taken { .. } => ("Taken", Shape::Reply),
            Msg::Compare { .. } => ("Compare", Shape::Request),
            Msg::Differ { .. } => ("Differ", Shape::Reply),
            Msg::Exchange { answer: true, .. } => ("Exchange", Shape::Request),
            Msg::Exchange { answer: false, .. } => ("Exchange", Shape::Reply),
            Msg::Ask { .. } => ("Ask", Shape::Client),
            Msg::Told { .. } => ("Told", Shape::Client),
            Msg::Prepare { .. } => ("Prepare", Shape::Request),
            Msg::Vote { .. } => ("Vote", Shape::Reply),
            Msg::Decision { .. } => ("Decision", Shape::Request),
            Msg::Inquire { .. } => ("Inquire", Shape::Request),
        };
        Tag { name, shape }
    }

    fn content(msg: &Msg) -> Option<Content> {
        Some(card::content(msg))
    }
    fn request(op: &Op) -> Option<Row> {
        Some(card::request(op))
    }
    fn answer(op: &Op, ret: &Ret) -> Option<Vec<Item>> {
        Some(card::answer(op, ret))
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Hurry(_) => "hurry",
            Timer::GiveUp(_) => "give up",
            Timer::Tick => "tick",
            Timer::Compare => "compare",
        }
    }
}

/// The place of a part in [`ABOUT`].
const NODE: usize = 0;
const CLIENT: usize = 1;

netsplit_common::register!(QuorumKv);

impl netsplit_common::Entry for QuorumKv {
    const ABOUT: &'static About = &ABOUT;
    const HAS_LEADERS: bool = false;
    const LABELS: &'static [netsplit_common::Words] = about::LABELS;
    const SETUP: Option<Setup<Self>> = Some(start::SETUP);
    type Config = Config;
    type Monitor = Invariants;

    fn processes(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<QuorumKv>>>, Impossible> {
        let settings = Arc::new(Settings::new(config, bugs, cast)?);
        cast.seats(Self::ABOUT, &settings, &[Seat::<Self, StoreNode>::new, Seat::<Self, Client>::new])
    }

    fn promise(config: &Config) -> Option<netsplit_consistency::Level> {
        Some(if config.order == Order::Primary {
            netsplit_consistency::Level::Linearizable
        } else {
            netsplit_consistency::Level::Convergent
        })
    }

    fn content_in(world: &World<Self>, msg: &Msg) -> Option<Content> {
        Some(card::content_in(world, msg))
    }

    fn quorums(world: &World<Self>) -> Vec<Quorum> {
        card::quorums(world)
    }

    fn picture(world: &World<Self>, latest: Option<&LatestRequest<Self>>) -> Option<Picture> {
        picture::picture(world, latest, &|_| None)
    }

    fn recorded_picture(
        world: &World<Self>,
        latest: Option<&LatestRequest<Self>>,
        delivered: picture::Delivered,
    ) -> Option<Picture> {
        picture::picture(world, latest, delivered)
    }

    fn measure(world: &World<QuorumKv>, monitor: &Invariants) -> Vec<u64> {
        vec![monitor.stale_reads(), invariants::disagreeing(world), invariants::hints(world)]
    }
}
