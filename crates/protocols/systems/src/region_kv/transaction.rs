//! The client's side of a transaction (Percolator, Figure 6).
//!
//! A transaction reads a snapshot as of its start. To write, it locks all keys with their new values, gets a second
//! timestamp, and commits the *primary* key. That commits the whole transaction, because a client that meets another
//! key's lock asks the primary for the outcome. If another transaction has changed a key meanwhile, this one restarts.
//!
//! The result is snapshot isolation: two transactions that each write what the other reads can both commit (*write
//! skew*). A pessimistic transaction locks what it reads, which prevents write skew but allows deadlocks.
//!
//! A transaction that restarts is pessimistic from then on, and locks its keys in ascending order. It waits for its turn
//! (locks.rs), so it cannot lose to one newcomer after another.

use super::deal::Settled;
use super::request::{Answer, Request, Txn};
use super::{Deal, Line, Outcome, Text, Timestamp};
use netsplit_common::shared::record::Record;
use netsplit_sim::ordered::Map;
use serde::Serialize;

/// A transaction under way.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Transaction {
    /// What it is to do.
    pub deal: Deal,
    /// Its name; without a start before it has one.
    pub txn: Txn,
    /// What it is doing.
    pub phase: Phase,
    /// What it has read, and who wrote that.
    read: Map<Text, Option<(Text, Timestamp)>>,
    /// What it writes. The first key is the primary.
    writes: Vec<(Text, Text)>,
    commit: Timestamp,
    locks: bool,
    /// Whether it has restarted.
    restarted: bool,
    /// Whether it has asked a second time for the lock of its primary key.
    confirming: bool,
}

/// What a transaction is doing.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Phase {
    /// It gets a timestamp.
    Begin,
    /// It reads.
    Read,
    /// It locks what it writes.
    Prewrite,
    /// It gets another timestamp.
    Time,
    /// It commits the primary key.
    Commit,
    /// It is done, and unlocks the other keys.
    Finish,
    /// It unlocks all keys, to begin anew...
    Restart,
    /// ...or because there is nothing to write.
    Release,
    /// There is nothing left to do.
    Over,
}

impl Phase {
    /// The rule that it follows.
    pub(crate) fn line(self) -> Line {
        match self {
            Phase::Begin | Phase::Over => Line::GetStart,
            Phase::Read => Line::ReadAll,
            Phase::Prewrite => Line::PrewriteAll,
            Phase::Time => Line::GetCommit,
            Phase::Commit => Line::CommitPrimary,
            Phase::Finish => Line::CommitOthers,
            Phase::Restart | Phase::Release => Line::RollBackAll,
        }
    }
}

/// What a phase asks for.
pub enum Wanted {
    /// A timestamp.
    Time,
    /// These, all at once.
    Requests(Vec<Request>),
}

impl Transaction {
    /// One that has not begun.
    pub fn new(deal: Deal, session: Timestamp, pessimistic: bool) -> Transaction {
        let locks = pessimistic && !matches!(deal, Deal::Audit { .. });
        let txn = Txn { session, start: 0 };
        let (read, writes) = (Map::new(), Vec::new());
        Transaction {
            deal,
            txn,
            phase: Phase::Begin,
            read,
            writes,
            commit: 0,
            locks,
            restarted: false,
            confirming: false,
        }
    }

    /// What it needs for its phase.
    pub(crate) fn wants(&self) -> Wanted {
        let txn = self.txn;
        let primary = self.primary();
        let requests = match self.phase {
            Phase::Begin | Phase::Time => return Wanted::Time,
            Phase::Read => {
                let mut keys = self.keys().into_iter().filter(|key| !self.read.contains_key(key));
                match self.locks {
                    // One after the other, the primary first.
                    true => keys.next().map(|key| Request::Lock { key, txn, primary }).into_iter().collect(),
                    false => keys.map(|key| Request::Read { key, at: txn.start }).collect(),
                }
            }
            Phase::Prewrite => {
                let request = |(key, value): &(Text, Text)| {
                    let (key, value, primary) = (key.clone(), value.clone(), primary.clone());
                    Request::Prewrite { key, txn, primary, value, locked: self.locks }
                };
                self.writes.iter().map(request).collect()
            }
            Phase::Commit => vec![Request::Commit { key: primary, txn, at: self.commit }],
            Phase::Finish => {
                let others = self.writes.iter().skip(1);
                others.map(|(key, _)| Request::Commit { key: key.clone(), txn, at: self.commit }).collect()
            }
            Phase::Over => Vec::new(),
            Phase::Restart | Phase::Release => {
                let keys = self.deal.keys().into_iter();
                keys.map(|key| Request::RollBack { key, txn, primary: primary.clone() }).collect()
            }
        };
        Wanted::Requests(requests)
    }

