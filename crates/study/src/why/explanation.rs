//! Explains a failure: a story, and the steps that led there.

use super::contradiction::way_of_value;
use super::failure::{Failure, Kind};
use super::fold::{Folded, chain, fold, others, triggers, without_idle};
use super::goal::{Answers, Goal};
use super::history::History;
use super::mended::{Divergence, divergence, is_cured};
use super::needs::pasts;
use super::neighbour::{Neighbour, Search};
use super::observe::{Observed, find, in_excerpt, in_run};
use super::origin::{Origins, Tracer};
use super::step::{Narrator, Step};
use super::story;
use super::story_data::{Arrow, Conflict, Story, StoryStep};
use super::text::{Detail, Sentence};
use super::waits::{Waits, waits};
use super::{Answer, Asked, Needs};
use netsplit_protocols::any::AnyExcerpts;
use netsplit_protocols::script::internal::{Reads, reads};
use netsplit_run::internal::Capabilities;
use netsplit_run::{Recorded, Session};
use netsplit_sim::trace::{Fate, What};
use netsplit_sim::{EventId, Localise, MsgId, NodeId, Time, told};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// So many steps are told if nobody says otherwise.
pub const USUAL_STEPS: usize = 40;
/// Of more events than this, only the latest become steps, and they are told as they went in the run.
const MOST_REPLAYED: usize = 2_000;
/// So many operations or facts of a failure are followed back.
const MOST_FOLLOWED: usize = 4;
/// So many events that are not needed may be shown for their values.
const MOST_UNNEEDED: usize = 5;
/// With no more steps than this, all have their lines quoted.
const FEW_STEPS: usize = 8;

/// Why a run failed.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Explanation {
    /// What went wrong, where its values came from, and which change avoids it.
    pub story: Vec<Sentence>,
    /// The operations that contradict each other and the ways of their values, or who waits for what.
    pub evidence: Vec<Sentence>,
    /// The step at which a bug that is switched on makes the difference, with each line that ran.
    pub decisive: Option<Step>,
    /// Always empty. [`Explanation::neighbour`] says what decided the outcome.
    pub chances: Vec<Chance>,
    /// The events that are enough to cause it. Nothing if no set of events is, as for a wait that never ends.
    pub needed: Option<Answer>,
    /// The steps that matter, in the order of the run. One step can stand for several events.
    pub steps: Vec<Step>,
    /// How many more steps there are than were asked for.
    pub untold: usize,
    /// The steps that have other values in the whole run than they have when only the needed events happen.
    pub differing: Vec<EventId>,
    /// Every event that the explanation names, in order.
    pub events: Vec<EventId>,
    /// The messages of its steps that never arrived, in order.
    pub lost: Vec<MsgId>,
    /// The same run with one small change, which holds. Nothing if none was found.
    #[serde(default)]
    pub neighbour: Option<Neighbour>,
    /// The messages and timers that belong to no step, in one line.
    #[serde(default)]
    pub left_out: Option<Sentence>,
    #[serde(default)]
    drawn: Story,
}

/// The story of an explanation, with all that a picture of it needs.
pub fn story_of(explanation: &Explanation) -> &Story {
    &explanation.drawn
}

/// Like [`explain`], and says now and then how many percent of the work are done.
pub fn explain_with_progress(
    session: &mut dyn Session,
    failure: &Failure,
    most_steps: usize,
    progress: &mut dyn FnMut(u8),
) -> Explanation {
    progress(10);
    explain(session, failure, most_steps)
}

impl Explanation {
    /// The event to point at: the decisive step, or else the one that the neighbour changes.
    pub fn marked(&self) -> Option<EventId> {
        self.decisive.as_ref().map(|step| step.event).or_else(|| self.neighbour.as_ref()?.change.event)
    }
}

/// How many other futures fail from the moment after an event. No explanation has any.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Chance {
    /// The event.
    pub event: EventId,
    /// Its time.
    pub at: Time,
    /// So many futures fail...
    pub failed: u32,
    /// ...of so many with a verdict.
    pub of: u32,
}

impl Chance {
    /// Whether more than three quarters fail.
    pub fn is_settled(&self) -> bool {
        4 * self.failed > 3 * self.of
    }
}

