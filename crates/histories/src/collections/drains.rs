//! A queue's `drain` dequeues until it finds nothing, and returns all values. It is judged as those dequeues.

use crate::formats::{Call, Mistake, Value};
use crate::verdict::Verdict;
use std::collections::{BTreeMap, BTreeSet};

/// Operations, and for each the index of the one that it came from.
type Expanded = (Vec<Call>, Vec<usize>);

/// The history with dequeues in place of each drain; `None` if it has no drain.
pub fn expand(calls: &[Call]) -> Result<Option<Expanded>, Mistake> {
    let drains = || calls.iter().filter(|call| call.function == "drain");
    let Some(longest) = drains().map(|drain| drained(drain).map_or(0, <[Value]>::len)).max() else { return Ok(None) };
    // Makes room between two events for all dequeues of a drain.
    let scale = 2 * longest as u64 + 4;
    let mut left = left_over(calls);
    let mut by_time: Vec<usize> = (0..calls.len()).collect();
    by_time.sort_by_key(|place| calls[*place].invoked);
    let (mut expanded, mut places) = (Vec::new(), Vec::new());
    for place in by_time {
        let call = &calls[place];
        let invoked = call.invoked.saturating_mul(scale);
        let answered = call.answer.as_ref().map(|(when, _)| when.saturating_mul(scale));
        let like = |function: &str, invoked, answer| {
            let (key, value) = (call.key.clone(), call.value.clone());
            Call { function: function.to_owned(), key, value, invoked, answer, ..*call }
        };
        match (call.function.as_str(), answered) {
            ("drain", Some(answered)) => {
                let values = drained(call)?;
                // If another event falls within the drain, nobody knows which dequeues came before that event.
                let undisturbed = answered.saturating_sub(invoked) == scale;
                for (nth, value) in (0..).zip(values.iter().chain([&Value::Nil])) {
                    let from = invoked.saturating_add(2 * nth);
                    let to = if undisturbed { from } else { answered.saturating_add(2 * nth) }.saturating_add(1);
                    expanded.push(Call { value: Value::Nil, ..like("dequeue", from, Some((to, value.clone()))) });
                }
            }
            // The first pending drain can have taken everything that nobody else took.
            ("drain", None) => {
                let count = left.remove(&call.key).unwrap_or(0);
                expanded.extend((0..count).map(|_| like("dequeue", invoked, None)));
            }
            (function, _) => {
                let answer = answered.zip(call.answer.as_ref().map(|(_, said)| said.clone()));
                expanded.push(like(function, invoked, answer));
            }
        }
        places.resize(expanded.len(), place);
    }
    Ok(Some((expanded, places)))
}

/// The values that a drain returned.
fn drained(drain: &Call) -> Result<&[Value], Mistake> {
    match drain.answer.as_ref().map(|(_, said)| said) {
        None | Some(Value::Nil) => Ok(&[]),
        Some(Value::List(values)) => Ok(values),
        Some(other) => Err(Mistake::new(drain.at, format!("drain of {other}"), "a list of the values, in their order")),
    }
}

/// By key, how many more values were enqueued than are known to be dequeued.
fn left_over(calls: &[Call]) -> BTreeMap<&Option<Value>, i64> {
    let mut left = BTreeMap::new();
    for call in calls {
        *left.entry(&call.key).or_default() += match (call.function.as_str(), &call.answer) {
            ("enqueue", _) => 1,
            ("dequeue", Some((_, said))) => -i64::from(*said != Value::Nil),
            ("drain", _) => -(drained(call).map_or(0, <[Value]>::len) as i64),
            _ => 0,
        };
    }
    left
}

/// Names each drain once, where its first dequeue stands.
pub fn collapse(mut verdict: Verdict) -> Verdict {
    let once = |places: &mut Vec<usize>| {
        let mut seen = BTreeSet::new();
        places.retain(|place| seen.insert(*place));
    };
    match &mut verdict {
        Verdict::Holds { order } => order.iter_mut().for_each(once),
        Verdict::Fails(refutation) => [&mut refutation.minimal, &mut refutation.longest].into_iter().for_each(once),
        Verdict::Unknown(_) => {}
    }
    verdict
}
