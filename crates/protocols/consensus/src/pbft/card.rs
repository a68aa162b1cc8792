//! What the picture shows of PBFT: each replica's data and log, the votes that it counts, and the replies at a client.

use super::{
    Asked, Client, Digest, Disk, Msg, Pbft, Phase, Prepared, Replica, Seq, Settings, Slot, View, ViewNumber, Vote,
};
use netsplit_common::shared::kv::{Op, Ret};
use netsplit_common::shared::kv_card;
use netsplit_sim::card::{Card, Content, Item, Quorum, Row, Value, Words, words};
use netsplit_sim::ordered::Set;
use netsplit_sim::{NodeId, World, told};

pub(super) use kv_card::request;

const COMMITS: Words = words("commits", "提交票");
const REPLIES: Words = words("replies", "收到回复");

pub(super) fn replica(replica: &Replica) -> Card {
    card(&replica.settings, &replica.disk, votes(replica))
}

pub(super) fn disk(settings: &Settings, disk: &Disk) -> Card {
    card(settings, disk, Row::new(COMMITS, []))
}

fn card(settings: &Settings, disk: &Disk, votes: Row) -> Card {
    let last = disk.log.last_key_value().map_or(disk.stable.seq, |(seq, _)| *seq);
    let item = |seq| disk.log.get(&seq).and_then(slot).map_or_else(|| Item::number("–"), Item::Value);
    let log = Row::log(words("log", "日志"), disk.stable.seq.saturating_add(1), last, item);
    Card::new([kv_card::data(&disk.state.store), log, votes]).voting(settings.quorum(), settings.replicas.len())
}

fn slot(slot: &Slot) -> Option<Value> {
    let committed = slot.committed.as_ref().map(|proof| &proof.request);
    let ordered = slot.order.as_ref().map(|(_, request)| request);
    let request = committed.or(ordered).or(slot.prepared.as_ref().map(|proof| &proof.request))?;
    Some(entry(request.as_ref()).settled(committed.is_some()))
}

pub(super) fn entry(request: Option<&Asked>) -> Value {
    request.map_or_else(|| Value::new("empty").neutral(), |asked| kv_card::entry(&asked.op))
}

/// The votes for a view that has not begun, or for the oldest open number, or else for the latest committed one.
fn votes(replica: &Replica) -> Row {
    let (disk, quorum) = (&replica.disk, replica.settings.quorum());
    if disk.changing {
        let wanting = replica.changes.iter().filter(|(_, change)| change.view == disk.view).map(|(by, _)| *by);
        return Row::new(words("new view", "新视图"), [Item::votes(wanting, quorum)]);
    }
    let open = disk.log.values().filter(|slot| slot.committed.is_none());
    let Some((slot, (order, _))) = open.filter_map(|slot| Some((slot, slot.order.as_ref()?))).next() else {
        let proof = disk.log.values().rev().find_map(|slot| slot.committed.as_ref());
        let signers = proof.map(|it| Item::votes(it.commits.iter().map(|vote| vote.by()), replica.settings.commits()));
        return Row::new(COMMITS, signers);
    };
    let agreeing = |phase| replica.agreeing(phase, order).into_iter().map(|vote| vote.by());
    if slot.prepared.as_ref().is_some_and(|proof| proof.order.view == order.view) {
        Row::new(COMMITS, [Item::votes(agreeing(Phase::Commit), replica.settings.commits())])
    } else {
        // The primary's pre-prepare counts as its prepare.
        let from = [order.by()].into_iter().chain(agreeing(Phase::Prepare));
        Row::new(words("prepares", "准备票"), [Item::votes(from, quorum)])
    }
}

/// Each different reply, with the replicas that gave it.
pub(super) fn client(client: &Client) -> Card {
    let mut different: Vec<(&Ret, Vec<NodeId>)> = Vec::new();
    for (by, ret) in &client.replies {
        match different.iter_mut().find(|(known, _)| *known == ret) {
            Some((_, from)) => from.push(*by),
            None => different.push((ret, vec![*by])),
        }
    }
    let needed = client.settings().one_is_honest();
    let group = |(ret, from): (&Ret, Vec<NodeId>)| {
        let said = kv_card::answer(None, ret);
        Item::group(said.iter().flat_map(Item::parts).cloned().chain([Item::votes(from, needed)]))
    };
    Card::new([Row::new(REPLIES, different.into_iter().map(group))])
}

pub(super) fn crashed_client() -> Card {
    Card::new([Row::new(REPLIES, [])])
}

fn number(seq: Seq) -> Item {
    Item::word(told!("no. {seq}", "{seq} 号"))
}

fn view(view: ViewNumber) -> Item {
    Item::word(told!("view {view}", "视图 {view}"))
}

/// The last digits of a digest: enough to see whether two votes agree.
fn digest(digest: Digest) -> Item {
    match digest {
        Digest::NULL => entry(None).settled(false).into(),
        Digest(bits) => Item::note(told!("#{:03x}", "#{:03x}", bits & 0xfff)),
    }
}

