//! How a leader brings others up to date: past whole terms of conflicting entries at once (§5.3), one thing at a time, and
//! never twice for the same reason, whatever the network repeats, loses or delays.

use crate::raft::tests::cluster::Plan;
use crate::raft::tests::lone::{Lone, end, n, put, refused, stored};
use netsplit_raft::raft::{AppendEntries, Config, Index, Line, Msg, Term};
use netsplit_sim::{Intervention, Latency, Link, NodeId, Ratio, Span, Target};

/// What a leader sent to n2: the index before the entries, and how many there are.
fn batches(server: &Lone) -> Vec<(Index, usize)> {
    let batch = |(to, msg): (NodeId, Msg)| match msg {
        Msg::AppendEntries(AppendEntries { prev_log_index, entries, .. }) if to == n(2) => {
            Some((prev_log_index, entries.len()))
        }
        _ => None,
    };
    server.sent().into_iter().filter_map(batch).collect()
}

/// How often a leader with one log is refused by a follower with another before the logs meet.
fn refusals(leader: &[Term], follower: &[Term]) -> usize {
    let term = 9;
    let (mut leader, mut follower) = (Lone::leader(term, leader), Lone::server(term, follower));
    leader.is_asked(0, put("x", "1"));
    let mut refusals = 0;
    loop {
        let (_, msg) = leader.sent().into_iter().find(|(to, _)| *to == n(2)).expect("it sends what is lacking");
        let answer = follower.hears(n(1), msg).answered();
        let Msg::AppendEntriesReply(reply) = &answer else { panic!("{answer:?}") };
        if reply.success {
            assert_eq!(end(leader.server.log()), end(follower.server.log()));
            return refusals;
        }
        refusals += 1;
        leader.hears(n(2), answer);
    }
}

#[test]
fn a_refusal_takes_the_leader_past_all_conflicting_entries_of_a_term() {
    let log = |runs: &[(Term, usize)]| runs.iter().flat_map(|(term, len)| vec![*term; *len]).collect::<Vec<_>>();
    for (leader, follower, expected) in [
        (log(&[(1, 5), (3, 40)]), log(&[(1, 5), (2, 40)]), 1),
        (log(&[(1, 5), (2, 40)]), log(&[(1, 5), (3, 40)]), 1),
        (log(&[(1, 50), (3, 1)]), log(&[(1, 50), (2, 1)]), 1),
        (log(&[(1, 5), (2, 9), (4, 9), (6, 9)]), log(&[(1, 5), (3, 9), (5, 9)]), 3),
        (log(&[(1, 40)]), log(&[]), 1),
        (log(&[(4, 40)]), log(&[(1, 9), (2, 9), (3, 9)]), 1),
    ] {
        assert_eq!(refusals(&leader, &follower), expected, "{leader:?} {follower:?}");
    }
}

#[test]
fn a_refusal_that_answers_an_earlier_message_is_stale() {
    let mut server = Lone::leader(3, &[1, 1, 2]);
    server.hears(n(2), refused(3, (2, 1), 0));
    assert_eq!(batches(&server), [(2, 1)]);
    server.hears(n(2), refused(3, (2, 1), 0));
    assert!(!server.ran(Line::FollowerRefused) && server.sent().is_empty(), "it arrived twice");
    server.hears(n(2), refused(3, (1, 1), 1));
    assert_eq!(batches(&server), [(1, 2)]);
}

#[test]
fn a_heartbeat_finds_out_what_was_lost_and_repeats_nothing() {
    let mut server = Lone::leader(1, &[]);
    server.is_asked(0, put("x", "1")).is_asked(1, put("x", "2"));
    assert_eq!(batches(server.beats()), [(0, 0)], "it may arrive first");
    for _ in 0..3 {
        assert_eq!(batches(server.beats()), [(1, 0)]);
    }
    server.hears(n(2), refused(1, (0, 0), 0));
    assert_eq!(batches(&server), [(0, 2)]);
}

#[test]
fn a_server_that_lost_its_log_gets_it_again() {
    let mut server = Lone::leader(2, &[1, 1]);
    server.hears(n(2), stored(2, 2)).beats();
    assert_eq!(batches(&server), [(2, 0)]);
    server.hears(n(2), refused(2, (0, 0), 0));
    assert_eq!(batches(&server), [(0, 2)]);
}

#[test]
fn with_pipelining_so_many_batches_are_under_way_once_the_logs_are_known_to_meet() {
    let config = Config { pipeline: 3, max_entries: 2, ..Config::default() };
    let mut server = Lone::set(&config, 1, &[1; 12]);
    server.times_out();
    let mut server = server.elected(2);
    assert_eq!(batches(server.hears(n(2), refused(2, (3, 1), 0))), [(3, 2)], "do the logs meet?");
    assert_eq!(batches(server.hears(n(2), stored(2, 5))), [(5, 2), (7, 2), (9, 2)]);
    assert_eq!(batches(server.beats()), [(5, 0)]);
    assert_eq!(batches(server.beats()), [(11, 0)]);
    assert_eq!(batches(server.hears(n(2), stored(2, 7))), [(11, 1)]);
    assert_eq!(batches(server.hears(n(2), refused(2, (7, 1), 1))), [(7, 2), (9, 2), (11, 1)], "the next one was lost");
    assert_eq!(batches(server.hears(n(2), refused(2, (7, 1), 1))), [], "and all after it say so");
}

/// A leader is cut off again and again, takes commands that nobody else has, and comes back as a follower.
#[test]
fn messages_that_arrive_twice_do_not_multiply() {
    let link = Link { latency: Latency::Constant(Span::millis(20)), duplicate: Ratio::new(30, 100), ..Link::default() };
    let mut cluster = Plan { link, ..Plan::usual(5).seed(3) }.start();
    for turn in 0..300u32 {
        let leader = || Target::Role("leader".to_owned());
        if turn % 30 == 29 {
            cluster.apply(Intervention::Partition(vec![vec![leader()]]));
        }
        cluster.apply(Intervention::Invoke(leader(), put("x", &turn.to_string()).into())).run(Span::millis(20));
    }
    let messages = cluster.messages();
    assert!(messages < 10_000, "{messages} messages in 6 s");
    assert_eq!(cluster.violation(), None);
}

#[test]
fn on_a_long_link_a_snapshot_and_each_entry_are_sent_once() {
    let config = Config {
        snapshot_every: 8,
        election_timeout: (Span::secs(1), Span::secs(2)),
        client_timeout: Span::secs(3),
        ..Config::default()
    };
    let link = Link { latency: Latency::Constant(Span::millis(200)), ..Link::default() };
    let mut cluster = Plan { config, link, ..Plan::usual(5) }.start();
    cluster.crash(5).run(Span::secs(4));
    let leader = (1..=4).find(|server| cluster.leads(*server).is_some()).expect("somebody leads");
    cluster.count_from_here();
    for value in 0..20 {
        cluster.put(leader, &value.to_string()).run(Span::millis(500));
    }
    assert_eq!(cluster.sent("InstallSnapshot"), 0, "to whom, as long as n5 is down?");
    cluster.restart(5).run(Span::secs(2));
    assert_eq!(cluster.sent("InstallSnapshot"), 1);
    assert_eq!(cluster.value(5).as_deref(), Some("19"));
}
