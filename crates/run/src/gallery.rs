//! The gallery: every protocol's own scenarios, by name (`raft/leader-crash`).

use crate::catalogue;
use crate::file;
use crate::model::Scenario;
use crate::sandbox::{SANDBOX, sandbox_name, sandbox_of};
use netsplit_protocols::About;
use netsplit_text::words;
use std::sync::Mutex;

/// The scenarios that are not part of the program, by their full names.
static SHELF: Mutex<Vec<(&'static str, &'static str)>> = Mutex::new(Vec::new());
const NO_PANIC: &str = "nothing panics while it holds the shelf";

/// The names of the short runs with one fault that introduce a protocol. It opens on its overview, if it has one.
pub(crate) const INTROS: [&str; 2] = ["overview", "intro"];

/// What stands before each scenario in the text that [`shelve`] takes.
const MARK: char = '\u{1e}';

/// Adds texts that are not part of the program: scenarios, and the pages of theory.
/// Each begins with the character U+001E and its name on a line of its own.
pub fn shelve(texts: String) {
    let texts: &'static str = texts.leak();
    SHELF.lock().expect(NO_PANIC).extend(texts.split(MARK).filter_map(|text| text.split_once('\n')));
}

/// The text of that full name, if it has been brought.
pub fn shelved(protocol: &str, name: &str) -> &'static str {
    let is_it = |full: &str| full.split_once('/') == Some((protocol, name));
    SHELF.lock().expect(NO_PANIC).iter().find(|(full, _)| is_it(full)).map_or("", |(_, text)| text)
}

/// A scenario of the gallery.
#[derive(Clone, Copy, Debug)]
pub struct Entry {
    /// Its protocol.
    pub about: &'static About,
    /// Its name within the protocol's scenarios: `leader-crash`.
    pub name: &'static str,
    /// The scenario file. It is empty until it has been [brought](shelve).
    pub text: &'static str,
}

impl Entry {
    /// Its name in the whole gallery: `raft/leader-crash`.
    pub fn full_name(&self) -> String {
        format!("{}/{}", self.about.name, self.name)
    }

    /// The scenario. A test reads every file of the gallery, so in a build that passed it there is one.
    pub fn scenario(&self) -> Result<Scenario, file::FileError> {
        let scenario = file::parse(self.text)?;
        Ok(Scenario { name: self.full_name(), ..scenario })
    }
}

/// All scenarios, in the order of showing.
pub fn entries() -> impl Iterator<Item = Entry> {
    catalogue::protocols().iter().copied().flat_map(of)
}

/// The scenarios of a protocol, in the order of showing.
pub fn of(about: &'static About) -> impl Iterator<Item = Entry> {
    let entry = move |(name, text): &(&'static str, &'static str)| {
        let text = if text.is_empty() { shelved(about.name, name) } else { text };
        Entry { about, name, text }
    };
    about.scenarios.iter().map(entry)
}

/// The full name of the scenario that the page opens if its address names none. It has no faults, so that people can add theirs.
pub fn first() -> String {
    entries().find(|entry| !INTROS.contains(&entry.name)).map_or_else(String::new, |entry| entry.full_name())
}

/// The scenario of that full name. Besides its [entries], each protocol has a sandbox, such as `raft/sandbox`.
pub fn find(full_name: &str) -> Option<Scenario> {
    let (protocol, name) = full_name.split_once('/')?;
    if name == SANDBOX {
        // The first scenario has the settings that make the clearest figure.
        let first = entries().find(|entry| entry.about.name == protocol)?;
        return Some(sandbox_of(first.scenario().ok()?, first.about));
    }
    let entry = entries().find(|entry| entry.about.name == protocol && entry.name == name)?;
    entry.scenario().ok()
}

/// Whether there is a scenario of that full name, be it brought or not.
pub(crate) fn has(full_name: &str) -> bool {
    entries().any(|entry| entry.full_name() == full_name || sandbox_name(entry.about.name) == full_name)
}

/// The full name that was probably meant by one that there is not.
pub fn nearest(given: &str) -> Option<String> {
    let sandboxes = catalogue::protocols().iter().map(|about| sandbox_name(about.name));
    let names: Vec<_> = entries().map(|entry| entry.full_name()).chain(sandboxes).collect();
    let names: Vec<_> = names.iter().map(String::as_str).collect();
    // `raft/figure-8` is one slip from `raft/figure-16`, but the beginning of what was meant.
    let begun = names.iter().copied().find(|name| name.strip_prefix(given).is_some_and(|rest| rest.starts_with('-')));
    begun.or_else(|| words::nearest(given, &names)).map(str::to_owned)
}

/// Whether a scenario is a short one that introduces its protocol.
pub fn is_intro(scenario: &Scenario) -> bool {
    let Some((protocol, name)) = scenario.name.split_once('/') else { return false };
    protocol == scenario.protocol && INTROS.contains(&name)
}

/// What sweeps of a protocol start from: its calm scenario, which follows its intro.
pub fn base(about: &About) -> Scenario {
    let own = entries().filter(|entry| entry.about.name == about.name);
    let calm = own.filter_map(|entry| entry.scenario().ok()).find(|scenario| !is_intro(scenario));
    calm.unwrap_or_else(|| Scenario::new(about.name))
}
