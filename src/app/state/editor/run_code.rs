//! The code that ran in the events of a program's run, as a worker has reported it.

use crate::worker::Goal;
use netsplit_program::EventCode;
use netsplit_run::Session;
use netsplit_sim::EventId;
use std::collections::BTreeMap;

/// The code of events, with the run that they belong to.
#[derive(Clone)]
pub(crate) struct RunCode {
    pub run: Goal,
    pub events: BTreeMap<EventId, EventCode>,
}

impl RunCode {
    /// Nothing for a session with another program, scenario or interventions.
    pub fn of(&self, session: &dyn Session) -> Option<&BTreeMap<EventId, EventCode>> {
        self.run.is_of(session).then_some(&self.events)
    }
}
