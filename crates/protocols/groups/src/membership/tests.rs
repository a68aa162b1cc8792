//! Membership: every rule, the e/(e-1) periods of the first detection, and crashes everywhere.

mod card;
mod picture;

use netsplit_groups::membership::{Config, Line, Membership, Op, Order, Record, Refusal, Ret, Status, Timer};
use netsplit_lab::{Lab, Plan, constant, n, refused, rules, violations};
use netsplit_sample::sample;
use netsplit_sim::{Input, Intervention, Link, MsgName, Ratio, Span, Time};

type Group = Lab<Membership>;

/// Every message takes 8 ms.
fn plan(nodes: u16) -> Plan<Membership> {
    Plan { link: constant(8), ..Plan::of(&[usize::from(nodes)]) }
}

fn join(via: u16) -> Op {
    Op::Join { via: n(via) }
}

/// Whom a node takes for members, as the page calls them.
fn members(group: &Group, node: u16) -> Vec<u16> {
    group.view(n(node)).members().map(|member| member.0 + 1).collect()
}

fn record(group: &Group, holder: u16, of: u16) -> Option<Record> {
    group.view(n(holder)).table().get(n(of))
}

#[test]
fn in_a_calm_network_nobody_is_suspected() {
    let mut group = plan(5).start();
    group.run(10_000);
    assert_eq!((group.times(Line::Indirect), group.times(Line::Suspect), group.violation()), (0, 0, None));
    assert_eq!(members(&group, 3), [1, 2, 3, 4, 5]);
}

#[test]
fn who_joins_is_soon_in_every_view() {
    let mut group = plan(6).start();
    group.ask(n(6), join(2)).run(500);
    assert_eq!((group.answers(), group.violation()), (vec![Ret::Ok], None));
    (1..=6).for_each(|node| assert_eq!(members(&group, node), [1, 2, 3, 4, 5, 6]));
}

#[test]
fn who_asks_in_vain_asks_the_next() {
    let mut group = plan(6).start();
    group.crash(n(2)).ask(n(6), join(2)).run(300);
    assert_eq!(group.answers(), [Ret::Ok]);
    assert!(group.times(Line::AskIn) >= 2);
}

#[test]
fn where_nobody_is_a_member_there_is_no_group_to_join() {
    let mut group = plan(5).config(Config { founders: 1, ..Config::default() }).start();
    group.ask(n(1), Op::Leave {}).run(1_000).ask(n(3), join(1)).run(1_000);
    assert_eq!((group.answers(), group.violation()), (vec![Ret::Ok, Ret::Refused(Refusal::UnknownNode)], None));
}

/// A refutation must be everywhere before the suspicion is believed. With the same time for groups of any size, dozens of
/// these members are declared failed at every moment. `NETSPLIT_NODES=250` tries as many.
#[test]
fn in_a_large_group_that_loses_many_messages_nobody_who_is_up_is_declared_failed() {
    let nodes: u16 = std::env::var("NETSPLIT_NODES").ok().and_then(|nodes| nodes.parse().ok()).unwrap_or(120);
    let config = Config { founders: nodes, ..Config::default() };
    let link = Link { loss: Ratio::new(15, 100), ..constant(8) };
    let mut group = Plan { config, link, hashing: false, ..plan(nodes) }.start();
    group.run(6_000);
    assert!(group.times(Line::Suspect) > 100);
    assert_eq!((group.times(Line::Fail), group.violation()), (0, None));
}

#[test]
fn a_wrong_key_a_full_group_and_a_second_request_are_refused() {
    let config = Config { intruders: 1, capacity: 6, ..Config::default() };
    let mut group = plan(8).config(config).start();
    group.ask(n(8), join(1)).run(100).ask(n(6), join(1)).run(500);
    group.ask(n(7), join(1)).ask(n(6), join(2)).run(100).ask(n(7), Op::Leave {}).ask(n(7), join(7));
    assert_eq!(
        group.answers(),
        [
            Ret::Refused(Refusal::NotAuthenticated),
            Ret::Ok,
            Ret::Refused(Refusal::ClusterFull),
            Ret::Refused(Refusal::AlreadyMember),
            Ret::Refused(Refusal::UnknownNode),
            Ret::Refused(Refusal::UnknownNode),
        ]
    );
}

