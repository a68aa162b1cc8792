//! Lays out a ruler: the nodes in a column at the left, and their lanes along one scale of time.

mod arrivals;
mod labels;
mod lane;
mod offsets;
mod scale;

use super::sides::gather;
use super::{Colour, Pen, Scene, Setting, Shape};
use crate::geometry::{Rect, point};
use crate::metrics::Font;
use crate::phrase::HEIGHT;
use crate::surface::Align;
use labels::Labels;
use lane::LaneLayout;
use netsplit_analysis::picture::tone;
use netsplit_protocols::picture::{Gauge, Lane, Ruler, Stamp, first_value};
use netsplit_sim::told;
use netsplit_text::SharedSort;
use scale::TimeScale;

/// The height of a line of labels, in pixels.
const LINE: f64 = HEIGHT + 2.0;
/// The height of a line of the legend.
const LEGEND_LINE: f64 = 16.0;
/// The height of a track where there is room. A lane has one or two.
const TRACK: f64 = 96.0;
/// The room between the last lane and the axis.
const FOOT: f64 = 6.0;
/// The distance between the nodes and the scale.
const GAP: f64 = 12.0;
/// The room for a role below its node, and the least height of a node that gives way to it.
const ROLE: f64 = 18.0;
const SMALL_SEAT: f64 = 36.0;
/// Where there is room, a role stands so much lower, clear of its node's halo.
const HALO: f64 = 7.0;

pub(super) fn lay_out(ruler: &Ruler, room: Rect, setting: &Setting, scene: &mut Scene) {
    let mut lanes: Vec<&Lane> = ruler.lanes.iter().filter(|lane| setting.shows(lane.node)).collect();
    gather(&mut lanes, |lane| lane.node, setting);
    let room = scene.seat_below(&setting.shown(|node| lanes.iter().all(|lane| lane.node != node)), room, setting);
    let Some(seat) = lanes.iter().map(|lane| setting.seat_size(lane.node).x).reduce(f64::max) else { return };
    let tracks: f64 = lanes.iter().map(|lane| lane::tracks(ruler, lane)).sum();
    let room = add_legend(ruler, room, tracks, setting, scene);
    scene.gutter = (room.size.x * 0.04).min(36.0);
    let left = scene.gutter + seat + GAP;

    // Stamps come and go, so the room for their labels depends on the clocks that they are taken from.
    let has_stamps = !ruler.stamps.is_empty() || lanes.iter().any(|lane| lane.doubt.is_some());
    let head =
        LINE * if has_stamps { ((room.size.y - LINE * (tracks + 1.0)) / LINE).floor().clamp(1.0, 2.0) } else { 0.0 };
    let track = ((room.size.y - head - LINE - FOOT) / tracks).clamp(0.0, TRACK);
    let whole = Rect { middle: room.middle, size: point(room.size.x, head + track * tracks + FOOT + LINE) };
    let plot =
        Rect::from_corner(whole.corner().plus(point(left, head)), point(room.size.x - left, track * tracks + FOOT));
    let scale = TimeScale::new(ruler, setting.past.times.as_ref(), plot);
    let stamps = ruler.stamps.iter().filter(|stamp| setting.shows(stamp.node) && scale.shows(stamp.at));
    let now = scale.x(ruler.now);
    let mut labels = Labels::new(plot);

    add_axis(ruler, &scale, setting, &mut labels, &mut scene.shapes);
    let (mut top, mut dots, mut layouts) = (plot.corner().y, Vec::new(), Vec::new());
    for lane in lanes {
        let rect =
            Rect::from_corner(point(plot.corner().x, top), point(plot.size.x, track * lane::tracks(ruler, lane)));
        // A smaller seat leaves room for the role, and for a halo.
        let height = (rect.size.y - ROLE - GAP).max(SMALL_SEAT).min(rect.size.y * 0.92);
        let size = point(seat, setting.seat_size(lane.node).y.min(height));
        let layout = LaneLayout { ruler, lane, rect, scale: &scale, setting };
        let y =
            if ruler.gauge.is_some() { rect.middle.y } else { layout.baseline().min(top + rect.size.y - size.y / 2.0) };
        let middle = point(plot.corner().x - GAP - seat / 2.0, y);
        scene.seat(lane.node, Rect { middle, size });
        // A partition is in force only at this moment, so it does not divide the past.
        scene.claim(lane.node, Rect::between(point(room.corner().x, top), rect.at(0.0, 1.0)));
        if let Some(role) = layout.role()
            && track >= size.y + ROLE
            && setting.tag(lane.node).is_none()
        {
            let spare = (track - size.y - ROLE - GAP).clamp(0.0, HALO);
            let below = middle.plus(point(0.0, size.y / 2.0 + spare + ROLE - 7.0));
            scene.shapes.push(Shape::text(role.to_owned(), below, Align::Middle, Font::Small, Colour::Muted));
        }
        for stamp in stamps.clone().filter(|it| it.node == lane.node) {
            // On a clock's track, the dot says that the stamp is read from it now.
            let is_read = lane.range().is_some_and(|(_, latest)| latest / 1_000_000 == stamp.at.0 as i64 / 1_000_000);
            dots.push((stamp, (is_read || lane.doubt.is_none()).then(|| layout.track(0).middle.y)));
        }
        top += rect.size.y;
        layouts.push(layout);
    }
    if ruler.gauge == Some(Gauge::Offset) {
        offsets::add(&layouts, &mut labels, scene);
    } else {
        // Arrows would hide the curves, so among those they go from seat to seat.
        if ruler.gauge.is_none() {
            arrivals::add_subject(&layouts, setting, &mut labels, scene);
        }
        for layout in &layouts {
            layout.add(&mut labels, &mut scene.shapes);
        }
        for message in &setting.past.arrivals {
            arrivals::add(message, &layouts, &mut labels, &mut scene.shapes);
        }
    }
    dots.shared_sort_by_key(|(stamp, _)| std::cmp::Reverse(stamp.at));
    for (nth, (stamp, dot)) in dots.iter().enumerate() {
        // The labels of two stamps point away from each other, so that neither stands above the other's line.
        let sides = if nth == 0 { [Align::Start, Align::End] } else { [Align::End, Align::Start] };
        add_stamp(stamp, (*dot, head, sides), &scale, setting, &mut labels, &mut scene.shapes);
    }
    // Curves show where the present is.
    if ruler.gauge.is_none() {
        scene.shapes.extend(labels.line_from(point(now, plot.corner().y), Pen::dashed(Colour::StrongLine, 1.0)));
    }
    scene.shapes.extend(labels.into_shapes());
}

