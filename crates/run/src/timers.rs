//! What the timers of the catalogue's protocols do when they expire, in words for a button.
//!
//! A timer's own name often says what it waits for, or just `tick`. Files, links and hashes hold that name, so it stays.
//!
//! Timers that only space out messages expire with a person's move: three-phase commit's broadcast, a router's
//! triggered update, and the cache's invalidations. A person's own script keeps its timers' names.

use netsplit_protocols::{Words, words};

/// What a timer does.
#[derive(Clone, Copy, Debug)]
pub struct TimerAction {
    name: &'static str,
    /// If the words hold for one role only, its name.
    role: Option<&'static str>,
    /// In lower case: `start an election`.
    pub words: Words,
    /// Whether it only delays messages that the node has decided to send. By hand, the inboxes do that.
    pub only_paces: bool,
}

impl TimerAction {
    const fn in_role(self, role: &'static str) -> TimerAction {
        TimerAction { role: Some(role), ..self }
    }
    const fn pacing(self) -> TimerAction {
        TimerAction { only_paces: true, ..self }
    }
}

const fn does(name: &'static str, en: &'static str, zh: &'static str) -> TimerAction {
    TimerAction { name, role: None, words: words(en, zh), only_paces: false }
}

const fn resends(name: &'static str) -> TimerAction {
    does(name, "resend", "重发")
}

const fn sends_heartbeats(name: &'static str) -> TimerAction {
    does(name, "send heartbeats", "发送心跳")
}

