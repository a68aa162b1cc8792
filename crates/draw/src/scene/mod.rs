//! Lays out a protocol's own picture. Each kind has a file that turns its plain data into seats for the nodes and plain shapes,
//! without a canvas. The cluster view adds messages and the pointer.
//!
//! One painter paints all kinds, and the cluster view shows a scene in place of its cards. So messages, faults, zooming
//! and thumbnails need no code for each kind.

mod cell;
mod footer;
mod grid;
mod logs;
mod paint;
mod past;
mod phases;
mod pipeline;
mod ring;
mod room;
mod rows;
mod ruler;
mod setting;
mod shape;
mod sides;

pub(crate) use logs::LogsView;
pub(crate) use past::Past;
pub(crate) use pipeline::mark_pending;
pub(crate) use setting::{SEAT, Setting};
pub(crate) use shape::{Colour, Pen, Shape};

use super::Thing;
use super::geometry::{Point, Rect, point};
use super::message_lane::Lane;
use super::metrics::Font;
use super::phrase::{HEIGHT, Phrase};
use super::surface::Align;
use netsplit_protocols::picture::{Body, Picture};
use netsplit_sim::card::Value;
use netsplit_sim::ordered::Map;
use netsplit_sim::{EventId, MsgId, MsgName, NodeId};

/// The room round everything, in pixels.
const MARGIN: f64 = 12.0;
/// The height of a line of the caption.
const CAPTION_LINE: f64 = 20.0;
/// In less room, nodes that only stand at the edge get a smaller share of it.
const LOW: f64 = 180.0;
/// On a narrower picture, the caption has two lines.
const ONE_LINE: f64 = 560.0;

/// A picture that is laid out.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Scene {
    /// By node. One without a seat is not drawn, and neither are its messages.
    pub seats: Vec<Option<Seat>>,
    /// From back to front. Messages pass behind the labels, and over the other shapes.
    pub shapes: Vec<Shape>,
    /// How far to the left messages between nodes of one column may swing out, in pixels.
    pub gutter: f64,
    /// How far its timers reach beyond the seats, in pixels.
    pub timer_ring: f64,
    /// Whether there is room for pills. Otherwise only the message that is pointed at gets one.
    pub has_pills: bool,
    /// Whether pills show only values, and heartbeats have none.
    pub has_short_pills: bool,
    /// What the arrows and labels of a note keep clear of, if there is room elsewhere.
    pub spared: Vec<Rect>,
    /// The values that it draws dashed. They are dashed in messages, too.
    pub pending: Vec<Value>,
    /// The bends of the links that follow a drawn curve, by sender and receiver.
    pub bends: Map<(NodeId, NodeId), f64>,
    /// The links along which it draws an arrow.
    pub links: Vec<(NodeId, NodeId)>,
    /// Where the messages of a node arrive and leave, if not at its seat: at the end of its queue.
    pub inlets: Vec<(NodeId, Rect)>,
    /// The messages in flight and their places, if the scene draws them itself.
    pub messages: Option<Vec<OwnMessage>>,
    /// The ways of a subject's messages, if it has a time axis. The subject's layer draws them, and finds the ways of all others.
    pub ways: Vec<(MsgId, Lane)>,
    /// What the labels of those messages say, if headings and marks say the rest.
    pub wordings: Vec<(MsgId, Phrase)>,
    /// The places of a subject's events, if it has a time axis.
    pub events: Vec<(EventId, Rect)>,
    /// The boxes on its lanes. The labels of a subject keep off them.
    pub marks: Vec<Rect>,
    /// Where a click means a node, beside its seat.
    pub targets: Vec<(NodeId, Rect)>,
    /// The place of the tag on a wrong node, if the layout decides that. Without a place it has only its outline.
    pub tags: Vec<(NodeId, Option<Rect>)>,
    /// The parts of the picture that belong to a node, beside its seat. See [`Scene::extents`].
    claims: Vec<(NodeId, Rect)>,
}

/// A message in flight that a scene draws as an arrow.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct OwnMessage {
    pub id: MsgId,
    pub name: MsgName,
    pub start: Point,
    pub tip: Point,
    pub label: Option<Rect>,
}

impl OwnMessage {
    fn distance(&self, pointer: Point) -> f64 {
        let is_on_label = self.label.is_some_and(|it| it.contains(pointer));
        if is_on_label { 0.0 } else { pointer.distance_to_stretch(self.start, self.tip) }
    }
}

