//! The verdict on a run: whether it holds, and if not, why. The page's badge, the last line of `netsplit run`, its exit
//! code, its JSON and the exports all show this one value.

use crate::assumptions::{Assumption, Breach, breaches, is_taken_over};
use crate::flaws::{self, Flaw};
use crate::transcript::{Summary, summary};
use crate::{dropped, why};
use netsplit_histories::verdict::Budget;
use netsplit_run::transactions::PROMISED;
use netsplit_run::verdicts::{Judged, as_judged, judge_by};
use netsplit_run::{Expectation, Session};
use netsplit_sim::{EventId, Time};
use netsplit_text::{Bilingual, Localise, line};
use serde_json::{Value, json};
use std::fmt::{Display, Formatter, Result};

/// The verdict on a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Conclusion {
    flaws: Vec<(EventId, Flaw)>,
    /// The checks with a deadline that are among them, because they were not judged.
    open: Vec<&'static str>,
    /// Whether the scenario is there to show the first of them.
    expected: bool,
    /// Whether it is the run that its link was made of; true if there is no link.
    verified: bool,
    /// When the run was stopped, if the scenario expects something of a later time.
    so_far: Option<Time>,
    /// A remark on requests that no node ever got.
    dropped: Option<String>,
    /// The assumptions that a person has broken, each with its move and its sentence.
    broken: Vec<(EventId, Bilingual)>,
    /// Whether the run has failures, and all of them come after such a move.
    is_excused: bool,
    /// Whether the only broken assumption is that the start can be reached.
    doubts_only_start: bool,
}

impl Conclusion {
    /// Judges a run whose cursor is at the end of what is recorded.
    pub fn of(session: &dyn Session) -> Conclusion {
        Conclusion::with_promise(session, None)
    }

    /// The same. `promise` is the verdict on the [promised model](flaws::binding_promise), if the caller has it already.
    pub fn with_promise(session: &dyn Session, promise: Option<&Judged>) -> Conclusion {
        Conclusion::of_whole_run(session, promise, session.scenario().until)
    }

    /// Judges a run that was to be played until a time, which need not be the end of its scenario.
    pub fn until(session: &dyn Session, until: Time) -> Conclusion {
        Conclusion::of_whole_run(session, None, until)
    }

    fn of_whole_run(session: &dyn Session, promise: Option<&Judged>, until: Time) -> Conclusion {
        let mut all = flaws::flaws_given(session, promise);
        all.extend(flaws::unfinished(session, until));
        let mut open = Vec::new();
        // Beside another flaw, an open check is no news: a find ends soon after its failure.
        if all.is_empty() {
            (open, all) = flaws::deadlines::open_checks(session, until).into_iter().unzip();
        }
        Conclusion { open, ..Conclusion::of_flaws(session, all) }
    }

    /// From all flaws of a run that was played as far as it should, or could.
    pub fn of_flaws(session: &dyn Session, flaws: Vec<(EventId, Flaw)>) -> Conclusion {
        let is_open = session.expectations().iter().any(|outcome| outcome.met.is_none());
        let (so_far, dropped) = (is_open.then_some(session.cursor().time), dropped::at_paused_nodes(session));
        Conclusion { so_far, dropped, ..Conclusion::new(session, flaws) }.given(session, &breaches(session))
    }

    /// The verdict after the run's [`breaches`]. Finding them takes a replay, so the two quick verdicts leave that to their caller.
    /// A protocol with a rule switched off is not excused, nor is the failure that a scenario is there to show.
    #[must_use]
    pub fn given(self, session: &dyn Session, breaches: &[Breach]) -> Conclusion {
        let failed = self.flaws.iter().filter(|(_, flaw)| flaw.is_failure()).map(|(event, _)| *event).min();
        let is_taken_over = is_taken_over(session.scenario(), session.interventions());
        let is_start = |breach: &Breach| breach.assumption == Assumption::ReachableStart;
        let earlier = breaches.iter().filter(|breach| match failed {
            _ if is_start(breach) => self.failure_name().is_some() && !self.expected,
            Some(failed) => breach.event <= failed,
            None => is_taken_over || breach.suspends_invariant,
        });
        let earlier: Vec<&Breach> = earlier.collect();
        let broken = earlier.iter().map(|breach| (breach.event, breach.sentence(session.names(), None))).collect();
        let doubts_only_start = matches!(earlier[..], [only] if is_start(only));
        let has_excuse = earlier.iter().any(|breach| is_taken_over || is_start(breach));
        let may_be_right = session.scenario().bugs.is_empty() && !self.expected;
        let is_excused = has_excuse && may_be_right && self.failure_name().is_some();
        Conclusion { is_excused, doubts_only_start, broken, ..self }
    }

