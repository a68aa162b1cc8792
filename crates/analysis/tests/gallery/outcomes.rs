//! Checks of how the gallery's runs end.

use super::Check;
use netsplit_analysis::flaws::{binding_promise, flaws};
use netsplit_analysis::why::Failure;
use netsplit_analysis::{Conclusion, transcript};
use netsplit_run::verdicts::judge;
use netsplit_run::{Expectation, JUDGED_WITHIN, Scenario, Session, gallery};
use netsplit_sim::trace::Fate;
use netsplit_sim::{Intervention, InterventionKind, Latency, Span};
use std::collections::BTreeSet;

/// A run meets its scenario's expectations, and violates an invariant only for a reason that the scenario gives.
pub struct ExpectationsAreMet;

impl Check for ExpectationsAreMet {
    fn at_end(&mut self, run: &dyn Session) {
        // The first version of an exercise does not do yet what is expected.
        if run.scenario().exam().is_none() {
            for outcome in run.expectations() {
                assert_eq!(outcome.met, Some(true), "{}", outcome.text);
            }
        }
        let Scenario { bugs, timeline, expect, .. } = run.scenario();
        let lied_to = timeline.iter().any(|planned| matches!(planned.what, Intervention::Turn(..)));
        let promises = |name: &str| expect.contains(&Expectation::Violated(name.to_owned()));
        let promised = run.violations().iter().any(|violation| promises(violation.invariant));
        for violation in run.violations() {
            // Beyond what a protocol is built for (a bound on drift, a number of liars) a scenario says what breaks.
            let reason = !bugs.is_empty() || promises(violation.invariant) || lied_to && promised;
            assert!(reason, "it violates {} without a bug, and does not say so", violation.invariant);
        }
    }
}

/// A run with a bug fails as its scenario expects, and the failure can be explained. Every bug has such a scenario
/// (`crates/run/tests/gallery.rs`), so this shows that each one breaks what the catalogue says.
#[derive(Default)]
pub struct BugsFailAsExpected {
    runs: usize,
}

impl Check for BugsFailAsExpected {
    fn begin(&mut self, run: &dyn Session) -> bool {
        !run.scenario().bugs.is_empty()
    }

    fn at_end(&mut self, run: &dyn Session) {
        let conclusion = Conclusion::of(run);
        assert_eq!((conclusion.holds(), conclusion.is_well()), (Some(false), false), "{conclusion}");
        assert!(conclusion.to_string().starts_with("fails, as the scenario expects: "), "{conclusion}");
        let failure = conclusion.failure_name().and_then(|name| Failure::named(run, name));
        assert!(failure.is_some(), "{conclusion}");
        // The page brings its own verdict on the promise.
        let promise = binding_promise(run).and_then(|level| run.judged(level));
        assert_eq!(Conclusion::with_promise(run, promise.as_ref()), conclusion);
        self.runs += 1;
    }

    fn finish(&mut self) {
        assert!(self.runs > 100, "only {} runs", self.runs);
    }
}

/// Every protocol opens on a short intro in which it copes with a fault.
#[derive(Default)]
pub struct IntrosAreShortAndHaveAFault {
    intros: usize,
}

/// It shows that `has_fault` can be false.
const WITHOUT_FAULT: &str = "cache/calm";

impl Check for IntrosAreShortAndHaveAFault {
    fn at_end(&mut self, run: &dyn Session) {
        /// Most of them are timers and heartbeats.
        const MOST_EVENTS: u32 = 160;
        const SECONDS_OF_WATCHING: std::ops::RangeInclusive<u64> = 5..=30;
        let scenario = run.scenario();
        if scenario.name == WITHOUT_FAULT {
            assert!(!has_fault(run));
        }
        let is_first = gallery::of(run.about()).next().is_some_and(|first| first.full_name() == scenario.name);
        // Scripts are beginnings for people's own.
        if !is_first || scenario.script().is_some() {
            return;
        }
        assert!(gallery::is_intro(scenario));
        assert!(run.cursor().events <= MOST_EVENTS, "it has {} events", run.cursor().events);
        assert!(SECONDS_OF_WATCHING.contains(&(scenario.until.0 / scenario.pace.0)), "it needs another pace");
        assert!(has_fault(run), "nothing is lost, late or down");
        assert!(scenario.bugs.is_empty() && run.violations().is_empty(), "it does not hold");
        self.intros += 1;
    }

    fn finish(&mut self) {
        assert!(self.intros > 30, "only {} intros", self.intros);
        assert!(gallery::find(WITHOUT_FAULT).is_some());
    }
}

/// Whether a message was lost or late, or a node was down or lied. A `drop` or a `delay` that misses its message does not count.
fn has_fault(session: &dyn Session) -> bool {
    let trace = session.trace();
    let mut messages = trace.messages_in(0..trace.sent()).map(|(_, row)| row);
    let is_slow = |took: Span| matches!(session.scenario().link.latency, Latency::Constant(usual) if took > usual);
    let is_faulty =
        |kind| matches!(kind, InterventionKind::Crash | InterventionKind::Pause | InterventionKind::Equivocate);
    trace.faults().iter().any(|fault| is_faulty(fault.kind))
        || messages.any(|row| row.fate == Fate::Lost || is_slow(row.ends.since(row.sent)))
}

/// A summary skips the consistency models that another verdict implies, and still gives the same verdicts.
#[derive(Default)]
pub struct ImpliedModelsChangeNoVerdict {
    verdicts: BTreeSet<bool>,
}

impl Check for ImpliedModelsChangeNoVerdict {
    fn begin(&mut self, run: &dyn Session) -> bool {
        run.about().name == "quorum-kv"
    }

    fn at_end(&mut self, run: &dyn Session) {
        let lines = transcript::summary(run, flaws(run)).history;
        judge(run.about(), &run.history(), JUDGED_WITHIN, |judged| {
            let holds = lines.iter().any(|line| line == judged.level.name());
            assert_eq!(holds, judged.holds() == Some(true), "{lines:?}");
            self.verdicts.insert(holds);
        });
    }

    fn finish(&mut self) {
        assert_eq!(self.verdicts.len(), 2, "some models hold, and some do not");
    }
}
