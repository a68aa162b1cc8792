//! Detects message storms: no single event may cause an ever-growing number of messages.
//!
//! Every message has an origin: a timeout, a request or another intervention, perhaps through a chain of other
//! messages. In a healthy cluster, however busy, a bounded number of messages with the same origin are in flight. In a
//! flood, each message causes more than one other, so their number grows without bound.
//!
//! To promise this, a protocol lists [`BOUNDED`] in its `About`, mentions it on its page, and keeps a [`Flood`] in its
//! monitor, which it calls after each event:
//!
//! ```text
//! self.flood.after(scene, world.size())
//! ```
//!
//! The second argument is the usual number of messages in flight for one timeout or request: the number of nodes for a
//! broadcast, or its square if every node then broadcasts. More than sixteen times that is a flood. A node that sends a
//! backlog in one event is not a flood: each message of the backlog may cause the usual number.

use crate::about::{Invariant, words};
use netsplit_sim::trace::{Trace, What};
use netsplit_sim::{EventId, Evidence, NodeId, Protocol, Scene, Violation, told};
use std::collections::BTreeSet;

/// The invariant.
pub const BOUNDED: Invariant = Invariant {
    name: "messages-bounded",
    statement: words(
        "No single timeout or request sets off more and more messages.",
        "任何一次超时或请求都不会引发越来越多的消息。",
    ),
    source: "docs/architecture.md",
};

/// A flood has more than this many times the usual number of messages.
const FLOOD: usize = 16;

/// Watches the number of messages in flight. It inspects them only when the queue has doubled since the last
/// inspection, so even a long run needs only a few.
#[derive(Clone, Debug, Default)]
pub struct Flood {
    at_last_look: usize,
    told: bool,
}

impl Flood {
    /// Checks the invariant; call it after every event. A violation is reported once.
    pub fn after<P: Protocol>(&mut self, scene: &Scene<P>, usual: usize) -> Result<(), Violation> {
        self.after_except(scene, usual, |_| false)
    }

    /// Like `after`, but ignores messages to exempt nodes, such as clients, which may get many answers at once.
    pub fn after_except<P: Protocol>(
        &mut self,
        scene: &Scene<P>,
        usual: usize,
        is_exempt: impl Fn(NodeId) -> bool,
    ) -> Result<(), Violation> {
        let Scene { world, trace, event, .. } = *scene;
        let limit = FLOOD * usual;
        if self.told || world.upcoming() <= limit.max(2 * self.at_last_look) {
            return Ok(());
        }
        self.at_last_look = world.upcoming();
        let own = world.in_flight().filter(|(_, mail)| !mail.name.is_duplicated() && !is_exempt(mail.name.to));
        let senders = own.map(|(_, mail)| mail.cause).collect();
        let Some((origin, messages)) = greatest_flood(trace, senders, usual) else { return Ok(()) };
        self.told = true;
        let Some(node) = trace.event(origin).and_then(|row| row.somewhere()) else { return Ok(()) };
        let text = told!(
            "set off messages that set off others: {messages} are in transit at once",
            "引发的消息又引发更多消息：同时有 {messages} 条在途"
        );
        Err(Violation { invariant: BOUNDED.name, event, evidence: vec![Evidence::new(node, origin, text)] })
    }
}

/// The longest chain of messages to follow back to an origin: a token may circulate for ever.
const FAR: usize = 256;

/// The timeout, intervention or boot at the start of the chain of messages that caused an event.
fn origin(trace: &Trace, mut event: EventId) -> Option<EventId> {
    for _ in 0..FAR {
        let row = trace.event(event)?;
        match row.what {
            // An intervention duplicated this message, so the chain starts here.
            What::Deliver(id) if trace.message(id)?.name.is_duplicated() => break,
            What::Deliver(_) => event = row.cause,
            // Other handlers may have waited for the same write. The trace does not say which one sent the message.
            What::Durable if row.before != row.cause => return None,
            What::Durable => event = row.cause,
            What::Boot | What::Timer(_) | What::Fault(_) => break,
        }
    }
    Some(event)
}

/// The origin of the greatest flood, and its number of messages. `senders` has the sending event of each message in
/// flight.
fn greatest_flood(trace: &Trace, senders: Vec<EventId>, usual: usize) -> Option<(EventId, usize)> {
    let mut all: Vec<_> = senders.into_iter().filter_map(|sender| Some((origin(trace, sender)?, sender))).collect();
    all.sort_unstable();
    let groups = all.chunk_by(|a, b| a.0 == b.0).filter(|group| group.len() > FLOOD * usual);
    let floods = groups.filter(|group| group.len() > usual.saturating_mul(longest_backlog(trace, group)));
    floods.map(|group| (group[0].0, group.len())).max_by_key(|(_, messages)| *messages)
}

/// The most messages that one event sent over one link, among the events on these chains from origin to sender.
fn longest_backlog(trace: &Trace, chains: &[(EventId, EventId)]) -> usize {
    let mut events = BTreeSet::new();
    for &(origin, mut event) in chains {
        while events.insert(event) && event != origin {
            event = trace.event(event).map_or(origin, |row| row.cause);
        }
    }
    let backlog = |event| {
        let own = trace.sent_by(event).filter(|(_, message)| message.name.copy == 0);
        let mut receivers: Vec<NodeId> = own.map(|(_, message)| message.name.to).collect();
        receivers.sort_unstable();
        receivers.chunk_by(|a, b| a == b).map(<[NodeId]>::len).max()
    };
    events.into_iter().filter_map(backlog).max().unwrap_or(0)
}