#[test]
fn who_leaves_is_in_no_view_and_does_not_return_by_itself() {
    let mut group = plan(5).start();
    group.run(300).ask(n(2), Op::Leave {}).run(5_000);
    assert_eq!((group.answers(), group.times(Line::Suspect)), (vec![Ret::Ok], 0));
    group.crash(n(2)).restart(n(2)).run(2_000);
    [1, 3, 4, 5].iter().for_each(|node| assert_eq!(members(&group, *node), [1, 3, 4, 5]));
    group.ask(n(2), join(1)).run(600);
    (1..=5).for_each(|node| assert_eq!(members(&group, node), [1, 2, 3, 4, 5]));
    assert_eq!(record(&group, 4, 2), Some(Record { incarnation: 2, status: Status::Active }));
    assert_eq!(group.violation(), None);
}

#[test]
fn a_request_to_join_that_comes_after_leaving_brings_nobody_back() {
    let mut group = plan(6).start();
    let late = MsgName { from: n(6), to: n(1), nth: 0, copy: 0 };
    group.ask(n(6), join(1)).apply(Intervention::Delay(late, Span::secs(6))).run(500);
    assert_eq!(group.answers(), [Ret::Ok], "another member admits it");
    // n1 takes all others for failed, and hears nothing of what comes next.
    group.together(&[n(1)]).run(2_000);
    assert_eq!(record(&group, 1, 6), Some(Record { incarnation: 1, status: Status::Failed }));
    group.crash(n(1)).heal().ask(n(6), Op::Leave {}).run_until(6_007);
    group.restart(n(1)).run(3);
    assert_eq!((group.sent("Outdated"), record(&group, 1, 6).map(Record::is_member)), (1, Some(false)));
    group.run(3_000);
    (1..=5).for_each(|node| assert_eq!(members(&group, node), [1, 2, 3, 4, 5]));
    assert_eq!(group.violation(), None);
}

#[test]
fn who_has_lost_its_disk_asks_again_and_is_admitted() {
    let mut group = plan(6).start();
    group.ask(n(6), join(1)).run(1_000).ask(n(6), Op::Leave {}).run(2_000);
    group.crash(n(6)).apply(Intervention::Wipe(n(6).into())).restart(n(6)).ask(n(6), join(1)).run(600);
    assert_eq!((group.answers(), group.violation()), (vec![Ret::Ok, Ret::Ok, Ret::Ok], None));
    (1..=6).for_each(|node| assert_eq!(members(&group, node), [1, 2, 3, 4, 5, 6]));
}

#[test]
fn who_crashes_is_suspected_then_failed_then_back_in_its_next_incarnation() {
    let mut group = plan(5).start();
    group.run(300).crash(n(3)).run(2_000);
    assert!(group.ran(Line::Indirect) && group.ran(Line::Suspect) && group.ran(Line::Fail));
    for holder in [1, 2, 4, 5] {
        assert_eq!(record(&group, holder, 3), Some(Record { incarnation: 1, status: Status::Failed }));
    }
    group.restart(n(3)).run(500);
    assert_eq!(group.times(Line::Return), 1);
    for holder in 1..=5 {
        let record = record(&group, holder, 3).expect("a record");
        assert!(record.incarnation >= 2 && record.status == Status::Active, "{record:?}");
    }
    assert_eq!(group.violation(), None);
}

#[test]
fn a_live_member_refutes_a_suspicion() {
    let mut group = plan(5).start();
    group.run(400).pause(n(4)).run(300);
    assert!(group.ran(Line::Suspect));
    group.resume(n(4)).run(1_000);
    assert!(group.ran(Line::Refute));
    assert_eq!(record(&group, 1, 4).map(|record| record.status), Some(Status::Active));
    assert_eq!(group.violation(), None);
}

