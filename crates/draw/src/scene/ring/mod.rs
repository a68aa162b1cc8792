//! Lays out a ring: the circle with its arcs, the nodes on or inside it, and the section in its middle.

mod arrows;
mod labels;

use super::room::{CLIENT, columns, strips};
use super::{Colour, Pen, Scene, Seat, Setting, Shape};
use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::phrase::HEIGHT;
use crate::surface::Align;
use netsplit_analysis::picture::tone;
use netsplit_protocols::picture::{ArcStyle, Ring, RingArrow, RingMember, RingSection, Tint};
use netsplit_sim::{NodeId, told};
use std::f64::consts::{FRAC_PI_2, TAU};

/// The least and the greatest diameter of a node, in pixels.
const DISC: (f64, f64) = (5.0, 40.0);
/// The circle of the nodes that have no position, as a share of the radius.
const INNER: f64 = 0.6;
/// More rings than this would be too small.
const MOST_SIDES: usize = 4;
/// The width of a column of clients beside the ring, in pixels.
const CLIENTS: f64 = 135.0;

/// A node cannot leave its position to join its side, so each side of a partition gets a ring with only its own nodes.
pub(super) fn lay_out(ring: &Ring, room: Rect, setting: &Setting, scene: &mut Scene) {
    let has_member =
        |side: &&Vec<NodeId>| ring.members.iter().any(|it| setting.shows(it.node) && side.contains(&it.node));
    let sides: Vec<&Vec<NodeId>> = setting.partition.groups.iter().filter(has_member).collect();
    if !(2..=MOST_SIDES).contains(&sides.len()) {
        return lay_out_one(ring, room, setting, scene);
    }
    let room = scene.seat_below(&setting.shown(|node| sides.iter().all(|side| !side.contains(&node))), room, setting);
    let is_wide = room.size.x >= room.size.y;
    let cells: Vec<Rect> =
        if is_wide { columns(room, sides.len()).collect() } else { strips(room, sides.len()).collect() };
    for (side, cell) in sides.into_iter().zip(cells) {
        let mut own = setting.clone();
        own.hidden.extend(setting.shown(|node| !side.contains(&node)));
        lay_out_one(ring, cell.grown(-6.0), &own, scene);
        side.iter().for_each(|node| scene.claim(*node, cell));
    }
}

fn lay_out_one(ring: &Ring, room: Rect, setting: &Setting, scene: &mut Scene) {
    let members: Vec<&RingMember> = ring.members.iter().filter(|member| setting.shows(member.node)).collect();
    let room = seat_others(&setting.shown(|node| members.iter().all(|it| it.node != node)), room, setting, scene);
    scene.has_pills = ring.labels_messages;

    // The size depends only on the room and on the nodes, so that nothing moves during a run.
    let placed = ring.members.iter().filter(|member| member.position.is_some()).count();
    let is_roomy = room.size.y > 320.0;
    // Where the nodes have shares, the keys stand round the circle.
    let has_shares = placed == 0 || ring.arcs.iter().any(|arc| arc.style == ArcStyle::Share);
    let outside = match (has_shares, is_roomy) {
        (true, true) => point(84.0, 52.0),
        (true, false) => point(84.0, 30.0),
        (_, true) => point(62.0, 52.0),
        (_, false) => point(58.0, 40.0),
    };
    let radius = (room.size.x / 2.0 - outside.x).min(room.size.y / 2.0 - outside.y).clamp(12.0, 300.0);
    let disc = (0.72 * TAU * radius / placed.max(1) as f64).min(0.3 * radius).max(if placed <= 8 { 28.0 } else { 0.0 });
    let disc = disc.clamp(DISC.0, if is_roomy { DISC.1 } else { 0.75 * DISC.1 });
    let taken = scene.obstacles();
    let mut layout = Layout { ring, members, setting, scene, room, radius, disc, taken };
    layout.seat_members();
    layout.add_arcs();
    if let Some(section) = &ring.section {
        layout.add_section(section);
    }
    layout.add_arrows();
    layout.add_labels();
}

/// Clients stand beside the ring if that takes no room from it, and else below it. Returns the room that is left.
fn seat_others(others: &[NodeId], room: Rect, setting: &Setting, scene: &mut Scene) -> Rect {
    if setting.has_inboxes || !others.iter().all(|node| setting.is_client(*node)) {
        return scene.seat_below(others, room, setting);
    }
    let is_wide = room.size.x >= room.size.y + 2.0 * CLIENTS + 60.0;
    if !is_wide || CLIENT.y * others.len() as f64 > room.size.y {
        return scene.seat_clients_below(others, room.size.x, room, setting);
    }
    let column = Rect::between(room.at(1.0, 0.0).minus(point(CLIENTS, 0.0)), room.at(1.0, 1.0));
    for (client, place) in others.iter().zip(strips(column, others.len())) {
        scene.seat_client(*client, place, setting);
    }
    room
}

