//! Lines the replicas up: their logs by index, and their keys by name.

use super::{card_of, cards};
use netsplit_run::Session;
use netsplit_sim::card::{Card, Item, MOST_VALUES, Row, RowKind};
use netsplit_sim::{Bilingual, Condition, NodeId};
use netsplit_text::{CollectSet, SharedSort};
use std::collections::BTreeSet;
use std::ops::Range;

/// [`has_replicas`] asks so many nodes of each part.
const SAMPLED: usize = 5;

/// The rows of all cards that have one label.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Table {
    /// The rows' label: "log", "data".
    pub label: Bilingual,
    /// Whether the columns are indexes. Otherwise they are keys.
    pub is_log: bool,
    /// The nodes that have such a row.
    pub replicas: Vec<NodeId>,
    /// The last indexes or the first keys, [`MOST_VALUES`] at most.
    pub columns: Vec<Column>,
    /// How many nodes make a quorum, if the protocol says so. Keys that are applied from a log have none.
    pub quorum: Option<usize>,
}

impl Table {
    /// The columns as at most `most` ranges, if that hides no difference. A range of several columns is a stretch of a log
    /// in which the same replicas agree. The oldest entries are folded first. The last entry stays, and so do the entries
    /// on both sides of a place where logs part.
    pub fn folded(&self, most: usize) -> Vec<Range<usize>> {
        let shapes: Vec<_> = self.columns.iter().map(Column::shape).collect();
        let folds = |at: usize| {
            let is_inside = shapes.get(at + 1) == Some(&shapes[at]) && shapes[at.saturating_sub(1)] == shapes[at];
            self.is_log && is_inside
        };
        let mut ranges: Vec<Range<usize>> = Vec::new();
        for at in 0..shapes.len() {
            let is_crowded = ranges.len() + shapes.len() - at > most;
            match ranges.last_mut() {
                Some(last) if is_crowded && folds(at - 1) && folds(at) => last.end += 1,
                _ => ranges.push(at..at + 1),
            }
        }
        ranges
    }
}

/// One index or key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Column {
    /// The index or the key.
    pub name: String,
    /// What each replica holds: nothing, an entry, or siblings. `None` if its card does not say, as for a compacted entry.
    pub cells: Vec<Option<Vec<Item>>>,
    /// The different entries in the cells.
    pub entries: Vec<Entry>,
}

/// An entry, and how many replicas hold it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Entry {
    item: Item,
    /// How many replicas are known to hold it, settled or not.
    pub holders: usize,
    /// Whether they are a quorum.
    pub is_on_quorum: bool,
}

impl Column {
    /// The entry that an item of a cell is a copy of.
    pub fn entry(&self, item: &Item) -> Option<&Entry> {
        let item = settled(item);
        self.entries.iter().find(|entry| entry.item == item)
    }

    /// For each replica, the number of the entry that it holds.
    fn shape(&self) -> Vec<Option<Vec<Option<usize>>>> {
        let number = |item: &Item| self.entries.iter().position(|entry| entry.item == settled(item));
        self.cells.iter().map(|cell| Some(cell.as_ref()?.iter().map(number).collect())).collect()
    }

    /// Whether every replica's card says what it holds here.
    pub fn is_complete(&self) -> bool {
        self.cells.iter().all(Option::is_some)
    }
}

/// Whether the run has logs or keys to line up at the cursor. It asks only a few nodes.
pub fn has_replicas(session: &dyn Session) -> bool {
    let parts = session.parts();
    let is_sampled = |at: &usize| at.checked_sub(SAMPLED).is_none_or(|before| parts[before] != parts[*at]);
    let mut cards = (0..parts.len()).filter(is_sampled).map(|at| card_of(session, NodeId(at as u16)));
    cards.any(|card| card.rows.iter().any(is_lined_up))
}

/// The tables at the cursor, logs first. A crashed node counts with what its disk has kept.
pub fn replicas(session: &dyn Session) -> Vec<Table> {
    let down: Vec<bool> = session.nodes().iter().map(|node| node.condition == Condition::Down).collect();
    tables(&cards(session), &down)
}

fn is_lined_up(row: &Row) -> bool {
    matches!(row.kind, RowKind::Log | RowKind::Keys)
}

