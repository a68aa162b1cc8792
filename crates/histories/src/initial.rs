//! Supports keys that have an initial value. The checkers assume that a key starts empty, so the history is rewritten
//! with the initial value and "no value" swapped.

use crate::formats::Value;
use crate::kv::{ABSENT, Input, Key, Output};
use crate::transactions::Transaction;
use crate::transactions::register::Micro;
use crate::{KeyedOperation, Operation};
use std::collections::BTreeSet;

/// The same history where a key without a value is what held `initial`, and the other way round. Nothing may be appended.
pub(crate) fn without_initial(initial: &str, history: &mut [KeyedOperation<Key>]) {
    let rename = |text: &mut String| {
        if text == initial {
            ABSENT.clone_into(text);
        } else if text == ABSENT {
            initial.clone_into(text);
        }
    };
    for Operation { input: (_, input), answer, .. } in history {
        match input {
            Input::Put(text) => rename(text),
            Input::Delete => *input = Input::Put(initial.to_owned()),
            Input::Cas { expect, value } => [expect, value].into_iter().for_each(rename),
            Input::Get | Input::Append(_) => {}
        }
        if let Some((_, Output::Read(read))) = answer {
            *read = match read.take() {
                None => Some(initial.to_owned()),
                Some(text) => (text != initial).then_some(text),
            };
        }
    }
}

/// Makes reads of what was there at first reads of the first version: of `initial`, or of nil. Where that was also written,
/// nobody knows which of the two was read. Whether there is such a read.
pub(crate) fn begin_with(initial: Option<&str>, history: &mut [Transaction<Micro<Value, Value>>]) -> bool {
    let is_initial = |value: &Value| initial.map_or(*value == Value::Nil, |initial| value.plain() == initial);
    let operations = || history.iter().flat_map(|transaction| &transaction.operations);
    let again: BTreeSet<Value> = operations()
        .filter_map(|operation| match operation {
            Micro::Write(key, value) => is_initial(value).then(|| key.clone()),
            Micro::Read(..) => None,
        })
        .collect();
    let mut unclear = false;
    for operation in history.iter_mut().flat_map(|transaction| &mut transaction.operations) {
        let Micro::Read(key, Some(read)) = operation else { continue };
        let value = read.take().unwrap_or(Value::Nil);
        if !is_initial(&value) {
            *read = Some(value);
        } else if again.contains(key) {
            unclear = true;
            *operation = Micro::Read(key.clone(), None);
        }
    }
    unclear
}
