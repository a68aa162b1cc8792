//! The failures of a run that can be explained, each with its evidence.

use super::contradiction::{contradiction_in_words, dated, edge_in_words};
use super::goal::{Answers, Model};
use super::step::Narrator;
use super::text::{NODES, Sentence, at_most, clauses, listed, name};
use crate::flaws::{binding_promise, deadlock};
use netsplit_check::transactions::Isolation;
use netsplit_check::verdict::{Contradiction, Level, Verdict};
use netsplit_protocols::shared::answers::EVERY_REQUEST;
use netsplit_run::internal::Capabilities;
use netsplit_run::transactions::{PROMISED, judge_transactions};
use netsplit_run::{Expectation, JUDGED_WITHIN, OpNow, Progress, Session, script};
use netsplit_sim::{Bilingual, EventId, InterventionKind, Localise, OpId, Span, Time, Violation, told};

/// The name of the failure in which a request waits, and nothing is left to happen.
pub const DEADLOCK: &str = "deadlock";
/// Another run goes on at least this long after the time of a failure, to see whether it only fails later...
const GRACE: Span = Span::secs(1);
/// ...but for at most so many events.
const LONGEST: u32 = 200_000;

/// Something that went wrong in a run: a violated invariant, answers that a consistency model forbids, or a deadlock.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Failure {
    /// The name of the invariant or the model, or [`DEADLOCK`].
    pub name: &'static str,
    /// The event after which it showed.
    pub event: EventId,
    /// What went wrong, in a sentence.
    pub(super) told: Bilingual,
    /// The facts that show it.
    pub(super) evidence: Vec<Sentence>,
    pub(super) kind: Kind,
}

#[derive(Clone, Debug)]
pub(super) enum Kind {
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
        let levels: Vec<Level> = binding_promise(session).into_iter().chain(expected).collect();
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

