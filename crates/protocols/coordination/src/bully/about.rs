//! The catalogue description of the bully algorithm: roles, invariants, bugs and scenarios.

use netsplit_common::about::{About, Bug, Invariant, Measure, Part, Role, scenario, words};
use netsplit_common::shared::election;
use netsplit_common::{Assumptions, FirstRequest, Sandbox, TimerAction};
use netsplit_sim::{InterventionKind, NodeId, Span};

/// The bully algorithm, described.
pub const ABOUT: About = About {
    name: "bully",
    title: words("Bully election", "Bully 选举"),
    summary: words(
        "A node that misses the leader asks all higher nodes. If none answers in time, it leads. So the highest node that is up wins, as long as messages are on time.",
        "发现领导者失效者询问所有更高的节点；若无人及时回答便自任领导者，只要消息按时到达，在线节点中编号最高的就获胜。",
    ),
    source: "Garcia-Molina: Elections in a Distributed Computing System, 1982",
    parts: &[Part { name: "node", prefix: "n", usual: 5, least: 1, is_client: false }],
    roles: &[
        Role { name: "electing", word: words("electing", "选举中"), letter: "E" },
        Role { name: "waiting", word: words("waiting", "等待中"), letter: "W" },
        Role { name: "follower", word: words("follower", "跟随者"), letter: "F" },
        Role { name: "leader", word: words("leader", "领导者"), letter: "L" },
    ],
    invariants: &[
        Invariant {
            name: "followed-has-led",
            statement: words("Every node that is followed has been a leader.", "没有节点跟随从未领导过的节点。"),
            source: "docs/protocols/bully.md",
        },
        Invariant {
            name: "one-leader",
            statement: words(
                "Once messages have been on time for long enough, at most one node leads.",
                "消息足够久地按时到达之后，至多有一个领导者。",
            ),
            source: "Garcia-Molina 1982",
        },
        Invariant {
            name: "highest-leads",
            statement: words(
                "Once messages have been on time for long enough, the highest node that is up leads, and all nodes know it.",
                "消息足够久地按时到达之后，在线的最高节点成为领导者，且所有节点都知道。",
            ),
            source: "Garcia-Molina 1982",
        },
    ],
    bugs: &[
        Bug {
            name: "stops-at-first-answer",
            rule: Some(words(
                "Start again if the node that answered never takes the lead",
                "回答者迟迟不当选，就重新选举",
            )),
            what: words(
                "A node that gets an answer waits for ever, even if the node that answered has failed.",
                "得到回答后永远等待，哪怕回答者已经失效。",
            ),
            breaks: "highest-leads",
        },
        Bug {
            name: "no-contest-on-recovery",
            rule: Some(words("After a restart, challenge a lower leader", "重启后挑战编号更低的领导者")),
            what: words(
                "A restarted node follows the leader that it finds, even a lower one.",
                "恢复者直接跟随现任领导者，即使它更低。",
            ),
            breaks: "highest-leads",
        },
    ],
    lines: super::LINES,
    ops: election::OPS,
    measures: &[
        election::LEADERS,
        election::AGREED,
        Measure {
            name: "messages",
            word: words("election messages in transit", "途中的选举消息"),
            unit: words("messages", "消息"),
        },
    ],
    settles: Span::millis(1_500),
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("worst-case"),
        scenario!("comeback"),
        scenario!("slow-is-dead"),
        scenario!("two-sides"),
        scenario!("stops-at-first-answer"),
        scenario!("no-contest-on-recovery"),
    ],
    best_scenarios: &["worst-case", "comeback", "slow-is-dead", "two-sides"],
    timers: &[
        TimerAction::new("answer", "take the lead", "接任领导者"),
        TimerAction::new("coordinator", "start a new election", "重新发起选举"),
        TimerAction::new("check", "check higher nodes", "检查更高的节点").in_role("leader"),
        TimerAction::new("check", "check the leader", "检查领导者"),
        TimerAction::new("normal", "suspect the leader", "怀疑领导者"),
    ],
    sandbox: Sandbox {
        changes: SANDBOX_CHANGES,
        pace: Some(Span::millis(30)),
        ready_after: Some(Span::ZERO),
        first_request: FirstRequest::At(NodeId(0)),
        ..Sandbox::PLAIN
    },
    assumptions: Assumptions {
        forbidden: &[
            InterventionKind::Pause,
            InterventionKind::Partition,
            InterventionKind::Cut,
            InterventionKind::Relink,
        ],
        ..Assumptions::NONE
    },
    ..About::PLAIN
};

/// A crash of the leader is noticed within a few seconds.
const SANDBOX_CHANGES: &str = r#"config = { answer-timeout = "50ms", check = "60ms" }"#;

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] = &[words("number", "编号"), words("normal", "恢复正常")];
