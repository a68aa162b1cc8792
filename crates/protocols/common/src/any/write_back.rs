//! Read-modify-write requests for any protocol: a client reads a number and writes it back, less one. The placeholder
//! [`ONE_LESS`] stands for the number until it is known.

use crate::Entry;
use netsplit_sim::{ErasedSerialize, Intervention, Protocol, WriteBack};
use serde_json::Value;

/// In an operation of a closed loop: the number that the client has just read, less one.
pub const ONE_LESS: &str = "{read-1}";

/// Whether a request contains the placeholder.
pub(super) fn depends(what: &Intervention<Value>) -> bool {
    fn has(op: &Value) -> bool {
        match op {
            Value::String(text) => text.contains(ONE_LESS),
            Value::Array(items) => items.iter().any(has),
            Value::Object(fields) => fields.values().any(has),
            _ => false,
        }
    }
    matches!(what, Intervention::Invoke(_, op) if has(op))
}

/// The [`WriteBack`] of a protocol; `which` marks the requests that contain the placeholder.
pub(super) fn of<P: Entry>(which: Vec<Vec<bool>>) -> WriteBack<P> {
    WriteBack { which, number: |ret| number(ret), ask: ask::<P> }
}

/// The number in an answer. Zero counts as no number, because it cannot be decremented.
fn number(ret: &dyn ErasedSerialize) -> Option<u64> {
    let told = serde_json::to_value(ret).ok()?;
    told.get("value")?.as_str()?.parse().ok().filter(|number| *number > 0)
}

fn ask<P: Entry>(what: &Intervention<P::Op>, number: u64) -> Intervention<<P as Protocol>::Op> {
    if let Intervention::Invoke(target, op) = what
        && let Ok(op) = filled_in(op, number).and_then(serde_json::from_value)
    {
        return Intervention::Invoke(target.clone(), op);
    }
    what.clone()
}

fn filled_in(op: &dyn ErasedSerialize, number: u64) -> Result<Value, serde_json::Error> {
    fn fill_in(op: &mut Value, less: &str) {
        match op {
            Value::String(text) => *text = text.replace(ONE_LESS, less),
            Value::Array(items) => items.iter_mut().for_each(|item| fill_in(item, less)),
            Value::Object(fields) => fields.values_mut().for_each(|value| fill_in(value, less)),
            _ => {}
        }
    }
    let mut op = serde_json::to_value(op)?;
    fill_in(&mut op, &(number - 1).to_string());
    Ok(op)
}
