//! `netsplit test` with programs that run as real processes.

use super::{code, err, file, last_line, netsplit, out, refused, run, switches, temporary_files_in, with_enough_time};
use serde_json::Value;
use std::fs;
use std::process::{Command, Output, Stdio};

/// A node for Node.js. Its first argument says what it does wrong.
const MISBEHAVING: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/command/guests/misbehaving.mjs");

fn command(name: &str, options: &str, program: &[&str]) -> (Command, String) {
    let (mut command, recording) = (netsplit(), file(&format!("{name}.log"), b""));
    command.arg("test").args(options.split(' ')).args(["--save", &recording, "--bin", program[0], "--"]);
    command.args(&program[1..]).stdin(Stdio::null()).envs(temporary_files_in(env!("CARGO_TARGET_TMPDIR")));
    (command, recording)
}

/// The output, and the recording.
pub fn test(name: &str, options: &str, program: &[&str]) -> (Output, String) {
    let (mut command, recording) = command(name, options, program);
    (command.output().unwrap(), fs::read_to_string(recording).unwrap())
}

/// Tests a behaviour that must stop the test long before its time limit, and returns the output. No client
/// sends anything, because each message would begin the count of a flood anew.
fn stopped(behaviour: &str, nodes: u32, reason: &str) -> String {
    let options = format!("-w echo --time-limit 600 --rate 0 --node-count {nodes}");
    let (output, _) = test(behaviour, &options, &["node", MISBEHAVING, behaviour]);
    assert!(out(&output).contains("netsplit why "), "{behaviour}: {}", out(&output));
    assert_eq!(code(&output), 1, "{behaviour}: {}", err(&output));
    assert!(last_line(&output).starts_with(&format!("verdict: fails: {reason}")), "{behaviour}: {}", out(&output));
    out(&output)
}

/// Asserts that a recording can be read as a log of ShiViz, with all its events and without a flaw.
pub fn is_a_log(name: &str, recording: &str) {
    let read = run(&["import-shiviz", &file(&format!("{name}-copy.log"), recording.as_bytes()), "--summary"]);
    let summary: Value = serde_json::from_slice(&read.stdout).unwrap();
    assert_eq!((code(&read), err(&read), summary.get("marked")), (0, String::new(), None));
    assert_eq!(summary["events"], recording.lines().count() / 2 - 1);
    assert!(summary["edges"].as_u64().unwrap() > 50, "{summary}");
}

#[test]
fn a_partition_loses_messages_between_nodes_and_the_judge_sees_it() {
    let node = switches::native("broadcast no-pull");
    let (result, recording) = with_enough_time(|stretch| {
        let options = format!(
            "-w broadcast --node-count 3 --time-limit {stretch} --rate 100 --recovery {}ms --nemesis partition \
             --nemesis-interval {}ms --json",
            300 * stretch,
            200 * stretch
        );
        let (output, recording) = test("partition", &options, &[node.to_str().unwrap()]);
        assert_ne!(code(&output), 2, "{}", err(&output));
        let result: Value = serde_json::from_slice(&output.stdout).unwrap();
        let is_seen = code(&output) == 1 && result["verdict"] == "fails" && recording.contains("is lost (partition)");
        if is_seen { Ok((result, recording)) } else { Err(out(&output) + &err(&output)) }
    });
    assert_eq!((&result["hash"], &result["stopped"]), (&Value::Null, &Value::Array(Vec::new())));
    assert!(!recording.contains("a message from c"), "clients are never cut off");
    let story = out(&run(&["why", result["saved"].as_str().unwrap()]));
    assert!(story.contains("broadcast_ok") && story.contains("read_ok"), "{story}");
}

#[test]
fn services_answer_real_processes_and_the_recording_is_a_log() {
    let node = switches::native("lin-kv");
    let (output, recording) = with_enough_time(|stretch| {
        let options = format!(
            "-w lin-kv --node-count 2 --concurrency 2n --time-limit {}ms --rate 100 --recovery 0.1",
            500 * stretch
        );
        let (output, recording) = test("service", &options, &[node.to_str().unwrap()]);
        // Each answer of the service stands for four messages.
        let is_well = code(&output) == 0 && recording.matches("receives from lin-kv").count() > 25;
        if is_well { Ok((output, recording)) } else { Err(out(&output) + &err(&output)) }
    });
    assert!(out(&output).contains("this run cannot be repeated") && !out(&output).contains("\nhash "));
    is_a_log("service", &recording);
}

