//! What a lease rests on (thesis, §6.4.1): for the shortest election timeout after a server has heard a leader, it helps to
//! elect nobody. Point by point, and then under whatever happens while clocks keep within their bound.

use crate::raft::tests::cluster::{Cluster, Plan};
use crate::raft::tests::lone::{Lone, heartbeat, n, stored};
use netsplit_common::Bugs;
use netsplit_common::shared::kv;
use netsplit_raft::raft::{
    AppendEntriesReply, Bug, Config, Disk, Line, Msg, Op, Reads, RequestPreVote, RequestPreVoteReply, RequestVote,
    RequestVoteReply, Term, TimeoutNow, Timer,
};
use netsplit_sample::sample;
use netsplit_sim::digest::Added;
use netsplit_sim::{Dice, Intervention, Latency, Link, MsgName, Ratio, Seed, Span, Target, Time};

fn leases() -> Config {
    Config { check_quorum: true, pre_vote: true, sessions: true, reads: Reads::Lease, ..Config::default() }
}

fn ask(term: Term, disrupt: bool) -> RequestVote {
    RequestVote { term, candidate_id: n(2), last_log_index: 9, last_log_term: 9, disrupt: Added(disrupt) }
}

fn vote(term: Term, vote_granted: bool) -> Vec<Msg> {
    vec![RequestVoteReply { term, vote_granted }.into()]
}

fn said(server: &Lone) -> Vec<Msg> {
    server.sent().into_iter().map(|(_, msg)| msg).collect()
}

fn at(millis: u64) -> Time {
    Time::ZERO + Span::millis(millis)
}

/// n1 of five hears n5, the leader of term 3, one second after it started.
fn follower(bugs: Bugs) -> Lone {
    let mut server = Lone::with(n(1), Disk { current_term: 3, ..Disk::default() }, &leases(), bugs);
    server.now = at(1_000);
    server.hears(n(5), heartbeat(3, n(5)));
    server
}

#[test]
pub fn a_server_that_has_just_heard_a_leader_votes_for_nobody_whatever_terms_it_sees() {
    let mut server = follower(Bugs::NONE);
    server.now = at(1_149);
    server.hears(n(3), RequestVoteReply { term: 5, vote_granted: false }); // late, for an election long over
    assert_eq!(server.server.current_term(), 5);
    assert_eq!(said(server.hears(n(2), ask(5, false))), vote(5, false));
    assert!(server.ran(Line::WithholdVote));
    assert_eq!(said(server.hears(n(2), ask(6, false))), [], "nor does it take over the term");
    server.hears(n(2), RequestPreVote { next_term: 6, last_log_index: 9, last_log_term: 9 });
    assert_eq!(said(&server), [RequestPreVoteReply { term: 5, vote_granted: false }.into()]);

    server.now = at(1_150);
    server.runs_out(Timer::Silence);
    assert_eq!(said(server.hears(n(2), ask(5, false))), vote(5, true));
}

#[test]
fn a_server_that_forgets_the_leader_with_its_term_votes_too_early() {
    let mut server = follower(Bugs::NONE.with(Bug::LeaderForgotten as usize));
    server.hears(n(3), RequestVoteReply { term: 5, vote_granted: false });
    assert_eq!(said(server.hears(n(2), ask(5, false))), vote(5, true));
}

#[test]
fn a_server_that_restarts_may_have_heard_a_leader_right_before() {
    let mut server = follower(Bugs::NONE);
    server.restarts();
    assert_eq!(said(server.hears(n(2), ask(4, false))), []);
    server.now = at(1_150);
    server.runs_out(Timer::Silence);
    assert_eq!(said(server.hears(n(2), ask(4, false))), vote(4, true));
}

