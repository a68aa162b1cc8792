//! The pieces that cards and messages are made of.

use crate::{Bilingual, Localise, NodeId, Span, told};
use netsplit_text::words;
use std::fmt::Display;

/// One piece of a card or a message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Item {
    /// Data that the protocol stores or decides. Only values have colours.
    Value(Value),
    /// A figure or a word that matters: `2`, `prepared`.
    Text(Bilingual),
    /// Words between the things that matter, in grey: `in 1`, `not yet`.
    Note(Bilingual),
    /// A good outcome, with a tick: `ok`, `commit`.
    Yes(Bilingual),
    /// A failure, in red and with a cross: `blocked`, `stale`.
    No(Bilingual),
    /// A no that is part of the protocol: `abort`, `no leader`. It is not red, because only a checker can say that an answer is wrong.
    Refusal(Bilingual),
    /// A node's name.
    Node(NodeId),
    /// A clock vector or a version vector, by node id. Missing entries at the end are drawn as zeros.
    Vector(Vec<u64>),
    /// The answers that a node has collected.
    Votes {
        /// Who has answered.
        from: Vec<NodeId>,
        /// How many answers are enough.
        needed: usize,
    },
    /// A bar that is filled to `value` out of `of`.
    Bar {
        /// How much there is.
        value: u64,
        /// How much fills the bar.
        of: u64,
    },
    /// A length of time. It may grow between events, and is never marked as changed.
    Span(Span),
    /// Items that are shown together or not at all: `n3 via n2`.
    Group(Vec<Item>),
}

impl Item {
    /// [`Item::Text`] that is the same in every language.
    pub fn number(number: impl Display) -> Item {
        let en = number.to_string();
        Item::Text(Bilingual { zh: en.clone(), en })
    }
    /// [`Item::Text`].
    pub fn word(text: impl Localise) -> Item {
        Item::Text(text.localise())
    }
    /// [`Item::Note`].
    pub fn note(text: impl Localise) -> Item {
        Item::Note(text.localise())
    }
    /// [`Item::Yes`].
    pub fn yes(text: impl Localise) -> Item {
        Item::Yes(text.localise())
    }
    /// [`Item::No`].
    pub fn no(text: impl Localise) -> Item {
        Item::No(text.localise())
    }
    /// [`Item::Refusal`].
    pub fn refusal(text: impl Localise) -> Item {
        Item::Refusal(text.localise())
    }
    /// [`Item::Votes`].
    pub fn votes(from: impl IntoIterator<Item = NodeId>, needed: usize) -> Item {
        Item::Votes { from: from.into_iter().collect(), needed }
    }
    /// [`Item::Group`].
    pub fn group(items: impl IntoIterator<Item = Item>) -> Item {
        Item::Group(items.into_iter().collect())
    }
    /// The item itself, or the items of a group.
    pub fn parts(&self) -> &[Item] {
        match self {
            Item::Group(items) => items,
            item => std::slice::from_ref(item),
        }
    }

    fn text(&self, names: &[String]) -> Bilingual {
        let name = |node: &NodeId| names.get(node.index()).cloned().unwrap_or_else(|| format!("n{}", node.index() + 1));
        let same = |en: String| Bilingual { zh: en.clone(), en };
        match self {
            Item::Value(value) if value.settled => same(value.to_string()),
            Item::Value(value) => told!("{value} (pending)", "{value}（待定）"),
            Item::Text(text) | Item::Note(text) | Item::Yes(text) | Item::No(text) | Item::Refusal(text) => {
                text.clone()
            }
            Item::Node(node) => same(name(node)),
            Item::Vector(entries) => {
                same(format!("[{}]", entries.iter().map(u64::to_string).collect::<Vec<_>>().join(" ")))
            }
            Item::Votes { from, needed } if from.is_empty() => told!("0 of {needed}", "0/{needed}"),
            Item::Votes { from, needed } => {
                let (count, who) = (from.len(), Bilingual::list(&from.iter().map(name).collect::<Vec<_>>()));
                if count > *needed {
                    told!([who], "{count} ({who}), {needed} needed", "{count}（{who}），需 {needed}")
                } else {
                    told!([who], "{count} of {needed} ({who})", "{count}/{needed}（{who}）")
                }
            }
            Item::Bar { value, of } => told!("{value} of {of}", "{value}/{of}"),
            Item::Span(span) => same(format!("{} ms", span.0 / 1_000_000)),
            Item::Group(items) => text(items, names),
        }
    }
}

/// Items in words. `names` are the nodes' names, by id.
pub fn text(items: &[Item], names: &[String]) -> Bilingual {
    let listed = items.iter().all(|item| matches!(item, Item::Group(_)));
    let texts: Vec<Bilingual> = items.iter().map(|item| item.text(names)).collect();
    Bilingual::joined(&texts, if listed { words(", ", "，") } else { words(" ", " ") })
}

/// Data that a protocol stores or decides. Its colour depends on its text alone, so `x=2` in a log and the `2` that a client
/// reads look alike.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Value {
    /// The key that has this value, if there are keys.
    pub key: Option<String>,
    /// The value itself.
    pub text: String,
    /// Whether it is committed, chosen or delivered. Otherwise it is drawn dashed.
    pub settled: bool,
    /// Whether it is grey, because it is no data: a no-op, a read in a log, a tombstone.
    pub neutral: bool,
    /// What tells it from an equal value, shown where there is room: `term 2`.
    pub detail: Option<Bilingual>,
    /// The term or ballot of an entry of a log: `3`, `2.1`.
    pub term: Option<String>,
}

impl Value {
    /// A settled value.
    pub fn new(text: impl Display) -> Value {
        Value { key: None, text: text.to_string(), settled: true, neutral: false, detail: None, term: None }
    }
    /// The settled value of a key: `x=2`.
    pub fn keyed(key: impl Display, text: impl Display) -> Value {
        Value { key: Some(key.to_string()), ..Value::new(text) }
    }
    /// Says whether it is settled.
    #[must_use]
    pub fn settled(self, settled: bool) -> Value {
        Value { settled, ..self }
    }
    /// Makes it grey.
    #[must_use]
    pub fn neutral(self) -> Value {
        Value { neutral: true, ..self }
    }
    /// Gives an entry of a log its term or ballot.
    #[must_use]
    pub fn in_term(self, term: impl Display) -> Value {
        Value { term: Some(term.to_string()), ..self }
    }
    /// Adds a detail.
    #[must_use]
    pub fn detailed(self, detail: impl Localise) -> Value {
        Value { detail: Some(detail.localise()), ..self }
    }
}

impl Display for Value {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match &self.key {
            Some(key) => write!(f, "{key}={}", self.text),
            None => f.write_str(&self.text),
        }
    }
}

impl From<Value> for Item {
    fn from(value: Value) -> Item {
        Item::Value(value)
    }
}
