//! Every sandbox works at the first click: it starts ready, offers only what it serves, and shows the result.

use netsplit_protocols::about::{REFUSALS, UNSUPPORTED};
use netsplit_run::by_hand::{is_paced, make_move, send_paced, waiting};
use netsplit_run::names::request_name;
use netsplit_run::offers::Offers;
use netsplit_run::sandbox::{get_ready, sandbox_name};
use netsplit_run::{Progress, Scenario, Session, Tree, catalogue, form, gallery, open};
use netsplit_sim::{Control, Intervention, NodeId, Prominence, Span};
use serde_json::{Value, json};

fn sandbox(protocol: &str) -> Scenario {
    gallery::find(&sandbox_name(protocol)).expect("every protocol has a sandbox")
}

fn ready(scenario: Scenario) -> Box<dyn Session> {
    let mut run = open(scenario).expect("it can be played");
    get_ready(&mut *run);
    run
}

fn by_hand(scenario: Scenario) -> Box<dyn Session> {
    let mut run = ready(scenario);
    make_move(&mut *run, Intervention::Control(Control::ByHand(true))).unwrap();
    run
}

/// Plays for so many seconds at the scenario's pace.
fn watch(run: &mut dyn Session, seconds: u64) {
    let until = run.cursor().time + run.scenario().pace.scale(seconds, 1);
    assert_eq!(run.advance(until, 100_000), Progress::Reached, "{}", run.scenario().name);
}

fn leader(run: &dyn Session) -> Option<NodeId> {
    let mut nodes = run.nodes().into_iter();
    nodes.find(|node| node.face.as_ref().is_some_and(|face| face.prominence == Prominence::Leading)).map(|node| node.id)
}

/// Sends the request that the page offers first, and returns it in words.
fn ask_first(run: &mut dyn Session) -> String {
    let offers = Offers::default();
    let (node, op) = offers.first(run, leader(run)).expect("it offers a request");
    assert!(offers.ready(run, node).iter().any(|it| it.name == op.name), "{}", run.scenario().name);
    let request = offers.request(run, node, op);
    let words = format!("{}: {}", run.names()[node.index()], form::asked(run.about(), &request.clone().into()));
    make_move(run, Intervention::Invoke(node.into(), request)).unwrap();
    send_paced(run);
    words
}

fn answer(run: &dyn Session) -> Option<Value> {
    run.history().pop().expect("somebody has asked").answer.map(|(.., answer)| answer)
}

fn is_refusal(answer: &Value) -> bool {
    let name = answer.as_str().or_else(|| answer.as_object()?.keys().next().map(String::as_str));
    name.is_some_and(|name| name == UNSUPPORTED || REFUSALS.contains(&name))
}

/// All sandboxes, and that of CRDTs with each type.
fn all() -> Vec<Scenario> {
    let mut all: Vec<_> = catalogue::protocols().iter().map(|about| sandbox(about.name)).collect();
    for name in ["pn-counter", "or-set", "lww-register"] {
        let mut other = sandbox("crdt");
        other.config.insert("types".to_owned(), Tree::List(vec![Tree::Text(name.to_owned())]));
        all.push(other);
    }
    all
}

/// The failure detector's picture would show nothing of its only request, so it offers only faults.
fn with_first_request() -> impl Iterator<Item = Scenario> {
    all().into_iter().filter(|scenario| scenario.protocol != "failure-detector")
}

#[test]
fn by_hand_no_sandbox_begins_with_waiting_messages() {
    let mut eight = sandbox("bully");
    eight.nodes.insert("node".to_owned(), 8);
    let mut busy = Vec::new();
    for scenario in all().into_iter().chain([eight]) {
        let run = by_hand(scenario);
        if !waiting(&*run).is_empty() {
            busy.push(run.scenario().name.clone());
        }
    }
    assert_eq!(busy, [""; 0]);
}

#[test]
fn no_offered_request_is_unsupported() {
    let mut wrong = Vec::new();
    for scenario in all() {
        let (start, offers) = (ready(scenario), Offers::default());
        for node in (0..start.names().len() as u16).map(NodeId) {
            for op in offers.served(&*start, node) {
                let mut run = start.fork(Default::default()).unwrap();
                make_move(&mut *run, Intervention::Invoke(node.into(), offers.request(&*start, node, op))).unwrap();
                watch(&mut *run, 20);
                if answer(&*run).is_some_and(|answer| answer == UNSUPPORTED || answer == "not-here") {
                    wrong.push(format!("{}, {}: {}", run.scenario().name, run.names()[node.index()], op.name));
                }
            }
        }
    }
    assert_eq!(wrong, [""; 0]);
}