#[test]
fn a_leader_that_hands_over_has_given_up_its_lease_so_its_successor_gets_votes_at_once() {
    let mut server = follower(Bugs::NONE);
    assert_eq!(said(server.hears(n(2), ask(4, true))), vote(4, true));
    let mut successor = follower(Bugs::NONE);
    successor.hears(n(5), TimeoutNow { term: 3 });
    assert!(successor.ran(Line::ObeyTimeoutNow) && successor.server.current_term() == 4);
}

#[test]
pub fn a_timer_that_somebody_makes_run_out_ends_no_lease() {
    let mut server = follower(Bugs::NONE);
    server.runs_out(Timer::Silence);
    assert_eq!(said(server.hears(n(2), ask(4, false))), []);
    server.times_out();
    assert!(server.ran(Line::KeepPromise) && server.armed(Timer::Election));
    assert_eq!((said(&server), server.server.current_term()), (vec![], 3));
    server.now = at(1_150);
    assert!(server.times_out().ran(Line::AskForPreVotes));
}

#[test]
fn a_new_leader_has_no_lease_before_a_majority_has_answered_it() {
    let mut server = Lone::set(&Config { pre_vote: false, ..leases() }, 1, &[]);
    server.now = at(1_000);
    server.times_out();
    let mut server = server.elected(2);
    server.is_asked(1, kv::Op::Get { key: "x".into() });
    server.hears(n(2), AppendEntriesReply { round: Added(1), ..stored(2, 1) });
    assert_eq!(server.replied(), []);
    server.hears(n(3), AppendEntriesReply { round: Added(1), ..stored(2, 1) });
    assert_eq!(server.replied().len(), 1);
}

/// How much faster one clock can run than another if each drifts by up to so much either way, in parts per million.
fn bound(drift: u64) -> u32 {
    const MILLION: u64 = 1_000_000;
    ((MILLION + drift) * MILLION / (MILLION - drift) - MILLION + 1) as u32
}

/// Five servers whose clocks drift by up to so much either way, with leases for some bound. Again and again the leader is cut
/// off with the client that reads, and the others elect another, who serves the client that writes. Servers crash and pause,
/// leaders hand over, the set of servers changes, timers are made to run out, clocks are set, and messages are late, lost or
/// repeated.
fn drifting(seed: u64, drift: u64, clock_drift_bound: u32, bug: Option<Bug>) -> Cluster {
    let mut dice = Dice::new(Seed(seed));
    let config = Config {
        clock_drift_bound,
        pre_vote: dice.below(2) == 0,
        election_timeout: (Span::millis(150), Span::millis(180)),
        client_timeout: Span::millis(20),
        ..leases()
    };
    let rough = dice.below(2) as u32;
    let link = Link {
        latency: Latency::Uniform(Span::millis(1), Span::millis(4 + dice.below(40) * u64::from(rough))),
        loss: Ratio::new(5 * rough, 100),
        duplicate: Ratio::new(10 * rough, 100),
        reorder: Ratio::new(10 * rough, 100),
        fifo: false,
    };
    let mut cluster = Plan { config, link, ..Plan::usual(5).clients(2).bug(bug).seed(seed) }.start();
    for server in 1..=5 {
        let pace = dice.below(2 * drift + 1) as i32 - drift as i32;
        cluster.apply(Intervention::Clock(n(server).into(), 0, pace));
    }
    for turn in 0..160u32 {
        let leader = || Target::Role("leader".to_owned());
        let server = n(1 + dice.below(5) as u16);
        match dice.below(44) {
            0..4 => cluster.apply(Intervention::Partition(vec![vec![leader(), n(7).into()]])),
            4 => cluster.heal(),
            5 => cluster.apply(Intervention::crash(server.into())),
            6 | 7 => cluster.apply(Intervention::Restart(Target::Role("down".to_owned()))),
            8 => cluster.apply(Intervention::Pause(server.into())),
            9..12 => cluster.apply(Intervention::Resume(server.into())),
            12 => {
                let pace = cluster.world().clock(server).drift();
                cluster.apply(Intervention::Clock(server.into(), dice.below(400_000_000) as i64 - 200_000_000, pace))
            }
            13 | 14 => cluster.apply(Intervention::Fire(server.into(), None)),
            15 => cluster.apply(Intervention::Invoke(leader(), Op::Transfer { to: server })),
            16 => {
                let servers = (1..=5).map(n).filter(|_| dice.below(3) > 0).collect();
                cluster.apply(Intervention::Invoke(leader(), Op::Configure { servers }))
            }
            17 => cluster.apply(Intervention::Cut(server.into(), n(1 + dice.below(5) as u16).into())),
            _ => &mut cluster,
        };
        cluster.put(6, &turn.to_string()).invoke(7, kv::Op::Get { key: "x".into() });
        cluster.run(Span::millis(5 + dice.below(15)));
    }
    cluster
}

