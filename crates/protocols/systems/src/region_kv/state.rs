//! The state machine that every replica of a region runs on the region's log.

use super::config::RareBug;
use super::locks::QueuedRow;
use super::request::{Answer, Call, Command, Merge, Request, Status, Txn};
use super::row::{Lock, Row};
use super::{Bug, Region, RegionId, Settings, Text, Timestamp};
use netsplit_common::shared::kv::{Op, Ret};
use netsplit_common::shared::table::Table;
use netsplit_raft::raft::Index;
use netsplit_sim::digest::Derived;
use netsplit_sim::ordered::{Map, Set};
use netsplit_sim::{NodeId, OpId};
use serde::Serialize;
use std::sync::Arc;

/// A region's state after so many entries of its log.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct State {
    /// The last entry that has become part of it.
    pub applied: Index,
    /// Its keys and its replicas.
    pub region: Region,
    /// Whether it waits to become part of another region, and of which.
    pub merging: Option<Merge>,
    /// The regions that are part of it, or were when it was cut off from another.
    absorbed: Set<RegionId>,
    /// What was written in no transaction, by key.
    pub(super) pairs: Table<Text>,
    /// What transactions have written, by key.
    pub(super) rows: Table<QueuedRow>,
    /// What each client's last write came to: a client that hears nothing asks again.
    answers: Map<NodeId, (OpId, Ret)>,
    /// How the last transaction of each session has ended whose primary key is here.
    ended: Map<Timestamp, (Timestamp, Status)>,
    /// What the last entry has changed.
    #[serde(skip)]
    pub(super) change: Derived<Option<Change>>,
}

/// What an entry has changed. Only the invariants look at it.
#[derive(Clone, Debug)]
pub(super) enum Change {
    /// An operation wrote or deleted a key, in no transaction.
    Wrote { key: Text, id: OpId, value: Option<Text> },
    /// A transaction read a key under a lock.
    Locked(Txn),
    /// A transaction's value for a key was committed at a time, or rolled back.
    Ended { key: Text, txn: Txn, committed: Option<Timestamp> },
    /// A new region began with this state.
    Split(Arc<State>),
}

/// What comes of an entry.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RegionOutcome {
    /// Nobody needs to know.
    Nothing,
    /// A client is answered.
    Answer(NodeId, Call, Answer),
    /// A new region begins.
    Split(Box<State>),
    /// A frozen region cannot become part of this one: its store is told, with the region's name and epoch.
    Refused(NodeId, RegionId, u64),
}

impl State {
    /// That of a region in which nothing has been written.
    pub fn new(region: Region) -> State {
        State {
            applied: FOUNDED,
            region,
            merging: None,
            absorbed: Set::new(),
            pairs: Table::default(),
            rows: Table::default(),
            answers: Map::new(),
            ended: Map::new(),
            change: Derived(None),
        }
    }

    /// The next entry of the log.
    pub fn run(&mut self, command: &Command, settings: &Settings) -> RegionOutcome {
        self.change.0 = None;
        match command.clone() {
            Command::Request { version, client, call, request } => {
                let old = version != self.region.version || !self.region.covers(request.key());
                let answer = match old && !settings.broken(Bug::OldEpochAccepted) || self.merging.is_some() {
                    true => Answer::Stale(None),
                    false => self.serve(client, call.id, request, settings),
                };
                RegionOutcome::Answer(client, call, answer)
            }
            Command::Split { version, at, new } if self.is(version) && self.can_split(&at) => {
                let new = self.split(&at, new, settings);
                self.change.0 = Some(Change::Split(Arc::new(new.clone())));
                RegionOutcome::Split(Box::new(new))
            }
            Command::Freeze { version, into } if self.is(version) => {
                self.region.version += 1;
                self.merging = Some(into);
                RegionOutcome::Nothing
            }
            Command::Thaw { version } if version == self.region.version && self.merging.is_some() => {
                self.region.version += 1;
                self.merging = None;
                RegionOutcome::Nothing
            }
            Command::Absorb { source, asks } => match self.absorb(&source) {
                Some(false) => RegionOutcome::Refused(asks, source.region.id, source.region.version),
                _ => RegionOutcome::Nothing,
            },
            Command::Split { .. } | Command::Freeze { .. } | Command::Thaw { .. } => RegionOutcome::Nothing,
        }
    }

    /// Whether it is in this epoch, and at work.
    fn is(&self, version: u64) -> bool {
        self.region.version == version && self.merging.is_none()
    }

    /// The replicas are others from now on.
    pub(crate) fn configure(&mut self, peers: Vec<NodeId>) {
        self.region.peers = peers;
        self.region.configuration += 1;
    }

    // --- Clients

