//! The bully algorithm for leader election (Garcia-Molina: Elections in a Distributed Computing System, IEEE
//! Transactions on Computers, 1982; in its usual textbook form).
//!
//! Every node has a number, and the running node with the highest number should lead. A node that misses its leader, or
//! has just restarted, holds an *election*: it asks all nodes with higher numbers. If none answers within the answer
//! timeout, it is the highest, and announces itself to all lower nodes. A node that answers takes over and holds an
//! election of its own. The first node then waits for an announcement, with a timeout, because the other may fail too.
//!
//! The algorithm depends on timing. It treats silence as a crash, so a slow or lost message can produce two leaders.
//! That is why the invariants in invariants.rs cover only periods in which the network meets its timing assumptions.
//! After a restart a node needs nothing but its number.
//!
//! Followers regularly ask their leader whether it still leads, and a leader asks all higher nodes. So when two leaders
//! can reach each other again, only one remains.

mod about;
pub(crate) mod card;
mod invariants;
mod lines;
mod node;
mod picture;

pub use about::ABOUT;
pub use invariants::Invariants;
pub use lines::{LINES, Line};
pub(crate) use node::BullyNode;
pub use node::{Disk, State};

pub use netsplit_common::shared::election::Op;

use netsplit_common::about::{About, Bugs};
use netsplit_common::impossible::long_enough;
use netsplit_common::picture::{LatestRequest, Picture};
use netsplit_common::shared::election;
use netsplit_common::{Cast, Impossible};
use netsplit_sim::card::{Content, Item, Row};
use netsplit_sim::{Forger, Node, NodeId, Protocol, Seat, Shape, Span, Tag, World};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use std::sync::Arc;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Bully;

/// What nodes send each other.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Msg {
    /// To a higher node: I would lead, unless you are there.
    Election,
    /// To a lower one: I am here, leave it to me.
    Answer,
    /// To all lower ones: I lead.
    Coordinator,
    /// Are you there, and who leads?
    Check,
    /// I am here, and it is this one that I take for the leader.
    Normal {
        /// Who leads, if anybody.
        leader: Option<NodeId>,
    },
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// Answers of higher nodes.
    Answer,
    /// The announcement of a higher node that answered.
    Coordinator,
    /// It is time to check the leader.
    Check,
    /// The leader's word that it leads.
    Normal,
}

/// What is answered.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Ret {
    /// The election is under way.
    Ok,
    /// This one leads, as far as the node knows.
    Leader(NodeId),
    /// The node knows of no leader.
    Nobody,
}

impl Protocol for Bully {
    type Msg = Msg;
    type Timer = Timer;
    type Op = Op;
    type Ret = Ret;
    type Line = Line;
    type View<'a> = &'a BullyNode;

    fn tag(msg: &Msg) -> Tag {
        let (name, shape) = match msg {
            Msg::Election => ("Election", Shape::Request),
            Msg::Answer => ("Answer", Shape::Reply),
            Msg::Coordinator => ("Coordinator", Shape::Client),
            Msg::Check => ("Check", Shape::Request),
            Msg::Normal { .. } => ("Normal", Shape::Reply),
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
            Timer::Answer => "answer",
            Timer::Coordinator => "coordinator",
            Timer::Check => "check",
            Timer::Normal => "normal",
        }
    }
    fn forge(msg: &mut Msg, forger: &mut Forger) {
        if let Msg::Normal { leader } = msg {
            forger.one(&mut [leader]);
        }
    }
}

/// What a scenario can set.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub struct Config {
    /// How long a message and its answer may take: whoever has not answered by then is taken for dead.
    pub answer_timeout: Span,
    /// How often a node makes sure of its leader.
    pub check: Span,
}

impl Default for Config {
    fn default() -> Config {
        Config { answer_timeout: Span::millis(80), check: Span::millis(120) }
    }
}

/// The rules that can be broken on purpose.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(usize)]
pub enum Bug {
    /// Whoever has an answer waits for ever.
    StopsAtFirstAnswer,
    /// Whoever comes back follows the leader it finds, even a lower one.
    NoContestOnRecovery,
}

/// What every node knows from the start.
#[derive(Debug)]
pub struct Settings {
    /// What the scenario set.
    pub config: Config,
    /// Which rules are broken.
    pub bugs: Bugs,
    /// All nodes, in ascending order.
    pub nodes: Vec<NodeId>,
}

impl Settings {
    /// Whether a rule is broken.
    pub(crate) fn broken(&self, bug: Bug) -> bool {
        self.bugs.on(bug as usize)
    }
    /// The nodes with higher numbers.
    pub(crate) fn above(&self, me: NodeId) -> impl DoubleEndedIterator<Item = NodeId> + '_ {
        self.nodes.iter().copied().filter(move |other| *other > me)
    }
    /// The nodes with lower numbers.
    pub(crate) fn below(&self, me: NodeId) -> impl DoubleEndedIterator<Item = NodeId> + '_ {
        self.nodes.iter().copied().filter(move |other| *other < me)
    }
}

netsplit_common::register!(Bully);

impl netsplit_common::Entry for Bully {
    const ABOUT: &'static About = &ABOUT;
    const LABELS: &'static [netsplit_common::Words] = about::LABELS;
    type Config = Config;
    type Monitor = Invariants;
    const TIMELESS: &'static [&'static str] = &["followed-has-led"];

    fn processes(config: &Config, bugs: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<Self>>>, Impossible> {
        for (setting, span) in [("answer-timeout", config.answer_timeout), ("check", config.check)] {
            long_enough(setting, span)?;
        }
        let settings = Arc::new(Settings { config: config.clone(), bugs, nodes: cast.playing(0) });
        cast.seats(Self::ABOUT, &settings, &[Seat::<Self, BullyNode>::new])
    }

    fn picture(world: &World<Self>, _latest: Option<&LatestRequest<Self>>) -> Option<Picture> {
        picture::picture(world)
    }

    fn measure(world: &World<Self>, _monitor: &Invariants) -> Vec<u64> {
        let nodes = world.ids().filter_map(|node| world.view(node));
        let (leaders, agreed) = election::agreement(nodes.map(|node| (node.leads(), node.leader())));
        let of_an_election = |msg: &Msg| matches!(msg, Msg::Election | Msg::Answer | Msg::Coordinator);
        let messages = world.in_flight().filter(|(_, mail)| of_an_election(&mail.body)).count();
        vec![leaders, agreed, messages as u64]
    }
}
