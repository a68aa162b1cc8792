//! The replicated log.

use super::{Configuration, Foreign, Index, Term};
use netsplit_common::shared::kv::Op;
use netsplit_sim::digest::Added;
use netsplit_sim::{Bilingual, Chained};
use serde::{Serialize, Serializer};
use std::fmt;
use std::sync::Arc;

/// One entry: a command for the state machine, and the term in which a leader received it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Entry {
    /// The term of the leader that made it.
    pub term: Term,
    /// The command.
    pub command: Command,
}

/// The content of an entry.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(untagged)]
pub enum Command {
    /// Nothing: a new leader can open its term with it (§8).
    Noop,
    /// An operation without a session: it runs once for each entry that holds it.
    Run(Arc<Op>),
    /// From here on the cluster is made up of these servers (thesis, §4).
    Configure(Arc<Configuration>),
    /// Opens a client session, whose id is the index of this entry (thesis, §6.3).
    #[serde(serialize_with = "register")]
    Register,
    /// An operation in a session: it runs once, however many entries hold it.
    Once(Once),
    /// A command of another protocol.
    Foreign(Foreign),
}

/// An operation with its session and sequence number.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Once {
    /// The session.
    pub client_id: ClientId,
    /// Its sequence number in the session, from 1.
    pub sequence_num: u64,
    /// The operation.
    pub op: Arc<Op>,
}

/// A session's id: the index of the entry that opened it.
pub type ClientId = Index;

/// How a registration is shown.
fn register<S: Serializer>(serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str("register")
}

impl Command {
    /// The operation on the store, if it is one.
    pub fn op(&self) -> Option<&Arc<Op>> {
        match self {
            Command::Run(op) | Command::Once(Once { op, .. }) => Some(op),
            Command::Noop | Command::Configure(_) | Command::Register | Command::Foreign(_) => None,
        }
    }
}

impl Entry {
    /// `put x=1 (term 2)`, for evidence.
    pub fn told(&self) -> Bilingual {
        let what = match &self.command {
            Command::Noop => "空操作".to_owned(),
            Command::Run(op) => op.to_string(),
            Command::Configure(configuration) => {
                let joint = if configuration.is_joint() { "联合" } else { "" };
                format!("{} 台服务器的{joint}配置", configuration.all().count())
            }
            Command::Register => "新会话".to_owned(),
            Command::Foreign(_) => "另一个协议的命令".to_owned(),
            Command::Once(Once { client_id, sequence_num, op }) => {
                format!("{op}，会话 {client_id} 的第 {sequence_num} 条")
            }
        };
        Bilingual { en: self.to_string(), zh: format!("{what}（任期 {}）", self.term) }
    }
}

impl fmt::Display for Entry {
    /// `put x=1 (term 2)`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.command {
            Command::Noop => write!(f, "no-op (term {})", self.term),
            Command::Run(op) => write!(f, "{op} (term {})", self.term),
            Command::Configure(configuration) => {
                let joint = if configuration.is_joint() { "joint " } else { "" };
                write!(f, "{joint}configuration of {} (term {})", configuration.all().count(), self.term)
            }
            Command::Register => write!(f, "a new session (term {})", self.term),
            Command::Foreign(_) => write!(f, "another protocol's command (term {})", self.term),
            Command::Once(Once { client_id, sequence_num, op }) => {
                write!(f, "{op}, number {sequence_num} of session {client_id} (term {})", self.term)
            }
        }
    }
}

/// The log of one server. The first entry has index 1; all servers agree on a virtual entry with index 0 and term 0. A
/// compacted log starts later: its *base* is the last dropped entry, whose index and term are kept.
#[derive(PartialEq, Eq, Hash, Debug, Default, Serialize)]
#[serde(transparent)]
pub struct Log {
    #[serde(skip)]
    base: Added<Base>,
    entries: Chained<Entry>,
}

/// The entry before the first.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
struct Base {
    index: Index,
    term: Term,
}

impl Log {
    /// An empty log that starts after the entry with this index and term; `digest` covers the log up to it.
    pub fn after(index: Index, term: Term, digest: u64) -> Log {
        Log { base: Added(Base { index, term }), entries: Chained::after(digest) }
    }
    /// The index of the entry before the first.
    pub fn base_index(&self) -> Index {
        self.base.index
    }
    /// The index of the last entry.
    pub fn last_index(&self) -> Index {
        self.base.index + self.entries.len() as Index
    }
    /// The term of the last entry.
    pub fn last_term(&self) -> Term {
        self.entries.last().map_or(self.base.term, |entry| entry.term)
    }
    /// The entry at an index.
    pub fn get(&self, index: Index) -> Option<&Entry> {
        self.entries.get(self.position(index)?)
    }
    /// The term of the entry at an index; `None` before the base or after the last entry.
    pub fn term_at(&self, index: Index) -> Option<Term> {
        if index == self.base.index { Some(self.base.term) } else { self.get(index).map(|entry| entry.term) }
    }
    /// The entries from an index on, but at most `limit` of them.
    pub fn from(&self, index: Index, limit: u32) -> &[Entry] {
        let rest = self.position(index).and_then(|start| self.entries.get(start..)).unwrap_or(&[]);
        &rest[..rest.len().min(limit as usize)]
    }
    /// The highest index up to which this log can match one that has an entry of `term` at `index`. Terms never
    /// decrease along a log, so entries of later terms cannot match.
    pub(crate) fn may_agree_up_to(&self, index: Index, term: Term) -> Index {
        let upto = usize::try_from(index.saturating_sub(self.base.index)).unwrap_or(usize::MAX);
        let entries = &self.entries[..upto.min(self.entries.len())];
        index.min(self.base.index + entries.partition_point(|entry| entry.term <= term) as Index)
    }
    /// Adds an entry at the end.
    pub fn push(&mut self, entry: Entry) {
        self.entries.push(entry);
    }
    /// Deletes the entry at an index and all that follow it.
    pub fn truncate_from(&mut self, index: Index) {
        self.entries.truncate(self.position(index).unwrap_or(0));
    }
    /// Deletes the entry at an index and all that come before it.
    pub(crate) fn drop_up_to(&mut self, index: Index) {
        if let (Some(term), Some(position)) = (self.term_at(index), self.position(index)) {
            self.entries.forget_first(position + 1);
            self.base = Added(Base { index, term });
        }
    }
    /// Whether two logs are equal, in constant time.
    pub(crate) fn is_same(&self, other: &Log) -> bool {
        self.base == other.base && self.entries.is_same(&other.entries)
    }
    /// The digest of the log up to and including an index: two logs agree that far exactly if their digests do. `None`
    /// before the base.
    pub fn digest_up_to(&self, index: Index) -> Option<u64> {
        let len = index.checked_sub(self.base.index)?;
        Some(self.entries.digest_of_first(usize::try_from(len).unwrap_or(usize::MAX)))
    }
    fn position(&self, index: Index) -> Option<usize> {
        usize::try_from(index.checked_sub(self.base.index + 1)?).ok()
    }
}

impl Clone for Log {
    fn clone(&self) -> Log {
        Log { base: self.base, entries: self.entries.clone() }
    }
    fn clone_from(&mut self, other: &Log) {
        self.base = other.base;
        self.entries.clone_from(&other.entries);
    }
}

impl FromIterator<Entry> for Log {
    fn from_iter<I: IntoIterator<Item = Entry>>(entries: I) -> Log {
        Log { base: Added::default(), entries: entries.into_iter().collect() }
    }
}
