//! In Node: the JavaScript API, called as JavaScript calls it.

use crate::declared::Declared;
use js_sys::{Array, BigInt, JSON, Object, Reflect};
use netsplit::api::{Run, scenarios, version};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_test::*;

fn get(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap()
}

fn message(error: JsValue) -> String {
    error.dyn_into::<js_sys::Error>().expect("errors are Errors").message().into()
}

fn refusal<T>(result: Result<T, JsValue>) -> String {
    match result {
        Ok(_) => panic!("this should have been refused"),
        Err(error) => message(error),
    }
}

fn object(fields: &[(&str, JsValue)]) -> JsValue {
    let object = Object::new();
    for (name, value) in fields {
        Reflect::set(&object, &(*name).into(), value).unwrap();
    }
    object.into()
}

fn list(items: &[&str]) -> JsValue {
    items.iter().map(|item| JsValue::from_str(item)).collect::<Array>().into()
}

const SECOND: f64 = 1e9;

/// What is left out.
const NOTHING: JsValue = JsValue::UNDEFINED;

#[wasm_bindgen_test]
fn a_scenario_opens_and_plays() {
    assert!(!version().is_empty());
    assert!(scenarios().iter().any(|name| name == "raft/calm"));
    let mut run = Run::open("raft/calm", NOTHING).unwrap();
    assert_eq!(run.advance(SECOND.into(), None).unwrap(), "reached");
    assert_eq!(get(&run.cursor().unwrap(), "time"), JsValue::from(BigInt::from(SECOND as u64)));
    assert!(run.recorded() > 10);
    let nodes: Array = run.nodes().unwrap().unchecked_into();
    assert_eq!(get(&nodes.get(0), "name"), "n1");
    assert_eq!(get(&nodes.get(0), "condition"), "up");
    let state = run.state("n1").unwrap();
    assert!(get(&state, "durable").is_object());
    assert_eq!(run.violations().unwrap().unchecked_into::<Array>().length(), 0);
}

#[wasm_bindgen_test]
fn measures_are_step_curves_over_the_run() {
    let mut run = Run::open("gossip/calm", NOTHING).unwrap();
    run.advance(SECOND.into(), None).unwrap();
    let measures: Array = run.measures().unwrap().unchecked_into();
    let informed = measures.get(0);
    assert_eq!(get(&informed, "name"), "informed");
    assert_eq!(get(&informed, "unit"), "nodes");
    let points: Array = get(&informed, "points").unchecked_into();
    assert_eq!(get(&points.get(0), "value"), 0.0);
    assert_eq!(get(&points.get(points.length() - 1), "value"), 16.0);
    assert!(get(&points.get(1), "at").is_bigint());
    let unborn: Array = Run::open("gossip/calm", NOTHING).unwrap().measures().unwrap().unchecked_into();
    let points: Array = get(&unborn.get(0), "points").unchecked_into();
    assert_eq!((unborn.length(), points.length()), (measures.length(), 0), "nothing is known before all have started");
}

#[wasm_bindgen_test]
fn back_and_forth_leads_to_the_same_hash() {
    let mut run = Run::open("raft/calm", 42.into()).unwrap();
    run.advance(SECOND.into(), None).unwrap();
    let (events, hash) = (run.recorded(), run.hash());
    run.seek(3);
    assert_ne!(run.hash(), hash);
    assert!(run.step());
    run.seek(events);
    assert_eq!(run.hash(), hash);
}

#[wasm_bindgen_test]
fn people_interfere_by_name_and_take_it_back() {
    let mut run = Run::open("raft/calm", NOTHING).unwrap();
    run.advance(SECOND.into(), None).unwrap();
    let hash = run.hash();
    let event = run.intervene(object(&[("crash", "n1".into())])).unwrap();
    let nodes: Array = run.nodes().unwrap().unchecked_into();
    assert_eq!(get(&nodes.get(0), "condition"), "down");
    let events: Array = run.events(Some(event), Some(event + 1)).unwrap().unchecked_into();
    assert_eq!(get(&events.get(0), "what"), "crash");
    run.intervene(object(&[("cut", list(&["n2", "n3"]))])).unwrap();
    run.intervene("clock = \"n2\"\noffset = \"50ms\"".into()).unwrap();
    let groups = Array::of1(&list(&["n2", "n3"]));
    run.intervene(object(&[("partition", groups.into())])).unwrap();
    for _ in 0..4 {
        assert!(run.undo());
    }
    assert!(!run.undo());
    assert_eq!(run.hash(), hash);
}

#[wasm_bindgen_test]
fn a_link_opens_as_the_same_run() {
    let mut run = Run::open("raft/leader-crash", NOTHING).unwrap();
    run.advance(SECOND.into(), None).unwrap();
    let other = Run::open(&run.link().unwrap(), NOTHING).unwrap();
    assert_eq!(other.verified(), Some(true));
    assert_eq!(other.hash(), run.hash());
    let file = Run::open(&run.scenario(), NOTHING).unwrap();
    assert_eq!(file.verified(), None);
}

