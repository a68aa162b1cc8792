//! Histories in files: what is read, and what is refused, with its place.

use netsplit_histories::formats::{Call, Contents, Format, Mistake, Position, Value, read};
use netsplit_histories::object::{Object, Standard, Unfit};
use netsplit_histories::transactions::Isolation;
use netsplit_histories::verdict::{Budget, Level, Verdict};
use proptest::prelude::*;
use std::path::Path;

const PLENTY: Budget = Budget { steps: 100_000_000, bytes: 1 << 30 };

fn calls(text: &str) -> Vec<Call> {
    read(None, text.as_bytes()).unwrap_or_else(|mistake| panic!("{mistake} in {text}"))
}

fn mistake(format: Option<Format>, text: &str) -> Mistake {
    read(format, text.as_bytes()).expect_err(text)
}

fn verdict(object: Object, level: Level, text: &str) -> Verdict {
    object
        .judge(Standard::Consistency(level), &calls(text), PLENTY, false)
        .unwrap_or_else(|unfit| panic!("{unfit} in {text}"))
}

fn holds(object: Object, text: &str) -> bool {
    matches!(verdict(object, Level::Linearizable, text), Verdict::Holds { .. })
}

/// Without where they are told.
fn told(mut calls: Vec<Call>) -> Vec<Call> {
    calls.iter_mut().for_each(|call| call.at = Position::START);
    calls
}

#[test]
fn known_histories_come_to_what_they_are_known_to_come_to() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/histories");
    let text = |name: &str| std::fs::read_to_string(folder.join(name)).expect(name);
    let mut seen = [0, 0];
    for line in text("EXPECTED.tsv").lines().skip(1) {
        let (name, expected) = line.split_once('\t').expect("two columns");
        let object = if name.ends_with(".log") { Object::Register } else { Object::Kv };
        let found = holds(object, &text(name));
        assert_eq!(found.to_string(), expected, "{name}");
        seen[usize::from(found)] += 1;
    }
    assert!(seen[0] >= 10 && seen[1] >= 4, "{seen:?}");
}