    /// What a read is answered.
    pub fn read(&self, request: &Request) -> Answer {
        match request {
            Request::Read { key, at } => self.row(key).map_or(Answer::Value(None), |row| row.read(*at)),
            Request::Scan { key, until } => {
                let wanted = self.pairs.rows().range::<std::ops::RangeFrom<Text>>(key.clone()..);
                let wanted = wanted.take_while(|(key, _)| until.is_empty() || *key < until);
                let more = self.region.end.clone().filter(|end| until.is_empty() || end < until);
                Answer::Pairs(wanted.map(|(key, value)| (key.clone(), value.clone())).collect(), more)
            }
            other => Answer::Ret(self.pairs.get(other.key()).cloned().map_or(Ret::Absent, Ret::Value)),
        }
    }

    fn serve(&mut self, client: NodeId, id: OpId, request: Request, settings: &Settings) -> Answer {
        match request {
            Request::Run(op) => self.write(client, id, &op),
            Request::Lock { key, txn, primary } | Request::Prewrite { key, txn, primary, .. }
                if key == primary && self.end_of(txn) != Status::Pending =>
            {
                Answer::Conflict
            }
            Request::Lock { key, txn, primary } => self.lock(&key, txn, primary, settings),
            Request::Prewrite { key, txn, primary, value, locked } => {
                self.with_row(&key, |queued| queued.row.prewrite(txn, primary, value, locked))
            }
            Request::Commit { key, txn, at } => self.commit(&key, txn, at),
            Request::RollBack { key, txn, primary } => {
                self.unlock(&key, txn, None);
                if key == primary {
                    self.end(txn, Status::RolledBack);
                }
                Answer::Done
            }
            Request::Status { key, txn, expired } => Answer::Status(self.status(&key, txn, expired)),
            read @ (Request::Read { .. } | Request::Scan { .. }) => self.read(&read),
        }
    }

    /// A write in no transaction. Asked for again, it is answered as before and not done twice.
    fn write(&mut self, client: NodeId, id: OpId, op: &Op) -> Answer {
        let known = self.answers.get(&client).filter(|(last, _)| *last >= id);
        if let Some((_, ret)) = known {
            return Answer::Ret(ret.clone());
        }
        let key = op.key();
        let ret = match op {
            Op::Cas { expect, .. } if self.pairs.get(key) != Some(expect) => Ret::CasFailed,
            Op::Put { value, .. } | Op::Cas { value, .. } => {
                self.pairs.set(key, Some(value.clone()));
                Ret::Ok
            }
            Op::Delete { .. } => {
                self.pairs.set(key, None);
                Ret::Ok
            }
            Op::Get { .. } | Op::Keys {} => Ret::Unsupported,
        };
        if ret == Ret::Ok {
            self.change.0 = Some(Change::Wrote { key: key.clone(), id, value: self.pairs.get(key).cloned() });
        }
        self.answers.insert(client, (id, ret.clone()));
        Answer::Ret(ret)
    }

    fn with_row<T>(&mut self, key: &Text, change: impl FnOnce(&mut QueuedRow) -> T) -> T {
        let mut row = self.rows.get(key).cloned().unwrap_or_default();
        let came = change(&mut row);
        let row = (row != QueuedRow::default()).then_some(row);
        if self.rows.get(key) != row.as_ref() {
            self.rows.set(key, row);
        }
        came
    }

    /// A row recognises a late request by the version that its transaction wrote. Once that version may be gone, it must
    /// refuse: a late prewrite could follow, and the old value would be committed a second time.
    fn lock(&mut self, key: &Text, txn: Txn, primary: Text, settings: &Settings) -> Answer {
        let too_old = self.rows.get(key).is_some_and(|row| row.may_have_forgotten(txn));
        if too_old && !settings.repeats(RareBug::LateLockAccepted) {
            return Answer::Conflict;
        }
        let answer = self.with_row(key, |row| row.lock(txn, primary));
        if matches!(answer, Answer::Value(_)) {
            self.change.0 = Some(Change::Locked(txn));
        }
        answer
    }

    fn unlock(&mut self, key: &Text, txn: Txn, committed: Option<Timestamp>) -> Option<Lock> {
        let lock = self.with_row(key, |row| row.unlock(txn, committed));
        if lock.as_ref().is_some_and(|lock| lock.value.is_some()) {
            self.change.0 = Some(Change::Ended { key: key.clone(), txn, committed });
        }
        lock
    }

    /// The commit of the primary key is that of the transaction; the others follow.
    fn commit(&mut self, key: &Text, txn: Txn, at: Timestamp) -> Answer {
        match self.unlock(key, txn, Some(at)) {
            Some(lock) if lock.primary == *key => self.end(txn, Status::Committed(at)),
            Some(_) => {}
            None if self.end_of(txn) == Status::RolledBack => return Answer::Conflict,
            None => {} // done before
        }
        Answer::Done
    }

