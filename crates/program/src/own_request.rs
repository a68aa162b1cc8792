//! The requests that users add to a test, such as `transfer(to: node)`. They go straight to a node, so no client waits for
//! them, and no history has them.
//!
//! `crates/run/src/program/additions.rs` plans these requests.

use crate::letter::HEADER;
use crate::own_invariant::is_name;
use netsplit_common::words::quoted;
use netsplit_common::{Field, FieldKind, OpForm, words};
use netsplit_maelstrom::Body;
use netsplit_sim::{Bilingual, Dice, OpId, draw_subset, told};
use serde_json::{Map, Value, json};
use std::ops::RangeInclusive;

/// What `number` stands for.
const NUMBERS: RangeInclusive<i64> = 0..=999;
/// Exams and scripts fill these in.
const PLACEHOLDERS: [&str; 5] = ["{n}", "{k}", "{last}", "{node}", "{nodes}"];
const MOST_FIELDS: usize = 8;
/// The set-up has the same sender, and smaller numbers.
const FIRST_MSG_ID: u64 = 100;

/// A kind of request that the user has added.
#[derive(Clone, Debug)]
pub struct RequestForm {
    /// The `type` of its messages.
    pub name: String,
    fields: Vec<(String, Argument)>,
}

#[derive(Clone, Debug)]
enum Argument {
    Node,
    Nodes,
    Number(RangeInclusive<i64>),
    /// Whole numbers, texts, `true` and `false`; at least one.
    OneOf(Vec<Value>),
}

impl RequestForm {
    /// Reads `NAME` or `NAME(FIELD: KIND, FIELD in VALUES, …)`.
    ///
    /// # Errors
    /// Names the part that is wrong, and what it can be.
    pub fn read(text: &str) -> Result<RequestForm, Bilingual> {
        let malformed = || {
            told!(
                "{} is no request. Write a name and up to {MOST_FIELDS} fields, such as \"compact\", \"transfer(to: node)\" or \"pay(token in 1..3)\"",
                "{} 不是请求。请写出名称和最多 {MOST_FIELDS} 个字段，例如 \"compact\"、\"transfer(to: node)\" 或 \"pay(token in 1..3)\"",
                quoted(text)
            )
        };
        let (name, list) = text.trim().split_once('(').unwrap_or((text, ")"));
        let list = list.strip_suffix(')').ok_or_else(malformed)?;
        let mut form = RequestForm { name: name.trim().to_owned(), fields: Vec::new() };
        for entry in entries(list) {
            let (field, rest) =
                entry.split_at(entry.find(|it: char| it == ':' || it.is_whitespace()).ok_or_else(malformed)?);
            if !is_name(field) || form.fields.len() == MOST_FIELDS {
                return Err(malformed());
            }
            if HEADER.contains(&field) || form.fields.iter().any(|(known, _)| known == field) {
                return Err(told!("the request has a field {field} already", "该请求已经有字段 {field}"));
            }
            let argument = match (rest.trim().strip_prefix(':'), rest.trim().strip_prefix("in")) {
                (Some(kind), _) => Argument::of_kind(kind.trim())?,
                (_, Some(values)) => Argument::of_values(values.trim())?,
                _ => return Err(malformed()),
            };
            form.fields.push((field.to_owned(), argument));
        }
        if is_name(&form.name) { Ok(form) } else { Err(malformed()) }
    }

    /// Such a request with random values, as a timeline has it.
    pub fn draw(&self, nodes: u32, dice: &mut Dice) -> Value {
        let fields: Value = self.fields.iter().map(|(name, kind)| (name, kind.draw(nodes, dice))).collect();
        json!({ &self.name: fields })
    }

    /// For the protocol's description, which is kept for good.
    pub(crate) fn leak(self) -> OpForm {
        let mut fields = Vec::new();
        for (name, argument) in self.fields {
            let (sample, kind) = match argument {
                Argument::Node => ("n0", FieldKind::Node),
                Argument::Nodes => ("n0", FieldKind::Nodes),
                Argument::Number(range) => (&*range.start().to_string().leak(), FieldKind::Number),
                Argument::OneOf(values) => {
                    let first = values[0].as_str().map_or_else(|| values[0].to_string(), str::to_owned);
                    (&*first.leak(), if values.iter().all(Value::is_i64) { FieldKind::Number } else { FieldKind::Text })
                }
            };
            fields.push(Field { name: name.leak(), sample, kind });
        }
        let name: &str = self.name.leak();
        OpForm { name, word: words(name, name), fields: fields.leak(), cluster: true }
    }
}

