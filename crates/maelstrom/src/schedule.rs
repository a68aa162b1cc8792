//! Draws the operations of a test: when, by which client, and what. The mix of operations is Maelstrom's.
//!
//! A lost write shows only if somebody reads it. So the reads after a repair go through the keys that were written before,
//! the latest first, and the final reads go through all of them.

use crate::choices::Workload;
use crate::op::{Micro, Op};
use crate::payload::Payload;
use crate::random::Random;
use crate::settings::Test;
use crate::values::Values;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// At the end, each key of a store is read at so many nodes at most.
const MOST_READERS: u32 = 5;
/// A client of `kafka` polls so many logs at most.
const MOST_ASSIGNED: u32 = 4;

/// An operation of a schedule.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Planned {
    /// When it is due, in microseconds from the end of the set-up.
    pub at: u64,
    /// The number of its client. If that is busy, [another one](Test::free_client) takes it.
    pub client: u32,
    /// The operation.
    pub op: Op,
}

impl Test {
    /// All operations after the set-up, in the order of time, with the final reads. A longer time limit gives the same
    /// beginning.
    pub fn schedule(&self, random: Random) -> Vec<Planned> {
        let Some(workload) = self.workload else { return Vec::new() };
        // Clients that waited through a fault are free only after their timeout, so the reading begins anew then.
        let twice = |repair: &u64| [*repair, repair.saturating_add(self.usual_timeout())];
        let mut rereads = self.repairs.iter().flat_map(twice).collect::<BTreeSet<u64>>().into_iter().peekable();
        let mut generator = Generator::new(self, workload, random);
        let (mut schedule, mut at) = (Vec::new(), 0_u64);
        while let Some(period) = self.period {
            at = at.saturating_add(1 + (generator.random)(period.saturating_mul(2).max(2) - 1));
            if at >= self.time_limit.min(self.requests_until.unwrap_or(u64::MAX)) {
                break;
            }
            while rereads.next_if(|begins| *begins <= at).is_some() {
                generator.begin_reading_again();
            }
            let client = generator.below(self.concurrency);
            schedule.push(Planned { at, client, op: generator.op(client) });
        }
        if self.has_final_reads() {
            schedule.extend(generator.final_reads());
        }
        schedule
    }
}

struct Generator<'a> {
    test: &'a Test,
    workload: Workload,
    random: Random<'a>,
    /// The keys in use, each with the number of its writes so far.
    keys: Vec<(u32, u32)>,
    /// The keys that have had all their writes, in that order.
    retired: Vec<u32>,
    /// The first key, or element of a set, that was never used.
    fresh: u32,
    /// What is yet to be read again: these keys in use, and so many of the first retired ones.
    unread: (Vec<u32>, usize),
    /// For each client of `kafka` that has logs: whether it has polled them.
    has_polled: BTreeMap<u32, bool>,
    values: Values,
}

