//! Finds places for labels, and says what a way costs an arrow. A label covers no other, and no tip of an arrow. It covers a word
//! or a node only if the picture is full. Among the free places, it takes the one that is nearest and hides least.

use super::{Form, Label};
use crate::geometry::{Point, Rect, point};
use crate::message_lane::Lane;
use crate::phrase::Phrase;
use crate::surface::{Footprint, Meaning};
use std::f64::consts::TAU;

/// The height of a label. All lengths and costs are in pixels.
const HEIGHT: f64 = 26.0;
/// The room at each of its ends, and the diameter of its number.
pub(super) const PADDING: f64 = 8.0;
pub(super) const NUMBER: f64 = 18.0;
/// The distance that it keeps from what it must not cover.
const CLEAR: f64 = 3.0;
/// The length of an arrow's head.
pub(super) const HEAD: f64 = 12.0;
/// The size of its head or its cross.
const TIP: Point = point(16.0, 16.0);
/// Arrows are looked at in steps of this length.
const STEP: f64 = 6.0;
/// The distances from its arrow or node at which a label is tried, and the number of directions.
const DISTANCES: [f64; 12] = [5.0, 14.0, 26.0, 40.0, 58.0, 80.0, 105.0, 135.0, 170.0, 210.0, 260.0, 320.0];
const DIRECTIONS: u32 = 16;
/// A label takes its next shorter wording rather than go so much further away.
const PER_WORDING: f64 = 70.0;
/// The cost of covering a word or a node. Every free place costs less, so only a full picture has that.
const COVERING: f64 = 10_000.0;

/// What a label belongs to.
pub(super) enum Target {
    /// One of these arrows.
    Arrows(Vec<Lane>),
    /// A node, and how much further than usual a label keeps from it.
    Node(Rect, f64),
    /// Nothing that has a place.
    Picture,
}

/// The room of a picture, with all that is in it so far.
pub(super) struct Placer {
    room: Rect,
    picture: Footprint,
    nodes: Vec<Rect>,
    /// The labels, and the tips of the arrows.
    taken: Vec<Rect>,
    /// The arrows, each with points along it.
    arrows: Vec<(Lane, Vec<Point>)>,
}

/// A possible place of a label.
#[derive(Clone, Copy)]
struct Spot {
    rect: Rect,
    tie: Option<Point>,
    /// The arrow that it lies on.
    on: Option<Lane>,
    /// What it costs to be there, whatever it hides.
    cost: f64,
}

impl Placer {
    pub fn new(size: Point, picture: Footprint, nodes: Vec<Rect>) -> Placer {
        let room = Rect::from_corner(Point::default(), size).grown(-2.0);
        Placer { room, picture, nodes, taken: Vec::new(), arrows: Vec::new() }
    }

    /// What lines pass behind.
    pub fn in_front(&self) -> Vec<Rect> {
        self.picture
            .words
            .iter()
            .map(|word| word.grown(1.5))
            .chain(self.nodes.iter().map(|it| it.grown(-4.0)))
            .collect()
    }

    /// Adds an arrow, which ends earlier if its tip would lie on a word. Returns what is left of it.
    pub fn add_arrow(&mut self, whole: Lane, ends_in_cross: bool) -> Lane {
        let tip = |lane: &Lane| {
            let back = if ends_in_cross { 0.0 } else { HEAD / 2.0 };
            Rect { middle: lane.end.minus(lane.along(1.0).times(back)), size: TIP }
        };
        let is_clear = |lane: &Lane| !self.picture.words.iter().any(|word| word.overlaps(tip(lane).grown(-1.0)));
        let lane = (12..=40).rev().map(|step| whole.until(f64::from(step) / 40.0)).find(is_clear).unwrap_or(whole);
        self.taken.push(tip(&lane));
        self.arrows.push((lane, points(lane)));
        lane
    }

    pub fn has_room_for_tip(&self, at: Point) -> bool {
        let tip = Rect { middle: at, size: TIP };
        self.room.contains(at)
            && !self.picture.words.iter().chain(&self.nodes).chain(&self.taken).any(|it| it.overlaps(tip))
    }

