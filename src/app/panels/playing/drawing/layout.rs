//! Where lanes, steps and labels are, in pixels. Time runs to the right, or down in a narrow window.

use super::wording::effect;
use crate::app::browser;
use netsplit_analysis::drawing::{Anchor, ArrowEnd, Drawing, DrawnArrow};
use netsplit_draw::Font;
use netsplit_draw::geometry::{Point, Rect, point};
use netsplit_protocols::DiagramKind;
use netsplit_run::drawing::{MOST_STEPS, Position};
use netsplit_sim::NodeId;

/// The height of a row of numbers.
pub(super) const ROW: f64 = 24.0;
/// A press so near a lane is on it.
pub(super) const LANE_REACH: f64 = 26.0;
/// The same for an event, along its lane.
const EVENT_REACH: f64 = 17.0;
/// The same for an arrow, or for the cross at its end.
const ARROW_REACH: f64 = 12.0;
/// A message that does not arrive ends so far from its receiver's lane.
const SHORTFALL: f64 = 24.0;
/// Where the lanes begin, and their names stand.
const ORIGIN: f64 = 28.0;
const NARROW: f64 = 600.0;
const SCROLL_BAR: f64 = 16.0;
/// The number of free steps after the last event, at least.
const SPARE_STEPS: u32 = 4;

#[derive(Clone, Copy)]
pub(super) struct Layout {
    pub is_vertical: bool,
    /// The number of steps that are shown.
    pub steps: u32,
    /// The width of one number, and of an event's numbers.
    pub cell: f64,
    pub stamp: f64,
    lanes: usize,
    origin: f64,
    step_length: f64,
    first_lane: f64,
    lane_gap: f64,
    breadth: f64,
}

/// Where the labels of an event stand.
pub(super) struct Labels {
    /// The top left corner of its numbers.
    pub numbers: Point,
    pub name: Point,
    pub effect: Point,
}

impl Layout {
    pub fn new(drawing: &Drawing, width: f64, height: f64) -> Layout {
        // The window decides, so that a panel which opens does not turn the figure.
        Layout::directed(drawing, width, height, browser::width() < NARROW)
    }

    /// The same without spare steps that would not fit, for a drawing in which nobody draws.
    pub fn without_spare(self, drawing: &Drawing, width: f64, height: f64) -> Layout {
        let size = self.size(self.steps);
        if size.x <= width && size.y <= height { self } else { Layout { steps: drawing.last_step().max(1), ..self } }
    }

    /// The same in any window.
    pub fn directed(drawing: &Drawing, width: f64, height: f64, is_vertical: bool) -> Layout {
        let lanes = drawing.lanes.len();
        let entries = drawing.initial.first().map_or(1, Vec::len);
        let cell = if entries == 1 { 38.0 } else { 22.0 };
        let stamp = cell * entries as f64;
        let has_effects = drawing.notation.kind != DiagramKind::Clocks;
        let gaps = lanes.saturating_sub(1) as f64;
        let (length, room) = if is_vertical { (height, width) } else { (width, height) };
        let name = drawing.events.iter().map(|event| Font::Small.width(&event.name) * 1.3).fold(22.0, f64::max).ceil();
        let (before, after) = if is_vertical { (name + 14.0, stamp.max(66.0) + 20.0) } else { (84.0, 84.0) };
        let least_gap = if is_vertical { stamp + name + 22.0 } else { 120.0 };
        let lane_gap = ((room - SCROLL_BAR - before - after) / gaps.max(1.0)).min(200.0).max(least_gap).floor();
        let step_length = match (is_vertical, has_effects) {
            // Without numbers and effects, the steps of a problem fit above its question.
            (true, _) if drawing.is_exercise => 48.0,
            (true, false) => 52.0,
            (true, true) => 68.0,
            (false, false) => (stamp + 14.0).max(72.0),
            (false, true) => (stamp + 14.0).max(96.0),
        };
        let origin = if is_vertical { ORIGIN } else { ORIGIN.max(stamp / 2.0 + 6.0) };
        let fitting = ((length - SCROLL_BAR - origin) / step_length - 0.6) as u32;
        let spare = if drawing.is_exercise { 1 } else { SPARE_STEPS };
        let steps = fitting.max(drawing.last_step() + spare).clamp(1, MOST_STEPS);
        let breadth = before + lane_gap * gaps + after;
        Layout { is_vertical, steps, cell, stamp, lanes, origin, step_length, first_lane: before, lane_gap, breadth }
    }

