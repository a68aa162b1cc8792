//! Chain replication, with a master that repairs the chain.

use crate::systems::System;
use netsplit_common::about::{scenario, words};
use netsplit_common::{Sandbox, TimerAction};

pub static SYSTEM: System = System {
    name: "chain-replication",
    title: words("Chain replication", "链式复制"),
    summary: words(
        "Writes pass from the head of a chain of servers to its tail, which answers all reads. A master repairs the chain.",
        "写入从服务器链的链头传到链尾，所有读取都由链尾响应。主控节点负责修复链。",
    ),
    source: "van Renesse and Schneider 2004",
    script: include_str!("protocol.script"),
    sentences: super::sentences::SENTENCES,
    labels: &[
        words("server", "服务器"),
        words("master", "主控节点"),
        words("client", "客户端"),
        words("head", "链头"),
        words("middle", "中间节点"),
        words("tail", "链尾"),
        words("single", "唯一节点"),
        words("joining", "加入中"),
        words("removed", "已移除"),
        words("put", "写入"),
        words("get", "读取"),
        words("history", "历史"),
        words("store", "存储"),
        words("chain", "链"),
        words("members", "成员"),
        words("view", "视图"),
        words("tick", "心跳"),
        words("check", "检查"),
        words("retry", "重试"),
        words("id", "编号"),
        words("after", "起点"),
        words("count", "条数"),
        words("has_history", "已有历史"),
        words("sent", "发送时间"),
        words("v", "视图"),
        words("ready", "就绪"),
        words("serial", "序号"),
    ],
    scenarios: &[
        scenario!("intro"),
        scenario!("calm"),
        scenario!("repair"),
        scenario!("removed-tail"),
        scenario!("gap"),
        scenario!("early-tail"),
    ],
    rules: &[
        ("no-lease", words("Answer queries only while you have a lease", "只在持有租约时响应查询")),
        ("ignores-gap", words("Accept an update only after all earlier ones", "收到所有更早的更新后才接受下一个")),
        ("early-tail", words("As a new tail, wait for the history before you answer", "新链尾收到历史后才响应查询")),
    ],
    best_scenarios: &["calm", "removed-tail", "gap"],
    timers: &[
        TimerAction::sends_heartbeats("tick"),
        TimerAction::resends("retry"),
        TimerAction::new("check", "remove silent servers", "移除无响应的服务器"),
    ],
    sandbox: Sandbox::PLAIN,
};
