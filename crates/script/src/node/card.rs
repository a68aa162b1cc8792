//! What the picture shows of a script: variables as rows, and the fields of messages, requests and answers.
//!
//! Texts are data and have colours. Numbers are counters, except inside a list or a map and in a field called `value`.

use super::{Answer, Deployment, Disk, Letter, Request, ScriptNode};
use crate::design::NodeKind;
use crate::value::Value;
use netsplit_sim::card::{self, Card, Content, Item, Row, Topic, words};
use netsplit_sim::{Bilingual, told};
use netsplit_text::SharedSort;
use netsplit_text::words::shortened;

/// A card has at most so many rows.
const ROWS: usize = 4;
/// Longer texts are cut: no card has room for them.
const LONGEST: usize = 24;
/// Of a record or a list inside another value, at most so many parts are shown.
const MOST_PARTS: usize = 6;
/// Flags with these names make a message a yes or a no.
const ANSWERS: [&str; 6] = ["ok", "yes", "success", "granted", "accepted", "vote"];
/// Texts in fields with these names are grey. In a colour, the lease `L1` would seem to be the value 1.
const TOKENS: [&str; 2] = ["lease", "token"];
/// Messages with these names are heartbeats.
const HEARTBEATS: [&str; 2] = ["heartbeat", "alive"];

/// The variables that `show` names, or else the first ones. The role stands in the card's head.
fn shown(kind: &NodeKind) -> Vec<&'static str> {
    let mut names: Vec<_> = kind.shown.iter().map(|shown| shown.name).collect();
    if names.is_empty() {
        names = [kind.disk, kind.memory].concat();
    }
    names.into_iter().filter(|name| !["role", ""].contains(name)).take(ROWS).collect()
}

/// The card of a running node.
pub fn node(node: &ScriptNode) -> Card {
    let (kind, names) = (node.kind(), &node.deployment.names);
    let rows =
        shown(kind).into_iter().filter_map(|name| Some(row(name, node.value(name)?, kind.disk.contains(&name), names)));
    let stopped =
        node.mistake().map(|_| Row::new(words("stopped", "已停止"), [Item::no(words("mistake", "脚本出错"))]));
    asking(&node.deployment, kind, Card::new(stopped.into_iter().chain(rows).take(ROWS)))
}

/// The card of a crashed node: its disk variables, the shown ones first.
pub fn disk(deployment: &Deployment, disk: &Disk) -> Card {
    let kinds = &deployment.design.kinds;
    let kind = kinds.iter().find(|kind| kind.disk == disk.names).unwrap_or(&kinds[0]);
    let shown = shown(kind);
    let mut kept: Vec<_> = disk.names.iter().zip(&disk.values).filter(|(name, _)| !name.is_empty()).collect();
    kept.shared_sort_by_key(|(name, _)| shown.iter().position(|it| it == *name).unwrap_or(ROWS));
    let rows = kept.into_iter().take(ROWS).map(|(name, value)| row(name, value, true, &deployment.names));
    asking(deployment, kind, Card::new(rows))
}

/// With a row for the latest request, unless the node is of a kind that takes none.
fn asking(deployment: &Deployment, kind: &NodeKind, card: Card) -> Card {
    if deployment.design.declares_kinds && kind.requests.is_empty() { card } else { card.with_requests() }
}

/// Lists and maps on the disk are what replicas hold: logs and keys.
fn row(name: &str, value: &Value, is_durable: bool, names: &[Value]) -> Row {
    let row = match value {
        Value::List(_) if is_durable => {
            Row::log(same(name), 1, length(value) as u64, |index| item(&nth(value, index as usize - 1)))
        }
        Value::Map(_)
            if is_durable && datum(value).is_none() && pairs(value).all(|(key, it)| keyed(key, it).is_some()) =>
        {
            Row::keys(same(name), pairs(value).filter_map(|(key, it)| keyed(&key.named(names), it)))
        }
        _ => Row::new(same(name), items(name, value)),
    };
    match (name, value) {
        ("log", _) => Topic::Log.mark(row),
        ("term", Value::Number(term)) => Topic::Term(u64::try_from(*term).ok()).mark(row),
        ("term", Value::Text(term)) => Topic::Term(term.parse().ok()).mark(row),
        _ => row,
    }
}

