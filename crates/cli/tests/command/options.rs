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
fn program_is_taken_only_where_it_acts() {
    for (command, acts) in [("run", true), ("hunt", true), ("retest", true), ("list", false), ("grade", false)] {
        assert_eq!(out(&run(&[command, "--help"])).contains("--program <FILE>"), acts, "{command}");
    }
    refused(&["--program", "absent.script", "run", "script/echo"], &["absent.script"]);
    refused(&["list", "ping", "--program", "absent.script"], &["takes no --program"]);
}

#[test]
fn a_slip_in_the_options_of_a_test_ends_it_before_it_begins() {
    let bin = node("options-echo.wasm", "echo");
    let test = ["test", "-w", "echo", "--time-limit", "1", "--bin", &bin];
    for (slip, advice) in [
        ("--nodes 5", "--node-count 5"),
        ("--nemesis pause kill", "with commas"),
        ("--nemesis pause kil", "\"kil\" belongs to no option"),
        ("-nemesis=kill", "two dashes"),
        ("--nodes a b", "\"b\" belongs to no option"),
        ("--thorough false -- echo", "\"false\" belongs to no option"),
    ] {
        refused(&[&test[..], &Vec::from_iter(slip.split(' '))].concat(), &[advice]);
    }
    let unknown = run(&[&test[..], &["--only", "kill"]].concat());
    assert!(code(&unknown) == 2 && !err(&unknown).contains("-- --only"), "{}", err(&unknown));
    let meant = run(&[&test[..], &["--nodes", "1,2", "--json", "--", "kill"]].concat());
    assert_eq!(json(&out(&meant))["nodes"], 2);
}

#[test]
fn likely_slips_work_or_say_what_to_write() {
    let puzzles = out(&run(&["list", "puzzles"]));
    assert!(puzzles.contains("lesson/two-leaders") && puzzles.len() < out(&run(&["list", "lessons"])).len());
    refused(&["hunt", &file("options-node.mjs", b"import fs from 'node:fs';")], &["--simulate --bin", "--save"]);
    let found = run(&["find", "raft/leader-crash", "event crash"]);
    assert_eq!((code(&found), out(&run(&["find", "raft/leader-crash", "event kill"]))), (0, out(&found)));
    refused(&["hunt", "raft/calm", "--only", "power-cut"], &["Write crash"]);
    refused(&["test", "--bin", "node.wasm", "--nemesis", "drop"], &["--only lost"]);
}
