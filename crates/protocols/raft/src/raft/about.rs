//! Raft's catalogue entry: its roles, invariants, bugs, metrics and scenarios.

use netsplit_common::about::{About, Bug, Invariant, Measure, Part, Role, scenario, words};
use netsplit_common::shared::answers::EVERY_REQUEST;
use netsplit_common::shared::flood::BOUNDED;
use netsplit_common::{Sandbox, TimerAction};
use netsplit_sim::Span;

/// The description of Raft that the page and the command show.
pub const ABOUT: About = About {
    name: "raft",
    title: words("Raft", "Raft 共识"),
    summary: words(
        "Servers keep one log together, and one of them leads. So a key-value store stays available when a minority of them fails.",
        "多台服务器共同维护一份日志，其中一台是领导者。因此少数服务器失效时，键值存储依然可用。",
    ),
    source: "Ongaro, Ousterhout: In Search of an Understandable Consensus Algorithm (extended version), 2014",
    parts: &[
        Part { name: "server", prefix: "n", usual: 5, least: 1, is_client: false },
        Part { name: "client", prefix: "c", usual: 1, least: 0, is_client: true },
    ],
    roles: &[
        Role { name: "follower", word: words("follower", "跟随者"), letter: "F" },
        Role { name: "candidate", word: words("candidate", "候选人"), letter: "C" },
        Role { name: "leader", word: words("leader", "领导者"), letter: "L" },
        Role { name: "non-voter", word: words("non-voter", "无投票权者"), letter: "N" },
        Role { name: "client", word: words("client", "客户端"), letter: "K" },
    ],
    invariants: INVARIANTS,
    bugs: BUGS,
    lines: super::LINES,
    ops: super::OPS,
    measures: &[
        Measure { name: "term", word: words("highest term", "最高任期"), unit: words("", "") },
        Measure {
            name: "committed",
            word: words("committed entries", "已提交的条目"),
            unit: words("entries", "个条目"),
        },
        Measure {
            name: "uncommitted",
            word: words("uncommitted entries", "未提交的条目"),
            unit: words("entries", "个条目"),
        },
    ],
    settles: Span::ZERO,
    scenarios: &[
        scenario!("intro"),
        // Always embedded, even without the gallery: the page shows it to newcomers at once.
        scenario!(embedded "calm"),
        scenario!("leader-crash"),
        scenario!("figure-16"),
        scenario!("minority-partition"),
        scenario!("majority-partition"),
        scenario!("pre-vote"),
        scenario!("check-quorum"),
        scenario!("transfer"),
        scenario!("snapshots"),
        scenario!("membership"),
        scenario!("removed-server"),
        scenario!("complete"),
        scenario!("no-majority"),
        scenario!("split-vote"),
        scenario!("slow-disk"),
        scenario!("lost-disk"),
        scenario!("flapping-link"),
        scenario!("figure-7"),
        scenario!("figure-8-rule-on"),
        scenario!("figure-8-rule-off"),
        scenario!("vote-not-durable"),
        scenario!("no-up-to-date-check"),
        scenario!("no-conflict-truncation"),
        scenario!("liar"),
        scenario!("single-step-change"),
        scenario!("commit-not-announced"),
        scenario!("four-servers"),
        scenario!("no-op"),
    ],
    best_scenarios: &[
        "calm",
        "leader-crash",
        "split-vote",
        "four-servers",
        "no-majority",
        "minority-partition",
        "vote-not-durable",
        "commit-not-announced",
        "no-up-to-date-check",
        "figure-8-rule-off",
        "no-op",
        "lost-disk",
        "pre-vote",
        "check-quorum",
        "snapshots",
        "single-step-change",
    ],
    timers: &[
        TimerAction::new("election", "check for a majority", "检查多数派").in_role("leader"),
        TimerAction::new("election", "start an election", "发起选举"),
        TimerAction::sends_heartbeats("heartbeat"),
        TimerAction::resends("retry"),
        TimerAction::new("silence", "stop trusting the leader", "不再信任领导者"),
        TimerAction::new("transfer", "give up the transfer", "放弃移交"),
        TimerAction::new("catch-up", "check the new servers", "检查新服务器"),
    ],
    // Its first election is the subject, and a write waits for it.
    sandbox: Sandbox { pace: Some(Span::millis(50)), ..Sandbox::PLAIN },
    textbook_script: Some("script/textbook-raft"),
    ..About::PLAIN
};

