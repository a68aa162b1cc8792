//! The sentences that narrate chain replication.

use crate::systems::sentence::{Sentence, say};

pub const SENTENCES: &[Sentence] = &[
    // A server
    say("on timer tick", 1, "{node} sends a heartbeat to the master", "{node} 向主控节点发送心跳"),
    say(
        "on alive(",
        1,
        "{node} gets a lease from {from} in answer to its heartbeat",
        "{node} 收到 {from} 响应心跳而发来的租约",
    ),
    say(
        "if v <= view",
        2,
        "{node} hears from {from} which servers form the chain",
        "{node} 从 {from} 得知链由哪些服务器组成",
    ),
    say(
        "role = \"removed\"",
        7,
        "{node} knows that it was removed, and has dropped its history",
        "{node} 知道自己已被移除，并已丢弃历史",
    ),
    say(
        "role = \"joining\"",
        7,
        "{node} is back in the chain, but has no history yet",
        "{node} 回到了链中，但还没有历史",
    ),
    say("role = \"single\"", 7, "{node} acts as both the head and the tail", "{node} 同时担任链头和链尾"),
    say("role = \"head\"", 7, "{node} acts as the head of the chain", "{node} 担任链头"),
    say("role = \"tail\"", 7, "{node} acts as the tail of the chain", "{node} 担任链尾"),
    say("else { role = \"middle\" }", 7, "{node} acts as a middle server of the chain", "{node} 担任链的中间节点"),
    say("on update(", 2, "{node} gets a write from {from}", "{node} 收到 {from} 的写入"),
    say("apply({key: key", 5, "{node} stores the write of {from}, as the head", "{node} 作为链头存下 {from} 的写入"),
    say(
        "send done(it.id)",
        6,
        "{node} confirms the writes that have reached it, as the tail",
        "{node} 作为链尾确认已到达的写入",
    ),
    say("on forward(", 2, "{node} gets a part of the history from {from}", "{node} 收到 {from} 发来的一段历史"),
    say(
        "if after > had",
        3,
        "{node} has missed earlier writes and asks {from} for them",
        "{node} 漏掉了更早的写入，向 {from} 索取",
    ),
    say(
        "pass_on(had)",
        5,
        "{node} stores the writes from {from} and passes them down the chain",
        "{node} 存下 {from} 发来的写入，并沿链传递",
    ),
    say(
        "confirm(acked)",
        4,
        "{node} finds no new write in the message from {from}",
        "{node} 在 {from} 的消息中没有发现新的写入",
    ),
    say("on missing(", 2, "{node} hears that {from} asks for missing history", "{node} 得知 {from} 索取缺少的历史"),
    say(
        "on ack(",
        2,
        "{node} hears from {from} how many writes the tail has",
        "{node} 从 {from} 得知链尾已有多少次写入",
    ),
    say("on query(", 2, "{node} gets a read from {from}", "{node} 收到 {from} 的读请求"),
    say(
        "not bug early_tail",
        3,
        "{node} ignores the read, because it has no history yet",
        "{node} 还没有历史，因此忽略读请求",
    ),
    say(
        "not bug no_lease",
        4,
        "{node} ignores the read, because it has no valid lease",
        "{node} 没有有效的租约，因此忽略读请求",
    ),
    say(
        "send result(",
        6,
        "{node} answers the read from its own store, as the tail",
        "{node} 作为链尾，用自己的存储响应读请求",
    ),
    // The master
    say("on heartbeat(", 1, "{node} gets a heartbeat from {from}", "{node} 收到 {from} 的心跳"),
    say(
        "on timer check",
        1,
        "{node} checks whether a server has been silent for too long",
        "{node} 检查是否有服务器失联过久",
    ),
    say(
        "change(chain - [node])",
        8,
        "{node} removes a silent server from the chain",
        "{node} 把失联的服务器从链中移除",
    ),
    say(
        "view += 1",
        7,
        "{node} adds a returning server to the chain, as the new tail",
        "{node} 把回来的服务器加为新的链尾",
    ),
    say(
        "on which_chain(",
        2,
        "{node} tells {from} which servers form the chain",
        "{node} 告诉 {from} 链由哪些服务器组成",
    ),
    // A client
    say(
        "on timer retry",
        3,
        "{node} times out, asks the master for the chain, and retries",
        "{node} 等待超时，向主控节点询问链的组成并重试",
    ),
    say(
        "if v > view",
        2,
        "{node} hears from {from} which servers form the chain",
        "{node} 从 {from} 得知链由哪些服务器组成",
    ),
    say("on done(", 3, "{node} hears from {from} that the write is committed", "{node} 从 {from} 得知写入已提交"),
    say("on result(", 3, "{node} gets the result of its read from {from}", "{node} 从 {from} 得到读取的结果"),
];
