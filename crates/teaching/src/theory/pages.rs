//! The definitions of the theory pages.

use super::{Ask, Count, Deed, Goal, Holds, Page, Schedule, Variant};
use netsplit_histories::verdict::Level;
use netsplit_protocols::about::words;
use netsplit_run::faults;
use netsplit_run::tree::Tree;
use netsplit_sim::{Intervention, Latency, Link, Manner, NodeId, Span, Target};

/// All pages, in the order of showing.
pub const PAGES: &[Page] = &[CAP, ACID, MODELS, FLP, TIMING, BYZANTINE, LATENCY];

const fn deed(title: netsplit_protocols::Words, what: fn() -> Intervention<netsplit_run::tree::Tree>) -> Deed {
    Deed { title, what }
}

const HEAL: Deed = deed(faults::HEAL.name, || Intervention::Heal);

/// The third server, and the second client.
fn smaller_side() -> Intervention<netsplit_run::tree::Tree> {
    Intervention::Partition(vec![[2, 4].map(|node| Target::Node(NodeId(node))).to_vec()])
}

const CAP: Page = Page {
    name: "cap",
    title: words("Consistent or available", "一致还是可用"),
    short: words("CAP", "CAP"),
    source: "Gilbert, Lynch: Brewer's Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant Web Services, 2002",
    runs: &["cap-refuses.toml", "cap-answers.toml"],
    variants: &[],
    counts: &[Count::Served, Count::Waiting, Count::Stale],
    deeds: &[deed(words("Cut off n3 and c2", "隔离 n3 和 c2"), smaller_side), HEAL],
    schedule: None,
    asks: &[],
    lies: &[],
    goals: &[
        Goal {
            what: words("Make 5 requests to the consistent store wait.", "让一致的存储有 5 个请求等待响应。"),
            when: &[Holds::AtLeast(0, Count::Waiting, 5)],
        },
        Goal {
            what: words(
                "Meanwhile, make the available store return an old value 3 times.",
                "同时，让可用的存储 3 次返回旧值。",
            ),
            when: &[Holds::AtLeast(1, Count::Stale, 3), Holds::AtMost(0, Count::Stale, 0)],
        },
        Goal {
            what: words(
                "Heal the network, and let the consistent store catch up until no request waits.",
                "恢复网络，让一致的存储赶上，直到不再有请求等待。",
            ),
            when: &[
                Holds::AtMost(0, Count::CutOff, 0),
                Holds::AtLeast(1, Count::Stale, 3),
                Holds::AtMost(0, Count::Waiting, 2),
            ],
        },
    ],
    score: (1, Count::Stale),
};

/// How many articles the shop has at first, as both scenario files say.
const STOCK: u64 = 40;

const ACID: Page = Page {
    name: "acid",
    title: words("ACID and BASE: the same shop on two stores", "ACID 与 BASE：两个存储上的同一家商店"),
    short: words("ACID, BASE", "ACID、BASE"),
    source: "Härder, Reuter: Principles of Transaction-Oriented Database Recovery, 1983; Pritchett: BASE: An ACID Alternative, 2008",
    runs: &["acid-transactions.toml", "acid-eventual.toml"],
    variants: &[],
    counts: &[Count::Sold(STOCK), Count::Oversold(STOCK), Count::Waiting],
    deeds: &[
        // The third store and the second client.
        deed(words("Cut off n3 and c2", "隔离 n3 和 c2"), || {
            Intervention::Partition(vec![[2, 5].map(|node| Target::Node(NodeId(node))).to_vec()])
        }),
        HEAL,
    ],
    schedule: None,
    asks: &[],
    lies: &[],
    goals: &[
        Goal {
            what: words(
                "Make c2 wait in the first shop while it can still buy in the second.",
                "让 c2 在第一家商店等待，而在第二家仍能购买。",
            ),
            when: &[
                Holds::AtLeast(0, Count::CutOff, 1),
                Holds::Ahead((1, Count::Sold(STOCK)), (0, Count::Sold(STOCK)), 5),
            ],
        },
        Goal {
            what: words(
                "See the second shop sell 5 articles that it does not have.",
                "看到第二家商店卖出 5 件它没有的商品。",
            ),
            when: &[Holds::AtLeast(1, Count::Oversold(STOCK), 5), Holds::AtMost(0, Count::Oversold(STOCK), 0)],
        },
        Goal {
            what: words(
                "Heal the network, and see the first shop sell exactly what it had.",
                "恢复网络，看到第一家商店恰好卖完它的商品。",
            ),
            when: &[
                Holds::AtMost(0, Count::CutOff, 0),
                Holds::AtLeast(0, Count::Sold(STOCK), STOCK),
                Holds::AtMost(0, Count::Oversold(STOCK), 0),
                Holds::AtLeast(1, Count::Oversold(STOCK), 5),
            ],
        },
    ],
    score: (1, Count::Oversold(STOCK)),
};

