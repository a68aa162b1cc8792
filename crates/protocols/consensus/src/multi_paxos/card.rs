//! What the picture shows of Multi-Paxos: the slots as replicas, leaders and acceptors each know them.

use super::{
    Ballot, Command, LastRound, Leader, Mode, Msg, MultiPaxos, Op, Replica, Ret, Settings, Slot, Store, View, Vows,
};
use netsplit_common::shared::disk_card::{entry_at, with_crashed};
use netsplit_common::shared::kv_card;
use netsplit_sim::card::{Card, Content, Item, Quorum, Row, Topic, Value, Words, words};
use netsplit_sim::{World, told};

pub(super) use kv_card::request;

const LOG: Words = words("log", "日志");
const ACCEPTED: Words = words("accepted", "已接受");
const ADOPTED: Words = words("adopted", "已采用");
const PROPOSES: Words = words("proposes", "提议");
const ANSWERS: Words = words("replies", "响应");
const BALLOT: Words = words("ballot", "提案编号");

/// Slots up to `last`, with a dash for each that is empty.
fn slots(label: Words, last: Option<&Slot>, value: impl Fn(Slot) -> Option<Value>) -> Row {
    Row::log(label, 1, last.copied().unwrap_or(0), |slot| value(slot).map_or_else(|| Item::number("–"), Item::Value))
}

pub(super) fn command(command: &Command, decided: bool) -> Value {
    kv_card::entry(&command.op).settled(decided)
}

pub(super) fn replica(replica: &Replica) -> Card {
    let (decisions, proposals) = (replica.decisions(), &replica.proposals);
    let log = slots(LOG, decisions.keys().next_back().max(proposals.keys().next_back()), |slot| {
        decisions.get(&slot).map(|it| command(it, true)).or_else(|| proposals.get(&slot).map(|it| command(it, false)))
    });
    Card::new([kv_card::data(replica.store()), log]).with_requests()
}

pub(super) fn crashed_replica() -> Card {
    Card::new([kv_card::data(&Store::default()), Row::new(LOG, [])]).with_requests()
}

pub(super) fn leader(leader: &Leader) -> Card {
    let needed = leader.settings().majority();
    let proposes = slots(PROPOSES, leader.proposals.keys().next_back(), |slot| {
        leader.proposals.get(&slot).map(|it| command(it, leader.is_decided(slot)))
    });
    let answers = match leader.mode() {
        Mode::Passive => Row::new(ANSWERS, []),
        Mode::Scouting { adopted, .. } => Row::new(ADOPTED, [Item::votes(adopted.iter().copied(), needed)]),
        Mode::Active { commanders } => {
            let oldest = commanders.values().next();
            Row::new(words("accepts", "收到接受"), oldest.map(|it| Item::votes(it.accepted.iter().copied(), needed)))
        }
    };
    let ballot = Some(leader.ballot()).filter(|ballot| ballot.round > 0);
    leader_card(proposes, answers, ballot.map(Item::number))
}

fn leader_card(proposes: Row, answers: Row, ballot: Option<Item>) -> Card {
    let ballot = Row::new(BALLOT, ballot);
    Card::new([Topic::Proposals.mark(proposes), Topic::Answers.mark(answers), Topic::Ballot.mark(ballot)])
}

pub(super) fn crashed_leader(last: &LastRound) -> Card {
    let round = (last.0 > 0).then(|| Item::word(told!("round {}", "第 {} 轮", last.0)));
    leader_card(Row::new(PROPOSES, []), Row::new(ANSWERS, []), round)
}

/// An acceptor never learns what is decided, so all its values are pending.
pub(super) fn acceptor(settings: &Settings, vows: &Vows) -> Card {
    let accepted = slots(ACCEPTED, vows.accepted.keys().next_back(), |slot| {
        let vote = vows.accepted.get(&slot)?;
        Some(accepted_in(&vote.command, vote.ballot))
    });
    Card::new([Topic::Log.mark(accepted), Topic::Ballot.mark(Row::new(ADOPTED, vows.adopted.map(ballot)))])
        .voting(settings.majority(), settings.acceptors.len())
}

