//! All of somebody's work: drafts, passed levels, answers and finished lessons. The browser may clear its storage, or that may be
//! full, so the work can be saved in one file, and parts of it can be deleted.

use super::merge::{Merge, merged};
use super::sites::{self, Entries, Part, Site, UNKNOWN};
use crate::app::browser;
use crate::app::state::editor::drafts;
use crate::app::state::lessons::progress_keys::{ENTERED, PLACE, SHOWN, TAKEN};
use netsplit_text::{CollectMap, SharedSort};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The version of the file's format. Releases before 0.2.0 read and write only `entries`.
const VERSION: u32 = 1;

/// What the file holds.
#[derive(Serialize, Deserialize)]
pub(crate) struct Work {
    #[serde(rename = "netsplit-work")]
    version: u32,
    /// The origin and the path of the site that has saved it.
    #[serde(default)]
    origin: String,
    #[serde(default)]
    path: String,
    /// All that this site shows.
    entries: Entries,
    /// The own work of the host's other sites, by their paths.
    #[serde(default)]
    others: BTreeMap<String, Entries>,
}

/// What a site has got from a file.
pub(crate) struct Loaded {
    pub amounts: Amounts,
    /// Whether some of the file's work has gone to other sites of the host.
    pub has_others: bool,
    /// False if some of it lasts only as long as the page.
    pub is_stored: bool,
}

impl Work {
    /// All work in the browser, as a site saves it.
    pub fn of(site: &Site) -> Work {
        let mut entries = site.own_work();
        for (key, shared) in Part::Shared.entries() {
            let both = merged(&key, entries.get(&key).map(String::as_str), &shared);
            entries.extend(both.map(|both| (key, both)));
        }
        let neighbours = site.neighbours();
        let mut others = neighbours.iter().map(|other| (other.path.clone(), other.own_work())).collect_map();
        if !site.inherits() && !neighbours.iter().any(Site::inherits) {
            let unknown = others.entry(UNKNOWN.to_owned()).or_default();
            for (key, earlier) in Part::Earlier.entries() {
                let both = merged(&key, unknown.get(&key).map(String::as_str), &earlier);
                unknown.extend(both.map(|both| (key, both)));
            }
        }
        others.retain(|_, entries| !entries.is_empty());
        Work { version: VERSION, origin: site.origin.clone(), path: site.path.clone(), entries, others }
    }

    /// Nothing if the text is no such file, is damaged, or is from a later release.
    pub fn read(text: &str) -> Option<Work> {
        let mut work = serde_json::from_str::<Work>(text).ok().filter(|work| work.version == VERSION)?;
        for entries in work.others.values_mut().chain([&mut work.entries]) {
            entries.retain(|key, _| Merge::of(key).is_some());
            if entries.iter().any(|(key, loaded)| merged(key, None, loaded).is_none()) {
                return None;
            }
        }
        // A space ends the path in a stored key.
        let has_paths = work.others.keys().chain([&work.path]).all(|path| !path.contains(' '));
        has_paths.then_some(work)
    }

    /// Adds it to the browser's. Each site of the same host gets its own work. On another host, the site that loads the file takes
    /// the place of the one that has saved it, unless the file has work for its path.
    pub fn add_to(mut self, site: &Site) -> Loaded {
        let has_moved = self.origin != site.origin && !self.others.contains_key(&site.path);
        self.others.insert(if has_moved { site.path.clone() } else { self.path }, self.entries);
        let mut is_stored = true;
        let mut shown = Vec::new();
        for (path, entries) in &self.others {
            let is_here = *path == site.path;
            is_stored &= if is_here { site.add(entries) } else { site.beside(path).add(entries) };
            for (key, value) in entries {
                let value = if is_here { Some(value.clone()) } else { sites::split(key, value).0 };
                shown.extend(value.map(|value| (key, value)));
            }
        }
        let amounts = Amounts::of(shown.iter().map(|(key, value)| (*key, value)));
        Loaded { amounts, has_others: self.others.keys().any(|path| *path != site.path), is_stored }
    }
}

/// How much work of each kind some entries hold.
#[derive(Clone, Copy, Default, PartialEq, Debug)]
pub(crate) struct Amounts {
    /// Scripts, exercises and labs with typed code.
    pub code: usize,
    pub levels: usize,
    /// Lessons, readings, puzzles and kinds of practice.
    pub finished: usize,
    /// To problems and to the questions of lessons.
    pub answers: usize,
    /// Whether they say where the reader is in a course.
    pub has_place: bool,
}

