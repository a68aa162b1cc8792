//! Programs in Go: the example in the heaviest step of each challenge, and habits that meet the simulation's limits.
//!
//! xtask finds the tests that need Go by this module's name.

use super::programs::result;
use super::{err, file, netsplit, temporary_files_in};
use serde_json::Value;
use std::process::Command;
use std::sync::LazyLock;

const CHALLENGES: &str = include_str!("../../../../examples/programs/go/challenges.txt");

static EXAMPLE: LazyLock<String> = LazyLock::new(|| built("../../examples/programs/go", ".", "go-example.wasm"));
static HABITS: LazyLock<String> = LazyLock::new(|| built("tests/command/guests", "habits.go", "go-habits.wasm"));

fn built(folder: &str, source: &str, name: &str) -> String {
    let bin = format!("{}/{name}", env!("CARGO_TARGET_TMPDIR"));
    let mut go = Command::new("go");
    go.args(["build", "-buildvcs=false", "-o", &bin, source]).envs([("GOOS", "wasip1"), ("GOARCH", "wasm")]);
    let output = go.current_dir(format!("{}/{folder}", env!("CARGO_MANIFEST_DIR"))).output().unwrap();
    assert!(output.status.success(), "{}", err(&output));
    bin
}

/// The result of a step, which must hold at nearly its full rate, in the usual engine.
fn passed(step: &str) -> Value {
    let options = CHALLENGES.lines().find_map(|line| line.strip_prefix(step)?.strip_prefix(' ')).unwrap();
    let mut test = netsplit();
    test.env_remove("NETSPLIT_ENGINE").args(["test", "--json", "--bin", &EXAMPLE]).args(options.split_whitespace());
    let output = test.envs(temporary_files_in(env!("CARGO_TARGET_TMPDIR"))).output().unwrap();
    let result: Value = serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{step}: {}", err(&output)));
    assert_eq!(result["verdict"], "holds", "{step}: {}", result["reason"]);
    let count = |key: &str| result["operations"][key].as_u64().unwrap();
    assert!(count("ok") * 10 >= (count("all") + count("skipped")) * 9, "{step}: {}", result["operations"]);
    result
}

#[test]
#[ignore = "needs Go 1.21 or newer: cargo xtask test --only go-programs"]
fn the_example_passes_echo_ids_and_the_counter() {
    for step in ["1", "2", "4"] {
        passed(step);
    }
}

#[test]
#[ignore = "needs Go 1.21 or newer: cargo xtask test --only go-programs"]
fn the_example_broadcasts_through_partitions_and_within_the_bounds_of_step_3e() {
    passed("3c");
    let result = passed("3de");
    let milliseconds = |key: &str| result["stable_latency"][key].as_u64().unwrap() / 1_000_000;
    assert!(result["messages_per_operation"]["servers"].as_f64().unwrap() < 20.0, "{result}");
    assert!(milliseconds("median") < 1_000 && milliseconds("max") < 2_000, "{result}");
}

#[test]
#[ignore = "needs Go 1.21 or newer: cargo xtask test --only go-programs"]
fn the_example_passes_kafka() {
    passed("5bc");
}

#[test]
#[ignore = "needs Go 1.21 or newer: cargo xtask test --only go-programs"]
fn the_example_passes_transactions() {
    passed("6c");
}

fn with_habit(habit: &str, options: &str) -> Value {
    let (mut wasm, marker) = (std::fs::read(&*HABITS).unwrap(), b"HABIT=..........");
    let at = wasm.windows(marker.len()).position(|part| part == marker).unwrap() + "HABIT=".len();
    wasm[at..][..habit.len()].copy_from_slice(habit.as_bytes());
    result(&file(&format!("go-{habit}.wasm"), &wasm), options)
}

#[test]
#[ignore = "needs Go 1.21 or newer: cargo xtask test --only go-programs"]
fn a_node_may_encode_much_at_once_and_has_a_home() {
    for habit in ["encode", "home"] {
        let result = with_habit(habit, "-w echo --node-count 1 --time-limit 5");
        assert_eq!(result["verdict"], "holds", "{habit}: {}", result["stopped"]);
    }
}

#[test]
#[ignore = "needs Go 1.21 or newer: cargo xtask test --only go-programs"]
fn a_limit_of_the_simulation_is_named_with_the_native_build() {
    for (habit, words) in [("signal", "signal.Notify"), ("nap", "sleep"), ("poll", "pre-emption"), ("deadlock", "")] {
        let result = with_habit(habit, "-w echo --node-count 1 --time-limit 5 --instruction-limit 2e8");
        let reason = result["reason"].as_str().unwrap();
        let blames_simulation = reason.contains("limit of the simulation") && reason.contains("`go build`");
        assert!(reason.contains(words) && blames_simulation == (habit != "deadlock"), "{habit}: {reason}");
    }
    for (nodes, has_remark) in [(1, false), (2, true)] {
        let result = with_habit("none", &format!("-w unique-ids --node-count {nodes} --time-limit 5"));
        assert_eq!(result["remarks"].to_string().contains("os.Getpid"), has_remark, "{result}");
    }
}

#[test]
#[ignore = "needs Go 1.21 or newer: cargo xtask test --only go-programs"]
fn kills_and_power_cuts_find_a_late_write_and_each_missing_sync() {
    super::kills::check_ways_to_save(&built("tests/command/guests", "saves_count.go", "go-saves-count.wasm"));
}
