//! Lays out a pipeline: a column of nodes for each stage, and beside those of the last stage their logs or queues.

mod arrows;
mod curve;
mod entries;
mod queues;

use super::room::strips;
use super::sides::{beside_rows, gather};
use super::{Colour, SEAT, Scene, Setting, Shape};
use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::phrase::{HEIGHT, Phrase};
use crate::surface::Align;
use netsplit_protocols::picture::{Pipeline, Station};
use netsplit_sim::NodeId;
use netsplit_sim::card::{Item, Row, Value, words};

/// In a narrower picture, labels stand below their nodes. All lengths are in pixels.
const WIDE: f64 = 560.0;
/// The distance between two labels.
const GAP: f64 = 8.0;
/// The distance between a node and its labels, which leaves room for a halo.
const BESIDE: f64 = 13.0;
/// The distance from one line of labels to the next.
const LINE: f64 = HEIGHT + 2.0;
/// The height of a node's row where there is room.
const ROW: f64 = 144.0;
/// The height of the strip for the name of the watermark, or the legend of the queues.
const HEAD: f64 = 18.0;
/// A wider note would hide the arrows of its node, so it takes several lines.
const WIDEST_NOTE: f64 = 130.0;
/// The largest size of two stages in frames.
const FRAMED: Point = point(800.0, 390.0);

pub(super) fn lay_out(pipeline: &Pipeline, room: Rect, setting: &Setting, scene: &mut Scene) {
    let shown = |nodes: &Vec<NodeId>| nodes.iter().copied().filter(|node| setting.shows(*node)).collect::<Vec<_>>();
    let mut stages: Vec<Vec<NodeId>> = pipeline.stages.iter().map(shown).filter(|stage| !stage.is_empty()).collect();
    stages.iter_mut().for_each(|stage| gather(stage, |node| *node, setting));
    let aside = shown(&pipeline.aside);
    let others = setting.shown(|node| !stages.iter().flatten().chain(&aside).any(|seated| *seated == node));
    let mut room = scene.seat_below(&others, room, setting);
    let common_label = arrows::common_label(&pipeline.arrows, &stages);
    if common_label.is_some() {
        room.size = room.size.min(FRAMED);
    }
    let has_queues = pipeline.stations.iter().any(|station| station.queue.is_some());
    // Requests that queue are many and alike, and their pills would hide the queues.
    scene.has_pills = !has_queues;
    scene.has_short_pills = true;
    scene.pending = pending(pipeline, setting);
    for pair in stages.iter().flat_map(|stage| stage.windows(2)) {
        scene.bends.insert((pair[0], pair[1]), 0.0);
        scene.bends.insert((pair[1], pair[0]), 0.0);
    }
    scene.gutter = (room.size.x * 0.07).clamp(22.0, 90.0);
    if setting.past.has_chart && room.size.y >= 220.0 {
        curve::lay_out(take_bottom(&mut room, 0.3, 150.0), setting, scene);
    }
    let strip = aside.first().map(|first| {
        // It stands at that end of the last stage where its side is.
        let is_with = |node: Option<&NodeId>| node.is_some_and(|node| setting.side(*node) == setting.side(*first));
        let is_above = stages.last().is_some_and(|last| is_with(last.first()) && !is_with(last.last()));
        if is_above { take_top(&mut room, 0.2, SEAT + GAP) } else { take_bottom(&mut room, 0.2, SEAT + GAP) }
    });
    let mut layout = Layout { pipeline, setting, scene, is_wide: room.size.x >= WIDE };
    if has_queues {
        room = room.below(HEAD.min(room.size.y / 4.0));
    } else {
        take_bottom(&mut room, 0.25, HEAD);
    }
    let last = layout.stages(&stages, room, has_queues);
    if let Some(strip) = strip {
        layout.aside(&aside, strip, last);
        for node in &aside {
            for server in stages.last().into_iter().flatten() {
                layout.scene.bend_round_seats(*node, *server);
            }
        }
    }
    if let Some(label) = common_label {
        // The frames have no room for pills between their nodes.
        layout.scene.has_pills = false;
        // Their inner edges keep off the halos.
        let (first, halo) = (layout.first_of_two(room), if layout.is_wide { GAP } else { 0.0 });
        let frames = [
            between(room, first.corner().x, first.at(1.0, 0.0).x + halo),
            between(room, last - halo, room.at(1.0, 0.0).x),
        ];
        arrows::between_frames(frames.map(|it| it.grown(6.0)), setting.lang.either(label), setting, scene);
    } else {
        arrows::lay_out(pipeline, has_queues, setting, scene);
    }
}

