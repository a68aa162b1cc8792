//! Finds the runs, the items of the course and the features that answer a question, in English or Chinese.
//!
//! The ranking is BM25F (Robertson, Zaragoza: The Probabilistic Relevance Framework: BM25 and Beyond, 2009). A rare term
//! counts more than a common one, each repetition counts less than the one before, and no term is required. So the best hit may
//! still be far from the question, and each hit says whether it is weak.
//!
//! The command and the page share it. The page loads the notes, lessons and labs for it as one file, which
//! `tools/xtask/src/scenarios.rs` writes.

mod corpus;
mod entries;
mod features;
mod query;
mod spelling;

use crate::address::Address;
use corpus::Corpus;
pub use entries::Answer;
pub use features::Tool;
use netsplit_text::SharedSort;
use query::{Query, Term};

/// BM25's k1: the weighted count at which a term gives half of the most that it can give.
const SATURATION: f32 = 2.5;
/// The factor for an entry whose whole title, or whose kind, the question has.
const NAMED: f32 = 1.5;
/// A hit scores at least this share of the best one's score.
const LEAST_SCORE: f32 = 0.3;
/// A question that names no term of the field needs an entry with at least this share of its words.
const LEAST_COVERAGE: f32 = 0.4;
/// The weighted count at which an entry is about a term. Once in its title is enough, and once in a note is not.
const FULL_MENTION: f32 = 2.0;
/// The rarity of a term that one entry in seven has. A more common one says less of what a question is about.
const TELLING_RARITY: f32 = 2.0;

/// An entry that a search has found.
#[derive(Clone, Copy)]
pub struct Hit<'a> {
    /// The entry.
    pub answer: &'a Answer,
    /// Whether it shares too little with the question to be taken for the answer, or ranks below such a hit.
    pub is_weak: bool,
}

/// All that can be found. Building it reads every scenario, so keep it.
pub struct QuestionIndex {
    answers: Vec<Answer>,
    corpus: Corpus,
}

impl QuestionIndex {
    /// `file` gives the text of an address's built-in file. A lesson or a lab without a readable one is left out, and a scenario
    /// is then found by its own texts.
    pub fn new<'a>(file: &dyn Fn(&Address) -> Option<&'a str>) -> QuestionIndex {
        let mut corpus = Corpus::default();
        let answers = entries::read_all(file, &mut corpus);
        QuestionIndex { answers, corpus }
    }

    /// What answers a question, the best first. Nothing if it is about another subject.
    pub fn search(&self, typed: &str) -> Vec<Hit<'_>> {
        let query = Query::new(typed, &self.corpus);
        let mut scores = vec![0.0; self.answers.len()];
        // For each entry, a bit for each of the question's words that it has.
        let mut covered = vec![0; self.answers.len()];
        let mut names_known_term = false;
        let counts = Vec::from_iter(query.terms.iter().map(|term| self.counts(term)));
        for (term, counts) in query.terms.iter().zip(&counts) {
            for (entry, score) in term_scores(term, counts) {
                scores[entry] += score * self.answers[entry].weight;
                covered[entry] |= term.words;
                names_known_term |= term.is_known;
            }
        }
        if !names_known_term && !covered.iter().any(|words| query.share_of(*words) >= LEAST_COVERAGE) {
            return Vec::new();
        }
        for (score, answer) in scores.iter_mut().zip(&self.answers) {
            if *score > 0.0 && answer.is_named_by(&query) {
                *score *= NAMED;
            }
        }
        let least = LEAST_SCORE * scores.iter().copied().fold(0.0, f32::max);
        let mut hits = Vec::from_iter((0..scores.len()).filter(|entry| scores[*entry] > least));
        // The bits of positive numbers have the numbers' order.
        hits.shared_sort_by_key(|entry| (std::cmp::Reverse(scores[*entry].to_bits()), *entry));
        // A reading stands once, with its best part.
        let mut listed = Vec::new();
        hits.retain(|entry| {
            let Answer { address, tool, .. } = &self.answers[*entry];
            let is_first = !listed.contains(&(address, tool));
            listed.push((address, tool));
            is_first
        });
        let importance = Vec::from_iter(counts.iter().map(|of_term| (rarity(of_term) / TELLING_RARITY).min(1.0)));
        let is_about_question = |entry: &&usize| {
            let mentions = Vec::from_iter(counts.iter().map(|of_term| (of_term[**entry] / FULL_MENTION).min(1.0)));
            query.is_met_by(&mentions, &importance)
        };
        let strong = hits.iter().take_while(is_about_question).count();
        let hit = |(rank, entry): (usize, usize)| Hit { answer: &self.answers[entry], is_weak: rank >= strong };
        hits.into_iter().enumerate().map(hit).collect()
    }

    /// For each entry, the weighted count of a term.
    fn counts(&self, term: &Term) -> Vec<f32> {
        let mut counts = vec![0.0; self.answers.len()];
        for phrase in &term.phrases {
            self.corpus.count(phrase, &mut counts);
        }
        counts
    }
}

/// The entries that have a term, each with what it gains from that.
fn term_scores(term: &Term, counts: &[f32]) -> Vec<(usize, f32)> {
    let rarity = rarity(counts);
    let having = counts.iter().enumerate().filter(|(_, count)| **count > 0.0);
    having.map(|(entry, count)| (entry, term.weight * rarity * count / (count + SATURATION))).collect()
}

/// BM25's inverse document frequency of a term with these counts.
fn rarity(counts: &[f32]) -> f32 {
    let (all, some) = (counts.len() as f32, counts.iter().filter(|count| **count > 0.0).count() as f32);
    (1.0 + (all - some + 0.5) / (some + 0.5)).ln()
}
