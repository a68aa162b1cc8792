//! Parses an intervention from a JavaScript object or from TOML, in the form of an entry of a scenario's timeline.

use netsplit_run::{Scenario, Tree, file};
use netsplit_sim::Intervention;
use serde_json::Value;

/// What to say of something that is neither.
pub const NOT_AN_ENTRY: &str =
    "an intervention is an object like { crash: \"n1\" }, or the same as TOML: crash = \"n1\"";

/// The intervention of a timeline entry. The file's own reader reads it, so that there is one language for both.
pub fn planned(scenario: &Scenario, entry: &str) -> Result<Intervention<Tree>, String> {
    let bare = Scenario { timeline: Vec::new(), workload: Vec::new(), expect: Vec::new(), ..scenario.clone() };
    let text = format!("{}\n[[timeline]]\nat = \"0s\"\n{entry}\n", file::print(&bare));
    // The line and column would be those of a text that nobody has seen.
    let mut timeline = file::parse(&text).map_err(|error| error.misread.to_string())?.timeline;
    match (timeline.pop(), timeline.is_empty()) {
        (Some(planned), true) => Ok(planned.what),
        _ => Err("one intervention at a time".to_owned()),
    }
}

/// An object as the lines of a TOML table.
pub fn toml(value: &Value) -> Option<String> {
    let lines: Option<Vec<String>> = value
        .as_object()?
        .iter()
        .map(|(key, value)| Some(format!("{} = {}", Value::from(key.as_str()), inline(value)?)))
        .collect();
    Some(lines?.join("\n"))
}

fn inline(value: &Value) -> Option<String> {
    match value {
        Value::Null => None,
        // TOML's basic strings escape what JSON's do.
        Value::Bool(_) | Value::String(_) => Some(value.to_string()),
        Value::Number(number) => {
            let whole = number.as_i64().or_else(|| number.as_f64().filter(|it| it.fract() == 0.0).map(|it| it as i64));
            whole.map(|whole| whole.to_string())
        }
        Value::Array(items) => {
            let items: Option<Vec<String>> = items.iter().map(inline).collect();
            Some(format!("[{}]", items?.join(", ")))
        }
        Value::Object(fields) => {
            let one =
                |(key, value): (&String, &Value)| Some(format!("{} = {}", Value::from(key.as_str()), inline(value)?));
            let fields: Option<Vec<String>> = fields.iter().map(one).collect();
            Some(format!("{{ {} }}", fields?.join(", ")))
        }
    }
}
