//! What the commands make of a recording of real processes.

use super::{code, err, file, last_line, out, refused, run};
use serde_json::Value;
use std::collections::BTreeMap;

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

/// Each line is a host and its event.
const LOST_BROADCAST: &str = r#"n0 partition: n0 | n1
n1 partition: n0 | n1
c0 begins operation 0: {"broadcast":7}
c0 sends to n0: {"type":"broadcast","msg_id":1,"message":7}
n0 receives from c0: {"type":"broadcast","msg_id":1,"message":7}
n0 sends to c0: {"type":"broadcast_ok","in_reply_to":1}
n0 sends to n1: {"type":"share","value":7}
network a message from n0 to n1 is lost (partition): {"type":"share","value":7}
c0 receives from n0: {"type":"broadcast_ok","in_reply_to":1}
c0 broadcast 7: ok
c1 begins operation 1: "final-read"
c1 sends to n1: {"type":"read","msg_id":1}
n1 receives from c1: {"type":"read","msg_id":1}
n1 sends to c1: {"type":"read_ok","in_reply_to":1,"messages":[]}
c1 receives from n1: {"type":"read_ok","in_reply_to":1,"messages":[]}
c1 read (final): []
network evidence: {"operations":[0,1]}
network verdict: fails: a final read lacks 7"#;

/// Only the network's clocks know of other hosts, so the order of the log is not that of the file.
fn handwritten(name: &str, lines: &str) -> String {
    let mut text = String::from("(?<time>\\S*) (?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})\n\n");
    let mut counts = BTreeMap::new();
    for (millis, line) in lines.lines().enumerate() {
        let (host, event) = line.split_once(' ').unwrap();
        *counts.entry(host).or_insert(0) += 1;
        let mut clock = counts.clone();
        clock.retain(|known, _| host == "network" || *known == host);
        text.push_str(&format!("0.{millis:03}s {event}\n{host} {}\n", serde_json::json!(clock)));
    }
    file(name, text.as_bytes())
}

#[test]
fn a_story_follows_the_recording_in_real_time_and_claims_no_cause() {
    let path = handwritten("recorded-story.log", LOST_BROADCAST);
    let story: Value = serde_json::from_slice(&run(&["why", &path, "--json"]).stdout).unwrap();
    let steps: Vec<_> = story["steps"].as_array().unwrap().iter().map(|step| step["text"].as_str().unwrap()).collect();
    let expected = [
        "The network is partitioned into n0 | n1.",
        "n0 gets broadcast(message: 7) from c0: answers broadcast_ok.",
        "n0: sends share(value: 7) to n1 (lost).",
        "n1 gets read from c1: answers read_ok(messages: []).",
    ];
    assert_eq!(steps, expected);
    assert_eq!(story["steps"][0]["faults"][0]["kind"], "partition");
    assert_eq!(story["steps"][2]["decisive"], true);
    let all = out(&run(&["why", &path, "--all"]));
    assert!(
        all.contains("sends share(value: 7) to n1 (lost)") && !all.contains("trigger") && !all.contains("needed"),
        "{all}"
    );
    assert!(out(&run(&["why", &path, "--to", "mermaid"])).contains("share"));
}

#[test]
fn why_takes_a_recording_that_lacks_any_one_line() {
    for line in LOST_BROADCAST.lines() {
        let path = handwritten("recorded-gap.log", &LOST_BROADCAST.replace(&format!("{line}\n"), ""));
        let why = run(&["why", &path, "--to", "svg"]);
        assert_eq!(code(&why), 0, "without {line}: {}", err(&why));
    }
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
