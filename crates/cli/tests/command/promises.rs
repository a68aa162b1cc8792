//! What scripts say beside their invariants: what must be reached, the values of requests, and consistency models.

use super::{code, err, file, last_line, out, run};
use netsplit_histories::workload::Promise;
use serde_json::{Value, json};
use std::process::Output;

fn hunt(script: &str, options: &[&str]) -> Output {
    run(&[&["hunt", script, "--threads", "1", "--runs", "60"], options].concat())
}

fn totals(output: &Output) -> Value {
    serde_json::from_str(&last_line(output)).unwrap()
}

/// A shop that confirms orders if it is open.
fn shop(name: &str, is_open: bool) -> String {
    let script = format!(
        "kind shop {{
            disk confirmed = 0
            on request order() {{ if {is_open} {{ confirmed += 1 }}; reply }}
        }}
        invariant counts {{ if any(one in shops: one.confirmed < 0) {{ fail \"owes\" }} }}
        sometimes sold {{ shop.confirmed > 0 }}"
    );
    file(name, script.as_bytes())
}

#[test]
fn a_search_that_never_sees_a_sometimes_is_not_green() {
    let (open, closed) = (shop("open-shop.script", true), shop("closed-shop.script", false));
    let sweep = |script: &str| run(&["sweep", script, "--seeds", "0..10", "--threads", "1"]);
    for good in [hunt(&open, &[]), sweep(&open)] {
        assert!(code(&good) == 0 && out(&good).contains("sometimes sold: seen"), "{}", out(&good));
    }
    for bad in [hunt(&closed, &[]), sweep(&closed)] {
        let said = out(&bad);
        assert!(code(&bad) == 1 && said.contains("unknown, because `sometimes sold` came true in no run"), "{said}");
    }
    let totals = totals(&hunt(&closed, &["--json"]));
    assert_eq!((&totals["sometimes"], &totals["not-green"]), (&json!({ "sold": false }), &json!(["never-seen"])));
    // Neither a single run nor an exploration has to reach it.
    let single = run(&["run", &closed, "--quiet"]);
    assert!(code(&single) == 0 && out(&single).contains("sometimes sold: not seen in this run"), "{}", out(&single));
    assert!(
        out(&run(&["explore", &closed, "--threads", "1", "--depth", "2"])).contains("Not looked for: sometimes sold.")
    );
}

#[test]
fn one_part_of_a_hunt_that_sees_a_sometimes_is_enough() {
    let closed = shop("parted-shop.script", false);
    let [first, second] = ["1/2", "2/2"].map(|part| totals(&hunt(&closed, &["--json", "--part", part])));
    let first = file("shop-1.json", first.to_string().as_bytes());
    for is_seen in [false, true] {
        let mut second = second.clone();
        second["sometimes"]["sold"] = is_seen.into();
        let second = file("shop-2.json", second.to_string().as_bytes());
        for parts in [[&first, &second], [&second, &first]] {
            let merged = run(&["hunt", "--merge", parts[0], parts[1]]);
            assert_eq!(code(&merged), i32::from(!is_seen), "{}{}", out(&merged), err(&merged));
        }
    }
}

#[test]
fn a_hunt_repeats_a_value_only_if_the_script_asks_for_that_and_says_so() {
    let till = |name: &str, parameter: &str| {
        let script = format!(
            "kind till {{
                disk paid = {{}}
                on request pay({parameter}) {{ assert token not in paid, \"paid twice\"; paid += {{token}}; reply }}
            }}"
        );
        hunt(&file(name, script.as_bytes()), &["--first"])
    };
    let fresh = till("fresh-tokens.script", "token");
    assert!(code(&fresh) == 0 && out(&fresh).contains("repeated no value of pay(token)"), "{}", out(&fresh));
    assert!(out(&fresh).contains("write `token in 1..3`"));
    for values in ["1..3", r#"["a", "b"]"#, r#"["{n}", "{last}"]"#] {
        let said = out(&till("few-tokens.script", &format!("token in {values}")));
        assert!(said.contains("paid twice") && !said.contains("repeated no value"), "{values}: {said}");
    }
}

#[test]
fn a_fix_that_no_longer_lists_the_values_is_not_gone() {
    let till = |parameter: &str, step: &str| {
        format!("kind till {{ disk paid = {{}}\non request pay({parameter}) {{ {step}; paid += {{token}}; reply }} }}")
    };
    let (broken, found) = (till("token in 1..3", "assert token not in paid"), file("till-found.toml", b""));
    assert_eq!(code(&hunt(&file("till.script", broken.as_bytes()), &["--first", "--save", &found])), 1);
    let changed = file("till-changed.script", till("token", "assert true").as_bytes());
    let output = run(&["retest", &found, "--program", &changed, "--work", "10"]);
    assert!(code(&output) == 1 && out(&output).contains("checks less than before"), "{}", out(&output));
}

#[test]
fn every_search_sends_the_listed_values_and_no_others() {
    let script = r#"
        promise no answers
        memory got = {}
        on request pay(amount in -1..1, account in ["a, (b)", true, [2, 2]], whom: node) {
            assert amount in [-1, 0, 1] and account in ["a, (b)", true, [2, 2]] and whom in nodes
            got += {amount}
        }
        on request put(name in ["x", "y"], data in 7..8) { assert name in ["x", "y"] and data in [7, 8] }
        on request get(name in ["x"]) { assert name == "x" }
        on request cas(name in ["x"], old in [5], data in [6]) { assert name == "x" and old == 5 and data == 6 }
        invariant few { if any(node in nodes: len(node.got) > 3) { fail "has too many" } }
        sometimes both_ends { any(node in nodes: -1 in node.got and 1 in node.got) }"#;
    let path = file("listed.script", script.as_bytes());
    for search in [
        hunt(&path, &[]),
        hunt(&path, &["--only", "crash=1"]),
        run(&["sweep", &path, "--seeds", "0..30", "--threads", "1"]),
    ] {
        assert!(code(&search) == 0 && !out(&search).contains("repeated no"), "{}{}", out(&search), err(&search));
    }
    let explored = out(&run(&["explore", &path, "--requests", "4", "--crashes", "0", "--threads", "1"]));
    assert!(explored.contains("nothing found"), "{explored}");
}

#[test]
fn a_script_can_promise_every_model_that_the_checker_knows() {
    for promise in Promise::all().filter(|it| !matches!(it, Promise::Unique | Promise::OrderedLog)) {
        let name = promise.name().replace('-', "_");
        let script = format!("promise {name}\nbug forgets breaks {name}");
        let output = run(&["run", &file("any-model.script", script.as_bytes()), "--quiet"]);
        assert_eq!(code(&output), 0, "{name}: {}", err(&output));
    }
}

/// One node that gets these requests, one after the other.
fn asked(name: &str, script: &str, requests: &[&str]) -> String {
    let mut text = format!("until = '1s'\n[protocol]\nscript = '''\n{script}\n'''\n[nodes]\nnode = 1\n");
    for (at, request) in (1..).zip(requests) {
        text += &format!("[[timeline]]\nat = '{at}0ms'\ninvoke = 'n1'\nop.{request}\n");
    }
    file(name, text.as_bytes())
}

#[test]
fn each_of_several_promises_is_judged_in_any_order() {
    // The read misses the client's own write, but no read has seen that write before.
    let requests = ["put = { key = 'x', value = 'a' }", "get.key = 'x'"];
    let store = "on request put(key, value) { reply }\non request get(key) { reply none }";
    for (kept, broken) in [("monotonic_reads", "linearizable"), ("monotonic_reads", "read_your_writes")] {
        for [first, second] in [[kept, broken], [broken, kept]] {
            let path = asked("promises.toml", &format!("promise {first}\npromise {second}\n{store}"), &requests);
            let output = run(&["run", &path, "--quiet"]);
            assert_eq!(code(&output), 1, "{first}, {second}: {}", out(&output));
        }
    }
    // Here the broken one is not the one that comes first among the models.
    let fading = "memory reads = 0\non request put(key, value) { reply }\n\
        on request get(key) { reads += 1; if reads == 1 { reply \"a\" } else { reply none } }";
    let script = format!("promise monotonic_writes\npromise monotonic_reads\n{fading}");
    let path = asked("fading.toml", &script, &[requests[0], requests[1], requests[1]]);
    assert!(last_line(&run(&["run", &path, "--quiet"])).starts_with("verdict: fails"));
    let misspelt = file("misspelt-promise.script", b"promise linearisable\npromise causal");
    assert!(err(&run(&["run", &misspelt])).contains("nothing can be promised by the name linearisable"));
}

#[test]
fn every_search_says_what_was_missing_and_warns_of_what_was_idle() {
    let script = "promise linearizable\nmemory puts = 0\non request put(key, value) { puts += 1; reply }\n\
        on request get(key) { refuse 1 }\n\
        invariant sane { for n in nodes { if n.puts < 0 and n.up { fail 1 } } }";
    let path = file("unread.script", script.as_bytes());
    let parts = ["1/2", "2/2"].map(|part| {
        file(&format!("unread-{}.json", &part[..1]), last_line(&hunt(&path, &["--json", "--part", part])).as_bytes())
    });
    for (search, missing) in [
        (hunt(&path, &[]), "no read with `get(key)` succeeded"),
        (run(&["hunt", "--merge", &parts[0], &parts[1]]), "no read with `get(key)` succeeded"),
        (run(&["sweep", &path, "--seeds", "0..10", "--threads", "1"]), "no read with `get(key)` succeeded"),
        (run(&["explore", &path, "--threads", "2"]), "an exploration does not see what clients are told"),
    ] {
        let unknown = format!("unknown, because `promise linearizable` had nothing to judge: {missing}");
        assert!(code(&search) == 1 && out(&search).contains(&unknown), "{}", out(&search));
        assert!(
            err(&search).contains("warning: line 5 of the script: `n.puts < 0` was never true"),
            "{}",
            err(&search)
        );
    }

    let idle = hunt(&file("idle.script", script.replace("promise linearizable", "").as_bytes()), &["--json"]);
    let warnings = json!([
        { "line": 4, "kind": "no-success", "text": "get" },
        { "line": 5, "kind": "never-true", "text": "n.puts < 0" },
    ]);
    assert_eq!((code(&idle), &totals(&idle)["warnings"]), (0, &warnings));
}

#[test]
fn vary_says_how_many_runs_failed() {
    let path = file("crowded.script", b"invariant few { if len(nodes) > 2 { fail 1 } }");
    let varied = run(&["vary", &path, "--set", "nodes.node=2,3", "--seeds", "4..6", "--json"]);
    assert!(err(&varied).contains("2 of 4 runs failed"), "{}", err(&varied));
    assert!(err(&varied).contains("with nodes.node = 3 and seed 4: few is violated"), "{}", err(&varied));
    let failed = &serde_json::from_str::<Value>(&out(&varied)).unwrap()["failed"];
    assert_eq!((&failed[1]["value"], &failed[1]["seed"]), (&json!("3"), &json!(5)));
}

#[test]
fn causal_convergence_is_judged_beside_another_model() {
    let requests = ["put = { key = 'x', value = 'a' }", "get.key = 'x'"];
    for promises in ["promise causal_convergence", "promise causal_convergence\npromise convergent"] {
        for (answer, status) in [("store[key]", 0), ("none", 1)] {
            let script = format!(
                "{promises}\ndisk store = {{}}\non request put(key, value) {{ store[key] = value; reply }}\non request get(key) {{ reply {answer} }}"
            );
            let output = run(&["run", &asked("converges.toml", &script, &requests), "--quiet"]);
            assert_eq!(code(&output), status, "{}{}", out(&output), err(&output));
            assert_eq!(last_line(&output).contains("lacks causal convergence"), status == 1);
        }
    }
}

#[test]
fn transactions_are_held_to_the_isolation_that_is_promised_even_if_it_is_weak() {
    // Both read the first version and write another: a lost update.
    let handler =
        r#"on request bump(id) { reply {record: {start: id, commit: id + 10, read: [["x", 0]], wrote: ["x"]}} }"#;
    for (promise, status) in [("", 1), ("promise read_committed", 0), ("promise strong_session_serializable", 1)] {
        let path = asked("lost-update.toml", &format!("{promise}\n{handler}"), &["bump.id = 1", "bump.id = 2"]);
        let output = run(&["run", &path, "--quiet"]);
        assert_eq!(code(&output), status, "{promise}: {}{}", out(&output), err(&output));
    }
}
