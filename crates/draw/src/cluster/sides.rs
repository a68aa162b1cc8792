//! The sides of a partition: the ground of each, the break between them, and whether they make a quorum.

use super::captions::{Caption, Placer};
use super::cards::NodeData;
use super::division::Division;
use crate::Glance;
use crate::geometry::{EASE_MS, Point, Rect, ease, point};
use crate::phrase::{Look, Phrase};
use netsplit_sim::{Bilingual, Condition, NodeId, told};
use netsplit_text::SharedSort;

/// With more patches than this, none has a caption.
const MOST_CAPTIONS: usize = 8;
/// How much narrower and lower than a ground the room for its caption is, in pixels.
const INSET: Point = point(16.0, 2.0);
/// A caption names at most so many nodes of its side that sit elsewhere.
const MOST_NAMES: usize = 3;

/// The sides as they are drawn. They outlive the partition by the time that it takes to fade.
#[derive(Default)]
pub struct Sides {
    /// The side of each node, by id; empty while there is no partition.
    pub of: Vec<u16>,
    pub division: Division,
    /// Where two sides meet.
    pub borders: Vec<[Point; 2]>,
    /// The cells of one side that hang together.
    patches: Vec<(u16, Vec<Rect>)>,
    /// `2 of 5: no majority`.
    pub captions: Vec<Caption>,
    /// The captions that have no room, each for the edge of a card.
    pub tabs: Vec<(NodeId, String)>,
    /// From 0 to 1.
    pub strength: f64,
    /// The room and the boxes that were divided.
    divided: (Rect, Vec<(u16, Rect)>),
    changed: f64,
    whole: bool,
}

impl Sides {
    /// Takes the sides of a partition: `sides` has one number for each node. `boxes` are what a break must go round.
    pub fn divide(&mut self, sides: &[u16], boxes: &[(NodeId, Rect)], room: Rect) {
        self.of = sides.to_vec();
        let wanted = (room, boxes.iter().map(|(node, rect)| (sides[node.index()], *rect)).collect());
        if self.divided != wanted {
            self.division = Division::of(room, &wanted.1);
            (self.borders, self.patches, self.divided) = (self.division.borders(), self.division.patches(), wanted);
        }
    }

    /// Whether a node's side falls into several patches. Only its links then show that they belong together.
    pub fn is_scattered(&self, node: NodeId) -> bool {
        let patches = self.patches.iter().filter(|(side, _)| Some(side) == self.of.get(node.index()));
        self.patches.len() <= MOST_CAPTIONS && patches.count() > 1
    }

    /// Gives each patch its caption.
    pub fn explain(&mut self, boxes: &[(NodeId, Rect)], data: &[NodeData], placer: &mut Placer, glance: &Glance) {
        let mut tabs = Vec::new();
        let caption = |(side, cells): &(u16, Vec<Rect>)| {
            let members = || boxes.iter().filter(|(node, _)| self.of[node.index()] == *side);
            let elsewhere = members().filter(|(_, rect)| !cells.iter().any(|cell| cell.contains(rect.middle)));
            let elsewhere: Vec<String> = elsewhere.map(|(node, _)| glance.names()[node.index()].clone()).collect();
            let place = glance.now.direction().place(&members().map(|(node, _)| *node).collect::<Vec<_>>());
            // Places that are sites have frames with their names.
            let place = place.filter(|_| glance.now.direction().sites(self.of.len()).is_none());
            let mut phrase = Phrase::default();
            for (text, look) in place.map(|it| (it, Look::Name)).into_iter().chain(self.standing(*side, data, glance)) {
                if !phrase.pieces.is_empty() {
                    phrase.append(Phrase::of("·".to_owned(), Look::Note, false));
                }
                phrase.append(Phrase::of(glance.lang.pick(text), look, false));
            }
            if phrase.pieces.is_empty() {
                return None;
            }
            let mut rooms: Vec<Rect> =
                cells.iter().map(|cell| Rect { size: cell.size.minus(INSET), ..*cell }).collect();
            rooms.shared_sort_by(|a, b| a.corner().y.total_cmp(&b.corner().y));
            let short = phrase.clone();
            if (1..=MOST_NAMES).contains(&elsewhere.len()) {
                let with = told!("with {}", "与 {} 同侧", elsewhere.join(", "));
                phrase.append(Phrase::of(glance.lang.pick(with), Look::Note, false));
            }
            let text = short.pieces.iter().map(|piece| piece.text.as_str()).collect::<Vec<_>>().join(" ");
            let caption = placer.in_corner(phrase, &rooms).or_else(|| placer.in_corner(short, &rooms));
            let first = members().find(|(_, rect)| cells.iter().any(|cell| cell.contains(rect.middle)));
            tabs.extend(first.filter(|_| caption.is_none()).map(|(node, _)| (*node, text)));
            caption
        };
        let few = self.patches.iter().filter(|_| self.patches.len() <= MOST_CAPTIONS);
        self.captions = few.filter_map(caption).collect();
        self.tabs = tabs;
    }

    /// Whether a side has a quorum. Where there are no quorums, all but the largest side are cut off.
    fn standing(&self, side: u16, data: &[NodeData], glance: &Glance) -> Option<(Bilingual, Look)> {
        let members = |side: u16| glance.now.nodes().iter().filter(move |now| self.of[now.id.index()] == side);
        let size = |node: NodeId| data.get(node.index())?.quorum_size;
        let cut_off = || (told!("cut off", "被隔开"), Look::Warning);
        let own = members(side).find_map(|now| size(now.id));
        let Some((needed, of)) = own.or_else(|| data.iter().find_map(|node| node.quorum_size)) else {
            let is_as_large = |other: u16| other != side && members(other).count() >= members(side).count();
            return self.patches.iter().any(|(other, _)| is_as_large(*other)).then(cut_off);
        };
        let count = members(side).filter(|now| size(now.id).is_some() && now.condition != Condition::Down).count();
        if count == 0 {
            return Some(cut_off());
        }
        let text = match (count >= needed, needed == of / 2 + 1) {
            (true, true) => told!("{count} of {of}: a majority", "{of} 个中的 {count} 个：多数"),
            (false, true) => told!("{count} of {of}: no majority", "{of} 个中的 {count} 个：不足多数"),
            (true, false) => told!("{count} of {of}: a quorum", "{of} 个中的 {count} 个：达到 Quorum"),
            (false, false) => told!("{count} of {of}: no quorum", "{of} 个中的 {count} 个：未达到 Quorum"),
        };
        Some((text, if count >= needed { Look::Name } else { Look::Warning }))
    }

    /// Fades in or out. True while it does.
    pub fn frame(&mut self, whole: bool, wall_ms: f64, gently: bool) -> bool {
        if whole != self.whole || !gently {
            (self.whole, self.changed) = (whole, if gently { wall_ms } else { wall_ms - EASE_MS });
        }
        let t = ease((wall_ms - self.changed) / EASE_MS);
        let before = std::mem::replace(&mut self.strength, if whole { 1.0 - t } else { t });
        // The frame that ends the fade is painted too, however late it comes.
        let fading = !self.of.is_empty() && (t < 1.0 || whole || before != self.strength);
        if whole && t >= 1.0 {
            *self = Sides { whole, changed: self.changed, ..Sides::default() };
        }
        fading
    }
}