    /// Whether the run fails after a given start, and no move has broken an assumption.
    pub fn doubts_only_start(&self) -> bool {
        self.doubts_only_start
    }

    /// Whether a move excuses the run's failure. A search reports the failures that only a given start excuses: they show what
    /// that start can lead to.
    pub fn is_excused_by_move(&self) -> bool {
        self.is_excused && !self.doubts_only_start
    }

    /// The assumptions that a person has broken, before the first failure if there is one: each with its move and its sentence.
    pub fn broken_assumptions(&self) -> &[(EventId, Bilingual)] {
        &self.broken
    }

    /// Whether the run has a failure for which the protocol is not blamed, because an assumption was broken first.
    pub fn is_excused(&self) -> bool {
        self.is_excused
    }

    /// Whether the run fails in the way that its scenario is there to show.
    pub fn fails_as_expected(&self) -> bool {
        self.expected && self.holds() == Some(false)
    }

    /// What is known of a run without any search, so that it can be shown while the run plays. `promise` is the latest
    /// verdict on the promised model.
    pub fn provisional(session: &dyn Session, promise: Option<&Judged>) -> Conclusion {
        let broken = promise.and_then(|judged| flaws::broken_promise(session, judged));
        let undecided = flaws::no_logged_verdict(session).or_else(|| flaws::doubtful_start(session));
        let undecided = undecided.or_else(|| flaws::blind_check(session));
        Conclusion::new(session, flaws::violations(session).chain(broken).chain(undecided).collect())
    }

    /// The verdict, if a search within the budget shows that the answers up to the cursor break a promise.
    pub fn of_wrong_answers(session: &dyn Session, budget: Budget) -> Option<Conclusion> {
        let promises = flaws::binding_promise(session).into_iter().chain(flaws::further_promises(session));
        let history = || as_judged(session.scenario(), session.history());
        let judged = promises.filter_map(|level| judge_by(session.about(), &history(), level, budget));
        let mut flaws = Vec::from_iter(judged.filter_map(|judged| flaws::broken_promise(session, &judged)));
        flaws.extend(flaws::broken_isolation(session, budget));
        flaws.retain(|(_, flaw)| flaw.is_failure());
        (!flaws.is_empty()).then(|| Conclusion::new(session, flaws))
    }

    fn new(session: &dyn Session, flaws: Vec<(EventId, Flaw)>) -> Conclusion {
        let expect = &session.scenario().expect;
        let expected = flaws.first().is_some_and(|(_, flaw)| expect.iter().any(|it| announces(it, flaw)));
        Conclusion {
            flaws,
            open: Vec::new(),
            expected,
            verified: true,
            so_far: None,
            dropped: None,
            broken: Vec::new(),
            is_excused: false,
            doubts_only_start: false,
        }
    }

    /// Notes whether the run is the one that its link was made of.
    #[must_use]
    pub fn verified(self, verified: bool) -> Conclusion {
        Conclusion { verified, ..self }
    }

    /// Whether all that keeps the run from holding is a deadline whose time has not counted.
    pub(crate) fn is_only_open(&self) -> bool {
        !self.open.is_empty()
    }

    /// The verdict on a failing run that other code has replayed without a failure. What the scenario expects is about the old
    /// code. `doubt` says why the replay shows nothing.
    #[must_use]
    pub fn of_replay(mut self, doubt: Option<(EventId, Bilingual)>) -> Conclusion {
        self.flaws.retain(|(_, flaw)| !matches!(flaw, Flaw::Expectation(_)));
        self.flaws.extend(doubt.map(|(event, why)| (event, Flaw::OtherRun(why))));
        Conclusion { so_far: None, ..self }
    }

    /// The summary of the run that was judged. It does not look for the flaws again, which can take long.
    pub fn summary(&self, session: &dyn Session) -> Summary {
        let mut open = self.open.clone();
        if flaws::blind_check(session).is_some() {
            // Ghost variables can carry what one check has read to all others.
            let design = netsplit_run::script::design(session.scenario());
            open.extend(design.iter().flat_map(|design| &design.invariants).map(|invariant| invariant.name));
        }
        Summary { open, ..summary(session, self.flaws.clone()) }
    }

