//! Describes the state changes of an event.

use crate::locale::{Language, word};
use netsplit_analysis::why::{FieldChange, TreeStep};
use netsplit_script::PRINTED;

/// So many changes of an event are told; the inspector shows all.
const MOST_CHANGES: usize = 3;
/// Longer values are cut off: it is the inspector that shows them.
const LONGEST: usize = 36;

/// What a field was, and is.
pub(super) fn change(field: &str, was: &str, is: &str) -> String {
    format!("{field}: {was} → {is}")
}

/// What an event changed, in a line. That all of a node's state came or went is said by its start and its crash.
pub(crate) fn changed(changes: &[FieldChange], language: Language) -> String {
    let is_variable = |step: &TreeStep| !matches!(step, TreeStep::Key(key) if key == PRINTED);
    let told: Vec<&FieldChange> =
        changes.iter().filter(|change| change.field.path.first().is_some_and(is_variable)).collect();
    let words = |it: &&FieldChange| change(&it.field.name(), &brief(&it.was.to_string()), &brief(&it.is.to_string()));
    let mut parts: Vec<String> = told.iter().take(MOST_CHANGES).map(words).collect();
    if let Some(more) = told.len().checked_sub(MOST_CHANGES + 1) {
        parts.push(language.pick(word::changed_more(more + 1)));
    }
    parts.join(" · ")
}

fn brief(text: &str) -> String {
    if text.chars().count() <= LONGEST {
        return text.to_owned();
    }
    text.chars().take(LONGEST - 1).chain(['…']).collect()
}
