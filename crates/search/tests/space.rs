//! Explorations by several threads, their finds on the ordinary engine, and what they state.

use netsplit_run::check::check;
use netsplit_run::script::with_other_script;
use netsplit_run::{Scenario, Tree, catalogue, file, gallery, open};
use netsplit_search::space::{BadConstraint, Bounds, Exploration, Explored, Fixed, Standing, requests, shared};
use netsplit_sim::Planned;

fn scenario(protocol: &str, nodes: &[(&str, u16)], bug: &str) -> Scenario {
    let mut scenario = Scenario::new(protocol);
    scenario.nodes.extend(nodes.iter().map(|(part, count)| ((*part).to_owned(), *count)));
    scenario.bugs.extend((!bug.is_empty()).then(|| bug.to_owned()));
    scenario
}

fn bounds(requests: u8, timeouts: u8, crashes: u8, judging: bool) -> Bounds {
    Bounds { requests, timeouts, crashes, depth: 9, memory: 1 << 30, judging, reduced: judging }
}

fn asks(scenario: &Scenario, count: u8) -> Vec<Planned<Tree>> {
    requests(catalogue::about(&scenario.protocol).expect("a protocol"), scenario, count)
}

fn explore(scenario: &Scenario, bounds: Bounds, threads: usize) -> Explored {
    let asks = asks(scenario, bounds.requests);
    shared::explore(scenario, &asks, bounds, threads, &mut |_| false)
        .expect("it can be played")
        .expect("it has invariants")
}

#[test]
fn the_number_of_states_is_the_same_with_any_number_of_threads() {
    let scenario = scenario("paxos", &[("server", 3)], "");
    for judging in [false, true] {
        let counts = [1, 2, 3].map(|threads| explore(&scenario, bounds(1, 1, 1, judging), threads).states);
        assert!(counts[0] > 1_000 && counts.iter().all(|count| *count == counts[0]), "{counts:?}");
    }
}

#[test]
fn a_find_violates_the_same_invariant_on_the_ordinary_engine() {
    for (protocol, nodes, bug, invariant, requests) in [
        ("raft", [("server", 3), ("client", 0)], "vote-not-durable", "election-safety", 0),
        ("paxos", [("server", 3), ("server", 3)], "promise-not-durable", "chosen-stays-chosen", 2),
    ] {
        let broken = explore(&scenario(protocol, &nodes, bug), bounds(requests, 2, 1, true), 1);
        let Standing::Found(find) = broken.standing else { panic!("{protocol}: {}", broken.statement()) };
        assert_eq!(find.invariant, invariant);
        let run = broken.scenario.expect("the ordinary engine comes to it as well");
        let mut session = open(run.clone()).expect("it can be played");
        session.advance(run.until, u32::MAX);
        assert_eq!(session.violations()[0].invariant, invariant);
    }
}

#[test]
fn with_every_rule_in_place_the_statement_says_how_much_holds() {
    let whole = scenario("raft", &[("server", 3), ("client", 0)], "");
    let explored = explore(&whole, Bounds { depth: 7, ..bounds(0, 2, 1, true) }, 1);
    assert_eq!(explored.standing, Standing::Deep);
    let text = explored.statement();
    assert!(text.contains("of up to 7 steps with up to 0 requests, 2 timeouts and 1 crash"), "{text}");
    assert_eq!(text.starts_with("all "), explored.fixed.is_empty(), "{text}");
    assert!(text.contains("nothing found"), "{text}");
}

#[test]
fn a_script_is_explored_with_the_invariants_that_need_no_time() {
    let whole = gallery::find("script/raft-election").expect("it is in the gallery");
    let whole = Scenario { nodes: [("node".to_owned(), 3)].into(), ..whole };
    let bounds = |depth| Bounds { depth, ..bounds(0, 2, 1, true) };
    let kept = explore(&whole, bounds(7), 1);
    assert_eq!(kept.invariants, ["no-mistakes", "election_safety"]);
    assert_eq!(kept.standing, Standing::Deep, "{}", kept.statement());

    let text = whole.script().expect("a script").replace("disk voted_for", "memory voted_for");
    let forgetful = with_other_script(&whole, &text).expect("it can be read");
    let broken = explore(&forgetful, bounds(u32::MAX), 1);
    let Standing::Found(find) = &broken.standing else { panic!("{}", broken.statement()) };
    assert_eq!(find.invariant, "election_safety");
    let run = broken.scenario.expect("the ordinary engine comes to it as well");
    let mut session = open(run.clone()).expect("it can be played");
    session.advance(run.until, u32::MAX);
    assert_eq!(session.violations()[0].invariant, "election_safety");
}

