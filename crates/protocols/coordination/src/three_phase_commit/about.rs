//! The catalogue description of three-phase commit: roles, invariants, bugs and scenarios.

use netsplit_common::about::{About, Bug, Invariant, Measure, Role, scenario, words};
use netsplit_common::shared::commit::{OPS, PARTS};
use netsplit_common::{Assumptions, TimerAction};
use netsplit_sim::{InterventionKind, Span};

/// Three-phase commit, described.
pub const ABOUT: About = About {
    name: "three-phase-commit",
    title: words("Three-phase commit", "三阶段提交"),
    summary: words(
        "Between the votes and the commit, all participants learn that everybody voted yes. So they can finish without the coordinator, as long as a silent node is really down.",
        "在投票与提交之间，先让每个人得知全体赞成；于是在线者无需协调者也能继续，前提是沉默的节点确实已经宕机。",
    ),
    source: "Skeen: Nonblocking Commit Protocols, 1981; Bernstein, Hadzilacos, Goodman: Concurrency Control and Recovery in Database Systems, 1987",
    parts: PARTS,
    roles: &[
        Role { name: "coordinator", word: words("coordinator", "协调者"), letter: "K" },
        Role { name: "preparing", word: words("preparing", "准备中"), letter: "V" },
        Role { name: "pre-committing", word: words("pre-committing", "预提交中"), letter: "M" },
        Role { name: "initial", word: words("initial", "初始"), letter: "I" },
        Role { name: "waiting", word: words("waiting", "等待中"), letter: "W" },
        Role { name: "pre-committed", word: words("pre-committed", "已预提交"), letter: "P" },
        Role { name: "committed", word: words("committed", "已提交"), letter: "C" },
        Role { name: "aborted", word: words("aborted", "已中止"), letter: "A" },
    ],
    invariants: &[
        Invariant {
            name: "agreement",
            statement: words(
                "If the network kept its guarantees meanwhile, all participants decide the same on a transaction.",
                "若其间网络满足其保证，对同一事务作出决定者决定相同。",
            ),
            source: "Skeen 1981",
        },
        Invariant {
            name: "non-blocking",
            statement: words(
                "If the network kept its guarantees meanwhile, a participant that is always up decides soon, whichever others crash.",
                "若其间网络满足其保证，始终在线者很快作出决定，不管谁崩溃。",
            ),
            source: "Skeen 1981",
        },
        Invariant {
            name: "no-reversal",
            statement: words("No participant reverses a decision.", "任何决定都不会被推翻。"),
            source: "Bernstein, Hadzilacos, Goodman 1987, section 7.3, AC2",
        },
        Invariant {
            name: "commit-needs-every-yes",
            statement: words("A transaction commits only if all participants vote yes.", "只有全体赞成才会提交。"),
            source: "Bernstein, Hadzilacos, Goodman 1987, section 7.3, AC3",
        },
    ],
    bugs: &[Bug {
        name: "no-pre-commit-ack",
        rule: Some(words("Commit only after the pre-commit is acknowledged", "预提交得到确认后才提交")),
        what: words(
            "The coordinator commits before any participant has acknowledged the pre-commit.",
            "协调者不等任何人确认“全体赞成”就提交。",
        ),
        breaks: "agreement",
    }],
    lines: super::LINES,
    ops: OPS,
    measures: &[
        Measure {
            name: "in-doubt",
            word: words("participants in doubt", "存疑的参与者"),
            unit: words("nodes", "个节点"),
        },
        Measure { name: "window", word: words("longest time in doubt", "最长存疑时间"), unit: words("ms", "ms") },
        Measure {
            name: "torn",
            word: words("participants that disagree", "意见不一的参与者"),
            unit: words("nodes", "个节点"),
        },
    ],
    settles: Span::millis(1_500),
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("coordinator-crash"),
        scenario!("mid-broadcast"),
        scenario!("one-knew"),
        scenario!("partition"),
        scenario!("no-pre-commit-ack"),
    ],
    best_scenarios: &["calm", "coordinator-crash", "partition", "no-pre-commit-ack"],
    timers: &[
        TimerAction::new("votes", "give up and abort", "放弃并中止"),
        TimerAction::new("acks", "stop waiting and commit", "不再等待并提交"),
        TimerAction::new("silence", "ask the others", "询问其他参与者"),
        TimerAction::new("poll", "judge the answers", "根据回答作出判断"),
        TimerAction::new("next", "send the next message", "发送下一条消息").pacing(),
    ],
    // A timeout must mean a crash.
    assumptions: Assumptions {
        forbidden: &[
            InterventionKind::Pause,
            InterventionKind::Partition,
            InterventionKind::Cut,
            InterventionKind::Relink,
            InterventionKind::Delay,
            InterventionKind::Drop,
            InterventionKind::Fire,
        ],
        not_early: Some(&["acks", "silence", "poll"]),
        not_late: None,
    },
    ..About::PLAIN
};