/// Where a node is, and what it looks like.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Seat {
    pub rect: Rect,
    /// Its text and its fill, if it has more than its name.
    pub disc: Option<(String, Option<Colour>)>,
}

impl Scene {
    /// Lays out a picture of this size. Without one, the nodes stand in rows.
    pub fn of(picture: Option<&Picture>, size: Point, setting: &Setting) -> Scene {
        let mut scene = Scene { seats: vec![None; setting.names.len()], ..Scene::default() };
        let mut room = Rect::from_corner(Point::default(), size).grown(-MARGIN);
        let Some(picture) = picture else {
            scene.seat_below(&setting.shown(|_| true), room, setting);
            return scene;
        };
        if let Some(font) = setting.caption {
            room = scene.caption(setting.lang.either(&picture.caption(setting.names)), font, room);
        }
        match &picture.body {
            Body::Grid(grid) => grid::lay_out(grid, room, setting, &mut scene),
            Body::Ruler(ruler) => ruler::lay_out(ruler, room, setting, &mut scene),
            Body::Ring(ring) => ring::lay_out(ring, room, setting, &mut scene),
            Body::Pipeline(pipeline) => pipeline::lay_out(pipeline, room, setting, &mut scene),
            Body::Phases(phases) => phases::lay_out(phases, room, setting, &mut scene),
        }
        scene
    }

    /// Gives a node a seat with its symbol.
    pub fn seat(&mut self, node: NodeId, rect: Rect) {
        if let Some(seat) = self.seats.get_mut(node.index()) {
            *seat = Some(Seat { rect, disc: None });
        }
    }

    /// Seats nodes in rows at the bottom of `room`, each with its summary beside it. Returns the room that is left.
    pub fn seat_below(&mut self, nodes: &[NodeId], room: Rect, setting: &Setting) -> Rect {
        self.seat_at_edge(nodes, false, room, setting)
    }

    fn seat_at_edge(&mut self, nodes: &[NodeId], is_top: bool, room: Rect, setting: &Setting) -> Rect {
        const SUMMARY: f64 = 110.0;
        const GAP: f64 = 8.0;
        let Some(widest) = nodes.iter().map(|node| setting.seat_size(*node).x).reduce(f64::max) else { return room };
        if setting.has_inboxes {
            return self.seat_in_rows(nodes, is_top, room, setting);
        }
        let fitting = |width: f64| ((room.size.x / width) as usize).clamp(1, nodes.len());
        let has_summaries = nodes.len().div_ceil(fitting(widest + GAP + SUMMARY)) <= 2;
        let across = fitting(widest + GAP + if has_summaries { SUMMARY } else { 0.0 });
        let rows = nodes.len().div_ceil(across);
        let across = nodes.len().div_ceil(rows);
        // In a low picture, the nodes of its body need the room for their names.
        let share = if room.size.y < LOW { 0.2 } else { 1.0 / 3.0 };
        let height = (SEAT + GAP).min(share * room.size.y / rows as f64);
        let cell = point((room.size.x / across as f64).min(widest + GAP + 1.6 * SUMMARY), height);
        let taken = height * rows as f64;
        let corner = room
            .at(0.5, 0.0)
            .plus(point(-cell.x * across as f64 / 2.0, if is_top { 0.0 } else { room.size.y - taken }));
        for (nth, node) in nodes.iter().enumerate() {
            let left = corner.plus(point(cell.x * (nth % across) as f64, height * ((nth / across) as f64 + 0.5)));
            let size = point(setting.seat_size(*node).x.min(cell.x), SEAT.min(height * 0.9));
            let inset = if has_summaries { widest / 2.0 } else { cell.x / 2.0 };
            self.seat(*node, Rect { middle: left.plus(point(inset, 0.0)), size });
            self.claim(*node, Rect { middle: left.plus(point(cell.x / 2.0, 0.0)), size: cell });
            if has_summaries && height >= HEIGHT {
                let phrase = setting.summary(*node, cell.x - widest - 2.0 * GAP);
                self.shapes.push(Shape::phrase(phrase, left.plus(point(widest + GAP, 0.0)), Align::Start));
            }
        }
        let rest = room.below(taken + GAP);
        if is_top { rest } else { Rect::from_corner(room.corner(), rest.size) }
    }

