//! Requests of scripts that take nodes.

use netsplit_protocols::FieldKind::{Node, Nodes, Number};
use netsplit_run::{Session, file};
use std::collections::BTreeSet;

const KINDS: &str = "kind client { }  kind server = 3 { on hello() { } }";

fn text(script: &str, head: &str) -> String {
    format!("until = '1s'\n{head}\n[protocol]\nscript = '''\n{KINDS}\n{script}\n'''")
}

fn played(script: &str, head: &str) -> Box<dyn Session> {
    let mut session = file::open(&text(script, head)).unwrap_or_else(|error| panic!("{script}: {error}"));
    session.advance(session.scenario().until, u32::MAX);
    assert!(session.violations().is_empty(), "{script}: {:?}", session.violations());
    session
}

fn answers(script: &str, head: &str) -> BTreeSet<String> {
    played(script, head).history().into_iter().map(|it| it.answer.expect("an answer").2.to_string()).collect()
}

fn answer(script: &str, given: &str) -> String {
    let head = format!("timeline = [{{ at = '1ms', invoke = 'c1', op.go.p = {given} }}]");
    answers(script, &head).pop_first().expect("an answer")
}

#[test]
fn the_use_of_a_parameter_says_whether_it_takes_nodes() {
    for (body, rest, kind) in [
        ("send hello() to p", "", Node),
        ("if p == me { }", "", Node),
        ("if p in servers { }", "", Node),
        ("for n in nodes { if text(n) == p { } }", "", Node),
        ("voters -= {p}", "disk voters = nodes", Node),
        ("voters += [p]", "disk voters = nodes", Node),
        ("send pass(p) to peers", "disk to_greet = {}  on pass(q) { to_greet += {q}  send hello() to to_greet }", Node),
        ("voters = p", "disk voters = nodes", Nodes),
        ("for n in p { send hello() to n }", "", Nodes),
        ("log += [{new: p}]", "disk log = []  on start { if me in default(log[-1].new, []) { } }", Nodes),
        ("for n in nodes { if text(n) in p { } }", "", Nodes),
        ("send hello() to servers[hash(p) % 3]", "", Number),
        ("let pair = [p, me]  send hello() to pair[1]", "", Number),
        ("owner[p] = me  send hello() to owner[p]", "disk owner = {}", Number),
        ("if same(p, 1) and same(me, me) { }", "function same(a, b) { return a == b }", Number),
        ("log += [p, me]  if log[0] == log[1] { }", "disk log = []", Number),
    ] {
        let session = played(&format!("on request go(p) {{ {body} }}\n{rest}"), "");
        assert_eq!(session.about().ops[0].fields[0].kind, kind, "{body}");
    }
    assert_eq!(played("on request go(p: any) { reply p == me }", "").about().ops[0].fields[0].kind, Number);
}

#[test]
fn a_script_that_looks_a_name_up_itself_gets_the_text() {
    let script = "on request go(p) { let who = p  for n in nodes { if text(n) == p { who = n } }  send hello() to who  reply p != who }";
    assert!(answer(script, "'s2'").contains("true"));
}

#[test]
fn a_handler_and_an_invariant_get_the_nodes_that_a_timeline_names() {
    for (parameter, given, expected) in [
        ("p", "'s2'", "servers[1]"),
        ("p", "['s3', 's1']", "{server, servers[2]}"),
        ("p: node", "'c1'", "client"),
        ("p: [server]", "['s1', 's2', 's3']", "servers"),
        ("p: {server}", "'s1'", "{server}"),
        ("p: {node}", "[]", "{}"),
    ] {
        let script = format!(
            "on request go({parameter}) {{ reply p == {expected} }}
            invariant same {{ for it in asked {{ if it.p != {expected} {{ fail \"differs\" }} }} }}"
        );
        assert!(answer(&script, given).contains("true"), "{parameter} = {given}");
    }
}

#[test]
fn names_that_are_compared_as_texts_and_other_values_arrive_as_they_are() {
    assert!(answer("on request go(p) { reply text(server) == p }", "'s1'").contains("true"));
    assert!(answer("on request go(p) { reply p != server and p == 1 }", "'1'").contains("true"));
}

#[test]
fn a_request_for_no_such_node_is_refused() {
    for (parameter, given) in [("p", "'s4'"), ("p: server", "'c1'"), ("p: node", "1"), ("p: node", "['s1']")] {
        let script = format!("on request go({parameter}) {{ send hello() to p  reply }}");
        assert!(answer(&script, given).contains("refused"), "{parameter} = {given}");
    }
}

#[test]
fn a_workload_draws_every_node_and_set_of_the_right_kind() {
    let drawn = |parameters: &str, body: &str, fields: &str| {
        let head = format!("workload = [{{ at = 'c1', every = '10ms', ops = [{{ go = {{ {fields} }} }}] }}]");
        answers(&format!("on request go({parameters}) {{ send hello() to p  reply {body} }}"), &head).len()
    };
    assert_eq!(drawn("p, q: server", "[p, q]", "p = '{node}', q = '{node}'"), 9);
    assert_eq!(drawn("p: {server}", "p", "p = '{nodes}'"), 7);
}

#[test]
fn a_wrong_type_is_a_mistake() {
    for (script, said) in [
        ("on request go(p: nodes) { }", "`[node]` for a list"),
        ("on tell(p: node) { }", "only the parameters of a request"),
        ("on request get(key: node) { }", "of a store"),
        ("kind a { on request go(p: a) { } }\nkind b { on request go(p: b) { } }", "the same type"),
    ] {
        let error = file::open(&text(script, "")).err().expect("it is refused").to_string();
        assert!(error.contains(said), "{error}");
    }
}
