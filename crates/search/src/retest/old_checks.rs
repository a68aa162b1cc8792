//! Puts the find's checks back into a changed script. Half a fix passes if the same edit also loosens the invariant, or lists other
//! values for a request. But a right fix may have to edit them too, so an edit alone proves nothing: the earlier check must be tried.

use netsplit_run::{Scenario, script};
use netsplit_script::token::{Kind, Token, tokens};
use std::collections::BTreeSet;
use std::ops::Range;

/// A check in a script's text.
struct Check<'a> {
    /// Its keyword and its name.
    head: [&'a str; 2],
    /// All its tokens but comments.
    words: Vec<&'a str>,
    span: Range<usize>,
}

/// The changed scenario with the find's version of each check that was edited. A version that no longer compiles is left out, as when
/// it reads a variable that was renamed. Nothing if no check was put back.
pub(super) fn with_old_checks(find: &Scenario, changed: &Scenario) -> Option<Scenario> {
    let old_text = find.script()?;
    let mut restored: Option<Scenario> = None;
    let old_checks = checks(old_text);
    for (nth, old) in old_checks.iter().enumerate() {
        let scenario = restored.as_ref().unwrap_or(changed);
        let mut text = scenario.script()?.to_owned();
        // Several kinds of nodes may handle one request.
        let earlier = old_checks[..nth].iter().filter(|other| other.head == old.head).count();
        let Some(new) = checks(&text).into_iter().filter(|new| new.head == old.head).nth(earlier) else { continue };
        if new.words != old.words {
            text.replace_range(new.span, &old_text[old.span.clone()]);
            restored = script::with_other_script(scenario, &text).ok().or(restored);
        }
    }
    restored
}

/// Each `invariant`, `eventually` and `sometimes` with its block, and each request with parameters that list values.
fn checks(text: &str) -> Vec<Check<'_>> {
    let mut all = tokens(text);
    all.retain(|token| token.kind != Kind::Comment);
    let words: Vec<&str> = all.iter().map(|token| token.of(text)).collect();
    let mut checks = Vec::new();
    for first in 0..words.len() {
        let (head, brackets) = match words[first..] {
            [word @ ("invariant" | "eventually" | "sometimes"), name, "{" | "within", ..] => ([word, name], ["{", "}"]),
            ["on", word @ "request", name, "(", ..] => ([word, name], ["(", ")"]),
            _ => continue,
        };
        let Some(length) = length_until_closed(&words[first..], brackets) else { continue };
        let own = &words[first..first + length];
        if head[0] != "request" || own.contains(&"in") {
            checks.push(Check { head, words: own.to_vec(), span: span_of(&all[first..first + length]) });
        }
    }
    checks
}

/// The names and texts in a script's invariants and `assert`s, and in the functions that these call.
pub(super) fn words_of_checks(text: &str) -> BTreeSet<String> {
    let of_progress_or_safety = |check: &Check| matches!(check.head[0], "invariant" | "eventually");
    let mut open = Vec::from_iter(checks(text).into_iter().filter(of_progress_or_safety).flat_map(|check| check.words));
    for line in text.lines() {
        open.extend(words(line).into_iter().skip_while(|word| *word != "assert"));
    }
    let all = words(text);
    let mut found = BTreeSet::new();
    while let Some(word) = open.pop() {
        if found.insert(word.trim_matches('"').to_owned())
            && let Some(first) = all.windows(2).position(|pair| pair == ["function", word])
            && let Some(length) = length_until_closed(&all[first..], ["{", "}"])
        {
            open.extend(&all[first..first + length]);
        }
    }
    found
}

pub(super) fn count_asserts(text: &str) -> usize {
    words(text).iter().filter(|word| **word == "assert").count()
}

/// The tokens of a text, without comments.
pub(super) fn words(text: &str) -> Vec<&str> {
    tokens(text).iter().filter(|token| token.kind != Kind::Comment).map(|token| token.of(text)).collect()
}

/// The number of words up to the bracket that closes the first one.
fn length_until_closed(words: &[&str], [open, close]: [&str; 2]) -> Option<usize> {
    let mut depth = 0;
    for (index, word) in words.iter().enumerate() {
        if *word == open {
            depth += 1;
        } else if *word == close {
            depth -= 1;
            if depth == 0 {
                return Some(index + 1);
            }
        }
    }
    None
}

fn span_of(tokens: &[Token]) -> Range<usize> {
    tokens[0].span().start..tokens[tokens.len() - 1].span().end
}
