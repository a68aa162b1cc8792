//! The rules of a protocol in words. The page's module has only their number: the texts come with the scenarios
//! ([`gallery::shelve`](crate::gallery::shelve)), for they would make it 3% larger.

use netsplit_protocols::about::Words;
use netsplit_protocols::{About, Line};
use std::collections::HashMap;
use std::sync::OnceLock;

/// The rules that are not part of the program, by the module that they are written in.
static SHELF: OnceLock<HashMap<&'static str, Vec<Line>>> = OnceLock::new();

/// What the name of a text begins with that has rules; the module follows.
const RULES: &str = "rules ";

/// Brings them: texts by name.
pub(crate) fn shelve(texts: impl Iterator<Item = (&'static str, &'static str)>) {
    let rules =
        texts.filter_map(|(name, text)| Some((name.strip_prefix(RULES)?, text.lines().filter_map(read).collect())));
    SHELF.get_or_init(|| rules.collect());
}

/// One rule: its weight, its heading, its text, and the sentence that tells of it, each in both languages.
fn read(line: &'static str) -> Option<Line> {
    let mut parts = line.split('\t');
    let weight = parts.next()?.parse().ok()?;
    // Not `words`, which leaves the Chinese out in the page.
    let mut pair = || Some(Words { en: parts.next()?, zh: parts.next()? });
    Some(Line { weight, block: pair()?, text: pair()?, say: pair()? })
}

/// A protocol's rules, in the order of their numbers.
pub fn rules(about: &'static About) -> &'static [Line] {
    let written_in = about.lines.first().map_or("", |line| line.block.en);
    SHELF.get().and_then(|shelf| shelf.get(written_in)).map_or(about.lines, Vec::as_slice)
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_protocols::about::words;

    #[test]
    fn a_rule_is_read_as_it_is_brought() {
        let rule = Line { weight: 2, block: words("A", "甲"), text: words("do", "做"), say: words("", "") };
        assert_eq!(read("2\tA\t甲\tdo\t做\t\t").map(|line| format!("{line:?}")), Some(format!("{rule:?}")));
        assert!(read("2\tA").is_none());
    }
}
