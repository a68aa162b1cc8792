//! Paxos: every rule, runs under faults, and what it costs.

mod card;

use netsplit_consensus::paxos::{Bug, Config, Line, Msg, Op, Paxos, Phase, Ret};
use netsplit_lab::{Lab, Plan, refused, rules, violations};
use netsplit_sample::sample;
use netsplit_sim::{Dice, Latency, Link, NodeId, Seed, Span};

type Servers = Lab<Paxos>;

/// Nobody proposes anything unless it is asked.
fn quiet() -> Config {
    Config { patience: (Span::secs(60), Span::secs(60)), ..Config::default() }
}

fn plan(count: usize) -> Plan<Paxos> {
    Plan::of(&[count]).config(quiet())
}

fn servers(count: usize) -> Servers {
    plan(count).start()
}

fn propose(value: &str) -> Op {
    Op::Propose { value: value.into() }
}

fn chosen(value: &str) -> Option<Ret> {
    Some(Ret::Chosen(value.into()))
}

fn knows(servers: &Servers, node: u16) -> Option<String> {
    servers.world().view(NodeId(node))?.learned().map(|learned| learned.value.to_string())
}

fn accepted(servers: &Servers, node: u16) -> Option<String> {
    servers.world().view(NodeId(node))?.accepted().map(|accepted| accepted.value.to_string())
}

fn all_know(servers: &Servers) -> bool {
    let first = knows(servers, 0);
    first.is_some() && servers.world().ids().all(|node| knows(servers, node.0) == first)
}

// --- Proposer

#[test]
fn a_majority_of_promises_with_nothing_accepted_lets_a_proposer_have_its_way() {
    let mut servers = servers(5);
    servers.ask(2, propose("red")).run(100);
    assert_eq!(servers.last_reply(), chosen("red"));
    assert!(servers.ran(Line::OwnValue) && servers.ran(Line::Chosen) && servers.ran(Line::Learn));
    assert!(all_know(&servers));
}

#[test]
fn a_value_that_was_accepted_is_taken_over_from_the_highest_ballot() {
    let mut servers = servers(5);
    // n1 and n2 accept red in 1.1; then n4 and n5 accept green in 2.5, n3 being away.
    servers.ask(0, propose("red")).run(25).cut(0, 2).cut(0, 3).cut(0, 4).run(10).crash(0).crash(1).heal();
    servers.ask(4, propose("green")).run(25).cut(4, 2).run(10).crash(4);
    assert_eq!((accepted(&servers, 3).as_deref(), accepted(&servers, 2)), (Some("green"), None));
    servers.heal().restart(0).restart(1).crash(2).ask(0, propose("blue")).run(400);
    assert!(servers.ran(Line::TakeOver));
    assert_eq!((servers.last_reply(), servers.violation()), (chosen("green"), None));
}

#[test]
fn a_value_that_only_a_minority_accepted_can_still_lose() {
    let mut servers = servers(5);
    servers.ask(0, propose("red")).run(25).cut(0, 2).cut(0, 3).cut(0, 4).run(10).crash(0).crash(1);
    servers.heal().ask(2, propose("blue")).run(100);
    assert_eq!(servers.last_reply(), chosen("blue"));
    servers.restart(0).restart(1).ask(0, propose("green")).run(300);
    assert_eq!((servers.last_reply(), servers.violation()), (chosen("blue"), None));
}

#[test]
fn a_proposer_that_is_outbid_waits_and_comes_back_with_a_higher_ballot() {
    let mut servers = servers(3);
    servers.ask(0, propose("red")).run(15).ask(1, propose("blue")).run(1_000);
    assert!(servers.ran(Line::Outbid) && (servers.ran(Line::RefuseAccept) || servers.ran(Line::RefusePrepare)));
    assert_eq!(servers.replies()[0].1, servers.replies()[1].1);
}

