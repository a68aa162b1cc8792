//! A reliable link over an unreliable network: acknowledgements, retries, deduplication and a sliding window (after
//! Stenning: A Data Transfer Protocol, 1976; Cerf, Kahn: A Protocol for Packet Network Intercommunication, 1974).
//!
//! The network loses, duplicates and reorders messages, and both ends may crash. Every parcel that a sender accepts
//! must arrive exactly once, and in order.
//!
//! The sender *numbers* its parcels, and keeps each in its outbox until it is acknowledged. It sends those in its
//! *window*, the first few of the outbox, and *retransmits* them until an acknowledgement comes (sender.rs). The
//! receiver delivers only the next expected number: lower ones are duplicates, and higher ones wait for the gap to
//! close. It *acknowledges* its progress only after that is on its disk (receiver.rs).
//!
//! The outbox and the next number must be on the sender's disk, or a restart would lose parcels and reuse numbers.
//! Delivered parcels must be on the receiver's disk, or a crash could lose an acknowledged parcel.
//!
//! The sender may give up after its last unanswered try and report that, but it cannot know whether the parcel arrived.

mod about;
mod card;
mod invariants;
mod lines;
mod picture;
mod receiver;
mod sender;

pub use about::ABOUT;
pub use invariants::Invariants;
pub use lines::{LINES, Line};
pub(crate) use receiver::Inbox;
pub use receiver::Receiver;
pub(crate) use sender::Outbox;
pub use sender::{Sender, Waiting};

use netsplit_common::about::{About, Bugs};
use netsplit_common::picture::{LatestRequest, Picture};
use netsplit_common::{Cast, Impossible, words};
use netsplit_sim::card::{Content, Item, Row};
use netsplit_sim::{Forger, Node, NodeId, OpId, Protocol, Seat, Shape, Span, Tag, World};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use std::sync::Arc;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct ReliableLink;

/// The number of a parcel among those of its sender, from 0.
pub type Seq = u64;

/// What a client wants brought to the other side.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Parcel {
    /// The client's name for it.
    pub id: OpId,
    /// What is in it.
    pub text: Arc<str>,
}

/// What the two ends send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Msg {
    /// A parcel.
    Data {
        /// Its number.
        seq: Seq,
        /// The lowest number that the sender still offers: what lies below was acknowledged or given up.
        floor: Seq,
        /// What is to be delivered.
        parcel: Parcel,
    },
    /// How far the receiver has come.
    Ack {
        /// The number that is due next: all below are delivered, or were given up by the sender.
        due: Seq,
    },
}

/// What the ends wait for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// No acknowledgement has come.
    Retry,
}

/// What can be asked of a sender.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Op {
    /// Bring this to the other side.
    Send {
        /// What to bring.
        text: Arc<str>,
    },
}

/// What is answered.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Ret {
    /// It is on the other side.
    Delivered,
    /// It was sent as often as set, and never acknowledged: it may have arrived or not.
    GaveUp,
    /// This end of the link does not send.
    NotASender,
}

/// What invariants see of a process.
#[derive(Clone, Copy, Debug)]
pub enum View<'a> {
    /// A sender.
    Sender(&'a Sender),
    /// A receiver.
    Receiver(&'a Receiver),
}

impl Protocol for ReliableLink {
    type Msg = Msg;
    type Timer = Timer;
    type Op = Op;
    type Ret = Ret;
    type Line = Line;
    type View<'a> = View<'a>;

    fn tag(msg: &Msg) -> Tag {
        let (name, shape) = match msg {
            Msg::Data { .. } => ("Data", Shape::Request),
            Msg::Ack { .. } => ("Ack", Shape::Reply),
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
        match timer {
            Timer::Retry => "retry",
        }
    }
    fn forge(msg: &mut Msg, forger: &mut Forger) {
        match msg {
            Msg::Data { seq, parcel, .. } => forger.one(&mut [seq, &mut parcel.text]),
            Msg::Ack { due } => forger.one(&mut [due]),
        }
    }
}

/// What a scenario can set.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    /// How many parcels may be under way at once.
    pub window: u32,
    /// How long a sender waits for an acknowledgement before it sends again.
    pub retry: Span,
    /// After how many tries it gives a parcel up; 0 for never.
    pub give_up: u32,
}

impl Default for Config {
    fn default() -> Config {
        Config { window: 4, retry: Span::millis(80), give_up: 0 }
    }
}

/// The rules that can be broken on purpose.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(usize)]
pub enum Bug {
    /// A parcel that comes again is delivered again.
    NoDeduplication,
    /// The acknowledgement does not wait for the disk.
    AckBeforeDurable,
    /// The next number is not on the disk.
    SequenceReused,
}

/// What both ends know from the start.
#[derive(Debug)]
pub struct Settings {
    /// What the scenario set.
    pub config: Config,
    /// Which rules are broken.
    pub bugs: Bugs,
    senders: Vec<NodeId>,
    receivers: Vec<NodeId>,
}

impl Settings {
    /// Whether a rule is broken.
    pub(crate) fn broken(&self, bug: Bug) -> bool {
        self.bugs.on(bug as usize)
    }
    /// Who is at the other end from a sender: the first sender speaks to the first receiver, the second to the second, and
    /// so on, and round again if there are more senders.
    pub(crate) fn receiver_of(&self, sender: NodeId) -> NodeId {
        let place = self.senders.iter().position(|other| *other == sender).unwrap_or(0);
        self.receivers.get(place % self.receivers.len().max(1)).copied().unwrap_or(sender)
    }
}

/// The parts of [`ABOUT`], by their place there.
const SENDER: usize = 0;
const RECEIVER: usize = 1;

netsplit_common::register!(ReliableLink);

impl netsplit_common::Entry for ReliableLink {
    const ABOUT: &'static About = &ABOUT;
    const HAS_LEADERS: bool = false;
    type Config = Config;
    type Monitor = Invariants;

    fn processes(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<ReliableLink>>>, Impossible> {
        if !(1..=1_000).contains(&config.window) {
            let words = words("from 1 to 1000 messages can be in transit", "途中可以有 1 到 1000 条消息");
            return Err(Impossible::new("window", words));
        }
        if config.retry < Span::millis(1) {
            let words =
                words("at least 1ms: with less, a run has nothing but retries", "至少 1ms：再短的话，运行中就只有重试");
            return Err(Impossible::new("retry", words));
        }
        let (senders, receivers) = (cast.playing(SENDER), cast.playing(RECEIVER));
        let settings = Arc::new(Settings { config: config.clone(), bugs, senders, receivers });
        cast.seats(Self::ABOUT, &settings, &[Seat::<Self, Sender>::new, Seat::<Self, Receiver>::new])
    }

    fn picture(world: &World<Self>, _latest: Option<&LatestRequest<Self>>) -> Option<Picture> {
        picture::picture(world)
    }

    fn measure(world: &World<ReliableLink>, monitor: &Invariants) -> Vec<u64> {
        let (mut delivered, mut waiting, mut repeated) = (0, 0, 0);
        for view in world.ids().filter_map(|id| world.view(id)) {
            match view {
                View::Sender(sender) => {
                    waiting += sender.outbox().parcels.len() as u64;
                    repeated += sender.repeated();
                }
                View::Receiver(receiver) => {
                    delivered += receiver.inboxes().values().map(|inbox| inbox.delivered).sum::<u64>();
                }
            }
        }
        let price = (100 * monitor.messages()).checked_div(delivered).unwrap_or(0);
        vec![delivered, waiting, repeated, price]
    }
}
