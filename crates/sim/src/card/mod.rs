//! The data that the picture shows: a [`Card`] for each node, a [`Content`] for each message, and the [`Quorum`]s of the
//! moment. All are made of [`Item`]s. A protocol returns this plain data and has no drawing code.
//!
//! ```
//! use netsplit_sim::card::{Card, Item, Row, Value};
//! use netsplit_sim::{told, card::words};
//!
//! let accepted = [Value::new("red").into(), Item::note(told!("in {}", "于 {}", 1))];
//! let card = Card::new([Row::new(words("promised", "已承诺"), [Item::number(2)]), Row::new(words("accepted", "已接受"), accepted)]);
//! assert_eq!(card.text(&[]).en, "promised 2; accepted red in 1");
//! ```

mod item;
mod topic;

pub use item::{Item, Value, text};
pub use netsplit_text::{Words, words};
pub use topic::Topic;

use crate::{Bilingual, Localise, NodeId, told};

/// A row keeps at most so many of its values. The table of replicas shows them all, and a card as many as fit.
pub const MOST_VALUES: usize = 32;

/// What a node shows: the two to four things that its protocol is about. Name, role and headline come from its
/// [`Face`](crate::Face).
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Card {
    /// The most important first: with little room, the later ones are left out.
    pub rows: Vec<Row>,
    /// If the node counts towards quorums: how many nodes make one, and how many there are.
    pub quorum_size: Option<(usize, usize)>,
    /// Whether its last request and the answer are shown with it. A client's always are.
    pub shows_requests: bool,
}

impl Card {
    /// A card with these rows.
    pub fn new(rows: impl IntoIterator<Item = Row>) -> Card {
        Card { rows: rows.into_iter().collect(), ..Card::default() }
    }
    /// Says that the node counts towards quorums of `needed` nodes out of `of`. The sides of a partition then say whether
    /// they have one.
    #[must_use]
    pub fn voting(self, needed: usize, of: usize) -> Card {
        Card { quorum_size: Some((needed, of)), ..self }
    }
    /// Shows the last request to this node, for protocols whose clients are not nodes of their own.
    #[must_use]
    pub fn with_requests(self) -> Card {
        Card { shows_requests: true, ..self }
    }
    /// The card in words. `names` are the nodes' names, by id.
    pub fn text(&self, names: &[String]) -> Bilingual {
        let rows: Vec<Bilingual> = self.rows.iter().map(|row| row.text(names)).collect();
        Bilingual::joined(&rows, words("; ", "；"))
    }
}

/// One line of a card: a label and what it labels.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Row {
    /// One short word, of nine letters at most.
    pub label: Bilingual,
    /// What is shown. An empty row shows a dash.
    pub items: Vec<Item>,
    /// What the items are.
    pub kind: RowKind,
    /// How many more items there are: before those of a log, and after those of any other row.
    pub more: u64,
    /// What it is about, if a picture looks for it.
    pub topic: Option<Topic>,
}

/// What the items of a row are. Logs and keys are also lined up in the table of replicas.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RowKind {
    /// A phrase or a list.
    Plain,
    /// The end of a log, one item for each entry. The first item has the index `more + 1`.
    Log,
    /// Values with keys, sorted by key. Siblings have the same key.
    Keys,
    /// The node's logical clock: a vector or a number. The diagram shows it at every event.
    Clock,
}

impl Row {
    /// A phrase, or a list of which the first items matter most.
    pub fn new(label: impl Localise, items: impl IntoIterator<Item = Item>) -> Row {
        Row::first(label.localise(), RowKind::Plain, &mut items.into_iter())
    }
    /// The data of a store. Each value has a key.
    pub fn keys(label: impl Localise, values: impl IntoIterator<Item = Value>) -> Row {
        Row::first(label.localise(), RowKind::Keys, &mut values.into_iter().map(Item::Value))
    }
    /// A log with the indexes `first..=last`, counted from 1. `entry` is asked only for the latest ones.
    pub fn log(label: impl Localise, first: u64, last: u64, entry: impl FnMut(u64) -> Item) -> Row {
        let first = first.max(last.saturating_sub(MOST_VALUES as u64 - 1)).max(1);
        Row {
            label: label.localise(),
            items: (first..=last).map(entry).collect(),
            kind: RowKind::Log,
            more: first - 1,
            topic: None,
        }
    }
    /// A logical clock: [`Item::Vector`] or [`Item::number`].
    pub fn clock(label: impl Localise, stamp: Item) -> Row {
        Row { label: label.localise(), items: vec![stamp], kind: RowKind::Clock, more: 0, topic: None }
    }
    /// The row in words. `names` are the nodes' names, by id.
    pub fn text(&self, names: &[String]) -> Bilingual {
        let (label, items, more) = (&self.label, text(&self.items, names), self.more);
        match (self.items.is_empty(), more, self.kind) {
            (true, 0, _) => told!([label], "{label} none", "{label} 无"),
            (true, ..) => told!([label], "{label} {more} earlier", "{label} 此前 {more} 项"),
            (_, 0, _) => told!([label, items], "{label} {items}", "{label} {items}"),
            (.., RowKind::Log) => {
                told!([label, items], "{label} {more} earlier, {items}", "{label} 此前 {more} 项，{items}")
            }
            _ => told!([label, items], "{label} {items} and {more} more", "{label} {items}，另有 {more} 项"),
        }
    }

