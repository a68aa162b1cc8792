//! A search is green only if its promises had something to judge, and it warns of what looks idle.

use netsplit_run::{Scenario, file};
use netsplit_script::IdleKind;
use netsplit_script::script::Uncounted;
use netsplit_search::hunt::{Basis, Covered, Hunter, NotGreen, why_not_green};
use netsplit_search::idle_warnings;

const RUNS: u64 = 12;

/// A hunt on two nodes, which must find nothing.
fn hunted(script: &str, more: &str) -> (Scenario, Covered) {
    let scenario = file::parse(&format!("[nodes]\nnode = 2\n{more}\n[protocol]\nscript = '''{script}'''")).unwrap();
    let mut hunter = Hunter::new(scenario.clone(), None, 0, 1).unwrap();
    while hunter.done.runs < RUNS {
        assert_eq!(hunter.turn().unwrap().and_then(|caught| caught.flaw), None, "{script}");
    }
    (scenario, hunter.covered())
}

fn warnings(script: &str, more: &str) -> Vec<(IdleKind, String)> {
    let (scenario, covered) = hunted(script, more);
    idle_warnings(&scenario, &covered).into_iter().map(|warning| (warning.kind, warning.text)).collect()
}

/// Only the first node serves.
const STORE: &str = "disk data = {}\nfunction is_away() { return me != nodes[0] }\n";
const PUT: &str = "on request put(key, value) { if is_away() { refuse 1; return }; data[key] = value; reply }\n";
const GET: &str = "on request get(key) { if is_away() { refuse 1; return }; reply data[key] }\n";

#[test]
fn a_promise_without_anything_to_judge_says_what_was_missing() {
    let writes_blindly = "on request write() { n += 1; reply {record: {start: 2 * n + number(me), commit: 1, read: [], wrote: [text(me)]}} }\ndisk n = 0\n";
    for (promise, handlers, missing) in [
        ("linearizable", [PUT, GET], None),
        ("linearizable", [PUT, &GET.replace("get", "fetch")], Some(Basis::NoOperation)),
        ("sequential", [PUT, "on request get(key) { refuse 2 }"], Some(Basis::NoRead)),
        ("causal_convergence", [PUT, "on request delete(key) { reply }"], Some(Basis::NoRead)),
        ("causal", ["on request put(key, value) { refuse 2 }\n", GET], Some(Basis::NoWrite)),
        ("monotonic_reads", [PUT, "on request get(key) { reply none }"], Some(Basis::NoValue)),
        ("convergent", [PUT, GET], Some(Basis::Irrefutable)),
        ("serializable", [PUT, GET], Some(Basis::NoTransaction)),
        ("read_committed", [writes_blindly, ""], Some(Basis::NoReadAndWrite)),
    ] {
        let (_, covered) = hunted(&format!("promise {promise}\n{STORE}{}", handlers.concat()), "");
        let expected = missing.map(|basis| NotGreen::NothingToJudge { promise: promise.replace('_', "-"), basis });
        assert_eq!(why_not_green(&covered, RUNS), Vec::from_iter(expected), "{promise}");
    }
}

#[test]
fn each_of_several_promises_needs_its_own_evidence() {
    let (_, covered) =
        hunted(&format!("promise serializable\npromise convergent\npromise linearizable\n{STORE}{PUT}{GET}"), "");
    let missing = NotGreen::NothingToJudge { promise: "serializable".to_owned(), basis: Basis::NoTransaction };
    assert_eq!(why_not_green(&covered, RUNS), [missing]);
}

#[test]
fn a_deadline_whose_time_counted_in_no_run_is_named() {
    let reasons = |fails_while: &str, network: &str| {
        let script = format!(
            "memory n = 0\non start {{ start timer t in 50ms }}\non timer t {{ n += 1; send hi() to peers; start timer t in 50ms }}
            on hi() {{ }}\neventually goal {{ if any(node in nodes: {fails_while}) {{ fail 1 }} }}"
        );
        why_not_green(&hunted(&script, &format!("[network]\n{network}")).1, RUNS)
    };
    let uncounted = NotGreen::TimeNeverCounted { check: "goal".to_owned(), reason: Uncounted::Fault };
    assert_eq!(reasons("node.n >= 0", "loss = '5%'"), [uncounted]);
    assert_eq!(reasons("node.n < 0", "loss = '5%'"), []);
    assert_eq!(reasons("node.n < 2", ""), []);
}

#[test]
fn a_request_that_never_succeeds_is_named() {
    for (handler, name) in [
        ("on request delete(key) { refuse 2 }", Some("delete")),
        ("on request cas(key, expect, value) { reply false }", Some("cas")),
        ("on request delete(key) { refuse 2 } // no warning: not supported", None),
        ("promise no answers\non request wake() { }", None),
    ] {
        let expected = Vec::from_iter(name.map(|name| (IdleKind::NoSuccess, name.to_owned())));
        assert_eq!(warnings(&format!("{STORE}{PUT}{GET}{handler}"), ""), expected, "{handler}");
    }
}

/// The last node becomes the owner. Nobody ever votes, or has an entry.
const OWNER: &str = r#"setting rounds = 1
memory role = "guest"
memory round = 0
memory votes = 0
memory epoch = 0
memory log = []
ghost seen = {}
on start { start timer claim in 10ms }
on timer claim {
    round = rounds
    if me == nodes[-1] { role = "owner" }
    if round < 0 {
        votes += 1; log += [1]
    }
}
function has_votes(n) { if n.votes > 0 { return n.votes > 5 or n.round > 5 }; return false }
"#;

