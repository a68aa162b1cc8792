//! The encodings behind stored numbers: the run's hash, and the digest under which passed exercises are kept. These numbers are
//! in people's links and browsers, so a failure here is mended in the encoding, and never in a number.

use netsplit_run::{Progress, exercise_digest, file, gallery, open};

const EXERCISE: &str = include_str!("exercise.toml");
const EDGES: &str = r#"{ edges = [["n1", "n2"], ["n2", "n3"]] }"#;
const TIMING: &str = r#"{ gst = "2900ms", bound = "30ms" }"#;

/// A new exam gets a new number. Its old one goes into `EARLIER_EXAMS`.
const GALLERY: [(&str, &str); 7] = [
    ("script/unique-ids", "baa45c925b951f2f"),
    ("script/broadcast", "202800e5ac0066f5"),
    ("script/counter", "83c09cf69c810b43"),
    ("script/mutual-exclusion", "43e8b3c052e05e19"),
    ("script/leader-election", "ac2c816312a866a7"),
    ("script/register", "5e9f40b196f718d"),
    ("script/replicated-log", "17b6972d658265d3"),
];

/// A text of `exercise.toml`, what takes its place, and the digest with that.
const FORMS: [(&str, &str, &str); 18] = [
    ("", "", "c85a693ca7fc2ed7"),
    ("week1/every-form", "", "b99d0f2dce301598"),
    (TIMING, r#"{ round = "10ms" }"#, "da56e1bb5d757764"),
    (TIMING, r#""asynchronous""#, "9e77cd9f6d1874a1"),
    (EDGES, "{ random = 2 }", "ef2668fd796d183a"),
    (EDGES, r#""mesh""#, "3d1415f9021337f3"),
    (EDGES, r#""ring""#, "8e0a85ac0b67b191"),
    (EDGES, r#""star""#, "53a41a611296f081"),
    (EDGES, r#""line""#, "4870236599a8c3a1"),
    (EDGES, r#""tree""#, "c232f6113f9e2dc"),
    (EDGES, r#""grid""#, "493cd53ede09de9e"),
    ("linearizable", "sequential", "22f292bd9303b840"),
    ("linearizable", "causal", "37b6d5fbb159cb38"),
    ("linearizable", "read-your-writes", "eedd2e9b6ae772bb"),
    ("linearizable", "monotonic-reads", "76242dcfe8db212b"),
    ("linearizable", "monotonic-writes", "9b773227032da400"),
    ("linearizable", "writes-follow-reads", "8374595aad27114"),
    ("linearizable", "convergent", "11eff42f76dfcddb"),
];

#[test]
fn the_exercises_of_the_gallery_keep_their_digests() {
    for (name, digest) in GALLERY {
        let exercise = gallery::find(name).expect("an exercise");
        assert_eq!(format!("{:x}", exercise_digest(&exercise)), digest, "{name}");
    }
}

#[test]
fn every_form_of_a_scenario_keeps_its_digest() {
    for (written, other, digest) in FORMS {
        let exercise = file::parse(&EXERCISE.replace(written, other)).expect("an exercise");
        assert_eq!(format!("{:x}", exercise_digest(&exercise)), digest, "{other}");
    }
}

#[test]
fn every_kind_of_intervention_keeps_its_part_of_the_hash() {
    let scenario = file::parse(EXERCISE).expect("an exercise");
    let until = scenario.until;
    let mut session = open(scenario).expect("a run");
    assert_eq!(session.advance(until, u32::MAX), Progress::Reached);
    assert_eq!(format!("{:016x}", session.hash()), "4c0a53174e977af3");
}
