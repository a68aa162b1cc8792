//! The warnings of `netsplit run` about entries of the timeline that do not do what they say.

use super::{code, err, out, run_with};

/// The warnings for entries at 1 ms, when each node has a message in flight and a timer running.
fn warnings(entries: &[&str]) -> String {
    let script = "on start {\nsend hi() to peers\nstart timer tick in 1s\n}\non hi() {}\non timer tick {}";
    let mut text = format!("until = '20ms'\nnetwork = {{ latency = '5ms' }}\n[protocol]\nscript = '''{script}'''");
    for entry in entries {
        text += &format!("\n[[timeline]]\nat = '1ms'\n{entry}");
    }
    let output = run_with(&["run", "-", "--json"], text.as_bytes());
    assert!(code(&output) == 0 && !out(&output).contains("warning"), "{}", err(&output));
    err(&output)
}

const DROP: &str = "drop = { from = 'n1', to = 'n2', nth = 0 }";

#[test]
fn entries_that_hit_something_get_no_warning() {
    assert_eq!(
        warnings(&[DROP, "fire = 'n2'", "crash = 'n1'", "restart = 'down'", "pause = 'n1'", "resume = 'n1'"]),
        ""
    );
}

#[test]
fn an_entry_that_hits_nothing_gets_one_warning() {
    for (entries, words) in [
        (&[DROP, DROP][..], "message 0 from n1 to n2 is not in flight"),
        (&["fire = 'n1'\ntimer = 'tock'"], "n1 has no such timer running"),
        (&["restart = 'down'"], "no node has the role down"),
        (&["crash = 'n1'", "crash = 'n1'"], "n1 is down already"),
        (&["restart = 'n1'"], "n1 is not down"),
        (&["resume = 'n1'"], "n1 is not paused"),
        (&["fire = 'n1'\ntimer = 'crash//'"], "this `fire` crashes the node"),
        (&["crash = 'n1'\npower-cut = true"], "this is an ordinary crash"),
    ] {
        let said = warnings(entries);
        assert!(said.lines().count() == 1 && said.contains(words), "{entries:?}: {said}");
    }
}

#[test]
fn many_misses_are_counted() {
    let said = warnings(&["restart = 'n1'"; 30]);
    assert!(said.lines().count() == 6 && said.contains("30 entries"), "{said}");
}