    /// How a transaction has ended whose primary key this is. One that has taken too long ends here.
    fn status(&mut self, key: &Text, txn: Txn, expired: bool) -> Status {
        let end = self.end_of(txn);
        if end != Status::Pending || !expired {
            return end;
        }
        self.unlock(key, txn, None);
        self.end(txn, Status::RolledBack);
        Status::RolledBack
    }

    fn end(&mut self, txn: Txn, status: Status) {
        if self.end_of(txn) == Status::Pending {
            self.ended.insert(txn.session, (txn.start, status));
        }
    }

    /// As far as it is known here. A client begins a transaction only when every key of the one before is unlocked: whoever
    /// meets a lock of an earlier one has met a late copy of a request.
    fn end_of(&self, txn: Txn) -> Status {
        match self.ended.get(&txn.session) {
            Some((start, status)) if *start == txn.start => *status,
            Some((start, _)) if *start > txn.start => Status::RolledBack,
            _ => Status::Pending,
        }
    }

    // --- Other regions

    fn can_split(&self, at: &Text) -> bool {
        self.region.covers(at) && *at != self.region.start
    }

    /// Cuts off what begins at a key. The new region's replicas are where this one's are.
    fn split(&mut self, at: &Text, new: RegionId, settings: &Settings) -> State {
        let version = self.region.version + 1;
        let mut peers: Vec<NodeId> = self.region.peers.iter().map(|peer| settings.founder(*peer)).collect();
        peers.sort_unstable();
        let end = self.region.end.replace(at.clone());
        self.region.version = version;
        State {
            applied: FOUNDED,
            region: Region { id: new, start: at.clone(), end, version, configuration: 1, peers },
            merging: None,
            absorbed: self.absorbed.clone(),
            pairs: self.pairs.split_off(at),
            rows: self.rows.split_off(at),
            answers: self.answers.clone(),
            ended: self.ended.clone(),
            change: Derived(None),
        }
    }

    /// Takes in a frozen region, if it is meant. Returns whether that one is part of this region; nothing if only another
    /// region can say. The answer stays true: this region is never in that epoch again.
    fn absorb(&mut self, source: &State) -> Option<bool> {
        let Merge { region, version, .. } = source.merging.as_ref()?;
        if self.absorbed.contains(&source.region.id) {
            return Some(true);
        }
        if self.region.id != *region {
            return self.absorbed.contains(region).then_some(false);
        }
        let (left, right) = (self.region.is_before(&source.region), source.region.is_before(&self.region));
        if !self.is(*version) || !(left || right) {
            return Some(false);
        }
        if left {
            self.region.end = source.region.end.clone();
        } else {
            self.region.start = source.region.start.clone();
        }
        self.region.version = self.region.version.max(source.region.version) + 1;
        self.absorbed.extend(source.absorbed.iter().copied().chain([source.region.id]));
        self.pairs.extend(&source.pairs);
        self.rows.extend(&source.rows);
        for (client, answer) in &source.answers {
            if self.answers.get(client).is_none_or(|known| known.0 < answer.0) {
                self.answers.insert(*client, answer.clone());
            }
        }
        for (session, end) in &source.ended {
            if self.ended.get(session).is_none_or(|known| known.0 < end.0) {
                self.ended.insert(*session, *end);
            }
        }
        Some(true)
    }

    // --- For those who look at it

    /// How many keys it has.
    pub(crate) fn keys(&self) -> u32 {
        let only_rows = self.rows.rows().keys().filter(|key| self.pairs.get(key).is_none());
        (self.pairs.rows().len() + only_rows.count()) as u32
    }
    /// The key with as many before it as after.
    pub(crate) fn middle(&self) -> Option<Text> {
        let mut keys: Vec<&Text> = self.pairs.rows().keys().chain(self.rows.rows().keys()).collect();
        keys.sort_unstable();
        keys.dedup();
        keys.get(keys.len() / 2).copied().cloned().filter(|key| self.can_split(key))
    }
    /// The value of a key that was written in no transaction.
    pub fn get(&self, key: &str) -> Option<&Text> {
        self.pairs.get(key)
    }
    /// What transactions have written of a key.
    pub(crate) fn row(&self, key: &str) -> Option<&Row> {
        self.rows.get(key).map(|queued| &queued.row)
    }
    /// The last write of a client that is part of it.
    pub(crate) fn answered(&self, client: NodeId) -> Option<OpId> {
        self.answers.get(&client).map(|(id, _)| *id)
    }
    /// The regions that are part of it, or were when it was cut off from another.
    pub(crate) fn absorbed(&self) -> impl Iterator<Item = &RegionId> {
        self.absorbed.iter()
    }
}

/// A region's log begins behind the first entry, which nobody has: it stands for the state that the region began with.
const FOUNDED: Index = 1;