/// Each row has some protocols and their timers. The first timer that fits counts.
const TIMERS: &[(&[&str], &[TimerAction])] = &[
    (
        &["raft", "raft-kv", "region-kv", "device-coordinator"],
        &[
            does("election", "check for a majority", "检查多数派").in_role("leader"),
            does("election", "start an election", "发起选举"),
            sends_heartbeats("heartbeat"),
            resends("retry"),
            does("silence", "stop trusting the leader", "不再信任领导者"),
            does("transfer", "give up the transfer", "放弃移交"),
            does("catch-up", "check the new servers", "检查新服务器"),
        ],
    ),
    (
        &["multi-paxos", "device-coordinator"],
        &[does("patience", "start a ballot", "发起一轮表决"), sends_heartbeats("beat"), resends("retry")],
    ),
    (
        &["pbft", "device-coordinator"],
        &[
            does("request", "suspect the primary", "怀疑主节点"),
            does("new-view", "give up on the new view", "不再等待新视图"),
            does("fetch", "fetch the state", "获取状态"),
            does("status", "send its status", "发送自身状态"),
            resends("retry"),
        ],
    ),
    (&["device-coordinator"], &[does("poll", "ask for news", "询问新进展")]),
    (&["region-kv"], &[does("tick", "check the regions", "检查各 Region"), does("later", "try again", "重试")]),
    (
        &["paxos"],
        &[does("begin", "start a ballot", "发起一轮表决"), does("ballot", "give up the ballot", "放弃本轮表决")],
    ),
    (&["ben-or"], &[does("begin", "start round 1", "开始第 1 轮"), resends("again")]),
    (&["ping"], &[sends_heartbeats("heartbeat")]),
    (
        &["lamport-clock", "vector-clock", "causal-broadcast", "chandy-lamport"],
        &[does("act", "do something at random", "随机行动"), resends("resend")],
    ),
    (&["reliable-link", "abd", "causal-kv", "lock"], &[resends("retry")]),
    (
        &["clock-sync"],
        &[does("sync", "ask for the time", "询问时间"), does("settle", "average the clocks", "对时钟取平均")],
    ),
    (
        &["two-phase-commit"],
        &[
            does("votes", "give up and abort", "放弃并中止"),
            does("acks", "resend the decision", "重发决定"),
            does("decision", "ask for the decision", "询问决定"),
        ],
    ),
    (
        &["three-phase-commit"],
        &[
            does("votes", "give up and abort", "放弃并中止"),
            does("acks", "stop waiting and commit", "不再等待并提交"),
            does("silence", "ask the others", "询问其他参与者"),
            does("poll", "judge the answers", "根据回答作出判断"),
            does("next", "send the next message", "发送下一条消息").pacing(),
        ],
    ),
    (
        &["lock"],
        &[
            does("expire", "end the lease", "结束租约"),
            does("lease", "give up the lease", "放弃租约"),
            does("work", "send the write", "发出写入"),
        ],
    ),
    (
        &["bully"],
        &[
            does("answer", "take the lead", "接任领导者"),
            does("coordinator", "start a new election", "重新发起选举"),
            does("check", "check higher nodes", "检查更高的节点").in_role("leader"),
            does("check", "check the leader", "检查领导者"),
            does("normal", "suspect the leader", "怀疑领导者"),
        ],
    ),
    (
        &["ring-election"],
        &[
            does("ack", "skip the next node", "跳过下一个节点"),
            does("round", "announce that it leads", "宣告自己是领导者"),
            does("patience", "start an election", "发起选举"),
        ],
    ),
    (&["gossip"], &[does("round", "gossip", "传播消息")]),
    (&["failure-detector"], &[sends_heartbeats("period"), does("silence", "suspect a node", "怀疑一个节点")]),
    (
        &["membership"],
        &[
            does("period", "ask to join again", "再次请求加入").in_role("joining"),
            does("period", "ping a member", "探测一个成员"),
            does("ack", "ask others to ping", "请其他成员代为探测"),
            does("suspicion", "declare a suspect failed", "宣告可疑成员失效"),
        ],
    ),
    (
        &["routing"],
        &[
            does("period", "tell the neighbours", "通告邻居"),
            does("trigger", "send the changed routes", "发送变化的路由").pacing(),
            does("report", "give up the packet", "放弃数据包"),
        ],
    ),
    (
        &["load-balancer"],
        &[
            does("patience", "give up the request", "放弃请求"),
            does("answer", "give up on the server", "不再等待服务器"),
            does("check", "check the servers", "检查服务器"),
            does("cool-down", "try a server again", "再次尝试服务器"),
            does("work", "finish a request", "完成一个请求"),
        ],
    ),
    (&["crdt"], &[does("exchange", "send its state", "发送自身状态")]),
    (&["causal-kv"], &[resends("tick")]),
    (
        &["sharded-kv"],
        &[
            does("tick", "resend and hand over keys", "重发并移交键"),
            does("retry", "ask another node", "改问另一个节点"),
        ],
    ),
    (
        &["quorum-kv"],
        &[
            does("hurry", "ask again", "再次询问"),
            does("give up", "give up the request", "放弃请求"),
            does("tick", "hand on held writes", "转交暂存的写入"),
            does("compare", "compare replicas", "比较副本"),
        ],
    ),
    (
        &["mutual-exclusion"],
        &[
            does("leave", "leave the section", "离开临界区"),
            does("rest", "pass the token on", "传出令牌"),
            resends("resend"),
        ],
    ),
    (&["kafka-replication"], &[does("tick", "fetch from the leader", "从领导者拉取").in_role("follower")]),
    (&["primary-backup", "kafka-replication", "chain-replication"], &[sends_heartbeats("tick"), resends("retry")]),
    (
        &["primary-backup"],
        &[
            does("give_up", "commit without backups", "不等备份就提交"),
            does("silence", "start a failover", "发起故障转移"),
        ],
    ),
    (
        &["kafka-replication"],
        &[
            does("lagging", "drop a follower from the ISR", "把跟随者移出 ISR"),
            does("session", "declare a broker dead", "宣告 broker 失效"),
        ],
    ),
    (&["chain-replication"], &[does("check", "remove silent servers", "移除无响应的服务器")]),
    (
        &["spanner"],
        &[
            does("commit_wait", "end the commit wait", "结束提交等待"),
            does("expire", "stop waiting for the client", "不再等待客户端"),
            resends("resend"),
        ],
    ),
    (
        &["chord"],
        &[
            does("stabilise", "ask to join", "请求加入").in_role("joining"),
            does("stabilise", "check the successor", "检查后继"),
            does("give_up", "give up the lookup", "放弃查找"),
            does("silent", "declare a node dead", "宣告节点失效"),
        ],
    ),
    (
        &["cache"],
        &[
            does("tail", "send the invalidations", "发送失效通知").pacing(),
            does("expire", "end the lease", "结束租约"),
            resends("resend"),
        ],
    ),
];

/// All timers of a protocol. People's own scripts and protocols have none here.
pub(super) fn of(protocol: &str) -> impl Iterator<Item = &'static TimerAction> {
    TIMERS.iter().filter(move |(protocols, _)| protocols.contains(&protocol)).flat_map(|(_, timers)| *timers)
}

/// What the timer of this name does at a node with this role.
pub fn action(protocol: &str, name: &str, role: Option<&str>) -> Option<&'static TimerAction> {
    of(protocol).find(|timer| timer.name == name && timer.role.is_none_or(|only| Some(only) == role))
}
