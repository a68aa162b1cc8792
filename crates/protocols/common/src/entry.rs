//! The traits that make a protocol an entry of the catalogue.

use crate::about::{About, Bugs, Words, words};
use crate::arrows::Arrows;
use crate::impossible::Impossible;
use crate::picture::{LatestRequest, Picture};
use crate::start::Setup;
use netsplit_consistency::Level;
use netsplit_sim::card::{Content, Quorum};
use netsplit_sim::{Monitor, Node, NodeId, Protocol, World};
use serde::{Serialize, de::DeserializeOwned};
use std::rc::Rc;
use std::sync::Arc;

/// A protocol with its description, settings and invariants: an entry of the catalogue.
pub trait Entry: Protocol {
    /// Its description.
    const ABOUT: &'static About;
    /// Its names of figures, flags and timers in both languages, other than the common [`LABELS`](crate::LABELS).
    const LABELS: &'static [Words] = &[];
    /// Its settings, with the usual values as default. Unknown settings are refused.
    type Config: Clone + Default + Serialize + DeserializeOwned + 'static;
    /// Checks its invariants.
    type Monitor: Monitor<Self>;
    /// The invariants that depend only on the nodes' present and past states, not on time. `netsplit explore` checks these.
    /// [`Monitor::hash_memory`] must cover what the monitor remembers for them.
    const TIMELESS: &'static [&'static str] = &[];
    /// Whether it can have such invariants. If not, the code for exploring is not compiled for it.
    const EXPLORED: bool = !Self::TIMELESS.is_empty();

    /// Whether the face of a node is that of a leader. It is asked after every event, so say it here if faces have long texts.
    fn leads(_view: Self::View<'_>) -> Option<bool> {
        None
    }
    /// [`Entry::TIMELESS`] for these settings. A script declares its invariants in its settings.
    fn timeless(_config: &Self::Config) -> Vec<&'static str> {
        Self::TIMELESS.to_vec()
    }

    /// Its description for these settings. A script describes itself in its settings.
    ///
    /// # Errors
    /// The settings are impossible.
    fn about(_config: &Self::Config) -> Result<&'static About, Impossible> {
        Ok(Self::ABOUT)
    }

    /// The processes of a world, in the order of `cast`.
    ///
    /// # Errors
    /// A setting is impossible. The error names it, and says what would be accepted.
    fn processes(config: &Self::Config, bugs: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<Self>>>, Impossible>;

    /// Its table of the start, and the settings that questions vary.
    const SETUP: Option<Setup<Self>> = None;

    /// The strongest of the [usual](Level::USUAL) consistency models that clients may count on with these settings; nothing if it is no store.
    fn promise(_config: &Self::Config) -> Option<Level> {
        None
    }

    /// The current values of [`About::measures`].
    fn measure(_world: &World<Self>, _monitor: &Self::Monitor) -> Vec<u64> {
        Vec::new()
    }

    /// Whether a node whose face is [leading](netsplit_sim::Prominence::Leading) is in charge of the others. The picture then
    /// gives it a crown. A Paxos proposer or the holder of a lock stands out without being in charge.
    const HAS_LEADERS: bool = true;

    /// Arrows between the cards, such as next hops. `subject` is the node that the reader asks about: the selected one, or
    /// else the first that a planned request names.
    fn arrows(_world: &World<Self>, _monitor: &Self::Monitor, _subject: Option<NodeId>) -> Option<Arrows> {
        None
    }

    /// [`Protocol::content`], for messages that take the world to explain, such as a digest that stands for a request.
    fn content_in(_world: &World<Self>, msg: &Self::Msg) -> Option<Content> {
        Self::content(msg)
    }

    /// The global snapshots that are being taken, and the latest complete ones. The large space-time diagram draws the one that
    /// was begun last.
    fn snapshots(_world: &World<Self>) -> Vec<crate::picture::Snapshot> {
        Vec::new()
    }

    /// The quorums that the picture outlines: two at most, the older one first.
    fn quorums(_world: &World<Self>) -> Vec<Quorum> {
        Vec::new()
    }

    /// Its own picture of this moment, if cards cannot show its idea. A run then opens on it. While any node runs, return
    /// either always a picture of the same kind, or never one. `latest` is the run's latest request, if there is one.
    fn picture(_world: &World<Self>, _latest: Option<&LatestRequest<Self>>) -> Option<Picture> {
        None
    }

    /// The picture of a recorded run. `delivered` gives the message that an event delivered, at the cost of a replay.
    fn recorded_picture(
        world: &World<Self>,
        latest: Option<&LatestRequest<Self>>,
        _delivered: &dyn Fn(netsplit_sim::EventId) -> Option<Self::Msg>,
    ) -> Option<Picture> {
        Self::picture(world, latest)
    }

    /// Fills the columns of its picture, if that is one of phases.
    const PHASES: Option<crate::picture::phases::AddEvent<Self>> = None;

    /// The hash ring that assigns keys to nodes, if it has one. It is the picture of a protocol that has no other.
    fn ring(_world: &World<Self>) -> Option<HashRing> {
        None
    }
}

