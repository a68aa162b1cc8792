//! Lays out the offsets of all clocks in one plot, so that clocks which agree lie on one line.

use super::arrivals::add_message;
use super::labels::Labels;
use super::lane::{LaneLayout, between};
use crate::geometry::{Point, Rect, point};
use crate::message_lane::Lane;
use crate::metrics::Font;
use crate::scale::span_text;
use crate::scene::Scene;
use crate::scene::shape::{Colour, Pen, Shape};
use crate::surface::Align;
use netsplit_protocols::picture::Progress;
use netsplit_sim::card::{text, words};
use netsplit_sim::trace::MessageRow;
use netsplit_sim::{NodeId, Span, Time, told};
use netsplit_text::SharedSort;

/// The scale reaches at least this offset, in nanoseconds. It is linear, so that a steady drift is a straight line.
const LEAST_RANGE: f64 = 40e6;
/// The share of the room above or below the line of zero that the scale takes.
const SCALED_SHARE: f64 = 0.8;
/// The tones of the clocks that are corrected, in turn. Blue comes last, because the arrows of a note have it.
const TONES: [usize; 6] = [3, 1, 4, 5, 6, 2];
/// Curves that agree are so far apart, so that each can be seen. All lengths are in pixels.
const APART: f64 = 4.0;
/// Between closer curves, a message has no arrow.
const SHORTEST: f64 = 40.0;
const LINE: f64 = 18.0;

/// The round offset that the scale reaches, and how many pixels that is.
#[derive(Clone, Copy)]
struct Range {
    nanos: f64,
    pixels: f64,
}

impl Range {
    /// Has room for all curves in view. A side on which all are near zero does not limit it.
    fn of(lanes: &[LaneLayout], zero: f64) -> Range {
        let (scale, now) = (lanes[0].scale, lanes[0].scale.x(lanes[0].ruler.now));
        let (mut ahead, mut behind) = (0.0_f64, 0.0_f64);
        for curve in lanes.iter().flat_map(|it| &it.lane.curves) {
            let points = Vec::from_iter(curve.iter().map(|(time, it)| point(scale.x_unclamped(*time), *it as f64)));
            for offset in between(&points, scale.plot.corner().x, now) {
                (ahead, behind) = (ahead.max(offset.y), behind.max(-offset.y));
            }
        }
        // The largest offset with one significant digit, so that the scale's label says how large that is.
        let largest = ahead.max(behind).max(LEAST_RANGE);
        let decade = 10_u64.pow((largest as u64).ilog10()) as f64;
        let nanos = (largest / decade).round() * decade;
        let (above, below) = (zero - scale.plot.corner().y, scale.plot.at(0.0, 1.0).y - zero);
        let limit = |room: f64, offset: f64| SCALED_SHARE * room / (offset / nanos).max(0.01);
        let pixels = (SCALED_SHARE * above.max(below)).min(limit(above, ahead)).min(limit(below, behind));
        Range { nanos, pixels }
    }
}

pub(super) fn add(lanes: &[LaneLayout], labels: &mut Labels, scene: &mut Scene) {
    let Some(&LaneLayout { ruler, scale, .. }) = lanes.first() else { return };
    let plot = scale.plot;
    let servers = lanes.iter().filter(|it| it.lane.arrivals.is_none());
    let zero = servers.map(|it| it.rect).reduce(|all, one| all.union(one)).unwrap_or(plot).middle.y;
    let range = Range::of(lanes, zero);
    let (left, now) = (plot.corner().x, scale.x(ruler.now));
    scene.shapes.push(Shape::line(point(left, zero), point(now, zero), Pen::solid(Colour::StrongLine, 1.0)));

    let mut curves: Vec<(NodeId, Vec<Point>)> = Vec::new();
    let mut ends = Vec::new();
    let mut clients = 0;
    for layout @ LaneLayout { lane, rect, .. } in lanes {
        let ink = if lane.arrivals.is_some() { Colour::Tone(TONES[clients % TONES.len()]) } else { Colour::Text };
        clients += usize::from(lane.arrivals.is_some());
        let aside = APART * (rect.middle.y - zero) / (plot.size.y / 3.0).max(1.0);
        let place = |&(time, offset): &(Time, i64)| {
            let share = offset as f64 / range.nanos;
            // At the round offset, a curve lies exactly on the scale's line.
            point(scale.x_unclamped(time), zero - range.pixels * share + aside * (1.0 - share.abs()).max(0.0))
        };
        let mut end = None;
        for curve in &lane.curves {
            let points = between(&curve.iter().map(place).collect::<Vec<_>>(), left, now);
            end = points.last().copied();
            curves.push((lane.node, points.clone()));
            scene.shapes.push(Shape::Path { points, fill: None, pen: Some(Pen::solid(ink, 3.5)) });
        }
        ends.extend(end.filter(|_| !lane.note.is_empty()).map(|end| (layout, end.y, ink)));
    }
    add_notes(ends, labels);
    add_scale(&lanes[0], zero, range, &curves, labels, &mut scene.shapes);
    add_messages(&lanes[0], &curves, labels, scene);
    // A crash ends a curve, and a restart begins one.
    for (event, node, time) in lanes[0].setting.past.marks.iter().filter(|(.., time)| scale.shows(*time)) {
        let points = curves.iter().filter(|(owner, _)| owner == node).flat_map(|(_, points)| points);
        let x = scale.x(*time);
        let at = points.copied().find(|at| (at.x - x).abs() < 2.0);
        scene.events.extend(at.map(|middle| (*event, Rect { middle, size: point(8.0, 8.0) })));
    }
}

