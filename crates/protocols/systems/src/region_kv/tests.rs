//! Regions, their driver, and transactions across them, one sentence a test.

mod card;
mod leftovers;
mod picture;
mod violated;

use netsplit_common::shared::kv;
use netsplit_lab::{Lab, Plan, refused, rules, violations};
use netsplit_sample::sample;
use netsplit_sim::{Dice, Input, Intervention, NodeId, Seed, Span, Target};
use netsplit_systems::region_kv::{
    Config, Deal, Line, Msg, Op, Order, Outcome, Region, RegionKv, Ret, Text, Timer, View,
};
use std::collections::BTreeMap;

type Cluster = Lab<RegionKv>;

/// Four stores, three drivers and two clients. A message takes 10 ms.
fn plan(config: Config) -> Plan<RegionKv> {
    Plan::of(&[4, 3, 2]).config(config)
}
const STORES: [u16; 4] = [0, 1, 2, 3];
const C1: u16 = 7;
const C2: u16 = 8;

/// With leaders everywhere.
fn ready(config: Config) -> Cluster {
    let mut cluster = plan(config).start();
    cluster.run(500);
    cluster
}

fn put(key: &str, value: &str) -> Op {
    Op::Key(kv::Op::Put { key: key.into(), value: value.into() })
}
fn get(key: &str) -> Op {
    Op::Key(kv::Op::Get { key: key.into() })
}
fn delete(key: &str) -> Op {
    Op::Key(kv::Op::Delete { key: key.into() })
}
fn transfer(from: &str, to: &str, amount: u32) -> Op {
    Op::Deal(Deal::Transfer { from: from.into(), to: to.into(), amount })
}
fn withdraw(from: &str, with: &str, amount: u32) -> Op {
    Op::Deal(Deal::Withdraw { from: from.into(), with: with.into(), amount })
}
fn audit(accounts: &str) -> Op {
    Op::Deal(Deal::Audit { accounts: accounts.into() })
}

/// What audits have found, in the order of their answers.
fn totals(cluster: &Cluster) -> Vec<i64> {
    let total = |ret: Ret| if let Ret::Deal(Outcome::Total { sum, .. }) = ret { Some(sum) } else { None };
    cluster.answers().into_iter().filter_map(total).collect()
}

/// The regions as the stores that are up know them, the newest of each.
fn regions(cluster: &Cluster) -> BTreeMap<Text, Region> {
    let mut regions: BTreeMap<u64, Region> = BTreeMap::new();
    for store in STORES.into_iter().filter(|store| cluster.role(*store) != "down") {
        let View::Store(store) = cluster.view(store) else { unreachable!("the first are stores") };
        for (kept, _) in store.regions() {
            let region = &kept.state.region;
            let newest = regions.entry(region.id).or_insert_with(|| region.clone());
            if (newest.version, newest.configuration) < (region.version, region.configuration) {
                *newest = region.clone();
            }
        }
    }
    regions.into_values().map(|region| (region.start.clone(), region)).collect()
}

#[test]
fn a_request_goes_to_the_leader_of_the_keys_region() {
    let mut cluster = ready(Config::default());
    for (nth, key) in ["a", "k3", "k5", "k9"].into_iter().enumerate() {
        cluster.ask(C1, put(key, &nth.to_string())).ask(C1, get(key)).run(200);
    }
    let read = |nth: i32| Ret::Key(kv::Ret::Value(nth.to_string().into()));
    let wrote = Ret::Key(kv::Ret::Ok);
    assert_eq!(cluster.answers(), (0..4).flat_map(|nth| [wrote.clone(), read(nth)]).collect::<Vec<_>>());
    cluster.ask(C1, Op::Deal(Deal::Scan { from: "a".into(), until: "k6".into() })).run(200);
    let pair = |key: &str, value: &str| (key.into(), value.into());
    let found = Outcome::Pairs(vec![pair("a", "0"), pair("k3", "1"), pair("k5", "2")]);
    assert_eq!(cluster.last_reply(), Some(Ret::Deal(found)), "over two regions");
}

#[test]
fn money_is_moved_and_never_made() {
    for pessimistic in [false, true] {
        let mut cluster = ready(Config { pessimistic, ..Config::default() });
        for _ in 0..10 {
            cluster.ask(C1, transfer("k1", "k7", 1)).ask(C2, transfer("k7", "k1", 2)).ask(C1, audit("k1 k7")).run(300);
        }
        cluster.run(8_000);
        assert_eq!(totals(&cluster), [20; 10]);
        assert_eq!(cluster.violations(), [""; 0]);
    }
}

