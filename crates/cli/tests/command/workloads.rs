//! For each workload right nodes pass, also unusual ones. Wrong ones fail for the right reason, also lazy ones.

use super::{code, err, file, netsplit, switches, temporary_files_in};
use netsplit_run::program::maelstrom::Workload;
use serde_json::Value;

/// Tests the node with this switch on three simulated nodes, and returns the exit code and the result.
fn test(switch: &str, flags: &str) -> (i32, Value) {
    test_in("wasmi", switch, flags)
}

/// The same in an engine.
fn test_in(engine: &str, switch: &str, flags: &str) -> (i32, Value) {
    let name = format!("workloads-{engine}{switch}{flags}.wasm").replace(' ', "-");
    let (bin, workload) = (file(&name, &switches::wasm(switch)), switch.split(' ').next().unwrap());
    let folder = format!("{}/workloads", env!("CARGO_TARGET_TMPDIR"));
    std::fs::create_dir_all(&folder).unwrap();
    let usual = "test --json --seed 1 --node-count 3 --time-limit 4 --rate 30 --latency 5 -w".split(' ');
    let arguments = usual.chain([workload, "--bin", &bin]).chain(flags.split_whitespace());
    let output =
        netsplit().args(arguments).envs(temporary_files_in(&folder)).env("NETSPLIT_ENGINE", engine).output().unwrap();
    let result: Value = serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{switch}: {}", err(&output)));
    result["folder"].as_str().into_iter().for_each(|left| std::fs::remove_dir_all(left).unwrap());
    (code(&output), result)
}

fn passes(switch: &str, flags: &str) {
    let (code, result) = test(switch, flags);
    assert!(code == 0 && result["operations"]["ok"].as_u64() > Some(10), "{switch} {flags}: {result}");
}

fn fails(switch: &str, flags: &str, anomaly: &str) {
    let (code, result) = test(switch, flags);
    let found: Vec<_> =
        result["properties"].as_array().unwrap().iter().filter_map(|it| it["anomaly"].as_str()).collect();
    assert_eq!((code, found), (1, vec![anomaly]), "{switch} {flags}: {result}");
}

fn is_unknown(switch: &str, flags: &str, reason: &str) {
    let (code, result) = test(switch, flags);
    let has_reason = result["reason"].as_str().is_some_and(|text| text.contains(reason));
    assert!(code == 1 && result["verdict"] == "unknown" && has_reason, "{switch} {flags}: {result}");
}

/// The workload's own property must fail, and name operations.
fn is_caught(switch: &str, flags: &str) {
    let (code, result) = test(switch, flags);
    let promise = &result["properties"][2];
    let is_shown = promise["holds"] == false && promise["operations"][0]["client"].is_string();
    assert!(code == 1 && is_shown, "{switch} {flags}: {result}");
}

fn workloads() -> impl Iterator<Item = &'static str> {
    Workload::ALL.into_iter().map(Workload::name)
}

/// One node, which is killed once or twice.
const KILL: &str = "--node-count 1 --nemesis kill --time-limit 30 --rate 10";

#[cfg(feature = "wasmtime")]
#[test]
fn every_workload_and_every_way_to_stop_gives_the_same_run_in_both_engines() {
    let stops = ["loop", "panic", "deadlock", "grow", "flood", "rubbish", "exit"].map(|flaw| format!("echo {flaw}"));
    let flags = "--nemesis partition,kill,pause --nemesis-interval 1 --instruction-limit 1e8";
    let can_compile = cfg!(any(target_arch = "x86_64", target_arch = "aarch64"));
    for switch in workloads().map(|workload| format!("{workload} file")).chain(stops) {
        let [compiled, interpreted] = ["wasmtime", "wasmi"].map(|engine| test_in(engine, &switch, flags).1);
        assert_eq!((compiled["engine"] == "wasmtime", interpreted["engine"] == "wasmi"), (can_compile, true));
        for key in ["hash", "events", "verdict", "reason", "stopped"] {
            assert!(compiled.get(key).is_some_and(|value| *value == interpreted[key]), "{switch}: {key}");
        }
    }
}