#[test]
fn a_killed_node_starts_again_and_is_set_up_again() {
    // The final read of a counter waits for the set-up. That of `echo` would wait for 5 s more.
    let node = switches::native("g-counter");
    with_enough_time(|stretch| {
        let options = format!(
            "-w g-counter --node-count 1 --time-limit {stretch} --rate 0 --nemesis kill --nemesis-interval {}ms --recovery 0.2",
            150 * stretch
        );
        let (output, recording) = test("kill", &options, &[node.to_str().unwrap()]);
        let after = recording.split_once("is killed").map_or("", |(_, after)| after);
        let is_well = after.contains("starts") && after.contains("init_ok") && !out(&output).contains("stopped");
        is_well.then_some(()).ok_or(out(&output) + &recording)
    });
}

#[test]
fn requests_wait_until_a_restarted_node_is_set_up() {
    with_enough_time(|stretch| {
        let options = format!(
            "-w broadcast --node-count 1 --concurrency 500 --time-limit {}ms --rate 200 --recovery 0 --nemesis kill \
             --nemesis-interval {}ms",
            1_500 * stretch,
            600 * stretch
        );
        let (_, recording) = test("set-up-first", &options, &["node", MISBEHAVING, "slow-to-start"]);
        assert!(!recording.contains("overtaken"), "{recording}");
        let is_asked = recording.split_once("starts again").is_some_and(|(_, after)| after.contains("stderr: then "));
        is_asked.then_some(()).ok_or(recording)
    });
}

#[test]
fn a_flood_of_real_processes_is_shown_its_message() {
    let node = switches::native("broadcast storm");
    // The flood ends the test, however long the machine takes to carry it.
    let (output, _) = test("storm", "-w broadcast --time-limit 300 --rate 30", &[node.to_str().unwrap()]);
    assert!(
        last_line(&output).contains("floods the network") && last_line(&output).contains("broadcast"),
        "{}",
        out(&output)
    );
}

#[test]
fn a_node_that_misbehaves_ends_the_test_with_a_plain_reason() {
    let exits = stopped("exits", 1, "n0 exited before the test was over");
    let status = if cfg!(windows) { "code: 3" } else { "status: 3" };
    assert!(exits.contains(status) && exits.contains("\n    out of luck\n"), "{exits}");
    let rubbish = stopped("rubbish", 1, "n0 wrote a line that is no message");
    assert!(rubbish.contains("hello") && !rubbish.contains('\x1b'), "{rubbish}");
    stopped("blank-lines", 1, "n0 floods its output");
    stopped("endless-line", 1, "n0 wrote more than");
}

/// All of these wait for seconds, so they wait together.
#[test]
fn a_node_that_never_answers_init_or_never_reads_is_named() {
    std::thread::scope(|scope| {
        scope.spawn(|| stopped("mute", 2, "n0 did not answer init within 10 s"));
        scope.spawn(|| {
            let started = file("mute-after-restart", b"");
            let options = "-w g-counter --node-count 1 --time-limit 1 --rate 0 --recovery 60 --nemesis kill \
                           --nemesis-interval 0.15 --init-timeout 9";
            let (output, _) =
                test("mute-after-restart", options, &["node", MISBEHAVING, "mute-after-restart", &started]);
            assert!(
                ["n0 did not answer init within 9 s", "busy machine"].iter().all(|it| last_line(&output).contains(it)),
                "{}",
                out(&output)
            );
        });
        // Too few messages to fill a pipe. A node that reads them and does not answer is only unavailable.
        for (behaviour, verdict) in [("hangs", "fails: n0 hangs"), ("ignores", "unknown")] {
            scope.spawn(move || {
                let options = "-w echo --node-count 1 --time-limit 0.5 --rate 50";
                let (output, _) = test(behaviour, options, &["node", MISBEHAVING, behaviour]);
                assert!(last_line(&output).starts_with(&format!("verdict: {verdict}")), "{}", out(&output));
            });
        }
        stopped("deaf", 1, "n0 does not read");
    });
}