#[test]
fn of_two_transactions_that_write_one_key_the_later_begins_anew() {
    let mut cluster = ready(Config::default());
    cluster.ask(C1, transfer("k1", "k7", 4)).ask(C2, transfer("k7", "k1", 1)).run(2_000);
    cluster.ask(C1, audit("k1")).ask(C2, audit("k7")).run(500);
    assert_eq!(totals(&cluster), [7, 13]);
    assert!(cluster.ran(Line::Restart));
}

#[test]
fn snapshots_allow_write_skew_and_locks_do_not() {
    for (pessimistic, left) in [(false, -10), (true, 5)] {
        let mut cluster = ready(Config { pessimistic, ..Config::default() });
        cluster.ask(C1, withdraw("k1", "k7", 15)).ask(C2, withdraw("k7", "k1", 15)).run(2_000);
        cluster.ask(C1, audit("k1 k7")).run(500);
        assert_eq!(totals(&cluster), [left], "pessimistic: {pessimistic}");
    }
}

#[test]
fn locks_of_a_crashed_client_are_cleared_up() {
    // Until 100 ms after it began, it has not committed; 165 ms after, it has for one key.
    for (dies, left) in [(100, [20, 10, 10]), (165, [20, 7, 13])] {
        let mut cluster = ready(Config::default());
        cluster.ask(C1, transfer("k1", "k7", 3)).run(dies).crash(C1);
        cluster.ask(C2, audit("k1 k7")).ask(C2, audit("k1")).ask(C2, audit("k7")).run(4_000);
        assert_eq!(totals(&cluster), left, "crashed after {dies} ms");
    }
}

#[test]
fn a_region_that_grows_is_split_and_moved() {
    let mut cluster = ready(Config { splits: Vec::new(), split_size: 4, ..Config::default() });
    for nth in 10..30 {
        cluster.ask(if nth % 2 == 0 { C1 } else { C2 }, put(&format!("k{nth}"), "1")).run(80);
    }
    cluster.run(3_000);
    let regions = regions(&cluster);
    assert!(regions.len() > 4, "{regions:?}");
    assert_eq!(cluster.roles("leader"), 4, "each store leads some");
    for nth in 10..30 {
        cluster.ask(C1, get(&format!("k{nth}"))).run(80);
    }
    cluster.run(1_000);
    assert_eq!(cluster.answers().iter().filter(|ret| matches!(ret, Ret::Key(kv::Ret::Value(_)))).count(), 20);
}

#[test]
fn regions_that_shrink_become_one() {
    let mut cluster = ready(Config { split_size: 8, ..Config::default() });
    cluster.ask(C1, put("k1", "1")).ask(C1, put("k9", "2")).run(4_000);
    assert_eq!(regions(&cluster).len(), 1);
    cluster.ask(C1, get("k9")).run(500);
    assert_eq!(cluster.last_reply(), Some(Ret::Key(kv::Ret::Value("2".into()))));
}

#[test]
fn replicas_of_a_lost_store_are_replaced() {
    let mut cluster = ready(Config { replace_after: Span::millis(500), ..Config::default() });
    cluster.crash(1).run(100);
    cluster.ask(C1, put("k1", "1")).ask(C2, put("k4", "2")).run(3_000);
    let at_the_lost = |region: &Region| region.peers.iter().any(|peer| peer.0 % 4 == 1);
    assert!(!regions(&cluster).values().any(at_the_lost), "{:?}", regions(&cluster));
    cluster.restart(1).run(3_000);
    cluster.ask(C1, get("k4")).run(500);
    assert_eq!(cluster.last_reply(), Some(Ret::Key(kv::Ret::Value("2".into()))));
    assert_eq!(cluster.violations(), [""; 0]);
}

#[test]
fn a_region_that_nobody_asks_for_hibernates() {
    let mut cluster = ready(Config { balance: false, ..Config::default() });
    cluster.run(2_000);
    let sent = cluster.sent("AppendEntries");
    cluster.run(1_000);
    let awake = 2 * 20; // by the driver's leader to two others, every 50 ms
    assert!(cluster.sent("AppendEntries") - sent <= awake + 2, "{}", cluster.sent("AppendEntries") - sent);
    cluster.ask(C1, put("k1", "1")).run(200);
    assert_eq!(cluster.last_reply(), Some(Ret::Key(kv::Ret::Ok)));
}

#[test]
fn impossible_settings_are_refused() {
    let refused = |config: Config| refused::<RegionKv>(&config, &[0, 0, 0, 1, 2]);
    assert_eq!(refused(Config::default()), None);
    assert_eq!(refused(Config { replicas: 4, ..Config::default() }), Some("replicas"));
    assert_eq!(refused(Config { splits: vec!["b".into(), "a".into()], ..Config::default() }), Some("splits"));
    assert_eq!(refused(Config { tick: Span::ZERO, ..Config::default() }), Some("tick"));
}

