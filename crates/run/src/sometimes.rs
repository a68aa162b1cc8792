//! What a script or a program's test says must be reachable. One run need not reach it, but a search must.

use crate::model::Scenario;
use crate::program::additions::Additions;
use crate::script::design;
use crate::session::{Recorded, Session};
use netsplit_program::name_and_condition;
use netsplit_script::script::sometimes;
use netsplit_sim::EventId;

/// A condition that must be true after some event of some run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Sometimes {
    /// Its name.
    pub name: String,
    /// The condition, as it is written.
    pub condition: String,
}

/// Those of a scenario.
pub fn declared(scenario: &Scenario) -> Vec<Sometimes> {
    let owned = |(name, condition): (&str, &str)| Sometimes { name: name.to_owned(), condition: condition.to_owned() };
    if let Some(design) = design(scenario) {
        return sometimes(&design).map(owned).collect();
    }
    let entries = Additions::of(scenario).sometimes;
    entries.iter().filter_map(|entry| name_and_condition(entry).ok()).map(owned).collect()
}

/// The names of those that were true in the recorded part of a run, each with the first such event.
pub fn seen(session: &dyn Session) -> Vec<(&'static str, EventId)> {
    match session.recorded() {
        Recorded::Run(run) => [netsplit_script::script::seen(run), netsplit_program::seen(run)].concat(),
        Recorded::Log(_) => Vec::new(),
    }
}