/// The parts of a list between its commas, leaving alone those in brackets and quotes.
fn entries(list: &str) -> Vec<&str> {
    let (mut all, mut start, mut depth) = (Vec::new(), 0, 0);
    let mut is_quoted = false;
    let mut letters = list.char_indices();
    while let Some((at, letter)) = letters.next() {
        match letter {
            '"' => is_quoted = !is_quoted,
            '\\' if is_quoted => drop(letters.next()),
            _ if is_quoted => {}
            '[' => depth += 1,
            ']' => depth -= 1,
            ',' if depth == 0 => {
                all.push(list[start..at].trim());
                start = at + 1;
            }
            _ => {}
        }
    }
    all.push(list[start..].trim());
    all.retain(|entry| !entry.is_empty());
    all
}

/// The two numbers of `1..20`.
fn bounds(text: &str) -> Option<(i64, i64)> {
    let (first, second) = text.split_once("..")?;
    Some((first.trim().parse().ok()?, second.trim().parse().ok()?))
}

impl Argument {
    /// Reads what follows a colon. There, a range leaves out its end.
    fn of_kind(text: &str) -> Result<Argument, Bilingual> {
        match (text, bounds(text)) {
            ("node", _) => Ok(Argument::Node),
            ("nodes", _) => Ok(Argument::Nodes),
            ("number", _) => Ok(Argument::Number(NUMBERS)),
            (_, Some((least, end))) if least < end => Ok(Argument::Number(least..=end - 1)),
            _ => Err(told!(
                "a field cannot be {}. Write node, nodes, number, or a range such as 0..10, which means 0 to 9. For a list, write `in` in place of the colon",
                "字段不能是 {}。请写 node、nodes、number，或 0..10 这样的范围（表示 0 到 9）。若是列表，请把冒号换成 `in`",
                quoted(text)
            )),
        }
    }

    /// Reads what follows `in`. There, a range includes its end, as in scripts and exams.
    fn of_values(text: &str) -> Result<Argument, Bilingual> {
        let is_plain = |value: &Value| value.is_i64() || value.is_string() || value.is_boolean();
        match (bounds(text), serde_json::from_str::<Vec<Value>>(text)) {
            (Some((least, most)), _) if least <= most => Ok(Argument::Number(least..=most)),
            (_, Ok(_)) if PLACEHOLDERS.iter().any(|it| text.contains(it)) => Err(told!(
                "{} has a placeholder, and only scripts have those. For a node, write `to: node`",
                "{} 含有占位符，而只有脚本才支持占位符。若要节点，请写 `to: node`",
                quoted(text)
            )),
            (_, Ok(values)) if !values.is_empty() && values.iter().all(is_plain) => Ok(Argument::OneOf(values)),
            _ => Err(told!(
                "a field cannot be in {}. Write a range such as 1..20, which includes 20, or a list of whole numbers, texts, true and false, such as [\"a\", \"b\"]",
                "字段不能取自 {}。请写 1..20 这样的范围（包含 20），或由整数、文本、true 和 false 组成的列表，如 [\"a\", \"b\"]",
                quoted(text)
            )),
        }
    }

    fn draw(&self, nodes: u32, dice: &mut Dice) -> Value {
        match self {
            Argument::Node => format!("n{}", dice.below(nodes.into())).into(),
            Argument::Nodes => draw_subset((0..nodes).map(|node| format!("n{node}")), dice).into(),
            Argument::Number(range) => {
                let count = range.end().abs_diff(*range.start()).saturating_add(1);
                range.start().saturating_add_unsigned(dice.below(count)).into()
            }
            Argument::OneOf(values) => dice.pick(values).cloned().unwrap_or_default(),
        }
    }
}

/// Marks the request of a timeline as the user's own. Its name cannot tell, because some workload may have that, too.
pub fn as_own(name: &str, request: &Value) -> Value {
    json!({ "own": { "name": name, "fields": request[name].as_object().cloned().unwrap_or_default() } })
}

/// One such request.
#[derive(Clone, Debug, serde::Deserialize)]
pub(crate) struct OwnRequest {
    pub name: String,
    pub fields: Map<String, Value>,
}

impl OwnRequest {
    pub fn body(&self, id: OpId) -> Body {
        let mut body = Value::Object(self.fields.clone());
        body["type"] = self.name.clone().into();
        body["msg_id"] = msg_id(id).into();
        Body::parse(&body.to_string()).expect("it is an object")
    }
}

pub(crate) fn msg_id(id: OpId) -> u64 {
    FIRST_MSG_ID + u64::from(id.0)
}
