//! `netsplit hunt` and `explore`: what they print, and how several parts of a hunt are added up.

use super::{code, err, file, hash, out, refused, run, with_enough_time};
use serde_json::{Value, json};
use std::process::Output;

const FOUND: &str = r#"{"find":"agreement is violated","run":3,"events":9,"seconds":0.1,"link":"1abc"}"#;

/// The last line of a part that played ten runs.
fn totals(part: &str, searched: &str, found: &str) -> String {
    format!(
        r#"{{"part":"{part}","runs":10,"walks":0,"events":100,"seconds":1.0,"found":{{{found}}},"searched":"{searched}","condition":null}}"#
    )
}

/// A hunt on one thread that has gone on for long enough to print what is wanted. Its runs are the same on every machine.
pub fn hunt_until(arguments: &[&str], is_wanted: impl Fn(&Output) -> bool) -> Output {
    with_enough_time(|stretch| {
        let time = format!("{}ms", 500 * stretch);
        let output = run(&[&["hunt", "--for", time.as_str(), "--threads", "1"][..], arguments].concat());
        // The time limit may have ended the shrinking.
        let is_cut_short = ["shrinking-gave-up", "hrinking gave up"].iter().any(|it| out(&output).contains(it));
        if is_wanted(&output) && !is_cut_short { Ok(output) } else { Err(out(&output) + &err(&output)) }
    })
}

