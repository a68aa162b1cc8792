//! The picture of a ring election: each token with the way that it has come, and each node in the colour of its leader's id.

use super::{Id, Msg, RingElection, Settings, Token, after, card};
use netsplit_common::picture::{ArcStyle, Picture, Ring, RingArrow, Tint, mention};
use netsplit_sim::card::{Item, Value, words};
use netsplit_sim::{Bilingual, NodeId, World, told};

/// The positions from one node to the next.
const STEP: u64 = 1_000;

pub(super) fn picture(world: &World<RingElection>) -> Option<Picture> {
    let settings = world.ids().find_map(|node| world.view(node))?.settings();
    let mut ring = Ring::new(STEP * u64::from(settings.nodes()));
    let rank = |id: Id| settings.ids.iter().filter(|other| **other > id).count();
    for node in world.ids() {
        let member = ring.add_member(node, Some(position(node)));
        member.label = vec![Item::note(words("id", "编号")), Value::new(settings.id(node)).into()];
        member.tint = world.view(node).and_then(|it| it.leader()).map_or(Tint::Plain, tint);
        member.leads = world.view(node).is_some_and(|it| it.leads());
        let Some(view) = world.view(node) else { continue };
        let later = std::iter::successors(Some(node), |it| Some(after(*it, settings.nodes()))).skip(1);
        let next = later.take(usize::from(settings.nodes())).find(|it| world.view(*it).is_some());
        ring.arrows.extend(next.map(|next| (node, next, RingArrow::Next)));
        if view.leads() {
            let lap = ArcStyle::Trail(rank(view.id()), Item::note(victory(world, view.id())));
            ring.add_arc(position(node), position(node) + ring.size - STEP / 8, tint(view.id()), lap);
        }
    }
    let mut tokens = Vec::new();
    for (due, mail) in world.in_flight() {
        let (id, token) = match mail.body {
            Msg::Election { id, .. } => (id, Token::Election(id)),
            Msg::Elected { id, .. } => (id, Token::Elected(id)),
            Msg::Ack { .. } => continue,
        };
        // A forged token can have an id that is nobody's.
        let (from, to) = (position(mail.name.from), position(mail.name.to));
        let start = owner(settings, id).map_or(from, position);
        let way = (to + ring.size - from) % ring.size;
        let gone = way.saturating_mul(world.now().since(mail.sent).0) / due.since(mail.sent).0.max(1);
        // The announcement runs inside the winner's lap.
        let lane = rank(id) + usize::from(token == Token::Elected(id));
        ring.add_arc(start, from + gone.min(way).max(1), tint(id), ArcStyle::Trail(lane, card::token(token)));
        tokens.push(token);
    }
    Some(Picture::new(ring).captioned(caption(world, settings, &tokens)))
}

fn victory(world: &World<RingElection>, id: Id) -> Bilingual {
    if world.ids().filter_map(|node| world.view(node)).any(|node| node.id() > id) {
        told!("id {id} wins", "编号 {id} 获胜")
    } else {
        told!("highest id wins", "最大编号获胜")
    }
}

fn position(node: NodeId) -> u64 {
    STEP * u64::from(node.0)
}

fn tint(id: Id) -> Tint {
    Tint::Value(Value::new(id))
}

fn owner(settings: &Settings, id: Id) -> Option<NodeId> {
    settings.ids.iter().position(|other| *other == id).map(|place| NodeId(place as u16))
}

fn caption(world: &World<RingElection>, settings: &Settings, tokens: &[Token]) -> Bilingual {
    let running = || world.ids().filter_map(|node| world.view(node));
    let candidates: Vec<Id> =
        tokens.iter().filter_map(|token| if let Token::Election(id) = token { Some(*id) } else { None }).collect();
    let (all, leaders) = (running().count(), running().filter(|node| node.leads()).count());
    let crashed = |id: Id| owner(settings, id).filter(|node| world.view(*node).is_none()).map(mention);
    if leaders > 1 {
        return told!("{leaders} nodes each believe that they lead", "{leaders} 个节点都以为自己是领导者");
    }
    match candidates[..] {
        [] => {}
        [id] => {
            return match crashed(id) {
                Some(name) => {
                    told!("Id {id} goes round, but {name} has crashed", "编号 {id} 沿环传递，但 {name} 已崩溃")
                }
                None => told!("Id {id} goes round: if it comes back, it wins", "编号 {id} 沿环传递：绕回原处即获胜"),
            };
        }
        _ => {
            let count = candidates.len();
            return told!("{count} ids go round: one that comes back wins", "{count} 个编号沿环传递：绕回原处者获胜");
        }
    }
    let leader = running().find(|node| node.leads()).map(|node| node.id());
    if let Some((id, name)) = leader.and_then(|id| Some((id, mention(owner(settings, id)?)))) {
        let knowing = running().filter(|node| node.leader() == Some(id)).count();
        return told!(
            "{name} leads with id {id}, and {knowing} of {all} know it",
            "{name} 以编号 {id} 当选，{all} 个节点中有 {knowing} 个知道"
        );
    }
    match running().find_map(|node| crashed(node.leader()?)) {
        Some(name) => told!("The leader {name} has crashed", "领导者 {name} 已崩溃"),
        None => told!("Nobody leads. Each node sends only to the next", "没有领导者。每个节点只向下一个节点发送"),
    }
}