#[test]
fn a_lone_proposer_succeeds_whatever_others_had_promised_and_accepted() {
    for seed in 0..200 {
        let mut dice = Dice::new(Seed(seed));
        let mut servers = plan(5).seed(seed).start();
        for rival in [1, 2] {
            servers.ask(rival, propose("blue")).run(dice.below(45)).crash(rival);
        }
        let config = quiet();
        servers.ask(0, propose("red")).run(3 * (config.timeout + config.back_off.1).0 / 1_000_000);
        assert!(matches!(servers.last_reply(), Some(Ret::Chosen(_))), "seed {seed}");
        assert_eq!(servers.violation(), None, "seed {seed}");
    }
}

#[test]
fn without_a_majority_a_proposer_tries_for_ever_and_succeeds_when_there_is_one() {
    let mut servers = servers(5);
    servers.crash(2).crash(3).crash(4).ask(0, propose("red")).run(2_000);
    assert!(servers.ran(Line::NotThrough));
    assert_eq!((servers.last_reply(), knows(&servers, 1)), (None, None));
    servers.restart(4).run(400);
    assert_eq!(servers.last_reply(), chosen("red"));
}

#[test]
fn a_restarted_proposer_never_uses_a_ballot_twice() {
    let mut servers = servers(3);
    servers.crash(1).crash(2).ask(0, propose("red")).run(400);
    let before = servers.world().view(NodeId(0)).map(|server| server.round());
    servers.crash(0).restart(0).ask(0, propose("blue")).run(1);
    assert!(servers.world().view(NodeId(0)).map(|server| server.round()) > before && before > Some(1));
}

#[test]
fn a_server_that_is_told_nothing_for_long_finds_out_what_is_chosen() {
    let mut servers = Plan::<Paxos>::of(&[3]).start();
    servers.ask(0, propose("red")).run(35).together(&[2]).run(60);
    assert_eq!((knows(&servers, 1).as_deref(), knows(&servers, 2)), (Some("red"), None));
    servers.heal().ask(2, Op::Read {}).run(3_500);
    assert_eq!(servers.last_reply(), Some(Ret::Unknown));
    assert_eq!(knows(&servers, 2).as_deref(), Some("red"));
}

// --- Acceptor

#[test]
fn an_acceptor_keeps_what_it_promised_and_accepted_through_a_crash() {
    let mut servers = servers(3);
    servers.ask(0, propose("red")).run(35);
    let before = servers.world().view(NodeId(1)).map(|server| (server.promised(), server.accepted().cloned()));
    servers.crash(1).restart(1);
    assert!(servers.ran(Line::Restart) && accepted(&servers, 1).is_some());
    assert_eq!(servers.world().view(NodeId(1)).map(|server| (server.promised(), server.accepted().cloned())), before);
}

#[test]
fn an_acceptor_refuses_to_prepare_below_what_it_promised() {
    let mut servers = servers(3);
    servers.ask(0, propose("red")).ask(1, propose("blue")).run(11);
    assert!(servers.ran(Line::RefusePrepare), "n2 has promised its own 1.2, and 1.1 is below");
    servers.run(1_000);
    assert_eq!((servers.last_reply().is_some(), all_know(&servers), servers.violation()), (true, true, None));
}

#[test]
fn nothing_is_said_before_the_disk_has_it() {
    let mut servers = plan(3).disk(Span::millis(30)).start();
    servers.ask(0, propose("red")).run(29);
    assert_eq!(servers.messages(), 0, "the round is not on the disk");
    servers.run(31).crash(1).run(20);
    assert_eq!((servers.sent("Prepare"), servers.sent("Promise")), (2, 1), "n2 crashed with its promise unwritten");
}

// --- What it costs

#[test]
fn a_decision_takes_two_round_trips_without_a_leader() {
    for (count, one_way) in [(1, 10), (2, 10), (3, 10), (5, 7), (9, 25)] {
        let link = Link { latency: Latency::Constant(Span::millis(one_way)), ..Link::default() };
        let mut servers = Plan { link, ..plan(count) }.start();
        servers.ask(0, propose("red"));
        let trips = if count == 1 { 0 } else { 4 };
        if trips > 0 {
            servers.run(trips * one_way - 1);
            assert_eq!(servers.last_reply(), None, "{count} servers");
            servers.run(1);
        }
        assert_eq!(servers.last_reply(), chosen("red"), "{count} servers");
    }
}

