//! Has a worker explain a violated invariant or consistency model.

use super::{Subject, Why, WhyState, version};
use crate::app::lab::Lab;
use crate::app::worker_client::{WorkerClient, WorkerMessage};
use crate::draw::Lit;
use crate::worker::{ExplainTask, explain_link};
use netsplit_scenario::internal::Capabilities;
use netsplit_scenario::{Cursor, Session, View};
use netsplit_study::why::{Explanation, Unanswered};

/// Without a worker, the page itself explains a run of at most so many events.
const MOST_WITHOUT_WORKER: u32 = 1_000;

impl WhyState {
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

    /// Takes the worker's explanation, if it has come.
    pub(super) fn hear(&mut self, session: &dyn Session) -> bool {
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
        if let Some(found @ Explanation { events, lost, needed, .. }) = &why.explanation {
            why.lit = Lit::of(events.clone(), session.trace()).explaining(lost, found.marked());
            why.answer = Some(needed.clone().ok_or(Unanswered::NoSuchEvents));
        }
        true
    }
}
