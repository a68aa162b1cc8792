//! Every scenario of the gallery is played once, and all checks of a whole run look at that one run.
//! A further check belongs here, and not in a loop of its own.

use crate::golden::GoldenFiles;
use netsplit_analysis::flaws::{binding_promise, flaws};
use netsplit_analysis::why::Failure;
use netsplit_analysis::{Conclusion, narrate, transcript};
use netsplit_run::verdicts::judge;
use netsplit_run::{Expectation, JUDGED_WITHIN, Progress, Scenario, Session, gallery, open};
use netsplit_sim::trace::What;
use netsplit_sim::{Intervention, Time};
use std::collections::BTreeSet;

/// The nodes of a run are looked at so many times.
const LOOKS: u64 = 40;
/// The narration of so many events of a run is read.
const NARRATED: usize = 3_000;
/// The protocols in Rust that lessons and puzzles use.
const TAUGHT: [&str; 13] = [
    "abd",
    "causal-broadcast",
    "chandy-lamport",
    "failure-detector",
    "gossip",
    "paxos",
    "pbft",
    "quorum-kv",
    "raft",
    "raft-kv",
    "reliable-link",
    "two-phase-commit",
    "vector-clock",
];

/// What the checks have met. A check that meets nothing cannot fail.
#[derive(Default, Debug)]
struct Seen {
    bugs: usize,
    violations: usize,
    causes: usize,
    /// Whether a consistency model held.
    verdicts: BTreeSet<bool>,
}

#[test]
fn one_run_of_each_scenario_passes_all_checks() {
    let (mut seen, mut golden) = (Seen::default(), GoldenFiles::default());
    for entry in gallery::entries() {
        let name = entry.full_name();
        let mut session = open(gallery::find(&name).expect(&name)).expect(&name);
        let until = session.scenario().until;
        for look in 1..=LOOKS {
            while session.advance(Time(until.0 * look / LOOKS), u32::MAX) == Progress::Violated {}
            nodes_have_chinese_notes(&name, &*session);
        }
        let session = &*session;
        it_shows_what_it_promises(&name, session);
        a_bug_fails_as_expected_and_can_be_explained(&name, session, &mut seen);
        evidence_and_expectations_have_chinese(&name, session, &mut seen);
        if TAUGHT.contains(&entry.about.name) {
            no_delivery_is_silent(&name, session, &mut seen);
        }
        if entry.about.name == "quorum-kv" {
            skipping_implied_models_changes_no_verdict(&name, session, &mut seen);
        }
        golden.add(&name, session);
    }
    assert!(seen.bugs > 100 && seen.violations > 50 && seen.causes > 1_000 && seen.verdicts.len() == 2, "{seen:?}");
    golden.compare();
}

fn it_shows_what_it_promises(name: &str, session: &dyn Session) {
    // The first version of an exercise does not do yet what is expected.
    if session.scenario().exam().is_none() {
        for outcome in session.expectations() {
            assert_eq!(outcome.met, Some(true), "{name}: {}", outcome.text);
        }
    }
    let Scenario { bugs, timeline, expect, .. } = session.scenario();
    let lied_to = timeline.iter().any(|planned| matches!(planned.what, Intervention::Turn(..)));
    let promises = |name: &str| expect.contains(&Expectation::Violated(name.to_owned()));
    let promised = session.violations().iter().any(|violation| promises(violation.invariant));
    for violation in session.violations() {
        // Beyond what a protocol is built for (a bound on drift, a number of liars) a scenario says what breaks.
        let reason = !bugs.is_empty() || promises(violation.invariant) || lied_to && promised;
        assert!(reason, "{name} violates {} without a bug, and does not say so", violation.invariant);
    }
}

fn a_bug_fails_as_expected_and_can_be_explained(name: &str, session: &dyn Session, seen: &mut Seen) {
    if session.scenario().bugs.is_empty() {
        return;
    }
    let conclusion = Conclusion::of(session);
    assert_eq!((conclusion.holds(), conclusion.is_well()), (Some(false), false), "{name}: {conclusion}");
    assert!(conclusion.to_string().starts_with("fails, as the scenario expects: "), "{name}: {conclusion}");
    let failure = conclusion.failure_name().and_then(|name| Failure::named(session, name));
    assert!(failure.is_some(), "{name}: {conclusion}");
    // The page brings its own verdict on the promise.
    let promise = binding_promise(session).and_then(|level| session.judged(level));
    assert_eq!(Conclusion::with_promise(session, promise.as_ref()), conclusion, "{name}");
    seen.bugs += 1;
}

fn assert_translated(name: &str, en: &str, zh: &str) {
    let is_chinese = zh.chars().any(|sign| ('\u{4e00}'..='\u{9fff}').contains(&sign));
    assert!(is_chinese || !en.contains(char::is_alphabetic), "{name}: {en:?} is {zh:?} in Chinese");
}

fn nodes_have_chinese_notes(name: &str, session: &dyn Session) {
    // A script's note lists variables by their names in the code.
    if session.scenario().script().is_some() || netsplit_run::script::design(session.scenario()).is_some() {
        return;
    }
    for face in session.nodes().into_iter().filter_map(|node| node.face) {
        assert_translated(name, &face.note.unwrap_or_default(), &face.note_zh.unwrap_or_default());
    }
}

fn evidence_and_expectations_have_chinese(name: &str, session: &dyn Session, seen: &mut Seen) {
    // A user's script speaks in its author's words.
    if session.scenario().script().is_some() {
        return;
    }
    for piece in session.violations().iter().flat_map(|violation| &violation.evidence) {
        assert_translated(name, &piece.text, &piece.zh);
    }
    for expected in &session.scenario().expect {
        let text = netsplit_run::expectation_text(expected, session.about().roles);
        assert_translated(name, &text.en, &text.zh);
    }
    seen.violations += session.violations().len();
}

fn no_delivery_is_silent(name: &str, session: &dyn Session, seen: &mut Seen) {
    for (event, row) in session.trace().events().take(NARRATED) {
        let What::Deliver(message) = row.what else { continue };
        let Some(told) = narrate(session, event, |span| span.to_string()) else {
            panic!("{name} says nothing of {:?}", session.trace().message(message).map(|it| it.tag.name));
        };
        let sentence = told.sentence();
        assert!(told.is_complete && !sentence.en.contains(['?', '\u{fffc}']), "{name}: {sentence:?}");
        assert!(!sentence.en.ends_with(['.', ' ']) && !sentence.zh.is_ascii(), "{name}: {sentence:?}");
        seen.causes += usize::from(told.cause.is_some());
    }
}

fn skipping_implied_models_changes_no_verdict(name: &str, session: &dyn Session, seen: &mut Seen) {
    let lines = transcript::summary(session, flaws(session)).history;
    judge(session.about(), &session.history(), JUDGED_WITHIN, |judged| {
        let holds = lines.iter().any(|line| line == judged.level.name());
        assert_eq!(holds, judged.holds() == Some(true), "{name}: {lines:?}");
        seen.verdicts.insert(holds);
    });
}
