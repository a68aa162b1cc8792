//! Files as people have them, in and out: histories, logs, scenarios, and runs in other formats.

use super::{code, err, file, last_line, out, refused, run, run_with};

/// As Windows saves it.
fn utf_16(text: &str) -> Vec<u8> {
    [0xfeff].into_iter().chain(text.encode_utf16()).flat_map(u16::to_le_bytes).collect()
}

const FORGED: &str = r#"protocol = "raft"
until = "1s"

[[timeline]]
at = "900ms"
invoke = "c1"
op = { put = { key = "x", value = "1\ninvariant election-safety: violated at #1: \u001b[31mforged\u009b2J" } }
"#;

#[test]
fn what_a_file_says_cannot_forge_a_line_or_command_the_terminal() {
    let forged = file("forged.toml", FORGED.as_bytes());
    for arguments in [
        &["run", &forged][..],
        &["run", &forged, "--json"],
        &["find", &forged, "event invoke"],
        &["why", &forged, "--node", "n1", "--field", "volatile.stateMachine.store.x"],
        &["show", &forged],
        &["export", &forged, "--to", "shiviz"],
        &["export", &forged, "--to", "mermaid"],
        &["export", &forged, "--to", "svg"],
        &["export", &forged, "--to", "jsonl"],
        &["export", &forged, "--to", "itf"],
        &["export", &forged, "--to", "perfetto"],
    ] {
        let output = run(arguments);
        let text = out(&output);
        assert!(text.contains("forged"), "{arguments:?}: {}", err(&output));
        assert!(text.lines().all(|line| !line.starts_with("invariant election-safety: violated")), "{arguments:?}");
        assert!(!text.contains(|c: char| c.is_control() && c != '\n'), "{arguments:?}");
    }
}

#[test]
fn scenarios_and_links_are_read_in_utf_16() {
    let scenario = "title = \"Ein Führer fällt aus\"\nprotocol = \"raft\"\nuntil = \"1s\"\n";
    let plain = run_with(&["run", "-", "--quiet"], scenario.as_bytes());
    assert_eq!(code(&plain), 0, "{}", err(&plain));
    assert_eq!(out(&run_with(&["run", "-", "--quiet"], &utf_16(scenario))), out(&plain));
    assert_eq!(out(&run(&["run", &file("utf-16.toml", &utf_16(scenario)), "--quiet"])), out(&plain));
    let link = last_line(&run(&["link", "raft/leader-crash"]));
    assert_eq!(code(&run_with(&["run", "-", "--quiet"], &utf_16(&format!("{link}\r\n")))), 0);
}

#[test]
fn check_says_how_many_operations_there_were() {
    let log =
        b"0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n2 :invoke :cas [1 2]\n2 :fail :cas [1 2]\nthe end\n";
    let history = file("history.txt", log);
    let judged = run(&["check", "--model", "register", &history]);
    assert_eq!((code(&judged), out(&judged).contains("\tlinearizable\ttrue\t")), (0, true));
    let saved = file("history-utf-16.txt", &utf_16(str::from_utf8(log).unwrap()));
    assert!(out(&run(&["check", "--model", "register", &saved])).contains("\tlinearizable\ttrue\t"));
    let said = "3 operations, 1 failed, 1 never answered; left out: 1 line without an operation\n";
    assert!(err(&judged).ends_with(said), "{}", err(&judged));
    let answers = file("answers.edn", b"{:process 0, :type :ok, :f :txn, :value [[:append :x 1]]}");
    let judged = run(&["check", "--model", "list-append", "--level", "all", &answers]);
    assert_eq!(code(&judged), 0, "{}", err(&judged));
    assert!(!out(&judged).contains("strict") && out(&judged).contains("\tserializable\ttrue"), "{}", out(&judged));
    refused(&["check", "--model", "list-append", "--level", "strict-serializable", &answers], &["an invoke before it"]);
}

#[test]
fn a_runs_folder_is_judged_and_its_results_point_to_its_history() {
    let folder = format!("{}/maelstrom-run", env!("CARGO_TARGET_TMPDIR"));
    std::fs::create_dir_all(format!("{folder}/node-logs")).unwrap();
    file("maelstrom-run/history.txt", b"0 :invoke :add 2\n0 :ok :add 2\n1 :invoke :read nil\n1 :ok :read 2\n");
    let judged = run(&["check", "--model", "g-counter", &folder]);
    assert!(out(&judged).starts_with(&format!("{folder}\tconvergent\ttrue\t")), "{}", err(&judged));
    let results = file("maelstrom-run/results.edn", b"{:valid? true}");
    let history = format!("maelstrom-run{}history.edn", std::path::MAIN_SEPARATOR);
    refused(&["check", "--model", "g-counter", &results], &[&history]);
    refused(&["check", "--model", "g-counter", &format!("{folder}/node-logs")], &["history.edn"]);
}