    /// Whether the run holds; nothing if that is unknown.
    pub fn holds(&self) -> Option<bool> {
        if self.failures().next().is_some() && !self.is_excused {
            Some(false)
        } else {
            self.flaws.is_empty().then_some(true)
        }
    }

    /// Whether the run holds, and does not differ from its link. Only then is the exit code 0.
    pub fn is_well(&self) -> bool {
        self.holds() == Some(true) && self.verified
    }

    /// The flaws that are known to be wrong, the worst first.
    fn failures(&self) -> impl Iterator<Item = &Flaw> {
        self.flaws.iter().map(|(_, flaw)| flaw).filter(|flaw| flaw.is_failure())
    }

    /// The sentences of all flaws, on one line.
    pub fn reasons(&self) -> Bilingual {
        let (en, zh): (Vec<_>, Vec<_>) =
            self.flaws.iter().map(|(_, flaw)| flaw.localise()).map(|it| (it.en, it.zh)).unzip();
        Bilingual { en: line(&en.join("; ")).to_string(), zh: line(&zh.join("；")).to_string() }
    }

    /// The name by which [`why::Failure::named`] finds the worst failure. A missed expectation has none.
    pub fn failure_name(&self) -> Option<&'static str> {
        match self.failures().next()? {
            Flaw::Invariant(name) => Some(name),
            Flaw::Consistency(level) => Some(level.name()),
            Flaw::Isolation => Some(PROMISED.name()),
            Flaw::ScriptIsolation(isolation) => Some(isolation.name()),
            Flaw::Deadlock => Some(why::DEADLOCK),
            _ => None,
        }
    }

    /// The verdict for programs: `holds`, `fails`, `unknown`, or `differs` from its link.
    pub fn word(&self) -> &'static str {
        match self.holds() {
            Some(true) if self.verified => "holds",
            Some(true) => "differs",
            Some(false) => "fails",
            None => "unknown",
        }
    }

    /// Adds the keys `verdict` and `flaws` to a JSON object, `remark` if requests were dropped at a paused node, and
    /// `broken_assumptions` if there are any.
    pub fn added_to(&self, mut object: Value) -> Value {
        let one = |(event, flaw): &(EventId, Flaw)| json!({ "kind": flaw.kind(), "event": event, "text": flaw.localise().en });
        object["verdict"] = self.word().into();
        object["flaws"] = self.flaws.iter().map(one).collect();
        self.dropped.iter().for_each(|said| object["remark"] = said.as_str().into());
        if !self.broken.is_empty() {
            let all = self.broken.iter().map(|(event, text)| json!({ "event": event, "text": text.en }));
            object["broken_assumptions"] = all.collect();
        }
        object
    }
}

/// Whether an expectation says that the run has this flaw.
fn announces(expectation: &Expectation, flaw: &Flaw) -> bool {
    match (expectation, flaw) {
        (Expectation::Violated(expected), Flaw::Invariant(name)) => expected == name,
        (Expectation::Consistent(expected, false), Flaw::Consistency(promise)) => promise.is_at_least(*expected),
        _ => false,
    }
}

impl Display for Conclusion {
    fn fmt(&self, f: &mut Formatter<'_>) -> Result {
        match (self.word(), self.so_far) {
            ("holds", None) => f.write_str("all holds")?,
            ("holds", Some(time)) => write!(f, "all holds up to {time}; the scenario also has expectations for later")?,
            ("differs", _) => {
                f.write_str("all holds, but this run differs from the one that the link was made from")?
            }
            (word, _) => write!(f, "{word}{}: ", if self.expected { ", as the scenario expects" } else { "" })?,
        }
        f.write_str(&self.reasons().en)?;
        self.dropped.iter().filter(|_| self.flaws.is_empty()).try_for_each(|said| write!(f, "; {}", line(said)))?;
        if !self.broken.is_empty() {
            f.write_str(if self.is_excused_by_move() { ", but only after a move broke an assumption." } else { "." })?;
        }
        self.broken.iter().try_for_each(|(_, text)| write!(f, " {}", line(&text.en)))
    }
}
