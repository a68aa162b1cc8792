//! The sentences that narrate mutual exclusion.

use crate::systems::sentence::{Sentence, say};

pub const SENTENCES: &[Sentence] = &[
    // Both algorithms
    say("role = \"waiting\"", 5, "{node} wants to enter the critical section", "{node} 想要进入临界区"),
    say("role = \"holder\"", 7, "{node} enters the critical section", "{node} 进入临界区"),
    say("on timer leave", 6, "{node} leaves the critical section", "{node} 离开临界区"),
    say(
        "on timer resend",
        3,
        "{node} still lacks an answer and sends its message again",
        "{node} 仍缺少响应，重发消息",
    ),
    // Ricart-Agrawala
    say("on ask(", 2, "{node} hears that {from} wants to enter", "{node} 得知 {from} 想要进入临界区"),
    say(
        "deferred[other] =",
        5,
        "{node} defers the request of {from} until after its own turn",
        "{node} 把 {from} 的请求推迟到自己用完临界区之后",
    ),
    say(
        "if role == \"holder\" or first",
        4,
        "{node} gives {from} permission to enter",
        "{node} 许可 {from} 进入临界区",
    ),
    say("on permit(", 2, "{node} gets a permission from {from}", "{node} 收到 {from} 的许可"),
    say(
        "if time != stamp",
        3,
        "{node} ignores a permission from {from} that answers another request",
        "{node} 忽略 {from} 针对另一次请求的许可",
    ),
    say(
        "granted += {other}",
        4,
        "{node} counts the permission of {from} and waits for the rest",
        "{node} 记下 {from} 的许可，继续等待其余的许可",
    ),
    // The token ring
    say("unconfirmed = token + 1", 4, "{node} passes the token to the next node", "{node} 把令牌传给下一个节点"),
    say("on pass(", 2, "{node} gets a token from {from}", "{node} 收到 {from} 的令牌"),
    say(
        "if count <= seen",
        3,
        "{node} ignores a token from {from} that it has had already",
        "{node} 忽略 {from} 发来的令牌，因为已经收到过",
    ),
    say("token = count", 5, "{node} takes the token from {from}", "{node} 接过 {from} 的令牌"),
    say("on got(", 1, "{node} hears that {from} has received the token", "{node} 得知 {from} 已收到令牌"),
    say(
        "on timer rest",
        1,
        "{node} checks whether it has an unused token to pass on",
        "{node} 检查是否有闲置的令牌要传出",
    ),
];