/// Writes the legend at the bottom if the tracks can spare the room, and returns the room above.
fn add_legend(ruler: &Ruler, room: Rect, tracks: f64, setting: &Setting, scene: &mut Scene) -> Rect {
    let lines = Font::Small.wrapped(setting.lang.either(&ruler.legend), room.size.x, 2);
    let height = LEGEND_LINE * lines.len() as f64;
    if ruler.legend.en.is_empty() || room.size.y - height < LINE * (tracks + 1.0) {
        return room;
    }
    for (nth, line) in lines.into_iter().enumerate() {
        let at = room.at(0.5, 1.0).plus(point(0.0, LEGEND_LINE * (nth as f64 + 0.8) - height));
        scene.shapes.push(Shape::text(line, at, Align::Middle, Font::Small, Colour::Muted));
    }
    Rect::from_corner(room.corner(), room.size.minus(point(0.0, height)))
}

/// True time has its label on the axis, and hides the figures there.
fn add_axis(ruler: &Ruler, scale: &TimeScale, setting: &Setting, labels: &mut Labels, shapes: &mut Vec<Shape>) {
    let (plot, millis) = (scale.plot, ruler.now.0 / 1_000_000);
    let y = plot.at(0.0, 1.0).y + LINE / 2.0 + 1.0;
    let now = match ruler.lanes.iter().any(|lane| lane.doubt.is_some()) {
        true => told!("true time {millis}", "真实时间 {millis}"),
        false => told!("now", "现在"),
    };
    let now = Shape::text(setting.lang.pick(now), point(0.0, y), Align::Start, Font::SmallStrong, Colour::Text);
    labels.place_near(&now, scale.x(ruler.now), None);
    let foot = plot.at(0.0, 1.0);
    let tick = |x: f64, pen: Pen| Shape::line(point(x, foot.y - 4.0), point(x, foot.y + 3.0), pen);
    shapes.push(Shape::arrow(foot, plot.at(1.0, 1.0), Pen::solid(Colour::StrongLine, 1.0)));
    shapes.push(tick(scale.x(ruler.now), Pen::solid(Colour::Text, 2.0)));
    for (x, text) in scale.marks() {
        if labels.place(Shape::text(text, point(x, y), Align::Middle, Font::Small, Colour::Muted), None) {
            shapes.push(tick(x, Pen::solid(Colour::StrongLine, 1.0)));
        }
    }
}

/// A line through all lanes, perhaps with a dot at some height. Its label is a flag in the `head` pixels above the lanes.
fn add_stamp(
    stamp: &Stamp,
    (dot, head, sides): (Option<f64>, f64, [Align; 2]),
    scale: &TimeScale,
    setting: &Setting,
    labels: &mut Labels,
    shapes: &mut Vec<Shape>,
) {
    let (plot, x, value) = (scale.plot, scale.x(stamp.at), first_value(&stamp.label));
    let colour = value.map_or(Colour::Text, |value| Colour::Tone(tone(value)));
    let phrase = setting.phrase(&stamp.label, plot.size.x);
    let mut lines = (0..(head / LINE).round() as usize).map(|line| plot.corner().y - LINE * (line as f64 + 0.5));
    let placed = lines.find(|y| {
        let flag = |align| {
            let gap = if matches!(align, Align::Start) { 6.0 } else { -6.0 };
            Shape::phrase(phrase.clone(), point(x + gap, *y), align)
        };
        labels.place_any(&sides.map(flag), None) || labels.place_near(&flag(Align::Start), x, None)
    });
    let top = placed.map_or(plot.corner().y, |y| y - HEIGHT / 2.0);
    let pen = Pen { colour, width: 1.5, is_dashed: value.is_some_and(|value| !value.settled) };
    shapes.extend(labels.line_from(point(x, top), pen));
    shapes.extend(dot.map(|y| Shape::filled(Rect { middle: point(x, y), size: point(8.0, 8.0) }, 4.0, colour)));
}
