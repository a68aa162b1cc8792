//! Clock synchronisation: every rule, and the invariants with their bugs. s1 is n1; the clients come after it.

mod card;
mod picture;

use netsplit_clocks::clock_sync::{Algorithm, Bug, ClockSync, Config, Line, Msg, Op, Ret, View};
use netsplit_common::{Bugs, Entry};
use netsplit_lab::{Lab, Plan, bad_link, constant, n, rules, violations};
use netsplit_sim::{Dice, Input, Intervention, Latency, Link, Span, Time};

fn plan(algorithm: Algorithm, clients: usize) -> Plan<ClockSync> {
    Plan { config: Config { algorithm, ..Config::default() }, link: constant(10), ..Plan::of(&[1, clients]) }
}

fn set(node: u16, millis: i64, drift: i32) -> Intervention<Op> {
    Intervention::Clock(n(node).into(), millis * 1_000_000, drift)
}

/// How far a client's clock is ahead of the server's, in microseconds.
fn error(lab: &Lab<ClockSync>, client: u16) -> i64 {
    ahead(lab, client, 1)
}

fn ahead(lab: &Lab<ClockSync>, node: u16, other: u16) -> i64 {
    let world = lab.world();
    let shown = |node: u16| lab.view(n(node)).clock().at(world.clock(n(node)).read(world.now())) as i64;
    (shown(node) - shown(other)) / 1_000
}

/// Servers are n1 and so on, and the clients come after them.
fn ntp(servers: usize, clients: usize) -> Plan<ClockSync> {
    Plan { cast: vec![servers, clients], ..plan(Algorithm::Ntp, clients) }
}

fn spread(lab: &Lab<ClockSync>) -> u64 {
    lab.figures()[0]
}

fn some_op(dice: &mut Dice) -> Op {
    if dice.below(2) == 0 { Op::Sync {} } else { Op::Read {} }
}

#[test]
fn a_client_sets_its_clock_by_half_of_the_round_trip() {
    let mut lab = plan(Algorithm::Cristian, 1).start();
    lab.apply(set(2, 700, 0)).ask(n(2), Op::Sync {}).run(15);
    assert_eq!((error(&lab, 2), lab.face(n(2)).role), (700_000, "unset"));
    lab.run(10);
    assert_eq!((error(&lab, 2), lab.face(n(2)).role), (0, "client"));
    assert_eq!(lab.face(n(2)).note.as_deref(), Some("right within 10ms"));
    assert_eq!(lab.ask(n(2), Op::Read {}).answers()[1], Ret::Time(lab.world().now().0));
}

#[test]
fn a_lopsided_way_shows_up_as_half_of_the_difference() {
    for (there, back) in [(5, 85), (85, 5), (20, 30)] {
        let mut lab = plan(Algorithm::Cristian, 1).start();
        let link = |millis| Link { latency: Latency::Constant(Span::millis(millis)), ..Link::default() };
        lab.apply(Intervention::Relink(n(2).into(), n(1).into(), link(there)));
        lab.apply(Intervention::Relink(n(1).into(), n(2).into(), link(back)));
        lab.ask(n(2), Op::Sync {}).run(91);
        assert_eq!(error(&lab, 2), (there as i64 - back as i64) * 500);
        assert_eq!(lab.violations(), [""; 0]);
    }
}

/// Cristian's bound over many seeds: it holds for every measurement, and it is met by no less: some come near it.
#[test]
fn the_error_is_at_most_half_of_the_round_trip_and_comes_near_it() {
    let (mut measured, mut near) = (0, 0);
    for seed in 0..200 {
        let link = Link { latency: Latency::Exponential(Span::millis(1), Span::millis(20)), ..Link::default() };
        let mut lab = Plan { link, seed, ..plan(Algorithm::Cristian, 1) }.start();
        for _ in 0..20 {
            lab.run(250);
            let View::Client(client) = lab.view(n(2)) else { panic!("a client") };
            let Some(sample) = client.sample().filter(|_| client.clock().ahead() == Span::ZERO) else { continue };
            let (error, half) = (error(&lab, 2).unsigned_abs(), sample.round_trip.0 / 2_000);
            assert!(error <= half + 1, "seed {seed}: {error} us, where half of the round trip is {half} us");
            measured += 1;
            near += u32::from(error * 10 > half * 8);
        }
        assert_eq!(lab.violations(), [""; 0], "seed {seed}");
    }
    assert!(measured > 2_000 && near > measured / 50, "{near} of {measured} near the bound");
}

