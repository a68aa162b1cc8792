//! The catalogue description of clock synchronisation: roles, invariants, bugs and scenarios.

use netsplit_common::about::{About, Bug, Invariant, Measure, OpForm, Part, Role, scenario, words};
use netsplit_common::{Sandbox, TimerAction};
use netsplit_sim::Span;

/// Clock synchronisation, described.
pub const ABOUT: About = About {
    name: "clock-sync",
    title: words("Clock synchronisation", "时钟同步"),
    summary: words(
        "Clocks that drift are synchronised over a network with unknown delays.",
        "在延迟未知的网络上，把走不准的时钟校到一起。",
    ),
    source: "Cristian 1989; Gusella, Zatti 1989 (Berkeley); Mills 1991 (NTP)",
    parts: &[
        Part { name: "server", prefix: "s", usual: 1, least: 1, is_client: false },
        Part { name: "client", prefix: "c", usual: 3, least: 0, is_client: true },
    ],
    roles: &[
        Role { name: "server", word: words("time server", "时间服务器"), letter: "S" },
        Role { name: "unset", word: words("never set", "从未设置"), letter: "U" },
        Role { name: "client", word: words("client", "客户端"), letter: "C" },
        Role { name: "slowed", word: words("ahead, slowing down", "超前，放慢中"), letter: "A" },
    ],
    invariants: &[
        Invariant {
            name: "half-the-round-trip",
            statement: words(
                "Apart from drift, a measurement is wrong by at most half of its round trip.",
                "不计漂移，一次测量的误差不超过往返时间的一半。",
            ),
            source: "Cristian 1989",
        },
        Invariant {
            name: "clocks-converge",
            statement: words(
                "A clock that was set is as accurate as its measurement, apart from the drift since then.",
                "已设置的时钟与其所依据的测量一样准，只差此后的漂移。",
            ),
            source: "Cristian 1989",
        },
        Invariant {
            name: "never-backwards",
            statement: words("A clock that was set never goes back.", "已设置的时钟绝不倒退。"),
            source: "Cristian 1989; Gusella, Zatti 1989",
        },
        Invariant {
            name: "false-servers-outvoted",
            statement: words(
                "If most servers agree, a client's clock is close to theirs, whatever the others say.",
                "只要多数服务器一致，客户端的时钟就与它们接近，无论其余服务器说什么。",
            ),
            source: "RFC 5905, selection algorithm",
        },
    ],
    bugs: &[
        Bug {
            name: "round-trip-not-halved",
            rule: Some(words(
                "Add only half of the round trip to the server's time",
                "只把往返时间的一半加到服务器的时间上",
            )),
            what: words(
                "The whole round trip is added to the server's time, as if the answer alone had taken that long.",
                "把整个往返时间加到服务器的时间上，仿佛全部都花在回程。",
            ),
            breaks: "half-the-round-trip",
        },
        Bug {
            name: "adjusts-backwards",
            rule: Some(words("Never set a clock back", "绝不把时钟往回拨")),
            what: words("A clock that is ahead is set back at once.", "超前的时钟被立即往回拨。"),
            breaks: "never-backwards",
        },
    ],
    lines: super::LINES,
    ops: &[
        OpForm { name: "sync", word: words("measure now", "立即测量"), fields: &[], cluster: false },
        OpForm { name: "read", word: words("read the clock", "读取时钟"), fields: &[], cluster: false },
    ],
    measures: &[Measure {
        name: "spread",
        word: words("difference between the fastest and the slowest clock", "最快与最慢时钟之差"),
        unit: words("µs", "µs"),
    }],
    settles: Span::ZERO,
    scenarios: &[
        scenario!("overview"),
        scenario!("calm"),
        scenario!("intro"),
        scenario!("server-gone"),
        scenario!("lopsided"),
        scenario!("never-back"),
        scenario!("ntp"),
        scenario!("false-server"),
        scenario!("berkeley"),
        scenario!("round-trip-not-halved"),
        scenario!("adjusts-backwards"),
    ],
    best_scenarios: &["server-gone", "lopsided", "round-trip-not-halved", "adjusts-backwards", "berkeley"],
    timers: &[
        TimerAction::new("sync", "ask for the time", "询问时间"),
        TimerAction::new("settle", "average the clocks", "对时钟取平均"),
    ],
    sandbox: Sandbox { changes: SANDBOX_CHANGES, ready_after: Some(Span::ZERO), ..Sandbox::PLAIN },
    ..About::PLAIN
};

/// Clocks that are right have nothing to synchronise. They drift, so there is always something to correct.
const SANDBOX_CHANGES: &str = r#"
config = { period = "400ms" }
timeline = [
    { at = "0ms", clock = "s1", offset = "40ms" },
    { at = "0ms", clock = "c1", offset = "80ms", drift = "50000ppm" },
    { at = "0ms", clock = "c2", drift = "-50000ppm" },
]
"#;

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] =
    &[words("slowed", "已放慢"), words("settle", "稳定"), words("sync", "同步")];
