//! The scenarios that the gallery shows first. Each has notes, in the folder `notes` beside its protocol's `scenarios`.

use netsplit_run::gallery::{self, Entry};
use netsplit_run::{Capabilities, Scenario, catalogue};

/// The full names of a protocol's best scenarios. Nothing if it names none.
pub fn of(protocol: &str) -> Option<Vec<String>> {
    let best = catalogue::about(protocol)?.best_scenarios;
    (!best.is_empty()).then(|| best.iter().map(|name| format!("{protocol}/{name}")).collect())
}

/// The same after the protocol's first scenario. That of `script` is only a start for people's own, and has no notes.
pub fn with_first(protocol: &str) -> Option<Vec<String>> {
    let first = gallery::entries().find(|entry| entry.about.name == protocol)?.full_name();
    let intro = (!Capabilities::of_protocol(protocol).can_edit_source).then_some(first);
    Some(intro.into_iter().chain(of(protocol)?).collect())
}

/// Whether the gallery has notes that may be about a run. Only their file can say for sure, as it also has the run with the fix.
pub fn has_notes(scenario: &Scenario) -> bool {
    let is_listed = with_first(&scenario.protocol).is_some_and(|names| names.contains(&scenario.name));
    is_listed && gallery::find(&scenario.name).is_some_and(|it| it.seed == scenario.seed && it.nodes == scenario.nodes)
}

/// The scenario of the same protocol that follows one: the next best. Those under "more" follow each other.
pub fn after(name: &str) -> Option<Entry> {
    let protocol = gallery::entries().find(|entry| entry.full_name() == name)?.about;
    let best = with_first(protocol.name).unwrap_or_default();
    match best.iter().position(|it| it == name) {
        Some(place) => gallery::of(protocol).find(|entry| Some(&entry.full_name()) == best.get(place + 1)),
        None => gallery::of(protocol).skip_while(|entry| entry.full_name() != name).nth(1),
    }
}
