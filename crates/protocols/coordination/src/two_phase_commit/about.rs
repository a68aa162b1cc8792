//! The catalogue description of two-phase commit: roles, invariants, bugs and scenarios.

use netsplit_common::TimerAction;
use netsplit_common::about::{About, Bug, Invariant, Measure, Role, scenario, words};
use netsplit_common::shared::answers::EVERY_REQUEST;
use netsplit_common::shared::commit::{OPS, PARTS};
use netsplit_common::shared::flood::BOUNDED;
use netsplit_sim::Span;

/// Two-phase commit, described.
pub const ABOUT: About = About {
    name: "two-phase-commit",
    title: words("Two-phase commit", "两阶段提交"),
    summary: words(
        "A coordinator asks all participants to vote. The transaction happens at all of them or at none. A participant that has voted yes must wait for the decision.",
        "协调者请求所有参与者投票，事务要么处处发生，要么处处不发生；投了赞成票的只能等待。",
    ),
    source: "Gray: Notes on Data Base Operating Systems, 1978; Bernstein, Hadzilacos, Goodman: Concurrency Control and Recovery in Database Systems, 1987",
    parts: PARTS,
    roles: &[
        Role { name: "coordinator", word: words("coordinator", "协调者"), letter: "C" },
        Role { name: "preparing", word: words("preparing", "准备中"), letter: "V" },
        Role { name: "committing", word: words("committing", "提交中"), letter: "K" },
        Role { name: "aborting", word: words("aborting", "中止中"), letter: "A" },
        Role { name: "participant", word: words("participant", "参与者"), letter: "P" },
        Role { name: "prepared", word: words("prepared", "已准备"), letter: "D" },
        Role { name: "blocked", word: words("blocked", "被阻塞"), letter: "B" },
    ],
    invariants: INVARIANTS,
    bugs: BUGS,
    lines: super::LINES,
    ops: OPS,
    measures: &[
        Measure {
            name: "in-doubt",
            word: words("participants in doubt", "存疑的参与者"),
            unit: words("nodes", "个节点"),
        },
        Measure {
            name: "blocked",
            word: words("blocked participants", "被阻塞的参与者"),
            unit: words("nodes", "个节点"),
        },
        Measure { name: "window", word: words("longest time in doubt", "最长存疑时间"), unit: words("ms", "ms") },
    ],
    settles: Span::millis(1_500),
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("one-no"),
        scenario!("blocked"),
        scenario!("told-by-a-peer"),
        scenario!("all-in-doubt"),
        scenario!("crossing"),
        scenario!("vote-not-forced"),
        scenario!("decision-not-forced"),
        scenario!("times-out-to-commit"),
        scenario!("presumes-abort"),
    ],
    best_scenarios: &[
        "one-no",
        "blocked",
        "told-by-a-peer",
        "presumes-abort",
        "decision-not-forced",
        "vote-not-forced",
    ],
    timers: &[
        TimerAction::new("votes", "give up and abort", "放弃并中止"),
        TimerAction::new("acks", "resend the decision", "重发决定"),
        TimerAction::new("decision", "ask for the decision", "询问决定"),
    ],
    textbook_script: Some("script/textbook-2pc"),
    ..About::PLAIN
};

const SOURCE: &str = "Bernstein, Hadzilacos, Goodman 1987, section 7.3";

const INVARIANTS: &[Invariant] = &[
    Invariant {
        name: "agreement",
        statement: words(
            "AC1: all participants that decide on a transaction decide the same.",
            "AC1：对同一事务作出决定者，决定相同。",
        ),
        source: SOURCE,
    },
    Invariant {
        name: "no-reversal",
        statement: words("AC2: no participant reverses a decision.", "AC2：任何决定都不会被推翻。"),
        source: SOURCE,
    },
    Invariant {
        name: "commit-needs-every-yes",
        statement: words(
            "AC3: a transaction commits only if all participants vote yes.",
            "AC3：只有全体赞成才会提交。",
        ),
        source: SOURCE,
    },
    Invariant {
        name: "all-yes-commits",
        statement: words(
            "AC4: a coordinator that has a yes from all participants commits.",
            "AC4：协调者听到全体赞成后必定提交。",
        ),
        source: SOURCE,
    },
    Invariant {
        name: "ends",
        statement: words(
            "AC5: once failures are repaired and no new ones occur for long enough, no participant is in doubt for long.",
            "AC5：故障修复且足够久没有新故障之后，没有人会长期存疑。",
        ),
        source: SOURCE,
    },
    EVERY_REQUEST,
    BOUNDED,
];

/// In the order of [`super::Bug`].
const BUGS: &[Bug] = &[
    Bug {
        name: "vote-not-forced",
        rule: Some(words("Write a yes vote to the disk before you send it", "赞成票先写入磁盘再发送")),
        what: words(
            "A participant votes yes without writing it to its disk. After a crash it does not remember its vote.",
            "参与者未写盘就投赞成票：崩溃后忘记自己投过票。",
        ),
        breaks: "agreement",
    },
    Bug {
        name: "decision-not-forced",
        rule: Some(words("Write the decision to the disk before you send it", "决定先写入磁盘再通告")),
        what: words(
            "The coordinator sends its decision without writing it to its disk. After a crash it considers the transaction undecided.",
            "协调者未写盘就通告决定：崩溃后以为尚未决定。",
        ),
        breaks: "agreement",
    },
    Bug {
        name: "times-out-to-commit",
        rule: Some(words("Never commit because of a timeout", "绝不因超时而自行提交")),
        what: words(
            "A participant in doubt commits if there is no message for a while.",
            "存疑的参与者一段时间没有消息，便自行提交。",
        ),
        breaks: "commit-needs-every-yes",
    },
    Bug {
        name: "presumes-abort",
        rule: Some(words("After voting yes, never abort on your own", "投了赞成票后绝不自行中止")),
        what: words(
            "A participant that voted yes aborts if there is no message for a while.",
            "投了赞成票的参与者一段时间没有消息，便自行中止。",
        ),
        breaks: "agreement",
    },
];
