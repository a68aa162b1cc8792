//! Messages that come in a later phase, and state that is left over from an earlier attempt, term or load.

use super::*;
use netsplit_common::{Bugs, Cast};
use netsplit_sim::{Effect, OpId};
use netsplit_systems::region_kv::{Answer, Call, Command, Request, Settings, State, Txn};
use std::cell::Cell;

const D1: u16 = 4;

fn pessimistic() -> Config {
    Config { pessimistic: true, ..Config::default() }
}

#[test]
fn a_deadlock_message_after_the_commit_rolls_nothing_back() {
    // The message overtakes the commit of the second key, which is lost once.
    let sent = Cell::new(false);
    let mut cluster = plan(pessimistic()).mutant(move |node, input| {
        let mut committed = None;
        node.handle_and(input, |effects| {
            effects.retain(|effect| match effect {
                Effect::Send(_, Msg::Ask { request: Request::Commit { key, txn, .. }, .. })
                    if &**key == "k7" && !sent.replace(true) =>
                {
                    committed = Some(*txn);
                    false
                }
                _ => true,
            });
        });
        if let Some(txn) = committed {
            node.handle(Input::Msg(NodeId(D1), Msg::Deadlock { txn }));
        }
    });
    cluster.run(500).ask(C1, transfer("k1", "k7", 3)).run(2_000).ask(C2, audit("k1")).ask(C2, audit("k7")).run(1_000);
    assert_eq!((totals(&cluster), cluster.violations()), (vec![7, 13], vec![]));
}

#[test]
fn a_refusal_does_not_rest_on_a_lock_that_has_expired() {
    // c1 has locked k1 when it pauses. Both accounts together have 20 at every moment.
    let mut cluster = ready(pessimistic());
    cluster.ask(C1, withdraw("k1", "k7", 15)).run(75).pause(C1).run(25);
    cluster.ask(C2, transfer("k7", "k1", 10)).run(3_400).resume(C1).run(1_500).ask(C2, audit("k1 k7")).run(500);
    assert!(cluster.ran(Line::Restart));
    assert_eq!((totals(&cluster), cluster.violations()), (vec![5], vec![]));
}

#[test]
fn a_transaction_that_ends_without_writing_has_no_commit_of_an_earlier_attempt() {
    // c1 pauses while its commit timestamp is on the way. c2 rolls it back and empties the account.
    let mut cluster = ready(Config::default());
    cluster.ask(C1, transfer("k1", "k7", 10));
    while !cluster.ran(Line::GetCommit) {
        cluster.run(1);
    }
    cluster.pause(C1).ask(C2, transfer("k1", "k4", 10)).run(3_000).resume(C1).run(1_500);
    let Ret::Deal(Outcome::Insufficient { record }) = &cluster.answers()[0] else { panic!("{:?}", cluster.answers()) };
    assert_eq!((record.commit, cluster.violations()), (0, vec![]));
}

/// One region, without Raft.
struct Alone(State, Settings);

impl Alone {
    fn new() -> Alone {
        let config = Config { splits: Vec::new(), ..Config::default() };
        let settings = Settings::new(&config, Bugs::NONE, &Cast { parts: vec![0, 0, 0, 1] }).expect("possible");
        Alone(State::new(settings.regions[0].clone()), settings)
    }
    fn ask(&mut self, request: Request) -> Answer {
        let call = Call { id: OpId(0), nth: 1, attempt: 1 };
        match self.0.run(&Command::Request { version: 1, client: NodeId(9), call, request }, &self.1) {
            netsplit_systems::region_kv::RegionOutcome::Answer(.., answer) => answer,
            other => panic!("{other:?}"),
        }
    }
    /// Each transaction has a client of its own, and its primary key elsewhere.
    fn lock(&mut self, start: u64) -> Answer {
        self.ask(Request::Lock { key: "k".into(), txn: Txn { session: start, start }, primary: "p".into() })
    }
    fn write(&mut self, start: u64, at: u64) {
        assert!(matches!(self.lock(start), Answer::Value(_)), "{start} has the lock");
        let (key, txn) = (Text::from("k"), Txn { session: start, start });
        self.ask(Request::Prewrite { key: key.clone(), txn, primary: "p".into(), value: "1".into(), locked: true });
        self.ask(Request::Commit { key, txn, at });
    }
}

#[test]
fn a_late_lock_is_refused_when_its_version_is_dropped_and_an_older_transaction_has_written_since() {
    let mut region = Alone::new();
    region.write(50, 100);
    for start in 1..=16 {
        region.write(start, 100 + start);
    }
    assert_eq!(region.lock(50), Answer::Conflict);
    assert!(matches!(region.lock(51), Answer::Value(_)));
}

#[test]
fn a_lock_goes_to_the_oldest_waiting_transaction_however_long_it_waits() {
    let mut region = Alone::new();
    region.lock(100);
    for start in (1..=40).rev() {
        assert!(matches!(region.lock(start), Answer::Locked { .. }));
    }
    region.write(100, 200);
    for start in 1..=40 {
        assert!(matches!(region.lock(300), Answer::Locked { txn, .. } if txn.start == start));
        region.write(start, 200 + start);
    }
}