    /// What an arrow would cross or run along.
    pub fn cost_of_arrow(&self, lane: Lane) -> f64 {
        let bounds =
            Rect::between(lane.start.min(lane.control).min(lane.end), lane.start.max(lane.control).max(lane.end));
        let near = |all: &[Rect]| {
            Vec::from_iter(all.iter().map(|it| it.grown(CLEAR)).filter(|it| it.overlaps(bounds.grown(1.0))))
        };
        let (words, signs) = (near(&self.picture.words), near(&self.picture.signs));
        let mut nodes = near(&self.nodes);
        nodes.retain(|node| !node.grown(STEP).contains(lane.start) && !node.grown(STEP).contains(lane.end));
        let head = Rect { middle: lane.end.minus(lane.along(1.0).times(5.0)), size: point(12.0, 12.0) };
        let mut cost = if words.iter().chain(&self.taken).any(|it| it.overlaps(head)) { 120.0 } else { 0.0 };
        for at in points(lane) {
            let is_in = |all: &[Rect]| all.iter().any(|it| it.contains(at));
            let is_beside_arrow = || self.arrows.iter().flat_map(|(_, all)| all).any(|it| it.distance(at) < 9.0);
            cost += STEP
                * if !self.room.contains(at) {
                    40.0
                } else if is_in(&nodes) {
                    10.0
                } else if is_in(&words) {
                    3.0
                } else if is_in(&signs) || is_beside_arrow() {
                    1.0
                } else {
                    0.0
                };
        }
        cost
    }

    /// Places a label with one of some wordings, the best first. Nothing if other labels leave no room.
    pub fn label(
        &mut self,
        target: &Target,
        number: Option<usize>,
        phrases: Vec<Phrase>,
        form: Form,
        meanings: Vec<Meaning>,
    ) -> Option<Label> {
        let mut best: Option<(Spot, Phrase)> = None;
        for (nth, phrase) in phrases.into_iter().enumerate() {
            let size = point(phrase.width + 2.0 * PADDING + if number.is_some() { NUMBER } else { 0.0 }, HEIGHT);
            let extra = PER_WORDING * nth as f64;
            let most = best.as_ref().map_or(f64::MAX, |(spot, _)| spot.cost) - extra;
            if let Some(spot) = self.cheapest(self.spots(target, size), most) {
                best = Some((Spot { cost: spot.cost + extra, ..spot }, phrase));
            }
        }
        let (Spot { rect, tie, .. }, phrase) = best?;
        self.taken.push(rect);
        if let Some(tie) = tie {
            let line = Lane::straight(tie, rect.edge_toward(tie));
            self.arrows.push((line, points(line)));
        }
        Some(Label { rect, number, phrase, form, tie, meanings })
    }

    /// Places a number by itself on an arrow.
    pub fn number_on(&mut self, lane: Lane, number: usize, form: Form) -> Option<Label> {
        let rect = self.cheapest(spots_on(lane, point(NUMBER, NUMBER)), COVERING)?.rect;
        self.taken.push(rect);
        Some(Label { rect, number: Some(number), phrase: Phrase::default(), form, tie: None, meanings: Vec::new() })
    }

    fn spots(&self, target: &Target, size: Point) -> Vec<Spot> {
        let mut spots = Vec::new();
        match target {
            Target::Arrows(lanes) => {
                for lane in lanes.iter().take(4) {
                    spots.extend(spots_on(*lane, size));
                    for share in [0.5, 0.3, 0.7, 0.15] {
                        let at = Rect { middle: lane.at(share), size: Point::default() };
                        let cost = 14.0 + 30.0 * (share - 0.5_f64).abs() + 2.0 * self.crowd(at.middle, *lane);
                        spots.extend(spots_round(at, size, 0.0).map(|spot| Spot { cost: spot.cost + cost, ..spot }));
                    }
                }
            }
            Target::Node(node, apart) => {
                // Right beside another node, it could be taken for that one's.
                let is_ambiguous = |rect: Rect| {
                    let away = |node: &Rect| node.gap(rect).x.max(node.gap(rect).y);
                    self.nodes.iter().any(|other| !other.overlaps(*node) && away(other) < away(node) + 4.0)
                };
                for spot in spots_round(*node, size, *apart) {
                    spots.push(Spot { cost: spot.cost + if is_ambiguous(spot.rect) { 50.0 } else { 0.0 }, ..spot });
                }
            }
            Target::Picture => {
                let corner = self.room.corner().plus(size.times(0.5)).plus(point(6.0, 6.0));
                for (x, y) in (0..(self.room.size.x / 40.0) as u32)
                    .flat_map(|x| (0..(self.room.size.y / 14.0) as u32).map(move |y| (x, y)))
                {
                    let offset = point(40.0 * f64::from(x), 14.0 * f64::from(y));
                    let rect = Rect { middle: corner.plus(offset), size };
                    spots.push(Spot { rect, tie: None, on: None, cost: 0.05 * offset.x + 0.2 * offset.y });
                }
            }
        }
        spots
    }

