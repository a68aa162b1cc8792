//! The picture of the first sender's link: a column for each number, both ends as rows, and a frame round the window.

use super::{Msg, Parcel, Receiver, ReliableLink, Sender, Seq, View};
use crate::card::DELIVERED;
use netsplit_common::picture::{Cell, Emphasis, Grid, Picture, mention};
use netsplit_sim::card::{Item, Value, words};
use netsplit_sim::{Condition, NodeId, World, told};

/// The window slides by so many numbers before the columns move on.
const SLIDE: u64 = 3;
/// So much of a larger window is shown.
const MOST: u64 = 5;

pub(super) fn picture(world: &World<ReliableLink>) -> Option<Picture> {
    let settings: &super::Settings = match world.ids().find_map(|id| world.view(id))? {
        View::Sender(sender) => sender.settings(),
        View::Receiver(receiver) => &receiver.settings,
    };
    let from = *settings.senders.first()?;
    let to = settings.receiver_of(from);
    let sender = if let Some(View::Sender(it)) = world.view(from) { Some(it) } else { None };
    let receiver = if let Some(View::Receiver(it)) = world.view(to) { Some(it) } else { None };
    let due = receiver.and_then(|it| it.inboxes().get(&from)).map_or(0, |inbox| inbox.due);
    let (floor, size) = (sender.map_or(due, Sender::floor), u64::from(settings.config.window));
    let first = floor.saturating_sub(1) / SLIDE * SLIDE;
    let numbers = first..first + SLIDE + size.min(MOST);
    let head = |seq: Seq| {
        let is_inside = sender.is_some() && (floor..floor + size).contains(&seq);
        let window = is_inside.then(|| Item::note(told!("window of {size}", "窗口大小 {size}")));
        [Item::number(format!("#{seq}"))].into_iter().chain(window).collect::<Vec<Item>>()
    };
    let mut grid = Grid::new(words("has", "持有"), numbers.clone().map(head));
    grid.add_row(from, numbers.clone().filter_map(|seq| Some(sent(sender?, seq))));
    let is_sent = sender.is_some_and(|it| (floor..floor + it.tries.len() as u64).contains(&due));
    let is_lost = is_sent && world.condition(to) == Condition::Up && !is_in_flight(world, from, due);
    grid.add_row(to, numbers.filter_map(|seq| Some(received(receiver?, from, seq, is_lost))));

    let twice = grid.rows[1].1.iter().any(|cell| cell.emphasis == Emphasis::Alarm);
    let has_gap = receiver.is_some_and(|it| has_gap(it, from));
    let (from, to) = (mention(from), mention(to));
    Some(Picture::new(grid).captioned(match sender {
        _ if twice => told!("{to} has delivered a message more than once", "{to} 重复交付了一条消息"),
        _ if is_lost && has_gap => {
            told!("#{due} was lost, so {to} holds the later messages back", "#{due} 已丢失，所以 {to} 暂存后面的消息")
        }
        _ if is_lost => told!("#{due} was lost, but {from} still has a copy", "#{due} 已丢失，但 {from} 还留有副本"),
        Some(it) if it.tries.front().is_some_and(|tries| *tries == settings.config.give_up) && floor < due => told!(
            "{to} has delivered #{floor}, but {from} will give it up unless it hears of that",
            "{to} 已交付 #{floor}，但 {from} 若收不到确认就会放弃它"
        ),
        Some(it) if it.tries.front().is_some_and(|tries| *tries > 1) => {
            told!(
                "#{floor} has no acknowledgement, so {from} has sent it again",
                "#{floor} 没有得到确认，所以 {from} 重发了它"
            )
        }
        _ if has_gap => {
            told!("#{due} is missing, so {to} holds the later messages back", "缺少 #{due}，所以 {to} 暂存后面的消息")
        }
        Some(it) if it.resent.0.end > first && settings.config.give_up == 0 => told!(
            "{to} has acknowledged what {from} resent, and the window has moved on",
            "{to} 已确认 {from} 重发的消息，窗口已向前滑动"
        ),
        _ => told!("{from} keeps each message until {to} acknowledges it", "{from} 保留每条消息，直到 {to} 确认"),
    }))
}

fn is_in_flight(world: &World<ReliableLink>, from: NodeId, wanted: Seq) -> bool {
    world
        .in_flight()
        .any(|(_, mail)| mail.name.from == from && matches!(mail.body, Msg::Data { seq, .. } if seq == wanted))
}

fn sent(sender: &Sender, seq: Seq) -> Cell {
    let Some(place) = seq.checked_sub(sender.floor()).map(|place| place as usize) else {
        // The sender does not remember which ones it gave up.
        let never_gives_up = sender.settings().config.give_up == 0;
        let outcome = if never_gives_up {
            Item::yes(words("acked", "已确认"))
        } else {
            Item::note(words("ended", "已结束"))
        };
        let resent = sender.resent.0.contains(&seq).then(|| Item::note(words("resent", "已重发")));
        return Cell::new([outcome].into_iter().chain(resent));
    };
    let Some(waiting) = sender.outbox().parcels.get(place) else { return Cell::new([]) };
    let state = match sender.tries.get(place) {
        None => told!("queued", "排队"),
        Some(1) => told!("sent", "已发送"),
        Some(2) => told!("resent", "已重发"),
        Some(tries) => told!("sent {tries}×", "已发 {tries} 次"),
    };
    Cell::new([Value::new(&waiting.parcel.text).settled(false).into(), Item::note(state)])
}

fn has_gap(receiver: &Receiver, from: NodeId) -> bool {
    receiver.early.get(&from).is_some_and(|early| !early.is_empty())
}

fn received(receiver: &Receiver, from: NodeId, seq: Seq, is_due_lost: bool) -> Cell {
    let inbox = receiver.inboxes().get(&from);
    if is_due_lost && seq == inbox.map_or(0, |it| it.due) {
        return Cell::new([Item::no(words("lost", "丢失"))]);
    }
    let Some(inbox) = inbox else { return Cell::new([]) };
    if let Some(parcel) = receiver.early.get(&from).and_then(|early| early.get(&seq)) {
        return Cell::new([Value::new(&parcel.text).settled(false).into(), Item::note(words("early", "早到"))]);
    }
    if seq >= inbox.due {
        let is_missing = seq == inbox.due && has_gap(receiver, from);
        return Cell::new(is_missing.then(|| Item::word(words("gap", "缺失")))).with(Emphasis::Warning);
    }
    // The inbox keeps no numbers. They can be counted back, unless some were skipped.
    if inbox.delivered < inbox.due {
        return Cell::new([Item::note(words("ended", "已结束"))]);
    }
    let mut distinct: Vec<&Parcel> = inbox.last.iter().collect();
    distinct.dedup_by(|later, earlier| later.id <= earlier.id);
    let Some(parcel) = distinct.iter().rev().nth((inbox.due - 1 - seq) as usize) else {
        return Cell::new([Item::yes(DELIVERED)]);
    };
    let value = Item::Value(Value::new(&parcel.text));
    match inbox.last.iter().filter(|it| it.id == parcel.id).count() {
        1 => Cell::new([value, Item::note(DELIVERED)]),
        times => Cell::new([value, Item::note(told!("{times} times", "{times} 次"))]).with(Emphasis::Alarm),
    }
}