pub fn content(letter: &Letter) -> Content {
    let mut fields: Vec<_> = letter.fields.iter().copied().zip(&letter.values).collect();
    let answer = fields.iter().position(|(name, value)| ANSWERS.contains(name) && matches!(value, Value::Bool(_)));
    let agrees = answer.map(|at| *fields.remove(at).1 == Value::Bool(true));
    let content = Content::new(phrase(fields)).heartbeat(HEARTBEATS.contains(&letter.name));
    match agrees {
        Some(agrees) => content.agreeing(agrees),
        None => content,
    }
}

pub fn request(request: &Request) -> Row {
    Row::new(same(request.name), phrase(request.given.iter().map(|(name, value)| (*name, value)).collect()))
}

pub fn answer(request: &Request, answer: &Answer) -> Vec<Item> {
    vec![match answer {
        Answer::Abandoned => Item::word(words("outcome unknown", "结果未知")),
        Answer::Ok => Item::yes(words("ok", "成功")),
        Answer::Value(value) => {
            let key = request.given.iter().find(|(name, _)| *name == "key");
            match key.and_then(|(_, key)| keyed(key, value)) {
                Some(pair) => pair.into(),
                None => return items("", &without_record(value)).collect(),
            }
        }
        Answer::Absent => Item::word(words("no value", "没有值")),
        Answer::CasFailed => Item::refusal(words("other value", "值不符")),
        Answer::Refused { reason } => Item::Refusal(same(&cut(reason))),
        Answer::Unsupported => Item::refusal(words("unsupported", "不支持")),
    }]
}

/// A transaction's `record` is for the checker: a card shows the rest of the answer.
fn without_record(answer: &Value) -> Value {
    let record = Value::text("record");
    match answer.pairs() {
        Some(all) if all.len() > 1 && all.get(&record).is_some() => Value::map(
            pairs(answer).filter(|(key, _)| **key != record).map(|(key, it)| (key.clone(), it.clone())).collect(),
        ),
        _ => answer.clone(),
    }
}

/// Fields one after the other: data first and bare, the others with their names.
fn phrase(mut fields: Vec<(&str, &Value)>) -> Vec<Item> {
    let field = |wanted| fields.iter().find(|(name, _)| *name == wanted).map(|(_, value)| *value);
    let pair = field("key").zip(field("value")).and_then(|(key, value)| keyed(key, value));
    fields.retain(|(name, _)| pair.is_none() || !["key", "value"].contains(name));
    let (mut data, mut named) = (Vec::from_iter(pair.map(Item::from)), Vec::new());
    for (name, value) in fields {
        match value {
            Value::Text(key) if name == "key" => data.push(Item::number(cut(key))),
            Value::Text(token) if TOKENS.contains(&name) => data.push(card::Value::new(cut(token)).neutral().into()),
            Value::Number(_) | Value::Bool(_) | Value::Node(_) | Value::Request(..) if name != "value" => {
                named.push(Item::group(std::iter::once(Item::Note(same(name))).chain(items(name, value))));
            }
            // Without its name, a list of nodes would say nothing.
            Value::List(_) if matches!(nth(value, 0), Value::Node(_)) => {
                let nodes = items(name, value).take(card::MOST_VALUES);
                named.push(Item::group(std::iter::once(Item::Note(same(name))).chain(nodes)));
            }
            _ => data.extend(items(name, value).take(card::MOST_VALUES)),
        }
    }
    data.extend(named);
    data
}

/// The items of a variable or a field. They are made one by one, so that a long list costs no more than a short one.
fn items<'a>(name: &str, value: &'a Value) -> Box<dyn Iterator<Item = Item> + 'a> {
    match value {
        Value::None => Box::new(std::iter::empty()),
        Value::Number(number) if name != "value" => Box::new(std::iter::once(Item::number(number))),
        Value::List(_) => Box::new((0..length(value)).map(move |at| item(&nth(value, at)))),
        Value::Map(_) if datum(value).is_none() => Box::new(pairs(value).map(|(key, it)| match keyed(key, it) {
            // A set is a map to `true`.
            _ if *it == Value::Bool(true) => item(key),
            // Only the picture knows what a node is called.
            _ if matches!(key, Value::Node(_)) => Item::group([item(key), item(it)]),
            Some(pair) => pair.into(),
            None => Item::group([Item::number(label(key)), item(it)]),
        })),
        _ => Box::new(std::iter::once(item(value))),
    }
}

