//! The command as people and scripts use it: what it prints where, and how it exits.

mod advice;
mod building;
mod by_hand;
mod courses;
mod explained;
mod files;
mod go;
mod gradebooks;
mod help;
mod invariants;
mod kills;
mod losses;
mod messages;
mod misses;
mod new_node;
mod options;
mod practice;
mod program_history;
mod programs;
mod promises;
mod python;
mod real_processes;
mod recordings;
mod retest;
mod scripts;
mod search_limits;
mod searches;
mod serving;
mod stories;
#[path = "../../../maelstrom/tests/programs/built.rs"]
mod switches;
mod teaching;
mod uploads;
mod verdicts;
mod watching;
mod workloads;

use std::io::{Read, Write};
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

fn netsplit() -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_netsplit"));
    // This build compiles a program slowly, and most tests would do little else. workloads.rs compares the engines.
    command.env("NETSPLIT_ENGINE", "wasmi");
    command
}

fn run(arguments: &[&str]) -> Output {
    netsplit().args(arguments).stdin(Stdio::null()).output().unwrap()
}

fn run_with(arguments: &[&str], input: &[u8]) -> Output {
    let mut child =
        netsplit().args(arguments).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    // Whoever has read enough closes the pipe: that is its right.
    let _ = child.stdin.take().unwrap().write_all(input);
    child.wait_with_output().unwrap()
}

fn out(output: &Output) -> String {
    String::from_utf8(output.stdout.clone()).unwrap()
}

fn err(output: &Output) -> String {
    String::from_utf8(output.stderr.clone()).unwrap()
}

/// Builds a node of the folder `guests` for the simulation, and returns its path.
fn guest(name: &str) -> String {
    let bin = format!("{}/{name}.wasm", env!("CARGO_TARGET_TMPDIR"));
    let source = format!("{}/tests/command/guests/{name}.rs", env!("CARGO_MANIFEST_DIR"));
    let flags = ["--edition=2024", "--target=wasm32-wasip1", "-Cstrip=symbols", "-o", &bin, &source];
    let output = Command::new("rustc").args(flags).output().unwrap();
    assert!(output.status.success(), "{}", err(&output));
    bin
}

fn code(output: &Output) -> i32 {
    output.status.code().unwrap()
}

fn last_line(output: &Output) -> String {
    out(output).lines().last().unwrap_or_default().to_owned()
}

/// The line `hash HEX events N time T`.
fn hash(output: &Output) -> String {
    let text = out(output);
    text.lines().find(|line| line.starts_with("hash ")).unwrap_or_else(|| panic!("no hash in {text}")).to_owned()
}

fn refused(arguments: &[&str], words: &[&str]) {
    let output = run(arguments);
    assert_eq!(code(&output), 2, "{arguments:?}: {}", err(&output));
    assert_eq!(out(&output), "", "{arguments:?}");
    for word in words {
        assert!(err(&output).contains(word), "{arguments:?}: {}", err(&output));
    }
}

/// A file in a folder of this test run's own.
fn file(name: &str, content: &[u8]) -> String {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, content).unwrap();
    path.to_str().unwrap().to_owned()
}

