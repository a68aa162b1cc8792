//! The clients of a real run, and the history of their operations.

use netsplit_run::program::maelstrom::{Body, Client, Moment, Op, Outcome, Record, Step, Test};
use std::collections::VecDeque;

/// All clients. Times are in microseconds since the end of the set-up.
pub struct Clients<'a> {
    test: &'a Test,
    clients: Vec<Busy>,
    /// In the order of invocation.
    pub records: Vec<Record>,
    moments: u64,
}

struct Busy {
    client: Client,
    /// The record of the operation that it waits for.
    record: Option<usize>,
    /// Final reads that became due while it was busy.
    waiting: VecDeque<Op>,
}

impl<'a> Clients<'a> {
    /// The clients of a test, all idle.
    pub fn new(test: &'a Test) -> Self {
        let client = |number| Client::new(number, test.node_of(number));
        let idle = |number| Busy { client: client(number), record: None, waiting: VecDeque::new() };
        Clients { test, clients: (0..test.concurrency).map(idle).collect(), records: Vec::new(), moments: 0 }
    }

    /// Whether no operation is under way or waiting.
    pub fn are_idle(&self) -> bool {
        self.clients.iter().all(|it| it.record.is_none() && it.waiting.is_empty())
    }

    /// Finds a client for an operation, which is skipped if all are busy. A final read waits for its own client.
    pub fn assign(&mut self, now: u64, planned: u32, op: Op) -> Option<u32> {
        let is_free = |number: u32| self.clients[number as usize].record.is_none();
        let Some(number) = self.test.free_client(planned, &op, is_free) else {
            let invoked = self.moment(now);
            self.records.push(Record { client: planned, op, invoked, completed: Some((invoked, Outcome::Skipped)) });
            return None;
        };
        self.clients[number as usize].waiting.push_back(op);
        Some(number)
    }

    /// Begins the next operation of a client, if it is idle and has one. Returns the record's index, and the first step.
    pub fn begin(&mut self, now: u64, number: u32) -> Option<(usize, Step)> {
        let invoked = self.moment(now);
        let it = self.clients.get_mut(number as usize).filter(|it| it.record.is_none())?;
        let (op, record) = (it.waiting.pop_front()?, self.records.len());
        it.record = Some(record);
        self.records.push(Record { client: number, op: op.clone(), invoked, completed: None });
        Some((record, it.client.start(self.test, op)))
    }

    /// Hands an answer to a client. Nothing comes of one that is late.
    pub fn receive(&mut self, number: u32, body: &Body) -> Option<Step> {
        self.clients.get_mut(number as usize)?.client.receive(self.test, body)
    }

    /// Gives up on an operation, unless it is complete. Returns its client and that client's last step.
    pub fn time_out(&mut self, record: usize) -> Option<(u32, Step)> {
        let number = self.records.get(record).filter(|record| record.completed.is_none())?.client;
        Some((number, Step::Done(self.clients[number as usize].client.time_out()?)))
    }

    /// Completes the operation of a client, and returns it in words.
    pub fn complete(&mut self, now: u64, number: u32, outcome: Outcome) -> Option<String> {
        let moment = self.moment(now);
        let record = &mut self.records[self.clients.get_mut(number as usize)?.record.take()?];
        let told = format!("{}: {}", record.op, outcome.describe(&record.op).en);
        record.completed = Some((moment, outcome));
        Some(told)
    }

    fn moment(&mut self, at: u64) -> Moment {
        self.moments += 1;
        Moment { order: self.moments, at }
    }
}
