//! Keeps what people type in the browser's storage, with the versions that something replaced.
//!
//! Each script has a list of drafts, the latest first. A keystroke replaces only the draft that it continues, so two tabs
//! that edit the same script each keep their own.
//!
//! The address holds a script only once it runs, so every keystroke is stored here.

use super::browser;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The key of the drafts of scenario files.
pub(crate) const SCENARIO_FILES: &str = "scenario-file";
/// So many drafts of one script are kept.
const MOST: usize = 30;
/// An edit that removes more bytes than this keeps the text before it as a draft of its own.
const LARGE_REMOVAL: usize = 80;

/// A text that somebody typed.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Draft {
    /// The text.
    pub text: String,
    /// The script that was running meanwhile, and so was in the address, if that is another text.
    pub running: Option<String>,
    /// When it was typed, in milliseconds since 1970.
    pub typed: f64,
}

/// The drafts of all scripts, by key.
#[derive(Default)]
pub(crate) struct Drafts {
    /// The lists that the browser has refused to store. They last as long as the page.
    unstored: BTreeMap<String, Vec<Draft>>,
}

impl Drafts {
    /// The drafts under a key, the latest first.
    pub fn of(&self, key: &str) -> Vec<Draft> {
        let stored = || serde_json::from_str(&browser::recall(&format!("drafts.{key}"))?).ok();
        self.unstored.get(key).cloned().or_else(stored).unwrap_or_default()
    }
    /// Keeps a text in the place of the draft that it continues, and returns all drafts under the key.
    pub fn keep(&mut self, key: &str, continues: Option<&str>, text: &str, running: Option<&str>) -> Vec<Draft> {
        let mut all = self.of(key);
        let running = running.filter(|running| *running != text).map(str::to_owned);
        insert(&mut all, continues, Draft { text: text.to_owned(), running, typed: js_sys::Date::now() });
        if serde_json::to_string(&all).is_ok_and(|json| browser::store(&format!("drafts.{key}"), &json)) {
            self.unstored.remove(key);
        } else {
            self.unstored.insert(key.to_owned(), all.clone());
        }
        all
    }
    /// Whether closing the page would lose a draft.
    pub fn are_at_risk(&self) -> bool {
        !self.unstored.is_empty()
    }
}

fn insert(all: &mut Vec<Draft>, continues: Option<&str>, draft: Draft) {
    let replaced = continues.filter(|before| removed(before, &draft.text) <= LARGE_REMOVAL);
    all.retain(|known| known.text != draft.text && Some(known.text.as_str()) != replaced);
    all.insert(0, draft);
    all.truncate(MOST);
}

/// How many bytes an edit has removed or overwritten. Spaces and slashes do not count: to indent a block or to comment it
/// out loses nothing, and a draft for each time would push the older ones out.
fn removed(before: &str, after: &str) -> usize {
    let [before, after] = [before, after].map(|text| text.replace([' ', '/'], "").into_bytes());
    let start = before.iter().zip(&after).take_while(|(a, b)| a == b).count();
    let end = before[start..].iter().rev().zip(after[start..].iter().rev()).take_while(|(a, b)| a == b).count();
    before.len() - start - end
}

#[cfg(test)]
mod tests {
    use super::*;

    fn texts(edits: &[(Option<&str>, &str)]) -> Vec<String> {
        let mut all = Vec::new();
        for (continues, text) in edits {
            insert(&mut all, *continues, Draft { text: (*text).to_owned(), running: None, typed: 0.0 });
        }
        all.into_iter().map(|draft| draft.text).collect()
    }

    #[test]
    fn two_tabs_that_continue_one_draft_keep_one_each() {
        assert_eq!(texts(&[(None, "a"), (Some("a"), "ab"), (Some("a"), "ac"), (Some("ab"), "abb")]), ["abb", "ac"]);
    }

    #[test]
    fn commenting_a_long_block_out_continues_the_draft() {
        let (plain, commented) = ("x = 1\n".repeat(50), "// x = 1\n".repeat(50));
        assert_eq!(texts(&[(None, &plain), (Some(&plain), &commented)]), [commented]);
    }

    #[test]
    fn a_large_removal_keeps_the_text_before_it() {
        let long = "x".repeat(LARGE_REMOVAL + 1);
        assert_eq!(texts(&[(None, &long), (Some(&long), &long[1..])]), [&long[1..]]);
        assert_eq!(texts(&[(None, &long), (Some(&long), "")]), ["", &long]);
    }
}
