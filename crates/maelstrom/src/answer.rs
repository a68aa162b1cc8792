//! Checks the shape of answers. Fields that nobody asked for are ignored.

use crate::body::Body;
use crate::choices::Workload;
use crate::json;
use crate::op::{Micro, Op};
use crate::outcome::Flaw;
use crate::settings::Test;

/// Whether a message's type is that of a successful answer to a request's type.
pub fn confirms(kind: Option<&str>, request: &str) -> bool {
    kind.and_then(|kind| kind.strip_suffix("_ok")) == Some(request)
}

/// Checks the fields of a successful answer to one of an operation's requests, which has the type `request`.
pub fn check(test: &Test, op: &Op, request: &str, answer: &Body) -> Result<(), Flaw> {
    let workload = test.workload;
    let field = |name| answer.field(name).ok_or(Flaw::Missing(name));
    let shaped = |name, like, fits: fn(&str) -> bool| fits(field(name)?).then_some(()).ok_or(Flaw::Shape(name, like));
    match op {
        Op::Echo(_) => field("echo").map(drop),
        Op::Generate if test.strict => shaped("id", r#"17 or "a17""#, |id| !id.starts_with(['[', '{', 'n', 't', 'f'])),
        Op::Get { .. } if test.strict => shaped("value", "7", is_integer),
        Op::Generate => field("id").map(drop),
        Op::Get { .. } => field("value").map(drop),
        Op::Read | Op::FinalRead => match workload {
            Some(Workload::Broadcast) => shaped("messages", "[1, 2]", is_list),
            Some(Workload::GSet) => shaped("value", "[1, 2]", is_list),
            _ => shaped("value", "7", is_integer),
        },
        Op::Send { .. } => shaped("offset", "7", is_integer),
        Op::Assign(_) => shaped("offsets", r#"{"KEY": OFFSET}"#, |offsets| is_map(offsets, is_integer)),
        Op::Poll | Op::FinalPoll(_) if request == "poll" => {
            shaped("msgs", r#"{"KEY": [[OFFSET, MESSAGE]]}"#, |logs| is_map(logs, is_log))
        }
        Op::Txn(asked) => check_transaction(workload, asked, field("txn")?),
        Op::Init | Op::Topology | Op::Broadcast(_) | Op::Insert(_) | Op::Add(_) => Ok(()),
        Op::Write { .. } | Op::Cas { .. } | Op::Poll | Op::FinalPoll(_) => Ok(()),
    }
}

fn is_integer(text: &str) -> bool {
    text.parse::<i64>().is_ok()
}

fn is_list(text: &str) -> bool {
    json::elements(text).is_some()
}

fn is_map(text: &str, fits: fn(&str) -> bool) -> bool {
    json::fields(text).is_some_and(|mut fields| fields.all(|(_, value)| fits(value)))
}

fn is_log(text: &str) -> bool {
    let is_record = |pair| json::tuple(pair).is_some_and(|[offset, _]| is_integer(offset));
    json::elements(text).is_some_and(|mut records| records.all(is_record))
}

fn check_transaction(workload: Option<Workload>, asked: &[Micro], text: &str) -> Result<(), Flaw> {
    let mut answered = json::elements(text).ok_or(Flaw::OtherTransaction)?;
    for part in asked {
        let [function, key, value] = answered.next().and_then(json::tuple).ok_or(Flaw::OtherTransaction)?;
        let (name, number, written) = part.parts();
        let keeps_value = written.is_none() || value.parse().ok() == written;
        if json::string(function).as_deref() != Some(name) || key.parse() != Ok(number) || !keeps_value {
            return Err(Flaw::OtherTransaction);
        }
        if written.is_none() && workload == Some(Workload::TxnListAppend) && !is_list(value) {
            return Err(Flaw::Shape("txn", r#"[["r", KEY, [1, 2]]]"#));
        }
    }
    answered.next().map_or(Ok(()), |_| Err(Flaw::OtherTransaction))
}
