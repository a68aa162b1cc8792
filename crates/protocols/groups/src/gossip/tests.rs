//! Gossip: every rule, the known numbers of push and pull, and crashes everywhere.

mod card;

use netsplit_common::Entry;
use netsplit_groups::gossip::{Config, Gossip, Invariants, Line, Mode, Op, Ret};
use netsplit_lab::{Lab, Plan, n, refused, rules, violations};
use netsplit_sample::sample;
use netsplit_sim::{Intervention, Link, NodeId, Span, Time, Timing, Topology, World};

type Nodes = Lab<Gossip>;

fn plan(nodes: usize) -> Plan<Gossip> {
    Plan::of(&[nodes])
}

fn with(mode: Mode) -> Config {
    Config { mode, ..Config::default() }
}

fn tell(rumour: &str) -> Op {
    Op::Tell { rumour: rumour.into() }
}

/// How many nodes know the rumour that most know.
fn informed(nodes: &Nodes) -> u64 {
    nodes.figures()[0]
}

#[test]
fn what_is_told_is_known_and_passed_on_from_the_next_round() {
    let mut nodes = plan(2).start();
    nodes.ask(n(1), tell("fire"));
    assert_eq!(informed(&nodes), 1);
    nodes.run(200);
    assert_eq!((informed(&nodes), nodes.violation()), (2, None));
    assert!(nodes.ran(Line::Tell) && nodes.ran(Line::Learn));
}

#[test]
fn a_node_says_what_it_has_heard() {
    let mut nodes = plan(2).start();
    let ask = || Op::Ask { rumour: "fire".into() };
    nodes.ask(n(2), ask()).ask(n(1), tell("fire")).run(200).ask(n(2), ask());
    assert_eq!(nodes.answers(), [Ret::Unknown, Ret::Ok, Ret::Known]);
}

#[test]
fn push_says_nothing_while_there_is_nothing_to_tell() {
    let mut nodes = plan(4).config(with(Mode::Push)).start();
    assert_eq!(nodes.run(500).messages(), 0);
    nodes.ask(n(1), tell("fire")).run(1_000);
    assert_eq!(informed(&nodes), 4);
    assert!(nodes.ran(Line::Push) && !nodes.ran(Line::Answer));
}

#[test]
fn pull_asks_and_is_answered_by_those_who_know() {
    let mut nodes = plan(4).config(with(Mode::Pull)).start();
    nodes.ask(n(1), tell("fire")).run(1_000);
    assert_eq!(informed(&nodes), 4);
    assert!(nodes.ran(Line::Pull) && nodes.ran(Line::Answer) && !nodes.ran(Line::Push));
}

#[test]
fn an_old_rumour_is_passed_on_no_more() {
    let mut nodes = plan(64).config(Config { max_age: 2, ..with(Mode::Push) }).start();
    nodes.ask(n(1), tell("fire")).run(2_000);
    assert!(nodes.ran(Line::Tire));
    assert_eq!(nodes.figures()[1], 0, "nobody speaks of it any more");
    assert!((2..64).contains(&informed(&nodes)));
    let sent = nodes.messages();
    assert_eq!(nodes.run(2_000).messages(), sent);
}

#[test]
fn each_round_calls_as_many_different_neighbours_as_set_anew() {
    let mut nodes = plan(9).config(Config { fanout: 3, ..Config::default() }).start();
    nodes.run(1_000);
    let trace = nodes.run.trace();
    let mut choices = std::collections::BTreeSet::new();
    for (event, row) in trace.events().filter(|(_, row)| row.node == n(1)) {
        let mut called: Vec<_> = trace.sent_by(event).map(|(_, message)| message.name.to).collect();
        if matches!(row.what, netsplit_sim::trace::What::Timer(_)) {
            assert_eq!(called.len(), 3);
            called.sort_unstable();
            called.dedup();
            assert_eq!(called.len(), 3, "three different ones");
            choices.insert(called);
        }
    }
    assert!(choices.len() > 10, "{}", choices.len());
}

#[test]
fn only_neighbours_are_called() {
    for topology in [Topology::Ring, Topology::Line, Topology::Star, Topology::Tree, Topology::Grid] {
        let mut nodes = Plan { topology: topology.clone(), ..plan(12) }.start();
        nodes.ask(n(7), tell("fire")).run(6_000);
        assert_eq!((informed(&nodes), nodes.violation()), (12, None), "{topology:?}");
        let mut messages = nodes.run.trace().messages_in(0..u32::MAX);
        assert!(messages.all(|(_, sent)| nodes.world().neighbours(sent.name.from).contains(&sent.name.to)));
    }
}

/// Rounds in step: every node begins its round at the same time, and what it sends arrives, and is answered, before the
/// next. Gives the number of nodes that know after each round.
fn in_step(mode: Mode, nodes: usize, seed: u64, rounds: u64) -> Vec<u64> {
    let timing = Timing::Synchronous { round: Span::millis(10) };
    let config = Config { round: Span::millis(50), ..with(mode) };
    let mut world = Plan { config, timing, link: Link::default(), seed, hashing: false, ..plan(nodes) }.world();
    world.boot_all(&mut ());
    for node in 0..nodes as u16 {
        // the first round of all: the next are a round's time later, all at once
        world.apply(&Intervention::Fire(NodeId(node).into(), None), &mut ());
    }
    let run_until = |world: &mut World<Gossip>, until: Time| {
        while world.next_due().is_some_and(|due| due <= until) {
            world.step(&mut ());
        }
    };
    run_until(&mut world, Time(40_000_000)); // every round from now on begins at a multiple of 50 ms
    world.apply(&Intervention::Invoke(n(1).into(), tell("fire")), &mut ());
    let after = |round: u64| Time(40_000_000 + round * 50_000_000);
    (1..=rounds)
        .map(|round| {
            run_until(&mut world, after(round));
            Gossip::measure(&world, &Invariants::default())[0]
        })
        .collect()
}

