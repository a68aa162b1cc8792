//! The failures of a run that can be explained, each with its evidence.

use super::TreeStep;
use super::code::recording::{Recording, reason};
use super::contradiction::{broken_promise, contradiction_in_words, dated, edge_in_words};
use super::goal::{Answers, Asked, Goal, Model};
use super::record::request::Outcome;
use super::text::{NODES, Sentence, at_most, capitalised, clauses, listed, name, same};
use super::value::shortened;
use crate::flaws::{TEST_PASSES, binding_promise, deadlock, further_promises};
use netsplit_histories::transactions::Isolation;
use netsplit_histories::verdict::{Contradiction, Level, Verdict};
use netsplit_program::{LOG, blamed_index, checked_fields, invariant_fields, is_liveness, unserved};
use netsplit_protocols::shared::answers::EVERY_REQUEST;
use netsplit_run::transactions::{PROMISED, judge_transactions};
use netsplit_run::{Capabilities, Expectation, JUDGED_WITHIN, OpNow, Progress, Recorded, Session, program, script};
use netsplit_script::script::{EvidenceKind, NO_MISTAKES, Reads, reads};
use netsplit_sim::{Bilingual, EventId, Evidence, InterventionKind, Localise, NodeId, Span, Time, Violation, told};
use netsplit_text::CollectSet;
use netsplit_text::words::bilingual_list;
use std::collections::BTreeSet;

/// The name of the failure in which a request waits, and nothing is left to happen.
pub const DEADLOCK: &str = "deadlock";
/// Another run goes on at least this long after the time of a failure, to see whether it only fails later...
const GRACE: Span = Span::secs(1);
/// ...but for at most so many events.
const LONGEST: u32 = 200_000;

/// The contradiction has so many facts, each with so many characters and nodes.
const MOST_FACTS: usize = 4;
const LONGEST_FACT: usize = 300;
/// What a test says of a program has bounded quotes, and may end with advice.
const LONGEST_VERDICT: usize = 1_000;
const MOST_NODES: usize = 5;
/// A fact of so many characters can stand beside its node.
const SHORT_FACT: usize = 28;

/// Something that went wrong in a run: a violated invariant, answers that a consistency model forbids, or a deadlock.
#[derive(Clone, Debug)]
pub struct Failure {
    /// The name of the invariant or the model, or [`DEADLOCK`].
    pub name: &'static str,
    /// The event after which it showed.
    pub event: EventId,
    /// What went wrong: a sentence, or else clauses with the events that each is about.
    told: Option<Bilingual>,
    clauses: Vec<(Bilingual, Vec<EventId>)>,
    /// The facts that show it.
    pub(super) evidence: Vec<Sentence>,
    /// The latest fact of a violation, at each node of which the check says it.
    pub(super) final_facts: Vec<Evidence>,
    /// The requests that have the wrong answers or none, by the events of their invocations.
    pub(super) requests: Vec<EventId>,
    /// The variables or parts of them that a check of programs is about.
    pub(super) places: Vec<Vec<TreeStep>>,
    /// Whether it is known to be about something that does not happen.
    pub(super) is_liveness: bool,
    /// The last event that its story can have. A test is judged long after its wrong answers.
    pub(super) last: EventId,
    kind: Kind,
    /// Whether nothing is violated, and a test has only no verdict.
    is_unknown: bool,
}

#[derive(Clone, Debug)]
enum Kind {
    Invariant(Violation),
    Answers(Answers),
    Deadlock,
}

impl Failure {
    /// All failures of a run whose cursor is at its end: the violations, then what the clients saw. A model counts if
    /// the store promises it or the scenario expects something of it.
    pub fn all(session: &dyn Session) -> Vec<Failure> {
        let expected = session.scenario().expect.iter().filter_map(|it| match it {
            Expectation::Consistent(level, _) => Some(*level),
            _ => None,
        });
        let levels: Vec<Level> =
            binding_promise(session).into_iter().chain(further_promises(session)).chain(expected).collect();
        let levels = Level::ALL.into_iter().filter(|level| levels.contains(level));
        let violated = session.violations().iter().map(|violation| Failure::of_violation(session, violation));
        let refuted = levels.filter_map(|level| Failure::of_level(session, level));
        let isolation = script::isolation(session.scenario()).unwrap_or(PROMISED);
        violated
            .chain(refuted)
            .chain(Failure::of_transactions(session, isolation))
            .chain(Failure::deadlock(session))
            .collect()
    }