#[test]
fn check_says_what_a_verdict_does_not() {
    let (appended, failed) = ("1 :invoke :txn [[:append 1 5]]\n", "1 :fail :txn [[:append 1 5]]\n");
    let aborted = format!("{appended}{failed}2 :invoke :txn [[:r 1 nil]]\n2 :ok :txn [[:r 1 [5]]]");
    let retyped = "0 :invoke :write 2\n0 :ok :write 2\n1 :invoke :read nil\n1 :ok :read \"2\"";
    let stale =
        "0 :invoke :add 1\n0 :ok :add 1\n1 :invoke :read nil\n1 :ok :read 0\n1 :invoke :read nil\n1 :ok :read 1";
    for (options, history, exit, words) in [
        ("list-append --explain", aborted.as_str(), 1, &["anomaly G1a", "-> aborted"][..]),
        ("list-append", &format!("{appended}{failed}"), 1, &["\tunknown\t", "no operation succeeded"]),
        ("kv", retyped, 0, &["2 was written, but \"2\" came back"]),
        ("rw-register", "0 :invoke :txn [[:r 1 nil]]\n0 :ok :txn [[:r 1 0]]", 1, &["--initial 0"]),
        ("kv --level causal", "0 :invoke :read nil\n0 :ok :read 0", 1, &["--initial 0"]),
        ("counter", stale, 1, &["--level convergent"]),
        ("counter --level convergent", stale, 0, &["\ttrue\t"]),
        ("counter --memory 0", stale, 1, &["\tunknown\t", "raise --memory"]),
    ] {
        let arguments: Vec<&str> = ["check", "-", "--model"].into_iter().chain(options.split(' ')).collect();
        let judged = run_with(&arguments, history.as_bytes());
        let said = out(&judged) + &err(&judged);
        assert!(code(&judged) == exit && words.iter().all(|word| said.contains(word)), "{options}: {said}");
    }
}

#[test]
fn import_says_how_many_lines_were_left_out() {
    let imported = run_with(&["import-shiviz", "-"], b"a {\"a\":1} \nsends\nand more\n");
    assert_eq!(err(&imported), "netsplit: -: left out: 1 line without an event, beginning with line 3\n");
}

#[test]
fn no_cell_of_a_table_is_a_formula() {
    let name = "=1+2.toml";
    let scenario = "protocol = \"raft\"\nuntil = \"100ms\"\n";
    let folder = std::path::PathBuf::from(file(name, scenario.as_bytes())).parent().unwrap().to_owned();
    let mut vary = super::netsplit();
    vary.current_dir(folder).args(["vary", name, "--set", "nodes.server=3", "--seeds", "0..1", "--form", "csv"]);
    let output = vary.output().unwrap();
    assert!(out(&output).lines().skip(1).all(|line| line.starts_with("\"'=1+2.toml\",")), "{}", out(&output));
}

#[test]
fn export_writes_every_format_to_a_file_or_to_standard_output() {
    for (format, word) in [
        ("shiviz", "n1 {\"n1\":1}"),
        ("mermaid", "sequenceDiagram"),
        ("itf", "\"format\":\"ITF\""),
        ("perfetto", "\"traceEvents\""),
        ("svg", "<svg "),
        ("jsonl", "\"event\":0"),
    ] {
        let printed = run(&["export", "raft/leader-crash", "--to", format]);
        assert_eq!(code(&printed), 0, "{format}: {}", err(&printed));
        assert!(out(&printed).contains(word), "{format}");
        let path = file(&format!("exported.{format}"), b"");
        let written = run(&["export", "raft/leader-crash", "--to", format, "-o", &path]);
        assert_eq!((code(&written), out(&written)), (0, String::new()), "{format}");
        assert_eq!(std::fs::read_to_string(&path).unwrap(), out(&printed), "{format}");
    }
    refused(&["export", "raft/leader-crash", "--to", "png"], &["png", "shiviz, mermaid, itf, perfetto, svg, jsonl"]);
    refused(&["export", "raft/leader-crash", "--to", "svg", "--events", "9..3"], &["0..500"]);
    refused(&["export", "raft/leader-crash", "--to", "svg", "-o", "/no/such/folder/x.svg"], &["cannot write /no/such"]);
}

#[test]
fn a_stretch_of_a_run_is_exported_and_what_does_not_fit_is_said() {
    let some = run(&["export", "raft/leader-crash", "--to", "jsonl", "--events", "10..20"]);
    assert_eq!(out(&some).lines().count(), 10 + 2);
    assert_eq!(err(&some), "");
    let long = run(&["export", "raft/leader-crash", "--to", "mermaid", "--until", "8s"]);
    assert_eq!(code(&long), 0);
    assert!(err(&long).contains("has no room for more. For the rest, use --events "), "{}", err(&long));
    assert!(out(&long).contains("more events"));
}