    /// The failure of an invariant or a model, by its name; nothing if that holds, or is unknown. For a model, the
    /// cursor must be at the end.
    pub fn named(session: &dyn Session, name: &str) -> Option<Failure> {
        if let Some(violation) = session.violations().iter().find(|violation| violation.invariant == name) {
            return Some(Failure::of_violation(session, violation));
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
    pub fn deadlock(session: &dyn Session) -> Option<Failure> {
        let (event, _) = deadlock(session)?;
        let told = told!(
            "A request still waits, but nothing is left to happen after {event}.",
            "仍有请求在等待，但 {event} 之后不会再发生任何事。"
        );
        Some(Failure { name: DEADLOCK, event, told, evidence: Vec::new(), kind: Kind::Deadlock })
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

    fn of_violation(session: &dyn Session, violation: &Violation) -> Failure {
        let Violation { invariant, event, .. } = *violation;
        let since = |piece: &netsplit_sim::Evidence| {
            piece.event.some().map(|event| told!(" ({event})", "（{event}）")).unwrap_or_default()
        };
        let fact = |piece: &netsplit_sim::Evidence| {
            let (who, what) = (name(session, piece.node), Bilingual { en: piece.text.clone(), zh: piece.zh.clone() });
            let since = since(piece);
            Sentence::at(piece.event, told!([what, since], "{who} {what}{since}", "{who} {what}{since}"))
        };
        let evidence: Vec<Sentence> = violation.evidence.iter().map(fact).collect();
        // What several nodes show in the same words is said once.
        let pieces = &violation.evidence;
        let once =
            pieces.iter().enumerate().filter(|(nth, it)| pieces[..*nth].iter().all(|other| other.text != it.text));
        let facts = once.map(|(nth, piece)| {
            let alike = pieces.iter().filter(|other| other.text == piece.text).map(|other| {
                let (who, since) = (name(session, other.node), since(other));
                told!([since], "{who}{since}", "{who}{since}")
            });
            let nodes = at_most(alike.collect(), 4, NODES);
            if nodes.len() == 1 {
                return evidence[nth].text.clone();
            }
            let (nodes, what) = (listed(&nodes), Bilingual { en: piece.text.clone(), zh: piece.zh.clone() });
            told!([what, nodes], "“{what}” at {nodes}", "{nodes}：{what}")
        });
        let facts = clauses(&at_most(facts.collect(), 3, ("facts", "项事实")));
        let told = match evidence.is_empty() {
            true => told!("`{invariant}` breaks at {event}.", "`{invariant}` 在 {event} 被违反。"),
            false => told!([facts], "`{invariant}` breaks: {facts}.", "`{invariant}` 被违反：{facts}。"),
        };
        Failure { name: invariant, event, told, evidence, kind: Kind::Invariant(violation.clone()) }
    }

    fn of_level(session: &dyn Session, level: Level) -> Option<Failure> {
        let (judged, history) = (session.judged(level)?, session.history());
        let Verdict::Fails(refutation) = &judged.verdict else { return None };
        let mut places = refutation.culprits();
        if places.is_empty() {
            places.extend(refutation.cycle.iter().map(|edge| edge.from).chain(refutation.stuck));
        }
        let culprits: Vec<OpNow> = places.iter().filter_map(|place| history.get(*place).cloned()).collect();
        let (count, name) = (culprits.len(), level.name());
        let told = refutation.contradiction.and_then(|wrong| contradiction_in_words(session, &wrong, &history));
        let is_stale = matches!(refutation.contradiction, Some(Contradiction::Stale { .. }));
        let told = told.map(|it| if is_stale { told!([it], "A stale read: {it}", "过期读：{it}") } else { it });
        let told = told.unwrap_or_else(|| {
            told!(
                "The answers to {count} operations cannot all be right under `{name}`.",
                "按 `{name}`，{count} 个操作的响应不可能全对。"
            )
        });
        let edges = refutation.cycle.iter().filter_map(|edge| edge_in_words(session, edge, &history));
        let evidence = culprits.iter().map(|op| dated(session, op)).chain(edges.map(Sentence::plain)).collect();
        let event = last_event(session, &culprits);
        let kind =
            Kind::Answers(Answers { about: session.about(), model: Model::Consistency(level), culprits, history });
        Some(Failure { name, event, told, evidence, kind })
    }

    fn of_transactions(session: &dyn Session, isolation: Isolation) -> Option<Failure> {
        let history = session.history();
        let (anomaly, answers) = judge_transactions(&history, JUDGED_WITHIN)?.evidence(isolation)?;
        let is_culprit = |op: &&OpNow| op.answer.as_ref().is_some_and(|(event, ..)| answers.contains(event));
        let culprits: Vec<OpNow> = history.iter().filter(is_culprit).cloned().collect();
        let (what, anomaly) = (anomaly.localise(), anomaly.name());
        Some(Failure {
            name: isolation.name(),
            event: last_event(session, &culprits),
            told: told!(
                [what],
                "The clients saw the anomaly {anomaly}: {what}.",
                "客户端看到了异常 {anomaly}：{what}。"
            ),
            evidence: culprits.iter().map(|op| dated(session, op)).collect(),
            kind: Kind::Answers(Answers {
                about: session.about(),
                model: Model::Isolation(isolation),
                culprits,
                history,
            }),
        })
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
        match Capabilities::of(scenario).is_maelstrom_test {
            true => scenario.until,
            false => scenario.until.max(time(self.event) + grace),
        }
    }

    /// The requests that it is about: those with the wrong answers, or those that wait.
    pub(super) fn requests(&self, narrator: &Narrator) -> Vec<OpId> {
        match &self.kind {
            Kind::Answers(answers) => {
                answers.culprits.iter().filter(|op| op.answer.is_some()).map(|op| op.id).collect()
            }
            Kind::Invariant(it) if it.invariant == EVERY_REQUEST.name => {
                it.evidence.iter().filter_map(|piece| narrator.invoked(piece.event)).map(|op| op.id).collect()
            }
            Kind::Invariant(_) | Kind::Deadlock => Vec::new(),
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
            Kind::Invariant(_) => false,
            // A later request turns a deadlock into a violation.
            Kind::Deadlock => {
                deadlock(other).is_some() || other.violations().iter().any(|it| it.invariant == EVERY_REQUEST.name)
            }
            Kind::Answers(answers) => answers.forbids(&other.history())?,
        };
        (failed || progress == Progress::Reached).then_some(failed)
    }
}

/// The last request or answer of some operations; without any, the last event of the run.
fn last_event(session: &dyn Session, ops: &[OpNow]) -> EventId {
    let last = ops.iter().map(|op| op.answer.as_ref().map_or(op.invoked.0, |(event, ..)| *event)).max();
    last.unwrap_or(EventId(session.trace().len().saturating_sub(1)))
}