impl<'a> Generator<'a> {
    fn new(test: &'a Test, workload: Workload, random: Random<'a>) -> Generator<'a> {
        let (keys, fresh) = ((0..test.keys()).map(|key| (key, 0)).collect(), test.keys());
        let (retired, unread, has_polled, values) = Default::default();
        Generator { test, workload, random, keys, retired, fresh, unread, has_polled, values }
    }

    fn below(&mut self, bound: u32) -> u32 {
        (self.random)(bound.max(1).into()) as u32
    }

    fn op(&mut self, client: u32) -> Op {
        let op = self.maelstrom_op(client);
        if self.test.strict
            && let Some(awkward) = self.values.awkward(&op, self.random)
        {
            return awkward;
        }
        if self.test.thorough { self.values.redraw(self.workload, op, self.random) } else { op }
    }

    fn maelstrom_op(&mut self, client: u32) -> Op {
        let (workload, reads) = (self.workload, self.below(8) < 4);
        // The keys in use are read at once, before another write hides a loss.
        if self.test.is_store()
            && (reads || !self.unread.0.is_empty())
            && let Some(read) = self.read_again()
        {
            return read;
        }
        match workload {
            Workload::Echo => Op::Echo(Payload::Hello(self.below(1_000))),
            Workload::UniqueIds => Op::Generate,
            Workload::Broadcast | Workload::GSet | Workload::PnCounter if reads => Op::Read,
            Workload::Broadcast => Op::Broadcast(self.unused()),
            Workload::GSet => Op::Insert(self.unused()),
            Workload::GCounter if self.below(3) > 0 => Op::Read,
            Workload::GCounter => Op::Add(self.below(5).cast_signed()),
            Workload::PnCounter => Op::Add(self.below(10).cast_signed() - 5),
            Workload::LinKv if reads => Op::Get { key: self.key() },
            Workload::LinKv => {
                // With few values, a compare-and-set has a chance. Even the shortest test begins with a write.
                let ((key, nth), value) = (self.write(), self.below(5));
                if self.below(3) == 0 || (key, nth) == (0, 1) {
                    Op::Write { key, value }
                } else {
                    Op::Cas { key, from: self.below(5), to: value }
                }
            }
            // An assignment lists the committed offsets, which a thorough test judges.
            Workload::Kafka if self.below(if self.test.thorough { 10 } else { 64 }) == 0 => {
                self.assign(client, Vec::new())
            }
            Workload::Kafka if reads => self.consume(client),
            Workload::Kafka => {
                let (key, message) = self.write();
                Op::Send { key, message }
            }
            Workload::TxnRwRegister => self.transaction(Micro::Write),
            Workload::TxnListAppend => self.transaction(Micro::Append),
        }
    }

    /// A poll. But a client first needs logs, and after a repair it moves on to those that are yet to be read again.
    fn consume(&mut self, client: u32) -> Op {
        let has_polled = self.has_polled.insert(client, true);
        let unread = if has_polled == Some(false) { Vec::new() } else { self.take_unread(MOST_ASSIGNED) };
        if has_polled.is_some() && unread.is_empty() { Op::Poll } else { self.assign(client, unread) }
    }

    /// Gives a client these logs, or without any some of those in use.
    fn assign(&mut self, client: u32, mut keys: Vec<u32>) -> Op {
        self.has_polled.insert(client, false);
        if keys.is_empty() {
            keys.extend((0..=self.below(MOST_ASSIGNED)).map(|_| self.key()));
        }
        Op::Assign(BTreeSet::from_iter(keys).into_iter().collect())
    }

    fn transaction(&mut self, write: fn(u32, u32) -> Micro) -> Op {
        let parts = (0..=self.below(self.test.max_txn_length)).map(|_| {
            if self.below(2) == 0 {
                return Micro::Read(self.key());
            }
            let (key, value) = self.write();
            write(key, value)
        });
        Op::Txn(parts.collect())
    }

    fn begin_reading_again(&mut self) {
        let written = self.keys.iter().filter(|(_, writes)| *writes > 0).map(|(key, _)| *key);
        self.unread = (written.collect(), self.retired.len());
    }

    /// The next keys to read again, so many at most.
    fn take_unread(&mut self, most: u32) -> Vec<u32> {
        let (in_use, retired) = &mut self.unread;
        let next = || {
            in_use.pop().or_else(|| {
                *retired = retired.checked_sub(1)?;
                Some(self.retired[*retired])
            })
        };
        std::iter::from_fn(next).take(most as usize).collect()
    }

    /// A read of a store's next keys, if any are yet to be read again.
    fn read_again(&mut self) -> Option<Op> {
        if self.workload == Workload::LinKv {
            return self.take_unread(1).pop().map(|key| Op::Get { key });
        }
        let keys = self.take_unread(self.test.max_txn_length);
        (!keys.is_empty()).then(|| Op::Txn(keys.into_iter().map(Micro::Read).collect()))
    }

    fn final_reads(&mut self) -> Vec<Planned> {
        let op = match self.workload {
            Workload::Echo | Workload::UniqueIds => self.op(0),
            Workload::Broadcast | Workload::GSet | Workload::GCounter | Workload::PnCounter => Op::FinalRead,
            Workload::Kafka => Op::FinalPoll(self.fresh),
            Workload::LinKv | Workload::TxnRwRegister | Workload::TxnListAppend => return self.read_all_keys(),
        };
        let at = self.test.last_request();
        let Test { nodes, concurrency, thorough, .. } = *self.test;
        let clients = if thorough { nodes.min(concurrency) } else { concurrency };
        (0..clients).map(|client| Planned { at, client, op: op.clone() }).collect()
    }

    /// Reads each written key at several nodes. The reads are spread evenly, and are no slower than the test's requests.
    fn read_all_keys(&mut self) -> Vec<Planned> {
        self.begin_reading_again();
        let nodes = self.test.nodes.min(self.test.concurrency);
        let reads: Vec<Op> = std::iter::from_fn(|| self.read_again()).collect();
        let all: Vec<&Op> =
            reads.iter().flat_map(|op| std::iter::repeat_n(op, nodes.min(MOST_READERS) as usize)).collect();
        let (first, last) = self.test.final_reads().into_inner();
        let gap = ((last - first) / all.len().max(1) as u64).min(self.test.period.unwrap_or(u64::MAX));
        let planned =
            |(op, nth): (&Op, u32)| Planned { at: first + gap * u64::from(nth), client: nth % nodes, op: op.clone() };
        all.into_iter().zip(0..).map(planned).collect()
    }

    fn unused(&mut self) -> u32 {
        self.fresh += 1;
        self.fresh - 1
    }

    /// An index of `keys`. Low ones are likelier, so that operations conflict.
    fn place(&mut self) -> usize {
        let bound = 1 + self.below(self.keys.len() as u32);
        self.below(bound) as usize
    }

    fn key(&mut self) -> u32 {
        let place = self.place();
        self.keys[place].0
    }

    /// A key, and a value that was never written to it.
    fn write(&mut self) -> (u32, u32) {
        let place = self.place();
        if self.keys[place].1 >= self.test.max_writes_per_key {
            self.retired.push(self.keys[place].0);
            self.keys[place] = (self.unused(), 0);
        }
        self.keys[place].1 += 1;
        self.keys[place]
    }
}
