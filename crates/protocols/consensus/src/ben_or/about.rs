//! The catalogue description of Ben-Or's protocol: roles, invariants, bugs and scenarios.

use netsplit_common::TimerAction;
use netsplit_common::about::{About, Bug, Invariant, Measure, OpForm, Part, Role, scenario, words};
use netsplit_sim::Span;

/// Ben-Or's protocol, described.
pub const ABOUT: About = About {
    name: "ben-or",
    title: words("Ben-Or's randomised agreement", "Ben-Or 随机化共识"),
    summary: words(
        "Processes agree on one bit without any assumption about time. A process that sees no proposed bit tosses a coin, and sooner or later the coins agree.",
        "各进程无需任何时间假设便就一个比特达成一致：没看到被提议比特的进程就抛硬币，各硬币迟早会相同。",
    ),
    source: "Ben-Or: Another Advantage of Free Choice, 1983",
    parts: &[Part { name: "process", prefix: "p", usual: 4, least: 1, is_client: false }],
    roles: &[
        Role { name: "reporting", word: words("reporting", "报告中"), letter: "R" },
        Role { name: "proposing", word: words("proposing", "提议中"), letter: "P" },
        Role { name: "decided", word: words("decided", "已决定"), letter: "D" },
    ],
    invariants: &[
        Invariant {
            name: "agreement",
            statement: words("All processes that decide choose the same bit.", "所有作出决定者决定同一比特。"),
            source: SOURCE,
        },
        Invariant {
            name: "validity",
            statement: words("The decided bit is one that some process began with.", "所决定的是某个进程最初的比特。"),
            source: SOURCE,
        },
        Invariant {
            name: "one-proposal",
            statement: words(
                "In any round, at most one of the two bits is proposed.",
                "同一轮中不会两个比特都被提议。",
            ),
            source: SOURCE,
        },
        Invariant {
            name: "ends",
            statement: words(
                "Some process almost certainly decides within the number of rounds in the settings.",
                "在设定的轮数之内，几乎必然有人作出决定。",
            ),
            source: SOURCE,
        },
        Invariant {
            name: "falls-silent",
            statement: words(
                "Once all processes have decided, they stop sending messages.",
                "所有进程都决定之后，不再有进程发送消息。",
            ),
            source: "docs/protocols/ben-or.md",
        },
        netsplit_common::shared::flood::BOUNDED,
    ],
    bugs: &[
        Bug {
            name: "coin-known",
            rule: Some(words("Toss a coin that nobody can predict", "抛一枚无人能预知的硬币")),
            what: words(
                "The coin depends only on the process and the round. An adversary knows it in advance and keeps the bits divided.",
                "硬币由进程和轮次算出：对手事先知道，便能使比特始终对半。",
            ),
            breaks: "ends",
        },
        Bug {
            name: "decides-at-f",
            rule: Some(words(
                "Decide a bit only if more processes propose it than can fail",
                "提议某比特的进程多于可能失效的进程时才决定它",
            )),
            what: words(
                "A process decides a bit that was proposed f times. That is one too few for others to be sure to see it.",
                "被提议 f 次的比特就被决定：比别人必然看到的少一次。",
            ),
            breaks: "agreement",
        },
    ],
    lines: super::LINES,
    ops: &[
        OpForm { name: "begin", word: words("begin", "开始"), fields: &[], cluster: false },
        OpForm { name: "read", word: words("read the decision", "询问决定"), fields: &[], cluster: false },
    ],
    measures: &[
        Measure { name: "round", word: words("highest round", "最高轮次"), unit: words("", "") },
        Measure {
            name: "decided",
            word: words("processes that have decided", "已决定的进程"),
            unit: words("nodes", "个节点"),
        },
    ],
    settles: Span::millis(1_500), // it promises nothing about time; but all is over by then
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("unanimous"),
        scenario!("crash"),
        scenario!("half-and-half"),
        scenario!("coin-known"),
        scenario!("decides-at-f"),
    ],
    best_scenarios: &["unanimous", "half-and-half", "decides-at-f"],
    timers: &[TimerAction::new("begin", "start round 1", "开始第 1 轮"), TimerAction::resends("again")],
    ..About::PLAIN
};

const SOURCE: &str = "Ben-Or 1983";

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] =
    &[words("DECIDED 0", "已决定 0"), words("DECIDED 1", "已决定 1"), words("again", "重发")];
