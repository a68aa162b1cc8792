//! The work that ends in a told find: the search of a changed script, and the writing of a failing run's notes.
//!
//! The answer itself is a file of notes that the run carries, so a link holds it. This state lasts only until the run is replaced.

use crate::app::browser;
use crate::app::browser::worker_client::{WorkerClient, WorkerMessage};
use crate::worker::{ChangeNews, News, Task, WorkerError};
use netsplit_run::Scenario;
use netsplit_run::edits::edits;
use netsplit_search::hunt::change::ChangeProgress;
use netsplit_search::unreached::Unreached;
use netsplit_search::why_change_is_unknown;
use netsplit_text::{Bilingual, grouped, told};

/// More workers than this are never started.
const MOST_WORKERS: u64 = 8;
/// The first search is one round, in percent of it.
const ONE_ROUND: u32 = 100;
/// Searching on goes to so many times the work.
const FURTHER: u32 = 4;

/// A script, and the same with somebody's edits.
pub(crate) struct Change {
    pub original: Scenario,
    pub changed: Scenario,
}

#[derive(Default)]
pub(crate) struct FindSearch {
    /// What is searched. Nothing if the failing run was known from the start.
    pub change: Option<Change>,
    /// The failing run whose notes are being written.
    pub find: Option<Scenario>,
    /// Its notes, once they have come.
    pub notes: Option<String>,
    /// The error that ended the work.
    pub error: Option<WorkerError>,
    /// A run that stalls. It becomes the find if no unsafe one turns up.
    stall: Option<Scenario>,
    /// Where the search ends, in percent of a round.
    goal: u32,
    /// They stay when nothing is found, to search on from there.
    workers: Vec<(WorkerClient, ChangeProgress)>,
    /// What they have covered together.
    progress: ChangeProgress,
    is_running: bool,
}

impl FindSearch {
    /// Begins to search a change, for one round or `longer`.
    pub fn of_change(change: Change, longer: bool) -> FindSearch {
        let mut search = FindSearch { change: Some(change), ..FindSearch::default() };
        search.search_until(if longer { FURTHER * ONE_ROUND } else { ONE_ROUND });
        search
    }

    /// Begins to write the notes of a failing run.
    pub fn of_find(find: Scenario, original: Option<Scenario>) -> FindSearch {
        let change = original.map(|original| Change { original, changed: find.clone() });
        let mut search = FindSearch { change, ..FindSearch::default() };
        search.write_notes(find);
        search
    }

    /// Goes on after nothing was found.
    pub fn search_on(&mut self) {
        self.search_until(FURTHER.saturating_mul(self.goal));
    }

    fn search_until(&mut self, percent: u32) {
        // The run is paused meanwhile, so the page needs no core of its own.
        self.spawn(browser::cores().clamp(1, MOST_WORKERS));
        self.goal = percent;
        let (Some(Change { original, changed }), of) = (&self.change, self.workers.len() as u64) else { return };
        for (part, (worker, _)) in (0..).zip(&mut self.workers) {
            let (original, changed) = (Box::new(original.clone()), Box::new(changed.clone()));
            worker.give(&Task::SearchChange { original, changed, part, of, percent });
        }
    }

    fn write_notes(&mut self, mut find: Scenario) {
        self.spawn(1);
        let original = self.change.as_ref().map(|change| Box::new(change.original.clone()));
        if let Some(original) = &original {
            // The name leads back to the original, and to the drafts.
            find.name.clone_from(&original.name);
        }
        if let Some((worker, _)) = self.workers.first_mut() {
            worker.give(&Task::WriteNotes { find: Box::new(find.clone()), original });
        }
        self.find = Some(find);
    }

    fn spawn(&mut self, count: u64) {
        if self.workers.is_empty() {
            self.workers = (0..count).filter_map(|_| Some((WorkerClient::spawn()?, Default::default()))).collect();
        }
        // Without workers, the next look finds the work ended.
        self.is_running = true;
        self.error = self.workers.is_empty().then_some(WorkerError::NotStarted);
    }

    pub fn is_running(&self) -> bool {
        self.is_running
    }

    /// Ends the search with what it has so far.
    pub fn stop(&mut self) {
        self.workers.clear();
    }

    /// Reads the workers' messages. True if there is something new.
    pub fn listen(&mut self) -> bool {
        let (mut has_news, mut unsafe_run) = (false, None);
        for (nth, (worker, progress)) in self.workers.iter_mut().enumerate() {
            for message in worker.listen() {
                has_news = true;
                match message {
                    WorkerMessage::News(News::Change(news)) => match news {
                        ChangeNews::Searched(now) => *progress = now,
                        ChangeNews::Unsafe(run) => unsafe_run = Some((nth, *run)),
                        ChangeNews::Stalls(run) => self.stall = self.stall.take().or(Some(*run)),
                    },
                    WorkerMessage::News(News::Notes(notes)) => self.notes = notes,
                    WorkerMessage::Failed(error) => self.error = Some(error),
                    WorkerMessage::News(_) | WorkerMessage::Done => {}
                }
            }
        }
        if let Some(((_, first), others)) = self.workers.split_first().filter(|_| has_news) {
            self.progress = first.clone();
            others.iter().for_each(|(_, other)| self.progress.add(other));
        }
        if self.error.is_some() {
            self.workers.clear();
        }
        let is_over = self.workers.iter().all(|(worker, _)| !worker.is_busy());
        let stall = self.stall.take_if(|_| is_over && self.find.is_none());
        match unsafe_run.or(stall.map(|run| (0, run))) {
            Some((nth, find)) => {
                // Starting a worker takes longer than most notes, so the one that has found the run writes them.
                self.workers = self.workers.drain(..).skip(nth).take(1).collect();
                self.write_notes(find);
            }
            None => self.is_running = !is_over,
        }
        has_news || is_over
    }

