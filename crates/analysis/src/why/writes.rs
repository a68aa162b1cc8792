//! Finds a field's last write: the latest event at its node that changed it. From there it traces back to that event's
//! trigger and to the previous write.
//!
//! This is a program slice (Weiser: Program Slicing, 1981) within the write's causal past (Lamport: Time, Clocks, and
//! the Ordering of Events in a Distributed System, 1978). For a nested value, only its keys or its number of items
//! count. So a leader's role does not change while its followers catch up.

use super::code::State;
use super::value::part_at;
use super::{FieldShape, StateField, TreeStep, look};
use netsplit_protocols::any::AnyWorld;
use netsplit_run::{Recorded, Session};
use netsplit_sim::causality::latest_at;
use netsplit_sim::trace::{Trace, What};
use netsplit_sim::{EventId, NodeId};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use std::ops::Range;

/// An event changed a field.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct FieldWrite {
    /// The event.
    pub event: EventId,
    /// What the field was before it...
    pub was: FieldShape,
    /// ...and what it was after it.
    pub is: FieldShape,
}

/// The events among the recorded ones, from one number up to another, that changed a field of a node, in order. Of a log none
/// is known.
pub fn writes(session: &dyn Session, node: NodeId, field: &StateField, events: Range<u32>) -> Vec<FieldWrite> {
    let (mut writes, names) = (Vec::new(), session.names());
    let Recorded::Run(recording) = session.recorded() else { return writes };
    if node.index() >= names.len() {
        return writes;
    }
    // Before its first event a node has no state.
    let earlier = latest_at(session.trace(), node, events.start).is_some();
    let mut was = match earlier {
        true => look(&*recording.world_after(events.start), node, field, names),
        false => FieldShape::Absent,
    };
    recording.watch(events, &mut |event, world| {
        if world.latest(node) == event {
            let is = look(world, node, field, names);
            if is != was {
                writes.push(FieldWrite { event, was: std::mem::replace(&mut was, is.clone()), is });
            }
        }
    });
    writes
}

/// A node's variables after so many events, the durable ones among them. Nothing while it is down.
pub fn variables_after(session: &dyn Session, node: NodeId, events: u32) -> Option<Map<String, Value>> {
    let Recorded::Run(recording) = session.recorded() else { return None };
    latest_at(session.trace(), node, events)?;
    variables(&*recording.world_after(events), node, session.names())
}

fn variables(world: &dyn AnyWorld, node: NodeId, names: &[String]) -> Option<Map<String, Value>> {
    let State { mut durable, volatile } = State::of(world, node, names)?;
    durable.extend(volatile);
    Some(durable)
}

/// The last of so many events that has changed anything at a path of [`variables_after`].
pub fn last_change(session: &dyn Session, node: NodeId, path: &[TreeStep], mut events: u32) -> Option<EventId> {
    let Recorded::Run(recording) = session.recorded() else { return None };
    let part = |all: Map<String, Value>| part_at(&Value::Object(all), path).clone();
    let mut found = None;
    while found.is_none() && events > 0 {
        let stretch = recording.stretch(events);
        events = stretch.start;
        let mut was = variables_after(session, node, events).map(part);
        recording.watch(stretch, &mut |event, world| {
            if world.latest(node) == event
                && let Some(is) = variables(world, node, session.names()).map(part)
                && was.replace(is) != was
            {
                found = Some(event);
            }
        });
    }
    found
}

/// The search for the latest write of a field among the first events of a run: backwards, a stretch at a time.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WriteSearch {
    /// Whose field.
    pub node: NodeId,
    /// Which.
    pub field: StateField,
    /// Nothing from here on is looked at any more.
    events: u32,
    found: Option<FieldWrite>,
}

