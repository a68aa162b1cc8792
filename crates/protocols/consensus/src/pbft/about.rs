//! The catalogue description of PBFT: roles, invariants, bugs and scenarios.

use netsplit_common::TimerAction;
use netsplit_common::about::{About, Bug, Invariant, Liars, Measure, Part, Role, scenario, words};
use netsplit_sim::Span;

/// PBFT, described.
pub const ABOUT: About = About {
    name: "pbft",
    title: words("PBFT", "PBFT（实用拜占庭容错）"),
    summary: words(
        "A service on 3f + 1 replicas stays correct while up to f of them lie. It needs three phases, and nobody has to trust the primary.",
        "由 3f + 1 个副本提供的服务：即使其中 f 个说谎也保持正确；三个阶段，无人需要信任主节点。",
    ),
    source: "Castro, Liskov: Practical Byzantine Fault Tolerance, 1999",
    parts: &[
        Part { name: "replica", prefix: "n", usual: 4, least: 1, is_client: false },
        Part { name: "client", prefix: "c", usual: 1, least: 0, is_client: true },
    ],
    roles: &[
        Role { name: "primary", word: words("primary", "主节点"), letter: "P" },
        Role { name: "backup", word: words("backup", "备份"), letter: "B" },
        Role { name: "changing", word: words("asks for another view", "要求换视图"), letter: "V" },
        Role { name: "client", word: words("client", "客户端"), letter: "C" },
    ],
    invariants: INVARIANTS,
    bugs: BUGS,
    lines: super::LINES,
    ops: netsplit_common::shared::kv::OPS_AND_KEYS,
    measures: &[
        Measure { name: "executed", word: words("executed requests", "已执行的请求"), unit: words("", "") },
        Measure { name: "view", word: words("latest view", "最新视图"), unit: words("", "") },
    ],
    settles: Span::millis(9_000), // the patience of progress, and some
    liars: Some(Liars { of: 3, setting: "f" }),
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("silent-primary"),
        scenario!("equivocating-primary"),
        scenario!("conflicting-voter"),
        scenario!("replayer"),
        scenario!("false-replier"),
        scenario!("liar-takes-over"),
        scenario!("one-too-few"),
        scenario!("quorum-2f"),
        scenario!("no-commit-phase"),
        scenario!("view-change-without-proofs"),
        scenario!("digest-not-compared"),
        scenario!("no-catch-up"),
        scenario!("timeout-capped"),
    ],
    best_scenarios: &["calm", "silent-primary", "equivocating-primary", "no-commit-phase", "one-too-few"],
    timers: &[
        TimerAction::new("request", "suspect the primary", "怀疑主节点"),
        TimerAction::new("new-view", "give up on the new view", "不再等待新视图"),
        TimerAction::new("fetch", "fetch the state", "获取状态"),
        TimerAction::new("status", "send its status", "发送自身状态"),
        TimerAction::resends("retry"),
    ],
    ..About::PLAIN
};

const INVARIANTS: &[Invariant] = &[
    Invariant {
        name: "agreement",
        statement: words(
            "No two correct replicas execute different requests under the same number.",
            "任何两个正确副本不会在同一序号执行不同的请求。",
        ),
        source: "Castro, Liskov 1999, section 4.5.1",
    },
    Invariant {
        name: "total-order",
        statement: words(
            "Correct replicas that have executed the same number of requests have the same state.",
            "执行进度相同的正确副本状态相同。",
        ),
        source: "Castro, Liskov 1999, section 4.5.1",
    },
    Invariant {
        name: "validity",
        statement: words(
            "Correct replicas execute only requests from clients, and each only once.",
            "正确副本所执行的，必是客户端请求过的，且只执行一次。",
        ),
        source: "Castro, Liskov 1999, section 3",
    },
    Invariant {
        name: "client-accepts",
        statement: words(
            "If a client accepts a result, a correct replica has computed it.",
            "客户端采信的结果，必由某个正确副本算出。",
        ),
        source: "Castro, Liskov 1999, section 4.1",
    },
    Invariant {
        name: "progress",
        statement: words(
            "While everything works and at most f replicas lie, every client soon gets an answer, because a faulty primary is replaced.",
            "当一切正常且说谎的副本不超过 f 个时，每个客户端不久都会得到响应：有问题的主节点会被更换。",
        ),
        source: "Castro, Liskov 1999, section 4.5.2",
    },
    netsplit_common::shared::flood::BOUNDED,
];

const BUGS: &[Bug] = &[
    Bug {
        name: "quorum-2f",
        rule: Some(words("Wait for more than two thirds of the replicas", "等待超过三分之二的副本")),
        what: words(
            "A quorum has one replica fewer, so two quorums may share no correct replica.",
            "Quorum 少一个：两个 Quorum 可能没有共同的正确副本。",
        ),
        breaks: "agreement",
    },
    Bug {
        name: "no-commit-phase",
        rule: Some(words("Execute a request only after the commit phase", "提交阶段结束后才执行请求")),
        what: words(
            "A replica executes a request as soon as it is prepared, although perhaps no other replica knows that it is.",
            "请求一旦已准备，副本就立即执行，尽管其他副本可能都不知道它已准备。",
        ),
        breaks: "agreement",
    },
    Bug {
        name: "view-change-without-proofs",
        rule: Some(words("Check the proofs in a view change", "换视图时核对证明")),
        what: words(
            "Replicas believe without proof what others claim to have prepared, and what a new primary sends.",
            "副本不要求证明，就相信别人声称已准备的请求，以及新主节点发来的内容。",
        ),
        breaks: "agreement",
    },
    Bug {
        name: "digest-not-compared",
        rule: Some(words("Check that a request matches its signed digest", "核对请求与签名的摘要是否一致")),
        what: words(
            "A replica does not check that a request matches the signed digest.",
            "副本不核对请求是否与签名的摘要相符。",
        ),
        breaks: "agreement",
    },
    Bug {
        name: "no-catch-up",
        rule: Some(words(
            "When you are behind, ask for the state until it arrives",
            "落后时反复索取状态，直到收到为止",
        )),
        what: words(
            "A replica that was left behind asks for the state once. If it restarts before the state arrives, it can never take part again.",
            "落后的副本只索取一次状态。若在状态到达前重启，它就再也无法参与。",
        ),
        breaks: "progress",
    },
    Bug {
        name: "timeout-capped",
        rule: Some(words("Double the timeout after every failed view change", "每次换视图失败后都把超时加倍")),
        what: words(
            "The view-change timeout stops doubling at four times its length. On a slow network no view lasts long enough.",
            "换视图的超时加倍到四倍就不再增加。网络较慢时，没有一个视图能维持足够久。",
        ),
        breaks: "progress",
    },
];

/// The labels at nodes that only this protocol uses.
pub(super) const LABELS: &[netsplit_common::Words] =
    &[words("fetch", "取回"), words("new-view", "新视图"), words("status", "状态")];
