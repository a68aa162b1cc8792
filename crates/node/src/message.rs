//! Maelstrom's messages as lines of JSON.

use base64::prelude::{BASE64_STANDARD, Engine};
use serde::de::Error as _;
use serde::{Deserialize, Serialize};
use serde_json::{Error, Map, Value};

pub(crate) type Object = Map<String, Value>;

/// The sender and the standard fields of a message. Keep it to reply later.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Header {
    /// The node, client or service that sent the message, such as `n1`, `c0` or `lin-kv`.
    pub src: String,
    /// The body's `type`. It is empty if the body has none.
    pub kind: String,
    /// The sender's number for a request.
    pub msg_id: Option<u64>,
    /// The number of the request that this message answers.
    pub in_reply_to: Option<u64>,
}

pub(crate) fn parse(line: &[u8]) -> Result<(Header, Object), Error> {
    let mut message: Object = serde_json::from_slice(line)?;
    let Some(Value::Object(body)) = message.remove("body") else {
        return Err(Error::custom("`body` must be an object"));
    };
    let header = Header {
        src: field(&message, "src")?,
        kind: field::<Option<String>>(&body, "type")?.unwrap_or_default(),
        msg_id: field(&body, "msg_id")?,
        in_reply_to: field(&body, "in_reply_to")?,
    };
    Ok((header, body))
}

/// Reads a field. A missing one counts as `null`.
pub(crate) fn field<'a, F: Deserialize<'a>>(object: &'a Object, name: &str) -> Result<F, Error> {
    F::deserialize(object.get(name).unwrap_or(&Value::Null))
        .map_err(|error| Error::custom(format!("`{name}`: {error}")))
}

/// Returns the bytes of a body that `bytes_body` made, and nothing for any other body.
pub(crate) fn bytes_of(body: &Object) -> Result<Option<Vec<u8>>, Error> {
    match (body.len(), body.get("type"), body.get("label"), body.get("bytes")) {
        (3, Some(_), Some(Value::String(_)), Some(Value::String(text))) => match BASE64_STANDARD.decode(text) {
            Ok(bytes) => Ok(Some(bytes)),
            Err(error) => Err(Error::custom(format!("`bytes` is not Base64 ({error})"))),
        },
        _ => Ok(None),
    }
}

pub(crate) fn bytes_body(kind: &str, label: &str, bytes: &[u8]) -> Object {
    let mut body = Object::new();
    body.insert("type".into(), kind.into());
    body.insert("label".into(), label.into());
    body.insert("bytes".into(), BASE64_STANDARD.encode(bytes).into());
    body
}

pub(crate) fn reply_body(request: &Header, mut body: Object) -> Object {
    body.entry("type").or_insert_with(|| format!("{}_ok", request.kind).into());
    if let Some(id) = request.msg_id {
        body.insert("in_reply_to".into(), id.into());
    }
    body
}

#[track_caller]
pub(crate) fn to_object(body: impl Serialize) -> Object {
    match serde_json::to_value(body) {
        Ok(Value::Object(fields)) => fields,
        Ok(Value::Null) => Object::new(),
        Ok(other) => panic!("a body must be a JSON object, not {other}. Give an enum #[serde(tag = \"type\")]"),
        Err(error) => panic!("the body cannot be written as JSON: {error}"),
    }
}

/// The message, with its line break.
pub(crate) fn to_line(src: &str, dest: &str, body: &Object) -> String {
    format!("{{\"src\":{},\"dest\":{},\"body\":{}}}\n", to_json(src), to_json(dest), to_json(body))
}

#[track_caller]
pub(crate) fn to_json(value: impl Serialize) -> String {
    serde_json::to_string(&value).expect("the value cannot be written as JSON")
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn a_reply_names_its_request_and_keeps_its_own_type() {
        let (request, _) = parse(br#"{"src":"c1","body":{"type":"add","msg_id":7}}"#).unwrap();
        assert_eq!(json!(reply_body(&request, to_object(()))), json!({ "type": "add_ok", "in_reply_to": 7 }));
        assert_eq!(reply_body(&request, to_object(json!({ "type": "error" })))["type"], "error");
    }

    #[test]
    fn bytes_travel_as_base64_and_other_bodies_are_not_taken_for_them() {
        let line = to_line("n0", "n1", &bytes_body("vote", "a\n\"b\"", &[0, 255]));
        let (_, mut body) = parse(line.as_bytes()).unwrap();
        assert_eq!(json!(body), json!({ "type": "vote", "label": "a\n\"b\"", "bytes": "AP8=" }));
        assert_eq!(bytes_of(&body).unwrap(), Some(vec![0, 255]));
        body.insert("term".into(), 1.into());
        assert_eq!(bytes_of(&body).unwrap(), None);
    }

    #[test]
    #[should_panic(expected = "must be a JSON object, not \"Ping\"")]
    fn a_body_that_is_no_object_is_refused() {
        to_object("Ping");
    }
}
