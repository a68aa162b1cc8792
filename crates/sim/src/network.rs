//! What the network does to messages: latency, loss, duplication, reordering, cuts and partitions.

use crate::draw::{Purpose, Seed, below};
use crate::ids::NodeId;
use crate::latency::Latency;
use crate::ratio::Ratio;
use crate::time::{Span, Time};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// How long a message on [`Route::Local`] takes.
pub const LOCAL_LATENCY: Span = Span::micros(100);

/// How one link, in one direction, treats messages.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Link {
    /// How long a message takes.
    pub latency: Latency,
    /// The share of messages that never arrive.
    pub loss: Ratio,
    /// The share of messages that arrive twice, each copy with a latency of its own.
    pub duplicate: Ratio,
    /// The share of messages that get an extra delay of up to four times their latency.
    pub reorder: Ratio,
    /// Whether messages arrive in the order of sending: none overtakes another.
    pub fifo: bool,
}

/// The timing model: synchronous, partially synchronous or asynchronous.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Timing {
    /// Message delays have no bound.
    #[default]
    Asynchronous,
    /// After the global stabilisation time nothing is lost and every message arrives within the bound; one sent
    /// earlier arrives by `gst + bound` if at all (Dwork, Lynch, Stockmeyer 1988).
    PartiallySynchronous {
        /// The global stabilisation time.
        gst: Time,
        /// The bound that holds from then on.
        bound: Span,
    },
    /// Lock step: a message sent in one round arrives at the start of the next, and timers fire at round boundaries.
    Synchronous {
        /// How long a round is.
        round: Span,
    },
}

/// The links of a world as they are now.
#[derive(Clone, Debug, Default)]
pub struct Network {
    /// The default behaviour of links.
    pub link: Link,
    /// The timing model.
    pub timing: Timing,
    /// Links with custom behaviour, as (from, to).
    pub special: BTreeMap<(NodeId, NodeId), Link>,
    /// Links that are cut, as (from, to).
    pub cut: BTreeSet<(NodeId, NodeId)>,
    /// The side of each node while the network is partitioned; empty while it is whole.
    pub sides: Vec<u16>,
}

/// Which of the network's faults can reach a message. A cut, a custom link and a fault of the single message always do.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Route {
    /// All of them.
    #[default]
    Network,
    /// It has the network's latency, but it crosses partitions and is never lost or duplicated at random.
    Reliable,
    /// The same with a latency of 0.1 ms, as within one machine.
    Local,
}

/// What becomes of one copy of a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Fate {
    Arrives(Time),
    LostAt(Time),
}

/// One copy of a message in flight, with everything that its fate may depend on.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Passage {
    pub from: NodeId,
    pub to: NodeId,
    pub nth: u32,
    pub copy: u8,
    pub sent: Time,
    /// The time that it needs from its sender's site to its receiver's.
    pub distance: Span,
    pub route: Route,
    /// A person decides whether it is lost.
    pub by_hand: bool,
}

impl Network {
    /// Cuts or mends the link from one node to another.
    pub(crate) fn set_cut(&mut self, pair: (NodeId, NodeId), cut: bool) {
        if cut {
            self.cut.insert(pair);
        } else {
            self.cut.remove(&pair);
        }
    }

    /// Ends all cuts and partitions.
    pub(crate) fn heal(&mut self) {
        self.cut.clear();
        self.sides.clear();
    }

    /// Sets how the link from one node to another behaves.
    pub(crate) fn relink(&mut self, pair: (NodeId, NodeId), link: Link) {
        if link == self.link {
            self.special.remove(&pair);
        } else {
            self.special.insert(pair, link);
        }
    }

    /// How the link from one node to another behaves.
    pub fn link(&self, from: NodeId, to: NodeId) -> &Link {
        if self.special.is_empty() {
            return &self.link;
        }
        self.special.get(&(from, to)).unwrap_or(&self.link)
    }

