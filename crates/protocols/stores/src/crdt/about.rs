//! The catalogue description of the CRDTs: roles, invariants, bugs and scenarios.

use netsplit_common::TimerAction;
use netsplit_common::about::{About, Bug, Field, FieldKind, Invariant, Measure, OpForm, Part, Role, scenario, words};
use netsplit_sim::Span;

const BY: &[Field] = &[Field { name: "by", sample: "1", kind: FieldKind::Number }];
const ELEMENT: &[Field] = &[Field { name: "element", sample: "x", kind: FieldKind::Text }];

/// The data types, described.
pub const ABOUT: About = About {
    name: "crdt",
    title: words("Conflict-free replicated data types", "无冲突复制数据类型"),
    summary: words(
        "Every replica updates alone and sends its state to its neighbours. Replicas that have seen the same updates have the same state.",
        "每个副本独自更新，并把状态发给邻居。见过相同更新的副本，状态相同。",
    ),
    source: "Shapiro, Preguiça, Baquero, Zawirski: Conflict-Free Replicated Data Types, 2011",
    parts: &[Part { name: "replica", prefix: "n", usual: 4, least: 1, is_client: false }],
    roles: &[Role { name: "replica", word: words("replica", "副本"), letter: "R" }],
    invariants: INVARIANTS,
    bugs: BUGS,
    lines: super::LINES,
    ops: &[
        OpForm { name: "count", word: words("count up", "向上计数"), fields: BY, cluster: false },
        OpForm { name: "increment", word: words("raise the counter", "增加计数器"), fields: BY, cluster: false },
        OpForm { name: "decrement", word: words("lower the counter", "减少计数器"), fields: BY, cluster: false },
        OpForm { name: "add", word: words("add to the set", "加入集合"), fields: ELEMENT, cluster: false },
        OpForm {
            name: "remove", word: words("remove from the set", "从集合移除"), fields: ELEMENT, cluster: false
        },
        OpForm {
            name: "assign",
            word: words("write the register", "写寄存器"),
            fields: &[Field { name: "value", sample: "1", kind: FieldKind::Text }],
            cluster: false,
        },
        OpForm { name: "read", word: words("read everything", "读取全部"), fields: &[], cluster: false },
    ],
    measures: &[
        Measure {
            name: "unseen",
            word: words("updates not yet seen by all replicas", "尚未被所有副本见到的更新"),
            unit: words("updates", "个更新"),
        },
        Measure {
            name: "different-states",
            word: words("different states", "不同的状态"),
            unit: words("states", "种状态"),
        },
    ],
    settles: Span::secs(1),
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("offline"),
        scenario!("add-wins"),
        scenario!("by-rumour"),
        scenario!("non-idempotent-merge"),
        scenario!("clock-reset"),
        scenario!("no-tombstone"),
        scenario!("ties-kept"),
        scenario!("same-neighbour"),
        scenario!("below-zero"),
    ],
    best_scenarios: &["add-wins", "non-idempotent-merge", "below-zero"],
    timers: &[TimerAction::new("exchange", "send its state", "发送自身状态")],
    ..About::PLAIN
};

const INVARIANTS: &[Invariant] = &[
    Invariant {
        name: "same-updates-same-state",
        statement: words(
            "Two replicas that have seen the same updates have the same state.",
            "看到过同样更新的两个副本，状态相同。",
        ),
        source: "Shapiro et al. 2011, Definition 2.3 (strong convergence)",
    },
    Invariant {
        name: "values-of-updates",
        statement: words(
            "A replica's value follows from the updates that it has seen: sums, adds that no remove had seen, and a write that no other write had seen.",
            "副本的值正是它所见更新的结果：总和、未被任何移除见到的加入、未被其他写见到的写。",
        ),
        source: "Shapiro et al.: A Comprehensive Study, 2011, sections 3.1 to 3.3",
    },
    Invariant {
        name: "only-grows",
        statement: words("A state only ever grows.", "状态只会增长。"),
        source: "Shapiro et al. 2011, Definition 2.4 (monotonic semilattice)",
    },
    Invariant {
        name: "updates-spread",
        statement: words(
            "While all replicas are up and nothing fails, an update soon reaches all of them.",
            "只要所有副本都在运行且没有故障，更新不久就会到达所有副本。",
        ),
        source: "Shapiro et al. 2011, Definition 2.2 (eventual delivery)",
    },
];

/// In the order of [`super::Bug`].
const BUGS: &[Bug] = &[
    Bug {
        name: "non-idempotent-merge",
        rule: Some(words("Merge counters by taking the higher entry", "合并计数器时取较大的分量")),
        what: words(
            "A merge adds the entries of two counters instead of taking the higher one.",
            "合并计数器时把分量相加，而不是取较大者。",
        ),
        breaks: "values-of-updates",
    },
    Bug {
        name: "clock-reset",
        rule: Some(words("After a restart, continue the numbering of updates", "重启后接着原来的编号给更新编号")),
        what: words(
            "A restarted replica numbers its updates from the beginning again.",
            "重启的副本从头开始给更新编号。",
        ),
        breaks: "values-of-updates",
    },
    Bug {
        name: "no-tombstone",
        rule: Some(words("Leave a tombstone for a removed element", "为移除的元素留下墓碑")),
        what: words("A remove deletes what it sees and leaves no tombstone.", "移除只是删掉看到的，不留下任何墓碑。"),
        breaks: "only-grows",
    },
    Bug {
        name: "ties-kept",
        rule: Some(words(
            "Break ties between writes in the same way at every replica",
            "写入编号相同时，所有副本按同一规则取舍",
        )),
        what: words(
            "If two writes have the same number, every replica keeps the one that it has.",
            "两次写编号相同时，每个副本保留自己已有的。",
        ),
        breaks: "same-updates-same-state",
    },
    Bug {
        name: "same-neighbour",
        rule: Some(words("Send your state to different neighbours", "把状态发给不同的邻居")),
        what: words("A replica sends its state to the same neighbour every time.", "副本每次都把状态发给同一个邻居。"),
        breaks: "updates-spread",
    },
];

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] = &[words("exchange", "交换")];