#[test]
fn a_clock_that_is_ahead_runs_at_half_speed_and_never_back() {
    let mut lab = plan(Algorithm::Cristian, 1).start();
    lab.run(500).apply(set(2, 100, 0)).ask(n(2), Op::Sync {}).run(25);
    assert_eq!((lab.face(n(2)).role, lab.face(n(2)).badge), ("slowed", Some("slowed")));
    let before = error(&lab, 2);
    lab.run(100);
    assert!((48_000..=52_000).contains(&(before - error(&lab, 2))), "half of 100 ms");
    lab.run(400);
    assert_eq!((error(&lab, 2), lab.face(n(2)).role), (0, "client"));
}

#[test]
fn a_machine_that_is_set_back_makes_the_clock_stand_still_for_the_moment() {
    let mut lab = plan(Algorithm::Cristian, 1).start();
    lab.run(500).apply(set(2, -200, 0)).run(1_000);
    assert_eq!((error(&lab, 2), lab.violations()), (0, vec![]));
}

/// D/2 + 2rP: with a round trip of 20 ms, a drift of a tenth and a period of 250 ms.
#[test]
fn drifting_clocks_stay_within_what_they_drift_in_a_period() {
    for drift in [100_000, -100_000] {
        let mut lab = plan(Algorithm::Cristian, 1).start();
        lab.apply(set(2, 0, drift)).run(1_000);
        for _ in 0..200 {
            assert!(error(lab.run(13), 2).abs() <= 10_000 + 2 * 25_000, "{}", error(&lab, 2));
        }
        assert_eq!(lab.violations(), [""; 0]);
    }
}

#[test]
fn the_best_of_eight_is_better_than_the_latest() {
    let mut errors = [0, 0];
    for seed in 0..60 {
        for (total, algorithm) in errors.iter_mut().zip([Algorithm::Cristian, Algorithm::Ntp]) {
            let link = Link { latency: Latency::HeavyTail(Span::millis(4), Span::millis(200)), ..Link::default() };
            let mut lab = Plan { link, seed, ..plan(algorithm, 1) }.start();
            lab.run(4_000);
            *total += error(&lab, 2).unsigned_abs();
            assert_eq!(lab.violations(), [""; 0], "seed {seed}");
        }
    }
    assert!(errors[1] * 2 < errors[0], "in all {} us by the latest, {} us by the best of eight", errors[0], errors[1]);
}

#[test]
fn a_server_that_is_wrong_is_outvoted_by_two_that_are_right() {
    for wrong in 1..=3 {
        for millis in [2_000, -300] {
            let mut lab = ntp(3, 2).start();
            lab.run(1_000).apply(set(wrong, 500, 0)).apply(set(wrong, millis, 0)).run(2_000);
            let right = 1 + wrong % 3;
            assert_eq!((ahead(&lab, 4, right), ahead(&lab, 5, right)), (0, 0), "n{wrong} is off by {millis} ms");
            assert!(lab.ran(Line::Outvote));
            assert_eq!(lab.violations(), [""; 0]);
        }
    }
}

#[test]
fn a_wrong_server_is_outvoted_from_the_first_answer_on_whatever_the_network_does() {
    for seed in 0..60 {
        let link = Link { latency: Latency::HeavyTail(Span::millis(2), Span::millis(80)), ..bad_link() };
        let mut lab = Plan { link, seed, ..ntp(5, 3) }.start();
        lab.apply(set(2, 3_000, 0)).apply(set(4, 700, 0)).apply(set(7, 0, 1_000));
        for _ in 0..30 {
            lab.run(100);
            for client in 6..=8 {
                let set = lab.view(n(client)).clock().is_set();
                assert!(!set || ahead(&lab, client, 1).abs() <= 250_000, "seed {seed}: {}", ahead(&lab, client, 1));
            }
        }
        assert_eq!(lab.violations(), [""; 0], "seed {seed}");
    }
}

#[test]
fn a_client_whose_servers_drift_apart_is_not_blamed_for_keeping_its_last_measurement() {
    let mut lab = ntp(3, 1).start();
    lab.run(300).apply(set(1, 0, 200_000)).apply(set(3, 0, 150_000)).run(10_000);
    assert_eq!((lab.ran(Line::NoMajority), lab.violation()), (true, None));
}

