//! Lays out what stands round the nodes and between them: the sides of a partition, quorums, arrows and their
//! captions, and the links that are drawn.

use super::captions::Placer;
use super::links::State;
use super::{ClusterView, NO_SITE, quorums};
use crate::Glance;
use crate::geometry::{Point, Rect, point};
use crate::phrase::Typesetter;
use netsplit_sim::card::{Item, Quorum};
use netsplit_sim::{NodeId, Topology};

/// The room that the name of a site takes on its ground, in pixels.
const SITE_NAME: Point = point(60.0, 22.0);
/// How far the ground of a side reaches beyond what a scene has on it.
const GROUND: f64 = 8.0;
/// More arrows than this cannot be told apart.
pub(super) const TANGLE: usize = 24;

impl ClusterView {
    /// The nodes must have their seats and their texts.
    pub(super) fn annotate(&mut self, quorums: &[Quorum], glance: &Glance) {
        let room = self.room();
        let boxes: Vec<_> = self.shown().map(|node| (node, self.box_at(node, self.nodes[node.index()].to))).collect();
        let seats: Vec<_> = self.shown().map(|node| (node, self.ground_or_seat(node))).collect();
        let site_names = self.site_grounds().map(|(_, ground)| Rect::from_corner(ground.corner(), SITE_NAME));
        let obstacles: Vec<Rect> = boxes.iter().map(|(_, rect)| *rect).chain(site_names).collect();
        // The search takes long among many obstacles.
        let mut placer = Placer { reach: if obstacles.len() <= 40 { 600.0 } else { 30.0 }, obstacles };
        if !self.partition.is_empty() {
            self.sides.divide(&self.partition, &seats, room.grown(-2.0));
            self.sides.explain(&boxes, &self.cards.nodes, &mut placer, glance);
        }
        let typesetter = Typesetter { names: glance.names(), lang: glance.lang };
        let caption = self.arrows.as_ref().map(|arrows| &arrows.caption).filter(|items| !items.is_empty());
        let phrase = caption.map(|items| typesetter.fitted(items, 0, false, None, room.size.x - 24.0));
        self.arrows_caption = phrase.and_then(|phrase| placer.in_corner(phrase, &[room]));
        let grounds = if self.partition.is_empty() { &[][..] } else { &self.sides.division.cells[..] };
        self.areas = quorums::areas(quorums, &boxes, grounds, room, &mut placer, glance);
    }

    /// Gives the sides of a partition their grounds in the scene, and captions where their corners are free.
    pub(super) fn divide_scene(&mut self, glance: &Glance) {
        let whole = self.room().grown(-2.0);
        let Some(scene) = self.scene.as_mut().filter(|_| !self.partition.is_empty()) else { return };
        let extents = scene.extents();
        let Some(all) = extents.iter().map(|(_, rect)| rect.grown(GROUND)).reduce(Rect::union) else { return };
        let room = Rect::between(all.corner().max(whole.corner()), all.at(1.0, 1.0).min(whole.at(1.0, 1.0)));
        scene.raise_backgrounds(room);
        self.sides.divide(&self.partition, &extents, room);
        let seats = scene.seats.iter().flatten().map(|seat| seat.rect.grown(GROUND + scene.timer_ring));
        let obstacles = scene.obstacles().into_iter().chain(seats).chain(scene.boxes()).chain(scene.arrows()).collect();
        self.sides.explain(&extents, &self.cards.nodes, &mut Placer { obstacles, reach: 4.0 * GROUND }, glance);
        // A caption on one side alone would seem to be about all.
        if !std::mem::take(&mut self.sides.tabs).is_empty() {
            self.sides.captions.clear();
        }
    }

    /// Whether a quorum has one member, whose card counts votes itself.
    pub(super) fn is_on_a_card(&self, quorum: &Quorum) -> bool {
        let [only] = quorum.members[..] else { return false };
        let rows = self.cards.nodes.get(only.index()).into_iter().flat_map(|data| &data.rows);
        rows.flat_map(|shown| &shown.row.items).any(|it| matches!(it, Item::Votes { from, .. } if from[..] == [only]))
    }

    /// The whole links that are drawn although nothing is on them. In a mesh everybody has a link to everybody, so there it
    /// is only those of the node that is `pointed` at, and those that join a scattered side. An arrow takes the place of
    /// its link.
    pub(super) fn idle_links(&self, pointed: Option<NodeId>) -> Vec<(NodeId, NodeId)> {
        let is_subject = self.editing || self.topology != Topology::Mesh;
        let joins = |a: NodeId| !self.partition.is_empty() && self.sides.is_scattered(a);
        let is_drawn = |(a, b): &(NodeId, NodeId)| is_subject || [Some(*a), Some(*b)].contains(&pointed) || joins(*a);
        self.links
            .which_are(State::Whole)
            .filter(|(a, b)| self.is_shown(*a) && self.is_shown(*b))
            .filter(is_drawn)
            .filter(|(a, b)| !self.has_arrow(*a, *b))
            .collect()
    }

    /// A note's figure does without more arrows than anybody can follow, and without the words that name them.
    pub(super) fn leave_out_tangle(&mut self, glance: &Glance) {
        let is_told = glance.now.subject().is_some_and(|subject| subject.is_complete);
        if let Some(arrows) = self.arrows.as_mut().filter(|arrows| is_told && arrows.all.len() > TANGLE) {
            arrows.all.clear();
            arrows.caption.drain(..arrows.caption.len().min(1));
        }
    }

    /// Whether the picture has an arrow of its own between two nodes, in either direction.
    pub(super) fn has_arrow(&self, a: NodeId, b: NodeId) -> bool {
        let on_cards = self.arrows.iter().flat_map(|arrows| &arrows.all).map(|it| (it.from, it.to));
        let in_scene = self.scene.iter().flat_map(|scene| &scene.links).copied();
        on_cards.chain(in_scene).any(|link| link == (a, b) || link == (b, a))
    }

    /// The ground of each site, if its nodes sit together.
    pub(super) fn site_grounds(&self) -> impl Iterator<Item = (u16, Rect)> {
        self.grounds.iter().copied().filter(|(site, _)| *site != NO_SITE && self.is_seated_by_site())
    }
    pub(super) fn is_seated_by_site(&self) -> bool {
        self.dragged.is_empty() && self.topology == Topology::Mesh
    }

    /// What a break goes round: a node's whole site, unless the partition divides that.
    fn ground_or_seat(&self, node: NodeId) -> Rect {
        let side = |node: NodeId| self.partition.get(node.index());
        let is_whole = |site: u16| self.ids().all(|it| self.sites[it.index()] != site || side(it) == side(node));
        let ground = self.site_grounds().find(|(site, _)| *site == self.sites[node.index()] && is_whole(*site));
        ground.map_or_else(|| self.seat_of(node), |(_, ground)| ground)
    }
}