#[test]
fn no_client_starves_when_all_want_the_same_two_accounts() {
    for (clients, config) in [(6, Config::default()), (6, pessimistic()), (20, Config::default()), (20, pessimistic())]
    {
        let mut cluster = Plan::of(&[4, 3, clients]).config(config).start();
        cluster.run(500);
        for round in 0..8 {
            for nth in 0..clients as u16 {
                let (from, to) = if (nth + round) % 2 == 0 { ("k1", "k7") } else { ("k7", "k1") };
                cluster.ask(C1 + nth, transfer(from, to, 0));
            }
        }
        // By the time that one client has had all its turns, each has had some.
        let answered = |cluster: &Cluster, nth| match cluster.view(C1 + nth) {
            View::Client(client) => 8 - client.open(),
            _ => unreachable!("the last are clients"),
        };
        let turns = |cluster: &Cluster| (0..clients as u16).map(|nth| answered(cluster, nth)).collect::<Vec<_>>();
        while !turns(&cluster).contains(&8) && cluster.violation().is_none() {
            cluster.run(100);
        }
        assert_eq!(cluster.violations(), [""; 0], "{clients} clients");
        assert!(turns(&cluster).iter().all(|turns| *turns >= 4), "{:?}", turns(&cluster));
    }
}

#[test]
fn a_holder_that_queues_for_a_busy_key_does_not_expire() {
    // Two clients share the quiet key k1. Each holds it for longer than a lock lasts, while it queues for k7.
    for config in [Config::default(), pessimistic()] {
        let mut cluster = Plan::<RegionKv>::of(&[4, 3, 20]).config(config).start();
        cluster.run(500);
        for nth in 2..20 {
            (0..8).for_each(|_| _ = cluster.ask(C1 + nth, transfer("k7", "k8", 0)));
        }
        cluster.run(1_000).ask(C1, transfer("k1", "k7", 0)).ask(C1 + 1, transfer("k1", "k7", 0)).run(9_000);
        let open = |nth| match cluster.view(C1 + nth) {
            View::Client(client) => client.open(),
            _ => unreachable!("the last are clients"),
        };
        assert_eq!((open(0), open(1), cluster.violations()), (0, 0, vec![]));
        assert!(open(2) > 0, "k7 is still busy");
    }
}

#[test]
fn a_holder_that_crashes_while_it_queues_expires() {
    let mut cluster = Plan::<RegionKv>::of(&[4, 3, 20]).config(pessimistic()).start();
    cluster.run(500);
    (2..20).for_each(|nth| _ = cluster.ask(C1 + nth, transfer("k7", "k8", 0)));
    cluster.run(100).ask(C1, transfer("k1", "k7", 1)).run(200).ask(C1 + 1, transfer("k1", "k2", 1)).run(1_500);
    cluster.crash(C1).run(8_000);
    assert_eq!((cluster.answers().len(), cluster.violations()), (19, vec![]));
}

#[test]
fn the_load_of_idle_regions_falls_to_zero_and_they_merge() {
    let mut cluster = ready(Config { splits: Vec::new(), split_size: 200, split_load: 30, ..Config::default() });
    for nth in 0..200 {
        cluster.ask(C1 + nth % 2, put(&format!("k{}", nth % 20), "1")).run(20);
    }
    assert!(regions(&cluster).len() > 1);
    cluster.run(15_000);
    assert_eq!((cluster.figures(), cluster.violations()), (vec![1, 0, 0], vec![]));
}

#[test]
fn a_driver_whose_reservation_was_lost_splits_regions_when_it_leads_again() {
    let mut cluster = plan(Config { splits: Vec::new(), split_size: 4, ..Config::default() }).start();
    cluster.run_until(1).fire(D1, "election").run_until(95).together(&[D1]).run_until(800).heal();
    cluster.run_until(1_500).apply(Intervention::crash(Target::Role("leading-driver".into())));
    cluster.run_until(1_680).fire(D1, "election").run_until(2_500).repair();
    assert_eq!(cluster.role(D1), "leading-driver");
    for nth in 0..10 {
        cluster.ask(C1, put(&format!("k{nth}"), "1")).run(200);
    }
    assert!(cluster.run(1_000).figures()[0] >= 3, "{:?}", regions(&cluster));
}

#[test]
fn a_replica_that_is_reported_missing_is_not_replaced_at_its_own_store() {
    // All reports of n2 are out of date. With two replicas, a change needs n2's.
    let config = Config { splits: Vec::new(), replicas: 2, replace_after: Span::millis(300), ..Config::default() };
    let mut cluster = Plan::<RegionKv>::of(&[2, 1, 1]).config(config).misreading(|_, msg| {
        if let Msg::Report { held } = msg {
            held.retain(|held| held.peer != NodeId(1));
        }
    });
    cluster.run(3_000).ask(3, put("k1", "1")).run(1_000);
    assert_eq!((cluster.answers(), cluster.violations()), (vec![Ret::Key(kv::Ret::Ok)], vec![]));
}
