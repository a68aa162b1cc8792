//! The catalogue description of the failure detector: roles, invariants, bugs and scenarios.

use netsplit_common::about::{About, Bug, Invariant, Measure, OpForm, Part, Role, scenario, words};
use netsplit_common::{FirstRequest, Sandbox, TimerAction};
use netsplit_sim::Span;

/// Failure detection, described.
pub const ABOUT: About = About {
    name: "failure-detector",
    title: words("Failure detector", "故障检测器"),
    summary: words(
        "Nodes send heartbeats and suspect a neighbour that is silent for too long. What is too long is a fixed timeout, or depends on how unlikely the silence is.",
        "节点互发心跳，怀疑沉默过久者：依固定超时，或依这段沉默的不可能程度。",
    ),
    source: "Chandra, Toueg: Unreliable Failure Detectors for Reliable Distributed Systems, 1996; Hayashibara et al.: The φ Accrual Failure Detector, 2004",
    parts: &[Part { name: "node", prefix: "n", usual: 4, least: 1, is_client: false }],
    roles: &[
        Role { name: "trusting", word: words("trusts all", "信任所有"), letter: "T" },
        Role { name: "suspecting", word: words("suspects a node", "有所怀疑"), letter: "S" },
    ],
    invariants: &[
        Invariant {
            name: "completeness",
            statement: words(
                "A node without a new heartbeat for the timeout is suspected until it sends one. So a crashed node stays suspected for ever.",
                "超时内没有新心跳的节点会被怀疑，直到有新心跳为止：崩溃的节点将永远被怀疑。",
            ),
            source: "Chandra, Toueg 1996, strong completeness",
        },
        Invariant {
            name: "accuracy",
            statement: words(
                "A node is not suspected before its silence has lasted for the timeout, by the clock of the waiting node. So if heartbeats arrive, and soon enough, no node that is up is suspected.",
                "按等待者自己的时钟，沉默未达超时者不被怀疑；因此只要心跳不丢失且足够快，在线节点就不会被怀疑。",
            ),
            source: "Chandra, Toueg 1996, strong accuracy, where delays are bounded",
        },
        Invariant {
            name: "withdrawal",
            statement: words("A suspicion ends with the next new heartbeat.", "下一个新心跳到来时，怀疑即告结束。"),
            source: "Chandra, Toueg 1996, section 9",
        },
    ],
    bugs: &[
        Bug {
            name: "number-ignored",
            rule: Some(words("Ignore a heartbeat that is older than the last one", "忽略比上一个更旧的心跳")),
            what: words(
                "Heartbeats count whatever their number, so a late one makes a crashed node look alive.",
                "不看心跳编号，于是迟到的心跳会让已崩溃的节点看起来还在运行。",
            ),
            breaks: "completeness",
        },
        Bug {
            name: "senders-clock",
            rule: Some(words("Measure silence on your own clock", "用自己的时钟计算沉默时长")),
            what: words(
                "Silence is counted from the sender's time stamp, as if all clocks agreed.",
                "沉默从发送者时钟所说的发送时刻算起，仿佛存在全局时间。",
            ),
            breaks: "accuracy",
        },
        Bug {
            name: "never-forgives",
            rule: Some(words("Stop suspecting a node when you hear from it", "收到节点的消息后撤销怀疑")),
            what: words("A node that was suspected once stays suspected.", "一旦被怀疑，永远被怀疑。"),
            breaks: "withdrawal",
        },
    ],
    lines: super::LINES,
    ops: &[OpForm {
        name: "suspects",
        word: words("list suspected nodes", "列出被怀疑的节点"),
        fields: &[],
        cluster: false,
    }],
    measures: &[
        Measure {
            name: "wrong", word: words("suspected nodes that are up", "在线却被怀疑"), unit: words("", "")
        },
        Measure {
            name: "missed", word: words("crashed nodes not suspected", "已崩溃却仍被信任"), unit: words("", "")
        },
        Measure {
            name: "detection",
            word: words("from the latest crash to suspicion by all", "最近一次崩溃到人人怀疑的时间"),
            unit: words("ms", "ms"),
        },
    ],
    settles: Span::secs(1),
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("crash"),
        scenario!("slow-or-dead"),
        scenario!("jitter-timeout"),
        scenario!("jitter-phi"),
        scenario!("number-ignored"),
        scenario!("senders-clock"),
        scenario!("never-forgives"),
    ],
    best_scenarios: &["slow-or-dead", "jitter-timeout", "jitter-phi"],
    timers: &[TimerAction::sends_heartbeats("period"), TimerAction::new("silence", "suspect a node", "怀疑一个节点")],
    sandbox: Sandbox { ready_after: Some(Span::ZERO), first_request: FirstRequest::Nowhere, ..Sandbox::PLAIN },
    ..About::PLAIN
};