#[test]
fn a_decision_takes_4_n_minus_1_messages_and_n_minus_1_more_to_tell_and_2n_writes() {
    for count in 1..=9 {
        let mut servers = plan(count).disk(Span::millis(1)).start();
        servers.ask(0, propose("red")).run(140);
        for name in ["Prepare", "Promise", "Accept", "Accepted", "Learn"] {
            assert_eq!(servers.sent(name), count - 1, "{name}");
        }
        assert_eq!(servers.messages(), 5 * (count - 1));
        assert!(all_know(&servers));
        if count > 1 {
            assert_eq!(servers.durable_writes(), 2 * count);
        }
    }
}

#[test]
fn two_proposers_can_outbid_each_other_for_ever_and_chance_ends_it() {
    let impatient = |back_off| Config { timeout: Span::millis(30), back_off, ..quiet() };
    let duel = |back_off, seed| {
        let mut servers = Plan::<Paxos>::of(&[5]).config(impatient(back_off)).seed(seed).start();
        servers.ask(0, propose("red")).run(15).ask(1, propose("blue"));
        servers
    };
    let mut servers = duel((Span::ZERO, Span::ZERO), 1);
    servers.run(10_000);
    assert!(servers.replies().is_empty() && servers.figures()[0] > 100);
    assert!((0..5).all(|node| accepted(&servers, node).is_none_or(|value| value == "red" || value == "blue")));
    for seed in 0..100 {
        let mut servers = duel((Span::millis(10), Span::millis(100)), seed);
        servers.run(3_000);
        assert_eq!(servers.replies().len(), 2, "seed {seed}");
    }
}

// --- Faults

fn ops() -> Vec<(u16, Op)> {
    vec![(0, propose("red")), (1, propose("blue")), (2, propose("green")), (1, Op::Read {})]
}

const ROLES: [&str; 5] = ["acceptor", "preparing", "proposing", "backing-off", "learned"];

#[test]
fn a_crash_at_any_event_and_a_restart_leave_everybody_with_one_value() {
    let mut base = Plan::<Paxos>::of(&[3]).start();
    base.ask(0, propose("red")).run(15).ask(1, propose("blue"));
    let crashes = base.crash_everywhere(400, &[0, 1, 2], 4_000, |servers| {
        assert_eq!(servers.violation(), None);
        assert!(all_know(servers));
    });
    assert!(crashes >= 60, "{crashes}");
}

#[test]
fn with_every_rule_in_place_nothing_is_found_and_all_learn_one_value() {
    for seed in sample(0..400) {
        let count = 3 + seed as usize % 3;
        let mut servers = Servers::faulty(Plan::of(&[count]), seed, &ops(), &ROLES);
        servers.run(2_000);
        assert_eq!((servers.violation(), all_know(&servers)), (None, true), "seed {seed}");
    }
}

#[test]
fn a_forgotten_promise_lets_two_values_be_chosen_and_the_evidence_says_by_whom() {
    let mut servers = plan(3).bug(Bug::PromiseNotDurable as usize).start();
    servers.ask(0, propose("red")).run(15).pause(0).ask(1, propose("blue")).run(12).crash(2).restart(2);
    servers.cut(1, 0).resume(0).run(100);
    let found: Vec<_> = servers.run.violations().iter().map(|violation| violation.invariant).collect();
    assert_eq!(found, ["chosen-stays-chosen", "agreement"]);
    let texts: Vec<_> =
        servers.violation().iter().flat_map(|found| &found.evidence).map(|piece| &*piece.text).collect();
    assert!(
        texts.contains(&"accepted red in ballot 1.1")
            && texts.contains(&"accepted blue in ballot 2.2, although red is chosen"),
        "{texts:?}"
    );
}

