//! Looks into the values of variables and messages, and prints them as a script would write them.

use super::{FieldShape, TreeStep};
use serde_json::Value;

/// The items of a list, or the values of a table.
pub(super) fn parts(value: &Value) -> impl Iterator<Item = &Value> {
    let fields = value.as_object().into_iter().flat_map(|fields| fields.values());
    value.as_array().into_iter().flatten().chain(fields)
}

/// The same, each with its index or key.
pub(super) fn named_parts(value: &Value) -> Vec<(TreeStep, &Value)> {
    match value {
        Value::Array(items) => (0..).map(TreeStep::Item).zip(items).collect(),
        Value::Object(fields) => fields.keys().cloned().map(TreeStep::Key).zip(fields.values()).collect(),
        _ => Vec::new(),
    }
}

/// The part at a path, or null.
pub fn part_at<'a>(mut value: &'a Value, path: &[TreeStep]) -> &'a Value {
    for step in path {
        value = match step {
            TreeStep::Key(name) => &value[name],
            TreeStep::Item(index) => &value[index],
        };
    }
    value
}

/// How many parts a value has, with itself.
pub(super) fn size(value: &Value) -> usize {
    1 + parts(value).map(size).sum::<usize>()
}

/// Whether a value is what a variable usually begins with.
pub(super) fn is_empty(value: &Value) -> bool {
    parts(value).next().is_none() && FieldShape::of(value).is_empty()
}

/// A text without its quotes, or else JSON. Keys of tables are texts, so `7` and `"7"` must compare equal.
pub(super) fn bare(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

/// Whether a value is a number or text, or has it anywhere within.
pub(super) fn contains(value: &Value, wanted: &str) -> bool {
    match value {
        Value::Array(_) | Value::Object(_) => parts(value).any(|part| contains(part, wanted)),
        _ => bare(value) == wanted,
    }
}

/// The name and the content of a case, such as a role or an operation: `{put: {key: "x"}}`.
pub(super) fn variant(value: &Value) -> Option<(&str, &Value)> {
    match value {
        Value::String(name) => Some((name, &Value::Null)),
        Value::Object(case) if case.len() == 1 => case.iter().next().map(|(name, content)| (name.as_str(), content)),
        _ => None,
    }
}

/// `pending[0].job`.
pub fn path_text(path: &[TreeStep]) -> String {
    let mut text = String::new();
    for step in path {
        match step {
            TreeStep::Key(name) if text.is_empty() => text += name,
            TreeStep::Key(name) if name.parse::<i64>().is_ok() => text += &format!("[{name}]"),
            TreeStep::Key(name) if is_word(name) => text += &format!(".{name}"),
            TreeStep::Key(name) => text += &format!("[{}]", Value::from(name.as_str())),
            TreeStep::Item(index) => text += &format!("[{index}]"),
        }
    }
    text
}

/// Whether a text needs no quotes as a key or as an argument of a request.
pub(super) fn is_word(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|letter| letter.is_alphanumeric() || letter == '_' || letter == '-')
}

/// The whole words of a text that fit into `room` characters. Only a word that is longer than that is cut.
pub(super) fn shortened(text: &str, room: usize) -> String {
    let Some((end, _)) = text.char_indices().nth(room) else { return text.to_owned() };
    let end = text[..end].rfind([' ', ',', ';']).unwrap_or(end);
    format!("{} …", &text[..end])
}

/// Prints values.
#[derive(Clone, Copy)]
pub struct Printer<'a> {
    /// The names of the nodes. Other texts are in quotes.
    pub(super) names: &'a [String],
    /// An item that is or holds one of these values is not left out.
    pub(super) kept: &'a [Value],
}

impl<'a> Printer<'a> {
    /// The characters that a value may take, roughly.
    const ROOM: usize = 64;
    /// Each level within a value gets half the room, down to this.
    const LEAST_ROOM: usize = 2;
    /// A table with so few fields is a record, and loses none.
    const MOST_FIELDS: usize = 6;
    /// A small number may be in every item, so only so many of those are kept.
    const MOST_KEPT: usize = 4;

    /// For a run whose nodes have these names.
    pub fn new(names: &'a [String]) -> Printer<'a> {
        Printer { names, kept: &[] }
    }

    /// A long list or table keeps its first parts and its last one.
    pub fn value(self, value: &Value) -> String {
        self.within(value, Self::ROOM)
    }

    fn within(self, value: &Value, room: usize) -> String {
        match value {
            Value::Null => "none".to_owned(),
            Value::String(name) if self.names.contains(name) => name.clone(),
            Value::String(text) => Value::from(shortened(text, Self::ROOM)).to_string(),
            Value::Array(_) => format!("[{}]", self.parts(value, room)),
            Value::Object(_) => format!("{{{}}}", self.parts(value, room)),
            other => other.to_string(),
        }
    }

    fn parts(self, value: &Value, room: usize) -> String {
        let all = named_parts(value);
        let is_record = value.is_object() && all.len() <= Self::MOST_FIELDS;
        let text = |(step, part): &(TreeStep, &Value)| match step {
            TreeStep::Key(name) => format!("{}: {}", shortened(name, Self::ROOM), self.within(part, room / 2)),
            TreeStep::Item(_) => self.within(part, room / 2),
        };
        let Some((last, others)) = all.split_last() else { return String::new() };
        if room <= Self::LEAST_ROOM && !self.keeps(value) {
            return "…".to_owned();
        }
        let last = text(last);
        let mut told = String::new();
        let mut is_full = false;
        let mut kept = 0;
        for part in others {
            let fits = |part: &str| told.is_empty() || told.len() + part.len() + last.len() <= room.max(Self::ROOM / 2);
            is_full = is_full || !is_record && !fits(&text(part));
            let is_kept = is_full && kept < Self::MOST_KEPT && self.keeps(part.1);
            kept += usize::from(is_kept);
            if !is_full || is_kept {
                told += &format!("{}, ", text(part));
            } else if !told.ends_with("…, ") {
                told += "…, ";
            }
        }
        told + &last
    }

    fn keeps(self, value: &Value) -> bool {
        self.kept.contains(value) || !self.kept.is_empty() && parts(value).any(|part| self.keeps(part))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn texts_are_in_quotes_and_nodes_are_not() {
        let printed = Printer::new(&["c2".to_owned()]).value(&json!({"by": "c2", "log": [1, null], "value": "c2 2"}));
        assert_eq!(printed, r#"{by: c2, log: [1, none], value: "c2 2"}"#);
    }

    #[test]
    fn an_ellipsis_spares_the_item_in_dispute() {
        let log = Value::from_iter((1_000..1_040).map(|value| json!({"term": 1, "value": value})));
        let printed = Printer { names: &[], kept: &[json!(1_020)] }.value(&log);
        assert_eq!(printed, "[{term: 1, value: 1000}, …, {term: 1, value: 1020}, …, {term: 1, value: 1039}]");
    }

    #[test]
    fn nothing_is_cut_within_a_word() {
        let printed = Printer::new(&[]).value(&json!((100_000..100_500).collect::<Vec<_>>()));
        assert!(printed.starts_with("[100000, 100001") && printed.ends_with("100006, …, 100499]"), "{printed}");
        assert_eq!(shortened("the leader is gone", 8), "the …");
    }
}