fn mean(values: &[f64]) -> f64 {
    values.iter().sum::<f64>() / values.len() as f64
}

const MANY: usize = 1_000;

#[test]
fn push_reaches_all_in_about_log2_n_plus_ln_n_rounds() {
    let rounds: Vec<f64> = (0..12)
        .map(|seed| {
            let known = in_step(Mode::Push, MANY, seed, 40);
            1.0 + known.iter().position(|known| *known == MANY as u64).expect("all know in the end") as f64
        })
        .collect();
    let expected = (MANY as f64).log2() + (MANY as f64).ln();
    assert!((mean(&rounds) - expected).abs() < 2.0, "{} rounds, expected {expected}", mean(&rounds));
}

#[test]
fn each_late_round_of_push_leaves_one_in_e_of_the_uninformed() {
    let mut shares = Vec::new();
    for seed in 0..12 {
        for pair in in_step(Mode::Push, MANY, seed, 40).windows(2) {
            let (before, after) = (MANY as f64 - pair[0] as f64, MANY as f64 - pair[1] as f64);
            if (20.0..100.0).contains(&before) {
                shares.push(after / before);
            }
        }
    }
    let (share, expected) = (mean(&shares), (-1.0f64).exp());
    assert!((share - expected).abs() < 0.06, "{share}, expected {expected}");
}

#[test]
fn each_round_of_pull_squares_the_share_of_the_uninformed() {
    let mut ratios = Vec::new();
    for seed in 0..12 {
        for pair in in_step(Mode::Pull, MANY, seed, 40).windows(2) {
            let share = |known: u64| 1.0 - known as f64 / MANY as f64;
            let (before, after) = (share(pair[0]), share(pair[1]));
            if (0.2..0.8).contains(&before) {
                ratios.push(after / (before * before));
            }
        }
    }
    assert!((mean(&ratios) - 1.0).abs() < 0.1, "{}", mean(&ratios));
}

#[test]
fn push_pull_is_faster_than_either() {
    let rounds = |mode| {
        let all =
            |seed| in_step(mode, MANY, seed, 40).iter().position(|known| *known == MANY as u64).unwrap_or(40) as f64;
        mean(&(0..6).map(all).collect::<Vec<_>>())
    };
    let (push, pull, both) = (rounds(Mode::Push), rounds(Mode::Pull), rounds(Mode::PushPull));
    assert!(both + 2.0 < push && both + 2.0 < pull, "push {push}, pull {pull}, both {both}");
}

#[test]
fn a_crash_at_any_event_and_a_restart_leave_everybody_informed() {
    let mut nodes = plan(5).start();
    nodes.ask(n(1), tell("fire"));
    let crashes = nodes.crash_everywhere(300, &[0, 1, 2, 3, 4], 1_500, |nodes| {
        assert_eq!((informed(nodes), nodes.violation()), (5, None));
    });
    assert!(crashes > 300, "{crashes}");
}

/// What may be told to whom.
fn rumours() -> Vec<(u16, Op)> {
    (0..12).map(|node| (node, tell(&format!("rumour {node}")))).collect()
}

#[test]
fn with_every_rule_in_place_nothing_is_found_and_all_hear_everything() {
    for seed in sample(0..300) {
        let mut nodes = Lab::faulty(plan(12), seed, &rumours(), &[]);
        nodes.ask(n(1), tell("the last")).run(2_500);
        assert_eq!(nodes.violation(), None, "seed {seed}");
        let known: Vec<_> = nodes.world().ids().map(|node| nodes.view(node).known()).collect();
        assert!(known.iter().all(|each| *each == known[0] && each.contains("the last")), "seed {seed}");
    }
}

#[test]
fn impossible_settings_are_refused_by_name() {
    let refused = |config: Config| refused::<Gossip>(&config, &[0, 0]);
    assert_eq!(refused(Config { round: Span::ZERO, ..Config::default() }), Some("round"));
    assert_eq!(refused(Config { fanout: 0, ..Config::default() }), Some("fanout"));
}

rules! {
    Gossip:
    Tell => what_is_told_is_known_and_passed_on_from_the_next_round,
    Ask => a_node_says_what_it_has_heard,
    Age => an_old_rumour_is_passed_on_no_more,
    Tire => an_old_rumour_is_passed_on_no_more,
    Choose => each_round_calls_as_many_different_neighbours_as_set_anew,
    Push => push_says_nothing_while_there_is_nothing_to_tell,
    Pull => pull_asks_and_is_answered_by_those_who_know,
    PushPull => each_round_calls_as_many_different_neighbours_as_set_anew,
    Learn => what_is_told_is_known_and_passed_on_from_the_next_round,
    Again => what_is_told_is_known_and_passed_on_from_the_next_round,
    Answer => pull_asks_and_is_answered_by_those_who_know,
}

violations! { Gossip: }
