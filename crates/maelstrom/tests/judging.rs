//! Verdicts and figures of small histories.

use crate::body;
use netsplit_maelstrom::{
    Address, Moment, Op, Outcome, Record, ServiceKind, Statistics, Test, Traffic, Workload, judge,
};

pub fn ok(fields: &str) -> Outcome {
    Outcome::Ok(body(&format!("{{{fields}}}")))
}

pub fn error(code: u32) -> Outcome {
    Outcome::Failed(body(&format!(r#"{{"code":{code}}}"#)))
}

/// Operations of client 0, one every 10 ms; each takes 1 ms.
pub fn history(operations: impl IntoIterator<Item = (Op, Outcome)>) -> Vec<Record> {
    let moment = |at| Moment { order: at, at: at * 1_000 };
    let record = |(at, (op, outcome)): (u64, _)| Record {
        client: 0,
        op,
        invoked: moment(10 * at),
        completed: Some((moment(10 * at + 1), outcome)),
    };
    (0..).zip(operations).map(record).collect()
}

/// "holds", the reason why that is unknown, or the anomaly with its operations.
pub fn verdict(test: &Test, operations: impl IntoIterator<Item = (Op, Outcome)>) -> String {
    let report = judge(test, &history(operations));
    assert_eq!(report.findings.iter().map(|finding| finding.property).collect::<Vec<_>>(), test.properties());
    match (report.failure(), report.holds()) {
        (Some(finding), _) => format!("{} {:?}", finding.anomaly.unwrap(), finding.operations),
        (None, Some(true)) => "holds".to_owned(),
        _ => report.findings.iter().find(|finding| finding.holds.is_none()).unwrap().sentence.en.clone(),
    }
}

#[test]
fn a_run_in_which_nothing_succeeded_does_not_pass() {
    for workload in Workload::ALL {
        let test = Test::new(workload);
        assert_eq!(verdict(&test, []), "no operation succeeded");
        for outcome in [Outcome::Timeout, error(11), error(20)] {
            let schedule = test.schedule(&mut crate::random(1));
            let said = verdict(&test, schedule.into_iter().map(|planned| (planned.op, outcome.clone())));
            assert!(said.starts_with("no ") && said.contains("succeeded"), "{workload:?}: {said}");
        }
    }
    let only_reads = [(Op::Add(1), error(10)), (Op::FinalRead, ok(r#""value":0"#))];
    let said = verdict(&Test::new(Workload::GCounter), only_reads);
    assert_eq!(said, "no add succeeded; the first ended with error 10 (not-supported)");
}

#[test]
fn one_node_does_not_converge_for_the_others() {
    let read = || (Op::FinalRead, ok(r#""value":1"#));
    let mut records = history([(Op::Add(1), ok("")), read(), (Op::FinalRead, Outcome::Timeout), read()]);
    (records[2].client, records[3].client, records[3].completed) = (1, 2, None);
    let report = judge(&Test::new(Workload::GCounter), &records);
    assert_eq!((report.holds(), &*report.findings[2].sentence.en), (None, "no final read succeeded at n1, n2"));
}

#[test]
fn a_failed_set_up_fails_the_test() {
    assert_eq!(verdict(&Test::new(Workload::Echo), [(Op::Init, Outcome::Timeout)]), "set-up-failed [0]");
}

#[test]
fn only_final_reads_of_a_set_must_have_what_was_acknowledged_or_seen() {
    let test = Test::new(Workload::Broadcast);
    let beginning = [
        (Op::Init, ok("")),
        (Op::Broadcast(9), Outcome::Skipped),
        (Op::Broadcast(0), ok("")),
        (Op::Broadcast(1), Outcome::Timeout),
        (Op::Broadcast(2), Outcome::Timeout),
        (Op::Read, ok(r#""messages":[1]"#)),
    ];
    let early = (Op::Read, ok(r#""messages":[]"#));
    assert_eq!(verdict(&test, beginning.clone().into_iter().chain([early])), "no final read was made");
    for (last, expected) in [
        ("[1,0]", "holds"),
        ("[0,1,2]", "holds"),
        ("[1]", "lost-write [2, 6]"),
        ("[0]", "lost-write [5, 6]"),
        ("null", "lost-write [2, 6]"),
        ("[0,1,9]", "thin-air [6]"),
        (r#"["0",1]"#, "wrong-type [2, 6]"),
    ] {
        let last = (Op::FinalRead, ok(&format!(r#""messages":{last}"#)));
        assert_eq!(verdict(&test, beginning.clone().into_iter().chain([last])), expected);
    }
}

#[test]
fn an_indefinite_write_may_happen_and_a_failed_one_may_not() {
    let test = Test::new(Workload::LinKv);
    let (write, get) = (|value| Op::Write { key: 0, value }, || Op::Get { key: 0 });
    let after = |outcome, read| {
        let first = [(write(1), ok("")), (write(2), outcome), (get(), ok(r#""value":1"#))];
        verdict(&test, first.into_iter().chain([(get(), read), (write(3), ok(""))]))
    };
    assert_eq!(after(Outcome::Timeout, ok(r#""value":2"#)), "holds");
    assert_eq!(after(error(14), ok(r#""value":2"#)), "thin-air [1, 3]");
    assert_eq!(after(error(14), error(11)), "holds");
    assert!(after(error(14), error(20)).starts_with("stale-read"));
}

#[test]
fn a_cas_may_say_that_the_value_is_another_only_if_it_is() {
    let with = |from, code| {
        let cas = |from| Op::Cas { key: 0, from, to: 1 };
        let beginning =
            [(Op::Write { key: 0, value: 1 }, ok("")), (cas(1), ok("")), (Op::Get { key: 0 }, ok(r#""value":1"#))];
        verdict(&Test::new(Workload::LinKv), beginning.into_iter().chain([(cas(from), error(code))]))
    };
    assert_eq!([with(2, 22), with(1, 11), with(1, 30)], ["holds"; 3]);
    assert!(with(1, 22).starts_with("not-linearizable") && with(1, 20).starts_with("not-linearizable"));
}

#[test]
fn no_read_of_a_set_may_have_what_nobody_added() {
    let read = |op, value: &str| (op, ok(&format!(r#""value":{value}"#)));
    for (early, expected) in [("[]", "holds"), ("[5,5]", "holds"), ("[4,5]", "thin-air [1]"), ("[6]", "thin-air [1]")] {
        let history = [(Op::Insert(5), ok("")), read(Op::Read, early), read(Op::FinalRead, "[5]")];
        assert_eq!(verdict(&Test::new(Workload::GSet), history), expected);
    }
}

#[test]
fn no_read_of_a_set_may_have_what_was_refused_or_is_added_later() {
    let (test, read) = (Test::new(Workload::GSet), || (Op::Read, ok(r#""value":[5]"#)));
    assert_eq!(verdict(&test, [read(), (Op::Insert(5), ok(""))]), "future-read [0, 1]");
    assert_eq!(verdict(&test, [(Op::Insert(5), error(11)), read()]), "thin-air [0, 1]");
}

#[test]
fn only_a_fault_excuses_updates_that_have_stopped_working() {
    let mut test = Test::new(Workload::GCounter);
    let read = |op| (op, ok(r#""value":1"#));
    let hanging = std::iter::repeat_n([(Op::Add(1), Outcome::Timeout), read(Op::Read)], 5).flatten();
    let history: Vec<_> = [(Op::Add(1), ok(""))].into_iter().chain(hanging).chain([read(Op::FinalRead)]).collect();
    assert_eq!(verdict(&test, history.clone()), "add did not succeed the last 5 times; the first ended with timeout");
    test.repairs = vec![100_000];
    assert_eq!(verdict(&test, history), "holds");
}

#[test]
fn one_node_does_not_answer_for_a_silent_one() {
    let write = |outcome| (Op::Write { key: 0, value: 1 }, outcome);
    let mut records = history([ok(""), Outcome::Timeout, ok(""), Outcome::Timeout, ok("")].map(write));
    (records[1].client, records[3].client) = (1, 1);
    let report = judge(&Test::new(Workload::LinKv), &records);
    assert_eq!((report.holds(), &*report.findings[2].sentence.en), (None, "n1 answered none of its last requests"));
}

#[test]
fn a_verdict_needs_more_than_a_few_lucky_operations() {
    let with = |served: usize, of: usize| {
        let outcome = |nth: usize| if nth >= of - served { ok(&format!(r#""id":{nth}"#)) } else { error(11) };
        verdict(&Test::new(Workload::UniqueIds), (0..of).map(|nth| (Op::Generate, outcome(nth))))
    };
    assert_eq!([with(3, 3), with(3, 30), with(10, 1_000)], ["holds"; 3]);
    assert_eq!(with(9, 100), "generate succeeded only 9 of 100 times");
    assert!(with(2, 2).starts_with("too few operations"));
    assert_eq!(with(2, 5), "too few operations succeeded for a verdict: 2");
    let slow = [ok(r#""id":1"#), Outcome::Skipped, ok(r#""id":2"#)].map(|outcome| (Op::Generate, outcome));
    assert_eq!(verdict(&Test::new(Workload::UniqueIds), slow), "holds");
}

#[test]
fn the_final_polls_must_return_every_acknowledged_message() {
    let test = Test::new(Workload::Kafka);
    let send = |message| (Op::Send { key: 0, message }, ok(&format!(r#""offset":{message}"#)));
    let first = || ok(r#""msgs":{"0":[[1,1]]}"#);
    let with = |last| verdict(&test, [send(1), send(2), (Op::Poll, first()), (Op::FinalPoll(1), last)]);
    assert_eq!(with(ok(r#""msgs":{"0":[[1,1],[2,2]]}"#)), "holds");
    assert_eq!(with(first()), "unseen [1, 3]");
    assert_eq!(with(ok(r#""msgs":{}"#)), "unseen [0, 3]");
    assert_eq!(with(Outcome::Timeout), "no final read succeeded at n0");
}

#[test]
fn availability_is_a_share_of_the_operations_that_were_begun() {
    let mut test = Test::new(Workload::UniqueIds);
    let outcomes = [ok(r#""id":1"#), Outcome::Timeout, Outcome::Skipped, ok(r#""id":"1""#), error(11), ok(r#""id":2"#)];
    for (least, expected) in [(None, "holds"), (Some(600_000), "holds"), (Some(600_001), "unavailable [1, 4]")] {
        test.availability = least;
        assert_eq!(verdict(&test, outcomes.clone().map(|outcome| (Op::Generate, outcome))), expected);
    }
}

#[test]
fn stable_latency_runs_from_the_acknowledgement_to_the_last_read_without_the_element() {
    let read = |messages: &str| (Op::Read, ok(&format!(r#""messages":{messages}"#)));
    let add = |element| (Op::Broadcast(element), ok(""));
    // Element 0 is acknowledged at 1 ms and missed at 50 ms, 1 at 11 ms and 30 ms, 2 is never missed, and 3 is lost.
    let reads = [read("[2,0]"), read("[1,0,2]"), read("[1,2]"), add(3), read("[0,1,2]")];
    let records = history([add(0), add(1), add(2)].into_iter().chain(reads));
    let mut traffic = Traffic::default();
    for dest in [Address::Client(0), Address::Node(1), Address::Service(ServiceKind::SeqKv)] {
        traffic.count(Address::Node(0), dest);
    }
    let lines = Statistics::of(&Test::new(Workload::Broadcast), &records, traffic).lines();
    assert_eq!(
        lines.iter().map(|line| line.en.as_str()).collect::<Vec<_>>(),
        [
            "operations: 8 (8 ok, 0 failed, 0 indefinite)",
            "messages per operation: 0.25 between servers, 0.38 in all",
            "latency of operations: median 1 ms, 95% 1 ms, 99% 1 ms, maximum 1 ms",
            "stable latency: median 19 ms, 95% 49 ms, 99% 49 ms, maximum 49 ms",
        ]
    );
}
