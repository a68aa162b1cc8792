//! The box of each node, and the lanes between the boxes.

use super::cards::Form;
use super::{ClusterView, Detail, InboxPlace, Lane, typeset};
use crate::geometry::{Point, Rect, point};
use crate::wrong;
use netsplit_protocols::Arrow;
use netsplit_sim::{NodeId, Topology};

/// The bend of an arrow on a loop, which leaves room for a label inside, and that of an arrow between discs. In pixels.
const LOOP: f64 = 135.0;
const BOW: f64 = 70.0;

impl ClusterView {
    /// How a node is drawn, if there is room for cards.
    pub(super) fn form(&self, node: NodeId) -> Option<Form> {
        self.cards.nodes.get(node.index()).map(|data| data.form).filter(|_| matches!(self.detail, Detail::Cards(_)))
    }
    /// The box of a node that has its seat there. A low card hangs from the top of its seat, so that heads stand in line
    /// and stay where they are when a row is added. A dragged one has its middle under the pointer, and one beside
    /// its inbox is level with that.
    pub(super) fn box_at(&self, node: NodeId, middle: Point) -> Rect {
        let seat = Rect { middle, size: self.node_size };
        let (Some(form), Some(text)) = (self.form(node), self.texts.get(node.index())) else { return seat };
        let size = text.size.min(seat.size);
        match form {
            _ if self.dragged.contains_key(&node) => Rect { middle, size },
            Form::Card if self.inboxes == Some(InboxPlace::Beside) => {
                Rect { middle: seat.at(0.0, 0.5).plus(point(size.x / 2.0, 0.0)), size }
            }
            Form::Figure => Rect { middle: seat.at(0.5, 0.0).plus(point(0.0, size.y / 2.0)), size },
            Form::Card | Form::Person => Rect::from_corner(seat.corner(), size),
        }
    }
    /// The box of a node, unless it is hidden.
    pub(super) fn rect(&self, node: NodeId) -> Option<Rect> {
        match &self.scene {
            _ if !self.is_shown(node) => self.footer.scene.rect(node),
            Some(scene) => scene.rect(node),
            None => Some(self.box_at(node, self.nodes.get(node.index())?.at)),
        }
    }
    /// Gives the tag of each wrong node a place that covers nothing, if there is one.
    pub(super) fn place_tags(&mut self, obstacles: &[Rect]) {
        self.tags.clear();
        for (node, word) in &self.wrong {
            let mut placed = self.scene.iter().chain([&self.footer.scene]).flat_map(|scene| &scene.tags);
            // Discs are no obstacles, because they may be thousands.
            let taken = || self.shown().filter_map(|it| self.rect(it)).chain(self.tags.iter().flatten().copied());
            let is_free = |rect: Rect| !obstacles.iter().copied().chain(taken()).any(|it| it.overlaps(rect));
            let place = match placed.find(|(owner, _)| owner == node) {
                Some((_, place)) => place.filter(|it| is_free(*it)),
                None => self.rect(*node).and_then(|rect| {
                    // Right beside another node, it could be taken for that one's.
                    let others = || self.shown().filter(|it| it != node).filter_map(|it| self.rect(it));
                    let is_apart = |tag: Rect| is_free(tag) && others().all(|it| !it.grown(wrong::APART).overlaps(tag));
                    // Right before a word, it would read as a part of that line.
                    let wider = |tag: Rect| Rect { size: point(tag.size.x + 2.0 * wrong::APART, tag.size.y), ..tag };
                    let is_alone = |tag: Rect| is_apart(tag) && !obstacles.iter().any(|it| it.overlaps(wider(tag)));
                    wrong::place(rect, word, self.room(), &is_alone)
                        .or_else(|| wrong::place(rect, word, self.room(), &is_apart))
                        .or_else(|| wrong::place(rect, word, self.room(), &is_free))
                }),
            };
            self.tags.push(place);
        }
    }
    /// The lane of one of the protocol's arrows. Those of a loop bulge, so that two opposite ones form a ring.
    pub(super) fn arrow_lane(&self, &Arrow { from, to, is_in_loop, .. }: &Arrow) -> Option<Lane> {
        let (start, end) = (self.port(from, to)?, self.port(to, from)?);
        let mut bend = self.bend(from, to) + if is_in_loop { LOOP } else { 0.0 };
        if self.detail == Detail::Discs && self.topology == Topology::Mesh {
            // Straight, it would run through the discs between its ends, in a row or round the circle.
            let right = end.middle.minus(start.middle).unit().right();
            bend += BOW
                .min(0.5 * start.middle.distance(end.middle))
                .copysign(self.room().middle.minus(start.middle).dot(right));
        }
        let lane = Lane::middle_line(start, end, bend);
        // It ends before the break of a cut link.
        Some(if self.links.is_cut(from, to) { lane.until(0.45) } else { lane })
    }
    /// The room that a node may fill, whatever it shows at the moment. A figure seldom fills its seat's width.
    pub(super) fn seat_of(&self, node: NodeId) -> Rect {
        let share = if self.form(node) == Some(Form::Figure) { 0.5 } else { 1.0 };
        Rect { middle: self.nodes[node.index()].to, size: point(self.node_size.x * share, self.node_size.y) }
    }
    /// The box at which a link to `other` ends: a figure's symbol, unless the link would cross the lines below that.
    pub(super) fn port(&self, node: NodeId, other: NodeId) -> Option<Rect> {
        if self.footer.has(node) {
            return self.footer.scene.link_end(node);
        }
        let rect = self.scene.as_ref().map_or_else(|| self.rect(node), |scene| scene.link_end(node))?;
        match self.form(node).filter(|_| self.scene.is_none()) {
            Some(Form::Figure) => {}
            // A lane lies beside the middle line, and would end in the name.
            Some(Form::Person) => return Some(rect.grown(4.0)),
            _ => return Some(rect),
        }
        let target = self.footer.scene.link_end(other).map_or(self.nodes.get(other.index())?.at, |end| end.middle);
        let way = target.minus(self.nodes[node.index()].at);
        let size = point(self.texts.get(node.index())?.symbol_width, typeset::SYMBOL);
        let symbol = Rect { middle: rect.at(0.5, 0.0).plus(point(0.0, size.y / 2.0)), size };
        Some(if way.y > 0.3 * way.x.abs() { rect } else { symbol.grown(3.0) })
    }
    pub(super) fn bend(&self, from: NodeId, to: NodeId) -> f64 {
        if let Some(scene) = &self.scene {
            return scene.bend(from, to);
        }
        let bend = self.bends.get(&(from.min(to), from.max(to))).copied().unwrap_or(0.0);
        if from < to { bend } else { -bend }
    }
    pub(super) fn lane(&self, from: NodeId, to: NodeId) -> Option<Lane> {
        Some(Lane::between(self.port(from, to)?, self.port(to, from)?, self.bend(from, to)))
    }
    /// The lane of a message, unless the scene draws its messages itself.
    pub(super) fn message_lane(&self, from: NodeId, to: NodeId) -> Option<Lane> {
        self.lane(from, to).filter(|_| self.scene.as_ref().is_none_or(|scene| scene.messages.is_none()))
    }
    /// After which share of its way a lane meets the break of a partition, if it does.
    pub(super) fn break_on(&self, lane: Lane) -> Option<f64> {
        let side = |share: f64| self.sides.division.side_at(lane.at(share));
        let start = side(0.0).filter(|start| side(1.0) != Some(*start))?;
        (1..=40).map(|step| f64::from(step) / 40.0).find(|share| side(*share) != Some(start))
    }
}
