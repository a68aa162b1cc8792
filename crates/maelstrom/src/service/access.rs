//! The requests of the key-value services, and what each does to one value.

use crate::body::Body;
use crate::json;
use crate::outcome::{KEY_DOES_NOT_EXIST, MALFORMED_REQUEST, NOT_SUPPORTED, PRECONDITION_FAILED};
use std::sync::Arc;

/// The fields of an answer, as JSON without braces; or an error's code and text.
pub type Answer = Result<String, (u32, String)>;

/// A request for one key. Values are JSON as it was written.
pub struct Access<'a> {
    /// The same text for all spellings of the key.
    pub key: Arc<str>,
    action: Action<'a>,
}

enum Action<'a> {
    Read,
    Write(&'a str),
    Cas { from: &'a str, to: &'a str, creates: bool },
}

impl<'a> Access<'a> {
    pub fn parse(request: &'a Body) -> Result<Access<'a>, (u32, String)> {
        // Serialisers leave out what is null, so only the key is demanded.
        let value = |name| request.field(name).unwrap_or("null");
        let action = match request.kind().as_deref() {
            Some("read") => Action::Read,
            Some("write") => Action::Write(value("value")),
            Some("cas") => {
                Action::Cas { from: value("from"), to: value("to"), creates: value("create_if_not_exists") == "true" }
            }
            _ => return Err((NOT_SUPPORTED, "this service takes read, write and cas".to_owned())),
        };
        let key = request.field("key").ok_or_else(|| (MALFORMED_REQUEST, "the request has no key".to_owned()))?;
        Ok(Access { key: json::value(key).to_string().into(), action })
    }

    /// The answer, given the key's value; and the value that is written, if any.
    pub fn apply(&self, held: Option<&str>) -> (Answer, Option<&'a str>) {
        let written = |kind: &str, value| (Ok(format!(r#""type":"{kind}""#)), Some(value));
        match (&self.action, held) {
            (Action::Read, Some(held)) => (Ok(format!(r#""type":"read_ok","value":{held}"#)), None),
            (Action::Write(value), _) => written("write_ok", *value),
            (Action::Cas { to, creates: true, .. }, None) => written("cas_ok", *to),
            (Action::Cas { from, to, .. }, Some(held)) if are_equal(from, held) => written("cas_ok", *to),
            // Programs read the texts of errors, so both are Maelstrom's.
            (Action::Cas { from, .. }, Some(held)) => {
                let text = format!("current value {} is not {}", json::value(held), json::value(from));
                (Err((PRECONDITION_FAILED, text)), None)
            }
            (Action::Read | Action::Cas { .. }, None) => (Err((KEY_DOES_NOT_EXIST, "key does not exist".into())), None),
        }
    }
}

pub fn are_equal(one: &str, other: &str) -> bool {
    one == other || json::value(one) == json::value(other)
}