const FIGURE_3: &str = "Raft (extended version), Figure 3";

const INVARIANTS: &[Invariant] = &[
    Invariant {
        name: "election-safety",
        statement: words("A term has at most one leader.", "每个任期至多有一个领导者。"),
        source: FIGURE_3,
    },
    Invariant {
        name: "leader-append-only",
        statement: words(
            "A leader only appends to its log. It never overwrites or deletes entries.",
            "领导者只向自己的日志追加条目，从不覆盖或删除。",
        ),
        source: FIGURE_3,
    },
    Invariant {
        name: "log-matching",
        statement: words(
            "If two logs have an entry with the same index and term, they are equal up to that entry.",
            "若两个日志在同一索引处有同一任期的条目，则它们到此为止完全相同。",
        ),
        source: FIGURE_3,
    },
    Invariant {
        name: "leader-completeness",
        statement: words(
            "An entry that was committed in a term is in the log of every leader of a later term.",
            "某任期内提交的条目，必在之后所有任期的领导者日志中。",
        ),
        source: FIGURE_3,
    },
    Invariant {
        name: "state-machine-safety",
        statement: words(
            "No two servers ever apply different entries at the same index.",
            "任何两台服务器都不会在同一索引处应用不同的条目。",
        ),
        source: FIGURE_3,
    },
    Invariant {
        name: "exactly-once",
        statement: words(
            "With sessions, a confirmed command has taken effect exactly once, with the answer that the client got.",
            "使用会话时，得到响应的命令恰好生效一次，且结果与响应一致。",
        ),
        source: "Ongaro (dissertation), §6.3",
    },
    Invariant {
        name: "fresh-reads",
        statement: words(
            "A read shows every write that was already observed when the read began.",
            "读到的值包含发起读取时已有人得知的所有写入。",
        ),
        source: "Ongaro (dissertation), §6.4",
    },
    EVERY_REQUEST,
    BOUNDED,
];

/// In the order of [`super::Bug`]. The bugs of sessions and reads are listed by raft-kv.
const BUGS: &[Bug] = &[
    Bug {
        name: "vote-not-durable",
        rule: Some(words("Write the vote to the disk", "把投票写入磁盘")),
        what: words(
            "A server does not write its vote to the disk. After a restart it may vote twice in one term.",
            "投票没有写入磁盘：重启后的服务器可能在同一任期投两次票。",
        ),
        breaks: "election-safety",
    },
    Bug {
        name: "commit-older-terms",
        rule: Some(words(
            "Commit by counting copies only for entries of the current term",
            "只有当前任期的条目，才能凭多数派存下而提交",
        )),
        what: words(
            "A leader counts copies of entries from earlier terms and considers them committed (Figure 8).",
            "领导者对旧任期的条目也按副本数判定为已提交（图 8）。",
        ),
        breaks: "leader-completeness",
    },
    Bug {
        name: "no-up-to-date-check",
        rule: Some(words("Vote only for a candidate whose log is up to date", "只投票给日志足够新的候选人")),
        what: words(
            "Servers vote for any candidate, even if its log is older than their own (§5.4.1).",
            "不比较日志新旧就投票，即使候选人的日志更旧（§5.4.1）。",
        ),
        breaks: "leader-completeness",
    },
    Bug {
        name: "no-conflict-truncation",
        rule: Some(words("Delete entries that conflict with the leader's", "删除与领导者冲突的条目")),
        what: words(
            "A follower keeps entries that conflict with the leader's, and still confirms that it has the leader's.",
            "跟随者保留与领导者冲突的条目，却仍回复已有领导者的条目。",
        ),
        breaks: "state-machine-safety",
    },
    Bug {
        name: "single-step-change",
        rule: Some(words(
            "While servers change, require a majority of both the old and the new ones",
            "变更服务器期间，新旧两组都须达到多数",
        )),
        what: words(
            "Several servers are added or removed in one step, without a joint configuration.",
            "一步增删多台服务器，不经过联合配置。",
        ),
        breaks: "leader-completeness",
    },
];

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] = &[words("catch-up", "追赶"), words("election", "选举")];
