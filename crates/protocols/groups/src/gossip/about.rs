//! The catalogue description of gossip: roles, invariants, bugs and scenarios.

use netsplit_common::TimerAction;
use netsplit_common::about::{About, Bug, Field, FieldKind, Invariant, Measure, OpForm, Part, Role, scenario, words};
use netsplit_sim::Span;

/// Gossip, described.
pub const ABOUT: About = About {
    name: "gossip",
    title: words("Gossip", "Gossip 协议"),
    summary: words(
        "Every node that knows a rumour tells a few random neighbours, until all nodes know it. No node is in charge.",
        "听到谣言的节点随机告诉几个邻居，直到人人皆知，而没有谁在指挥。",
    ),
    source: "Demers et al.: Epidemic Algorithms for Replicated Database Maintenance, 1987; Karp et al.: Randomized Rumor Spreading, 2000",
    parts: &[Part { name: "node", prefix: "n", usual: 16, least: 1, is_client: false }],
    roles: &[
        Role { name: "unaware", word: words("does not know", "未听说"), letter: "U" },
        Role { name: "spreading", word: words("spreading", "传播中"), letter: "S" },
        Role { name: "quiet", word: words("stopped spreading", "已知，不再传播"), letter: "Q" },
    ],
    invariants: &[
        Invariant {
            name: "informed-by-a-chain",
            statement: words(
                "Every node that knows a rumour heard it from a client, or from a node that knew it.",
                "知道谣言的节点，要么由客户端告知，要么由一个已知它的节点告知。",
            ),
            source: "docs/protocols/gossip.md",
        },
        Invariant {
            name: "never-forgets",
            statement: words("A node that knows a rumour never forgets it.", "知道谣言的节点永远知道它。"),
            source: "docs/protocols/gossip.md",
        },
        Invariant {
            name: "coverage",
            statement: words(
                "Once all nodes are up and connected, push-pull without an age limit very probably reaches all of them: in a full mesh, within a multiple of log n rounds.",
                "当所有节点在线且连通时，无年龄上限的推拉以很高的概率传到所有节点；在全连接网络中只需对数级轮数。",
            ),
            source: "Karp et al. 2000",
        },
    ],
    bugs: &[
        Bug {
            name: "same-neighbours",
            rule: Some(words("Choose new neighbours in every round", "每一轮都重新选择邻居")),
            what: words(
                "A node chooses its neighbours once and calls the same ones in every round.",
                "节点只选一次邻居，以后每一轮都联系同样的邻居。",
            ),
            breaks: "coverage",
        },
        Bug {
            name: "forgets-on-duplicate",
            rule: Some(words("Keep a rumour when you hear it again", "再次听到谣言时仍保留它")),
            what: words("A node that hears a rumour again forgets it.", "再次听到的谣言会被忘掉。"),
            breaks: "never-forgets",
        },
        Bug {
            name: "garbles",
            rule: Some(words("Pass a rumour on unchanged", "原样传播谣言")),
            what: words(
                "From its third round on, a rumour loses its last letter when it is passed on.",
                "从第三轮起，谣言在传播时会丢掉最后一个字。",
            ),
            breaks: "informed-by-a-chain",
        },
    ],
    lines: super::LINES,
    ops: &[
        OpForm { name: "tell", word: words("start a rumour", "放出谣言"), fields: &[RUMOUR], cluster: false },
        OpForm {
            name: "ask", word: words("ask about a rumour", "询问某条谣言"), fields: &[RUMOUR], cluster: false
        },
    ],
    measures: &[
        Measure {
            name: "informed",
            word: words("nodes that know the most widespread rumour", "知道流传最广的谣言"),
            unit: words("nodes", "个节点"),
        },
        Measure {
            name: "spreading",
            word: words("nodes that pass on a rumour", "仍在传播"),
            unit: words("nodes", "个节点"),
        },
    ],
    settles: Span::secs(2),
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("push"),
        scenario!("pull"),
        scenario!("split-town"),
        scenario!("dies-out"),
        scenario!("same-neighbours"),
        scenario!("forgets-on-duplicate"),
        scenario!("garbles"),
    ],
    best_scenarios: &["push", "pull", "split-town", "dies-out"],
    timers: &[TimerAction::new("round", "gossip", "传播消息")],
    ..About::PLAIN
};

const RUMOUR: Field = Field { name: "rumour", sample: "fire", kind: FieldKind::Text };

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] = &[words("knows", "已知")];
