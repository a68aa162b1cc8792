//! The catalogue description of the region store: roles, invariants, bugs and scenarios.

use netsplit_common::about::{About, Bug, Invariant, Measure, Part, Role, scenario, words};
use netsplit_common::shared::answers::EVERY_REQUEST;
use netsplit_common::{Sandbox, TimerAction};
use netsplit_sim::Span;

/// The store, described.
pub const ABOUT: About = About {
    name: "region-kv",
    title: words("Regions and transactions", "Region 与事务"),
    summary: words(
        "Keys are cut into regions, each a Raft cluster. Regions split, merge and move to where there is room, and transactions cross them.",
        "键空间分为多个 Region，每个 Region 是一个 Raft 集群。Region 会拆分、合并并迁移到空闲的节点，事务可以跨越多个 Region。",
    ),
    source: "The TiKV documentation: Deep Dive; Peng, Dabek: Large-scale Incremental Processing Using Distributed Transactions and Notifications, 2010",
    parts: &[
        Part { name: "store", prefix: "n", usual: 4, least: 2, is_client: false },
        Part { name: "driver", prefix: "d", usual: 3, least: 1, is_client: false },
        Part { name: "client", prefix: "c", usual: 2, least: 0, is_client: true },
    ],
    roles: &[
        Role { name: "leader", word: words("leads regions", "领导 Region"), letter: "L" },
        Role { name: "store", word: words("store", "存储节点"), letter: "S" },
        Role { name: "leading-driver", word: words("leading driver", "主调度器"), letter: "D" },
        Role { name: "driver", word: words("driver", "调度器"), letter: "R" },
        Role { name: "asking", word: words("asking", "请求中"), letter: "A" },
        Role { name: "client", word: words("client", "客户端"), letter: "K" },
    ],
    invariants: &[
        Invariant {
            name: "one-region",
            statement: words("Every key belongs to exactly one region.", "每个键恰好属于一个 Region。"),
            source: "docs/protocols/region-kv.md",
        },
        Invariant {
            name: "one-lease",
            statement: words("At most one store has the lease of a region.", "一个 Region 的租约至多由一个节点持有。"),
            source: "Ongaro: Consensus, 2014, §6.4.1",
        },
        Invariant {
            name: "replicas-remember",
            statement: words(
                "A replica that counts never goes back to an earlier state.",
                "有表决权的副本绝不会退回更早的状态。",
            ),
            source: "docs/protocols/region-kv.md",
        },
        Invariant {
            name: "nothing-lost",
            statement: words(
                "A write that was answered is in the region that has its key.",
                "已响应的写操作，存在于拥有该键的 Region 中。",
            ),
            source: "docs/protocols/region-kv.md",
        },
        Invariant {
            name: "all-or-nothing",
            statement: words(
                "A transaction that is committed for one key is not rolled back for another.",
                "事务若在一个键上已提交，就不会在另一个键上回滚。",
            ),
            source: "Peng, Dabek 2010, §2.2",
        },
        Invariant {
            name: "time-goes-forward",
            statement: words(
                "A transaction begins after all that were answered before it was asked for.",
                "事务的开始时间晚于在它被请求之前已响应的所有事务。",
            ),
            source: "Peng, Dabek 2010, §2.3",
        },
        Invariant {
            name: "snapshot",
            statement: words(
                "A transaction reads all keys as they were at one moment: at its start, or while it held their locks.",
                "事务读到的所有键都是同一时刻的值：事务开始时，或它持有这些键的锁时。",
            ),
            source: "Peng, Dabek 2010, §2.2",
        },
        Invariant {
            name: "balance-settles",
            statement: words(
                "While nothing changes outside, the driver stops moving regions.",
                "外部没有变化时，调度器会停止迁移 Region。",
            ),
            source: "docs/protocols/region-kv.md",
        },
        EVERY_REQUEST,
    ],
    bugs: &[
        Bug {
            name: "old-epoch-accepted",
            rule: Some(words(
                "Check the region's epoch again when you apply a request",
                "应用请求时再次检查 Region 的 Epoch",
            )),
            what: words(
                "A region's epoch is looked at when a request comes, and not again when it is applied.",
                "只在请求到达时检查 Region 的 Epoch，应用时不再检查。",
            ),
            breaks: "nothing-lost",
        },
        Bug {
            name: "split-starts-early",
            rule: Some(words("Start a new region's replica only once", "新 Region 的副本只启动一次")),
            what: words(
                "A replica of a new region starts with the first message for it, and starts again when its store applies the split.",
                "新 Region 的副本收到第一条消息就启动，所在节点应用拆分时又重新启动。",
            ),
            breaks: "replicas-remember",
        },
        Bug {
            name: "primary-not-looked-up",
            rule: Some(words("Ask the primary key before you remove an old lock", "移除旧锁之前先询问主键")),
            what: words(
                "A lock that has been there for long is removed, without asking the primary key.",
                "存在已久的锁直接被移除，而不询问主键。",
            ),
            breaks: "all-or-nothing",
        },
        Bug {
            name: "timestamps-not-reserved",
            rule: Some(words("Reserve timestamps before you hand them out", "时间戳先预留再发放")),
            what: words(
                "The driver hands out timestamps that it has not reserved. The next leader hands them out again.",
                "调度器发放未预留的时间戳，下一任领导者会再次发放。",
            ),
            breaks: "time-goes-forward",
        },
        Bug {
            name: "removed-twice",
            rule: Some(words("Ignore a late order to remove a replica", "忽略迟到的副本移除命令")),
            what: words(
                "A late order to remove a replica removes the one that has been added since.",
                "迟到的移除命令移除了后来新增的副本。",
            ),
            breaks: "replicas-remember",
        },
        Bug {
            name: "late-split-overwrites",
            rule: Some(words("Keep an existing replica when you apply a split", "应用拆分时保留已有的副本")),
            what: words(
                "A store applies a split late, and overwrites the replica of the new region that it has got meanwhile.",
                "存储节点很晚才应用拆分，覆盖了它在此期间得到的新 Region 副本。",
            ),
            breaks: "replicas-remember",
        },
        Bug {
            name: "snapshot-skips-split",
            rule: Some(words(
                "Start the new region's replica even if a snapshot skipped the split",
                "即使快照跳过了拆分，也启动新 Region 的副本",
            )),
            what: words(
                "A store that skips a split by a snapshot never starts its replica of the new region.",
                "通过快照跳过拆分的存储节点，永远不会启动新 Region 的副本。",
            ),
            breaks: "every-request-answered",
        },
        Bug {
            name: "late-lock-accepted",
            rule: Some(words("Refuse a lock for a transaction that has committed", "拒绝为已提交的事务加锁")),
            what: words(
                "A late request locks a key for a transaction that committed long ago. Its old value is committed again.",
                "迟到的请求为早已提交的事务锁住一个键，它的旧值被再次提交。",
            ),
            breaks: "nothing-lost",
        },
    ],
    lines: super::LINES,
    ops: super::OPS,
    measures: &[
        Measure { name: "regions", word: words("regions", "Region"), unit: words("", "") },
        Measure {
            name: "busiest-store",
            word: words("requests at the busiest store", "最忙节点的请求"),
            unit: words("per second", "每秒"),
        },
        Measure {
            name: "average-store",
            word: words("requests at an average store", "各节点平均请求"),
            unit: words("per second", "每秒"),
        },
    ],
    settles: Span::secs(6),
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("split"),
        scenario!("hot-key"),
        scenario!("capacity"),
        scenario!("store-lost"),
        scenario!("site-lost"),
        scenario!("client-dies"),
        scenario!("write-skew"),
        scenario!("pessimistic"),
        scenario!("driver-gone"),
        scenario!("old-epoch-accepted"),
        scenario!("split-starts-early"),
        scenario!("primary-not-looked-up"),
        scenario!("timestamps-not-reserved"),
        scenario!("removed-twice"),
        scenario!("late-split-overwrites"),
        scenario!("snapshot-skips-split"),
        scenario!("late-lock-accepted"),
    ],
    best_scenarios: &["split", "store-lost", "write-skew"],
    timers: &[
        TimerAction::new("tick", "check the regions", "检查各 Region"),
        TimerAction::new("later", "try again", "重试"),
    ],
    nested: &[&netsplit_raft::raft::ABOUT],
    // It serves nobody before its first election.
    sandbox: Sandbox { ready_after: Some(Span::millis(500)), ..Sandbox::PLAIN },
    ..About::PLAIN
};

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] = &[words("regions", "Region"), words("later", "稍后重试")];