/// A scenario of two nodes, unless the script has kinds.
fn scripted(script: &str, more: &str) -> Scenario {
    let nodes = if script.contains("kind ") { "" } else { "nodes = { node = 2 }" };
    file::parse(&format!("{nodes}\n{more}\n[protocol]\nscript = '''{script}'''")).expect(script)
}

fn exploration(scenario: &Scenario, requests: u8) -> Exploration<'_> {
    Exploration::new(check(scenario).unwrap(), scenario, Bounds { depth: u32::MAX, ..bounds(requests, 0, 0, true) })
}

/// Runs it for at most so many steps.
fn run(exploration: &Exploration, steps: usize) -> Explored {
    exploration.run(1, &mut |progress| progress.space.depth() >= steps).unwrap().unwrap().0
}

/// The handlers have the variables `bad`, `last` and `kept`.
fn with_requests(handlers: &str, requests: u8, more: &str) -> Explored {
    let script = format!(
        "memory bad = false\nmemory last = none\nmemory kept = {{}}\n{handlers}
        invariant fine {{ for n in nodes {{ if n.bad {{ fail 1 }} }} }}"
    );
    run(&exploration(&scripted(&script, more), requests), 99)
}

#[test]
fn every_request_is_tried() {
    // Each needs exactly so many requests.
    for (requests, handlers) in [
        (1, "on request a() { }\non request b() { bad = me == nodes[1] }"),
        (3, "on request a() { bad = last == 2; last = 1 }\non request b() { if last == 1 { last = 2 } }"),
        (2, "on request a() { kept += {request}; bad = len(kept) == 2 }"),
        (1, "on request a(n in 1..900, m in [true, \"x\", [1]]) { bad = n * n == 499849 and m == [1] }"),
        (1, "on request a(p: node, q: node) { bad = p == nodes[1] and q == nodes[0] }"),
        (1, "on request a(all: [node]) { bad = all == [nodes[1], nodes[0]] }"),
        (1, "on request a(all: {node}) { bad = len(all) == 0 }"),
        (1, "on request a(flag) { if not flag { bad = true } }"),
        (1, "on request a(word) { send m([word]) to peers }\non m(words) { bad = words[0] == \"open\" }"),
        (1, "on request a(x, y) { bad = x == y }"),
        (2, "on request a(x, y) { kept += {x, y}; bad = len(kept) == 4 }"),
        (3, "on request a(x) { bad = x in kept and x != last; kept[x] = 1; last = x }"),
        (2, "on request a(x) { bad = last != none and x < last; last = x }"),
        (2, "on request a(x) { kept += {x}; for k in kept { bad = k != x } }"),
        (2, "on request put(key, value) { last = value }\non request a(x) { bad = x == last }"),
        (2, "on request a(id in [\"{n}\", \"{last}\"]) { bad = id == last; last = id }"),
    ] {
        // A scenario's own requests and workloads take nothing away.
        let own = "workload = [{ at = 'n1', every = '1s', ops = [{ idle = {} }] }]
            timeline = [{ at = '1ms', invoke = 'n1', op = { idle = {} } }]";
        let handlers = format!("{handlers}\non request idle() {{ }}");
        let explored = with_requests(&handlers, requests, own);
        assert!(explored.statement().starts_with("fine is violated"), "{handlers}: {}", explored.statement());
        assert!(explored.scenario.is_some(), "{handlers}");
        assert_eq!(with_requests(&handlers, requests - 1, own).standing, Standing::Whole, "{handlers}");
    }
}