/// Writes each clock's name and offset at the end of its curve. They keep the order of the curves, and push each other aside.
fn add_notes(mut ends: Vec<(&LaneLayout, f64, Colour)>, labels: &mut Labels) {
    ends.shared_sort_by(|a, b| a.1.total_cmp(&b.1));
    let mut lines: Vec<(&LaneLayout, String, f64, Colour)> = Vec::new();
    let mut free = f64::MIN;
    for (layout, y, ink) in ends {
        let LaneLayout { lane, ruler, scale, setting, .. } = *layout;
        let (name, note) = (setting.name(lane.node), setting.lang.pick(text(&lane.note, setting.names)));
        let room = scale.plot.at(1.0, 0.0).x - scale.x(ruler.now) - LINE;
        let fits = |text: &str| Font::Name.width(text) <= room;
        let texts = match format!("{name}: {note}") {
            whole if fits(&whole) => vec![whole],
            _ if fits(&note) => vec![format!("{name}:"), note],
            _ => vec![name.to_owned()],
        };
        let mut y = (y - LINE * (texts.len() - 1) as f64 / 2.0).max(free);
        for text in texts {
            lines.push((layout, text, y, ink));
            y += LINE;
        }
        free = y;
    }
    // Back from the axis.
    let mut lowest = f64::MAX;
    for (LaneLayout { ruler, scale, .. }, text, y, ink) in lines.into_iter().rev() {
        lowest = y.min(lowest - LINE).min(scale.plot.at(0.0, 1.0).y - LINE / 2.0);
        let at = point(scale.x(ruler.now) + 10.0, lowest);
        labels.place(Shape::text(text, at, Align::Start, Font::Name, ink), None);
    }
}

/// A dashed line at the round offset on each side that has room, with its amount where no curve is.
fn add_scale(
    &LaneLayout { ruler, scale, setting, .. }: &LaneLayout,
    zero: f64,
    range: Range,
    curves: &[(NodeId, Vec<Point>)],
    labels: &mut Labels,
    shapes: &mut Vec<Shape>,
) {
    let (left, now) = (scale.plot.corner().x, scale.x(ruler.now));
    let amount = span_text(Span(range.nanos as u64));
    let sides = [(told!("{amount} ahead", "偏快 {amount}"), -1.0), (told!("{amount} behind", "偏慢 {amount}"), 1.0)];
    for (words, side) in sides {
        let y = zero + side * range.pixels;
        if !scale.plot.contains(point(scale.plot.middle.x, y + side * LINE / 2.0)) {
            continue;
        }
        shapes.insert(0, Shape::line(point(left, y), point(now, y), Pen::dashed(Colour::StrongLine, 0.75)));
        let words = setting.lang.pick(words);
        let right = left + Font::Small.width(&words) + 12.0;
        for y in [y + side * 0.6 * LINE, y - side * 0.6 * LINE] {
            let is_clear = |points: &[Point]| {
                let beside = between(points, left, right);
                beside.iter().all(|it| it.y < y - LINE / 2.0) || beside.iter().all(|it| it.y > y + LINE / 2.0)
            };
            let label = Shape::text(words.clone(), point(left + 6.0, y), Align::Start, Font::Small, Colour::Muted);
            if curves.iter().all(|(_, points)| is_clear(points)) && labels.place(label, None) {
                break;
            }
        }
    }
}

/// Arrows from curve to curve. Those of a note's subject are left to its layer.
fn add_messages(layout: &LaneLayout, curves: &[(NodeId, Vec<Point>)], labels: &mut Labels, scene: &mut Scene) {
    let LaneLayout { ruler, scale, setting, .. } = *layout;
    let (left, now) = (scale.plot.corner().x, scale.x(ruler.now));
    // An answer meets its curve just before the step that it causes.
    let on_curve = |node: NodeId, time: Time| {
        let x = scale.x_unclamped(time);
        let before = (x.min(now) - 0.5).max(left);
        let mut own = curves.iter().filter(|(owner, _)| *owner == node);
        own.find_map(|(_, points)| Some(point(x, between(points, before, before).first()?.y)))
    };
    let way = |row: &MessageRow| {
        let ends = on_curve(row.name.from, row.sent).zip(on_curve(row.name.to, row.ends));
        ends.filter(|(start, end)| (start.y - end.y).abs() >= SHORTEST)
    };
    for message in setting.subject.into_iter().flat_map(|subject| subject.messages()) {
        let Some((start, end)) = way(&message.row) else { continue };
        let end = if message.progress == Progress::Lost { start.toward(end, 0.6) } else { end };
        scene.ways.push((message.id, Lane::straight(start, end)));
    }
    // A note names all the messages that it needs.
    if setting.subject.is_some_and(|subject| subject.is_complete) {
        return;
    }
    for message in &setting.past.arrivals {
        let Some((start, end)) = way(message) else { continue };
        // The first question explains all others.
        let is_first = setting.past.arrivals.first() == Some(message) && ruler.start() == Time::ZERO;
        let remark = is_first.then_some(setting.lang.of(words("time?", "几点？")));
        add_message(message, [start, end], Pen::solid(Colour::Muted, 1.5), remark, layout, labels, &mut scene.shapes);
    }
}
