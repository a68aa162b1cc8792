//! The catalogue description of the ABD registers: roles, invariants, bugs and scenarios.

use netsplit_common::TimerAction;
use netsplit_common::about::{About, Bug, Invariant, Measure, Part, Role, scenario, words};
use netsplit_sim::Span;

/// The registers, described.
pub const ABOUT: About = About {
    name: "abd",
    title: words("Atomic registers (ABD)", "原子寄存器（ABD）"),
    summary: words(
        "Clients read and write registers on several servers. Each operation takes two rounds to a majority. It is linearizable with a minority down, without a leader or a clock.",
        "客户端读写由服务器保存的寄存器，每次操作与多数服务器往返两轮：少数服务器失效时仍保持线性一致，没有领导者，也不用时钟。",
    ),
    source: "Attiya, Bar-Noy, Dolev: Sharing Memory Robustly in Message-Passing Systems, 1995",
    parts: &[
        Part { name: "server", prefix: "n", usual: 5, least: 1, is_client: false },
        Part { name: "client", prefix: "c", usual: 3, least: 0, is_client: true },
    ],
    roles: &[
        Role { name: "server", word: words("server", "服务器"), letter: "S" },
        Role { name: "client", word: words("client", "客户端"), letter: "K" },
        Role { name: "asking", word: words("client at work", "忙碌的客户端"), letter: "A" },
    ],
    invariants: INVARIANTS,
    bugs: BUGS,
    lines: super::LINES,
    ops: netsplit_common::shared::kv::OPS,
    measures: &[
        Measure {
            name: "ended",
            word: words("completed operations", "完成的操作"),
            unit: words("operations", "个操作"),
        },
        Measure {
            name: "stale-copies",
            word: words("outdated copies", "不是最新的副本"),
            unit: words("copies", "个副本"),
        },
    ],
    settles: Span::secs(1),
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("minority-down"),
        scenario!("half-written"),
        scenario!("no-majority"),
        scenario!("no-write-back"),
        scenario!("no-query-before-write"),
        scenario!("minority-quorum"),
        scenario!("tag-not-durable"),
        scenario!("waits-for-all"),
    ],
    best_scenarios: &["no-majority", "no-write-back"],
    timers: &[TimerAction::resends("retry")],
    ..About::PLAIN
};

const INVARIANTS: &[Invariant] = &[
    Invariant {
        name: "atomic",
        statement: words(
            "No operation has an older tag than one that ended before it began. A write's tag is newer.",
            "任何操作的标签都不旧于在它开始之前已结束的操作，写的标签则更新。",
        ),
        source: "Lynch: Distributed Algorithms, 1996, Lemma 13.16",
    },
    Invariant {
        name: "unique-tags",
        statement: words("No two writes of a key have the same tag.", "同一个键的任何两次写都不会有相同的标签。"),
        source: "Lynch, Shvartsman 1997",
    },
    Invariant {
        name: "tag-tells-value",
        statement: words(
            "A read returns the value that was written with its tag.",
            "读在某标签下返回的值，就是在该标签下写入的值。",
        ),
        source: "Lynch: Distributed Algorithms, 1996, Lemma 13.16",
    },
    Invariant {
        name: "minority-cannot-block",
        statement: words(
            "While a majority of the servers is up and nothing else fails, every operation ends soon.",
            "只要多数服务器在线且别无异常，每个操作都会很快结束。",
        ),
        source: "Attiya, Bar-Noy, Dolev 1995",
    },
];

/// In the order of [`super::Bug`].
const BUGS: &[Bug] = &[
    Bug {
        name: "no-write-back",
        rule: Some(words("Store a value at a majority before a read returns it", "读返回之前，先把值写回多数服务器")),
        what: words(
            "A read returns the value that it found before a majority has stored it.",
            "读直接返回找到的值，不先写回多数服务器。",
        ),
        breaks: "atomic",
    },
    Bug {
        name: "no-query-before-write",
        rule: Some(words("Ask for the highest tag before you write", "写入前先查询最高的标签")),
        what: words(
            "A writer numbers its tags only by its own writes, as in the paper's version for a single writer.",
            "写者只按自己的写次数给标签编号，如论文的单写者版本那样。",
        ),
        breaks: "atomic",
    },
    Bug {
        name: "minority-quorum",
        rule: Some(words("Wait for more than half of the servers", "等待超过半数的服务器")),
        what: words("Half of the servers, rounded down, count as a quorum.", "半数服务器（向下取整）即算 Quorum。"),
        breaks: "atomic",
    },
    Bug {
        name: "tag-not-durable",
        rule: Some(words("Keep the last tag that you used on the disk", "把最近用过的标签写入磁盘")),
        what: words("After a crash, a writer forgets which tags it has used.", "崩溃过的写者不记得自己用过哪些标签。"),
        breaks: "unique-tags",
    },
    Bug {
        name: "waits-for-all",
        rule: Some(words("Continue as soon as a majority has answered", "多数服务器回答后就继续")),
        what: words("A round ends only when every server has answered.", "要等每台服务器都回答，一轮才结束。"),
        breaks: "minority-cannot-block",
    },
];

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] =
    &[words("tag", "标签"), words("BACK", "写回"), words("QUERY", "查询")];
