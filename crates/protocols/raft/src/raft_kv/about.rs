//! The catalogue description of the Raft store: roles, invariants, bugs and scenarios.

use crate::raft;
use netsplit_common::Sandbox;
use netsplit_common::about::{About, Bug, Measure, Part, scenario, words};
use netsplit_sim::Span;

/// The store, described.
pub const ABOUT: About = About {
    name: "raft-kv",
    title: words("Raft key-value store", "Raft 键值存储"),
    summary: words(
        "A key-value store on Raft. Every command takes effect exactly once, and there are four ways to read.",
        "基于 Raft 的键值存储：每条命令恰好生效一次，并有四种读取方式。",
    ),
    source: "Ongaro: Consensus: Bridging Theory and Practice (dissertation), chapter 6, 2014",
    parts: &[
        Part { name: "server", prefix: "n", usual: 5, least: 1, is_client: false },
        Part { name: "client", prefix: "c", usual: 2, least: 0, is_client: true },
    ],
    bugs: &[
        Bug {
            name: "double-apply",
            rule: Some(words("Apply a repeated command only once", "重发的命令只执行一次")),
            what: words(
                "Servers do not check whether they have already run a command. A repeated command takes effect again.",
                "服务器不检查命令是否已执行过：重发的命令会再次生效。",
            ),
            breaks: "exactly-once",
        },
        Bug {
            name: "stale-read",
            rule: Some(words("Check that you still lead before you answer a read", "响应读请求前，确认自己仍是领导者")),
            what: words(
                "A leader answers reads without checking that it still leads.",
                "领导者不确认自己是否仍是领导者，就由自己的存储响应读请求。",
            ),
            breaks: "fresh-reads",
        },
        Bug {
            name: "leader-forgotten",
            rule: Some(words("Do not vote while the leader's lease still runs", "领导者的租约到期之前不投票")),
            what: words(
                "A server that learns of a later term forgets that it has just heard from a leader. It votes while that leader's lease still runs.",
                "服务器得知更高的任期后，忘记自己刚听到过领导者，在该领导者的租约到期之前就投票。",
            ),
            breaks: "fresh-reads",
        },
    ],
    measures: &[
        raft::ABOUT.measures[0],
        raft::ABOUT.measures[1],
        Measure {
            name: "stale-reads",
            word: words("stale reads where they are allowed", "允许过期读且确实过期的读取"),
            unit: words("reads", "读取"),
        },
    ],
    settles: Span::ZERO,
    page: "",
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("cut-off-read-index"),
        scenario!("cut-off-log"),
        scenario!("cut-off-lease"),
        scenario!("cut-off-stale"),
        scenario!("lease-within-bound"),
        scenario!("lease-under-drift"),
        scenario!("lost-answers"),
        scenario!("lost-answers-no-sessions"),
        scenario!("lost-update"),
        scenario!("saturation"),
        scenario!("session-expires"),
        scenario!("double-apply"),
        scenario!("stale-read"),
        scenario!("leader-forgotten"),
        scenario!("follower-read"),
    ],
    best_scenarios: &[
        "follower-read",
        "cut-off-stale",
        "stale-read",
        "cut-off-read-index",
        "lost-answers-no-sessions",
        "lease-under-drift",
    ],
    // It serves nobody before its first election.
    sandbox: Sandbox { ready_after: Some(Span::millis(300)), ..Sandbox::PLAIN },
    textbook_script: None,
    ..raft::ABOUT
};