pub(super) fn content(msg: &Msg) -> Content {
    let pending = |request: Option<&Asked>| Item::from(entry(request).settled(false));
    match msg {
        Msg::Request(asked) => Content::new([pending(Some(asked))]),
        Msg::PrePrepare(order, request) => {
            let named = (order.digest != Digest::NULL).then(|| digest(order.digest));
            Content::new([pending(request.as_ref()), number(order.seq)].into_iter().chain(named))
        }
        Msg::Vote(vote) => Content::new([number(vote.seq), digest(vote.digest)]),
        Msg::Reply(reply) => Content::new(
            kv_card::answer(None, &reply.ret).into_iter().chain((reply.view > 0).then(|| view(reply.view))),
        ),
        Msg::Checkpoint(it) => Content::new([number(it.seq), digest(it.digest)]),
        Msg::ViewChange(it) => {
            let prepared = it.prepared.iter().rev().map(|proof| pending(proof.request.as_ref()));
            Content::new([view(it.view)].into_iter().chain(prepared))
        }
        Msg::NewView(it) => {
            let proofs = Item::note(told!("{} votes", "{} 票", it.changes.len()));
            Content::new([view(it.view), proofs].into_iter().chain(it.orders.iter().rev().map(|it| digest(it.digest))))
        }
        Msg::Fetch { seq } => Content::new([number(*seq)]),
        Msg::State { stable, state } => {
            Content::new([number(stable.seq)].into_iter().chain(kv_card::data(&state.store).items))
        }
        Msg::Committed(proof) => {
            let seq = proof.commits.first().map(|vote| number(vote.seq));
            Content::new([entry(proof.request.as_ref()).into()].into_iter().chain(seq))
        }
        Msg::Stable(stable) => Content::new([number(stable.seq)]),
        Msg::Status(it) => Content::new([view(it.view), number(it.stable)]).heartbeat(true),
    }
}

/// [`content`], with the request in place of its digest where some replica knows it. A forged digest stays a digest.
pub(super) fn content_in(world: &World<Pbft>, msg: &Msg) -> Content {
    let named = |vote: &Vote| {
        let replica = |id| if let View::Replica(replica) = world.view(id)? { Some(replica) } else { None };
        let slots = world.ids().filter_map(replica).filter_map(|replica| replica.disk.log.get(&vote.seq));
        let mut known = slots.flat_map(|slot| {
            let ordered = slot.order.iter().map(|(_, request)| request);
            let prepared = slot.prepared.iter().map(|proof| &proof.request);
            ordered.chain(prepared).chain(slot.committed.iter().map(|proof| &proof.request))
        });
        let request = known.find(|request| Digest::of(request.as_ref()) == vote.digest);
        request.map_or_else(|| digest(vote.digest), |request| entry(request.as_ref()).settled(false).into())
    };
    match msg {
        Msg::PrePrepare(order, request) if Digest::of(request.as_ref()) == order.digest => {
            Content::new([entry(request.as_ref()).settled(false).into(), number(order.seq)])
        }
        Msg::Vote(vote) => Content::new([named(vote), number(vote.seq)]),
        Msg::NewView(it) => {
            Content::new(content(msg).items.into_iter().take(2).chain(it.orders.iter().rev().map(|it| named(it))))
        }
        _ => content(msg),
    }
}

pub(super) fn answer(op: &Op, ret: &Ret) -> Vec<Item> {
    kv_card::answer(Some(op.key()), ret)
}

/// During a view change: who prepared the latest request, and who wants the new view. Once a replica has lied: two
/// quorums on whose word honest replicas prepared the latest number, until it is executed or the next request has begun.
/// Both pairs share an honest replica.
pub(super) fn quorums(world: &World<Pbft>) -> Vec<Quorum> {
    let replica = |id| if let View::Replica(replica) = world.view(id)? { Some(replica) } else { None };
    let replicas: Vec<&Replica> = world.ids().filter_map(replica).collect();
    let Some(settings) = replicas.first().map(|replica| replica.settings()) else { return Vec::new() };
    let honest = || replicas.iter().filter(|replica| !world.has_lied(replica.me));
    let latest = honest().filter_map(|replica| {
        Some((replica.me, replica.disk.log.values().rev().find_map(|slot| slot.prepared.as_deref())?))
    });
    let mut proofs: Vec<(NodeId, &Prepared)> = latest.collect();
    let seq = proofs.iter().map(|(_, proof)| proof.order.seq).max();
    proofs.retain(|(_, proof)| Some(proof.order.seq) == seq);

    let signers = |proof: &Prepared| -> Set<NodeId> {
        proof.prepares.iter().map(|vote| vote.by()).chain([proof.order.by()]).collect()
    };
    let counted = |(holder, proof): &(NodeId, &Prepared)| {
        let label =
            [Item::Node(*holder), Item::note(words("counted for", "计得赞成")), entry(proof.request.as_ref()).into()];
        Quorum::new(label, signers(proof), settings.quorum())
    };
    let first = proofs.first();
    let second = if let Some(next) = honest().filter(|it| it.disk.changing).map(|it| it.disk.view).max() {
        let members = replicas.iter().filter(|it| it.disk.view == next).map(|it| it.me);
        Some(Quorum::new([Item::note(words("want", "要求")), view(next)], members, settings.quorum()))
    } else if let Some((_, one)) = first.filter(|_| settings.replicas.iter().any(|id| world.has_lied(*id))) {
        let conflicting = proofs.iter().find(|(_, other)| other.order.digest != one.order.digest);
        let is_behind = |it: &&Replica| it.disk.log.get(&one.order.seq).is_some_and(|slot| slot.committed.is_none());
        let has_next = |it: &&Replica| it.disk.log.last_key_value().is_some_and(|(seq, _)| *seq > one.order.seq);
        if conflicting.is_none() && (replicas.iter().any(has_next) || !honest().any(is_behind)) {
            return Vec::new();
        }
        conflicting.or_else(|| proofs.iter().find(|(_, other)| signers(other) != signers(one))).map(counted)
    } else {
        return Vec::new();
    };
    first.map(counted).into_iter().chain(second).collect()
}
