//! Paints nodes as discs or dots. Each has the colour of its first value, and an edge for its role.

use super::Painter;
use crate::cluster::layout::NAMED;
use crate::geometry::point;
use crate::metrics::Font;
use crate::surface::{Align, Meaning};
use crate::{Standing, Thing, marks, signs};
use netsplit_analysis::picture::{Symbol, tone};
use netsplit_sim::{Condition, Manner, NodeId};

impl Painter<'_> {
    pub(super) fn discs(&self) {
        let standing = |node: &NodeId| self.view.nodes[node.index()].standing;
        let tones: Vec<Option<usize>> = self
            .view
            .ids()
            .map(|node| if standing(&node) == Standing::Down { None } else { self.tone_of(node) })
            .collect();
        for wanted in std::iter::once(None).chain((0..self.palette.tones.len()).map(Some)) {
            self.add_shapes(self.view.shown().filter(|node| tones[node.index()] == wanted));
            self.surface.fill(&wanted.map_or_else(|| self.palette.shaded(), |tone| self.palette.fill(tone).clone()));
            self.surface.stroke(&self.palette.tones[wanted.unwrap_or(0)], 1.0);
        }
        self.add_shapes(self.view.shown().filter(|node| standing(node) == Standing::Leading));
        self.surface.stroke(&self.palette.text, 2.5);
        self.add_shapes(self.view.shown().filter(|node| standing(node) == Standing::Striving));
        // Where arrows spread a value, it matters who still passes it on. Such a disc is filled, as a large one is.
        if self.view.arrows.is_some() {
            self.surface.fill(&self.palette.accent);
        }
        self.surface.stroke(&self.palette.accent, 1.75);
        for now in self.glance.now.nodes().iter().filter(|now| self.view.is_shown(now.id)) {
            if standing(&now.id) == Standing::Down && now.latest.is_some() {
                // On a disc with a name, it stands at the corner.
                let radius = self.view.radius();
                let aside = if radius >= NAMED { 0.9 * radius } else { 0.0 };
                marks::down(self.surface, self.palette, self.at(now.id).minus(point(aside, aside)), radius.min(7.0));
            }
        }
        self.disc_signs(&tones);
        self.hovered_name();
    }

    fn tone_of(&self, node: NodeId) -> Option<usize> {
        self.view.cards.nodes.get(node.index())?.value().map(tone)
    }

    /// Begins a path with the symbol of each node.
    fn add_shapes(&self, nodes: impl Iterator<Item = NodeId>) {
        self.surface.begin_path();
        for node in nodes {
            let at = self.at(node);
            match self.symbol(node) {
                Symbol::Person => signs::person(self.surface, at, self.view.radius()),
                Symbol::Plain => self.surface.add_disc(at.x, at.y, self.view.radius()),
            }
        }
    }

    /// What stands in a disc: a liar's mask, the bars of a pause, or its name if that fits.
    fn disc_signs(&self, tones: &[Option<usize>]) {
        let radius = self.view.radius();
        for (now, name) in self.glance.now.nodes().iter().zip(self.glance.names()).take(self.view.seated()) {
            let Some(at) = self.view.rect(now.id).map(|rect| rect.middle) else { continue };
            let ink = match tones[now.id.index()] {
                _ if self.view.arrows.is_some() && Standing::of(now) == Standing::Striving => &self.palette.surface,
                Some(_) => &self.palette.on_fill,
                None => &self.palette.text,
            };
            if now.manner != Manner::Honest {
                self.mask(at, radius * 1.1, &self.palette.danger, &self.palette.surface);
            } else if now.condition == Condition::Paused {
                self.surface.begin_path();
                signs::bars(self.surface, at, radius * 0.7);
                self.surface.fill(ink);
            } else if radius >= NAMED && Font::Small.width(name) < 2.0 * radius {
                let below = if self.symbol(now.id) == Symbol::Person { 0.62 } else { 0.0 };
                self.surface.standing_for(&[Meaning::Node(now.id)], || {
                    self.surface.text(name, at.x, at.y + below * radius, &self.palette.fonts.small, ink, Align::Middle);
                });
            }
        }
    }

    /// The name of the node under the pointer.
    fn hovered_name(&self) {
        let Some(Thing::Node(id)) = self.glance.hover else { return };
        let Some(name) = self.glance.names().get(id.index()).filter(|_| self.view.is_shown(id)) else { return };
        let at = self.at(id).minus(point(Font::Name.width(name) / 2.0, self.view.radius() + 14.0));
        self.surface.haloed(name, at.x, at.y, &self.palette.fonts.name, &self.palette.text, &self.palette.surface);
    }
}
