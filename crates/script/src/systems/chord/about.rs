//! Chord, a distributed hash table, with Zave's corrections.

use crate::systems::System;
use netsplit_common::about::{scenario, words};
use netsplit_common::{Sandbox, TimerAction};

pub static SYSTEM: System = System {
    name: "chord",
    title: words("Chord (distributed hash table)", "Chord（分布式哈希表）"),
    summary: words(
        "Nodes form a ring and repair it by themselves. Each knows a few others, and finds the owner of any key in about log n hops.",
        "节点组成一个环并自行修复。每个节点只认识少数几个节点，却能在约 log n 跳内找到任意键的所有者。",
    ),
    source: "Stoica et al. 2001; Zave 2015",
    script: include_str!("protocol.script"),
    sentences: super::sentences::SENTENCES,
    labels: &[
        words("node", "节点"),
        words("joining", "加入中"),
        words("member", "成员"),
        words("lookup", "查找"),
        words("list", "后继列表"),
        words("id", "位置"),
        words("successors", "后继"),
        words("predecessor", "前驱"),
        words("fingers", "Finger 表"),
        words("stabilise", "稳定化"),
        words("give_up", "放弃"),
        words("silent", "无响应"),
        words("before", "前驱"),
        words("hops", "跳数"),
        words("has_run", "运行过"),
        words("tickets", "已用编号"),
        words("origin", "发起者"),
        words("owner", "拥有者"),
        words("target", "目标"),
        words("ticket", "编号"),
        words("key", "键"),
    ],
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("fingers"),
        scenario!("join-without-list"),
        scenario!("adopt-unchecked"),
        scenario!("one-founder"),
    ],
    rules: &[
        (
            "join-without-list",
            words("Copy the successor's list of successors when you join", "加入时复制后继的后继列表"),
        ),
        (
            "adopt-unchecked",
            words("Check that a node is alive before you make it your successor", "确认节点存活后才把它作为后继"),
        ),
    ],
    best_scenarios: &["calm", "fingers", "join-without-list", "one-founder"],
    timers: &[
        TimerAction::new("stabilise", "ask to join", "请求加入").in_role("joining"),
        TimerAction::new("stabilise", "check the successor", "检查后继"),
        TimerAction::new("give_up", "give up the lookup", "放弃查找"),
        TimerAction::new("silent", "declare a node dead", "宣告节点失效"),
    ],
    sandbox: Sandbox { changes: SANDBOX_CHANGES, ..Sandbox::PLAIN },
};

const SANDBOX_CHANGES: &str = "config = { start-with-fingers = true }";
