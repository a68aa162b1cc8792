//! The picture of the load balancer: each server's queue, and the ways that the balancer still uses.

use super::balancer::LEAST_RETRIES;
use super::{Balancer, Breaker, Bug, Job, LoadBalancer, Member, Policy, Server, Settings, View};
use netsplit_common::picture::{Emphasis, Picture, Pipeline, Queue, mention};
use netsplit_sim::card::{Item, words};
use netsplit_sim::{Bilingual, Condition, NodeId, World, told};

pub(super) fn picture(world: &World<LoadBalancer>) -> Option<Picture> {
    let settings = match world.ids().find_map(|node| world.view(node))? {
        View::Server(server) => server.settings(),
        View::Balancer(balancer) => balancer.settings(),
        View::Client(client) => client.settings(),
    };
    let (servers, balancers) = (&settings.servers, &settings.balancers);
    let clients: Vec<_> = world.ids().filter(|node| !servers.contains(node) && !balancers.contains(node)).collect();
    let mut pipeline = Pipeline::new([clients.clone(), balancers.clone(), servers.clone()]);
    pipeline.has_curve = true;
    for client in clients {
        if let Some(balancer) = settings.balancer(client) {
            pipeline.add_arrow(client, balancer, words("", ""), Emphasis::Plain);
        }
    }
    for node in balancers {
        pipeline.station_mut(*node).role = told!("balancer", "负载均衡器");
        if let Some(View::Balancer(balancer)) = world.view(*node) {
            add_balancer(&mut pipeline, *node, balancer);
        }
    }
    for node in servers {
        let jobs = server(world, *node).map_or(&[][..], Server::queue);
        let station = pipeline.station_mut(*node);
        station.queue = Some(Queue::new(jobs.iter().map(|job| is_wanted(world, job)), settings.config.queue as usize));
        station.note = server_note(world, *node, settings);
    }
    let caption = overload_caption(&pipeline)
        .or_else(|| servers.iter().find_map(|server| server_caption(world, *server, settings)))
        .or_else(|| budget_caption(world, settings))
        .or_else(|| queue_caption(&pipeline, settings))
        .unwrap_or_else(|| policy_caption(settings.config.policy));
    Some(Picture::new(pipeline).captioned(caption))
}

fn server(world: &World<LoadBalancer>, node: NodeId) -> Option<&Server> {
    if let View::Server(server) = world.view(node)? { Some(server) } else { None }
}

/// After its timeout, the balancer ignores the answer to an attempt.
fn is_wanted(world: &World<LoadBalancer>, job: &Job) -> bool {
    matches!(world.view(job.balancer), Some(View::Balancer(balancer)) if balancer.open().get(&job.attempt).is_some())
}

fn add_balancer(pipeline: &mut Pipeline, node: NodeId, balancer: &Balancer) {
    pipeline.station_mut(node).note = retry_note(balancer);
    for (server, member) in balancer.pool() {
        let (label, emphasis) = match member.breaker {
            Breaker::Open => (words("breaker open", "熔断"), Emphasis::Warning),
            Breaker::HalfOpen(_) => (words("breaker half open", "熔断器半开"), Emphasis::Warning),
            Breaker::Closed(_) if !balancer.is_usable(member) => (words("no requests", "没有请求"), Emphasis::Warning),
            Breaker::Closed(_) => (words("", ""), Emphasis::Plain),
        };
        pipeline.add_arrow(node, *server, label, emphasis);
    }
}

fn retries(balancer: &Balancer) -> u64 {
    balancer.open().values().filter(|attempt| attempt.retries > 0).count() as u64
}

/// How much of the retry budget is used, while any is.
fn retry_note(balancer: &Balancer) -> Vec<Item> {
    let (open, retries) = (balancer.open().len() as u64, retries(balancer));
    if retries == 0 {
        return Vec::new();
    }
    let Some(mut allowed) = balancer.allowed_retries() else {
        let count = told!("{retries} of {open} retried", "重试：{retries}/{open}");
        let count = if 3 * retries > open { Item::no(count) } else { Item::note(count) };
        return vec![Item::note(words("no retry budget", "没有重试预算")), count];
    };
    // The budget shrinks as requests end, but the retries that were sent stay within the rule.
    if !balancer.settings().broken(Bug::RetryCountsAsNew) {
        allowed = allowed.max(retries);
    }
    let count = told!("{retries} of {allowed} used", "已用 {retries}/{allowed}");
    let count = if retries > allowed { Item::no(count) } else { Item::word(count) };
    vec![Item::note(words("retry budget", "重试预算")), count]
}

/// A budget is used up only for moments, so the caption stands whenever it may be, and does not flicker.
fn budget_caption(world: &World<LoadBalancer>, settings: &Settings) -> Option<Bilingual> {
    let node = *settings.balancers.first()?;
    let View::Balancer(balancer) = world.view(node)? else { return None };
    if balancer.allowed_retries().is_none() || retries(balancer) + 1 < LEAST_RETRIES {
        return None;
    }
    let (who, retries, open) = (mention(node), retries(balancer), balancer.open().len());
    Some(if settings.broken(Bug::RetryCountsAsNew) {
        told!(
            "{who} does not count its retries: {retries} of {open} open requests are retries",
            "{who} 没有统计重试：{open} 个未完成的请求中有 {retries} 个是重试"
        )
    } else {
        told!(
            "{who} keeps to its budget: {retries} of {open} open requests are retries",
            "{who} 遵守重试预算：{open} 个未完成的请求中有 {retries} 个是重试"
        )
    })
}

