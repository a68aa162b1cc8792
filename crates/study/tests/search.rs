//! The gallery's search finds what people type, and puts it near the top.

use netsplit_run::{file, gallery};
use netsplit_study::internal::{Document, ranked};
use netsplit_study::synonyms::Search;
use netsplit_study::tag::Tag;
use netsplit_study::{lesson, theory};
use std::sync::LazyLock;

/// So many results are in view without scrolling.
const IN_VIEW: usize = 3;

/// Every entry of the gallery, by its address.
static ENTRIES: LazyLock<Vec<(String, Document)>> = LazyLock::new(|| {
    let lessons = lesson::NAMES.iter().map(|name| {
        let lesson = file::lesson(lesson::text(name).expect(name)).expect(name);
        (format!("lesson/{name}"), Document::of_lesson(name, &lesson))
    });
    let pages = theory::PAGES.iter().map(|page| (format!("theory/{}", page.name), Document::of_theory(page)));
    let scenarios = gallery::entries().map(|entry| {
        let scenario = entry.scenario().expect("it can be read");
        (entry.full_name(), Document::of_scenario(entry.about, &scenario, &Tag::of(&scenario)))
    });
    lessons.chain(pages).chain(scenarios).collect()
});

fn found(typed: &str) -> Vec<&'static str> {
    let documents: Vec<&Document> = ENTRIES.iter().map(|(_, document)| document).collect();
    ranked(&Search::new(typed), &documents).into_iter().map(|place| &*ENTRIES[place].0).collect()
}

#[test]
fn the_terms_of_textbooks_and_engineers_find_a_fitting_entry_among_the_first() {
    let (mut tried, mut missed) = (0, Vec::new());
    for (typed, fitting) in include_str!("search/terms.txt").lines().filter_map(|line| line.split_once(" = ")) {
        let fits = |name: &&str| fitting.split(' ').any(|it| it == *name || name.split('/').next() == Some(it));
        let mut first = found(typed);
        first.truncate(IN_VIEW);
        tried += 1;
        missed.extend((!first.iter().any(fits)).then(|| format!("{typed}: {first:?}")));
    }
    assert!(tried > 0 && missed.is_empty(), "{} of {tried} are missed:\n{}", missed.len(), missed.join("\n"));
}

#[test]
fn people_find_scenarios_by_their_own_words() {
    for (typed, wanted) in [
        ("split brain", "raft/minority-partition"),
        ("脑裂", "raft/minority-partition"),
        ("Byzantine generals", "pbft/one-too-few"),
        ("exactly once", "raft-kv/lost-answers"),
        ("dirty read", "abd/half-written"),
        ("leader election", "bully/calm"),
        ("选主", "ring-election/calm"),
        ("2PC", "two-phase-commit/blocked"),
        ("lost update", "raft/figure-8-rule-off"),
        ("paxos livelock", "paxos/duel"),
        ("TiKV", "region-kv/calm"),
        ("hotspot", "region-kv/hot-key"),
        ("nginx", "load-balancer/calm"),
        ("熔断", "load-balancer/circuit-breaker"),
        ("retry storm", "load-balancer/metastable"),
        ("tail latency", "load-balancer/slow-server"),
        ("TrueTime", "spanner/calm"),
        ("external consistency", "spanner/no-commit-wait"),
        ("2PL", "spanner/wound-wait"),
        ("DHT", "chord/calm"),
        ("finger table", "chord/fingers"),
        ("memcached", "cache/leases"),
        ("cache invalidation", "cache/stale-set"),
        ("dogpile", "cache/stampede"),
        ("postgres", "primary-backup/calm"),
        ("Redis Sentinel", "primary-backup/async-failover"),
        ("MySQL semisync", "primary-backup/semi-sync-timeout"),
        ("replication lag", "primary-backup/replica-lag"),
        ("主从复制", "primary-backup/calm"),
        ("kafka", "kafka-replication/calm"),
        ("min.insync.replicas", "kafka-replication/unclean-election"),
        ("KIP-101", "kafka-replication/truncate-to-watermark"),
        ("CRAQ", "chain-replication/calm"),
        ("OSPF", "routing/link-state"),
    ] {
        let found = found(typed);
        assert!(found.contains(&wanted), "{typed}: {found:?}");
        assert!(found.len() < 90, "{typed} finds almost everything: {}", found.len());
    }
}

#[test]
fn nonsense_finds_nothing() {
    for typed in
        ["xyzzy", "raft xyzzy", "zebra protocol", "红烧肉", "红烧肉算法", "天气预报", "Raft食谱", "привет", "???"]
    {
        assert_eq!(found(typed), [""; 0], "{typed}");
    }
}
