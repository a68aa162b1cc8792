//! What the picture shows: whom a member takes for suspected, failed and active, and the news that rides on messages.

use super::{Incarnation, KEY, Member, Msg, Op, Phase, Records, Refusal, Ret, Status};
use netsplit_sim::card::{Card, Content, Item, Row, Words, words};
use netsplit_sim::{NodeId, SharedSort, told};

const ACTIVE: Words = words("active", "活跃");
const FAILED: Words = words("failed", "失效");

/// A node that is no member has no opinion of the others.
pub(super) fn member(member: &Member, me: NodeId) -> Card {
    let mut card = if member.phase() == Phase::Outside { disk(&Records::default()) } else { disk(member.table()) };
    let own = member.table().get(me).map(|record| incarnation(record.incarnation));
    card.rows.push(Row::new(words("itself", "自己"), own));
    card
}

pub(super) fn disk(table: &Records) -> Card {
    let all =
        |status| table.iter().filter(move |(_, record)| record.status == status).map(|(node, _)| Item::Node(node));
    Card::new([
        Row::new(words("suspects", "怀疑"), all(Status::Suspect)),
        Row::new(FAILED, all(Status::Failed)),
        Row::new(ACTIVE, all(Status::Active)),
    ])
    .with_requests()
}

pub(super) fn incarnation(number: Incarnation) -> Item {
    Item::group([Item::note(words("inc.", "世代")), Item::number(number)])
}

/// The records that differ from a founder's first one, bad news first.
fn news(records: &Records) -> Vec<Item> {
    let mut news: Vec<_> = records.iter().filter(|(_, it)| it.status != Status::Active || it.incarnation > 1).collect();
    news.shared_sort_by_key(|(_, record)| record.status == Status::Active);
    let items = news.into_iter().take(2).enumerate().map(|(nth, (node, record))| {
        let status = match record.status {
            Status::Active => Item::yes(ACTIVE),
            Status::Suspect => Item::word(words("suspected", "被怀疑")),
            Status::Failed => Item::refusal(FAILED),
            Status::Left => Item::note(words("left", "已离开")),
        };
        // Good news outweighs bad news only by its number.
        let raised =
            (record.status == Status::Active).then(|| Item::note(told!("inc. {}", "世代 {}", record.incarnation)));
        // Without it, "Ping n5 failed" reads as a ping that has failed.
        let heading = (nth == 0).then(|| Item::note(words("news:", "捎带：")));
        Item::group(heading.into_iter().chain([Item::Node(node), status]).chain(raised))
    });
    items.collect()
}

pub(super) fn content(msg: &Msg) -> Content {
    let probe = |number: &u64| Item::note(told!("#{number}", "#{number}"));
    let is_calm = |records: &Records| records.suspects() == 0 && records.failed().is_empty();
    match msg {
        Msg::Ping { number, news: told, .. } => {
            Content::new(news(told).into_iter().chain([probe(number)])).heartbeat(is_calm(told))
        }
        Msg::Ack { alive, number, news: told, .. } => {
            let alive = Item::group([Item::note(words("of", "来自")), Item::Node(*alive)]);
            Content::new(news(told).into_iter().chain([alive, probe(number)])).heartbeat(is_calm(told))
        }
        Msg::PingReq { target, number } => Content::new([Item::Node(*target), probe(number)]),
        Msg::Join { key: KEY, .. } => Content::default(),
        Msg::Join { .. } => Content::new([Item::refusal(refusal(Refusal::NotAuthenticated))]),
        Msg::Welcome { incarnation: number, .. } => Content::new([incarnation(*number)]).agreeing(true),
        Msg::Outdated { incarnation: number } => Content::new([incarnation(*number)]).agreeing(false),
        Msg::Refused { why } => Content::new([Item::note(refusal(*why))]).agreeing(false),
        Msg::Sync { table } | Msg::SyncReply { table } => Content::new(news(table)).heartbeat(true),
    }
}

fn refusal(why: Refusal) -> Words {
    match why {
        Refusal::ClusterFull => words("group full", "成员已满"),
        Refusal::UnknownNode => words("no member", "非成员"),
        Refusal::NotAuthenticated => words("wrong key", "密钥错误"),
        Refusal::AlreadyMember => words("is a member", "已是成员"),
    }
}

pub(super) fn request(op: &Op) -> Row {
    match op {
        Op::Join { via } => Row::new(words("join via", "加入"), [Item::Node(*via)]),
        Op::Leave {} => Row::new(words("leave", "离开"), [Item::word(words("the group", "本组"))]),
        Op::Members {} => Row::new(words("list", "列出"), [Item::word(words("members", "成员"))]),
    }
}

pub(super) fn answer(ret: &Ret) -> Vec<Item> {
    match ret {
        Ret::Ok => vec![Item::yes(words("ok", "成功"))],
        Ret::Refused(why) => vec![Item::refusal(refusal(*why))],
        Ret::Members(members) => members.iter().copied().map(Item::Node).collect(),
    }
}
