//! A key's transactional data (Percolator, §2.2): its timestamped versions, and the lock of a transaction that is about
//! to write another.

use super::request::{Answer, Txn};
use super::{Text, Timestamp};
use serde::Serialize;

/// A key.
#[derive(Clone, PartialEq, Eq, Hash, Default, Debug, Serialize)]
pub struct Row {
    /// Who has locked it.
    pub lock: Option<Lock>,
    /// The latest versions, the oldest first.
    pub versions: Vec<Version>,
    /// Whether there were older ones.
    pub truncated: bool,
}

/// A lock.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Lock {
    /// Whose.
    pub txn: Txn,
    /// The key that decides the transaction.
    pub primary: Text,
    /// What is to be written; nothing while the key is only locked.
    pub value: Option<Text>,
}

/// A version.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Version {
    /// Since when everybody sees it.
    pub at: Timestamp,
    /// When the transaction began that wrote it.
    pub written: Timestamp,
    /// The value.
    pub value: Text,
}

/// So many versions are kept. Who wants to read an older one has to begin anew.
const KEPT: usize = 16;

impl Row {
    /// What it was at a time. A transaction that has written it and has not committed may still do so before that time.
    pub fn read(&self, at: Timestamp) -> Answer {
        if let Some(Lock { txn, primary, value: Some(_) }) = &self.lock
            && txn.start <= at
        {
            return Answer::Locked { txn: *txn, primary: primary.clone() };
        }
        match self.versions.iter().rfind(|version| version.at <= at) {
            Some(version) => Answer::Value(Some((version.value.clone(), version.written))),
            None if self.truncated => Answer::Conflict,
            None => Answer::Value(None),
        }
    }

    /// Locks it, if nobody else has: the latest version.
    pub(crate) fn lock(&mut self, txn: Txn, primary: Text) -> Answer {
        match &self.lock {
            Some(lock) if lock.txn != txn => return Answer::Locked { txn: lock.txn, primary: lock.primary.clone() },
            Some(_) => {}
            None if self.was_written_by(txn) => return Answer::Conflict, // a late copy of the request
            None => self.lock = Some(Lock { txn, primary, value: None }),
        }
        Answer::Value(self.versions.last().map(|version| (version.value.clone(), version.written)))
    }

    /// Locks it with a value, if nobody has written it since the transaction began.
    pub(crate) fn prewrite(&mut self, txn: Txn, primary: Text, value: Text, locked: bool) -> Answer {
        let newer = self.versions.last().is_some_and(|version| version.at > txn.start);
        match &self.lock {
            Some(lock) if lock.txn != txn => return Answer::Locked { txn: lock.txn, primary: lock.primary.clone() },
            Some(Lock { value: Some(_), .. }) => return Answer::Done,
            None if self.was_written_by(txn) => return Answer::Done,
            None if locked || newer => return Answer::Conflict,
            _ => self.lock = Some(Lock { txn, primary, value: Some(value) }),
        }
        Answer::Done
    }

    /// Takes off a transaction's lock. If it has committed, its value is a new version. Returns the lock, if there was one.
    pub(crate) fn unlock(&mut self, txn: Txn, committed: Option<Timestamp>) -> Option<Lock> {
        let lock = self.lock.take_if(|lock| lock.txn == txn)?;
        if let (Some(at), Some(value)) = (committed, &lock.value) {
            self.versions.push(Version { at, written: txn.start, value: value.clone() });
            if self.versions.len() > KEPT {
                self.versions.remove(0);
                self.truncated = true;
            }
        }
        Some(lock)
    }

    pub(super) fn was_written_by(&self, txn: Txn) -> bool {
        self.versions.iter().any(|version| version.written == txn.start)
    }
}
