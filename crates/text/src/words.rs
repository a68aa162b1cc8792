//! Words for error messages: lists of what would be accepted, and the name that was probably meant.

use crate::{Bilingual, Localise, told};
use std::fmt;

/// At most this much of what was given is repeated in a message.
const SHOWN: usize = 40;

/// The first `most` characters of a text, and an ellipsis if it has more.
pub fn shortened(text: &str, most: usize) -> String {
    match text.char_indices().nth(most) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// A text in quotes, cut if it is long.
pub fn quoted(text: &str) -> String {
    format!("{:?}", shortened(text, SHOWN))
}

/// `a, b and c`.
pub fn listed<'a>(names: impl IntoIterator<Item = &'a str>) -> String {
    let names: Vec<_> = names.into_iter().collect();
    match names.as_slice() {
        [] => "none".to_owned(),
        [one] => (*one).to_owned(),
        [rest @ .., last] => format!("{} and {last}", rest.join(", ")),
    }
}

/// As [`listed`], in both languages.
pub fn bilingual_list<'a>(names: impl IntoIterator<Item = &'a str>) -> Bilingual {
    let names: Vec<_> = names.into_iter().collect();
    let zh = if names.is_empty() { "无".to_owned() } else { names.join("、") };
    Bilingual { en: listed(names), zh }
}

/// A name that nothing here has.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Misspelt {
    /// What was written.
    pub given: String,
    /// The name that was probably meant.
    pub meant: Option<String>,
    /// All names there are.
    pub known: Vec<String>,
}

impl Misspelt {
    /// What was written in place of one of these names.
    pub fn new(given: &str, names: &[&str]) -> Misspelt {
        let known = names.iter().map(|name| (*name).to_owned()).collect();
        Misspelt { given: given.to_owned(), meant: nearest(given, names).map(str::to_owned), known }
    }
    /// As [`Misspelt::advice`], in both languages.
    pub fn bilingual_advice(&self) -> Bilingual {
        let meant = self.meant.as_ref().map(|name| told!("did you mean {name}? ", "是指 {name}？")).unwrap_or_default();
        let known = bilingual_list(self.known.iter().map(String::as_str));
        told!([meant, known], "{meant}known: {known}", "{meant}已知：{known}")
    }
}

impl Localise for Misspelt {
    fn localise(&self) -> Bilingual {
        let advice = self.bilingual_advice();
        told!([advice], "{}; {advice}", "{}（{advice}）", quoted(&self.given))
    }
}

impl fmt::Display for Misspelt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.localise().en)
    }
}

/// The name that is fewest edits away, if that is near enough for a slip.
pub fn nearest<'a>(given: &str, names: &[&'a str]) -> Option<&'a str> {
    if given.len() > SHOWN {
        return None;
    }
    let near = |name: &&str| edits(given, name) <= 1 + name.chars().count() / 4;
    names.iter().copied().filter(near).min_by_key(|name| edits(given, name))
}

/// The least number of letters to change, add, leave out (Levenshtein 1965).
fn edits(from: &str, to: &str) -> usize {
    let to: Vec<char> = to.chars().collect();
    let mut row: Vec<usize> = (0..=to.len()).collect();
    for (i, a) in from.chars().enumerate() {
        let mut diagonal = std::mem::replace(&mut row[0], i + 1);
        for (j, b) in to.iter().enumerate() {
            let change = diagonal + usize::from(a != *b);
            diagonal = row[j + 1];
            row[j + 1] = change.min(diagonal + 1).min(row[j] + 1);
        }
    }
    row[to.len()]
}

/// The text before a position, without the word or the number that a cut there would split.
pub fn whole_words(text: &str, end: usize) -> &str {
    let is_in_word = |letter: char| (letter.is_alphanumeric() && letter < '\u{2e80}') || matches!(letter, '_' | '.');
    let (kept, rest) = text.split_at(end);
    if rest.starts_with(is_in_word) { kept.trim_end_matches(is_in_word) } else { kept }
}