/// The values that are dashed in a log or a request, and solid in no log.
fn pending(pipeline: &Pipeline, setting: &Setting) -> Vec<Value> {
    let value = |item: &Item| if let Item::Value(value) = item { Some(value.clone()) } else { None };
    let logs = pipeline.stations.iter().filter_map(|station| station.entries.as_ref());
    let (solid, mut dashed): (Vec<Value>, Vec<Value>) =
        logs.flat_map(|log| log.items.iter().flatten().filter_map(value)).partition(|it| it.settled);
    let requests = setting.past.requests.iter().flatten().flatten().flat_map(|row| &row.items);
    dashed.extend(requests.flat_map(Item::parts).filter_map(value).filter(|it| !it.settled));
    dashed.retain(|one| !solid.iter().any(|other| is_same(one, other)));
    dashed
}

fn is_same(one: &Value, other: &Value) -> bool {
    one.key == other.key && one.text == other.text
}

/// Makes the `pending` values among the items of a message dashed, as they are in the logs.
pub(crate) fn mark_pending(items: &mut [Item], pending: &[Value]) {
    for item in items {
        if let Item::Value(value) = item
            && pending.iter().any(|it| is_same(it, value))
        {
            value.settled = false;
        }
    }
}

/// Cuts a strip off the bottom: a share of the height, and at most `most` pixels.
fn take_bottom(room: &mut Rect, share: f64, most: f64) -> Rect {
    let rest = room.size.y - (room.size.y * share).min(most);
    let strip = room.below(rest);
    *room = Rect::from_corner(room.corner(), point(room.size.x, rest));
    strip
}

/// The same off the top.
fn take_top(room: &mut Rect, share: f64, most: f64) -> Rect {
    let strip = Rect::from_corner(room.corner(), point(room.size.x, (room.size.y * share).min(most)));
    *room = room.below(strip.size.y);
    strip
}

/// The part of a rectangle between two vertical lines.
fn between(rect: Rect, left: f64, right: f64) -> Rect {
    Rect::from_corner(point(left, rect.corner().y), point((right - left).max(0.0), rect.size.y))
}

/// The box of so many rows, in the middle of `room`. Two stand further apart, and leave room for the messages between them.
fn body(count: usize, room: Rect) -> Rect {
    let most = if count == 2 { 1.3 * ROW } else { ROW };
    Rect { size: point(room.size.x, room.size.y.min(most * count as f64)), ..room }
}

fn rows(nodes: &[NodeId], room: Rect) -> Vec<(NodeId, Rect)> {
    nodes.iter().copied().zip(strips(body(nodes.len(), room), nodes.len())).collect()
}

struct Layout<'a> {
    pipeline: &'a Pipeline,
    setting: &'a Setting<'a>,
    scene: &'a mut Scene,
    is_wide: bool,
}

impl<'a> Layout<'a> {
    /// Seats all stages. Returns where the last one begins.
    fn stages(&mut self, stages: &[Vec<NodeId>], room: Rect, has_queues: bool) -> f64 {
        let Some((last, earlier)) = stages.split_last() else { return room.middle.x };
        let share = match (earlier.len(), self.is_wide) {
            (0, _) => 0.15,
            (_, true) if has_queues => 0.45,
            _ if has_queues => 0.54,
            (_, true) => 0.54,
            _ => 0.41,
        };
        let (left, right) = (room.corner().x, room.at(1.0, 0.0).x);
        let start = left + share * room.size.x;
        if let [only] = earlier {
            let column = self.first_of_two(room);
            let sides = beside_rows(only, last, body(last.len(), column), self.setting);
            self.earlier_stage(&sides.unwrap_or_else(|| rows(only, column)), self.is_wide);
        } else if let Some((first, middle)) = earlier.split_first() {
            let from = left + (self.widest(first) * if self.is_wide { 1.6 } else { 1.0 }).min((start - left) / 2.0);
            self.earlier_stage(&rows(first, between(room, left, from)), false);
            let width = (start - from - GAP) / middle.len() as f64;
            for (nth, stage) in middle.iter().enumerate() {
                let from = from + width * nth as f64;
                let column = between(room, from, from + width);
                // A node that is alone in its column has all of it for its labels.
                let rows = if let [only] = stage[..] { vec![(only, column)] } else { rows(stage, column) };
                self.earlier_stage(&rows, false);
            }
        }
        let rows = rows(last, between(room, start, right));
        rows.iter().for_each(|(node, row)| self.scene.claim(*node, *row));
        if has_queues {
            self.queues(&rows, room);
        } else {
            self.entries(&rows);
        }
        start
    }

