//! The labels of a ring's tokens, keys and nodes. Each takes the nearest free place, and is left out if there is none.

use super::{Layout, colour, direction};
use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::phrase::HEIGHT;
use crate::scene::shape::{Colour, Pen, Shape};
use crate::surface::Align;
use netsplit_protocols::picture::{ArcStyle, RingKey, RingMember, Tint, first_value};
use netsplit_sim::card::{Item, text};
use netsplit_teaching::lesson::subject::Acts;
use netsplit_text::SharedSort;
use std::f64::consts::TAU;

/// The widest label, in pixels.
const WIDEST: f64 = 140.0;
/// How far round the circle a key's label may move from its key, in steps of [`STEP`] pixels.
const STEPS: i32 = 14;
const STEP: f64 = 9.0;
/// So many keys are tried for a label.
const MOST_KEYS: usize = 32;
/// Of so many nodes or fewer, each is tried for a label. Of more, some at even distances are.
const MOST_MEMBERS: usize = 32;

impl Layout<'_> {
    pub(super) fn add_labels(&mut self) {
        let ring = self.ring;
        if self.has_trails() {
            self.add_tokens();
        }
        for key in &ring.keys {
            self.add_key_dot(key);
        }
        let every = if self.members.len() <= MOST_MEMBERS { 1 } else { self.members.len().div_ceil(MOST_MEMBERS / 2) };
        let stands_out = |member: &RingMember| {
            member.leads
                || matches!(member.tint, Tint::Active | Tint::Marked | Tint::Alarm)
                || self.setting.selected == Some(member.node)
        };
        let members = self.members.iter().copied().enumerate();
        let (mut first, others): (Vec<_>, Vec<_>) = members.partition(|(_, member)| stands_out(member));
        let mut keys: Vec<&RingKey> = ring.keys.iter().collect();
        keys.shared_sort_by_key(|key| (!self.is_told(key), key.tint == Tint::Plain, key.position));
        keys.truncate(MOST_KEYS);
        // The key that is looked for and its owner must not be pushed away.
        first.extract_if(.., |(_, it)| it.tint == Tint::Marked).for_each(|(_, member)| self.add_member_label(member));
        let sought: Vec<&RingKey> = keys.extract_if(.., |key| key.tint == Tint::Marked).collect();
        self.add_key_labels(&sought);
        first.into_iter().for_each(|(_, member)| self.add_member_label(member));
        self.add_key_labels(&keys);
        others.into_iter().filter(|(nth, _)| nth % every == 0).for_each(|(_, member)| self.add_member_label(member));
    }

    fn add_key_labels(&mut self, keys: &[&RingKey]) {
        // Where the details of some keys would push others out, only a key with lines keeps them.
        let has_room = self.ring.keys.len() as f64 * 70.0 <= TAU * self.radius;
        let has_told_keys = keys.iter().any(|key| self.is_told(key));
        for key in keys.iter().filter(|key| !key.name.en.is_empty()) {
            let with_detail = if has_told_keys { self.is_told(key) } else { has_room || !key.owners.is_empty() };
            if !self.add_key_label(key, with_detail) {
                self.add_key_label(key, false);
            }
        }
    }

    /// Whether a message of the subject carries a key. The other keys then stand back.
    fn is_told(&self, key: &RingKey) -> bool {
        let is_key = |item: &Item| match item {
            Item::Value(value) => value.key.as_ref() == Some(&key.name.en) || value.text == key.name.en,
            Item::Text(text) => *text == key.name,
            _ => false,
        };
        let mut acts = self.setting.subject.into_iter().flat_map(|it| &it.acts);
        acts.any(|it| matches!(&it.what, Acts::Messages(_, said) if said.content.items.iter().any(is_key)))
    }

    /// Whether arrows lead from a key to its owners. Across the circle, they would be taken for the messages of a note.
    fn has_ways_to_owners(&self, key: &RingKey) -> bool {
        let is_plain = self.ring.arcs.iter().all(|arc| arc.tint == Tint::Plain);
        !key.owners.is_empty() && (is_plain || !self.setting.subject.is_some_and(|it| it.is_complete))
    }

    /// A token stands at the end of its trail, or as near behind it as there is room.
    fn add_tokens(&mut self) {
        let (ring, behind_words) = (self.ring, self.scene.shapes.len());
        for arc in &ring.arcs {
            let ArcStyle::Trail(lane, token) = &arc.style else { continue };
            let (radius, end) = (self.lane(*lane), self.angle(arc.from) + self.sweep(arc.length.min(ring.size)));
            let items = std::slice::from_ref(token);
            let pen = Pen::solid(colour(&arc.tint).unwrap_or(Colour::StrongLine), 3.0);
            // A value has its own look. Words get the colour of the trail.
            let phrase = first_value(items).map(|_| self.setting.phrase(items, WIDEST));
            let name = Font::Name.shortened(&self.setting.lang.pick(text(items, self.setting.names)), WIDEST);
            let size = point(phrase.as_ref().map_or(Font::Name.width(&name) + 10.0, |it| it.width), HEIGHT);
            let tip = self.at(end, radius).plus(direction(end).right().times(6.0));
            self.scene
                .shapes
                .insert(behind_words, Shape::arrow(tip.minus(direction(end).right().times(12.0)), tip, pen));
            let behind = |step: i32| self.at(end - (size.x / 2.0 + 16.0 + STEP * f64::from(step)) / radius, radius);
            let inward = |step: i32| self.at(end - 0.25 * f64::from(step), radius - size.x / 2.0 - 10.0);
            // Long words on the trail would reach across the circle.
            let on_trail = if size.x > 3.0 * HEIGHT { 0 } else { 3 };
            let mut places = (0..on_trail).map(behind).chain((0..6).map(inward)).chain((3..20).map(behind));
            let Some(middle) = places.find(|middle| self.is_free(Rect { middle: *middle, size })) else { continue };
            let (ground, label) = match phrase {
                Some(phrase) => (Colour::Surface, Shape::phrase(phrase, middle, Align::Middle)),
                None => (pen.colour, Shape::text(name, middle, Align::Middle, Font::Name, pen.colour.text())),
            };
            self.scene.shapes.extend([Shape::filled(Rect { middle, size }, 6.0, ground), label]);
            self.taken.push(Rect { middle, size });
        }
    }

    /// The box that lies outward of a point, in a direction.
    fn beyond(at: Point, angle: f64, size: Point) -> Rect {
        let way = direction(angle);
        let share = |part: f64| (1.6 * part).clamp(-1.0, 1.0) / 2.0;
        Rect { middle: at.plus(point(share(way.x) * size.x, share(way.y) * size.y)), size }
    }

    /// A name that does not fit into its disc stands here too.
    fn add_member_label(&mut self, member: &RingMember) {
        let Some(Some(seat)) = self.scene.seats.get(member.node.index()) else { return };
        let (disc, is_named) = (seat.rect, seat.disc.as_ref().is_some_and(|(text, _)| !text.is_empty()));
        let name = (!is_named).then(|| Item::note(text(&[Item::Node(member.node)], self.setting.names)));
        // A problem gives every node, so its name goes first, and may stand further off.
        let is_needed = self.setting.is_of_problem && !is_named;
        let details = if is_needed { &[][..] } else { &member.label };
        let items: Vec<Item> = name.into_iter().chain(details.iter().cloned()).collect();
        let way = disc.middle.minus(self.room.middle);
        let (angle, crown) = (way.y.atan2(way.x), if member.leads { 17.0 } else { 0.0 });
        let phrase = self.setting.phrase(&items, WIDEST);
        let size = point(phrase.width + crown, HEIGHT);
        let outward = |gap: f64| Self::beyond(disc.middle.plus(way.unit().times(disc.size.x / 2.0 + gap)), angle, size);
        let inward = |gap: f64| {
            Self::beyond(disc.middle.minus(way.unit().times(disc.size.x / 2.0 + gap)), angle + TAU / 2.0, size)
        };
        // At the edge of a narrow picture it goes above or below its node.
        let stacked = |side: f64| {
            let shift = (size.x - disc.size.x).max(0.0) / 2.0 * way.x.signum();
            Rect {
                middle: disc.middle.plus(point(shift.clamp(-20.0, 20.0), side * (disc.size.y + size.y + 2.0) / 2.0)),
                size,
            }
        };
        // A halo and the sign of a crash need room at the edge of the disc.
        let nearest = if self.setting.is_down(member.node) { 10.0 } else { 3.0 };
        // Outward of a node inside the circle, a label would lie on the arcs.
        let below = Rect { middle: disc.at(0.5, 1.0).plus(point(0.0, 9.0 + HEIGHT / 2.0)), size };
        let mut places = (member.position.is_none().then_some(below).into_iter())
            .chain([10.0 + size.x / 14.0, 11.0, 7.0, nearest].map(outward))
            .chain([way.y.signum(), -way.y.signum()].map(stacked).into_iter().filter(|_| is_named))
            .chain((is_named || is_needed).then(|| inward(10.0)))
            .chain([outward(24.0), inward(32.0)].into_iter().filter(|_| is_needed));
        let Some(rect) = places.find(|rect| size.x > 0.0 && self.is_free(*rect)) else { return };
        self.taken.push(rect.grown(1.0));
        self.scene.shapes.push(Shape::filled(rect, 4.0, Colour::Surface));
        if member.leads {
            self.scene.shapes.push(Shape::Crown { at: rect.at(0.0, 0.5).plus(point(7.0, 0.0)), colour: Colour::Text });
        }
        self.scene.shapes.push(Shape::phrase(phrase, rect.at(1.0, 0.5), Align::End));
    }

    /// Arrows lead from a key to its owners. They follow the circle from one to the next, unless they would hide its colours.
    fn add_ways_to_owners(&mut self, key: &RingKey) {
        let is_plain = self.ring.arcs.iter().all(|arc| arc.tint == Tint::Plain);
        let mut start = self.angle(key.position);
        let dot = self.at(start, self.radius);
        for owner in &key.owners {
            let Some(Some(seat)) = self.scene.seats.get(owner.index()) else { continue };
            let (disc, ink) = (seat.rect, seat.disc.as_ref().and_then(|(_, fill)| *fill).unwrap_or(Colour::Muted));
            let clear = disc.size.x / 2.0 + 2.0;
            if is_plain && let Some(end) = self.angle_of(*owner) {
                // Beside the messages of a note, the way is no message.
                let has_messages = self.setting.subject.is_some_and(|it| it.messages().next().is_some());
                let pen = if has_messages { Pen::solid(Colour::StrongLine, 4.0) } else { Pen::solid(ink, 7.0) };
                let tip = start + (end - start).rem_euclid(TAU) - clear / self.radius;
                let neck = tip - 17.0 / self.radius;
                self.arc(self.radius, start.min(neck), neck, pen);
                self.scene.shapes.push(Shape::arrow(self.at(neck, self.radius), self.at(tip, self.radius), pen));
                self.taken.push(Rect { middle: self.at(neck, self.radius), size: point(16.0, 16.0) });
                start = end;
            } else {
                let tip = disc.middle.plus(dot.minus(disc.middle).unit().times(clear));
                let control = dot.toward(tip, 0.5).toward(self.room.middle, 0.3);
                let pen = Pen { colour: ink, width: 2.0, is_dashed: self.setting.is_down(*owner) };
                self.scene.shapes.push(Shape::Curve { start: dot, control, end: tip, pen, is_arrow: true });
            }
        }
    }

    fn add_key_dot(&mut self, key: &RingKey) {
        let at = self.at(self.angle(key.position), self.radius);
        let has_ways = self.has_ways_to_owners(key);
        if has_ways {
            self.add_ways_to_owners(key);
        }
        let size = if has_ways || self.is_told(key) { 18.0 } else { 10.0 };
        let (rect, pen) = (Rect { middle: at, size: point(size, size) }, Some(Pen::solid(Colour::Surface, 1.5)));
        self.scene.shapes.push(Shape::Box { rect, corner: 10.0, fill: Some(Colour::Text), pen });
    }

    /// False if there is no room.
    fn add_key_label(&mut self, key: &RingKey, with_detail: bool) -> bool {
        let (name, fill) = (Font::Name.shortened(self.setting.lang.either(&key.name), WIDEST), colour(&key.tint));
        let head = point(Font::Name.width(&name) + 10.0, HEIGHT);
        let detail = Some(self.setting.phrase(&key.detail, WIDEST)).filter(|it| with_detail && it.width > 0.0);
        let size = detail.as_ref().map_or(head, |detail| point(head.x.max(detail.width), 2.0 * HEIGHT + 1.0));
        let angle = self.angle(key.position);
        let steps = (0..=2 * STEPS).map(|nth| f64::from((nth + 1) / 2 * if nth % 2 == 0 { 1 } else { -1 }));
        // Beyond a node, it leaves room for a halo if it can.
        let gaps = [13.0, 9.0, self.disc / 2.0 + 13.0, self.disc / 2.0 + 4.0, 48.0];
        let mut places = steps.flat_map(|step| gaps.map(|gap| (angle + step * STEP / self.radius, gap)));
        let place = |(angle, gap): (f64, f64)| Self::beyond(self.at(angle, self.radius + gap), angle, size);
        let Some(rect) = places.find_map(|it| Some(place(it)).filter(|rect| self.is_free(*rect))) else { return false };
        self.taken.push(rect.grown(3.0));
        let (dot, head) = (
            self.at(angle, self.radius),
            Rect { middle: rect.at(0.5, 0.0).plus(point(0.0, HEIGHT / 2.0)), size: head },
        );
        if key.tint == Tint::Marked {
            self.taken.extend(dot.boxes_along(dot.toward(head.middle, 0.5), head.middle));
        }
        // The line goes behind all other shapes, so that it crosses no label.
        self.scene.shapes.insert(0, Shape::line(dot, head.middle, Pen::solid(fill.unwrap_or(Colour::StrongLine), 1.0)));
        self.scene.shapes.push(Shape::filled(head, 6.0, fill.unwrap_or(Colour::Well)));
        let ink = fill.map_or(Colour::Text, Colour::text);
        self.scene.shapes.push(Shape::text(name, head.middle, Align::Middle, Font::Name, ink));
        let below = rect.at(0.5, 1.0).minus(point(0.0, HEIGHT / 2.0));
        self.scene.shapes.extend(detail.map(|phrase| Shape::phrase(phrase, below, Align::Middle)));
        true
    }
}
