//! Finds the failed update whose value was read. The checkers leave failed operations out, so to them nobody wrote it.

use super::{Call, Value, packed};
use std::collections::BTreeSet;

/// The index of a failed update, and its value, if the operation at the index `read` found that value and no other update
/// can have given it. A compare-and-set that was answered `false` has failed, too.
pub fn failed_update(calls: &[Call], read: usize) -> Option<(usize, &Value)> {
    let reader = calls.get(read)?;
    let (answered, answer) = reader.answer.as_ref()?;
    let key = reader.key.as_ref().map(Value::plain);
    let found = match reader.function.as_str() {
        "cas" => reader.value.list()?.first()?,
        "contains" => &reader.value,
        _ => answer,
    };
    let whole = found.plain();
    let mut elements = BTreeSet::new();
    match (reader.function.as_str(), packed::elements(found)) {
        ("read" | "drain", Some(all)) => elements.extend(all.map(String::from)),
        _ => elements.extend([whole.clone()]),
    }

    let mut failed = Vec::new();
    let mut explained = BTreeSet::new();
    for (place, call) in calls.iter().enumerate() {
        if place == read || call.invoked > *answered || call.key.as_ref().map(Value::plain) != key {
            continue;
        }
        let (value, was_found) = match (call.function.as_str(), call.value.list()) {
            ("write" | "put", _) => (&call.value, call.value.plain() == whole),
            ("cas", Some([_, new])) => (new, new.plain() == whole),
            ("append", _) => (&call.value, whole.ends_with(&call.value.plain())),
            ("add" | "broadcast" | "enqueue", _) => (&call.value, elements.contains(&call.value.plain())),
            _ => continue,
        };
        if !was_found {
            continue;
        }
        let is_refused = call.function == "cas" && matches!(call.answer, Some((_, Value::Bool(false))));
        if call.failed || is_refused {
            failed.push((place, value));
        } else {
            explained.insert(value.plain());
        }
    }
    failed.into_iter().rfind(|(_, value)| !explained.contains(&value.plain()))
}
