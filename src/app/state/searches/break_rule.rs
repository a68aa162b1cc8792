//! The state of "Try to break it": the search without one rule, the run that fails, and its replay with the rule.
//!
//! The phase follows from the run that is open. So the panel stays true after an undo, a new seed or any other change.

use crate::app::browser::worker_client::{WorkerClient, WorkerMessage};
use crate::app::state::playing::run::CurrentRun;
use crate::worker::{News, Task, WorkerError};
use netsplit_protocols::Bug;
use netsplit_run::Scenario;
use netsplit_run::link::decode;
use netsplit_search::hunt::BugReport;

/// The panel shows the progress this often, in milliseconds. Rendering takes a core from the search.
const PROGRESS_EVERY: f64 = 150.0;

/// What was done with the rule that was switched last.
pub(crate) struct RuleTrial {
    pub rule: &'static Bug,
    /// The runs that were tried, and their events.
    pub runs: u64,
    pub events: u64,
    /// The events of the failing run so far, once there is one.
    pub shrunk_to: Option<u64>,
    /// The error that ended the search.
    pub error: Option<WorkerError>,
    /// The run that fails without the rule.
    pub failing: Option<(Scenario, Source)>,
    /// The notes that tell it, if the search has found it.
    pub notes: Option<String>,
    /// The run that is replayed with the rule.
    pub replay: Option<Scenario>,
    worker: Option<WorkerClient>,
    listened_at: f64,
}

/// Where a failing run comes from.
#[derive(Clone)]
pub(crate) enum Source {
    /// The search found it, with these kinds of fault.
    Search(Vec<String>),
    Gallery,
}

/// What the page shows of a trial.
pub(crate) enum Phase<'a> {
    Searching,
    Failing(&'a Source),
    Replaying,
}

impl RuleTrial {
    /// A trial in which nothing was done yet.
    pub fn new(rule: &'static Bug) -> RuleTrial {
        RuleTrial {
            rule,
            runs: 0,
            events: 0,
            shrunk_to: None,
            error: None,
            failing: None,
            notes: None,
            replay: None,
            worker: None,
            listened_at: 0.0,
        }
    }

    /// Starts the search. It has one worker, so that everybody gets the same run.
    pub fn search(protocol: &str, rule: &'static Bug) -> RuleTrial {
        let mut worker = WorkerClient::spawn();
        if let Some(worker) = &mut worker {
            worker.give(&Task::HuntBug { protocol: protocol.to_owned(), bug: rule.name.to_owned() });
        }
        RuleTrial { error: worker.is_none().then_some(WorkerError::NotStarted), worker, ..RuleTrial::new(rule) }
    }

    pub fn is_searching(&self) -> bool {
        self.worker.is_some()
    }

    pub fn stop(&mut self) {
        self.worker = None;
    }

    /// Nothing if the open run is not one of this trial.
    pub fn phase(&self, run: &CurrentRun) -> Option<Phase<'_>> {
        let session = run.session();
        let is_open = |scenario: &Scenario| session.interventions().is_empty() && scenario == session.scenario();
        match (&self.failing, &self.replay) {
            _ if self.is_searching() => Some(Phase::Searching),
            (Some((failing, source)), _) if is_open(failing) => Some(Phase::Failing(source)),
            (_, Some(replay)) if is_open(replay) => Some(Phase::Replaying),
            _ => None,
        }
    }

    /// Reads the worker's messages if that is due; true if there were any.
    pub fn listen(&mut self, now: f64) -> bool {
        if now < self.listened_at + PROGRESS_EVERY {
            return false;
        }
        self.listened_at = now;
        let messages = self.worker.as_mut().map(WorkerClient::listen).unwrap_or_default();
        let has_news = !messages.is_empty();
        for message in messages {
            match message {
                WorkerMessage::News(News::Bug(report)) => {
                    self.error = self.read(report).err().map(WorkerError::Exception)
                }
                WorkerMessage::News(News::Notes(notes)) => self.notes = notes,
                WorkerMessage::Failed(reason) => self.error = Some(reason),
                WorkerMessage::News(_) | WorkerMessage::Done => {}
            }
        }
        self.worker.take_if(|worker| !worker.is_busy());
        has_news
    }

    fn read(&mut self, report: BugReport) -> Result<(), String> {
        match report {
            BugReport::Tried(events) => (self.runs, self.events) = (self.runs + 1, self.events + events),
            BugReport::Shrinking(events) => self.shrunk_to = Some(events),
            BugReport::Found { link, faults } => {
                let link = decode(&link).map_err(|error| error.to_string())?;
                self.failing = Some((link.scenario, Source::Search(faults)));
            }
        }
        Ok(())
    }
}
