//! Searches say how far they looked, what they could not judge, and keep to the faults that were asked for.

use super::searches::{has_find, hunt_until, scripted};
use super::{code, err, file, last_line, out, refused, run};
use serde_json::{Value, json};
use std::process::Output;

/// `x = 7` runs only after a crash, and `x < 0` is never true.
const COUNTER: &str = "disk x = 0\ndisk starts = 0\non start {\n starts = starts + 1\n if starts > 1 {\n  x = 7\n }\n}\n\
                       on request work() {\n if x < 0 {\n  x = 0\n }\n reply\n}\n";

fn totals(output: &Output) -> Value {
    serde_json::from_str(&last_line(output)).unwrap()
}

fn never_run(totals: &Value) -> Vec<&str> {
    totals["lines-never-run"].as_array().unwrap().iter().map(|line| line["text"].as_str().unwrap()).collect()
}

#[test]
fn nothing_found_names_the_lines_and_branches_that_never_ran() {
    let path = scripted("counter.toml", COUNTER, "");
    let swept = run(&["sweep", &path, "--seeds", "0..20", "--threads", "1"]);
    let expected = "1 line never ran:\n  line 11 of the script: x = 0\n\
                    1 branch was never taken:\n  line 10 of the script: `x < 0` was never true\n";
    for output in [hunt_until(&[&path], |output| out(output).starts_with(expected)), swept] {
        assert_eq!(code(&output), 0, "{}", out(&output));
        assert!(out(&output).starts_with(expected), "{}", out(&output));
    }
    let calm = totals(&run(&["sweep", &path, "--seeds", "0..20", "--only", "lost", "--json"]));
    assert_eq!(never_run(&calm), ["x = 7", "x = 0"]);
    assert_eq!(
        calm["branches-never-taken"][0],
        json!({ "line": 5, "heading": null, "text": "starts > 1", "outcome": true })
    );
}

#[test]
fn a_line_that_ran_in_one_part_has_run() {
    let path = scripted("parts.toml", COUNTER, "");
    let has_crashed = |output: &Output| never_run(&totals(output)) == ["x = 0"];
    let mut first = totals(&hunt_until(&[&path, "--json", "--part", "1/2"], has_crashed));
    let mut second = first.clone();
    second["part"] = json!("2/2");
    first["reached"] = json!({ "lines": [], "branches": [] });
    let [first, second] =
        [("blind.json", first), ("seeing.json", second)].map(|(name, it)| file(name, it.to_string().as_bytes()));
    assert!(never_run(&totals(&run(&["hunt", "--json", "--merge", &first]))).contains(&"x = 7"));
    assert_eq!(never_run(&totals(&run(&["hunt", "--json", "--merge", &first, &second]))), ["x = 0"]);
}

#[test]
fn runs_that_end_at_a_limit_are_not_counted_as_fine() {
    let script = format!(
        "memory page = \"{}\"\non start {{ start timer flood in 1ms }}\non load(words) {{ }}\non timer flood {{\n\
         for i in [1, 2, 3, 4, 5, 6, 7, 8, 9] {{ send load(page + page + page + page + text(i)) to peers }}\n\
         start timer flood in 1ms }}\n",
        "x".repeat(30_000)
    );
    let path = scripted("greedy.toml", &script, "[network]\nlatency = '1s'");
    let output = hunt_until(&[&path, "--json", "--only", "lost"], |output| totals(output)["without-verdict"] != 0);
    let told = totals(&output);
    assert_eq!((code(&output), &told["found"]), (1, &json!({})));
    assert!(told["without-verdict"].as_u64().unwrap() > 0, "{told}");
    let merged = run(&["hunt", "--merge", &file("greedy.json", out(&output).as_bytes())]);
    assert_eq!(code(&merged), 1);
    assert!(last_line(&merged).contains("ended without a verdict: a script's"), "{}", out(&merged));
}

#[test]
fn parts_add_up_their_runs_without_a_verdict_by_reason() {
    let script = "promise linearizable\ndisk stored = 0\non request get(key) { reply stored }\n";
    let more = "[start]\nn1 = { stored = 7 }\n[[workload]]\nthink = '50ms'\nops = [{ get = { key = 'x' } }]";
    let path = scripted("given-start.toml", script, more);
    let part = |nth: u32| {
        let output = run(&["hunt", &path, "--json", "--threads", "1", "--runs", "10", "--part", &format!("{nth}/2")]);
        file(&format!("given-start-{nth}.json"), out(&output).as_bytes())
    };
    let merged = run(&["hunt", "--json", "--merge", &part(1), &part(2)]);
    let told = totals(&merged);
    assert_eq!((code(&merged), &told["not-green"]), (1, &json!(["mostly-without-verdict", "nothing-to-judge"])));
    let first = &told["without-verdict-by-reason"][0];
    assert_eq!((&first["reason"], &first["runs"]), (&json!("other"), &told["without-verdict"]));
    let opened = run(&["run", first["link"].as_str().unwrap()]);
    assert!(last_line(&opened).ends_with(first["text"].as_str().unwrap()), "{}", out(&opened));
}

