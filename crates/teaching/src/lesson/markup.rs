//! Values in a lesson's text: `[[x=1]]` is settled, and `[[x=1?]]` is pending.

use netsplit_sim::card::{Item, Value};

/// A piece of a lesson's text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Piece<'a> {
    /// Words, with their Markdown.
    Text(&'a str),
    /// A value, which looks as it does in the picture.
    Value(Value),
}

/// The words that a text writes as code, and its values.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Mentions {
    code: Vec<String>,
    values: Vec<Value>,
}

impl Mentions {
    /// Those of a text.
    pub fn of(text: &str) -> Mentions {
        let value = |piece| if let Piece::Value(value) = piece { Some(value) } else { None };
        let code = code_spans(text).into_iter().filter(|(_, is_code)| *is_code).map(|(word, _)| word.to_owned());
        Mentions { code: code.collect(), values: pieces(text).into_iter().filter_map(value).collect() }
    }

    /// Whether the text names a type of message.
    pub fn has_type(&self, name: &str) -> bool {
        self.code.iter().any(|word| word.eq_ignore_ascii_case(name))
    }

    /// Whether the text names one of the values among `items`.
    pub fn has_value(&self, items: &[Item]) -> bool {
        let is_named = |value: &Value| {
            self.values.iter().any(|it| it.text == value.text && (it.key.is_none() || it.key == value.key))
        };
        items.iter().flat_map(Item::parts).any(|item| matches!(item, Item::Value(value) if is_named(value)))
    }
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
