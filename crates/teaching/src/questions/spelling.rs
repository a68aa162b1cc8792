//! Corrects one typo in a word that no text has: a swapped, missing, extra or wrong letter, or a missing space.
//!
//! Such a word may also be right, and about something else: a "shark" is no "shard". The shorter a word is, the more real
//! words are one letter away. So a short word is corrected only to a term of the field, and `ordinary_words.txt` has the
//! real words that would be taken for typos.

use super::corpus::Corpus;
use crate::synonyms::synonyms;
use crate::synonyms::words::{stem, tokens};
use netsplit_run::catalogue;
use std::collections::HashSet;
use std::sync::LazyLock;

/// The fewest typed letters that are corrected to a term of the field, and to any other word of the texts.
const SHORTEST_TERM: usize = 4;
const SHORTEST_OTHER: usize = 6;
/// A wrong letter often makes another word, so it is forgiven only in terms, and in words that the texts have this often.
const FREQUENT: usize = 30;
/// The fewest letters on either side of a missing space.
const SHORTEST_PART: usize = 3;

/// The words of the synonyms and of the protocols' names, with their stems.
static TERMS: LazyLock<Vec<(String, String)>> = LazyLock::new(|| {
    let names = catalogue::protocols().iter().map(|about| about.name);
    let words = synonyms().map(|(said, _)| said).chain(names).flat_map(tokens);
    words.filter(|word| word.is_ascii()).map(|word| (stem(&word), word)).collect()
});

/// The stems of `ordinary_words.txt`.
static ORDINARY: LazyLock<HashSet<String>> = LazyLock::new(|| {
    let lines = include_str!("ordinary_words.txt").lines().filter(|line| !line.starts_with('#'));
    lines.flat_map(str::split_whitespace).map(stem).collect()
});

/// The word or the two words that were meant. Nothing if it seems right, or is near no word.
pub(super) fn corrected(typed: &str, corpus: &Corpus) -> Option<Vec<String>> {
    let typed_stem = stem(typed);
    if !typed.bytes().all(|letter| letter.is_ascii_lowercase())
        || is_term(&typed_stem)
        || ORDINARY.contains(&typed_stem)
    {
        return None;
    }
    nearest(typed, corpus).map(|word| vec![word.to_owned()]).or_else(|| with_space(typed, corpus))
}

fn is_term(stem: &str) -> bool {
    TERMS.iter().any(|(term, _)| term == stem)
}

/// Of the words that are one typo away, a term wins, and then the most frequent.
fn nearest<'a>(typed: &str, corpus: &'a Corpus) -> Option<&'a str> {
    let known = corpus.words().iter().map(|(word, _)| word).chain(TERMS.iter().map(|(_, word)| word));
    let mut best = None;
    for word in known {
        let Some(typo) = Typo::between(typed.as_bytes(), word.as_bytes()) else { continue };
        let stem = stem(word);
        let is_term = is_term(&stem);
        let frequency = corpus.token(&stem).map_or(0, |token| corpus.frequency(token));
        // People seldom miss the first letter.
        let begins_right = typed.bytes().next() == word.bytes().next();
        let is_long = typed.len() >= SHORTEST_OTHER;
        let is_likely = if is_term {
            typed.len().min(word.len()) >= SHORTEST_TERM && (is_long || begins_right || typo == Typo::Swapped)
        } else {
            is_long && begins_right && (typo != Typo::Wrong || frequency >= FREQUENT)
        };
        if is_likely {
            best = best.max(Some((is_term, frequency, word.as_str())));
        }
    }
    best.map(|(_, _, word)| word)
}

/// Two words that stand together in a text or in a term.
fn with_space(typed: &str, corpus: &Corpus) -> Option<Vec<String>> {
    (SHORTEST_PART..=typed.len().saturating_sub(SHORTEST_PART)).find_map(|at| {
        let (first, second) = typed.split_at(at);
        let stems = [stem(first), stem(second)];
        let is_in_term = TERMS.windows(2).any(|pair| pair[0].0 == stems[0] && pair[1].0 == stems[1]);
        let tokens = corpus.token(&stems[0]).zip(corpus.token(&stems[1]));
        let is_in_text = tokens.is_some_and(|(first, second)| corpus.has_pair(first, second));
        (is_in_term || is_in_text).then(|| vec![first.to_owned(), second.to_owned()])
    })
}

/// What has happened to a letter.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Typo {
    Swapped,
    Missing,
    Extra,
    Wrong,
}

impl Typo {
    /// The one typo that makes `typed` of `known`, if there is one.
    fn between(typed: &[u8], known: &[u8]) -> Option<Typo> {
        let same = typed.iter().zip(known).take_while(|(one, other)| one == other).count();
        match (&typed[same..], &known[same..]) {
            ([a, b, rest @ ..], [c, d, other @ ..]) if (a, b, rest) == (d, c, other) => Some(Typo::Swapped),
            (rest, [_, other @ ..]) if rest == other => Some(Typo::Missing),
            ([_, rest @ ..], other) if rest == other => Some(Typo::Extra),
            ([_, rest @ ..], [_, other @ ..]) if rest == other => Some(Typo::Wrong),
            _ => None,
        }
    }
}