    /// Whether it locks its keys in ascending order. Such transactions never wait for each other in a circle.
    pub(super) fn locks_in_order(&self) -> bool {
        self.locks && self.restarted
    }

    /// Its keys, in the order in which it locks them.
    fn keys(&self) -> Vec<Text> {
        let mut keys = self.deal.keys();
        if self.locks_in_order() {
            keys.sort_unstable();
        }
        keys
    }

    /// The key that decides: whoever reads or writes any of them knows it.
    fn primary(&self) -> Text {
        self.keys().into_iter().next().unwrap_or_else(|| "".into())
    }

    /// Something that it wanted. Returns whether it can go on with this attempt.
    pub(crate) fn take(&mut self, request: Option<&Request>, answer: Answer) -> bool {
        match (answer, request) {
            (Answer::Time(at), _) if self.phase == Phase::Begin => {
                let session = if self.txn.session == 0 { at } else { self.txn.session };
                self.txn = Txn { session, start: at };
            }
            (Answer::Time(at), _) => self.commit = at,
            (Answer::Value(value), Some(request)) => drop(self.read.insert(request.key().clone(), value)),
            (Answer::Conflict, _) => return matches!(self.phase, Phase::Restart | Phase::Release | Phase::Finish),
            _ => {}
        }
        true
    }

    /// Somebody else was quicker: it gives back what it has locked, and begins anew.
    pub(crate) fn restart(&mut self) {
        self.phase = Phase::Restart;
        if !self.locks && self.writes.is_empty() {
            self.go_on(0);
        }
    }

    /// It has all that it wanted: goes on to the next phase. Returns what came of it, once that is certain.
    pub(crate) fn go_on(&mut self, funds: u32) -> Option<Outcome> {
        let (phase, outcome) = match self.phase {
            Phase::Begin | Phase::Read if self.read.len() < self.deal.keys().len() => (Phase::Read, None),
            Phase::Begin | Phase::Read => match self.deal.settle(|key| self.amount(key, funds)) {
                // Its first lock may have expired before it got the last. No prewrite will notice that, so it asks for the
                // primary's lock again: while that one holds, all do.
                Settled::Insufficient if self.locks && self.read.len() > 1 && !self.confirming => {
                    self.confirming = true;
                    self.read.remove(&self.primary());
                    (Phase::Read, None)
                }
                Settled::Insufficient => (Phase::Release, Some(Outcome::Insufficient { record: self.record() })),
                Settled::Total(sum) => (Phase::Release, Some(Outcome::Total { sum, record: self.record() })),
                Settled::Writes(writes) => {
                    // What is only locked is written as it is: so it is unlocked with the rest.
                    let value = |key: &Text| {
                        let changed = writes.iter().find(|(written, _)| written == key).map(|(_, amount)| *amount);
                        changed.or_else(|| self.locks.then(|| self.amount(key, funds)))
                    };
                    let keys = self.keys().into_iter();
                    self.writes = keys.filter_map(|key| Some((key.clone(), value(&key)?.to_string().into()))).collect();
                    (Phase::Prewrite, None)
                }
            },
            Phase::Prewrite => (Phase::Time, None),
            Phase::Time => (Phase::Commit, None),
            Phase::Commit => (Phase::Finish, Some(Outcome::Done { record: self.record() })),
            Phase::Restart => {
                *self = Transaction { restarted: true, ..Transaction::new(self.deal.clone(), self.txn.session, true) };
                (Phase::Begin, None)
            }
            Phase::Finish | Phase::Release | Phase::Over => (Phase::Over, None),
        };
        let unlocked = phase == Phase::Finish && self.writes.len() == 1 || phase == Phase::Release && !self.locks;
        self.phase = if unlocked { Phase::Over } else { phase };
        outcome
    }

    /// The balances that it has read so far.
    pub(super) fn balances(&self, funds: u32) -> impl Iterator<Item = (&Text, i64)> {
        self.read.keys().map(move |key| (key, self.amount(key, funds)))
    }

    fn amount(&self, key: &Text, funds: u32) -> i64 {
        let read = self.read.get(key).and_then(Option::as_ref);
        read.map_or(i64::from(funds), |(value, _)| value.parse().unwrap_or(0))
    }

    fn record(&self) -> Record {
        let read =
            self.read.iter().map(|(key, value)| (key.clone(), value.as_ref().map_or(0, |(_, written)| *written)));
        let wrote = self.writes.iter().map(|(key, _)| key.clone());
        Record { start: self.txn.start, commit: self.commit, read: read.collect(), wrote: wrote.collect() }
    }
}