#[test]
fn only_an_exploration_that_has_fixed_nothing_says_all() {
    for (handlers, fixed) in [
        ("on request put(key, value) { kept[key] = {value: value, n: len(kept)}; print \"got \" + value }", ""),
        ("on request a(id in [\"{n}\"]) { bad = id == last; last = id }", ""),
        ("on request a(n in 1..1000000) { last = n }", "`n` of `a` was only 1, 2, 1000000"),
        ("on request a(n) { bad = n * n == 49 }", "`n` of `a` was only 1, 2, 3, 48, 49, 50"),
        ("on request a(n) { send m({x: n}) to me }\non m(it) { bad = hash(it) == 1 }", "`n` of `a` was only 1, 2, 3"),
        (
            "on request a(n) { last = n }\ninvariant i { if default(nodes[0].last, 0) > 9 and false { fail 1 } }",
            "`n` of `a`",
        ),
        ("on request a(n) { bad = n == len(kept) + 99 and false }", "`n` of `a`"),
        ("on request a(p in [[\"{n}\"]]) { last = p[0] }\non request b(x) { bad = x == last and false }", "`x` of `b`"),
        ("on request a(all: [node]) { last = all }", "`all` of `a` never had a node twice"),
        ("on request a() { last = random(1000) > 5 }", "random choices"),
        ("on request a() { bad = clock() > 5 }", "clocks"),
    ] {
        let text = with_requests(handlers, 2, "").statement();
        let (_, rest) = text.lines().next().unwrap().split_once(": nothing found").expect(&text);
        assert_eq!(
            (text.starts_with("all "), rest.is_empty()),
            (fixed.is_empty(), fixed.is_empty()),
            "{handlers}: {text}"
        );
        assert!(rest.contains(fixed), "{handlers}: {text}");
    }
}

#[test]
fn the_timeline_is_tried_first_or_alone() {
    let script =
        "memory sum = 0\non request add(n in 1..3) { sum += n }\ninvariant small { if nodes[0].sum == 3 { fail 1 } }";
    let add = "{ at = '1ms', invoke = 'n1', op = { add = { n = 1 } } }";
    let scenario = scripted(script, &format!("timeline = [{add}, {add}, {add}]"));
    let first = run(&exploration(&scenario, 3), 99).statement();
    assert_eq!(first, "small is violated after 3 steps, the fewest among the runs that were tried");
    assert_eq!(run(&exploration(&scenario, 2), 99).statement(), "small is violated after 1 step, the fewest possible");
    let alone = run(&Exploration::along_timeline(&scenario, bounds(2, 0, 0, true)), 99);
    assert_eq!((alone.standing, alone.fixed), (Standing::Whole, vec![Fixed::Timeline]));
}

#[test]
fn one_state_can_have_more_successors_than_there_is_room_for() {
    // 2 nodes, 1,000 values and 250 ways to choose, each with a message of its own.
    let script = "memory x = 0\non request a(n in 1..1000) { x = n * 250 + random(250) }\ninvariant fine { }";
    assert_eq!(run(&exploration(&scripted(script, ""), 1), 9).states, 500_001);
}

#[test]
fn invariants_see_every_crash_and_no_other() {
    let found = |invariant: &str, crashes| {
        let script = format!(
            "memory x = 0\nghost started = false\nghost crashed = false\non request a() {{ x = 1 }}
            invariant i {{
                started = started or len(nodes) == 2
                crashed = crashed or started and len(nodes) < 2
                if {invariant} {{ fail 1 }}
            }}"
        );
        let scenario = scripted(&script, "");
        run(&Exploration::new(check(&scenario).unwrap(), &scenario, bounds(1, 0, crashes, true)), 9).scenario.is_some()
    };
    assert!(found("not crashed and nodes[0].x == 1", 0));
    for invariant in ["started and len(nodes) < 2", "crashed and len(nodes) == 2 and all(n in nodes: n.x == 0)"] {
        assert_eq!([0, 1].map(|crashes| found(invariant, crashes)), [false, true], "{invariant}");
    }
}

#[test]
fn an_invariant_sees_what_a_later_one_has_noted_in_the_last_event() {
    let script = "memory x = 0\non request a() { x = 1 }\nghost seen = 0
        invariant early { if seen == 2 { fail 1 } }
        invariant late { seen = count(n in nodes: n.x == 1) }";
    assert!(run(&exploration(&scripted(script, ""), 2), 9).scenario.is_some());
    assert_eq!(run(&exploration(&scripted(script, ""), 1), 9).standing, Standing::Whole);
}

#[test]
fn a_check_of_what_is_durable_is_told_that_no_write_was_pending() {
    let script =
        "disk x = 0\non request a() { x = 1 }\ninvariant i { if any(n in nodes: n.x > durable(n.x)) { fail 1 } }";
    let fixed = |more| run(&exploration(&scripted(script, more), 1), 9).fixed;
    assert_eq!([fixed(""), fixed("tolerates = { faults = 'crash' }")], [vec![Fixed::Writes], vec![]]);
}

