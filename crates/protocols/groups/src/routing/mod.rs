//! Distance-vector and link-state routing, as two modes of one process. Routers start without knowing the topology.
//!
//! *Distance vector* (Malkin: RIP Version 2, RFC 2453, 1998) is distributed Bellman-Ford. Every router tells its
//! neighbours its distance to each destination. A neighbour adds the link between them, and keeps the shortest route
//! that it has heard of. No router sees further than that, so two routers can each believe that the other still has a
//! route to a lost destination: they *count to infinity*. Infinity is 16, so the counting ends.
//!
//! *Link state* (Moy: OSPF Version 2, RFC 2328, 1998) first builds a map. Every router advertises its own links, and
//! the advertisements are flooded until all routers have the same ones. Then each computes the shortest paths by itself
//! (Dijkstra). Sequence numbers say which of two advertisements is newer.
//!
//! Why the tables converge: a distance that is too short is one more than a neighbour's distance that is also too
//! short. So the smallest wrong distance grows with every round of updates, until all are correct or infinite. In link
//! state, only its origin writes an advertisement, and the newest replaces all others.
//!
//! Simpler than the RFCs: every link costs 1, routers are the only destinations, there are no requests for tables,
//! routes with an infinite distance stay in the table, and a lost advertisement is sent again with the next hello.
//! Nothing is stored on disk.

mod about;
mod card;
mod config;
mod distance_vector;
mod invariants;
mod lines;
mod link_state;
mod paths;
mod router;

pub use about::ABOUT;
pub use config::{Bug, Config, Mode, Settings, SplitHorizon};
pub use invariants::Invariants;
pub use lines::{LINES, Line};
pub use link_state::{Advertisement, Held, Neighbour};
pub use paths::Table;
pub(crate) use paths::{Distance, Route};
pub(crate) use router::Router;

use netsplit_common::about::{About, Bugs};
use netsplit_common::{Arrows, Cast, Impossible};
use netsplit_sim::card::{Content, Item, Row};
use netsplit_sim::ordered::{Map, Set};
use netsplit_sim::{Forger, Node, NodeId, OpId, Protocol, Seat, Shape, Tag, World};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use std::sync::Arc;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Routing;

/// What routers send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Msg {
    /// Distance vector: how far it is from here.
    Update {
        /// To each destination.
        distances: Map<NodeId, Distance>,
    },
    /// Link state: I am here.
    Hello {
        /// Drawn when the sender started, so that a restart is noticed.
        generation: u64,
        /// The neighbours that it hears.
        heard: Set<NodeId>,
    },
    /// Link state: these links there are.
    Advertise {
        /// A router's links.
        advertisement: Advertisement,
        /// For how many periods it has been held, by all who had it in turn.
        age: u32,
    },
    /// Link state: it has arrived.
    Ack {
        /// What was received.
        advertisement: Advertisement,
    },
    /// Something on its way through the network.
    Packet(Packet),
}

/// What is forwarded from router to router.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Packet {
    /// Where it is to go.
    pub to: NodeId,
    /// How many more hops it may make.
    pub ttl: u32,
    /// How many it has made.
    pub hops: u32,
    /// What it carries.
    pub load: Load,
}

/// What a packet carries.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Load {
    /// A client's data.
    Data {
        /// Where the client is.
        from: NodeId,
        /// Its operation.
        id: OpId,
    },
    /// What became of such a packet. Nobody reports what becomes of a report.
    Report {
        /// The client's operation.
        id: OpId,
        /// How its packet ended.
        end: Ret,
    },
}

/// What a packet with data is called.
const PACKET: &str = "Packet";

/// What routers wait for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// The next update or hello.
    Period,
    /// A triggered update.
    Trigger,
    /// A report on a client's packet.
    Report(OpId),
}

/// What can be asked of a router.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Op {
    /// Send a packet.
    Send {
        /// To this router.
        to: NodeId,
    },
}

/// How a packet ended.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Ret {
    /// It arrived.
    Arrived {
        /// After so many hops.
        hops: u32,
    },
    /// A router had no route and dropped it.
    NoRoute {
        /// After so many hops.
        hops: u32,
    },
    /// Its time to live was over, and a router dropped it.
    Expired {
        /// After so many hops.
        hops: u32,
    },
    /// No report came back: it was lost, or the report was.
    Lost,
}

impl Protocol for Routing {
    type Msg = Msg;
    type Timer = Timer;
    type Op = Op;
    type Ret = Ret;
    type Line = Line;
    type View<'a> = &'a Router;

    fn tag(msg: &Msg) -> Tag {
        let (name, shape) = match msg {
            Msg::Update { .. } => ("Update", Shape::Request),
            Msg::Hello { .. } => ("Hello", Shape::Request),
            Msg::Advertise { .. } => ("Advertise", Shape::Request),
            Msg::Ack { .. } => ("Ack", Shape::Reply),
            Msg::Packet(Packet { load: Load::Data { .. }, .. }) => (PACKET, Shape::Client),
            Msg::Packet(_) => ("Report", Shape::Reply),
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
            Timer::Period => "period",
            Timer::Trigger => "trigger",
            Timer::Report(_) => "report",
        }
    }

    fn forge(msg: &mut Msg, forger: &mut Forger) {
        match msg {
            Msg::Update { distances } => {
                if let Some(distance) = distances.values_mut().next_back() {
                    forger.one(&mut [distance]);
                }
            }
            Msg::Advertise { advertisement, .. } => forger.one(&mut [&mut advertisement.sequence]),
            Msg::Packet(packet) => forger.one(&mut [&mut packet.to]),
            Msg::Hello { .. } | Msg::Ack { .. } => {}
        }
    }
}

netsplit_common::register!(Routing);

impl netsplit_common::Entry for Routing {
    const ABOUT: &'static About = &ABOUT;
    const HAS_LEADERS: bool = false;
    const LABELS: &'static [netsplit_common::Words] = about::LABELS;
    type Config = Config;
    type Monitor = Invariants;

    fn processes(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<Routing>>>, Impossible> {
        config.check()?;
        let settings = Arc::new(Settings { config: config.clone(), bugs });
        cast.seats(Self::ABOUT, &settings, &[Seat::<Self, Router>::new])
    }

    fn measure(world: &World<Routing>, monitor: &Invariants) -> Vec<u64> {
        monitor.measure(world)
    }

    fn arrows(world: &World<Routing>, _monitor: &Invariants, subject: Option<NodeId>) -> Option<Arrows> {
        Some(card::routes_to(world, subject.unwrap_or(NodeId(0))))
    }
}
