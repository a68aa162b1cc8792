//! Paints messages: a marker for each, a pill with an arrow for those that have room, and the marks of lost ones.

use super::Painter;
use crate::cluster::messages::Spot;
use crate::cluster::pills::{ARROW, PADDING, Pill};
use crate::geometry::{Point, Rect, point};
use crate::message_lane::Lane;
use crate::{Thing, gaps, marks, signs};
use netsplit_run::Selection;
use netsplit_sim::Shape;

/// More messages than this are drawn as plain dots.
const DETAILED: usize = 2_500;
/// Up to so many messages, the link under each is drawn.
const WITH_LINKS: usize = 60;
/// The length of the line behind a cross, in pixels.
const TAIL: f64 = 44.0;
/// The mask of a lie stands so many times the size of its marker above that.
const MASK_ABOVE: f64 = 2.4;
/// The opacity of the messages that a note is not about.
const FADED: f64 = 0.3;

impl Painter<'_> {
    pub(super) fn messages(&self) {
        let (spots, size) = (&self.view.mail.spots, self.marker_size());
        let stands_back = self.glance.now.subject().is_some_and(|subject| subject.is_complete);
        let strength = if stands_back { FADED } else { 1.0 };
        // A marker without its way looks like a speck.
        if spots.len() <= WITH_LINKS {
            self.surface.begin_path();
            spots
                .iter()
                .filter(|spot| !spot.has_arrived)
                .filter_map(|spot| self.way(spot))
                .for_each(|lane| self.add_lane(lane));
            self.surface.opacity(0.35 * strength);
            self.surface.stroke(&self.palette.line_strong, 1.0);
        }
        self.surface.opacity(1.0);
        self.view.pills.pills.iter().filter(|pill| !pill.is_in_line).for_each(|pill| self.tie(pill));
        let labelled = self.view.pills.pills.iter().map(|pill| &pill.spot).chain(&self.view.pills.alike);
        labelled.for_each(|spot| self.arrow(spot));
        let is_in_line =
            |spot: &Spot| self.view.pills.pills.iter().any(|pill| pill.is_in_line && pill.spot.id == spot.id);
        let spots: Vec<&Spot> = spots.iter().filter(|spot| !spot.has_arrived && !is_in_line(spot)).collect();
        self.surface.opacity(strength);
        self.markers(&spots, size);
        self.surface.opacity(1.0);
    }

    fn markers(&self, spots: &[&Spot], size: f64) {
        if spots.len() > DETAILED {
            self.surface.begin_path();
            spots.iter().for_each(|spot| self.surface.add_rect(spot.at.x - 1.5, spot.at.y - 1.5, 3.0, 3.0));
            return self.surface.fill(&self.palette.muted);
        }
        // A marker has the colour of the value that its message carries.
        let tones: Vec<Option<usize>> = spots.iter().map(|spot| self.view.pills.tone(spot.id)).collect();
        for tone in std::iter::once(None).chain((0..self.palette.tones.len()).map(Some)).filter(|it| tones.contains(it))
        {
            let ink = tone.map_or(&self.palette.line_strong, |tone| &self.palette.tones[tone]);
            let toned = || spots.iter().zip(&tones).filter(|(_, it)| **it == tone).map(|(spot, _)| spot);
            self.surface.begin_path();
            for spot in toned().filter(|spot| spot.tag.shape != Shape::Reply) {
                signs::dart(self.surface, self.marker_place(spot), spot.along, size * 1.1);
            }
            self.surface.fill(ink);
            self.surface.begin_path();
            for spot in toned().filter(|spot| spot.tag.shape == Shape::Reply) {
                let at = self.marker_place(spot);
                self.surface.add_disc(at.x, at.y, size * 0.8);
            }
            self.surface.fill(&self.palette.surface);
            self.surface.stroke(ink, (size * 0.42).max(1.25));
        }
        for spot in spots.iter().filter(|spot| spot.lie) {
            self.mask(
                self.marker_place(spot).minus(point(0.0, MASK_ABOVE * size)),
                size * 1.2,
                &self.palette.danger,
                &self.palette.surface,
            );
        }
    }

    /// A marker that would lie under a word stands a little before it, after it, or beside it.
    fn marker_place(&self, spot: &Spot) -> Point {
        let size = self.marker_size();
        let is_in_word = |at: Point| self.view.words.iter().any(|word| word.grown(size).contains(at));
        let is_free =
            |at: &Point| !(is_in_word(*at) || (spot.lie && is_in_word(at.minus(point(0.0, MASK_ABOVE * size)))));
        if is_free(&spot.at) {
            return spot.at;
        }
        let ways = [spot.along.times(-1.0), spot.along, spot.along.right(), spot.along.right().times(-1.0)];
        let mut places =
            [7.0, 14.0, 21.0, 28.0].into_iter().flat_map(|far| ways.map(|way| spot.at.plus(way.times(far))));
        places.find(is_free).unwrap_or(spot.at)
    }

    fn marker_size(&self) -> f64 {
        if self.view.scene.is_some() { 4.5 } else { (self.view.node_size.y * 0.18).clamp(2.5, 5.0) }
    }

    /// The way of a message: up to its receiver, or up to where it will be lost. An arrow of the picture takes its place.
    fn way(&self, spot: &Spot) -> Option<Lane> {
        if self.view.has_arrow(spot.name.from, spot.name.to) {
            return None;
        }
        Some(self.view.lane(spot.name.from, spot.name.to)?.until(spot.reach))
    }

    /// A pill that had to give way stays tied to its message.
    fn tie(&self, Pill { spot, rect, .. }: &Pill) {
        let edge = rect.edge_toward(spot.at);
        self.surface.begin_path();
        self.add_lane(Lane { start: spot.at, control: spot.at.toward(edge, 0.5), end: edge });
        self.surface.stroke(&self.palette.line_strong, 1.0);
    }

    /// The way of a message in the colour of its value, dashed where the message has not been yet.
    /// It ends in a head, unless the message will be lost.
    fn arrow(&self, spot: &Spot) {
        let Some(lane) = self.way(spot) else { return };
        // Beside the protocol's own arrows it is grey.
        let tone = self.view.pills.tone(spot.id).filter(|_| self.view.arrows.is_none());
        let ink = tone.map_or(&self.palette.muted, |tone| &self.palette.tones[tone]);
        let flown = if spot.has_arrived || spot.share >= spot.reach { 1.0 } else { spot.share / spot.reach };
        self.surface.begin_path();
        self.add_lane(lane.until(flown));
        self.surface.stroke(ink, 1.25);
        if flown < 1.0 {
            // The dashes begin at the receiver, so that they stand still while the message moves.
            self.surface.begin_path();
            self.add_lane(lane.reversed().until(1.0 - flown));
            self.surface.dashes(&[3.0, 4.0]);
            self.surface.stroke(ink, 1.25);
            self.surface.dashes(&[]);
        }
        self.surface.begin_path();
        if !spot.doomed {
            signs::arrow_head(self.surface, lane.end, lane.along(1.0), 10.0);
            self.surface.fill(ink);
        }
    }

    pub(super) fn pills(&self) {
        for Pill { spot, rect, phrase, agrees, .. } in &self.view.pills.pills {
            let hovered = self.glance.hover == Some(Thing::Message(spot.id, spot.name));
            let (ink, width) = match agrees {
                _ if self.glance.selection == Some(Selection::Message(spot.name)) => (&self.palette.accent, 2.5),
                _ if spot.lie => (&self.palette.danger, 2.0),
                Some(true) => (self.palette.ok(), 1.25),
                Some(false) => (&self.palette.text, 1.75),
                None => (&self.palette.muted, 1.0),
            };
            self.surface.round_rect(*rect, rect.size.y);
            let ground = if hovered { &self.palette.hovered } else { &self.palette.raised };
            self.surface.fill(&ground.mix(&self.palette.danger, if spot.lie { 0.12 } else { 0.0 }));
            self.surface.dashes(if spot.has_arrived { &[4.0, 3.0] } else { &[] });
            self.surface.stroke(ink, width);
            self.surface.dashes(&[]);
            let (left, right) =
                (rect.at(0.0, 0.5).plus(point(PADDING, 0.0)), rect.at(1.0, 0.5).minus(point(PADDING, 0.0)));
            let (arrow, text) = if spot.along.x >= 0.0 {
                (right.minus(point(1.0, 0.0)), left)
            } else {
                (left.plus(point(1.0, 0.0)), left.plus(point(ARROW, 0.0)))
            };
            self.surface.begin_path();
            signs::dart(self.surface, arrow, spot.along, 4.0);
            self.surface.fill(&self.palette.muted);
            phrase.paint(self.surface, self.palette, text, 0.0);
        }
    }

    pub(super) fn lost_messages(&self) {
        let (surface, losses) = (self.surface, &self.view.losses.all);
        // They are painted over the nodes, but must not cross a name.
        let seats = self.view.scene.iter().flat_map(|scene| scene.seats.iter().flatten()).map(|seat| seat.rect);
        let behind: Vec<Rect> = seats.chain(self.view.words.iter().copied()).collect();
        surface.begin_path();
        for loss in losses {
            // A short tail says where it came from. Whole ways would cross the words of cards.
            let tail = if self.view.scene.is_some() { f64::MAX } else { TAIL };
            let Lane { start, control, end } =
                loss.way.reversed().until((tail / loss.way.start.distance(loss.way.end)).min(1.0));
            gaps::add_curve(surface, [start, control, end], &behind);
            if let Some(label) = loss.label.as_ref().filter(|_| loss.is_named) {
                let edge = label.rect.edge_toward(loss.way.end);
                surface.add_line(loss.way.end.x, loss.way.end.y, edge.x, edge.y);
            }
        }
        surface.dashes(&[3.0, 4.0]);
        surface.stroke(&self.palette.danger, 1.0);
        surface.dashes(&[]);
        marks::lost(surface, self.palette, losses.iter().map(|loss| loss.way.end), 1.1 * self.marker_size());
        for label in losses.iter().flat_map(|loss| &loss.label) {
            surface.round_rect(label.rect.grown(-3.0), 8.0);
            surface.fill(&self.palette.surface);
            self.caption(label);
        }
    }
}
