//! People's own programs in the page. The page's thread never executes one, since a single event can take a second. A worker
//! plays the same run ahead and sends the program's outputs. The page plays from those, and waits where they end.
//!
//! If the page's session meets an input without an output, it takes that event back, and `Session::awaited` says where
//! it was going. So playing, stepping and intervening need no code of their own. A link is executed first and opened
//! then, because its hash is checked.
//!
//! Hunts and explanations have their own workers, which run the program too. Only workers load an engine. What the page
//! computes by playing other runs on its own thread is switched off for programs: varying a setting, and the events
//! that a field needed. After an edit of JavaScript the worker stays, and it and the page both forget the earlier
//! outputs.

mod executor;
mod form;

pub(crate) use form::{Field, Form};

use crate::app::state::analysis::comparison::ComparisonState;
use crate::app::state::playing::run::CurrentRun;
use crate::locale::ErrorMessage;
use crate::worker::{Goal, TestOutcome};
use executor::Executor;
use netsplit_program::{Digest, EventCode};
use netsplit_run::program::Named;
use netsplit_run::{Cursor, Link, Scenario, program};
use netsplit_sim::{EventId, Time};
use std::collections::BTreeMap;

/// A file that the page has read.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct ProgramFile {
    pub name: String,
    pub digest: Digest,
}

/// A run that names a program.
#[derive(Clone)]
pub(crate) enum WantedRun {
    /// A link, with its branches and its cursor.
    Link(Box<Link>),
    /// A scenario at its beginning.
    Scenario(Box<Scenario>),
}

impl WantedRun {
    /// Its scenario.
    pub fn scenario(&self) -> &Scenario {
        match self {
            WantedRun::Link(link) => &link.scenario,
            WantedRun::Scenario(scenario) => scenario,
        }
    }
    /// The program that it names.
    pub fn program(&self) -> Option<Named> {
        program::named(self.scenario())
    }
}

/// What the page does when the worker has done its order.
pub(crate) enum Pending {
    /// Takes a file as a program; with `runs`, runs it at once as the form says.
    Accept { file: ProgramFile, runs: bool },
    /// Opens a link.
    Follow(Box<Link>),
    /// Opens the find of a hunt, in a way that can be undone.
    ShowFind(Box<Link>),
    /// Opens the run that a retest has answered with.
    ShowRetest(Box<Link>),
    /// Compares the current run with the neighbour that its explanation has found.
    ShowNeighbour(Box<Link>),
    /// Goes to the end of the current run.
    End,
}

/// The programs that the page runs or opens, and the state of their dialog.
#[derive(Default)]
pub(crate) struct ProgramState {
    executor: Executor,
    pending: Option<Pending>,
    /// The run that the dialog asks a program for.
    pub wanted: Option<WantedRun>,
    /// The program in the dialog.
    pub chosen: Option<ProgramFile>,
    /// The options in the dialog.
    pub form: Form,
    /// Why the dialog cannot go on.
    pub wrong: Option<ErrorMessage>,
    /// Whether a file is being read or downloaded.
    pub is_reading: bool,
    /// Whether that file is the example, and is still being built.
    pub awaits_example: bool,
    /// Counts what the dialog was asked to open. What arrives for an earlier request is dropped.
    pub request: u32,
}

impl ProgramState {
    /// What waits for the worker.
    pub fn pending(&self) -> Option<&Pending> {
        self.pending.as_ref()
    }
    /// How far the worker has come, and of how much; nothing if it is idle.
    pub fn progress(&self) -> Option<(Time, Time)> {
        self.executor.progress()
    }
    /// Whether the worker waits for `trunk serve` to build the interpreter.
    pub fn awaits_interpreter(&self) -> bool {
        self.executor.awaits_interpreter()
    }
    /// Why the worker has given up on the current run.
    pub fn failure(&self) -> Option<&ErrorMessage> {
        self.executor.failure().filter(|_| self.pending.is_none())
    }
    /// How a run's test ends, once the worker has come that far.
    pub fn outcome(&self, run: &CurrentRun) -> Option<&TestOutcome> {
        self.executor.outcome(run.session())
    }
    /// The code that ran in a run's events, also beyond its cursor, as far as the worker has traced it.
    pub fn code(&self, run: &CurrentRun) -> Option<&BTreeMap<EventId, EventCode>> {
        self.executor.code()?.of(run.session())
    }
    /// Starts another worker after a failure.
    pub fn retry(&mut self) {
        self.executor.stop();
    }

