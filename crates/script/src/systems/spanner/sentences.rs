//! The sentences that narrate Spanner.

use crate::systems::sentence::{Sentence, say};

pub const SENTENCES: &[Sentence] = &[
    // A shard
    say("on acquire(", 2, "{node} gets a request for its lock from {from}", "{node} 收到 {from} 的加锁请求"),
    say(
        "waiting[sender] =",
        3,
        "{node} makes {from} wait, because another transaction holds the lock",
        "{node} 让 {from} 等待，因为另一个事务持有锁",
    ),
    say("role = \"locked\"", 5, "{node} locks its account for a transaction", "{node} 为一个事务锁定自己的账户"),
    say(
        "on prepare(",
        2,
        "{node} gets a request from {from} to prepare the transaction",
        "{node} 收到 {from} 准备事务的请求",
    ),
    say(
        "role = \"prepared\"",
        6,
        "{node} prepares the transaction of {from} and picks a prepare timestamp",
        "{node} 准备 {from} 的事务，并选定准备时间戳",
    ),
    say("on vote(", 2, "{node} hears that {from} has prepared the transaction", "{node} 得知 {from} 已准备好事务"),
    say(
        "role = \"waiting\"",
        7,
        "{node} has all votes, picks the commit timestamp and begins commit wait",
        "{node} 收齐投票，选定提交时间戳，开始提交等待",
    ),
    say(
        "send committed(lock.id",
        8,
        "{node} commits the transaction and announces it, as the coordinator",
        "{node} 作为协调者提交事务并宣布结果",
    ),
    say(
        "on timer commit_wait",
        2,
        "{node} checks whether the commit timestamp has surely passed",
        "{node} 检查提交时间戳是否确定已经过去",
    ),
    say(
        "{ finish(id, time) }",
        2,
        "{node} hears from {from} that the transaction is committed",
        "{node} 从 {from} 得知事务已提交",
    ),
    say(
        "{ finish(id, false) }",
        2,
        "{node} hears from {from} that the transaction is aborted",
        "{node} 从 {from} 得知事务已中止",
    ),
    say("on timer expire", 2, "{node} times out on the transaction that holds its lock", "{node} 等待持有锁的事务超时"),
    say(
        "send vote(lock.id",
        4,
        "{node} has heard no decision and sends its vote again",
        "{node} 没有收到决定，重发投票",
    ),
    say("send aborted(lock.id)", 7, "{node} aborts the transaction that holds its lock", "{node} 中止持有锁的事务"),
    say(
        "versions += [",
        7,
        "{node} stores the committed balance and releases the transaction's lock",
        "{node} 存下已提交的余额，释放该事务的锁",
    ),
    say("role = \"free\"; lock", 6, "{node} releases the lock of the aborted transaction", "{node} 释放已中止事务的锁"),
    say("on read(", 2, "{node} gets a snapshot read from {from}", "{node} 收到 {from} 的快照读请求"),
    say(
        "readers[sender] =",
        3,
        "{node} delays the read, because a prepared transaction may commit before it",
        "{node} 推迟读取，因为已准备的事务可能在读时间戳之前提交",
    ),
    say(
        "send snapshot(",
        4,
        "{node} answers with its newest version up to the read's timestamp",
        "{node} 用不晚于读时间戳的最新版本响应读请求",
    ),
    // A client
    say(
        "send prepare(",
        4,
        "{node} has been granted both locks and asks the shards to prepare",
        "{node} 已获得两把锁，请各分片准备",
    ),
    say("on timer resend", 5, "{node} times out and asks the shards again", "{node} 等待超时，再次请求各分片"),
    say("on locked(", 2, "{node} hears that {from} has granted it the lock", "{node} 得知 {from} 已把锁授予自己"),
    say(
        "on snapshot(",
        2,
        "{node} gets a balance for its snapshot from {from}",
        "{node} 从 {from} 得到快照中的一个余额",
    ),
    say(
        "if id == running",
        3,
        "{node} hears from {from} that the transaction is committed",
        "{node} 从 {from} 得知事务已提交",
    ),
    say(
        "on aborted(id) from",
        2,
        "{node} hears from {from} that the transaction is aborted",
        "{node} 从 {from} 得知事务已中止",
    ),
    say(
        "send aborted(id) to queue",
        5,
        "{node} hears of the abort from {from} and starts the transaction again",
        "{node} 从 {from} 得知事务已中止，重新开始该事务",
    ),
];
