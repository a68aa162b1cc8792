//! What the picture shows: to whom each server has leased the lock, who believes that it holds it, and under which tokens
//! the resource was written.

use super::{Client, Lock, Msg, Op, Ret, ServerDisk, Settings, State, Token, View, Write};
use netsplit_common::shared::disk_card::with_crashed;
use netsplit_sim::card::{Card, Content, Item, Quorum, Row, Value, Words, words};
use netsplit_sim::ordered::Map;
use netsplit_sim::{NodeId, World};

const TOKEN: Words = words("token", "令牌");
const LOCK: Words = words("lock", "锁");
const LEASED_TO: Words = words("leased to", "租约持有者");
const HELD: Words = words("held", "持有");

fn token(number: u64) -> Item {
    Item::group([Item::note(TOKEN), Item::number(number)])
}

fn holder(lease: Token) -> [Item; 2] {
    [Item::Node(lease.client), token(lease.number)]
}

pub(super) fn server(settings: &Settings, disk: &ServerDisk) -> Card {
    Card::new([
        Row::new(LEASED_TO, disk.leased.into_iter().flat_map(holder)),
        Row::new(words("highest", "最高"), disk.highest.map(|highest| token(highest.number))),
    ])
    .voting(settings.majority(), settings.servers.len())
}

pub(super) fn client(client: &Client) -> Card {
    let lock = match client.state() {
        State::Idle => Vec::new(),
        State::Asking { granted, .. } => vec![Item::votes(granted.iter().copied(), client.settings.majority())],
        State::Holding { token: held, .. } => vec![Item::yes(HELD), token(held.number)],
    };
    let unanswered = client.work.iter().map(|(_, value)| value).chain(client.sent.values().map(|(_, value)| value));
    let writes = unanswered.map(|value| Value::new(value).settled(false).into());
    Card::new([Row::new(LOCK, lock), Row::new(words("to write", "待写入"), writes)])
}

/// What a client's disk keeps.
pub(super) fn last_token(number: u64) -> Card {
    Card::new([Row::new(TOKEN, (number > 0).then(|| Item::number(number)))])
}

/// The latest write, and those before it: a falling token shows a late write that was not fenced off.
pub(super) fn resource(writes: &[Write], rejected: u64) -> Card {
    let shown = |write: &Write| [Value::new(&write.value).into(), token(write.token.number)];
    let mut latest = writes.iter().rev();
    Card::new([
        Row::new(words("value", "值"), latest.next().into_iter().flat_map(shown)),
        Row::new(words("before", "此前"), latest.next().into_iter().flat_map(shown)),
        Row::new(words("refused", "已拒绝"), (rejected > 0).then(|| Item::number(rejected))),
    ])
}

/// The servers that have granted each of the two latest leases.
pub(super) fn quorums(world: &World<Lock>) -> Vec<Quorum> {
    let (mut leases, mut needed) = (Map::<Token, Vec<NodeId>>::new(), 0);
    for node in world.ids() {
        if let Some(View::Server(server)) = world.view(node)
            && let Some(lease) = server.leased()
        {
            leases.entry(lease).or_default().push(node);
            needed = server.settings().majority();
        }
    }
    let older = leases.len().saturating_sub(2);
    let quorum = |(lease, running): (Token, Vec<NodeId>)| {
        let servers = with_crashed(world, running, &|row| *row == Row::new(LEASED_TO, holder(lease)));
        Quorum::new(holder(lease), servers, needed)
    };
    leases.into_iter().skip(older).map(quorum).collect()
}

pub(super) fn content(msg: &Msg) -> Content {
    match msg {
        Msg::Acquire { token: it } | Msg::Renew { token: it, .. } | Msg::Release { token: it } => {
            Content::new([token(it.number)])
        }
        Msg::Granted { token: it } | Msg::Renewed { token: it, .. } => Content::new([token(it.number)]).agreeing(true),
        Msg::Refused { highest, leased, .. } => {
            let state = if *leased { words("leased", "已出租") } else { words("free", "空闲") };
            Content::new([Item::note(state), token(*highest)]).agreeing(false)
        }
        Msg::Write { token: it, value, .. } => Content::new([Value::new(value).into(), token(it.number)]),
        Msg::Written { .. } => Content::default().agreeing(true),
        Msg::Rejected { .. } => Content::default().agreeing(false),
    }
}

pub(super) fn request(op: &Op) -> Row {
    match op {
        Op::TryLock {} => Row::new(words("take", "获取"), [Item::word(LOCK)]),
        Op::Renew {} => Row::new(words("renew", "续租"), [Item::word(LOCK)]),
        Op::Unlock {} => Row::new(words("release", "释放"), [Item::word(LOCK)]),
        Op::Write { value } => Row::new(words("write", "写入"), [Value::new(value).into()]),
    }
}

pub(super) fn answer(ret: &Ret) -> Vec<Item> {
    vec![match ret {
        Ret::Held(number) => return vec![Item::yes(HELD), token(*number)],
        Ret::Ok => Item::yes(words("ok", "成功")),
        Ret::Busy => Item::refusal(words("busy", "被占用")),
        Ret::NotHeld => Item::refusal(words("not held", "未持有")),
        Ret::Rejected => Item::refusal(words("rejected", "被拒绝")),
        Ret::NotHere => Item::refusal(words("not here", "不在此处")),
    }]
}