    /// The failure of an invariant or a model, by its name; nothing if that holds, or is unknown, unless a program has
    /// left it unknown by serving too little. For a model, the cursor must be at the end.
    pub fn named(session: &dyn Session, name: &str) -> Option<Failure> {
        if let Some(violation) = session.violations().iter().find(|violation| violation.invariant == name) {
            return Some(Failure::of_violation(session, violation));
        }
        if let Some(unknown) = unknown_verdict(session).filter(|it| it.name == name) {
            return Some(unknown);
        }
        if let Some(level) = Level::ALL.into_iter().find(|level| level.name() == name) {
            return Failure::of_level(session, level);
        }
        match Isolation::ALL.into_iter().find(|isolation| isolation.name() == name) {
            Some(isolation) => Failure::of_transactions(session, isolation),
            None => (name == DEADLOCK).then(|| Failure::deadlock(session))?,
        }
    }

    /// The failure of a script's run that no invariant reports: a deadlock, or else transactions without the promised
    /// isolation. The cursor must be at the end.
    pub fn of_script(session: &dyn Session) -> Option<Failure> {
        script::design(session.scenario())?;
        let isolation = script::isolation(session.scenario()).unwrap_or(PROMISED);
        Failure::deadlock(session).or_else(|| Failure::of_transactions(session, isolation))
    }

    /// The deadlock in which a script's run ends, if it does. The cursor must be at the end.
    pub(crate) fn deadlock(session: &dyn Session) -> Option<Failure> {
        let (event, _) = deadlock(session)?;
        let told =
            told!("A request still waits, but nothing is left to happen.", "仍有请求在等待，但不会再发生任何事。");
        Some(Failure::new(DEADLOCK, event, Some(told), Kind::Deadlock))
    }

