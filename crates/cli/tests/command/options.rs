//! An option means the same in each subcommand that has it, and a likely slip gets an answer that helps.

use crate::programs::node;
use crate::{code, err, file, hash, last_line, out, refused, run, run_with};
use serde_json::Value;

fn json(text: &str) -> Value {
    serde_json::from_str(text).unwrap()
}

#[test]
fn a_bug_is_switched_on_wherever_a_run_is_named() {
    let bug = ["raft/calm", "--bug", "vote-not-durable"];
    let shown = out(&run(&[&["show"], &bug[..]].concat()));
    assert!(shown.contains("bugs = [\"vote-not-durable\"]"), "{shown}");
    let link = last_line(&run(&[&["link"], &bug[..]].concat()));
    assert_eq!(out(&run(&["show", &link])), shown);
    for command in ["show", "link", "export --to svg", "vary --set nodes.server=3"] {
        let words: Vec<_> = command.split(' ').chain(["raft/calm", "--bug", "nosuch"]).collect();
        refused(&words, &["nosuch"]);
    }
}

#[test]
fn a_saved_run_is_the_run_that_was_played() {
    let saved = file("options-saved.toml", b"");
    let played = run(&["run", "raft/calm", "--seed", "7", "--quiet", "--save", &saved]);
    assert_eq!(hash(&run(&["run", &saved, "--quiet"])), hash(&played));
}

#[test]
fn verdicts_come_as_json() {
    let checked =
        run_with(&["check", "--model", "register", "--json", "--explain", "-"], b"0 :invoke :read nil\n0 :ok :read 7");
    let row = json(&out(&checked));
    assert_eq!((code(&checked), &row["holds"]), (1, &Value::Bool(false)));
    assert!(row["evidence"][0].is_string(), "{row}");
    let vary = ["vary", "ping/hello", "--set", "network.latency=1ms", "--seeds", "0..1"];
    assert_eq!(out(&run(&[&vary[..], &["--json"]].concat())), out(&run(&[&vary[..], &["--form", "json"]].concat())));
    assert_eq!(json(&out(&run(&["lesson", "two-leaders", "--json"])))["mistakes"], json("[]"));
}

#[test]
fn program_is_shown_only_where_it_acts_and_is_read_everywhere() {
    for (command, acts) in [("run", true), ("hunt", true), ("retest", true), ("list", false), ("grade", false)] {
        assert_eq!(out(&run(&[command, "--help"])).contains("--program <FILE>"), acts, "{command}");
    }
    refused(&["--program", "absent.script", "run", "script/echo"], &["absent.script"]);
    let listed = run(&["list", "ping", "--program", "absent.script"]);
    assert_eq!(code(&listed), 0);
    assert!(err(&listed).contains("ignores --program"));
}

#[test]
fn a_number_given_to_nodes_is_one_node_and_the_test_says_so() {
    let bin = node("options-echo.wasm", "echo");
    let test = |options: &[&str]| run(&[&["test", "-w", "echo", "--time-limit", "1", "--bin", &bin], options].concat());
    let slip = test(&["--nodes", "5"]);
    assert!(err(&slip).contains("--node-count 5") && out(&slip).contains("\n1 node\n"), "{}", err(&slip));
    let meant = test(&["--nodes", "1,2", "--json"]);
    assert_eq!((json(&out(&meant))["nodes"].as_u64(), err(&meant).contains("--node-count")), (Some(2), false));
}

#[test]
fn a_fault_or_an_option_does_not_reach_the_program_unnoticed() {
    let bin = node("options-faults.wasm", "echo");
    let test = |options: &[&str]| run(&[&["test", "-w", "echo", "--time-limit", "1", "--bin", &bin], options].concat());
    assert!(err(&test(&["--nemesis", "pause", "kill"])).contains("with commas"));
    assert!(!err(&test(&["--nemesis", "pause,kill"])).contains("with commas"));
    let unknown = test(&["--only", "kill"]);
    assert!(code(&unknown) == 2 && !err(&unknown).contains("-- --only"), "{}", err(&unknown));
}

#[test]
fn likely_slips_work_or_say_what_to_write() {
    let puzzles = out(&run(&["list", "puzzles"]));
    assert!(puzzles.contains("lesson/two-leaders") && puzzles.len() < out(&run(&["list", "lessons"])).len());
    refused(&["hunt", &file("options-node.mjs", b"import fs from 'node:fs';")], &["--simulate --bin", "--save"]);
    let found = run(&["find", "raft/leader-crash", "event crash"]);
    assert_eq!((code(&found), out(&run(&["find", "event kill", "raft/leader-crash"]))), (0, out(&found)));
    refused(&["hunt", "raft/calm", "--only", "power-cut"], &["Write crash"]);
    refused(&["test", "--bin", "node.wasm", "--nemesis", "drop"], &["--only lost"]);
}
