//! Gives a program's test more calm time after it has ended. A hunt's tests are short, and their faults last until the time limit.
//! That finds bugs soonest, but leaves two things open: whether a silent node ever answers again (`silence.rs`), and the verdict
//! of a test in which too little succeeded. Such a test is played again, with calm time and further requests after its faults.

use super::{Runner, played};
use crate::hunt::Catch;
use crate::hunt::no_verdict::NoVerdict;
use crate::hunt::silence::{self, Asker, Suspect, whole_seconds};
use netsplit_analysis::replay::work;
use netsplit_program::{LONGEST_WAIT, MustAnswer};
use netsplit_run::program::maelstrom::{Op, Record, Repeater, Test};
use netsplit_run::program::{self, Additions, with_must_answer, with_requests, with_time_limit};
use netsplit_run::{Progress, Recorded, Scenario, Session, Tree, must_answer_of, open_to_judge};
use netsplit_sim::{Dice, Intervention, Moment, NodeId, Planned, Seed, Span, Time};
use std::collections::BTreeMap;

/// Once a silent node is found, later ones get this fraction of the patience before the replay that decides.
const HURRY: u64 = 8;
/// A verdict needs ten successes of each kind of request, or a tenth of them. Perhaps only one node serves.
const MOST_ROUNDS: usize = 10;
const LEAST_ROUNDS: usize = 2;
const REQUESTS_PER_ROUND: usize = 5;
/// A large cluster gets fewer rounds, with about this number of requests of each kind.
const MOST_OF_KIND: usize = 50;
/// Each node gets this number of a user's own request, to learn whether that is always answered.
const OWN_REQUESTS: u32 = 4;
/// A kind of replay is given up when it has failed this many times more than twice its successes.
const SPARE_FAILURES: u32 = 3;

/// What a hunt has learned from its second looks.
#[derive(Default)]
pub(in crate::hunt) struct SecondLooks {
    /// Their work. No strategy is charged for it, so a hunt plays the same runs with and without them.
    pub work: u64,
    has_found_silence: bool,
    /// For each of the user's own requests: whether the program answers it without fail.
    is_always_answered: BTreeMap<String, bool>,
    /// The replays with a short calm, and with a long one.
    replays: [Score; 2],
}

/// How often a kind of replay has given a verdict. A program that never serves would pay for one after every run.
#[derive(Clone, Copy, Default)]
struct Score {
    successes: u32,
    failures: u32,
}

impl Score {
    fn is_worth_trying(self) -> bool {
        self.failures < SPARE_FAILURES + 2 * self.successes
    }
}

/// A test that has ended without a failure, and without a fault that lasts.
struct Ended {
    scenario: Scenario,
    test: Test,
    history: Vec<Record>,
    calm_since: Time,
    patience: Span,
}

impl Runner {
    /// Looks again at a run without a failure, if it is a program's test. `doubt` says why it has no verdict so far.
    /// Returns the verdict, as [`Runner::verdict`] does.
    pub(super) fn second_look(
        &mut self,
        number: u64,
        session: &mut dyn Session,
        doubt: Option<NoVerdict>,
    ) -> Result<Option<Catch>, NoVerdict> {
        let Some(ended) = self.ended_test(session) else { return doubt.map_or(Ok(None), Err) };
        let (events, work_before) = (session.cursor().events, work(session));
        let (silent, answered_at) = self.ask_again(session, &ended);
        self.done.events += u64::from(session.cursor().events - events);
        self.second_looks.work += work(session) - work_before;
        if let Some(suspect) = silent
            && let Some(catch) = self.confirm_silence(number, &ended, &suspect)
        {
            return Ok(Some(catch));
        }
        match doubt {
            None => Ok(None),
            Some(doubt) if doubt.reason.may_need_time() => {
                self.with_more_calm(number, &ended, answered_at).ok_or(doubt)
            }
            Some(doubt) => Err(doubt),
        }
    }

