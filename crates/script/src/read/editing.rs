//! What an editor needs to know about a text that may be unfinished: its colours, and the words that it can use.

use super::declared::scan;
use crate::program::Built;
use crate::token::{KEYWORDS, Kind, Token, tokens};

/// The words that have a meaning in some places, and are names everywhere else.
pub(crate) const CONTEXTUAL: &[&str] = &[
    "abandon",
    "all",
    "answers",
    "any",
    "assert",
    "breaks",
    "bug",
    "count",
    "default",
    "draw",
    "durable",
    "eventually",
    "hash",
    "kind",
    "majority",
    "mark",
    "moments",
    "no",
    "of",
    "picture",
    "print",
    "promise",
    "ring",
    "sent",
    "setting",
    "sometimes",
    "steady",
    "with",
    "within",
];

fn code(all: &[Token]) -> Vec<Token> {
    all.iter().filter(|token| token.kind != Kind::Comment).copied().collect()
}

/// The tokens of a text. A [contextual](CONTEXTUAL) word is a keyword where it acts as one.
pub fn highlight(text: &str) -> Vec<Token> {
    let mut all = tokens(text);
    let code = code(&all);
    let (declared, outline) = scan(text, &code);
    let word = |at: usize| code.get(at).map_or("", |token| token.of(text));
    let before = |at: usize, back: usize| at.checked_sub(back).map_or("", word);
    let begins_step = |at: usize| code[at].first || matches!(before(at, 1), "{" | "}" | ";");
    let is_keyword = |at: usize| match word(at) {
        "breaks" | "of" | "within" if at >= 2 && outline.starts.contains(&(at - 2)) => true,
        "bug" if outline.bugs.contains(&word(at + 1)) => true,
        step @ ("print" | "assert") => {
            let is_used = matches!(word(at + 1), "=" | "+=" | "-=" | "." | "[" | ":" | "," | "}");
            begins_step(at) && !is_used && declared.functions.iter().all(|known| known.name != step)
        }
        "with" if word(at + 1) == "majority" && !code[at + 1].first => true,
        "majority" if before(at, 1) == "with" && !code[at].first => true,
        "draw" | "mark" => {
            begins_step(at) && code.get(at + 1).is_some_and(|next| next.kind == Kind::Name && !next.first)
        }
        "promise" => begins_step(at) && code.get(at + 1).is_some_and(|next| next.kind == Kind::Name),
        "no" | "answers" | "within" => before(at, 1) == "promise" || before(at, 2) == "promise",
        _ => outline.starts.contains(&at),
    };
    let in_code = all.iter_mut().filter(|token| token.kind != Kind::Comment);
    for (_, token) in in_code.enumerate().filter(|(at, token)| token.kind == Kind::Name && is_keyword(*at)) {
        token.kind = Kind::Keyword;
    }
    all
}

/// All words that a script can use, each once: its own names first, then those of the language.
pub fn vocabulary(text: &str) -> Vec<String> {
    let (declared, outline) = scan(text, &code(&tokens(text)));
    let variables = [declared.disk, declared.memory, declared.ghosts, declared.timers, outline.bugs].concat();
    let called = declared.messages.iter().chain(&declared.requests).chain(&declared.functions).map(|it| it.name);
    let kinds = outline.kinds.iter().flat_map(|kind| [kind.name, kind.plural.as_str()]);
    let own = variables.into_iter().chain(called).chain(outline.settings.iter().map(|(name, _)| *name)).chain(kinds);
    let language = Built::ALL.iter().map(|(name, ..)| *name).chain(KEYWORDS.iter().chain(CONTEXTUAL).copied());
    let mut words: Vec<String> = Vec::new();
    for word in own.chain(language) {
        if words.iter().all(|known| known != word) {
            words.push(word.to_owned());
        }
    }
    words
}
