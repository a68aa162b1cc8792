//! The sides of a partition: who is on each, and whether they make a quorum.

use super::cards::NodeData;
use super::layout::CAPTION;
use crate::draw::geometry::{EASE_MS, Rect, ease, point};
use crate::draw::metrics::Font;
use crate::draw::{Glance, Language};
use netsplit_scenario::NodeNow;
use netsplit_sim::{Condition, NodeId, told};
use std::collections::BTreeMap;

/// One side.
#[derive(Clone, PartialEq, Debug)]
pub struct Side {
    pub number: u16,
    pub members: Vec<NodeId>,
    /// Its own part of the picture, if the layout gave it one.
    pub ground: Option<Rect>,
    /// `2 of 5: no majority`, and whether it has one; nothing if the protocol has no quorums.
    pub caption: Option<(String, bool)>,
}

impl Side {
    /// The room that its caption takes on its ground.
    pub fn caption_rect(&self) -> Option<Rect> {
        let width = Font::SmallStrong.width(&self.caption.as_ref()?.0);
        Some(Rect::from_corner(self.ground?.corner().plus(point(10.0, 4.0)), point(width, CAPTION - 4.0)))
    }
}

/// The sides as they are drawn. They outlive the partition by the time that it takes to fade.
#[derive(Default)]
pub struct Sides {
    pub all: Vec<Side>,
    /// From 0 to 1.
    pub strength: f64,
    changed: f64,
    whole: bool,
}

impl Sides {
    /// Takes the sides of a partition: `sides` has one number for each node.
    pub fn read(&mut self, sides: &[u16], grounds: &[(u16, Rect)], data: &[NodeData], glance: &Glance) {
        let (nodes, direction, lang) = (glance.now.nodes(), glance.now.direction(), glance.lang);
        let mut members: BTreeMap<u16, Vec<NodeId>> = BTreeMap::new();
        nodes.iter().zip(sides).for_each(|(node, side)| members.entry(*side).or_default().push(node.id));
        let side = |(number, mut members): (u16, Vec<NodeId>)| {
            let ground = grounds.iter().find(|(side, _)| *side == number).map(|(_, ground)| *ground);
            let caption = match (direction.place(&members), caption(&members, nodes, data, lang)) {
                (Some(place), Some((count, enough))) => Some((format!("{} · {count}", lang.pick(place)), enough)),
                (place, count) => count.or(place.map(|place| (lang.pick(place), true))),
            };
            members.retain(|node| direction.shows_node(*node));
            Side { number, ground, caption, members }
        };
        self.all = members.into_iter().map(side).filter(|side| !side.members.is_empty()).collect();
    }

    /// Fades in or out. True while it does.
    pub fn frame(&mut self, whole: bool, wall_ms: f64, gently: bool) -> bool {
        if whole != self.whole || !gently {
            (self.whole, self.changed) = (whole, if gently { wall_ms } else { wall_ms - EASE_MS });
        }
        let t = ease((wall_ms - self.changed) / EASE_MS);
        self.strength = if whole { 1.0 - t } else { t };
        let fading = !self.all.is_empty() && (t < 1.0 || whole);
        if whole && t >= 1.0 {
            self.all.clear();
        }
        fading
    }
}

fn caption(members: &[NodeId], nodes: &[NodeNow], data: &[NodeData], lang: Language) -> Option<(String, bool)> {
    let size = |node: &NodeId| data.get(node.index())?.quorum_size;
    let (needed, of) = members.iter().find_map(size).or_else(|| data.iter().find_map(|node| node.quorum_size))?;
    let count =
        members.iter().filter(|node| size(node).is_some() && nodes[node.index()].condition != Condition::Down).count();
    let text = match (count >= needed, needed == of / 2 + 1) {
        (true, true) => told!("{count} of {of}: a majority", "{of} 个中的 {count} 个：多数"),
        (false, true) => told!("{count} of {of}: no majority", "{of} 个中的 {count} 个：不足多数"),
        (true, false) => told!("{count} of {of}: a quorum", "{of} 个中的 {count} 个：达到 Quorum"),
        (false, false) => told!("{count} of {of}: no quorum", "{of} 个中的 {count} 个：未达到 Quorum"),
    };
    Some((lang.pick(text), count >= needed))
}
