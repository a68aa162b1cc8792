//! Turns what somebody typed into the terms to look for.

use super::corpus::{Corpus, Token};
use super::spelling;
use crate::synonyms::words::{is_chinese, stem, tokens};
use crate::synonyms::{FILLERS, synonyms};
use netsplit_run::catalogue;
use netsplit_text::SharedSort;
use std::ops::Range;
use std::sync::LazyLock;

/// Words that say nothing of a question's subject. Like the fillers, they count only if nothing else was typed.
const STOP_WORDS: &str = "about actually also am any as at be because been but by can cannot cant could did didn doesn doesnt \
    don dont even from get happen has have help i if into isn it its just me mean my need no not or please really s should so \
    some someone still such t than that their them then there these they this understand use was we were when where whether \
    which while who will won would you your aren couldn hasn haven ll shouldn ve wasn weren wouldn \
    是不是 会不会 能不能 有没有 怎么办 咋办 请问 为何 为啥 是否 可以 如果 一个 这个 哪些 到底 解决 导致 出现 时候 咋 啥 吗 呢 吧 啊 了";
/// Words of conversation. They may help to rank, but an answer need not have them.
const VAGUE_WORDS: &str = "after again all always anybody anyway basics before best better between both concept define definition \
    difference each easy every good idea introduction keep keeps like meaning never ok okay other our overview purpose simple simply \
    somebody way yet";
/// An answer is about at least this share of a question's words.
const LEAST_SHARE: f32 = 0.4;

/// A word is one bit of a number, so a longer text is cut.
const MOST_WORDS: usize = u128::BITS as usize;
/// A word with fewer letters is not completed.
const SHORTEST_BEGINNING: usize = 2;
/// The weights of terms, beside 1 for an English word. Pairs of Chinese characters overlap, so each counts less than a word.
const WORD_PAIR: f32 = 0.4;
const CHARACTER_PAIR: f32 = 0.6;
const KNOWN_TERM: f32 = 1.2;
/// The parts of a known term count only so much of that: "tail latency" is about no tail.
const WITHIN_TERM: f32 = 0.4;

type Stems = Vec<String>;

fn stems(text: &str) -> Stems {
    tokens(text).iter().map(|word| stem(word)).collect()
}

/// The terms of the field, each with all that may stand for it. Longer ones come first.
static KNOWN_TERMS: LazyLock<Vec<(Stems, Vec<Stems>)>> = LazyLock::new(|| {
    let mut all = Vec::new();
    for (said, meant) in synonyms() {
        all.push((stems(said), [said].into_iter().chain(meant).map(stems).collect()));
    }
    all.extend(catalogue::protocols().iter().map(|about| (stems(about.name), vec![stems(about.name)])));
    all.shared_sort_by_key(|(said, _)| std::cmp::Reverse(said.len()));
    all
});

/// These are compared as they are written: "being" says nothing, but its stem is that of "BE".
static IGNORED: LazyLock<Vec<Vec<String>>> =
    LazyLock::new(|| FILLERS.split_whitespace().chain(STOP_WORDS.split_whitespace()).map(tokens).collect());

/// Something to look for.
pub(super) struct Term {
    /// Any of these will do.
    pub phrases: Vec<Vec<Token>>,
    pub weight: f32,
    /// A bit for each of the typed words that it stands for.
    pub words: u128,
    /// Whether it is a term of the field, or the name of a protocol.
    pub is_known: bool,
}

pub(super) struct Query {
    pub terms: Vec<Term>,
    stems: Stems,
    /// The bits of the words that count, and of those that are Chinese characters.
    essential: u128,
    chinese: u128,
    /// Those of the words that count and say what the question is about.
    subject: u128,
}

impl Query {
    pub fn new(typed: &str, corpus: &Corpus) -> Query {
        let words = spelt_right(typed, corpus);
        let stems: Stems = words.iter().map(|word| stem(word)).collect();
        let essential = essential(&words);
        let chinese = (0..words.len()).filter(|at| words[*at].starts_with(is_chinese)).map(|at| 1 << at).sum();
        let mut query = Query { terms: Vec::new(), stems: stems.clone(), essential, chinese, subject: essential };

        query.add_known_terms(&stems, corpus);
        let vague: u128 = (0..words.len()).filter(|at| is_vague(&words[*at])).map(|at| 1 << at).sum();
        if essential & !vague != 0 {
            query.subject = essential & !vague;
        }
        for (at, word) in words.iter().enumerate().filter(|(at, _)| essential & (1 << at) != 0) {
            let (own, pair) = (bits(at..at + 1), bits(at..MOST_WORDS.min(at + 2)));
            // One character says too little, unless it is all that was typed.
            if chinese & own == 0 || essential == own {
                let meant = meant_by(word, at + 1 == words.len(), corpus);
                query.add(meant.into_iter().map(|token| vec![token]).collect(), 1.0, own);
            }
            if pair != own && essential & pair == pair {
                let weight = if chinese & pair == pair { CHARACTER_PAIR } else { WORD_PAIR };
                query.add(Vec::from_iter(phrase(&stems[at..at + 2], corpus)), weight, pair);
            }
        }
        query
    }