/// Whether a hunt with `--json` has printed a find.
pub fn has_find(output: &Output) -> bool {
    out(output).contains(r#""find":"#)
}

#[test]
fn a_hunt_ends_after_its_runs_and_plays_the_same_ones_again() {
    let work = |runs: &str, threads: &str| {
        let output = run(&["hunt", "ping/hello", "--json", "--runs", runs, "--threads", threads]);
        assert_eq!(code(&output), 0, "{}", err(&output));
        let totals: Value = serde_json::from_str(&out(&output)).unwrap();
        (totals["runs"].clone(), totals["events"].clone())
    };
    assert_eq!(work("7", "2"), work("7", "2"));
    assert_eq!([work("7", "1").0, work("7", "3").0, work("1", "3").0], [7, 7, 1]);
    refused(&["hunt", "ping/hello", "--runs", "0"], &["--runs"]);
}

#[test]
fn a_hunt_tells_its_finds_and_ends_with_the_totals() {
    let output = hunt_until(&["two-phase-commit/calm", "--bug", "vote-not-forced", "--json"], has_find);
    assert_eq!(code(&output), 1, "{}", err(&output));
    let lines: Vec<Value> = out(&output).lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let (totals, finds) = lines.split_last().unwrap();
    assert!(!finds.is_empty() && finds.iter().all(|find| totals["found"][find["find"].as_str().unwrap()].is_u64()));
    assert_eq!(code(&run(&["run", finds[0]["link"].as_str().unwrap(), "--quiet"])), 1, "the link shows it");

    let all = file("whole.json", out(&output).as_bytes());
    let merged = run(&["hunt", "--merge", &all]);
    assert_eq!((code(&merged), err(&merged)), (1, String::new()));
    assert_eq!(out(&merged).matches("found: ").count(), totals["found"].as_object().unwrap().len());
}

#[test]
fn parts_add_up_and_what_is_missing_is_told() {
    let first = file("first.json", totals("1/2", "1x", "").as_bytes());
    let second =
        file("second.json", format!("{FOUND}\n{}\n", totals("2/2", "1x", r#""agreement is violated":2"#)).as_bytes());
    let both = run(&["hunt", "--merge", &first, &second]);
    assert_eq!((code(&both), err(&both)), (1, String::new()));
    assert!(out(&both).ends_with("20 runs, 200 events in all, 2.0 s: agreement is violated in 2\n"), "{}", out(&both));

    let one = run(&["hunt", "--merge", &first]);
    assert_eq!(code(&one), 1, "nobody knows what the other part has found");
    assert!(err(&one).contains("1 of the 2 parts"), "{}", err(&one));

    let cut = file("cut.json", FOUND.as_bytes());
    let cut = run(&["hunt", "--merge", &cut]);
    assert_eq!(code(&cut), 1);
    assert!(err(&cut).contains("ends before its hunt did") && out(&cut).ends_with("agreement is violated in 1\n"));

    let windows: Vec<u8> = totals("2/2", "1x", "").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let windows = file("windows.json", &[&[0xff, 0xfe][..], &windows].concat());
    assert_eq!(code(&run(&["hunt", "--merge", &first, &windows])), 0);
}

#[test]
fn what_does_not_belong_together_is_not_added_up() {
    let first = file("one.json", totals("1/2", "1x", "").as_bytes());
    let other = file("other.json", totals("2/2", "1y", "").as_bytes());
    refused(&["hunt", "--merge", &first, &first], &["both part 1/2"]);
    refused(&["hunt", "--merge", &first, &other], &["not parts of one hunt"]);
    refused(&["hunt", "--merge", &file("text.json", b"hello")], &["text.json:1", "not a line"]);
}

#[test]
fn an_exploration_says_what_it_went_through() {
    let output = run(&["explore", "two-phase-commit/calm", "--depth", "1", "--threads", "1"]);
    assert_eq!(code(&output), 0, "{}", err(&output));
    assert!(out(&output).contains("states of up to 1 step with"), "{}", out(&output));
    refused(&["explore", "two-phase-commit/calm", "--depth", "0"], &["--depth"]);
    let crowd = file("crowd.toml", b"protocol = 'raft'\nnodes = { server = 5, client = 60 }");
    refused(&["explore", &crowd], &["more than 64 nodes", "netsplit hunt"]);
}

/// A scenario file of two nodes with a script, and more tables.
pub fn scripted(name: &str, script: &str, more: &str) -> String {
    file(name, format!("nodes = {{ node = 2 }}\n[protocol]\nscript = '''\n{script}'''\n{more}").as_bytes())
}

#[test]
fn an_exploration_names_what_it_leaves_out_and_is_not_content_with_nothing() {
    let store = "promise linearizable\nmemory kept = {}\n\
                 on request put(key, value) { kept[key] = value\n reply }\n\
                 on request get(key) { reply kept[key] }\n\
                 invariant timely { if clock() < 0 { fail \"early\" } }\n";
    let nothing = scripted("unchecked.toml", store, "");
    let output = run(&["explore", &nothing, "--threads", "1"]);
    assert_eq!(code(&output), 1, "{}", out(&output));
    for words in ["No promise of the script was checked", "timely", "what clients see is linearizable"] {
        assert!(out(&output).contains(words), "{}", out(&output));
    }

    let small = format!("{store}invariant small {{ for n in nodes {{ if len(n.kept) > 9 {{ fail \"large\" }} }} }}\n");
    let output = run(&["explore", &scripted("checked.toml", &small, ""), "--threads", "1", "--json"]);
    let told: Value = serde_json::from_str(&out(&output)).unwrap();
    // This store is not linearizable, and no invariant of its states could show that.
    assert_eq!((code(&output), &told["not-green"]), (1, &json!(["nothing-to-judge"])));
    assert_eq!(told["promise-checked"], true);
    assert_eq!(told["invariants"], json!(["no-mistakes", "small"]));
    assert!(told["invariants-left-out"].as_array().unwrap().contains(&json!("timely")), "{told}");
    assert_eq!(told["consistency-left-out"], json!(["linearizable"]));
    assert_eq!((&told["requests-left-out"], &told["fixed"], &told["whole"]), (&json!([]), &json!([]), &json!(true)));
    let unpromised = scripted("unpromised.toml", &small.replace("promise linearizable", ""), "");
    assert_eq!(code(&run(&["explore", &unpromised, "--threads", "1"])), 0);
}

#[test]
fn an_exploration_says_what_it_has_fixed_and_what_keeps_it_from_ending() {
    let script = "disk round = 0\non request add(n) { if n * n == 1 { send go() to me } }\non go() { round += 1 }\ninvariant fine { }\n";
    let path = scripted("endless.toml", script, "");
    let full = run(&["explore", &path, "--threads", "1", "--memory", "60"]);
    assert_eq!(code(&full), 1);
    assert!(out(&full).contains("Try --while 'all node.round <= 3'"), "{}", out(&full));
    let bounded = run(&["explore", &path, "--threads", "2", "--while", "all node.round <= 3", "--json"]);
    let told: Value = serde_json::from_str(&out(&bounded)).unwrap();
    assert_eq!((code(&bounded), &told["while"], &told["whole"]), (0, &json!("all node.round <= 3"), &json!(false)));
    let tried = ["0", "1", "2", "3"];
    assert_eq!(told["fixed"], json!([{ "kind": "values", "request": "add", "parameter": "n", "tried": tried }]));
    refused(&["explore", &path, "--while", "all node.rund <= 3"], &["round"]);
    refused(&["explore", &path, "--while", "all node.round > 3"], &["--while", "false as soon as"]);
}

#[test]
fn an_exploration_finds_what_is_wrong_from_the_start() {
    let script = "memory x = 1\ninvariant zero { for n in nodes { if n.x > 0 { fail \"not 0\" } } }\n";
    let output = run(&["explore", &scripted("start.toml", script, ""), "--threads", "1", "--json"]);
    let told: Value = serde_json::from_str(&out(&output)).unwrap();
    assert_eq!((code(&output), &told["found"]), (1, &json!("zero")));
    assert!(out(&run(&["run", told["link"].as_str().unwrap()])).contains("zero is violated"));
}

#[test]
fn an_exploration_crashes_only_what_may_fail_and_says_what_it_cannot_keep_to() {
    let script = "disk starts = 0\non start { starts = starts + 1 }\n\
                  invariant once { for n in nodes { if n == nodes[0] and n.starts > 1 { fail \"again\" } } }\n";
    let explore = |tolerates: &str| {
        let path = scripted("spared.toml", script, &format!("[tolerates]\n{tolerates}"));
        let output = run(&["explore", &path, "--crashes", "1", "--threads", "1"]);
        (code(&output), out(&output) + &err(&output))
    };
    for (tolerates, status, words) in [
        ("reliable = ['n2']", 1, "once is violated"),
        ("reliable = ['n1']", 0, "with an instant restart: nothing found"),
        ("down = 0", 2, "Write --crashes 0"),
        (
            "faults = 'lost,twice,early,crash'\ndelay = '1s'\nreliable = ['n1']",
            0,
            "beyond what the scenario tolerates: delayed messages, delay.",
        ),
    ] {
        let (code, told) = explore(tolerates);
        assert!(code == status && told.contains(words), "{tolerates}: {told}");
    }
}

#[test]
fn merging_keeps_the_shortest_run_and_refuses_parts_with_other_budgets() {
    let found = |events| format!(r#"{{"find":"x","run":1,"events":{events},"link":"of{events}"}}"#);
    let first = file("long.json", [found(900), found(80), totals("1/2", "1x", r#""x":2"#)].join("\n").as_bytes());
    let merged = out(&run(&["hunt", "--merge", &first]));
    assert!(merged.contains("of80") && !merged.contains("of900"), "{merged}");
    let second = file("budget.json", totals("2/2", "1x", "").replacen('{', r#"{"only":"lost","#, 1).as_bytes());
    assert!(err(&run(&["hunt", "--merge", &first, &second])).contains("not parts of one hunt"));
}

#[test]
fn a_hunt_can_end_at_its_first_find_and_save_it() {
    let saved = file("saved-find.toml", b"");
    let hunt = ["hunt", "raft/calm", "--bug", "vote-not-durable", "--for", "0s", "--first", "--threads", "2"];
    let output = run(&[&hunt[..], &["--save", &saved]].concat());
    let told = out(&output);
    assert_eq!((code(&output), told.matches("found: ").count()), (1, 1), "{told}");
    assert!(told.contains("\n  needs crashes"), "{told}");
    let link = told.lines().nth(1).unwrap().trim();
    assert_eq!(hash(&run(&["run", &saved, "--quiet"])), hash(&run(&["run", link, "--quiet"])));
    assert!(out(&run(&["why", &saved])).contains("election-safety"));

    refused(&["hunt", "raft/calm", "--save", "find.netsplit"], &["NAME.toml"]);
    refused(&["hunt", "raft/calm", "--save", "absent/find.toml"], &["no such folder"]);
    refused(&["hunt", &saved, "--save", &saved], &["overwrite"]);
}

#[test]
fn a_fruitless_hunt_names_the_scenario_that_shows_its_bug() {
    let hunt = ["hunt", "raft/calm", "--bug", "commit-older-terms", "--only", "", "--for", "1ms", "--threads", "1"];
    let told = out(&run(&hunt));
    let (_, name) = told.split_once("shows the bug commit-older-terms: netsplit run ").expect(&told);
    assert!(out(&run(&["run", name.lines().next().unwrap(), "--quiet"])).contains("leader-completeness"));
}

#[test]
fn no_search_sends_a_script_one_value_twice() {
    let script = "memory tickets = []
        on request sell(number) { tickets += [number]; reply }
        invariant sold_once {
            for node in nodes {
                if len(node.tickets) > 0 and count(it in node.tickets: it == node.tickets[-1]) > 1 { fail \"sold twice\" at node }
            }
        }";
    let exit_code = |number: &str, search: &[&str]| {
        let workload = format!("{{ think = \"50ms\", ops = [{{ sell = {{ number = \"{number}\" }} }}] }}");
        let text = format!("nodes = {{ node = 1 }}\nworkload = [{workload}]\n[protocol]\nscript = '''{script}'''");
        code(&run(&[search, &[&file("tickets.toml", text.as_bytes())]].concat()))
    };
    assert_eq!(exit_code("7", &["run", "--quiet"]), 1);
    assert_eq!(exit_code("{n}", &["hunt", "--for", "1s", "--threads", "1"]), 0);
    assert_eq!(exit_code("{n}", &["sweep", "--seeds", "0..100"]), 0);
}

#[cfg(unix)]
#[test]
fn an_interrupted_sweep_ends_with_its_summary_and_a_link() {
    use nix::sys::signal::{Signal, kill};
    use std::io::{BufRead, BufReader};
    use std::os::unix::process::ExitStatusExt;
    let arguments = ["sweep", "raft/calm", "--bug", "vote-not-durable", "--seeds", "0..100000000", "--threads", "1"];
    let mut child = super::netsplit().args(arguments).stdout(std::process::Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(child.stdout.take().unwrap()).lines().map(Result::unwrap);
    lines.next();
    kill(nix::unistd::Pid::from_raw(child.id().cast_signed()), Signal::SIGINT).unwrap();
    let last = lines.last().unwrap_or_default();
    assert_eq!(child.wait().unwrap().signal(), Some(Signal::SIGINT as i32));
    assert_eq!(code(&run(&["run", last.split_once(" link ").unwrap().1, "--quiet"])), 1, "{last}");
}

/// The totals of a search that gets Ctrl-C as soon as it listens for that: twice, as from `timeout`. It must die of that,
/// unless it has no other end.
#[cfg(target_os = "linux")]
fn stopped(arguments: &[&str]) -> Value {
    use nix::sys::signal::{Signal, kill};
    use std::os::unix::process::ExitStatusExt;
    let mut command = super::netsplit();
    let child = command.args(arguments).args(["--json", "--threads", "1"]).stdout(std::process::Stdio::piped());
    let child = child.spawn().unwrap();
    let is_in = |set: &str, signal: Signal| {
        let status = std::fs::read_to_string(format!("/proc/{}/status", child.id())).unwrap();
        let signals = status.lines().find_map(|line| line.strip_prefix(set)).unwrap().trim().to_owned();
        let has_ended = status.contains("State:\tZ");
        !has_ended && u64::from_str_radix(&signals, 16).unwrap() & 1 << (signal as u32 - 1) != 0
    };
    while !is_in("SigCgt:", Signal::SIGTERM) {
        std::thread::yield_now();
    }
    for _ in 0..2 {
        kill(nix::unistd::Pid::from_raw(child.id().cast_signed()), Signal::SIGINT).unwrap();
        // The system makes one of two that are pending.
        while is_in("ShdPnd:", Signal::SIGINT) {
            std::thread::yield_now();
        }
    }
    let output = child.wait_with_output().unwrap();
    let is_endless = arguments.contains(&"0s");
    assert_eq!(output.status.signal(), (!is_endless).then_some(Signal::SIGINT as i32));
    serde_json::from_str(&super::last_line(&output)).unwrap()
}

#[cfg(target_os = "linux")]
#[test]
fn a_search_that_is_stopped_before_its_limit_is_not_green() {
    let searches = [
        ["hunt", "raft/calm", "--runs", "100000000"],
        ["hunt", "raft/calm", "--for", "50m"],
        ["sweep", "raft/calm", "--seeds", "0..100000000"],
    ];
    for search in searches {
        let totals = stopped(&search);
        assert_eq!((&totals["stopped"], &totals["not-green"][0]), (&json!(true), &json!("stopped")));
        if search[0] == "hunt" {
            let merged = run(&["hunt", "--merge", &file("stopped.json", totals.to_string().as_bytes())]);
            assert!(code(&merged) == 1 && out(&merged).contains("stopped before its limit"), "{}", out(&merged));
        }
    }
    assert_eq!(stopped(&["hunt", "raft/calm", "--for", "0s"])["stopped"], false);
    assert_eq!(stopped(&["explore", "raft/calm", "--timeouts", "9"])["stopped"], true);
}

#[test]
fn a_search_in_which_no_request_succeeds_is_not_green() {
    let shop = |body: &str| format!("on request buy() {{ {body} }}");
    let silent_store = "promise linearizable\non request put(key, value) { }\non request get(key) { }".to_owned();
    let refusing = [shop("refuse \"closed\""), shop("abandon(request)"), silent_store].map(|body| (body, 1));
    for (body, exit_code) in refusing.into_iter().chain([(shop("reply"), 0), (shop(""), 0)]) {
        let script = format!("promise no answers\n{body}");
        let script = file("shop.script", script.as_bytes());
        for search in [["hunt", &script, "--runs", "30"], ["sweep", &script, "--seeds", "0..10"]] {
            let output = run(&search);
            assert_eq!(code(&output), exit_code, "{body}: {}", out(&output));
            assert_eq!(out(&output).contains("no request succeeded"), exit_code == 1);
        }
    }
}

#[test]
fn a_long_condition_is_cut_short_in_the_title_of_its_find() {
    let condition = ["time > 1ms"; 10].join(" and ");
    let output = run(&["hunt", "ping/hello", "--find", &condition, "--first", "--runs", "20", "--threads", "1"]);
    assert_eq!(code(&output), 0, "{}", err(&output));
}
