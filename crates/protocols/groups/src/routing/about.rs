//! The catalogue description of routing: roles, invariants, bugs and scenarios.

use netsplit_common::about::{About, Bug, Field, FieldKind, Invariant, Measure, OpForm, Part, Role, scenario, words};
use netsplit_common::shared::answers::EVERY_REQUEST;
use netsplit_common::shared::flood::BOUNDED;
use netsplit_common::{FirstRequest, Sandbox, TimerAction};
use netsplit_sim::{NodeId, Span};

/// Routing, described.
pub const ABOUT: About = About {
    name: "routing",
    title: words("Routing", "路由"),
    summary: words(
        "Routers find the shortest paths through a changing network: they tell neighbours their distances (RIP), or tell everybody their links (OSPF).",
        "路由器在变化的网络中寻找最短路径：把距离告诉邻居（RIP），或把链路告诉所有路由器（OSPF）。",
    ),
    source: "Malkin: RIP Version 2 (RFC 2453), 1998; Moy: OSPF Version 2 (RFC 2328), 1998",
    parts: &[Part { name: "router", prefix: "n", usual: 7, least: 1, is_client: false }],
    roles: &[
        Role { name: "complete", word: words("has all routes", "路由齐全"), letter: "C" },
        Role { name: "incomplete", word: words("has lost a route", "有路由失效"), letter: "I" },
    ],
    invariants: &[
        Invariant {
            name: "shortest-paths",
            statement: words(
                "Once the network has been calm for long enough, every router's distances and next hops are those of the shortest paths.",
                "网络平静足够久之后，每个路由器的距离和下一跳都符合最短路径。",
            ),
            source: "RFC 2453, section 3.4; RFC 2328, section 16",
        },
        Invariant {
            name: "below-infinity",
            statement: words(
                "No router uses a route whose distance is infinite.",
                "没有路由器使用距离为无穷大的路由。",
            ),
            source: "RFC 2453, section 3.4.1",
        },
        Invariant {
            name: "newest-advertisement",
            statement: words(
                "A router never replaces an advertisement with an older one.",
                "路由器从不用较旧的通告替换较新的。",
            ),
            source: "RFC 2328, section 13",
        },
        Invariant {
            name: "packets-end",
            statement: words(
                "Every hop lowers a packet's time to live, so every packet ends.",
                "每一跳都减小分组的生存时间，因此每个分组都会结束。",
            ),
            source: "docs/protocols/routing.md",
        },
        EVERY_REQUEST,
        BOUNDED,
    ],
    bugs: &[
        Bug {
            name: "longer-ignored",
            rule: Some(words(
                "Believe the next hop when it reports a longer distance",
                "下一跳报告更长的距离时，采信它",
            )),
            what: words(
                "A router keeps its distance when the next hop reports a longer one.",
                "下一跳报告更长的距离时，路由器仍保留原来的距离。",
            ),
            breaks: "shortest-paths",
        },
        Bug {
            name: "no-infinity",
            rule: Some(words("Treat a distance at the limit as unreachable", "距离达到上限即视为不可达")),
            what: words("Distances are not limited and grow without end.", "距离没有上限，会无止境地增长。"),
            breaks: "below-infinity",
        },
        Bug {
            name: "ttl-kept",
            rule: Some(words("Lower a packet's time to live at every hop", "每一跳都减小分组的生存时间")),
            what: words("Routers do not lower a packet's time to live.", "路由器不减小分组的生存时间。"),
            breaks: "packets-end",
        },
        Bug {
            name: "sequence-ignored",
            rule: Some(words("Replace an advertisement only with a newer one", "只用更新的通告替换已有通告")),
            what: words(
                "An advertisement replaces another whatever their numbers.",
                "不比较序号，后到的通告总是替换先到的。",
            ),
            breaks: "newest-advertisement",
        },
        Bug {
            name: "sequence-restarts",
            rule: Some(words(
                "After a restart, continue the numbering of advertisements",
                "重启后接着原来的序号给通告编号",
            )),
            what: words(
                "A restarted router numbers its advertisements from 1 again, so others ignore them.",
                "重启的路由器又从 1 开始给通告编号，于是其他路由器忽略它们。",
            ),
            breaks: "shortest-paths",
        },
    ],
    lines: super::LINES,
    ops: &[OpForm {
        name: "send",
        word: words("send a packet", "发送分组"),
        fields: &[Field { name: "to", sample: "n4", kind: FieldKind::Node }],
        cluster: false,
    }],
    measures: &[
        Measure {
            name: "wrong",
            word: words("routers with a wrong table", "路由表有误"),
            unit: words("routers", "个路由器"),
        },
        Measure { name: "loops", word: words("forwarding loops", "转发环路"), unit: words("", "") },
        Measure {
            name: "messages",
            word: words("messages until all tables were right", "到所有路由表正确为止的消息"),
            unit: words("messages", "消息"),
        },
        Measure {
            name: "convergence",
            word: words("time until all tables were right", "到所有路由表正确为止的时间"),
            unit: words("ms", "ms"),
        },
    ],
    settles: Span::secs(6),
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("cut-link"),
        scenario!("counting-to-infinity"),
        scenario!("split-horizon"),
        scenario!("three-routers"),
        scenario!("link-state"),
        scenario!("partition"),
        scenario!("crash"),
        scenario!("longer-ignored"),
        scenario!("no-infinity"),
        scenario!("ttl-kept"),
        scenario!("sequence-ignored"),
        scenario!("sequence-restarts"),
    ],
    best_scenarios: &["counting-to-infinity", "three-routers", "link-state"],
    timers: &[
        TimerAction::new("period", "tell the neighbours", "通告邻居"),
        TimerAction::new("trigger", "send the changed routes", "发送变化的路由").pacing(),
        TimerAction::new("report", "give up the packet", "放弃数据包"),
    ],
    // Routes must be known before a packet can take one. The picture shows those to n1.
    sandbox: Sandbox {
        changes: SANDBOX_CHANGES,
        ready_after: Some(Span::millis(250)),
        first_request: FirstRequest::At(NodeId(3)),
        sample_nodes: Some("n1"),
        ..Sandbox::PLAIN
    },
    ..About::PLAIN
};

/// The first packet takes several hops.
const SANDBOX_CHANGES: &str = "nodes = { router = 6 }";

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] =
    &[words("routes", "路由"), words("report", "等待报告"), words("trigger", "触发更新")];
