//! Paints links, cuts, and the sides of a partition.

use super::Painter;
use crate::draw::cluster::Lane;
use crate::draw::cluster::layout::BREAK;
use crate::draw::cluster::links::State;
use crate::draw::geometry::{Point, Rect, outline};
use crate::draw::palette::Ink;
use crate::draw::surface::Align;
use crate::draw::{Thing, signs};
use netsplit_scenario::Selection;
use netsplit_sim::{NodeId, Topology};

impl Painter<'_> {
    /// The grounds of sites and of the sides of a partition, and the shape round gathered nodes.
    pub(super) fn grounds(&self) {
        let sides = &self.view.sides;
        self.sites();
        for side in &sides.all {
            self.surface.opacity(sides.strength);
            match side.ground {
                Some(ground) => {
                    self.surface.round_rect(ground, 10.0);
                    self.surface.fill(&self.palette.well);
                }
                None => {
                    self.hull(&side.members, &self.palette.sides[usize::from(side.number) % 4], sides.strength, &[])
                }
            }
            if let (Some((text, enough)), Some(rect)) = (&side.caption, side.caption_rect()) {
                let ink = if *enough { &self.palette.text } else { &self.palette.muted };
                self.surface.text(
                    text,
                    rect.corner().x,
                    rect.middle.y,
                    &self.palette.fonts.small_strong,
                    ink,
                    Align::Start,
                );
            }
        }
        self.breaks();
        self.surface.opacity(1.0);
        if !self.glance.group.is_empty() {
            self.hull(self.glance.group, &self.palette.accent, 1.0, &[5.0, 4.0]);
        }
    }

    /// A dashed line between each two grounds of a partition.
    fn breaks(&self) {
        let grounds = || self.view.sides.all.iter().filter_map(|side| Some(side.ground?.grown(BREAK / 2.0)));
        self.surface.context().begin_path();
        for ground in grounds() {
            let end = ground.at(1.0, 1.0);
            // Its right edge and its lower edge, if another ground lies beyond.
            for (start, beyond) in
                [(ground.at(1.0, 0.0), ground.at(1.0, 0.5)), (ground.at(0.0, 1.0), ground.at(0.5, 1.0))]
            {
                if grounds().any(|other| other != ground && other.grown(1.0).contains(beyond)) {
                    self.surface.add_line(start.x, start.y, end.x, end.y);
                }
            }
        }
        self.surface.dashes(&[6.0, 5.0]);
        self.surface.stroke(&self.palette.danger, 1.5);
        self.surface.dashes(&[]);
    }

    /// A soft shape round nodes.
    fn hull(&self, nodes: &[NodeId], ink: &Ink, strength: f64, dashes: &[f64]) {
        let corners = |rect: Rect| [rect.corner(), rect.at(1.0, 0.0), rect.at(1.0, 1.0), rect.at(0.0, 1.0)];
        let points: Vec<Point> = nodes.iter().flat_map(|node| corners(self.rect(*node))).collect();
        self.surface.context().begin_path();
        for corner in outline(&points) {
            self.surface.add_arc(corner.at.x, corner.at.y, 7.0, corner.from, corner.to);
        }
        self.surface.context().close_path();
        self.surface.opacity(0.07 * strength);
        self.surface.fill(ink);
        self.surface.opacity(0.55 * strength);
        self.surface.dashes(dashes);
        self.surface.stroke(ink, 1.25);
        self.surface.dashes(&[]);
        self.surface.opacity(1.0);
    }

    pub(super) fn links(&self) {
        let links = &self.view.links;
        // The more there are, the fainter each.
        let strength = (20.0 / links.count().max(1) as f64).sqrt().clamp(0.25, 1.0);
        self.surface.opacity(strength);
        // In a mesh everybody has a link to everybody, so the links say little.
        let ink = if self.glance.editing || self.view.topology != Topology::Mesh {
            &self.palette.line_strong
        } else {
            &self.palette.line
        };
        let aside = |(a, b): &(NodeId, NodeId)| self.is_outside(*a) || self.is_outside(*b);
        self.lines(links.which_are(State::Whole).filter(|pair| !aside(pair)), ink, 1.0, &[]);
        self.surface.opacity(if self.glance.editing { strength } else { strength * 0.5 });
        self.lines(links.which_are(State::Whole).filter(aside), ink, 1.0, &[]);
        self.surface.opacity(strength.max(0.6));
        self.lines(links.which_are(State::Special), &self.palette.line_strong, 1.0, &[1.0, 4.0]);
        self.lines(links.which_are(State::NotThere), &self.palette.line, 1.0, &[]);
        self.lines(links.which_are(State::NotBack), &self.palette.line, 1.0, &[]);
        self.surface.opacity(0.45 * strength);
        // Where each side has a ground, the break between them says it.
        let parted =
            links.which_are(State::Parted).filter(|_| self.view.sides.all.iter().all(|side| side.ground.is_none()));
        self.lines(parted, &self.palette.line_strong, 1.0, &[2.0, 6.0]);
        self.surface.opacity(1.0);
        self.cuts();
    }

    fn lines(&self, pairs: impl Iterator<Item = (NodeId, NodeId)>, ink: &Ink, width: f64, dashes: &[f64]) {
        self.surface.context().begin_path();
        pairs.for_each(|(a, b)| self.add_lane(self.link(a, b)));
        self.surface.dashes(dashes);
        self.surface.stroke(ink, width);
        self.surface.dashes(&[]);
    }

    fn link(&self, a: NodeId, b: NodeId) -> Lane {
        Lane::middle_line(self.rect(a), self.rect(b), self.view.bend(a, b))
    }

    /// Links that somebody cut: both ways, broken with a gap; one way, a barrier on that lane.
    pub(super) fn cuts(&self) {
        let links = &self.view.links;
        self.surface.context().begin_path();
        for (a, b) in links.which_are(State::Cut).filter(|(a, b)| self.view.lane(*a, *b).is_some()) {
            self.broken_line(self.link(a, b));
        }
        let there = links.which_are(State::NotThere);
        let back = links.which_are(State::NotBack).map(|(a, b)| (b, a));
        for (from, to) in there.chain(back) {
            self.barrier(from, to);
        }
        self.surface.stroke(&self.palette.danger, 1.75);
    }

    fn broken_line(&self, link: Lane) {
        let share = (0.5 - 7.0 / link.start.distance(link.end)).max(0.1);
        for half in [link.until(share), link.reversed().until(share)] {
            let (stop, bar) = (half.end, half.along(1.0).right().times(6.0));
            self.add_lane(half);
            self.surface.add_line(stop.x - bar.x, stop.y - bar.y, stop.x + bar.x, stop.y + bar.y);
        }
    }

    /// An arrow that runs into a bar.
    fn barrier(&self, from: NodeId, to: NodeId) {
        let Some(lane) = self.view.lane(from, to) else { return };
        let (stop, along, side) = (lane.at(0.5), lane.along(0.5), lane.along(0.5).right());
        let bar = side.times(6.0);
        self.surface.add_line(stop.x - bar.x, stop.y - bar.y, stop.x + bar.x, stop.y + bar.y);
        let tip = stop.minus(along.times(4.0));
        let tail = tip.minus(along.times(14.0));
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
        self.surface.context().set_line_dash_offset(shift);
        self.surface.dashes(&[5.0, 7.0]);
        for (least, most, width) in [(0.0, 0.25, 1.0), (0.25, 0.6, 1.75), (0.6, 2.0, 2.5)] {
            self.surface.context().begin_path();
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
        self.surface.context().set_line_dash_offset(0.0);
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
            self.surface.context().begin_path();
            self.add_lane(lane);
            self.surface.stroke(ink, 2.0);
            self.surface.context().begin_path();
            signs::dart(self.surface, lane.at(0.985), lane.along(1.0), 5.0);
            self.surface.fill(ink);
        }
    }
}
