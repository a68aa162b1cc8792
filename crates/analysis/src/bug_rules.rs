//! For each known bug, the rule that it switches off, in plain words.
//!
//! The table is not in the protocols' descriptions, because `Bug` is released and cannot get another field.

use netsplit_text::{Words, words};

/// A rule of a protocol that people can switch off.
#[derive(PartialEq, Eq, Debug)]
pub struct BugRule {
    /// The name of the bug that switches it off.
    pub bug: &'static str,
    /// The rule, as an instruction to a node.
    pub text: Words,
}

/// The rules of a protocol of the catalogue, in the order of its bugs. People's own scripts and programs have none.
pub fn bug_rules(protocol: &str) -> &'static [BugRule] {
    RULES.iter().find(|(name, _)| *name == protocol).map_or(&[], |(_, rules)| rules)
}

const fn rule(bug: &'static str, en: &'static str, zh: &'static str) -> BugRule {
    BugRule { bug, text: words(en, zh) }
}

#[rustfmt::skip]
static RULES: &[(&str, &[BugRule])] = &[
    ("raft", &[
        rule("vote-not-durable", "Write the vote to the disk", "把投票写入磁盘"),
        rule("commit-older-terms", "Commit by counting copies only for entries of the current term", "只有当前任期的条目，才能凭多数派存下而提交"),
        rule("no-up-to-date-check", "Vote only for a candidate whose log is up to date", "只投票给日志足够新的候选人"),
        rule("no-conflict-truncation", "Delete entries that conflict with the leader's", "删除与领导者冲突的条目"),
        rule("single-step-change", "While servers change, require a majority of both the old and the new ones", "变更服务器期间，新旧两组都须达到多数"),
    ]),
    ("raft-kv", &[
        rule("double-apply", "Apply a repeated command only once", "重发的命令只执行一次"),
        rule("stale-read", "Check that you still lead before you answer a read", "响应读请求前，确认自己仍是领导者"),
        rule("leader-forgotten", "Do not vote while the leader's lease still runs", "领导者的租约到期之前不投票"),
    ]),
    ("ping", &[
        rule("answers-the-wrong-asker", "Answer the node that asked", "回复发出询问的节点"),
    ]),
    ("lamport-clock", &[
        rule("no-max-on-receive", "Move the clock past that of each received message", "收到消息时，把时钟调到大于消息的时钟"),
        rule("no-tick-on-send", "Advance the clock when you send", "发送时推进时钟"),
        rule("tie-broken-differently", "Break ties in the same way at every process", "时钟相等时，所有进程按同一规则排序"),
    ]),
    ("gossip", &[
        rule("same-neighbours", "Choose new neighbours in every round", "每一轮都重新选择邻居"),
        rule("forgets-on-duplicate", "Keep a rumour when you hear it again", "再次听到谣言时仍保留它"),
        rule("garbles", "Pass a rumour on unchanged", "原样传播谣言"),
    ]),
    ("vector-clock", &[
        rule("no-merge", "Merge a message's vector into your own", "把消息的向量合并到自己的向量"),
        rule("no-tick-on-receive", "Count receiving as an event", "把接收计为一个事件"),
        rule("missing-incomparable", "Treat a missing entry as zero", "把缺少的分量当作零"),
    ]),
    ("two-phase-commit", &[
        rule("vote-not-forced", "Write a yes vote to the disk before you send it", "赞成票先写入磁盘再发送"),
        rule("decision-not-forced", "Write the decision to the disk before you send it", "决定先写入磁盘再通告"),
        rule("times-out-to-commit", "Never commit because of a timeout", "绝不因超时而自行提交"),
        rule("presumes-abort", "After voting yes, never abort on your own", "投了赞成票后绝不自行中止"),
    ]),
    ("three-phase-commit", &[
        rule("no-pre-commit-ack", "Commit only after the pre-commit is acknowledged", "预提交得到确认后才提交"),
    ]),
    ("failure-detector", &[
        rule("number-ignored", "Ignore a heartbeat that is older than the last one", "忽略比上一个更旧的心跳"),
        rule("senders-clock", "Measure silence on your own clock", "用自己的时钟计算沉默时长"),
        rule("never-forgives", "Stop suspecting a node when you hear from it", "收到节点的消息后撤销怀疑"),
    ]),
    ("causal-broadcast", &[
        rule("deliver-on-receipt", "Hold a post back until those that it builds on are delivered", "消息所依据的内容交付后才交付它"),
        rule("merged-too-early", "Update the vector when a post is delivered, not when it arrives", "在消息交付时更新向量，而不是到达时"),
    ]),
    ("bully", &[
        rule("stops-at-first-answer", "Start again if the node that answered never takes the lead", "回答者迟迟不当选，就重新选举"),
        rule("no-contest-on-recovery", "After a restart, challenge a lower leader", "重启后挑战编号更低的领导者"),
    ]),
    ("chandy-lamport", &[
        rule("marker-not-first", "Send the markers before any other message", "先发送标记，再发送其他消息"),
        rule("channel-dropped", "Record the money in transit", "记录途中的钱"),
        rule("not-fifo", "Keep messages in order on each channel", "每条信道都保持消息顺序"),
    ]),
    ("routing", &[
        rule("longer-ignored", "Believe the next hop when it reports a longer distance", "下一跳报告更长的距离时，采信它"),
        rule("no-infinity", "Treat a distance at the limit as unreachable", "距离达到上限即视为不可达"),
        rule("ttl-kept", "Lower a packet's time to live at every hop", "每一跳都减小分组的生存时间"),
        rule("sequence-ignored", "Replace an advertisement only with a newer one", "只用更新的通告替换已有通告"),
        rule("sequence-restarts", "After a restart, continue the numbering of advertisements", "重启后接着原来的序号给通告编号"),
    ]),
    ("reliable-link", &[
        rule("no-deduplication", "Deliver a repeated message only once", "重复到达的消息只交付一次"),
        rule("ack-before-durable", "Write a delivery to the disk before you acknowledge it", "交付先写入磁盘再确认"),
        rule("sequence-reused", "Write the next message's number to the disk", "把下一条消息的编号写入磁盘"),
    ]),
    ("clock-sync", &[
        rule("round-trip-not-halved", "Add only half of the round trip to the server's time", "只把往返时间的一半加到服务器的时间上"),
        rule("adjusts-backwards", "Never set a clock back", "绝不把时钟往回拨"),
    ]),
    ("membership", &[
        rule("no-refutation", "When you are suspected, announce that you are active", "被怀疑时声明自己仍活跃"),
        rule("incarnation-not-raised", "Raise your incarnation to refute a suspicion", "反驳怀疑时增加自己的世代号"),
        rule("left-can-return", "Ignore old news about a member that has left", "忽略关于已离开成员的旧消息"),
        rule("no-authentication", "Admit only nodes that have the right key", "只接纳密钥正确的节点"),
    ]),
    ("lock", &[
        rule("no-fencing", "Refuse a write with an old fencing token", "拒绝带有旧令牌的写入"),
        rule("lease-on-wrong-clock", "Count a lease from the request, and allow for clock drift", "从请求时起计算租约，并为时钟漂移留出余量"),
        rule("unlocks-anothers", "Let only the holder return a lease", "只允许持有者归还租约"),
        rule("no-majority", "Take the lock only with leases from a majority", "得到多数服务器的租约才算持有锁"),
        rule("repeats-writes", "Refuse a late copy of an earlier write", "拒绝较早写入的迟到副本"),
    ]),
    ("ring-election", &[
        rule("not-swallowed", "Do not pass on a token that is lower than your own", "不传递比自己小的令牌"),
    ]),
    ("paxos", &[
        rule("promise-not-durable", "Write the promise to the disk", "把承诺写入磁盘"),
        rule("own-value", "Propose the value that was accepted in the highest ballot", "提议编号最大的已接受提案的值"),
        rule("quorum-of-half", "Wait for more than half of the servers", "等待超过半数的服务器"),
        rule("accepts-below-promise", "Refuse a ballot below your promise", "拒绝编号小于自己承诺的提案"),
    ]),
    ("multi-paxos", &[
        rule("slot-reused-after-restart", "After a restart, ask which slots are used", "重启后先询问哪些槽位已被使用"),
        rule("preempted-goes-on", "Use a new ballot only after the acceptors adopt it", "新提案编号须先被接受者采用"),
    ]),
    ("ben-or", &[
        rule("coin-known", "Toss a coin that nobody can predict", "抛一枚无人能预知的硬币"),
        rule("decides-at-f", "Decide a bit only if more processes propose it than can fail", "提议某比特的进程多于可能失效的进程时才决定它"),
    ]),
    ("abd", &[
        rule("no-write-back", "Store a value at a majority before a read returns it", "读返回之前，先把值写回多数服务器"),
        rule("no-query-before-write", "Ask for the highest tag before you write", "写入前先查询最高的标签"),
        rule("minority-quorum", "Wait for more than half of the servers", "等待超过半数的服务器"),
        rule("tag-not-durable", "Keep the last tag that you used on the disk", "把最近用过的标签写入磁盘"),
        rule("waits-for-all", "Continue as soon as a majority has answered", "多数服务器回答后就继续"),
    ]),
    ("crdt", &[
        rule("non-idempotent-merge", "Merge counters by taking the higher entry", "合并计数器时取较大的分量"),
        rule("clock-reset", "After a restart, continue the numbering of updates", "重启后接着原来的编号给更新编号"),
        rule("no-tombstone", "Leave a tombstone for a removed element", "为移除的元素留下墓碑"),
        rule("ties-kept", "Break ties between writes in the same way at every replica", "写入编号相同时，所有副本按同一规则取舍"),
        rule("same-neighbour", "Send your state to different neighbours", "把状态发给不同的邻居"),
    ]),
    ("pbft", &[
        rule("quorum-2f", "Wait for more than two thirds of the replicas", "等待超过三分之二的副本"),
        rule("no-commit-phase", "Execute a request only after the commit phase", "提交阶段结束后才执行请求"),
        rule("view-change-without-proofs", "Check the proofs in a view change", "换视图时核对证明"),
        rule("digest-not-compared", "Check that a request matches its signed digest", "核对请求与签名的摘要是否一致"),
        rule("no-catch-up", "When you are behind, ask for the state until it arrives", "落后时反复索取状态，直到收到为止"),
        rule("timeout-capped", "Double the timeout after every failed view change", "每次换视图失败后都把超时加倍"),
    ]),
    ("sharded-kv", &[
        rule("modulo-placement", "Place keys by consistent hashing", "用一致性哈希放置键"),
        rule("fallback-reads-deleted", "Leave a tombstone at every owner of a deleted key", "删除键时在每个拥有者处留下墓碑"),
        rule("drops-before-handover", "Keep a key until its new owners have it", "新的拥有者拿到键之前一直保留它"),
        rule("no-handover", "Send keys to their new owners when members change", "成员变化时把键移交给新的拥有者"),
        rule("answers-too-soon", "Confirm a write only when the other owners have it", "其他拥有者拿到写入后才确认"),
        rule("counts-changes", "Compare lists of members before you give up a key", "丢弃键之前比较成员名单"),
        rule("new-primary-wins", "Do not let a late request overwrite newer writes", "不让迟到的请求覆盖更新的写入"),
    ]),
    ("quorum-kv", &[
        rule("last-write-wins", "Order versions by causality, not by the writers' clocks", "按因果关系而不是写者的时钟给版本排序"),
        rule("no-tombstones", "Leave a tombstone for a deleted key", "为删除的键留下墓碑"),
        rule("quorum-counts-hints", "Count only a key's home nodes towards the write quorum", "写 Quorum 只计入键的驻地节点"),
        rule("forgets-refusals", "Remember a refused compare-and-set", "记住已拒绝的比较并设置"),
    ]),
    ("causal-kv", &[
        rule("no-dependency-check", "Show a write only after those that it depends on", "所依赖的写入显示后才显示该写入"),
        rule("forgets-reads", "Make a write depend on what its client has read", "让写入依赖于客户端读到过的内容"),
        rule("clock-not-raised", "Move the clock past every write that you see", "把时钟调到大于见过的每次写入"),
    ]),
    ("region-kv", &[
        rule("old-epoch-accepted", "Check the region's epoch again when you apply a request", "应用请求时再次检查 Region 的 Epoch"),
        rule("split-starts-early", "Start a new region's replica only once", "新 Region 的副本只启动一次"),
        rule("primary-not-looked-up", "Ask the primary key before you remove an old lock", "移除旧锁之前先询问主键"),
        rule("timestamps-not-reserved", "Reserve timestamps before you hand them out", "时间戳先预留再发放"),
        rule("removed-twice", "Ignore a late order to remove a replica", "忽略迟到的副本移除命令"),
        rule("late-split-overwrites", "Keep an existing replica when you apply a split", "应用拆分时保留已有的副本"),
        rule("snapshot-skips-split", "Start the new region's replica even if a snapshot skipped the split", "即使快照跳过了拆分，也启动新 Region 的副本"),
        rule("late-lock-accepted", "Refuse a lock for a transaction that has committed", "拒绝为已提交的事务加锁"),
    ]),
    ("device-coordinator", &[
        rule("policy-from-stale-replica", "Check the policy at the operation's place in the order", "在操作所排的位置上检查策略"),
        rule("position-not-durable", "Write the device's place in the order to the disk", "把设备执行到的位置写入磁盘"),
        rule("gap-not-noticed", "Carry out an operation only after all earlier ones", "前面的操作都执行后才执行下一个"),
    ]),
    ("load-balancer", &[
        rule("no-back-pressure", "Refuse requests when the queue is full", "队列已满时拒绝请求"),
        rule("timeout-keeps-connection", "Stop counting a connection after its timeout", "超时后减少连接数"),
        rule("retry-counts-as-new", "Let only new requests add to the retry budget", "只有新请求才增加重试预算"),
        rule("breaker-stays-open", "End a circuit breaker's trial when it times out", "熔断器的试探请求超时后结束试探"),
        rule("retries-same-server", "Choose the server again for a retry", "重试时重新选择服务器"),
    ]),
    ("mutual-exclusion", &[
        rule("no-tie-break", "Order requests with equal timestamps by their nodes", "时间戳相同的请求按节点排序"),
        rule("stale-permission", "Count a permission only for the request that it answers", "许可只对相应的请求有效"),
        rule("duplicate-token", "Ignore a token that you have had already", "忽略已经收到过的令牌"),
    ]),
    ("primary-backup", &[
        rule("read-ignores-lag", "Answer a read only after applying the client's last write", "应用了客户端的上一次写入后才响应读请求"),
        rule("no-fencing", "Refuse the log of a primary that was replaced", "拒绝已被替换的主节点的日志"),
        rule("falls-back-to-async", "Wait for the backups, however long they take", "无论多久都等待备节点"),
    ]),
    ("chain-replication", &[
        rule("no-lease", "Answer queries only while you have a lease", "只在持有租约时响应查询"),
        rule("ignores-gap", "Accept an update only after all earlier ones", "收到所有更早的更新后才接受下一个"),
        rule("early-tail", "As a new tail, wait for the history before you answer", "新链尾收到历史后才响应查询"),
    ]),
    ("cache", &[
        rule("stale-set", "Accept a value only with a valid lease", "只接受带有效租约的值"),
        rule("thundering-herd", "Give a key's lease to one client at a time", "一个键的租约同时只给一个客户端"),
        rule("lost-invalidation", "Repeat a delete until the cache confirms it", "重发删除，直到缓存确认"),
    ]),
    ("chord", &[
        rule("join-without-list", "Copy the successor's list of successors when you join", "加入时复制后继的后继列表"),
        rule("adopt-unchecked", "Check that a node is alive before you make it your successor", "确认节点存活后才把它作为后继"),
    ]),
    ("spanner", &[
        rule("no-commit-wait", "Announce a commit only when its timestamp has surely passed", "提交时间戳确定已过去后才宣布提交"),
        rule("no-safe-time", "Delay a read while a prepared transaction may commit before it", "已准备的事务可能在读之前提交时，推迟该读请求"),
    ]),
    ("kafka-replication", &[
        rule("truncate-to-watermark", "Truncate the log only where it differs from the leader's", "只从与领导者分歧之处截断日志"),
        rule("early-isr-join", "Count a follower as in sync only when it has every committed record", "跟随者拥有全部已提交记录后才加入 ISR"),
    ]),
];

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_run::catalogue::protocols;

    #[test]
    fn every_bug_has_exactly_one_rule() {
        for about in protocols() {
            let bugs: Vec<_> = about.bugs.iter().map(|bug| bug.name).collect();
            let with_rule: Vec<_> = bug_rules(about.name).iter().map(|rule| rule.bug).collect();
            assert_eq!(with_rule, bugs, "{}", about.name);
        }
        assert_eq!(RULES.len(), protocols().iter().filter(|about| !about.bugs.is_empty()).count());
    }
}
