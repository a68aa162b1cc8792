//! How an operation ends.

use crate::body::Body;
use crate::json;
use crate::op::Op;
use netsplit_text::{Bilingual, Localise, told};
use serde::Serialize;
use std::hash::{Hash, Hasher};

pub(crate) const NOT_SUPPORTED: u32 = 10;
pub(crate) const MALFORMED_REQUEST: u32 = 12;
pub(crate) const KEY_DOES_NOT_EXIST: u32 = 20;
pub(crate) const PRECONDITION_FAILED: u32 = 22;

/// Maelstrom's errors: code, name, and whether it is definite. All other codes are indefinite.
const ERRORS: [(u32, &str, bool); 11] = [
    (0, "timeout", false),
    (1, "node-not-found", true),
    (NOT_SUPPORTED, "not-supported", true),
    (11, "temporarily-unavailable", true),
    (MALFORMED_REQUEST, "malformed-request", true),
    (13, "crash", false),
    (14, "abort", true),
    (KEY_DOES_NOT_EXIST, "key-does-not-exist", true),
    (21, "key-already-exists", true),
    (PRECONDITION_FAILED, "precondition-failed", true),
    (30, "txn-conflict", true),
];

/// How an operation ended.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Outcome {
    /// It succeeded, with this answer.
    Ok(Body),
    /// A definite error: it did not happen, and never will.
    Failed(Body),
    /// An indefinite error: it may have happened, or happen later.
    Indefinite(Body),
    /// No answer came in time. That is indefinite too.
    Timeout,
    /// The answer has the wrong shape.
    Malformed(Body, Flaw),
    /// It was never begun, because no client was free to take it.
    Skipped,
}

/// What is wrong with an answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Flaw {
    /// Its type does not answer a request of this type.
    Kind(&'static str),
    /// It does not say which request it answers.
    NoReply,
    /// This field is missing.
    Missing(&'static str),
    /// The field is not like the example.
    Shape(&'static str, &'static str),
    /// It has another transaction than the request.
    OtherTransaction,
}

/// Without the example: a link keeps its hash when we reword one.
impl Hash for Flaw {
    fn hash<H: Hasher>(&self, state: &mut H) {
        match *self {
            Flaw::Kind(kind) => (0_u8, kind),
            Flaw::NoReply => (1, ""),
            Flaw::Missing(field) => (2, field),
            Flaw::Shape(field, _) => (3, field),
            Flaw::OtherTransaction => (4, ""),
        }
        .hash(state);
    }
}

impl Localise for Flaw {
    fn localise(&self) -> Bilingual {
        match self {
            Flaw::Kind(request) => {
                told!("its `type` must be {request}_ok or error", "其 `type` 必须是 {request}_ok 或 error")
            }
            Flaw::NoReply => told!(
                "it needs `in_reply_to` with the request's `msg_id`",
                "它需要 `in_reply_to`，其值为请求的 `msg_id`"
            ),
            Flaw::Missing(field) => told!("it has no `{field}`", "它缺少 `{field}`"),
            Flaw::Shape(field, like) => told!("its `{field}` must be like {like}", "其 `{field}` 必须形如 {like}"),
            Flaw::OtherTransaction => told!(
                "its `txn` must be the request's, with the values of the reads filled in",
                "其 `txn` 必须与请求一致，只填入读到的值"
            ),
        }
    }
}

fn code(error: &Body) -> Option<u32> {
    error.field("code")?.parse().ok()
}

fn known(error: &Body) -> Option<(u32, &'static str, bool)> {
    // Go leaves out a code of 0.
    let code = if error.field("code").is_some() { code(error)? } else { 0 };
    ERRORS.into_iter().find(|(other, ..)| *other == code)
}

impl Outcome {
    pub(crate) fn of_error(error: Body) -> Outcome {
        if known(&error).is_some_and(|(.., definite)| definite) {
            Outcome::Failed(error)
        } else {
            Outcome::Indefinite(error)
        }
    }

    /// Whether the operation succeeded.
    pub fn is_ok(&self) -> bool {
        matches!(self, Outcome::Ok(_))
    }

    /// Whether it is the definite error with this code.
    pub(crate) fn is_error(&self, wanted: u32) -> bool {
        matches!(self, Outcome::Failed(error) if code(error) == Some(wanted))
    }

    /// Whether the node did its job: the operation succeeded, or its error tells about the register's value.
    pub fn serves(&self, op: &Op) -> bool {
        match (self, op) {
            (Outcome::Failed(error), Op::Get { .. }) => code(error) == Some(KEY_DOES_NOT_EXIST),
            (Outcome::Failed(error), Op::Cas { .. }) => {
                matches!(code(error), Some(KEY_DOES_NOT_EXIST | PRECONDITION_FAILED))
            }
            _ => self.is_ok(),
        }
    }

    /// The outcome of an operation in a few words: the value that was read, `ok`, or the error.
    pub fn describe(&self, op: &Op) -> Bilingual {
        match self {
            Outcome::Ok(answer) => {
                let result = op.result_field(answer.field("messages").is_some()).and_then(|name| answer.field(name));
                result.map(json::excerpt).map_or_else(|| told!("ok", "成功"), |value| told!("{value}", "{value}"))
            }
            Outcome::Failed(error) | Outcome::Indefinite(error) => {
                let code = json::excerpt(error.field("code").unwrap_or("0"));
                let name = known(error).map(|(_, name, _)| format!(" ({name})")).unwrap_or_default();
                match error.field("text").and_then(json::string).map(|text| json::excerpt(&text)) {
                    Some(text) => told!("error {code}{name}: {text}", "错误 {code}{name}：{text}"),
                    None => told!("error {code}{name}", "错误 {code}{name}"),
                }
            }
            Outcome::Timeout => told!("timeout", "超时"),
            Outcome::Malformed(answer, flaw) => {
                let (flaw, answer) = (flaw.localise(), json::excerpt(answer.text()));
                told!([flaw], "malformed answer, {flaw}: {answer}", "响应格式有误，{flaw}：{answer}")
            }
            Outcome::Skipped => told!("skipped: no client was free", "已跳过：没有空闲的客户端"),
        }
    }
}
