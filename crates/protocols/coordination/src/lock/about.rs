//! The catalogue description of the lock: roles, invariants, bugs and scenarios.

use netsplit_common::about::{About, Bug, Field, FieldKind, Invariant, Measure, OpForm, Part, Role, scenario, words};
use netsplit_common::shared::answers::EVERY_REQUEST;
use netsplit_common::{Assumptions, TimerAction};
use netsplit_sim::{InterventionKind, Span};

/// The lock, described.
pub const ABOUT: About = About {
    name: "lock",
    title: words("Lock with leases and fencing", "带租约与防护令牌的锁"),
    summary: words(
        "A client leases a lock from a majority of servers. Each new holder has a higher token, so the resource can refuse late writes of earlier holders.",
        "客户端向多数服务器租用锁一段时间；每任持有者令牌递增，使迟到的写入无法触及锁所保护的资源。",
    ),
    source: "Gray, Cheriton: Leases, 1989; Kleppmann: How to do distributed locking, 2016",
    parts: &[
        Part { name: "server", prefix: "s", usual: 3, least: 1, is_client: false },
        Part { name: "client", prefix: "c", usual: 2, least: 0, is_client: true },
        Part { name: "resource", prefix: "r", usual: 1, least: 0, is_client: false },
    ],
    roles: &[
        Role { name: "free", word: words("free", "空闲"), letter: "F" },
        Role { name: "leased", word: words("leased", "已出租"), letter: "S" },
        Role { name: "idle", word: words("client", "客户端"), letter: "K" },
        Role { name: "asking", word: words("asking", "请求中"), letter: "A" },
        Role { name: "holding", word: words("holding the lock", "持有锁"), letter: "H" },
        Role { name: "resource", word: words("resource", "资源"), letter: "R" },
    ],
    invariants: &[
        Invariant {
            name: "exclusion",
            statement: words(
                "After a later holder has written, no write under an expired lease takes effect.",
                "后来的持有者写入之后，不再有凭过期租约的写入。",
            ),
            source: "Kleppmann 2016",
        },
        Invariant {
            name: "one-holder",
            statement: words(
                "While clocks differ by no more than agreed, at most one client holds the lock with a valid lease.",
                "只要时钟在约定偏差内，至多一个客户端凭未过期的租约持有锁。",
            ),
            source: "Gray, Cheriton 1989, section 2",
        },
        Invariant {
            name: "lease-ends",
            statement: words(
                "Every lease has an end, whatever happens to its holder.",
                "服务器授予的每个租约都有终点，不管持有者怎样。",
            ),
            source: "Gray, Cheriton 1989, section 2",
        },
        Invariant {
            name: "holder-unlocks",
            statement: words("Only its holder can return a lease.", "租约只能由其持有者归还。"),
            source: "docs/protocols/lock.md",
        },
        Invariant {
            name: "writes-in-order",
            statement: words(
                "The writes of one holder take effect in the order of its requests, each at most once.",
                "同一持有者的写入按请求的顺序生效，且每次至多生效一次。",
            ),
            source: "docs/protocols/lock.md",
        },
        Invariant {
            name: "refused-stays-refused",
            statement: words(
                "If a client was told that a write is refused, the write never takes effect.",
                "已响应客户端被拒绝的写入，永远不会生效。",
            ),
            source: "docs/protocols/lock.md",
        },
        EVERY_REQUEST,
    ],
    bugs: &[
        Bug {
            name: "no-fencing",
            rule: Some(words("Refuse a write with an old fencing token", "拒绝带有旧令牌的写入")),
            what: words("The resource ignores tokens.", "资源不检查令牌。"),
            breaks: "exclusion",
        },
        Bug {
            name: "lease-on-wrong-clock",
            rule: Some(words(
                "Count a lease from the request, and allow for clock drift",
                "从请求时起计算租约，并为时钟漂移留出余量",
            )),
            what: words(
                "A client counts its full lease from the moment when it is granted, as if its clock were the servers'.",
                "客户端从获准时起、按全长计算租约，仿佛自己的时钟就是服务器的。",
            ),
            breaks: "one-holder",
        },
        Bug {
            name: "unlocks-anothers",
            rule: Some(words("Let only the holder return a lease", "只允许持有者归还租约")),
            what: words("A server ends a lease whichever client returns it.", "无论谁来归还，服务器都结束租约。"),
            breaks: "holder-unlocks",
        },
        Bug {
            name: "no-majority",
            rule: Some(words("Take the lock only with leases from a majority", "得到多数服务器的租约才算持有锁")),
            what: words("A lease from a single server counts as the lock.", "得到一台服务器的租约就当作持有锁。"),
            breaks: "one-holder",
        },
        Bug {
            name: "repeats-writes",
            rule: Some(words("Refuse a late copy of an earlier write", "拒绝较早写入的迟到副本")),
            what: words(
                "The resource compares only tokens, and accepts a late copy of an earlier write by the same holder.",
                "资源只比较令牌，会接受同一持有者较早写入的迟到副本。",
            ),
            breaks: "writes-in-order",
        },
    ],
    lines: super::LINES,
    ops: &[
        OpForm { name: "try-lock", word: words("try to lock", "尝试加锁"), fields: &[], cluster: false },
        OpForm { name: "renew", word: words("renew", "续租"), fields: &[], cluster: false },
        OpForm { name: "unlock", word: words("unlock", "解锁"), fields: &[], cluster: false },
        OpForm {
            name: "write",
            word: words("write under the lock", "持锁写入"),
            fields: &[Field { name: "value", sample: "1", kind: FieldKind::Text }],
            cluster: false,
        },
    ],
    measures: &[
        Measure {
            name: "holders",
            word: words("clients that believe they hold the lock", "自认持锁的客户端"),
            unit: words("nodes", "个节点"),
        },
        Measure {
            name: "leases",
            word: words("servers that have granted a lease", "已出租的服务器"),
            unit: words("nodes", "个节点"),
        },
        Measure {
            name: "refused",
            word: words("late writes refused", "被拒绝的迟到写入"),
            unit: words("writes", "写入"),
        },
        Measure {
            name: "price",
            word: words("messages per turn with the lock", "每次使用锁所用的消息"),
            unit: words("messages per 100 turns", "条消息／百次持锁"),
        },
    ],
    settles: Span::ZERO,
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("holder-crash"),
        scenario!("paused-holder"),
        scenario!("clock-runs-wild"),
        scenario!("no-fencing"),
        scenario!("lease-on-wrong-clock"),
        scenario!("unlocks-anothers"),
        scenario!("no-majority"),
        scenario!("repeats-writes"),
        scenario!("renewal"),
    ],
    best_scenarios: &["holder-crash", "no-fencing", "renewal", "clock-runs-wild"],
    timers: &[
        TimerAction::resends("retry"),
        TimerAction::new("expire", "end the lease", "结束租约"),
        TimerAction::new("lease", "give up the lease", "放弃租约"),
        TimerAction::new("work", "send the write", "发出写入"),
    ],
    // A lease must end at its holder before it ends at a server.
    assumptions: Assumptions {
        forbidden: &[InterventionKind::Fire],
        not_early: Some(&["expire"]),
        not_late: Some(&["lease"]),
    },
    ..About::PLAIN
};

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] = &[
    words("token", "令牌"),
    words("LEASED", "已租出"),
    words("LOCK", "持锁"),
    words("expire", "到期"),
    words("lease", "租约"),
];
