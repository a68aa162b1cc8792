//! The catalogue description of vector clocks: roles, invariants, bugs and scenarios.

use netsplit_common::TimerAction;
use netsplit_common::about::{About, Bug, Field, FieldKind, Invariant, Measure, OpForm, Part, Role, scenario, words};
use netsplit_sim::Span;

/// Vector clocks, described.
pub const ABOUT: About = About {
    name: "vector-clock",
    title: words("Vector clocks", "向量时钟"),
    summary: words(
        "Each process counts the events of all processes. So it can tell exactly whether one event could have caused another.",
        "每个进程记录所有进程的事件数，因而能精确判断一个事件是否可能导致了另一个。",
    ),
    source: "Fidge 1988; Mattern: Virtual Time and Global States of Distributed Systems, 1989",
    parts: &[Part { name: "process", prefix: "n", usual: 3, least: 1, is_client: false }],
    roles: &[Role { name: "process", word: words("process", "进程"), letter: "P" }],
    invariants: &[Invariant {
        name: "exact-causality",
        statement: words(
            "One event happened before another exactly if its vector is less.",
            "一个事件先于另一个发生，当且仅当它的向量更小。",
        ),
        source: "Mattern 1989; Fidge 1988",
    }],
    bugs: &[
        Bug {
            name: "no-merge",
            rule: Some(words("Merge a message's vector into your own", "把消息的向量合并到自己的向量")),
            what: words(
                "The receiver ignores the message's vector, so cause and effect look concurrent.",
                "忽略收到的向量：因与果看起来是并发的。",
            ),
            breaks: "exact-causality",
        },
        Bug {
            name: "no-tick-on-receive",
            rule: Some(words("Count receiving as an event", "把接收计为一个事件")),
            what: words(
                "Receiving merges the vectors but does not count as an event.",
                "接收时合并了向量，却不计为一个事件。",
            ),
            breaks: "exact-causality",
        },
        Bug {
            name: "missing-incomparable",
            rule: Some(words("Treat a missing entry as zero", "把缺少的分量当作零")),
            what: words(
                "Vectors with entries for different processes count as incomparable, although a missing entry means zero.",
                "分量涉及不同进程的向量被当作不可比较，仿佛缺少的分量不是零。",
            ),
            breaks: "exact-causality",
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
            name: "compare",
            word: words("compare latest events", "比较最近的事件"),
            fields: &[
                Field { name: "a", sample: "n1", kind: FieldKind::Node },
                Field { name: "b", sample: "n2", kind: FieldKind::Node },
            ],
            cluster: false,
        },
    ],
    measures: &[Measure {
        name: "behind",
        word: words("unknown events, at the process that lacks the most", "消息最不灵通者尚未得知的事件"),
        unit: words("events", "个事件"),
    }],
    settles: Span::ZERO,
    scenarios: &[
        scenario!("overview"),
        scenario!("calm"),
        scenario!("intro"),
        scenario!("concurrent"),
        scenario!("hearsay"),
        scenario!("lost-and-late"),
        scenario!("no-merge"),
        scenario!("no-tick-on-receive"),
        scenario!("missing-incomparable"),
    ],
    best_scenarios: &["concurrent", "hearsay", "no-merge", "no-tick-on-receive"],
    timers: &[TimerAction::new("act", "do something at random", "随机行动"), TimerAction::resends("resend")],
    ..About::PLAIN
};

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] = &[
    words("event", "事件"),
    words("after", "后于"),
    words("before", "先于"),
    words("concurrent", "并发"),
    words("equal", "相等"),
];
