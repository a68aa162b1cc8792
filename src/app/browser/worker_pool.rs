//! A pool of web workers that share one search.

use super::worker_client::{WorkerClient, WorkerMessage};
use crate::app::browser;
use crate::worker::{Exploration, FoundRun, Graded, News, SearchReport, Task, WorkerError};
use netsplit_search::hunt::Covered;

/// More workers than this are never started.
const MOST: u64 = 8;

/// The workers of one search.
#[derive(Default)]
pub(crate) struct WorkerPool {
    /// Those that are still there, each with its index in the lists below.
    clients: Vec<(usize, WorkerClient)>,
    /// What each has played: runs, events, different situations.
    pub done: Vec<[u64; 3]>,
    /// The lines that ran in each, and its runs without a verdict.
    covered: Vec<Covered>,
    /// The find that each is shrinking, with the events of its smallest run so far.
    shrinking: Vec<Option<(FoundRun, u64)>>,
    /// The batch of a grade that each has reported last.
    batches: Vec<Option<usize>>,
    /// What an exploration has gone through.
    pub coverage: Option<Exploration>,
    /// The batches of a grade that have ended, until somebody takes them.
    pub graded: Vec<Graded>,
    /// The error that ended the search.
    pub failed: Option<WorkerError>,
}

impl WorkerPool {
    /// Starts one worker per spare core, and no more than `most`. Each gets the task for its share: which one, of how many.
    pub fn at_most(most: u64, task: impl Fn(u64, u64) -> Task) -> WorkerPool {
        WorkerPool::of(browser::cores().saturating_sub(1).min(most).clamp(1, MOST), task)
    }
    /// The same with `of` workers.
    pub fn of(of: u64, task: impl Fn(u64, u64) -> Task) -> WorkerPool {
        let mut clients: Vec<WorkerClient> = (0..of).filter_map(|_| WorkerClient::spawn()).collect();
        for (part, client) in (0..).zip(&mut clients) {
            client.give(&task(part, of));
        }
        WorkerPool {
            done: vec![[0; 3]; clients.len()],
            covered: vec![Covered::default(); clients.len()],
            shrinking: vec![None; clients.len()],
            batches: vec![None; clients.len()],
            coverage: None,
            graded: Vec::new(),
            failed: clients.is_empty().then_some(WorkerError::NotStarted),
            clients: clients.into_iter().enumerate().collect(),
        }
    }
    /// Whether the pool has workers.
    pub fn is_active(&self) -> bool {
        !self.clients.is_empty()
    }
    /// Whether all have come to the end of their tasks.
    pub fn is_done(&self) -> bool {
        self.is_active() && self.clients.iter().all(|(_, client)| !client.is_busy())
    }
    /// What all have covered together.
    pub fn covered(&self) -> Covered {
        let mut all = Covered::default();
        self.covered.iter().for_each(|covered| all.add(covered));
        all
    }
    /// The finds that are being shrunk, or were when the workers stopped, each with the events of its smallest run so far.
    pub fn shrinking(&self) -> impl Iterator<Item = &(FoundRun, u64)> {
        self.shrinking.iter().flatten()
    }
    /// Terminates all workers but the one that shrinks this find.
    pub fn keep_worker_of_find(&mut self, found: &FoundRun) {
        for shrinking in &mut self.shrinking {
            shrinking.take_if(|(other, _)| other != found);
        }
        self.clients.retain(|(nth, _)| self.shrinking[*nth].is_some());
    }
    /// Terminates all workers but the one that shrinks the run of this batch.
    pub fn keep_worker_of_batch(&mut self, batch: usize) {
        self.clients.retain(|(nth, _)| self.batches[*nth] == Some(batch));
    }
    /// Terminates all workers.
    pub fn stop(&mut self) {
        self.clients.clear();
    }

    /// Takes the unread findings; `None` if no worker has sent a message.
    pub fn listen(&mut self) -> Option<Vec<FoundRun>> {
        let mut finds = None;
        for (nth, client) in &mut self.clients {
            let nth = *nth;
            for message in client.listen() {
                let finds = finds.get_or_insert_with(Vec::new);
                match message {
                    WorkerMessage::News(News::Search(report)) => match report {
                        SearchReport::Done { runs, events, reached, covered } => {
                            (self.done[nth], self.covered[nth]) = ([runs, events, reached], covered);
                        }
                        SearchReport::Caught(found) => {
                            let events = found.events.into();
                            self.shrinking[nth] = Some((found, events));
                        }
                        SearchReport::Shrunk(events) => {
                            self.shrinking[nth].iter_mut().for_each(|(_, smallest)| *smallest = events);
                        }
                        SearchReport::Explored(coverage) => self.coverage = Some(coverage),
                        SearchReport::Found(found) => {
                            self.shrinking[nth] = None;
                            finds.push(found);
                        }
                    },
                    WorkerMessage::News(News::Graded(graded)) => {
                        self.batches[nth] = Some(graded.batch);
                        self.graded.push(graded);
                    }
                    WorkerMessage::Failed(reason) => self.failed = Some(reason),
                    WorkerMessage::News(_) | WorkerMessage::Done => {}
                }
            }
        }
        if self.failed.is_some() {
            self.stop();
        }
        finds
    }
}
