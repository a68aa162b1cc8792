//! Finds out why a field has its value or a run has failed, and what the diagram highlights for it. The search for a
//! field advances in every frame. A worker explains a failure, and a violation starts it automatically.

use super::lab::Lab;
use super::worker_client::{WorkerClient, WorkerMessage};
use crate::draw::Lit;
use crate::worker::{ExplainTask, explain_link};
use netsplit_scenario::internal::Capabilities;
use netsplit_scenario::{Cursor, Link, Session, View};
use netsplit_sim::{EventId, NodeId};
use netsplit_study::why::{
    Answer, Asked, Chain, ChainLink, DEADLOCK, Explanation, Failure, Needs, Passage, Reason, StateField, Unanswered,
    WriteSearch, passages,
};

/// Of so many events it is told what they changed.
const MOST_TOLD: usize = 200;
/// Without a worker, the page itself explains a run of at most so many events.
const MOST_WITHOUT_WORKER: u32 = 1_000;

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
    /// Asks why a field is what it is at the cursor.
    pub fn ask(&mut self, lab: &Lab, node: NodeId, field: StateField) {
        let at = lab.cursor();
        let search = Some(WriteSearch::new(node, field.clone(), at.events));
        self.why = Some(Why::new(Subject::Field(node, field), at, search));
        self.of = version(lab);
    }
    /// Asks why an invariant does not hold, or why what the clients have seen by the cursor breaks a consistency model.
    pub fn ask_of(&mut self, lab: &Lab, name: &'static str) {
        let mut why = Why::new(Subject::Violation(name), lab.cursor(), None);
        let mut link = Box::new(lab.link(View::default()));
        let trace = lab.session().trace();
        if let Some(violation) = lab.session().violations().iter().find(|it| it.invariant == name) {
            let time = trace.event(violation.event).map_or(link.cursor.time, |row| row.at);
            link.cursor = Cursor { events: violation.event.0 + 1, time };
            let shown = violation.evidence.iter().filter_map(|piece| piece.event.some());
            why.lit = Lit::of(shown.chain([violation.event]).collect(), trace);
        }
        // A worker that still explains something else would delay this.
        self.worker = self.worker.take().filter(|worker| !worker.is_busy()).or_else(WorkerClient::spawn);
        if let Some(worker) = &mut self.worker {
            worker.give(&ExplainTask { link: link.clone(), name: name.to_owned() });
        }
        why.explaining = Some(link);
        self.why = Some(why);
        self.of = version(lab);
        self.put_away.retain(|known| *known != name);
    }
    /// Asks no more. False if nothing was asked.
    pub fn put_away(&mut self) -> bool {
        let Some(why) = self.why.take() else { return false };
        if let Subject::Violation(invariant) = why.subject {
            self.put_away.push(invariant);
        }
        true
    }
    /// Goes one step further back.
    pub fn further(&mut self, lab: &Lab) {
        if let Some(why) = &mut self.why
            && let Some(chain) = &mut why.chain
        {
            chain.further(lab.session());
            why.light(lab.session());
        }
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

    /// Takes the worker's explanation, if it has come.
    fn hear(&mut self, session: &dyn Session) -> bool {
        let Some(why) = self.why.as_mut().filter(|why| why.explaining.is_some()) else {
            self.worker.take_if(|worker| worker.is_busy());
            return false;
        };
        for message in self.worker.as_mut().map(WorkerClient::listen).unwrap_or_default() {
            match message {
                WorkerMessage::Part(text) => why.explanation = serde_json::from_str(&text).ok(),
                WorkerMessage::Failed(_) => self.worker = None,
                WorkerMessage::Done => {}
            }
        }
        let Some(link) = why.explaining.take_if(|_| !self.worker.as_ref().is_some_and(WorkerClient::is_busy)) else {
            return false;
        };
        if let (None, Subject::Violation(name)) = (&self.worker, &why.subject)
            && link.cursor.events <= MOST_WITHOUT_WORKER
            && !Capabilities::of(&link.scenario).needs_runtime
        {
            why.explanation = explain_link(&link, name);
        }
        if let Some(Explanation { events, lost, decisive, needed, .. }) = &why.explanation {
            let decisive = decisive.as_ref().map(|step| step.event);
            why.lit = Lit::of(events.clone(), session.trace()).explaining(lost, decisive);
            why.answer = Some(needed.clone().ok_or(Unanswered::NoSuchEvents));
        }
        true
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

    fn look_into(&mut self, session: &dyn Session, asked: Asked) {
        // Leaving events out would give a program new inputs, and only a worker can execute it.
        if Capabilities::of(session.scenario()).needs_runtime {
            return self.light(session);
        }
        match Needs::new(session, asked) {
            Ok(needs) => self.needs = Some(needs),
            Err(unanswered) => self.answer = Some(Err(unanswered)),
        }
        self.light(session);
    }

    fn work(&mut self, session: &dyn Session, enough: impl Fn() -> bool) -> bool {
        let mut news = false;
        while !enough() {
            if let Some(search) = &mut self.search {
                if !search.go_on(session) {
                    continue;
                }
                self.found(session);
                news = true;
            } else if let Some(needs) = &mut self.needs {
                if !needs.go_on() {
                    continue;
                }
                self.answer = Some(needs.answer());
                self.needs = None;
                self.light(session);
                return true;
            } else {
                return news;
            }
        }
        news
    }

    /// The latest write of the field is found, or there is none.
    fn found(&mut self, session: &dyn Session) {
        let Some(WriteSearch { node, field, .. }) = &self.search else { return };
        let (node, field) = (*node, field.clone());
        let write = self.search.take().and_then(|search| search.found().cloned());
        if let Some(write) = write {
            let asked = Asked::Write { node, field: field.clone(), event: write.event, is: write.is.clone() };
            self.chain = Some(Chain::of(node, field, write));
            self.look_into(session, asked);
        }
    }

    fn light(&mut self, session: &dyn Session) {
        let mut events = self.events();
        // Further back goes the chain of writes, also where it was not needed.
        if let Some(chain) = &self.chain {
            events.extend(chain.links.iter().map(|link: &ChainLink| link.event));
            events.extend(chain.links.iter().filter_map(|link| match link.reason {
                Reason::Sent(by) | Reason::Armed(by) | Reason::Stored(by) => Some(by),
                Reason::Wrote { .. } | Reason::Shows => None,
            }));
        }
        self.lit = Lit::of(events, session.trace());
        // Of more nobody reads so much.
        let told = &self.lit.events()[..self.lit.events().len().min(MOST_TOLD)];
        self.passages = passages(session, told, true);
    }
}
