//! The catalogue description of Multi-Paxos: roles, invariants, bugs and scenarios.

use netsplit_common::about::{About, Bug, Invariant, Measure, Part, Role, scenario, words};
use netsplit_common::{Sandbox, TimerAction};
use netsplit_sim::Span;

/// Multi-Paxos, described.
pub const ABOUT: About = About {
    name: "multi-paxos",
    title: words("Multi-Paxos", "Multi-Paxos"),
    summary: words(
        "Paxos decides every slot of a log. A leader wins the support of a majority once, and then needs one round trip for each command.",
        "日志的每个槽位由 Paxos 决定；领导者只需赢得一次多数派的支持，之后每条命令一次往返。",
    ),
    source: "van Renesse, Altinbuken: Paxos Made Moderately Complex, 2015",
    parts: &[
        Part { name: "replica", prefix: "r", usual: 2, least: 1, is_client: false },
        Part { name: "leader", prefix: "l", usual: 2, least: 0, is_client: false },
        Part { name: "acceptor", prefix: "a", usual: 3, least: 0, is_client: false },
    ],
    roles: &[
        Role { name: "replica", word: words("replica", "副本"), letter: "R" },
        Role { name: "passive", word: words("passive leader", "被动领导者"), letter: "P" },
        Role { name: "scouting", word: words("scouting", "侦察中"), letter: "S" },
        Role { name: "active", word: words("active leader", "活跃领导者"), letter: "L" },
        Role { name: "acceptor", word: words("acceptor", "接受者"), letter: "A" },
    ],
    invariants: INVARIANTS,
    bugs: BUGS,
    lines: super::LINES,
    ops: netsplit_common::shared::kv::OPS_AND_KEYS,
    measures: &[
        Measure { name: "performed", word: words("performed slots", "已执行的槽位"), unit: words("", "") },
        Measure {
            name: "behind",
            word: words("slots that the slowest replica lacks", "最慢副本落后的槽位"),
            unit: words("", ""),
        },
    ],
    settles: Span::millis(3_500), // the patience of log-goes-on, and some
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("leader-crash"),
        scenario!("same-slot"),
        scenario!("cut-off-leader"),
        scenario!("replica-returns"),
        scenario!("slot-reused-after-restart"),
        scenario!("preempted-goes-on"),
    ],
    best_scenarios: &["leader-crash", "same-slot", "cut-off-leader"],
    timers: &[
        TimerAction::new("patience", "start a ballot", "发起一轮表决"),
        TimerAction::sends_heartbeats("beat"),
        TimerAction::resends("retry"),
    ],
    sandbox: Sandbox {
        changes: SANDBOX_CHANGES,
        pace: Some(Span::millis(35)),
        ready_after: Some(Span::millis(150)),
        ..Sandbox::PLAIN
    },
    ..About::PLAIN
};

/// A second leader takes over if the first one crashes.
const SANDBOX_CHANGES: &str = r#"
nodes = { leader = 2 }
config = { patience = ["80ms", "160ms"] }
"#;

const SOURCE: &str = "van Renesse, Altinbuken 2015, section 2";

const INVARIANTS: &[Invariant] = &[
    Invariant {
        name: "slot-agreement",
        statement: words("At most one command is chosen for a slot.", "每个槽位至多选定一条命令。"),
        source: SOURCE,
    },
    Invariant {
        name: "performed-is-chosen",
        statement: words(
            "A replica performs only commands that a majority of the acceptors has accepted for that slot in one ballot.",
            "副本在某槽位执行的命令，必须来自多数接受者都接受了的同一个提案。",
        ),
        source: SOURCE,
    },
    Invariant {
        name: "one-history",
        statement: words(
            "All replicas perform the same commands in the same slots.",
            "所有副本在相同的槽位执行相同的命令。",
        ),
        source: SOURCE,
    },
    Invariant {
        name: "log-goes-on",
        statement: words(
            "The log grows while clients wait, a leader and a majority of acceptors are up, and nothing fails for long enough.",
            "只要有客户端等待、有领导者和多数接受者在线且足够久没有故障，日志就会增长。",
        ),
        source: "van Renesse, Altinbuken 2015, section 3",
    },
];

/// In the order of [`super::Bug`].
const BUGS: &[Bug] = &[
    Bug {
        name: "slot-reused-after-restart",
        rule: Some(words("After a restart, ask which slots are used", "重启后先询问哪些槽位已被使用")),
        what: words(
            "A restarted leader continues in its old ballot without asking which slots are used.",
            "领导者恢复后沿用旧的提案编号，不询问哪些槽位已被使用。",
        ),
        breaks: "slot-agreement",
    },
    Bug {
        name: "preempted-goes-on",
        rule: Some(words("Use a new ballot only after the acceptors adopt it", "新提案编号须先被接受者采用")),
        what: words(
            "A pre-empted leader takes a higher ballot and continues without asking the acceptors to adopt it.",
            "领导者被抢占后换一个更大的提案编号继续，不请任何人采用。",
        ),
        breaks: "slot-agreement",
    },
];

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] = &[words("slot", "槽位"), words("beat", "心跳")];
