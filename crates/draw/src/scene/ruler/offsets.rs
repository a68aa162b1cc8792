//! Lays out the offsets of all clocks in one plot, so that clocks which agree lie on one line.

use super::arrivals::add_message;
use super::labels::Labels;
use super::lane::{LaneLayout, between};
use crate::geometry::{Point, point};
use crate::metrics::Font;
use crate::scene::shape::{Colour, Pen, Shape};
use crate::surface::Align;
use netsplit_sim::card::{text, words};
use netsplit_sim::{NodeId, Time};

/// Offsets up to this one are drawn to scale, so that a steady drift is a straight line. In nanoseconds.
const TO_SCALE: f64 = 60e6;
/// Their share of the plot. All larger offsets share the rest, and none reaches the edge.
const SCALED_SHARE: f64 = 0.85;
/// The tones of the clocks that are corrected, in turn.
const TONES: [usize; 6] = [2, 1, 3, 4, 5, 6];
/// Curves that agree are so far apart, so that each can be seen. All lengths are in pixels.
const APART: f64 = 4.0;
/// Between closer curves, a message has no arrow.
const SHORTEST: f64 = 40.0;
const LINE: f64 = 18.0;

/// How far above the line of zero an offset is drawn, from -1 to 1.
fn height(offset: i64) -> f64 {
    let size = offset.unsigned_abs() as f64 / TO_SCALE;
    let share = if size <= 1.0 { SCALED_SHARE * size } else { 1.0 - (1.0 - SCALED_SHARE) / size };
    share.copysign(offset as f64)
}

pub(super) fn add(lanes: &[LaneLayout], labels: &mut Labels, shapes: &mut Vec<Shape>) {
    let Some(&LaneLayout { ruler, scale, setting, .. }) = lanes.first() else { return };
    let plot = scale.plot;
    let servers = lanes.iter().filter(|it| it.lane.arrivals.is_none());
    let zero = servers.map(|it| it.rect).reduce(|all, one| all.union(one)).unwrap_or(plot).middle.y;
    let reach = plot.size.y / 2.0 - (zero - plot.middle.y).abs();
    let (left, now) = (plot.corner().x, scale.x(ruler.now));
    shapes.push(Shape::line(point(left, zero), point(now, zero), Pen::solid(Colour::StrongLine, 1.0)));

    let mut curves: Vec<(NodeId, Vec<Point>)> = Vec::new();
    let mut clients = 0;
    for LaneLayout { lane, rect, .. } in lanes {
        let ink = if lane.arrivals.is_some() { Colour::Tone(TONES[clients % TONES.len()]) } else { Colour::Text };
        clients += usize::from(lane.arrivals.is_some());
        let base = zero + APART * (rect.middle.y - zero) / (plot.size.y / 3.0).max(1.0);
        let place = |&(time, offset): &(Time, i64)| point(scale.x_unclamped(time), base - reach * height(offset));
        let mut end = None;
        for curve in &lane.curves {
            let points = between(&curve.iter().map(place).collect::<Vec<_>>(), left, now);
            end = points.last().copied();
            curves.push((lane.node, points.clone()));
            shapes.push(Shape::Path { points, fill: None, pen: Some(Pen::solid(ink, 3.5)) });
        }
        let Some(end) = end.filter(|_| !lane.note.is_empty()) else { continue };
        let name = setting.name(lane.node);
        let whole = format!("{name}: {}", setting.lang.pick(text(&lane.note, setting.names)));
        let fits = now + LINE + Font::Name.width(&whole) <= plot.at(1.0, 0.0).x;
        let note = if fits { whole } else { name.to_owned() };
        // The line of zero is left to the servers.
        let outward = if end.y < zero { -LINE } else { LINE };
        let y = if lane.arrivals.is_some() && (end.y - zero).abs() < LINE { zero + outward } else { end.y };
        for y in [y, y + outward, y - outward, y + 2.0 * outward] {
            let label = Shape::text(note.clone(), point(now + 10.0, y), Align::Start, Font::Name, ink);
            if plot.contains(point(plot.middle.x, y)) && labels.place(label, None) {
                break;
            }
        }
    }

    for (word, side) in
        [(words("↑ ahead, to scale up to 60 ms", "↑ 偏快，60 ms 以内按比例"), -1.0), (words("↓ behind", "↓ 偏慢"), 1.0)]
    {
        let at = point(left + 6.0, zero + side * 0.8 * reach);
        let label = Shape::text(setting.lang.of(word).to_owned(), at, Align::Start, Font::Name, Colour::Muted);
        let Some(rect) = label.label_rect() else { continue };
        let mut beside = curves.iter().flat_map(|(_, points)| between(points, left, rect.at(1.0, 0.0).x));
        if beside.all(|it| side * (at.y - it.y) > LINE / 2.0) {
            labels.place(label, None);
        }
    }

    // An answer meets its curve just before the step that it causes.
    let on_curve = |node: NodeId, time: Time| {
        let x = scale.x_unclamped(time);
        let before = (x.min(now) - 0.5).max(left);
        let mut own = curves.iter().filter(|(owner, _)| *owner == node);
        own.find_map(|(_, points)| Some(point(x, between(points, before, before).first()?.y)))
    };
    for message in &setting.past.arrivals {
        let ends = on_curve(message.name.from, message.sent).zip(on_curve(message.name.to, message.ends));
        let Some((start, end)) = ends.filter(|(start, end)| (start.y - end.y).abs() >= SHORTEST) else { continue };
        // The first question explains all others.
        let is_first = setting.past.arrivals.first() == Some(message) && ruler.start() == Time::ZERO;
        let remark = is_first.then_some(setting.lang.of(words("time?", "几点？")));
        add_message(message, [start, end], Pen::solid(Colour::Muted, 1.5), remark, &lanes[0], labels, shapes);
    }
}
