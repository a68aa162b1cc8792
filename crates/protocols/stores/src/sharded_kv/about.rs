//! The catalogue description of the sharded store: roles, invariants, bugs and scenarios.

use netsplit_common::TimerAction;
use netsplit_common::about::{About, Bug, Invariant, Measure, OpForm, Part, Role, scenario, words};
use netsplit_common::shared::answers::EVERY_REQUEST;
use netsplit_common::shared::kv;
use netsplit_sim::Span;

/// The store, described.
pub const ABOUT: About = About {
    name: "sharded-kv",
    title: words("Sharded store (consistent hashing)", "分片存储（一致性哈希）"),
    summary: words(
        "Nodes and keys lie on a circle, and a key belongs to the next nodes after it. When a node joins or leaves, only the keys next to it move.",
        "节点与键都在一个环上，键归其后的几个节点；节点加入或离开时，只有它旁边的键才移动。",
    ),
    source: "Karger, Lehman, Leighton, Panigrahy, Levine, Lewin: Consistent Hashing and Random Trees, 1997",
    parts: &[
        Part { name: "node", prefix: "n", usual: 5, least: 1, is_client: false },
        Part { name: "client", prefix: "c", usual: 2, least: 0, is_client: true },
    ],
    roles: &[
        Role { name: "member", word: words("member", "成员"), letter: "M" },
        Role { name: "spare", word: words("not a member", "非成员"), letter: "S" },
        Role { name: "client", word: words("client", "客户端"), letter: "K" },
        Role { name: "asking", word: words("waiting client", "等待中的客户端"), letter: "A" },
    ],
    invariants: INVARIANTS,
    bugs: BUGS,
    lines: super::LINES,
    ops: &[
        kv::PUT,
        kv::GET,
        kv::DELETE,
        kv::CAS,
        kv::KEYS,
        OpForm {
            name: "stats",
            word: words("count the keys of each node", "统计各节点的键数"),
            fields: &[],
            cluster: false,
        },
        OpForm { name: "join", word: words("join", "加入"), fields: &[], cluster: true },
        OpForm { name: "leave", word: words("leave", "离开"), fields: &[], cluster: true },
    ],
    measures: &[
        Measure {
            name: "misplaced",
            word: words("missing or extra copies", "缺少或多余的副本"),
            unit: words("copies", "个副本"),
        },
        Measure {
            name: "moved", word: words("keys with new owners", "换到新拥有者的键"), unit: words("keys", "个键")
        },
    ],
    settles: Span::millis(1_500),
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("join"),
        scenario!("leave"),
        scenario!("fallback"),
        scenario!("modulo-placement"),
        scenario!("fallback-reads-deleted"),
        scenario!("drops-before-handover"),
        scenario!("no-handover"),
        scenario!("answers-too-soon"),
        scenario!("counts-changes"),
        scenario!("new-primary-wins"),
        scenario!("one-point"),
    ],
    best_scenarios: &["join", "one-point", "fallback", "modulo-placement"],
    timers: &[
        TimerAction::new("tick", "resend and hand over keys", "重发并移交键"),
        TimerAction::new("retry", "ask another node", "改问另一个节点"),
    ],
    ..About::PLAIN
};

const INVARIANTS: &[Invariant] = &[
    Invariant {
        name: "keys-on-owners",
        statement: words(
            "Some time after the last activity, all owners of a key have its newest version, and no other node has the key.",
            "安静一段时间后，每个键的最新版本都在它的全部拥有者上，且不在别处。",
        ),
        source: "Karger et al. 1997; docs/protocols/sharded-kv.md",
    },
    Invariant {
        name: "monotone",
        statement: words(
            "When nodes join, keys move only to them. When nodes leave, keys move only from them.",
            "节点加入时，键只移向它们；节点离开时，键只从它们移出。",
        ),
        source: "Karger et al. 1997, section 4 (monotonicity)",
    },
    Invariant {
        name: "no-copy-lost",
        statement: words(
            "A node deletes a key only if enough other nodes have it.",
            "只有当其他节点中有应有份数的副本时，节点才丢弃一个键。",
        ),
        source: "docs/protocols/sharded-kv.md",
    },
    Invariant {
        name: "fresh-reads",
        statement: words(
            "While the members stay the same, a read returns nothing older than a write or delete that was done before the read began.",
            "成员不变期间，读不会返回比提问前已响应的写或删除更旧的内容。",
        ),
        source: "docs/protocols/sharded-kv.md",
    },
    Invariant {
        name: "no-lost-write",
        statement: words(
            "Some time after the last activity, every owner of a key has the last confirmed write or a later one, however often the members have changed.",
            "安静一段时间后，无论成员变过几次，键的每个拥有者都有最后一次已响应的写入，或更晚请求的写入。",
        ),
        source: "docs/protocols/sharded-kv.md",
    },
    EVERY_REQUEST,
];

/// In the order of [`super::Bug`].
const BUGS: &[Bug] = &[
    Bug {
        name: "modulo-placement",
        rule: Some(words("Place keys by consistent hashing", "用一致性哈希放置键")),
        what: words("A key's place is its hash modulo the number of members.", "键的位置是其哈希值对成员数取模。"),
        breaks: "monotone",
    },
    Bug {
        name: "fallback-reads-deleted",
        rule: Some(words("Leave a tombstone at every owner of a deleted key", "删除键时在每个拥有者处留下墓碑")),
        what: words(
            "A delete removes the key at the primary without a tombstone, and the other owners keep it.",
            "删除只在主节点上移除键，不留墓碑，其他拥有者仍保留。",
        ),
        breaks: "fresh-reads",
    },
    Bug {
        name: "drops-before-handover",
        rule: Some(words("Keep a key until its new owners have it", "新的拥有者拿到键之前一直保留它")),
        what: words("A node deletes a key as soon as it no longer owns it.", "节点立即丢弃不再归它的键。"),
        breaks: "no-copy-lost",
    },
    Bug {
        name: "no-handover",
        rule: Some(words("Send keys to their new owners when members change", "成员变化时把键移交给新的拥有者")),
        what: words(
            "When members change, no node sends its keys to the new owners.",
            "成员变化时，没有节点移交所持有的键。",
        ),
        breaks: "keys-on-owners",
    },
    Bug {
        name: "answers-too-soon",
        rule: Some(words("Confirm a write only when the other owners have it", "其他拥有者拿到写入后才确认")),
        what: words(
            "The primary confirms a write before the other owners have it.",
            "主节点在其他拥有者拿到之前就回复写入完成。",
        ),
        breaks: "fresh-reads",
    },
    Bug {
        name: "counts-changes",
        rule: Some(words("Compare lists of members before you give up a key", "丢弃键之前比较成员名单")),
        what: words(
            "Before they delete a key, nodes compare how many joins and leaves they know, not who the members are.",
            "丢弃键之前，节点只比较各自所知的加入与离开次数，而不比较成员名单。",
        ),
        breaks: "no-copy-lost",
    },
    Bug {
        name: "new-primary-wins",
        rule: Some(words("Do not let a late request overwrite newer writes", "不让迟到的请求覆盖更新的写入")),
        what: words(
            "A write by a new primary replaces everything written before, even if its request is old and arrives late.",
            "新主节点写入的内容会取代以前的一切，哪怕那是迟到的旧请求。",
        ),
        breaks: "no-lost-write",
    },
];
