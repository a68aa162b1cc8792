//! A look-aside cache with leases, as memcache at Facebook has it.

use crate::systems::System;
use netsplit_common::about::{scenario, words};
use netsplit_common::{Sandbox, TimerAction};

pub static SYSTEM: System = System {
    name: "cache",
    title: words("Cache with leases (memcache)", "带租约的缓存（memcache）"),
    summary: words(
        "Clients fill a cache from a database, and delete what they change. Leases prevent stale fills and stampedes.",
        "客户端用数据库的值填充缓存，并删除自己修改过的键。租约防止过时的填充和缓存击穿。",
    ),
    source: "Nishtala et al. 2013",
    script: include_str!("protocol.script"),
    sentences: super::sentences::SENTENCES,
    labels: &[
        words("database", "数据库"),
        words("cache", "缓存"),
        words("client", "客户端"),
        words("get", "读取"),
        words("put", "写入"),
        words("rows", "数据"),
        words("reads", "读取次数"),
        words("cached", "已缓存"),
        words("leases", "租约"),
        words("holds", "持有"),
        words("tail", "读日志"),
        words("expire", "过期"),
        words("resend", "重发"),
        words("id", "编号"),
        words("lease", "租约"),
        words("commit", "提交号"),
        words("count", "次数"),
        words("applied", "已应用"),
        words("commits", "提交数"),
        words("current", "当前"),
        words("issued", "已发放"),
        words("log", "日志"),
    ],
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("leases"),
        scenario!("stale-set"),
        scenario!("stampede"),
        scenario!("lost-invalidation"),
    ],
    rules: &[
        ("stale-set", words("Accept a value only with a valid lease", "只接受带有效租约的值")),
        ("thundering-herd", words("Give a key's lease to one client at a time", "一个键的租约同时只给一个客户端")),
        ("lost-invalidation", words("Repeat a delete until the cache confirms it", "重发删除，直到缓存确认")),
    ],
    best_scenarios: &["stale-set", "stampede", "lost-invalidation"],
    timers: &[
        TimerAction::new("tail", "send the invalidations", "发送失效通知").pacing(),
        TimerAction::new("expire", "end the lease", "结束租约"),
        TimerAction::resends("resend"),
    ],
    sandbox: Sandbox::PLAIN,
};