/// Almost any message may take seconds.
fn drag() -> Intervention<netsplit_run::tree::Tree> {
    let latency = Latency::Uniform(Span::millis(200), Span::millis(1_500));
    Intervention::Network(Link { latency, ..Link::default() })
}

const TIMING: Page = Page {
    name: "timing",
    title: words("Three assumptions about time", "关于时间的三种假设"),
    short: words("Timing", "时间"),
    source: "Dwork, Lynch, Stockmeyer: Consensus in the Presence of Partial Synchrony, 1988",
    runs: &["timing-synchronous.toml", "timing-partial.toml", "timing-asynchronous.toml"],
    variants: &[],
    counts: &[Count::Served, Count::Waiting, Count::Highest],
    deeds: &[
        deed(words("Make the network slow", "让网络变慢"), drag),
        deed(words("Make the network fast again", "恢复网络速度"), || Intervention::Network(Link::default())),
        deed(words("Crash the leader", "让领导者崩溃"), || {
            Intervention::crash(Target::Role("leader".to_owned()))
        }),
        deed(words("Restart it", "重启它"), || Intervention::Restart(Target::Role("down".to_owned()))),
    ],
    schedule: None,
    asks: &[],
    lies: &[],
    goals: &[
        Goal {
            what: words(
                "Get the synchronous run 20 writes ahead of the asynchronous one.",
                "让同步的运行比异步的多完成 20 次写入。",
            ),
            when: &[Holds::Ahead((0, Count::Served), (2, Count::Served), 20)],
        },
        Goal {
            what: words(
                "Then wait until the partially synchronous run is 20 writes ahead too: its bound holds from 4 s on.",
                "然后等部分同步的运行也领先 20 次写入：它的延迟从 4 s 起有界。",
            ),
            when: &[Holds::Ahead((1, Count::Served), (2, Count::Served), 20)],
        },
        Goal {
            what: words(
                "Drive the asynchronous run to term 10: it holds elections, but no leader lasts.",
                "使异步的运行达到任期 10：选举不断，却没有持久的领导者。",
            ),
            when: &[Holds::AtLeast(2, Count::Highest, 10)],
        },
    ],
    score: (2, Count::Waiting),
};

const BYZANTINE: Page = Page {
    name: "byzantine",
    title: words("How many replicas tolerate one liar", "容忍一个说谎者需要多少副本"),
    short: words("Byzantine", "拜占庭"),
    source: "Pease, Shostak, Lamport: Reaching Agreement in the Presence of Faults, 1980; Castro, Liskov: Practical Byzantine Fault Tolerance, 1999",
    runs: &["byzantine-3.toml", "byzantine-4.toml"],
    variants: &[],
    counts: &[Count::Served, Count::Waiting, Count::Liars, Count::Broken],
    deeds: &[],
    schedule: None,
    asks: &[],
    lies: &[Manner::Silent, Manner::Equivocating, Manner::Replaying, Manner::Corrupting, Manner::Deceiving],
    goals: &[
        Goal {
            what: words(
                "Violate an invariant with one liar among three replicas.",
                "用三个副本中的一个说谎者破坏一条不变式。",
            ),
            when: &[Holds::AtLeast(0, Count::Broken, 1), Holds::AtMost(0, Count::Liars, 1)],
        },
        Goal {
            what: words(
                "With the same liar among four replicas, 20 requests are answered and no invariant is violated.",
                "四个副本中有同样的说谎者时，20 个请求得到响应，没有破坏不变式。",
            ),
            when: &[
                Holds::AtLeast(1, Count::Liars, 1),
                Holds::AtLeast(1, Count::Served, 20),
                Holds::AtMost(1, Count::Broken, 0),
                Holds::AtLeast(0, Count::Broken, 1),
            ],
        },
    ],
    score: (0, Count::Broken),
};