/// The node's child holds a named pipe open, so the pipe ends exactly when that child does.
#[cfg(unix)]
#[test]
fn processes_and_their_children_end_on_every_way_out() {
    use std::io::{BufRead, BufReader, Read};
    use std::os::unix::process::ExitStatusExt;
    for (way, exit_code) in [("end", 1), ("closed", 1), ("INT", 130), ("TERM", 143), ("HUP", 129)] {
        let pipe = format!("{}/way-out-{way}", env!("CARGO_TARGET_TMPDIR"));
        let _ = fs::remove_file(&pipe);
        assert!(Command::new("mkfifo").arg(&pipe).status().unwrap().success());
        let script = "trap '' INT TERM HUP; exec 3>\"$0\"; sleep 100 && echo survived >&3 &\n\
                      echo started >&3; echo log >&2; exec node \"$1\" hangs";
        let limit = if exit_code == 1 { 0.1 } else { 100.0 };
        let options = format!("-w echo --node-count 1 --rate 0 --log-stderr --time-limit {limit}");
        let (mut command, _) = command(way, &options, &["sh", "-c", script, &pipe, MISBEHAVING]);
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
        if way == "closed" {
            drop((child.stdout.take(), child.stderr.take()));
        }
        let (mut pipe, mut said) = (BufReader::new(fs::File::open(&pipe).unwrap()), String::new());
        pipe.read_line(&mut said).unwrap();
        if exit_code != 1 {
            Command::new("sh").args(["-c", &format!("kill -{way} {}", child.id())]).status().unwrap();
        }
        pipe.read_to_string(&mut said).unwrap();
        let status = child.wait().unwrap();
        // After Ctrl-C it dies of the signal, and the shell makes the code of that.
        let code = if way == "INT" { status.signal().map(|signal| 128 + signal) } else { status.code() };
        assert_eq!((said.as_str(), code), ("started\n", Some(exit_code)), "{way}");
    }
}

/// The node hangs up on the command that started it.
#[cfg(unix)]
#[test]
fn a_test_under_nohup_outlasts_a_hang_up() {
    let node = ["sh", "-c", "kill -s HUP $PPID; exec node \"$0\" hangs", MISBEHAVING];
    let (command, _) = command("nohup", "-w echo --node-count 1 --rate 0 --time-limit 0.3", &node);
    let output = Command::new("nohup").arg(command.get_program()).args(command.get_args()).output().unwrap();
    assert!(last_line(&output).starts_with("verdict: "), "{output:?}");
}

#[test]
fn a_program_that_cannot_start_is_refused_with_a_remedy() {
    refused(&["test", "--bin", "no-such-node"], &["cannot start no-such-node: there is no such file"]);
    refused(&["test", "--bin", env!("CARGO_TARGET_TMPDIR")], &["it is a folder"]);
    let script = file("not-executable.py", b"print()");
    let remedy = if cfg!(windows) { "no program for this system" } else { "chmod +x" };
    refused(&["test", "--bin", &script], &[remedy, "--bin python3 --"]);
    refused(&["test", "--bin", "node", "--save", &script, "--", &script], &["is saved as NAME.log"]);
    assert_eq!(fs::read(script).unwrap(), b"print()");
}

#[test]
fn no_file_or_link_starts_a_process() {
    use netsplit_run::{link, program};
    let trace = file("was-started", b"");
    fs::remove_file(&trace).unwrap();
    let (name, source) = if cfg!(windows) {
        ("leaves-a-trace.cmd", format!("@echo started> \"{trace}\"\r\n"))
    } else {
        ("leaves-a-trace.sh", format!("#!/bin/sh\ntouch '{trace}'\n"))
    };
    let [script, disguised] = [name, "leaves-a-trace.wasm"].map(|name| file(name, source.as_bytes()));
    #[cfg(unix)]
    for path in [&script, &disguised] {
        use std::os::unix::fs::PermissionsExt;
        fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
    }
    let scenario = file("trace.toml", format!("[protocol]\nprogram = '{script}'\nworkload = 'echo'\n").as_bytes());
    let honest = file("trace-honest.wasm", &switches::wasm("echo"));
    let tested = run(&["test", "-w", "echo", "--time-limit", "1", "--json", "--bin", &honest]);
    let tested: Value = serde_json::from_slice(&tested.stdout).unwrap();
    let mut link = link::decode(tested["link"].as_str().unwrap()).unwrap();
    link.scenario = program::with_program(link.scenario, &script, program::Digest::of(source.as_bytes()));
    let link = link::encode(&link).unwrap();
    let saved = file("trace.netsplit", &program::pack(&link, source.as_bytes()));
    for subcommand in [&["run"][..], &["link"], &["why"], &["hunt"], &["explore"], &["sweep", "--seeds", "0..1"]] {
        refused(&[subcommand, &[&scenario]].concat(), &["WebAssembly"]);
        refused(&[subcommand, &[&saved]].concat(), &["WebAssembly"]);
        refused(&[subcommand, &[&link]].concat(), &["--program FILE"]);
        refused(&[subcommand, &[&link, "--program", &script]].concat(), &["WebAssembly"]);
    }
    refused(&["test", "--bin", &disguised], &["WebAssembly"]);
    assert!(!fs::exists(&trace).unwrap());
    // The script does leave its trace when it is started.
    let program = if cfg!(windows) { vec![script.as_str()] } else { vec!["sh", script.as_str()] };
    test("trace", "-w echo --node-count 1", &program);
    assert!(fs::exists(&trace).unwrap());
}