fn accepted_in(it: &Command, ballot: Ballot) -> Value {
    command(it, false).in_term(ballot).detailed(told!("ballot {ballot}", "提案 {ballot}"))
}

fn ballot(ballot: Ballot) -> Item {
    Item::word(told!("ballot {ballot}", "提案 {ballot}"))
}

fn slot(slot: Slot) -> Item {
    Item::note(told!("slot {slot}", "槽位 {slot}"))
}

pub(super) fn content(msg: &Msg) -> Content {
    match msg {
        Msg::Propose { slot: at, command: it } => Content::new([command(it, false).into(), slot(*at)]),
        Msg::P1a { ballot: it } => Content::new([ballot(*it)]),
        Msg::P1b { ballot: asked, adopted, accepted } => {
            let latest = accepted.values().rev().map(|vote| command(&vote.command, false).into());
            Content::new([ballot(*adopted)].into_iter().chain(latest)).agreeing(asked == adopted)
        }
        Msg::P2a { ballot, slot: at, command: it } => {
            Content::new([command(it, false).into(), slot(*at), Item::number(ballot)])
        }
        Msg::P2b { ballot, slot: at, adopted } => {
            Content::new([slot(*at), Item::number(adopted)]).agreeing(ballot == adopted)
        }
        Msg::Decision { slot: at, command: it } => Content::new([command(it, true).into(), slot(*at)]),
        Msg::Alive { ballot, decided } => Content::new([Item::number(ballot), slot(*decided)]).heartbeat(true),
        Msg::Missing { from } => Content::new([slot(*from)]),
    }
}

pub(super) fn answer(op: &Op, ret: &Ret) -> Vec<Item> {
    kv_card::answer(Some(op.key()), ret)
}

/// While a scout is out: who accepted the latest slot, and who has adopted the scout's ballot.
pub(super) fn quorums(world: &World<MultiPaxos>) -> Vec<Quorum> {
    let (mut acceptors, mut scouts) = (Vec::new(), Vec::new());
    for id in world.ids() {
        match world.view(id) {
            Some(View::Acceptor(acceptor)) => acceptors.push((id, &acceptor.vows)),
            Some(View::Leader(leader)) if matches!(leader.mode(), Mode::Scouting { .. }) => scouts.push(leader),
            _ => {}
        }
    }
    let Some(scout) = scouts.into_iter().max_by_key(|leader| leader.ballot()) else { return Vec::new() };
    let needed = scout.settings().majority();
    let those = |test: &dyn Fn(&Vows) -> bool| -> Vec<_> {
        acceptors.iter().filter(|(_, vows)| test(vows)).map(|(id, _)| *id).collect()
    };
    let latest = acceptors.iter().filter_map(|(_, vows)| vows.accepted.last_key_value());
    let accepted = latest.max_by_key(|(at, vote)| (**at, vote.ballot)).map(|(at, vote)| {
        let members = those(&|vows| vows.accepted.get(at).is_some_and(|other| other.ballot == vote.ballot));
        let kept = Item::from(accepted_in(&vote.command, vote.ballot));
        let members = with_crashed(world, members, &|row| entry_at(row, *at) == Some(&kept));
        let label = [Item::note(ACCEPTED), command(&vote.command, members.len() >= needed).into(), slot(*at)];
        Quorum::new(label, members, needed)
    });
    let adopters = those(&|vows| vows.adopted == Some(scout.ballot()));
    let adopters = with_crashed(world, adopters, &|row| *row == Row::new(ADOPTED, [ballot(scout.ballot())]));
    accepted.into_iter().chain([Quorum::new([Item::note(ADOPTED), ballot(scout.ballot())], adopters, needed)]).collect()
}