/// The environment that puts temporary files into this folder, on Unix and on Windows.
fn temporary_files_in(folder: &str) -> [(&'static str, &str); 2] {
    [("TMPDIR", folder), ("TMP", folder)]
}

/// Puts the command into a folder, and returns its path there.
fn command_in(folder: &Path) -> PathBuf {
    let (built, path) =
        (env!("CARGO_BIN_EXE_netsplit"), folder.join(format!("netsplit{}", std::env::consts::EXE_SUFFIX)));
    // Windows may refuse to remove a link to a program that runs. Linux may refuse to start a copy that was just written.
    if cfg!(windows) {
        std::fs::copy(built, &path).unwrap();
    } else {
        std::fs::hard_link(built, &path).unwrap();
    }
    path
}

/// For work that only the clock can end: hunts, and tests of real processes. An attempt multiplies its times by the
/// number that it is given, and returns an error if they were too short. So a slow or busy machine gets more time.
fn with_enough_time<T>(attempt: impl Fn(u32) -> Result<T, String>) -> T {
    let mut result = attempt(1);
    for stretch in [2, 4, 16, 64] {
        result = result.or_else(|_| attempt(stretch));
    }
    result.unwrap_or_else(|why| panic!("{why}"))
}

#[test]
fn version_is_that_of_the_workspace() {
    let output = run(&["--version"]);
    assert_eq!((code(&output), out(&output)), (0, format!("netsplit {}\n", env!("CARGO_PKG_VERSION"))));
}

#[test]
fn list_shows_protocols_bugs_invariants_and_scenarios() {
    let output = run(&["list"]);
    assert_eq!(code(&output), 0);
    for word in ["raft:", "raft/leader-crash", "election-safety", "vote-not-durable", "ping:", "operations"] {
        assert!(out(&output).contains(word), "{word}");
    }
    let json: serde_json::Value = serde_json::from_slice(&run(&["list", "--json"]).stdout).unwrap();
    let raft = &json["protocols"][0];
    assert_eq!(raft["name"], "raft");
    assert!(raft["scenarios"].as_array().unwrap().len() >= 9);
    assert_eq!(raft["bugs"][0]["breaks"], "election-safety");
}

#[test]
fn run_tells_every_event_and_how_it_ended() {
    let output = run(&["run", "raft/leader-crash"]);
    assert_eq!(code(&output), 0, "{}", err(&output));
    let text = out(&output);
    let words: Vec<_> = hash(&output).split(' ').map(str::to_owned).collect();
    let [h, hex, e, events, t, time] = words.try_into().unwrap();
    assert_eq!((h.as_str(), e.as_str(), t.as_str(), time.as_str()), ("hash", "events", "time", "2s"));
    assert_eq!((hex.len(), u64::from_str_radix(&hex, 16).is_ok()), (16, true));
    let told = text.lines().take_while(|line| !line.starts_with("hash ")).count();
    assert_eq!(told.to_string(), events);
    let after = text.lines().skip_while(|line| !line.starts_with("hash ")).skip(1);
    let after: Vec<_> = after.take_while(|line| !line.starts_with("performance ")).collect();
    let (measures, verdicts): (Vec<&str>, Vec<&str>) = after.iter().partition(|line| line.starts_with("measure "));
    assert!(measures.iter().all(|line| line.contains(" to ") && line.contains('█')), "{measures:?}");
    let (history, verdicts): (Vec<&str>, Vec<&str>) = verdicts.iter().partition(|line| line.starts_with("history "));
    assert_eq!((history.first(), history.len()), (Some(&"history linearizable"), 8), "{history:?}");
    assert!(verdicts.iter().all(|line| line.contains(": holds")), "{verdicts:?}");
    assert_eq!((measures.len(), verdicts.len()), (3, 5 + 9), "three measures, five expectations, nine invariants");
    assert_eq!(hash(&run(&["run", "raft/leader-crash", "--quiet"])), hash(&output));
}

#[test]
fn run_with_json_prints_an_object_a_line() {
    let output = run(&["run", "raft/figure-8-rule-off", "--json"]);
    assert_eq!(code(&output), 1);
    let lines: Vec<serde_json::Value> = out(&output).lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert_eq!(lines[0]["event"], 0);
    let end = lines.iter().find(|line| !line["hash"].is_null()).unwrap();
    assert_eq!(format!("hash {} events {}", end["hash"].as_str().unwrap(), end["events"]), {
        let line = hash(&run(&["run", "raft/figure-8-rule-off", "--quiet"]));
        line[..line.find(" time").unwrap()].to_owned()
    });
    let violated = lines.iter().find(|line| line["invariant"] == "leader-completeness").unwrap();
    assert_eq!(violated["holds"], false);
    assert!(violated["evidence"].as_array().unwrap().len() >= 2);
}

#[test]
fn a_violation_is_told_with_evidence_and_exits_with_1() {
    let output = run(&["run", "raft/calm", "--quiet", "--bug", "vote-not-durable"]);
    assert_eq!(code(&output), 0, "a bug that this run does not meet: {}", out(&output));
    let output = run(&["run", "raft/vote-not-durable"]);
    assert_eq!(code(&output), 1);
    assert!(out(&output).contains("VIOLATED election-safety"));
    assert!(out(&output).contains("invariant election-safety: violated at #"));
    assert!(out(&output).contains("became leader of term 1"));
}

#[test]
fn an_expectation_that_fails_exits_with_1() {
    let expects = b"protocol = 'raft'\nuntil = '1s'\n[[expect]]\nrole = 'leader'\nat = '1s'\nleast = 2\nmost = 3\n";
    let output = run_with(&["run", "-", "--quiet"], expects);
    assert_eq!(code(&output), 1, "{}", err(&output));
    assert!(out(&output).contains("expectation 2 to 3 leader at 1s: violated"), "{}", out(&output));
}

#[test]
fn seed_until_and_bug_change_the_run() {
    let base = hash(&run(&["run", "raft/calm", "--quiet"]));
    assert_ne!(hash(&run(&["run", "raft/calm", "--quiet", "--seed", "9"])), base);
    assert_eq!(
        hash(&run(&["run", "raft/calm", "--quiet", "--seed", "0x9"])),
        hash(&run(&["run", "raft/calm", "--quiet", "--seed", "9"]))
    );
    let short = run(&["run", "raft/calm", "--quiet", "--until", "1500ms"]);
    assert!(hash(&short).ends_with("time 1500ms"), "{}", hash(&short));
    assert_eq!(code(&short), 0, "what is not decided yet is not violated: {}", out(&short));
    assert!(out(&short).contains(": open"));
    assert!(hash(&run(&["run", "raft/calm", "--quiet", "--until", "4s"])).ends_with("time 4s"));
}

#[test]
fn a_link_is_the_same_run_and_is_verified() {
    let link = last_line(&run(&["link", "raft/leader-crash"]));
    assert!(link.starts_with('1') && link.len() < 500, "{link}");
    let whole = hash(&run(&["run", "raft/leader-crash", "--quiet"]));
    let pasted = format!("https://netsplit.example/#{link}");
    for given in [&link, &pasted, &format!("#{link}")] {
        let output = run(&["run", given, "--quiet"]);
        assert_eq!((code(&output), hash(&output)), (0, whole.clone()));
        assert!(err(&output).contains("verified"), "{}", err(&output));
    }
    let output = run_with(&["run", "-", "--quiet"], format!("{link}\n").as_bytes());
    assert_eq!(hash(&output), whole);
    let stored = file("link.txt", link.as_bytes());
    assert_eq!(hash(&run(&["run", &stored, "--quiet"])), whole);
    assert_eq!(last_line(&run(&["link", &link])), link);
    let seeded = last_line(&run(&["link", "raft/leader-crash", "--seed", "12"]));
    assert_eq!(
        hash(&run(&["run", &seeded, "--quiet"])),
        hash(&run(&["run", "raft/leader-crash", "--seed", "12", "--quiet"]))
    );
}

#[test]
fn what_show_prints_is_the_same_run() {
    for name in ["raft/figure-8-rule-off", "raft/minority-partition", "ping/crossing"] {
        let toml = run(&["show", name]);
        assert_eq!(code(&toml), 0);
        let whole = hash(&run(&["run", name, "--quiet"]));
        assert_eq!(hash(&run_with(&["run", "-", "--quiet"], &toml.stdout)), whole, "{name}");
        let path = file(&format!("{}.toml", name.replace('/', "-")), &toml.stdout);
        assert_eq!(hash(&run(&["run", &path, "--quiet"])), whole);
        let link = last_line(&run(&["link", &path]));
        assert_eq!(out(&run(&["show", &link])), out(&toml));
    }
}

#[test]
fn sweep_finds_a_bug_and_links_to_it() {
    let output = run(&["sweep", "raft/calm", "--seeds", "0..20", "--bug", "no-up-to-date-check"]);
    assert_eq!(code(&output), 1, "{}", err(&output));
    let line = last_line(&output);
    let words: Vec<_> = line.split(' ').collect();
    let ["seeds", "20", "failed", failed, "first", first, "invariant", "leader-completeness", "link", link] =
        words.as_slice()
    else {
        panic!("{line}");
    };
    assert!(failed.parse::<u32>().unwrap() > 0);
    let found = run(&["run", link, "--quiet"]);
    assert_eq!(code(&found), 1);
    assert!(out(&found).contains("invariant leader-completeness: violated"));
    assert!(err(&found).contains("verified"));
    let again = format!("{first}..{}", first.parse::<u64>().unwrap() + 1);
    let again = run(&["sweep", "raft/calm", "--seeds", &again, "--bug", "no-up-to-date-check", "--threads", "1"]);
    assert!(last_line(&again).ends_with(link), "a seed stands for one run");
    let remark = "netsplit: Beyond the scenario's network: links have another latency. \
                  In [tolerates], `faults` without `slow` forbids that.\n";
    assert_eq!(err(&output), remark, "no bar where nobody sits");
}

#[test]
fn sweep_without_a_bug_finds_nothing() {
    for arguments in [&["sweep", "raft/calm", "--seeds", "5..25"][..], &["sweep", "ping/hello", "--seeds", "5..25"]] {
        let output = run(arguments);
        assert_eq!((code(&output), last_line(&output)), (0, "seeds 20 failed 0".to_owned()));
    }
    let output = run(&["sweep", "raft/calm", "--seeds", "0..10", "--as-written", "--json"]);
    let json: serde_json::Value = serde_json::from_str(&last_line(&output)).unwrap();
    assert_eq!((&json["seeds"], &json["failed"]), (&10.into(), &0.into()));
}

#[test]
fn as_written_only_the_seed_changes() {
    let output = run(&["sweep", "raft/figure-8-rule-off", "--seeds", "0..20", "--as-written"]);
    assert_eq!(code(&output), 1);
    assert!(last_line(&output).starts_with("seeds 20 failed 20 first 0 invariant leader-completeness link 1"));
}

/// A store of which the scenario expects more than it promises with its settings: an old leader answers reads.
const STALE: &str = "protocol = 'raft-kv'\nuntil = '2s'\n[nodes]\nserver = 3\nclient = 2\n[config]\nreads = 'stale'\nclient-timeout = '60ms'\n\
    [[timeline]]\nat = '400ms'\ninvoke = 'c1'\nop = { put = { key = 'x', value = 'old' } }\n\
    [[timeline]]\nat = '600ms'\npartition = [['leader', 'c2']]\n\
    [[timeline]]\nat = '610ms'\ninvoke = 'c1'\nop = { put = { key = 'x', value = 'new' } }\n\
    [[workload]]\nat = 'c2'\nfrom = '700ms'\nuntil = '1.9s'\nevery = '100ms'\nops = [{ get = { key = 'x' } }]\n\
    [[expect]]\nlinearizable = true\n";

#[test]
fn run_and_sweep_come_to_the_same_verdict() {
    let path = file("stale.toml", STALE.as_bytes());
    let alone = run(&["run", &path, "--quiet", "--seed", "5"]);
    assert_eq!(code(&alone), 1);
    assert_eq!(last_line(&alone), r#"verdict: fails: the expectation "what clients saw is linearizable" is not met"#);
    let json: serde_json::Value = serde_json::from_str(&last_line(&run(&["run", &path, "--json"]))).unwrap();
    assert_eq!((&json["verdict"], &json["flaws"][0]["kind"]), (&"fails".into(), &"expectation".into()));
    let swept = run(&["sweep", &path, "--seeds", "5..6", "--as-written"]);
    assert_eq!(code(&swept), 1);
    assert!(out(&swept).starts_with("seed 5 at #"), "{}", out(&swept));
    assert!(
        last_line(&swept)
            .starts_with("seeds 1 failed 1 first 5 expectation \"what clients saw is linearizable\" link 1")
    );
    let json: serde_json::Value =
        serde_json::from_str(&last_line(&run(&["sweep", &path, "--seeds", "0..3", "--as-written", "--json"]))).unwrap();
    assert_eq!((&json["kind"], &json["invariant"]), (&"expectation".into(), &serde_json::Value::Null));
    let link = run(&["run", json["link"].as_str().unwrap(), "--quiet"]);
    assert_eq!((code(&link), last_line(&link).starts_with("verdict: fails")), (1, true), "{}", last_line(&link));
    assert_eq!(last_line(&run(&["run", "raft/leader-crash", "--quiet"])), "verdict: all holds");
}

#[test]
fn faults_drawn_for_a_seed_are_held_to_what_is_expected_of_every_run() {
    let path = file("stale-anyhow.toml", STALE.as_bytes());
    let output = run(&["sweep", &path, "--seeds", "0..300", "--first"]);
    assert_eq!(code(&output), 1, "{}", last_line(&output));
    let link = last_line(&output).rsplit(' ').next().unwrap().to_owned();
    let found = run(&["run", &link, "--quiet"]);
    assert!(last_line(&found).contains("what clients saw is linearizable"), "{}", last_line(&found));
}

#[test]
fn a_run_that_stops_early_says_so() {
    let busy = "protocol = 'ping'\nuntil = '1000s'\n[config]\nheartbeat = '1ms'\n";
    let path = file("busy.toml", busy.as_bytes());
    let output = run(&["run", &path, "--quiet"]);
    assert_eq!(code(&output), 1);
    let line = last_line(&output);
    assert!(line.starts_with("verdict: unknown: the run stopped at ") && line.contains("of 1000s"), "{line}");
}

#[test]
fn who_plays_a_file_for_longer_reaches_what_it_plans_for_then() {
    let path = file("later.toml", b"protocol = 'raft'\n[[timeline]]\nat = '5s'\ncrash = 'leader'\n");
    refused(&["run", &path], &["line 3, column 6", "until = \"5s\""]);
    let longer = run(&["run", &path, "--until", "5s"]);
    assert_eq!(code(&longer), 0, "{}", err(&longer));
    assert!(out(&longer).contains("CRASH"));
}

#[test]
fn a_warning_does_not_stop_a_run() {
    let often = b"protocol = 'ping'\n[[timeline]]\nat = '2s'\nevery = '1s'\ntimes = 5\nheal = true\n";
    let output = run(&["run", &file("often.toml", often), "--quiet"]);
    assert_eq!(code(&output), 0);
    assert!(err(&output).contains("warning") && err(&output).contains("line 5, column 9"), "{}", err(&output));
}

#[test]
fn bad_arguments_are_refused_with_what_would_be_accepted() {
    refused(&["run", "raft/leader-crush"], &["raft/leader-crush", "did you mean raft/leader-crash"]);
    refused(&["run", "no-such-file.toml"], &["no-such-file.toml", "netsplit list"]);
    refused(&["run", ""], &["netsplit list"]);
    refused(&["run", "raft/calm", "--seed", "-1"], &["seed"]);
    refused(&["run", "raft/calm", "--seed", "x"], &["whole number"]);
    refused(&["run", "raft/calm", "--until", "3"], &["150ms"]);
    refused(&["run", "raft/calm", "--until", "9000s"], &["too long"]);
    refused(&["run", "raft/calm", "--bug", "no-votes"], &["no-votes", "vote-not-durable"]);
    refused(&["run", "raft/calm", "--json", "--quiet"], &["--json"]);
    refused(&["sweep", "raft/calm"], &["--seeds"]);
    refused(&["sweep", "raft/calm", "--seeds", "9..9"], &["0..1000"]);
    refused(&["sweep", "raft/calm", "--seeds", "9"], &["0..1000"]);
    refused(&["sweep", "raft/calm", "--seeds", "0..10", "--bug", "x"], &["known"]);
    refused(&["sweep", "raft/calm", "--seeds", "0..10", "--threads", "0"], &["threads"]);
    refused(&["walk"], &["walk", "--help"]);
    refused(&["run"], &["RUN"]);
}

#[test]
fn bad_files_are_refused_with_line_and_column() {
    for (content, words) in [
        ("protocol = 'raft'\nsede = 7\n", &["line 2, column 1", "did you mean seed"][..]),
        ("protocol = 'raft'\n[config]\nheartbeat = '0ms'\n", &["line 3, column 13", "too short"]),
        ("protocol = 'raft'\n[config]\nheartbeet = '1ms'\n", &["line 3, column 13", "heartbeet"]),
        ("protocol = 'raft'\n[[timeline]]\nat = '1s'\ninvoke = 'c1'\nop = { put = { kee = 'x' } }\n", &["line", "kee"]),
        ("", &["line 1, column 1", "protocol"]),
        ("{\"protocol\": 1}", &["line 1", "TOML"]),
    ] {
        let path = file("bad.toml", content.as_bytes());
        refused(&["run", &path], words);
        refused(&["show", &path], words);
        let output = run_with(&["run", "-"], content.as_bytes());
        assert_eq!(code(&output), 2);
        assert!(words.iter().all(|word| err(&output).contains(word)), "{}", err(&output));
        let _ = std::fs::remove_file(path);
    }
}

#[test]
fn hostile_input_is_refused() {
    let binary = file("binary", &[0, 159, 146, 150, 255]);
    refused(&["run", &binary], &["not text", "byte 1"]);
    let zeros = file("zeros", &vec![0; 17 << 20]);
    refused(&["run", &zeros], &["is too long"]);
    refused(&["run", env!("CARGO_TARGET_TMPDIR")], &[env!("CARGO_TARGET_TMPDIR")]);
    let output = run_with(&["run", "-"], &vec![b'1'; 8 << 20]);
    assert_eq!(code(&output), 2, "{}", err(&output));
    refused(&["run", "1AAAA"], &["damaged"]);
    refused(&["run", "5AAAA"], &["newer"]);
    let link = last_line(&run(&["link", "raft/calm"]));
    refused(&["run", &link[..link.len() - 3]], &["damaged"]);
    refused(&["link", &format!("{link}A")], &["damaged"]);
}

#[test]
fn whoever_stops_reading_is_left_in_peace() {
    let mut child =
        netsplit().args(["run", "raft/calm"]).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    let mut some = [0; 100];
    let mut pipe = child.stdout.take().unwrap();
    pipe.read_exact(&mut some).unwrap();
    drop(pipe);
    let output = child.wait_with_output().unwrap();
    assert_eq!((err(&output).as_str(), code(&output)), ("", 0));
}

#[test]
fn help_explains_with_examples() {
    for arguments in [&["--help"][..], &["run", "--help"], &["sweep", "--help"]] {
        let output = run(arguments);
        assert_eq!(code(&output), 0);
        assert!(out(&output).contains("Usage:"));
    }
    assert!(out(&run(&["--help"])).contains("netsplit run raft/leader-crash"));
}

#[test]
fn run_ends_with_how_well_it_went() {
    let text = out(&run(&["run", "two-phase-commit/calm", "--quiet"]));
    let performance = text.split("performance up to 2s; deadline: 1s\n").nth(1).expect("it is told");
    assert!(
        performance.contains("13 of 13 in time (100%)") && performance.contains("12 caused by a request"),
        "{text}"
    );
    let strict = out(&run(&["run", "two-phase-commit/calm", "--quiet", "--limit", "1ms"]));
    assert!(strict.contains("0 of 13 in time (0%), 13 late"), "{strict}");
    refused(&["run", "two-phase-commit/calm", "--limit", "soon"], &["150ms"]);
}

#[test]
fn measures_are_written_for_other_programs() {
    let csv = run(&["run", "two-phase-commit/calm", "--measures", "csv"]);
    assert_eq!(code(&csv), 0);
    let text = out(&csv);
    assert!(text.starts_with("measure,of,statistic,value,unit\n") && text.contains("\nrequests,commit,in-time,13,1\n"));
    let json: serde_json::Value =
        serde_json::from_slice(&run(&["run", "two-phase-commit/calm", "--measures", "json"]).stdout).unwrap();
    assert_eq!(json["latency"]["commit"]["count"], 13);
    let violated = run(&["run", "two-phase-commit/times-out-to-commit", "--measures", "csv"]);
    assert_eq!(code(&violated), 1, "a violation is one, whatever is printed");
    let lines = out(&run(&["run", "two-phase-commit/calm", "--json"]));
    let last: serde_json::Value = serde_json::from_str(lines.lines().last().unwrap()).unwrap();
    assert_eq!(last["performance"]["requests"]["all"]["in-time"], 13);
}

#[test]
fn vary_compares_values_runs_and_seeds() {
    let set = ["vary", "two-phase-commit/calm", "--set", "network.latency=10ms,20ms", "--seeds", "0..3"];
    let text = out(&run(&[&set[..], &["--figure", "latency-p50"]].concat()));
    assert!(text.starts_with("latency-p50: median latency, over 3 seeds\n"), "{text}");
    // Disks take no time here: a commit takes one round trip.
    let row =
        |value: &str| text.lines().find(|line| line.trim_start().starts_with(value)).unwrap_or_default().to_owned();
    assert!(row("10ms").contains("20ms") && row("20ms").contains("40ms"), "{text}");
    let svg = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("varied.svg");
    let csv = run(&[&set[..], &["three-phase-commit/calm", "--form", "csv", "--svg", svg.to_str().unwrap()]].concat());
    let text = out(&csv);
    assert!(
        text.contains("two-phase-commit/calm,network.latency,10ms,latency-p50,s,3,0.02,0.02,0.02,0.02,0.02\n"),
        "{text}"
    );
    assert!(text.contains("three-phase-commit/calm,network.latency,20ms,"), "{text}");
    let picture = std::fs::read_to_string(svg).unwrap();
    assert!(picture.starts_with("<svg") && picture.contains("three-phase-commit/calm"));
    let json: serde_json::Value =
        serde_json::from_slice(&run(&[&set[..], &["--form", "json"]].concat()).stdout).unwrap();
    assert_eq!(json["figures"][0]["numbers"], serde_json::json!([20_000_000, 20_000_000, 20_000_000]));
}

#[test]
fn what_cannot_be_varied_is_refused() {
    refused(&["vary", "raft/calm", "--set", "nodes.server=3,many"], &["nodes.server = many", "whole number"]);
    refused(&["vary", "raft/calm", "--set", "config.heart-beat=1ms"], &["heart-beat"]);
    refused(&["vary", "raft/calm", "--set", "network.loss"], &["nodes.server=3,5,7"]);
    refused(&["vary", "raft/calm", "--set", "seed=1", "--seeds", "0..2", "--figure", "lattency"], &["latency-p50"]);
}

#[test]
fn find_prints_the_events_that_a_condition_matches() {
    let output = run(&["find", "raft/leader-crash", "any node.role == leader"]);
    assert_eq!(code(&output), 0, "{}", err(&output));
    assert!(out(&output).lines().count() >= 2, "the first leader, and the one after its crash: {}", out(&output));
    let crashes = run(&["find", "raft/leader-crash", "event crash", "--json"]);
    let told: serde_json::Value = serde_json::from_str(out(&crashes).lines().next().unwrap()).unwrap();
    assert!(told["what"].as_str().unwrap().contains("CRASH"), "{told}");
    let nothing = run(&["find", "raft/leader-crash", "count(nodes.role == leader) > 3"]);
    assert_eq!((code(&nothing), out(&nothing).as_str()), (1, ""));
}

#[test]
fn find_points_at_what_is_wrong_with_a_condition() {
    let output = run(&["find", "raft/leader-crash", "any node.rolle == leader"]);
    assert_eq!(code(&output), 2);
    for part in ["at character 10", "did you mean role?", "    any node.rolle == leader\n             ^^^^^"] {
        assert!(err(&output).contains(part), "{}", err(&output));
    }
    refused(&["find", "raft/leader-crash"], &["CONDITION", "--pattern"]);
    refused(&["find", "raft/leader-crash", "--pattern", "circle"], &["broadcast", "overtaking"]);
}

#[test]
fn find_prints_where_a_pattern_is() {
    let votes =
        run(&["find", "raft/leader-crash", "--pattern", "gathering", "--least", "2", "--type", "RequestVoteReply"]);
    assert_eq!(code(&votes), 0, "{}", err(&votes));
    let none = run(&["find", "raft/leader-crash", "--pattern", "broadcast", "--type", "Nothing"]);
    assert_eq!((code(&none), out(&none).as_str()), (1, ""));
    let output = run(&["find", "raft/leader-crash", "--pattern", "broadcast", "--type", "RequestVote"]);
    assert_eq!(code(&output), 0);
    assert!(
        out(&output).lines().all(|line| line.starts_with('#') && line.contains("RequestVote n")),
        "{}",
        out(&output)
    );
}

#[test]
fn a_link_may_be_broken_over_lines() {
    let link = out(&run(&["link", "ping/hello"]));
    let (one, two) = link.trim().split_at(40);
    for broken in [format!("{one}\n{two}\n"), format!(" {one}\r\n  {two}")] {
        assert_eq!(hash(&run(&["run", &broken, "--quiet"])), hash(&run(&["run", "ping/hello", "--quiet"])));
        assert_eq!(
            hash(&run_with(&["run", "-", "--quiet"], broken.as_bytes())),
            hash(&run(&["run", link.trim(), "--quiet"]))
        );
    }
    refused(&["run", &format!("{one}\n{}", &two[..9])], &["damaged", "checksum"]);
}

#[test]
fn a_misspelt_name_is_no_answer() {
    refused(&["why", "raft/vote-not-durable", "--violation", "election-safty"], &["did you mean election-safety?"]);
    let pattern = ["find", "raft/leader-crash", "--pattern", "broadcast", "--type", "AppendEntri"];
    let none = run(&pattern);
    assert_eq!(code(&none), 1);
    assert!(err(&none).contains("did you mean AppendEntries?"), "{}", err(&none));
    refused(&["export", "ping/hello", "--to", "mermaid", "--events", "50000..60000"], &["the run has only"]);
}
