//! The protocols by subject, in the order of a course.

use crate::catalogue;
use netsplit_common::{About, Words, words};

/// Each subject, with the names of its protocols.
const SUBJECTS: [(Words, &[&str]); 9] = [
    (words("First steps", "入门"), &["ping", "reliable-link"]),
    (words("Groups", "节点组"), &["gossip", "failure-detector", "membership"]),
    (
        words("Time and order", "时间与顺序"),
        &["lamport-clock", "vector-clock", "clock-sync", "causal-broadcast", "chandy-lamport"],
    ),
    (words("Networks", "网络"), &["routing", "chord"]),
    (words("Transactions", "事务"), &["two-phase-commit", "three-phase-commit", "spanner"]),
    (words("Leaders and locks", "选举与锁"), &["bully", "ring-election", "lock", "mutual-exclusion"]),
    (words("Consensus", "共识"), &["raft", "paxos", "multi-paxos", "pbft", "ben-or", "device-coordinator"]),
    (
        words("Replicated data", "数据复制"),
        &[
            "primary-backup",
            "chain-replication",
            "kafka-replication",
            "raft-kv",
            "abd",
            "quorum-kv",
            "causal-kv",
            "sharded-kv",
            "region-kv",
            "crdt",
        ],
    ),
    (words("Services under load", "负载下的服务"), &["load-balancer", "cache"]),
];

/// Every protocol of the catalogue, under its subject. Those that have none, such as scripts, come last.
pub fn subjects() -> Vec<(Words, Vec<&'static About>)> {
    let all = || catalogue::all().map(|protocol| protocol.about);
    let named = |names: &[&str]| names.iter().filter_map(|name| all().find(|about| about.name == *name)).collect();
    let others = all().filter(|about| !SUBJECTS.iter().any(|(_, names)| names.contains(&about.name)));
    let known = SUBJECTS.iter().map(|(subject, names)| (*subject, named(names)));
    known.chain([(words("Your own", "自己编写"), others.collect())]).collect()
}
