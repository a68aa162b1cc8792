//! Judges Maelstrom's `unique-ids`: no two answers of `generate` are equal.

use super::Finding;
use crate::anomaly::Violation;
use crate::formats::{self, Call, Mistake, Value};
use netsplit_text::told;
use std::collections::BTreeMap;

/// An identifier may be any value. A number differs from its text.
pub fn judge(calls: &[Call]) -> Result<Finding, Mistake> {
    if let Some(other) = calls.iter().find(|call| call.function != "generate") {
        return Err(formats::unknown(other, "generate"));
    }
    let mut given: BTreeMap<&Value, usize> = BTreeMap::new();
    for (place, call) in calls.iter().enumerate().filter(|(_, call)| !call.failed) {
        let Some((_, id)) = &call.answer else { continue };
        if let Some(first) = given.insert(id, place) {
            let sentence = told!("the identifier {id} was given out twice", "标识符 {id} 被分配了两次");
            return Ok(Finding::of(Err(Violation::new("duplicate", sentence, [first, place]))));
        }
    }
    Ok(Finding::of(Ok(())))
}
