//! Paints links and cuts.

use super::Painter;
use crate::cluster::links::State;
use crate::geometry::{Point, Rect, outline};
use crate::message_lane::Lane;
use crate::palette::Ink;
use crate::{Thing, marks, signs};
use netsplit_run::{Capabilities, Selection};
use netsplit_sim::{NodeId, Topology};

impl Painter<'_> {
    /// The grounds of the sides of a partition and of sites, and the shape round gathered nodes.
    pub(super) fn grounds(&self) {
        self.sides();
        self.breaks();
        self.sites();
        if !self.glance.group.is_empty() {
            self.hull(self.glance.group);
        }
    }

    /// A soft shape round nodes.
    fn hull(&self, nodes: &[NodeId]) {
        let corners = |rect: Rect| [rect.corner(), rect.at(1.0, 0.0), rect.at(1.0, 1.0), rect.at(0.0, 1.0)];
        let points: Vec<Point> = nodes.iter().flat_map(|node| corners(self.rect(*node))).collect();
        self.surface.begin_path();
        for corner in outline(&points) {
            self.surface.add_arc(corner.at.x, corner.at.y, 7.0, corner.from, corner.to);
        }
        self.surface.close_path();
        self.surface.opacity(0.07);
        self.surface.fill(&self.palette.accent);
        self.surface.opacity(0.55);
        self.surface.dashes(&[5.0, 4.0]);
        self.surface.stroke(&self.palette.accent, 1.25);
        self.surface.dashes(&[]);
        self.surface.opacity(1.0);
    }

    pub(super) fn links(&self) {
        let (links, ink) = (&self.view.links, &self.palette.line_strong);
        let pointed = match (self.glance.hover, self.glance.selection) {
            (Some(Thing::Node(node)), _) | (_, Some(Selection::Node(node))) => Some(node),
            _ => None,
        };
        let whole = self.view.idle_links(pointed);
        // The more there are, the fainter each.
        let strength = (20.0 / whole.len().max(1) as f64).sqrt().clamp(0.25, 1.0);
        let is_subject = self.glance.editing || self.view.topology != Topology::Mesh;
        self.surface.opacity(if is_subject { strength } else { 0.6 * strength });
        self.lines(whole.into_iter(), ink, 1.0, &[]);
        self.lines(links.which_are(State::Special), ink, 1.0, &[1.0, 4.0]);
        self.lines(links.which_are(State::NotThere).chain(links.which_are(State::NotBack)), ink, 1.0, &[]);
        // In a mesh the break says it.
        self.lines(links.which_are(State::Parted).filter(|_| is_subject), ink, 1.0, &[2.0, 6.0]);
        self.surface.opacity(1.0);
        self.cuts();
    }

    fn lines(&self, pairs: impl Iterator<Item = (NodeId, NodeId)>, ink: &Ink, width: f64, dashes: &[f64]) {
        self.surface.begin_path();
        let has_ends = |(a, b): &(NodeId, NodeId)| self.view.rect(*a).is_some() && self.view.rect(*b).is_some();
        pairs.filter(has_ends).for_each(|(a, b)| self.add_lane(self.link(a, b)));
        self.surface.dashes(dashes);
        self.surface.stroke(ink, width);
        self.surface.dashes(&[]);
    }

    fn link(&self, a: NodeId, b: NodeId) -> Lane {
        let port = |node, other| self.view.port(node, other).unwrap_or_default();
        Lane::middle_line(port(a, b), port(b, a), self.view.bend(a, b))
    }

    /// Links that somebody cut: both ways, a break across it; one way, a barrier on that lane.
    pub(super) fn cuts(&self) {
        // A scene that keeps its messages shows what a cut has done, and a note's subject needs no more.
        if self.view.scene.as_ref().is_some_and(|it| it.messages.is_some())
            && self.glance.now.subject().is_some_and(|it| it.is_complete)
        {
            return;
        }
        let links = &self.view.links;
        self.lines(links.which_are(State::Cut), &self.palette.danger, 1.0, &[3.0, 4.0]);
        for (a, b) in links.which_are(State::Cut).filter(|(a, b)| self.view.lane(*a, *b).is_some()) {
            let link = self.link(a, b);
            let across = link.along(0.5).right().times(18.5);
            marks::partition(
                self.surface,
                self.palette,
                link.at(0.5).minus(across),
                link.at(0.5).plus(across),
                &self.view.words,
            );
        }
        self.surface.begin_path();
        let there = links.which_are(State::NotThere);
        let back = links.which_are(State::NotBack).map(|(a, b)| (b, a));
        for (from, to) in there.chain(back) {
            self.barrier(from, to);
        }
        self.surface.stroke(&self.palette.danger, 1.25);
    }

    /// An arrow that runs into a bar.
    fn barrier(&self, from: NodeId, to: NodeId) {
        let Some(lane) = self.view.lane(from, to) else { return };
        let (stop, along, side) = (lane.at(0.5), lane.along(0.5), lane.along(0.5).right());
        // A scene draws no links, so only this tells whose link it is.
        if self.view.scene.is_some() {
            self.add_lane(lane.until(0.5));
            self.add_lane(lane.reversed().until(0.4));
        }
        let bar = side.times(6.0);
        self.surface.add_line(stop.x - bar.x, stop.y - bar.y, stop.x + bar.x, stop.y + bar.y);
        let tip = stop.minus(along.times(4.0));
        let tail = tip.minus(along.times(if self.view.scene.is_some() { 0.0 } else { 14.0 }));
        self.surface.add_line(tail.x, tail.y, tip.x, tip.y);
        for wing in [side.times(3.5), side.times(-3.5)] {
            let back = tip.minus(along.times(4.5)).plus(wing);
            self.surface.add_line(back.x, back.y, tip.x, tip.y);
        }
    }

    /// What flows where, when time runs too fast for single messages: dashes that move along.
    pub(super) fn streams(&self) {
        let strongest = self.view.mail.streams.values().copied().fold(0.0, f64::max);
        if strongest <= 0.0 {
            return;
        }
        let shift = if self.glance.calm { 0.0 } else { -(self.glance.wall_ms * 0.09) % 12.0 };
        self.surface.shift_dashes(shift);
        self.surface.dashes(&[5.0, 7.0]);
        for (least, most, width) in [(0.0, 0.25, 1.0), (0.25, 0.6, 1.75), (0.6, 2.0, 2.5)] {
            self.surface.begin_path();
            for ((from, to), strength) in &self.view.mail.streams {
                let share = strength / strongest;
                if let (true, Some(lane)) = (share >= least && share < most, self.view.lane(*from, *to)) {
                    self.add_lane(lane);
                }
            }
            self.surface.opacity(0.45 + 0.2 * width);
            self.surface.stroke(&self.palette.muted, width);
        }
        self.surface.opacity(1.0);
        self.surface.dashes(&[]);
        self.surface.shift_dashes(0.0);
    }

    /// Scissors on the link near the pointer, if it can be cut.
    pub(super) fn scissors(&self) {
        let (Some(Thing::Link(from, to)), session) = (self.glance.hover, self.glance.session) else { return };
        let can_cut = Capabilities::of(session.scenario()).can_branch && !session.network().severed(from, to);
        let Some(lane) = self.view.lane(from, to).filter(|_| can_cut) else { return };
        let is_free = |at: &Point| !self.view.pills.pills.iter().any(|pill| pill.rect.grown(13.0).contains(*at));
        let at =
            [0.5, 0.3, 0.7, 0.12, 0.88].map(|share| lane.at(share)).into_iter().find(is_free).unwrap_or(lane.at(0.5));
        self.surface.disc(at.x, at.y, 13.0);
        self.surface.fill(&self.palette.raised);
        for side in [-1.0, 1.0] {
            self.surface.add_disc(at.x - 5.0, at.y + 4.0 * side, 2.5);
            self.surface.add_line(at.x - 3.0, at.y + 2.5 * side, at.x + 7.5, at.y - 5.0 * side);
        }
        self.surface.stroke(&self.palette.accent, 1.5);
    }

    pub(super) fn chosen_link(&self) {
        let hovered = match self.glance.hover {
            Some(Thing::Link(a, b)) => Some((a, b, &self.palette.line_strong)),
            _ => None,
        };
        let selected = match self.glance.selection {
            Some(Selection::Link(a, b)) => Some((a, b, &self.palette.accent)),
            _ => None,
        };
        for (a, b, ink) in hovered.into_iter().chain(selected) {
            let Some(lane) = self.view.lane(a, b) else { continue };
            self.surface.opacity(0.35);
            self.lines(std::iter::once((a, b)), ink, 1.0, &[]);
            self.surface.opacity(1.0);
            self.surface.begin_path();
            self.add_lane(lane);
            self.surface.stroke(ink, 2.0);
            self.surface.begin_path();
            signs::dart(self.surface, lane.at(0.985), lane.along(1.0), 5.0);
            self.surface.fill(ink);
        }
    }
}