/// Explains a failure of a run in at most `most_steps` steps, or a few more if its story names them. The work is bounded: some
/// seconds at most, besides replaying the run a few times. The cursor ends where it was.
pub fn explain(session: &mut dyn Session, failure: &Failure, most_steps: usize) -> Explanation {
    let cursor = session.cursor();
    let goal = match &failure.kind {
        Kind::Invariant(violation) => Some(Goal::Asked(Asked::of(violation))),
        Kind::Answers(answers) => Some(Goal::Answers(answers.clone())),
        Kind::Deadlock => None,
    };
    session.seek(cursor.events.max(failure.event.0.saturating_add(1)));
    let (narrator, history) = (Narrator::of(session), History::of(session, failure.event));
    let roots = goal.as_ref().map(Goal::roots).unwrap_or_default();
    let mut busy = without_idle(&narrator, &history, &roots, failure.event);
    let needed =
        goal.clone().and_then(|goal| Needs::towards(session, goal).and_then(|it| it.guessing(&busy).run()).ok());
    let past = pasts(session.trace(), &roots);
    busy.retain(|event| past.contains(event));
    let bug = blame(session, failure, goal.as_ref().zip(needed.as_ref()));
    let explanation =
        Findings::of(&narrator, &history, failure, needed, bug).with_past(&busy, &history).tell(most_steps);
    session.seek(cursor.events);
    if session.cursor().time < cursor.time {
        session.seek_time(cursor.time);
    }
    explanation
}

/// The step at which a bug that is switched on causes the failure.
fn blame(session: &dyn Session, failure: &Failure, needed: Option<(&Goal, &Answer)>) -> Option<Divergence> {
    let Recorded::Run(recording) = session.recorded() else { return None };
    if session.scenario().bugs.is_empty() {
        return None;
    }
    let of = failure.event.0.saturating_add(1);
    let mut excerpts = recording.excerpts(of);
    let among_needed = needed.and_then(|(goal, Answer { events, .. })| {
        let fails = |excerpts: &dyn AnyExcerpts| goal.replay(excerpts, events, session.names(), &mut 0).is_some();
        divergence(session, &mut *excerpts, events, &fails)
    });
    // No excerpt shows a failure that is about time. Then every divergence counts, if the run is well without the bug.
    among_needed.or_else(|| {
        let all: Vec<EventId> = (0..of).map(EventId).collect();
        divergence(session, &mut *excerpts, &all, &|_| false).filter(|_| is_cured(session, failure))
    })
}

/// What the experiments have shown.
struct Findings<'a> {
    narrator: &'a Narrator<'a>,
    failure: &'a Failure,
    needed: Option<Answer>,
    bug: Option<Divergence>,
    waits: Waits,
    origins: Origins,
    evidence: Vec<Sentence>,
    neighbour: Option<Neighbour>,
    /// The events that become steps, in order.
    events: Vec<EventId>,
    /// Whether they are all that changed something in the failure's past.
    is_whole: bool,
}

impl<'a> Findings<'a> {
    fn of(
        narrator: &'a Narrator<'a>,
        history: &History,
        failure: &'a Failure,
        needed: Option<Answer>,
        bug: Option<Divergence>,
    ) -> Self {
        let (session, end) = (narrator.session, failure.event);
        let reads = match session.recorded() {
            Recorded::Run(recording) => reads(recording, failure.name),
            Recorded::Log(_) => None,
        };
        let (origins, evidence) = origins(narrator, history, failure, reads, needed.is_some());
        let read: Vec<NodeId> = reads.iter().flat_map(|it| &it.variables).map(|(node, _)| *node).collect();
        let waits = match (&needed, &failure.kind) {
            (None, Kind::Invariant(_)) if !read.is_empty() => {
                Waits::of_variables(narrator, &read, origins.writers.last(), end)
            }
            (None, Kind::Invariant(violation)) => waits(narrator, &violation.evidence, end),
            (_, Kind::Deadlock) => waits(narrator, &[], end),
            _ => Waits::default(),
        };
        let mut events: BTreeSet<EventId> = match &needed {
            Some(answer) => answer.events.iter().copied().collect(),
            None => waits
                .events
                .keys()
                .chain(&origins.writers)
                .chain(bug.iter().map(|it| &it.with.event))
                .copied()
                .collect(),
        };
        let on_trail = origins.events.iter().chain(&origins.writers).copied().chain([end]).collect();
        let until = failure.horizon(session, needed.is_none());
        let neighbour = Search::new(narrator, history, failure, until).run(&events, &on_trail);
        let changed = neighbour.as_ref().and_then(|it| it.change.event).filter(|_| needed.is_none());
        events.extend(changed.into_iter().flat_map(|event| triggers(session.trace(), event)));
        let events = events.into_iter().collect();
        Findings { narrator, failure, needed, bug, waits, origins, evidence, neighbour, events, is_whole: false }
    }

