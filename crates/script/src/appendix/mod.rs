//! Keeps an edit of a script's rules from blinding its judge (`docs/changed-rules.md`).
//!
//! A script whose rules a reader can change ends with an *appendix*: its checks and its drawing. An edit is always judged by the
//! original's appendix. That follows a variable to a new name or into memory (`variables.rs`). If the edit has taken away anything
//! else that a check reads, the check might hold for ever or fail for no reason, so nothing is searched (`lost.rs`).

mod deadlines;
mod lost;
mod variables;

pub use deadlines::with_longer_deadlines;

use crate::design::Design;
use crate::read::design;
use crate::token::{Kind, Token, tokens};
use netsplit_sim::Bilingual;
use netsplit_sim::digest::digest;
use std::ops::Range;

/// The declarations that only watch a run.
const OBSERVERS: [&str; 6] = ["invariant", "eventually", "sometimes", "ghost", "moments", "picture"];

/// The released appendices that have been corrected since, each as its number of [`significant`] tokens and their digest. Drafts
/// and links have them, and nobody has edited them.
const RELEASED: [(usize, u64); 8] = [
    // 0.1.8
    (1536, 0x840d_a694_743e_b4c4), // Raft
    (1587, 0xcf91_2d99_da4b_75b4), // Paxos
    (981, 0xa4c3_f630_5f65_8952),  // two-phase commit
    (1104, 0x3793_30e4_5991_ac66), // Spanner
    (1196, 0xa428_cdf6_88f8_bac8), // Chord
    // 0.2.0
    (1672, 0x3fda_c5cc_10fc_713f), // Raft
    (1830, 0x130a_7661_77e1_8e48), // Paxos
    (1134, 0xc864_b513_acff_06e3), // two-phase commit
];

/// What a text changes of an original script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Changed {
    /// At most comments and spaces.
    Nothing,
    /// Only rules. This is the script to search: the text, with the original's appendix fitted to it.
    Rules(String),
    /// Rules, and a check has lost what it judges. This clause says what.
    Blinds(Bilingual),
    /// Promises, invariants or the drawing. A search would no longer be about the original's promises.
    Checks,
}

impl Changed {
    /// Compares two scripts. A text with a mistake in its rules has changed them, and nothing is fitted to it.
    pub fn between(original: &str, text: &str) -> Changed {
        let Ok(old) = design(original) else { return Changed::Checks };
        let start = appendix_start(original).unwrap_or(original.len());
        let (old_rules, appendix) = original.split_at(start);
        let Some(place) = find_appendix(&old, appendix, text) else { return Changed::Checks };
        let (before, after) = (&text[..place.start], &text[place.end..]);
        let rules = format!("{before}{after}");
        if appendix_line(after).is_some() || promises(&rules) != promises(old_rules) {
            return Changed::Checks;
        }
        if code(&rules) == code(old_rules) {
            return Changed::Nothing;
        }

        // A `bug` names the invariant that it breaks.
        let names = String::from_iter(old.invariants.iter().map(|it| format!("\ninvariant {} {{ }}", it.name)));
        let Ok(new) = design(&(rules + &names)) else { return Changed::Rules(text.to_owned()) };
        let fitted = match variables::follow(&old, start, &new) {
            Ok(fitted) => fitted,
            Err(name) => return Changed::Blinds(lost::missing(&name)),
        };
        let fitted = if code(&fitted) == code(&text[place.clone()]) { &text[place] } else { fitted.trim_end() };
        let script = format!("{before}{fitted}{after}");
        match lost::by_checks(&old, start, &script, before.len()..before.len() + fitted.len()) {
            Some(why) => Changed::Blinds(why),
            None => Changed::Rules(script),
        }
    }
}

/// The line, from 1, at which a script's invariants and drawing begin, with the comments above them. They reach to its end.
/// The script need not compile, because the editor asks while somebody types.
pub fn appendix_line(script: &str) -> Option<u32> {
    let lines = Vec::from_iter(script.lines());
    let first = lines.iter().position(|line| line.split(' ').next().is_some_and(|word| OBSERVERS.contains(&word)))?;
    let is_rule = |line: &&str| !line.trim().is_empty() && !line.starts_with("//");
    let after_rules = lines[..first].iter().rposition(is_rule).map_or(0, |last| last + 1);
    let start = (after_rules..first).find(|at| !lines[*at].trim().is_empty()).unwrap_or(first);
    Some(start as u32 + 1)
}

/// The same in bytes.
fn appendix_start(script: &str) -> Option<usize> {
    Some(script.split_inclusive('\n').take(appendix_line(script)? as usize - 1).map(str::len).sum())
}

/// Where a text has the original's appendix. Variables may have other names in it: whoever renames one may do so everywhere.
fn find_appendix(old: &Design, appendix: &str, text: &str) -> Option<Range<usize>> {
    let Some(start) = appendix_start(text) else { return appendix.is_empty().then_some(text.len()..text.len()) };
    let rest = &text[start..];
    let (expected, found) = (significant(appendix), significant(rest));
    let is_variable = |word: &str| old.disk.names.contains(&word) || old.memory.names.contains(&word);
    let is_same = |(was, now): (&Token, &Token)| {
        let (was, now) = (words(was, appendix), words(now, rest));
        was.len() == now.len() && was.iter().zip(&now).all(|(was, now)| was == now || is_variable(was))
    };
    let is_released =
        |(length, known): &(usize, u64)| found.get(..*length).is_some_and(|it| fingerprint(it, rest) == *known);
    let length = if expected.len() <= found.len() && expected.iter().zip(&found).all(is_same) {
        expected.len()
    } else {
        RELEASED.into_iter().find(is_released)?.0
    };
    Some(start..start + found[..length].last()?.to as usize)
}

/// The tokens of an appendix without those that fitting may take away: comments, `durable(…)`, and the list of `show`.
fn significant(appendix: &str) -> Vec<Token> {
    let shown = variables::shown(appendix).unwrap_or_default();
    let mut all = tokens(appendix);
    all.retain(|token| token.kind != Kind::Comment && !["durable", "(", ")"].contains(&token.of(appendix)));
    all.retain(|token| !shown.contains(&(token.from as usize)));
    all
}

fn fingerprint(tokens: &[Token], text: &str) -> u64 {
    digest(&Vec::from_iter(tokens.iter().map(|token| token.of(text))).join(" "))
}

/// The words of a text in quotes. Any other token is one word.
fn words<'a>(token: &Token, text: &'a str) -> Vec<&'a str> {
    let is_border = |letter: char| token.kind == Kind::Text && !letter.is_alphanumeric() && letter != '_';
    token.of(text).split(is_border).collect()
}

/// The lines that have code, each as its tokens.
fn code(script: &str) -> Vec<Vec<&str>> {
    let mut lines: Vec<Vec<&str>> = Vec::new();
    for token in tokens(script).iter().filter(|token| token.kind != Kind::Comment) {
        match lines.last_mut() {
            Some(line) if !token.first => line.push(token.of(script)),
            _ => lines.push(vec![token.of(script)]),
        }
    }
    lines
}

/// The `promise` lines. One more can take a promise back, as `promise no answers` does.
fn promises(rules: &str) -> Vec<Vec<&str>> {
    let mut lines = code(rules);
    lines.retain(|line| matches!(line[..], ["promise", next, ..] if next.starts_with(char::is_alphabetic)));
    lines
}
