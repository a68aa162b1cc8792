//! Which `sometimes` of a script or a program the runs of a search have seen.

use netsplit_scenario::internal::sometimes;
use netsplit_scenario::{Scenario, Session};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The name of each `sometimes`, and whether some run has seen it.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Sightings(BTreeMap<String, bool>);

impl Sightings {
    /// Those of a scenario, before its first run.
    pub fn of(scenario: &Scenario) -> Sightings {
        Sightings(sometimes::declared(scenario).into_iter().map(|it| (it.name, false)).collect())
    }

    /// Adds what a run has seen.
    pub fn note(&mut self, session: &dyn Session) {
        for (name, _) in sometimes::seen(session) {
            if let Some(is_seen) = self.0.get_mut(name) {
                *is_seen = true;
            }
        }
    }

    /// Adds what another part of the search has seen.
    pub fn add(&mut self, other: &Sightings) {
        for (name, is_seen) in &other.0 {
            *self.0.entry(name.clone()).or_default() |= is_seen;
        }
    }

    /// The names of those that were seen.
    pub fn seen(&self) -> Vec<String> {
        self.names(true)
    }

    /// The names of the others.
    pub fn never_seen(&self) -> Vec<String> {
        self.names(false)
    }

    fn names(&self, is_seen: bool) -> Vec<String> {
        self.0.iter().filter(|(_, it)| **it == is_seen).map(|(name, _)| name.clone()).collect()
    }
}
