//! Native = wasm: the runs whose hashes must agree on every machine. `expected.txt` holds them; the native test writes
//! it when asked to (NETSPLIT_BLESS=1), and native, Node and Chromium must all come to it.

use netsplit_scenario::{Scenario, Verdict, gallery, link, open, open_link};
use netsplit_study::sweep::random_scenario;

/// How many generated scenarios are played beside the gallery.
const GENERATED: u64 = 200;
/// How long each run is at most. The hash after the last event covers the state after every event before it.
const EVENTS: u32 = 3_000;

/// One line per run: its name, how many events it had, and its hash after each quarter of them and at the end.
pub fn hashes() -> Vec<String> {
    let written = gallery::entries().map(|entry| (entry.full_name(), entry.scenario().expect("the gallery is tested")));
    let drawn = (0..GENERATED).map(|seed| (format!("generated {seed}"), random_scenario(seed)));
    written.chain(drawn).chain(solved()).map(|(name, scenario)| line(&name, scenario)).collect()
}

/// The exercises with their solutions.
fn solved() -> impl Iterator<Item = (String, Scenario)> {
    macro_rules! solutions {
        ($($name:literal)*) => {
            [$(($name, include_str!(concat!("../../crates/script/src/script/solutions/", $name, ".script")))),*]
        };
    }
    let all = solutions! {
        "unique-ids" "broadcast" "counter" "mutual-exclusion" "leader-election" "register" "replicated-log"
    };
    all.into_iter().map(|(name, solution)| {
        let exercise = gallery::find(&format!("script/{name}")).expect("it is in the gallery");
        (format!("script/{name}, solved"), exercise.with_script(solution))
    })
}

fn line(name: &str, scenario: Scenario) -> String {
    let until = scenario.until;
    let mut session = open(scenario).unwrap_or_else(|error| panic!("{name}: {error}"));
    while session.cursor().events < EVENTS && session.cursor().time < until {
        let before = session.cursor();
        session.advance(until, EVENTS - before.events);
        if session.cursor() == before {
            break;
        }
    }
    let events = session.cursor().events;
    let quarters: Vec<String> = (1..=4)
        .map(|quarter| {
            session.seek(u32::try_from(u64::from(events) * quarter / 4).expect("no more than all"));
            format!("{:016x}", session.hash())
        })
        .collect();
    format!("{name}: {events} events, {}", quarters.join(" "))
}

/// Compares with what every machine must come to; the first run that differs is named.
pub fn compare(found: &[String]) {
    let expected: Vec<&str> = include_str!("expected.txt").lines().collect();
    for (found, expected) in found.iter().zip(&expected) {
        assert_eq!(found, expected, "this machine plays another run; if that is meant, bless tests/parity natively");
    }
    assert_eq!(found.len(), expected.len(), "the number of runs");
}

/// Opens links that `netsplit hunt` and `netsplit explore` have printed. Each must show the violation that they have found.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen_test::wasm_bindgen_test)]
#[cfg_attr(not(target_arch = "wasm32"), test)]
fn finds_replay_to_the_same_violation() {
    for line in include_str!("finds.txt").lines() {
        let (invariant, text) = line.split_once(' ').expect("an invariant and a link");
        let opened = open_link(&link::decode(text).expect("a link")).expect("it can be played");
        assert_eq!((opened.verdict, opened.session.violations()[0].invariant), (Verdict::Verified, invariant));
    }
}
