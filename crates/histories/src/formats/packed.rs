//! Keeps long reads of sets as text. Each read repeats nearly all elements, and a parsed element takes 32 bytes.

use super::Value;
use std::borrow::Cow;

/// Shorter lists are left as they are.
const SHORTEST: usize = 64;

/// The elements of a read, as [`Value::plain`] writes them.
pub(crate) type Elements<'a> = Box<dyn Iterator<Item = Cow<'a, str>> + 'a>;

/// Replaces a long list or set, also one behind a key, by the [`Value::Number`] that prints like it. No number begins with a
/// bracket.
pub(super) fn pack(value: &mut Value) {
    let is_word = |element: &Value| match element {
        Value::Int(_) => true,
        Value::Text(text) => text.bytes().all(|byte| byte.is_ascii_graphic() && !b"\"\\".contains(&byte)),
        _ => false,
    };
    match value {
        Value::List(all) | Value::Set(all) if all.len() >= SHORTEST && all.iter().all(is_word) => {
            *value = Value::Number(value.to_string().into_boxed_str().into());
        }
        Value::List(pair) if pair.len() == 2 => pack(&mut pair[1]),
        _ => {}
    }
}

/// The elements of a packed list or set, as they are written.
pub(crate) fn words(value: &Value) -> Option<std::str::Split<'_, char>> {
    let Value::Number(text) = value else { return None };
    Some(text.strip_prefix('[').or(text.strip_prefix("#{"))?.strip_suffix([']', '}'])?.split(' '))
}

/// The elements of a list or a set, packed or not. Nil has none.
pub(super) fn elements(value: &Value) -> Option<Elements<'_>> {
    match value {
        Value::Nil => Some(Box::new(std::iter::empty())),
        Value::List(all) | Value::Set(all) => Some(Box::new(all.iter().map(|element| element.plain().into()))),
        packed => Some(Box::new(words(packed)?.map(|word| word.trim_matches('"').into()))),
    }
}
