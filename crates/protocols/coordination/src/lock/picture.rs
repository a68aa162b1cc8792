//! The picture of the lock: each lease as its holder and the servers see it, and the token of each write.

use super::{Bug, Client, Lock, Msg, Resource, Ret, Settings, State, Timer, Token, View};
use netsplit_common::picture::{Emphasis, Interval, LatestRequest, Picture, Ruler, mention};
use netsplit_sim::card::{Item, Value, words};
use netsplit_sim::{Bilingual, NodeId, Time, World, told};

/// More nodes have no room for a lane each.
const MOST: usize = 24;

pub(super) fn picture(world: &World<Lock>, latest: Option<&LatestRequest<Lock>>) -> Option<Picture> {
    let settings: &Settings = match world.ids().find_map(|node| world.view(node)).filter(|_| world.size() <= MOST)? {
        View::Server(server) => server.settings(),
        View::Client(client) => &client.settings,
        View::Resource(resource) => &resource.settings,
    };
    let (now, lease) = (world.now(), settings.config.lease);
    let mut ruler = Ruler::new(now, lease.scale(5, 2), lease.scale(1, 2));
    ruler.keeps_history = true;
    let clients = world.ids().filter(|node| !settings.servers.contains(node) && settings.resource != Some(*node));
    let clients: Vec<NodeId> = clients.collect();
    // With the resource among the clients, their arrows cross fewer lanes.
    let (above, below) = clients.split_at(clients.len().div_ceil(2));
    for node in settings.servers.iter().chain(above).chain(&settings.resource).chain(below) {
        ruler.lane(*node).bars = bars(world, *node);
    }
    for server in settings.servers.iter() {
        ruler.lane(*server).note = vec![Item::note(words("lock server", "锁服务器"))];
    }
    for client in clients {
        // A small drift is allowed for, and explains nothing in the picture.
        let percent = 100 + world.clock(client).drift() / 10_000;
        if percent.abs_diff(100) >= 10 {
            ruler.lane(client).note = vec![Item::note(told!("clock at {percent}%", "时钟速度 {percent}%"))];
        }
    }
    if let Some(resource) = settings.resource {
        let lane = ruler.lane(resource);
        lane.note = vec![Item::note(words("resource", "资源"))];
        lane.arrivals = Some((None, resource));
        lane.bars.extend(refusals(world));
    }
    Some(Picture::new(ruler).captioned(caption(world, settings, latest)))
}

/// Each token has its colour.
fn token(token: Token) -> [Item; 2] {
    [Item::note(words("token", "令牌")), Value::new(token.number).into()]
}

fn due(world: &World<Lock>, node: NodeId, timer: Timer) -> Time {
    world.timers(node).find(|(armed, ..)| *armed == timer).map_or(Time::NEVER, |(.., due)| due)
}

fn bars(world: &World<Lock>, node: NodeId) -> Vec<Interval> {
    let now = world.now();
    let (first, held, until) = match world.view(node) {
        Some(View::Server(server)) => {
            let Some(held) = server.leased() else { return Vec::new() };
            let to = Item::group([Item::note(words("lease for", "锁租给")), Item::Node(held.client)]);
            (to, held, due(world, node, Timer::Expire))
        }
        Some(View::Client(client)) => {
            let Some((held, timer)) = client.holds().zip(client.lease()) else { return Vec::new() };
            (Item::note(words("holds", "持有")), held, due(world, node, timer))
        }
        Some(View::Resource(resource)) => {
            let Some(write) = resource.writes().last() else { return Vec::new() };
            let stored = Item::group([Item::note(words("stores", "存有")), Item::number(format!("“{}”", write.value))]);
            let label = [stored].into_iter().chain(token(write.token));
            let mut bars = vec![Interval::new(now, Time::NEVER, label)];
            if matches!(resource.writes(), [.., before, _] if write.token < before.token) {
                let label = Item::word(told!("accepts token {}", "接受令牌 {}", write.token));
                bars.push(Interval::new(now, Time::NEVER, [label]).with(Emphasis::Alarm));
            }
            return bars;
        }
        None => return Vec::new(),
    };
    // A paused node does not notice that its timer has run out.
    if until < now {
        let label = [Item::note(words("has not noticed", "尚未察觉")), Item::no(words("expired", "已到期"))];
        return vec![Interval::new(until, Time::NEVER, label).with(Emphasis::Alarm)];
    }
    let mut bars = vec![Interval::new(now, until, [first].into_iter().chain(token(held)))];
    if node == held.client && until != Time::NEVER {
        // The history keeps this last instant only of a lease that has run to its end.
        let label = [Item::word(words("lease expires", "租约到期"))];
        bars.push(Interval::new(Time(until.0.saturating_sub(1)), until, label).with(Emphasis::Warning));
    }
    bars
}

