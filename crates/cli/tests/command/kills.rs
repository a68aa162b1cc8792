//! Kills in the middle of a handler, power cuts, and what a simulated program is given.

use super::programs::{result, test};
use super::{err, file, guest, hash, netsplit, out, run, temporary_files_in};
use std::sync::LazyLock;

const IDS: &str = "-w unique-ids --node-count 1 --concurrency 20 --time-limit 6 --rate 8 --nemesis-interval 0.5";
const SAFE: &str = "write sync rename sync-directory answer";

static NODE: LazyLock<String> = LazyLock::new(|| guest("saves_count"));

pub fn check_ways_to_save(bin: &str) {
    for (nemesis, steps, verdict) in [
        ("kill", "answer write rename", "holds"),
        ("kill --thorough", "answer write rename", "fails"),
        ("kill --thorough", "write rename answer", "holds"),
        ("kill --thorough", "overwrite answer", "fails"),
        ("power-cut", "write rename sync-directory answer", "fails"),
        ("power-cut", "write sync rename answer", "fails"),
        ("power-cut --thorough", "write sync rename answer sync-directory", "fails"),
        ("power-cut --thorough", SAFE, "holds"),
    ] {
        let result = result(bin, &format!("{IDS} --nemesis {nemesis} -- {steps}"));
        assert_eq!(result["verdict"], verdict, "{nemesis}, {steps}: {}", result["reason"]);
        assert!(verdict == "holds" || result["reason"].as_str().unwrap().contains("given out twice"), "{result}");
    }
}

#[test]
fn kills_and_power_cuts_find_a_late_write_and_each_missing_sync() {
    check_ways_to_save(&NODE);
}

/// A request arrives at 100.1 ms. The node crashes, restarts, and gets another.
fn scenario(name: &str, steps: &str, crash: &str) -> String {
    let args = Vec::from_iter(steps.split(' '));
    let text = format!(
        r#"timeline = [
            {{ at = "100ms", invoke = "c0", op = {{ generate = {{}} }} }},
            {{ crash = "n0", {crash} }},
            {{ at = "200ms", restart = "n0" }},
            {{ at = "300ms", invoke = "c1", op = {{ generate = {{}} }} }},
        ]
        nodes = {{ node = 1, client = 2 }}
        protocol = {{ program = {:?}, workload = "unique-ids", rate = 0, time-limit = "1s", args = {args:?} }}"#,
        *NODE
    );
    file(name, text.as_bytes())
}

#[test]
fn a_timeline_names_a_kill_and_its_link_and_its_story_have_it() {
    let path = scenario("late-write.toml", "answer write rename", r#"at = "150ms", effects = 1"#);
    let story = out(&run(&["why", &path]));
    assert!(story.contains("n0 is killed after it answered, before it wrote next"), "{story}");
    assert_eq!(story.matches("file(count)").count(), 1, "only the second request writes it: {story}");
    let link = out(&run(&["link", &path]));
    assert_eq!(
        hash(&run(&["run", link.trim(), "--program", &NODE, "--quiet"])),
        hash(&run(&["run", &path, "--quiet"]))
    );
    assert!(out(&run(&["show", link.trim(), "--program", &NODE])).contains("crash = \"n0\"\neffects = 1\n"));
}

#[test]
fn a_kill_falls_inside_a_write_only_if_it_says_so() {
    let killed =
        |how: &str| scenario("in-place.toml", "overwrite answer", &format!(r#"at = "100100us", after = 1, {how}"#));
    // Stored kills count emptying and writing as one effect.
    let whole = out(&run(&["run", &killed("effects = 1")]));
    assert!(whole.contains("killed after it wrote count, before it answered") && whole.contains("n0-2"), "{whole}");
    let path = killed("effects = 1, emptied = 1");
    let link = out(&run(&["link", &path]));
    let inside = out(&run(&["run", link.trim(), "--program", &NODE]));
    assert!(inside.contains("killed after it emptied count, before it wrote count"), "{inside}");
    assert!(!inside.contains("n0-2"), "{inside}");
    assert!(out(&run(&["show", link.trim(), "--program", &NODE])).contains("effects = 1\nemptied = 1\n"));
}

#[test]
fn a_kill_takes_back_an_answer_with_its_write_or_neither() {
    for (crash, is_interrupted) in [(r#"at = "100100us", after = 1"#, true), (r#"at = "100150us""#, false)] {
        let path = scenario("safe.toml", SAFE, &format!("{crash}, effects = 1, power-cut = true"));
        let transcript = out(&run(&["run", &path]));
        assert_eq!(
            transcript.contains("loses power after it wrote next, before it synced next; next is gone"),
            is_interrupted
        );
        assert_eq!(transcript.contains("n0-2"), !is_interrupted, "{transcript}");
        assert!(!transcript.contains("is violated"), "{transcript}");
    }
}

#[test]
fn searches_interrupt_handlers_and_cut_the_power_only_if_the_test_does() {
    for (nemesis, steps, limit, is_found) in [
        ("kill", "answer write rename", "--faults=1", true),
        ("kill", "write rename answer", "--faults=1", false),
        // The points are those of the first request, when the file has nothing to lose.
        ("kill", "overwrite answer", "--runs=300", true),
        ("power-cut", "write rename answer", "--faults=1", true),
    ] {
        // Without requests, the test's own faults find nothing.
        let link = result(&NODE, &format!("{IDS} --rate 0 --nemesis {nemesis} -- {steps}"))["link"].take();
        let hunt = ["hunt", link.as_str().unwrap(), "--program", &NODE, "--first", "--threads", "1", limit];
        let swept = out(&run(&["sweep", hunt[1], "--program", &NODE, "--seeds", "0..8", "--only", "crash", "--first"]));
        assert_eq!(swept.contains("failed 0"), !is_found, "{steps}: {swept}");
        let output = run(&hunt);
        assert_eq!(out(&output).contains("found: unique"), is_found, "{steps}: {}{}", out(&output), err(&output));
    }
}

#[test]
fn a_link_holds_what_was_given_and_the_output_names_a_variable_that_is_set_here() {
    let given = result(&NODE, &format!("{IDS} --env ID_PREFIX=x --file count={} -- answer", file("count.txt", b"700")));
    assert_eq!(given["remarks"], serde_json::json!([]));
    assert!(out(&run(&["run", given["link"].as_str().unwrap(), "--program", &NODE])).contains("xn0-701"));

    let mut command = netsplit();
    command.env("ID_PREFIX", "x").envs(temporary_files_in(env!("CARGO_TARGET_TMPDIR")));
    let text =
        out(&command.args(["test", "--bin", &NODE]).args(IDS.split(' ')).args(["--", "answer"]).output().unwrap());
    assert!(text.contains("not given: ID_PREFIX.") && !text.contains("--file"), "{text}");

    for (content, why) in [(vec![b'a'; 50_000], "at most 39999 bytes"), (vec![0xff], "only text")] {
        assert!(err(&test(&NODE, &format!("--file {}", file("refused.txt", &content)))).contains(why));
    }
}
