//! What a client sends, and what it makes of answers.

use crate::body;
use netsplit_maelstrom::{Client, Flaw, Micro, Op, Outcome, Payload, Step, Test, Topology, Workload};

fn sent(step: Option<Step>) -> String {
    match step {
        Some(Step::Send(request)) => request.body.text().to_owned(),
        other => panic!("{other:?}"),
    }
}

/// The outcome of an operation that is answered with these fields.
fn outcome(workload: Workload, op: Op, fields: &str) -> Outcome {
    let (test, mut client) = (Test::new(workload), Client::new(0, 0));
    client.start(&test, op);
    match client.receive(&test, &body(&format!(r#"{{"in_reply_to":1,{fields}}}"#))) {
        Some(Step::Done(outcome)) => outcome,
        other => panic!("{other:?}"),
    }
}

#[test]
fn requests_have_maelstroms_fields() {
    let mut test = Test::new(Workload::Broadcast);
    (test.nodes, test.topology) = (3, Topology::Line);
    for (op, kind, fields) in [
        (Op::Init, "init", r#","node_id":"n1","node_ids":["n0","n1","n2"]"#),
        (Op::Topology, "topology", r#","topology":{"n0":["n1"],"n1":["n0","n2"],"n2":["n1"]}"#),
        (Op::Generate, "generate", ""),
        (Op::Broadcast(4), "broadcast", r#","message":4"#),
        (Op::Insert(4), "add", r#","element":4"#),
        (Op::Add(-4), "add", r#","delta":-4"#),
        (Op::FinalRead, "read", ""),
        (Op::Cas { key: 1, from: 2, to: 3 }, "cas", r#","key":1,"from":2,"to":3"#),
        (Op::Send { key: 1, message: 2 }, "send", r#","key":"1","msg":2"#),
        (Op::Assign([1, 2].into()), "list_committed_offsets", r#","keys":["1","2"]"#),
        (Op::FinalPoll(2), "poll", r#","offsets":{}"#),
        (Op::Txn([Micro::Read(1), Micro::Append(1, 2)].into()), "txn", r#","txn":[["r",1,null],["append",1,2]]"#),
    ] {
        assert_eq!(
            sent(Some(Client::new(0, 1).start(&test, op))),
            format!(r#"{{"type":"{kind}","msg_id":1{fields}}}"#)
        );
    }
}

#[test]
fn only_the_listed_errors_are_definite() {
    let of = |code: &str| outcome(Workload::Echo, Op::Echo(Payload::Hello(1)), &format!(r#""type":"error"{code}"#));
    for code in [1, 10, 11, 12, 14, 20, 21, 22, 30] {
        assert!(matches!(of(&format!(r#","code":{code}"#)), Outcome::Failed(_)), "{code}");
    }
    for code in ["", r#","code":0"#, r#","code":13"#, r#","code":1000"#, r#","code":"11""#] {
        assert!(matches!(of(code), Outcome::Indefinite(_)), "{code}");
    }
    let described = of(r#","code":11,"text":"no leader""#).describe(&Op::Echo(Payload::Hello(1)));
    assert_eq!(described.en, "error 11 (temporarily-unavailable): no leader");
}

#[test]
fn answers_of_the_wrong_shape_are_malformed() {
    let txn = || Op::Txn([Micro::Read(1), Micro::Append(1, 2)].into());
    for (workload, op, fields, flaw) in [
        (Workload::Echo, Op::Echo(Payload::Hello(1)), r#""type":"echo""#, "`type` must be echo_ok"),
        (Workload::UniqueIds, Op::Generate, r#""type":"generate_ok""#, "has no `id`"),
        (Workload::Broadcast, Op::Read, r#""type":"read_ok","value":[]"#, "has no `messages`"),
        (Workload::GSet, Op::Read, r#""type":"read_ok","value":{}"#, "must be like [1, 2]"),
        (Workload::GCounter, Op::Read, r#""type":"read_ok","value":1.5"#, "must be like 7"),
        (Workload::Kafka, Op::Poll, r#""type":"poll_ok","msgs":{"1":[[0,1,2]]}"#, "`msgs` must be like"),
        (Workload::TxnListAppend, txn(), r#""type":"txn_ok","txn":[["r",1,[]]]"#, "must be the request's"),
        (Workload::TxnListAppend, txn(), r#""type":"txn_ok","txn":[["r",1,[]],["append",1,3]]"#, "the request's"),
        (Workload::TxnListAppend, txn(), r#""type":"txn_ok","txn":[["r",1,5],["append",1,2]]"#, "must be like"),
    ] {
        let said = outcome(workload, op.clone(), fields).describe(&op).en;
        assert!(said.starts_with("malformed") && said.contains(flaw), "{said}");
    }
    assert!(outcome(Workload::Broadcast, Op::Read, r#""type":"read_ok","messages":null"#).is_ok());
}

#[test]
fn a_client_waits_for_one_answer_and_ignores_late_ones() {
    let (test, mut client) = (Test::new(Workload::GCounter), Client::new(0, 0));
    client.start(&test, Op::Add(1));
    assert_eq!(client.start(&test, Op::Add(2)), Step::Done(Outcome::Skipped));
    assert_eq!((client.time_out(), client.time_out()), (Some(Outcome::Timeout), None));
    client.start(&test, Op::Add(3));
    assert_eq!(client.receive(&test, &body(r#"{"type":"add_ok","in_reply_to":1}"#)), None);
    let unaddressed = body(r#"{"type":"add_ok"}"#);
    assert_eq!(client.receive(&test, &unaddressed), None);
    assert_eq!(client.time_out(), Some(Outcome::Malformed(unaddressed, Flaw::NoReply)));
}

#[test]
fn a_poll_commits_its_offsets_and_goes_on_only_if_that_succeeds() {
    let (test, mut client) = (Test::new(Workload::Kafka), Client::new(0, 0));
    client.start(&test, Op::Assign([7].into()));
    client.receive(&test, &body(r#"{"type":"list_committed_offsets_ok","in_reply_to":1,"offsets":{}}"#));
    for (id, committed) in [(2, "error"), (4, "commit_offsets_ok")] {
        assert!(sent(Some(client.start(&test, Op::Poll))).ends_with(r#"{"7":0}}"#));
        let polled = body(&format!(r#"{{"type":"poll_ok","in_reply_to":{id},"msgs":{{"7":[[3,1],[9,2]]}}}}"#));
        let commit = format!(r#"{{"type":"commit_offsets","msg_id":{},"offsets":{{"7":9}}}}"#, id + 1);
        assert_eq!(sent(client.receive(&test, &polled)), commit);
        let step = client.receive(&test, &body(&format!(r#"{{"type":"{committed}","in_reply_to":{}}}"#, id + 1)));
        assert_eq!(step == Some(Step::Done(Outcome::Ok(polled))), id == 4);
    }
    assert!(sent(Some(client.start(&test, Op::Poll))).ends_with(r#"{"7":10}}"#));
}

#[test]
fn a_final_poll_ends_although_the_node_invents_messages() {
    let (test, mut client) = (Test::new(Workload::Kafka), Client::new(0, 0));
    client.start(&test, Op::Send { key: 0, message: 0 });
    client.receive(&test, &body(r#"{"type":"send_ok","in_reply_to":1,"offset":2}"#));
    assert!(sent(Some(client.start(&test, Op::FinalPoll(5)))).ends_with(r#"{"0":0}}"#));
    let mut steps = (2..1_000).map(|id| {
        client.receive(&test, &body(&format!(r#"{{"type":"poll_ok","in_reply_to":{id},"msgs":{{"0":[[{id},0]]}}}}"#)))
    });
    let Some(Some(Step::Done(Outcome::Ok(all)))) = steps.find(|step| !matches!(step, Some(Step::Send(_)))) else {
        panic!("it goes on")
    };
    assert!(all.field("msgs").unwrap().starts_with(r#"{"0":[[2,0],[3,0],"#));
}

#[test]
fn only_a_final_read_is_tried_again_after_an_error_and_not_for_ever() {
    for (op, requests) in [(Op::Read, 1), (Op::FinalRead, 9)] {
        let (test, mut client) = (Test::new(Workload::GSet), Client::new(0, 0));
        client.start(&test, op);
        let error = |id| body(&format!(r#"{{"type":"error","code":11,"in_reply_to":{id}}}"#));
        let last = (1..100).find(|id| matches!(client.receive(&test, &error(*id)), Some(Step::Done(_))));
        assert_eq!(last, Some(requests));
    }
}
