//! Paints what singles nodes out: a lesson's marks, quorums with their captions, and the selection.

use super::Painter;
use crate::cluster::layout::Detail;
use crate::cluster::quorums::{Area, shared};
use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::palette::Ink;
use crate::scale::span_text;
use crate::surface::{Align, Meaning};
use crate::wrong;
use netsplit_protocols::label;
use netsplit_sim::card::words;
use netsplit_sim::{NodeId, told};

/// A narrower halo would be overlooked, in pixels.
const NARROWEST_HALO: f64 = 4.0;
/// The distance that a halo keeps from a word.
const HALO_GAP: f64 = 3.0;

impl Painter<'_> {
    /// A halo round each node that a lesson or a note speaks of.
    pub(super) fn marks(&self) {
        // A timer would cover it.
        let width = 8.0 + self.view.scene.as_ref().map_or(0.0, |scene| scene.timer_ring);
        self.surface.opacity(0.28);
        for node in self.glance.marked {
            self.halo(*node, width);
            self.surface.fill(&self.palette.accent);
        }
        self.surface.opacity(1.0);
    }

    /// Begins the path of a halo. Its edge must not run through a word: it stops before it, or takes the word in.
    fn halo(&self, node: NodeId, width: f64) {
        let (seat, room) = (self.rect(node), self.room_round(node) - HALO_GAP);
        if room >= NARROWEST_HALO || self.view.rect(node).is_none() {
            return self.view.outline(self.surface, node, room.min(width));
        }
        let padded = |rect: Rect| Rect { size: rect.size.plus(point(2.0 * NARROWEST_HALO, NARROWEST_HALO)), ..rect };
        let mut whole = seat;
        // The words are in the order of reading, and those above a node are its neighbour's.
        for word in self.view.words.iter().filter(|word| word.middle.y > seat.corner().y) {
            if word.overlaps(padded(whole)) || self.distance(node, *word) < NARROWEST_HALO + HALO_GAP {
                whole = whole.union(*word);
            }
        }
        self.surface.round_rect(padded(whole), 10.0);
    }

    /// The distance from a node to the nearest word outside it, in pixels.
    fn room_round(&self, node: NodeId) -> f64 {
        let seat = self.rect(node);
        let outside = self.view.words.iter().filter(|word| !seat.contains(word.middle));
        outside.map(|word| self.distance(node, *word)).fold(f64::MAX, f64::min)
    }

    /// The distance from a node to a word, in pixels. The corners of a disc's box are empty.
    fn distance(&self, node: NodeId, word: Rect) -> f64 {
        let seat = self.rect(node);
        if self.view.scene.is_some() && seat.size.x == seat.size.y {
            return seat.middle.max(word.corner()).min(word.at(1.0, 1.0)).distance(seat.middle) - seat.size.x / 2.0;
        }
        seat.gap(word).x.max(seat.gap(word).y)
    }

    /// One area round the members of each quorum: solid if it is settled, else dashed.
    pub(super) fn areas(&self) {
        for area in &self.view.areas {
            self.surface.begin_path();
            for path in &area.outline {
                let corner = |nth: usize| path[nth % path.len()];
                let start = corner(0).toward(corner(1), 0.5);
                self.surface.move_to(start.x, start.y);
                for (before, at, next) in (0..path.len()).map(|nth| (corner(nth), corner(nth + 1), corner(nth + 2))) {
                    let radius = (at.distance(before).min(at.distance(next)) / 2.0).min(12.0);
                    self.surface.round_corner(at, next, radius);
                }
                self.surface.close_path();
            }
            self.surface.opacity(0.06);
            self.surface.fill(self.area_ink(area));
            self.surface.opacity(1.0);
            self.stroke_area(area, 2.0);
        }
    }

    /// A caption has the edge of its area.
    pub(super) fn area_captions(&self) {
        for area in &self.view.areas {
            self.surface.round_rect(area.caption.rect.grown(1.5), 6.0);
            self.surface.fill(&self.palette.surface);
            self.stroke_area(area, 1.25);
            let counts = self.glance.now.subject().into_iter().flat_map(|subject| &subject.counts).enumerate();
            let meanings =
                counts.filter(|(_, count)| count.members == area.members).map(|(nth, _)| Meaning::Count(nth));
            self.surface.standing_for(&Vec::from_iter(meanings), || self.caption(&area.caption));
        }
    }

    fn area_ink(&self, area: &Area) -> &Ink {
        area.tone.map_or(&self.palette.text, |tone| &self.palette.tones[tone])
    }
    fn stroke_area(&self, area: &Area, width: f64) {
        self.surface.dashes(if area.is_settled { &[] } else { &[7.0, 5.0] });
        self.surface.stroke(self.area_ink(area), width);
        self.surface.dashes(&[]);
    }

    /// Labels the cards that two quorums share and the sides without room for a caption, and names the timer of the card that is pointed at or selected.
    pub(super) fn tabs(&self) {
        let Detail::Cards(_) = self.view.detail else { return };
        let word = self.glance.lang.of(words("in both", "两组共有"));
        let in_both = shared(&self.view.areas).filter_map(|node| self.view.rect(node));
        in_both.for_each(|rect| self.tab(word, rect.at(1.0, 1.0), 3.0));
        for (node, text) in self.view.sides.tabs.iter().filter(|_| !self.view.partition.is_empty()) {
            self.view.rect(*node).into_iter().for_each(|rect| self.tab(text, rect.at(1.0, 1.0), 5.0));
        }
        for now in self.glance.now.nodes().iter().filter(|now| self.is_hovered(now.id) || self.is_selected(now.id)) {
            let shown = now.face.as_ref().and_then(|face| face.ring);
            let Some(timer) = now.timers.iter().find(|timer| Some(timer.name) == shown) else { continue };
            let (lang, left) = (self.glance.lang, span_text(timer.due.since(self.glance.now.cursor().time)));
            let name = lang.of(label(timer.name));
            // One timer stands for all those of a program.
            let text = match self.view.footer.servers {
                Some(_) => told!("next timer in {left}", "下一个定时器：{left} 后"),
                None => told!("{name} timer: {left} left", "{name}定时器：剩余 {left}"),
            };
            self.tab(lang.either(&text), self.rect(now.id).at(1.0, 0.0), -2.0);
        }
    }

    /// Marks the nodes that a lesson or the story of a failure says are wrong.
    pub(super) fn wrong_nodes(&self) {
        for (mark @ (node, _), tag) in self.view.wrong.iter().zip(&self.view.tags) {
            let apart = (self.room_round(*node) - 1.0).clamp(0.0, 4.5);
            self.view.outline(self.surface, *node, apart);
            wrong::paint(self.surface, self.palette, mark, self.rect(*node).grown(apart), *tag);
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