    /// How much of the search is done, from 0 to 100.
    pub fn percent(&self) -> u32 {
        (self.progress.percent.saturating_mul(100) / self.goal.max(1)).min(100)
    }

    /// What it is doing, and its count, which changes too often to be read out.
    pub fn status(&self) -> (Bilingual, Bilingual) {
        let (nodes, runs) = (self.progress.nodes, self.runs());
        let status = match (&self.find, &self.stall) {
            (Some(_), _) => told!("A run fails. Writing its notes…", "有一次运行失败。正在写注释…"),
            (None, Some(_)) => told!("It can stall. Searching for an unsafe run…", "它可能停滞。正在寻找不安全的运行…"),
            (None, None) if runs == 0 => told!("Searching…", "正在搜索…"),
            (None, None) => told!("Searching with {nodes} nodes…", "正在用 {nodes} 个节点搜索…"),
        };
        (
            status,
            if runs == 0 {
                Bilingual::default()
            } else {
                told!("Runs tried: {}", "已尝试 {} 次运行", grouped(runs))
            },
        )
    }

    fn runs(&self) -> u64 {
        self.progress.sizes.iter().map(|size| size.runs).sum()
    }

    /// Why it means nothing that no run has failed.
    pub fn doubt(&self) -> Option<Bilingual> {
        why_change_is_unknown(&self.change.as_ref()?.changed, &self.progress.covered, self.runs())
    }

    /// What was covered, if the search has ended without a find.
    pub fn covered(&self) -> Option<Bilingual> {
        let has_nothing = !self.is_running && self.find.is_none() && self.error.is_none() && self.runs() > 0;
        let Change { original, changed } = self.change.as_ref().filter(|_| has_nothing)?;
        let mut tried: Bilingual = Bilingual::default();
        for size in self.progress.sizes.iter().filter(|size| size.runs > 0) {
            let (runs, nodes) = (grouped(size.runs), size.nodes);
            tried = match tried.en.is_empty() {
                true => told!("{runs} runs with {nodes} nodes", "{nodes} 个节点的 {runs} 次运行"),
                false => told!([tried], "{tried} and {runs} with {nodes}", "{tried}和 {nodes} 个节点的 {runs} 次运行"),
            };
        }
        let states: u64 = self.progress.sizes.iter().map(|size| size.states).sum();
        let explored: Bilingual = match states {
            0 => Bilingual::default(),
            _ => told!(", nor in {} states of short runs", "，以及短运行的 {} 个状态", grouped(states)),
        };
        let all = edits(original.script()?, changed.script()?);
        let is_changed =
            |line: &u32| all.iter().any(|edit| (edit.line..edit.line + edit.now.len() as u32).contains(line));
        let unreached = Unreached::of(changed, &self.progress.covered).lines;
        let never_ran: Bilingual = match unreached.iter().filter_map(|place| place.line).find(is_changed) {
            Some(line) => told!(" Line {line}, which you changed, never ran.", "你修改的第 {line} 行从未执行。"),
            None => Bilingual::default(),
        };
        let doubt = match self.doubt() {
            Some(why) => told!([why], "But {why}.", "但是{why}。"),
            None => told!(
                "That is no proof: a longer or rarer run may still fail.",
                "这不是证明：更长或更罕见的运行仍可能失败。"
            ),
        };
        Some(told!(
            [tried, explored, never_ran, doubt],
            "No check failed in {tried}{explored}.{never_ran} {doubt}",
            "检查了 {tried}{explored}，均未失败。{never_ran}{doubt}"
        ))
    }
}

/// Has a worker write the notes of a changed script's find. Nothing if the run does not fail.
pub(crate) async fn write_notes(find: Scenario, original: Scenario) -> Result<Option<String>, WorkerError> {
    let mut worker = WorkerClient::spawn().ok_or(WorkerError::NotStarted)?;
    worker.give(&Task::WriteNotes { find: Box::new(find), original: Some(Box::new(original)) });
    loop {
        browser::after_painting().await;
        for message in worker.listen() {
            match message {
                WorkerMessage::News(News::Notes(notes)) => return Ok(notes),
                WorkerMessage::Failed(error) => return Err(error),
                WorkerMessage::News(_) | WorkerMessage::Done => {}
            }
        }
    }
}
