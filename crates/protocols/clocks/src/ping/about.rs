//! Ping's catalogue entry: its roles, invariants, bugs, operations and scenarios.

use netsplit_common::about::{About, Bug, Field, FieldKind, Invariant, Measure, OpForm, Part, Role, scenario, words};
use netsplit_common::{Sandbox, TimerAction};
use netsplit_sim::Span;

/// The description of ping that the page and the command show.
pub const ABOUT: About = About {
    name: "ping",
    title: words("Ping", "Ping 入门"),
    summary: words(
        "Nodes ping their neighbours, send heartbeats, and pass on the values that they store.",
        "节点询问邻居是否在线，主动发送心跳，并转发所存储的数据。",
    ),
    source: "The first program of every course",
    parts: &[Part { name: "node", prefix: "n", usual: 4, least: 1, is_client: false }],
    roles: &[
        Role { name: "node", word: words("node", "节点"), letter: "N" },
        Role { name: "alone", word: words("without contact", "孤立"), letter: "A" },
    ],
    invariants: &[Invariant {
        name: "answered-was-asked",
        statement: words("Every pong answers a ping that was sent.", "每个 pong 都回答了一个确实发出的 ping。"),
        source: "docs/protocols/ping.md",
    }],
    bugs: &[Bug {
        name: "answers-the-wrong-asker",
        rule: Some(words("Answer the node that asked", "回复发出询问的节点")),
        what: words("The pong goes to the neighbour after the one that asked.", "pong 发给了询问者之后的那个邻居。"),
        breaks: "answered-was-asked",
    }],
    lines: super::LINES,
    ops: &[
        OpForm { name: "ping", word: words("ping all neighbours", "ping 所有邻居"), fields: &[], cluster: false },
        OpForm {
            name: "store",
            word: words("store a value", "存储一个值"),
            fields: &[KEY, Field { name: "value", sample: "1", kind: FieldKind::Text }],
            cluster: false,
        },
        OpForm { name: "read", word: words("read", "读取"), fields: &[KEY], cluster: false },
    ],
    measures: &[Measure {
        name: "unanswered",
        word: words("missing pongs", "尚在等待的 pong"),
        unit: words("messages", "消息"),
    }],
    settles: Span::ZERO,
    scenarios: &[
        scenario!("intro"),
        scenario!("hello"),
        scenario!("slow-or-gone"),
        scenario!("crossing"),
        scenario!("wrong-asker"),
    ],
    best_scenarios: &["crossing", "wrong-asker"],
    timers: &[TimerAction::sends_heartbeats("heartbeat")],
    // Every node greets the others as it starts.
    sandbox: Sandbox { ready_after: Some(Span::ZERO), ..Sandbox::PLAIN },
    ..About::PLAIN
};

const KEY: Field = Field { name: "key", sample: "x", kind: FieldKind::Text };

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] = &[words("pongs", "响应")];
