//! A string interner. The engine names messages, timers and roles by `&'static str`, because compiled protocols have them in
//! their code. Each name is kept once, however many scripts use it.

use netsplit_text::{Words, words};
use std::collections::BTreeSet;
use std::sync::Mutex;

static NAMES: Mutex<BTreeSet<&'static str>> = Mutex::new(BTreeSet::new());
static LISTS: Mutex<BTreeSet<&'static [&'static str]>> = Mutex::new(BTreeSet::new());

/// Interns a name.
pub fn lasting(name: &str) -> &'static str {
    let mut names = NAMES.lock().unwrap_or_else(|poisoned| poisoned.into_inner());
    if let Some(known) = names.get(name) {
        return known;
    }
    let lasting = Box::leak(Box::<str>::from(name));
    names.insert(lasting);
    lasting
}

/// Interns a list of names.
pub(crate) fn lasting_list(names: &[&'static str]) -> &'static [&'static str] {
    let mut lists = LISTS.lock().unwrap_or_else(|poisoned| poisoned.into_inner());
    if let Some(known) = lists.get(names) {
        return known;
    }
    let lasting = Box::leak(Box::<[&'static str]>::from(names));
    lists.insert(lasting);
    lasting
}

/// Interns a comment whose Chinese follows `zh:`. Without that, it is the same in both languages.
pub(crate) fn translated(comment: &str) -> Words {
    let (en, zh) = comment.split_once(" zh: ").unwrap_or((comment, comment));
    words(lasting(en), lasting(zh))
}