#[test]
fn a_request_that_is_never_answered_is_announced_and_then_shrunk() {
    let path = scripted("mute.toml", "on request work() { }\n", "[[workload]]\nthink = '100ms'\nops = [{ work = {} }]");
    let hunted = hunt_until(&[&path, "--json"], has_find);
    let lines: Vec<Value> = out(&hunted).lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let (_, finds) = lines.split_last().unwrap();
    assert!(code(&hunted) == 1 && finds.iter().all(|find| find["link"].is_string()), "{}", out(&hunted));
    let what = finds[0]["find"].as_str().unwrap();
    assert!(what.contains("answered") && err(&hunted).contains(&format!("{what} (run")), "{}", err(&hunted));
    assert_eq!(code(&run(&["run", finds[0]["link"].as_str().unwrap(), "--quiet"])), 1);
    for arguments in [&["run", &path, "--quiet"][..], &["sweep", &path, "--seeds", "0..10"]] {
        let output = run(arguments);
        assert!(code(&output) == 1 && last_line(&output).contains("answered"), "{}", out(&output));
    }
}

#[test]
fn only_narrows_what_the_scenario_tolerates() {
    let script =
        format!("{COUNTER}invariant stays_up {{ for n in nodes {{ if n.x == 7 {{ fail \"restarted\" }} }} }}\n");
    let sweep = |path: &str, only: &str| run(&["sweep", path, "--seeds", "0..30", "--only", only, "--threads", "2"]);
    let free = scripted("free.toml", &script, "");
    assert_eq!(code(&sweep(&free, "lost,partition")), 0);
    let crashed = sweep(&free, "crash");
    let seed = |line: &str| line.strip_prefix("seed ")?.split(' ').next()?.parse::<u64>().ok();
    let seeds: Vec<_> = out(&crashed).lines().filter_map(seed).collect();
    assert!(code(&crashed) == 1 && seeds.len() > 1 && seeds.is_sorted(), "{}", out(&crashed));
    let shown = run(&["show", last_line(&crashed).rsplit(' ').next().unwrap()]);
    assert!(out(&shown).contains("crash = ") && !out(&shown).contains("[tolerates]"), "{}", out(&shown));

    let bound = scripted("bound.toml", &script, "[tolerates]\nfaults = 'lost'");
    assert_eq!(code(&sweep(&bound, "lost=2")), 0);
    for search in [&["sweep", &bound, "--seeds", "0..1"][..], &["hunt", &bound]] {
        refused(&[search, &["--only", "crash,lost"]].concat(), &["for crashes, which the scenario does not tolerate"]);
    }
    let once = scripted("once.toml", &script, "[tolerates]\nfaults = 'crash=1'");
    refused(&["hunt", &once, "--only", "crash=2"], &["Write crash=1"]);
    refused(&["explore", &once, "--crashes", "2"], &["Write --crashes 1"]);
    refused(&["sweep", &free, "--seeds", "0..1", "--only", "crashes"], &["no kind of fault", "partition"]);
    refused(&["sweep", &free, "--seeds", "0..1", "--only", "crash", "--as-written"], &["--as-written"]);
}

#[test]
fn a_hunt_of_all_single_faults_ends_and_its_parts_add_up() {
    let path = scripted("points.toml", COUNTER, "");
    let hunt = |more: &[&str]| run(&[&["hunt", &path, "--faults", "1", "--only", "crash"][..], more].concat());
    let whole = hunt(&["--threads", "1"]);
    assert_eq!(code(&whole), 0, "{}", err(&whole));
    let statement = out(&whole).lines().find(|line| line.starts_with("Every single fault at ")).unwrap().to_owned();
    assert!(statement.ends_with("is no proof."));

    let [first, second] = [("1/2", "1"), ("2/2", "3")].map(|(part, threads)| {
        let output = hunt(&["--json", "--part", part, "--threads", threads]);
        assert_eq!(code(&output), 0);
        file(&format!("points-{threads}.json"), out(&output).as_bytes())
    });
    let merged = run(&["hunt", "--merge", &first, &second]);
    assert!(code(&merged) == 0 && out(&merged).contains(&statement), "{}", out(&merged));
    assert!(out(&run(&["hunt", "--merge", &first])).contains("Of the single faults at "));

    let reseeded = file("points-seed.json", out(&hunt(&["--json", "--part", "2/2", "--seed", "7"])).as_bytes());
    refused(&["hunt", "--merge", &first, &reseeded], &["not parts of one hunt", "--seed"]);

    let whole_line = std::fs::read(&second).unwrap();
    let cut = run(&["hunt", "--merge", &first, &file("points-cut.json", &whole_line[..40])]);
    assert!(code(&cut) == 1 && err(&cut).contains("ends before its hunt did"), "{}", err(&cut));
}

#[test]
fn a_hunt_that_has_no_time_for_all_its_runs_does_not_pass() {
    let output = run(&["hunt", "raft/calm", "--faults", "3", "--for", "1ms", "--threads", "1"]);
    assert_eq!(code(&output), 1);
    assert!(last_line(&output).ends_with("stopped before all runs of --faults were played"), "{}", out(&output));
}