    /// Adds the other events of the failure's past that changed something, if they are few. Then each step begins with the
    /// values that an earlier one left.
    fn with_past(mut self, past: &[EventId], history: &History) -> Self {
        let all: BTreeSet<EventId> = self.events.iter().chain(past).copied().collect();
        let unneeded =
            past.iter().filter(|event| !history.is_idle(**event) && self.events.binary_search(event).is_err());
        self.is_whole = self.needed.is_some() && unneeded.count() <= MOST_UNNEEDED;
        if self.is_whole {
            self.events = all.into_iter().collect();
        }
        self
    }

    /// The event at which the failure is complete, if some events cause it. A test is judged only later, at its end.
    fn last(&self) -> Option<EventId> {
        let is_test = Capabilities::of(self.narrator.session.scenario()).is_maelstrom_test;
        let shown = self.failure.evidence.iter().filter_map(|fact| fact.event).max().filter(|_| is_test);
        self.needed.as_ref().map(|_| shown.unwrap_or(self.failure.event))
    }

    /// The events that the story names. Each is a step of its own, and has its lines quoted.
    fn named(&self) -> BTreeSet<EventId> {
        let changed = self.neighbour.as_ref().and_then(|it| it.change.event);
        let single = [self.last(), changed, self.waits.dead_end, self.bug.as_ref().map(|bug| bug.with.event)];
        single.into_iter().flatten().chain(self.origins.writers.iter().copied()).collect()
    }

    /// What the events did in the run; and what they do when only they happen, if that tells another story.
    fn observe(&self) -> (Vec<Observed>, Vec<Observed>) {
        let session = self.narrator.session;
        let latest = self.events.iter().rev().take(MOST_REPLAYED).copied();
        let whole = in_run(session, &latest.chain(self.named()).collect());
        let alone = match (session.recorded(), &self.needed) {
            (Recorded::Run(recording), Some(answer)) if !self.is_whole && answer.events.len() <= MOST_REPLAYED => {
                in_excerpt(session, &*recording.excerpts(answer.of), &answer.events)
            }
            _ => Vec::new(),
        };
        // The run's own values are those of the diagram. They tell the same story if each step takes the same path.
        let same_path = |it: &Observed| find(&alone, it.event).is_none_or(|alone| alone.lines == it.lines);
        let same_turn = self.bug.as_ref().is_none_or(|bug| find(&whole, bug.with.event) == Some(&bug.with));
        let alone = if same_turn && whole.iter().all(same_path) { Vec::new() } else { alone };
        (whole, alone)
    }