#[test]
fn answers_that_never_end_are_steps() {
    let script = "memory bad = false\non start { send ping(0) to peers }
        on ping(n) from other { send ping(n + 1) to other }
        on request a() { bad = true }\ninvariant fine { if nodes[0].bad { fail 1 } }";
    let scenario = scripted(script, "");
    assert!(run(&exploration(&scenario, 1), 9).scenario.is_some());
    assert!(run(&exploration(&scenario, 0), 9).statement().starts_with("the first "));
}

/// The counter takes each copy of the other node's message.
fn counting(step: &str, limit: &str) -> Scenario {
    let script = format!(
        "kind sender = 1 {{ memory idle = 0\non start {{ send go() to counters }} }}
        kind counter = 1 {{ disk round = 0\nmemory log = []\nmemory time = {{at: 9}}\non go() {{ {step} }} }}
        invariant low {{ for c in counters {{ if c.round == {limit} {{ fail 1 }} }} }}"
    );
    scripted(&script, "")
}

fn constrained(scenario: &Scenario, constraint: &str) -> Result<Explored, BadConstraint> {
    let mut exploration = exploration(scenario, 0);
    exploration.constrain(constraint).unwrap()?;
    Ok(run(&exploration, 99))
}

#[test]
fn a_state_that_fails_the_constraint_is_checked_and_not_followed() {
    let statement = |limit| constrained(&counting("round += 1", limit), "all node.round <= 3").unwrap().statement();
    assert_eq!(statement("4"), "low is violated after 4 steps, the fewest possible, while `all node.round <= 3`");
    assert_eq!(
        statement("5"),
        "all 5 states with up to 0 requests, 0 timeouts and 0 crashes, while `all node.round <= 3`: nothing found\n\
         The constraint is false in 1 state. Such states were checked, but not what follows them."
    );
    // Nodes that lack a variable are passed over.
    for constraint in ["any node.round <= 3", "all node.idle == 0 and round != 4", "no node.round > 3", "c1.round < 4"]
    {
        assert_eq!(constrained(&counting("round += 1", "5"), constraint).unwrap().states, 5, "{constraint}");
    }
}

#[test]
fn a_constraint_that_cannot_work_is_refused() {
    let refusal = |constraint| constrained(&counting("round += 1", "5"), constraint).err();
    assert!(matches!(refusal("all node.rund <= 3"), Some(BadConstraint::Mistake(_))));
    assert!(matches!(refusal("all sender.round <= 3"), Some(BadConstraint::Misplaced { .. })));
    for constraint in ["all node.round > 3", "all node.log <= 3", "false"] {
        assert_eq!(refusal(constraint), Some(BadConstraint::FalseAtStart), "{constraint}");
    }
    for constraint in ["not event crash", "time < 1s", "not violated", "all node.condition == up"] {
        assert_eq!(refusal(constraint), Some(BadConstraint::NotAboutStates), "{constraint}");
    }
}

#[test]
fn the_suggested_constraint_ends_a_search_without_end() {
    for (step, suggested) in [
        ("round += 1", "all node.round <= 3"),
        ("round -= 2", "all node.round >= -6"),
        ("log += [me]", "all node with len(log) <= 3"),
        ("time.at += 1", "all node.volatile.time.at <= 12"),
        ("if random(2) == 0 { round += 1 } else { log += [1] }", " and "),
    ] {
        let scenario = counting(step, "-1");
        let constraint = run(&exploration(&scenario, 0), 12).growth.expect(step).constraint;
        assert!(constraint.contains(suggested), "{constraint}");
        assert_eq!(constrained(&scenario, &constraint).unwrap().standing, Standing::Whole, "{constraint}");
    }
}

#[test]
fn many_nodes_that_toss_coins_at_their_start_do_not_fill_the_memory() {
    // Each client picks one of three servers: 3^30 ways to begin.
    let crowded = scenario("raft-kv", &[("server", 3), ("client", 30)], "");
    let explored = explore(&crowded, Bounds { depth: 1, ..bounds(0, 0, 0, true) }, 1);
    assert!(explored.gambled && !explored.statement().starts_with("all"));
    assert!(explored.statement().lines().next().unwrap().contains("not all were tried"));
}