fn with_latency(scenario: &mut netsplit_run::model::Scenario, latency: Latency) {
    scenario.link.latency = latency;
}

/// There and back, at the mean of every latency of the page.
const ROUND_TRIP: Span = Span::millis(20);

const LATENCY: Page = Page {
    name: "latency",
    title: words("Latency: round trips and variation", "延迟：往返次数与波动"),
    short: words("Latency", "延迟"),
    source: "Lamport: Lower Bounds for Asynchronous Consensus, 2006",
    runs: &["latency-two.toml", "latency-one.toml"],
    variants: &[
        Variant {
            title: words("always 10 ms", "总是 10 ms"),
            change: |scenario| with_latency(scenario, Latency::Constant(Span::millis(10))),
        },
        Variant {
            title: words("5 to 15 ms", "5 至 15 ms"),
            change: |scenario| with_latency(scenario, Latency::Uniform(Span::millis(5), Span::millis(15))),
        },
        Variant {
            title: words("exponential, mean 10 ms", "指数分布，平均 10 ms"),
            change: |scenario| with_latency(scenario, Latency::Exponential(Span::millis(1), Span::millis(9))),
        },
        Variant {
            title: words("heavy tail, mean 10 ms", "重尾分布，平均 10 ms"),
            change: |scenario| with_latency(scenario, Latency::HeavyTail(Span::micros(3_500), Span::secs(1))),
        },
    ],
    counts: &[Count::Latency, Count::RoundTrips(ROUND_TRIP), Count::Drawn(500), Count::Drawn(990)],
    deeds: &[],
    schedule: None,
    asks: &[],
    lies: &[],
    goals: &[
        Goal {
            what: words(
                "See both clusters agree: one in two round trips, the other in one.",
                "看到两个集群都达成一致：一个用两次往返，另一个用一次。",
            ),
            when: &[Holds::Ahead((0, Count::RoundTrips(ROUND_TRIP)), (1, Count::RoundTrips(ROUND_TRIP)), 5)],
        },
        Goal {
            what: words(
                "Find the network on which bad luck costs most. There, without a leader, 1 in 100 runs takes 20 ms longer than the median.",
                "找到坏运气代价最大的网络。在那里，没有领导者时，每 100 次运行中有 1 次比中位数多 20 ms。",
            ),
            when: &[Holds::Ahead((0, Count::Drawn(990)), (0, Count::Drawn(500)), 20_000_000)],
        },
    ],
    score: (0, Count::Drawn(990)),
};

const DECIDED: &[&str] = &["decided", "learned"];

const FLP: Page = Page {
    name: "flp",
    title: words("Consensus that never decides", "永不决定的共识"),
    short: words("FLP", "FLP"),
    source: "Fischer, Lynch, Paterson: Impossibility of Distributed Consensus with One Faulty Process, 1985; Ben-Or 1983",
    runs: &["flp-deterministic.toml", "flp-random.toml", "flp-synchronous.toml"],
    variants: &[],
    counts: &[Count::Lowest, Count::Decided(DECIDED)],
    deeds: &[],
    schedule: Some((2, Schedule { decided: "decided", rounds: 1 })),
    asks: &[],
    lies: &[],
    goals: &[
        Goal {
            what: words("Keep the deterministic processes undecided for 5 rounds...", "让确定性的进程 5 轮不能决定……"),
            when: &[Holds::AtLeast(0, Count::Lowest, 6), Holds::AtMost(0, Count::Decided(DECIDED), 0)],
        },
        Goal {
            what: words("...and for 20.", "……以及 20 轮。"),
            when: &[Holds::AtLeast(0, Count::Lowest, 21), Holds::AtMost(0, Count::Decided(DECIDED), 0)],
        },
        Goal {
            what: words(
                "Meanwhile, see the random processes decide after as many deliveries.",
                "同时，看随机的进程在同样多次送达之后作出决定。",
            ),
            when: &[Holds::AtLeast(1, Count::Decided(DECIDED), 1), Holds::AtMost(0, Count::Decided(DECIDED), 0)],
        },
    ],
    score: (0, Count::Lowest),
};

