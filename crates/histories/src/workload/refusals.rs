//! Finds updates whose answer reads like a refusal. The checkers do not read that answer, and count the update as done.

use crate::formats::{Call, Value};
use netsplit_text::{Bilingual, told};

/// The operations whose answer has no meaning.
const UPDATES: [&str; 12] = [
    "write",
    "put",
    "append",
    "delete",
    "enqueue",
    "add",
    "broadcast",
    "remove",
    "increment",
    "inc",
    "decrement",
    "dec",
];
/// The operations that are refused by the answer `false`, and by no other.
const REFUSABLE: [&str; 5] = ["cas", "acquire", "lock", "release", "unlock"];

/// A remark on the first of them, with their number.
pub(super) fn counted_as_done(calls: &[Call]) -> Option<Bilingual> {
    let mut all = calls.iter().filter_map(|call| Some((call, ignored_refusal(call)?)));
    let (Call { at, function, .. }, answer) = all.next()?;
    let (line, count) = (at.line, 1 + all.count());
    Some(told!(
        "line {line}: this {function} was answered {answer}, but counts as done ({count} in all); if it did not take \
         place, write `\"failed\": true`, or the type `fail`",
        "第 {line} 行：此 {function} 的应答是 {answer}，但仍按已完成判定（共 {count} 个）；如果它没有发生，\
         请写 `\"failed\": true`，或使用类型 `fail`"
    ))
}

fn ignored_refusal(call: &Call) -> Option<&Value> {
    // An answer may repeat the value that was written, whatever that is.
    let (_, answer) = call.answer.as_ref().filter(|(_, answer)| !call.failed && *answer != call.value)?;
    let is_update = UPDATES.contains(&call.function.as_str());
    let is_ignored = match answer {
        Value::Bool(false) => is_update,
        Value::Text(word) | Value::Name(word) => {
            let words = ["false", "fail", "failed", "error", "refused", "timeout"];
            (is_update || REFUSABLE.contains(&call.function.as_str()))
                && words.iter().any(|known| word.eq_ignore_ascii_case(known))
        }
        _ => false,
    };
    is_ignored.then_some(answer)
}