    /// Whether a cut or a partition blocks messages from one node to another.
    pub fn severed(&self, from: NodeId, to: NodeId) -> bool {
        if self.sides.is_empty() && self.cut.is_empty() {
            return false;
        }
        let side = |node: NodeId| self.sides.get(node.index()).copied().unwrap_or(0);
        side(from) != side(to) || self.cut.contains(&(from, to))
    }

    /// [`Network::severed`] for a message on a route.
    pub(crate) fn blocks(&self, route: Route, from: NodeId, to: NodeId) -> bool {
        if route == Route::Network { self.severed(from, to) } else { self.cut.contains(&(from, to)) }
    }

    /// The link that replaces the default one on a route.
    fn bypass(&self, route: Route, from: NodeId, to: NodeId) -> Option<Link> {
        let latency = match route {
            Route::Network => return None,
            Route::Reliable => self.link.latency,
            Route::Local => Latency::Constant(LOCAL_LATENCY),
        };
        (!self.special.contains_key(&(from, to))).then(|| Link { latency, ..Link::default() })
    }

    /// How many further copies of a message the link makes.
    pub(crate) fn copies(&self, seed: Seed, route: Route, from: NodeId, to: NodeId, nth: u32) -> u8 {
        let bypass = self.bypass(route, from, to);
        let link = bypass.as_ref().unwrap_or_else(|| self.link(from, to));
        let twice =
            link.duplicate != Ratio::ZERO && link.duplicate.holds(seed.draw_link(Purpose::Duplicate, from, to, nth, 0));
        u8::from(twice)
    }

    /// When, or whether, a copy of a message arrives.
    pub(crate) fn fate(&self, seed: Seed, way: Passage) -> Fate {
        let Passage { from, to, nth, copy, sent, distance, route, by_hand } = way;
        let bypass = self.bypass(route, from, to);
        let link = bypass.as_ref().unwrap_or_else(|| self.link(from, to));
        let mut latency = link.latency.sample(seed.draw_link(Purpose::Latency, from, to, nth, copy));
        if link.reorder != Ratio::ZERO {
            let draw = seed.draw_link(Purpose::Reorder, from, to, nth, copy);
            if link.reorder.holds(draw) {
                let again = latency.scale(4, 1);
                latency = latency + Span(below(draw.wrapping_mul(0x9e37_79b9_7f4a_7c15), again.0));
            }
        }
        let due = self.in_time(sent, sent + latency + distance);
        let lossy = link.loss != Ratio::ZERO && !by_hand && !self.reliable_at(sent);
        let is_lost = || lossy && link.loss.holds(seed.draw_link(Purpose::Loss, from, to, nth, copy));
        if self.blocks(route, from, to) || is_lost() {
            let way = due.since(sent);
            let point = below(seed.draw_link(Purpose::LossPoint, from, to, nth, copy), way.0 / 2);
            return Fate::LostAt(sent + Span(way.0 / 4 + point));
        }
        Fate::Arrives(due)
    }

    fn reliable_at(&self, sent: Time) -> bool {
        matches!(self.timing, Timing::PartiallySynchronous { gst, .. } if sent >= gst)
    }

    /// The arrival time of a message, after applying the timing model to `due`.
    fn in_time(&self, sent: Time, due: Time) -> Time {
        match self.timing {
            Timing::Asynchronous => due,
            Timing::PartiallySynchronous { gst, bound } => due.min(sent.max(gst) + bound),
            Timing::Synchronous { round } => self.on_the_beat(sent + Span(1), round),
        }
    }

    /// When a timer due at `due` fires. In lock step, that is the next round boundary.
    pub(crate) fn timer_due(&self, due: Time) -> Time {
        match self.timing {
            Timing::Synchronous { round } => self.on_the_beat(due, round),
            _ => due,
        }
    }

    fn on_the_beat(&self, due: Time, round: Span) -> Time {
        let round = round.0.max(1);
        Time(due.0.div_ceil(round).saturating_mul(round))
    }
}
