//! What rows and values mean, as data. Pictures read this, so a label can be reworded or translated.

use super::{Card, Row, Value};
use std::fmt::Display;

/// What a row is about. Only the rows that a picture looks for have a topic.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Topic {
    /// The node's role.
    Role,
    /// Its current term, with the number if it is one.
    Term(Option<u64>),
    /// Its current ballot.
    Ballot,
    /// Its replicated log, or an acceptor's slots.
    Log,
    /// The commands that a leader proposes, by slot.
    Proposals,
    /// The acceptors that have answered a leader.
    Answers,
    /// The servers that store a leader's last entry.
    Copies,
    /// The servers that have confirmed a leader while a read waits.
    Confirmations,
    /// A request that only reads.
    Read,
}

impl Topic {
    /// The topic of a row.
    pub fn of(row: &Row) -> Option<Topic> {
        row.topic.0
    }
    /// Gives a row this topic.
    pub fn mark(self, row: Row) -> Row {
        Row { topic: Meaning(Some(self)), ..row }
    }
    /// The first row of a card that has this topic.
    pub fn find(self, card: &Card) -> Option<&Row> {
        card.rows.iter().find(|row| Topic::of(row) == Some(self))
    }
}

/// Gives an entry of a log its term or ballot.
pub fn with_term(entry: Value, term: impl Display) -> Value {
    Value { term: Meaning(Some(term.to_string())), ..entry }
}

/// The term or ballot of an entry of a log: `3`, `2.1`.
pub fn term_of(entry: &Value) -> Option<&str> {
    entry.term.0.as_deref()
}

/// Comparisons ignore it: users compare our rows and values with their own, which cannot have one.
#[derive(Clone, Eq, Debug)]
pub(super) struct Meaning<T>(pub Option<T>);

impl<T> PartialEq for Meaning<T> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}
