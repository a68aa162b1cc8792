//! Adds the steps that make or show the values of the contradiction, and every change to those values.

use super::steps::{Importance, Outline};
use crate::why::TreeStep;
use crate::why::code::Output;
use crate::why::dispute::Held;
use crate::why::failure::Failure;
use crate::why::record::Input;
use crate::why::record::request::Request;
use netsplit_sim::{EventId, NodeId};

/// So many facts stay in view, and so many changes of one variable. A check may name every node, or a counter.
const MOST_FACTS: usize = 6;
const MOST_CHANGES: usize = 50;

impl Outline<'_> {
    /// Adds an event that shows something. If it answers a request, that is what counts.
    pub fn add_fact(&mut self, event: EventId) {
        let (event, output) = match self.record.requests.iter().find(|request| request.ended == Some(event)) {
            Some(request) => (request.event_by(self.end), Some(Output::Answer)),
            None => (event, None),
        };
        if let Some(step) = self.add(event, output, Importance::Required) {
            step.is_conflict = true;
        }
    }

    /// Adds an operation of the contradiction.
    pub fn add_request(&mut self, request: &Request) {
        let output = request.answered.map(|_| Output::Answer);
        if let Some(step) = self.add(request.event_by(self.end), output, Importance::Required) {
            step.is_conflict = true;
        }
        self.require(request.asked);
        for call in &request.calls {
            self.add(*call, None, Importance::Needed);
        }
    }

    /// Adds the evidence of a check in Rust, and the changes of the variables that it is about.
    pub fn add_evidence(&mut self, failure: &Failure) {
        for event in failure.events().into_iter().rev().take(MOST_FACTS) {
            self.add_fact(event);
        }
        // The other nodes decide whether an entry has a majority.
        let entries: Vec<_> = failure.places.iter().filter(|path| path.len() > 1).collect();
        for node in (0..self.record.names.len() as u16).map(NodeId) {
            for path in &failure.places {
                let is_whole_log = entries.iter().any(|entry| entry[..1] == path[..]);
                if path.len() > 1 || failure.nodes().contains(&node) && !is_whole_log {
                    self.add_changes(node, path);
                }
            }
        }
    }

    /// Adds the writes of what a script's invariant has read.
    pub fn add_held(&mut self, held: &Held) {
        let Some(node) = held.node else { return held.since.into_iter().for_each(|event| self.add_fact(event)) };
        if let Some(last) = self.record.changes_of(node, &held.path, EventId(0)..EventId::NONE).pop()
            && let Some(step) = self.require_change(last)
        {
            step.is_conflict = true;
        }
        self.add_changes(node, &held.path);
    }

    /// Adds the last changes of a value in dispute.
    pub fn add_changes(&mut self, node: NodeId, path: &[TreeStep]) {
        let changes = self.record.changes_of(node, path, EventId(0)..EventId(self.end.0 + 1));
        for change in changes.into_iter().rev().take(MOST_CHANGES) {
            if self.record[change.0].input != Input::Start {
                self.require_change(change);
            }
        }
    }
}
