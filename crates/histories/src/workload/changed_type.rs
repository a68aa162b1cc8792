//! Finds values that came back with another type. The checkers take `3` and `"3"` for the same value.

use crate::anomaly::Violation;
use crate::formats::{Call, Value, packed_words};
use netsplit_text::{Bilingual, told};
use std::collections::BTreeMap;

/// An answer with a text that was only written as a number, or the other way round.
pub struct ChangedType<'a> {
    /// The indexes of the write and of the read.
    places: [usize; 2],
    line: u64,
    wrote: &'a Value,
    read: Value,
}

impl<'a> ChangedType<'a> {
    /// The first in a history.
    pub fn find(calls: &'a [Call]) -> Option<ChangedType<'a>> {
        let written: BTreeMap<&Value, usize> =
            calls.iter().enumerate().filter_map(|(place, call)| Some((written(call)?, place))).collect();
        let has_texts = written.keys().any(|value| matches!(value, Value::Text(_)));
        calls.iter().enumerate().find_map(|(place, call)| {
            let changed = |read: &Value| {
                let other = other_type(read).filter(|_| !written.contains_key(read))?;
                let (&wrote, &write) = written.get_key_value(&other)?;
                Some(ChangedType { places: [write, place], line: call.at.line, wrote, read: read.clone() })
            };
            let is_read = matches!(call.function.as_str(), "read" | "get" | "dequeue" | "drain") && !call.failed;
            let (_, said) = call.answer.as_ref().filter(|_| is_read)?;
            match (said, packed_words(said)) {
                (Value::List(all) | Value::Set(all), _) => all.iter().find_map(changed),
                // Most long reads have only numbers, as do their writes.
                (Value::Number(text), Some(_)) if !has_texts && !text.contains('"') => None,
                (_, Some(mut words)) => words.find_map(|word| {
                    changed(&word.parse().map_or_else(|_| Value::Text(word.trim_matches('"').to_owned()), Value::Int))
                }),
                (one, None) => changed(one),
            }
        })
    }

    /// For a workload that takes both for the same value.
    pub fn remark(self) -> Bilingual {
        let ChangedType { line, wrote, read, .. } = self;
        told!(
            "line {line}: {wrote} was written, but {read} came back; they are judged as the same value",
            "第 {line} 行：写入的是 {wrote}，读到的却是 {read}；二者按同一个值判定"
        )
    }

    /// For a workload that tells them apart.
    pub fn violation(self) -> Violation {
        let ChangedType { places, wrote, read, .. } = self;
        let sentence = told!("{wrote} was written, but {read} came back", "写入的是 {wrote}，读到的却是 {read}");
        Violation::new("wrong-type", sentence, places)
    }
}

fn written(call: &Call) -> Option<&Value> {
    match call.function.as_str() {
        "write" | "put" | "enqueue" | "add" | "broadcast" => Some(&call.value),
        "cas" => call.value.list()?.get(1),
        _ => None,
    }
}

/// The value that is written alike, with quotes or without them.
fn other_type(value: &Value) -> Option<Value> {
    match value {
        Value::Int(_) | Value::Number(_) | Value::Bool(_) => Some(Value::Text(value.plain())),
        Value::Text(text) => {
            let typed = text.parse().map(Value::Int).or_else(|_| text.parse().map(Value::Bool));
            Some(typed.unwrap_or_else(|_| Value::Number(text.clone()))).filter(|typed| typed.plain() == *text)
        }
        _ => None,
    }
}
