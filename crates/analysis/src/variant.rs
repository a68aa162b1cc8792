//! Names a request or an answer that is given as JSON.

use serde_json::Value;

/// What an operation or an answer is called: the name of its variant.
pub fn variant_name(value: &Value) -> &str {
    match value {
        Value::String(name) => name,
        Value::Object(fields) => fields.keys().next().map_or("", String::as_str),
        _ => "",
    }
}
