//! The gallery's search finds what people type, and puts it near the top.

use crate::best_scenarios::note_files;
use netsplit_teaching::address::Address;
use netsplit_teaching::questions::QuestionIndex;
use std::sync::LazyLock;

/// So many results are in view without scrolling.
const IN_VIEW: usize = 3;

static INDEX: LazyLock<QuestionIndex> = LazyLock::new(|| {
    let notes = note_files();
    QuestionIndex::new(&|address| match address {
        Address::Lab(_) => {
            let path = format!("{}/../../www/{}", env!("CARGO_MANIFEST_DIR"), address.built_in_file()?);
            Some(&*std::fs::read_to_string(path).unwrap().leak())
        }
        Address::Scenario(name) => notes.iter().find(|(run, _)| run == name).map(|(_, text)| text.as_str()),
        _ => address.built_in_text(),
    })
});

fn found(typed: &str) -> Vec<String> {
    INDEX.search(typed).into_iter().map(|hit| hit.answer.address.to_string()).collect()
}

/// The hits that are in view, and not under "Perhaps related".
fn answers(typed: &str) -> Vec<String> {
    INDEX
        .search(typed)
        .into_iter()
        .take(IN_VIEW)
        .filter(|hit| !hit.is_weak)
        .map(|hit| hit.answer.address.to_string())
        .collect()
}

/// Each line has what is typed, and the entries that answer it.
fn assert_in_view(table: &str) {
    let (mut tried, mut missed) = (0, Vec::new());
    for (typed, fitting) in table.lines().filter_map(|line| line.split_once(" = ")) {
        let fits = |name: &String| fitting.split(' ').any(|it| it == name || name.split('/').next() == Some(it));
        let first = answers(typed);
        tried += 1;
        missed.extend((!first.iter().any(fits)).then(|| format!("{typed}: {first:?}")));
    }
    assert!(tried > 0 && missed.is_empty(), "{} of {tried} are missed:\n{}", missed.len(), missed.join("\n"));
}

#[test]
fn the_terms_of_textbooks_and_engineers_find_a_fitting_entry_among_the_first() {
    assert_in_view(include_str!("search/terms.txt"));
}

#[test]
fn usual_questions_find_an_answer_among_the_first() {
    assert_in_view(include_str!("search/questions.txt"));
}

#[test]
fn lessons_labs_practice_and_features_are_among_the_first_for_those_who_ask_for_them() {
    assert_in_view(include_str!("search/items.txt"));
}

#[test]
fn a_word_may_be_unknown_incomplete_or_full_width() {
    assert_in_view("ＲＡＦＴ = raft\nvector cloc = vector-clock\nkafk = kafka-replication");
    for typed in ["raft xyzzy", "Raft食谱"] {
        assert_eq!(found(typed)[0], "raft/intro", "{typed}");
    }
    assert_eq!(found(&"raft paxos 脑裂 ".repeat(10_000)), found(&"raft paxos 脑裂 ".repeat(100)));
}

#[test]
fn one_typo_is_forgiven() {
    for (typed, meant) in [
        ("byzantien", "byzantine"),
        ("rfat", "raft"),
        ("paxso", "paxos"),
        ("gosip", "gossip"),
        ("kafkka", "kafka"),
        ("quorom", "quorum"),
        ("timeaut", "timeout"),
        ("zookeper", "zookeeper"),
        ("vector clokc", "vector clock"),
        ("splitbrain", "split brain"),
        ("writeskew", "write skew"),
        ("why can’t I read my own write", "why can't I read my own write"),
        ("why canʼt I read my own write", "why can't I read my own write"),
    ] {
        assert!(!found(meant).is_empty(), "{meant}");
        assert_eq!(found(typed), found(meant), "{typed}");
    }
}

#[test]
fn a_right_word_is_no_typo() {
    for typed in ["shark", "cloak", "rift", "chores", "scanner", "wedlock", "likeness", "keynote", "taxes"] {
        assert_eq!(found(typed), [""; 0], "{typed}");
    }
}