#[test]
fn an_exported_log_is_imported_again() {
    let exported = run(&["export", "raft/leader-crash", "--to", "shiviz"]);
    let events = out(&run(&["run", "raft/leader-crash", "--json"]))
        .lines()
        .filter(|line| line.contains("\"event\":") && line.contains("\"what\":"))
        .count();
    let summary = run_with(&["import-shiviz", "-", "--summary"], &exported.stdout);
    assert_eq!(code(&summary), 0, "{}", err(&summary));
    let line: serde_json::Value = serde_json::from_str(&last_line(&summary)).unwrap();
    assert_eq!(
        (line["execution"].as_str(), line["events"].as_u64(), line["hosts"].as_u64()),
        (Some(""), Some(events as u64), Some(6))
    );
    assert!(line["edges"].as_u64().unwrap() > 100);
    let each = run_with(&["import-shiviz", "-"], &exported.stdout);
    let lines: Vec<serde_json::Value> = out(&each).lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert_eq!((lines.len(), lines[0]["host"].as_str(), lines[0]["own"].as_u64()), (events, Some("n1"), Some(1)));
}

#[test]
fn a_flawed_log_is_refused_with_its_line() {
    let log = file("flawed.log", b"x\na {\"a\":1}\ny\na {\"a\":1}\n");
    refused(&["import-shiviz", &log], &["flawed.log", "line 3", "from 1 (line 1) to 1"]);
    refused(&["import-shiviz", &log, "--parser", "(?<host>a)"], &["no group (?<event>"]);
    refused(&["import-shiviz", "no-such.log"], &["no-such.log"]);
    let gap = run(&["import-shiviz", &file("gap.log", b"x\na {\"a\":1}\ny\na {\"a\":3}\n")]);
    assert_eq!(code(&gap), 0, "a log with missing lines is read");
    assert_eq!(err(&gap), "netsplit: line 3: before this one the log lacks event 2 of \"a\"\n");
    assert!(last_line(&gap).contains("\"marks\":[\"before this one"), "{}", out(&gap));
    // What is no text becomes the sign for that, as when a browser reads the file.
    let odd = file("odd.log", b"caf\xe9\na {\"a\":1}\n");
    assert!(out(&run(&["import-shiviz", &odd])).contains("caf\u{fffd}"));
}

#[test]
fn a_long_timeline_is_read_back_as_a_file_and_as_a_link() {
    let entry = |nth: u64| format!("{{at='{}ns',heal=true}},\n", nth * nth);
    let entries: String = (1..=20_000).map(entry).collect();
    let dense = file("dense.toml", format!("protocol = 'ping'\nuntil = '1s'\ntimeline = [{entries}]").as_bytes());
    let (shown, link) = (out(&run(&["show", &dense])), out(&run(&["link", &dense])));
    let expected = out(&run(&["run", &dense, "--quiet"]));
    for written in [shown.clone().into_bytes(), utf_16(&shown), link.clone().into_bytes()] {
        let again = run(&["run", &file("written", &written), "--quiet"]);
        assert_eq!((code(&again), out(&again)), (0, expected.clone()), "{}", err(&again));
    }
    let mut longer = netsplit_run::link::decode(&link).unwrap();
    longer.interventions.extend(longer.scenario.timeline.last().cloned());
    let shown = run(&["show", &file("longer", netsplit_run::link::encode(&longer).unwrap().as_bytes())]);
    assert!(code(&shown) == 0 && err(&shown).contains("cannot be read back"), "{}", err(&shown));
}

#[test]
fn a_history_may_be_packed_and_a_huge_log_is_refused_unread() {
    use std::io::Write;
    let mut packed = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    packed
        .write_all(b"{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}\n")
        .unwrap();
    let packed = packed.finish().unwrap();
    let whole = crate::run(&["check", "--model", "register", &crate::file("history.edn.gz", &packed)]);
    assert!(crate::out(&whole).contains("linearizable\ttrue"), "{}", crate::err(&whole));
    crate::refused(
        &["check", "--model", "register", &crate::file("cut.edn.gz", &packed[..packed.len() / 2])],
        &["cut.edn.gz"],
    );

    // A file without content takes no room on the disk.
    let log = crate::file("huge.log", b"");
    std::fs::File::options().write(true).open(&log).unwrap().set_len(1_100 << 20).unwrap();
    crate::refused(&["import-shiviz", &log], &["at most 1073741824 bytes"]);
    std::fs::remove_file(log).unwrap();
}
