//! The arrows between the nodes of a ring, and their legend.

use super::Layout;
use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::scene::shape::{Colour, Pen, Shape};
use crate::surface::Align;
use netsplit_protocols::picture::{ArcStyle, RingArrow};
use netsplit_sim::card::words;
use netsplit_sim::{NodeId, told};
use std::f64::consts::TAU;

/// The diameter of the number of a hop, in pixels.
const BADGE: f64 = 19.0;
/// Among more nodes, messages do not go round the section.
const MOST_BENT: usize = 24;
/// Among more nodes, only the legend says what is pending.
const MOST_REMARKED: usize = 4;

impl Layout<'_> {
    pub(super) fn add_arrows(&mut self) {
        let (ring, lang) = (self.ring, self.setting.lang);
        let is_member = |node: &NodeId| ring.members.iter().any(|member| member.node == *node);
        // Before its lookup, a problem asks the reader to work the fingers out.
        let is_asked = self.setting.is_of_problem && ring.keys.is_empty();
        // Without a lookup, fingers would take the eye from what a note tells.
        let is_aside = ring.keys.is_empty() && self.setting.subject.is_some_and(|it| !it.is_empty());
        let usual = if is_aside { None } else { ring.focus };
        let focus = self.setting.selected.filter(is_member).or(usual).filter(|_| !is_asked);
        if ring.section.is_some() && self.members.len() <= MOST_BENT {
            let nodes: Vec<NodeId> = self.members.iter().map(|member| member.node).collect();
            for (from, to) in nodes.iter().flat_map(|from| nodes.iter().map(move |to| (*from, *to))) {
                let bend = self.bend(from, to);
                self.scene.bends.insert((from, to), bend);
            }
        }
        let has_token = ring.section.is_some() || ring.arcs.iter().any(|arc| matches!(arc.style, ArcStyle::Trail(..)));
        let mut legend: Vec<(String, Pen)> = Vec::new();
        let mut fingers = Vec::new();
        for (from, to, arrow) in &ring.arrows {
            let (from, to) = (*from, *to);
            if from == to || self.scene.rect(from).zip(self.scene.rect(to)).is_none() {
                continue;
            }
            let entry = match arrow {
                // A note's message to the successor shows who that is.
                RingArrow::Next if has_token && self.has_told_message(from, to) => continue,
                RingArrow::Next => (lang.of(words("successor", "后继")).to_owned(), self.add_next(from, to)),
                // A hop stands for the finger that it has taken.
                RingArrow::Finger if focus == Some(from) && !ring.arrows.contains(&(from, to, RingArrow::Hop)) => {
                    let (name, pen) = (self.setting.name(from), Pen::dashed(Colour::Muted, 1.25));
                    let text = lang.pick(told!("fingers of {name}", "{name} 的指针"));
                    if let Some([start, control, end]) = self.add_curve(from, to, pen) {
                        fingers.extend(start.boxes_along(control, end));
                    }
                    (text, pen)
                }
                RingArrow::Pending(what) => {
                    let pen = Pen::dashed(Colour::Warning, 2.25);
                    if self.add_stopped(from, to, lang.either(what), pen) {
                        continue;
                    }
                    (lang.either(what).to_owned(), pen)
                }
                _ => continue,
            };
            if !legend.iter().any(|(text, _)| *text == entry.0) {
                legend.push(entry);
            }
        }
        self.add_hops(&fingers);
        self.add_legend(legend);
    }

    fn has_told_message(&self, from: NodeId, to: NodeId) -> bool {
        let mut messages = self.setting.subject.into_iter().flat_map(|subject| subject.messages());
        messages.any(|it| (it.row.name.from, it.row.name.to) == (from, to))
    }

    /// A line that ends at a bar before its receiver, or that faces an opposite one. It bows outward, and leaves the
    /// straight way to messages. False if it has no room for its text.
    fn add_stopped(&mut self, from: NodeId, to: NodeId, text: &str, pen: Pen) -> bool {
        let is_opposite = |(a, b, arrow): &(NodeId, NodeId, RingArrow)| {
            (*b, *a) == (from, to) && matches!(arrow, RingArrow::Pending(_))
        };
        let share = if self.ring.arrows.iter().any(is_opposite) { 0.44 } else { 0.85 };
        let Some((a, b)) = self.scene.rect(from).zip(self.scene.rect(to)) else { return false };
        let inward = self.room.middle.minus(a.middle).dot(b.middle.minus(a.middle).unit().right());
        let control = a.middle.control_toward(b.middle, -(0.75 * self.radius).copysign(inward));
        let edge = |disc: Rect| disc.middle.plus(control.minus(disc.middle).unit().times(disc.size.x / 2.0 + 1.0));
        let (start, end) = (edge(a), edge(b));
        let (control, end) = (start.toward(control, share), start.along_curve(control, end, share));
        let across = end.minus(control).unit().right().times(0.3 * self.disc);
        self.scene.shapes.push(Shape::Curve { start, control, end, pen, is_arrow: false });
        self.scene.shapes.push(Shape::line(end.minus(across), end.plus(across), Pen::solid(pen.colour, 4.0)));
        self.members.len() <= MOST_REMARKED && self.add_remark(text, [start, control, end], pen.colour)
    }

    /// Returns the usual pen.
    fn add_next(&mut self, from: NodeId, to: NodeId) -> Pen {
        let usual = Pen::solid(Colour::StrongLine, 1.5);
        let pen = if self.setting.is_down(to) { Pen::dashed(Colour::Danger, 1.5) } else { usual };
        let Some((start, end)) = self.angle_of(from).zip(self.angle_of(to)) else {
            self.add_curve(from, to, pen);
            return usual;
        };
        let sweep = (end - start).rem_euclid(TAU);
        let is_between = |position: u64| (1e-9..sweep - 1e-9).contains(&(self.angle(position) - start).rem_euclid(TAU));
        let skipped: Vec<NodeId> =
            self.members.iter().filter(|it| it.position.is_some_and(is_between)).map(|it| it.node).collect();
        if !skipped.is_empty() {
            let bend = self.bend(from, to);
            self.scene.bends.insert((from, to), bend);
            if let (Some(curve), [node]) = (self.add_curve(from, to, pen), &skipped[..])
                && self.setting.is_down(*node)
            {
                let name = self.setting.name(*node);
                // The sender of a token does not know of the crash, and tries that node first.
                let text = if self.ring.arcs.iter().any(|arc| matches!(arc.style, ArcStyle::Trail(..))) {
                    told!("if {name} is silent", "{name} 不响应时")
                } else {
                    told!("skips {name}", "跳过 {name}")
                };
                self.add_remark(&self.setting.lang.pick(text), curve, Colour::Text);
                self.taken.extend(curve[0].boxes_along(curve[1], curve[2]).map(|it| it.grown(4.0)));
            }
            return usual;
        }
        let tip = start + sweep - (self.scene.rect(to).unwrap_or_default().size.x / 2.0 + 1.0) / self.radius;
        let has_head = (tip - start) * self.radius - self.disc / 2.0 > 14.0;
        let neck = tip - 9.0 / self.radius;
        self.arc(self.radius, start, if has_head { neck } else { start + sweep }, pen);
        if has_head {
            self.scene.shapes.push(Shape::arrow(self.at(neck, self.radius), self.at(tip, self.radius), pen));
        }
        // Messages follow the circle.
        let bend = 2.0 * self.radius * (1.0 - (sweep.min(TAU / 2.0) / 2.0).cos());
        self.scene.bends.extend([((from, to), -bend), ((to, from), bend)]);
        usual
    }

    /// The label of a hop keeps clear of the boxes along the `fingers`, if it can.
    fn add_hops(&mut self, fingers: &[Rect]) {
        let (mut badges, mut ways) = (Vec::new(), Vec::new());
        for (from, to, number) in self.ring.hops() {
            let pen = if self.setting.is_down(to) {
                Pen::dashed(Colour::Danger, 2.25)
            } else {
                Pen::solid(Colour::Accent, 2.5)
            };
            let Some([start, control, end]) = self.add_curve(from, to, pen) else { continue };
            let bend = self.bend(from, to);
            self.scene.bends.insert((from, to), bend);
            ways.extend(start.boxes_along(control, end).map(|it| it.grown(5.0)));
            let along = |share: f64| start.along_curve(control, end, share);
            let beside = |by: f64| along(0.5).plus(end.minus(start).unit().right().times(by));
            let places = [16.0, 28.0, -16.0, -28.0, -36.0, 44.0].map(beside);
            let is_free =
                |rect: &Rect| self.is_free(*rect) && !start.boxes_along(control, end).any(|it| it.overlaps(*rect));
            let is_shortcut = self.ring.arrows.iter().any(|it| it.0 == from && it.1 != to && it.2 == RingArrow::Next);
            let shortcut = is_shortcut.then(|| told!("hop {number}: shortcut", "第 {number} 跳：捷径"));
            let texts = shortcut
                .into_iter()
                .chain([told!("hop {number}", "第 {number} 跳")])
                .map(|it| self.setting.lang.pick(it));
            let fitting = texts.filter(|text| Font::SmallStrong.width(text) + 40.0 < start.distance(end));
            let placed = fitting.chain([number.to_string()]).find_map(|text| {
                let size = point(BADGE.max(Font::SmallStrong.width(&text) + 10.0), BADGE);
                let free = places.map(|middle| Rect { middle, size }).into_iter().filter(is_free);
                Some((free.min_by_key(|rect| fingers.iter().any(|it| it.overlaps(*rect)))?, text))
            });
            let Some((rect, text)) = placed else {
                continue;
            };
            self.taken.push(rect);
            badges.push(Shape::filled(rect, BADGE, pen.colour));
            badges.push(Shape::text(text, rect.middle, Align::Middle, Font::SmallStrong, Colour::Surface));
        }
        self.scene.shapes.append(&mut badges);
        // The label of a node would hide a short hop.
        self.taken.append(&mut ways);
    }

    /// Returns its start, control point and end.
    fn add_curve(&mut self, from: NodeId, to: NodeId, pen: Pen) -> Option<[Point; 3]> {
        let [start, control, end] = self.curve(from, to)?;
        self.scene.shapes.push(Shape::Curve { start, control, end, pen, is_arrow: true });
        Some([start, control, end])
    }

    fn curve(&self, from: NodeId, to: NodeId) -> Option<[Point; 3]> {
        let (a, b) = self.scene.rect(from).zip(self.scene.rect(to)).filter(|_| from != to)?;
        let control = a.middle.control_toward(b.middle, self.bend(from, to));
        let edge = |disc: Rect| disc.middle.plus(control.minus(disc.middle).unit().times(disc.size.x / 2.0 + 1.0));
        Some([edge(a), control, edge(b)])
    }

    /// How far to the right of its way the control point of a curve lies. A short curve bows inward, to stand clear of the
    /// circle. Where there is a section, a long one goes round it.
    fn bend(&self, from: NodeId, to: NodeId) -> f64 {
        let Some((a, b)) = self.scene.rect(from).zip(self.scene.rect(to)) else { return 0.0 };
        let right = b.middle.minus(a.middle).unit().right();
        let to_middle = self.room.middle.minus(a.middle).dot(right);
        let side = if to_middle < -0.5 { -1.0 } else { 1.0 };
        let inward = match self.ring.section {
            // The two directions differ, so that both can be seen.
            Some(_) => 2.0 * (to_middle.abs() - (0.68 + 0.06 * side) * self.radius).min(40.0),
            None => (0.3 * self.radius).max(60.0).min(0.25 * self.radius + 0.5 * to_middle.abs()),
        };
        // On the curve of a successor's arrow, one in the other direction would look like its second head.
        let is_next = |from: NodeId, to: NodeId| self.ring.arrows.contains(&(from, to, RingArrow::Next));
        let is_opposed = self.ring.section.is_none() && is_next(to, from) && !is_next(from, to);
        side * inward * if is_opposed { 1.7 } else { 1.0 }
    }

    /// In the lower left corner, as far as there is room outside the circle.
    fn add_legend(&mut self, legend: Vec<(String, Pen)>) {
        const SAMPLE: f64 = 24.0;
        for (nth, (text, pen)) in legend.into_iter().take(3).enumerate() {
            let size = point(SAMPLE + 5.0 + Font::Small.width(&text), 15.0);
            let rect = Rect::from_corner(self.room.at(0.0, 1.0).minus(point(-0.5, 16.0 * (nth + 1) as f64)), size);
            if !self.is_free(rect) || rect.edge_toward(self.room.middle).distance(self.room.middle) < self.radius {
                return;
            }
            let start = rect.at(0.0, 0.5);
            self.scene.shapes.push(Shape::line(start, start.plus(point(SAMPLE, 0.0)), pen));
            self.scene.shapes.push(Shape::text(text, rect.at(1.0, 0.5), Align::End, Font::Small, Colour::Muted));
            self.taken.push(rect);
        }
    }
}
