//! The parts that an explanation is told in: sentences, labelled details, and lists.

use netsplit_run::Session;
use netsplit_sim::{Bilingual, EventId, NodeId, told};
use netsplit_text::words;
use serde::{Deserialize, Serialize};

/// A sentence, and the event that it is about.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Sentence {
    /// The words.
    #[serde(with = "Sides")]
    pub text: Bilingual,
    /// The event, if it is about one.
    pub event: Option<EventId>,
}

/// One fact about a step, such as `sends: vote(term 2) to n1`.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Detail {
    /// What kind of fact it is.
    #[serde(with = "Sides")]
    pub label: Bilingual,
    /// The fact.
    #[serde(with = "Sides")]
    pub text: Bilingual,
}

/// Lets a [`Bilingual`] travel from a worker to the page.
#[derive(Serialize, Deserialize)]
#[serde(remote = "Bilingual")]
pub(super) struct Sides {
    en: String,
    zh: String,
}

impl Sentence {
    pub(super) fn at(event: EventId, text: Bilingual) -> Sentence {
        Sentence { text, event: event.some() }
    }
    pub(super) fn plain(text: Bilingual) -> Sentence {
        Sentence { text, event: None }
    }
}

impl Detail {
    pub(super) fn new(label: Bilingual, text: Bilingual) -> Detail {
        Detail { label, text }
    }
}

/// The name of a node's part, such as `client`.
pub(super) fn part(session: &dyn Session, node: NodeId) -> &'static str {
    session.parts().get(node.index()).and_then(|part| session.about().parts.get(*part)).map_or("", |part| part.name)
}

pub(super) fn name(session: &dyn Session, node: NodeId) -> &str {
    session.names().get(node.index()).map_or("?", String::as_str)
}

/// A text that is the same in both languages.
pub(super) fn same(text: impl Into<String>) -> Bilingual {
    let en = text.into();
    Bilingual { zh: en.clone(), en }
}

/// Clauses with semicolons between them.
pub(super) fn clauses(parts: &[Bilingual]) -> Bilingual {
    Bilingual::joined(parts, words("; ", "；"))
}

/// Items with commas between them.
pub(super) fn listed(parts: &[Bilingual]) -> Bilingual {
    Bilingual::joined(parts, words(", ", "，"))
}

/// A clause with its reason, if one is known.
pub(super) fn because(clause: Bilingual, reason: Option<Bilingual>) -> Bilingual {
    match reason {
        Some(reason) => told!([clause, reason], "{clause}, because {reason}", "{clause}，因为 {reason}"),
        None => clause,
    }
}

/// A name such as `n1` or `lin-kv` stays as it is.
pub(super) fn capitalised(Bilingual { mut en, zh }: Bilingual) -> Bilingual {
    if en.split(' ').next().is_some_and(|word| word.chars().all(char::is_alphabetic)) {
        en.get_mut(..1).into_iter().for_each(str::make_ascii_uppercase);
    }
    Bilingual { en, zh }
}

/// What a list consists of: the English plural, and the Chinese with its measure word.
pub(super) type Noun = (&'static str, &'static str);
pub(super) const CHANGES: Noun = ("changes", "处改变");
pub(super) const NODES: Noun = ("nodes", "个节点");

/// The first `most` parts, and how many more there are.
pub(super) fn at_most(mut parts: Vec<Bilingual>, most: usize, (en, zh): Noun) -> Vec<Bilingual> {
    if parts.len() > most + 1 {
        let more = parts.split_off(most).len();
        parts.push(told!("and {more} more {en}", "另有 {more} {zh}"));
    }
    parts
}
