//! Paints what singles nodes out: a lesson's marks, quorums with their legend, and the selection.

use super::Painter;
use crate::draw::cluster::Detail;
use crate::draw::cluster::quorums::{SAMPLE, shared};
use crate::draw::geometry::{Point, Rect, point};
use crate::draw::metrics::Font;
use crate::draw::scale::span_text;
use crate::draw::surface::Align;
use crate::draw::wrong;
use netsplit_protocols::label;
use netsplit_sim::told;

impl Painter<'_> {
    /// A halo round each node that a lesson speaks of.
    pub(super) fn marks(&self) {
        self.surface.opacity(0.3);
        for node in self.glance.marked {
            self.view.outline(self.surface, *node, 3.0);
            self.surface.stroke(&self.palette.accent, 10.0);
        }
        self.surface.opacity(1.0);
    }

    /// The first quorum has a solid outline round each member, and the second a dotted one further out: dashes mean "not settled".
    pub(super) fn quorums(&self) {
        let styles: [(f64, &[f64]); 2] = [(2.5, &[]), (6.5, &[2.0, 3.0])];
        for (entry, (apart, dashes)) in self.view.legend.iter().zip(styles) {
            let ink = entry.tone.map_or(&self.palette.text, |tone| &self.palette.tones[tone]);
            self.surface.dashes(dashes);
            for node in &entry.members {
                self.view.outline(self.surface, *node, apart);
                self.surface.stroke(ink, 2.0);
            }
            self.surface.round_rect(Rect { middle: entry.at.plus(point(10.0, 0.0)), size: point(18.0, 13.0) }, 3.0);
            self.surface.stroke(ink, 2.0);
            self.surface.dashes(&[]);
            entry.phrase.paint(self.surface, self.palette, entry.at.plus(point(SAMPLE, 0.0)), 0.0);
        }
    }

    /// Labels the cards that two quorums share, and names the timer of the card that is pointed at or selected.
    pub(super) fn tabs(&self) {
        let Detail::Cards(_) = self.view.detail else { return };
        let (nodes, word) = shared(&self.view.legend, self.glance);
        nodes.filter_map(|node| self.view.rect(node)).for_each(|rect| self.tab(word, rect.at(1.0, 1.0), 3.0));
        for now in self.glance.now.nodes().iter().filter(|now| self.is_hovered(now.id) || self.is_selected(now.id)) {
            let shown = now.face.as_ref().and_then(|face| face.ring);
            let Some(timer) = now.timers.iter().find(|timer| Some(timer.name) == shown) else { continue };
            let (lang, left) = (self.glance.lang, span_text(timer.due.since(self.glance.now.cursor().time)));
            let name = lang.of(label(timer.name));
            let text = told!("{name} timer: {left} left", "{name}定时器：剩余 {left}");
            self.tab(lang.either(&text), self.rect(now.id).at(1.0, 0.0), -2.0);
        }
    }

    /// Marks the nodes that a lesson says are wrong.
    pub(super) fn wrong_nodes(&self) {
        for (node, word) in &self.glance.now.wrong {
            self.view.rect(*node).into_iter().for_each(|rect| wrong::paint(self.surface, self.palette, rect, word));
        }
    }

    /// A label on the edge of a card, where it covers no text. It ends near `corner`, and lies `below` it by so much.
    fn tab(&self, text: &str, corner: Point, below: f64) {
        let size = point(Font::SmallStrong.width(text) + 12.0, 16.0);
        let middle = point((corner.x - size.x / 2.0 - 6.0).max(size.x / 2.0), corner.y + below);
        self.surface.round_rect(Rect { middle, size }, 8.0);
        self.surface.fill(&self.palette.text);
        self.surface.stroke(&self.palette.surface, 1.0);
        let (font, ink) = (&self.palette.fonts.small_strong, &self.palette.surface);
        self.surface.text(text, middle.x, middle.y, font, ink, Align::Middle);
    }

    /// An outline round the node that is selected or pointed at.
    pub(super) fn chosen_nodes(&self) {
        for node in self.view.ids().filter(|node| self.is_selected(*node) || self.is_hovered(*node)) {
            let (ink, width) =
                if self.is_selected(node) { (&self.palette.accent, 2.5) } else { (&self.palette.line_strong, 1.5) };
            self.view.outline(self.surface, node, if self.view.detail == Detail::Discs { 4.0 } else { 1.0 });
            self.surface.stroke(ink, width);
        }
    }
}
