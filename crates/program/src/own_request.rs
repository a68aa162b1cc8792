//! The requests that users add to a test, such as `transfer(to: node)`. They go straight to a node, so no client waits for
//! them, and no history has them.

use crate::letter::HEADER;
use crate::own_invariant::is_name;
use netsplit_common::{Field, FieldKind, OpForm, words};
use netsplit_maelstrom::Body;
use netsplit_query::words::quoted;
use netsplit_sim::internal::draw_subset;
use netsplit_sim::{Bilingual, Dice, OpId, told};
use serde_json::{Map, Value, json};
use std::ops::Range;

/// What `number` stands for.
const NUMBERS: Range<i32> = 0..1_000;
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
    Number(Range<i32>),
}

impl RequestForm {
    /// Reads `NAME` or `NAME(FIELD: KIND, …)`.
    ///
    /// # Errors
    /// Names the part that is wrong, and what it can be.
    pub fn read(text: &str) -> Result<RequestForm, Bilingual> {
        let malformed = || {
            told!(
                "{} is no request. Write a name and up to {MOST_FIELDS} fields, such as \"compact\" or \"transfer(to: node)\"",
                "{} 不是请求。请写出名称和最多 {MOST_FIELDS} 个字段，例如 \"compact\" 或 \"transfer(to: node)\"",
                quoted(text)
            )
        };
        let (name, list) = text.trim().split_once('(').unwrap_or((text, ")"));
        let list = list.strip_suffix(')').ok_or_else(malformed)?;
        let mut form = RequestForm { name: name.trim().to_owned(), fields: Vec::new() };
        for entry in list.split(',').filter(|entry| !entry.trim().is_empty()) {
            let (field, kind) = entry.split_once(':').ok_or_else(malformed)?;
            let field = field.trim();
            if !is_name(field) || form.fields.len() == MOST_FIELDS {
                return Err(malformed());
            }
            if HEADER.contains(&field) || form.fields.iter().any(|(known, _)| known == field) {
                return Err(told!("the request has a field {field} already", "该请求已经有字段 {field}"));
            }
            form.fields.push((field.to_owned(), Argument::read(kind.trim())?));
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
                Argument::Number(range) => (&*range.start.to_string().leak(), FieldKind::Number),
            };
            fields.push(Field { name: name.leak(), sample, kind });
        }
        let name: &str = self.name.leak();
        OpForm { name, word: words(name, name), fields: fields.leak(), cluster: true }
    }
}

impl Argument {
    fn read(text: &str) -> Result<Argument, Bilingual> {
        let range =
            text.split_once("..").and_then(|(from, to)| Some(from.trim().parse().ok()?..to.trim().parse().ok()?));
        match (text, range) {
            ("node", _) => Ok(Argument::Node),
            ("nodes", _) => Ok(Argument::Nodes),
            ("number", _) => Ok(Argument::Number(NUMBERS)),
            (_, Some(range)) if !Range::<i32>::is_empty(&range) => Ok(Argument::Number(range)),
            _ => Err(told!(
                "a field cannot be {}. Write node, nodes, number, or a range such as 0..10, which means 0 to 9",
                "字段不能是 {}。请写 node、nodes、number，或 0..10 这样的范围（表示 0 到 9）",
                quoted(text)
            )),
        }
    }

    fn draw(&self, nodes: u32, dice: &mut Dice) -> Value {
        match self {
            Argument::Node => format!("n{}", dice.below(nodes.into())).into(),
            Argument::Nodes => draw_subset((0..nodes).map(|node| format!("n{node}")), dice).into(),
            Argument::Number(Range { start, end }) => {
                (i64::from(*start) + dice.below(end.abs_diff(*start).into()).cast_signed()).into()
            }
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
