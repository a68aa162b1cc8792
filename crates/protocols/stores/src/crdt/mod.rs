//! Conflict-free replicated data types (Shapiro, Preguiça, Baquero, Zawirski: Conflict-Free Replicated Data Types, SSS
//! 2011; A Comprehensive Study of Convergent and Commutative Replicated Data Types, INRIA 2011).
//!
//! Every *replica* applies updates locally, without coordination, so it works while it is cut off and never waits. From
//! time to time it sends its whole state to a neighbour, which *joins* (merges) it with its own.
//!
//! Convergence comes from the structure of the states. They are partially ordered, every update moves a state upward,
//! and the join of two states is their least upper bound. Join is commutative, associative and idempotent: the states
//! form a semilattice. So order, duplication and route of messages do not matter, and replicas that have seen the same
//! updates have the same state.
//!
//! There are four types, each with its own meaning for concurrent updates (types.rs): a grow-only counter, a counter
//! that also decreases, an add-wins set, and a last-write-wins register.

mod about;
mod card;
mod config;
mod invariants;
mod lines;
mod picture;
mod replica;
mod start;
mod truth;
mod types;

pub use about::ABOUT;
pub use config::{Bug, Config, Settings};
pub use invariants::Invariants;
pub use lines::{LINES, Line};
pub use replica::{Did, Replica};
pub(crate) use types::LwwRegister;
pub use types::{Dot, GCounter, Lattice, OrSet, PnCounter, State, Type};

use netsplit_common::about::{About, Bugs};
use netsplit_common::picture::{LatestRequest, Picture};
use netsplit_common::start::Setup;
use netsplit_common::{Cast, Impossible};
use netsplit_sim::card::{Content, Item, Row};
use netsplit_sim::{Node, Protocol, Seat, Shape, Tag, World};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::rc::Rc;
use std::sync::Arc;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Crdt;

/// An element or a value.
pub type Text = Arc<str>;

/// What replicas send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Msg {
    /// All that a replica has.
    State {
        /// Its state.
        state: State,
        /// The highest number that it has used or heard of.
        clock: u64,
    },
}

/// What replicas wait for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// It is time to send the state to the next neighbour.
    Exchange,
}

/// What can be asked of a replica.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Op {
    /// Count something, on the counter that only grows.
    Count {
        /// How many.
        by: u32,
    },
    /// Raise the counter that goes both ways.
    Increment {
        /// By how much.
        by: u32,
    },
    /// Lower it.
    Decrement {
        /// By how much.
        by: u32,
    },
    /// Put an element into the set.
    Add {
        /// Which.
        element: Text,
    },
    /// Take an element out of the set: all that is known here of it.
    Remove {
        /// Which.
        element: Text,
    },
    /// Give the register a value.
    Assign {
        /// Which.
        value: Text,
    },
    /// Tell everything.
    Read {},
}

impl fmt::Display for Op {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Op::Count { by } => write!(f, "count {by}"),
            Op::Increment { by } => write!(f, "raise the counter by {by}"),
            Op::Decrement { by } => write!(f, "lower the counter by {by}"),
            Op::Add { element } => write!(f, "add {element}"),
            Op::Remove { element } => write!(f, "remove {element}"),
            Op::Assign { value } => write!(f, "write {value}"),
            Op::Read {} => write!(f, "read"),
        }
    }
}

/// What is answered.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Ret {
    /// It is done here; the others will see.
    Ok,
    /// What this replica has; nothing for types that it does not keep.
    Values(Values),
    /// This replica keeps no such type.
    Unsupported,
}

/// What a state means.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Values {
    /// The counter that only grows.
    pub count: Option<u64>,
    /// The counter that goes both ways.
    pub balance: Option<i64>,
    /// The set.
    pub set: Option<Vec<Text>>,
    /// The register; empty before the first write.
    pub register: Option<Text>,
}

impl Protocol for Crdt {
    type Msg = Msg;
    type Timer = Timer;
    type Op = Op;
    type Ret = Ret;
    type Line = Line;
    type View<'a> = &'a Replica;

    fn tag(_msg: &Msg) -> Tag {
        Tag { name: "State", shape: Shape::Request }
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
            Timer::Exchange => "exchange",
        }
    }
}

netsplit_common::register!(Crdt);

impl netsplit_common::Entry for Crdt {
    const ABOUT: &'static About = &ABOUT;
    const LABELS: &'static [netsplit_common::Words] = about::LABELS;
    const SETUP: Option<Setup<Self>> = Some(start::SETUP);
    type Config = Config;
    type Monitor = Invariants;

    fn processes(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<Crdt>>>, Impossible> {
        let settings = Arc::new(Settings::new(config, bugs, cast)?);
        cast.seats(Self::ABOUT, &settings, &[Seat::<Self, Replica>::new])
    }

    fn picture(world: &World<Self>, _latest: Option<&LatestRequest<Self>>) -> Option<Picture> {
        picture::picture(world)
    }

    fn measure(world: &World<Crdt>, monitor: &Invariants) -> Vec<u64> {
        vec![monitor.unseen(world), invariants::different_states(world)]
    }
}