    fn first(label: Bilingual, kind: RowKind, all: &mut dyn Iterator<Item = Item>) -> Row {
        let items = all.take(MOST_VALUES).collect();
        // Counting makes every item, so ask for the length first.
        let more = match all.size_hint() {
            (least, Some(most)) if least == most => least,
            _ => all.count(),
        };
        Row { label, items, kind, more: more as u64, topic: None }
    }
}

/// What a message carries. It is drawn after the message's name: `Promise` `2` `red` `in 1`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Content {
    /// One to four items, the most important first.
    pub items: Vec<Item>,
    /// Whether it says yes or no, if it answers a question.
    pub agrees: Option<bool>,
    /// Whether it says nothing new, as a heartbeat and its reply do. It is then drawn small beside other messages.
    pub is_heartbeat: bool,
}

impl Content {
    /// A message with these items.
    pub fn new(items: impl IntoIterator<Item = Item>) -> Content {
        Content { items: items.into_iter().take(MOST_VALUES).collect(), ..Content::default() }
    }
    /// Says whether it is a yes or a no.
    #[must_use]
    pub fn agreeing(self, agrees: bool) -> Content {
        Content { agrees: Some(agrees), ..self }
    }
    /// Says whether it is a heartbeat.
    #[must_use]
    pub fn heartbeat(self, is_heartbeat: bool) -> Content {
        Content { is_heartbeat, ..self }
    }
    /// The content in words. `names` are the nodes' names, by id.
    pub fn text(&self, names: &[String]) -> Bilingual {
        let answer = self.agrees.map(|yes| if yes { told!("yes", "同意") } else { told!("no", "拒绝") });
        let items = (!self.items.is_empty()).then(|| text(&self.items, names));
        Bilingual::joined(&answer.into_iter().chain(items).collect::<Vec<_>>(), words(", ", "，"))
    }
}

/// Nodes that together have done something, or are being counted for it: "accepted red", "promised ballot 2". The picture
/// outlines them, and marks the nodes that two quorums share.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Quorum {
    /// What they did. The outline has the colour of the first value.
    pub label: Vec<Item>,
    /// Who has done it.
    pub members: Vec<NodeId>,
    /// How many members are enough.
    pub needed: usize,
}

impl Quorum {
    /// A quorum, complete or not.
    pub fn new(
        label: impl IntoIterator<Item = Item>,
        members: impl IntoIterator<Item = NodeId>,
        needed: usize,
    ) -> Quorum {
        Quorum { label: label.into_iter().collect(), members: members.into_iter().collect(), needed }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LOG: Words = words("log", "日志");

    #[test]
    fn a_long_log_keeps_its_end_and_counts_the_rest() {
        let entry = |index| Value::keyed("x", index).into();
        let row = Row::log(LOG, 1, 1_000, entry);
        assert_eq!((row.items.len(), row.more), (MOST_VALUES, 1_000 - MOST_VALUES as u64));
        assert_eq!(row.items.last(), Some(&entry(1_000)));
        assert_eq!(Row::log(LOG, 4, 5, entry).text(&[]).en, "log 3 earlier, x=4 x=5");
        assert_eq!(Row::log(LOG, 1, 0, entry).text(&[]).zh, "日志 无");
    }

    #[test]
    fn a_long_list_keeps_its_start_and_counts_the_rest() {
        let known = Row::new(LOG, (0..100).map(Item::number));
        let counted = Row::new(LOG, (0..200).filter(|n| n % 2 == 0).map(Item::number));
        assert_eq!((known.more, counted.more), (100 - MOST_VALUES as u64, 100 - MOST_VALUES as u64));
    }

    #[test]
    fn a_message_says_yes_or_no_first() {
        let content = Content::new([Item::Node(NodeId(1)), Item::Vector(vec![3, 0])]).agreeing(false);
        assert_eq!(content.text(&["n1".into(), "n2".into()]).en, "no, n2 [3 0]");
    }
}
