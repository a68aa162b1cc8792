//! Stores work for the site that it belongs to. A browser has one storage for all sites of a host, and two teachers may well give
//! their files the same paths.
//!
//! Work on what comes with Netsplit is the same everywhere, and has plain keys. All other work has its site's path before its key.
//!
//! Releases before 0.2.0 used plain keys for all work, and a site that keeps them still does. So their entries stay where they are,
//! and a site reads them if they may be its own: see [`Site::inherits`].

use super::merge::{Merge, merged};
use crate::app::browser::{self, releases, site_cache};
use crate::app::state::lessons::progress_keys::{COURSE, ENTERED, HAS_LEFT, OPENED, PLACE, SHOWN, TAKEN, is_built_in};
use netsplit_teaching::address::SitePath;
use netsplit_text::CollectSet;
use std::cell::Cell;
use std::collections::BTreeMap;

/// Values by their plain keys.
pub(crate) type Entries = BTreeMap<String, String>;

/// A site's key is this, its path, a space and the plain key.
const PREFIX: &str = "site.";
/// Each word of these lists is an item, which may be Netsplit's or a teacher's.
const LISTS: [&str; 3] = [TAKEN, OPENED, SHOWN];
/// Earlier releases stored these for each site, with its address after the key.
const RECORDS: [&str; 3] = [COURSE, HAS_LEFT, ENTERED];
/// In a file of saved work, this stands for the path of an unknown site.
pub(crate) const UNKNOWN: &str = "?";

thread_local! {
    static HERE: Site = Site::at(&releases::site(), releases::are_kept());
    static HAS_STORED: Cell<bool> = const { Cell::new(false) };
}

/// The work that this site has under a key.
pub(crate) fn recall(key: &str) -> Option<String> {
    HERE.with(|site| site.recall(key))
}

/// Stores that; false if it lasts only as long as the page.
pub(crate) fn store(key: &str, value: &str) -> bool {
    HAS_STORED.set(true);
    HERE.with(|site| site.store(key, value))
}

/// Adds a word to a list, once.
pub(crate) fn add(list: &str, word: &str) {
    HAS_STORED.set(true);
    HERE.with(|site| site.add(&Entries::from([(list.to_owned(), word.to_owned())])));
}

/// Whether work was stored since the last call.
pub(crate) fn has_news() -> bool {
    HAS_STORED.take()
}

/// What some work is about.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    BuiltIn,
    /// Something that came with a link, or that the person began. Nothing tells on which site an earlier release stored it.
    Link,
    /// A teacher's file, or the way through a course.
    File,
}

impl Source {
    /// For the key of one of [`LISTS`], that of its words that are not built in.
    fn of(key: &str) -> Source {
        let (kind, name) = key.split_once('.').unwrap_or((key, ""));
        let name = name.strip_prefix("link.").unwrap_or(name);
        match kind {
            "predictions" | "hinted" | "retaken" if is_built_in(name) => Source::BuiltIn,
            "predictions" | "hinted" | "retaken" => Source::File,
            PLACE if !name.is_empty() => Source::File,
            _ if LISTS.contains(&key) || RECORDS.contains(&key) || SitePath::is_in_name(name) => Source::File,
            _ if name.starts_with("own/") || name.starts_with("own-lab/") => Source::Link,
            _ => Source::BuiltIn,
        }
    }
}

/// The part of an entry that all sites share, and the part that belongs to one.
pub(super) fn split(key: &str, value: &str) -> (Option<String>, Option<String>) {
    if LISTS.contains(&key) {
        let (shared, own) = value.split_whitespace().partition(|word| is_built_in(word));
        let joined = |words: Vec<&str>| (!words.is_empty()).then(|| words.join(" "));
        return (joined(shared), joined(own));
    }
    match Source::of(key) {
        Source::BuiltIn => (Some(value.to_owned()), None),
        Source::Link | Source::File => (None, Some(value.to_owned())),
    }
}

/// The path of the site that a stored key belongs to, if it names one, and the plain key.
pub(crate) fn read_key(stored: &str) -> (Option<&str>, &str) {
    match stored.strip_prefix(PREFIX).and_then(|rest| rest.split_once(' ')) {
        Some((path, key)) => (Some(path), key),
        None => (None, stored),
    }
}

fn key_of_site(path: &str, key: &str) -> String {
    format!("{PREFIX}{path} {key}")
}

/// A folder of this host that holds the page, with all its kept releases.
#[derive(Clone)]
pub(crate) struct Site {
    /// As in `https://example.org`.
    pub origin: String,
    /// As in `/autumn/`.
    pub path: String,
    keeps_releases: bool,
}

impl Site {
    pub fn here() -> Site {
        HERE.with(Site::clone)
    }

    pub fn at(address: &str, keeps_releases: bool) -> Site {
        let start = address.match_indices('/').nth(2).map_or(0, |(at, _)| at);
        Site { origin: address[..start].to_owned(), path: address[start..].to_owned(), keeps_releases }
    }

    /// Another site of the same host. It may keep releases, too.
    pub fn beside(&self, path: &str) -> Site {
        Site { origin: self.origin.clone(), path: path.to_owned(), keeps_releases: true }
    }

    fn address(&self) -> String {
        format!("{}{}", self.origin, self.path)
    }

    /// The work under a key. Of one of [`LISTS`], that is the words that are not built in.
    pub fn recall(&self, key: &str) -> Option<String> {
        if Source::of(key) == Source::BuiltIn {
            return browser::recall(key);
        }
        let own = browser::recall(&key_of_site(&self.path, key));
        // It began as a copy of the plain entry. Without kept releases, only another site can have changed that since.
        if own.is_some() && !self.keeps_releases {
            return own;
        }
        self.inherited(key).and_then(|earlier| merged(key, own.as_deref(), &earlier)).or(own)
    }

