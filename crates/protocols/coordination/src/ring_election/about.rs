//! The catalogue description of the ring election: roles, invariants, bugs and scenarios.

use netsplit_common::TimerAction;
use netsplit_common::about::{About, Bug, Invariant, Measure, Part, Role, scenario, words};
use netsplit_common::shared::election;
use netsplit_sim::Span;

/// The election on a ring, described.
pub const ABOUT: About = About {
    name: "ring-election",
    title: words("Ring election", "环形选举"),
    summary: words(
        "Nodes in a ring send tokens with their ids. Higher nodes discard lower tokens, and the node that gets its own token back leads.",
        "环上的节点发出带标识的令牌；较大的节点吞掉较小的令牌，收回自己令牌者成为领导者。",
    ),
    source: "Chang, Roberts: An Improved Algorithm for Decentralized Extrema-Finding in Circular Configurations of Processes, 1979",
    parts: &[Part { name: "node", prefix: "n", usual: 5, least: 1, is_client: false }],
    roles: &[
        Role { name: "passive", word: words("passive", "未参与"), letter: "P" },
        Role { name: "candidate", word: words("taking part", "参选中"), letter: "C" },
        Role { name: "follower", word: words("follower", "跟随者"), letter: "F" },
        Role { name: "leader", word: words("leader", "领导者"), letter: "L" },
    ],
    invariants: &[
        Invariant {
            name: "winner-is-highest",
            statement: words(
                "The winner has a higher id than every node that its token passed.",
                "获胜者的标识大于其令牌经过的所有节点。",
            ),
            source: "Chang, Roberts 1979",
        },
        Invariant {
            name: "one-leader",
            statement: words(
                "Once messages have been on time for long enough, at most one node leads.",
                "消息足够久地按时到达之后，至多有一个领导者。",
            ),
            source: "Chang, Roberts 1979",
        },
        Invariant {
            name: "highest-leads",
            statement: words(
                "Once messages have been on time for long enough, the node with the highest id that is up leads, and all nodes know it.",
                "消息足够久地按时到达之后，在线的最大标识领导，且所有节点都知道。",
            ),
            source: "docs/protocols/ring-election.md",
        },
    ],
    bugs: &[Bug {
        name: "not-swallowed",
        rule: Some(words("Do not pass on a token that is lower than your own", "不传递比自己小的令牌")),
        what: words(
            "Nodes also pass on lower tokens, so every node gets its own back.",
            "较小的令牌也照样传递，于是每个节点都收回自己的令牌。",
        ),
        breaks: "winner-is-highest",
    }],
    lines: super::LINES,
    ops: election::OPS,
    measures: &[
        election::LEADERS,
        election::AGREED,
        Measure {
            name: "tokens",
            word: words("election tokens in transit", "途中的选举令牌"),
            unit: words("messages", "消息"),
        },
    ],
    settles: Span::millis(1_500),
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("best-order"),
        scenario!("worst-order"),
        scenario!("leader-crash"),
        scenario!("lost-owner"),
        scenario!("not-swallowed"),
    ],
    best_scenarios: &["leader-crash", "not-swallowed"],
    timers: &[
        TimerAction::new("ack", "skip the next node", "跳过下一个节点"),
        TimerAction::new("round", "announce that it leads", "宣告自己是领导者"),
        TimerAction::new("patience", "start an election", "发起选举"),
    ],
    ..About::PLAIN
};

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] =
    &[words("id", "编号"), words("LEADER'S", "当选令牌"), words("TOKEN", "令牌")];