    /// Turns (along the lanes, across them) into (x, y), and back.
    pub fn turned(&self, along: f64, across: f64) -> Point {
        if self.is_vertical { point(across, along) } else { point(along, across) }
    }

    /// The size of a figure with this number of steps.
    pub fn size(&self, steps: u32) -> Point {
        self.turned((self.origin + (f64::from(steps) + 0.6) * self.step_length).round(), self.breadth)
    }

    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.lanes as u16).map(NodeId)
    }

    pub fn on_lane(&self, node: NodeId, step: f64) -> Point {
        self.turned(self.origin + step * self.step_length, self.first_lane + f64::from(node.0) * self.lane_gap)
    }

    pub fn point(&self, at: Position) -> Point {
        self.on_lane(at.node, at.step.into())
    }

    /// Where an arrow ends.
    pub fn head(&self, arrow: &DrawnArrow) -> Point {
        let shortfall = match arrow.end {
            ArrowEnd::Arrives => 0.0,
            _ if arrow.from.node < arrow.to.node => -SHORTFALL,
            _ => SHORTFALL,
        };
        self.point(arrow.to).plus(self.turned(0.0, shortfall))
    }

    /// Where a position is shown: on its lane, or at the cross of a lost message.
    pub fn spot(&self, drawing: &Drawing, at: Position) -> Point {
        let lost = drawing.arrows.iter().find(|arrow| arrow.to == at && arrow.end == ArrowEnd::Lost);
        lost.map_or(self.point(at), |arrow| self.head(arrow))
    }

    /// How far a point is beyond a lane, towards the later lanes.
    pub fn aside(&self, node: NodeId, at: Point) -> f64 {
        let offset = at.minus(self.on_lane(node, 0.0));
        self.turned(offset.x, offset.y).y
    }

    /// Whether a point has a lane on each side, and is on neither.
    pub fn is_between_lanes(&self, at: Point) -> bool {
        let asides: Vec<f64> = self.nodes().map(|node| self.aside(node, at)).collect();
        asides.windows(2).any(|pair| pair[0] > LANE_REACH && pair[1] < -LANE_REACH)
    }

    /// The last step before a point, or 0.
    pub fn step_before(&self, at: Point) -> u32 {
        (((self.turned(at.x, at.y).x - self.origin) / self.step_length) as u32).min(self.steps)
    }

    /// The end of the arrow under the pointer.
    pub fn arrow_at(&self, drawing: &Drawing, pointer: Point) -> Option<Position> {
        let distance = |arrow: &DrawnArrow| pointer.distance_to_stretch(self.point(arrow.from), self.head(arrow));
        let nearest = drawing.arrows.iter().min_by(|one, other| distance(one).total_cmp(&distance(other)))?;
        (distance(nearest) <= ARROW_REACH).then_some(nearest.to)
    }

    pub fn anchor_point(&self, drawing: &Drawing, anchor: Anchor) -> Point {
        match anchor {
            Anchor::Gap(at) if drawing.event(at).is_some() => self.on_lane(at.node, f64::from(at.step) - 0.5),
            _ => self.spot(drawing, anchor.position()),
        }
    }

    pub fn clamp(&self, at: Position) -> Position {
        let last = self.lanes.saturating_sub(1) as u16;
        Position { step: at.step.clamp(1, self.steps), node: NodeId(at.node.0.min(last)) }
    }

    /// What is nearest to the pointer, and the distance to its lane.
    pub fn nearest(&self, drawing: &Drawing, pointer: Point) -> (Anchor, f64) {
        let Point { x: along, y: across } = self.turned(pointer.x, pointer.y);
        let at = self.clamp(Position {
            step: ((along - self.origin) / self.step_length).round() as u32,
            node: NodeId(((across - self.first_lane) / self.lane_gap).round() as u16),
        });
        let offset = pointer.minus(self.point(at));
        let Point { x: later, y: aside } = self.turned(offset.x, offset.y);
        let previous = self.clamp(Position { step: at.step - 1, ..at });
        let anchor = match drawing.event(at) {
            None => Anchor::Gap(at),
            Some(_) if later.abs() <= EVENT_REACH => Anchor::Event(at),
            Some(_) if later > 0.0 => Anchor::Gap(Position { step: at.step + 1, ..at }),
            Some(_) if drawing.event(previous).is_none() => Anchor::Gap(previous),
            Some(_) => Anchor::Gap(at),
        };
        (anchor, aside.abs())
    }

    /// The labels stand on the side that the event's arrows leave free.
    pub fn labels(&self, drawing: &Drawing, at: Position) -> Labels {
        let dot = self.point(at);
        let sender = drawing.arrows.iter().find(|arrow| arrow.to == at).map(|arrow| arrow.from.node);
        let receiver = drawing.arrows.iter().find(|arrow| arrow.from == at).map(|arrow| arrow.to.node);
        if self.is_vertical {
            let side = match (sender, receiver) {
                (Some(_), None) => 1.0,
                (None, Some(_)) => -1.0,
                _ => 0.0,
            };
            let numbers = dot.plus(point(14.0, side * 12.0 - ROW / 2.0));
            let effect = numbers.plus(point(0.0, if side < 0.0 { -9.0 } else { ROW + 9.0 }));
            return Labels { numbers, name: dot.plus(point(-12.0, side * 12.0)), effect };
        }
        let side = if sender.or(receiver).is_some_and(|other| other < at.node) { 1.0 } else { -1.0 };
        let has_effect = drawing.event(at).is_some_and(|event| event.effect.is_some());
        Labels {
            numbers: dot.plus(point(-self.stamp / 2.0, side * 28.0 - ROW / 2.0)),
            effect: dot.plus(point(0.0, side * 51.0)),
            name: dot.plus(point(0.0, side * if has_effect { 70.0 } else { 54.0 })),
        }
    }

    /// Where the label of each message stands: before its receiver's lane, or else where on its arrow it covers least. At a
    /// crossing it could belong to either arrow. `text` is empty for a message without one.
    pub fn payloads(&self, drawing: &Drawing, text: &dyn Fn(&DrawnArrow) -> String) -> Vec<Point> {
        let mut taken = self.event_boxes(drawing);
        let arrows = Vec::from_iter(drawing.arrows.iter().map(|it| (self.point(it.from), self.head(it))));
        // Without its head, an arrow has no direction.
        let head = |(from, to): &(Point, Point)| to.plus(from.minus(*to).unit().times(14.0));
        taken.extend(arrows.iter().map(|arrow| Rect { middle: head(arrow), size: point(8.0, 8.0) }));
        let mut places = Vec::new();
        for (message, &(from, to)) in drawing.arrows.iter().zip(&arrows) {
            let lanes = f64::from(message.from.node.0.abs_diff(message.to.node.0).max(1));
            let usual = (lanes - if message.is_marker { 0.62 } else { 0.42 }) / lanes;
            let text = text(message);
            let mut best = Rect { middle: from.toward(to, usual), size: payload_size(&text) };
            if !text.is_empty() {
                // Further and further from the usual place, to either side.
                let shares = (0..16).flat_map(|nth| [1.0, -1.0].map(|side| usual + side * 0.05 * f64::from(nth)));
                let mut least = (f64::MAX, 0);
                for share in shares.filter(|share| (0.1..0.9).contains(share)) {
                    let label = Rect { middle: from.toward(to, share), ..best };
                    let covered: f64 = taken.iter().map(|other| shared_area(label, *other)).sum();
                    let near =
                        arrows.iter().filter(|(from, to)| label.middle.distance_to_stretch(*from, *to) < ARROW_REACH);
                    let cost = (covered, near.count());
                    if cost < least {
                        (least, best) = (cost, label);
                    }
                    if cost == (0.0, 1) {
                        break;
                    }
                }
                taken.push(best);
            }
            places.push(best.middle);
        }
        places
    }

    /// The room of each event's dot, name, numbers and effect.
    fn event_boxes(&self, drawing: &Drawing) -> Vec<Rect> {
        let mut boxes = Vec::new();
        for event in &drawing.events {
            let labels = self.labels(drawing, event.at);
            // Beside a vertical lane, a name ends at its point, and an effect begins there.
            let words = |at: Point, width: f64, side: f64| {
                let shift = if self.is_vertical { side * width / 2.0 } else { 0.0 };
                Rect { middle: at.plus(point(shift, 0.0)), size: point(width, 14.0) }
            };
            boxes.push(Rect { middle: self.point(event.at), size: point(16.0, 16.0) });
            if !event.name.is_empty() {
                let name = if drawing.is_exercise { self.bare_labels(drawing, event.at)[0] } else { labels.name };
                boxes.push(words(name, Font::Small.width(&event.name) * 1.3, -1.0));
            }
            if !drawing.is_exercise {
                boxes.push(Rect::from_corner(labels.numbers, point(self.stamp, ROW)));
                boxes.extend(
                    event.effect.as_ref().map(|it| words(labels.effect, Font::Small.width(&effect(it).en), 1.0)),
                );
            }
        }
        boxes
    }

    /// Where the name of an event stands that has neither numbers nor a box for them, and then where further words do.
    pub fn bare_labels(&self, drawing: &Drawing, at: Position) -> [Point; 2] {
        let Labels { numbers, name, .. } = self.labels(drawing, at);
        let near = numbers.plus(point(self.stamp / 2.0, ROW / 2.0));
        if self.is_vertical { [name, near] } else { [near, name] }
    }

    /// The event whose numbers or cross are under the pointer.
    pub fn label_at(&self, drawing: &Drawing, pointer: Point) -> Option<Position> {
        let is_hit =
            |arrow: &&DrawnArrow| arrow.end == ArrowEnd::Lost && self.head(arrow).distance(pointer) <= ARROW_REACH;
        if let Some(lost) = drawing.arrows.iter().find(is_hit) {
            return Some(lost.to);
        }
        drawing.events.iter().filter(|event| !event.numbers.is_empty()).map(|event| event.at).find(|at| {
            let offset = pointer.minus(self.labels(drawing, *at).numbers);
            (0.0..self.stamp).contains(&offset.x) && (0.0..ROW).contains(&offset.y)
        })
    }
}