#[test]
fn a_ballot_that_nobody_can_win_is_not_held_against_a_lone_proposer_without_a_majority() {
    let mut servers = servers(3);
    servers.crash(1).crash(2).ask(0, propose("red")).run(5_000);
    assert_eq!(servers.violation(), None);
    assert!(servers.world().view(NodeId(0)).is_some_and(|server| *server.phase() != Phase::Idle));
}

#[test]
fn settings_that_cannot_work_are_refused_by_name() {
    let refused = |config: Config| refused::<Paxos>(&config, &[0]);
    assert_eq!(refused(Config { timeout: Span::ZERO, ..quiet() }), Some("timeout"));
    assert_eq!(refused(Config { back_off: (Span::millis(2), Span::millis(1)), ..quiet() }), Some("back-off"));
    assert_eq!(refused(Config { patience: (Span::ZERO, Span::millis(1)), ..quiet() }), Some("patience"));
    assert!(netsplit_lab::refused::<Paxos>(&quiet(), &[]).is_some());
    assert!(netsplit_lab::refused::<Paxos>(&quiet(), &[1]).is_some());
}

// --- Mutants: the invariants that no bug switch violates

#[test]
fn an_acceptor_that_misreads_a_value_accepts_what_nobody_proposed() {
    let mut servers = plan(3).misreading(|_, msg| {
        if let Msg::Accept(proposal) = msg {
            proposal.value = "blue".into();
        }
    });
    servers.ask(0, propose("red")).run_until_violated("validity", 100);
}

#[test]
fn a_lone_server_may_choose_the_value_of_its_client() {
    let mut lone = servers(1);
    lone.ask(0, propose("red")).run(100);
    assert_eq!((lone.last_reply(), lone.violated()), (chosen("red"), None));
}

#[test]
fn a_proposer_that_ignores_promises_never_succeeds() {
    let timely = Plan { link: netsplit_lab::constant(5), ..plan(3) }; // within an eighth of the timeout
    let mut servers = timely.ignoring(|msg| matches!(msg, Msg::Promise { .. }));
    servers.ask(0, propose("red")).run_until_violated("lone-proposer-succeeds", 10_000);
}

rules! {
    Paxos:
    Prepare => a_majority_of_promises_with_nothing_accepted_lets_a_proposer_have_its_way,
    CountPromise => a_majority_of_promises_with_nothing_accepted_lets_a_proposer_have_its_way,
    OwnValue => a_majority_of_promises_with_nothing_accepted_lets_a_proposer_have_its_way,
    TakeOver => a_value_that_was_accepted_is_taken_over_from_the_highest_ballot,
    Outbid => a_proposer_that_is_outbid_waits_and_comes_back_with_a_higher_ballot,
    NotThrough => without_a_majority_a_proposer_tries_for_ever_and_succeeds_when_there_is_one,
    Restart => an_acceptor_keeps_what_it_promised_and_accepted_through_a_crash,
    Promise => a_majority_of_promises_with_nothing_accepted_lets_a_proposer_have_its_way,
    RefusePrepare => an_acceptor_refuses_to_prepare_below_what_it_promised,
    Accept => a_majority_of_promises_with_nothing_accepted_lets_a_proposer_have_its_way,
    RefuseAccept => a_proposer_that_is_outbid_waits_and_comes_back_with_a_higher_ballot,
    CountAccepted => a_majority_of_promises_with_nothing_accepted_lets_a_proposer_have_its_way,
    Chosen => a_majority_of_promises_with_nothing_accepted_lets_a_proposer_have_its_way,
    Learn => a_majority_of_promises_with_nothing_accepted_lets_a_proposer_have_its_way,
}

violations! {
    Paxos:
    "validity" => an_acceptor_that_misreads_a_value_accepts_what_nobody_proposed,
    "lone-proposer-succeeds" => a_proposer_that_ignores_promises_never_succeeds,
}