#[test]
fn where_only_the_way_is_bad_others_ask_and_nobody_is_suspected() {
    let mut group = plan(5).start();
    group.cut(n(1), n(2)).cut(n(2), n(1)).run(5_000);
    assert!(group.times(Line::Proxy) > 10);
    assert_eq!((group.times(Line::Suspect), group.violation()), (0, None));
}

#[test]
fn two_halves_find_each_other_again() {
    let mut group = plan(5).start();
    group.run(400).together(&[n(1), n(2)]).run(2_000);
    assert_eq!((members(&group, 1), members(&group, 5)), (vec![1, 2], vec![3, 4, 5]));
    group.heal().run(1_000);
    (1..=5).for_each(|node| assert_eq!(members(&group, node), [1, 2, 3, 4, 5]));
    assert_eq!(group.violation(), None);
}

#[test]
fn of_two_records_the_greater_counts() {
    let record = |incarnation, status| Record { incarnation, status };
    use Status::{Active, Failed, Left, Suspect};
    let ascending = [
        record(1, Active),
        record(1, Suspect),
        record(1, Failed),
        record(1, Left),
        record(2, Active),
        record(2, Suspect),
    ];
    assert!(ascending.is_sorted());
}

/// How many periods pass, the last one counted whole, until somebody asks a member that crashed.
fn periods_until_asked(order: Order, nodes: u16, seed: u64) -> f64 {
    let config = Config { order, founders: nodes, sync_every: 0, ..Config::default() };
    let period = config.period;
    let mut group = Plan { config, seed, hashing: false, ..plan(nodes) }.start();
    group.run(400 + seed % 80).crash(n(1));
    let crashed = group.world().now();
    group.run(6_000);
    let trace = group.run.trace();
    let asked = trace
        .messages_in(0..trace.sent())
        .find(|(_, message)| message.sent > crashed && message.name.to == n(1) && message.tag.name == "Ping")
        .map(|(_, message)| message.sent.since(crashed))
        .expect("somebody asks");
    asked.0.div_ceil(period.0) as f64
}

#[test]
fn the_first_to_notice_a_crash_needs_e_over_e_minus_1_periods_on_average() {
    let seeds = 400;
    let mean = (0..seeds).map(|seed| periods_until_asked(Order::Random, 20, seed)).sum::<f64>() / seeds as f64;
    let expected = 1.0 / (1.0 - (-1.0f64).exp());
    assert!((mean - expected).abs() < 0.15, "{mean} periods, expected {expected}");
}

#[test]
fn asking_in_turn_leaves_nobody_out_for_long() {
    let longest = (0..60).map(|seed| periods_until_asked(Order::RoundRobin, 8, seed)).fold(0.0, f64::max);
    assert!(longest <= 2.0 * 8.0 - 1.0, "{longest}");
}

#[test]
fn messages_per_member_and_period_do_not_grow_with_the_group() {
    for nodes in [5, 20, 60] {
        let mut group = plan(nodes).config(Config { founders: nodes, sync_every: 0, ..Config::default() }).start();
        let load = group.run(8_000).messages() as f64 / (100.0 * f64::from(nodes));
        assert!((load - 2.0).abs() < 0.1, "{nodes} nodes: {load}");
    }
}

#[test]
fn a_crash_at_any_event_and_a_restart_end_in_one_view() {
    let mut base = plan(4).start();
    base.ask(n(1), Op::Members {});
    while base.world().now() < Time::ZERO + Span::millis(350) && base.run.step().is_some() {
        let event = base.world().events();
        for node in 1..=4 {
            let mut group = base.clone();
            group.crash(n(node)).run(50 + u64::from(event % 5) * 150).restart(n(node)).run(1_500);
            assert_eq!(group.violation(), None);
            (1..=4).for_each(|holder| assert_eq!(members(&group, holder), [1, 2, 3, 4], "n{node} at #{event}"));
        }
    }
}