    /// The bend of the link from one node to another, to its right. Within a column it goes round the nodes between them.
    pub fn bend(&self, from: NodeId, to: NodeId) -> f64 {
        if let Some(bend) = self.bends.get(&(from, to)) {
            return *bend;
        }
        let Some((from, to)) = self.rect(from).zip(self.rect(to)) else { return 0.0 };
        let way = to.middle.minus(from.middle);
        if way.x.abs() > 1.0 {
            return 0.0;
        }
        let wanted = from.size.x + 2.0 * self.gutter * (0.35 + way.y.abs() / 400.0).min(1.0);
        // A link swings out by half of its bend, from the edge of its seat.
        wanted.min(2.8 * self.gutter).min(from.middle.x + from.corner().x - MARGIN) * way.y.signum()
    }

    /// The box of a node.
    pub fn rect(&self, node: NodeId) -> Option<Rect> {
        Some(self.seats.get(node.index())?.as_ref()?.rect)
    }

    /// The box at which the links of a node end.
    pub fn link_end(&self, node: NodeId) -> Option<Rect> {
        self.inlets.iter().find(|(owner, _)| *owner == node).map(|(_, rect)| *rect).or_else(|| self.rect(node))
    }

    /// Whether a box covers no label and no seat.
    pub fn is_free(&self, rect: Rect) -> bool {
        !self.labels().chain(self.seats.iter().flatten().map(|seat| seat.rect)).any(|taken| taken.overlaps(rect))
    }

    /// The boxes of its nodes, words and values, and of the line after committed entries.
    pub fn obstacles(&self) -> Vec<Rect> {
        let mut all: Vec<Rect> = self.labels().chain(self.seats.iter().flatten().map(|seat| seat.rect)).collect();
        for shape in &self.shapes {
            match *shape {
                Shape::Value { rect, .. } => all.push(rect),
                Shape::Curve { start, end, pen, .. } if pen == Pen::COMMITTED => {
                    all.push(Rect::between(start.min(end), start.max(end)))
                }
                Shape::Crown { at, .. } => all.push(Rect { middle: at, size: point(12.0, 12.0) }),
                _ => {}
            }
        }
        all
    }

    /// Its boxes that have an edge.
    pub fn boxes(&self) -> impl Iterator<Item = Rect> {
        self.shapes
            .iter()
            .filter_map(|it| if let Shape::Box { rect, pen: Some(_), .. } = it { Some(*rect) } else { None })
    }

    /// Small boxes that cover its arrows.
    pub fn arrows(&self) -> Vec<Rect> {
        let mut all = Vec::new();
        for shape in &self.shapes {
            if let Shape::Curve { start, control, end, is_arrow: true, .. } = *shape {
                all.extend(start.boxes_along(control, end));
            }
        }
        all
    }

    /// Adds the first of some labels that covers nothing.
    fn label_first_free(&mut self, labels: impl IntoIterator<Item = Shape>) {
        let free = labels.into_iter().find(|it| it.label_rect().is_some_and(|rect| self.is_free(rect)));
        self.shapes.extend(free);
    }

    /// The nearest of its own messages within `reach` of the pointer, or else the node whose target is there.
    pub fn hit(&self, pointer: Point, reach: f64) -> Option<Thing> {
        let near = self.messages.iter().flatten().filter(|it| it.distance(pointer) <= reach);
        let nearest = near.min_by(|a, b| a.distance(pointer).total_cmp(&b.distance(pointer)));
        let target = self.targets.iter().find(|(_, rect)| rect.contains(pointer)).map(|(node, _)| Thing::Node(*node));
        nearest.map(|it| Thing::Message(it.id, it.name)).or(target)
    }

    /// The boxes of all words and values. Nothing should cover them.
    pub fn labels(&self) -> impl Iterator<Item = Rect> {
        self.shapes.iter().filter_map(Shape::label_rect)
    }

    /// Writes the caption at the top of `room`, and returns the room below. That does not depend on the text, so nothing jumps.
    fn caption(&mut self, text: &str, font: Font, room: Rect) -> Rect {
        let lines = if room.size.x < ONE_LINE { 2 } else { 1 };
        for (nth, line) in font.wrapped(text, room.size.x, lines).into_iter().enumerate() {
            let at = room.at(0.5, 0.0).plus(point(0.0, CAPTION_LINE * (nth as f64 + 0.3)));
            self.shapes.push(Shape::text(line, at, Align::Middle, font, Colour::Text));
        }
        room.below(CAPTION_LINE * lines as f64 + 6.0)
    }
}
