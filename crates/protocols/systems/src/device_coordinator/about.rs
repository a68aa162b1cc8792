//! The catalogue description of the device coordinator: roles, invariants, bugs and scenarios.

use netsplit_common::about::{About, Bug, Invariant, Measure, Part, Role, scenario, words};
use netsplit_common::{Sandbox, TimerAction};
use netsplit_sim::Span;

/// The protocol, described.
pub const ABOUT: About = About {
    name: "device-coordinator",
    title: words("Device coordinator", "设备协调"),
    summary: words(
        "Devices carry out the same operations in the same order under one policy. Coordinators agree on that order with Multi-Paxos, Raft or PBFT.",
        "设备在同一策略下以相同顺序执行相同操作，协调者用 Multi-Paxos、Raft 或 PBFT 商定这个顺序。",
    ),
    source: "Schneider: Implementing Fault-Tolerant Services Using the State Machine Approach, 1990",
    parts: &[
        Part { name: "coordinator", prefix: "n", usual: 4, least: 1, is_client: false },
        Part { name: "device", prefix: "d", usual: 3, least: 0, is_client: false },
    ],
    roles: &[
        Role { name: "leader", word: words("leading", "领导中"), letter: "L" },
        Role { name: "striving", word: words("wants to lead", "争取领导"), letter: "S" },
        Role { name: "coordinator", word: words("coordinator", "协调者"), letter: "C" },
        Role { name: "device", word: words("device", "设备"), letter: "D" },
        Role { name: "unregistered", word: words("not registered", "未登记"), letter: "U" },
    ],
    invariants: INVARIANTS,
    bugs: BUGS,
    lines: super::LINES,
    ops: super::op::OPS,
    measures: &[
        Measure { name: "agreed", word: words("agreed places", "已商定的位置"), unit: words("", "") },
        Measure {
            name: "behind",
            word: words("places that the slowest device lacks", "最慢设备落后的位置"),
            unit: words("", ""),
        },
        Measure { name: "forbidden", word: words("operations forbidden", "被禁止的操作"), unit: words("", "") },
    ],
    settles: Span::millis(6_500), // the patience of catches-up, and some
    liars: None,                  // with PBFT some may lie, but that is not the usual core
    scenarios: &[
        scenario!("overview"),
        scenario!("calm"),
        scenario!("intro"),
        scenario!("device-off"),
        scenario!("leader-crash"),
        scenario!("policy-on-the-way"),
        scenario!("over-multi-paxos"),
        scenario!("over-pbft"),
        scenario!("liar-over-raft"),
        scenario!("liar-over-pbft"),
        scenario!("policy-from-stale-replica"),
        scenario!("position-not-durable"),
        scenario!("gap-not-noticed"),
    ],
    best_scenarios: &["policy-on-the-way", "liar-over-raft"],
    timers: &[TimerAction::new("poll", "ask for news", "询问新进展")],
    nested: &[&netsplit_raft::raft::ABOUT, &netsplit_consensus::multi_paxos::ABOUT, &netsplit_consensus::pbft::ABOUT],
    // It serves nobody before its first election.
    sandbox: Sandbox { ready_after: Some(Span::millis(300)), ..Sandbox::PLAIN },
    ..About::PLAIN
};

const SOURCE: &str = "Schneider 1990, section 3";

const INVARIANTS: &[Invariant] = &[
    Invariant {
        name: "one-log",
        statement: words(
            "All coordinators have the same operation at each place.",
            "任何两个协调者在同一位置上没有不同的操作。",
        ),
        source: SOURCE,
    },
    Invariant {
        name: "one-order",
        statement: words(
            "Every device carries out the agreed operations from the first place on, without gaps, repetitions or additions.",
            "每台设备从第一个位置起逐一执行所商定的操作：不遗漏、不重复、不多做。",
        ),
        source: SOURCE,
    },
    Invariant {
        name: "policy-holds",
        statement: words(
            "No device carries out an operation that the policy at its place forbids.",
            "任何设备都不会执行被所在位置的策略禁止的操作。",
        ),
        source: SOURCE,
    },
    Invariant {
        name: "answers-hold",
        statement: words(
            "Every answer states the operation's true place and result.",
            "每个响应都给出操作的真实位置和结果。",
        ),
        source: SOURCE,
    },
    Invariant {
        name: "catches-up",
        statement: words(
            "While everything works, a device soon carries out an operation that enough coordinators have at its next place.",
            "一切正常时，设备不久就会执行足够多的协调者在其下一个位置上所持有的操作。",
        ),
        source: SOURCE,
    },
];

/// In the order of [`super::Bug`].
const BUGS: &[Bug] = &[
    Bug {
        name: "policy-from-stale-replica",
        rule: Some(words("Check the policy at the operation's place in the order", "在操作所排的位置上检查策略")),
        what: words(
            "The coordinator checks the policy that it knows when it receives the request. Nobody checks the policy at the operation's place.",
            "协调者只按收到请求时所知的策略检查，没有人检查操作所在位置的策略。",
        ),
        breaks: "policy-holds",
    },
    Bug {
        name: "position-not-durable",
        rule: Some(words("Write the device's place in the order to the disk", "把设备执行到的位置写入磁盘")),
        what: words(
            "A device does not write down its place. After a restart it begins with the first one again.",
            "设备不记录其位置：重启后又从第一个位置开始。",
        ),
        breaks: "one-order",
    },
    Bug {
        name: "gap-not-noticed",
        rule: Some(words("Carry out an operation only after all earlier ones", "前面的操作都执行后才执行下一个")),
        what: words(
            "A device carries out the next operation that it receives, even if it lacks an earlier one.",
            "设备执行接下来被告知的操作，即使缺少其前面的内容。",
        ),
        breaks: "one-order",
    },
];

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] = &[words("place", "位置"), words("BEHIND", "落后")];
