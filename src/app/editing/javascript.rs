//! Cuts JavaScript into tokens, for colours, brackets and completion. It accepts any text, and decides nothing else: a `/` that it
//! takes for the wrong thing only spoils the colours of one line.

use netsplit_script::token::{Kind, Token};

const KEYWORDS: &str = "async await break case catch class const continue default delete do else export extends false finally \
                        for from function if import in instanceof let new null of return static super switch this throw true try \
                        typeof undefined var void while yield";
/// Globals that nodes often use.
const GLOBALS: &str = "clearInterval clearTimeout console Date JSON Map Math Object Promise Set setInterval setTimeout";
/// After these keywords a `/` divides.
const VALUES: [&str; 5] = ["false", "null", "this", "true", "undefined"];

/// The words that are offered whatever the text has.
pub(crate) fn vocabulary(_text: &str) -> Vec<String> {
    KEYWORDS.split_whitespace().chain(GLOBALS.split_whitespace()).map(str::to_owned).collect()
}

/// The tokens of a text. The `${` and the `}` in a template belong to its texts.
pub(crate) fn tokens(text: &str) -> Vec<Token> {
    let (mut tokens, mut at, mut first) = (Vec::<Token>::new(), 0, true);
    // For each open brace, whether it is a template's.
    let mut braces = Vec::new();
    let mut before: Option<Token> = None;
    while let Some(letter) = text[at..].chars().next() {
        let rest = &text[at..];
        if letter.is_whitespace() {
            (at, first) = (at + letter.len_utf8(), first || letter == '\n');
            continue;
        }
        let (kind, length) = match letter {
            '/' if rest.starts_with("//") => (Kind::Comment, rest.find('\n').unwrap_or(rest.len())),
            '/' if rest.starts_with("/*") => (Kind::Comment, rest[2..].find("*/").map_or(rest.len(), |end| end + 4)),
            '/' if !ends_value(before, text)
                && let Some(length) = pattern(rest) =>
            {
                (Kind::Text, length)
            }
            '"' | '\'' => (Kind::Text, quoted(rest, &[&rest[..1], "\n"])),
            '`' | '}' if letter == '`' || braces.pop() == Some(true) => {
                let length = quoted(rest, &["`", "${"]);
                braces.extend(rest[..length].ends_with("${").then_some(true));
                (Kind::Text, length)
            }
            '0'..='9' => (Kind::Number, length_of(rest, |it| it.is_ascii_alphanumeric() || "._".contains(it))),
            _ if is_in_name(letter) => {
                let word = &rest[..length_of(rest, is_in_name)];
                let is_property = text[..at].ends_with('.') && !text[..at].ends_with("...");
                let is_keyword = !is_property && KEYWORDS.split_whitespace().any(|it| it == word);
                (if is_keyword { Kind::Keyword } else { Kind::Name }, word.len())
            }
            _ => {
                braces.extend((letter == '{').then_some(false));
                (Kind::Sign, letter.len_utf8())
            }
        };
        let token = Token { kind, from: at as u32, to: (at + length) as u32, first };
        tokens.push(token);
        before = Some(token).filter(|_| kind != Kind::Comment).or(before);
        (at, first) = (at + length, false);
    }
    tokens
}

fn is_in_name(letter: char) -> bool {
    letter.is_alphanumeric() || "_$".contains(letter)
}

fn length_of(text: &str, belongs: impl Fn(char) -> bool) -> usize {
    text.find(|letter| !belongs(letter)).unwrap_or(text.len())
}

fn ends_value(token: Option<Token>, text: &str) -> bool {
    token.is_some_and(|token| match token.kind {
        Kind::Keyword => VALUES.contains(&token.of(text)),
        Kind::Sign => [")", "]", "}"].contains(&token.of(text)),
        _ => true,
    })
}

/// The length up to and with the first of these ends that no backslash escapes.
fn quoted(text: &str, ends: &[&str]) -> usize {
    let mut letters = text.char_indices().skip(1);
    while let Some((at, letter)) = letters.next() {
        if letter == '\\' {
            letters.next();
        } else if let Some(end) = ends.iter().find(|end| text[at..].starts_with(**end)) {
            return at + end.len();
        }
    }
    text.len()
}

/// The length of a regular expression, if its line ends it.
fn pattern(text: &str) -> Option<usize> {
    let (mut letters, mut is_in_class) = (text.char_indices().skip(1).take_while(|(_, it)| *it != '\n'), false);
    loop {
        match letters.next()? {
            (_, '\\') => drop(letters.next()),
            (_, bracket @ ('[' | ']')) => is_in_class = bracket == '[',
            (at, '/') if !is_in_class => return Some(at + 1),
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of_kind(text: &str, kind: Kind) -> Vec<&str> {
        tokens(text).iter().filter(|token| token.kind == kind).map(|token| token.of(text)).collect()
    }

    #[test]
    fn brackets_in_texts_patterns_and_comments_are_no_signs() {
        let text = "f('(', \"\\\"[\", /[/(]/, `{${ {a} }}`) /* ) */ // (\n(a / b) / c";
        assert_eq!(of_kind(text, Kind::Sign).concat(), "(,,,{})(/)/");
        assert_eq!(of_kind(text, Kind::Comment), ["/* ) */", "// ("]);
        assert_eq!(of_kind(text, Kind::Text)[3..], ["`{${", "}}`"]);
    }

    #[test]
    fn a_property_is_no_keyword() {
        assert_eq!(of_kind("await all.delete(...this.票, 1.5e3)", Kind::Keyword), ["await", "this"]);
    }

    #[test]
    fn every_beginning_of_a_text_is_covered_by_its_tokens() {
        let text = "let 票 = `a${'é\\é'}` + /\\é/ /* é */ }";
        for (end, _) in text.char_indices() {
            let all: String = tokens(&text[..end]).iter().map(|token| token.of(text)).collect();
            assert_eq!(all.replace(' ', ""), text[..end].replace(' ', ""));
        }
    }
}
