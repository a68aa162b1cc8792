//! The latest snapshot that the protocol has begun: the events at which nodes recorded their states make a cut.

use crate::Glance;
use netsplit_analysis::picture::diagram::{recordings, snapshots};
use netsplit_protocols::picture::Snapshot;
use netsplit_sim::card::{Item, Value};
use netsplit_sim::ordered::Map;
use netsplit_sim::trace::{Fate, MessageRow};
use netsplit_sim::{EventId, NodeId};

/// A node that recorded its state more than so many events before the cursor may be left out of the cut.
const LONGEST_REPLAY: u32 = 2_000;

/// The snapshots of a run, as far as they have been seen.
#[derive(Default)]
pub struct Snapshots {
    /// How many events and interventions there were at the last look.
    seen: (u32, usize),
    /// The event at which a node recorded its state, by the snapshot's id and the node. `NONE` if it is too long ago.
    events: Map<(u64, NodeId), EventId>,
    /// The one that was begun last, as it is at the cursor.
    pub latest: Option<Snapshot>,
    /// Whether the run has violated an invariant.
    is_violated: bool,
}

impl Snapshots {
    /// Brings it up to the cursor.
    pub fn find(&mut self, glance: &Glance) {
        let (session, cursor) = (glance.session, glance.now.cursor().events);
        if self.seen.1 != session.interventions().len() {
            *self = Snapshots { seen: (0, session.interventions().len()), ..Snapshots::default() };
        }
        self.is_violated = !session.violations().is_empty();
        let before = std::mem::replace(&mut self.seen.0, cursor);
        if before == cursor {
            return;
        }
        if cursor < before {
            self.events.retain(|_, event| *event != EventId::NONE);
        }
        let all = snapshots(session);
        if all.iter().any(|it| it.nodes.iter().any(|node| !self.events.contains_key(&(it.id, *node)))) {
            let first = (if before < cursor { before } else { 0 }).max(cursor.saturating_sub(LONGEST_REPLAY));
            recordings(session, first..cursor, &mut |id, node, event| {
                self.events.insert((id, node), event);
            });
            for key in all.iter().flat_map(|it| it.nodes.iter().map(|node| (it.id, *node))) {
                self.events.entry(key).or_insert(EventId::NONE);
            }
        }
        let begin = |it: &Snapshot| {
            let events = it.nodes.iter().filter_map(|node| self.events.get(&(it.id, *node)).copied());
            events.filter(|event| *event != EventId::NONE).min()
        };
        self.latest = all.into_iter().max_by_key(begin);
    }

    /// The event at which a node recorded its state for the latest snapshot, if it has by the cursor.
    pub fn event_of(&self, node: NodeId) -> Option<EventId> {
        let event = self.events.get(&(self.latest.as_ref()?.id, node));
        event.copied().filter(|event| event.0 < self.seen.0)
    }

    /// Whether a node recorded its state at this event for another snapshot than the latest.
    pub fn is_of_another(&self, node: NodeId, event: EventId) -> bool {
        self.event_of(node) != Some(event) && self.events.values().any(|it| *it == event)
    }

    /// What a node has recorded for the latest snapshot: the figure that stands with its name in the summary.
    pub fn recorded_by(&self, node: NodeId) -> Option<&Item> {
        let term = self.latest.as_ref()?.summary.iter().find_map(|item| match item {
            Item::Group(parts) if parts.contains(&Item::Node(node)) => Some(parts),
            _ => None,
        });
        term?.iter().find(|part| matches!(part, Item::Text(_)))
    }

    /// Whether a message was sent after the cut and received before it. In a correct run, that is only the repetition of an earlier one.
    pub fn is_crossed_backwards_by(&self, message: &MessageRow) -> bool {
        let cut = self.event_of(message.name.from).zip(self.event_of(message.name.to)).filter(|_| self.is_violated);
        cut.is_some_and(|(sent, received)| {
            message.cause > sent && matches!(message.fate, Fate::Delivered(event) if event <= received)
        })
    }

    /// Whether a message has arrived, and the snapshot lacks the value that it `carries`.
    pub fn has_missed(&self, message: &MessageRow, carries: Option<&Value>) -> bool {
        let mut recorded = self.latest.iter().flat_map(|it| &it.summary).flat_map(Item::parts);
        let is_carried = |value: &Value| carries.is_some_and(|it| it.key == value.key && it.text == value.text);
        matches!(message.fate, Fate::Delivered(event) if event.0 < self.seen.0)
            && !recorded.any(|item| matches!(item, Item::Value(value) if is_carried(value)))
    }

    /// Whether a message was sent before the cut and arrives after it.
    pub fn is_crossed_by(&self, message: &MessageRow) -> bool {
        let Some(received) = self.event_of(message.name.to) else { return false };
        // A sender that has not recorded yet will do so after the cursor.
        let sent = self.event_of(message.name.from).unwrap_or(EventId(self.seen.0));
        message.cause < sent
            && (message.fate == Fate::InFlight || matches!(message.fate, Fate::Delivered(event) if event > received))
    }
}
