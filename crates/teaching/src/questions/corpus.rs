//! All searched texts as one sequence of tokens, with the places of each token. A token is the stem of an English word, or
//! one Chinese character. So an English phrase and a Chinese word are found in the same way.

use crate::synonyms::words::{stem, tokens};
use std::collections::HashMap;

/// BM25's b: how far a count is scaled down in a field that is longer than those of its kind.
const LENGTH_PENALTY: f32 = 0.5;

/// The number of a stem.
pub(super) type Token = usize;

/// The part of an entry that a text is.
#[derive(Clone, Copy, Debug)]
pub(super) enum FieldKind {
    Question,
    Title,
    /// What its protocol is called.
    Subject,
    Answer,
    Summary,
    /// Its notes or steps.
    Body,
    /// What all scenarios of its protocol have in common.
    Background,
}

impl FieldKind {
    const COUNT: usize = FieldKind::Background as usize + 1;

    fn weight(self) -> f32 {
        match self {
            FieldKind::Question | FieldKind::Title | FieldKind::Subject => 3.0,
            FieldKind::Answer => 1.5,
            FieldKind::Summary => 1.0,
            FieldKind::Body => 0.7,
            FieldKind::Background => 0.3,
        }
    }
}

#[derive(Debug)]
struct Field {
    entry: usize,
    kind: FieldKind,
    length: usize,
}

#[derive(Default, Debug)]
pub(super) struct Corpus {
    /// Each token in order, with the number of its field.
    text: Vec<(u32, u32)>,
    fields: Vec<Field>,
    /// For each kind of field, how many there are, and the sum of their lengths.
    totals: [(usize, usize); FieldKind::COUNT],
    /// For each token, its places in `text`.
    places: Vec<Vec<u32>>,
    by_stem: HashMap<String, Token>,
    /// It spares most words the stemmer.
    by_word: HashMap<String, Token>,
    /// The same in the order of their first use.
    words: Vec<(String, Token)>,
}

impl Corpus {
    pub fn add<'a>(&mut self, entry: usize, kind: FieldKind, texts: impl IntoIterator<Item = &'a str>) {
        let (field, start) = (self.fields.len() as u32, self.text.len());
        for word in texts.into_iter().flat_map(tokens) {
            let token = self.by_word.get(&word).copied().unwrap_or_else(|| self.add_word(word));
            self.places[token].push(self.text.len() as u32);
            self.text.push((token as u32, field));
        }
        let length = self.text.len() - start;
        self.fields.push(Field { entry, kind, length });
        let (count, sum) = &mut self.totals[kind as usize];
        *count += 1;
        *sum += length;
    }

    fn add_word(&mut self, word: String) -> Token {
        let token = *self.by_stem.entry(stem(&word)).or_insert(self.places.len());
        if token == self.places.len() {
            self.places.push(Vec::new());
        }
        self.by_word.insert(word.clone(), token);
        self.words.push((word, token));
        token
    }

    /// Nothing if no text has the stem.
    pub fn token(&self, stem: &str) -> Option<Token> {
        self.by_stem.get(stem).copied()
    }

    /// Each word as it is written, with its token.
    pub fn words(&self) -> &[(String, Token)] {
        &self.words
    }

    /// How often the texts have a token.
    pub fn frequency(&self, token: Token) -> usize {
        self.places[token].len()
    }

    /// Whether some text has one token right after another.
    pub fn has_pair(&self, first: Token, second: Token) -> bool {
        let follows =
            |place: &u32| self.text.get(*place as usize + 1).is_some_and(|(next, _)| *next as Token == second);
        self.places[first].iter().any(follows)
    }

    /// The tokens of the words that fit, each once.
    pub fn tokens_where(&self, fits: &dyn Fn(&str) -> bool) -> Vec<Token> {
        let mut found = Vec::new();
        for (word, token) in &self.words {
            if fits(word) && !found.contains(token) {
                found.push(*token);
            }
        }
        found
    }

    /// Adds to each entry's count the weight of each place where it has the phrase.
    pub fn count(&self, phrase: &[Token], counts: &mut [f32]) {
        let Some(first) = phrase.first() else { return };
        for place in &self.places[*first] {
            let here = &self.text[*place as usize..];
            let field = here[0].1;
            if phrase.iter().enumerate().all(|(at, token)| here.get(at) == Some(&(*token as u32, field))) {
                let Field { entry, kind, length } = self.fields[field as usize];
                let (count, sum) = self.totals[kind as usize];
                let relative_length = (length * count) as f32 / sum as f32;
                counts[entry] += kind.weight() / (1.0 - LENGTH_PENALTY + LENGTH_PENALTY * relative_length);
            }
        }
    }
}
