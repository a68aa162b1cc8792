//! The open question: why a field has its value, or why a run has failed. A violation asks the second automatically.

mod failure;
mod field;

use crate::app::browser::worker_client::WorkerClient;
use crate::app::state::playing::run::CurrentRun;
use crate::worker::ExplainTask;
use netsplit_analysis::why::{Answer, Chain, Failure, Needs, Passage, StateField, Story, Unanswered, WriteSearch};
use netsplit_draw::Lit;
use netsplit_run::Cursor;
use netsplit_sim::{EventId, NodeId};
use netsplit_text::Bilingual;

/// What is asked about.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Subject {
    /// A field of a node.
    Field(NodeId, StateField),
    /// A violated invariant or consistency model.
    Violation(&'static str),
}

/// What is being asked, if anything is.
#[derive(Default)]
pub(crate) struct WhyState {
    why: Option<Why>,
    /// The run that it is about: how many interventions it had, on which branch.
    of: (usize, u32),
    /// The violations of which nobody wants to know more.
    put_away: Vec<&'static str>,
    worker: Option<WorkerClient>,
    /// The story that was open before an edit of the code replaced the run.
    pub interrupted: Option<InterruptedStory>,
    /// Set while the run stands where its story has put it.
    pub rewound: Option<Rewound>,
}

/// A story has moved the run back to the failure. Links and edits need the later place, at which the failure is found.
#[derive(Clone, Copy)]
pub(crate) struct Rewound {
    pub from: Cursor,
    /// The run's hash at `from`.
    pub hash: u64,
    pub to: Cursor,
}

/// Where a story stood.
#[derive(Clone, Copy)]
pub(crate) struct InterruptedStory {
    /// The step that was shown.
    pub step: Cursor,
    /// The failure.
    pub end: Cursor,
    /// Where the edited run came to stand. Half a line of code gives other events, so the step is kept for the next edit.
    pub resumed_at: Option<Cursor>,
}

/// The steps of a story play by themselves.
#[derive(Clone, Copy)]
pub(crate) struct Autoplay {
    /// The step that is shown.
    pub at: Cursor,
    /// When the next one is due, by the browser's clock.
    pub until: f64,
}

/// A question, and what is known of its answer.
pub(crate) struct Why {
    /// What is asked about.
    pub subject: Subject,
    /// When.
    pub at: Cursor,
    search: Option<WriteSearch>,
    /// The writes of the field and what triggered them; nothing if the field was never written.
    pub chain: Option<Chain>,
    needs: Option<Needs>,
    /// What it needed, as far as it is known.
    pub answer: Option<Result<Answer, Unanswered>>,
    /// What a worker is explaining.
    explaining: Option<Box<ExplainTask>>,
    /// How far the worker has come.
    pub percent: u8,
    pub autoplay: Option<Autoplay>,
    /// What is wrong. It is known long before the story.
    pub contradiction: Option<Bilingual>,
    /// The violation, if one of our protocols has it. Its check says what is wrong in words, and the reader has not seen the variables.
    pub worded_violation: Option<Failure>,
    /// The indexes of the story's steps whose folds are open.
    pub opened: Vec<usize>,
    /// Whether the story has been on the screen since it was asked for.
    pub was_shown: bool,
    /// Why it failed.
    story: Option<Story>,
    /// What stands out in the diagram.
    pub lit: Lit,
    /// What its events left and changed.
    pub passages: Vec<Passage>,
}