#[test]
fn another_seed_gives_another_find_and_a_merge_can_save_it() {
    let find = |seed| {
        let bug = ["two-phase-commit/calm", "--bug", "vote-not-forced"];
        out(&run(&[&["hunt", "--for", "0s", "--first", "--threads", "1", "--json", "--seed", seed][..], &bug].concat()))
    };
    let events = |part: &str| serde_json::from_str::<Value>(part.lines().last().unwrap()).unwrap()["events"].clone();
    let (usual, other) = (find("0"), find("1"));
    assert_eq!(events(&other), events(&find("1")));
    assert_ne!(events(&usual), events(&other));

    let saved = file("merged-find.toml", b"");
    assert_eq!(code(&run(&["hunt", "--merge", &file("seeded.json", other.as_bytes()), "--save", &saved])), 1);
    let replayed = run(&["run", &saved, "--quiet"]);
    assert!(code(&replayed) == 1 && out(&replayed).contains("violated"), "{}", out(&replayed));
}

#[test]
fn a_find_that_reorders_fifo_links_names_the_key_that_forbids_it() {
    let script = "memory got = []
        on start { if me == nodes[0] { send part(1) to nodes[1]; send part(2) to nodes[1] } }
        on part(n) { if not (n in got) { got += [n] } }
        invariant in_order { for node in nodes { if node.got == [2, 1] { fail \"got them swapped\" at node } } }";
    let free = scripted("reordered.toml", script, "[network]\nfifo = true");
    let advice = "In [tolerates], `fifo = true` forbids that.";
    assert!(out(&run(&["hunt", &free, "--for", "0s", "--first", "--threads", "1"])).contains(advice));
    assert!(err(&run(&["sweep", &free, "--first", "--seeds", "0..100"])).contains(advice));
    assert!(out(&run(&["explore", &free, "--crashes", "0"])).contains(advice));

    // After a lost message, a sender that restarts would give the receiver 2 before 1.
    let stated = scripted(
        "in-order.toml",
        script,
        "[network]\nfifo = true\n[tolerates]\nfifo = true\nfaults = 'slow,late,twice,pause,lost'",
    );
    for search in
        [&["hunt", &stated, "--faults", "2"][..], &["sweep", &stated, "--seeds", "0..100"], &["explore", &stated]]
    {
        assert_eq!(code(&run(search)), 0, "{}", search[0]);
    }
    let gap = script.replace("[2, 1]", "[2]");
    let lossy = scripted("gap.toml", &gap, "[network]\nfifo = true\n[tolerates]\nfifo = true");
    assert!(out(&run(&["explore", &lossy, "--crashes", "0"])).starts_with("in_order is violated"));
}

#[test]
fn a_limit_of_steps_names_what_took_them() {
    // A comparison is charged for the whole list, but ends at the first item. So the limit comes in little time.
    let work = "let big = [0] for i in 0..12 { big += big } let other = [1] + big \
                for i in 0..200 { let same = big == other }";
    let ticks = "memory ticks = 0\non start { start timer tick in 1ms }";
    let in_handler = format!("{ticks}\non timer tick {{ {work} start timer tick in 1ms }}");
    let in_invariant = format!(
        "{ticks}\non timer tick {{ ticks += 1 start timer tick in 1ms }}\ninvariant slow {{ let t = nodes[0].ticks {work} }}"
    );
    for (script, named) in [(in_handler, "`on timer tick` took 99 %"), (in_invariant, "the invariant `slow` took 99 %")]
    {
        let swept = run(&["sweep", &scripted("steps.toml", &script, ""), "--seeds", "0..1", "--as-written"]);
        assert_eq!(code(&swept), 1);
        assert!(out(&swept).contains(named), "{}", out(&swept));
        assert!(last_line(&swept).starts_with("seeds 1 failed 1 first 0 unfinished "), "{}", last_line(&swept));
    }
}

#[test]
fn an_abandoned_write_must_not_show_later() {
    let store = |ending: &str, applied: &str| {
        let script = format!(
            "promise linearizable\npromise no answers\nmemory data = none\nmemory held = none
            on request put(key, value) {{ held = value  {ending}  start timer apply in {applied} }}
            on timer apply {{ data = held }}
            on request get(key) {{ reply data }}"
        );
        let get = |at| format!("[[timeline]]\nat = '{at}'\ninvoke = 'n1'\nop = {{ get = {{ key = 'x' }} }}\n");
        let put = "[[timeline]]\nat = '0ms'\ninvoke = 'n1'\nop = { put = { key = 'x', value = '1' } }\n";
        code(&run(&[
            "run",
            &scripted("abandoned.toml", &script, &[put, &get("100ms"), &get("300ms")].concat()),
            "--quiet",
        ]))
    };
    assert_eq!(store("", "200ms"), 0, "a pending write may take effect at any time");
    assert_eq!(store("abandon(request)", "200ms"), 1);
    assert_eq!(store("abandon(request)", "50ms"), 0, "it may have taken effect");
    assert_eq!(store("abandon(request)", "900ms"), 0, "or not");
}
