//! Completes the word before the caret with the names of the script and the words of the language.

use netsplit_script::token::{Kind, Token};
use std::ops::Range;

/// So many names are offered.
const OFFERED: usize = 6;

/// The word that ends at the caret.
pub(crate) fn word_before(text: &str, caret: usize) -> Range<usize> {
    text[..caret].trim_end_matches(|c: char| c.is_alphanumeric() || c == '_').len()..caret
}

/// The names that begin like the word before the caret. There are none within a word, a comment or a text.
pub(crate) fn offers(text: &str, tokens: &[Token], caret: usize, vocabulary: fn(&str) -> Vec<String>) -> Vec<String> {
    let word = word_before(text, caret);
    let begun = &text[word.clone()];
    let is_word = |token: &Token| token.span() == word && matches!(token.kind, Kind::Name | Kind::Keyword);
    if begun.chars().count() < 2 || !tokens.iter().any(is_word) {
        return Vec::new();
    }
    let known = vocabulary(text);
    // Parameters and local variables are not declared at the top, but they stand in the text.
    let others = tokens.iter().filter(|token| token.kind == Kind::Name).map(|token| token.of(text));
    let mut fitting: Vec<String> = Vec::new();
    for name in known.iter().map(String::as_str).chain(others) {
        if fitting.len() < OFFERED && name.starts_with(begun) && name != begun && !fitting.iter().any(|it| it == name) {
            fitting.push(name.to_owned());
        }
    }
    fitting
}

#[cfg(test)]
mod tests {
    use super::super::selected::Selected;
    use super::*;

    fn offered(marked: &str) -> Vec<String> {
        let Selected { text, selection } = Selected::marked(marked);
        offers(&text, &netsplit_script::token::tokens(&text), selection.start, netsplit_script::vocabulary)
    }

    #[test]
    fn declared_names_come_first_then_the_language_then_local_names() {
        assert_eq!(offered("disk invited = 0 on f(invoice) { inv|"), ["invited", "invariant", "invoice"]);
        assert_eq!(offered("memory 投票数 = 0\nshow 投票|"), ["投票数"]);
    }

    #[test]
    fn the_plural_of_a_kind_and_the_words_that_declare_are_offered() {
        assert_eq!(offered("kind proxy { }\non start { send hello() to proxi|"), ["proxies"]);
        assert_eq!(offered("sett|"), ["setting"]);
    }

    #[test]
    fn nothing_is_offered_in_prose_or_within_a_word() {
        for marked in ["// inv|", "x = \"inv|\"", "inv|x", "i|"] {
            assert!(offered(marked).is_empty(), "{marked}");
        }
    }
}
