//! Names the option of `netsplit check` that may be missing when a history fails.

use crate::args::{CheckArgs, Levels};
use crate::explain::{found, wrote};
use netsplit_histories::formats::{Call, Contents, Value};
use netsplit_histories::object::Object;
use netsplit_histories::workload::{History, Options, Promise, Workload};
use std::collections::{BTreeMap, BTreeSet};

/// What to try next, if anything.
pub fn after_failure(how: &CheckArgs, model: Workload, history: &History, options: &Options) -> Option<String> {
    let object = model.object()?;
    if object.takes_initial() && how.initial.is_none() {
        return initial(object, history.contents());
    }
    let unasked = matches!(how.level, Levels::Usual) && model.usual_promise() != Promise::CONVERGENT;
    let converges = || model.judge(Promise::CONVERGENT, history, options).is_ok_and(|it| it.holds() == Some(true));
    (unasked && matches!(object, Object::Set | Object::Counter) && converges())
        .then(|| "the final reads are right. If the system promises no more, say so: --level convergent".to_owned())
}

/// A read or a write of a whole value.
struct Access<'a> {
    call: &'a Call,
    key: Option<&'a Value>,
    value: &'a Value,
    writes: bool,
}

fn accesses(call: &Call) -> Vec<Access<'_>> {
    let answer = call.answer.as_ref().filter(|_| !call.failed).map(|(_, said)| said);
    if call.function != "txn" {
        let access = |value, writes| Access { call, key: call.key.as_ref(), value, writes };
        let succeeded = answer.is_some_and(|said| call.function != "cas" || *said != Value::Bool(false));
        let read = found(call).filter(|_| succeeded).map(|value| access(value, false));
        return read.into_iter().chain(wrote(call).map(|value| access(value, true))).collect();
    }
    let parts = answer.unwrap_or(&call.value).list().unwrap_or_default();
    let accesses = parts.iter().filter_map(|part| match part.list()? {
        [function, key, value] => {
            Some(Access { call, key: Some(key), value, writes: function.plain().starts_with('w') })
        }
        _ => None,
    });
    accesses.collect()
}

/// A value that nobody wrote, read before any write of its key was answered, may have been there at first.
fn initial(object: Object, contents: &Contents) -> Option<String> {
    if contents.calls.iter().any(|call| call.function == "append") {
        return None;
    }
    let all = || contents.calls.iter().flat_map(accesses);
    let (mut written, mut first_answers) = (BTreeSet::new(), BTreeMap::new());
    for Access { call, key, value, .. } in all().filter(|access| access.writes) {
        written.insert((key, value.plain()));
        if let Some((when, _)) = call.answer.as_ref().filter(|_| !call.failed) {
            let first = first_answers.entry(key).or_insert(*when);
            *first = (*first).min(*when);
        }
    }
    let is_usual = |value: &Value| *value == Value::Nil || object == Object::Kv && value.plain().is_empty();
    let Access { call, value, .. } = all().find(|Access { call, key, value, writes }| {
        let is_early = first_answers.get(key).is_none_or(|first| *first > call.invoked);
        !writes && is_early && !is_usual(value) && !written.contains(&(*key, value.plain()))
    })?;
    let client = contents.names.client(call.process);
    Some(format!(
        "{client} read {value}, which nobody wrote. If that was the value at first, say so: --initial {}",
        value.plain()
    ))
}