/// A node's row in a table.
struct Replica<'a> {
    node: NodeId,
    row: &'a Row,
    /// Whether it counts towards quorums.
    votes: bool,
}

fn tables(cards: &[Card], down: &[bool]) -> Vec<Table> {
    let mut groups: Vec<Vec<Replica>> = Vec::new();
    for (node, card) in (0..).map(NodeId).zip(cards) {
        for row in card.rows.iter().filter(|row| is_lined_up(row)) {
            let replica = Replica { node, row, votes: card.quorum_size.is_some() };
            match groups.iter_mut().find(|group| (group[0].row.kind, &group[0].row.label) == (row.kind, &row.label)) {
                Some(group) => group.push(replica),
                None => groups.push(vec![replica]),
            }
        }
    }
    groups.shared_sort_by_key(|group| group[0].row.kind != RowKind::Log);
    let has_log = groups.first().is_some_and(|group| group[0].row.kind == RowKind::Log);
    let table = |mut group: Vec<Replica>| {
        // A disk may not know whether its node votes. It does if all the running ones do.
        if group.iter().all(|it| it.votes || down[it.node.index()]) {
            group.iter_mut().for_each(|it| it.votes = true);
        }
        // While members change, nodes disagree about the size. The largest is a quorum for all of them.
        let quorum = group.iter().filter_map(|it| Some(cards[it.node.index()].quorum_size?.0)).max();
        let is_log = group[0].row.kind == RowKind::Log;
        let quorum = quorum.filter(|_| is_log || !has_log);
        let columns = if is_log { indexes(&group, quorum) } else { keys(&group, quorum) };
        let replicas = group.iter().map(|it| it.node).collect();
        Table { label: group[0].row.label.clone(), is_log, replicas, columns, quorum }
    };
    groups.into_iter().map(table).collect()
}

fn indexes(group: &[Replica], quorum: Option<usize>) -> Vec<Column> {
    let last = group.iter().map(|it| it.row.more + it.row.items.len() as u64).max().unwrap_or(0);
    let first = group.iter().map(|it| it.row.more).min().unwrap_or(0).max(last.saturating_sub(MOST_VALUES as u64));
    let at = |index: u64| {
        let cell = |row: &Row| Some(Vec::from_iter(row.items.get(index.checked_sub(row.more + 1)? as usize).cloned()));
        column(index.to_string(), group, quorum, &cell)
    };
    (first + 1..=last).map(at).collect()
}

fn keys(group: &[Replica], quorum: Option<usize>) -> Vec<Column> {
    let names: BTreeSet<&str> = group.iter().flat_map(|it| &it.row.items).filter_map(key).collect_set();
    let of = |name: &str| {
        let cell = |row: &Row| {
            let siblings: Vec<Item> = row.items.iter().filter(|item| key(item) == Some(name)).cloned().collect();
            (!siblings.is_empty() || row.more == 0).then_some(siblings)
        };
        column(name.to_owned(), group, quorum, &cell)
    };
    names.into_iter().take(MOST_VALUES).map(of).collect()
}

fn column(name: String, group: &[Replica], quorum: Option<usize>, cell: &dyn Fn(&Row) -> Option<Vec<Item>>) -> Column {
    let cells: Vec<_> = group.iter().map(|it| cell(it.row)).collect();
    let mut items: Vec<Item> = Vec::new();
    for item in cells.iter().flatten().flatten().map(settled) {
        if !items.contains(&item) {
            items.push(item);
        }
    }
    let held: Vec<Vec<Item>> = cells.iter().map(|cell| cell.iter().flatten().map(settled).collect()).collect();
    let entry = |item: Item| {
        let holders = || group.iter().zip(&held).filter(|(_, held)| held.contains(&item));
        let voters = holders().filter(|(replica, _)| replica.votes).count();
        Entry { holders: holders().count(), is_on_quorum: quorum.is_some_and(|needed| voters >= needed), item }
    };
    Column { name, entries: items.into_iter().map(entry).collect(), cells }
}

fn key(item: &Item) -> Option<&str> {
    item.parts().iter().find_map(|part| if let Item::Value(value) = part { value.key.as_deref() } else { None })
}