fn server_note(world: &World<LoadBalancer>, node: NodeId, settings: &Settings) -> Vec<Item> {
    let mut note = Vec::new();
    let Some(server) = server(world, node) else { return note };
    if world.condition(node) == Condition::Paused {
        note.push(Item::no(words("paused", "已暂停")));
    } else if server.queue().len() >= settings.config.queue as usize {
        note.push(Item::no(words("full", "已满")));
    }
    let speed = settings.speed(node);
    if speed != 100 {
        note.push(Item::word(told!("speed {speed}%", "速度 {speed}%")));
    }
    note
}

fn queues(pipeline: &Pipeline) -> impl Iterator<Item = (NodeId, &Queue)> {
    pipeline.stations.iter().filter_map(|station| Some((station.node, station.queue.as_ref()?)))
}

/// What matters more than the failure of a single server.
fn overload_caption(pipeline: &Pipeline) -> Option<Bilingual> {
    let (node, longest) = queues(pipeline).max_by_key(|(_, queue)| queue.wanted.len())?;
    let (name, length, limit) = (mention(node), longest.wanted.len(), longest.limit);
    if length > limit {
        return Some(told!(
            "{name} refuses nothing: {length} requests are in a queue for {limit}",
            "{name} 从不拒绝：容量为 {limit} 的队列里有 {length} 个请求"
        ));
    }
    let is_wasted = queues(pipeline).all(|(_, queue)| queue.wanted.first() == Some(&false));
    is_wasted.then(|| told!("Every server works on a request that has timed out", "每台服务器处理的都是已经超时的请求"))
}

/// A queue is full only for moments, so the caption comes a little earlier, and does not flicker.
fn queue_caption(pipeline: &Pipeline, settings: &Settings) -> Option<Bilingual> {
    let all: usize = queues(pipeline).map(|(_, queue)| queue.wanted.len()).sum();
    let abandoned: usize = queues(pipeline).map(|(_, queue)| queue.abandoned()).sum();
    if abandoned > 0 {
        return Some(told!(
            "Nobody waits any more for {abandoned} of the {all} queued requests",
            "排队的 {all} 个请求中，有 {abandoned} 个已无人等待"
        ));
    }
    let limit = settings.config.queue;
    let is_long = queues(pipeline).any(|(_, queue)| 5 * queue.wanted.len() as u64 >= 4 * u64::from(limit));
    (is_long && !settings.broken(Bug::NoBackPressure)).then(|| {
        told!(
            "A queue holds at most {limit}, and a full one refuses requests",
            "队列最多容纳 {limit} 个请求，满了就拒绝"
        )
    })
}

/// Compares what the first running balancer thinks of a server with the truth.
fn server_caption(world: &World<LoadBalancer>, server: NodeId, settings: &Settings) -> Option<Bilingual> {
    let (node, balancer) = settings.balancers.iter().find_map(|node| match world.view(*node)? {
        View::Balancer(balancer) => Some((*node, balancer)),
        _ => None,
    })?;
    let member: &Member = balancer.pool().get(&server)?;
    let (name, who, counted) = (mention(server), mention(node), member.connections);
    let open = balancer.open().values().filter(|attempt| attempt.server == server).count() as u64;
    Some(match (member.breaker, world.condition(server)) {
        (Breaker::Open, _) => {
            told!(
                "The circuit breaker is open: {who} sends nothing to {name}",
                "熔断器已断开：{who} 不向 {name} 发送请求"
            )
        }
        (Breaker::HalfOpen(_), _) => {
            told!("{who} lets only one trial request through to {name}", "{who} 只向 {name} 放行一个试探请求")
        }
        _ if !balancer.is_usable(member) => told!(
            "{name} has missed its health checks, so {who} sends it no requests",
            "{name} 没有响应健康检查，所以 {who} 不向它发送请求"
        ),
        (_, Condition::Down) if world.latest(server).some().is_some() => {
            told!("{name} has crashed, but {who} still sends it requests", "{name} 已崩溃，但 {who} 仍向它发送请求")
        }
        (_, Condition::Paused) => {
            told!("{name} is paused, but {who} still sends it requests", "{name} 已暂停，但 {who} 仍向它发送请求")
        }
        _ if counted > open => told!(
            "{who} counts {counted} connections to {name}, but uses {open}",
            "{who} 记着 {counted} 个到 {name} 的连接，实际只用 {open} 个"
        ),
        _ => return None,
    })
}

fn policy_caption(policy: Policy) -> Bilingual {
    match policy {
        Policy::Random => told!("Each request goes to a random server", "每个请求发给一台随机的服务器"),
        Policy::RoundRobin => {
            told!("The servers get requests in turn, however busy they are", "服务器轮流得到请求，无论多忙")
        }
        Policy::LeastConnections => {
            told!("Each request goes to the server with the fewest open requests", "每个请求发给未完成请求最少的服务器")
        }
        Policy::TwoChoices => {
            told!("Each request goes to the less busy of two random servers", "每个请求发给两台随机服务器中较闲的一台")
        }
        Policy::Weighted => told!("A faster server gets more of the requests", "越快的服务器得到的请求越多"),
    }
}