/// A run with faults drawn from a seed, in which nodes join and leave; n7 has not the key.
fn faulty(seed: u64) -> Group {
    let asked = |node: u16| [(node, join(1 + (node + 3) % 7)), (node, join(1)), (node, Op::Leave {})];
    let ops: Vec<_> = (0..7).flat_map(asked).collect();
    let config = Config { intruders: 1, ..Config::default() };
    let mut group = Lab::faulty(plan(7).config(config), seed, &ops, &[]);
    group.apply(Intervention::Network(constant(8))).run(4_000);
    group
}

#[test]
fn with_every_rule_in_place_nothing_is_found_and_views_converge() {
    for seed in sample(0..300) {
        let group = faulty(seed);
        assert_eq!(group.violation(), None, "seed {seed}");
        let active: Vec<u16> = (1..=7).filter(|node| group.view(n(*node)).is_active()).collect();
        active.iter().for_each(|node| assert_eq!(members(&group, *node), active, "seed {seed}, n{node}"));
        assert!(!active.contains(&7), "nobody let the intruder in");
    }
}

#[test]
fn impossible_settings_are_refused_by_name() {
    let refused = |config: Config| refused::<Membership>(&config, &[0, 0]);
    assert_eq!(refused(Config { period: Span::ZERO, ..Config::default() }), Some("period"));
    assert_eq!(refused(Config { ack: Span::ZERO, ..Config::default() }), Some("ack"));
    assert_eq!(refused(Config { ack: Span::millis(80), ..Config::default() }), Some("ack"));
    assert_eq!(refused(Config { founders: 0, ..Config::default() }), None, "released links may have it");
    assert_eq!(refused(Config { intruders: 1, ..Config::default() }), Some("intruders"), "both are founders");
    assert_eq!(refused(Config { intruders: 1, founders: 1, ..Config::default() }), None);
    assert_eq!(refused(Config { capacity: 1, ..Config::default() }), Some("capacity"));
}

// --- Mutants: the invariants that no bug switch violates

#[test]
fn members_that_never_give_up_on_a_suspect_keep_a_node_that_left() {
    let mut group = plan(5).mutant(|node, input| match input {
        Input::Timer(Timer::Suspicion(_)) => {}
        Input::Msg(from, _) if from == n(5) => {}
        other => node.handle(other),
    });
    group.ask(n(5), Op::Leave {}).run_until_violated("views-converge", 10_000);
}

#[test]
fn a_request_without_an_answer_is_noticed() {
    let mut group = plan(5).never_answering();
    group
        .ask(n(1), Op::Members {})
        .run(5_000)
        .ask(n(1), Op::Members {})
        .run_until_violated("every-request-answered", 5_000);
}

#[test]
fn a_flood_of_messages_is_noticed() {
    plan(5).echoing().run_until_violated("messages-bounded", 1_000);
}

rules! {
    Membership:
    Probe => in_a_calm_network_nobody_is_suspected,
    Reprobe => two_halves_find_each_other_again,
    Compare => in_a_calm_network_nobody_is_suspected,
    Indirect => where_only_the_way_is_bad_others_ask_and_nobody_is_suspected,
    Suspect => a_live_member_refutes_a_suspicion,
    Fail => asking_in_turn_leaves_nobody_out_for_long,
    Stranger => with_every_rule_in_place_nothing_is_found_and_views_converge,
    Answer => in_a_calm_network_nobody_is_suspected,
    Proxy => where_only_the_way_is_bad_others_ask_and_nobody_is_suspected,
    News => who_joins_is_soon_in_every_view,
    Refute => a_live_member_refutes_a_suspicion,
    AskIn => who_joins_is_soon_in_every_view,
    Admit => who_joins_is_soon_in_every_view,
    Refuse => a_wrong_key_a_full_group_and_a_second_request_are_refused,
    Enter => who_joins_is_soon_in_every_view,
    Leave => who_leaves_is_in_no_view_and_does_not_return_by_itself,
    Return => who_crashes_is_suspected_then_failed_then_back_in_its_next_incarnation,
}

violations! {
    Membership:
    "views-converge" => members_that_never_give_up_on_a_suspect_keep_a_node_that_left,
    "every-request-answered" => a_request_without_an_answer_is_noticed,
    "messages-bounded" => a_flood_of_messages_is_noticed,
}
