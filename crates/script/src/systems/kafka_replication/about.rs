//! The replication of one partition of a Kafka topic.

use crate::systems::System;
use netsplit_common::about::{scenario, words};
use netsplit_common::{Sandbox, TimerAction};

pub static SYSTEM: System = System {
    name: "kafka-replication",
    title: words("Kafka replication", "Kafka 复制"),
    summary: words(
        "Followers fetch a leader's log. A record is committed when all in-sync replicas have it, and one of those leads next.",
        "跟随者拉取领导者的日志。所有同步副本都有某条记录时它即已提交，下一任领导者也从同步副本中产生。",
    ),
    source: "Apache Kafka's design documents; KIP-101, KIP-279, KIP-497",
    script: include_str!("protocol.script"),
    sentences: super::sentences::SENTENCES,
    labels: &[
        words("broker", "Broker"),
        words("controller", "控制器"),
        words("client", "客户端"),
        words("leader", "领导者"),
        words("follower", "跟随者"),
        words("produce", "生产"),
        words("consume", "消费"),
        words("log", "日志"),
        words("watermark", "高水位"),
        words("isr", "ISR"),
        words("epoch", "Epoch"),
        words("position", "位置"),
        words("tick", "心跳"),
        words("lagging", "落后"),
        words("session", "会话"),
        words("retry", "重试"),
        words("id", "编号"),
        words("e", "Epoch"),
        words("end", "末尾"),
        words("first", "起点"),
        words("known", "已知"),
        words("last", "末条 Epoch"),
        words("mark", "高水位"),
        words("node", "节点"),
        words("members", "成员"),
        words("offset", "偏移"),
        words("v", "版本"),
        words("proposed", "已提议"),
        words("serial", "序号"),
        words("version", "版本"),
    ],
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("acks-one"),
        scenario!("unclean-election"),
        scenario!("truncate-to-watermark"),
        scenario!("early-isr-join"),
        scenario!("min-insync-one"),
    ],
    rules: &[
        (
            "truncate-to-watermark",
            words("Truncate the log only where it differs from the leader's", "只从与领导者分歧之处截断日志"),
        ),
        (
            "early-isr-join",
            words(
                "Count a follower as in sync only when it has every committed record",
                "跟随者拥有全部已提交记录后才加入 ISR",
            ),
        ),
    ],
    best_scenarios: &["acks-one", "min-insync-one", "unclean-election", "truncate-to-watermark"],
    timers: &[
        TimerAction::new("tick", "fetch from the leader", "从领导者拉取").in_role("follower"),
        TimerAction::sends_heartbeats("tick"),
        TimerAction::resends("retry"),
        TimerAction::new("lagging", "drop a follower from the ISR", "把跟随者移出 ISR"),
        TimerAction::new("session", "declare a broker dead", "宣告 broker 失效"),
    ],
    sandbox: Sandbox::PLAIN,
};