/// The resource keeps only a count of them. So each is read from its message, and the ruler's history keeps it.
fn refusals(world: &World<Lock>) -> impl Iterator<Item = Interval> {
    world.in_flight().filter_map(|(_, mail)| {
        let (Msg::Rejected { id }, Some(View::Client(client))) = (&mail.body, world.view(mail.name.to)) else {
            return None;
        };
        let label = Item::word(told!("refuses token {}", "拒绝令牌 {}", client.sent.get(id)?.0));
        Some(Interval::new(world.now(), Time::NEVER, [label]).with(Emphasis::Warning))
    })
}

fn caption(world: &World<Lock>, settings: &Settings, latest: Option<&LatestRequest<Lock>>) -> Bilingual {
    let client = |node| if let Some(View::Client(client)) = world.view(node) { Some((node, client)) } else { None };
    let clients: Vec<(NodeId, &Client)> = world.ids().filter_map(client).collect();
    let resource = settings.resource.and_then(|node| match world.view(node)? {
        View::Resource(resource) => Some((node, resource)),
        _ => None,
    });
    if let Some(late) = resource.and_then(|(node, resource)| late_write(node, resource, &clients)) {
        return late;
    }
    let refused = resource.filter(|(_, it)| it.rejected() > 0).map(|(node, it)| (mention(node), it));
    let holders: Vec<Token> = clients.iter().filter_map(|(_, client)| client.holds()).collect();
    let asking = clients.iter().find(|(_, client)| matches!(client.state(), State::Asking { .. }));
    let leased = |node| if let Some(View::Server(server)) = world.view(node) { server.leased() } else { None };
    let mut unanswered = clients.iter().flat_map(|(_, client)| client.sent.values());
    if holders.is_empty()
        && let Some((token, _)) = unanswered.next()
    {
        let who = mention(token.client);
        return told!(
            "{who} has lost the lock, but its write is still pending",
            "{who} 已不再持有锁，但它的写入还没有完成"
        );
    }
    if let [held] = holders[..]
        && let Some(asked) = latest.filter(|it| it.answer == Some(&Ret::Busy) && it.node != held.client)
    {
        let (holder, other) = (mention(held.client), mention(asked.node));
        return told!("{holder} holds the lock, and {other} did not get it", "{holder} 持有锁，{other} 没有得到");
    }
    match (&holders[..], asking, refused, world.ids().find_map(leased)) {
        ([one, other, ..], ..) => {
            let (one, other) = (mention(one.client), mention(other.client));
            told!("{one} and {other} both believe that they hold the lock", "{one} 和 {other} 都以为自己持有锁")
        }
        ([held], ..) if world.ids().any(|node| leased(node) == Some(*held)) => {
            told!("{} holds the lock with token {held}", "{} 持有锁，令牌为 {held}", mention(held.client))
        }
        ([held], ..) => {
            let who = mention(held.client);
            told!(
                "{who} believes in a lease that no running server keeps",
                "{who} 以为租约仍有效，但运行中的服务器都没有保留它"
            )
        }
        (_, Some((node, _)), ..) => told!("{} asks the servers for a lease", "{} 向服务器申请租约", mention(*node)),
        (_, _, Some((name, resource)), _) => refused_writes(&name, resource),
        (.., Some(lease)) => {
            let who = mention(lease.client);
            told!("The lease of {who} has not ended at every server yet", "{who} 的租约尚未在所有服务器上结束")
        }
        _ => told!("The lock is free", "锁是空闲的"),
    }
}

fn refused_writes(name: &str, resource: &Resource) -> Bilingual {
    let count = resource.rejected();
    let writes = if count == 1 { "a late write".to_owned() } else { format!("{count} late writes") };
    let refused = told!("{name} has refused {writes}", "{name} 已拒绝 {count} 次迟到的写入");
    let Some(last) = resource.writes().last().filter(|_| !resource.settings.broken(Bug::NoFencing)) else {
        return refused;
    };
    let least = last.token;
    told!([refused], "{refused}: it has already seen token {least}", "{refused}：它已见过令牌 {least}")
}

/// A write with a lower token than the one before it: accepted, or on its way.
fn late_write(node: NodeId, resource: &Resource, clients: &[(NodeId, &Client)]) -> Option<Bilingual> {
    let (name, highest) = (mention(node), resource.writes().last()?.token);
    if let [.., before, last] = resource.writes()
        && last.token < before.token
    {
        let before = before.token;
        return Some(told!(
            "{name} has accepted token {highest} after token {before}",
            "{name} 在令牌 {before} 之后接受了令牌 {highest}"
        ));
    }
    let (old, _) = clients.iter().flat_map(|(_, client)| client.sent.values()).find(|(token, _)| *token < highest)?;
    let who = mention(old.client);
    Some(told!(
        "{who} writes with token {old}, but {name} has already seen token {highest}",
        "{who} 用令牌 {old} 写入，但 {name} 已见过令牌 {highest}"
    ))
}
