//! The tokenizer for scripts. It accepts any text, because the editor highlights a script while it is typed.

use std::borrow::Cow;
use std::ops::Range;

/// A word or sign.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Token {
    /// What kind it is.
    pub kind: Kind,
    /// Its first byte...
    pub from: u32,
    /// ...and the one after its last.
    pub to: u32,
    /// Nothing but spaces stands before it on its line.
    pub first: bool,
}

/// What a token is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// A word of the language.
    Keyword,
    /// Any other word.
    Name,
    /// A whole number, perhaps with `ms` or `s`.
    Number,
    /// A text in quotes.
    Text,
    /// An operator or a bracket.
    Sign,
    /// From `//` to the end of the line.
    Comment,
    /// What no script has: a strange character, or a text without its closing quote.
    Wrong,
}

impl Token {
    /// Where it stands.
    pub fn span(&self) -> Range<usize> {
        self.from as usize..self.to as usize
    }
    /// What is written.
    pub fn of<'a>(&self, text: &'a str) -> &'a str {
        text.get(self.span()).unwrap_or("")
    }
}

/// The words that no variable can be called.
pub const KEYWORDS: &[&str] = &[
    "and",
    "answered",
    "asked",
    "at",
    "break",
    "calm",
    "continue",
    "disk",
    "else",
    "fail",
    "false",
    "for",
    "from",
    "function",
    "ghost",
    "if",
    "in",
    "invariant",
    "let",
    "level",
    "me",
    "memory",
    "nodes",
    "none",
    "not",
    "on",
    "or",
    "peers",
    "refuse",
    "reply",
    "request",
    "return",
    "send",
    "show",
    "start",
    "stop",
    "timer",
    "to",
    "true",
    "while",
];

/// The longest first.
const SIGNS: &[&str] = &[
    "==", "!=", "<=", ">=", "+=", "-=", "..", "=", "<", ">", "+", "-", "*", "/", "%", "(", ")", "[", "]", "{", "}",
    ",", ":", ".", ";",
];

/// The tokens of a text, in order; between them are spaces.
pub fn tokens(text: &str) -> Vec<Token> {
    let mut all: Vec<Token> = Vec::new();
    let mut at = 0;
    let mut first = true;
    // Where lines end in LF, a text in quotes may hold a CR.
    let line_end = if text.contains('\n') { '\n' } else { '\r' };
    while let Some(c) = text[at..].chars().next() {
        if c.is_whitespace() {
            first |= is_line_end(c);
            at += c.len_utf8();
            continue;
        }
        let (kind, len) = token(&text[at..], c, line_end);
        all.push(Token { kind, from: at as u32, to: (at + len) as u32, first });
        first = false;
        at += len;
    }
    all
}

fn is_line_end(c: char) -> bool {
    matches!(c, '\n' | '\r')
}

/// The script with LF for each CR that ends a line alone. Every token keeps its place, and lines can be counted by LF.
pub(crate) fn with_line_feeds(text: &str) -> Cow<'_, str> {
    let mut alone =
        text.match_indices('\r').map(|(at, _)| at).filter(|at| !text[at + 1..].starts_with('\n')).peekable();
    if alone.peek().is_none() {
        return text.into();
    }
    let (all, mut unified) = (tokens(text), text.to_owned());
    for at in alone {
        let next = all.partition_point(|token| token.span().end <= at);
        if all.get(next).is_none_or(|token| !token.span().contains(&at)) {
            unified.replace_range(at..=at, "\n");
        }
    }
    unified.into()
}

fn token(rest: &str, c: char, line_end: char) -> (Kind, usize) {
    let up_to = |ends: fn(char) -> bool| rest.find(ends).unwrap_or(rest.len());
    if rest.starts_with("//") {
        return (Kind::Comment, up_to(is_line_end));
    }
    if is_letter(c) {
        let len = up_to(|c| !is_letter(c) && !unicode_ident::is_xid_continue(c));
        return (if KEYWORDS.contains(&&rest[..len]) { Kind::Keyword } else { Kind::Name }, len);
    }
    if c.is_ascii_digit() {
        return (Kind::Number, up_to(|c| !is_letter(c) && !c.is_ascii_digit()));
    }
    if c == '"' {
        return quoted(rest, line_end);
    }
    match SIGNS.iter().find(|sign| rest.starts_with(**sign)) {
        Some(sign) => (Kind::Sign, sign.len()),
        None => (Kind::Wrong, c.len_utf8()),
    }
}

/// Letters of any language: names may be Chinese.
fn is_letter(c: char) -> bool {
    c.is_alphabetic() || c == '_'
}

fn quoted(rest: &str, line_end: char) -> (Kind, usize) {
    let mut escaped = false;
    for (at, c) in rest.char_indices().skip(1) {
        match c {
            _ if c == line_end => return (Kind::Wrong, at),
            '"' if !escaped => return (Kind::Text, at + 1),
            _ => escaped = c == '\\' && !escaped,
        }
    }
    (Kind::Wrong, rest.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn kinds(text: &str) -> Vec<(Kind, &str)> {
        tokens(text).iter().map(|token| (token.kind, token.of(text))).collect()
    }

    #[test]
    fn any_text_has_tokens() {
        use Kind::{Comment, Keyword, Name, Number, Sign, Text, Wrong};
        assert_eq!(
            kinds("on 投票(t) { x1 = 150ms..3 } // so\n\"a\\\"b\""),
            [
                (Keyword, "on"),
                (Name, "投票"),
                (Sign, "("),
                (Name, "t"),
                (Sign, ")"),
                (Sign, "{"),
                (Name, "x1"),
                (Sign, "="),
                (Number, "150ms"),
                (Sign, ".."),
                (Number, "3"),
                (Sign, "}"),
                (Comment, "// so"),
                (Text, "\"a\\\"b\"")
            ]
        );
        assert_eq!(kinds("# \"open\nx"), [(Wrong, "#"), (Wrong, "\"open"), (Name, "x")]);
        assert_eq!(kinds("\"ends with \\"), [(Wrong, "\"ends with \\")]);
        assert_eq!(kinds(" \t\r\n"), []);
    }

    #[test]
    fn the_first_on_its_line_is_marked() {
        let firsts: Vec<_> = tokens("a b\n  c").iter().map(|token| token.first).collect();
        assert_eq!(firsts, [true, false, true]);
    }
}
