//! Ping: a minimal example protocol that uses messages, a timer, a disk and client operations.
//!
//! On request, a node sends a *ping* to each neighbour, and replies to the client when all have answered with a *pong*.
//! It stores values on its disk, and sends each value that a client stores to its neighbours. It also sends periodic
//! *heartbeats*, which tell its neighbours that it is up.
//!
//! Its limits show two basic problems. A slow neighbour looks the same as a crashed one, so a ping may never be
//! answered. And when two nodes store different values under one key at the same time, their messages cross, and the
//! nodes end up with different values.

mod about;
mod card;
mod invariants;
mod lines;
mod node;
mod picture;

pub use about::ABOUT;
pub(crate) use invariants::AnsweredWasAsked;
pub use lines::{LINES, Line};
pub(crate) use node::PingNode;

use netsplit_common::about::{About, Bugs};
use netsplit_common::impossible::long_enough;
use netsplit_common::picture::AddEvent;
use netsplit_common::{Cast, Impossible};
use netsplit_sim::card::{Content, Item, Row};
use netsplit_sim::{Forger, Node, OpId, Protocol, Seat, Shape, Span, Tag, World};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use std::sync::Arc;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Ping;

/// A key or a value.
pub type Text = Arc<str>;

/// What nodes send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Msg {
    /// Asks the receiver to answer with a pong.
    Ping {
        /// The client operation that sent the ping.
        id: OpId,
    },
    /// The answer to a ping.
    Pong {
        /// The `id` of that ping.
        id: OpId,
    },
    /// A value for the receiver to store.
    Data {
        /// The key.
        key: Text,
        /// Its value.
        value: Text,
    },
    /// A periodic sign that the sender is up.
    Heartbeat,
}

/// The timers of a node.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// The next heartbeat.
    Heartbeat,
}

/// The client operations.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Op {
    /// Ping all neighbours.
    Ping {},
    /// Store a value, and send it to the neighbours.
    Store {
        /// The key.
        key: Text,
        /// The value.
        value: Text,
    },
    /// Read this node's value of a key.
    Read {
        /// The key.
        key: Text,
    },
}

/// The result of an operation.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Ret {
    /// Done: all neighbours answered, or the value is stored.
    Ok,
    /// The value that was read.
    Value(Text),
    /// This node has no value for the key.
    Absent,
}

impl Protocol for Ping {
    type Msg = Msg;
    type Timer = Timer;
    type Op = Op;
    type Ret = Ret;
    type Line = Line;
    type View<'a> = &'a PingNode;

    fn tag(msg: &Msg) -> Tag {
        let (name, shape) = match msg {
            Msg::Ping { .. } => ("Ping", Shape::Request),
            Msg::Pong { .. } => ("Pong", Shape::Reply),
            Msg::Data { .. } => ("Data", Shape::Client),
            Msg::Heartbeat => ("Heartbeat", Shape::Request),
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
            Timer::Heartbeat => "heartbeat",
        }
    }
    fn forge(msg: &mut Msg, forger: &mut Forger) {
        if let Msg::Data { value, .. } = msg {
            forger.one(&mut [value]);
        }
    }
}

/// What a scenario can set.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    /// The interval between heartbeats.
    pub heartbeat: Span,
}

impl Default for Config {
    fn default() -> Config {
        Config { heartbeat: Span::millis(200) }
    }
}

/// The rules that can be broken on purpose.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(usize)]
pub enum Bug {
    /// A pong goes to the neighbour after the one that asked.
    AnswersTheWrongAsker,
}

/// The settings that every node boots with.
#[derive(Debug)]
pub struct Settings {
    /// What the scenario set.
    pub config: Config,
    /// Which rules are broken.
    pub bugs: Bugs,
}

netsplit_common::register!(Ping);

impl netsplit_common::Entry for Ping {
    const ABOUT: &'static About = &ABOUT;
    const LABELS: &'static [netsplit_common::Words] = about::LABELS;
    const PHASES: Option<AddEvent<Self>> = Some(picture::add);
    type Config = Config;
    type Monitor = AnsweredWasAsked;

    fn processes(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<Ping>>>, Impossible> {
        long_enough("heartbeat", config.heartbeat)?;
        let settings = Arc::new(Settings { config: config.clone(), bugs });
        cast.seats(Self::ABOUT, &settings, &[Seat::<Self, PingNode>::new])
    }

    fn measure(world: &World<Ping>, _monitor: &AnsweredWasAsked) -> Vec<u64> {
        let waiting = |node| Some(world.view(node)?.asked().values().map(|left| left.len() as u64).sum::<u64>());
        vec![world.ids().filter_map(waiting).sum()]
    }
}
