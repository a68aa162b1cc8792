//! Has a worker explain a violated invariant or consistency model.

use super::{Subject, Why, WhyState, version};
use crate::app::lab::Lab;
use crate::app::worker_client::{WorkerClient, WorkerMessage};
use crate::draw::Lit;
use crate::locale::Language;
use crate::worker::{ExplainTask, explain_link};
use netsplit_scenario::internal::Capabilities;
use netsplit_scenario::{Cursor, Session, View};
use netsplit_sim::NodeId;
use netsplit_study::internal::{Story, story_of};
use netsplit_study::why::Explanation;
use netsplit_text::{Words, told, words};

/// Without a worker, the page itself explains a run of at most so many events.
const MOST_WITHOUT_WORKER: u32 = 1_000;
/// A longer value would cover the picture. In characters.
const LONGEST_MARK: usize = 20;
const CONFLICT: Words = words("conflict", "矛盾");

impl WhyState {
    /// Asks about a failure automatically, unless a question is open or this one was closed. True if it did.
    pub fn notice(&mut self, lab: &Lab, name: &'static str) -> bool {
        // What a log says of itself has no other reasons.
        let is_new = self.why.is_none() && !self.put_away.contains(&name) && lab.capabilities().can_replay;
        if is_new {
            self.ask_of(lab, name);
        }
        is_new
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
        why.at = link.cursor;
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
        let percent = why.percent;
        for message in self.worker.as_mut().map(WorkerClient::listen).unwrap_or_default() {
            match message {
                WorkerMessage::Part(text) => match text.parse() {
                    Ok(percent) => why.percent = percent,
                    Err(_) => why.explanation = serde_json::from_str(&text).ok(),
                },
                WorkerMessage::Failed(_) => self.worker = None,
                WorkerMessage::Done => {}
            }
        }
        let Some(link) = why.explaining.take_if(|_| !self.worker.as_ref().is_some_and(WorkerClient::is_busy)) else {
            return why.percent != percent;
        };
        if let (None, Subject::Violation(name)) = (&self.worker, &why.subject)
            && link.cursor.events <= MOST_WITHOUT_WORKER
            && !Capabilities::of(&link.scenario).needs_runtime
        {
            why.explanation = explain_link(&link, name, &mut |_| ());
        }
        if let Some(found @ Explanation { events, lost, .. }) = &why.explanation {
            why.lit = Lit::of(events.clone(), session.trace()).explaining(lost, found.marked());
        }
        true
    }
}

impl Why {
    /// The name of the failure, if the question is about one.
    pub fn failure(&self) -> Option<&'static str> {
        if let Subject::Violation(name) = self.subject { Some(name) } else { None }
    }

    /// The failure's story, once it is found.
    pub fn story(&self) -> Option<&Story> {
        self.explanation.as_ref().map(story_of)
    }

    /// The nodes that have a conflicting value at the cursor, each with that value.
    pub fn conflicts(&self, cursor: Cursor, language: Language) -> Vec<(NodeId, String)> {
        let Some(story) = self.story().filter(|_| cursor.events <= self.at.events) else { return Vec::new() };
        let passed = &story.steps[..story.steps.partition_point(|step| step.event.0 < cursor.events)];
        // The story's own list holds only at its end. Before that, each node's latest step counts.
        let at_end = story.conflicts.iter().filter(|_| passed.len() == story.steps.len()).filter_map(|it| {
            // A variable may conflict with its own earlier value.
            let it =
                story.conflicts.iter().rfind(|last| last.node == it.node && last.variable == it.variable).unwrap_or(it);
            let value = &it.value;
            // A red "ok" alone would puzzle.
            let answer = value.strip_prefix("ok ").or((value == "ok").then_some(value));
            let text = match (it.variable.as_str(), answer) {
                ("", Some(answer)) => language.pick(told!("answered {answer}", "回答了 {answer}")),
                ("", None) => value.clone(),
                (variable, _) => format!("{variable} = {value}"),
            };
            Some((it.node?, Some(text)))
        });
        let latest = passed.iter().rev().filter_map(|it| Some((it.node?, it.is_conflict.then(|| it.value.clone()))));
        let (mut seen, mut marks) = (Vec::new(), Vec::new());
        for (node, value) in at_end.chain(latest) {
            if !seen.contains(&node) {
                seen.push(node);
                marks.extend(value.map(|value| (node, mark(&value, language))));
            }
        }
        marks
    }
}

/// The first that is short enough: `variable = value`, the value, the variable. The beginnings of long values look alike.
fn mark(text: &str, language: Language) -> String {
    let (variable, value) = text.split_once(" = ").unwrap_or_default();
    let short = [text, value, variable].into_iter().find(|it| (1..=LONGEST_MARK).contains(&it.chars().count()));
    short.unwrap_or(language.of(CONFLICT)).to_owned()
}
