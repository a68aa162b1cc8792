//! Runs by hand and drawings, as files and as links of version 3. The links and hashes are those that the release printed.

use netsplit_run::drawing::{Annotations, is_drawing};
use netsplit_run::{Progress, Scenario, file, link, open};

/// The scenario of a file, and that of its link.
fn stored(text: &str, linked: &str) -> [Scenario; 2] {
    assert!(linked.starts_with('3'));
    [file::parse(text).expect("a scenario"), link::decode(linked).expect("a link").scenario]
}

fn final_hash(scenario: Scenario) -> String {
    let until = scenario.until;
    let mut session = open(scenario).expect("it can be played");
    while session.advance(until, u32::MAX) == Progress::Violated {}
    format!("{:016x}", session.hash())
}

#[test]
fn its_run_by_hand_keeps_its_hash() {
    for scenario in stored(include_str!("by-hand.toml"), include_str!("by-hand.link")) {
        assert_eq!(final_hash(scenario), "762469f23b930bb8");
    }
}

#[test]
fn its_drawing_keeps_its_hash_and_its_names() {
    for scenario in stored(include_str!("drawing.toml"), include_str!("drawing.link")) {
        assert!(is_drawing(&scenario));
        let annotations = Annotations::of(&scenario);
        assert!(annotations.is_exercise);
        let names = annotations.names.iter().map(|(at, name)| (at.node.index(), at.step, name.as_str()));
        assert_eq!(Vec::from_iter(names), [(0, 1, "a"), (1, 3, "b")]);
        assert_eq!(final_hash(scenario), "1431c7fdcc34adc2");
    }
}