    fn add_known_terms(&mut self, stems: &[String], corpus: &Corpus) {
        let mut taken = 0;
        for (said, meant) in KNOWN_TERMS.iter() {
            let Some(words) = places(said, stems).find(|words| words & taken == 0) else { continue };
            taken |= words;
            let phrases = meant.iter().filter_map(|stems| phrase(stems, corpus)).collect();
            self.terms.push(Term { phrases, weight: KNOWN_TERM, words, is_known: true });
        }
    }

    /// A word that is typed twice counts once.
    fn add(&mut self, phrases: Vec<Vec<Token>>, weight: f32, words: u128) {
        let is_part = self.terms.iter().any(|term| term.is_known && term.words & words == words && term.words != words);
        let weight = if is_part { weight * WITHIN_TERM } else { weight };
        match self.terms.iter_mut().find(|term| !term.is_known && term.phrases == phrases) {
            Some(same) => same.words |= words,
            None => self.terms.push(Term { phrases, weight, words, is_known: false }),
        }
    }

    /// Whether it has all words of a name that count, in any order and form.
    pub fn has_name(&self, name: &str) -> bool {
        let words = tokens(name);
        let essential = essential(&words[..words.len().min(MOST_WORDS)]);
        let mut wanted = words.iter().take(MOST_WORDS).enumerate().filter(|(at, _)| essential & (1 << at) != 0);
        essential != 0 && wanted.all(|(_, word)| self.stems.contains(&stem(word)))
    }

    /// Whether it has no other words that count.
    pub fn is_only(&self, name: &str) -> bool {
        self.essential.count_ones() as usize == tokens(name).len() && self.has_name(name)
    }

    /// The share that some words have of all that count. Two Chinese characters count as one word.
    pub fn share_of(&self, words: u128) -> f32 {
        let size = |words: u128| (words.count_ones() + (words & !self.chinese).count_ones()) as f32;
        size(words & self.essential) / size(self.essential).max(1.0)
    }

    /// Whether an entry is about enough of the question. For each term, `mentions` says how far the entry is about it, and
    /// `importance` how much it matters, both from 0 to 1. A word that no text has matters fully.
    pub fn is_met_by(&self, mentions: &[f32], importance: &[f32]) -> bool {
        let (mut words, mut met_words, mut asked, mut met) = (0.0, 0.0, 0.0, 0.0);
        for word in (0..MOST_WORDS).map(|at| 1 << at).filter(|word| self.subject & word != 0) {
            let size = if self.chinese & word == 0 { 1.0 } else { 0.5 };
            let (mut mention, mut weight) = (0.0_f32, 1.0_f32);
            for term in (0..self.terms.len()).filter(|term| self.terms[*term].words & word != 0) {
                mention = mention.max(mentions[term]);
                weight = weight.min(importance[term]);
            }
            words += size;
            met_words += size * mention;
            asked += size * weight;
            met += size * weight * mention;
        }
        // One word of two is a large share, but may still be chance.
        let is_stray_word = words >= 2.0 && met_words <= 1.0;
        met >= LEAST_SHARE * asked && !is_stray_word
    }
}

/// The bits of the words that count.
fn essential(words: &[String]) -> u128 {
    let all = bits(0..words.len());
    let ignored = IGNORED.iter().flat_map(|phrase| places(phrase, words)).fold(0, |ignored, it| ignored | it);
    if ignored == all { all } else { all & !ignored }
}

/// A bare number is vague, too: most runs have a 3 somewhere.
fn is_vague(word: &str) -> bool {
    word.bytes().all(|letter| letter.is_ascii_digit()) || VAGUE_WORDS.split_whitespace().any(|vague| vague == word)
}

/// The typed words, with their typos corrected.
fn spelt_right(typed: &str, corpus: &Corpus) -> Vec<String> {
    let typed = tokens(typed);
    let mut words = Vec::new();
    for (at, word) in typed.iter().enumerate().take(MOST_WORDS) {
        let is_ignored = IGNORED.iter().any(|phrase| phrase == std::slice::from_ref(word));
        let stays = is_ignored || is_vague(word) || !meant_by(word, at + 1 == typed.len(), corpus).is_empty();
        let corrected = if stays { None } else { spelling::corrected(word, corpus) };
        words.extend(corrected.unwrap_or_else(|| vec![word.clone()]));
    }
    words.truncate(MOST_WORDS);
    words
}

fn bits(places: Range<usize>) -> u128 {
    places.map(|at| 1 << at).sum()
}

/// The bits of each place where `words` have the phrase.
fn places<'a>(phrase: &'a [String], words: &'a [String]) -> impl Iterator<Item = u128> + 'a {
    (0..words.len()).filter(|at| words[*at..].starts_with(phrase)).map(|at| bits(at..at + phrase.len()))
}

fn phrase(stems: &[String], corpus: &Corpus) -> Option<Vec<Token>> {
    stems.iter().map(|stem| corpus.token(stem)).collect()
}

/// The last word may not be complete yet.
fn meant_by(word: &str, is_last: bool, corpus: &Corpus) -> Vec<Token> {
    match corpus.token(&stem(word)) {
        Some(token) => vec![token],
        None if is_last && word.len() >= SHORTEST_BEGINNING => corpus.tokens_where(&|known| known.starts_with(word)),
        None => Vec::new(),
    }
}