/// A request of this name, with these fields.
fn request(name: &str, fields: &[(&str, String)]) -> Tree {
    let fields = fields.iter().map(|(name, text)| ((*name).to_owned(), Tree::Text(text.clone())));
    Tree::Map([(name.to_owned(), Tree::Map(fields.collect()))].into())
}
fn write(key: &str, nth: u64) -> Tree {
    request("put", &[("key", key.to_owned()), ("value", nth.to_string())])
}
fn read(key: &str) -> Tree {
    request("get", &[("key", key.to_owned())])
}

const MODELS: Page = Page {
    name: "models",
    title: words("Consistency models: what clients can rely on", "一致性模型：客户端可以依赖什么"),
    short: words("Consistency", "一致性"),
    source: "Herlihy, Wing 1990; Lamport 1979; Ahamad et al. 1995; Terry et al. 1994; Viotti, Vukolić: Consistency in Non-Transactional Distributed Storage Systems, 2016",
    runs: &["models-one-order.toml", "models-causal.toml", "models-any.toml"],
    variants: &[],
    counts: &[
        Count::Served,
        Count::Waiting,
        Count::Explained(Level::Linearizable),
        Count::Explained(Level::Sequential),
        Count::Explained(Level::Causal),
        Count::Explained(Level::ReadYourWrites),
        Count::Explained(Level::MonotonicReads),
        Count::Explained(Level::MonotonicWrites),
        Count::Explained(Level::WritesFollowReads),
        Count::Explained(Level::Convergent),
    ],
    deeds: &[HEAL],
    schedule: None,
    asks: &[
        Ask { title: words("Write x", "写 x"), op: |nth| write("x", nth) },
        Ask { title: words("Read x", "读 x"), op: |_| read("x") },
        Ask { title: words("Write y", "写 y"), op: |nth| write("y", nth) },
        Ask { title: words("Read y", "读 y"), op: |_| read("y") },
    ],
    lies: &[],
    goals: &[
        Goal {
            what: words(
                "Make the second store give answers that are causal but not linearizable.",
                "让第二个存储的响应符合因果一致，却不是线性一致的。",
            ),
            when: &[
                Holds::AtLeast(1, Count::Explained(Level::Causal), 1),
                Holds::AtMost(1, Count::Explained(Level::Linearizable), 0),
            ],
        },
        Goal {
            what: words(
                "Wait for the first store's answers. It got the same requests and is linearizable.",
                "等待第一个存储的响应。它收到同样的请求，而且线性一致。",
            ),
            when: &[
                Holds::AtMost(1, Count::Explained(Level::Linearizable), 0),
                Holds::AtLeast(0, Count::Served, 2),
                Holds::AtMost(0, Count::Waiting, 0),
                Holds::AtLeast(0, Count::Explained(Level::Linearizable), 1),
            ],
        },
        Goal {
            what: words(
                "Make a client of the third store miss its own write: cut it off together with its node, write, and then cut off only the node.",
                "让第三个存储的一个客户端读不到自己的写入：把它与其节点一起隔离，写入，然后只隔离该节点。",
            ),
            when: &[Holds::AtLeast(2, Count::SessionsBroken, 1), Holds::AtMost(1, Count::SessionsBroken, 0)],
        },
    ],
    score: (2, Count::SessionsBroken),
};
