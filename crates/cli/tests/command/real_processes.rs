//! `netsplit test` with programs that run as real processes.

use super::{code, err, file, last_line, netsplit, out, refused, run, switches};
use serde_json::Value;
use std::fs::{self, File};
use std::io::{BufRead, BufReader, Read};
use std::process::{Command, Output, Stdio};

/// Answers `init`, in the shell.
const INIT: &str = r#"read line
field() { echo "$line" | sed "s/.*\"$1\": *\"*\([a-z0-9]*\).*/\1/"; }
me=$(field dest)
echo "{\"src\":\"$me\",\"dest\":\"$(field src)\",\"body\":{\"type\":\"init_ok\",\"in_reply_to\":$(field msg_id)}}"
"#;

fn command(name: &str, options: &str, program: &[&str]) -> (Command, String) {
    let (mut command, recording) = (netsplit(), file(&format!("{name}.log"), b""));
    command.arg("test").args(options.split(' ')).args(["--save", &recording, "--bin", program[0], "--"]);
    command.args(&program[1..]).stdin(Stdio::null()).env("TMPDIR", env!("CARGO_TARGET_TMPDIR"));
    (command, recording)
}

/// The output, and the recording.
fn test(name: &str, options: &str, program: &[&str]) -> (Output, String) {
    let (mut command, recording) = command(name, options, program);
    (command.output().unwrap(), fs::read_to_string(recording).unwrap())
}

/// Tests a shell script that must stop the test long before its time limit, and returns the output. No client
/// sends anything, because each message would begin the count of a flood anew.
fn stopped(name: &str, nodes: u32, script: &str, reason: &str) -> String {
    let (output, _) =
        test(name, &format!("-w echo --time-limit 100 --rate 0 --node-count {nodes}"), &["sh", "-c", script]);
    assert_eq!(code(&output), 1, "{name}: {}", err(&output));
    assert!(last_line(&output).starts_with(&format!("verdict: fails: {reason}")), "{name}: {}", out(&output));
    out(&output)
}

/// A machine that stands still for seconds can spoil a run in real time, but hardly three in a row.
fn in_three_attempts(attempt: impl Fn() -> Result<(), String>) {
    attempt().or_else(|_| attempt()).or_else(|_| attempt()).unwrap();
}

