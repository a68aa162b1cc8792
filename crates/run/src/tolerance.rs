//! What a scenario says that its protocol tolerates: the `[tolerates]` table. Searches add no fault beyond it. A run
//! never reads it.

use crate::fault_budget::{FaultBudget, FaultKind};
use crate::problem::Problem;
use netsplit_protocols::{Impossible, Words, words};
use netsplit_sim::{Latency, Link, Localise, NodeId, Ratio, Span};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The table's name in a file.
pub const TOLERATES: &str = "tolerates";

/// The faults that a protocol is meant to survive. The default states nothing. A scenario keeps the `Nodes` as names.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Tolerance<Nodes = BTreeSet<NodeId>> {
    /// The kinds of faults that a search may add, and how many of each in the whole of a run.
    pub faults: Option<FaultBudget>,
    /// At most so many nodes are crashed or paused at the same time.
    pub down: Option<u16>,
    /// The nodes that never fail. Their links and messages still may.
    pub reliable: Nodes,
    /// No message that arrives takes longer.
    pub delay: Option<Span>,
    /// No message overtakes another on its link.
    pub fifo: bool,
    /// A clock runs fast or slow by so many parts per million at most.
    pub drift: Option<u32>,
    /// A clock is set forward by so much at most, all jumps together, and back by as much.
    pub offset: Option<Span>,
    /// The least time between two requests of a name, at whichever nodes.
    pub requests: BTreeMap<String, Span>,
}

impl<Nodes> Tolerance<Nodes> {
    /// The same with other nodes that never fail.
    pub(crate) fn with_reliable<Others>(&self, reliable: Others) -> Tolerance<Others> {
        let Tolerance { faults, down, delay, fifo, drift, offset, .. } = *self;
        Tolerance { faults, down, reliable, delay, fifo, drift, offset, requests: self.requests.clone() }
    }
}

impl Tolerance {
    /// Whether anything is stated.
    pub fn is_stated(&self) -> bool {
        *self != Tolerance::default()
    }
    /// Whether a fault may strike this node.
    pub fn may_fail(&self, node: NodeId) -> bool {
        !self.reliable.contains(&node)
    }
    /// Whether so many nodes may be crashed or paused at the same time.
    pub fn allows_down(&self, count: usize) -> bool {
        self.down.is_none_or(|most| count <= usize::from(most))
    }
    /// Whether a message may take so long.
    pub fn allows_delay(&self, span: Span) -> bool {
        self.delay.is_none_or(|most| span <= most)
    }
    /// The bounds on [`drift`](Self::drift) and [`offset`](Self::offset). If only one is stated, the other is zero.
    pub fn clock_bounds(&self) -> Option<(u32, Span)> {
        (self.drift.is_some() || self.offset.is_some())
            .then(|| (self.drift.unwrap_or(0), self.offset.unwrap_or(Span::ZERO)))
    }
    /// The name of a request and the least time between two of them, if that is stated.
    pub fn interval(&self, request: &str) -> Option<(&str, Span)> {
        self.requests.get_key_value(request).map(|(name, interval)| (name.as_str(), *interval))
    }
    /// Whether even the slowest message of such a link arrives in time.
    pub fn allows_link(&self, link: &Link) -> bool {
        self.delay.is_none() || slowest(link).is_some_and(|span| self.allows_delay(span))
    }
    /// What is left for links to take if messages need up to `distance` more, from one site to another.
    #[must_use]
    pub fn across(&self, distance: Span) -> Tolerance {
        Tolerance { delay: self.delay.map(|most| Span(most.0.saturating_sub(distance.0))), ..self.clone() }
    }
    /// The faults that are both tolerated and asked for. Nothing if neither is limited.
    pub fn budget(&self, only: Option<FaultBudget>) -> Option<FaultBudget> {
        match (self.faults, only) {
            (Some(stated), Some(only)) => Some(stated.within(only)),
            (stated, only) => stated.or(only),
        }
        .map(|budget| self.in_order(budget))
    }
    /// A budget without late messages, if links must keep their order. Slow links delay messages in order.
    pub fn in_order(&self, budget: FaultBudget) -> FaultBudget {
        if self.fifo { budget.with(FaultKind::Hold, Some(0)) } else { budget }
    }
}

/// The longest time that a message takes on a link; nothing if there is no bound.
pub fn slowest(link: &Link) -> Option<Span> {
    let latency = match link.latency {
        Latency::Constant(most) | Latency::Uniform(_, most) | Latency::HeavyTail(_, most) => most,
        Latency::Normal(..) | Latency::Exponential(..) => return None,
    };
    // A reordered message is delayed by up to four times its latency.
    Some(if link.reorder == Ratio::ZERO { latency } else { latency.scale(5, 1) })
}

/// Reads the value of `faults`.
pub(crate) fn faults(text: &str) -> Result<FaultBudget, Problem> {
    text.parse::<FaultBudget>().map_err(|error| {
        let told = error.localise();
        Problem::Impossible(Impossible::told(TOLERATES, told))
    })
}

/// What is said about a bound on delay that the scenario's own network does not keep.
pub(crate) fn slower_network(delay: Span) -> Problem {
    const SLOWER: Words = words(
        "the scenario's own network can take longer than {delay}, and searches do not make it faster: \
         raise `delay`, or lower the latency",
        "场景自身的网络耗时可能超过 {delay}，而搜索不会让它变快：请增大 `delay`，或降低延迟",
    );
    Problem::Impossible(Impossible::new(TOLERATES, SLOWER).with("delay", delay))
}

/// What is said about `fifo` if the scenario's own network does not keep the order.
pub(crate) fn reordering_network() -> Problem {
    const REORDERS: Words = words(
        "on the scenario's own network, messages can overtake each other: set `fifo = true` in [network], too",
        "在场景自身的网络上，消息可能乱序：请在 [network] 中也设置 `fifo = true`",
    );
    Problem::Impossible(Impossible::new(TOLERATES, REORDERS))
}
