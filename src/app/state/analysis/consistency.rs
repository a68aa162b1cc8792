//! The clients' history up to the cursor, and its consistency verdicts. Checking is slow, so a worker checks a
//! snapshot, and checks again when the history has grown.

use crate::app::browser::worker_client::{WorkerClient, WorkerMessage};
use crate::app::state::playing::run::CurrentRun;
use crate::worker::{News, Task};
use netsplit_analysis::flaws::binding_promise;
use netsplit_draw::{Asked, Shown};
use netsplit_histories::verdict::{Level, Verdict};
use netsplit_parts::later;
use netsplit_run::verdicts::{Judged, as_judged, judge_by};
use netsplit_run::{JUDGED_WITHIN, Session};

/// While a run plays, the history is read this often, in milliseconds.
const READ: f64 = 150.0;

/// The worker that checks the history.
#[derive(Default)]
pub(crate) struct ConsistencyState {
    asked: Asked,
    as_promised: Asked,
    /// The run at which `asked` was read: how many events, how many interventions, the hash.
    read: Option<(u32, usize, u64)>,
    read_at: f64,
    /// Whether more was asked than is being judged.
    behind: bool,
    client: Option<WorkerClient>,
    /// Whether the worker has not finished with the latest history that it was given.
    unanswered: bool,
    /// The browser has no workers, or their code has not arrived.
    alone: bool,
    /// Of the history that is being judged: up to how many events it goes, and what it comes to so far.
    judging: (u32, Vec<Judged>),
    /// The same of the latest one that is judged.
    judged: (u32, Vec<Judged>),
    chosen: Option<Level>,
    /// The model that the store promises, and the same if a run can break it.
    promise: Option<Level>,
    binding: Option<Level>,
}

impl ConsistencyState {
    /// What clients asked.
    pub fn asked(&self) -> &Asked {
        &self.asked
    }
    /// The same with the verdict on the promised model, whichever is chosen. Cards mark an answer only if it breaks that.
    pub fn as_promised(&self) -> &Asked {
        &self.as_promised
    }
    /// What it comes to, level by level.
    pub fn judged(&self) -> &[Judged] {
        &self.judged.1
    }
    /// The latest verdict on the model that the run must keep.
    pub fn promised(&self) -> Option<&Judged> {
        self.at(self.binding)
    }
    /// Whether the verdicts are about the history at the cursor.
    pub fn is_up_to_date(&self) -> bool {
        !self.behind && !self.unanswered
    }
    fn at(&self, level: Option<Level>) -> Option<&Judged> {
        self.judged().iter().find(|judged| Some(judged.level) == level)
    }
    /// Whether there is more to judge than has been.
    pub fn is_checking(&self) -> bool {
        (self.behind && !self.alone) || self.client.as_ref().is_some_and(WorkerClient::is_busy)
    }
    /// The level whose verdict is shown: the one that somebody chose, or else the promised one.
    pub fn chosen(&self) -> Option<&Judged> {
        self.at(self.chosen).or_else(|| self.at(self.promise))
    }
    /// Shows the verdict of another level.
    pub fn choose(&mut self, level: Level) {
        self.chosen = Some(level);
        self.show();
    }

    /// Resets the state for another run.
    pub fn dismiss(&mut self) {
        // A worker that is still checking the previous run would delay this one.
        let client = self.client.take().filter(|client| !client.is_busy());
        *self = ConsistencyState { client, alone: self.alone, ..ConsistencyState::default() };
    }

    /// Goes on. True if there is something new to see.
    pub fn frame(&mut self, run: &CurrentRun, now: f64) -> bool {
        let news = self.read(run, now);
        let heard = self.hear();
        if self.behind && !self.alone {
            let state = &mut *self;
            if later!(|state: &mut ConsistencyState, run: &CurrentRun| { state.give(run) }).is_none() {
                self.alone = true;
            }
        }
        news || heard
    }

    fn read(&mut self, run: &CurrentRun, now: f64) -> bool {
        let session = run.session();
        let here = (session.cursor().events, session.interventions().len(), session.hash());
        if self.read == Some(here) || (run.moving() && now - self.read_at < READ) {
            return false;
        }
        let before = self.read.replace(here);
        self.read_at = now;
        (self.promise, self.binding) = (session.promise(), binding_promise(session));
        let history = session.history();
        let another_past = before.is_none_or(|before| here.0 < before.0 || here.1 < before.1);
        if history == self.asked.history {
            return false;
        }
        // What was judged is no longer a part of what is seen.
        if another_past || here.0 < self.judged.0 {
            self.judged = (0, Vec::new());
            self.client = self.client.take().filter(|client| !client.is_busy());
        }
        let shown = (std::mem::take(&mut self.asked.shown), std::mem::take(&mut self.as_promised.shown));
        self.asked = Asked::of(history);
        self.as_promised = self.asked.clone();
        if !self.judged.1.is_empty() {
            (self.asked.shown, self.as_promised.shown) = shown;
        }
        self.behind = true;
        true
    }

    fn give(&mut self, run: &CurrentRun) {
        if self.client.is_none() {
            self.client = WorkerClient::spawn();
            self.alone = self.client.is_none();
        }
        let Some(client) = self.client.as_mut().filter(|client| !client.is_busy()) else { return };
        self.behind = false;
        self.judging = (self.read.map_or(0, |(events, ..)| events), Vec::new());
        if run.session().promise().is_some() && !self.asked.history.is_empty() {
            let history = as_judged(run.session().scenario(), self.asked.history.clone());
            client.give(&Task::Judge { protocol: run.about().name.to_owned(), history });
            self.unanswered = true;
        }
    }

    fn hear(&mut self) -> bool {
        let messages = self.client.as_mut().map(WorkerClient::listen).unwrap_or_default();
        let mut news = false;
        for message in messages {
            match message {
                WorkerMessage::News(News::Judged(judged)) => self.judging.1.push(judged),
                WorkerMessage::News(_) => {}
                WorkerMessage::Done => {
                    self.unanswered = false;
                    news = true;
                    self.judged = std::mem::take(&mut self.judging);
                }
                // It will not do better the next time with the same history: wait until there is more.
                WorkerMessage::Failed(_) => self.client = None,
            }
        }
        if news {
            self.show();
        }
        news
    }

    fn show(&mut self) {
        (self.asked.shown, self.as_promised.shown) = (shown(self.chosen()), shown(self.promised()));
    }
}

/// The same as [`ConsistencyState::as_promised`] for a picture that cannot wait for a worker.
pub(crate) fn as_promised_now(session: &dyn Session) -> Asked {
    let mut asked = Asked::of(session.history());
    if let Some(level) = binding_promise(session) {
        let history = as_judged(session.scenario(), asked.history.clone());
        asked.shown = shown(judge_by(session.about(), &history, level, JUDGED_WITHIN).as_ref());
    }
    asked
}

/// What the pictures show of a verdict.
fn shown(judged: Option<&Judged>) -> Shown {
    match judged.map(|judged| &judged.verdict) {
        Some(Verdict::Holds { order }) => Shown { order: order.clone().unwrap_or_default(), ..Shown::default() },
        Some(Verdict::Fails(refutation)) => Shown {
            order: refutation.longest.clone(),
            culprits: refutation.culprits(),
            stuck: refutation.stuck,
            arrows: refutation.cycle.iter().map(|edge| (edge.from, edge.to)).collect(),
        },
        Some(Verdict::Unknown(_)) | None => Shown::default(),
    }
}
