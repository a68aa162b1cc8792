//! The open question: why a field has its value, or why a run has failed. A violation asks the second automatically.

mod failure;
mod field;

use super::lab::Lab;
use super::worker_client::WorkerClient;
use crate::draw::Lit;
use netsplit_scenario::{Cursor, Link};
use netsplit_sim::{EventId, NodeId};
use netsplit_study::why::{
    Answer, Chain, DEADLOCK, Explanation, Failure, Needs, Passage, StateField, Unanswered, WriteSearch,
};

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
    /// The run whose end has been checked for a failure that no invariant reports.
    checked: Option<(usize, u32)>,
    /// The name of that failure.
    unreported: Option<&'static str>,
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
    /// The run that a worker is explaining.
    explaining: Option<Box<Link>>,
    /// Why it failed.
    pub explanation: Option<Explanation>,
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
    /// Whether it is looking into a script's deadlock or broken isolation. No callout says so, so the panel must come forward.
    pub fn has_just_met_unreported(&self) -> bool {
        let subject = self.unreported.map(Subject::Violation);
        self.why.as_ref().is_some_and(|why| Some(&why.subject) == subject.as_ref() && why.works())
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
    pub fn frame(&mut self, lab: &Lab, enough: impl Fn() -> bool) -> bool {
        let stale = self.why.is_some() && self.of != version(lab);
        if stale {
            self.why = None;
        }
        // What a log says of itself has no other reasons.
        let alarm = lab.alarm().filter(|_| self.why.is_none() && !lab.moving() && lab.capabilities().can_replay);
        if let Some(violation) = alarm.filter(|violation| !self.put_away.contains(&violation.invariant)) {
            self.ask_of(lab, violation.invariant);
            return true;
        }
        let session = lab.session();
        if self.checked != Some(version(lab)) {
            (self.checked, self.unreported) = (None, None);
        }
        // No event shows a deadlock or a broken isolation, so nothing raises an alarm for them.
        if lab.at_end() && !lab.moving() && self.checked.replace(version(lab)).is_none() {
            self.unreported = Failure::of_script(session).map(|failure| failure.name);
            if let Some(name) = self.unreported {
                // A violation has its own explanation, which may have been put away.
                if self.why.is_none() && (name == DEADLOCK || session.violations().is_empty()) {
                    self.ask_of(lab, name);
                }
                return true;
            }
        }
        stale | self.hear(session) | self.why.as_mut().is_some_and(|why| why.work(session, enough))
    }
}

/// What makes a run another one than it was.
fn version(lab: &Lab) -> (usize, u32) {
    (lab.session().interventions().len(), lab.branches().current())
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
            explanation: None,
            lit: Lit::default(),
            passages: Vec::new(),
        }
    }
    /// Whether there is more to find out.
    pub fn works(&self) -> bool {
        self.search.is_some() || self.needs.is_some() || self.explaining.is_some()
    }
    /// The events to step through, in order: the steps of a failure; of a field, those that were needed or else the chain.
    pub fn events(&self) -> Vec<EventId> {
        if let Some(explanation) = &self.explanation {
            return explanation.steps.iter().map(|step| step.event).collect();
        }
        match (&self.answer, &self.chain) {
            (Some(Ok(answer)), _) => answer.events.clone(),
            (_, Some(chain)) => chain.links.iter().map(|link| link.event).collect(),
            (_, None) => Vec::new(),
        }
    }
}
