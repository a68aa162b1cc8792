//! Hunts and sweeps keep to what a scenario tolerates. The tests judge the traces of the runs, not the plans.

use netsplit_analysis::replay::Replay;
use netsplit_analysis::tolerance::{is_out_of_order, overtaken};
use netsplit_run::{Progress, Scenario, file, open_to_judge};
use netsplit_search::hunt::{Hunter, Wanted};
use netsplit_search::shrink::{Scope, smallest};
use netsplit_search::sweep::generate;
use netsplit_sim::trace::{Fate, Trace};
use netsplit_sim::{Intervention, NodeId, Span};
use std::collections::BTreeSet;

/// A table, and the question whether a run goes beyond it.
type Case = (&'static str, fn(&Trace) -> bool);

const CASES: [Case; 4] = [
    ("down = 1", |trace| most_down(trace) > 1),
    ("reliable = ['n1', 'n2', 'c1']", |trace| [0, 1, 5].into_iter().any(|node| is_struck(trace, NodeId(node)))),
    ("delay = '40ms'", |trace| longest_delay(trace) > Span::millis(40)),
    ("faults = 'crash=1,lost'", |trace| {
        let harmless = ["crash", "restart", "drop", "invoke", "heal", "resume", "mend", "deliver", "honest"];
        // Repairs set links, clocks and disks to what they were, so those are judged by their effects.
        let repairs = ["network", "link", "clock", "disk"];
        faults(trace).filter(|(name, _)| *name == "crash").count() > 1
            || faults(trace).any(|(name, _)| !harmless.contains(&name) && !repairs.contains(&name))
            || longest_delay(trace) > Span::millis(15)
            || trace.messages_in(0..trace.sent()).any(|(_, message)| message.name.copy > 0)
    }),
];

/// The interventions of a run, each with the node that it struck.
fn faults(trace: &Trace) -> impl Iterator<Item = (&'static str, Option<NodeId>)> {
    trace.faults().iter().map(|fault| (fault.name(), trace.event(fault.event).and_then(|event| event.somewhere())))
}

fn most_down(trace: &Trace) -> usize {
    let (mut crashed, mut paused, mut most) = (BTreeSet::new(), BTreeSet::new(), 0);
    for (name, node) in faults(trace).filter_map(|(name, node)| Some((name, node?))) {
        match name {
            "crash" | "wipe" => drop((crashed.insert(node), paused.remove(&node))),
            "restart" => drop(crashed.remove(&node)),
            "pause" if !crashed.contains(&node) => drop(paused.insert(node)),
            "resume" => drop(paused.remove(&node)),
            _ => {}
        }
        most = most.max(crashed.len() + paused.len());
    }
    most
}

fn is_struck(trace: &Trace, node: NodeId) -> bool {
    faults(trace).any(|(name, at)| at == Some(node) && ["crash", "wipe", "pause", "fire"].contains(&name))
}

/// Messages wait at a paused node, which is no delay of the network.
fn longest_delay(trace: &Trace) -> Span {
    let paused: BTreeSet<_> = faults(trace).filter(|(name, _)| *name == "pause").filter_map(|(_, at)| at).collect();
    let messages = trace.messages_in(0..trace.sent()).map(|(_, message)| message);
    let arrived = messages.filter(|it| matches!(it.fate, Fate::Delivered(_)) && !paused.contains(&it.name.to));
    arrived.map(|message| message.ends.since(message.sent)).max().unwrap_or_default()
}

fn raft(tolerates: &str) -> Scenario {
    file::parse(&format!("protocol = 'raft'\nnodes = {{ server = 5, client = 1 }}\n[tolerates]\n{tolerates}")).unwrap()
}

fn trace(scenario: Scenario) -> Trace {
    let until = scenario.until;
    let mut session = open_to_judge(scenario).unwrap();
    while session.advance(until, u32::MAX) == Progress::Violated {}
    session.trace().clone()
}

/// Every case holds in the runs that a search makes; and without the table, it does not.
fn keeps_to_every_table(runs: impl Fn(Scenario) -> Vec<Scenario>) {
    let free: Vec<_> = runs(raft("")).into_iter().map(trace).collect();
    for (table, is_beyond) in CASES {
        assert!(free.iter().any(is_beyond), "no run goes beyond {table} even without it");
        let mut with_faults = 0;
        for run in runs(raft(table)) {
            let trace = trace(run.clone());
            assert!(!is_beyond(&trace), "beyond {table}:\n{}", file::print(&run));
            with_faults += usize::from(faults(&trace).any(|(name, _)| name == "crash"));
        }
        assert!(with_faults > 0, "with {table}, nodes still crash");
    }
}

/// The runs of a hunt. It gives them away if it looks for something that most of them have.
fn hunted(base: Scenario, how: fn(Hunter) -> Hunter) -> Vec<Scenario> {
    hunted_for(["time > 1s", "event restart"], 80, base, how)
}

fn hunted_for(conditions: [&str; 2], turns: u32, base: Scenario, how: fn(Hunter) -> Hunter) -> Vec<Scenario> {
    let runs = |condition| {
        let wanted = Wanted::read(condition, &base).unwrap().unwrap();
        let mut hunter = how(Hunter::new(base.clone(), Some(wanted), 0, 1).unwrap());
        (0..turns).filter_map(move |_| hunter.turn().unwrap()).map(|catch| catch.scenario)
    };
    conditions.into_iter().flat_map(runs).collect()
}

#[test]
fn sweeps_keep_to_what_is_tolerated() {
    keeps_to_every_table(|base| (0..60).map(|seed| generate(&base, seed)).collect());
}

#[test]
fn hunts_keep_to_what_is_tolerated() {
    keeps_to_every_table(|base| hunted(base, |hunter| hunter));
}

#[test]
fn hunts_among_branches_keep_to_what_is_tolerated() {
    keeps_to_every_table(|base| hunted(base, Hunter::among_branches));
}

/// A script with two requests, one of which the scenario makes itself.
fn bounded(tolerates: &str) -> Scenario {
    let script = "memory ticks = 0
        on start { start timer tick in 50ms }
        on timer tick { ticks += 1; start timer tick in 50ms }
        on request evict() { reply }
        on request look() { reply }";
    let own = "[[timeline]]\nat = '900ms'\ninvoke = 'n1'\nop = { evict = {} }";
    let head = "until = '2s'\nnodes = { node = 2 }";
    file::parse(&format!("{head}\n[protocol]\nscript = '''{script}'''\n{own}\n[tolerates]\n{tolerates}")).unwrap()
}

/// The shortest time between two `evict` requests of a run.
fn closest_evictions(scenario: &Scenario) -> Option<Span> {
    let mut session = open_to_judge(scenario.clone()).unwrap();
    session.advance(scenario.until, u32::MAX);
    let history = session.history();
    let times: Vec<_> = history.iter().filter(|it| it.op.get("evict").is_some()).map(|it| it.invoked.1).collect();
    times.windows(2).map(|pair| pair[1].since(pair[0])).min()
}

/// The greatest drift of a run, and the furthest that jumps take a clock, in nanoseconds.
fn clock_errors(scenario: &Scenario) -> (i32, i64) {
    let (mut offsets, mut most) = (std::collections::BTreeMap::new(), (0, 0));
    for planned in &scenario.timeline {
        let Intervention::Clock(target, jump, drift) = &planned.what else { continue };
        let offset: &mut i64 = offsets.entry(format!("{target:?}")).or_default();
        *offset += jump;
        most = (drift.abs().max(most.0), offset.abs().max(most.1));
    }
    most
}

#[test]
fn searches_keep_to_bounds_on_clocks_and_requests() {
    let searches: [fn(Scenario) -> Vec<Scenario>; 3] = [
        |base| (0..60).map(|seed| generate(&base, seed)).collect(),
        |base| hunted_for(["time > 1s", "event clock"], 300, base, |hunter| hunter),
        |base| hunted_for(["time > 1s", "event clock"], 300, base, Hunter::among_branches),
    ];
    for search in searches {
        let extremes = |table: &str| {
            let runs = search(bounded(&format!("faults = 'clock'\n{table}")));
            let clocks = runs.iter().map(clock_errors).fold((0, 0), |a, b| (a.0.max(b.0), a.1.max(b.1)));
            (clocks, runs.iter().filter_map(closest_evictions).min().expect("some run has two"))
        };
        let ((drift, offset), closest) = extremes("");
        assert!(drift > 500 && offset > 7_000_000 && closest < Span::millis(300), "{drift} {offset} {closest}");
        let (clocks, closest) = extremes("drift = '500ppm'\nrequests = { evict = '300ms' }");
        assert!(clocks == (500, 0) && closest >= Span::millis(300), "{clocks:?} {closest}");
        assert_eq!(extremes("offset = '7ms'").0, (0, 7_000_000));
    }
}

#[test]
fn shrinking_keeps_requests_apart() {
    let shrunk = |table: &str| {
        let mut scenario = bounded(table);
        let mut second = scenario.timeline[0].clone();
        second.when.at += Span::secs(1);
        scenario.timeline.push(second);
        let mut second_request = |it: &Scenario| Replay::at(it.timeline.get(1).map(|planned| planned.when.at));
        let small = smallest(scenario, true, Scope::default(), &mut second_request, &mut |_| true);
        closest_evictions(&small).expect("both are needed")
    };
    assert!(shrunk("") < Span::millis(300));
    assert!(shrunk("requests = { evict = '300ms' }") >= Span::millis(300));
}

#[test]
fn no_message_overtakes_another_if_the_protocol_needs_that() {
    let on_links = |latency, tolerates| {
        let network = format!("[network]\nfifo = true\nlatency = {latency}\n[tolerates]\n{tolerates}");
        file::parse(&format!("protocol = 'raft'\nnodes = {{ server = 3, client = 1 }}\n{network}")).unwrap()
    };
    let searches: [fn(Scenario) -> Vec<Scenario>; 3] = [
        |base| (0..30).map(|seed| generate(&base, seed)).collect(),
        |base| hunted_for(["time > 2s", "event resume"], 40, base, |hunter| hunter),
        |base| hunted_for(["time > 2s", "event resume"], 40, base, Hunter::among_branches),
    ];
    for search in searches {
        let reorders = |base| search(base).into_iter().find(|run| is_out_of_order(&trace(run.clone())));
        assert!(reorders(on_links("'10ms'", "")).is_some());
        for latency in ["'10ms'", "{ uniform = ['1ms', '30ms'] }"] {
            assert_eq!(reorders(on_links(latency, "fifo = true")).map(|run| file::print(&run)), None);
        }
    }
}

#[test]
fn every_message_that_a_later_one_has_passed_is_overtaken() {
    let script = "on start { for n in 0..3 { send note(n) to peers } }  on note(n) { }";
    let early = "{ at = '1ms', deliver = { from = 'n1', to = 'n2', nth = 2 } }";
    let rest = format!("nodes.node = 2\nnetwork = {{ latency = '10ms', fifo = true }}\ntimeline = [{early}]");
    let run = file::parse(&format!("protocol.script = '{script}'\n{rest}")).unwrap();
    assert_eq!(Vec::from_iter(overtaken(&trace(run)).iter().map(|name| name.nth)), [0, 1]);
}
