//! A causally consistent key-value store at several sites. Each site answers locally, and no client sees an effect
//! before its cause (Lloyd, Freedman, Kaminsky, Andersen: Don't Settle for Eventual: Scalable Causal Consistency for
//! Wide-Area Storage with COPS, SOSP 2011).
//!
//! Every *site* has all keys, spread over its nodes. A *client* talks only to its own site and never waits for another.
//! Its writes take effect there at once, and are replicated to the other sites afterwards.
//!
//! The client remembers what it has read and written: its *context* (client.rs). A write carries the context as its
//! *dependencies*. The node that receives it at another site asks the owners of those keys whether they have the
//! dependencies, and holds the write back until all do (node.rs). So a client that sees a write can also see its
//! dependencies.
//!
//! Two sites can write the same key concurrently. Each write has a Lamport timestamp, which is higher than those of its
//! dependencies. The higher timestamp wins at every site.

mod about;
mod card;
mod client;
mod config;
mod invariants;
mod lines;
mod node;
mod picture;

pub use about::ABOUT;
pub use client::{Client, Ended};
pub use config::{Bug, Config, Settings};
pub use invariants::Invariants;
pub use lines::{LINES, Line};
pub(crate) use node::NodeDisk;
pub use node::SiteNode;

pub use netsplit_common::shared::kv::{Op, Ret, Text};

use netsplit_common::about::{About, Bugs};
use netsplit_common::picture::{LatestRequest, Picture};
use netsplit_common::shared::channel::Packet;
use netsplit_common::{Cast, Impossible};
use netsplit_consistency::Level;
use netsplit_sim::card::{Content, Item, Row};
use netsplit_sim::ordered::Set;
use netsplit_sim::{Node, NodeId, OpId, Protocol, Seat, Shape, Tag, World};
use serde::Serialize;
use std::rc::Rc;
use std::sync::Arc;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct CausalKv;

/// The name of a write, a Lamport time stamp: it is above those of all writes that it depends on.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct Version {
    /// One more than the highest that the node had heard of.
    pub number: u64,
    /// The node that was asked to write: tells writes of the same number apart.
    pub node: NodeId,
}

/// What a node has of a key.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Stored {
    /// The write that it comes from.
    pub version: Version,
    /// The value; none after a delete.
    pub value: Option<Text>,
}

/// What a write depends on: writes, by key and version. Two of the same key are two: the one with the higher stamp need
/// not depend on the other.
pub type Deps = Set<(Text, Version)>;

/// A write on its way to other sites.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Write {
    /// The key.
    pub key: Text,
    /// Version and value.
    pub stored: Stored,
    /// What must be there before it.
    pub deps: Deps,
}

/// What clients and nodes send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Msg {
    /// A client reads.
    Get {
        /// The operation.
        id: OpId,
        /// The key.
        key: Text,
    },
    /// What the node has.
    Got {
        /// The operation.
        id: OpId,
        /// Version and value; none if the key was never written.
        stored: Option<Stored>,
    },
    /// A client writes after what it depends on.
    PutAfter {
        /// The operation.
        id: OpId,
        /// The key.
        key: Text,
        /// The value; none to delete.
        value: Option<Text>,
        /// What the client has read and written.
        deps: Deps,
        /// The highest time stamp that the client has been told of.
        clock: u64,
    },
    /// It is written at this site.
    Done {
        /// The operation.
        id: OpId,
        /// Its version.
        version: Version,
    },
    /// A write for another site, or the receipt for some.
    Replicate {
        /// On a channel that keeps the order.
        packet: Packet<Write>,
    },
    /// Have you this, so that I can show what depends on it?
    DepCheck {
        /// The write that waits.
        waits: Version,
        /// The key that it depends on...
        key: Text,
        /// ...and the version.
        version: Version,
    },
    /// I have.
    DepMet {
        /// The write that waits.
        waits: Version,
        /// The key that it depends on...
        key: Text,
        /// ...and the version.
        version: Version,
    },
}

/// What clients and nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// A client: no answer has come.
    Retry,
    /// A node: time to send again what may not have arrived, and to ask again.
    Tick,
}

/// What invariants see of a process.
#[derive(Clone, Copy, Debug)]
pub enum View<'a> {
    /// A node.
    Node(&'a SiteNode),
    /// A client.
    Client(&'a Client),
}

impl Protocol for CausalKv {
    type Msg = Msg;
    type Timer = Timer;
    type Op = Op;
    type Ret = Ret;
    type Line = Line;
    type View<'a> = View<'a>;

    fn tag(msg: &Msg) -> Tag {
        let (name, shape) = match msg {
            Msg::Get { .. } => ("Get", Shape::Client),
            Msg::Got { .. } => ("Got", Shape::Client),
            Msg::PutAfter { .. } => ("PutAfter", Shape::Client),
            Msg::Done { .. } => ("Done", Shape::Client),
            Msg::Replicate { packet: Packet::Data { .. } } => ("Replicate", Shape::Request),
            Msg::Replicate { packet: Packet::Receipt { .. } } => ("Receipt", Shape::Reply),
            Msg::DepCheck { .. } => ("DepCheck", Shape::Request),
            Msg::DepMet { .. } => ("DepMet", Shape::Reply),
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
            Timer::Retry => "retry",
            Timer::Tick => "tick",
        }
    }
}

/// The parts of [`ABOUT`], by their place there.
const NODE: usize = 0;
const CLIENT: usize = 1;

netsplit_common::register!(CausalKv);

impl netsplit_common::Entry for CausalKv {
    const ABOUT: &'static About = &ABOUT;
    const HAS_LEADERS: bool = false;
    const LABELS: &'static [netsplit_common::Words] = about::LABELS;
    type Config = Config;
    type Monitor = Invariants;

    fn processes(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<CausalKv>>>, Impossible> {
        let settings = Arc::new(Settings::new(config, bugs, cast)?);
        cast.seats(Self::ABOUT, &settings, &[Seat::<Self, SiteNode>::new, Seat::<Self, Client>::new])
    }

    // The highest stamp wins, which does not give causal memory, the model of `Level::Causal`.
    fn promise(_config: &Config) -> Option<Level> {
        Some(Level::Convergent)
    }
    fn picture(world: &World<Self>, _latest: Option<&LatestRequest<Self>>) -> Option<Picture> {
        picture::picture(world)
    }

    fn measure(world: &World<CausalKv>, _monitor: &Invariants) -> Vec<u64> {
        vec![invariants::waiting(world), invariants::differing(world)]
    }
}
