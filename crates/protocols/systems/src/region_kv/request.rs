//! Requests to regions, their responses, and the entries of a region's log.

use super::state::State;
use super::{Region, RegionId, Text, Timestamp};
use netsplit_common::shared::kv;
use netsplit_sim::{NodeId, OpId};
use serde::Serialize;
use std::sync::Arc;

/// A client's question: the same for every attempt but for the last number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct Call {
    /// The operation.
    pub id: OpId,
    /// Which of its questions.
    pub nth: u32,
    /// How often it has been asked.
    pub attempt: u32,
}

/// A transaction's name.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct Txn {
    /// The first timestamp that its client got since it started: a client has one transaction at a time.
    pub session: Timestamp,
    /// When it began.
    pub start: Timestamp,
}

/// What can be asked of a region.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Request {
    /// Something about one key that is in no transaction.
    Run(kv::Op),
    /// The keys of a range, with their values, as far as the region has them.
    Scan {
        /// The first.
        key: Text,
        /// The first that is not wanted any more; empty for all.
        until: Text,
    },
    /// What a key was at a time.
    Read {
        /// The key.
        key: Text,
        /// The time.
        at: Timestamp,
    },
    /// Locks a key before it is read (pessimistic transactions).
    Lock {
        /// The key.
        key: Text,
        /// For whom.
        txn: Txn,
        /// The key that decides the transaction.
        primary: Text,
    },
    /// Writes a value that nobody sees yet, and locks the key.
    Prewrite {
        /// The key.
        key: Text,
        /// For whom.
        txn: Txn,
        /// The key that decides the transaction.
        primary: Text,
        /// The value.
        value: Text,
        /// Whether the key must be locked already.
        locked: bool,
    },
    /// From now on everybody sees the value.
    Commit {
        /// The key.
        key: Text,
        /// Of whom.
        txn: Txn,
        /// The time at which it changed.
        at: Timestamp,
    },
    /// The value is not to be: unlocks the key.
    RollBack {
        /// The key.
        key: Text,
        /// Of whom.
        txn: Txn,
        /// The key that decides the transaction.
        primary: Text,
    },
    /// Asks the primary key how a transaction has ended.
    Status {
        /// The primary key.
        key: Text,
        /// Which.
        txn: Txn,
        /// Whether it has taken too long: if it has not ended, it is rolled back.
        expired: bool,
    },
}

impl Request {
    /// The key that it is about.
    pub(crate) fn key(&self) -> &Text {
        match self {
            Request::Run(op) => op.key(),
            Request::Scan { key, .. }
            | Request::Read { key, .. }
            | Request::Lock { key, .. }
            | Request::Prewrite { key, .. }
            | Request::Commit { key, .. }
            | Request::RollBack { key, .. }
            | Request::Status { key, .. } => key,
        }
    }
    /// Whether it changes nothing.
    pub(crate) fn is_read(&self) -> bool {
        matches!(self, Request::Run(kv::Op::Get { .. }) | Request::Scan { .. } | Request::Read { .. })
    }
}

/// What is answered.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Answer {
    /// To something about one key.
    Ret(kv::Ret),
    /// These keys have values, and the next region begins here.
    Pairs(Vec<(Text, Text)>, Option<Text>),
    /// This is what the key was, written by the transaction that began then; nothing if nobody had written it.
    Value(Option<(Text, Timestamp)>),
    /// A timestamp.
    Time(Timestamp),
    /// It is done.
    Done,
    /// It cannot be any more: somebody else has changed the key, or has ended the transaction.
    Conflict,
    /// Another transaction has locked the key.
    Locked {
        /// Which.
        txn: Txn,
        /// Its primary key.
        primary: Text,
    },
    /// How the transaction has ended.
    Status(Status),
    /// Somebody else leads here.
    NotLeader(Option<NodeId>),
    /// The key is in another region now, or the region has another epoch: as far as is known here.
    Stale(Option<Region>),
}

/// How a transaction has ended.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Status {
    /// Not yet.
    Pending,
    /// What it wrote is there since then.
    Committed(Timestamp),
    /// It wrote nothing.
    RolledBack,
}

/// What stands in a region's log.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Command {
    /// What a client asks for.
    Request {
        /// The epoch of the region's range as the client knows it.
        version: u64,
        /// Who asks.
        client: NodeId,
        /// Which question.
        call: Call,
        /// For what.
        request: Request,
    },
    /// A new region begins at a key.
    Split {
        /// The epoch for which this was decided.
        version: u64,
        /// The key.
        at: Text,
        /// The new region's name.
        new: RegionId,
    },
    /// The region is to become part of another one: from now on it does nothing.
    Freeze {
        /// The epoch for which this was decided.
        version: u64,
        /// Which one.
        into: Merge,
    },
    /// The keys of a frozen region become part of this one.
    Absorb {
        /// The frozen region.
        source: Arc<State>,
        /// The store that wants to know.
        asks: NodeId,
    },
    /// The other region does not take it: it goes on.
    Thaw {
        /// The epoch in which it was frozen.
        version: u64,
    },
}

/// The region that a frozen one is to become part of.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Merge {
    /// Its name.
    pub region: RegionId,
    /// The epoch in which it must be.
    pub version: u64,
    /// Its first key.
    pub start: Text,
}
