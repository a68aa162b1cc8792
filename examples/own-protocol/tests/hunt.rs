//! Hunts for a fixed number of runs, so the result is the same on every machine.

use std::process::Command;

fn hunt(faults: &str) -> (bool, String) {
    let arguments = ["hunt", "token/round", "--only", faults, "--runs", "100", "--threads", "1", "--first"];
    let output = Command::new(env!("CARGO_BIN_EXE_token")).args(arguments).output().unwrap();
    (output.status.success(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap())
}

#[test]
fn late_and_lost_messages_make_no_second_token() {
    let (holds, printed) = hunt("late,lost");
    assert!(holds, "{printed}");
}

#[test]
fn a_restart_does() {
    let (_, printed) = hunt("crash=1");
    assert!(printed.contains("found: one-holder is violated"), "{printed}");
}
