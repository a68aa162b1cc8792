//! The catalogue description of Paxos: roles, invariants, bugs and scenarios.

use netsplit_common::TimerAction;
use netsplit_common::about::{About, Bug, Field, FieldKind, Invariant, Measure, OpForm, Part, Role, scenario, words};
use netsplit_sim::Span;

/// Paxos, described.
pub const ABOUT: About = About {
    name: "paxos",
    title: words("Paxos", "Paxos"),
    summary: words(
        "A proposer gets a majority to accept one value. Every later proposer finds this value and can only confirm it.",
        "提议者使多数派接受一个值。以后的提议者总会发现这个值，并且只能确认它。",
    ),
    source: "Lamport: Paxos Made Simple, 2001",
    parts: &[Part { name: "server", prefix: "n", usual: 3, least: 1, is_client: false }],
    roles: &[
        Role { name: "acceptor", word: words("acceptor", "接受者"), letter: "A" },
        Role { name: "preparing", word: words("preparing", "准备中"), letter: "1" },
        Role { name: "proposing", word: words("proposing", "提议中"), letter: "2" },
        Role { name: "backing-off", word: words("backing off", "退避中"), letter: "W" },
        Role { name: "learned", word: words("knows the value", "已得知"), letter: "K" },
    ],
    invariants: INVARIANTS,
    bugs: BUGS,
    lines: super::LINES,
    ops: &[
        OpForm {
            name: "propose",
            word: words("propose a value", "提议一个值"),
            fields: &[Field { name: "value", sample: "1", kind: FieldKind::Text }],
            cluster: false,
        },
        OpForm {
            name: "read", word: words("read the chosen value", "询问选定的值"), fields: &[], cluster: false
        },
    ],
    measures: &[
        Measure { name: "round", word: words("highest round", "最高轮次"), unit: words("", "") },
        Measure {
            name: "same-value",
            word: words("servers that accepted the same value", "接受同一值的服务器"),
            unit: words("nodes", "个节点"),
        },
    ],
    settles: Span::millis(4_000), // the longest patience, and a few ballots
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("taken-over"),
        scenario!("outvoted"),
        scenario!("duel"),
        scenario!("duel-ends"),
        scenario!("nobody-knows"),
        scenario!("promise-not-durable"),
        scenario!("own-value"),
        scenario!("quorum-of-half"),
        scenario!("accepts-below-promise"),
    ],
    best_scenarios: &["calm", "outvoted", "duel", "promise-not-durable", "own-value"],
    timers: &[
        TimerAction::new("begin", "start a ballot", "发起一轮表决"),
        TimerAction::new("ballot", "give up the ballot", "放弃本轮表决"),
    ],
    textbook_script: Some("script/textbook-paxos"),
    ..About::PLAIN
};

const INVARIANTS: &[Invariant] = &[
    Invariant {
        name: "agreement",
        statement: words("All servers that learn a value learn the same one.", "所有学到值的节点学到的是同一个值。"),
        source: "Lamport 2001, section 2.1",
    },
    Invariant {
        name: "validity",
        statement: words("Only a value that was proposed is accepted.", "只有被提议过的值才会被接受。"),
        source: "Lamport 2001, section 2.1",
    },
    Invariant {
        name: "integrity",
        statement: words(
            "A server considers a value chosen only if a majority has accepted it in one ballot.",
            "除非多数服务器接受了同一个提案，否则无人会认为它的值被选定。",
        ),
        source: "Lamport 2001, section 2.1",
    },
    Invariant {
        name: "chosen-stays-chosen",
        statement: words(
            "If a value is chosen in a ballot, no other is accepted in a higher one.",
            "若某个提案的值被选定，编号更大的提案中不会有别的值被接受。",
        ),
        source: "Lamport 2001, section 2.2, P2a",
    },
    Invariant {
        name: "lone-proposer-succeeds",
        statement: words(
            "If only one proposer is active, a majority of the servers is up and nothing fails, it soon succeeds.",
            "若只有一个提议者在努力，多数服务器在线且没有故障，它不久就会成功。",
        ),
        source: "Lamport 2001, section 2.4",
    },
];

/// In the order of [`super::Bug`].
const BUGS: &[Bug] = &[
    Bug {
        name: "promise-not-durable",
        rule: Some(words("Write the promise to the disk", "把承诺写入磁盘")),
        what: words(
            "An acceptor keeps its promise only in memory. After a crash it votes in a ballot that it had promised to ignore.",
            "接受者只把承诺记在内存里：崩溃之后又投票给它答应过要拒绝的提案。",
        ),
        breaks: "chosen-stays-chosen",
    },
    Bug {
        name: "own-value",
        rule: Some(words("Propose the value that was accepted in the highest ballot", "提议编号最大的已接受提案的值")),
        what: words(
            "A proposer always proposes its own value, whatever the acceptors have accepted.",
            "提议者不管接受者接受过什么，一律提出自己的值。",
        ),
        breaks: "chosen-stays-chosen",
    },
    Bug {
        name: "quorum-of-half",
        rule: Some(words("Wait for more than half of the servers", "等待超过半数的服务器")),
        what: words(
            "Half of the servers, rounded down, count as a majority. Two such halves need not share a server.",
            "把半数（向下取整）当作多数：两个半数未必相交。",
        ),
        breaks: "integrity",
    },
    Bug {
        name: "accepts-below-promise",
        rule: Some(words("Refuse a ballot below your promise", "拒绝编号小于自己承诺的提案")),
        what: words(
            "An acceptor accepts every proposal, even in a ballot below its promise.",
            "接受者有求必应，即使提案编号小于它承诺过的编号。",
        ),
        breaks: "chosen-stays-chosen",
    },
];

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] = &[words("CHOSEN", "已选定"), words("ballot", "投票轮")];