#[test]
fn unusual_right_nodes_pass() {
    for workload in workloads() {
        for manner in ["slow", "batch", "extra", "errors"] {
            passes(&format!("{workload} {manner}"), "--time-limit 2 --concurrency 2n");
        }
    }
    passes("kafka strict", "--rate 10");
}

#[test]
fn a_constant_answer_fails() {
    workloads().for_each(|workload| is_caught(&format!("{workload} constant"), ""));
}

#[test]
fn the_request_sent_back_fails() {
    for workload in workloads() {
        match (workload, format!("{workload} mirror")) {
            ("echo", switch) => passes(&switch, ""),
            ("txn-rw-register" | "txn-list-append", switch) => {
                is_caught(&switch, "--consistency-models read-uncommitted")
            }
            (_, switch) => assert_eq!(test(&switch, "").1["properties"][1]["anomaly"], "malformed-answer", "{switch}"),
        }
    }
}

#[test]
fn nodes_that_share_nothing_fail() {
    // An echo needs nothing shared, and identifiers only the node's name.
    workloads().skip(2).for_each(|workload| is_caught(&format!("{workload} alone"), ""));
}

fn only_a_node_with_a_whole_file_survives_kills(seed: u64) {
    let flags = format!("{KILL} --seed {seed}");
    for workload in workloads().skip(1) {
        passes(&format!("{workload} file"), &flags);
        is_caught(&format!("{workload} alone"), &flags);
        is_caught(&format!("{workload} rollback"), &flags);
    }
}

#[test]
fn a_node_that_forgets_all_or_the_latest_at_a_kill_fails_and_one_with_a_file_passes() {
    only_a_node_with_a_whole_file_survives_kills(1);
}

#[test]
fn kills_show_what_a_node_forgets_with_more_seeds() {
    (2..=3).for_each(only_a_node_with_a_whole_file_survives_kills);
}

#[test]
fn a_node_that_stops_serving_does_not_pass() {
    for workload in workloads() {
        for flaw in ["tires", "quits"] {
            let (code, result) = test(&format!("{workload} {flaw}"), "--node-count 1 --time-limit 8");
            assert_eq!((code, &result["verdict"]), (1, &"unknown".into()), "{workload} {flaw}: {result}");
        }
    }
}

#[test]
fn a_verdict_says_what_it_rests_on() {
    let (_, result) = test("lin-kv", "");
    let text = result["properties"][2]["text"].as_str().unwrap();
    assert!(text.contains("this rests on") && text.contains("written keys were read again at the end"), "{text}");
    is_unknown("unique-ids", "--rate 0.5 --time-limit 3", "too few operations");
}

#[test]
fn a_free_client_takes_the_request_of_a_busy_one() {
    let (_, result) = test("echo slow", "--node-count 8 --rate 100");
    assert!(result["operations"]["skipped"] == 0 && result["operations"]["ok"].as_u64() > Some(350), "{result}");
}

