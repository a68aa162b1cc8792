//! Has a worker explain a violated invariant or consistency model.

use super::{Subject, Why, WhyState, version};
use crate::app::browser::worker_client::{WorkerClient, WorkerMessage};
use crate::app::state::playing::run::CurrentRun;
use crate::locale::Language;
use crate::worker::{ExplainNews, ExplainTask, News, Task, explain_link};
use netsplit_analysis::why::{Conflict, DEADLOCK, Failure, Story, contradiction_of, wrong_facts};
use netsplit_draw::Lit;
use netsplit_exchange::Sequence;
use netsplit_run::{Capabilities, Cursor, Session, View};
use netsplit_sim::NodeId;
use netsplit_text::{Bilingual, SharedSort, Words, told, words};
use std::collections::BTreeMap;

/// Without a worker, the page itself explains a run of at most so many events.
const MOST_WITHOUT_WORKER: u32 = 1_000;
/// A longer value would cover the picture. In characters.
const LONGEST_MARK: usize = 28;
const CONFLICT: Words = words("conflict", "矛盾");
const NO_ANSWER: Words = words("no answer", "没有响应");

impl WhyState {
    /// Asks about a failure automatically, unless a question is open or this one was closed. True if it did.
    pub fn notice(&mut self, run: &CurrentRun, name: &'static str) -> bool {
        // What a log says of itself has no other reasons.
        let is_new = self.why.is_none() && !self.put_away.contains(&name) && run.capabilities().can_replay;
        if is_new {
            self.ask_of(run, name);
        }
        is_new
    }

    /// Asks why an invariant does not hold, or why what the clients have seen by the cursor breaks a consistency model.
    pub fn ask_of(&mut self, run: &CurrentRun, name: &'static str) {
        let mut why = Why::new(Subject::Violation(name), run.cursor(), None);
        let mut link = Box::new(run.link(View::default()));
        let trace = run.session().trace();
        if let Some(violation) = run.session().violations().iter().find(|it| it.invariant == name) {
            let time = trace.event(violation.event).map_or(link.cursor.time, |row| row.at);
            link.cursor = Cursor { events: violation.event.0 + 1, time };
            let shown = violation.evidence.iter().filter_map(|piece| piece.event.some());
            why.lit = Lit::of(shown.chain([violation.event]).collect(), trace);
            // Judging a consistency model may be slow, so that is left to the worker.
            let failure = Failure::named(run.session(), name);
            why.contradiction = failure.as_ref().map(contradiction_of);
            if run.is_built_in() {
                why.worded_violation = failure;
            }
        }
        why.at = link.cursor;
        let task = Box::new(ExplainTask { link, name: name.to_owned(), original: run.without_change() });
        // A worker that still explains something else would delay this.
        self.worker = self.worker.take().filter(|worker| !worker.is_busy()).or_else(WorkerClient::spawn);
        if let Some(worker) = &mut self.worker {
            worker.give(&Task::Explain(task.clone()));
        }
        why.explaining = Some(task);
        self.why = Some(why);
        self.of = version(run);
        self.put_away.retain(|known| *known != name);
    }

    /// Takes the worker's explanation, if it has come.
    pub(super) fn hear(&mut self, session: &dyn Session) -> bool {
        let Some(why) = self.why.as_mut().filter(|why| why.explaining.is_some()) else {
            self.worker.take_if(|worker| worker.is_busy());
            return false;
        };
        let messages = self.worker.as_mut().map(WorkerClient::listen).unwrap_or_default();
        let has_news = !messages.is_empty();
        for message in messages {
            match message {
                WorkerMessage::News(News::Explain(news)) => match news {
                    ExplainNews::Contradiction { en, zh } => why.contradiction = Some(Bilingual { en, zh }),
                    ExplainNews::Percent(percent) => why.percent = percent,
                    ExplainNews::Explained(story) => why.story = Some(*story),
                },
                WorkerMessage::Failed(_) => self.worker = None,
                WorkerMessage::News(_) | WorkerMessage::Done => {}
            }
        }
        let Some(task) = why.explaining.take_if(|_| !self.worker.as_ref().is_some_and(WorkerClient::is_busy)) else {
            return has_news;
        };
        let is_small = task.link.cursor.events <= MOST_WITHOUT_WORKER;
        if self.worker.is_none() && is_small && !Capabilities::of(&task.link.scenario).needs_runtime {
            why.story = explain_link(&task, &mut |_| ());
        }
        if let Some(story) = &why.story {
            why.lit = Lit::of(story.events.clone(), session.trace()).explaining(&story.lost, story.marked());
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
        self.story.as_ref()
    }

    /// The story with its open folds, still without names and a language.
    pub fn sequence(&self) -> Option<Sequence<'_>> {
        Some(Sequence { story: self.story()?, names: &[], is_chinese: false, opened: &self.opened })
    }

