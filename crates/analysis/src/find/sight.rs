//! The view of a run's moments that conditions are evaluated on.

use netsplit_conditions::Sight;
use netsplit_protocols::any::{AnyRecording, AnyWorld, Seen};
use netsplit_run::state::tree;
use netsplit_run::{Recorded, Session};
use netsplit_sim::{Condition, EventId, Face, Manner, NodeId, Time, Trace, Violation};
use serde_json::Value;
use std::ops::{ControlFlow, Range};

/// The moment at the cursor.
pub fn sight(session: &dyn Session) -> Box<dyn Sight + '_> {
    match session.recorded() {
        Recorded::Run(recording) => Box::new(Glimpse { world: recording.world(), recording, names: session.names() }),
        Recorded::Log(log) => log.sight(session.cursor().events, session.cursor().time),
    }
}

/// Shows recorded moments in order, namely for each number of the range the one right after so many events, until `see` has
/// had enough; the cursor stays.
pub fn sights(session: &dyn Session, after: Range<u32>, see: &mut dyn FnMut(&dyn Sight) -> ControlFlow<()>) {
    let trace = session.trace();
    let recording = match session.recorded() {
        Recorded::Run(recording) => recording,
        Recorded::Log(log) => {
            for events in after.start..after.end.min(trace.len() + 1) {
                let latest = events.checked_sub(1).and_then(|latest| trace.event(EventId(latest)));
                if see(&*log.sight(events, latest.map_or(Time::ZERO, |row| row.at))).is_break() {
                    return;
                }
            }
            return;
        }
    };
    let names = session.names();
    if after.start == 0 && !after.is_empty() {
        let world = recording.world_after(0);
        if see(&Glimpse { world: &*world, recording, names }).is_break() {
            return;
        }
    }
    let events = after.start.saturating_sub(1)..after.end.saturating_sub(1);
    recording.review(events, &mut |seen| match seen {
        Seen::Over(_, world) => see(&Glimpse { world, recording, names }),
        Seen::Sent(_) => ControlFlow::Continue(()),
    });
}

/// A moment of a run that was played here.
struct Glimpse<'a> {
    world: &'a dyn AnyWorld,
    recording: &'a dyn AnyRecording,
    names: &'a [String],
}

impl Sight for Glimpse<'_> {
    fn events(&self) -> u32 {
        self.world.events()
    }
    fn time(&self) -> Time {
        self.world.moment().at
    }
    fn trace(&self) -> &Trace {
        self.recording.trace()
    }
    fn violations(&self) -> &[Violation] {
        self.recording.violations()
    }
    fn name(&self, node: NodeId) -> &str {
        self.names.get(node.index()).map_or("?", String::as_str)
    }
    fn condition(&self, node: NodeId) -> Condition {
        self.world.condition(node)
    }
    fn manner(&self, node: NodeId) -> Manner {
        self.world.manner(node)
    }
    fn unsynced(&self, node: NodeId) -> usize {
        self.world.unsynced(node)
    }
    fn latest(&self, node: NodeId) -> EventId {
        self.world.latest(node)
    }
    fn face(&self, node: NodeId) -> Option<Face> {
        self.world.face(node)
    }
    fn durable(&self, node: NodeId) -> Value {
        tree(self.world.durable(node), self.names)
    }
    fn volatile(&self, node: NodeId) -> Option<Value> {
        self.world.volatile(node).map(|state| tree(state, self.names))
    }
}
