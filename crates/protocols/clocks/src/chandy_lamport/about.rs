//! The catalogue description of Chandy-Lamport snapshots: roles, invariants, bugs and scenarios.

use netsplit_common::TimerAction;
use netsplit_common::about::{About, Bug, Field, FieldKind, Invariant, Measure, OpForm, Part, Role, scenario, words};
use netsplit_sim::Span;

/// Distributed snapshots, described.
pub const ABOUT: About = About {
    name: "chandy-lamport",
    title: words("Distributed snapshots", "分布式快照"),
    summary: words(
        "A bank counts all its money without closing. It records every branch and all money in transit along one consistent cut.",
        "银行不停业就能清点全部资金：沿一个一致切面，记录每个分行的状态和途中的钱。",
    ),
    source: "Chandy, Lamport: Distributed Snapshots: Determining Global States of Distributed Systems, 1985",
    parts: &[Part { name: "branch", prefix: "n", usual: 4, least: 1, is_client: false }],
    roles: &[
        Role { name: "branch", word: words("branch", "分行"), letter: "B" },
        Role { name: "recording", word: words("recording channels", "正在记录信道"), letter: "R" },
    ],
    invariants: &[
        Invariant {
            name: "consistent-cut",
            statement: words(
                "If a branch received a message before it recorded its state, the sender sent it before recording its own.",
                "分行记录状态之前收到的一切，都是发送者在记录自己状态之前发出的。",
            ),
            source: "Chandy, Lamport 1985, section 4",
        },
        Invariant {
            name: "total-recorded",
            statement: words(
                "The recorded branches and channels together hold exactly all the money.",
                "所有分行与信道所记录的钱，正是全部的钱。",
            ),
            source: "Chandy, Lamport 1985, section 2 (token conservation)",
        },
        Invariant {
            name: "snapshot-ends",
            statement: words(
                "Once the network works and all branches are up, every snapshot is completed.",
                "网络恢复且所有分行在线之后，每个快照都会完成。",
            ),
            source: "Chandy, Lamport 1985, section 3.3",
        },
    ],
    bugs: &[
        Bug {
            name: "marker-not-first",
            rule: Some(words("Send the markers before any other message", "先发送标记，再发送其他消息")),
            what: words(
                "Markers are sent after the next transfer instead of before anything else.",
                "标记在下一笔转账之后才发送，而不是先于一切。",
            ),
            breaks: "consistent-cut",
        },
        Bug {
            name: "channel-dropped",
            rule: Some(words("Record the money in transit", "记录途中的钱")),
            what: words("Money in transit is not recorded.", "不记录途中的钱。"),
            breaks: "total-recorded",
        },
        Bug {
            name: "not-fifo",
            rule: Some(words("Keep messages in order on each channel", "每条信道都保持消息顺序")),
            what: words(
                "Channels do not keep the order: money and markers overtake each other.",
                "信道不保序：钱会超过标记，标记也会超过钱。",
            ),
            breaks: "total-recorded",
        },
    ],
    lines: super::LINES,
    ops: &[
        OpForm {
            name: "transfer",
            word: words("send money", "转账"),
            fields: &[
                Field { name: "to", sample: "n2", kind: FieldKind::Node },
                Field { name: "amount", sample: "10", kind: FieldKind::Number },
            ],
            cluster: false,
        },
        OpForm { name: "snapshot", word: words("take a snapshot", "拍摄快照"), fields: &[], cluster: false },
    ],
    measures: &[
        Measure {
            name: "in-branches",
            word: words("money in branches that are up", "在线分行中的钱"),
            unit: words("", ""),
        },
        Measure {
            name: "recording",
            word: words("unfinished parts of snapshots", "未完成的快照部分"),
            unit: words("", ""),
        },
        Measure { name: "in-channels", word: words("money in transit", "在途的钱"), unit: words("", "") },
    ],
    settles: Span::secs(12),
    scenarios: &[
        scenario!("overview"),
        scenario!("calm"),
        scenario!("intro"),
        scenario!("on-its-way"),
        scenario!("several-at-once"),
        scenario!("never-was"),
        scenario!("crash"),
        scenario!("marker-not-first"),
        scenario!("channel-dropped"),
        scenario!("not-fifo"),
    ],
    best_scenarios: &["never-was", "channel-dropped", "not-fifo"],
    timers: &[TimerAction::new("act", "do something at random", "随机行动"), TimerAction::resends("resend")],
    ..About::PLAIN
};

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] = &[words("money", "金额")];
