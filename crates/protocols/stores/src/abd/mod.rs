//! Atomic registers over a network that loses messages, with a minority of the servers down (Attiya, Bar-Noy, Dolev:
//! Sharing Memory Robustly in Message-Passing Systems, JACM 1995; for many writers Lynch, Shvartsman 1997).
//!
//! Every *server* keeps one value per key, with a *tag*: a counter and the writing client. Tags are therefore unique
//! and totally ordered. A server does only two things: it reports its value, and it stores a newer one.
//!
//! The *client* does the rest. An operation has two phases. Each sends a request to all servers and ends when a
//! majority has answered:
//!
//! - The *query* finds the highest tag that a majority knows.
//! - The *update* stores a value at a majority. A write uses a tag higher than the one it found. A read writes back the
//!   value that it is about to return.
//!
//! Any two majorities share a server, so every later query sees what an operation stored at a majority. The write-back
//! makes that true of reads too. Without it, one read can return a value that only a few servers have, and the next
//! read, from other servers, an older one.
//!
//! There is no leader, no election and no log, and no node waits for a timeout. There is no compare-and-set either:
//! registers cannot implement it (Herlihy 1991).

mod about;
mod card;
mod client;
mod config;
mod invariants;
mod lines;
mod picture;
mod reasons;
mod server;

pub use about::ABOUT;
pub use client::{Client, Ended, Kind, Phase, Work};
pub use config::{Bug, Config, Settings};
pub use invariants::Invariants;
pub use lines::{LINES, Line};
pub use server::Server;
pub(crate) use server::ServerDisk;

pub use netsplit_common::shared::kv::{Op, Ret, Text};

use netsplit_common::about::{About, Bugs};
use netsplit_common::picture::{AddEvent, LatestRequest, Picture};
use netsplit_common::{Cast, Impossible};
use netsplit_consistency::Level;
use netsplit_sim::card::{Content, Item, Quorum, Row};
use netsplit_sim::{Forger, Node, NodeId, OpId, Protocol, Seat, Shape, Tag as Label, World};
use serde::Serialize;
use std::rc::Rc;
use std::sync::Arc;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Abd;

/// The name of a write: newer ones have higher tags. What no write has touched has the lowest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize)]
pub struct Tag {
    /// One more than the highest that the writer had heard of.
    pub number: u64,
    /// Who wrote: tells writes of the same number apart.
    pub writer: Option<NodeId>,
}

/// What a register holds.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct Register {
    /// The write that it comes from.
    pub tag: Tag,
    /// The value; none before the first write, and after a delete.
    pub value: Option<Text>,
}

/// What clients and servers send each other. Each operation asks each of its two questions once, so its id says which
/// question an answer belongs to.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Msg {
    /// A client asks what a server has.
    Query {
        /// The operation.
        id: OpId,
        /// The key.
        key: Text,
    },
    /// What it has.
    Have {
        /// The operation.
        id: OpId,
        /// The value and its tag.
        register: Register,
    },
    /// A client asks a server to take a value, unless it has a newer one.
    Update {
        /// The operation.
        id: OpId,
        /// The key.
        key: Text,
        /// The value and its tag.
        register: Register,
    },
    /// The server has that or something newer, on its disk.
    Ack {
        /// The operation.
        id: OpId,
    },
}

/// What clients wait for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// Some answers may have been lost: ask again.
    Retry,
}

/// What invariants see of a process.
#[derive(Clone, Copy, Debug)]
pub enum View<'a> {
    /// A server.
    Server(&'a Server),
    /// A client.
    Client(&'a Client),
}

impl Protocol for Abd {
    type Msg = Msg;
    type Timer = Timer;
    type Op = Op;
    type Ret = Ret;
    type Line = Line;
    type View<'a> = View<'a>;

    fn tag(msg: &Msg) -> Label {
        let (name, shape) = match msg {
            Msg::Query { .. } => ("Query", Shape::Request),
            Msg::Have { .. } => ("Have", Shape::Reply),
            Msg::Update { .. } => ("Update", Shape::Request),
            Msg::Ack { .. } => ("Ack", Shape::Reply),
        };
        Label { name, shape }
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
        }
    }
    fn forge(msg: &mut Msg, forger: &mut Forger) {
        match msg {
            Msg::Query { .. } | Msg::Ack { .. } => {}
            Msg::Have { register: Register { tag, value }, .. }
            | Msg::Update { register: Register { tag, value }, .. } => {
                forger.one(&mut [&mut tag.number, value]);
            }
        }
    }
    fn forge_answer(ret: &mut Ret, forger: &mut Forger) {
        forger.one(&mut [ret]);
    }
}

/// The parts of [`ABOUT`], by their place there.
const SERVER: usize = 0;
const CLIENT: usize = 1;

netsplit_common::register!(Abd);

impl netsplit_common::Entry for Abd {
    const ABOUT: &'static About = &ABOUT;
    const HAS_LEADERS: bool = false;
    const LABELS: &'static [netsplit_common::Words] = about::LABELS;
    const PHASES: Option<AddEvent<Self>> = Some(picture::add);
    type Config = Config;
    type Monitor = Invariants;

    fn picture(_world: &World<Self>, _latest: Option<&LatestRequest<Self>>) -> Option<Picture> {
        Some(picture::empty())
    }

    fn processes(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<Abd>>>, Impossible> {
        let settings = Arc::new(Settings::new(config, bugs, cast)?);
        cast.seats(Self::ABOUT, &settings, &[Seat::<Self, Server>::new, Seat::<Self, Client>::new])
    }

    fn promise(_config: &Config) -> Option<Level> {
        Some(Level::Linearizable)
    }

    fn quorums(world: &World<Self>) -> Vec<Quorum> {
        card::quorums(world)
    }

    fn measure(world: &World<Abd>, monitor: &Invariants) -> Vec<u64> {
        vec![monitor.ended(), invariants::stale_copies(world)]
    }
}
