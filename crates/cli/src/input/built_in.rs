//! The files that come with Netsplit, which the page loads from its site. The command holds them itself.

use netsplit_teaching::address::Address;

/// The notes of the gallery's scenarios, each with the scenario's full name. build.rs collects them.
#[cfg(not(doc))]
const NOTES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/notes.rs"));
/// The check of public items calls rustdoc itself, which then has no output of build.rs.
#[cfg(doc)]
const NOTES: &[(&str, &str)] = &[];

/// The file of a lesson, a puzzle or an opening, or the notes of a scenario.
pub fn built_in_text(address: &Address) -> Option<&'static str> {
    match address {
        Address::Scenario(scenario) => NOTES.iter().find(|(name, _)| name == scenario).map(|(_, text)| *text),
        _ => address.built_in_text(),
    }
}
