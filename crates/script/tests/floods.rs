//! However a script floods the network, its run ends at a limit, in bounded memory.

use crate::lab::Lab;
use netsplit_script::Value;
use netsplit_sim::{EventId, Intervention, Monitor, NodeId, Span, Target};
use peak_alloc::PeakAlloc;

#[global_allocator]
static MEMORY: PeakAlloc = PeakAlloc;

const ECHO: &str = "on start { send news() to peers } on news() { send news() to peers }";

/// A script that does this every millisecond, and has a list `big` of 16,384 numbers.
fn ticking(steps: &str) -> String {
    format!(
        "memory big = [0] on start {{ for i in 0..14 {{ big += big }} start timer t in 1ms }}
         on timer t {{ {steps}; start timer t in 1ms }} on news(x) {{ }}"
    )
}

fn node(number: u16) -> Target {
    NodeId(number).into()
}

/// Plays for an hour, and then looks back as the command and the page do.
fn ends_at(limit: &str, what: &str, lab: &mut Lab) {
    MEMORY.reset_peak_usage();
    lab.play(3_600_000);
    let reached = lab.0.limit_reached().map(|reached| reached.en.clone()).unwrap_or_default();
    let (events, hash) = (lab.0.trace().len(), lab.0.world().hash());
    assert!(reached.contains(limit), "{what}: {reached:?} after {events} events");
    assert_eq!(lab.0.step(), None, "{what}");
    assert_eq!(lab.0.world_after(events).hash(), hash, "{what}");
    let peak = MEMORY.peak_usage() >> 20;
    println!("{what}: {events} events, {peak} MB");
    // The other tests take a little as well, and a program needs room of its own.
    assert!(peak < 220, "{what}: {peak} MB");
}

