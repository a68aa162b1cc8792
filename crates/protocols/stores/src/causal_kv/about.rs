//! The catalogue description of the causal store: roles, invariants, bugs and scenarios.

use netsplit_common::TimerAction;
use netsplit_common::about::{About, Bug, Invariant, Measure, Part, Role, scenario, words};
use netsplit_common::shared::answers::EVERY_REQUEST;
use netsplit_consistency::Level;
use netsplit_sim::Span;

/// The store, described.
pub const ABOUT: About = About {
    name: "causal-kv",
    title: words("Causal store (COPS)", "因果存储（COPS）"),
    summary: words(
        "Every site answers at once, by itself. It shows a write from another site only when everything that the write depends on is visible there.",
        "每个站点都独立、立即作答；写入在别的站点显示之前，它所依赖的一切必须已在那里可见。",
    ),
    source: "Lloyd, Freedman, Kaminsky, Andersen: Don't Settle for Eventual (COPS), 2011",
    parts: &[
        Part { name: "node", prefix: "n", usual: 6, least: 1, is_client: false },
        Part { name: "client", prefix: "c", usual: 3, least: 0, is_client: true },
    ],
    roles: &[
        Role { name: "node", word: words("node", "节点"), letter: "N" },
        Role {
            name: "waiting", word: words("node that holds a write back", "暂缓显示写入的节点"), letter: "W"
        },
        Role { name: "client", word: words("client", "客户端"), letter: "K" },
        Role { name: "asking", word: words("waiting client", "等待中的客户端"), letter: "A" },
    ],
    invariants: INVARIANTS,
    further_promises: &[Level::CausalConvergence],
    bugs: BUGS,
    lines: super::LINES,
    ops: netsplit_common::shared::kv::OPS,
    measures: &[
        Measure {
            name: "waiting", word: words("writes held back", "暂缓显示的写入"), unit: words("writes", "写入")
        },
        Measure {
            name: "differing",
            word: words("keys that differ between sites", "各站点不同的键"),
            unit: words("keys", "个键"),
        },
    ],
    settles: Span::millis(2_000),
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("photo-first"),
        scenario!("not-sequential"),
        scenario!("site-alone"),
        scenario!("no-dependency-check"),
        scenario!("forgets-reads"),
        scenario!("clock-not-raised"),
    ],
    best_scenarios: &["no-dependency-check", "not-sequential"],
    timers: &[TimerAction::resends("retry"), TimerAction::resends("tick")],
    ..About::PLAIN
};

const INVARIANTS: &[Invariant] = &[
    Invariant {
        name: "causal",
        statement: words(
            "Where a write is visible, everything that it depends on is visible too. No client sees less than it saw before.",
            "一个写入可见之处，它所依赖的一切也可见；客户端看到的内容不会比先前少。",
        ),
        source: "Lloyd et al. 2011, section 3 (causal+ consistency)",
    },
    Invariant {
        name: "convergence",
        statement: words(
            "Some time after the last activity, all sites have the same data and hold nothing back.",
            "最后一次活动过去一段时间后，所有站点的数据相同，且没有暂缓显示的写入。",
        ),
        source: "Lloyd et al. 2011, section 3 (convergent conflict handling)",
    },
    Invariant {
        name: "stamps-follow-causes",
        statement: words(
            "A write has a higher time stamp than everything that it depends on.",
            "写入的时间戳高于它所依赖的一切。",
        ),
        source: "Lamport 1978; Lloyd et al. 2011, section 4.4",
    },
    EVERY_REQUEST,
];

/// In the order of [`super::Bug`].
const BUGS: &[Bug] = &[
    Bug {
        name: "no-dependency-check",
        rule: Some(words("Show a write only after those that it depends on", "所依赖的写入显示后才显示该写入")),
        what: words("A write from another site is shown as soon as it arrives.", "其他站点的写入一到就显示。"),
        breaks: "causal",
    },
    Bug {
        name: "forgets-reads",
        rule: Some(words("Make a write depend on what its client has read", "让写入依赖于客户端读到过的内容")),
        what: words(
            "A client remembers what it has written, but not what it has read.",
            "客户端记得所写，却不记得所读。",
        ),
        breaks: "causal",
    },
    Bug {
        name: "clock-not-raised",
        rule: Some(words("Move the clock past every write that you see", "把时钟调到大于见过的每次写入")),
        what: words("A node counts only its own writes.", "节点只数自己的写入。"),
        breaks: "stamps-follow-causes",
    },
];

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] = &[
    words("context", "上下文"),
    words("SITE 1", "站点 1"),
    words("SITE 2", "站点 2"),
    words("SITE 3", "站点 3"),
    words("SITE 4", "站点 4"),
    words("SITE 5", "站点 5"),
    words("SITE 6", "站点 6"),
];