/// A ring while it is laid out. Its middle is that of the room.
struct Layout<'a> {
    ring: &'a Ring,
    /// Those that are shown.
    members: Vec<&'a RingMember>,
    setting: &'a Setting<'a>,
    scene: &'a mut Scene,
    room: Rect,
    /// In pixels.
    radius: f64,
    /// The diameter of a node on the circle that has room, in pixels.
    disc: f64,
    /// What labels must not cover.
    taken: Vec<Rect>,
}

fn colour(tint: &Tint) -> Option<Colour> {
    match tint {
        Tint::Active => Some(Colour::Accent),
        Tint::Marked => Some(Colour::Warning),
        Tint::Alarm => Some(Colour::Danger),
        Tint::Value(value) => Some(Colour::Tone(tone(value))),
        _ => None,
    }
}

fn direction(angle: f64) -> Point {
    point(angle.cos(), angle.sin())
}

impl Layout<'_> {
    /// The angle that so many positions cover.
    fn sweep(&self, positions: u64) -> f64 {
        positions as f64 / self.ring.size.max(1) as f64 * TAU
    }
    /// The angle of a position, as canvases count it.
    fn angle(&self, position: u64) -> f64 {
        self.sweep(position % self.ring.size.max(1)) - FRAC_PI_2
    }
    fn at(&self, angle: f64, radius: f64) -> Point {
        self.room.middle.plus(direction(angle).times(radius))
    }
    fn angle_of(&self, node: NodeId) -> Option<f64> {
        Some(self.angle(self.members.iter().find(|member| member.node == node)?.position?))
    }
    fn arc(&mut self, radius: f64, from: f64, to: f64, pen: Pen) {
        self.scene.shapes.push(Shape::Arc { middle: self.room.middle, radius, from, to, pen });
    }

    /// A disc has its node's name if that fits. It shrinks before it touches another.
    fn seat_members(&mut self) {
        let inner = self.members.iter().filter(|member| member.position.is_none()).count();
        let mut inner_angles = (0..inner).map(|nth| nth as f64 / inner as f64 * TAU - FRAC_PI_2);
        let place = |member: &&RingMember| match member.position {
            Some(position) => self.at(self.angle(position), self.radius),
            None => self.at(inner_angles.next().unwrap_or(0.0), INNER * self.radius),
        };
        let places: Vec<Point> = self.members.iter().map(place).collect();
        for (nth, (member, middle)) in self.members.iter().zip(&places).enumerate() {
            let others = places.iter().enumerate().filter(|(other, _)| *other != nth);
            let nearest =
                others.map(|(_, other)| other.minus(*middle).dot(other.minus(*middle))).fold(f64::MAX, f64::min);
            let size = (0.95 * nearest.sqrt()).min(self.disc).max(DISC.0);
            let name = self.setting.name(member.node);
            let text = if size >= 20.0 && Font::Name.width(name) + 4.0 <= size { name } else { "" };
            let rect = Rect { middle: *middle, size: point(size, size) };
            if let Some(seat) = self.scene.seats.get_mut(member.node.index()) {
                *seat = Some(Seat { rect, disc: Some((text.to_owned(), colour(&member.tint))) });
            }
            self.taken.push(rect);
        }
    }

    fn add_arcs(&mut self) {
        // Round a section, nodes without successors form no ring.
        if self.ring.section.is_none() || self.has_successors() {
            self.arc(self.radius, 0.0, TAU, Pen::solid(Colour::Line, 2.0));
        }
        let (ring, thick) = (self.ring, (0.1 * self.radius).clamp(10.0, 16.0));
        for arc in &ring.arcs {
            let (from, ink) = (self.angle(arc.from), colour(&arc.tint).unwrap_or(Colour::StrongLine));
            let to = from + self.sweep(arc.length.min(ring.size));
            match &arc.style {
                ArcStyle::Share if arc.tint == Tint::Plain => self.arc(self.radius, from, to, Pen::solid(ink, 2.0)),
                ArcStyle::Share => self.arc(self.radius, from, to, Pen::solid(ink, 0.35 * thick)),
                ArcStyle::Trail(..) if !self.has_trails() => {}
                ArcStyle::Trail(lane, _) => self.arc(self.lane(*lane), from, to, Pen::solid(ink, 3.0)),
                // Arrows along the circle stay visible on it.
                _ if arc.tint == Tint::Marked => {
                    self.arc(self.radius, from, to, Pen::solid(Colour::PaleWarning, 1.4 * thick))
                }
                _ => self.arc(self.radius, from, to, Pen::solid(ink, thick)),
            }
        }
    }

    fn has_successors(&self) -> bool {
        self.ring.arrows.iter().any(|(.., arrow)| *arrow == RingArrow::Next)
    }

    /// The messages of a note show the way of a token, and more exactly.
    fn has_trails(&self) -> bool {
        self.setting.subject.is_none_or(|subject| !subject.is_complete)
    }

    /// The radius of a trail.
    fn lane(&self, lane: usize) -> f64 {
        let outermost = (self.radius - self.disc / 2.0 - 16.0).max(4.0);
        let lanes = self.ring.members.len().max(lane + 1) as f64;
        outermost - lane as f64 * (0.75 * outermost / lanes).min(20.0)
    }

    /// A box in the middle, or beside the ring, with whoever is inside, its title above it and the queue below.
    fn add_section(&mut self, section: &RingSection) {
        let (mut middle, size) = (self.room.middle, 28.0);
        // Where all nodes talk to each other, their messages need the middle.
        let beside = self.room.size.x / 2.0 - self.radius - self.disc;
        if !self.has_successors() && beside >= 1.2 * self.radius.min(140.0) {
            middle = middle.minus(point(self.radius + self.disc + beside.min(240.0) / 2.0, 0.5 * self.radius));
        }
        let names: Vec<&str> = section.inside.iter().map(|node| self.setting.name(*node)).collect();
        let who = names.join(" + ");
        let state = if names.is_empty() { told!("free", "空闲") } else { told!("held by {who}", "{who} 占用") };
        let state = Some(self.setting.lang.pick(state)).filter(|it| Font::Name.width(it) <= self.radius);
        let text = state.unwrap_or_else(|| Font::Name.shortened(&who, 0.9 * self.radius));
        let rect = Rect { middle, size: point((0.5 * self.radius).max(Font::Name.width(&text) + 12.0), size) };
        if !self.is_free(rect) {
            return;
        }
        self.scene.shapes.push(match names.len() {
            0 => Shape::Box {
                rect,
                corner: 4.0,
                fill: Some(Colour::Well),
                pen: Some(Pen::dashed(Colour::StrongLine, 1.5)),
            },
            1 => Shape::filled(rect, 4.0, Colour::Accent),
            _ => Shape::filled(rect, 4.0, Colour::Danger),
        });
        let ink = if names.is_empty() { Colour::Muted } else { Colour::Surface };
        self.scene.shapes.push(Shape::text(text, middle, Align::Middle, Font::Name, ink));
        self.taken.push(rect);
        let title = self.setting.lang.either(&section.title).to_owned();
        let above = middle.minus(point(0.0, size / 2.0 + 11.0));
        self.add_if_free(Shape::text(title, above, Align::Middle, Font::Small, Colour::Muted));

        // The queue goes down towards the circle, and its last line takes all the rest.
        let first = size / 2.0 + 0.5 * HEIGHT + 4.0;
        let lines = (((self.radius - self.disc / 2.0 - first + HEIGHT / 2.0) / HEIGHT) as usize).max(1);
        for line in 0..lines.min(section.queue.len()) {
            let items = if line + 1 == lines { &section.queue[line..] } else { &section.queue[line..=line] };
            let at = middle.plus(point(0.0, first + HEIGHT * line as f64));
            self.add_if_free(Shape::phrase(self.setting.phrase(items, 1.3 * self.radius), at, Align::Middle));
        }
    }

    fn is_free(&self, rect: Rect) -> bool {
        let (apart, slack) = (rect.middle.minus(self.room.middle), self.room.size.minus(rect.size).times(0.5));
        apart.x.abs() <= slack.x && apart.y.abs() <= slack.y && !self.taken.iter().any(|other| other.overlaps(rect))
    }

    /// Writes beside a curve, away from the ring's middle. False if no place is free.
    fn add_remark(&mut self, text: &str, [start, control, end]: [Point; 3], ink: Colour) -> bool {
        let across = end.minus(start).unit().right();
        let clear = across.x.abs() * Font::SmallStrong.width(text) / 2.0 + 14.0;
        let shift = across.times(clear.copysign(start.minus(self.room.middle).dot(across)));
        let places = [0.5, 0.35, 0.65].map(|share| start.along_curve(control, end, share).plus(shift));
        let label = |at| Shape::text(text.to_owned(), at, Align::Middle, Font::SmallStrong, ink);
        let is_free = |label: &Shape| label.label_rect().is_some_and(|rect| self.is_free(rect.grown(2.0)));
        let Some(label) = places.into_iter().map(label).find(is_free) else { return false };
        self.add_if_free(label);
        true
    }

    /// Adds a label, on a ground that hides the lines behind it.
    fn add_if_free(&mut self, label: Shape) {
        let Some(rect) = label.label_rect().filter(|rect| self.is_free(*rect)) else { return };
        self.scene.shapes.extend([Shape::filled(rect, 4.0, Colour::Surface), label]);
        self.taken.push(rect);
    }
}
