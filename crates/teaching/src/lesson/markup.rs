//! Values in a lesson's text: `[[x=1]]` is settled, and `[[x=1?]]` is pending.

use netsplit_sim::card::Value;

/// A piece of a lesson's text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Piece<'a> {
    /// Words, with their Markdown.
    Text(&'a str),
    /// A value, which looks as it does in the picture.
    Value(Value),
}

/// Splits a text into words and values. Brackets in code, or without a partner, are words.
pub fn pieces(text: &str) -> Vec<Piece<'_>> {
    let (mut pieces, mut from) = (Vec::new(), 0);
    for (at, _) in text.match_indices("[[") {
        let in_code = text[..at].matches('`').count() % 2 == 1 && text[at..].contains('`');
        let inside = text[at + 2..].split_once("]]").map(|(inside, _)| inside);
        if let Some(inside) = inside.filter(|it| at >= from && !in_code && !it.is_empty() && !it.contains(['[', ']'])) {
            pieces.extend([Piece::Text(&text[from..at]), Piece::Value(value(inside))]);
            from = at + inside.len() + "[[]]".len();
        }
    }
    pieces.push(Piece::Text(&text[from..]));
    pieces
}

/// A text with its values as words, for where they cannot be drawn.
pub fn plain(text: &str) -> String {
    let word = |piece| match piece {
        Piece::Text(text) => text.to_owned(),
        Piece::Value(value) => value.to_string(),
    };
    pieces(text).into_iter().map(word).collect()
}

/// Splits a text at its pairs of backticks. Each part says whether it is code. A backtick without a partner is text.
pub fn code_spans(text: &str) -> Vec<(&str, bool)> {
    let (mut parts, mut rest) = (Vec::new(), text);
    while let Some((before, after)) = rest.split_once('`')
        && let Some((code, after)) = after.split_once('`')
    {
        parts.extend([(before, false), (code, true)]);
        rest = after;
    }
    parts.push((rest, false));
    parts
}

fn value(written: &str) -> Value {
    let pending = written.strip_suffix('?');
    let text = pending.unwrap_or(written);
    let value = text.split_once('=').map_or_else(|| Value::new(text), |(key, text)| Value::keyed(key, text));
    value.settled(pending.is_none())
}