#[test]
fn one_history_in_three_formats_is_one_history() {
    let log = "INFO  jepsen.util - 0\t:invoke\t:write\t1
INFO  jepsen.core - nothing of interest
INFO  jepsen.util - :nemesis\t:info\t:start\tnil
INFO  jepsen.util - 1\t:invoke\t:cas\t[1 2]
INFO  jepsen.util - 0\t:ok\t:write\t1
INFO  jepsen.util - 2\t:invoke\t:read\tnil
INFO  jepsen.util - 2\t:fail\t:read\t:timed-out
INFO  jepsen.util - 1\t:info\t:cas\t:timed-out
INFO  jepsen.util - 3\t:invoke\t:read\tnil
INFO  jepsen.util - 3\t:ok\t:read\t2
";
    let edn = "[{:process 0, :type :invoke, :f :write, :value 1} ; a remark
 #jepsen.history.Op{:process :nemesis :type :info :f :start :value nil}
 {:process 1 :type :invoke :f :cas :value (1 2)} {:process 0, :type :ok, :f :write, :value 1}
 #_{:process 9 :type :ok :f :never}
 {:process 2 :type :invoke :f :read :value nil} {:process 2 :type :fail :f :read :error \"timed\\nout\"}
 {:process 1 :type :info :f :cas :value [1 2] :error [:timed-out #{1 2} 1.5 \\c #inst \"2020\"]}
 {:process 3 :type :invoke :f :read} {:process 3 :type :ok :f :read :value 2}]";
    let lines = r#"
{"process": 0, "type": "invoke", "f": "write", "value": 1}
{"process": 1, "type": "invoke", "f": "cas", "value": [1, 2]}
{"process": 0, "type": "ok", "f": "write", "value": 1}
{"process": 2, "type": "invoke", "f": "read"}
{"process": 2, "type": "fail", "f": "read"}
{"process": 1, "type": "info", "f": "cas"}
{"process": 3, "type": "invoke", "f": "read", "value": null}
{"process": 3, "type": "ok", "f": "read", "value": 2}
"#;
    let expected = told(calls(log));
    assert_eq!(expected.len(), 3);
    assert_eq!(expected[1].answer, None);
    assert_eq!(told(calls(edn)), expected);
    assert_eq!(told(calls(lines)), expected);
    assert!(holds(Object::Register, log));
    assert!(!holds(Object::Register, &log.replace(":read\t2", ":read\tnil")));
}

fn contents(text: &str) -> Contents {
    Contents::read(None, text.as_bytes()).unwrap_or_else(|mistake| panic!("{mistake} in {text}"))
}

const WRITE_THEN_READ: &str = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read 1\n";

#[test]
fn json_is_read_in_lines_in_an_array_and_over_several_lines() {
    let lines = r#"{"process": 0, "type": "invoke", "f": "write", "value": 1}
{"process": 0, "type": "ok", "f": "write", "value": 1}
{"process": 1, "type": "invoke", "f": "read", "value": null}
{"process": 1, "type": "ok", "f": "read", "value": 1}"#;
    let expected = told(calls(WRITE_THEN_READ));
    assert_eq!(told(calls(lines)), expected);
    assert_eq!(told(calls(&format!("\n [ {}\n]\n", lines.replace("}\n", "},\n")))), expected);
    assert_eq!(told(calls(&lines.replace(", ", ",\n  ").replace(": ", ":"))), expected);
    let crab = |written: &str| calls(&lines.replace("\"value\": 1", &format!("\"value\": \"{written}\"")));
    assert_eq!(told(crab("\\ud83e\\udd80")), told(crab("🦀")));
}

#[test]
fn jepsen_logs_are_read_whichever_version_wrote_them() {
    let expected = told(calls(WRITE_THEN_READ));
    for logger in [
        "INFO  jepsen.util - ",
        "INFO\t[jepsen worker 0] jepsen.util: ",
        "2025-01-02 03:04:05,678{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ",
        "2026-07-30 13:35:09,123{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ",
    ] {
        let log: String =
            WRITE_THEN_READ.lines().map(|line| format!("{logger}{}\n", line.replace(' ', "\t"))).collect();
        assert_eq!(told(calls(&log)), expected, "{log}");
        let json: String = WRITE_THEN_READ
            .lines()
            .map(|line| {
                format!("{{\"message\": \"{line}\", \"logger_name\": \"jepsen.print\", \"level\": \"INFO\"}}\n")
            })
            .collect();
        let other = "{\"message\": \"Running\", \"logger_name\": \"jepsen.core\"}\n";
        assert_eq!(told(calls(&format!("{other}{json}"))), expected, "{json}");
    }
}

#[test]
fn a_log_holds_more_than_operations() {
    let log = "2025-01-02 03:04:05,678{GMT}\tINFO\t[main] jepsen.core: Running test:
{:name \"demo\",
 :replicas {0 :up,
            1 :down},
 :generator (jepsen.generator.Mix {:gens [{:type :invoke,
                                           :f :write}
                                          {:type :info,
                                           :f :start,
                                           :value 300}]})}

2025-01-02 03:04:06,100{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:write\t1
2025-01-02 03:04:06,150{GMT}\tINFO\t[jepsen nemesis] jepsen.util: :nemesis\t:info\t:kill\t{\"n1\" :killed}
2025-01-02 03:04:06,200{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:info\t:write\t1\tclojure.lang.ExceptionInfo: can't (
";
    let contents = contents(log);
    assert_eq!((contents.calls.len(), contents.of_nemesis, contents.other_lines), (1, 1, 10));
    assert_eq!(contents.calls[0].answer, None, "the error after the value is no EDN");
    let said =
        "1 operation, 0 failed, 1 never answered; left out: 1 event of the nemesis, 10 lines without an operation";
    assert_eq!(contents.to_string(), said);
}

#[test]
fn clients_may_have_names() {
    let named = r#"{"process": "client-1", "type": "invoke", "f": "write", "value": 1, "node": "n1"}
{"process": "nemesis", "type": "info", "f": "kill", "who": "n1"}
{"process": "client-1", "type": "ok", "f": "write", "value": 1}
{"process": "client-2", "type": "invoke", "f": "read"}
{"process": "client-2", "type": "ok", "f": "read", "value": 7}"#;
    let contents = contents(named);
    assert_eq!((contents.calls.len(), contents.of_nemesis), (2, 1));
    assert_eq!(contents.unused.iter().collect::<Vec<_>>(), ["node"], "fields that are not read are told");
    assert!(!holds(Object::Register, named));
    assert!(holds(Object::Register, &named.replace('7', "1")));
}

#[test]
fn events_are_put_in_order_by_index_or_time_if_all_have_it() {
    let event = |process: u32, kind: &str, function: &str, value: &str, more: &str| {
        format!("{{:process {process} :type :{kind} :f :{function} :value {value} {more}}}\n")
    };
    let history = |field: &str, at: [u32; 4]| {
        let more = at.map(|at| format!(":{field} {at}"));
        event(1, "invoke", "read", "nil", &more[0])
            + &event(1, "ok", "read", "1", &more[1])
            + &event(0, "invoke", "write", "1", &more[2])
            + &event(0, "ok", "write", "1", &more[3])
    };
    for field in ["time", "index"] {
        assert!(holds(Object::Register, &history(field, [30, 40, 10, 20])), "{field}");
        assert!(!holds(Object::Register, &history(field, [1, 2, 3, 4])), "{field}");
        let newest_first: Vec<String> = history(field, [30, 40, 10, 20]).lines().rev().map(str::to_owned).collect();
        assert!(holds(Object::Register, &newest_first.join("\n")), "{field}");
    }
    assert!(holds(Object::Register, &history("time", [20, 30, 10, 20])), "what happens at the same time overlaps");
    assert!(!holds(Object::Register, &history("index", [0, 1, 0, 1])), "indexes that come again say nothing");
    assert!(!holds(Object::Register, &history("other", [30, 40, 10, 20])));
}

#[test]
fn whole_numbers_are_the_same_only_if_every_digit_is() {
    let text = |one: &str, other: &str| {
        format!(
            "{{\"process\": 0, \"f\": \"write\", \"value\": {one}, \"invoked\": 1, \"answered\": 2}}
             {{\"process\": 0, \"f\": \"read\", \"value\": {other}, \"invoked\": 3, \"answered\": 4}}"
        )
    };
    let long = "123456789012345678901234567890";
    assert!(holds(Object::Register, &text(long, long)));
    assert!(!holds(Object::Register, &text(long, "123456789012345678901234567891")));
    assert!(!holds(Object::Register, &text("9007199254740993", "9007199254740992")));
    let edn = |value: &str| format!("{{:process 0 :type :invoke :f :write :value {value}}}");
    assert_eq!(calls(&edn(&format!("{long}N"))), calls(&edn(&format!("+0{long}"))));
    assert_eq!(calls(&edn("7N"))[0].value, Value::Int(7));
    assert_ne!(calls(&edn("7.0"))[0].value, Value::Int(7));
    assert!(holds(Object::Register, &text("7", "7.0")), "JSON has one kind of number");
    assert!(!holds(Object::Register, &text("7", "7.5")));
}

#[test]
fn times_may_be_written_as_tables_and_javascript_write_them() {
    let plain = r#"{"process": 1, "f": "read", "value": null, "invoked": 5, "answered": 20}"#;
    let written = r#"{"process": 1.0, "f": "read", "value": null, "invoked": "5", "answered": 20.0}"#;
    assert_eq!(calls(written), calls(plain));
    let wrong = mistake(None, &plain.replace("20", "\"soon\""));
    assert!(wrong.to_string().contains("`answered` of \"soon\"; expected a whole number"), "{wrong}");
}

#[test]
fn times_may_have_fractions() {
    let stale = |invoked: &str| {
        let write = r#"{"process": 0, "f": "write", "value": 1, "invoked": 1767261600.1, "answered": 1767261600.25}"#;
        format!(r#"{write} {{"process": 1, "f": "read", "invoked": {invoked}, "answered": 1767261601}}"#)
    };
    for (invoked, overlaps) in [("1767261600.125", true), ("1767261600.250000001", false), ("1.7672616003e9", false)] {
        assert_eq!(holds(Object::Register, &stale(invoked)), overlaps, "{invoked}");
    }
}

#[test]
fn comments_and_other_encodings_beside_operations_are_left_out() {
    let json = r#"{"process": 0, "f": "write", "value": 1, "invoked": 1, "answered": 2}"#;
    let edn = "{:process 0 :type :invoke :f :write :value 1} {:process 0 :type :ok :f :write :value 1}";
    for history in [json, edn] {
        for comment in ["# run of Monday", "// {1}"] {
            let commented = contents(&format!("{comment}\n{history}\n{comment}"));
            assert_eq!((told(commented.calls), commented.other_lines), (told(calls(history)), 2));
        }
    }
    let log = [WRITE_THEN_READ.as_bytes(), b"WARN plot \xd5\xd2\xb2\xbb\n"].concat();
    assert_eq!(read(None, log.as_slice()), Ok(calls(WRITE_THEN_READ)));
    let garbled = read(None, &b"0 :invoke :write \"\xd5\xd2\""[..]).expect_err("the value is lost");
    assert!(garbled.found.contains("not UTF-8"), "{garbled}");
}

#[test]
fn a_compare_and_set_may_name_its_key_first() {
    let history =
        |cas: &str| format!("0 :invoke :write [7 1]\n0 :ok :write [7 1]\n0 :invoke :cas {cas}\n0 :ok :cas {cas}");
    assert_eq!(calls(&history("[7 1 2]")), calls(&history("[7 [1 2]]")));
}

#[test]
fn events_need_no_process_if_none_overlap() {
    let (invoke, ok) = ("{:type :invoke :f :write :value 1}\n", "{:type :ok :f :write :value 1}\n");
    let alone = contents(&[invoke, ok, invoke, ok].concat());
    assert!(alone.calls.len() == 2 && alone.to_string().contains("one client's"), "{alone}");
    assert!(mistake(None, &[invoke, invoke].concat()).expected.contains("`process` in every event"));
    let mixed = mistake(None, &[&invoke.replace('{', "{:process 0 "), ok].concat());
    assert_eq!((mixed.at.line, mixed.found.as_str()), (2, "a map without `process`"));
    assert!(mistake(None, "{:stats {:count 3} :valid? true}").expected.contains("history.edn"));
}

#[test]
fn transactions_need_neither_a_name_nor_questions() {
    let only_ok =
        "{:process 0, :type :ok, :f :txn, :value [[:append :x 1]]}\n{:process 1, :type :ok, :value [[:r :x [1]]]}";
    let history = contents(only_ok);
    assert!(history.only_answers && history.needs_questions().is_err());
    let judge = |text: &str, isolation| {
        let contents = contents(text);
        Object::ListAppend.judge(Standard::Isolation(isolation), &contents.calls, PLENTY, false).expect(text)
    };
    assert!(matches!(judge(only_ok, Isolation::Serializable), Verdict::Holds { .. }));
    let unwritten = only_ok.replace("[1]", "[2]");
    assert!(matches!(judge(&unwritten, Isolation::ReadCommitted), Verdict::Fails(_)));
}

#[test]
fn a_history_without_clients_holds() {
    for text in ["[{:process :nemesis, :type :info, :f :kill, :value nil}]", ":nemesis :info :kill nil"] {
        assert_eq!((contents(text).calls.len(), contents(text).of_nemesis), (0, 1));
        for object in Object::ALL {
            for standard in object.standards() {
                let verdict = object.judge(standard, &[], PLENTY, true).expect("nothing is wrong");
                assert!(matches!(verdict, Verdict::Holds { .. }), "{object:?} {standard:?}");
            }
        }
    }
}

#[test]
fn operations_with_their_times_are_put_in_order() {
    let overlapping = r#"{"process": 1, "f": "read", "invoked": 10, "answered": 20, "answer": null}
{"process": 2, "f": "write", "value": "x", "invoked": 0, "answered": 10}
{"process": 3, "f": "write", "value": "y", "invoked": 30}"#;
    assert!(holds(Object::Register, overlapping), "what ends when another begins overlaps it");
    let apart = overlapping.replace("\"answered\": 10", "\"answered\": 9");
    assert!(!holds(Object::Register, &apart));
    assert!(matches!(verdict(Object::Register, Level::Sequential, &apart), Verdict::Holds { .. }));
}

#[test]
fn pairs_of_keys_and_values_are_taken_apart_where_all_are_pairs() {
    let tuples = "{:process 0 :type :invoke :f :write :value [7 1]} {:process 0 :type :ok :f :write :value [7 1]}
{:process 1 :type :invoke :f :read :value [8 nil]} {:process 1 :type :ok :f :read :value [8 nil]}
{:process 1 :type :invoke :f :cas :value [7 [1 2]]} {:process 1 :type :ok :f :cas :value [7 [1 2]]}";
    let split = calls(tuples);
    assert_eq!(
        split.iter().map(|call| call.key.clone()).collect::<Vec<_>>(),
        [7, 8, 7].map(|key| Some(Value::Int(key)))
    );
    assert!(holds(Object::Register, tuples));
    assert!(!holds(Object::Register, &tuples.replace("[8 nil]", "[7 nil]")));
    let plain = calls("{:process 1 :type :invoke :f :cas :value [1 2]}");
    assert_eq!(plain[0].key, None, "two values that are compared and set are no pair");
}

#[test]
fn a_store_that_never_says_that_a_key_is_absent_has_empty_texts() {
    let get = |value: &str| {
        format!("{{:process 0 :type :invoke :f :get :key \"x\"}} {{:process 0 :type :ok :f :get :value {value}}}")
    };
    let appended = "{:process 0 :type :invoke :f :append :key \"x\" :value \"a\"} {:process 0 :type :ok :f :append}";
    assert!(holds(Object::Kv, &format!("{} {appended} {}", get("\"\""), get("\"a\""))));
    assert!(holds(Object::Kv, &format!("{} {appended} {}", get("nil"), get("\"a\""))));
    assert!(!holds(Object::Kv, &format!("{} {appended} {}", get("nil"), get("\"\""))));
    assert!(!holds(Object::Register, &get("\"\"")));
}

#[test]
fn other_objects_have_their_operations() {
    let text = |events: &[(u32, &str, &str, &str)]| -> String {
        let event = |(process, kind, function, value): &(u32, &str, &str, &str)| {
            format!("{{:process {process} :type :{kind} :f :{function} :value {value}}}\n")
        };
        events.iter().map(event).collect()
    };
    let lock = |release: &str| {
        let start = [(0, "invoke", "acquire", "nil"), (0, "ok", "acquire", "nil")];
        text(&[&start[..], &[(1, "invoke", release, "nil"), (1, "ok", release, "nil")]].concat())
    };
    assert!(holds(Object::Lock, &lock("release")) && !holds(Object::Lock, &lock("acquire")));
    let queue = |taken: &str| {
        let start = [(0, "invoke", "enqueue", "1"), (0, "ok", "enqueue", "1"), (0, "invoke", "enqueue", "2")];
        text(&[&start[..], &[(1, "invoke", "dequeue", "nil"), (1, "ok", "dequeue", taken)]].concat())
    };
    assert!(holds(Object::Queue, &queue("1")) && !holds(Object::Queue, &queue("2")));
    let set = |read: &str| {
        let start = [(0, "invoke", "add", "1"), (0, "ok", "add", "1"), (0, "invoke", "add", "2")];
        text(&[&start[..], &[(1, "invoke", "read", "nil"), (1, "ok", "read", read)]].concat())
    };
    assert!(holds(Object::Set, &set("#{2 1}")) && holds(Object::Set, &set("[1]")) && !holds(Object::Set, &set("[2]")));
    let counter = |read: &str| set(read);
    assert!(holds(Object::Counter, &counter("3")) && !holds(Object::Counter, &counter("2")));
}

#[test]
fn what_is_wrong_is_refused_with_its_place() {
    type Case<'a> = (Option<Format>, &'a str, u64, u64, &'a str, &'a str);
    let cases: [Case; 20] = [
        (None, "", 1, 1, "no operation", "a Jepsen log"),
        (None, "{:process 0, :type :invoke, :f :read", 1, 37, "the end of the file", "`}`"),
        (None, "{:process 0\n :type :invoke :f :read]", 2, 24, "`]`", "value"),
        (None, "\n {:process 0 :type :invoke}", 2, 2, "a map", "`f`"),
        (None, "{:process 0 :type :invok :f :read}", 1, 1, ":invok", "invoke, ok, fail, info"),
        (None, "{:process 0.5 :type :invoke :f :read}", 1, 1, "0.5", "a whole number"),
        (None, "{:process 0 :type}", 1, 1, "the key :type without a value", "pairs"),
        (None, "[1]", 1, 2, "1", "a map such as"),
        (None, "[", 1, 2, "the end of the file", "]"),
        (None, "{:process 0 :type :ok :f :read}", 1, 1, "waits for nothing", "an invoke before it"),
        (None, "{\"process\": 0, \"type\": }", 1, 1, "the key \"type\" without a value", "pairs"),
        (Some(Format::JsonLines), "\n7", 2, 1, "7", "a JSON object"),
        (
            None,
            "{\"process\": 0, \"f\": \"read\", \"invoked\": 5, \"answered\": 4}",
            1,
            1,
            "before its question",
            "not less",
        ),
        (None, "{\"process\": 0, \"f\": \"read\"}", 1, 1, "neither `type` nor `invoked`", "one of them"),
        (
            None,
            "INFO jepsen.util - 0 :invoke :read nil\nINFO jepsen.util - 0 :invoke :read nil",
            2,
            20,
            "asking for read",
            "line 1",
        ),
        (None, "INFO jepsen.util - 0 :ivoke :read nil", 1, 20, ":ivoke", "invoke"),
        (None, "0 :invoke :read nil\n0 :ok :write 1", 2, 1, "an answer to write", "one to read"),
        (None, "{\"process\": 0, \"f\": \"read\", \"invoked\": 5, \"end\": 6}", 1, 1, "the field `end`", "answered"),
        (
            None,
            "[{\"process\": 0,\n\"type\": \"invoke\", \"f\": \"\\ud83e\"}]",
            2,
            25,
            "\\ud83e alone",
            "the other half",
        ),
        (None, "what people say\nof a run\n", 1, 1, "no operation", "a Jepsen log"),
    ];
    for (format, text, line, column, found, expected) in cases {
        let mistake = mistake(format, text);
        assert_eq!(mistake.at, Position { line, column }, "{mistake} in {text}");
        assert!(mistake.found.contains(found), "{mistake} in {text}");
        assert!(mistake.expected.contains(expected), "{mistake} in {text}");
    }
    let deep = mistake(None, &"[".repeat(100_000));
    assert!(deep.expected.contains("at most"), "{deep}");
    let bytes = read(Some(Format::Edn), &b"{:f \"\xff\"}"[..]).expect_err("not UTF-8");
    assert!(bytes.found.contains("UTF-8"), "{bytes}");
}

#[test]
fn what_is_none_of_the_objects_operations_is_refused() {
    let judge =
        |object: Object, level, text: &str| object.judge(Standard::Consistency(level), &calls(text), PLENTY, false);
    let push = "\n{:process 0 :type :invoke :f :push :value 1}";
    for object in Object::ALL {
        let judged = object.judge(object.usual_standard(), &calls(push), PLENTY, false);
        let Err(Unfit::Mistake(mistake)) = judged else { panic!("{object:?}") };
        assert_eq!(mistake.at, Position { line: 2, column: 1 });
        assert!(mistake.found.contains("push"), "{mistake}");
    }
    let append = "{:process 0 :type :invoke :f :append :key 1 :value \"1\"}";
    assert_eq!(judge(Object::Kv, Level::Causal, append), Err(Unfit::Append(Level::Causal)));
    let add = "{:process 0 :type :invoke :f :add :value 1}";
    assert_eq!(
        judge(Object::Set, Level::Causal, add),
        Err(Unfit::Standard(Object::Set, Standard::Consistency(Level::Causal)))
    );
    let huge = "{:process 0 :type :invoke :f :add :value 99999999999999999999}";
    assert!(matches!(judge(Object::Counter, Level::Linearizable, huge), Err(Unfit::Mistake(_))));
}

/// Whether transactions can have had an isolation.
fn isolated(object: Object, isolation: Isolation, text: &str) -> bool {
    let calls = netsplit_histories::formats::read_all(None, text.as_bytes()).expect(text);
    let verdict = object.judge(Standard::Isolation(isolation), &calls, PLENTY, false).expect(text);
    matches!(verdict, Verdict::Holds { .. })
}

#[test]
fn transactions_are_read_with_those_that_were_aborted() {
    let text = |end: &str| {
        format!(
            "{{:process 0 :type :invoke :f :txn :value [[:append x 1]]}} {{:process 0 :type {end} :f :txn :value [[:append x 1]]}}
             {{:process 1 :type :invoke :f :txn :value [[:r x nil]]}} {{:process 1 :type :ok :f :txn :value [[:r x [1]]]}}"
        )
    };
    assert!(isolated(Object::ListAppend, Isolation::StrictSerializable, &text(":ok")));
    assert!(isolated(Object::ListAppend, Isolation::StrictSerializable, &text(":info")));
    assert!(!isolated(Object::ListAppend, Isolation::ReadCommitted, &text(":fail")));
    let skew = "{:process 0 :type :invoke :f :txn :value [[:r x nil] [:w y 1]]} {:process 1 :type :invoke :f :txn :value [[:r y nil] [:w x 1]]}
                {:process 0 :type :ok :f :txn :value [[:r x nil] [:w y 1]]} {:process 1 :type :ok :f :txn :value [[:r y nil] [:w x 1]]}";
    assert!(isolated(Object::RwRegister, Isolation::SnapshotIsolation, skew));
    assert!(!isolated(Object::RwRegister, Isolation::Serializable, skew));
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 5_000, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn nothing_that_is_read_makes_it_panic(text in "[\\[\\](){}#:;\"\\\\a-f0-9 \n\t.,_^-]{0,60}") {
        for format in [None, Some(Format::Jepsen), Some(Format::Edn), Some(Format::JsonLines)] {
            let _ = read(format, text.as_bytes());
        }
    }

    #[test]
    fn a_history_with_something_else_in_it_is_read_or_refused(at in 0..7_000usize, byte: u8) {
        let mut text = include_bytes!("histories/c01-ok.txt").to_vec();
        let at = at % text.len();
        text[at] = byte;
        if let Ok(calls) = read(None, text.as_slice()) {
            let _ = Object::Kv.judge(Object::Kv.usual_standard(), &calls, Budget { steps: 10_000, bytes: 1 << 20 }, true);
        }
    }
}