/// What a message carries; may be empty.
pub(super) fn value_of(message: &DrawnArrow) -> String {
    message.value.as_ref().map(|value| value.text.clone()).unwrap_or_default()
}

/// The size of a message's label.
pub(super) fn payload_size(text: &str) -> Point {
    point(Font::Small.width(text) * 1.2 + 8.0, 20.0)
}

fn shared_area(one: Rect, other: Rect) -> f64 {
    let shared = one.at(1.0, 1.0).min(other.at(1.0, 1.0)).minus(one.corner().max(other.corner()));
    shared.x.max(0.0) * shared.y.max(0.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_teaching::practice::Kind;

    #[test]
    fn nothing_covers_what_the_messages_of_a_problem_carry() {
        let mut covered = Vec::new();
        for name in ["causal-delivery", "snapshot"] {
            for seed in (0..100).chain([1133, 1247]) {
                let drawing = Drawing::of(&Kind::named(name).unwrap().problem(seed).unwrap().figure.scenario).unwrap();
                for (width, height, is_vertical) in [(0.0, 0.0, false), (320.0, 200.0, true), (390.0, 340.0, true)] {
                    let layout = Layout::directed(&drawing, width, height, is_vertical);
                    let mut taken = layout.event_boxes(&drawing);
                    for (arrow, middle) in drawing.arrows.iter().zip(layout.payloads(&drawing, &value_of)) {
                        let Some(value) = &arrow.value else { continue };
                        let label = Rect { middle, size: payload_size(&value.text) };
                        if taken.iter().any(|other| shared_area(label, *other) > 0.0) {
                            covered.push(format!("{name}/{seed} at {width}: {}", value.text));
                        }
                        taken.push(label);
                    }
                }
            }
        }
        assert_eq!(covered, [""; 0]);
    }
}