fn of_invariant(body: &str) -> Vec<(IdleKind, String)> {
    warnings(&format!("{OWNER}invariant check {{\n{body}\n}}"), "")
}

#[test]
fn a_premise_that_is_never_met_is_named() {
    use IdleKind::{NeverFalse, NeverTrue, NoItems};
    for (body, kind, text) in [
        ("for n in nodes { if n.votes > 0 and n.round > 5 { fail 1 } }", NeverTrue, "n.votes > 0"),
        ("for n in nodes { if n.votes > 0 { if n.round > 5 { fail 1 } } }", NeverTrue, "n.votes > 0"),
        ("for n in nodes { if n.votes == 0 { continue }; if n.round > 5 { fail 1 } }", NeverFalse, "n.votes == 0"),
        ("for n in nodes { if 1 not in n.log { continue }; if n.round > 5 { fail 1 } }", NeverFalse, "1 not in n.log"),
        ("if not all(n in nodes: n.votes == 0 or n.round < 5) { fail 1 }", NeverFalse, "n.votes == 0"),
        ("for n in nodes { if n.votes > 0 { seen[n] = n.round } }", NeverTrue, "n.votes > 0"),
        ("if count(n in nodes: n.votes > 0) > 1 { fail 1 }", NeverTrue, "n.votes > 0"),
        (
            "let won = []; for n in nodes { if n.votes > 0 { won += [n] } }; if len(won) > 1 { fail 1 }",
            NeverTrue,
            "n.votes > 0",
        ),
        ("for n in nodes { if n.round > 0 and n.epoch > 0 { fail 1 } }", NeverTrue, "n.epoch > 0"),
        (
            "for a in nodes { for b in nodes { if a < b and a.votes > 0 and b.votes > 0 { fail 1 } } }",
            NeverTrue,
            "a.votes > 0",
        ),
        ("for n in nodes { for entry in n.log { if entry > 5 { fail 1 } } }", NoItems, "n.log"),
        ("for n in nodes { if any(i in 0..n.votes: i > 5) { fail 1 } }", NoItems, "0..n.votes"),
    ] {
        assert_eq!(of_invariant(body), [(kind, text.to_owned())], "{body}");
    }
}

#[test]
fn what_only_leads_to_a_failure_may_be_never_true() {
    for body in [
        "for n in nodes { if n.round > 0 and n.votes > 0 { fail 1 } }",
        "for n in nodes { if n.votes > 0 { if n.round > 5 { fail 1 } else { fail 2 } } }",
        "for n in nodes { if n.votes == 0 { continue }; fail 1 }",
        "if count(n in nodes: n.votes > 0) >= 1 { fail 1 }",
        "let bad = []; for n in nodes { if n.votes > 0 { bad += [n] } }; if len(bad) > 0 { fail 1 at bad }",
        "let ok = true; for n in nodes { if n.votes > 0 { ok = false } }; if not ok { fail 1 }",
        "for n in nodes { if n.votes > 0 and n.round > 0 { continue }; if n.round > 5 { fail 1 } }",
        "for n in nodes { if n.log == nodes[0].log { continue }; for entry in n.log { if entry > 5 { fail 1 } } }",
        r#"for a in nodes { for b in nodes { if a != b and a.role == "owner" and b.role == "owner" and a.round > 0 { fail 1 } } }"#,
        r#"for a in nodes { for b in nodes { if a < b and a.role == "owner" and b.role == "owner" { fail 1 } } }"#,
        "if rounds > 1 and any(n in nodes: n.votes > 0) { fail 1 }",
        "for n in nodes { if n.votes > 0 and n.round > 5 { fail 1 } } // no warning",
    ] {
        assert_eq!(of_invariant(body), [], "{body}");
    }
}

#[test]
fn a_text_that_nothing_ever_has_is_named_in_invariants_and_handlers() {
    for more in [
        r#"invariant check { if count(n in nodes: n.role == "Owner") > 1 { fail 1 } }"#,
        r#"invariant check { for n in nodes { if n.role in ["guest", "Owner"] and n.round > 5 { fail 1 } } }"#,
        r#"on request poke() { if "Owner" != role { reply } else { reply 1 } }"#,
    ] {
        assert_eq!(warnings(&format!("{OWNER}{more}"), ""), [(IdleKind::NoSuchText, "\"Owner\"".to_owned())], "{more}");
    }
    let computed = r#"memory name = "n" + 1
        invariant check { if any(n in nodes: n.name != "n1") { fail 1 } }"#;
    assert_eq!(warnings(computed, ""), []);
}

#[test]
fn a_longer_value_of_a_setting_does_not_move_a_warning() {
    let script = format!(
        "{OWNER}invariant check {{ if any(n in nodes: has_votes(n)) {{ fail 1 }}; for n in nodes {{ if n.votes > 1 and n.round > 0 {{ fail 2 }} }} }}"
    );
    assert_eq!(warnings(&script, "[config]\nrounds = 1000000"), [(IdleKind::NeverTrue, "n.votes > 1".to_owned())]);
}
