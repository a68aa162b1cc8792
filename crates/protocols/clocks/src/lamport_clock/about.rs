//! The catalogue description of Lamport clocks: roles, invariants, bugs and scenarios.

use netsplit_common::TimerAction;
use netsplit_common::about::{About, Bug, Field, FieldKind, Invariant, Measure, OpForm, Part, Role, scenario, words};
use netsplit_sim::Span;

/// Lamport's clocks, described.
pub const ABOUT: About = About {
    name: "lamport-clock",
    title: words("Lamport clocks", "Lamport 时钟"),
    summary: words(
        "Each process has a counter that never contradicts cause and effect. It puts all broadcasts into one order.",
        "每个进程一个计数器，绝不与因果相矛盾；再由它得到所有广播的全序。",
    ),
    source: "Lamport: Time, Clocks, and the Ordering of Events in a Distributed System, 1978",
    parts: &[Part { name: "process", prefix: "n", usual: 3, least: 1, is_client: false }],
    roles: &[Role { name: "process", word: words("process", "进程"), letter: "P" }],
    invariants: &[
        Invariant {
            name: "clock-condition",
            statement: words(
                "If e happened before f, the clock of e is less than that of f.",
                "若 e 先于 f 发生，则 e 的时钟小于 f 的时钟。",
            ),
            source: "Lamport 1978, Clock Condition",
        },
        Invariant {
            name: "total-order",
            statement: words(
                "All processes deliver broadcasts in the same order, and none delivers one twice.",
                "任何两个进程都不会以不同顺序交付两个广播，也不会重复交付。",
            ),
            source: "Lamport 1978, Ordering the Events Totally",
        },
    ],
    bugs: &[
        Bug {
            name: "no-max-on-receive",
            rule: Some(words(
                "Move the clock past that of each received message",
                "收到消息时，把时钟调到大于消息的时钟",
            )),
            what: words(
                "The receiver ignores the message's clock and counts only its own events.",
                "忽略收到的时钟：接收者只数自己的事件。",
            ),
            breaks: "clock-condition",
        },
        Bug {
            name: "no-tick-on-send",
            rule: Some(words("Advance the clock when you send", "发送时推进时钟")),
            what: words(
                "Sending does not count as an event: it has the clock of the previous one.",
                "发送不计为事件：它与前一个事件的时钟相同。",
            ),
            breaks: "clock-condition",
        },
        Bug {
            name: "tie-broken-differently",
            rule: Some(words("Break ties in the same way at every process", "时钟相等时，所有进程按同一规则排序")),
            what: words(
                "If clocks are equal, the first process prefers the higher number, and all others the lower one.",
                "时钟相等时，第一个进程优先编号大的，而其他进程优先编号小的。",
            ),
            breaks: "total-order",
        },
    ],
    lines: super::LINES,
    ops: &[
        OpForm { name: "local", word: words("local event", "本地事件"), fields: &[], cluster: false },
        OpForm {
            name: "send",
            word: words("send a message", "发送消息"),
            fields: &[Field { name: "to", sample: "n2", kind: FieldKind::Node }],
            cluster: false,
        },
        OpForm {
            name: "broadcast",
            word: words("broadcast", "广播"),
            fields: &[Field { name: "text", sample: "x", kind: FieldKind::Text }],
            cluster: false,
        },
    ],
    measures: &[
        Measure {
            name: "spread",
            word: words("difference between the highest and the lowest clock", "最大与最小时钟之差"),
            unit: words("ticks", "个刻度"),
        },
        Measure {
            name: "queued", word: words("queued requests", "排队等候的请求"), unit: words("requests", "请求")
        },
    ],
    settles: Span::ZERO,
    scenarios: &[
        scenario!("overview"),
        scenario!("calm"),
        scenario!("intro"),
        scenario!("figure-1"),
        scenario!("total-order"),
        scenario!("one-silent"),
        scenario!("no-max-on-receive"),
        scenario!("no-tick-on-send"),
        scenario!("tie-broken-differently"),
    ],
    best_scenarios: &["figure-1", "total-order", "no-max-on-receive"],
    timers: &[TimerAction::new("act", "do something at random", "随机行动"), TimerAction::resends("resend")],
    ..About::PLAIN
};