#[test]
fn too_few_stores_are_refused_in_words_that_name_the_setting() {
    let cast = netsplit_common::Cast { parts: vec![0, 0, 1] };
    let refusal = netsplit_systems::region_kv::Settings::new(&Config::default(), netsplit_common::Bugs::NONE, &cast)
        .expect_err("3 replicas");
    assert!(
        refusal.to_string().starts_with("`replicas` is 3, but must be at least 2 and at most the number of stores (2)")
    );
}

#[test]
fn requests_for_nothing_are_answered() {
    for pessimistic in [false, true] {
        let mut cluster = ready(Config { pessimistic, ..Config::default() });
        cluster.ask(C1, audit("")).ask(C1, audit("  ")).ask(C1, transfer("", "", 0)).ask(C1, audit("k1"));
        cluster.ask(C1, Op::Deal(Deal::Scan { from: "z".into(), until: "a".into() })).run(2_000);
        assert_eq!((totals(&cluster), cluster.answers().len()), (vec![0, 0, 10], 5));
        assert_eq!(cluster.last_reply(), Some(Ret::Deal(Outcome::Pairs(Vec::new()))));
    }
}

#[test]
fn a_key_that_is_written_alone_and_in_a_transaction_counts_once() {
    let mut cluster = ready(Config { splits: Vec::new(), split_size: 1, balance: false, ..Config::default() });
    cluster.ask(C1, withdraw("k1", "k1", 1)).ask(C1, put("k1", "1")).run(3_000);
    assert_eq!((cluster.answers().len(), cluster.sent("Order")), (2, 0), "one key cannot be split");
}

/// A crowd in which the driver decides by what is no longer so.
const MERGES_LATE: u64 = 19;

// --- Faults

fn anything(dice: &mut Dice) -> Op {
    let mut key = || ["k1", "k3", "k5", "k7"][dice.below(4) as usize];
    let (from, to) = (key(), key());
    match dice.below(9) {
        0 | 1 => put(from, &dice.below(100).to_string()),
        2 => get(from),
        3 => delete(from),
        4 => audit("k1 k3 k5 k7"),
        5 => Op::Deal(Deal::Scan { from: "".into(), until: "".into() }),
        _ => transfer(from, to, dice.below(5) as u32),
    }
}

/// A bit of everything, by seed.
fn some(seed: u64) -> Config {
    Config {
        pessimistic: seed.is_multiple_of(2),
        split_size: [0, 3, 8][seed as usize % 3],
        replace_after: Span::millis(500),
        ..Config::default()
    }
}

/// Two clients that want the same few keys, and crashes.
fn crowded(seed: u64) -> Cluster {
    let mut cluster = plan(some(seed)).seed(seed).start();
    let mut dice = Dice::new(Seed(seed));
    cluster.run(300);
    for _ in 0..40 {
        cluster.ask(C1, anything(&mut dice)).ask(C2, anything(&mut dice));
        match dice.below(12) {
            0 => cluster.crash(dice.below(9) as u16),
            1..=3 => cluster.apply(Intervention::Restart(Target::Role("down".into()))),
            _ => &mut cluster,
        };
        cluster.run(dice.below(200));
    }
    cluster.repair().run(9_000);
    cluster
}

#[test]
fn no_storm_breaks_a_promise() {
    for seed in sample(0..60) {
        let mut cluster = plan(some(seed)).seed(seed).start();
        cluster.run(300).storm(seed, 4_000, anything).run(12_000);
        assert_eq!(cluster.verdicts().collect::<Vec<_>>(), [], "storm {seed}");
        assert_eq!(crowded(seed).verdicts().collect::<Vec<_>>(), [], "crowd {seed}");
    }
}

#[test]
fn a_merge_that_comes_too_late_is_refused() {
    assert_eq!(crowded(MERGES_LATE).violations(), [""; 0]);
}

#[test]
fn an_order_that_comes_too_late_is_ignored() {
    // Every store gets an order for the replicas of an earlier epoch, with each of its ticks.
    let mut cluster = plan(Config { balance: false, ..Config::default() }).mutant(|node, input| {
        if matches!(input, Input::Timer(Timer::Tick)) {
            let order = Order::Configure { region: 1, configuration: 0, peers: vec![NodeId(0), NodeId(1)] };
            node.handle(Input::Msg(NodeId(4), Msg::Order(order)));
        }
        node.handle(input);
    });
    assert_eq!(regions(cluster.run(2_000))[""].peers.len(), 3);
}

#[test]
fn two_transactions_that_wait_for_each_other_are_told() {
    let mut cluster = ready(Config { pessimistic: true, ..Config::default() });
    cluster.ask(C1, withdraw("k1", "k7", 15)).ask(C2, withdraw("k7", "k1", 15)).run(1_000);
    assert!(cluster.ran(Line::Deadlock));
    assert_eq!(cluster.answers().len(), 2);
}

