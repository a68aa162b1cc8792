//! What the picture shows of a script.

use crate::lab::Lab;
use netsplit_common::any::AnyWorld;
use netsplit_script::{Answer, Request, Script, Value};
use netsplit_sim::card::{RowKind, text};
use netsplit_sim::{Intervention, NodeId, Protocol};

const STORE: &str = r#"
disk values = {}
disk log = []
memory role = "backup"
memory heard = {}
show role, heard, values
on request put(key, value) {
    values[key] = value
    log += [value]
    send copy(7, key, value, true) to peers
    reply
}
on copy(round, key, value, ok) from sender {
    values[key] = value
    heard[sender] = true
}
"#;

fn card(lab: &Lab, node: u16) -> netsplit_sim::card::Card {
    AnyWorld::card(lab.0.world(), NodeId(node)).expect("a script has a card")
}

#[test]
fn a_write_shows_on_the_message_the_card_and_the_disk() {
    let mut lab = Lab::new(STORE, 2);
    lab.play(1).ask(0, r#"{"put": {"key": "x", "value": "red"}}"#).play(0);
    let contents = lab.0.world().in_flight().filter_map(|(_, mail)| Script::content(&mail.body));
    assert_eq!(contents.map(|it| it.text(&[]).en).collect::<Vec<_>>(), ["yes, x=red round 7"]);
    assert_eq!(card(lab.play(500), 1).text(&[]).en, "heard n1; values x=red");
    lab.0.intervene(Intervention::crash(NodeId(0).into()));
    let disk = card(lab.play(1), 0);
    assert_eq!(disk.text(&[]).en, "values x=red; log red");
    assert_eq!(disk.rows.iter().map(|row| row.kind).collect::<Vec<_>>(), [RowKind::Keys, RowKind::Log]);
}

#[test]
fn without_show_the_first_variables_are_shown() {
    let script = "memory a = 1\nmemory b = [[1, 2]]\nmemory c = none\nmemory d = true\nmemory e = 5";
    assert_eq!(card(Lab::new(script, 1).play(1), 0).text(&[]).en, "a 1; b [1, 2]; c none; d yes");
}

#[test]
fn a_record_inside_a_list_or_a_map_shows_its_fields() {
    let shown = |value: &str| {
        let script = format!("memory a = none\non start {{ a = {value} }}");
        card(Lab::new(&script, 1).play(1), 0).text(&[]).en
    };
    assert_eq!(shown("[{amount: 5, owner: me}]"), "a amount 5 owner n1");
    assert_eq!(shown("{x: {state: \"held\", waiters: [{id: 1}]}}"), "a x state held waiters […]");
    assert_eq!(shown("[[me, \"red\"]]"), "a [ n1 red ]");
    assert_eq!(shown("[{a: 1, b: 2, c: 3, d: 4, e: 5, f: 6, g: 7}]"), "a a 1 b 2 c 3 d 4 e 5 f 6 …");
}

#[test]
fn a_node_that_a_mistake_has_stopped_says_so_first() {
    let script = "memory a = 0\non start { a = 1 / a }";
    assert_eq!(card(Lab::new(script, 1).play(1), 0).text(&[]).en, "stopped mistake; a 0");
}

#[test]
fn an_answer_has_the_key_that_was_asked_for() {
    let get = Request { name: "get", given: vec![("key", Value::text("x"))] };
    assert_eq!(Script::request(&get).expect("a row").text(&[]).en, "get x");
    let answer = Script::answer(&get, &Answer::Value(Value::text("red"))).expect("items");
    assert_eq!(text(&answer, &[]).en, "x=red");
}