    fn ended_test(&self, session: &dyn Session) -> Option<Ended> {
        let test = program::test_of(session.scenario())?;
        let Recorded::Run(run) = session.recorded() else { return None };
        let is_over = session.recorded_until() >= session.scenario().until && session.violations().is_empty();
        if self.wanted.is_some() || !is_over || session.limit_reached().is_some() {
            return None;
        }
        let stated = self.written.as_ref().and_then(must_answer_of);
        Some(Ended {
            scenario: with_must_answer(played(session), None),
            history: program::history(run),
            calm_since: silence::calm_since(session, &test)?,
            patience: stated.map_or_else(|| silence::patience(session, &test, self.timing()), |it| it.within),
            test,
        })
    }

    /// Returns the first request that its node still ignores, and when the last slow node began to answer.
    fn ask_again(&mut self, session: &mut dyn Session, ended: &Ended) -> (Option<Suspect>, Time) {
        let mut suspects = silence::suspects(session, &ended.test);
        suspects.retain(|suspect| match suspect {
            Suspect::Workload { .. } => true,
            Suspect::Own { name, .. } => self.is_always_answered(name),
        });
        let end = session.cursor().time;
        let patience =
            if self.second_looks.has_found_silence { ended.patience.scale(1, HURRY) } else { ended.patience };
        let deadline = (ended.calm_since.max(end) + patience).min(end + LONGEST_WAIT);
        let mut asker = Asker::new(session, &ended.test, deadline, self.timing());
        for suspect in suspects {
            match asker.stays_silent(&suspect) {
                Some(true) => return (Some(suspect), Time::ZERO),
                Some(false) => {}
                None => break,
            }
        }
        let now = session.cursor().time;
        let was_slow = now.since(end) >= Span::micros(ended.test.usual_timeout());
        (None, if was_slow { now } else { Time::ZERO })
    }

    /// Plays the test anew, and lets it ask every node after the whole wait.
    fn confirm_silence(&mut self, number: u64, ended: &Ended, suspect: &Suspect) -> Option<Catch> {
        // The first request comes after half of the wait, and no late message may arrive after it.
        let late = ended.calm_since.since(Time::ZERO + Span::micros(ended.test.duration()));
        let within = whole_seconds(ended.patience + late.min(LONGEST_WAIT).scale(2, 1)).min(LONGEST_WAIT);
        let setting = MustAnswer { request: suspect.request(), within };
        let session = self.play_again(with_must_answer(ended.scenario.clone(), Some(&setting)))?;
        let catch = self.verdict(number, &*session, None).ok()??;
        self.second_looks.has_found_silence = true;
        Some(catch)
    }

    /// A request of the user's own needs no answer: it may only start something, or wait for another request. So it is owed
    /// one only if every node answers it every time in a test without faults.
    fn is_always_answered(&mut self, name: &str) -> bool {
        if let Some(known) = self.second_looks.is_always_answered.get(name) {
            return *known;
        }
        let session = self.test_of_own_request(name).and_then(|test| self.play_again(test));
        let is_answered = session.is_some_and(|it| {
            let mut own = it.history();
            own.retain(|request| request.op.get(name).is_some());
            !own.is_empty() && own.iter().all(|request| request.answer.is_some())
        });
        self.second_looks.is_always_answered.insert(name.to_owned(), is_answered);
        is_answered
    }

    /// A test without faults, in which the nodes get this request and no other.
    fn test_of_own_request(&self, name: &str) -> Option<Scenario> {
        let nodes = program::test_of(&self.base)?.nodes;
        let timeout = self.timing().timeout();
        let mut test = with_requests(self.calm_test(timeout.scale(4, 1), 1, 0), 0);
        let (additions, mut dice) = (Additions::of(&test), Dice::new(Seed(0)));
        let count = OWN_REQUESTS * nodes;
        for nth in 0..count {
            // The first election is over by then.
            let at = Time::ZERO + timeout.scale(2, 1) + timeout.scale(nth.into(), count.into());
            let what = Intervention::Invoke(
                NodeId((nth % nodes) as u16).into(),
                additions.draw_named(name, nodes, &mut dice)?,
            );
            test.timeline.push(Planned { when: Moment { at, after: 0 }, what });
        }
        Some(test)
    }