    /// Has the worker reach some goals, and then does something.
    pub fn after(&mut self, program: Digest, goals: Vec<Goal>, then: Pending) {
        self.executor.order(program, goals);
        self.pending = Some(then);
    }
    /// Has the worker execute all branches of a link, and then does something with the link.
    pub fn after_link(&mut self, program: Digest, link: Link, then: fn(Box<Link>) -> Pending) {
        let goal = |interventions: &[_], to| Goal {
            scenario: link.scenario.clone(),
            interventions: interventions.to_vec(),
            to,
        };
        let branches = link.branches.all().iter().filter(|_| link.branches.all().len() > 1);
        let goals = [goal(&link.interventions, link.cursor)].into_iter();
        let goals = goals.chain(branches.map(|branch| goal(&branch.deeds, branch.upto))).collect();
        self.after(program, goals, then(Box::new(link)));
    }
    /// Has the worker execute a run to its end, and then goes there.
    pub fn after_end(&mut self, run: &CurrentRun) {
        let (session, scenario) = (run.session(), run.session().scenario());
        let Some(program) = digest(scenario) else { return };
        let (interventions, to) = (session.interventions().to_vec(), Cursor { events: 0, time: scenario.until });
        self.after(program, vec![Goal { scenario: scenario.clone(), interventions, to }], Pending::End);
    }
    /// Another run has become the current one: what waited was about the one before.
    pub fn drop_pending(&mut self) {
        self.pending = None;
    }
    /// Gives up whatever was being opened.
    pub fn cancel(&mut self) {
        (self.pending, self.wanted, self.wrong, self.is_reading) = (None, None, None, false);
        self.awaits_example = false;
        self.request += 1;
    }

    /// Takes what has waited for the worker, if that is done; an error if it has failed.
    pub fn take_due(&mut self) -> Option<Result<Pending, ErrorMessage>> {
        let pending = self.pending.take_if(|_| self.executor.progress().is_none())?;
        let Some(reason) = self.executor.failure().cloned() else { return Some(Ok(pending)) };
        self.executor.stop();
        Some(Err(reason))
    }

    /// Hears the worker, lets runs that wait go on, and keeps the worker ahead of them. True if there is something new.
    pub fn frame(&mut self, run: &mut CurrentRun, mut compared: Option<&mut ComparisonState>) -> bool {
        run.code = None; // While it is shared, adding to it would copy it.
        let heard = self.executor.listen();
        run.code = self.executor.code().cloned();
        if heard {
            run.catch_up();
            compared.iter_mut().for_each(|compared| compared.catch_up(run));
        }
        if self.pending.is_some() {
            return heard;
        }
        let Some(program) = digest(run.session().scenario()) else {
            // The dialog's program may be run in a moment.
            if self.executor.has_order() && self.chosen.is_none() {
                self.executor.stop();
                program::forget();
            }
            return heard;
        };
        let sessions: Vec<_> =
            [run.session()].into_iter().chain(compared.as_deref().map(ComparisonState::session)).collect();
        self.executor.follow(program, &sessions) || heard
    }
}

/// The digest of the program that a scenario runs.
pub(crate) fn digest(scenario: &Scenario) -> Option<Digest> {
    program::named(scenario)?.digest
}

/// How many workers may search, if so many nodes run a program. Chromium has room for 125 memories, and each instance of a
/// program takes one (`www/engine.js`). The rest is for the workers that execute and explain the current run.
pub(crate) fn most_workers(nodes: Option<u32>) -> u64 {
    const FOR_SEARCHES: u64 = 75;
    /// Spare instances, and garbage.
    const BESIDE_NODES: u64 = 18;
    nodes.map_or(u64::MAX, |nodes| FOR_SEARCHES / (u64::from(nodes) + BESIDE_NODES))
}