/// A value as one item. A record shows its fields and a list its items, and the picture cuts what has no room.
fn item(value: &Value) -> Item {
    let is_numbers = matches!(value, Value::List(_)) && is_few_numbers(value);
    if length(value) == 0 || datum(value).is_some() || is_numbers {
        return part(value);
    }
    let count = length(value).min(MOST_PARTS);
    let rest = (length(value) > count).then(|| Item::Note(same("…")));
    let mut parts = Vec::new();
    if matches!(value, Value::List(_)) {
        parts.push(Item::Note(same("[")));
        parts.extend((0..count).map(|at| part(&nth(value, at))).chain(rest));
        parts.push(Item::Note(same("]")));
        return Item::Group(parts);
    }
    let is_set = pairs(value).take(count).all(|(_, it)| *it == Value::Bool(true));
    for (key, field) in pairs(value).take(count) {
        parts.push(if is_set || matches!(key, Value::Node(_)) { part(key) } else { Item::Note(same(&label(key))) });
        match field {
            _ if is_set => {}
            Value::Number(number) => parts.push(Item::number(number)),
            _ => parts.push(part(field)),
        }
    }
    parts.extend(rest);
    Item::Group(parts)
}

/// A value as a part of an item. A list or map is only hinted at, unless it is a few numbers.
fn part(value: &Value) -> Item {
    match (value, datum(value)) {
        (_, Some(datum)) => datum.into(),
        (Value::Node(node), _) => Item::Node(*node),
        (Value::Bool(true), _) => Item::yes(words("yes", "是")),
        (Value::Bool(false), _) => Item::note(words("no", "否")),
        (other, _) => Item::Note(same(&label(other))),
    }
}

/// A text or a number, or a record that has one under `value` or `entry`.
fn datum(value: &Value) -> Option<card::Value> {
    let field = |name: &str| value.pairs()?.get(&Value::text(name));
    match value {
        Value::Text(_) | Value::Number(_) => Some(card::Value::new(label(value))),
        Value::Map(_) => {
            let inner = field("value").or_else(|| field("entry"))?;
            let datum = field("key").map_or_else(|| datum(inner), |key| keyed(key, inner))?;
            Some(match field("term").map(label) {
                Some(term) => datum.in_term(&term).detailed(told!("term {term}", "任期 {term}")),
                None => datum,
            })
        }
        _ => None,
    }
}

fn keyed(key: &Value, value: &Value) -> Option<card::Value> {
    let mut datum = datum(value)?;
    datum.key = Some(label(key));
    Some(datum)
}

/// A short text for any value.
fn label(value: &Value) -> String {
    match value {
        Value::Text(text) => cut(text),
        Value::List(_) if !is_few_numbers(value) => "[…]".to_owned(),
        Value::Map(_) if length(value) > 0 => "{…}".to_owned(),
        other => other.to_string(),
    }
}

fn is_few_numbers(list: &Value) -> bool {
    const FEW: usize = 3;
    length(list) <= FEW && list.items().into_iter().flatten().all(|item| matches!(item, Value::Number(_)))
}

fn cut(text: &str) -> String {
    shortened(text, LONGEST)
}

fn pairs(value: &Value) -> impl Iterator<Item = (&Value, &Value)> {
    value.pairs().into_iter().flatten()
}

fn length(value: &Value) -> usize {
    value.length().unwrap_or(0)
}

fn nth(list: &Value, at: usize) -> Value {
    list.at(&Value::Number(at as i64)).unwrap_or_default()
}

/// A script's own word.
fn same(text: &str) -> Bilingual {
    Bilingual { en: text.to_owned(), zh: text.to_owned() }
}