#[wasm_bindgen_test]
fn clients_are_answered() {
    let mut run = Run::open("raft/calm", NOTHING).unwrap();
    run.advance((2.0 * SECOND).into(), None).unwrap();
    let history: Array = run.history().unwrap().unchecked_into();
    assert!(history.length() > 0);
    let first = history.get(0);
    assert!(get(&first, "invoked").is_bigint());
    assert!(get(&first, "answered").is_bigint());
}

#[wasm_bindgen_test]
fn what_makes_no_sense_is_refused_in_words() {
    assert!(refusal(Run::open("1broken", NOTHING)).contains("link"));
    assert!(refusal(Run::open("protocol = \"raft\"\nsede = 7\n", NOTHING)).contains("line 2, column 1"));
    let mut run = Run::open("raft/calm", NOTHING).unwrap();
    assert!(refusal(run.intervene(object(&[("crash", "n99".into())]))).contains("n99"));
    assert!(refusal(run.intervene(object(&[("melt", "n1".into())]))).contains("melt"));
    assert!(refusal(run.intervene(JsValue::from_f64(1.0))).contains("crash"));
    assert!(refusal(run.intervene(object(&[("crash", JsValue::NULL)]))).contains("intervention"));
    assert!(refusal(run.state("nobody")).contains("n1"));
}

#[wasm_bindgen_test]
fn what_comes_out_is_what_is_declared() {
    hold_declared(["raft/figure-8-rule-off", "gossip/calm", "script/echo"].map(String::from).into());
}

#[wasm_bindgen_test]
#[ignore = "it takes minutes; `cargo xtask test --long` runs it"]
fn what_comes_out_is_what_is_declared_for_the_whole_gallery() {
    hold_declared(scenarios());
}

fn hold_declared(scenarios: Vec<String>) {
    let declared = Declared::read();
    for name in scenarios {
        let mut run = Run::open(&name, NOTHING).unwrap();
        while run.advance((3_600.0 * SECOND).into(), Some(10_000)).unwrap() == "violated" {}
        declared.hold(run.cursor(), "Cursor", &name);
        declared.hold(run.nodes(), "NodeNow[]", &name);
        run.names().iter().for_each(|node| declared.hold(run.state(node), "StateNow", &name));
        declared.hold(run.events(Some(0), Some(500)), "RunEvent[]", &name);
        declared.hold(run.in_flight(), "MailNow[]", &name);
        (0..20).for_each(|nth| declared.hold(run.message(nth * nth * nth), "unknown", &name));
        declared.hold(run.history(), "OpNow[]", &name);
        declared.hold(run.violations(), "Violation[]", &name);
        declared.hold(run.measures(), "MeasureOverRun[]", &name);
        declared.hold(run.performance(NOTHING), "Performance", &name);
        declared.hold(run.expectations(), "Outcome[]", &name);
    }
}

#[wasm_bindgen_test]
fn verdicts_are_what_is_declared() {
    let declared = Declared::read();
    for name in ["raft-kv/calm", "raft-kv/stale-read", "causal-kv/forgets-reads"] {
        let mut run = Run::open(name, NOTHING).unwrap();
        run.advance((3.0 * SECOND).into(), None).unwrap();
        declared.hold(run.verdicts(), "Judged[]", name);
    }
}

#[wasm_bindgen_test]
fn times_are_written_as_numbers() {
    let mut run = Run::open("raft/calm", NOTHING).unwrap();
    run.advance(SECOND.into(), None).unwrap();
    let cursor = run.cursor().unwrap();
    let text: String = JSON::stringify(&cursor).unwrap().into();
    assert_eq!(text, format!("{{\"events\":{},\"time\":1000000000}}", run.recorded()));
    assert_eq!(Object::keys(cursor.unchecked_ref::<Object>()).length(), 2, "what writes it is not seen");
}

#[wasm_bindgen_test]
fn whole_numbers_are_taken_in_either_form() {
    let mut run = Run::open("raft/calm", BigInt::from(42u64).into()).unwrap();
    run.advance(BigInt::from(1_000_000_000u64).into(), None).unwrap();
    let mut same = Run::open("raft/calm", 42.into()).unwrap();
    same.advance(SECOND.into(), None).unwrap();
    assert_eq!(run.hash(), same.hash());
    for wrong in [JsValue::from_f64(-1.0), JsValue::from_f64(0.5), "soon".into(), BigInt::from(-1).into(), NOTHING] {
        assert!(refusal(run.advance(wrong, None)).contains("nanoseconds"));
    }
    assert!(refusal(Run::open("raft/calm", JsValue::from_f64(1.5))).contains("a seed"));
}
