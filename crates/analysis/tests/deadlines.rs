//! The verdict on a script's `eventually` and on its promise of answers: violated only after its time, and not said to hold without it.

use netsplit_analysis::Conclusion;
use netsplit_run::{Progress, file};

const HOLDS: &str = "all holds";
const VIOLATED: &str = "fails: goal is violated";
/// Messages flow for ever.
const BUSY: &str =
    "on start { start timer t in 50ms }\non timer t { send hi() to peers; start timer t in 50ms }\non hi() { }\n";

fn verdict(head: &str, script: &str) -> String {
    let text = format!("{head}\n[protocol]\nscript = \"\"\"\n{script}\n\"\"\"");
    let mut session = file::open(&text).unwrap_or_else(|error| panic!("{error}"));
    while session.advance(session.scenario().until, u32::MAX) == Progress::Violated {}
    Conclusion::of(&*session).to_string()
}

/// The last node tells the others whenever it starts.
fn told_by_last(deadline: &str) -> String {
    format!(
        "memory heard = false\non start {{ if number(me) == len(nodes) {{ send hello() to nodes }} }}\non hello() {{ heard = true }}
        eventually goal {deadline} {{ for n in nodes {{ if not n.heard {{ fail 1 at n }} }} }}"
    )
}

#[test]
fn a_node_that_has_yet_to_start_is_not_down() {
    for deadline in ["", "with majority", "within 3s with majority"] {
        for nodes in [3, 4, 5] {
            assert_eq!(verdict(&format!("nodes.node = {nodes}"), &told_by_last(deadline)), HOLDS, "{nodes} {deadline}");
        }
    }
}

#[test]
fn a_restart_within_the_deadline_is_work_that_is_left() {
    let last_is_back = |at: &str| {
        let timeline = format!(
            "{{ at = '100ms', crash = 'n3' }}, {{ at = '100ms', crash = 'n1' }}, {{ at = '200ms', restart = 'n1' }}, {{ at = '{at}', restart = 'n3' }}"
        );
        verdict(&format!("until = '5s'\nnodes.node = 3\ntimeline = [{timeline}]"), &told_by_last("with majority"))
    };
    assert_eq!(last_is_back("200ms"), HOLDS);
    assert_eq!(last_is_back("1100ms"), HOLDS);
    assert_eq!(last_is_back("1300ms"), VIOLATED);
}

#[test]
fn so_is_the_first_request_of_a_node() {
    let script = "memory is_in = false\non request join() { is_in = true; reply }
        eventually goal { for n in nodes { if not n.is_in { fail 1 at n } } }";
    let second_join = |at: &str, node: &str| {
        let join = |at, node| format!("{{ at = '{at}', invoke = '{node}', op.join = {{}} }}");
        verdict(&format!("nodes.node = 2\ntimeline = [{}, {}]", join("10ms", "n1"), join(at, node)), script)
    };
    assert_eq!(second_join("500ms", "n2"), HOLDS);
    assert_eq!(second_join("1500ms", "n2"), VIOLATED);
    assert_eq!(second_join("500ms", "n1"), VIOLATED);
}

#[test]
fn a_check_that_always_fails_is_violated_or_unknown() {
    let minority = "timeline = [{ at = '10ms', crash = 'n1' }]";
    for (head, deadline, expected) in [
        ("", "with majority", VIOLATED),
        ("", "within 300ms with majority", VIOLATED),
        (minority, "with majority", VIOLATED),
        ("network.latency = '30ms'", "within 3s with majority", VIOLATED),
        ("network.latency = '31ms'", "within 3s with majority", "take more than 30ms"),
        ("network.latency = '200ms'", "", "take more than 50ms"),
        ("", "within 100ms", "take more than 5ms"),
        ("", "within 5s", "Set a later end"),
        ("network.loss = '5%'", "", "lossy network"),
        ("network.loss = '5%'", "with majority", "lossy network"),
        (minority, "", "during a fault"),
    ] {
        let script = format!("{BUSY}eventually goal {deadline} {{ fail 1 }}");
        let verdict = verdict(&format!("until = '4s'\nnodes.node = 3\n{head}"), &script);
        assert!(verdict.contains(expected), "{head}, {deadline}: {verdict}");
        assert!(expected == VIOLATED || verdict.starts_with("unknown: not judged: `eventually goal`"), "{verdict}");
    }
}

#[test]
fn a_run_may_end_in_the_middle_of_work_that_it_has_done_before() {
    // It fails for 50 ms of every 100, and for ever from the twentieth tick on.
    let script = "memory n = 0\non start { start timer t in 50ms }\non timer t { n += 1; start timer t in 50ms }
        eventually goal { if nodes[0].n % 2 == 1 or nodes[0].n >= 20 { fail 1 } }";
    let ending_at = |until: &str| verdict(&format!("until = '{until}'\nnodes.node = 1"), script);
    assert!(ending_at("70ms").starts_with("unknown"));
    assert_eq!(ending_at("170ms"), HOLDS);
    assert!(ending_at("1500ms").starts_with("unknown"));
    assert_eq!(ending_at("2500ms"), VIOLATED);
}

#[test]
fn a_request_that_waits_on_a_slow_network_is_unknown() {
    let head = "until = '4s'\nnodes.node = 2\nnetwork.latency = '200ms'\ntimeline = [{ at = '10ms', invoke = 'n1', op.go = {} }]";
    let with = |more: &str| verdict(head, &format!("{BUSY}{more}"));
    assert!(with("on request go() { }").starts_with("unknown: not judged: a request still waits"));
    assert_eq!(with("on request go() { reply }"), HOLDS);
    assert_eq!(with("on request go() { }\npromise no answers"), HOLDS);
}