#[test]
fn two_servers_that_disagree_outvote_nobody() {
    let mut lab = ntp(2, 1).start();
    lab.apply(set(1, 2_000, 0)).run(3_000);
    assert_eq!((lab.face(n(3)).role, lab.ran(Line::NoMajority)), ("unset", true));
}

#[test]
fn a_clock_that_is_set_while_an_answer_is_on_its_way_does_not_spoil_the_measurement() {
    for algorithm in [Algorithm::Cristian, Algorithm::Ntp] {
        let mut lab = plan(algorithm, 1).start();
        lab.ask(n(2), Op::Sync {}).run(15).apply(set(2, 600, 0)).run(6);
        assert_eq!((error(&lab, 2), lab.face(n(2)).role), (0, "client"), "{algorithm:?}");
    }
}

#[test]
fn berkeley_brings_all_clocks_to_the_average_of_those_that_agree() {
    let mut lab = plan(Algorithm::Berkeley, 3).start();
    lab.apply(set(2, 120, 0)).apply(set(3, 60, 0)).apply(set(4, 10_000, 0));
    lab.run(600);
    assert!(spread(&lab) < 1_000, "{}", spread(&lab));
    let ahead = lab.view(n(1)).clock().at(Time(lab.world().now().0)) - lab.world().now().0;
    assert!((59_000_000..=61_000_000).contains(&ahead), "the average of 0, 60 and 120 ms: {ahead} ns");
}

#[test]
fn berkeley_never_sets_a_clock_back_that_was_set() {
    for seed in 0..30 {
        let mut lab = Plan { link: bad_link(), seed, ..plan(Algorithm::Berkeley, 4) }.start();
        for node in 1..=5 {
            lab.apply(set(node, i64::from(node) * 50, (i32::from(node) - 3) * 5_000));
        }
        lab.storm(seed, 3_000, some_op).run(5_000);
        assert_eq!(lab.violations(), [""; 0], "seed {seed}");
        assert!(spread(&lab) < 120_000, "seed {seed}: {} us", spread(&lab));
    }
}

#[test]
fn an_answer_to_an_earlier_life_is_not_taken_for_one_to_this() {
    let link = Link { latency: Latency::Constant(Span::millis(100)), ..Link::default() };
    let mut lab = Plan { link, ..plan(Algorithm::Cristian, 1) }.start();
    lab.ask(n(2), Op::Sync {}).run(150).crash(n(2)).restart(n(2)).ask(n(2), Op::Sync {}).run(60);
    assert_eq!(lab.face(n(2)).role, "unset");
    assert_eq!(error(lab.run(500), 2), 0);
}

#[test]
fn whatever_the_network_the_crashes_and_the_clocks_do_the_bounds_hold() {
    for seed in 0..150 {
        let algorithm = [Algorithm::Cristian, Algorithm::Ntp][seed as usize % 2];
        let mut lab = Plan { link: bad_link(), seed, ..plan(algorithm, 3) }.start();
        let mut dice = Dice::new(netsplit_sim::Seed(seed));
        for _ in 0..4 {
            let node = 1 + dice.below(4) as u16;
            let (offset, drift) = (dice.below(800) as i64 - 400, dice.below(400_000) as i32 - 200_000);
            lab.apply(set(node, offset, drift)).storm(seed, 500, some_op);
        }
        (1..=4).for_each(|node| {
            lab.apply(set(node, 0, 0));
        });
        lab.run(6_000);
        assert_eq!(lab.violations(), [""; 0], "seed {seed}");
        (2..=4).for_each(|client| assert!(error(&lab, client).abs() <= 20_000, "seed {seed}: {}", error(&lab, client)));
    }
}

#[test]
fn a_crash_at_any_event_leaves_the_bounds_and_the_clocks_come_together_again() {
    let start = || plan(Algorithm::Cristian, 2).start();
    let crashes = start().crash_everywhere(700, &[0, 1, 2], 1_000, |lab| {
        assert_eq!((lab.violations(), spread(lab)), (vec![], 0));
    });
    assert!(crashes > 40, "{crashes}");
}

#[test]
fn a_round_trip_that_is_not_halved_is_noticed() {
    let mut lab = Plan { bug: Some(Bug::RoundTripNotHalved as usize), ..plan(Algorithm::Cristian, 1) };
    lab.link.latency = Latency::Uniform(Span::millis(5), Span::millis(30));
    let mut lab = lab.start();
    lab.run(3_000);
    let (invariant, evidence) = lab.verdict();
    assert_eq!((invariant, evidence.len()), ("half-the-round-trip", 3), "{evidence:?}");
}

