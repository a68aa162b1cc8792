//! Cards and message contents for protocols that describe none, made from their serialised state.

use netsplit_protocols::any::AnyWorld;
use netsplit_run::StateNow;
use netsplit_run::state::tree;
use netsplit_sim::card::{Card, Content, Item, Row, Value, words};
use netsplit_sim::{Bilingual, NodeId};
use serde_json::Value as Json;

/// A card has at most so many rows.
const ROWS: usize = 4;
/// Fields with these names hold data, also where it is a number.
const DATA: [&str; 4] = ["value", "values", "data", "decision"];
/// Flags with these names say yes or no.
const ANSWERS: [&str; 6] = ["ok", "success", "granted", "accepted", "yes", "vote"];

/// The first fields of a node's state, the durable ones first. Role and headline stand in the card's head already.
pub(super) fn card(world: &dyn AnyWorld, node: NodeId, names: &[String]) -> Card {
    let headline = world.face(node).and_then(|face| face.headline).map(|(name, _)| name);
    let states = [Some(world.durable(node)), world.volatile(node)].into_iter().flatten();
    let mut rows = Vec::new();
    for state in states.map(|state| tree(state, names)) {
        match &state {
            Json::Object(fields) => {
                let shown = fields.iter().filter(|(name, _)| *name != "role" && Some(name.as_str()) != headline);
                rows.extend(shown.take(ROWS).map(|(name, value)| row(name, value)));
            }
            Json::Null => {}
            other => rows.push(row("state", other)),
        }
    }
    rows.truncate(ROWS);
    Card::new(rows).with_requests()
}

/// A node of a log: its clock vector and what it logged last.
pub(super) fn logged(state: StateNow) -> Card {
    let vector = Item::Vector(state.vector.into_iter().map(u64::from).collect());
    let said = state.volatile.as_ref().and_then(|fields| fields.get("event")?.as_str());
    let said = said.into_iter().flat_map(str::split_whitespace).map(Item::number);
    Card::new([Row::clock(words("clock", "时钟"), vector), Row::new(words("event", "事件"), said)])
}

/// The fields of a message. Its name is drawn anyway.
pub(super) fn content(message: &Json) -> Content {
    let body = variant(message).map_or(message, |(_, body)| body);
    let Json::Object(fields) = body else {
        return Content::new(if message.is_string() { Vec::new() } else { items("", body) });
    };
    let answer = fields.iter().find(|(name, value)| ANSWERS.contains(&name.as_str()) && value.is_boolean());
    let others = fields.iter().filter(|field| Some(*field) != answer);
    let content = Content::new(phrase(others));
    match answer {
        Some((_, agrees)) => content.agreeing(*agrees == Json::Bool(true)),
        None => content,
    }
}

/// An operation: its name, and its fields.
pub(super) fn request(op: &Json) -> Row {
    match (variant(op), op) {
        (Some((name, body)), _) => Row::new(same(name), items("value", body)),
        (None, Json::String(name)) => Row::new(same(name), []),
        (None, other) => Row::new(words("request", "请求"), items("value", other)),
    }
}

/// The answer to an operation.
pub(super) fn answer(ret: &Json) -> Vec<Item> {
    match ret {
        Json::Null => vec![Item::yes(words("done", "完成"))],
        Json::String(word) if word == "ok" => vec![Item::yes(words("ok", "成功"))],
        other => items("value", other),
    }
}

fn row(name: &str, value: &Json) -> Row {
    match value {
        Json::Array(entries) if name == "log" => {
            Row::log(same(name), 1, entries.len() as u64, |index| one("value", &entries[index as usize - 1]))
        }
        Json::Object(fields) if !fields.is_empty() && fields.values().all(|value| scalar(value).is_some()) => {
            Row::keys(same(name), fields.iter().filter_map(|(key, value)| Some(Value::keyed(key, scalar(value)?))))
        }
        other => Row::new(same(name), items(name, other)),
    }
}