#[test]
fn the_first_request_is_served_within_seconds() {
    let mut wrong = Vec::new();
    for scenario in with_first_request() {
        let mut run = ready(scenario);
        let asked = ask_first(&mut *run);
        let mut seconds = 0;
        while answer(&*run).is_none() && seconds < 60 {
            watch(&mut *run, 1);
            seconds += 1;
        }
        let (name, answer) = (&run.scenario().name, answer(&*run));
        // Raft's sandbox begins with the election, and the write waits for that.
        let most = if name == "raft/sandbox" { 15 } else { 8 };
        if seconds > most || answer.as_ref().is_none_or(is_refusal) {
            wrong.push(format!("{name}: {asked} -> {answer:?} after {seconds} s"));
        }
    }
    assert_eq!(wrong, [""; 0]);
}

#[test]
fn by_hand_the_first_request_is_served_by_deliveries() {
    let mut wrong = Vec::new();
    for scenario in with_first_request() {
        let mut run = by_hand(scenario);
        ask_first(&mut *run);
        assert!(answer(&*run).is_some() || !waiting(&*run).is_empty(), "{}: nothing to see", run.scenario().name);
        for _ in 0..200 {
            let Some(mail) = waiting(&*run).into_iter().next() else { break };
            make_move(&mut *run, Intervention::Deliver(mail.name)).unwrap();
            send_paced(&mut *run);
        }
        if answer(&*run).as_ref().is_none_or(is_refusal) {
            wrong.push(run.scenario().protocol.clone());
        }
    }
    // These wait for a timeout that is a part of their idea: an election, a server's work, a fetch, and the commit wait.
    assert_eq!(wrong, ["raft", "load-balancer", "kafka-replication", "spanner"]);
}

#[test]
fn another_node_leads_within_seconds_of_the_leaders_crash() {
    for protocol in ["bully", "multi-paxos"] {
        let mut run = ready(sandbox(protocol));
        let first = leader(&*run).expect("it starts with a leader");
        make_move(&mut *run, Intervention::crash(first.into())).unwrap();
        watch(&mut *run, 5);
        assert!(leader(&*run).is_some_and(|next| next != first), "{protocol}");
    }
}

#[test]
fn the_first_request_goes_where_it_shows_the_idea() {
    let cases = [
        ("bully", "n1: elect"),
        ("clock-sync", "c1: sync"),
        ("crdt", "n1: count 1"),
        ("membership", "n4: join n1"),
        ("multi-paxos", "r1: put x 1"),
        ("routing", "n4: send n1"),
    ];
    for (protocol, wanted) in cases {
        assert_eq!(ask_first(&mut *ready(sandbox(protocol))), wanted);
    }
    let (run, offers) = (ready(sandbox("multi-paxos")), Offers::default());
    assert!((1..run.names().len() as u16).all(|node| offers.served(&*run, NodeId(node)).is_empty()));
}

/// The fingers of each node, without those that name its successor.
fn fingers(run: &dyn Session) -> Vec<Value> {
    let of_node = |node: u16| {
        let state = run.state(NodeId(node)).unwrap().volatile.unwrap();
        let mut fingers = state["fingers"].as_object().unwrap().clone();
        fingers.retain(|_, finger| *finger != state["successors"][0]);
        Value::Object(fingers)
    };
    (0..run.names().len() as u16).map(of_node).collect()
}

#[test]
fn chord_starts_with_the_fingers_that_it_would_find() {
    for count in [1, 2, 6, 13] {
        let mut scenario = sandbox("chord");
        scenario.nodes.insert("node".to_owned(), count);
        let given = fingers(&*ready(scenario.clone()));
        scenario.config.remove("start-with-fingers");
        let mut found = ready(scenario);
        found.advance(found.cursor().time + Span::secs(3), u32::MAX);
        assert_eq!(given, fingers(&*found), "{count} nodes");
    }
    let mut run = ready(sandbox("chord"));
    assert_eq!(ask_first(&mut *run), "n1: lookup 200");
    watch(&mut *run, 8);
    assert_eq!(answer(&*run).unwrap()["value"]["hops"], json!(1));
}

#[test]
fn a_paced_broadcast_belongs_to_its_move() {
    let mut run = by_hand(sandbox("three-phase-commit"));
    ask_first(&mut *run);
    assert_eq!(waiting(&*run).len(), 2);
    let paced: Vec<_> = run.interventions().iter().map(|done| is_paced(&*run, done)).collect();
    assert_eq!(paced, [false, false, true, true]);
    let Intervention::Invoke(_, asked) = &run.interventions()[1].what else { panic!("the request comes first") };
    assert_eq!(request_name(asked), "commit");
}
