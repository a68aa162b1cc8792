//! Follows the writes of a store to the reads that returned them.
//!
//! The weak isolation levels let a read return the initial state for ever. So they say nothing about nodes that keep
//! nothing, or share nothing.

use crate::json;
use crate::op::{Micro, Op};
use crate::record::Record;
use crate::settings::Test;
use netsplit_text::{Bilingual, told};
use std::collections::{BTreeMap, BTreeSet};

/// So many final reads could have returned another node's write, before it counts that none did.
const CHANCES: usize = 5;

/// What became of a store's keys. Other workloads have none.
#[derive(Default)]
pub struct Keys {
    /// The number of keys with an acknowledged write.
    pub acknowledged: usize,
    /// How many of them a final read has read.
    pub read_again: usize,
    /// How many of them a final read found empty.
    emptied: usize,
    /// The number of final reads of a key that has an acknowledged write at another node.
    chances: usize,
    /// Whether any read returned a write of another operation, and whether one at another node.
    is_kept: bool,
    is_shared: bool,
}

/// The keys and values that an operation asks to write.
fn writes(op: &Op) -> Vec<(u32, u32)> {
    match *op {
        Op::Write { key, value } | Op::Cas { key, to: value, .. } => vec![(key, value)],
        Op::Txn(ref parts) => parts.iter().filter_map(|part| Some((part.parts().1, part.parts().2?))).collect(),
        _ => Vec::new(),
    }
}

/// The keys that a served operation read, each with its value or the elements of its list.
fn reads(test: &Test, record: &Record) -> Vec<(u32, Vec<u32>)> {
    let values = |text: &str| match json::elements(text) {
        Some(list) => list.filter_map(|element| element.parse().ok()).collect(),
        None => text.parse().into_iter().collect(),
    };
    match (&record.op, record.result(test.workload)) {
        (Op::Get { key }, result) if record.is_served() => vec![(*key, result.map(values).unwrap_or_default())],
        (Op::Txn(parts), Some(result)) => {
            let answered = parts.iter().zip(json::elements(result).into_iter().flatten().filter_map(json::tuple));
            let read = |(part, [_, _, value]): (&Micro, [&str; 3])| match part {
                Micro::Read(key) => Some((*key, values(value))),
                Micro::Write(..) | Micro::Append(..) => None,
            };
            answered.filter_map(read).collect()
        }
        _ => Vec::new(),
    }
}

impl Keys {
    pub fn of(test: &Test, records: &[Record]) -> Keys {
        let node = |place: usize| test.node_of(records[place].client);
        // For a key and a value, the operations that wrote it; for a key, the nodes that acknowledged a write.
        let mut writers: BTreeMap<(u32, u32), Vec<usize>> = BTreeMap::new();
        let mut acknowledged: BTreeMap<u32, BTreeSet<u32>> = BTreeMap::new();
        for (place, record) in records.iter().enumerate().filter(|(_, record)| record.counts()) {
            for (key, value) in writes(&record.op) {
                writers.entry((key, value)).or_default().push(place);
                if record.succeeded().is_some() {
                    acknowledged.entry(key).or_default().insert(node(place));
                }
            }
        }
        let (mut keys, mut read_again, mut emptied) = (Keys::default(), BTreeSet::new(), BTreeSet::new());
        for (place, record) in records.iter().enumerate() {
            for (key, values) in reads(test, record) {
                let sources = || values.iter().filter_map(|value| writers.get(&(key, *value))).flatten();
                keys.is_kept = keys.is_kept || sources().any(|writer| *writer != place);
                keys.is_shared = keys.is_shared || sources().any(|writer| node(*writer) != node(place));
                if let Some(nodes) = acknowledged.get(&key).filter(|_| record.is_final(test)) {
                    read_again.insert(key);
                    emptied.extend(values.is_empty().then_some(key));
                    keys.chances += usize::from(nodes.iter().any(|other| *other != node(place)));
                }
            }
        }
        Keys { acknowledged: acknowledged.len(), read_again: read_again.len(), emptied: emptied.len(), ..keys }
    }

    /// Says so if no read depended on a write, or none on another node's.
    pub fn unshared(&self) -> Option<Bilingual> {
        if self.read_again > 0 && !self.is_kept {
            return Some(told!(
                "no transaction read another one's write, so there is no isolation to judge",
                "没有任何事务读到其他事务的写入，因此无从判断隔离性"
            ));
        }
        (self.chances >= CHANCES && !self.is_shared).then(|| {
            told!(
                "no node read a write that another node had taken, so the test says nothing about replication",
                "没有任何节点读到其他节点接受的写入，因此本测试无法说明复制是否正确"
            )
        })
    }

    /// Tells of writes that are gone at the end, although the history holds.
    pub fn remark(&self, test: &Test) -> Option<Bilingual> {
        let (count, model) = (self.emptied, test.consistency.name());
        (count > 0).then(|| {
            told!(
                "a final read found no value in {count} of the written keys; {model} allows that",
                "最终读取发现写入过的键中有 {count} 个没有值；{model} 允许这种情况"
            )
        })
    }
}
