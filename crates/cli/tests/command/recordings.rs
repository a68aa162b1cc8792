//! What the commands make of a recording of real processes.

use super::{code, err, file, last_line, out, refused, run};
use serde_json::Value;

/// A client sends `init`, and then these events happen at the network.
fn recording(name: &str, ending: &[&str]) -> String {
    let mut text = String::from(
        "(?<time>\\S*) (?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})\n\n\
         0.1s sends to n0: {\"type\":\"init\",\"msg_id\":1}\nc1 {\"c1\":1}\n\
         0.2s stderr: verdict: all holds\nn0 {\"c1\":1,\"n0\":1}\n",
    );
    for (count, event) in (1..).zip(ending) {
        text.push_str(&format!("3s {event}\nnetwork {{\"c1\":1,\"n0\":1,\"network\":{count}}}\n"));
    }
    file(name, text.as_bytes())
}

#[test]
fn run_and_export_give_the_verdict_of_the_recorded_test() {
    let cases: [(&[&str], _, _); 4] = [
        (&["verdict: all holds"], 0, "holds"),
        (&["verdict: fails: a read was stale"], 1, "fails"),
        (&["verdict: unknown: no operation succeeded"], 1, "unknown"),
        (&["partition: n0 | n1"], 1, "unknown"),
    ];
    for (ending, exit_code, word) in cases {
        let path = recording("recorded-verdict.log", ending);
        let told = run(&["run", &path]);
        assert_eq!(code(&told), exit_code, "{ending:?}: {}", err(&told));
        assert!(last_line(&told).starts_with("verdict: ") && last_line(&told).contains(word), "{}", out(&told));
        for command in [&["run", &path, "--json"][..], &["export", &path, "--to", "jsonl"]] {
            let json: Value = serde_json::from_str(&last_line(&run(command))).unwrap();
            assert_eq!(json["verdict"], word, "{ending:?}");
        }
    }
}

#[test]
fn why_gives_the_reason_and_the_operations() {
    let ending = ["guilty operation: c1 writes 3", "guilty operation: c2 reads 2", "verdict: fails: a read was stale"];
    let why = run(&["why", &recording("recorded-failure.log", &ending)]);
    let told = "the test has failed: a read was stale\nthe operations that show it:\n  c1 writes 3\n  c2 reads 2\n";
    assert_eq!((code(&why), out(&why).as_str()), (0, told));
    let without = out(&run(&["why", &recording("recorded-by-a-release.log", &ending[2..])]));
    assert!(without.contains("a read was stale") && without.contains("names no operations"), "{without}");
    refused(&["why", &recording("recorded-pass.log", &["verdict: all holds"])], &["has passed"]);
}

#[test]
fn other_commands_say_what_a_recording_is() {
    let path = recording("recorded-elsewhere.log", &["verdict: all holds"]);
    for command in ["link", "show", "hunt", "explore"] {
        refused(&[command, &path], &["this is a log", "`netsplit open`"]);
    }
    refused(&["export", &path, "--to", "history"], &["history.jsonl"]);
    refused(&["run", &path, "--seed", "2"], &["takes no --seed"]);
    let checked = run(&["check", "--model", "kv", &path]);
    assert!(code(&checked) == 2 && err(&checked).contains("history.jsonl"), "{}", err(&checked));
    let simulated = file("recorded-simulation.log", &run(&["export", "abd/calm", "--to", "shiviz"]).stdout);
    refused(&["run", &simulated], &["records no test"]);
}