    fn tell(self, most_steps: usize) -> Explanation {
        let (narrator, trace, named) = (self.narrator, self.narrator.session.trace(), self.named());
        let (whole, alone) = self.observe();
        let observed = self.events.iter().filter_map(|event| find(&alone, *event).or_else(|| find(&whole, *event)));
        let observed: Vec<&Observed> = observed.collect();
        let all = fold(narrator, &observed, &named);
        let untold = all.len() + self.events.len() - observed.len();
        let told = choose(narrator, all, &named, most_steps);
        let differs = |event: &EventId| {
            let both = find(&alone, *event).zip(find(&whole, *event));
            both.is_some_and(|(alone, whole)| narrator.step(alone, false) != narrator.step(whole, false))
        };
        let story = self.story(&whole);
        let sent = self.events.iter().chain(&named).flat_map(|event| trace.sent_by(*event));
        let lost = sent.filter(|(_, mail)| matches!(mail.fate, Fate::Lost | Fate::Doomed | Fate::NobodyThere));
        let mut events: BTreeSet<EventId> =
            self.events.iter().chain(&named).chain(&self.origins.events).copied().collect();
        events.extend(story.iter().chain(&self.evidence).filter_map(|sentence| sentence.event));
        events.extend(story::faults(narrator, self.failure.event, &self.events));
        // A message is drawn from the event that sent it.
        let received = self.events.iter().filter_map(|event| trace.event(*event));
        events.extend(received.filter(|row| matches!(row.what, What::Deliver(_))).map(|row| row.cause));
        let marked = self.bug.as_ref().map(|it| it.with.event);
        let steps = told.iter().map(|Folded { it, .. }| StoryStep {
            event: it.event,
            node: trace.event(it.event).and_then(|row| row.somewhere()),
            text: narrator.clause(it),
            value: super::changes::of_states(&it.before, &it.after)
                .last()
                .map(|it| format!("{} = {}", it.path, it.is))
                .unwrap_or_default(),
            line: (it.lines.iter().rev().filter_map(|line| narrator.line(*line)).find(|(row, _)| *row > 0))
                .map(|(row, line)| (row, line.text.en.to_owned())),
            is_crash: it.before.volatile.is_null() != it.after.volatile.is_null(),
            is_conflict: self.failure.evidence.iter().any(|fact| fact.event == Some(it.event)),
            is_decisive: marked == Some(it.event),
        });
        let steps: Vec<StoryStep> = steps.collect();
        let index = |event| steps.iter().position(|step| step.event == event);
        let arrows = trace.messages_in(0..trace.sent()).map(|(_, mail)| Arrow {
            from: mail.name.from,
            to: mail.name.to,
            sent: index(mail.cause),
            received: if let Fate::Delivered(event) = mail.fate { index(event) } else { None },
            label: mail.tag.name.to_owned(),
            is_lost: matches!(mail.fate, Fate::Lost | Fate::Doomed),
        });
        let conflicts = steps.iter().filter(|step| step.is_conflict).filter_map(|step| {
            let (variable, value) = step.value.split_once(" = ").unwrap_or_default();
            Some(Conflict { node: step.node?, variable: variable.to_owned(), value: value.to_owned() })
        });
        let drawn = Story {
            name: self.failure.name.to_owned(),
            contradiction: self.failure.told.clone(),
            conflicts: conflicts.collect(),
            bug: self.bug.as_ref().map(|it| it.bug.name.to_owned()),
            cause: self.bug.as_ref().map(|it| it.bug.what.localise()).unwrap_or_default(),
            arrows: arrows.filter(|it| it.received.is_some() || it.is_lost && it.sent.is_some()).collect(),
            change: self.neighbour.as_ref().map(|it| it.change.text.clone()).unwrap_or_default(),
            left_out: others(trace, &self.events, self.failure.event).map(|it| it.text).unwrap_or_default(),
            steps,
        };
        Explanation {
            drawn,
            evidence: self.evidence.iter().chain(&self.waits.told).filter(|it| !story.contains(it)).cloned().collect(),
            story,
            decisive: self.bug.as_ref().map(|bug| decisive(narrator, bug, &whole)),
            chances: Vec::new(),
            steps: told
                .iter()
                .map(|step| self.step(step, told.len() <= FEW_STEPS || named.contains(&step.it.event)))
                .collect(),
            untold: untold - told.len(),
            differing: told.iter().map(|step| step.it.event).filter(differs).collect(),
            events: events.into_iter().collect(),
            lost: lost.map(|(id, _)| id).collect::<BTreeSet<_>>().into_iter().collect(),
            left_out: others(trace, &self.events, self.failure.event),
            neighbour: self.neighbour,
            needed: self.needed,
        }
    }

    fn step(&self, folded: &Folded, in_full: bool) -> Step {
        let event = folded.it.event;
        let again = self.waits.events.get(&event).copied().unwrap_or(0);
        // What repeats in a wait shows by its conditions why nothing changes.
        let is_quoted = self.narrator.design.is_some() && (in_full || again > 2);
        let mut step = self.narrator.step(folded.it, is_quoted);
        step.details.extend(folded.details(self.narrator));
        if self.needed.as_ref().is_some_and(|it| it.events.binary_search(&event).is_err()) {
            let text = told!("shown for the values that it leaves", "列出它是为了说明它留下的值");
            step.details.push(Detail { label: told!("not needed", "非必要"), text });
        }
        let text = told!("{again} more like it follow", "此后还有 {again} 次");
        step.details.extend((again > 0).then(|| Detail { label: told!("again", "重复"), text }));
        step
    }

    fn story(&self, whole: &[Observed]) -> Vec<Sentence> {
        let Findings { narrator, failure, waits, .. } = self;
        let mut story = vec![Sentence::at(failure.event, failure.told.clone())];
        if let Some(last) = self.last().and_then(|event| find(whole, event)) {
            let what = narrator.clause(last);
            story.push(Sentence::at(last.event, told!([what], "It shows at {what}.", "问题显现于 {what}。")));
        }
        story.extend(waits.deadlock.clone().map(Sentence::plain).or_else(|| waits.told.first().cloned()));
        story.extend(self.origins.told.iter().cloned());
        story.push(story::setting(narrator, failure.event, &self.events));
        if let Some(bug) = &self.bug {
            let (event, what) = (bug.with.event, story::clause(narrator, &bug.with, whole));
            story.push(Sentence::at(event, told!([what], "The decisive step is {what}.", "决定性的一步是 {what}。")));
            story.push(Sentence::at(event, bug.instead(narrator)));
        } else {
            story.extend(bugs_without_step(narrator.session, failure));
        }
        story.extend(self.neighbour.iter().map(|it| it.change.clone()));
        story
    }
}

