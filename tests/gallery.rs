//! What `cargo test` runs in the root: every scenario of the gallery has its verdict and its hashes.
//! `cargo xtask test` runs the tests of all crates.

#![cfg(not(target_arch = "wasm32"))]

#[path = "../src/parity.rs"]
mod parity;

use netsplit_scenario::{Expectation, Progress, gallery, open};
use netsplit_study::internal::Conclusion;

#[test]
fn every_scenario_holds_unless_it_is_there_to_fail() {
    assert!(gallery::entries().count() > 300);
    for entry in gallery::entries() {
        let scenario = entry.scenario().unwrap();
        let is_to_fail = scenario.expect.iter().any(|it| matches!(it, Expectation::Violated(_)));
        let mut session = open(scenario).unwrap();
        while session.advance(session.scenario().until, u32::MAX) == Progress::Violated {}
        let conclusion = Conclusion::of(&*session);
        let holds_as_expected = conclusion.holds() == Some(true) && !is_to_fail;
        assert!(holds_as_expected || conclusion.fails_as_expected(), "{}: {conclusion}", entry.full_name());
    }
}
