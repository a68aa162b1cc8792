//! A store of keys and values spread over nodes by consistent hashing (Karger, Lehman, Leighton, Panigrahy, Levine,
//! Lewin: Consistent Hashing and Random Trees, STOC 1997; replicas on the next nodes of the ring as in Chord's and
//! Dynamo's stores).
//!
//! Nodes and keys are hashed onto a ring. A key's *owners* are the first nodes after it, one for each replica
//! (ring.rs). Every node can compute them from the list of *members*. A joining node takes over its keys from its
//! neighbours on the ring, and no other key moves.
//!
//! A client can ask any node, which forwards the request to the owners (node.rs). The first owner, the *primary*, sends
//! each write to the others, and answers when all owners have it on disk. So any owner can answer a read; if the first
//! does not, the next is asked. Of two writes, the one requested later wins at every node. So an old request that
//! arrives late changes nothing, even if its key has moved.
//!
//! When the membership changes, every node hands over the keys that other owners lack. It drops the keys that it no
//! longer owns once all their owners have them (handover.rs).

mod about;
mod card;
mod client;
mod config;
mod handover;
mod invariants;
mod lines;
mod node;
mod picture;
mod read;
mod ring;

pub use about::ABOUT;
pub use client::{Client, Ended};
pub use config::{Bug, Config, Settings};
pub use invariants::Invariants;
pub use lines::{LINES, Line};
pub(crate) use node::NodeDisk;
pub use node::StoreNode;
pub use ring::{Members, Ring};

pub use netsplit_common::shared::kv::Text;

use netsplit_common::about::{About, Bugs};
use netsplit_common::picture::{LatestRequest, Picture};
use netsplit_common::shared::kv;
use netsplit_common::{Cast, HashRing, Impossible};
use netsplit_consistency::Level;
use netsplit_sim::card::{Content, Item, Row};
use netsplit_sim::{Forger, Node, NodeId, OpId, Protocol, Seat, Shape, Tag, World};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::rc::Rc;
use std::sync::Arc;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct ShardedKv;

/// The name of a write: newer ones have higher versions.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct Version {
    /// Always 0, unless [`Bug::NewPrimaryWins`] is on: then how many joins and leaves the primary knew of.
    pub changes: u64,
    /// The operation that asked for it. Operations are numbered in the order of asking, so a late copy of an old request
    /// is known as such by every node, also by one that has never heard of the key.
    pub op: OpId,
}

/// What an owner has of a key.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Stored {
    /// The write that it comes from.
    pub version: Version,
    /// The value; none after a delete, which stays as a tombstone.
    pub value: Option<Text>,
}

/// What nodes and clients send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Msg {
    /// A client asks some node.
    Request {
        /// The operation.
        id: OpId,
        /// What.
        op: Op,
    },
    /// The node has done it.
    Response {
        /// The operation.
        id: OpId,
        /// What came of it.
        ret: Ret,
        /// The version that was written or read.
        version: Option<Version>,
    },
    /// The node that was asked asks the primary to write.
    Write {
        /// The operation.
        id: OpId,
        /// The key.
        key: Text,
        /// The value; none to delete.
        value: Option<Text>,
    },
    /// All owners have it.
    Written {
        /// The operation.
        id: OpId,
        /// Its version.
        version: Version,
    },
    /// The node that was asked asks an owner.
    Read {
        /// The operation.
        id: OpId,
        /// The key.
        key: Text,
    },
    /// What the owner has.
    Found {
        /// The operation.
        id: OpId,
        /// Value or tombstone; none if it has never heard of the key.
        stored: Option<Stored>,
    },
    /// The node that was asked asks everybody what they hold.
    List {
        /// The operation.
        id: OpId,
    },
    /// The keys that a node holds.
    Listed {
        /// The operation.
        id: OpId,
        /// Those that have a value.
        keys: Vec<Text>,
    },
    /// Take these, unless you have newer ones.
    Transfer {
        /// Keys with what is stored of them.
        entries: Vec<(Text, Stored)>,
    },
    /// They are on the disk, or newer ones.
    Received {
        /// Who is a member, as far as the sender knows: what it says holds as long as the members are these.
        members: Members,
        /// Keys with the versions that are.
        entries: Vec<(Text, Version)>,
    },
    /// Who is a member, as far as the sender knows.
    View {
        /// The members.
        members: Members,
    },
    /// The same, in answer.
    ViewSeen {
        /// The members.
        members: Members,
    },
}

/// What nodes and clients wait for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// A node: time to see whether there is something to ask again or to hand over.
    Tick,
    /// A client: no answer has come.
    Retry,
}

/// What can be asked.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(untagged, from = "Form")]
pub enum Op {
    /// Something about a key, of any node or client.
    Key(kv::Op),
    /// Something about the whole.
    Whole(Whole),
}

