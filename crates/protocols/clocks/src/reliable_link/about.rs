//! The catalogue description of the reliable link: roles, invariants, bugs and scenarios.

use netsplit_common::TimerAction;
use netsplit_common::about::{About, Bug, Field, FieldKind, Invariant, Measure, OpForm, Part, Role, scenario, words};
use netsplit_common::shared::answers::EVERY_REQUEST;
use netsplit_common::shared::flood::BOUNDED;
use netsplit_sim::Span;

/// The reliable link, described.
pub const ABOUT: About = About {
    name: "reliable-link",
    title: words("Reliable link", "可靠链路"),
    summary: words(
        "Numbers, acknowledgements, retries and a window deliver every message exactly once and in order, although the network loses, duplicates and reorders messages.",
        "编号、确认、重发与窗口，使每条消息恰好一次、按序送达，尽管网络会丢失、重复和乱序。",
    ),
    source: "Stenning: A Data Transfer Protocol, 1976; Cerf, Kahn: A Protocol for Packet Network Intercommunication, 1974",
    parts: &[
        Part { name: "sender", prefix: "s", usual: 1, least: 1, is_client: false },
        Part { name: "receiver", prefix: "r", usual: 1, least: 1, is_client: false },
    ],
    roles: &[
        Role { name: "idle", word: words("nothing to send", "无可发送"), letter: "I" },
        Role { name: "sending", word: words("sending", "发送中"), letter: "S" },
        Role { name: "receiving", word: words("receiver", "接收者"), letter: "R" },
    ],
    invariants: &[
        Invariant {
            name: "at-most-once",
            statement: words("No message is delivered twice.", "任何消息都不会被交付两次。"),
            source: "docs/protocols/reliable-link.md",
        },
        Invariant {
            name: "in-order",
            statement: words(
                "Messages from one sender are delivered in the order in which clients sent them.",
                "同一发送者的消息按交来的顺序交付。",
            ),
            source: "docs/protocols/reliable-link.md",
        },
        Invariant {
            name: "no-loss",
            statement: words(
                "If a client was told that a message is delivered, it is delivered, and stays so after crashes.",
                "凡告知客户端已送达的，都已送达，并且经历崩溃依然如此。",
            ),
            source: "docs/protocols/reliable-link.md",
        },
        Invariant {
            name: "gives-up-as-configured",
            statement: words(
                "A message is given up only after the configured number of tries, and the client is told.",
                "只有尝试达到设定次数后才会放弃消息，并告知客户端。",
            ),
            source: "docs/protocols/reliable-link.md",
        },
        EVERY_REQUEST,
        BOUNDED,
    ],
    bugs: &[
        Bug {
            name: "no-deduplication",
            rule: Some(words("Deliver a repeated message only once", "重复到达的消息只交付一次")),
            what: words("A message that arrives again is delivered again.", "重复到达的消息会被再次交付。"),
            breaks: "at-most-once",
        },
        Bug {
            name: "ack-before-durable",
            rule: Some(words("Write a delivery to the disk before you acknowledge it", "交付先写入磁盘再确认")),
            what: words(
                "A delivery is acknowledged before it is on the disk, so a crash can lose it.",
                "交付尚未写入磁盘就确认，崩溃会丢失已确认的消息。",
            ),
            breaks: "no-loss",
        },
        Bug {
            name: "sequence-reused",
            rule: Some(words("Write the next message's number to the disk", "把下一条消息的编号写入磁盘")),
            what: words(
                "The next number is not on the disk. After a restart, new messages get old numbers.",
                "下一个编号没有写入磁盘：重启后新消息会得到用过的编号。",
            ),
            breaks: "no-loss",
        },
    ],
    lines: super::LINES,
    ops: &[OpForm {
        name: "send",
        word: words("send", "发送"),
        fields: &[Field { name: "text", sample: "hello", kind: FieldKind::Text }],
        cluster: false,
    }],
    measures: &[
        Measure {
            name: "delivered", word: words("delivered messages", "已交付"), unit: words("messages", "条消息")
        },
        Measure {
            name: "waiting",
            word: words("messages in outboxes", "在发件箱中"),
            unit: words("messages", "条消息"),
        },
        Measure {
            name: "repeated", word: words("messages sent again", "重发"), unit: words("messages", "条消息")
        },
        Measure {
            name: "price",
            word: words("messages per delivery", "每次交付所用的消息"),
            unit: words("messages per 100 deliveries", "条消息／百次交付"),
        },
    ],
    settles: Span::millis(1_500),
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("bad-line"),
        scenario!("receiver-crash"),
        scenario!("gives-up"),
        scenario!("no-deduplication"),
        scenario!("ack-before-durable"),
        scenario!("sequence-reused"),
    ],
    best_scenarios: &["receiver-crash", "gives-up", "no-deduplication"],
    timers: &[TimerAction::resends("retry")],
    ..About::PLAIN
};
