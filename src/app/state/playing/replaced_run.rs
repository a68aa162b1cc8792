//! A run that an edit has replaced, kept for undo, also after a reload.

use crate::app::browser::RunStorage;
use crate::app::state::shell::address::Encoded;
use netsplit_run::{Link, Scenario, link};
use netsplit_sim::NodeId;
use serde::{Deserialize, Serialize};

/// A run that a change has replaced.
pub(crate) struct ReplacedRun {
    /// The run.
    pub link: Link,
    /// For each node of the run that came after it, which one it was here.
    pub before: Vec<Option<NodeId>>,
    /// Whether it was played by hand.
    pub was_by_hand: bool,
}

/// As many changes can be undone.
pub(crate) const REMEMBERED: usize = 100;

/// Their name in the tab's storage.
const KEY: &str = "undo";

#[derive(Serialize, Deserialize)]
struct Stored {
    link: String,
    before: Vec<Option<u16>>,
    was_by_hand: bool,
}

/// Stores the runs that came before the `current` one. If there is no room for all, the oldest are left out.
pub(crate) fn keep(storage: RunStorage, earlier: &[ReplacedRun], current: &Link) {
    let stored = |run: &ReplacedRun| Stored {
        link: Encoded::of(&run.link).fragment().to_owned(),
        before: run.before.iter().map(|node| node.map(|node| node.0)).collect(),
        was_by_hand: run.was_by_hand,
    };
    let (current, mut all) = (Encoded::of(current), Vec::from_iter(earlier.iter().map(stored)));
    while !storage.keep(KEY, &(current.fragment(), &all)) && all.len() > 1 {
        all.drain(..all.len() / 2);
    }
}

/// Whether there are any to recall.
pub(crate) fn are_stored(storage: RunStorage) -> bool {
    storage.recall::<(String, Vec<Stored>)>(KEY).is_some_and(|(_, all)| !all.is_empty())
}

/// The runs that came before one that the person has reloaded, or has come back to.
pub(crate) fn recall(storage: RunStorage, open: &Scenario) -> Vec<ReplacedRun> {
    let Some((latest, all)) = storage.recall::<(String, Vec<Stored>)>(KEY) else { return Vec::new() };
    let read = |Stored { link, before, was_by_hand }| {
        let before = before.into_iter().map(|node| node.map(NodeId)).collect();
        Some(ReplacedRun { link: link::decode(&link).ok()?, before, was_by_hand })
    };
    let mut earlier = Vec::from_iter(all.into_iter().filter_map(read));
    // The browser's Back may have led to one of these runs. Undo goes on from there.
    let is_latest = link::decode(&latest).is_ok_and(|latest| latest.scenario == *open);
    if !is_latest && let Some(place) = earlier.iter().rposition(|run| run.link.scenario == *open) {
        earlier.truncate(place);
    }
    earlier
}