#[test]
fn hits_that_share_only_a_stray_word_are_weak() {
    for typed in [
        "python thread lock",
        "spanner invoice",
        "what port does zookeeper listen on",
        "oauth token refresh race",
        "what if 2 of 5 auditors fail",
        "Redis 内存淘汰策略",
    ] {
        let hits = INDEX.search(typed);
        assert!(!hits.is_empty() && hits.iter().all(|hit| hit.is_weak), "{typed}: {:?}", answers(typed));
    }
    // Hits that have only one of the two words follow those with both.
    assert_eq!(answers("事务回滚")[0], "chapter/transactions");
    assert!(INDEX.search("事务回滚").iter().any(|hit| hit.is_weak && hit.answer.fragment() == "region-kv/write-skew"));
}

#[test]
fn an_answer_need_not_have_every_word_of_a_wordy_question() {
    assert_in_view(
        "my kafka consumer keeps getting the same messages after we deploy a new version = script/consumer-rebalance
can I wipe the data directory of a raft node and add it back = raft/lost-disk
I don't get why spanner has to wait = spanner/no-commit-wait lesson/why-spanner-waits
主库写完从库读不到 = primary-backup/replica-lag",
    );
}

#[test]
fn people_find_scenarios_by_their_own_words() {
    for (typed, wanted) in [
        ("split brain", "lesson/split-brain"),
        ("脑裂", "lesson/split-brain"),
        ("Byzantine generals", "pbft/intro"),
        ("exactly once", "raft-kv/lost-answers-no-sessions"),
        ("dirty read", "abd/half-written"),
        ("leader election", "ring-election/intro"),
        ("选主", "bully/intro"),
        ("2PC", "two-phase-commit/blocked"),
        ("lost update", "raft-kv/lost-update"),
        ("paxos livelock", "paxos/duel"),
        ("TiKV", "region-kv/intro"),
        ("hotspot", "region-kv/hot-key"),
        ("nginx", "load-balancer/intro"),
        ("熔断", "load-balancer/circuit-breaker"),
        ("retry storm", "load-balancer/metastable"),
        ("tail latency", "load-balancer/slow-server-in-turn"),
        ("TrueTime", "spanner/calm"),
        ("external consistency", "spanner/no-commit-wait"),
        ("2PL", "spanner/wound-wait"),
        ("DHT", "chord/intro"),
        ("finger table", "chord/fingers"),
        ("memcached", "cache/intro"),
        ("cache invalidation", "cache/stale-set"),
        ("dogpile", "cache/stampede"),
        ("postgres", "primary-backup/intro"),
        ("Redis Sentinel", "primary-backup/async-failover"),
        ("MySQL semisync", "primary-backup/semi-sync-timeout"),
        ("replication lag", "primary-backup/replica-lag"),
        ("主从复制", "primary-backup/intro"),
        ("kafka", "kafka-replication/intro"),
        ("min.insync.replicas", "kafka-replication/unclean-election"),
        ("KIP-101", "kafka-replication/truncate-to-watermark"),
        ("CRAQ", "chain-replication/calm"),
        ("OSPF", "routing/intro"),
    ] {
        let (first, count) = (answers(typed), found(typed).len());
        assert!(first.iter().any(|it| it == wanted), "{typed}: {wanted} is not among the first answers, {first:?}");
        assert!(count < 90, "{typed} finds almost everything: {count}");
    }
}

#[test]
fn nonsense_finds_nothing() {
    for typed in [
        "",
        "???",
        "xyzzy",
        "zebra protocol",
        "how do I cook brown rice",
        "best pizza in my city",
        "train a neural network",
        "红烧肉",
        "红烧肉算法",
        "天气预报",
        "今天晚饭吃什么",
        "привет",
    ] {
        assert_eq!(found(typed), [""; 0], "{typed}");
    }
}
