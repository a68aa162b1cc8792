//! Logs as ShiViz reads them: what is found in them, and what is wrong with those that are refused.

use netsplit_exchange::shiviz::{CLOCK_FIRST, Disorder, Execution, LogError, Remark, USUAL_PARSER};
use netsplit_exchange::shiviz::{read_file, read_log, read_marked};
use netsplit_sim::causality::{Relation, relation};
use netsplit_sim::{EventId, NodeId};

fn read(text: &str) -> Vec<Execution> {
    read_file(text, None, None).unwrap_or_else(|flaw| panic!("{flaw}"))
}

fn refused(text: &str) -> String {
    read_file(text, None, None).expect_err("it is flawed").to_string()
}

/// The edges between hosts, as host and time of both ends.
fn edges(execution: &Execution) -> Vec<(&str, u32, &str, u32)> {
    let mut edges = Vec::new();
    for (id, event) in (0..).map(EventId).zip(&execution.events) {
        for cause in execution.trace.causes(id).map(|cause| &execution.events[cause.index()]) {
            let name = |host: NodeId| execution.hosts[host.index()].as_str();
            edges.push((name(cause.host), cause.own, name(event.host), event.own));
        }
    }
    edges.retain(|(from, _, to, _)| from != to);
    edges.sort_unstable();
    edges
}

