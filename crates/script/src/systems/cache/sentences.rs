//! The sentences that narrate the cache with leases.

use crate::systems::sentence::{Sentence, say};

pub const SENTENCES: &[Sentence] = &[
    // The database
    say("on select(", 3, "{node} reads the key from its rows for {from}", "{node} 为 {from} 从数据库读出该键"),
    say("on update(", 2, "{node} gets a write from {from}", "{node} 收到 {from} 的写入"),
    say(
        "rows[key] = value",
        6,
        "{node} commits the write of {from} to the database",
        "{node} 把 {from} 的写入提交到数据库",
    ),
    say(
        "on timer tail",
        2,
        "{node} sends the cache any unconfirmed deletes from its commit log",
        "{node} 检查提交日志，如有未确认的删除就发给缓存",
    ),
    say("on invalidated(", 2, "{node} hears that {from} has deleted the key", "{node} 得知 {from} 已删除该键"),
    // The cache
    say("on lookup(", 2, "{node} looks up a key for {from}", "{node} 为 {from} 查找一个键"),
    say(
        "send hit(",
        5,
        "{node} has a cache hit and sends {from} the cached value",
        "{node} 缓存命中，把缓存的值发给 {from}",
    ),
    say(
        "send wait(",
        5,
        "{node} tells {from} to wait, because the key is already leased",
        "{node} 让 {from} 等待，因为该键的租约已经发出",
    ),
    say("send miss(", 5, "{node} has a cache miss and gives {from} a lease", "{node} 缓存未命中，给 {from} 一个租约"),
    say("on set(", 2, "{node} gets a value to cache from {from}", "{node} 收到 {from} 要缓存的值"),
    say(
        "if leases[key] != lease",
        5,
        "{node} refuses the value of {from}, whose lease is no longer valid",
        "{node} 拒绝 {from} 的值，因为其租约已失效",
    ),
    say(
        "cached[key] = value",
        6,
        "{node} accepts what {from} has read from the database",
        "{node} 接受 {from} 从数据库读到的结果",
    ),
    say(
        "on delete(",
        4,
        "{node} drops any cached value and lease of the key {from} wrote",
        "{node} 清除 {from} 所写的键的缓存值和租约（如有）",
    ),
    say(
        "on invalidate(",
        4,
        "{node} invalidates the key, as the commit log of {from} demands",
        "{node} 按 {from} 的提交日志使该键失效",
    ),
    say("on timer expire(", 4, "{node} ends a lease that was not used in time", "{node} 结束一个未及时使用的租约"),
    // A client
    say("on timer resend", 2, "{node} has no result yet and asks again", "{node} 还没有得到结果，再次请求"),
    say("on hit(", 3, "{node} gets the cached value from {from}", "{node} 从 {from} 得到缓存的值"),
    say(
        "on wait(",
        2,
        "{node} hears from {from} that the key is already leased",
        "{node} 从 {from} 得知该键的租约已经发出",
    ),
    say("on miss(", 2, "{node} hears from {from} that the key is not cached", "{node} 从 {from} 得知该键不在缓存中"),
    say(
        "holds = lease",
        4,
        "{node} takes the lease from {from} and asks the database",
        "{node} 接受 {from} 的租约，去读数据库",
    ),
    say("on row(", 3, "{node} gets the result of its database read from {from}", "{node} 从 {from} 得到读数据库的结果"),
    say("on updated(", 2, "{node} hears from {from} that the write is committed", "{node} 从 {from} 得知写入已提交"),
    say(
        "send delete(",
        5,
        "{node} finishes its write and tells the cache to delete the key",
        "{node} 完成写入，让缓存删除该键",
    ),
];
