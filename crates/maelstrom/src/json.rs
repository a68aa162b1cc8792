//! Takes JSON apart as text, so that numbers of any size stay as they were written.
//!
//! The input must be valid JSON without white space around it; every part that comes out is, too.

use netsplit_histories::formats::Value;
use netsplit_text::SharedSort;
use serde::Deserialize;
use serde_json::value::RawValue;
use std::borrow::Cow;

/// Values that are nested deeper are compared as text.
const DEEPEST: usize = 32;

/// The values directly inside an array or an object, keys among them. Each is read only when it is asked for.
fn parts(mut rest: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        let next = rest.trim_start_matches([',', ':', ' ', '\t', '\r', '\n']);
        if next.is_empty() || next.starts_with([']', '}']) {
            return None;
        }
        let part = <&RawValue>::deserialize(&mut serde_json::Deserializer::from_str(next)).ok()?.get();
        rest = &next[part.len()..];
        Some(part)
    })
}

/// The elements of an array. `null` has none: that is how Go writes an empty slice.
pub fn elements(text: &str) -> Option<impl Iterator<Item = &str>> {
    text.strip_prefix('[').or((text == "null").then_some("")).map(parts)
}

/// The names and values of an object's fields. `null` has none.
pub fn fields(text: &str) -> Option<impl Iterator<Item = (Cow<'_, str>, &str)>> {
    let mut parts = text.strip_prefix('{').or((text == "null").then_some("")).map(parts)?;
    Some(std::iter::from_fn(move || Some((string(parts.next()?)?, parts.next()?))))
}

/// The value of an object's field; the last one, if the name stands twice.
pub fn field<'a>(text: &'a str, name: &str) -> Option<&'a str> {
    fields(text)?.filter(|(other, _)| other == name).last().map(|(_, value)| value)
}

/// The elements of an array that has exactly so many.
pub fn tuple<const N: usize>(text: &str) -> Option<[&str; N]> {
    elements(text)?.take(N + 1).collect::<Vec<&str>>().try_into().ok()
}

/// The content of a string. One that is no Unicode keeps its escapes.
pub fn string(text: &str) -> Option<Cow<'_, str>> {
    let inner = text.strip_prefix('"')?.strip_suffix('"')?;
    let unescaped = inner.contains('\\').then(|| serde_json::from_str(text).ok()).flatten();
    Some(unescaped.map_or(Cow::Borrowed(inner), Cow::Owned))
}

/// A text as a JSON string.
pub fn quoted(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}

/// Texts with commas between them.
pub fn joined<T: ToString>(items: impl IntoIterator<Item = T>) -> String {
    items.into_iter().map(|item| item.to_string()).collect::<Vec<String>>().join(",")
}

/// The value as the checkers take it. Two texts give equal values if they differ only in white space, escapes and the
/// order of fields.
pub fn value(text: &str) -> Value {
    nested(text, DEEPEST)
}

fn nested(text: &str, depth: usize) -> Value {
    match text.as_bytes() {
        b"null" => Value::Nil,
        b"true" | b"false" => Value::Bool(text == "true"),
        [b'"', ..] => Value::Text(string(text).unwrap_or_default().into_owned()),
        [b'[', ..] if depth > 0 => Value::List(parts(&text[1..]).map(|part| nested(part, depth - 1)).collect()),
        [b'{', ..] if depth > 0 => {
            let entry = |(name, part): (Cow<str>, &str)| (Value::Text(name.into_owned()), nested(part, depth - 1));
            let mut entries: Vec<(Value, Value)> = fields(text).into_iter().flatten().map(entry).collect();
            entries.shared_sort();
            Value::Map(entries)
        }
        _ => text.parse().map_or_else(|_| Value::Number(text.to_owned()), Value::Int),
    }
}

/// The beginning of any text, short enough for a sentence, without control characters.
pub fn excerpt(text: &str) -> String {
    const LONGEST: usize = 160;
    let mut characters = text.chars().map(|character| if character.is_control() { '\u{fffd}' } else { character });
    let beginning: String = characters.by_ref().take(LONGEST).collect();
    if characters.next().is_some() { beginning + "…" } else { beginning }
}
