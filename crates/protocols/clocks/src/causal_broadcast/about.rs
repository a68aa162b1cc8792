//! The catalogue description of causal broadcast: roles, invariants, bugs and scenarios.

use netsplit_common::TimerAction;
use netsplit_common::about::{About, Bug, Field, FieldKind, Invariant, Measure, OpForm, Part, Role, scenario, words};
use netsplit_sim::Span;

/// Causal broadcast, described.
pub const ABOUT: About = About {
    name: "causal-broadcast",
    title: words("Causal broadcast", "因果广播"),
    summary: words(
        "Every process broadcasts to all others, and no answer is delivered before its question.",
        "每个进程向其他所有进程广播，任何回答都不会先于它的提问交付。",
    ),
    source: "Birman, Schiper, Stephenson: Lightweight Causal and Atomic Group Multicast, 1991",
    parts: &[Part { name: "process", prefix: "n", usual: 4, least: 1, is_client: false }],
    roles: &[
        Role { name: "process", word: words("process", "进程"), letter: "P" },
        Role { name: "holding", word: words("holding back", "扣留中"), letter: "H" },
    ],
    invariants: &[
        Invariant {
            name: "causal-delivery",
            statement: words(
                "No process delivers a post before one that led to it, and none delivers a post twice.",
                "谁也不会在某条消息的起因之前交付它，也不会重复交付。",
            ),
            source: "Birman, Schiper, Stephenson 1991",
        },
        Invariant {
            name: "all-delivered",
            statement: words(
                "Once the network works and all processes are up, every post is delivered everywhere.",
                "网络恢复且所有进程在线之后，所有消息都会在各处交付。",
            ),
            source: "Birman, Schiper, Stephenson 1991",
        },
    ],
    bugs: &[
        Bug {
            name: "deliver-on-receipt",
            rule: Some(words(
                "Hold a post back until those that it builds on are delivered",
                "消息所依据的内容交付后才交付它",
            )),
            what: words("A post is delivered as soon as it arrives.", "消息一到就交付。"),
            breaks: "causal-delivery",
        },
        Bug {
            name: "merged-too-early",
            rule: Some(words(
                "Update the vector when a post is delivered, not when it arrives",
                "在消息交付时更新向量，而不是到达时",
            )),
            what: words(
                "When a post arrives, the posts that it builds on count as delivered at once. So it is delivered too early, and they never are.",
                "消息到达时，立即把它所依据的内容计为已交付：于是它被过早交付，而它所依据的消息永远不会交付。",
            ),
            breaks: "causal-delivery",
        },
    ],
    lines: super::LINES,
    ops: &[OpForm {
        name: "broadcast",
        word: words("broadcast", "广播"),
        fields: &[Field { name: "text", sample: "x", kind: FieldKind::Text }],
        cluster: false,
    }],
    measures: &[
        Measure { name: "delivered", word: words("deliveries", "交付数"), unit: words("posts", "个帖子") },
        Measure { name: "held", word: words("posts held back", "被扣留"), unit: words("posts", "个帖子") },
        Measure {
            name: "missing",
            word: words("missing deliveries", "尚未完成的交付"),
            unit: words("posts", "个帖子"),
        },
    ],
    settles: Span::secs(8),
    scenarios: &[
        scenario!("overview"),
        scenario!("calm"),
        scenario!("intro"),
        scenario!("answer-overtakes"),
        scenario!("no-order-needed"),
        scenario!("cut-off"),
        scenario!("deliver-on-receipt"),
        scenario!("merged-too-early"),
    ],
    best_scenarios: &["no-order-needed", "deliver-on-receipt"],
    timers: &[TimerAction::new("act", "do something at random", "随机行动"), TimerAction::resends("resend")],
    ..About::PLAIN
};
