//! The same hashes everywhere. `tests/parity/expected.txt` holds them: the native test here writes that file when asked to
//! (NETSPLIT_BLESS=1), and the released program must come to the same in Node.js and in Chromium (tests/e2e/parity.spec.mjs).

use netsplit_parts::export;
use netsplit_run::{gallery, open};
use netsplit_search::sweep::random_scenario;
use wasm_bindgen::prelude::*;

/// How long each run is at most. The hash after the last event covers the state after every event before it.
const EVENTS: u32 = 3_000;

/// How many events a run has, and its hash after each quarter of them. `name` is that of a scenario of the gallery, or
/// `generated SEED`. A `script` takes the place of the scenario's own.
///
/// # Errors
/// There is no run of this name, or it cannot be played.
#[wasm_bindgen]
pub fn hashes(name: &str, script: Option<String>) -> Result<String, String> {
    export!(|name: &str, script: Option<String>| -> Result<String, String> {
        let seed = name.strip_prefix("generated ").and_then(|seed| seed.parse().ok());
        let mut scenario = seed.map(random_scenario).or_else(|| gallery::find(name)).ok_or("there is no such run")?;
        if let Some(script) = script {
            scenario = scenario.with_script(&script);
        }
        let until = scenario.until;
        let mut session = open(scenario).map_err(|error| error.to_string())?;
        while session.cursor().events < EVENTS && session.cursor().time < until {
            let before = session.cursor();
            session.advance(until, EVENTS - before.events);
            if session.cursor() == before {
                break;
            }
        }
        let events = session.cursor().events;
        let quarters = [1, 2, 3, 4].map(|quarter| {
            session.seek(events * quarter / 4);
            format!("{:016x}", session.hash())
        });
        Ok(format!("{events} events, {}", quarters.join(" ")))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// How many generated scenarios are played beside the gallery.
    const GENERATED: u64 = 200;
    const EXERCISES: [&str; 7] =
        ["unique-ids", "broadcast", "counter", "mutual-exclusion", "leader-election", "register", "replicated-log"];

    #[test]
    fn every_run_has_the_hash_it_has_everywhere() {
        // The package in the root has this test, too.
        let mut folders = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).ancestors();
        let root = folders.find(|it| it.join("Trunk.toml").exists()).expect("the test runs in a checkout");
        let is_blessing = std::env::var_os("NETSPLIT_BLESS").is_some();
        // In a quick run, crates/analysis/tests/gallery.rs checks the gallery's lines, because it plays those runs anyway.
        let is_quick = std::env::var_os("NETSPLIT_SAMPLE").is_some() && !is_blessing;
        let skipped = if is_quick { gallery::entries().count() } else { 0 };
        let written = gallery::entries().skip(skipped).map(|entry| entry.full_name());
        let names = written.chain((0..GENERATED).map(|seed| format!("generated {seed}")));
        let plain = names.map(|name| format!("{name}: {}", hashes(&name, None).expect(&name)));
        let solved = EXERCISES.iter().map(|name| {
            let solution = root.join(format!("crates/script/src/script/solutions/{name}.script"));
            let solution = std::fs::read_to_string(solution).expect(name);
            format!("script/{name}, solved: {}", hashes(&format!("script/{name}"), Some(solution)).expect(name))
        });
        let found: Vec<String> = plain.chain(solved).collect();
        let file = root.join("tests/parity/expected.txt");
        if is_blessing {
            std::fs::write(&file, found.join("\n") + "\n").expect("the checkout can be written");
        }
        let expected = std::fs::read_to_string(file).expect("the file is there");
        for (found, expected) in found.iter().zip(expected.lines().skip(skipped)) {
            assert_eq!(found, expected, "this machine plays another run; if that is meant, run `cargo xtask bless`");
        }
        assert_eq!(skipped + found.len(), expected.lines().count(), "the number of runs");
    }
}
