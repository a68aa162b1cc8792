//! Estimates of memory, for budgets. They count what a usual allocator takes, not only what was asked of it.

use crate::formats::Value;

/// The bytes that an allocation of this size takes.
pub(crate) fn heap(bytes: usize) -> usize {
    if bytes == 0 { 0 } else { (bytes + 8).next_multiple_of(16).max(32) }
}

/// The bytes that a value takes on the heap.
pub(crate) fn value(of: &Value) -> usize {
    match of {
        Value::Nil | Value::Bool(_) | Value::Int(_) => 0,
        Value::Number(text) | Value::Text(text) | Value::Name(text) => heap(text.len()),
        Value::List(all) | Value::Set(all) => heap(size_of_val(all.as_slice())) + all.iter().map(value).sum::<usize>(),
        Value::Map(all) => {
            heap(size_of_val(all.as_slice())) + all.iter().map(|(key, entry)| value(key) + value(entry)).sum::<usize>()
        }
    }
}
