//! The marks of the picture of logs. A node gets its row when it is first named.

use super::given::field;
use super::{Given, Mark};
use crate::mistake::Wrong;
use crate::value::Value;
use netsplit_sim::card::{self, Item, Row, words};
use netsplit_sim::{Bilingual, NodeId};

pub(super) const MARKS: &[Mark] = &[
    Mark { name: "log", takes: &["node", "entries", "committed"], optional: 1 },
    Mark { name: "term", takes: &["node", "term", "vote"], optional: 1 },
    Mark { name: "role", takes: &["node", "text"], optional: 0 },
    Mark { name: "votes", takes: &["node", "voters", "needed"], optional: 0 },
    Mark { name: "count", takes: &["node", "text", "from", "needed"], optional: 0 },
];

/// What a script's `picture logs` has drawn.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct DrawnLogs {
    /// By id.
    pub rows: Vec<DrawnLog>,
    /// What there is to see, or the block's mistake.
    pub caption: Option<Bilingual>,
}

/// One node with its log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DrawnLog {
    /// The node.
    pub node: NodeId,
    /// Its entries.
    pub log: Row,
    /// The index up to which it knows all entries to be committed.
    pub committed: Option<u64>,
    /// Its role in a word.
    pub role: Option<Bilingual>,
    /// Its current term.
    pub term: Option<u64>,
    /// The node that has its vote.
    pub vote: Option<NodeId>,
    /// What it counts: a label, and the tally.
    pub remark: Vec<Item>,
    /// The nodes that have voted for it.
    pub supporters: Vec<NodeId>,
}

const LOG: card::Words = words("log", "日志");

pub(crate) fn draw(logs: &mut DrawnLogs, given: &Given) -> Result<(), Wrong> {
    if given.mark.name == super::CAPTION.name {
        logs.caption = Some(given.words(0));
        return Ok(());
    }
    let row = row_of(logs, given.node(0)?);
    match given.mark.name {
        "log" => {
            let (entries, committed) = (given.list(1)?, given.optional_count(2)?);
            let is_committed = |index| committed.is_none_or(|last| index <= last);
            let item = |index: u64| entry(given, &entries[index as usize - 1]).settled(is_committed(index)).into();
            (row.log, row.committed) = (Row::log(LOG, 1, entries.len() as u64, item), committed);
        }
        "term" => {
            row.term = given.optional_count(1)?;
            row.vote = if *given.value(2) == Value::None { None } else { Some(given.node(2)?) };
        }
        "role" => row.role = (*given.value(1) != Value::None).then(|| given.words(1)),
        "votes" => {
            row.supporters = given.node_list(1)?;
            row.remark = vec![Item::note(words("votes", "得票")), Item::votes(row.supporters.clone(), given.count(2)?)];
        }
        _ => row.remark = vec![Item::Note(given.words(1)), Item::votes(given.node_list(2)?, given.count(3)?)],
    }
    Ok(())
}

fn row_of(logs: &mut DrawnLogs, node: NodeId) -> &mut DrawnLog {
    let at = logs.rows.binary_search_by_key(&node, |row| row.node).unwrap_or_else(|at| {
        let (log, remark, supporters) = (Row::new(LOG, []), Vec::new(), Vec::new());
        let row = DrawnLog { node, log, committed: None, role: None, term: None, vote: None, remark, supporters };
        logs.rows.insert(at, row);
        at
    });
    &mut logs.rows[at]
}

/// `{term: 2, value: "A"}`, or a bare value.
fn entry(given: &Given, entry: &Value) -> card::Value {
    let value = match given.item(entry) {
        Some(Item::Value(value)) => value,
        // Such as the empty entry with which a leader begins its term.
        _ if field(entry, "term").is_some() => card::Value::new("–").neutral(),
        _ => card::Value::new(given.text(entry)),
    };
    match field(entry, "term") {
        Some(term) => value.in_term(given.text(term)),
        None => value,
    }
}