/// The items of a field with this name.
fn items(name: &str, value: &Json) -> Vec<Item> {
    let counts = |entries: &[Json]| entries.iter().map(Json::as_u64).collect::<Option<Vec<u64>>>();
    match value {
        Json::Null => Vec::new(),
        Json::Bool(true) => vec![Item::yes(words("yes", "是"))],
        Json::Bool(false) => vec![Item::note(words("no", "否"))],
        Json::Number(number) if !DATA.contains(&name) => vec![Item::number(number)],
        Json::Number(number) => vec![Value::new(number).into()],
        Json::String(text) if is_node(text) => vec![Item::number(text)],
        Json::String(text) => vec![Value::new(text).into()],
        Json::Array(entries) => {
            match counts(entries).filter(|_| ["clock", "vector"].iter().any(|it| name.contains(it))) {
                Some(counts) => vec![Item::Vector(counts)],
                None => entries.iter().map(|entry| one(name, entry)).collect(),
            }
        }
        Json::Object(fields) => phrase(fields.iter()),
    }
}

/// A value as one item.
fn one(name: &str, value: &Json) -> Item {
    let mut items = items(name, value);
    if items.len() == 1 { items.remove(0) } else { Item::group(items.iter().flat_map(Item::parts).cloned()) }
}

/// Fields one after the other: data first and bare, the others with their names.
fn phrase<'a>(fields: impl Iterator<Item = (&'a String, &'a Json)> + Clone) -> Vec<Item> {
    let field = |wanted: &str| fields.clone().find(|(name, _)| *name == wanted).and_then(|(_, value)| scalar(value));
    let pair = field("key").zip(field("value")).map(|(key, value)| Item::from(Value::keyed(key, value)));
    let rest = fields.clone().filter(|(name, _)| pair.is_none() || !["key", "value"].contains(&name.as_str()));
    let (mut data, mut named) = (Vec::from_iter(pair.clone()), Vec::new());
    for (name, value) in rest {
        let items = items(name, value);
        if items.iter().all(|item| matches!(item, Item::Value(_) | Item::Vector(_))) {
            data.extend(items);
        } else {
            let parts = items.iter().flat_map(Item::parts).cloned();
            named.push(Item::group(std::iter::once(Item::Note(same(name))).chain(parts)));
        }
    }
    data.extend(named);
    data
}

/// The name and the fields of an enum's variant, as serde writes it.
fn variant(value: &Json) -> Option<(&String, &Json)> {
    value.as_object().filter(|fields| fields.len() == 1)?.iter().next()
}

fn scalar(value: &Json) -> Option<String> {
    match value {
        Json::String(text) => Some(text.clone()),
        Json::Number(_) | Json::Bool(_) => Some(value.to_string()),
        _ => None,
    }
}

/// Whether a text looks like a node's name: one letter and a number.
fn is_node(text: &str) -> bool {
    let number = text.strip_prefix(|letter: char| letter.is_ascii_lowercase());
    number.is_some_and(|number| !number.is_empty() && number.bytes().all(|digit| digit.is_ascii_digit()))
}

fn same(text: &str) -> Bilingual {
    Bilingual { en: text.to_owned(), zh: text.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn a_message_shows_its_data_first_and_whether_it_agrees() {
        let message = json!({ "Stored": { "key": "x", "value": 2, "round": 7, "ok": false } });
        assert_eq!(content(&message).text(&[]).en, "no, x=2 round 7");
        assert_eq!(content(&json!("Ping")), Content::default());
        assert_eq!(content(&json!({ "Hello": { "clock": [3, 0] } })).items, [Item::Vector(vec![3, 0])]);
    }

    #[test]
    fn logs_and_maps_become_rows_that_the_table_lines_up() {
        assert_eq!(
            row("log", &json!([{ "key": "x", "value": "1" }])),
            Row::log(same("log"), 1, 1, |_| Value::keyed("x", 1).into())
        );
        assert_eq!(row("store", &json!({ "x": 1 })), Row::keys(same("store"), [Value::keyed("x", 1)]));
    }

    #[test]
    fn requests_and_answers_need_no_description() {
        assert_eq!(request(&json!({ "add": { "value": 5 } })).text(&[]).en, "add 5");
        assert_eq!(answer(&json!("ok")), [Item::yes(words("ok", "成功"))]);
    }
}
