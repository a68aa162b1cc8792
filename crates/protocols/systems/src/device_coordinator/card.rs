//! What the picture shows of the devices: the agreed list, how far each device has executed it, and its level.

use super::{By, Deed, Msg, Named, Op, Outcome, Place, Ret, Slot, State};
use netsplit_common::shared::kv;
use netsplit_consensus::{multi_paxos::MultiPaxos, pbft::Pbft};
use netsplit_raft::raft::Raft;
use netsplit_sim::card::{Card, Content, Item, Row, Value, Words, words};
use netsplit_sim::{NodeId, Protocol, told};

const LOG: Words = words("log", "日志");
const LIMIT: Words = words("limit", "上限");

/// A coordinator's state is not on its disk.
pub(super) fn coordinator(log: &[Slot], state: Option<&State>) -> Card {
    let log = Row::log(LOG, 1, log.len() as u64, |place| slot(&log[place as usize - 1]).into());
    Card::new([log, Row::new(LIMIT, state.and_then(State::limit).map(Item::number))]).with_requests()
}

/// A disk does not know its device, so without `me` it shows the levels of all. Operations without effect are grey.
pub(super) fn device(me: Option<NodeId>, state: &State, deeds: &[Deed]) -> Card {
    let level = |device| state.level(device).map(|level| Item::from(Value::new(level)));
    let levels: Vec<Item> = match me {
        Some(me) => level(me).into_iter().collect(),
        None => state.devices().map(|it| Item::group([Item::Node(it)].into_iter().chain(level(it)))).collect(),
    };
    let executed = Row::log(LOG, 1, deeds.len() as u64, |nth| {
        let deed = &deeds[nth as usize - 1];
        if deed.outcome == Outcome::Done { slot(&deed.slot) } else { slot(&deed.slot).neutral() }.into()
    });
    let limit = Row::new(LIMIT, state.limit().map(Item::number));
    Card::new([Row::new(words("level", "档位"), levels), executed, limit]).with_requests()
}

fn entry(op: &Op) -> Value {
    Value::new(match op {
        Op::Register { .. } => "register".to_owned(),
        Op::Set { level, .. } => format!("set {level}"),
        Op::Raise { by, .. } => format!("raise {by}"),
        Op::Synchronise { .. } => "sync".to_owned(),
        Op::Limit { level } => format!("limit {level}"),
    })
}

fn slot(slot: &Slot) -> Value {
    slot.as_ref().map_or_else(|| Value::new("empty").neutral(), |named| entry(&named.op))
}

fn place(place: Place) -> Item {
    Item::note(told!("as no. {place}", "排第 {place}"))
}

/// The consensus protocol carries operations as writes to a store: show them as the operations that they are.
fn decode(item: &mut Item) {
    match item {
        Item::Value(value) => {
            let Some(key) = value.key.as_deref() else { return };
            let named = Named::read(&kv::Op::Put { key: key.into(), value: value.text.as_str().into() });
            *value = slot(&named).settled(value.settled);
        }
        Item::Group(items) => items.iter_mut().for_each(decode),
        _ => {}
    }
}

pub(super) fn content(msg: &Msg) -> Content {
    match msg {
        Msg::Ask(named) => Content::new(request(&named.op).items),
        Msg::Fetch { after } => Content::new([Item::note(told!("after {after}", "{after} 之后"))]).heartbeat(true),
        Msg::Places { slots, .. } => Content::new(slots.iter().map(|it| slot(it).into())).heartbeat(slots.is_empty()),
        Msg::Core(mail) => {
            let inner = match mail {
                By::MultiPaxos(mail) => MultiPaxos::content(&mail.body),
                By::Raft(mail) => Raft::content(&mail.body),
                By::Pbft(mail) => Pbft::content(&mail.body),
            };
            let mut content = inner.unwrap_or_default();
            content.items.iter_mut().for_each(decode);
            content
        }
    }
}

pub(super) fn request(op: &Op) -> Row {
    let devices = match op {
        Op::Register { device } => std::slice::from_ref(device),
        Op::Set { devices, .. } | Op::Raise { devices, .. } | Op::Synchronise { devices, .. } => devices,
        Op::Limit { .. } => &[],
    };
    Row::new(words("request", "请求"), [entry(op).into()].into_iter().chain(devices.iter().copied().map(Item::Node)))
}

pub(super) fn answer(_op: &Op, ret: &Ret) -> Vec<Item> {
    match ret {
        Ret::Done { place: at } => vec![Item::yes(words("done", "完成")), place(*at)],
        Ret::Forbidden { place: at } => vec![Item::refusal(words("forbidden", "被禁止")), place(*at)],
        Ret::NoDevice { place: at } => vec![Item::refusal(words("no device", "无此设备")), place(*at)],
        Ret::Refused => vec![Item::refusal(words("refused", "被拒绝"))],
        Ret::NotHere => vec![Item::refusal(words("not here", "不在此处"))],
    }
}