impl WriteSearch {
    /// For the latest write among the first `events` events.
    pub fn new(node: NodeId, field: StateField, events: u32) -> WriteSearch {
        WriteSearch { node, field, events, found: None }
    }
    /// Looks through one stretch more. True if that was all: it is found, or never was written.
    pub fn go_on(&mut self, session: &dyn Session) -> bool {
        if self.found.is_none() && self.events > 0 {
            // Of a log there is nothing to go through.
            let stretch = match session.recorded() {
                Recorded::Run(recording) => recording.stretch(self.events.min(session.trace().len())),
                Recorded::Log(_) => 0..0,
            };
            self.events = stretch.start;
            self.found = writes(session, self.node, &self.field, stretch).pop();
        }
        self.found.is_some() || self.events == 0
    }
    /// What was found.
    pub fn found(&self) -> Option<&FieldWrite> {
        self.found.as_ref()
    }
    /// Searches to the end.
    pub fn run(mut self, session: &dyn Session) -> Option<FieldWrite> {
        while !self.go_on(session) {}
        self.found
    }
}

/// Why an event belongs to a chain.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Reason {
    /// It wrote the field.
    Wrote {
        /// What it was before...
        was: FieldShape,
        /// ...and after.
        is: FieldShape,
    },
    /// It sent the message that another received.
    Sent(EventId),
    /// It armed the timer that ran out in another.
    Armed(EventId),
    /// It wrote what was durable in another.
    Stored(EventId),
}

/// An event of a chain.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ChainLink {
    /// The event.
    pub event: EventId,
    /// Why it is there.
    pub reason: Reason,
}

/// The writes of a field and what triggered them, from the latest write back, one step at a time.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Chain {
    /// Whose field.
    pub node: NodeId,
    /// Which; nothing if the chain is about events.
    pub field: Option<StateField>,
    /// What is known so far, in the order of the run.
    pub links: Vec<ChainLink>,
    /// Those of the links from which nobody has gone further back.
    edge: Vec<EventId>,
    /// The write before the earliest one that is known is not sought yet.
    earlier: Option<u32>,
}

impl Chain {
    /// From the latest write of a field.
    pub fn of(node: NodeId, field: StateField, write: FieldWrite) -> Chain {
        let FieldWrite { event, was, is } = write;
        let earlier = (!was.is_empty()).then_some(event.0);
        Chain {
            node,
            field: Some(field),
            links: vec![ChainLink { event, reason: Reason::Wrote { was, is } }],
            edge: vec![event],
            earlier,
        }
    }
    /// Whether it goes further back.
    pub fn goes_on(&self, trace: &Trace) -> bool {
        self.earlier.is_some() || self.edge.iter().any(|event| trigger(trace, *event).is_some())
    }
    /// One step further back: what triggered the events that came with the step before, and the write before the earliest
    /// known one, unless that one made the field from nothing.
    pub fn further(&mut self, session: &dyn Session) {
        let triggers: Vec<ChainLink> =
            self.edge.drain(..).filter_map(|event| trigger(session.trace(), event)).collect();
        triggers.into_iter().for_each(|link| self.add(link));
        let Some((before, field)) = self.earlier.take().zip(self.field.clone()) else { return };
        if let Some(FieldWrite { event, was, is }) = WriteSearch::new(self.node, field, before).run(session) {
            self.earlier = (!was.is_empty()).then_some(event.0);
            self.add(ChainLink { event, reason: Reason::Wrote { was, is } });
        }
    }

    fn add(&mut self, link: ChainLink) {
        let place = self.links.partition_point(|known| known.event < link.event);
        match self.links.get_mut(place).filter(|known| known.event == link.event) {
            // That it wrote the field matters more than what else it did.
            Some(known) => {
                if let Reason::Wrote { .. } = link.reason {
                    known.reason = link.reason;
                }
            }
            None => {
                self.edge.push(link.event);
                self.links.insert(place, link);
            }
        }
    }
}

/// What triggered an event, if it was not from outside.
fn trigger(trace: &Trace, event: EventId) -> Option<ChainLink> {
    let row = trace.event(event)?;
    let reason = match row.what {
        What::Deliver(_) => Reason::Sent(event),
        What::Timer(_) => Reason::Armed(event),
        What::Durable => Reason::Stored(event),
        What::Boot | What::Fault(_) => return None,
    };
    Some(ChainLink { event: row.cause.some()?, reason })
}