#[test]
fn the_python_example_survives_partitions_and_its_recording_is_a_log() {
    if Command::new("python3").arg("--version").output().is_err() {
        return eprintln!("Python is not installed");
    }
    let example = concat!(env!("CARGO_MANIFEST_DIR"), "/../../examples/programs/python/counter.py");
    let options = "-w g-counter --node-count 3 --time-limit 1.5 --rate 50 --recovery 1 --latency 5 \
                   --nemesis partition --nemesis-interval 0.2";
    in_three_attempts(|| {
        let (output, recording) = test("python", options, &[example]);
        if code(&output) != 0 || !recording.contains("partition: n") {
            return Err(out(&output) + &err(&output));
        }
        assert!(out(&output).contains("this run cannot be repeated") && !out(&output).contains("\nhash "));
        assert!(recording.contains(r#"receives from n1: {"type": "counts""#), "{recording}");
        let read = run(&["import-shiviz", &file("python-copy.log", recording.as_bytes()), "--summary"]);
        let summary: Value = serde_json::from_slice(&read.stdout).unwrap();
        assert_eq!((code(&read), err(&read), summary.get("marked")), (0, String::new(), None));
        assert_eq!(summary["events"], recording.lines().count() / 2 - 1);
        assert!(summary["edges"].as_u64().unwrap() > 50, "{summary}");
        Ok(())
    });
}

#[test]
fn a_partition_loses_messages_between_nodes_and_the_judge_sees_it() {
    let node = switches::native("broadcast no-pull");
    let options = "-w broadcast --node-count 3 --time-limit 1 --rate 100 --recovery 0.3 --nemesis partition \
                   --nemesis-interval 0.2 --json";
    in_three_attempts(|| {
        let (output, recording) = test("partition", options, &[node.to_str().unwrap()]);
        if code(&output) != 1 || !recording.contains("is lost (partition)") {
            return Err(out(&output) + &err(&output));
        }
        let result: Value = serde_json::from_slice(&output.stdout).unwrap();
        assert_eq!((&result["verdict"], &result["hash"]), (&"fails".into(), &Value::Null));
        assert_eq!(result["stopped"], Value::Array(Vec::new()));
        assert!(!recording.contains("a message from c"), "clients are never cut off");
        Ok(())
    });
}

#[test]
fn services_answer_real_processes() {
    let node = switches::native("lin-kv");
    in_three_attempts(|| {
        let options = "-w lin-kv --node-count 2 --concurrency 2n --time-limit 0.5 --rate 100 --recovery 0.1";
        let (output, recording) = test("service", options, &[node.to_str().unwrap()]);
        let is_well = code(&output) == 0 && recording.contains("receives from lin-kv");
        is_well.then_some(()).ok_or(out(&output) + &err(&output))
    });
}

#[test]
fn a_killed_node_starts_again_and_is_set_up_again() {
    let node = switches::native("echo");
    in_three_attempts(|| {
        let options =
            "-w echo --node-count 1 --time-limit 1 --rate 0 --nemesis kill --nemesis-interval 0.15 --recovery 0.2";
        let (output, recording) = test("kill", options, &[node.to_str().unwrap()]);
        let after = recording.split_once("is killed").map_or("", |(_, after)| after);
        let is_well = after.contains("starts") && after.contains("init_ok") && !out(&output).contains("stopped");
        is_well.then_some(()).ok_or(out(&output) + &recording)
    });
}

#[test]
fn requests_wait_until_a_restarted_node_is_set_up() {
    // It answers `init` late, and then tells what it is sent next.
    let script = format!(
        "sleep 0.1; {INIT} read line; field type | grep -q topology || echo overtaken >&2; \
         echo \"{{\\\"src\\\":\\\"$me\\\",\\\"dest\\\":\\\"$(field src)\\\",\\\"body\\\":{{\\\"type\\\":\\\"topology_ok\\\",\\\"in_reply_to\\\":2}}}}\"; \
         read line; echo \"then $(field type)\" >&2; cat > /dev/null"
    );
    let options = "-w broadcast --node-count 1 --concurrency 500 --time-limit 1.5 --rate 200 --recovery 0 --nemesis kill \
                   --nemesis-interval 0.6";
    let (_, recording) = test("set-up-first", options, &["sh", "-c", &script]);
    let after = recording.split_once("starts again").unwrap().1;
    assert!(after.contains("stderr: then ") && !recording.contains("overtaken"), "{recording}");
}

#[test]
fn a_flood_of_real_processes_is_shown_its_message() {
    let node = switches::native("broadcast storm");
    let (output, _) = test("storm", "-w broadcast --time-limit 20 --rate 10", &[node.to_str().unwrap()]);
    assert!(
        last_line(&output).contains("floods the network") && last_line(&output).contains("broadcast"),
        "{}",
        out(&output)
    );
}

#[test]
fn a_node_that_misbehaves_ends_the_test_with_a_plain_reason() {
    let exits =
        stopped("exits", 1, &format!("{INIT} echo out of luck >&2; exit 3"), "n0 exited before the test was over");
    assert!(exits.contains("status: 3") && exits.contains("\n    out of luck\n"), "{exits}");
    let rubbish = stopped("rubbish", 1, r"printf 'hello \033[31m\n'; sleep 100", "n0 wrote a line that is no message");
    assert!(rubbish.contains("hello") && !rubbish.contains('\x1b'), "{rubbish}");
    stopped("blank-lines", 1, &format!("{INIT} yes ''"), "n0 floods its output");
    stopped("endless-line", 1, &format!("{INIT} cat /dev/zero"), "n0 wrote more than");
}

/// All of these wait for seconds, so they wait together.
#[test]
fn a_node_that_never_answers_init_or_never_reads_is_named() {
    std::thread::scope(|scope| {
        scope.spawn(|| stopped("mute", 2, "sleep 100", "n0 did not answer init within 10 s"));
        scope.spawn(|| {
            let started = file("mute-after-restart", b"");
            let script = format!("[ -s \"$0\" ] && sleep 100; echo started > \"$0\"; {INIT} cat > /dev/null");
            let options = "-w g-counter --node-count 1 --time-limit 1 --rate 0 --recovery 60 --nemesis kill \
                           --nemesis-interval 0.15";
            let (output, _) = test("mute-after-restart", options, &["sh", "-c", &script, &started]);
            assert!(last_line(&output).contains("n0 did not answer init within 10 s"), "{}", out(&output));
        });
        // Too few messages to fill a pipe. A node that reads them and does not answer is only unavailable.
        for (name, rest, verdict) in
            [("hangs", "sleep 100", "fails: n0 hangs"), ("ignores", "cat > /dev/null", "unknown")]
        {
            scope.spawn(move || {
                let options = "-w echo --node-count 1 --time-limit 0.5 --rate 50";
                let (output, _) = test(name, options, &["sh", "-c", &format!("{INIT} {rest}")]);
                assert!(last_line(&output).starts_with(&format!("verdict: {verdict}")), "{}", out(&output));
            });
        }
        let to_itself = r#"{"src":"n0","dest":"n0","body":{"type":"fills-the-pipe"}}"#;
        stopped("deaf", 1, &format!("{INIT} yes '{to_itself}' | head -n 3000; sleep 100"), "n0 does not read");
    });
}

/// The node's child holds a named pipe open, so the pipe ends exactly when that child does.
#[test]
fn processes_and_their_children_end_on_every_way_out() {
    for (way, exit_code) in [("end", 1), ("closed", 1), ("INT", 130), ("TERM", 143), ("HUP", 129)] {
        let pipe = format!("{}/way-out-{way}", env!("CARGO_TARGET_TMPDIR"));
        let _ = fs::remove_file(&pipe);
        assert!(Command::new("mkfifo").arg(&pipe).status().unwrap().success());
        let script = format!(
            "trap '' INT TERM HUP; exec 3>\"$0\"; sleep 100 && echo survived >&3 &\n echo started >&3; echo log >&2; {INIT} wait"
        );
        let limit = if exit_code == 1 { 0.1 } else { 100.0 };
        let options = format!("-w echo --node-count 1 --rate 0 --log-stderr --time-limit {limit}");
        let (mut command, _) = command(way, &options, &["sh", "-c", &script, &pipe]);
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
        if way == "closed" {
            drop((child.stdout.take(), child.stderr.take()));
        }
        let (mut pipe, mut said) = (BufReader::new(File::open(&pipe).unwrap()), String::new());
        pipe.read_line(&mut said).unwrap();
        if exit_code != 1 {
            Command::new("sh").args(["-c", &format!("kill -{way} {}", child.id())]).status().unwrap();
        }
        pipe.read_to_string(&mut said).unwrap();
        assert_eq!((said.as_str(), child.wait().unwrap().code()), ("started\n", Some(exit_code)), "{way}");
    }
}

#[test]
fn a_program_that_cannot_start_is_refused_with_a_remedy() {
    refused(&["test", "--bin", "no-such-node"], &["cannot start no-such-node: there is no such file"]);
    refused(&["test", "--bin", env!("CARGO_TARGET_TMPDIR")], &["it is a folder"]);
    let script = file("not-executable.py", b"print()");
    refused(&["test", "--bin", &script], &["chmod +x", "--bin python3 --"]);
    refused(&["test", "--bin", "python3", "--save", &script, "--", &script], &["is saved as NAME.log"]);
    assert_eq!(fs::read(script).unwrap(), b"print()");
}

#[test]
fn no_file_or_link_starts_a_process() {
    use netsplit_scenario::{link, program};
    use std::os::unix::fs::PermissionsExt;
    let trace = format!("{}/was-started", env!("CARGO_TARGET_TMPDIR"));
    let _ = fs::remove_file(&trace);
    let source = format!("#!/bin/sh\ntouch '{trace}'\n");
    let [script, disguised] = ["leaves-a-trace.sh", "leaves-a-trace.wasm"].map(|name| file(name, source.as_bytes()));
    for path in [&script, &disguised] {
        fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
    }
    let scenario = file("trace.toml", format!("[protocol]\nprogram = '{script}'\nworkload = 'echo'\n").as_bytes());
    let honest = file("trace-honest.wasm", &switches::wasm("echo"));
    let tested = run(&["test", "-w", "echo", "--time-limit", "1", "--json", "--bin", &honest]);
    let tested: Value = serde_json::from_slice(&tested.stdout).unwrap();
    let mut link = link::decode(tested["link"].as_str().unwrap()).unwrap();
    link.scenario = program::with_program(link.scenario, &script, program::Digest::of(source.as_bytes()));
    let link = link::encode(&link);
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
    test("trace", "-w echo --node-count 1", &["sh", &script]);
    assert!(fs::exists(&trace).unwrap());
}
