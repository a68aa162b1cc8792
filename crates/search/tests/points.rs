//! Every fault at every point: what is tried, what is left out, and that parts add up.

use netsplit_run::{Scenario, file, open};
use netsplit_search::hunt::{Catch, Hunter, PointCoverage};

fn scripted(script: &str, more: &str) -> Scenario {
    file::parse(&format!("{more}\n[protocol]\nscript = '''{script}'''")).unwrap()
}

/// The catches and the coverage of all runs with up to so many faults, played in so many parts.
fn all_runs(base: &Scenario, faults: usize, parts: u64) -> (Vec<Catch>, PointCoverage) {
    let (mut catches, mut coverage) = (Vec::new(), PointCoverage::default());
    for part in 0..parts {
        let mut hunter = Hunter::new(base.clone(), None, part, parts).unwrap().with_faults_up_to(faults);
        while !hunter.is_done() {
            catches.extend(hunter.turn().unwrap());
        }
        coverage.add(&hunter.covered().points);
    }
    (catches, coverage)
}

fn entries(catch: &Catch) -> Vec<&'static str> {
    catch.shrink(&mut |_| true).unwrap().scenario.timeline.iter().map(|it| it.what.name()).collect()
}

/// The sender takes the decision for known as soon as it has sent it.
const BROADCAST: &str = "promise no answers
    disk decided = false
    disk starts = 0
    on start { starts += 1  if me == nodes[0] { start timer decide in 100ms } }
    on timer decide {
        if not decided or starts == 1 { decided = true  send decision() to peers  start timer decide in 100ms }
    }
    on decision() { decided = true }
    eventually all_know within 1s {
        for node in nodes { if nodes[0].decided == true and node.decided == false { fail \"does not know\" at node } }
    }";

fn broadcast(faults: &str) -> Scenario {
    scripted(BROADCAST, &format!("nodes = {{ node = 3 }}\ntolerates = {{ faults = '{faults}' }}"))
}

#[test]
fn a_bug_that_needs_two_faults_is_found_by_pairs_and_not_by_single_faults() {
    let base = broadcast("crash=1,lost=1");
    let (singles, coverage) = all_runs(&base, 1, 1);
    assert!(singles.is_empty() && coverage.runs.len() == 1 && coverage.runs[0].tried == coverage.runs[0].all);
    let (pairs, _) = all_runs(&base, 2, 1);
    let shrunk: Vec<_> = pairs.iter().map(entries).collect();
    assert!(shrunk.iter().any(|it| it.len() == 3 && ["drop", "crash", "restart"].iter().all(|name| it.contains(name))));
    for catch in pairs {
        let mut session = open(catch.scenario.clone()).unwrap();
        session.advance(catch.scenario.until, u32::MAX);
        assert_eq!(
            session.violations()[0].invariant,
            "all_know",
            "a run that went on from a checkpoint can be replayed"
        );
    }
}

#[test]
fn parts_play_the_same_runs_however_many_there_are() {
    let base = broadcast("crash=1,lost=1,cut=1");
    let (whole, in_parts) = (all_runs(&base, 2, 1), all_runs(&base, 2, 3));
    assert!(whole.1.runs[1].all > 100);
    assert_eq!((whole.0.len(), whole.1), (in_parts.0.len(), in_parts.1));
}

const HEARTBEATS: &str = "memory beats = 0
    on start { if me == nodes[0] { start timer beat in 10ms } }
    on timer beat { send beat() to nodes[1]  start timer beat in 10ms }
    on beat() { beats += 1 }";

#[test]
fn a_loop_gives_a_few_points_and_unused_links_are_not_cut() {
    let covered = |faults| {
        let base = scripted(HEARTBEATS, &format!("nodes = {{ node = 3 }}\ntolerates = {{ faults = '{faults}' }}"));
        let (_, coverage) = all_runs(&base, 1, 1);
        (coverage.points, coverage.runs[0].all)
    };
    // Three starts, the first beat and its arrival. The node is down for a moment, or for long.
    assert_eq!(covered("crash"), (5, 10));
    // The one link that is used is cut before its first message, and before its second.
    assert_eq!(covered("cut").1, 2);
}

#[test]
fn a_variable_that_changes_for_the_first_time_is_a_point() {
    let script = |limit: u32| {
        format!(
            "disk ticks = 0  memory late = false
            on start {{ start timer tick in 10ms }}
            on timer tick {{ ticks += 1  late = ticks == {limit}  start timer tick in 10ms }}"
        )
    };
    let points = |limit| {
        all_runs(&scripted(&script(limit), "nodes = { node = 1 }\ntolerates = { faults = 'crash' }"), 1, 1).1.points
    };
    assert_eq!(points(50), points(1_000_000) + 1);
}

#[test]
fn every_choice_of_a_broadcasts_receivers_is_one_fault() {
    let script = "memory got = false
        on start { if me == nodes[0] { start timer go in 10ms } }
        on timer go { send news() to peers }
        on news() { got = true }";
    let runs = |faults| {
        let base = scripted(script, &format!("nodes = {{ node = 4 }}\ntolerates = {{ faults = '{faults}' }}"));
        all_runs(&base, 1, 1).1.runs[0].all
    };
    assert_eq!([runs("lost"), runs("lost=2"), runs("lost=1")], [7, 6, 3]);
}

#[test]
fn a_run_ends_when_it_comes_to_the_state_of_the_run_that_it_extends() {
    let events = |handler| {
        let script = HEARTBEATS.replace("beats += 1", handler);
        let base = scripted(&script, "nodes = { node = 2 }\ntolerates = { faults = 'lost' }");
        let mut hunter = Hunter::new(base, None, 0, 1).unwrap().with_faults_up_to(1);
        while hunter.covered().points.runs.is_empty() {
            hunter.turn().unwrap();
        }
        let before = hunter.done.events;
        hunter.turn().unwrap();
        hunter.done.events - before
    };
    let (forgotten, counted) = (events("beats = 1"), events("beats += 1"));
    assert!(forgotten < 50 && counted > 500, "{forgotten} and {counted} events");
}

#[test]
fn an_ordinary_hunt_comes_to_the_points_too() {
    let mut hunter = Hunter::new(broadcast("lost=1"), None, 0, 1).unwrap();
    while hunter.done.events < 200_000 {
        assert!(hunter.turn().unwrap().is_none());
    }
    assert!(hunter.covered().points.statement().unwrap().en.starts_with("Every single fault at "));
    assert!(!hunter.is_done());
}

#[test]
fn a_budget_of_a_few_faults_goes_mostly_to_the_points() {
    let runs_at_points = |budget: &str| {
        let base = scripted(HEARTBEATS, "nodes = { node = 3 }");
        let mut hunter = Hunter::new(base, None, 0, 1).unwrap().with_only(budget.parse().unwrap());
        while hunter.done.events < 200_000 {
            hunter.turn().unwrap();
        }
        hunter.covered().points.runs.iter().map(|runs| runs.tried).sum::<u64>()
    };
    let (few, any) = (runs_at_points("crash=3"), runs_at_points("crash"));
    assert!(any > 0 && few > 2 * any, "{few} and {any} runs");
}

#[test]
fn a_message_is_struck_if_only_its_receiver_does_something_new() {
    let script = "memory sent = 0  memory bonus = 0
        on start { if me == nodes[0] { start timer next in 20ms } }
        on timer next { sent += 1  send item(sent) to nodes[1]  start timer next in 20ms }
        on item(number) { if number == 7 { bonus += 1 }  assert bonus <= 1 }";
    let (catches, _) = all_runs(&scripted(script, "nodes = { node = 2 }\ntolerates = { faults = 'twice' }"), 1, 1);
    assert_eq!(entries(&catches[0])[0], "duplicate");
}

#[test]
fn on_a_slow_network_a_run_lasts_until_a_late_message_has_been_answered() {
    let script = "on start { if me == nodes[0] { send ping() to nodes[1] } }
        on ping() { send pong() to nodes[0] }
        on pong() { assert clock() <= 10s }";
    let more = "nodes.node = 2\nnetwork.latency = '5s'\ntolerates.faults = 'late'";
    assert_eq!(entries(&all_runs(&scripted(script, more), 1, 1).0[0]), ["delay"]);
}

#[test]
fn every_run_lasts_as_long_as_its_scenario() {
    let script = |expected: bool| {
        format!(
            "memory got = false
            on start {{ if me == nodes[0] {{ send grant() to nodes[1] }}  start timer tick in 100ms }}
            on grant() {{ got = true }}
            on timer tick {{ assert me == nodes[0] or got == {expected} or clock() < 50s  start timer tick in 100ms }}"
        )
    };
    let more = "until = '60s'\nnodes = { node = 2 }\ntolerates = { faults = 'lost' }";
    let faults = |expected| all_runs(&scripted(&script(expected), more), 1, 1).0[0].scenario.timeline.len();
    assert_eq!([faults(true), faults(false)], [1, 0]);
}
