//! What `cargo test` runs in the root: every scenario of the gallery has its verdict and its hashes.
//! `cargo xtask test` runs the tests of all crates.

#![cfg(not(target_arch = "wasm32"))]

#[path = "../src/parity.rs"]
mod parity;

use netsplit_analysis::Conclusion;
use netsplit_run::{Expectation, Progress, gallery, open};

#[test]
fn every_scenario_holds_unless_it_is_there_to_fail() {
    assert!(gallery::entries().count() > 300);
    let mut wrong = Vec::new();
    for entry in gallery::entries() {
        let scenario = entry.scenario().unwrap();
        // An exercise opens unsolved.
        if scenario.exam().is_some() {
            continue;
        }
        let expects_violation = scenario.expect.iter().any(|it| matches!(it, Expectation::Violated(_)));
        let mut session = open(scenario).unwrap();
        while session.advance(session.scenario().until, u32::MAX) == Progress::Violated {}
        let conclusion = Conclusion::of(&*session);
        // Another invariant may fail before the expected one does.
        let has_its_verdict = conclusion.holds() == Some(!expects_violation) || conclusion.fails_as_expected();
        if !has_its_verdict || session.expectations().iter().any(|it| it.met != Some(true)) {
            wrong.push(format!("{}: {conclusion}", entry.full_name()));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