    /// The names that [`Failure::named`] knows for a run.
    pub fn names(session: &dyn Session) -> Vec<&'static str> {
        let invariants = session.about().invariants.iter().map(|invariant| invariant.name);
        invariants
            .chain(Level::ALL.map(Level::name))
            .chain(Isolation::ALL.map(Isolation::name))
            .chain([DEADLOCK])
            .collect()
    }

    fn new(name: &'static str, event: EventId, told: Option<Bilingual>, kind: Kind) -> Failure {
        let (clauses, evidence, requests, places) = Default::default();
        Failure {
            name,
            event,
            told,
            clauses,
            evidence,
            final_facts: Vec::new(),
            requests,
            places,
            is_liveness: false,
            last: event,
            kind,
            is_unknown: false,
        }
    }

    fn of_violation(session: &dyn Session, violation: &Violation) -> Failure {
        let mut failure = Failure::new(violation.invariant, violation.event, None, Kind::Invariant(violation.clone()));
        let reads = failure.reads(session);
        failure.is_liveness = reads.is_some_and(|reads| reads.is_liveness);
        // Facts in the same words are told once, with all their nodes.
        let mut groups: Vec<(Bilingual, bool, Vec<&Evidence>)> = Vec::new();
        let room = if Capabilities::of(session.scenario()).is_maelstrom_test { LONGEST_VERDICT } else { LONGEST_FACT };
        for (nth, piece) in violation.evidence.iter().enumerate() {
            let what = Bilingual { en: shortened(&piece.text, room), zh: shortened(&piece.zh, room) };
            let is_quote = Capabilities::of(session.scenario()).can_edit_source
                && reads.is_some_and(|it| it.evidence[nth] == EvidenceKind::OwnWords);
            failure.evidence.push(Sentence::at(piece.event, failure.fact(session, &[piece], &what, is_quote)));
            match groups.iter_mut().find(|group| group.0 == what) {
                Some((.., pieces)) => pieces.push(piece),
                None => groups.push((what, is_quote, vec![piece])),
            }
        }
        let latest = groups.iter().max_by_key(|(.., pieces)| pieces.iter().map(|piece| piece.event.some()).max());
        failure.final_facts = latest.iter().flat_map(|(.., pieces)| pieces).copied().cloned().collect();
        for (what, is_quote, pieces) in groups {
            // A script's evidence has only its node's latest event.
            let events = if reads.is_some() { Vec::new() } else { pieces.iter().map(|piece| piece.event).collect() };
            failure.clauses.push((failure.fact(session, &pieces, &what, is_quote), events));
        }
        if violation.invariant == EVERY_REQUEST.name {
            failure.note_requests(session);
            failure.told = Some(told!(
                "A request gets no answer, although enough nodes and links work.",
                "正常的节点和链路足够多，却有请求得不到响应。"
            ));
        }
        failure.note_test(session);
        if !Capabilities::of(session.scenario()).can_replay && failure.name == TEST_PASSES {
            failure.told = reason(session, failure.event).map(recorded_sentence);
        }
        failure
    }

    /// The failure of a recorded test, with the numbers that the events have in its record.
    pub(super) fn in_recording(&self, recording: &Recording) -> Failure {
        let Recording { record, guilty, stop, .. } = recording;
        let mut named: Vec<_> = record.requests.iter().filter(|it| guilty.contains(&it.invoked)).collect();
        // Requests that all fail are only examples. One that has reached its node says most.
        if named.iter().all(|request| request.outcome != Outcome::Served) {
            named.retain(|request| request.asked != request.invoked);
            named.truncate(1);
        }
        Failure {
            requests: named.iter().map(|request| request.invoked).collect(),
            evidence: Vec::from_iter(stop.map(|stop| Sentence::at(stop, contradiction_of(self)))),
            ..self.clone()
        }
    }

    /// What some nodes show in the same words. Our own words have one node as their subject, and those of users are quoted.
    fn fact(&self, session: &dyn Session, pieces: &[&Evidence], what: &Bilingual, is_quote: bool) -> Bilingual {
        let nodes: BTreeSet<NodeId> = pieces.iter().map(|piece| piece.node).collect_set();
        let names = nodes.iter().map(|node| name(session, *node));
        let who = if nodes.len() > MOST_NODES {
            listed(&at_most(names.map(same).collect(), MOST_NODES, NODES))
        } else {
            bilingual_list(names)
        };
        if is_quote {
            told!([who, what], "the check says of {who}: “{what}”", "检查项对 {who} 的判断：“{what}”")
        } else if self.name == NO_MISTAKES {
            told!([who, what], "{who} fails in {what}", "{who} {what}")
        } else if nodes.len() > 1 {
            told!([who, what], "each of {who} {what}", "{who} 都{what}")
        } else {
            told!([who, what], "{who} {what}", "{who} {what}")
        }
    }

    /// Notes the requests that the evidence begins or ends.
    fn note_requests(&mut self, session: &dyn Session) {
        let events = self.events();
        let history = session.history();
        let is_named =
            |op: &&OpNow| events.contains(&op.invoked.0) || op.answer.as_ref().is_some_and(|it| events.contains(&it.0));
        let mut named: Vec<&OpNow> = history.iter().filter(is_named).collect();
        // Requests that all fail are only examples. A right node, too, may refuse the first ones.
        match named.iter().map(|op| Outcome::of(op)).max() {
            Some(Outcome::Refused) if named.len() > 1 => {
                let refused =
                    history.iter().filter(|op| Outcome::of(op) == Outcome::Refused && op.invoked.0 < self.event);
                // A busy client skips a request at once, and no node sees it.
                let was_sent = |op: &&OpNow| op.answer.as_ref().is_some_and(|(ended, ..)| *ended != op.invoked.0);
                named = Vec::from_iter(refused.max_by_key(|op| (was_sent(op), op.invoked.0)));
                self.evidence.extend(named.iter().map(|op| dated(session, op)));
            }
            Some(Outcome::Unknown) => {
                named = Vec::from_iter(named.into_iter().max_by_key(|op| op.answer.as_ref().map(|it| it.0)))
            }
            _ => {}
        }
        let ends = named.iter().map(|op| op.answer.as_ref().map_or(self.event, |(ended, ..)| *ended));
        self.last = ends.max().unwrap_or(self.event).min(self.event);
        self.requests = named.iter().map(|op| op.invoked.0).collect();
    }

    /// Adds what a program's test knows beyond its violation.
    fn note_test(&mut self, session: &dyn Session) {
        let (Some(summary), Recorded::Run(recording)) = (program::report(session), session.recorded()) else { return };
        // Requests that begin at a node are the user's own, and their answers are not judged.
        let has_client = |event: &EventId| {
            session.trace().event(*event).is_some_and(|row| super::text::part(session, row.node) == program::CLIENT)
        };
        // A condition of the user's is about what nodes show, even if a client's event made it due.
        let mut fields = invariant_fields(recording, self.name);
        if fields.is_empty() && self.events().iter().any(has_client) {
            self.note_requests(session);
        }
        let mut findings = summary.report.findings.into_iter();
        let is_silence = self.name == EVERY_REQUEST.name;
        if let Some(finding) =
            findings.find(|it| it.property == self.name && (it.anomaly.is_some() || it.holds.is_none() || is_silence))
        {
            // That sentence begins with a node's name.
            let what = if is_silence { finding.sentence } else { capitalised(finding.sentence) };
            self.told = Some(told!([what], "{what}.", "{what}。"));
        }
        // After the reason why a program stopped comes its last output.
        if self.name == program::KEEPS_RUNNING {
            self.clauses.truncate(1);
        }
        self.is_liveness = is_liveness(recording, self.name);
        let key = |name: &str| TreeStep::Key(name.to_owned());
        if let Some((_, index)) = blamed_index(recording).filter(|it| it.0.invariant == self.name) {
            self.places.push(vec![key(LOG), key(&index.to_string())]);
        }
        fields.extend(checked_fields(self.name));
        for place in fields.into_iter().map(|field| vec![key(field)]) {
            if !self.places.contains(&place) {
                self.places.push(place);
            }
        }
    }

    /// What a check says of the node of an event, if that is short enough to stand beside the node: "decided 1".
    pub(super) fn short_fact(&self, event: EventId, node: Option<NodeId>) -> Option<Bilingual> {
        let Kind::Invariant(violation) = &self.kind else { return None };
        let fact = violation.evidence.iter().find(|it| it.event == event && Some(it.node) == node)?;
        (fact.text.chars().count() <= SHORT_FACT).then(|| Bilingual { en: fact.text.clone(), zh: fact.zh.clone() })
    }

    fn of_level(session: &dyn Session, level: Level) -> Option<Failure> {
        let Verdict::Fails(refutation) = session.judged(level)?.verdict else { return None };
        let model = Model::Consistency(level);
        let history = session.history();
        let mut places = refutation.culprits();
        if places.is_empty() {
            places.extend(refutation.cycle.iter().map(|edge| edge.from).chain(refutation.stuck));
        }
        let culprits: Vec<OpNow> = places.iter().filter_map(|place| history.get(*place).cloned()).collect();
        let is_stale = matches!(refutation.contradiction, Some(Contradiction::Stale { .. }));
        let told = match refutation.contradiction.and_then(|wrong| contradiction_in_words(session, &wrong, &history)) {
            Some(told) if is_stale => told!([told], "A stale read: {told}", "过期读：{told}"),
            Some(told) => told,
            None => broken_promise(model),
        };
        let edges: Vec<_> = refutation.cycle.iter().filter_map(|edge| edge_in_words(session, edge, &history)).collect();
        let answers = Answers { about: session.about(), model, culprits, history };
        let mut failure = Failure::of_answers(session, level.name(), told, answers);
        failure.evidence.extend(edges.into_iter().map(Sentence::plain));
        Some(failure)
    }

    fn of_transactions(session: &dyn Session, isolation: Isolation) -> Option<Failure> {
        let history = session.history();
        let (anomaly, answers) = judge_transactions(&history, JUDGED_WITHIN)?.evidence(isolation)?;
        let is_culprit = |op: &&OpNow| op.answer.as_ref().is_some_and(|(event, ..)| answers.contains(event));
        let culprits: Vec<OpNow> = history.iter().filter(is_culprit).cloned().collect();
        let what = capitalised(anomaly.localise());
        let answers = Answers { about: session.about(), model: Model::Isolation(isolation), culprits, history };
        Some(Failure::of_answers(session, isolation.name(), told!([what], "{what}.", "{what}。"), answers))
    }

    fn of_answers(session: &dyn Session, name: &'static str, told: Bilingual, answers: Answers) -> Failure {
        let evidence: Vec<_> = answers.culprits.iter().map(|op| dated(session, op)).collect();
        let requests = answers.culprits.iter().map(|op| op.invoked.0).collect();
        let last = evidence.iter().filter_map(|fact| fact.event).max();
        let event = last.unwrap_or(EventId(session.trace().len().saturating_sub(1)));
        Failure { evidence, requests, ..Failure::new(name, event, Some(told), Kind::Answers(answers)) }
    }

    /// What went wrong, with the number of each fact's step.
    pub(super) fn sentence(&self, step_of: &dyn Fn(EventId) -> Option<usize>) -> Bilingual {
        if let Some(told) = &self.told {
            return told.clone();
        }
        if self.clauses.is_empty() {
            return told!("`{}` is violated.", "`{}` 被破坏。", self.name);
        }
        let mut all = Vec::new();
        for (text, events) in &self.clauses {
            let steps: BTreeSet<usize> =
                events.iter().take(MOST_NODES).filter_map(|event| step_of(*event)).collect_set();
            let numbers = Bilingual::list(&steps.iter().map(usize::to_string).collect::<Vec<_>>());
            all.push(match steps.len() {
                0 => text.clone(),
                1 => told!([text, numbers], "{text} (step {numbers})", "{text}（第 {numbers} 步）"),
                _ => told!([text, numbers], "{text} (steps {numbers})", "{text}（第 {numbers} 步）"),
            });
        }
        // The last fact is the one that completes the contradiction.
        if all.len() > MOST_FACTS {
            all.splice(MOST_FACTS - 2..all.len() - 1, [same("…")]);
        }
        let all = clauses(&all);
        capitalised(told!([all], "{all}.", "{all}。"))
    }

    /// The time up to which another run must keep the promise. A failure that is a wait needs as long again, because a
    /// changed run may begin to count later.
    pub(super) fn horizon(&self, session: &dyn Session, is_wait: bool) -> Time {
        let (scenario, trace) = (session.scenario(), session.trace());
        let time = |event| trace.event(event).map_or(Time::ZERO, |row| row.at);
        let mut faults =
            trace.faults().iter().filter(|it| it.event <= self.event && it.kind != InterventionKind::Invoke);
        let waited = time(self.event).since(faults.next_back().map_or(Time::ZERO, |fault| time(fault.event)));
        let patience = script::answers_within(scenario).filter(|_| matches!(self.kind, Kind::Deadlock));
        let grace = if is_wait { GRACE.max(waited) + patience.unwrap_or_default() } else { GRACE };
        let is_judged = program::report(session).is_some_and(|test| test.is_complete);
        if is_judged { scenario.until } else { scenario.until.max(time(self.event) + grace) }
    }

    /// What it has read, if it is a script's own invariant.
    pub(super) fn reads<'a>(&self, session: &'a dyn Session) -> Option<&'a Reads> {
        if let Recorded::Run(recording) = session.recorded() { reads(recording, self.name) } else { None }
    }

    /// The events of its evidence.
    pub(super) fn events(&self) -> Vec<EventId> {
        self.evidence.iter().filter_map(|fact| fact.event).collect()
    }

    /// The nodes at which an invariant is violated.
    pub(super) fn nodes(&self) -> Vec<NodeId> {
        if let Kind::Invariant(violation) = &self.kind { violation.nodes() } else { Vec::new() }
    }

    pub(super) fn is_deadlock(&self) -> bool {
        matches!(self.kind, Kind::Deadlock)
    }

    /// Whether something never happens that should.
    pub(super) fn is_stall(&self) -> bool {
        self.is_liveness || self.is_deadlock() || self.name == EVERY_REQUEST.name
    }

    /// What an excerpt must bring about.
    pub(super) fn goal(&self) -> Option<Goal> {
        match &self.kind {
            Kind::Invariant(violation) => Some(Goal::Asked(Asked::of(violation))),
            Kind::Answers(answers) => Some(Goal::Answers(answers.clone())),
            Kind::Deadlock => None,
        }
    }

    /// Plays another run of the scenario on, `until` a time. Says whether it breaks the same promise; nothing if nobody knows.
    pub(super) fn recurs(&self, other: &mut dyn Session, until: Time) -> Option<bool> {
        let progress = loop {
            if other.violations().iter().any(|violation| violation.invariant == self.name) {
                return Some(true);
            }
            match other.advance(until, LONGEST) {
                Progress::Violated => {}
                progress => break progress,
            }
        };
        let failed = match &self.kind {
            Kind::Invariant(_) => self.is_unknown && program::report(other)?.holds() != Some(true),
            // A later request turns a deadlock into a violation.
            Kind::Deadlock => {
                deadlock(other).is_some() || other.violations().iter().any(|it| it.invariant == EVERY_REQUEST.name)
            }
            Kind::Answers(answers) => answers.forbids(&other.history())?,
        };
        (failed || progress == Progress::Reached).then_some(failed)
    }
}

