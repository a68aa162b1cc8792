//! Ben-Or's randomised consensus (Ben-Or: Another Advantage of Free Choice, 1983; the version for crash faults).
//!
//! Every process starts with a bit, and all must decide on one of these bits, although messages may take any time. No
//! deterministic protocol can guarantee that if a process may crash (Fischer, Lynch, Paterson 1985). This one tosses
//! coins, and terminates with probability 1.
//!
//! Up to `f` of the `n` processes may crash, and `n > 2f`. They run rounds of two phases. In each phase a process waits
//! for `n - f` messages, including its own; waiting for more could take for ever.
//!
//! First each process *reports* its bit. A process that sees more than `n / 2` reports of one bit *proposes* it; the
//! others propose nothing. Majorities intersect, so no round has proposals of both bits. A process that sees a bit
//! proposed `f + 1` times *decides* it, and then every process that waits for `n - f` proposals sees it at least once.
//! A process that sees it once adopts it. A process that sees no proposed bit tosses a coin for its next bit.
//!
//! So if one process decides, all begin the next round with that bit and decide it too. If none decides, the coins may
//! all agree, and sooner or later they do.
//!
//! A process forces each message to its disk before sending it, so a crash and a restart look like a long silence. It
//! retransmits until it has enough answers.

mod about;
mod card;
mod config;
mod invariants;
mod lines;
mod picture;
mod process;

pub use about::ABOUT;
pub use config::{Bug, Config, Settings};
pub use invariants::Invariants;
pub use lines::{LINES, Line};
pub(crate) use process::Voter;
pub use process::{Record, Said};

use netsplit_common::about::{About, Bugs};
use netsplit_common::picture::{AddEvent, LatestRequest, Picture};
use netsplit_common::{Cast, Impossible};
use netsplit_sim::card::{Content, Item, Row};
use netsplit_sim::{Forger, Node, Protocol, Seat, Shape, Tag, World};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use std::sync::Arc;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct BenOr;

/// What is decided on: 0 or 1.
pub type Bit = u8;

/// A round, from 1.
pub type Round = u64;

/// What processes send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Msg {
    /// Phase 1: my bit in this round.
    Report {
        /// The round.
        round: Round,
        /// The bit.
        bit: Bit,
        /// Said again, by one that lacks yours.
        again: bool,
    },
    /// Phase 2: the bit that more than half reported, if I saw one.
    Propose {
        /// The round.
        round: Round,
        /// The bit.
        bit: Option<Bit>,
        /// Said again, by one that lacks yours.
        again: bool,
    },
}

/// What processes wait for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// The time to begin.
    Begin,
    /// The time to say again what has not been answered.
    Again,
}

/// What can be asked.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Op {
    /// Begin, if you have not.
    Begin {},
    /// Say what you have decided.
    Read {},
}

/// What is answered.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Ret {
    /// It is under way.
    Ok,
    /// This bit is decided.
    Decided(Bit),
    /// Nothing is decided here yet.
    Undecided,
}

impl Protocol for BenOr {
    type Msg = Msg;
    type Timer = Timer;
    type Op = Op;
    type Ret = Ret;
    type Line = Line;
    type View<'a> = &'a Voter;

    fn tag(msg: &Msg) -> Tag {
        let name = match msg {
            Msg::Report { bit: 0, .. } => "Report 0",
            Msg::Report { .. } => "Report 1",
            Msg::Propose { bit: Some(0), .. } => "Propose 0",
            Msg::Propose { bit: Some(_), .. } => "Propose 1",
            Msg::Propose { bit: None, .. } => "Propose ?",
        };
        let shape = if matches!(msg, Msg::Report { .. }) { Shape::Request } else { Shape::Reply };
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
            Timer::Begin => "begin",
            Timer::Again => "again",
        }
    }
    fn forge(msg: &mut Msg, _forger: &mut Forger) {
        match msg {
            Msg::Report { bit, .. } => *bit ^= 1,
            Msg::Propose { bit, .. } => *bit = Some(bit.map_or(0, |bit| bit ^ 1)),
        }
    }
}

netsplit_common::register!(BenOr);

impl netsplit_common::Entry for BenOr {
    const ABOUT: &'static About = &ABOUT;
    const HAS_LEADERS: bool = false;
    const LABELS: &'static [netsplit_common::Words] = about::LABELS;
    const PHASES: Option<AddEvent<Self>> = Some(picture::add);
    type Config = Config;
    type Monitor = Invariants;
    const TIMELESS: &'static [&'static str] = &["agreement", "one-proposal", "validity"];

    fn processes(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<Self>>>, Impossible> {
        let settings = Arc::new(Settings::new(config, bugs, cast)?);
        cast.seats(Self::ABOUT, &settings, &[Seat::<Self, Voter>::new])
    }

    fn measure(world: &World<Self>, _monitor: &Invariants) -> Vec<u64> {
        let voters = || world.ids().filter_map(|node| world.view(node));
        let round = voters().map(Voter::round).max().unwrap_or(0);
        vec![round, voters().filter(|voter| voter.decided().is_some()).count() as u64]
    }

    fn picture(_world: &World<BenOr>, _latest: Option<&LatestRequest<BenOr>>) -> Option<Picture> {
        Some(picture::empty())
    }
}
