//! Primary-backup replication with failover, as PostgreSQL, MySQL and Redis do it.

use crate::systems::System;
use netsplit_common::about::{scenario, words};
use netsplit_common::{Sandbox, TimerAction};

pub static SYSTEM: System = System {
    name: "primary-backup",
    title: words("Primary-backup", "主备复制"),
    summary: words(
        "A primary copies its log to backups, and a monitor promotes one if it fails, as with PostgreSQL, MySQL and Redis.",
        "主节点把日志复制给备节点；主节点失效时，监控器提升一个备节点。PostgreSQL、MySQL 和 Redis 都是这样做的。",
    ),
    source: "Alsberg and Day 1976; the manuals of PostgreSQL, MySQL and Redis",
    script: include_str!("protocol.script"),
    sentences: super::sentences::SENTENCES,
    labels: &[
        words("server", "服务器"),
        words("monitor", "监控器"),
        words("client", "客户端"),
        words("primary", "主节点"),
        words("backup", "备节点"),
        words("put", "写入"),
        words("get", "读取"),
        words("log", "日志"),
        words("store", "存储"),
        words("epoch", "Epoch"),
        words("position", "位置"),
        words("tick", "心跳"),
        words("give_up", "放弃等待"),
        words("silence", "沉默"),
        words("retry", "重试"),
        words("id", "编号"),
        words("after", "起点"),
        words("at_position", "位置"),
        words("committed", "已提交"),
        words("e", "Epoch"),
        words("length", "长度"),
        words("line", "时间线"),
        words("node", "节点"),
        words("seen", "已看到"),
        words("applied", "已应用"),
        words("serial", "序号"),
        words("timeline", "时间线"),
    ],
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("async-failover"),
        scenario!("replica-lag"),
        scenario!("two-primaries"),
        scenario!("semi-sync-timeout"),
    ],
    rules: &[
        (
            "read-ignores-lag",
            words(
                "Answer a read only after applying the client's last write",
                "应用了客户端的上一次写入后才响应读请求",
            ),
        ),
        ("no-fencing", words("Refuse the log of a primary that was replaced", "拒绝已被替换的主节点的日志")),
        ("falls-back-to-async", words("Wait for the backups, however long they take", "无论多久都等待备节点")),
    ],
    best_scenarios: &["async-failover", "semi-sync-timeout", "replica-lag", "two-primaries"],
    timers: &[
        TimerAction::sends_heartbeats("tick"),
        TimerAction::resends("retry"),
        TimerAction::new("give_up", "commit without backups", "不等备份就提交"),
        TimerAction::new("silence", "start a failover", "发起故障转移"),
    ],
    sandbox: Sandbox::PLAIN,
};
