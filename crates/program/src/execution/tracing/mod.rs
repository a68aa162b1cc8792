//! Finds the code that ran in each event of a node in JavaScript, and the variables that it changed.
//!
//! Stack traces take instructions, so a run takes none. Its inputs are given to a second instance, in which `trace.js` reports
//! handlers, statements, calls and variables. Each output is compared with the run's. From the first difference until the node
//! restarts, its events have none of these.

pub(crate) mod code;
mod replay;

use super::Execution;
use super::reaction::Reaction;
use crate::deployment::Deployment;
use code::EventCode;
use netsplit_sim::NodeId;
use replay::Replay;
use std::collections::BTreeMap;
use std::sync::Arc;

/// An event in which a program ran.
pub(crate) struct Executed {
    pub node: NodeId,
    pub deployment: Arc<Deployment>,
    /// Its inputs up to the end of the event.
    pub execution: Execution,
    /// What it did with those of this event.
    pub reactions: Vec<Arc<Reaction>>,
}

impl Executed {
    /// Whether the program starts in it.
    pub fn is_start(&self) -> bool {
        self.execution.count == self.reactions.len() as u64
    }
}

/// The second instances of some nodes.
#[derive(Default)]
pub(crate) struct Replays(BTreeMap<NodeId, Replay>);

impl Replays {
    /// The handlers and calls of a node's next event, if they can be known.
    pub fn code(&mut self, event: &Executed) -> Option<EventCode> {
        let Executed { node, deployment, execution, reactions } = event;
        let running = self.0.remove(node);
        let mut replay = if event.is_start() { Replay::start(deployment, execution) } else { running }?;
        let mut steps: Vec<_> = execution.steps.backwards().zip(reactions.iter().rev()).collect();
        steps.reverse();
        let code = replay.event(&steps, deployment)?;
        self.0.insert(*node, replay);
        Some(code)
    }
}
