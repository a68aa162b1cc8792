//! Lamport's logical clocks (Lamport: Time, Clocks, and the Ordering of Events in a Distributed System, 1978), and the
//! total order of broadcasts that he builds on them.
//!
//! *Happened before*: `e -> f` if e comes before f in one process, if e sends the message that f receives, or by a
//! chain of these. A clock is a counter in each process such that `e -> f` implies `C(e) < C(f)`. Two rules ensure
//! that:
//!
//! - IR1: raise the clock between any two events.
//! - IR2: put the clock on every message; the receiver sets its own clock above it.
//!
//! The process number breaks ties, which gives a total order of events that all processes agree on. Broadcasts are
//! delivered in that order. One is due when it is first in the queue and a later message has arrived from every other
//! process: channels are FIFO, so nothing earlier can still arrive.
//!
//! The converse does not hold: `C(e) < C(f)` does not imply `e -> f`. For that, see vector clocks.

mod about;
mod card;
mod invariants;
mod lines;
mod process;

pub use about::ABOUT;
pub use invariants::Invariants;
pub use lines::{LINES, Line};
pub use process::LamportProcess;

use netsplit_common::about::{About, Bugs};
use netsplit_common::shared::channel::{Packet, Timer};
use netsplit_common::{Cast, Impossible};
use netsplit_sim::card::{Content, Item, Row};
use netsplit_sim::{Forger, Node, NodeId, Protocol, Seat, Shape, Span, Tag, World};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use std::sync::Arc;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct LamportClock;

/// A logical time.
pub type Clock = u64;

/// What is broadcast.
pub type Text = Arc<str>;

/// A place in the total order: the clock, and between equal clocks the process.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct Stamp {
    /// The clock of the event that broadcast.
    pub clock: Clock,
    /// Where it was.
    pub process: NodeId,
}

/// A message: whatever the channel carries, with the sender's clock on it (IR2a).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Msg {
    /// The clock of the event that sent it.
    pub clock: Clock,
    /// What the channel carries.
    pub packet: Packet<Body>,
}

/// What processes tell each other, each with the clock of the event that said it first.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Body {
    /// Nothing in particular.
    Note {
        /// Its time.
        clock: Clock,
    },
    /// Deliver this in its turn.
    Request {
        /// Its time.
        clock: Clock,
        /// What to deliver.
        text: Text,
    },
    /// I have your request, and shall say nothing earlier than this any more.
    Ack {
        /// Its time.
        clock: Clock,
    },
}

impl Body {
    /// The time at which it was said.
    pub(crate) fn clock(&self) -> Clock {
        match self {
            Body::Note { clock } | Body::Request { clock, .. } | Body::Ack { clock } => *clock,
        }
    }
}

/// What can be asked of a process.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Op {
    /// An event that concerns nobody else.
    Local {},
    /// Send somebody a message.
    Send {
        /// To whom.
        to: NodeId,
    },
    /// Have everybody deliver a text, in one order.
    Broadcast {
        /// The text.
        text: Text,
    },
}

/// What is answered.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Ret {
    /// It happened at this time.
    At(Clock),
    /// It was delivered here, as the how-many-th (from 1).
    Delivered(u64),
    /// There is no link to that node.
    NoLink,
}

impl Protocol for LamportClock {
    type Msg = Msg;
    type Timer = Timer;
    type Op = Op;
    type Ret = Ret;
    type Line = Line;
    type View<'a> = &'a LamportProcess;

    fn tag(msg: &Msg) -> Tag {
        let (name, shape) = match &msg.packet {
            Packet::Data { body: Body::Note { .. }, .. } => ("Note", Shape::Client),
            Packet::Data { body: Body::Request { .. }, .. } => ("Request", Shape::Request),
            Packet::Data { body: Body::Ack { .. }, .. } => ("Ack", Shape::Reply),
            Packet::Receipt { .. } => ("Receipt", Shape::Reply),
        };
        Tag { name, shape }
    }

    fn content(msg: &Msg) -> Option<Content> {
        Some(card::content(msg))
    }
    fn request(op: &Op) -> Option<Row> {
        Some(card::request(op))
    }
    fn answer(_op: &Op, ret: &Ret) -> Option<Vec<Item>> {
        Some(card::answer(ret))
    }
    fn timer_name(timer: Timer) -> &'static str {
        timer.name()
    }
    fn forge(msg: &mut Msg, forger: &mut Forger) {
        let Msg { clock, packet } = msg;
        match packet {
            Packet::Data { body: Body::Note { clock: stamp } | Body::Ack { clock: stamp }, .. } => {
                forger.one(&mut [clock, stamp]);
            }
            Packet::Data { body: Body::Request { clock: stamp, text }, .. } => forger.one(&mut [clock, stamp, text]),
            Packet::Receipt { .. } => forger.one(&mut [clock]),
        }
    }
}

/// What a scenario can set.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    /// Whether processes do something now and then without being asked.
    pub spontaneous: bool,
    /// How long from one such thing to the next: drawn from this range.
    pub act: (Span, Span),
    /// How long until what has no receipt is sent again.
    pub resend: Span,
    /// Whether only the events happen that textbooks draw.
    pub textbook: bool,
}

impl Default for Config {
    fn default() -> Config {
        Config {
            spontaneous: true,
            act: (Span::millis(100), Span::millis(400)),
            resend: Span::millis(150),
            textbook: false,
        }
    }
}

/// The rules that can be broken on purpose.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(usize)]
pub enum Bug {
    /// A received clock is ignored.
    NoMaxOnReceive,
    /// Sending is not counted as an event.
    NoTickOnSend,
    /// The first process breaks ties the other way round.
    TieBrokenDifferently,
}

/// What every process knows from the start.
#[derive(Debug)]
pub struct Settings {
    /// What the scenario set.
    pub config: Config,
    /// Which rules are broken.
    pub bugs: Bugs,
}

netsplit_common::register!(LamportClock);

impl netsplit_common::Entry for LamportClock {
    const ABOUT: &'static About = &ABOUT;
    type Config = Config;
    type Monitor = Invariants;

    fn processes(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<LamportClock>>>, Impossible> {
        netsplit_common::shared::channel::check_spans(config.act, config.resend)?;
        let settings = Arc::new(Settings { config: config.clone(), bugs });
        cast.seats(Self::ABOUT, &settings, &[Seat::<Self, LamportProcess>::new])
    }

    fn measure(world: &World<LamportClock>, _monitor: &Invariants) -> Vec<u64> {
        let processes = || world.ids().filter_map(|node| world.view(node));
        let clocks = || processes().map(LamportProcess::clock);
        let spread = clocks().max().unwrap_or(0) - clocks().min().unwrap_or(0);
        vec![spread, processes().map(|process| process.queued() as u64).sum()]
    }
}
