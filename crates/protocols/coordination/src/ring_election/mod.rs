//! Election on a ring (Chang, Roberts: An Improved Algorithm for Decentralized Extrema-Finding in Circular
//! Configurations of Processes, CACM, 1979).
//!
//! Nodes form a ring, and each sends only to its successor. Every node has a unique id, in no particular order round
//! the ring. To find the highest, a node sends a token with its own id. A receiver forwards a token with a higher id
//! than its own. It *swallows* a lower one, and sends its own instead if it has not done so yet. So a token that
//! returns to its owner has passed all nodes: the owner has the highest id, and leads. It announces that with a second
//! token, which goes round once more.
//!
//! The paper assumes no failures, but here nodes crash and messages are lost. So the receiver acknowledges every token.
//! Without an acknowledgement, the sender skips that node and tries the next, which closes the ring. A token that goes
//! all the way round without meeting its owner is dropped. The leader sends its token round periodically, and a node
//! that has not seen it for a while starts an election.

mod about;
mod card;
mod config;
mod invariants;
mod lines;
mod node;
mod picture;

pub use about::ABOUT;
pub use config::{Bug, Config, Order, Settings};
pub use invariants::Invariants;
pub use lines::{LINES, Line};
pub(crate) use node::RingNode;
pub use node::{Disk, Token};

pub use netsplit_common::shared::election::Op;

use netsplit_common::about::{About, Bugs};
use netsplit_common::picture::{LatestRequest, Picture};
use netsplit_common::shared::election;
use netsplit_common::{Cast, Impossible};
use netsplit_sim::card::{Content, Item, Row};
use netsplit_sim::{Forger, Node, NodeId, Protocol, Seat, Shape, Tag, World};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use std::sync::Arc;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct RingElection;

/// A node's id: what elections compare.
pub type Id = u32;

/// What nodes send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Msg {
    /// This id would lead.
    Election {
        /// Whose token it is.
        id: Id,
        /// How many places it has gone on: one that has gone further than round has lost its owner.
        hops: u16,
        /// Which sending of it this is: so that an acknowledgement says what it acknowledges.
        serial: u64,
    },
    /// This id leads.
    Elected {
        /// Who leads.
        id: Id,
        /// How many places it has gone on.
        hops: u16,
        /// Which sending of it this is.
        serial: u64,
    },
    /// The token has come.
    Ack {
        /// Which sending of it.
        serial: u64,
    },
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// The acknowledgement of the token with this id.
    Ack(Token),
    /// A leader: it is time to send its token round.
    Round,
    /// All others: the leader's token.
    Patience,
}

/// What is answered.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Ret {
    /// The token is on its way.
    Ok,
    /// The node with this id leads, as far as the node knows.
    Leader(Id),
    /// The node knows of no leader.
    Nobody,
}

impl Protocol for RingElection {
    type Msg = Msg;
    type Timer = Timer;
    type Op = Op;
    type Ret = Ret;
    type Line = Line;
    type View<'a> = &'a RingNode;

    fn tag(msg: &Msg) -> Tag {
        let (name, shape) = match msg {
            Msg::Election { .. } => ("Election", Shape::Request),
            Msg::Elected { .. } => ("Elected", Shape::Client),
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
            Timer::Ack(_) => "ack",
            Timer::Round => "round",
            Timer::Patience => "patience",
        }
    }
    fn forge(msg: &mut Msg, forger: &mut Forger) {
        match msg {
            Msg::Election { id, .. } | Msg::Elected { id, .. } => forger.one(&mut [id]),
            Msg::Ack { .. } => {}
        }
    }
}

netsplit_common::register!(RingElection);

impl netsplit_common::Entry for RingElection {
    const ABOUT: &'static About = &ABOUT;
    const LABELS: &'static [netsplit_common::Words] = about::LABELS;
    type Config = Config;
    type Monitor = Invariants;

    fn processes(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<Self>>>, Impossible> {
        let settings = Arc::new(Settings::new(config, bugs, cast)?);
        cast.seats(Self::ABOUT, &settings, &[Seat::<Self, RingNode>::new])
    }

    fn picture(world: &World<Self>, _latest: Option<&LatestRequest<Self>>) -> Option<Picture> {
        picture::picture(world)
    }

    fn measure(world: &World<Self>, _monitor: &Invariants) -> Vec<u64> {
        let nodes = world.ids().filter_map(|node| world.view(node));
        let (leaders, agreed) = election::agreement(nodes.map(|node| (node.leads(), node.leader())));
        let tokens = world.in_flight().filter(|(_, mail)| matches!(mail.body, Msg::Election { .. })).count();
        vec![leaders, agreed, tokens as u64]
    }
}

/// The node after another one on the ring, by its place.
fn after(place: NodeId, nodes: u16) -> NodeId {
    NodeId((place.0 + 1) % nodes.max(1))
}