#[test]
fn a_client_that_hears_nothing_asks_others() {
    let mut cluster = ready(Config::default());
    for store in STORES {
        cluster.crash(store).ask(C1, put("k4", "1")).run(1_500).restart(store).run(500);
    }
    cluster.run(2_000);
    assert_eq!(cluster.answers(), vec![Ret::Key(kv::Ret::Ok); 4]);
}

#[test]
fn a_client_does_not_stay_with_a_store_that_hears_of_no_leader() {
    for alone in STORES {
        let mut cluster = ready(Config { balance: false, replace_after: Span::secs(60), ..Config::default() });
        let others = STORES.into_iter().filter(|store| *store != alone);
        for other in others.clone() {
            cluster.cut(alone, other).cut(other, alone).pause(other);
        }
        // While the others pause, it is the only one that answers.
        cluster.ask(C1, put("k1", "1")).run(3_000);
        others.for_each(|other| _ = cluster.resume(other));
        cluster.run(3_000);
        assert_eq!(cluster.answers(), [Ret::Key(kv::Ret::Ok)], "store {alone}");
    }
}

violations! {
    RegionKv:
    "one-region" => violated::a_name_that_is_used_for_two_regions_leaves_keys_in_none,
    "one-lease" => violated::a_leader_whose_clock_is_far_too_slow_keeps_its_lease_too_long,
    "replicas-remember" => violated::a_replica_that_another_one_displaces_while_it_counts_has_forgotten,
    "nothing-lost" => violated::a_write_that_vanishes_in_a_merge_is_lost_long_after_its_answer,
    "all-or-nothing" => violated::a_lock_that_is_removed_without_asking_halves_a_transfer,
    "time-goes-forward" => violated::timestamps_that_were_not_reserved_come_again,
    "snapshot" => violated::a_read_of_a_version_that_is_too_new_is_no_snapshot,
    "balance-settles" => violated::a_region_that_splits_and_merges_in_turn_does_not_settle,
    "every-request-answered" => violated::a_client_that_never_answers_is_noticed,
}

rules! {
    RegionKv:
    Ask => a_request_goes_to_the_leader_of_the_keys_region,
    AskWhere => a_region_that_grows_is_split_and_moved,
    Redirect => a_request_goes_to_the_leader_of_the_keys_region,
    LearnRegion => a_region_that_grows_is_split_and_moved,
    Retry => a_client_that_hears_nothing_asks_others,
    TakeAnswer => a_request_goes_to_the_leader_of_the_keys_region,
    GetStart => money_is_moved_and_never_made,
    ReadAll => money_is_moved_and_never_made,
    PrewriteAll => money_is_moved_and_never_made,
    GetCommit => money_is_moved_and_never_made,
    CommitPrimary => money_is_moved_and_never_made,
    CommitOthers => money_is_moved_and_never_made,
    Restart => of_two_transactions_that_write_one_key_the_later_begins_anew,
    RollBackAll => of_two_transactions_that_write_one_key_the_later_begins_anew,
    MeetLock => locks_of_a_crashed_client_are_cleared_up,
    Unlock => locks_of_a_crashed_client_are_cleared_up,
    Propose => a_request_goes_to_the_leader_of_the_keys_region,
    Refuse => a_request_goes_to_the_leader_of_the_keys_region,
    AnswerRead => a_request_goes_to_the_leader_of_the_keys_region,
    Answer => a_request_goes_to_the_leader_of_the_keys_region,
    Split => a_region_that_grows_is_split_and_moved,
    Freeze => regions_that_shrink_become_one,
    OfferMerge => regions_that_shrink_become_one,
    RefuseMerge => a_merge_that_comes_too_late_is_refused,
    Thaw => a_merge_that_comes_too_late_is_refused,
    Add => replicas_of_a_lost_store_are_replaced,
    TakeState => replicas_of_a_lost_store_are_replaced,
    Remove => replicas_of_a_lost_store_are_replaced,
    Sleep => a_region_that_nobody_asks_for_hibernates,
    Wake => a_region_that_nobody_asks_for_hibernates,
    Report => a_request_goes_to_the_leader_of_the_keys_region,
    Obey => a_region_that_grows_is_split_and_moved,
    OldOrder => an_order_that_comes_too_late_is_ignored,
    HandOut => money_is_moved_and_never_made,
    Reserve => money_is_moved_and_never_made,
    NotTheDriver => money_is_moved_and_never_made,
    Locate => a_region_that_grows_is_split_and_moved,
    Order => a_region_that_grows_is_split_and_moved,
    Deadlock => two_transactions_that_wait_for_each_other_are_told,
}