impl WhyState {
    /// What is being asked.
    pub fn why(&self) -> Option<&Why> {
        self.why.as_ref()
    }
    /// What somebody's question has come to, once there is no more to find out.
    pub fn found(&self) -> Option<&Lit> {
        self.why.as_ref().filter(|why| !why.works()).map(|why| &why.lit)
    }
    /// Starts or stops playing the story's steps.
    pub fn set_autoplay(&mut self, autoplay: Option<Autoplay>) {
        if let Some(why) = &mut self.why {
            why.autoplay = autoplay;
        }
    }
    /// Opens the fold of a step, or closes it.
    pub fn toggle_fold(&mut self, owner: usize) {
        let Some(why) = &mut self.why else { return };
        if why.opened.contains(&owner) {
            why.opened.retain(|it| *it != owner);
        } else {
            why.opened.push(owner);
        }
    }
    /// Opens the fold that an event's step is in, if there is one.
    pub fn unfold(&mut self, event: EventId) {
        let Some(sequence) = self.why.as_ref().and_then(Why::sequence) else { return };
        if let Some(index) = sequence.story.steps.iter().position(|step| step.event == event)
            && !sequence.in_view().contains(&index)
        {
            self.toggle_fold(sequence.owner(index));
        }
    }
    /// Notes whether the story has been on the screen.
    pub fn set_shown(&mut self, was_shown: bool) {
        if let Some(why) = &mut self.why {
            why.was_shown = was_shown;
        }
    }
    /// Resets the state for another run.
    pub fn forget(&mut self) {
        let worker = self.worker.take().filter(|worker| !worker.is_busy());
        *self = WhyState { worker, ..WhyState::default() };
    }
    /// Asks no more. False if nothing was asked.
    pub fn put_away(&mut self) -> bool {
        let Some(why) = self.why.take() else { return false };
        if let Subject::Violation(invariant) = why.subject {
            self.put_away.push(invariant);
        }
        true
    }

    /// Looks further, for as long as there is time; true if there is something new to see.
    pub fn frame(&mut self, run: &CurrentRun, enough: impl Fn() -> bool) -> bool {
        let mut stale = false;
        let (moves, branch) = self.of;
        if std::mem::replace(&mut self.of, version(run)) != self.of {
            // A story does not come back after each intervention, but a failure on another branch is news.
            stale = self.put_away();
            self.rewound = None;
            let violations = run.session().violations();
            let shared = shared_events(run, branch);
            self.put_away.retain(|name| match violations.iter().find(|it| it.invariant == *name) {
                Some(violation) => violation.event.0 < shared,
                // By hand, the history is judged again after each move.
                None => run.is_by_hand() && branch == self.of.1 && self.of.0 > moves,
            });
        }
        // Whoever plays on beyond a failure wants to see the run.
        if run.moving() && self.why().is_some_and(|why| why.failure().is_some() && run.cursor() > why.at) {
            stale = self.put_away();
        }
        let session = run.session();
        stale | self.hear(session) | self.why.as_mut().is_some_and(|why| why.work(session, enough))
    }
}

/// How many events the current branch is known to have in common with another.
fn shared_events(run: &CurrentRun, other: u32) -> u32 {
    let current = run.branches().current();
    if current == other {
        return u32::MAX;
    }
    let child = run.branches().get(current.max(other)).filter(|it| it.parent == Some(current.min(other)));
    child.map_or(0, |it| it.forked.events)
}

/// What makes a run another one than it was.
fn version(run: &CurrentRun) -> (usize, u32) {
    (run.session().interventions().len(), run.branches().current())
}

impl Why {
    fn new(subject: Subject, at: Cursor, search: Option<WriteSearch>) -> Why {
        Why {
            subject,
            at,
            search,
            chain: None,
            needs: None,
            answer: None,
            explaining: None,
            percent: 0,
            autoplay: None,
            contradiction: None,
            worded_violation: None,
            opened: Vec::new(),
            was_shown: false,
            story: None,
            lit: Lit::default(),
            passages: Vec::new(),
        }
    }
    /// Whether there is more to find out.
    pub fn works(&self) -> bool {
        self.search.is_some() || self.needs.is_some() || self.explaining.is_some()
    }
    /// The events to step through, in order: a story's steps in view; of a field, those that were needed or else the chain.
    pub fn events(&self) -> Vec<EventId> {
        if let Some(sequence) = self.sequence() {
            return sequence.in_view().into_iter().map(|index| sequence.story.steps[index].event).collect();
        }
        match (&self.answer, &self.chain) {
            (Some(Ok(answer)), _) => answer.events.clone(),
            (_, Some(chain)) => chain.links.iter().map(|link| link.event).collect(),
            (_, None) => Vec::new(),
        }
    }
}