const TWO_TELL_A_THIRD: &str = "\
begins
a {\"a\":1}
tells
a {\"a\":2}
is told and tells
b {\"b\":1, \"a\":2}
is told by both, but b knew of a
c {\"c\":1, \"a\":2, \"b\":1}
goes on
a {\"a\":3}
";

#[test]
fn edges_are_those_that_no_other_implies() {
    let all = read(TWO_TELL_A_THIRD);
    let [one] = all.as_slice() else { panic!("{} executions", all.len()) };
    assert_eq!(one.hosts, ["a", "b", "c"]);
    assert_eq!((one.name.as_str(), one.events.len(), one.edges()), ("", 5, 2));
    assert_eq!(edges(one), [("a", 2, "b", 1), ("b", 1, "c", 1)]);
    assert_eq!(one.events.iter().map(|event| event.line).collect::<Vec<_>>(), [1, 3, 5, 9, 7]);
    assert_eq!(one.events[2].text, "is told and tells");
    assert_eq!(relation(&one.trace, EventId(1), EventId(4)), Relation::Before);
    assert_eq!(relation(&one.trace, EventId(3), EventId(4)), Relation::Concurrent);
}

#[test]
fn an_event_that_hears_of_two_has_two_edges() {
    let log = "x\na {\"a\":1}\ny\nb {\"b\":1}\nz\nc {\"c\":1,\"a\":1,\"b\":1}\n";
    assert_eq!(edges(&read(log)[0]), [("a", 1, "c", 1), ("b", 1, "c", 1)]);
}

#[test]
fn the_order_of_lines_means_nothing() {
    let events: Vec<&str> = TWO_TELL_A_THIRD.split_inclusive("}\n").collect();
    let backwards: String = events.iter().rev().copied().collect();
    let (one, other) = (read(TWO_TELL_A_THIRD), read(&backwards));
    assert_eq!(edges(&one[0]), edges(&other[0]));
    assert_eq!(other[0].hosts, ["a", "c", "b"]);
}

#[test]
fn a_file_may_say_how_it_is_read() {
    let parser = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";
    let log = "a {\"a\":1}\nfirst\nb {\"b\":1}\nsecond\n";
    let file = format!("{parser}\n\n{log}");
    for (text, lines) in [(file.replace('\n', "\r\n"), [3, 5]), (file.clone(), [3, 5])] {
        let all = read(&text);
        assert_eq!(all[0].events.iter().map(|event| event.text.as_str()).collect::<Vec<_>>(), ["first", "second"]);
        assert_eq!(all[0].events.iter().map(|event| event.line).collect::<Vec<_>>(), lines);
    }
    let told = read_file(log, Some(parser), None).expect("it is told how");
    assert_eq!(told[0].events.len(), 2);
    assert_eq!(told[0].events[1].line, 3);
}

#[test]
fn executions_are_divided_and_named() {
    let execution = |name: &str| format!("=== {name} ===\n{TWO_TELL_A_THIRD}");
    let log = format!("{}{}", execution("one"), execution("two"));
    let delimiter = "^=== (?<trace>.*) ===$";
    let all = read_file(&log, None, Some(delimiter)).expect("two executions");
    assert_eq!(
        all.iter().map(|one| (one.name.as_str(), one.events[0].line)).collect::<Vec<_>>(),
        [("one", 2), ("two", 13)]
    );
    let headed = read(&format!("\n=== (?<trace>.*) ===\n{log}"));
    assert_eq!(
        headed.iter().map(|one| (one.name.as_str(), one.events[0].line)).collect::<Vec<_>>(),
        [("one", 4), ("two", 15)]
    );
    let plain = read(&format!("\n---\n{TWO_TELL_A_THIRD}---\n{TWO_TELL_A_THIRD}---\n{TWO_TELL_A_THIRD}"));
    assert_eq!(plain.len(), 3);
    let twice = format!("{}{}", execution("one"), execution("one"));
    let flaw = read_file(&twice, None, Some(delimiter)).expect_err("two of one name");
    assert_eq!(flaw, LogError::NameTwice { line: 13, name: "one".to_owned() });
}

#[test]
fn other_groups_are_fields() {
    let parser = r"\[(?<level>INFO|WARN)\](?: (?<date>\d+))? (?<host>\w+) (?<clock>.*\}) (?<event>.*)";
    let log = "[INFO] 17 a {\"a\" : 1} says x\n[WARN] b {\"b\" : 1} says y\n";
    let all = read_file(log, Some(parser), None).expect("a log");
    assert_eq!(all[0].fields, ["level", "date", "host"]);
    let some = |text: &str| Some(text.to_owned());
    assert_eq!(all[0].events[0].fields, [some("INFO"), some("17"), some("a")]);
    assert_eq!(all[0].events[1].fields, [some("WARN"), None, some("b")]);
}

#[test]
fn clocks_are_read_as_javascript_reads_them() {
    let clocks = [r#"{"a":1,"b":0}"#, r#"{\"a\":2,\"b\":1}"#, r#"{"a":9,"a":3.0,"b":"1"}"#, "{ \"a\" : 4 }"];
    let mut log = "x\nb {\"b\":1}\n".to_owned();
    clocks.iter().for_each(|clock| log.push_str(&format!("y\na {clock}\n")));
    let all = read(&log);
    assert_eq!(edges(&all[0]), [("b", 1, "a", 2)]);
    assert_eq!(all[0].forgetful, [9], "the last one does not know of b any more, which ShiViz does not mind");
}

#[test]
fn what_is_wrong_with_a_clock_is_said_with_its_line() {
    for (log, words) in [
        ("x\na {\"a\":0}", &["line 1", "\"a\"", "has 0", "must be 1"][..]),
        ("x\na {\"a\":1}\ny\na {\"a\":1}", &["line 3", "from 1 (line 1) to 1"]),
        ("x\na {\"b\":1}", &["line 2", "{\"b\":1}", "\"a\"", "no entry"]),
        ("x\na {\"a\":1", &["no vector clocks"]),
        ("x\na {\"a\":}", &["line 2", "{\\\"a\\\":}", "no vector clock"]),
        ("x\na {\"a\":-1}", &["line 2", "-1", "whole number"]),
        ("x\na {\"a\":1.5}", &["line 2", "1.5", "whole number"]),
        ("x\na {\"a\":[1]}", &["line 2", "sequence", "whole number"]),
        ("x\na {\"a\":1,\"b\":1}\ny\nb {\"a\":1,\"b\":1}", &["lines 1 and 3", "before the other"]),
        (
            "2024-05-01T10:00:00Z node=a sends\n2024-05-01T10:00:01Z node=b receives",
            &["line 1", "no vector clocks", "{\"a\":2, \"b\":1}"],
        ),
        ("", &["line 1", "no event"]),
    ] {
        let said = refused(log);
        assert!(words.iter().all(|word| said.contains(word)), "{log:?}: {said}");
    }
}

fn marked(text: &str) -> Execution {
    read_marked(text, None, None).unwrap_or_else(|flaw| panic!("{flaw}")).remove(0)
}

/// The marks of a log, each with its line.
fn marks(log: &str) -> Vec<(u32, String)> {
    marked(log).marks.iter().map(|mark| (mark.line, mark.what.to_string())).collect()
}

#[test]
fn a_clock_that_contradicts_others_is_marked_at_its_line() {
    let future = "start\na {\"a\":1}\nsend\na {\"a\":2}\nreceived from the future\nb {\"a\":5,\"b\":1}\n";
    let [(line, said)] = marks(future).try_into().expect("one mark");
    assert!(line == 5 && said.contains("knows event 5 of \"a\", which had 2"), "{line}: {said}");
    assert_eq!(edges(&marked(future)), [("a", 2, "b", 1)], "what it knew of and the log has came before it");
    let back = "one\na {\"a\":1}\ntwo\na {\"a\":2}\nrecv two\nb {\"a\":2,\"b\":1}\nlost\nb {\"a\":1,\"b\":2}\non\nb {\"a\":1,\"b\":3}\n";
    let [(line, said)] = marks(back).try_into().expect("one mark");
    assert!(line == 7 && said.contains("knows event 1 of \"a\"") && said.contains("knew event 2"), "{line}: {said}");
    assert_eq!(marked(back).forgetful, [7]);
    assert!(marked(back).marks[0].what.is_contradiction());
    let huge = "x\na {\"a\":1}\ny\nb {\"b\":1,\"a\":99999999999999999999}";
    assert_eq!(marks(huge).len(), 1);
}

#[test]
fn a_log_with_missing_lines_is_read_and_says_where() {
    let whole = "one\na {\"a\":1}\ntwo\na {\"a\":2}\nthree\na {\"a\":3}\nhears two\nb {\"a\":2,\"b\":1}\nhears three\nb {\"a\":3,\"b\":2}\n";
    let without_two = whole.replace("two\na {\"a\":2}\n", "");
    assert_eq!(marks(&without_two), [(3, "before this one the log lacks event 2 of \"a\"".to_owned())]);
    assert_eq!(edges(&marked(&without_two)), [("a", 1, "b", 1), ("a", 3, "b", 2)]);
    let later = "five\na {\"a\":5}\nhears four\nb {\"a\":4, \"b\":9}\n";
    assert_eq!(marks(later).iter().map(|(line, _)| *line).collect::<Vec<_>>(), [1, 3]);
    assert_eq!(edges(&marked(later)), []);
    let stranger = "x\na {\"a\":1,\"q\":1}\ny\na {\"a\":2,\"q\":4}";
    let [(line, said)] = marks(stranger).try_into().expect("a host is named once");
    assert!(line == 1 && said.contains("\"q\", of which the log has no event"), "{said}");
}

#[test]
fn a_log_that_is_not_whole_is_refused_unless_marks_are_wanted() {
    let refused = |log| match read_file(log, None, None) {
        Err(LogError::Disorder(disorder)) => disorder,
        other => panic!("{log:?}: {other:?}"),
    };
    let (a, b) = (|| "a".to_owned(), || "b".to_owned());
    let late = "x\na {\"a\":2}\n";
    assert_eq!(refused(late), Disorder::Start { line: 1, host: a(), found: 2 });
    let gap = "x\na {\"a\":1,\"b\":1}\ny\na {\"a\":4,\"b\":1}";
    assert_eq!(refused(gap), Disorder::Step { line: 3, host: a(), before: 1, before_line: 1, found: 4 });
    assert_eq!(refused("x\na {\"a\":1,\"b\":1}"), Disorder::UnknownHost { line: 1, host: b() });
    let beyond = "x\na {\"a\":1,\"b\":3}\ny\nb {\"b\":1}";
    assert_eq!(refused(beyond), Disorder::Beyond { line: 1, host: b(), found: 3, events: 1 });
    for log in [late, gap, beyond] {
        assert!(!marked(log).marks.is_empty(), "{log:?}");
    }
}

#[test]
fn a_log_says_by_itself_where_its_clocks_stand() {
    let clock_first = "alice {\"alice\":1}\nInitialization Complete\nalice {\"alice\":2}\nSending\nbob {\"bob\":1}\nInitialization Complete\nbob {\"alice\":2, \"bob\":2}\nReceiving\n";
    let all = read(clock_first);
    assert_eq!((all[0].events.len(), all[0].hosts.len(), all[0].edges()), (4, 2, 1));
    assert_eq!(all[0].events[3].text, "Receiving");
    let divided = read_file(&format!("== one ==\n{clock_first}"), None, Some("^== (?<trace>.*) ==$")).expect("a log");
    assert_eq!(divided[0].edges(), 1);
}

const GOVECTOR: &str = "a {\"a\":1}\nsends\nb {\"b\":1}\nstarts\nb {\"a\":1, \"b\":2}\nreceives\n";
const TEXTS: [&str; 3] = ["a1 sends", "b1 starts", "b2 receives"];

/// The events of each execution as `a1 sends`, and the remarks.
fn texts(log: &str) -> (Vec<Vec<String>>, Vec<Remark>) {
    let log = read_log(log, None, None).unwrap_or_else(|flaw| panic!("{flaw} in {log}"));
    let texts = |one: &Execution| {
        one.events
            .iter()
            .map(|event| format!("{}{} {}", one.hosts[event.host.index()], event.own, event.text))
            .collect()
    };
    (log.executions.iter().map(texts).collect(), log.remarks)
}

#[test]
fn texts_stay_with_their_clocks() {
    let text_first = "sends\na {\"a\":1}\nstarts\nb {\"b\":1}\nreceives\nb {\"a\":1, \"b\":2}\n";
    let left_out = |first| Remark::LeftOut { lines: 1, first };
    for (log, remarks) in [
        (format!("Run of Monday\n{GOVECTOR}"), vec![left_out(1), Remark::Guessed { clock_first: true }]),
        (format!("{text_first}exit 0\n"), vec![left_out(7), Remark::Guessed { clock_first: false }]),
        (format!("Run of Monday\n\n{GOVECTOR}"), vec![left_out(1)]),
        (format!("Run of Monday\n{text_first}"), vec![left_out(1)]),
        (GOVECTOR.replace("sends\n", "sends\na second line\n"), vec![left_out(3)]),
        (GOVECTOR.replace("2}", "2} "), vec![]),
        (format!("{CLOCK_FIRST}\n\n{}", GOVECTOR.replace("2}", "2}\t")), vec![]),
        (format!("{USUAL_PARSER}\n\n{}", text_first.replace("1}", "1} ")), vec![]),
    ] {
        assert_eq!(texts(&log), (vec![TEXTS.map(String::from).to_vec()], remarks), "{log}");
    }
}

#[test]
fn no_event_vanishes_in_silence() {
    assert_eq!(
        texts("a {\"a\":1}\na {\"a\":2}\nputs {\"x\":1}\na {\"a\":3}\n").0,
        [["a1 ", "a2 puts {\"x\":1}", "a3 "]]
    );
    let misfit = GOVECTOR.replace("2}", "2};");
    assert_eq!(texts(&misfit).1[0], Remark::ClocksLeftOut { lines: 1, first: 5 });
}

#[test]
fn logs_are_read_as_govectors_options_write_them() {
    for stamp in ["", "1767261600000000000 "] {
        let start = |date: &str, lines: &str| {
            let events = lines.lines().map(|line| format!("{}{line}\n", if line.contains('{') { stamp } else { "" }));
            format!("{stamp} \n=== Execution #{date}  ===\n{}", events.collect::<String>())
        };
        let (a, b) = GOVECTOR.split_at(GOVECTOR.find("b {").expect("two hosts"));
        let (once, twice) = (vec![TEXTS.map(String::from).to_vec()], vec![TEXTS.map(String::from).to_vec(); 2]);
        assert_eq!(texts(&start("Mon", GOVECTOR)), (once.clone(), vec![]));
        assert_eq!(texts(&(start("Mon", a) + &start("Mon", b))), (once, vec![]));
        let joined = [start("Mon", a), start("Tue", a), start("Mon", b), start("Wed", b)].concat();
        assert_eq!(texts(&joined), (twice, vec![]));
        assert_eq!((read(&joined)[1].name.as_str(), read(&joined)[1].edges()), ("Tue", 1));
        assert_eq!(read(&joined)[0].fields.contains(&"timestamp".to_owned()), !stamp.is_empty());
        assert_eq!(texts(&[start("Mon", a), start("Tue", a), start("Mon", b)].concat()).1, [Remark::UnevenStarts]);
    }
}

#[test]
fn what_is_wrong_with_a_parser_is_said() {
    let with = |parser| read_file(TWO_TELL_A_THIRD, Some(parser), None).expect_err(parser).to_string();
    assert!(with("(?<event>.*) (?<host>.*)").contains("no group (?<clock>"));
    assert!(with("(?<event>.*").contains("character 1: this ( is not closed"));
    assert!(with(r"(?<event>q)(?<host>.*)(?<clock>.*)").contains("finds no event"));
    assert!(with(r"(?<=x)(?<event>q)(?<host>.*)(?<clock>.*)").contains("looking behind"));
    let flaw = read_file(TWO_TELL_A_THIRD, None, Some("[")).expect_err("no delimiter");
    assert!(flaw.to_string().contains("delimiter \"[\""));
    let slow = format!("(a|a|aa)*(a|aa)*$x|{USUAL_PARSER}");
    let flaw = read_file(&"a".repeat(3_000), Some(&slow), None).expect_err("too slow");
    assert!(flaw.to_string().contains("line 1: gave up"), "{flaw}");
}
