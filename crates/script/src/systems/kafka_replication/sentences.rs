//! The sentences that narrate Kafka's replication.

use crate::systems::sentence::{Sentence, say};

pub const SENTENCES: &[Sentence] = &[
    // Every broker
    say("on timer tick", 1, "{node} sends a heartbeat to the controller", "{node} 向控制器发送心跳"),
    say(
        "if v <= version",
        2,
        "{node} hears from {from} who leads and which replicas are in sync",
        "{node} 从 {from} 得知谁是领导者、哪些副本是同步副本",
    ),
    say(
        "role = \"leader\"",
        8,
        "{node} acts as the leader, with the log that it has",
        "{node} 以自己现有的日志担任领导者",
    ),
    say("if bug truncate_to_watermark", 8, "{node} begins to act as a follower", "{node} 开始担任跟随者"),
    // The leader
    say("on append(", 2, "{node} gets a record from the producer {from}", "{node} 收到生产者 {from} 的记录"),
    say(
        "send not_enough_replicas(",
        4,
        "{node} rejects the record, because too few replicas are in sync",
        "{node} 拒绝记录，因为同步副本太少",
    ),
    say(
        "if not is_retry",
        5,
        "{node} appends the record of {from}, unless it is a retry",
        "{node} 把 {from} 的记录追加到日志（重试的除外）",
    ),
    say(
        "on poll(",
        2,
        "{node} gets a request for committed records from the consumer {from}",
        "{node} 收到消费者 {from} 读取已提交记录的请求",
    ),
    say("on fetch(", 1, "{node} gets a fetch request from {from}", "{node} 收到 {from} 的拉取请求"),
    say("send diverging(", 5, "{node} tells {from} that their logs diverge", "{node} 告诉 {from} 双方的日志有分歧"),
    say(
        "send records(",
        2,
        "{node} notes how many records {from} has, and answers its fetch",
        "{node} 记下 {from} 已有多少条记录，并响应其拉取",
    ),
    say(
        "on timer lagging(",
        1,
        "{node} checks whether it must report a lagging follower",
        "{node} 检查是否需要报告落后的跟随者",
    ),
    say(
        "if proposed == none",
        6,
        "{node} wants the controller to change the set of in-sync replicas",
        "{node} 希望控制器更改同步副本集合",
    ),
    // A follower
    say("on records(", 1, "{node} gets the answer to its fetch from {from}", "{node} 收到 {from} 对拉取的响应"),
    say(
        "log += batch",
        2,
        "{node} copies any new records from the leader {from}",
        "{node} 从领导者 {from} 复制新记录（如有）",
    ),
    say(
        "on diverging(",
        2,
        "{node} hears from {from} that their logs diverge",
        "{node} 从 {from} 得知双方的日志有分歧",
    ),
    say(
        "end_of(known)",
        6,
        "{node} cuts off any records that the epochs of {from} rule out",
        "{node} 截掉与 {from} 的 Epoch 不符的记录（如有）",
    ),
    // A client
    say(
        "on timer retry",
        3,
        "{node} times out and asks the controller who leads",
        "{node} 等待超时，向控制器询问谁是领导者",
    ),
    say(
        "on not_enough_replicas(",
        2,
        "{node} hears from {from} that too few replicas are in sync",
        "{node} 从 {from} 得知同步副本太少",
    ),
    say(
        "if e > epoch { epoch = e",
        2,
        "{node} hears from {from} which broker leads, if any",
        "{node} 从 {from} 得知领导者的情况",
    ),
    say("on appended(", 3, "{node} hears that {from} acknowledges its record", "{node} 得知 {from} 已确认自己的记录"),
    say("on polled(", 3, "{node} gets the answer to its poll from {from}", "{node} 收到 {from} 对消费请求的响应"),
    // The controller
    say("on who_leads(", 2, "{node} tells {from} which broker leads, if any", "{node} 把领导者的情况告诉 {from}"),
    say("on heartbeat(", 1, "{node} gets a heartbeat from {from}", "{node} 收到 {from} 的心跳"),
    say(
        "on alter_isr(",
        4,
        "{node} gets a request from {from} to change the in-sync replicas",
        "{node} 收到 {from} 更改同步副本集合的请求",
    ),
    say(
        "on timer session(",
        5,
        "{node} misses the heartbeats of a broker and counts it as dead",
        "{node} 收不到某个 broker 的心跳，视其为已失效",
    ),
    say(
        "if unclean_election and",
        6,
        "{node} knows no live leader and holds an election",
        "{node} 认为没有存活的领导者，尝试选出一个",
    ),
];