    /// The moment of the failure. Tests and histories are judged long after it, so there it is the story's last step.
    pub fn moment(&self, run: &CurrentRun) -> Cursor {
        let is_invariant = run.session().violations().iter().any(|it| Some(it.invariant) == self.failure());
        let is_history = !is_invariant && self.failure() != Some(DEADLOCK);
        let is_judged_later = is_history || run.capabilities().is_maelstrom_test;
        match self.story().and_then(|story| story.steps.last()) {
            Some(last) if is_judged_later => Cursor { events: last.event.0 + 1, time: last.at },
            _ => self.at,
        }
    }

    /// If the only trigger is a kill, the moment after the last step in view in which its node ran code.
    pub fn before_fatal_kill(&self) -> Option<Cursor> {
        let steps = &self.story()?.steps;
        let triggers: Vec<_> = steps.iter().filter(|step| step.is_trigger).collect();
        let [kill] = triggers[..] else { return None };
        let last = steps.iter().rfind(|it| it.event < kill.event && it.node == kill.node && it.line.is_some())?;
        (kill.is_crash && !last.is_folded).then_some(Cursor { events: last.event.0 + 1, time: last.at })
    }

    /// The nodes that the picture marks at the cursor, each with a few words.
    pub fn wrong_nodes(&self, run: &CurrentRun, language: Language) -> Vec<(NodeId, String)> {
        let cursor = run.cursor();
        let Some(violation) = &self.worded_violation else { return self.conflicts(cursor, language) };
        let Some(story) = self.story().filter(|_| cursor.events <= self.at.events) else { return Vec::new() };
        let culprit = story.steps.iter().find(|step| step.is_decisive).and_then(|step| step.node);
        let passed = wrong_facts(violation, culprit)
            .into_iter()
            .filter(|fact| fact.event.min(violation.event).0 < cursor.events);
        passed
            .map(|fact| (fact.node, language.pick(Bilingual { en: fact.text.clone(), zh: fact.zh.clone() })))
            .collect()
    }

    /// The nodes that have a conflicting value at the cursor, each with that value.
    fn conflicts(&self, cursor: Cursor, language: Language) -> Vec<(NodeId, String)> {
        let Some(story) = self.story().filter(|_| cursor.events <= self.at.events) else { return Vec::new() };
        let passed = &story.steps[..story.steps.partition_point(|step| step.event.0 < cursor.events)];
        // The story's own list holds only at its end. Before that, each node's latest step counts.
        // An invariant in Rust has no such list, so at the end all its conflicting steps count.
        let mut marks = BTreeMap::new();
        for step in passed {
            let Some(node) = step.node else { continue };
            if step.is_conflict {
                let is_disputed = !step.value.is_empty() || step.effects.first().is_some_and(|it| it.is_disputed);
                let place = step.changes.first().filter(|_| is_disputed).map(|it| it.place()).unwrap_or_default();
                marks.insert(node, first_short(&[&language.pick(step.label()), &place], language));
            } else if passed.len() < story.steps.len() || !story.conflicts.is_empty() {
                marks.remove(&node);
            }
        }
        if passed.len() == story.steps.len() {
            // A variable may conflict with its own earlier value, so the latest one counts.
            let mut conflicts: Vec<&Conflict> = story.conflicts.iter().rev().collect();
            conflicts.shared_sort_by_key(|conflict| conflict.step);
            for conflict in conflicts {
                marks.extend(conflict.node.map(|node| (node, mark(conflict, language))));
            }
        }
        marks.into_iter().collect()
    }
}

fn mark(Conflict { variable, value, .. }: &Conflict, language: Language) -> String {
    if !variable.is_empty() {
        first_short(&[&format!("{variable} = {value}"), value, variable], language)
    } else if value.is_empty() {
        language.of(NO_ANSWER).to_owned()
    } else {
        // A red "ok" alone would puzzle.
        first_short(&[&language.pick(told!("answered {value}", "回答了 {value}")), value], language)
    }
}

/// The first text that is short enough. None is cut, because the beginnings of long values look alike.
fn first_short(texts: &[&str], language: Language) -> String {
    let short = texts.iter().copied().find(|it| (1..=LONGEST_MARK).contains(&it.chars().count()));
    short.unwrap_or(language.of(CONFLICT)).to_owned()
}