/// A ring of consistent hashing, for drawing. Positions count 65,536ths of a turn, clockwise from the top.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct HashRing {
    /// The places of nodes, in ascending order: a key belongs to the node that comes next.
    pub nodes: Vec<(u16, NodeId)>,
    /// The places of keys.
    pub keys: Vec<u16>,
}

/// An item of the catalogue. Every [`Entry`] is one. Implement this to list a protocol again with another name, description and
/// default settings, as `raft-kv` does with Raft.
pub trait Listed {
    /// The protocol whose processes run.
    type Of: Entry;
    /// Its description.
    const ABOUT: &'static About;
    /// As [`Entry::LABELS`].
    const LABELS: &'static [Words] = <Self::Of as Entry>::LABELS;
    /// The default settings that differ from the protocol's, as JSON.
    const USUAL: &'static str = "{}";
    /// As [`Entry::SETUP`].
    const SETUP: Option<Setup<Self::Of>> = None;

    /// As [`Entry::about`].
    fn about(_config: &<Self::Of as Entry>::Config) -> Result<&'static About, Impossible> {
        Ok(Self::ABOUT)
    }
    /// As [`Entry::processes`].
    fn processes(
        config: &<Self::Of as Entry>::Config,
        bugs: Bugs,
        cast: &Cast,
    ) -> Result<Vec<Rc<dyn Node<Self::Of>>>, Impossible>;
    /// As [`Entry::promise`].
    fn promise(config: &<Self::Of as Entry>::Config) -> Option<Level> {
        <Self::Of as Entry>::promise(config)
    }
    /// As [`Entry::measure`].
    fn measure(world: &World<Self::Of>, monitor: &<Self::Of as Entry>::Monitor) -> Vec<u64>;
}

impl<E: Entry> Listed for E {
    type Of = E;
    const ABOUT: &'static About = E::ABOUT;
    const SETUP: Option<Setup<E>> = <E as Entry>::SETUP;

    fn about(config: &E::Config) -> Result<&'static About, Impossible> {
        <E as Entry>::about(config)
    }
    fn processes(config: &E::Config, bugs: Bugs, cast: &Cast) -> Result<Vec<Rc<dyn Node<E>>>, Impossible> {
        <E as Entry>::processes(config, bugs, cast)
    }
    fn promise(config: &E::Config) -> Option<Level> {
        <E as Entry>::promise(config)
    }
    fn measure(world: &World<E>, monitor: &E::Monitor) -> Vec<u64> {
        <E as Entry>::measure(world, monitor)
    }
}

/// The kind of each node, as an index into [`About::parts`], in order of node id.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Cast {
    /// The part of each node.
    pub parts: Vec<usize>,
}

/// How a node is made from the settings that all of a world share.
pub type MakeSeat<S, N> = fn(Arc<S>) -> Rc<N>;

impl Cast {
    /// The nodes that play a part.
    pub fn playing(&self, part: usize) -> Vec<NodeId> {
        let nodes = self.parts.iter().enumerate().filter(|(_, p)| **p == part);
        nodes.map(|(id, _)| NodeId(id as u16)).collect()
    }
    /// Creates all nodes. `seats` has one constructor for each part, in the order of [`About::parts`].
    ///
    /// # Errors
    /// A node has a part without a constructor.
    pub fn seats<S, N: ?Sized>(
        &self,
        about: &About,
        settings: &Arc<S>,
        seats: &[MakeSeat<S, N>],
    ) -> Result<Vec<Rc<N>>, Impossible> {
        let seat = |part: &usize| match seats.get(*part) {
            Some(seat) => Ok(seat(settings.clone())),
            None => {
                let known = |is: &str, comma: &str| {
                    let parts = about.parts.iter().enumerate().map(|(at, part)| format!("{at}{is}{}", part.name));
                    parts.collect::<Vec<_>>().join(comma)
                };
                let words = words("there is no part number {part}: {known}", "没有编号为 {part} 的部分：{parts}");
                let wrong = Impossible::new("parts", words).with("part", part);
                Err(wrong.with("known", known(" is a ", ", ")).with("parts", known(" 是 ", "，")))
            }
        };
        self.parts.iter().map(seat).collect()
    }
}