/// One test, so that two floods are never measured at once.
#[test]
fn every_flood_ends_at_a_limit() {
    ends_at("MB", "echoes", &mut Lab::new(ECHO, 5));
    ends_at("MB", "echoes among many", &mut Lab::new(ECHO, 2_000));
    ends_at("records", "ping-pong", &mut Lab::new(ECHO, 2));
    let many = "on start { start timer t in 1ms } on n() { }
        on timer t { for i in 0..100 { send n() to peers } start timer t in 1ms }";
    ends_at("records", "to a crashed node", Lab::new(many, 2).with(Intervention::crash(node(1))));
    ends_at("records", "over a cut link", Lab::new(many, 2).with(Intervention::Cut(node(0), node(1))));
    ends_at("MB", "to a paused node", Lab::new(many, 2).with(Intervention::Pause(node(1))));
    let fresh = ticking("send news(big + [1]) to peers");
    ends_at("MB", "large payloads", Lab::new(&fresh, 2).with(Intervention::Pause(node(1))));
    let shared = ticking("for i in 0..1000 { send news(big) to peers }");
    ends_at("steps", "one large payload", &mut Lab::new(&shared, 2));
    let writing = format!("disk log = [] {}", ticking("log = big + [clock()]; send news(1) to peers"));
    let slow = Intervention::Disk(node(0), Span::secs(1), false);
    ends_at("MB", "behind a slow disk", Lab::new(&writing, 2).with(slow));
    ends_at("MB", "large state at many nodes", &mut Lab::new(&ticking("big += [1]"), 500));
    ends_at("steps", "state that grows", &mut Lab::new(&ticking("big += [1]"), 5));
    let mut lab = Lab::new(&ticking("for i in 0..100 { send news(big + [i]) to me }"), 1);
    assert_eq!(
        lab.play(5).violated(),
        [("no-mistakes", vec!["line 2 of the script: an event can send 20 MB at most"])]
    );

    let after_backlog = "on start { for i in 0..2000 { send a() to peers } } on a() { send a() to peers }";
    assert_eq!(Lab::new(after_backlog, 5).play(1_000).violated()[0].0, "messages-bounded");

    // Each node fills its disk and crashes before the next one begins.
    let mut lab = Lab::new("disk big = [0] on request fill() { for i in 0..15 { big += big } }", 100);
    for number in 0..100 {
        if lab.0.limit_reached().is_none() {
            lab.ask(number, r#"{"fill": {}}"#).with(Intervention::crash(node(number)));
        }
    }
    ends_at("MB", "the disks of crashed nodes", &mut lab);

    // An excerpt does not deliver what it leaves out, so it has limits of its own.
    let mut lab = Lab::new(ECHO, 5);
    let events = lab.play(10_000).0.trace().len();
    let excerpts = lab.0.excerpts(events);
    let excerpt = excerpts.play(&(0..events).map(EventId).collect::<Vec<_>>(), &mut |_, _| {});
    assert!(excerpts.is_spent() && excerpt.trace.len() < events);
}

#[test]
fn a_value_that_messages_share_counts_once() {
    let script =
        "on start { if me == nodes[0] { let big = [0] for i in 0..14 { big += big } send news(big) to peers } }
        on news(x) { }";
    let mut lab = Lab::new(script, 200);
    lab.play(0);
    assert_eq!(lab.0.world().in_flight().count(), 199);
    assert!(netsplit_script::script::Judge::default().bytes(lab.0.world()) < 1 << 20);
    assert_eq!(lab.play(1_000).0.limit_reached(), None);
}

#[test]
fn a_run_ends_at_the_same_event_however_it_is_played() {
    let script = ticking("big[0] += 1; send news(big[..100] + [1]) to peers; let x = sort(big)");
    let mut straight = Lab::new(&script, 3);
    straight.play(10_000);
    let mut winding = Lab::new(&script, 3);
    let mut copies = Vec::new();
    while winding.0.step().is_some() {
        copies = vec![winding.0.world().clone()]; // what a copy shares must be copied before it changes
    }
    assert!(straight.0.limit_reached().is_some());
    assert_eq!(copies[0].hash(), straight.0.world().hash());
}

#[test]
fn an_endless_loop_stops_at_the_same_step_whoever_shares_the_variables() {
    let script = ticking("big[0] += 1; while true { big[1] += 1 }");
    let mut alone = Lab::new(&script, 1);
    let mut shared = Lab::new(&script, 1);
    let _checkpoint = shared.play(0).0.world().clone();
    assert_eq!(alone.play(5).violated()[0].0, "no-mistakes");
    assert_eq!(shared.play(5).0.world().hash(), alone.0.world().hash());
}

#[test]
fn copies_in_an_endless_loop_count() {
    for copy in ["let x = big x[0] = 1", "let x = big big[0] += 1", "let x = big + [1]"] {
        let mut lab = Lab::new(&format!("memory n = 0 {}", ticking(&format!("while true {{ {copy}; n += 1 }}"))), 1);
        let rounds = lab.play(5).0.world().view(NodeId(0)).and_then(|node| node.value("n"));
        assert!(matches!(rounds, Some(Value::Number(50..200))), "{copy}: {rounds:?}");
    }
}

#[test]
fn a_backlog_is_no_flood_and_an_echo_is_one() {
    let backlog = "on start { start timer again in 100ms }
        on timer again { for i in 0..500 { send item(i) to peers } start timer again in 100ms }
        on item(i) from sender { send got(i) to sender } on got(i) { }";
    let mut lab = Lab::new(backlog, 2);
    lab.with(Intervention::Cut(node(0), node(1))).play(350).with(Intervention::Heal).play(300);
    assert_eq!(lab.violated(), []);
    let in_bursts = "on start { send news() to peers } on news() { for i in 0..50 { send news() to peers } }";
    for echo in [ECHO, in_bursts] {
        let mut lab = Lab::new(echo, 3);
        lab.0.advance(netsplit_sim::Time::NEVER, 5_000);
        assert_eq!(lab.0.violations()[0].invariant, "messages-bounded", "{echo}");
    }
}
