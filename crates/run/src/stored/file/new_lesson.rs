//! Writes the first version of a lesson about a scenario, for its author to change.

use super::print::{print, quoted};
use crate::gallery;
use crate::model::Scenario;

const STEPS: &str = r#"
[[step]]
text = "Say what to watch. The run then plays for a while."
for = "500ms"

[[step]]
text = "Say what has happened, and why."
"#;

/// A lesson's file with two steps. It names the scenario if the gallery has it, and else holds all of it.
pub fn new_lesson(scenario: &Scenario) -> String {
    let title = Some(&*scenario.prose.title).filter(|title| !title.is_empty()).unwrap_or("My lesson");
    let head = format!("title = {}\nabout = \"Say in one sentence what it teaches.\"\nminutes = 3\n", quoted(title));
    if gallery::find(&scenario.name).as_ref() == Some(scenario) {
        return format!("{head}scenario = {}\n{STEPS}", quoted(&scenario.name));
    }
    format!("{head}{STEPS}\n[scenario]\n{}", nested(&print(scenario)))
}

/// A printed scenario with all its tables below `scenario`.
fn nested(printed: &str) -> String {
    let mut in_text = false;
    let line = |line: &str| {
        let name = line.trim_start_matches('[');
        let brackets = &line[..line.len() - name.len()];
        let nested =
            if in_text || brackets.is_empty() { line.to_owned() } else { format!("{brackets}scenario.{name}") };
        // A text of several lines has these quotes at the end of its first and last line, and nowhere else.
        in_text ^= line.ends_with("'''");
        nested + "\n"
    };
    printed.lines().map(line).collect()
}
