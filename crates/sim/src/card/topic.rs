//! What rows are about, as data. Pictures read this, so a label can be reworded or translated.

use super::{Card, Row};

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
    /// Gives a row this topic.
    pub fn mark(self, row: Row) -> Row {
        Row { topic: Some(self), ..row }
    }
    /// The first row of a card that has this topic.
    pub fn find(self, card: &Card) -> Option<&Row> {
        card.rows.iter().find(|row| row.topic == Some(self))
    }
}