/// An operation as it is written. To list the keys, which every store may be asked, is about the whole here: it goes to all
/// nodes.
#[derive(Deserialize)]
#[serde(untagged)]
enum Form {
    Key(kv::Op),
    Whole(Whole),
}

impl From<Form> for Op {
    fn from(form: Form) -> Op {
        match form {
            Form::Key(kv::Op::Keys {}) => Op::Whole(Whole::Keys {}),
            Form::Key(op) => Op::Key(op),
            Form::Whole(op) => Op::Whole(op),
        }
    }
}

/// What can be asked about the whole store.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Whole {
    /// All keys that have a value.
    Keys {},
    /// How many keys each node holds.
    Stats {},
    /// This node wants to be a member.
    Join {},
    /// This node wants to be one no longer.
    Leave {},
}

impl fmt::Display for Op {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Op::Key(op) => op.fmt(f),
            Op::Whole(Whole::Keys {}) => write!(f, "keys"),
            Op::Whole(Whole::Stats {}) => write!(f, "stats"),
            Op::Whole(Whole::Join {}) => write!(f, "join"),
            Op::Whole(Whole::Leave {}) => write!(f, "leave"),
        }
    }
}

/// What is answered.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(untagged)]
pub enum Ret {
    /// About a key.
    Key(kv::Ret),
    /// About the whole.
    Whole(Summary),
}

/// What is answered about the whole store.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Summary {
    /// All keys that have a value.
    Keys(Vec<Text>),
    /// How many keys each node holds, of those that answered.
    Stats(Vec<(NodeId, u64)>),
    /// It is done here; the others will hear of it.
    Done,
    /// It is so already, or nobody else would be left.
    Refused,
}

/// What invariants see of a process.
#[derive(Clone, Copy, Debug)]
pub enum View<'a> {
    /// A node.
    Node(&'a StoreNode),
    /// A client.
    Client(&'a Client),
}

impl Protocol for ShardedKv {
    type Msg = Msg;
    type Timer = Timer;
    type Op = Op;
    type Ret = Ret;
    type Line = Line;
    type View<'a> = View<'a>;

    fn tag(msg: &Msg) -> Tag {
        let (name, shape) = match msg {
            Msg::Request { .. } => ("Request", Shape::Client),
            Msg::Response { .. } => ("Response", Shape::Client),
            Msg::Write { .. } => ("Write", Shape::Request),
            Msg::Written { .. } => ("Written", Shape::Reply),
            Msg::Read { .. } => ("Read", Shape::Request),
            Msg::Found { .. } => ("Found", Shape::Reply),
            Msg::List { .. } => ("List", Shape::Request),
            Msg::Listed { .. } => ("Listed", Shape::Reply),
            Msg::Transfer { .. } => ("Transfer", Shape::Request),
            Msg::Received { .. } => ("Received", Shape::Reply),
            Msg::View { .. } => ("View", Shape::Request),
            Msg::ViewSeen { .. } => ("ViewSeen", Shape::Reply),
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
            Timer::Tick => "tick",
            Timer::Retry => "retry",
        }
    }
    fn forge(msg: &mut Msg, forger: &mut Forger) {
        match msg {
            Msg::Request { op: Op::Key(op), .. } => forger.one(&mut [op]),
            Msg::Response { ret: Ret::Key(ret), .. } => forger.one(&mut [ret]),
            Msg::Write { value, .. } => forger.one(&mut [value]),
            Msg::Found { stored, .. } => *stored = None,
            Msg::Listed { keys, .. } => forger.one(&mut [keys]),
            _ => {}
        }
    }
    fn forge_answer(ret: &mut Ret, forger: &mut Forger) {
        if let Ret::Key(ret) = ret {
            forger.one(&mut [ret]);
        }
    }
}

/// A part of [`ABOUT`], by its place there.
const NODE: usize = 0;

netsplit_common::register!(ShardedKv);

impl netsplit_common::Entry for ShardedKv {
    const ABOUT: &'static About = &ABOUT;
    type Config = Config;
    type Monitor = Invariants;

    fn processes(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<ShardedKv>>>, Impossible> {
        let settings = Arc::new(Settings::new(config, bugs, cast)?);
        cast.seats(Self::ABOUT, &settings, &[Seat::<Self, StoreNode>::new, Seat::<Self, Client>::new])
    }

    fn promise(_config: &Config) -> Option<Level> {
        Some(Level::Convergent)
    }

    fn measure(world: &World<ShardedKv>, monitor: &Invariants) -> Vec<u64> {
        vec![invariants::misplaced(world), monitor.moved()]
    }

    fn picture(world: &World<ShardedKv>, latest: Option<&LatestRequest<ShardedKv>>) -> Option<Picture> {
        picture::picture(world, latest)
    }

    fn ring(world: &World<ShardedKv>) -> Option<HashRing> {
        invariants::ring(world)
    }
}