    /// How many points of other arrows are near a point of one. A label that is tied there could belong to either.
    fn crowd(&self, at: Point, own: Lane) -> f64 {
        let others = self.arrows.iter().filter(|(lane, _)| *lane != own).flat_map(|(_, points)| points);
        6.0 * others.filter(|it| it.distance(at) < 12.0).count() as f64
    }

    /// The spot that costs least with what it hides, if that is less than `most`.
    fn cheapest(&self, spots: Vec<Spot>, mut most: f64) -> Option<Spot> {
        let mut best = None;
        for mut spot in spots {
            if spot.cost >= most {
                continue;
            }
            // It may slide sideways, to stay in the picture.
            let slack = (self.room.size.x - spot.rect.size.x) / 2.0 - 0.5;
            if spot.on.is_none() && slack > 0.0 {
                spot.rect.middle.x = spot.rect.middle.x.clamp(self.room.middle.x - slack, self.room.middle.x + slack);
            }
            if let Some(cost) = self.cost_of_label(&spot).map(|it| it + spot.cost).filter(|cost| *cost < most) {
                (most, best) = (cost, Some(Spot { cost, ..spot }));
            }
        }
        best
    }

    /// What a label would hide. Nothing if it must not be there.
    fn cost_of_label(&self, spot: &Spot) -> Option<f64> {
        let rect = spot.rect.grown(CLEAR);
        let is_inside = self.room.contains(spot.rect.corner()) && self.room.contains(spot.rect.at(1.0, 1.0));
        if !is_inside || self.taken.iter().any(|it| it.overlaps(rect)) {
            return None;
        }
        let covered = self.nodes.iter().chain(&self.picture.words).filter(|it| it.overlaps(rect)).count();
        if covered > 0 {
            return Some(COVERING * covered as f64);
        }
        let mut cost = 45.0 * self.picture.signs.iter().filter(|it| it.overlaps(spot.rect)).count() as f64;
        cost += 1.5 * self.picture.lines.iter().filter(|at| spot.rect.contains(**at)).count() as f64;
        for (lane, points) in &self.arrows {
            let hidden = points.iter().filter(|at| rect.contains(**at)).count() as f64;
            let share = hidden / points.len() as f64;
            match spot.on {
                _ if share > 0.5 => return None,
                Some(own) if own == *lane => cost += 50.0 * share,
                _ if hidden > 0.0 => cost += 45.0 + 5.0 * hidden,
                _ => {}
            }
        }
        if let Some(tie) = spot.tie {
            let end = spot.rect.edge_toward(tie);
            let in_the_way = || self.nodes.iter().chain(&self.taken).chain(&self.picture.words);
            let points = points(Lane::straight(tie, end));
            cost += 25.0 * points.iter().filter(|at| in_the_way().any(|it| it.contains(**at))).count() as f64;
        }
        Some(cost)
    }
}

/// Points along a lane, without its ends.
fn points(lane: Lane) -> Vec<Point> {
    let count = (lane.length() / STEP).ceil().clamp(1.0, 400.0);
    (0..count as u32).map(|nth| lane.at((f64::from(nth) + 0.5) / count)).collect()
}

/// The places on an arrow.
fn spots_on(lane: Lane, size: Point) -> Vec<Spot> {
    let spot = |share: f64| Spot {
        rect: Rect { middle: lane.at(share), size },
        tie: None,
        on: Some(lane),
        cost: 30.0 * (share - 0.5).abs(),
    };
    [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74].map(spot).into()
}

/// The places round a box, the nearest first, each tied to it.
fn spots_round(node: Rect, size: Point, apart: f64) -> impl Iterator<Item = Spot> {
    let spot = move |distance: f64, nth: u32| {
        let angle = TAU * (f64::from(nth) / f64::from(DIRECTIONS) - 0.25);
        // The middle of a label that keeps this distance lies on this rectangle.
        let path = Rect { middle: node.middle, size: node.size.plus(size) }.grown(distance + apart);
        let far = node.middle.plus(point(angle.cos() * path.size.x, angle.sin() * path.size.y));
        let rect = Rect { middle: path.edge_toward(far), size };
        let nearest = node.middle.max(rect.grown(-8.0).corner()).min(rect.grown(-8.0).at(1.0, 1.0));
        let is_disc = node.size.x == node.size.y;
        let on_circle = node.middle.plus(nearest.minus(node.middle).unit().times(node.size.x / 2.0));
        let tie = if is_disc { on_circle } else { node.edge_toward(nearest) };
        Spot { rect, tie: Some(tie), on: None, cost: tie.distance(nearest) + 0.05 * rect.middle.distance(node.middle) }
    };
    DISTANCES.into_iter().flat_map(move |distance| (0..DIRECTIONS).map(move |nth| spot(distance, nth)))
}
