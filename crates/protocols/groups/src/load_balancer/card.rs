//! What the picture shows: the queue of each server, and what the balancer believes about the servers.

use super::{Balancer, Breaker, Member, Msg, Ret, Server};
use netsplit_sim::card::{Card, Content, Item, Row, Words, words};
use netsplit_sim::{NodeId, OpId};

pub(super) fn server(server: &Server, me: NodeId) -> Card {
    let (value, of) = (server.queue().len() as u64, u64::from(server.settings().config.queue));
    Card::new([
        Row::new(words("queue", "队列"), [Item::Bar { value, of }, Item::number(format_args!("{value}/{of}"))]),
        Row::new(words("requests", "请求"), server.queue().iter().map(|job| name(job.id))),
        Row::new(words("speed", "速度"), [Item::number(format_args!("{}%", server.settings().speed(me)))]),
    ])
}

/// `is_up` says whether a server has answered its health checks.
pub(super) fn balancer(balancer: &Balancer, is_up: impl Fn(&Member) -> bool) -> Card {
    let pool = || balancer.pool().iter().map(|(server, member)| (Item::Node(*server), member));
    let open = pool()
        .filter(|(_, member)| member.connections > 0)
        .map(|(server, member)| Item::group([server, Item::note(words("×", "×")), Item::number(member.connections)]));
    let breakers = pool().filter_map(|(server, member)| match member.breaker {
        Breaker::Closed(_) => None,
        Breaker::Open => Some(Item::group([server, Item::no(words("open", "断开"))])),
        Breaker::HalfOpen(_) => Some(Item::group([server, Item::note(words("half open", "半开"))])),
    });
    let mut breakers = Vec::from_iter(breakers);
    if breakers.is_empty() && balancer.settings().config.breaker > 0 {
        breakers.push(Item::note(words("all closed", "全部闭合")));
    }
    let retries = balancer.open().values().filter(|attempt| attempt.retries > 0).count();
    let budget =
        balancer.allowed_retries().map(|most| Item::group([Item::note(words("budget", "预算")), Item::number(most)]));
    Card::new([
        Row::new(words("open", "进行中"), open),
        Row::new(words("down", "不可用"), pool().filter(|(_, member)| !is_up(member)).map(|(server, _)| server)),
        Row::new(words("breaker", "熔断器"), breakers),
        Row::new(words("retries", "重试"), std::iter::once(Item::number(retries)).chain(budget)),
    ])
}

fn name(request: OpId) -> Item {
    Item::number(format_args!("#{}", request.0))
}

pub(super) fn content(msg: &Msg) -> Content {
    match msg {
        Msg::Request { id } | Msg::Forward { id, .. } => Content::new([name(*id)]),
        Msg::Answer { id, ret: Ret::Ok } => Content::new([name(*id)]).agreeing(true),
        Msg::Answer { id, ret } => Content::new([name(*id), Item::note(outcome(*ret))]).agreeing(false),
        Msg::Response { .. } => Content::default().agreeing(true),
        Msg::Overloaded { .. } => Content::default().agreeing(false),
        Msg::Check { .. } | Msg::Healthy { .. } => Content::default().heartbeat(true),
    }
}

pub(super) fn request() -> Row {
    Row::new(words("send", "发送"), [Item::word(words("request", "请求"))])
}

pub(super) fn answer(ret: &Ret) -> Vec<Item> {
    vec![if *ret == Ret::Ok { Item::yes(outcome(*ret)) } else { Item::refusal(outcome(*ret)) }]
}

fn outcome(ret: Ret) -> Words {
    match ret {
        Ret::Ok => words("served", "已处理"),
        Ret::Refused => words("refused", "被拒绝"),
        Ret::TimedOut => words("timed out", "超时"),
        Ret::NotHere => words("not here", "不在此处"),
    }
}
