//! What the cards of all stores have in common.

use netsplit_common::shared::kv::Text;
use netsplit_sim::card::{Value, Words, words};

pub(crate) const DATA: Words = words("data", "数据");
pub(crate) const ANSWERS: Words = words("replies", "收到响应");

/// A value, with its key if that is known. A tombstone is a grey `∅`.
pub(crate) fn value(key: Option<&Text>, value: Option<&Text>) -> Value {
    let text = value.map_or("∅", |text| text);
    let shown = key.map_or_else(|| Value::new(text), |key| Value::keyed(key, text));
    if value.is_some() { shown } else { shown.neutral() }
}