/// An entry is the same one whether or not a replica knows that it is committed.
fn settled(item: &Item) -> Item {
    match item {
        Item::Value(value) => value.clone().settled(true).into(),
        Item::Group(items) => Item::group(items.iter().map(settled)),
        other => other.clone(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::card::{Value, words};

    fn log(first: u64, values: &[Value]) -> Card {
        let last = first + values.len() as u64 - 1;
        Card::new([Row::log(words("log", ""), first, last, |index| values[(index - first) as usize].clone().into())])
    }
    fn counts(column: &Column) -> Vec<(usize, bool)> {
        column.entries.iter().map(|entry| (entry.holders, entry.is_on_quorum)).collect()
    }

    #[test]
    fn entries_are_counted_settled_or_not_and_told_apart_by_their_detail() {
        let (zero, term) = (Value::new(0), |term| Value::new(1).detailed(words(term, "")));
        let voting = |second: Value| log(1, &[zero.clone(), second]).voting(3, 5);
        let crashed = log(1, &[zero.clone(), term("term 2").settled(false)]);
        let behind = log(1, std::slice::from_ref(&zero)).voting(3, 5);
        let cards = [voting(term("term 1")), behind, voting(term("term 2")), voting(term("term 2")), crashed];
        let table = &tables(&cards, &[false, false, false, false, true])[0];
        assert_eq!(counts(&table.columns[0]), [(5, true)]);
        assert_eq!(counts(&table.columns[1]), [(1, false), (3, true)]);
        assert_eq!(table.columns[1].cells[1], Some(Vec::new()));
        let with_learner = &tables(&cards, &[false; 5])[0];
        assert_eq!(counts(&with_learner.columns[1]), [(1, false), (3, false)]);
    }

    #[test]
    fn a_compacted_entry_is_unknown_and_not_missing() {
        let cards = [log(1_000, &[Value::new(1), Value::new(2)]), log(1_001, &[Value::new(2)])];
        let columns = &tables(&cards, &[false; 2])[0].columns;
        let seen: Vec<_> = columns.iter().map(|it| (it.name.as_str(), it.is_complete(), counts(it))).collect();
        assert_eq!(seen, [("1000", false, vec![(1, false)]), ("1001", true, vec![(2, false)])]);
    }

    #[test]
    fn a_long_log_is_folded_except_where_it_parts_and_at_its_end() {
        let of = |values: &[u8]| log(1, &values.iter().map(Value::new).collect::<Vec<_>>());
        let cards = [of(&[1, 2, 3, 99]), of(&[1, 2, 3, 4, 5, 6, 7, 8, 9, 10])];
        let table = &tables(&cards, &[false; 2])[0];
        assert_eq!(table.folded(1), [0..2, 2..3, 3..4, 4..5, 5..9, 9..10]);
        assert_eq!(table.folded(8), [0..2, 2..3, 3..4, 4..5, 5..7, 7..8, 8..9, 9..10]);
        assert_eq!(table.folded(10).len(), 10);
    }

    #[test]
    fn a_quorum_is_counted_for_the_log_and_not_for_the_keys_applied_from_it() {
        let data = Row::keys(words("data", ""), [Value::keyed("x", 1)]);
        let mut card = log(1, &[Value::keyed("x", 1)]).voting(1, 1);
        card.rows.push(data.clone());
        let quorums = |card: Card| tables(&[card], &[false]).iter().map(|table| table.quorum).collect::<Vec<_>>();
        assert_eq!(quorums(card), [Some(1), None]);
        assert_eq!(quorums(Card::new([data]).voting(1, 1)), [Some(1)]);
    }

    #[test]
    fn siblings_share_a_cell() {
        let store = |values: &[(&str, u8)]| {
            Card::new([Row::keys(words("data", ""), values.iter().map(|(key, value)| Value::keyed(key, value)))])
        };
        let cards = [store(&[("x", 1), ("x", 2)]), Card::default(), store(&[("x", 2), ("y", 3)])];
        let table = &tables(&cards, &[false; 3])[0];
        assert_eq!(table.replicas, [NodeId(0), NodeId(2)]);
        assert_eq!(counts(&table.columns[0]), [(1, false), (2, false)]);
        assert_eq!(table.columns[1].cells[0], Some(Vec::new()));
    }
}
