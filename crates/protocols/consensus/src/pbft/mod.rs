//! Practical Byzantine fault tolerance (Castro, Liskov: Practical Byzantine Fault Tolerance, OSDI 1999).
//!
//! A service runs on n replicas. Up to f of them may lie, and clients must not notice. Every request gets a sequence
//! number, and all correct replicas execute the requests in that order. The primary assigns the numbers, but it may lie
//! too, so no replica trusts it alone:
//!
//! 1. *Pre-prepare.* The primary gives a request the next number and tells all replicas. A faulty primary may tell
//!    different replicas different things.
//! 2. *Prepare.* Each backup tells all replicas which request it was given. A request is *prepared* at a replica that
//!    has matching messages from a quorum. No other request can get such a proof for this number in this view, because
//!    two quorums share a correct replica, which vouches for only one.
//! 3. *Commit.* Each replica tells all that it has this proof. When a quorum has said so, the number will outlast the
//!    primary, because some replica remembers it in every later view. The replica executes the request and replies.
//!
//! The client accepts a result when f + 1 replicas agree on it, because one of them is correct.
//!
//! A replica that waits too long for a request asks for the next view; the replicas take turns as primary. It reports
//! what it has prepared, *with the proofs*. The new primary derives the new view from the reports of a quorum, and
//! includes them so that every replica can check it. Every few requests the replicas compare their states. A state that
//! a quorum has is a stable checkpoint, and the messages that led to it can be discarded.
//!
//! With n = 3f + 1, a quorum is n - f replicas: waiting for more is impossible, because f may stay silent. Any two
//! quorums share n - 2f = f + 1 replicas, and one of those is correct. With n = 3f, all the shared replicas may be
//! liars.
//!
//! Differences from the paper: requests are not batched; a proof contains the request itself, so no replica has to
//! fetch it; a replica stores what it has sent on disk, so a crash is only a pause; signatures are modelled
//! ([`Signed`]) and cannot be forged.

mod about;
mod card;
mod checkpoints;
mod client;
mod config;
mod invariants;
mod lines;
mod messages;
mod normal_case;
mod picture;
mod reasons;
mod replica;
mod signed;
mod status;
mod timeouts;
mod view_change;

pub use about::ABOUT;
pub use client::Client;
pub use config::{Bug, Config, Settings};
pub use invariants::Invariants;
pub use lines::{LINES, Line};
pub(crate) use messages::Prepared;
pub use messages::{
    Asked, Checkpoint, Committed, Digest, Msg, NewView, Phase, Reply, Request, Stable, Status, ViewChange, Vote,
};
pub use replica::{Disk, Executed, Replica, Slot};
pub use signed::Signed;

use netsplit_common::about::{About, Bugs};
use netsplit_common::picture::{AddEvent, LatestRequest, Picture};
use netsplit_common::shared::kv::{Op, Ret, Store};
use netsplit_common::{Cast, Impossible};
use netsplit_consistency::Level;
use netsplit_sim::card::{Content, Item, Quorum, Row};
use netsplit_sim::ordered::Map;
use netsplit_sim::{Forger, Node, NodeId, OpId, Protocol, Seat, Tag, World};
use serde::Serialize;
use std::rc::Rc;
use std::sync::Arc;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Pbft;

/// The time of one primary.
pub type ViewNumber = u64;

/// A request's place in the order.
pub type Seq = u64;

/// What replicas replicate: the store, and for each client its latest request and what came of it.
#[derive(Clone, PartialEq, Eq, Hash, Default, Debug, Serialize)]
pub struct State {
    /// Keys and values.
    pub store: Store,
    /// What each client was told last.
    pub replies: Map<NodeId, (OpId, Ret)>,
}

impl Default for Stable {
    /// All begin with the same state, and nobody has to prove it.
    fn default() -> Stable {
        Stable { seq: 0, digest: Digest::NULL, proof: Vec::new() }
    }
}

/// What processes wait for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// A replica: a request to be executed.
    Request,
    /// A replica that wants a view: its beginning.
    NewView,
    /// A replica: the state at a checkpoint.
    Fetch,
    /// A client: answers.
    Retry,
    /// A replica: anything to happen.
    Status,
}

/// What invariants see of a process.
#[derive(Clone, Copy, Debug)]
pub enum View<'a> {
    /// A replica.
    Replica(&'a Replica),
    /// A client.
    Client(&'a Client),
}

impl View<'_> {
    /// What it knows from the start.
    pub(crate) fn settings(&self) -> &Settings {
        match self {
            View::Replica(replica) => replica.settings(),
            View::Client(client) => client.settings(),
        }
    }
}

impl Protocol for Pbft {
    type Msg = Msg;
    type Timer = Timer;
    type Op = Op;
    type Ret = Ret;
    type Line = Line;
    type View<'a> = View<'a>;

    fn tag(msg: &Msg) -> Tag {
        msg.tag()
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
            Timer::Request => "request",
            Timer::NewView => "new-view",
            Timer::Fetch => "fetch",
            Timer::Retry => "retry",
            Timer::Status => "status",
        }
    }
    fn forge(msg: &mut Msg, forger: &mut Forger) {
        msg.forge(forger);
    }
    fn forge_answer(ret: &mut Ret, forger: &mut Forger) {
        forger.one(&mut [ret]);
    }
}

/// The place of replicas among the parts of [`ABOUT`].
const REPLICA: usize = 0;

netsplit_common::register!(Pbft);

impl netsplit_common::Entry for Pbft {
    const ABOUT: &'static About = &ABOUT;
    const LABELS: &'static [netsplit_common::Words] = about::LABELS;
    const PHASES: Option<AddEvent<Self>> = Some(picture::add);
    type Config = Config;
    type Monitor = Invariants;
    const TIMELESS: &'static [&'static str] = &["agreement", "total-order", "validity", "client-accepts"];

    fn picture(_world: &World<Self>, _latest: Option<&LatestRequest<Self>>) -> Option<Picture> {
        Some(picture::empty())
    }

    fn processes(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<Self>>>, Impossible> {
        let settings = Arc::new(Settings::new(config, bugs, cast)?);
        cast.seats(Self::ABOUT, &settings, &[Seat::<Self, Replica>::new, Seat::<Self, Client>::new])
    }

    fn promise(_config: &Config) -> Option<Level> {
        Some(Level::Linearizable)
    }

    fn content_in(world: &World<Self>, msg: &Msg) -> Option<Content> {
        Some(card::content_in(world, msg))
    }

    fn quorums(world: &World<Self>) -> Vec<Quorum> {
        card::quorums(world)
    }

    fn measure(world: &World<Self>, _monitor: &Invariants) -> Vec<u64> {
        let honest = world.ids().filter(|node| !world.has_lied(*node));
        let replicas = honest.filter_map(|node| match world.view(node) {
            Some(View::Replica(replica)) => Some((replica.executed(), replica.current_view())),
            _ => None,
        });
        let most = replicas.fold((0, 0), |most, (executed, view)| (most.0.max(executed), most.1.max(view)));
        vec![most.0, most.1]
    }
}
