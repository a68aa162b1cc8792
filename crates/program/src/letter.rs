//! Maelstrom's messages on the engine's network, and what the picture shows of them.

use netsplit_maelstrom::{Address, Body, Message};
use netsplit_sim::card::{Content, Item, MOST_VALUES, Value};
use netsplit_sim::{Route, Shape, Tag};
use netsplit_wasi_types::shortened;
use serde::{Deserialize, Serialize, Serializer};
use serde_json::Value as Json;
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, PoisonError};

/// The fields that the picture leaves out.
pub(crate) const HEADER: [&str; 3] = ["type", "msg_id", "in_reply_to"];
/// The fields of a message of bytes.
const BYTES: &str = "bytes";
const LABEL: &str = "label";
/// The name of a message without a type that can serve as one.
const UNNAMED: &str = "message";
/// The names of types are kept for good, so there is a bound on how many, and how long.
const MOST_KINDS: usize = 4_096;
const LONGEST_KIND: usize = 40;
/// The picture shows so many characters of a value, and so many fields.
const LONGEST_VALUE: usize = 24;
const MOST_FIELDS: usize = 4;

/// A message with what is read from its body. A replay need not read it again.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub(crate) struct Envelope {
    pub message: Message,
    pub kind: Arc<str>,
    is_reply: bool,
}

/// A message in transit.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Letter {
    pub envelope: Envelope,
    pub route: Route,
}

impl Envelope {
    pub fn new(message: Message) -> Envelope {
        let is_name = |kind: &String| (1..=LONGEST_KIND).contains(&kind.len()) && !kind.contains(char::is_control);
        let kind = message.body.kind().filter(is_name).as_deref().unwrap_or(UNNAMED).into();
        Envelope { kind, is_reply: message.body.in_reply_to().is_some(), message }
    }
}

impl Letter {
    /// As in Maelstrom, partitions and loss are between nodes, and clients have no latency to speak of.
    pub fn new(sender: Address, envelope: Envelope) -> Letter {
        let route = match (sender, envelope.message.dest) {
            (Address::Client(_), _) | (_, Address::Client(_)) => Route::Local,
            (Address::Node(_), Address::Node(_)) => Route::Network,
            _ => Route::Reliable,
        };
        Letter { envelope, route }
    }

    pub fn tag(&self) -> Tag {
        let shape = match self.route {
            Route::Local => Shape::Client,
            _ if self.envelope.is_reply => Shape::Reply,
            _ => Shape::Request,
        };
        Tag { name: lasting(&self.envelope.kind), shape }
    }

    pub fn content(&self) -> Content {
        let body = &self.envelope.message.body;
        if body.field(BYTES).is_some()
            && let Some(text) = label(&fields(body))
        {
            let text = shortened(text, 2 * LONGEST_VALUE);
            return Content::new((!text.is_empty()).then(|| Item::note(netsplit_sim::told!("{text}", "{text}"))));
        }
        let content = Content::new(items(body));
        if &*self.envelope.kind == "error" { content.agreeing(false) } else { content }
    }
}

/// The body under the name of its type, as other protocols have their messages.
impl Serialize for Letter {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Envelope { message, kind, .. } = &self.envelope;
        serializer.collect_map([(kind, object(&message.body, if &**kind == UNNAMED { &[] } else { &HEADER[..1] }))])
    }
}

/// The text that stands for a message of bytes with these fields. Nothing for any other message.
pub fn label(fields: &Json) -> Option<&str> {
    fields.get(BYTES).and(fields[LABEL].as_str())
}

/// The fields of a body, without its header.
pub(crate) fn fields(body: &Body) -> Json {
    object(body, &HEADER)
}

pub(crate) fn object(body: &Body, without: &[&str]) -> Json {
    let value = |text: &str| serde_json::from_str(text).unwrap_or_else(|_| Json::from(text));
    body.fields().filter(|(name, _)| !without.contains(&&**name)).map(|(name, text)| (name, value(text))).collect()
}

/// The engine names messages by `&'static str`.
fn lasting(kind: &str) -> &'static str {
    static KINDS: Mutex<BTreeSet<&'static str>> = Mutex::new(BTreeSet::new());
    let mut kinds = KINDS.lock().unwrap_or_else(PoisonError::into_inner);
    match kinds.get(kind) {
        Some(known) => known,
        None if kinds.len() >= MOST_KINDS => UNNAMED,
        None => {
            let lasting = Box::leak(Box::<str>::from(kind));
            kinds.insert(lasting);
            lasting
        }
    }
}

/// The first fields of a body. A list that is the only field shows its elements, so that each has its colour.
pub(crate) fn items(body: &Body) -> Vec<Item> {
    let fields: Vec<_> = body.fields().filter(|(name, _)| !HEADER.contains(&&**name)).take(MOST_FIELDS).collect();
    if let [(_, only)] = fields[..]
        && let Some(elements) = elements(only)
    {
        return elements;
    }
    fields.into_iter().map(|(name, text)| Value::keyed(shortened(&name, LONGEST_VALUE), short(text)).into()).collect()
}

/// The elements of a list of plain values, with their number first if they are many.
fn elements(text: &str) -> Option<Vec<Item>> {
    let inner = text.strip_prefix('[')?.strip_suffix(']')?.trim();
    if inner.is_empty() || inner.contains(['[', '{', '"']) {
        return None;
    }
    let count = inner.split(',').count();
    let total = (count > MOST_FIELDS).then(|| Item::note(netsplit_sim::told!("{count} values", "{count} 个值")));
    let values = inner.split(',').map(|element| Value::new(short(element.trim())).into());
    // Some of the values would pass for all of them.
    let shown = if count < MOST_VALUES { count } else { 0 };
    Some(total.into_iter().chain(values.take(shown)).collect())
}

/// A JSON value in a few characters, without the quotes of a string.
pub(crate) fn short(json: &str) -> String {
    shortened(json.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or(json), LONGEST_VALUE)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn letter(body: &str) -> Letter {
        let (src, body) = (Address::Node(0), Body::parse(body).expect("an object"));
        Letter::new(src, Envelope::new(Message { src, dest: Address::Node(1), body }))
    }

    #[test]
    fn a_message_shows_its_type_and_its_content() {
        let shown = |body| (letter(body).tag().name, letter(body).content().text(&[]).en);
        assert_eq!(shown(r#"{"type":"put","msg_id":1,"key":"a","to":[1]}"#), ("put", "key=a to=[1]".into()));
        assert_eq!(shown(r#"{"type":"gossip","all":[1, 2,3,4,5]}"#), ("gossip", "5 values 1 2 3 4 5".into()));
        assert_eq!(shown(r#"{"type":"error","in_reply_to":1,"code":11}"#), ("error", "no, code=11".into()));
        assert_eq!(shown(r#"{"type":"vote","label":"term 2","bytes":"CAU="}"#), ("vote", "term 2".into()));
        assert_eq!(shown(r#"{"type":7,"all":[]}"#), (UNNAMED, "all=[]".into()));
    }

    #[test]
    fn a_message_is_serialised_under_its_type() {
        let json = serde_json::to_string(&letter(r#"{"type":"put","huge":1e999,"key":[1]}"#)).expect("JSON");
        assert_eq!(json, r#"{"put":{"huge":"1e999","key":[1]}}"#);
    }
}
