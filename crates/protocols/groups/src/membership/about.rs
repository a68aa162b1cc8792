//! The catalogue description of SWIM membership: roles, invariants, bugs and scenarios.

use netsplit_common::about::{About, Bug, Field, FieldKind, Invariant, Measure, OpForm, Part, Role, scenario, words};
use netsplit_common::shared::answers::EVERY_REQUEST;
use netsplit_common::shared::flood::BOUNDED;
use netsplit_common::{Sandbox, TimerAction};
use netsplit_sim::Span;

/// Membership, described.
pub const ABOUT: About = About {
    name: "membership",
    title: words("Membership (SWIM)", "成员管理（SWIM）"),
    summary: words(
        "In each period, every member pings only one other. Its messages carry news of members that joined, failed, returned or left.",
        "每个成员每周期只询问一个成员；加入、失效、归来与离开的消息随之通过 Gossip 传播。",
    ),
    source: "Das, Gupta, Motivala: SWIM, Scalable Weakly-consistent Infection-style Process Group Membership Protocol, 2002",
    parts: &[Part { name: "node", prefix: "n", usual: 6, least: 1, is_client: false }],
    roles: &[
        Role { name: "active", word: words("member", "成员"), letter: "A" },
        Role { name: "joining", word: words("joining", "加入中"), letter: "J" },
        Role { name: "leaving", word: words("leaving", "离开中"), letter: "L" },
        Role { name: "outside", word: words("not a member", "非成员"), letter: "O" },
    ],
    invariants: &[
        Invariant {
            name: "refutation",
            statement: words(
                "While the network works, no member that is up is considered failed for long.",
                "在完好的网络中，在线成员不会长久被视为失效。",
            ),
            source: "SWIM, section 4.2",
        },
        Invariant {
            name: "views-converge",
            statement: words(
                "While the network works, every member soon knows exactly who the members are.",
                "在完好的网络中，每个成员很快都会准确知道有哪些成员。",
            ),
            source: "SWIM, section 4.1",
        },
        Invariant {
            name: "left-stays-left",
            statement: words(
                "If a member knows that a node has left, it never takes the node for a member again, unless the node asked to join.",
                "知道某节点已离开者，不会再把它当作成员，除非它重新请求加入。",
            ),
            source: "docs/protocols/membership.md",
        },
        Invariant {
            name: "authenticated",
            statement: words("A node without the key is in no member's view.", "没有密钥者不出现在任何视图中。"),
            source: "docs/protocols/membership.md",
        },
        EVERY_REQUEST,
        BOUNDED,
    ],
    bugs: &[
        Bug {
            name: "no-refutation",
            rule: Some(words("When you are suspected, announce that you are active", "被怀疑时声明自己仍活跃")),
            what: words("A member that hears that it is suspected says nothing.", "成员听说自己被怀疑，却不作声。"),
            breaks: "refutation",
        },
        Bug {
            name: "incarnation-not-raised",
            rule: Some(words("Raise your incarnation to refute a suspicion", "反驳怀疑时增加自己的世代号")),
            what: words(
                "A suspected member announces that it is active, but in the same incarnation. So no other member may believe it.",
                "它声明自己活跃，但世代号不变，于是没有人可以相信。",
            ),
            breaks: "refutation",
        },
        Bug {
            name: "left-can-return",
            rule: Some(words("Ignore old news about a member that has left", "忽略关于已离开成员的旧消息")),
            what: words(
                "News that a node is active counts even after the node has left, however old the news is.",
                "即使某节点已离开，说它活跃的消息仍被采信，不管多旧。",
            ),
            breaks: "left-stays-left",
        },
        Bug {
            name: "no-authentication",
            rule: Some(words("Admit only nodes that have the right key", "只接纳密钥正确的节点")),
            what: words("A node is admitted whatever its key is.", "不看密钥，谁请求都接纳。"),
            breaks: "authenticated",
        },
    ],
    lines: super::LINES,
    ops: &[
        OpForm {
            name: "join",
            word: words("join", "加入"),
            fields: &[Field { name: "via", sample: "n1", kind: FieldKind::Node }],
            cluster: false,
        },
        OpForm { name: "leave", word: words("leave", "离开"), fields: &[], cluster: false },
        OpForm { name: "members", word: words("list the members", "有哪些成员？"), fields: &[], cluster: false },
    ],
    measures: &[
        Measure {
            name: "members", word: words("members that are up", "在线成员"), unit: words("nodes", "个节点")
        },
        Measure { name: "suspicions", word: words("suspicions", "怀疑"), unit: words("", "") },
        Measure {
            name: "false-failures",
            word: words("members that are up but considered failed", "在线却被视为失效"),
            unit: words("", ""),
        },
    ],
    settles: Span::secs(4),
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("crash"),
        scenario!("asked-by-others"),
        scenario!("long-pause"),
        scenario!("partition"),
        scenario!("lossy"),
        scenario!("no-refutation"),
        scenario!("incarnation-not-raised"),
        scenario!("left-can-return"),
        scenario!("no-authentication"),
    ],
    best_scenarios: &["crash", "asked-by-others", "long-pause", "partition"],
    timers: &[
        TimerAction::new("period", "ask to join again", "再次请求加入").in_role("joining"),
        TimerAction::new("period", "ping a member", "探测一个成员"),
        TimerAction::new("ack", "ask others to ping", "请其他成员代为探测"),
        TimerAction::new("suspicion", "declare a suspect failed", "宣告可疑成员失效"),
    ],
    sandbox: Sandbox {
        changes: SANDBOX_CHANGES,
        pace: Some(Span::millis(50)),
        only_in_role: &[("join", "outside"), ("leave", "active")],
        ..Sandbox::PLAIN
    },
    ..About::PLAIN
};

/// One node is left to join, and the table shows how the news spreads.
const SANDBOX_CHANGES: &str = r#"
picture = "grid"
nodes = { node = 4 }
config = { founders = 3 }
"#;

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] = &[words("suspicion", "怀疑")];