#[test]
fn a_flood_ends_the_test_early_and_is_shown_its_message() {
    for (flaw, flags) in
        [("storm", "--node-count 5"), ("storm", "--node-count 2"), ("counting-storm", "--node-count 5")]
    {
        let (code, result) =
            test(&format!("broadcast {flaw}"), &format!("{flags} --time-limit 20 --rate 10 --latency 0"));
        let reason = result["reason"].as_str().unwrap();
        assert!(
            code == 1 && reason.contains("floods the network") && reason.contains(r#"{"type":"broadcast""#),
            "{result}"
        );
        assert!(result["events"].as_u64() < Some(20_000), "{result}");
    }
}

/// Maelstrom's tutorial measures 27.8 messages, a median of 452 ms and a maximum of 791 ms for this node and these options.
#[test]
fn the_figures_of_a_broadcast_are_near_those_of_maelstrom() {
    let (code, result) = test("broadcast neighbours", "--node-count 25 --time-limit 20 --rate 100 --latency 100");
    let milliseconds = |name: &str| result["stable_latency"][name].as_u64().unwrap() / 1_000_000;
    assert!(
        code == 0 && (26.0..30.0).contains(&result["messages_per_operation"]["servers"].as_f64().unwrap()),
        "{result}"
    );
    assert!((400..500).contains(&milliseconds("median")) && (750..=800).contains(&milliseconds("max")), "{result}");
}

/// With many clients, because a read that times out keeps its client busy.
const PARTITIONS: &str = "--nemesis partition --nemesis-interval 1 --concurrency 10n";

#[test]
fn echo() {
    passes("echo", "");
    fails("echo wrong", "", "wrong-echo");
    fails("echo malformed", "", "malformed-answer");
}

#[test]
fn a_node_that_does_nothing_does_not_pass() {
    for switch in ["echo mute", "lin-kv refuse"] {
        let (code, result) = test(switch, "");
        assert!(code != 0 && result.to_string().contains("no operation succeeded"), "{result}");
    }
}

#[test]
fn unique_ids() {
    passes("unique-ids", &format!("{PARTITIONS} --availability total"));
    fails("unique-ids wrong", "", "duplicate");
    // The clients of the killed nodes wait beyond the recovery.
    fails("unique-ids", "--nemesis kill --nemesis-interval 1 --time-limit 3 --recovery 1", "duplicate");
}

#[test]
fn broadcast() {
    passes("broadcast", PARTITIONS);
    passes("broadcast no-pull", "");
    fails("broadcast no-pull", PARTITIONS, "lost-write");
    fails("broadcast", &format!("{PARTITIONS} --availability total"), "unavailable");
}

#[test]
fn g_set() {
    passes("g-set", PARTITIONS);
    fails("g-set wrong", "", "lost-write");
}

#[test]
fn counters() {
    for workload in ["g-counter", "pn-counter"] {
        passes(workload, PARTITIONS);
        fails(&format!("{workload} wrong"), "", "wrong-count");
    }
}

#[test]
fn lin_kv() {
    passes("lin-kv", "--concurrency 2n");
    is_caught("lin-kv wrong", "");
    is_caught("lin-kv no-cas", "");
}

#[test]
fn kafka() {
    // The final polls of this node take more than 10 s: it asks for one log after the other.
    passes("kafka", "--concurrency 3n --key-count 100");
    fails("kafka wrong", "", "inconsistent-offsets");
    fails("kafka blind", "", "unseen");
}

#[test]
fn transactions_on_registers() {
    passes("txn-rw-register", "");
    // Nodes that keep their writes to themselves, or not at all, are read-committed. But that shows nothing.
    is_unknown("txn-rw-register wrong", "--consistency-models read-committed", "nothing about replication");
    is_unknown("txn-rw-register amnesic", "--consistency-models read-committed", "no isolation to judge");
    fails("txn-rw-register wrong", "", "G-single-realtime");
    passes("txn-rw-register dirty", "--consistency-models read-uncommitted");
    fails("txn-rw-register dirty", "--consistency-models read-committed", "G1a");
}

#[test]
fn transactions_on_lists() {
    passes("txn-list-append", "");
    fails("txn-list-append wrong", "--consistency-models read-committed", "incompatible-order");
}

#[cfg(feature = "wasmtime")]
#[test]
fn a_recursion_that_overflows_cranelifts_stack_is_repeated_with_winch() {
    // `_start` counts its calls at address 0, and calls itself while they are fewer than 32,768.
    let module = b"\0asm\x01\0\0\0\x01\x04\x01\x60\0\0\x03\x02\x01\0\x05\x03\x01\0\x01\x07\x13\x02\x06_start\0\0\x06memory\x02\0\
        \x0a\x20\x01\x1e\0\x41\0\x41\0\x28\x02\0\x41\x01\x6a\x36\x02\0\x41\0\x28\x02\0\x41\x80\x80\x02\x49\x04\x40\x10\0\x0b\x0b";
    let mut command = netsplit();
    command.args(["test", "--json", "-w", "echo", "--bin", &file("recursion.wasm", module)]);
    let output = command
        .envs(temporary_files_in(env!("CARGO_TARGET_TMPDIR")))
        .env("NETSPLIT_ENGINE", "cranelift")
        .output()
        .unwrap();
    let result: Value = serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{}", err(&output)));
    std::fs::remove_dir_all(result["folder"].as_str().unwrap()).unwrap();
    assert!(result["reason"].as_str().unwrap().contains("exited with code 0"), "{result}");
}
