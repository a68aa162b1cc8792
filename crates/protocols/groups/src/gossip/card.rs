//! What the picture shows: the rumours that a node knows, those that it still passes on, and who told whom.

use super::{Gossip, GossipNode, Invariants, Msg, Op, Ret, Text};
use netsplit_common::Arrows;
use netsplit_sim::card::{Card, Content, Item, Row, Value, words};
use netsplit_sim::ordered::Set;
use netsplit_sim::{NodeId, World, told};

pub(super) fn node(node: &GossipNode) -> Card {
    let spreads = node.spreads().iter();
    let spreads = spreads.map(|(text, age)| Item::group([rumour(text), Item::note(told!("age {age}", "{age} 轮"))]));
    Card::new([knows(node.known()), Row::new(words("passes on", "传播"), spreads)]).with_requests()
}

pub(super) fn disk(known: &Set<Text>) -> Card {
    Card::new([knows(known)]).with_requests()
}

/// The way of the latest rumour so far, and what each node knows.
pub(super) fn who_told_whom(world: &World<Gossip>, monitor: &Invariants) -> Arrows {
    let figures = world.ids().filter_map(|node| Some((node, knows(world.view(node)?.known()))));
    let Some((text, told)) = monitor.latest() else { return Arrows::default().with_figures(figures) };
    // The monitor is at the end of the run, and the world may be earlier.
    let may_know = |node| world.view(node).is_none_or(|it| it.known().contains(text));
    let knows_it = |node: &NodeId| world.view(*node).is_some_and(|it| it.known().contains(text));
    let running = world.ids().filter(|node| world.view(*node).is_some()).count();
    let (count, millis) = (world.ids().filter(knows_it).count(), world.now().0 / 1_000_000);
    let progress = if running == world.size() {
        told!("{count} of {running} know it", "{running} 个中 {count} 个已知")
    } else {
        told!("{count} of {running} running know it", "{running} 个存活节点中 {count} 个已知")
    };
    let caption = [
        Item::note(words("who told whom", "谁告诉了谁")),
        rumour(text),
        Item::word(progress),
        Item::note(told!("at {millis} ms", "{millis} ms 时")),
    ];
    Arrows::new(caption, told.filter(|(from, to)| may_know(*from) && may_know(*to))).with_figures(figures)
}

fn knows(known: &Set<Text>) -> Row {
    Row::new(words("knows", "已知"), known.iter().map(rumour))
}

fn rumour(text: &Text) -> Item {
    Value::new(text).into()
}

pub(super) fn content(msg: &Msg) -> Content {
    match msg {
        Msg::Pull => Content::default().heartbeat(true),
        Msg::Push { rumours } | Msg::PushPull { rumours } | Msg::Answer { rumours } => {
            Content::new(rumours.keys().map(rumour)).heartbeat(rumours.is_empty())
        }
    }
}

pub(super) fn request(op: &Op) -> Row {
    match op {
        Op::Tell { rumour: text } => Row::new(words("tell", "放出"), [rumour(text)]),
        Op::Ask { rumour: text } => Row::new(words("ask", "询问"), [rumour(text)]),
    }
}

pub(super) fn answer(ret: &Ret) -> Vec<Item> {
    vec![match ret {
        Ret::Ok => Item::yes(words("ok", "成功")),
        Ret::Known => Item::yes(words("known", "已听说")),
        Ret::Unknown => Item::refusal(words("unknown", "未听说")),
    }]
}
