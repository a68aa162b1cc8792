//! Performance metrics of the current run and the runs it is compared with, and the running parameter sweep. Each frame
//! computes a part.

use crate::app::browser;
use crate::app::state::playing::run::CurrentRun;
use netsplit_analysis::performance::chart::Shown;
use netsplit_analysis::performance::ledger::Ledger;
use netsplit_analysis::performance::{LIMIT, Performance, measure, measure_by};
use netsplit_analysis::vary::Variation;
use netsplit_run::{Session, Unplayable};
use netsplit_sim::{Span, Time};
use netsplit_text::Bilingual;
use std::rc::Rc;

/// So many events are looked through in one frame; that takes about as long as playing them.
const SLICE: u32 = 4_096;
/// While the run plays, it is measured again after so many milliseconds, or so many times as long as measuring takes.
const PAUSE: f64 = 250.0;
const SHARE: f64 = 30.0;
/// Between two looks at the clock, a sweep plays so many events...
const BATCH: u32 = 512;
/// ...and so many milliseconds it may take of a frame.
const BUDGET: f64 = 8.0;

/// A run whose measures are kept.
#[derive(Clone, PartialEq)]
pub(crate) struct Kept {
    /// What it is called.
    pub title: String,
    names: Rc<Vec<String>>,
    /// How well it went.
    pub performance: Rc<Performance>,
}

impl Kept {
    fn of(title: String, session: &dyn Session, performance: Performance) -> Kept {
        Kept { title, names: Rc::new(session.names().to_vec()), performance: Rc::new(performance) }
    }
    /// The run, for a plot.
    pub fn shown(&self) -> Shown<'_> {
        Shown { name: &self.title, names: &self.names, performance: &self.performance }
    }
    /// Its nodes' names.
    pub fn names(&self) -> &[String] {
        &self.names
    }
}

/// The latest measures of a run that goes on.
#[derive(Default)]
struct Reading {
    kept: Option<Kept>,
    /// What measures need beyond the trace.
    ledger: Ledger,
    /// What they were taken from: the hash of a moment, the time, and within what a request must be answered.
    taken: Option<(u64, Time, Span)>,
    due: f64,
}

impl Reading {
    /// Measures the run if that is due; true if there is something new.
    fn look(&mut self, session: &dyn Session, title: &str, moving: bool, limit: Span) -> bool {
        let begun = browser::now();
        let from = Some((session.hash(), session.cursor().time, limit));
        let known = self.taken == from && self.kept.as_ref().is_some_and(|kept| kept.title == title);
        if known || (moving && begun < self.due) {
            return false;
        }
        self.ledger.go_on(session, SLICE);
        if self.ledger.events() < session.cursor().events {
            return false;
        }
        self.kept = Some(Kept::of(title.to_owned(), session, measure_by(&self.ledger, session, limit)));
        self.taken = from;
        self.due = browser::now() + PAUSE.max(SHARE * (browser::now() - begun));
        true
    }
}

/// The metrics, and the runs that are played in the background for them.
pub(crate) struct MetricsState {
    /// Within so long a request must be answered.
    pub limit: Span,
    now: Reading,
    /// The compared branch.
    compared: Reading,
    /// The run to compare with.
    pub kept: Option<Kept>,
    /// Another run that is to be compared with, on its way to its end.
    rival: Option<(String, Box<dyn Session>)>,
    /// The faults and requests that its protocol cannot take.
    pub left_out: Vec<Bilingual>,
    /// The sweep.
    pub sweep: Option<SweepState>,
    /// A background run has a result that the panels have not shown yet.
    pub news: bool,
}

impl Default for MetricsState {
    fn default() -> MetricsState {
        MetricsState {
            limit: LIMIT,
            now: Reading::default(),
            compared: Reading::default(),
            kept: None,
            rival: None,
            left_out: Vec::new(),
            sweep: None,
            news: false,
        }
    }
}

/// A parameter sweep.
pub(crate) struct SweepState {
    /// The runs.
    pub variation: Variation,
    next: usize,
    running: Option<Box<dyn Session>>,
    /// Why it ended before its end.
    pub refused: Option<Unplayable>,
}

impl MetricsState {
    /// Forgets what was measured of the current run: another one is there.
    pub fn forget(&mut self) {
        (self.now, self.compared) = (Reading::default(), Reading::default());
    }
    /// The latest measures, if there are any yet.
    pub fn now(&self) -> Option<&Kept> {
        self.now.kept.as_ref()
    }
    /// All runs that stand in one plot: the current one, the compared branch, and what else it is compared with.
    pub fn shown(&self) -> Vec<Shown<'_>> {
        let runs = self.now.kept.iter().chain(&self.compared.kept).chain(&self.kept);
        runs.map(Kept::shown).collect()
    }
    /// Whether another run is being played to be compared with.
    pub fn is_comparing(&self) -> bool {
        self.rival.is_some()
    }
    /// Plays another run to its end, to compare with.
    pub fn compare(&mut self, title: String, session: Box<dyn Session>, left_out: Vec<Bilingual>) {
        self.left_out = left_out;
        self.rival = Some((title, session));
    }
    /// Compares with nothing any more.
    pub fn drop_comparison(&mut self) {
        (self.kept, self.rival) = (None, None);
        self.left_out.clear();
    }

    /// Measures the run and the compared branch if that is due, called once in a frame while somebody looks; true if there is
    /// something new.
    pub fn look(&mut self, run: &CurrentRun, title: &str, compared: Option<(&dyn Session, String)>) -> bool {
        let news = self.now.look(run.session(), title, run.moving(), self.limit);
        match compared {
            Some((session, title)) => self.compared.look(session, &title, run.moving(), self.limit) || news,
            None => std::mem::take(&mut self.compared).kept.is_some() || news,
        }
    }

    /// Plays what else there is to play, for a part of a frame.
    pub fn work(&mut self) {
        let begun = browser::now();
        let enough = || browser::now() - begun > BUDGET;
        if let Some((title, session)) = &mut self.rival {
            while !enough() {
                if Variation::play(&mut **session, BATCH) {
                    let performance = measure(&**session, self.limit);
                    self.kept = Some(Kept::of(title.clone(), &**session, performance));
                    self.rival = None;
                    self.news = true;
                    return;
                }
            }
        } else if let Some(sweep) = &mut self.sweep {
            self.news |= sweep.work(enough);
        }
    }
}

impl SweepState {
    /// A sweep at its beginning.
    pub fn new(variation: Variation) -> SweepState {
        SweepState { variation, next: 0, running: None, refused: None }
    }
    /// Whether there is more to play.
    pub fn is_running(&self) -> bool {
        self.next < self.variation.runs()
    }
    /// Ends it where it is.
    pub fn stop(&mut self) {
        self.next = self.variation.runs();
        self.running = None;
    }

    fn work(&mut self, enough: impl Fn() -> bool) -> bool {
        let before = self.next;
        while self.is_running() && !enough() {
            let session = match &mut self.running {
                Some(session) => session,
                idle => match self.variation.start(self.next) {
                    Ok(session) => idle.insert(session),
                    Err(error) => {
                        self.refused = Some(error);
                        self.stop();
                        return true;
                    }
                },
            };
            if Variation::play(&mut **session, BATCH) {
                self.variation.note_run(self.next, &**session);
                self.running = None;
                self.next += 1;
            }
        }
        self.next > before
    }
}
