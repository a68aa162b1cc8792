//! Runs from a given start.

use netsplit_analysis::Conclusion;
use netsplit_histories::verdict::Level;
use netsplit_run::edit::{Change, edit};
use netsplit_run::start_table::{form, start_of};
use netsplit_run::{Scenario, Session, file, gallery};
use netsplit_sim::NodeId;
use serde_json::{Value, json};

const COUNTER: &str = "[protocol]\nscript = '''\ndisk count = 0\ndisk next = count + 1\ndisk seen = {}\n\
    invariant small { for node in nodes { if node.up and node.count > 9 { fail \"counts too far\" at node } } }\n'''";

fn played(text: &str) -> Box<dyn Session> {
    let mut session = file::open(text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let until = session.scenario().until;
    session.advance(until, u32::MAX);
    session
}

fn disk(session: &dyn Session, node: u16) -> Value {
    session.state(NodeId(node)).expect("there is such a node").durable
}

fn answers(session: &dyn Session) -> Vec<Value> {
    session.history().into_iter().filter_map(|op| Some(op.answer?.2)).collect()
}

fn holds(session: &dyn Session) {
    let conclusion = Conclusion::of(session);
    assert!(conclusion.holds() == Some(true) && conclusion.broken_assumptions().is_empty(), "{conclusion}");
}

fn terms(session: &dyn Session, node: u16) -> Vec<u64> {
    let log = disk(session, node)["log"].clone();
    let entries = log.as_array().or(log["entries"].as_array()).expect("a log lists its entries");
    entries.iter().filter_map(|entry| entry["term"].as_u64()).collect()
}

#[test]
fn of_five_given_logs_only_three_can_win() {
    let start = "n1.log = '111'\nn2.log = '1 1'\nn3.log = [1, 2]\nn4.log = 1\nn5.log = '1, 2, 2'";
    let wins = |name: &&str| {
        let session = played(&format!(
            "protocol = 'raft'\nuntil = '100ms'\ntimeline = [{{ at = '1ms', fire = '{name}' }}]\n[start]\n{start}"
        ));
        holds(&*session);
        assert_eq!(disk(&*session, 3)["currentTerm"], 3, "an empty term is the highest in any log");
        session.nodes().iter().any(|node| node.face.as_ref().is_some_and(|face| face.role == "leader"))
    };
    assert_eq!(Vec::from_iter(["n1", "n2", "n3", "n4", "n5"].into_iter().filter(wins)), ["n1", "n3", "n5"]);
}

#[test]
fn the_leader_of_figure_7_brings_all_logs_into_line() {
    let session = played(&file::print(&gallery::find("raft/figure-7").expect("it is in the gallery")));
    holds(&*session);
    for node in 0..7 {
        assert_eq!(terms(&*session, node), [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8]);
    }
}

#[test]
fn a_lost_disk_does_not_bring_the_start_back() {
    let lost = |fault| {
        format!("until = '3ms'\ntimeline = [{{ at = '1ms', {fault} = 'n1' }}, {{ at = '2ms', restart = 'n1' }}]")
    };
    for (fault, log, count) in [("crash", vec![1, 2], 5), ("wipe", vec![], 0)] {
        let raft = played(&format!("protocol = 'raft-kv'\n{}\nstart.n1.log = '1 2'", lost(fault)));
        assert_eq!(terms(&*raft, 0), log);
        let script = played(&format!("{}\n{COUNTER}\n[start]\nn1.count = 5", lost(fault)));
        assert_eq!(disk(&*script, 0)["count"], count);
        assert_eq!(disk(&*script, 0)["next"], count + 1, "a variable without a cell gets its first value");
    }
}

#[test]
fn paxos_takes_over_the_value_of_the_highest_given_ballot() {
    let session = played(
        "protocol = 'paxos'\ntimeline = [{ at = '1ms', crash = 'n1' }, { at = '2ms', invoke = 'n3', op.propose.value = 'C' }]
         [start]\nn1.accepted = '1 A'\nn2 = { promised = 2.2, accepted = '(2.2, B)' }",
    );
    holds(&*session);
    assert_eq!(answers(&*session), [json!({ "chosen": "B" })]);
}

#[test]
fn a_quorum_read_returns_the_newest_given_version_and_a_write_replaces_it() {
    for order in ["versions", "timestamps"] {
        let session = played(&format!(
            "protocol = 'quorum-kv'\nnodes.node = 5\nconfig = {{ replicas = 5, read = 4, write = 2, order = '{order}' }}
             timeline = [{{ at = '1ms', invoke = 'c1', op.get.key = 'x' }},
                         {{ at = '1s', invoke = 'c2', op.put = {{ key = 'x', value = 'C' }} }},
                         {{ at = '2s', invoke = 'c1', op.get.key = 'x' }}]
             [start]\nn1 = {{ value = 'B', version = 2 }}\nn2.value = 'B'\nn3 = {{ value = 'A', version = 1 }}"
        ));
        holds(&*session);
        assert_eq!(answers(&*session), [json!({ "value": "B" }), json!("ok"), json!({ "value": "C" })]);
        assert_eq!(session.judged(Level::Linearizable).and_then(|it| it.holds()), Some(true), "nobody put B");
        let varied: Vec<_> = form(session.scenario()).varied.into_iter().map(|it| it.current).collect();
        assert_eq!(varied, [5, 4, 2]);
    }
}

#[test]
fn a_script_that_answers_from_its_start_gets_no_verdict() {
    let store = |answer: &str| {
        played(&format!(
            "until = \"200ms\"\nnodes.node = 1\nstart.n1.held = '\"given\"'\n\
             timeline = [{{ at = \"10ms\", invoke = \"n1\", op.get.key = \"x\" }}]\n\
             [protocol]\nscript = '''\ndisk held = \"old\"\non request put(key, value) {{ held = value  reply \"done\" }}\n\
             on request get(key) {{ reply {answer} }}\npromise linearizable\n'''"
        ))
    };
    // The check cannot tell the right variable from a wrong one, so not even `held` gets a green verdict.
    for answer in ["held", "\"rubbish\"", "\"give\"", "none"] {
        assert_eq!(Conclusion::of(&*store(answer)).holds(), None, "{answer}");
    }
}

#[test]
fn a_key_that_is_found_in_two_first_states_has_no_verdict() {
    let store = |second: &str| {
        played(&format!(
            "protocol = 'quorum-kv'\nnodes.node = 2\nconfig = {{ replicas = 2, read = 1, write = 1, compare = '0s' }}
             expect = [{{ linearizable = true }}]
             timeline = [{{ at = '1ms', partition = [['n1', 'c1'], ['n2', 'c2']] }},
                         {{ at = '2ms', invoke = 'c1', op.get.key = 'x' }},
                         {{ at = '1s', invoke = 'c2', op.get.key = 'x' }}]
             [start]\nn1.value = 'A'\nn2.value = '{second}'"
        ))
    };
    holds(&*store("A"));
    let conclusion = Conclusion::of(&*store("B"));
    assert!(conclusion.holds().is_none() && conclusion.to_string().contains("what x held at first"), "{conclusion}");
}

#[test]
fn a_given_value_that_is_read_after_a_write_is_still_stale() {
    let session = played(
        "protocol = 'quorum-kv'\nnodes.node = 2\nconfig = { replicas = 2, read = 1, write = 1, compare = '0s' }
         timeline = [{ at = '1ms', partition = [['n1', 'c1'], ['n2', 'c2']] },
                     { at = '2ms', invoke = 'c1', op.put = { key = 'x', value = 'B' } },
                     { at = '1s', invoke = 'c2', op.get.key = 'x' }]
         [start]\nn1.value = 'A'\nn2.value = 'A'",
    );
    assert_eq!(answers(&*session), [json!("ok"), json!({ "value": "A" })]);
    assert_eq!(session.judged(Level::Linearizable).and_then(|it| it.holds()), Some(false));
}

#[test]
fn two_phase_commit_recovers_from_what_is_logged() {
    for (coordinator, read) in [("commit", json!({ "value": "1" })), ("abort", json!("absent")), ("-", json!("absent"))]
    {
        let session = played(&format!(
            "protocol = 'two-phase-commit'\ntimeline = [{{ at = '1s', invoke = 'p3', op.read.key = 'x' }}]
             [start]\nc1.log = '{coordinator}'\np1.log = 'prepared'\np2.log = 'yes'\np3.log = 'prepared'"
        ));
        holds(&*session);
        assert_eq!(answers(&*session), [read]);
    }
}

#[test]
fn chord_finds_the_owner_in_the_ring_of_its_paper() {
    let rows = (1..).zip([1, 8, 14, 21, 32, 38, 42, 48, 51, 56]).map(|(nth, id)| format!("n{nth}.id = {id}\n"));
    let session = played(&format!(
        "protocol = 'chord'\nnodes.node = 10\ntimeline = [{{ at = '2s', invoke = 'n2', op.lookup.key = 54 }}]
         [start]\nbits = 6\n{}",
        String::from_iter(rows)
    ));
    holds(&*session);
    assert_eq!(answers(&*session), [json!({ "value": { "owner": "n10", "hops": 2 } })]);
}

#[test]
fn a_wrong_cell_is_told_with_its_line() {
    let long = format!("n1.log = '{}'", "1 ".repeat(300));
    for (protocol, row, said) in [
        ("raft", "n2.log = '1 3 2'", "term 2 comes after term 3"),
        ("raft", "n2.log = '1 x'", "\"x\" is not a whole number"),
        ("raft", "n2 = { log = '1 2', term = 1 }", "its term is at least 2"),
        ("raft", "n2 = { term = 1, vote = 'c1' }", "no server \"c1\""),
        ("raft", "n2.logs = '1'", "no column `logs`: write log, term, vote"),
        ("raft", "n2 = '1 1'", "write n2 = { log = ... }"),
        ("raft", "n9.log = '1'", "n1 to n5"),
        ("raft", "c1.log = '1'", "a client has no row"),
        ("raft", &long, "at most 400 characters"),
        ("paxos", "n1 = { promised = 1, accepted = '2 A' }", "promised at least 2.1"),
        ("paxos", "n1.accepted = 'A'", "a ballot and a value"),
        ("paxos", "n1.promised = '2.7'", "from 1 to 3"),
        ("quorum-kv", "n1.version = 2", "needs a value"),
        ("two-phase-commit", "c1.log = 'prepared'", "a coordinator logs"),
        ("chord", "bits = 1", "too few"),
        ("chord", "n2.id = 0", "must ascend"),
        ("gossip", "n1.value = 1", "cannot be set"),
    ] {
        let error = file::parse(&format!("protocol = '{protocol}'\n[start]\n{row}")).expect_err(row);
        assert!(error.line == 3 && error.message.contains(said), "{row}: {error}");
    }
    for (row, said) in [("n1.count = 'many'", "a whole number"), ("n1.seen = '{{{'", "a map or a set")] {
        let error = file::parse(&format!("{COUNTER}\n[start]\n{row}")).expect_err(row);
        assert!(error.message.contains(said), "{row}: {error}");
    }
}

#[test]
fn a_start_that_breaks_an_invariant_says_which() {
    for (head, rows, invariant) in [
        ("protocol = 'raft'", "n1.log = '1 3'\nn2.log = '2 3'", "log-matching"),
        ("protocol = 'paxos'", "n1.accepted = '1 A'\nn2.accepted = '1 A'\nn3.accepted = '2 B'", "chosen-stays-chosen"),
        ("protocol = 'two-phase-commit'", "c1.log = 'commit'\np1.log = 'prepared'", "commit-needs-every-yes"),
        (COUNTER, "n2.count = 10", "small"),
    ] {
        let conclusion = Conclusion::of(&*played(&format!("{head}\n[start]\n{rows}")));
        assert!(conclusion.is_excused() && conclusion.holds().is_none(), "{conclusion}");
        assert!(conclusion.to_string().ends_with(&format!("it already breaks {invariant}.")), "{conclusion}");
    }
}

#[test]
fn a_later_failure_says_that_the_start_was_given() {
    // No majority has promised ballot 5, so n3 gets B chosen in a lower one.
    let text = "protocol = 'paxos'\ntimeline = [{ at = '1ms', crash = 'n1' }, { at = '2ms', invoke = 'n3', op.propose.value = 'B' }]
                [start]\nn1.accepted = '5 A'\nn2.promised = '-'\nn3.promised = '-'";
    let conclusion = Conclusion::of(&*played(text));
    assert!(conclusion.is_excused() && !conclusion.is_excused_by_move(), "{conclusion}");
    assert!(conclusion.to_string().contains("may be unable to reach it"), "{conclusion}");
    assert_eq!(Conclusion::of(&*played(&format!("bugs = ['own-value']\n{text}"))).holds(), Some(false));
}

#[test]
fn the_table_moves_with_its_nodes() {
    let text =
        "protocol = 'raft'\n[start]\nn1 = { term = 2, vote = 'n2' }\nn2.log = '1'\nn3 = { log = '1 2', vote = 'n4' }";
    let rows = |scenario: &Scenario| {
        let start = start_of(scenario);
        Vec::from_iter(
            start.cells().map(|(node, column, text)| format!("{} {column} {text}", node.map_or(9, |it| it.0))),
        )
    };
    let scenario = file::parse(text).expect("it is right");
    assert_eq!(file::parse(&file::print(&scenario)).as_ref(), Ok(&scenario));
    let changed = |change| edit(&scenario, &change).expect("it is a change").scenario;
    assert_eq!(rows(&changed(Change::Add { part: 0, beside: None })), rows(&scenario));
    assert_eq!(rows(&changed(Change::Remove(NodeId(1)))), ["0 term 2", "1 log 1 2", "1 vote n3"]);
}

#[test]
fn a_lesson_can_give_its_start() {
    let text = "title = 'Logs'\nabout = 'Logs'\nminutes = 1\n[scenario]\nprotocol = 'raft'\nstart.n1.log = '1 2'\n[[step]]\ntext = 'Look.'";
    let lesson = file::lesson(text).unwrap_or_else(|error| panic!("{error}"));
    assert_eq!(start_of(&lesson.scenario).get(Some(NodeId(0)), "log"), "1 2");
}
