//! Tells whether two files of a lab set the same exam.

use super::LabFile;
use netsplit_sim::digest::digest;
use netsplit_text::SharedSort;
use toml::de::{DeTable, DeValue};

/// The keys of a level that do not decide whether it is passed.
const IGNORED: [&str; 3] = ["title", "zh", "points"];

impl LabFile {
    /// A digest of `[test]` and the levels without titles and points. Browsers keep passed levels under it, so it is taken
    /// from the file: the parsed levels gain fields from release to release.
    pub fn exam_digest(&self) -> u64 {
        let document = DeTable::parse(&self.written).ok();
        let part = |key| Some(canonical(document.as_ref()?.get_ref().get(key)?.get_ref()));
        digest(["test", "level"].map(|key| part(key).unwrap_or_default()).concat().as_str())
    }
}

/// A value as a text that does not depend on comments, spaces, quotes or the order of keys.
fn canonical(value: &DeValue<'_>) -> String {
    match value {
        DeValue::String(text) => format!("'{text}'"),
        DeValue::Integer(number) => number.to_string(),
        DeValue::Float(number) => number.to_string(),
        DeValue::Boolean(is) => is.to_string(),
        DeValue::Datetime(time) => time.to_string(),
        DeValue::Array(items) => {
            format!("[{}]", items.iter().map(|item| canonical(item.get_ref())).collect::<Vec<_>>().join(","))
        }
        DeValue::Table(table) => {
            let options = table.iter().filter(|(key, _)| !IGNORED.contains(&&**key.get_ref()));
            let mut options: Vec<_> =
                options.map(|(key, value)| format!("{}={}", key.get_ref(), canonical(value.get_ref()))).collect();
            options.shared_sort();
            format!("{{{}}}", options.join(","))
        }
    }
}
