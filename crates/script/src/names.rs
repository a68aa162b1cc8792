//! Interns names as `&'static str`. The engine needs static names for messages, timers and roles, because other
//! protocols have them in their code. Each name is stored once, however many scripts use it.

use std::collections::BTreeSet;
use std::sync::Mutex;

static NAMES: Mutex<BTreeSet<&'static str>> = Mutex::new(BTreeSet::new());
static LISTS: Mutex<BTreeSet<&'static [&'static str]>> = Mutex::new(BTreeSet::new());

/// The name for good.
pub fn lasting(name: &str) -> &'static str {
    let mut names = NAMES.lock().unwrap_or_else(|poisoned| poisoned.into_inner());
    if let Some(known) = names.get(name) {
        return known;
    }
    let lasting = Box::leak(Box::<str>::from(name));
    names.insert(lasting);
    lasting
}

/// Several names for good.
pub fn lasting_list(names: &[&'static str]) -> &'static [&'static str] {
    let mut lists = LISTS.lock().unwrap_or_else(|poisoned| poisoned.into_inner());
    if let Some(known) = lists.get(names) {
        return known;
    }
    let lasting = Box::leak(Box::<[&'static str]>::from(names));
    lists.insert(lasting);
    lasting
}