    /// The column of the first of two stages.
    fn first_of_two(&self, room: Rect) -> Rect {
        let width = if self.is_wide { (0.29 * room.size.x).min(210.0) } else { 0.32 * room.size.x };
        between(room, room.corner().x, room.corner().x + width)
    }

    /// The labels stand left of their nodes if `is_beside`, and otherwise below them.
    fn earlier_stage(&mut self, rows: &[(NodeId, Rect)], is_beside: bool) {
        for (node, row) in rows {
            let (row, seat) = (*row, self.setting.seat_size(*node).x.min(row.size.x));
            self.scene.claim(*node, Rect { size: point(row.size.x, row.size.y.min(SEAT + 2.0 * LINE)), ..row });
            if is_beside {
                self.seat(*node, row.at(1.0, 0.5).minus(point(seat / 2.0, 0.0)), row);
                let lines = self.lines(*node, row.size.x - seat - BESIDE, row.size.y);
                let top = row.at(1.0, 0.5).minus(point(seat + BESIDE, LINE * (lines.len() as f64 - 1.0) / 2.0));
                self.write(lines, top, Align::End);
            } else {
                // The seat does not depend on how many labels there are, so nothing jumps.
                let lift = if self.pipeline.has_curve { 0.0 } else { ((row.size.y - SEAT) / 2.0).clamp(0.0, LINE) };
                let seat = self.seat(*node, row.middle.minus(point(0.0, lift)), row);
                let has_room_for_halo = row.size.y >= SEAT + GAP + 3.0 * LINE;
                let top = seat.at(0.5, 1.0).plus(point(0.0, if has_room_for_halo { GAP } else { 0.0 }));
                let lines = self.lines(*node, row.size.x, row.at(0.5, 1.0).y - top.y);
                self.write(lines, top.plus(point(0.0, LINE / 2.0)), Align::Middle);
            }
            if let Some(seat) = self.scene.rect(*node).filter(|_| self.station(*node).is_some_and(|it| it.leads)) {
                self.scene
                    .shapes
                    .push(Shape::Crown { at: seat.at(0.5, 0.0).minus(point(0.0, 6.0)), colour: Colour::Text });
            }
        }
    }

    /// Left of the last stage if there is room, so that their messages cross no log.
    fn aside(&mut self, nodes: &[NodeId], strip: Rect, last: f64) {
        let start = if nodes.len() == 1 {
            (last - if self.is_wide { 4.0 } else { 2.6 } * SEAT).max(strip.corner().x)
        } else {
            strip.corner().x
        };
        let width = (strip.at(1.0, 0.0).x - start) / nodes.len() as f64;
        for (nth, node) in nodes.iter().enumerate() {
            let cell = between(strip, start + width * nth as f64, start + width * (nth + 1) as f64);
            self.scene.claim(*node, cell);
            let half = self.widest(&[*node]).min(width) / 2.0;
            let seat = self.seat(*node, cell.at(0.0, 0.5).plus(point(half, 0.0)), cell);
            let lines = self.lines(*node, width - seat.size.x - BESIDE, cell.size.y);
            let top = seat.at(1.0, 0.5).plus(point(BESIDE, -LINE * (lines.len() as f64 - 1.0) / 2.0));
            self.write(lines, top, Align::Start);
        }
    }