    /// Returns the verdict of the test with more calm time; nothing if it still has none. `answered_at` is when its slowest node
    /// began to answer again.
    fn with_more_calm(&mut self, number: u64, ended: &Ended, answered_at: Time) -> Option<Option<Catch>> {
        // Clients must have given up the requests that the faults have lost.
        let usual = Span::micros(ended.test.recovery.max(ended.test.usual_timeout()));
        let soon = (ended.calm_since + usual).max(answered_at);
        // A node that refuses requests does not tell how long it will do so.
        let late = soon.max(ended.calm_since + ended.patience);
        for (nth, begin) in [soon, late].into_iter().enumerate() {
            if !self.second_looks.replays[nth].is_worth_trying() {
                continue;
            }
            let session = self.play_again(with_calm_requests(ended, begin, self.timing().request_gap())?);
            let verdict = session.and_then(|it| self.verdict(number, &*it, None).ok());
            let score = &mut self.second_looks.replays[nth];
            if verdict.is_some() {
                score.successes += 1;
                return verdict;
            }
            score.failures += 1;
        }
        None
    }

    /// Plays a test to its end or its first violation. Nothing if it is too long to be played.
    fn play_again(&mut self, scenario: Scenario) -> Option<Box<dyn Session>> {
        let until = scenario.until;
        let mut session = open_to_judge(scenario).ok()?;
        let progress = session.advance(until, self.timing().most_events(until.since(Time::ZERO)).saturating_mul(2));
        self.done.events += u64::from(session.cursor().events);
        self.second_looks.work += work(&*session);
        matches!(progress, Progress::Reached | Progress::Violated).then_some(session)
    }
}

/// The same test up to its time limit. From `begin` on, every node gets each kind of request a few times, and the limit follows that.
/// Nothing if the test had no requests.
fn with_calm_requests(ended: &Ended, begin: Time, gap: Span) -> Option<Scenario> {
    let Ended { test, history, .. } = ended;
    let mut kinds: Vec<Vec<&Op>> = Vec::new();
    for Record { op, .. } in history.iter().filter(|record| !record.op.is_final()) {
        match kinds.iter_mut().find(|kind| kind[0].name() == op.name()) {
            Some(kind) => kind.push(op),
            None => kinds.push(vec![op]),
        }
    }
    let nodes = test.nodes.min(test.concurrency);
    let most_frequent = kinds.iter().map(Vec::len).max()?;
    let rounds = (most_frequent / REQUESTS_PER_ROUND).clamp(LEAST_ROUNDS, MOST_ROUNDS);
    let rounds = rounds.min(MOST_OF_KIND.div_ceil(nodes as usize));
    let mut scenario = ended.scenario.clone();
    let mut repeater = Repeater::default();
    let mut at = Time::ZERO + whole_seconds(begin.since(Time::ZERO));
    for round in 0..rounds {
        for kind in &kinds {
            for node in 0..nodes {
                // The latest requests have the keys that are in use.
                let op = kind[kind.len() - 1 - (round * nodes as usize + node as usize) % kind.len()];
                let request = Tree::try_from(program::request(repeater.again(op))).ok()?;
                let what = Intervention::Invoke(NodeId((test.nodes + node) as u16).into(), request);
                scenario.timeline.push(Planned { when: Moment { at, after: 0 }, what });
                at += gap;
            }
        }
    }
    let requests_end = Span::micros(test.time_limit.min(test.requests_until.unwrap_or(u64::MAX)));
    scenario.config.insert("requests-until".to_owned(), Tree::Text(requests_end.exact()));
    Some(with_time_limit(scenario, at.since(Time::ZERO)))
}