    /// Replaces that; false if it lasts only as long as the page.
    pub fn store(&self, key: &str, value: &str) -> bool {
        match Source::of(key) {
            Source::BuiltIn => browser::store(key, value),
            Source::Link | Source::File => browser::store(&key_of_site(&self.path, key), value),
        }
    }

    /// Adds work, and loses nothing. False if some of it lasts only as long as the page.
    pub fn add(&self, entries: &Entries) -> bool {
        let mut is_whole = true;
        for (key, value) in entries {
            let (shared, own) = split(key, value);
            // A copy of what is only inherited would take room for nothing.
            let changed = |known: Option<String>, added: Option<String>| {
                merged(key, known.as_deref(), &added?).filter(|both| known.as_ref() != Some(both))
            };
            if let Some(both) = changed(browser::recall(key), shared) {
                is_whole &= browser::store(key, &both);
            }
            if let Some(both) = changed(self.recall(key), own) {
                is_whole &= self.store(key, &both);
            }
        }
        is_whole
    }

    /// All work that belongs to this site alone.
    pub fn own_work(&self) -> Entries {
        let stored = browser::keys();
        let keys = stored.iter().map(|stored| read_key(stored).1).chain(RECORDS).collect_set();
        let own = keys.into_iter().filter(|key| Merge::of(key).is_some() && Source::of(key) != Source::BuiltIn);
        own.filter_map(|key| Some((key.to_owned(), self.recall(key)?))).collect()
    }

    /// The other sites of the host that have work.
    pub fn neighbours(&self) -> Vec<Site> {
        let stored = browser::keys();
        let mut paths = stored.iter().filter_map(|key| Some(read_key(key).0?.to_owned())).collect_set();
        paths.extend(sites_with_course().iter().map(|address| Site::at(address, true).path));
        paths.iter().filter(|path| **path != self.path).map(|path| self.beside(path)).collect()
    }

    /// What an earlier release has stored for this site under a key.
    fn inherited(&self, key: &str) -> Option<String> {
        if RECORDS.contains(&key) {
            return browser::recall(&format!("{key}.{}", self.address()));
        }
        let (_, value) = split(key, &browser::recall(key)?);
        value.filter(|_| Source::of(key) == Source::Link || self.inherits())
    }

    /// Whether the work on teachers' files under plain keys may be this site's. An earlier release has left two traces of the
    /// sites that it was used on: the course that was opened, and copies of the files. Without any trace, every site inherits.
    pub fn inherits(&self) -> bool {
        let (address, known, folders) = (self.address(), sites_with_course(), site_cache::earlier_folders());
        // One site may lie within another.
        let is_inner =
            |folder: &str| known.iter().any(|other| other.len() > address.len() && folder.starts_with(other));
        known.contains(&address)
            || folders.iter().any(|folder| folder.starts_with(&address) && !is_inner(folder))
            || (known.is_empty() && folders.is_empty())
    }

    /// Whether that work can be no other site's.
    pub fn inherits_alone(&self) -> bool {
        let address = self.address();
        let mut traces = sites_with_course().into_iter().chain(site_cache::earlier_folders());
        traces.all(|trace| trace.starts_with(&address)) && sites_with_course().iter().all(|known| *known == address)
    }
}

/// The addresses of the sites on which an earlier release has opened a teacher's course.
fn sites_with_course() -> Vec<String> {
    browser::keys().iter().filter_map(|key| Some(key.strip_prefix(COURSE)?.strip_prefix('.')?.to_owned())).collect()
}

/// A part of the work in the browser's storage.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Part {
    /// On what comes with Netsplit.
    Shared,
    /// Of the site with this path.
    Site(String),
    /// On teachers' files and links, under the plain keys of earlier releases.
    Earlier,
}

impl Part {
    /// All stored work.
    pub fn all() -> BTreeMap<Part, Entries> {
        let mut all = BTreeMap::<Part, Entries>::new();
        for stored in browser::keys() {
            let (path, key) = read_key(&stored);
            let Some(value) = Merge::of(key).and_then(|_| browser::recall(&stored)) else { continue };
            let values = match path {
                Some(path) => vec![(Part::Site(path.to_owned()), Some(value))],
                None => {
                    let (shared, own) = split(key, &value);
                    vec![(Part::Shared, shared), (Part::Earlier, own)]
                }
            };
            for (part, value) in values {
                if let Some(value) = value {
                    all.entry(part).or_default().insert(key.to_owned(), value);
                }
            }
        }
        all
    }

    pub fn entries(&self) -> Entries {
        Part::all().remove(self).unwrap_or_default()
    }

    /// The key in the browser's storage of one of its entries.
    pub fn stored_key(&self, key: &str) -> String {
        match self {
            Part::Site(path) => key_of_site(path, key),
            Part::Shared | Part::Earlier => key.to_owned(),
        }
    }

    /// Deletes it for good.
    pub fn delete(&self) {
        let mut all = Part::all();
        for key in all.remove(self).unwrap_or_default().keys() {
            browser::forget(&self.stored_key(key));
            // A plain list has words of two parts.
            let rest = [Part::Shared, Part::Earlier].iter().find_map(|part| all.get(part)?.get(key));
            if let (Part::Shared | Part::Earlier, Some(rest)) = (self, rest) {
                browser::remember(key, rest);
            }
        }
    }
}
