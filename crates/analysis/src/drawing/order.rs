//! Happens-before in a drawing: how two events are ordered, and which messages cross a cut. Both come from the trace, so they
//! are right even if a bug has broken the clocks.

use super::{Drawing, DrawnArrow, DrawnEvent};
use netsplit_run::drawing::Position;
use netsplit_sim::causality::{Cut, path};
use netsplit_sim::{EventId, MsgId, Time};

/// How two events are ordered.
#[derive(Clone, Debug)]
pub struct DrawnOrder<'a> {
    /// The two. If one happened before the other, it comes first.
    pub events: [&'a DrawnEvent; 2],
    /// A chain of events from the first to the second, with the fewest messages. Empty if they are concurrent.
    pub chain: Vec<Position>,
}

/// The messages that cross a cut.
#[derive(Clone, Debug)]
pub struct DrawnCrossing<'a> {
    /// Received before the cut and sent after it. The cut is consistent if there are none.
    pub backwards: Vec<&'a DrawnArrow>,
    /// Sent before the cut, and neither received nor lost before it.
    pub in_transit: Vec<&'a DrawnArrow>,
}

impl Drawing {
    /// How two events of the run are ordered, if both are drawn and happen at a node.
    pub fn order(&self, events: [EventId; 2]) -> Option<DrawnOrder<'_>> {
        let happening = |id: EventId| self.event_by_id(id).filter(|event| !event.is_lost);
        let [one, other] = [happening(events[0])?, happening(events[1])?];
        for events in [[one, other], [other, one]] {
            if let Some(ids) = path(&self.trace, events[0].id, events[1].id) {
                let chain = ids.into_iter().filter_map(happening).map(|event| event.at).collect();
                return Some(DrawnOrder { events, chain });
            }
        }
        Some(DrawnOrder { events: [one, other], chain: Vec::new() })
    }

    /// What crosses a cut, which is given as each node's last moment before it.
    pub fn crossing(&self, moments: &[Time]) -> DrawnCrossing<'_> {
        let cut = Cut { events: moments.iter().map(|at| self.trace.first_after(*at)).collect() };
        let arrows = |ids: Vec<MsgId>| self.arrows.iter().filter(|arrow| ids.contains(&arrow.id)).collect();
        DrawnCrossing { backwards: arrows(cut.backwards(&self.trace)), in_transit: arrows(cut.channels(&self.trace)) }
    }
}

impl DrawnOrder<'_> {
    /// Whether neither happened before the other.
    pub fn is_concurrent(&self) -> bool {
        self.chain.is_empty()
    }

    /// For each of the two, the first entry of its numbers that is greater than the other's.
    pub fn greater_entries(&self) -> [Option<usize>; 2] {
        let [first, second] = self.events.map(|event| &event.numbers);
        [(first, second), (second, first)]
            .map(|(own, other)| own.iter().zip(other).position(|(own, other)| own > other))
    }
}