impl Amounts {
    pub fn of<'e>(entries: impl IntoIterator<Item = (&'e String, &'e String)>) -> Amounts {
        let (mut code, mut finished, mut answers) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
        let mut levels = BTreeMap::<&str, usize>::new();
        let mut has_place = false;
        for (key, value) in entries {
            let (kind, name) = key.split_once('.').unwrap_or((key, ""));
            let words = value.split_whitespace();
            match kind {
                "drafts" => _ = code.insert(name.strip_prefix("link.").unwrap_or(name)),
                "passed" | "exercise" => {
                    // Of an exam's versions, the best counts.
                    let exam = if kind == "passed" { name.rsplit_once('.').map_or(name, |it| it.0) } else { name };
                    let best = levels.entry(exam).or_default();
                    *best = value.parse().unwrap_or(0).max(*best);
                }
                TAKEN | SHOWN => finished.extend(words),
                "practice" => answers.extend(words.map(|word| (name, word))),
                // A question has a word for each of its marks.
                "predictions" => answers.extend(words.filter_map(|word| Some((name, word.split_once(':')?.0)))),
                ENTERED | PLACE => has_place = true,
                _ => {}
            }
        }
        let levels = levels.into_values().fold(0, usize::saturating_add);
        Amounts { code: code.len(), levels, finished: finished.len(), answers: answers.len(), has_place }
    }

    /// Those of all work that a site shows.
    pub fn on(site: &Site) -> Amounts {
        Amounts::of(Part::Shared.entries().iter().chain(&site.own_work()))
    }
}

/// Whether a text is meant as such a file, even if it is damaged.
pub(crate) fn begins_work(text: &str) -> bool {
    text.trim_start().strip_prefix('{').is_some_and(|rest| rest.trim_start().starts_with("\"netsplit-work\""))
}

/// Whether closing the page would lose a finished item or a passed level.
pub(crate) fn is_progress_at_risk() -> bool {
    browser::has_unstored(|key| matches!(Merge::of(sites::read_key(key).1), Some(Merge::Furthest | Merge::List)))
}

/// Tries again to store what the browser has refused. Another tab may have made room, and stored work of its own.
pub(crate) fn store_again() {
    for (key, value) in browser::take_unstored() {
        let both = browser::recall(&key).and_then(|stored| merged(sites::read_key(&key).1, Some(&value), &stored));
        browser::remember(&key, &both.unwrap_or(value));
    }
}

/// Something that the person can delete to make room.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Deletion {
    /// The earlier versions of the code that this site shows. The latest text of each script stays, and so do those that have passed.
    Versions,
    Whole(Part),
}

impl Deletion {
    /// All that would make room, the most harmless first, each with the number of characters that it frees.
    pub fn all(site: &Site) -> Vec<(Deletion, usize)> {
        let versions = shortened(site).into_iter().map(|(_, before, after)| before.saturating_sub(after.len())).sum();
        let mut parts = Vec::from_iter(Part::all());
        parts.shared_sort_by_key(|(part, _)| *part != Part::Site(site.path.clone()));
        let size = |entries: Entries| entries.iter().map(|(key, value)| key.len() + value.len()).sum();
        let wholes = parts.into_iter().map(|(part, entries)| (Deletion::Whole(part), size(entries)));
        [(Deletion::Versions, versions)].into_iter().chain(wholes).filter(|(_, size)| *size > 0).collect()
    }

    /// Deletes it for good, and stores what has waited for room.
    pub fn carry_out(&self, site: &Site) {
        // A list that has waited is merged with its stored form, which brings versions back. So this goes round twice.
        for _ in 0..2 {
            match self {
                Deletion::Versions => shortened(site).iter().for_each(|(key, _, after)| browser::remember(key, after)),
                Deletion::Whole(part) => part.delete(),
            }
            store_again();
        }
    }
}

/// For each list of drafts that a site shows: its stored key, its length, and the list without earlier versions.
fn shortened(site: &Site) -> Vec<(String, usize, String)> {
    let mut lists = Vec::new();
    for (part, entries) in Part::all() {
        let is_shown = match &part {
            Part::Shared => true,
            Part::Site(path) => *path == site.path,
            // One site's earlier version may be another's only text.
            Part::Earlier => site.inherits_alone(),
        };
        for (key, list) in entries.iter().filter(|(key, _)| is_shown && Merge::of(key) == Some(Merge::Drafts)) {
            lists.extend(drafts::without_versions(list).map(|after| (part.stored_key(key), list.len(), after)));
        }
    }
    lists
}

#[cfg(test)]
mod tests;
