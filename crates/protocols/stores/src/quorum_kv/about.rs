//! The catalogue description of the quorum store: roles, invariants, bugs and scenarios.

use netsplit_common::TimerAction;
use netsplit_common::about::{About, Bug, Invariant, Measure, Part, Role, scenario, words};
use netsplit_common::shared::answers::EVERY_REQUEST;
use netsplit_sim::Span;

/// The store, described.
pub const ABOUT: About = About {
    name: "quorum-kv",
    title: words("Quorum store (Dynamo)", "Quorum 存储（Dynamo）"),
    summary: words(
        "Every key is on a few nodes. You choose how many of them a read and a write wait for. Fewer means stale reads, more means refused requests.",
        "每个键存于几个节点，读和写各等几个由你选。等得少，会有过期读；等得多，请求可能被拒绝。",
    ),
    source: "DeCandia et al.: Dynamo: Amazon's Highly Available Key-value Store, 2007; Gifford: Weighted Voting for Replicated Data, 1979",
    parts: &[
        Part { name: "node", prefix: "n", usual: 5, least: 1, is_client: false },
        Part { name: "client", prefix: "c", usual: 2, least: 0, is_client: true },
    ],
    roles: &[
        Role { name: "replica", word: words("replica", "副本"), letter: "R" },
        Role { name: "stand-in", word: words("stand-in", "代管的副本"), letter: "H" },
        Role { name: "prepared", word: words("replica in doubt", "不确定的副本"), letter: "P" },
        Role { name: "client", word: words("client", "客户端"), letter: "K" },
        Role { name: "asking", word: words("waiting client", "等待中的客户端"), letter: "A" },
    ],
    invariants: INVARIANTS,
    bugs: BUGS,
    lines: super::LINES,
    ops: netsplit_common::shared::kv::OPS,
    measures: &[
        Measure { name: "stale-reads", word: words("stale reads", "过期读"), unit: words("reads", "读取") },
        Measure {
            name: "disagreeing",
            word: words("keys with different replicas", "副本不同的键"),
            unit: words("keys", "个键"),
        },
        Measure {
            name: "hints",
            word: words("writes kept for other nodes", "待转交的写入"),
            unit: words("writes", "写入"),
        },
    ],
    settles: Span::millis(2_000),
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("stale-at-one"),
        scenario!("refused-at-quorum"),
        scenario!("not-linearizable"),
        scenario!("siblings"),
        scenario!("hinted-handoff"),
        scenario!("read-repair"),
        scenario!("primary-copy"),
        scenario!("last-write-wins"),
        scenario!("no-tombstones"),
        scenario!("quorum-counts-hints"),
        scenario!("forgets-refusals"),
    ],
    best_scenarios: &[
        "stale-at-one",
        "refused-at-quorum",
        "siblings",
        "last-write-wins",
        "read-repair",
        "no-tombstones",
        "quorum-counts-hints",
        "not-linearizable",
    ],
    timers: &[
        TimerAction::new("hurry", "ask again", "再次询问"),
        TimerAction::new("give up", "give up the request", "放弃请求"),
        TimerAction::new("tick", "hand on held writes", "转交暂存的写入"),
        TimerAction::new("compare", "compare replicas", "比较副本"),
    ],
    ..About::PLAIN
};

const INVARIANTS: &[Invariant] = &[
    Invariant {
        name: "regular",
        statement: words(
            "If R + W > N, a read returns the latest write that was done before the read began, or a newer one.",
            "若 R + W > N，读取返回它开始之前已完成的最新写入，或更新的写入。",
        ),
        source: "Gifford 1979; Lamport: On Interprocess Communication, 1986 (regular registers)",
    },
    Invariant {
        name: "no-lost-write",
        statement: words(
            "Some time after the last activity, every home node has every confirmed write, or what overwrote it.",
            "安静一段时间后，每个驻地节点都有每个已确认的写入，或覆盖它的写入。",
        ),
        source: "DeCandia et al. 2007, section 4.4",
    },
    Invariant {
        name: "convergence",
        statement: words(
            "Some time after the last activity, all home nodes of a key have the same data, and no node keeps writes for others.",
            "安静一段时间后，同一个键的所有驻地节点内容相同，且没有待转交的写入。",
        ),
        source: "DeCandia et al. 2007, section 4.7",
    },
    Invariant {
        name: "agreement",
        statement: words(
            "In the strong mode, all home nodes that decide on a transaction make the same decision.",
            "强模式下，对同一事务作出决定的驻地节点，决定相同。",
        ),
        source: "Bernstein, Hadzilacos, Goodman 1987, section 7.3 (AC1)",
    },
    Invariant {
        name: "no-reversal",
        statement: words("No node reverses a decision.", "决定不可反悔。"),
        source: "Bernstein, Hadzilacos, Goodman 1987, section 7.3 (AC2)",
    },
    Invariant {
        name: "commit-needs-every-yes",
        statement: words(
            "A transaction commits only if every home has voted yes.",
            "只有所有驻地节点都赞成，事务才提交。",
        ),
        source: "Bernstein, Hadzilacos, Goodman 1987, section 7.3 (AC3)",
    },
    Invariant {
        name: "refused-stays-refused",
        statement: words(
            "A compare-and-set that was answered \"failed\" is never carried out.",
            "已返回“失败”的比较并设置，永远不会被执行。",
        ),
        source: "docs/protocols/quorum-kv.md",
    },
    EVERY_REQUEST,
];

/// In the order of [`super::Bug`].
const BUGS: &[Bug] = &[
    Bug {
        name: "last-write-wins",
        rule: Some(words(
            "Order versions by causality, not by the writers' clocks",
            "按因果关系而不是写者的时钟给版本排序",
        )),
        what: words(
            "Of two versions, the one with the later time stamp wins, and time stamps come from the writers' clocks.",
            "两个版本中时间戳较晚者留下，而时间戳就是写者的时钟读数。",
        ),
        breaks: "regular",
    },
    Bug {
        name: "no-tombstones",
        rule: Some(words("Leave a tombstone for a deleted key", "为删除的键留下墓碑")),
        what: words("A delete removes the key and leaves no tombstone.", "删除直接移除键，不留任何记录。"),
        breaks: "no-lost-write",
    },
    Bug {
        name: "quorum-counts-hints",
        rule: Some(words("Count only a key's home nodes towards the write quorum", "写 Quorum 只计入键的驻地节点")),
        what: words(
            "A write that another node keeps for a home node counts towards W.",
            "由别的节点代管的写入，也计入 W。",
        ),
        breaks: "regular",
    },
    Bug {
        name: "forgets-refusals",
        rule: Some(words("Remember a refused compare-and-set", "记住已拒绝的比较并设置")),
        what: words(
            "The primary forgets a refused compare-and-set, and carries out a late copy of the request.",
            "主副本不记得已拒绝的比较并设置，会执行迟到的同一请求。",
        ),
        breaks: "refused-stays-refused",
    },
];

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] = &[
    words("ASK", "询问"),
    words("HINTS", "代存"),
    words("READ", "读取"),
    words("compare", "比对"),
    words("give up", "放弃"),
    words("hurry", "催促"),
];