    fn station(&self, node: NodeId) -> Option<&'a Station> {
        self.pipeline.station(node)
    }

    fn widest(&self, nodes: &[NodeId]) -> f64 {
        nodes.iter().map(|node| self.setting.seat_size(*node).x).fold(0.0, f64::max)
    }

    /// Seats a node, no larger than its cell.
    fn seat(&mut self, node: NodeId, middle: Point, cell: Rect) -> Rect {
        let size = point(self.setting.seat_size(node).x.min(cell.size.x), SEAT.min(cell.size.y * 0.88));
        let leads = self.station(node).is_some_and(|it| it.leads);
        self.scene.seat_server(node, Rect { middle, size }, leads, self.setting);
        Rect { middle, size }
    }

    /// What is written at a node outside the last stage: as many lines as fit. Its previous request is left out first.
    fn lines(&self, node: NodeId, width: f64, height: f64) -> Vec<Phrase> {
        let fitted = |items: &[Item]| self.setting.phrase(items, width);
        let station = self.station(node);
        // A log shows the requests already.
        let requests =
            self.setting.past.requests.get(node.index()).filter(|_| station.is_none_or(|it| it.entries.is_none()));
        let [previous, current] =
            [0, 1].map(|nth| requests.and_then(|both| both[nth].as_ref()).map(|row| self.request(row, width)));
        let previous = previous.filter(|it| Some(it) != current.as_ref() && it.1.is_none()).map(|it| it.0);
        let (current, verdict) = current.unzip();
        // A lesson may have named the node after its role.
        let is_news = |it: &&Station| !self.setting.lang.either(&it.role).eq_ignore_ascii_case(self.setting.name(node));
        let role = station.filter(is_news).filter(|it| !it.role.en.is_empty());
        let role = role.map(|it| fitted(&[Item::Note(it.role.clone())]));
        let entries = station.and_then(|it| it.entries.as_ref());
        let entries = entries
            .map(|it| self.setting.phrase_from_end(&it.items.iter().flatten().cloned().collect::<Vec<_>>(), width));
        let queue = station.and_then(|it| it.queue.as_ref());
        let queue = queue.map(|it| fitted(&[Item::Bar { value: it.wanted.len() as u64, of: it.limit as u64 }]));
        let note = station.map_or(&[][..], |it| &it.note);
        let is_split = note.len() > 1 && self.setting.phrase(note, f64::MAX).width > width.min(WIDEST_NOTE);
        let items_on_a_line = if is_split { 1 } else { note.len().max(1) };
        let most = (height / LINE) as usize;
        // Half a note would say nothing, so the role gives way to it.
        let role = role.filter(|_| !is_split || note.len() < most);
        let mut lines: Vec<Phrase> = [role, entries, queue, current, verdict.flatten()]
            .into_iter()
            .flatten()
            .chain(note.chunks(items_on_a_line).map(fitted))
            .filter(|it| it.width > 0.0)
            .collect();
        if let Some(previous) = previous.filter(|it| lines.len() < most && !it.is_cut) {
            lines.insert(0, previous);
        }
        lines.truncate(most);
        lines
    }

    /// A request on one line, and what is wrong with its answer on another if it has no room there.
    fn request(&self, row: &Row, width: f64) -> (Phrase, Option<Phrase>) {
        let fitted = |items: &[Item]| self.setting.phrase(items, width);
        let label = Item::Note(row.label.clone());
        if row.items.is_empty() {
            return (fitted(&[label, Item::word(words("nothing", "无"))]), None);
        }
        let line = |items: &[Item]| {
            let labelled = fitted(&[Item::group([&label].into_iter().chain(items).cloned())]);
            if labelled.is_cut { fitted(items) } else { labelled }
        };
        let whole = line(&row.items);
        match row.items[0].parts() {
            [answer @ .., verdict @ Item::No(_)] if whole.is_cut => {
                (line(answer), Some(fitted(std::slice::from_ref(verdict))))
            }
            _ => (whole, None),
        }
    }

    fn write(&mut self, lines: Vec<Phrase>, first: Point, align: Align) {
        for (nth, line) in lines.into_iter().enumerate() {
            self.scene.shapes.push(Shape::phrase(line, first.plus(point(0.0, LINE * nth as f64)), align));
        }
    }

    /// A node's crown, role and note on one line from `at` on. A note that does not fit beside the role takes its place.
    fn heading(&mut self, node: NodeId, mut at: Point, width: f64) {
        let (Some(station), end) = (self.station(node), at.x + width) else { return };
        if station.leads && width >= 18.0 {
            self.scene.shapes.push(Shape::Crown { at: at.plus(point(7.0, 0.0)), colour: Colour::Text });
            at.x += 18.0;
        }
        let (font, colour) = if station.leads {
            (Font::SmallStrong, Colour::Text)
        } else if self.setting.is_down(node) {
            (Font::SmallStrong, Colour::Danger)
        } else {
            (Font::Small, Colour::Muted)
        };
        let role = font.shortened(self.setting.lang.either(&station.role), end - at.x);
        let note = self.setting.phrase(&station.note, end - at.x);
        if !role.is_empty() && (note.width == 0.0 || at.x + font.width(&role) + GAP + note.width <= end) {
            let width = font.width(&role);
            self.scene.shapes.push(Shape::text(role, at, Align::Start, font, colour));
            at.x += width + GAP;
        }
        self.scene.shapes.push(Shape::phrase(note, at, Align::Start));
    }
}