#[test]
fn a_clock_that_is_set_back_is_noticed() {
    for algorithm in [Algorithm::Cristian, Algorithm::Ntp, Algorithm::Berkeley] {
        let mut lab = plan(algorithm, 2).bug(Bug::AdjustsBackwards as usize).start();
        lab.apply(set(2, 0, 50_000)).run(4_000);
        assert_eq!(lab.verdict().0, "never-backwards", "{algorithm:?}");
    }
}

#[test]
fn impossible_settings_are_refused() {
    let config = Config { period: Span::ZERO, ..Config::default() };
    let refused = ClockSync::processes(&config, Bugs::NONE, &netsplit_common::Cast { parts: vec![0] });
    assert_eq!(refused.err().map(|refusal| refusal.setting), Some("period"));
    let berkeley = Config { algorithm: Algorithm::Berkeley, ..Config::default() };
    assert_eq!(
        netsplit_lab::refused::<ClockSync>(&berkeley, &[0, 0, 1]),
        Some("algorithm"),
        "each would undo what the other does"
    );
    assert_eq!(netsplit_lab::refused::<ClockSync>(&berkeley, &[0, 1, 1]), None);
}

#[test]
fn every_rule_runs_in_a_run_with_faults() {
    let unused = |plan: Plan<ClockSync>| {
        let mut lab = plan.start();
        lab.apply(set(2, 0, 50_000)).apply(set(4, 0, 50_000)).storm(1, 5_000, some_op).unused()
    };
    let (ntp, berkeley) = (unused(ntp(3, 2)), unused(plan(Algorithm::Berkeley, 3)));
    assert_eq!(ntp.iter().filter(|rule| berkeley.contains(rule)).count(), 0, "{ntp:?} {berkeley:?}");
    assert_eq!((ntp.len(), berkeley.len()), (3, 6), "each has the rules of its own and those for setting the clock");
}

// --- Mutants: the invariants that no bug switch violates

#[test]
fn a_clock_that_leaves_its_measurement_is_noticed() {
    let mut lab = plan(Algorithm::Cristian, 1).mutant(|node, input| match input {
        Input::Op(..) => node.cx.send(n(2), Msg::Adjust { by: 1_000_000_000 }),
        other => node.handle(other),
    });
    assert_eq!(lab.run(600).violation(), None);
    lab.ask(n(1), Op::Read {}).run_until_violated("clocks-converge", 20);
}

#[test]
fn a_client_that_counts_one_server_three_times_follows_a_false_server() {
    let mut lab = ntp(3, 1).mutant(|node, input| match input {
        Input::Msg(from, Msg::Tell { nth, time }) => {
            if from == n(1) {
                for server in 0..3 {
                    node.handle(Input::Msg(n(server + 1), Msg::Tell { nth: nth + u64::from(server), time }));
                }
            }
        }
        other => node.handle(other),
    });
    lab.apply(set(1, 5_000, 0)).run_until_violated("false-servers-outvoted", 5_000);
}

rules! {
    ClockSync:
    Ask => a_client_sets_its_clock_by_half_of_the_round_trip,
    Tell => a_client_sets_its_clock_by_half_of_the_round_trip,
    Estimate => a_client_sets_its_clock_by_half_of_the_round_trip,
    Best => the_best_of_eight_is_better_than_the_latest,
    Outvote => a_server_that_is_wrong_is_outvoted_by_two_that_are_right,
    NoMajority => two_servers_that_disagree_outvote_nobody,
    Poll => berkeley_brings_all_clocks_to_the_average_of_those_that_agree,
    Read => berkeley_brings_all_clocks_to_the_average_of_those_that_agree,
    Average => berkeley_brings_all_clocks_to_the_average_of_those_that_agree,
    Forward => a_client_sets_its_clock_by_half_of_the_round_trip,
    Slow => a_clock_that_is_ahead_runs_at_half_speed_and_never_back,
}

violations! {
    ClockSync:
    "clocks-converge" => a_clock_that_leaves_its_measurement_is_noticed,
    "false-servers-outvoted" => a_client_that_counts_one_server_three_times_follows_a_false_server,
}