#[test]
fn leases_are_safe_while_clocks_keep_within_the_bound_whatever_else_happens() {
    for seed in sample(0..300) {
        for drift in [0, 200_000, 400_000] {
            let cluster = drifting(seed, drift, bound(drift), None);
            assert_eq!(cluster.violation(), None, "seed {seed}, clocks drift by {drift} ppm");
        }
    }
}

#[test]
fn leases_are_not_safe_when_clocks_drift_beyond_the_bound() {
    let stale = |seed| drifting(seed, 400_000, 0, None).violation().cloned();
    let violation = (0..500).find_map(stale).expect("one of these reads is stale");
    assert_eq!(violation.invariant, "fresh-reads");
}

/// Three servers with perfect clocks, and leases as long as those allow. In the first election n2 asks n3 for its vote, which
/// is late: when it arrives, n3 has heard nobody for long and is in a later term. It says so to n2, on which the lease of n1
/// rests. Then n1 is cut off, n3 stands for election, and perhaps n2 restarts or n1 was to hand over; all at drawn moments.
fn late_answer(seed: u64, bug: Option<Bug>) -> Cluster {
    let mut dice = Dice::new(Seed(seed));
    let mut up_to = |millis: u64| Span::millis(dice.below(millis));
    let config = Config { clock_drift_bound: 0, pre_vote: false, ..leases() };
    let link = Link { latency: Latency::Constant(Span::millis(1)), ..Link::default() };
    let mut cluster = Plan { config, link, ..Plan::usual(3).bug(bug).seed(seed) }.start();
    let stand = |server: u16| Intervention::Fire(n(server).into(), Some("election".to_owned()));
    cluster.apply(stand(1)).apply(stand(2)).run(Span::ZERO);
    let question = MsgName { from: n(2), to: n(3), nth: 0, copy: 0 };
    cluster.apply(Intervention::Delay(question, Span::millis(400))).run(Span::millis(50)).put(1, "old");
    cluster.run(Span::millis(50)).apply(Intervention::Cut(n(1).into(), n(3).into())).run(Span::millis(290));
    if up_to(4) == Span::ZERO {
        cluster.invoke(1, Op::Transfer { to: n(2) });
    }
    cluster.run(up_to(40)).together(&[1]);
    if up_to(4) == Span::ZERO {
        cluster.crash(2).run(up_to(10)).restart(2);
    }
    cluster.run(up_to(40)).apply(stand(3));
    for _ in 0..40 {
        cluster.put(3, "new").invoke(1, kv::Op::Get { key: "x".into() }).run(Span::millis(4));
    }
    cluster
}

#[test]
fn leases_are_safe_however_late_answers_are() {
    for seed in sample(0..2_000) {
        assert_eq!(late_answer(seed, None).violation(), None, "seed {seed}");
    }
}

#[test]
fn leases_are_not_safe_when_a_later_term_makes_servers_forget_their_leader() {
    let stale = |seed| late_answer(seed, Some(Bug::LeaderForgotten)).violation().cloned();
    let violation = (0..200).find_map(stale).expect("one of these reads is stale");
    assert_eq!(violation.invariant, "fresh-reads");
}
