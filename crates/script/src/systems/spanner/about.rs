//! Spanner's transactions: locks, two-phase commit, and timestamps from TrueTime.

use crate::systems::System;
use netsplit_common::about::{scenario, words};
use netsplit_common::{Sandbox, TimerAction};
use netsplit_sim::Span;

pub static SYSTEM: System = System {
    name: "spanner",
    title: words("Spanner", "Spanner 分布式事务"),
    summary: words(
        "Transactions across shards get timestamps from clocks with a known error, and wait that error out. Read-only transactions need no locks.",
        "跨分片的事务从误差已知的时钟得到时间戳，并等过这段误差。只读事务不需要加锁。",
    ),
    source: "Corbett et al. 2012",
    script: include_str!("protocol.script"),
    sentences: super::sentences::SENTENCES,
    labels: &[
        words("shard", "分片"),
        words("group", "参与的分片"),
        words("client", "客户端"),
        words("free", "空闲"),
        words("locked", "已加锁"),
        words("prepared", "已准备"),
        words("waiting", "提交等待"),
        words("transfer", "转账"),
        words("audit", "审计"),
        words("versions", "版本"),
        words("timestamp", "时间戳"),
        words("holder", "持有者"),
        words("expire", "过期"),
        words("commit_wait", "提交等待"),
        words("resend", "重发"),
        words("id", "编号"),
        words("amount", "金额"),
        words("born", "开始时间"),
        words("source", "转出"),
        words("target", "转入"),
        words("time", "时间戳"),
        words("version", "版本"),
        words("attempts", "尝试次数"),
        words("ended", "已结束"),
        words("highest", "最高"),
        words("lock", "锁"),
    ],
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("wound-wait"),
        scenario!("clock-outside-bound"),
        scenario!("no-commit-wait"),
        scenario!("no-safe-time"),
    ],
    rules: &[
        (
            "no-commit-wait",
            words("Announce a commit only when its timestamp has surely passed", "提交时间戳确定已过去后才宣布提交"),
        ),
        (
            "no-safe-time",
            words(
                "Delay a read while a prepared transaction may commit before it",
                "已准备的事务可能在读之前提交时，推迟该读请求",
            ),
        ),
    ],
    best_scenarios: &["no-commit-wait", "clock-outside-bound", "wound-wait", "no-safe-time"],
    timers: &[
        TimerAction::new("commit_wait", "end the commit wait", "结束提交等待"),
        TimerAction::new("expire", "stop waiting for the client", "不再等待客户端"),
        TimerAction::resends("resend"),
    ],
    // A transfer takes two round trips and the commit wait.
    sandbox: Sandbox { pace: Some(Span::millis(20)), ..Sandbox::PLAIN },
};