/// The request to follow if a program's test has no verdict because too few succeeded. The cursor must be at the end.
pub fn unknown_verdict(session: &dyn Session) -> Option<Failure> {
    let Recorded::Run(recording) = session.recorded() else { return None };
    Some(Failure { is_unknown: true, ..Failure::of_violation(session, &unserved(recording)?) })
}

/// The failure of the test that a log records, or its lack of a verdict.
pub fn recorded_failure(session: &dyn Session) -> Option<Failure> {
    let Recorded::Log(log) = session.recorded() else { return None };
    let Some(reason) = log.undecided() else { return Failure::named(session, TEST_PASSES) };
    let event = EventId(session.trace().len().checked_sub(1)?);
    let kind = Kind::Invariant(Violation { invariant: TEST_PASSES, event, evidence: Vec::new() });
    Some(Failure::new(TEST_PASSES, event, Some(recorded_sentence(reason)), kind))
}

/// A recording has its reason only in English.
fn recorded_sentence(reason: &str) -> Bilingual {
    capitalised(same(format!("{reason}.")))
}

/// What went wrong, in a sentence. It takes no replay.
pub fn contradiction_of(failure: &Failure) -> Bilingual {
    failure.sentence(&|_| None)
}

/// The facts that complete a violation, and the last one of the `culprit`, at which a bug has acted. There is one for each node.
/// The other facts tell what had rightly happened before.
pub fn wrong_facts(failure: &Failure, culprit: Option<NodeId>) -> Vec<&Evidence> {
    let Kind::Invariant(violation) = &failure.kind else { return Vec::new() };
    let of_culprit = violation.evidence.iter().rfind(|fact| Some(fact.node) == culprit);
    let mut facts: Vec<&Evidence> = Vec::new();
    for fact in failure.final_facts.iter().chain(of_culprit) {
        if facts.iter().all(|known| known.node != fact.node) {
            facts.push(fact);
        }
    }
    facts
}
