//! Mutual exclusion without a server: Ricart-Agrawala, and a token ring.

use crate::systems::System;
use netsplit_common::about::{scenario, words};
use netsplit_common::{Sandbox, TimerAction};

pub static SYSTEM: System = System {
    name: "mutual-exclusion",
    title: words("Mutual exclusion", "互斥"),
    summary: words(
        "Nodes take turns in a critical section without a server: they ask everybody (Ricart-Agrawala), or pass a token round a ring.",
        "节点无需服务器即可轮流进入临界区：或征得所有节点同意（Ricart-Agrawala），或沿环传递令牌。",
    ),
    source: "Ricart and Agrawala 1981; Le Lann 1977",
    script: include_str!("protocol.script"),
    sentences: super::sentences::SENTENCES,
    labels: &[
        words("node", "节点"),
        words("idle", "空闲"),
        words("waiting", "等待中"),
        words("holder", "持有者"),
        words("enter", "进入"),
        words("stamp", "时间戳"),
        words("granted", "许可来自"),
        words("deferred", "已推迟"),
        words("token", "令牌"),
        words("leave", "离开"),
        words("resend", "重发"),
        words("rest", "停留"),
        words("count", "次数"),
        words("time", "时间戳"),
        words("highest", "最高"),
        words("seen", "已看到"),
        words("unconfirmed", "未确认"),
    ],
    scenarios: &[
        scenario!("intro"),
        scenario!("ricart-agrawala"),
        scenario!("token-ring"),
        scenario!("tie-deadlock"),
        scenario!("stale-permission"),
        scenario!("duplicate-token"),
    ],
    rules: &[
        ("no-tie-break", words("Order requests with equal timestamps by their nodes", "时间戳相同的请求按节点排序")),
        (
            "stale-permission",
            words("Count a permission only for the request that it answers", "许可只对相应的请求有效"),
        ),
        ("duplicate-token", words("Ignore a token that you have had already", "忽略已经收到过的令牌")),
    ],
    best_scenarios: &["ricart-agrawala", "token-ring", "tie-deadlock", "duplicate-token"],
    timers: &[
        TimerAction::new("leave", "leave the section", "离开临界区"),
        TimerAction::new("rest", "pass the token on", "传出令牌"),
        TimerAction::resends("resend"),
    ],
    sandbox: Sandbox::PLAIN,
};