/// Where the values of a failure came from, and the facts beside the story. `has_causes`: some events are enough to cause it.
fn origins(
    narrator: &Narrator,
    history: &History,
    failure: &Failure,
    reads: Option<&Reads>,
    has_causes: bool,
) -> (Origins, Vec<Sentence>) {
    let (session, end) = (narrator.session, failure.event);
    let (mut tracer, mut evidence) = (Tracer { narrator, history, end, found: Origins::default() }, Vec::new());
    match (&failure.kind, reads) {
        (_, Some(reads)) => tracer.of_invariant(reads),
        (Kind::Answers(Answers { culprits, .. }), _) => {
            evidence.extend(failure.evidence.iter().take(24).cloned());
            for op in culprits.iter().take(MOST_FOLLOWED) {
                tracer.of_answer(op);
                let (sentence, events) = way_of_value(session, history, op).unzip();
                evidence.extend(sentence);
                tracer.found.events.extend(events.into_iter().flatten());
            }
        }
        // An invariant in Rust names the events that made its facts.
        (Kind::Invariant(_), _) if has_causes => {
            let events: BTreeSet<EventId> = failure.evidence.iter().filter_map(|fact| fact.event).collect();
            let chains = events.into_iter().map(|event| (event, triggers(session.trace(), event)));
            for (event, triggers) in chains.filter(|(_, triggers)| triggers.len() > 1).take(MOST_FOLLOWED) {
                let way = chain(narrator, &triggers);
                let text = told!([way], "{event} comes from {way}.", "{event} 来自 {way}。");
                tracer.found.told.push(Sentence::at(event, text));
                tracer.found.events.extend(triggers);
            }
        }
        (Kind::Invariant(_) | Kind::Deadlock, _) => {}
    }
    (tracer.found, evidence)
}

/// A bug in how long a timer runs, or in what a node only shows, changes no state and no message.
fn bugs_without_step(session: &dyn Session, failure: &Failure) -> Vec<Sentence> {
    let on = &session.scenario().bugs;
    if on.is_empty() || !is_cured(session, failure) {
        return Vec::new();
    }
    let told = session.about().bugs.iter().filter(|bug| on.iter().any(|on| on == bug.name)).map(|bug| {
        let (name, what) = (bug.name, bug.what.localise());
        told!([what], "The run is well without the bug `{name}`. {what}", "没有缺陷 `{name}` 时运行正常。{what}")
    });
    told.map(Sentence::plain).collect()
}

/// The steps to tell: those that the story names, then the faults, then the latest.
fn choose<'a>(narrator: &Narrator, all: Vec<Folded<'a>>, named: &BTreeSet<EventId>, most: usize) -> Vec<Folded<'a>> {
    let latest = || all.iter().rev().map(|step| step.it.event);
    let mut told: BTreeSet<EventId> = latest().filter(|event| named.contains(event)).collect();
    let is_fault = |event: &EventId| {
        let row = narrator.session.trace().event(*event);
        row.is_some_and(|row| matches!(row.what, What::Fault(_))) && narrator.invoked(*event).is_none()
    };
    for event in latest().filter(is_fault).take(most / 4).chain(latest()) {
        if told.len() < most {
            told.insert(event);
        }
    }
    all.into_iter().filter(|step| told.contains(&step.it.event)).collect()
}

/// The step at which a bug makes the difference. If it goes otherwise in the `whole` run, it says so, and how.
fn decisive(narrator: &Narrator, bug: &Divergence, whole: &[Observed]) -> Step {
    let mut step = narrator.step(&bug.with, true);
    if let Some(run) = find(whole, step.event).filter(|run| narrator.step(run, true) != step) {
        let text = told!("those when only the needed events happen", "只发生必要事件时的值");
        step.details.insert(0, Detail { label: told!("values", "取值"), text });
        step.details.push(Detail { label: told!("whole run", "完整运行"), text: narrator.clause(run) });
    }
    step.details.push(Detail { label: told!("bug", "缺陷"), text: bug.bug.what.localise() });
    let label = || told!("switches off", "关闭了");
    step.details.extend(bug.rules(narrator).into_iter().map(|text| Detail { label: label(), text }));
    step
}
