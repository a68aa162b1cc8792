//! The chart below a pipeline: requests as a line, successful answers as bars, and faults as bands behind them.

use super::between;
use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::scale::time_text;
use crate::scene::Scene;
use crate::scene::setting::Setting;
use crate::scene::shape::{Colour, Pen, Shape};
use crate::surface::Align;
use netsplit_analysis::picture::Throughput;
use netsplit_sim::card::words;
use netsplit_sim::{InterventionKind, Time, told};

/// The height of the legend, and of the labels below the axis, in pixels.
const STRIPS: (f64, f64) = (26.0, 14.0);

const REQUESTS: Pen = Pen { colour: Colour::Text, width: 1.75, is_dashed: false };
const GREEN: Colour = Colour::Tone(3);

pub(super) fn lay_out(room: Rect, setting: &Setting, scene: &mut Scene) {
    let chart = &setting.past.throughput;
    let plot = Rect::from_corner(room.below(STRIPS.0).corner(), room.size.minus(point(0.0, STRIPS.0 + STRIPS.1)));
    let intervals = chart.intervals.max(1);
    let length = chart.interval.0.max(1).saturating_mul(intervals as u64);
    let x = |time: Time| plot.at((time.0.saturating_sub(chart.from.0) as f64 / length as f64).min(1.0), 0.0).x;
    let mut labels = Vec::new();
    for (from, to, kind) in chart.faults.iter().filter(|(_, to, _)| *to > chart.from) {
        let band = between(plot, x(*from), x(*to));
        scene.shapes.push(Shape::filled(band, 0.0, Colour::PaleWarning));
        let name = match kind {
            InterventionKind::Crash => words("crash", "崩溃"),
            InterventionKind::Pause => words("pause", "暂停"),
            _ => words("partition", "分区"),
        };
        let name = setting.lang.of(name);
        scene.shapes.push(Shape::line(band.corner(), band.at(0.0, 1.0), Pen::solid(Colour::Warning, 2.0)));
        labels.push((name.to_owned(), band.corner().x + Font::Small.width(name) / 2.0, Colour::Warning));
    }
    labels.push((time_text(chart.from.0, 1), plot.corner().x, Colour::Muted));
    labels.push((time_text(chart.from.0.saturating_add(length), 1), plot.at(1.0, 0.0).x, Colour::Muted));
    for (text, x, colour) in labels {
        let half = Font::Small.width(&text) / 2.0;
        let at = point(x.max(plot.corner().x + half).min(plot.at(1.0, 0.0).x - half), room.at(0.0, 1.0).y - 5.0);
        let label = Shape::text(text, at, Align::Middle, Font::Small, colour);
        if label.label_rect().is_some_and(|rect| scene.is_free(rect)) {
            scene.shapes.push(label);
        }
    }

    let most = f64::from(chart.counts.iter().map(|(asked, answered)| *asked.max(answered)).fold(1, u32::max));
    let at = |place: f64, count: u32| plot.at(place / intervals as f64, 1.0 - 0.9 * f64::from(count) / most);
    for (nth, (_, answered)) in chart.counts.iter().enumerate() {
        let (corner, end) = (at(nth as f64 + 0.08, *answered), at(nth as f64 + 0.92, 0));
        scene.shapes.push(Shape::filled(Rect::from_corner(corner, end.minus(corner)), 0.0, GREEN));
    }
    let points: Vec<Point> =
        chart.counts.iter().enumerate().map(|(nth, (asked, _))| at(nth as f64 + 0.5, *asked)).collect();
    scene.shapes.extend(points.windows(2).map(|ends| Shape::line(ends[0], ends[1], REQUESTS)));
    scene.shapes.push(Shape::line(plot.at(0.0, 1.0), plot.at(1.0, 1.0), Pen::solid(Colour::StrongLine, 1.0)));
    legend(chart, room, setting, scene);
}

fn legend(chart: &Throughput, room: Rect, setting: &Setting, scene: &mut Scene) {
    // The rates are those of the last bar.
    let (asked, answered) = chart.counts.last().copied().unwrap_or_default();
    let rate = |count: u32| (f64::from(count) * 1e9 / chart.interval.0.max(1) as f64).round();
    let (asked, answered) = (rate(asked), rate(answered));
    let mut texts = [
        (told!("requests {asked}/s", "请求 {asked}/秒"), Colour::Text),
        (told!("answered in time {answered}/s", "及时响应 {answered}/秒"), Colour::Ok),
    ];
    // Nothing is measured yet, though the first requests may be in the queues.
    if chart.counts.iter().all(|(asked, _)| *asked == 0) {
        texts = [(told!("requests", "请求"), Colour::Text), (told!("answered in time", "及时响应"), Colour::Ok)];
    }
    let first = (room.size.x * 0.42).min(170.0);
    for ((text, colour), (left, width)) in texts.into_iter().zip([(0.0, first), (first, room.size.x - first)]) {
        let key = Rect { middle: room.corner().plus(point(left + 6.0, STRIPS.0 - 11.0)), size: point(12.0, 11.0) };
        scene.shapes.push(match colour {
            Colour::Ok => Shape::filled(key, 0.0, GREEN),
            _ => Shape::line(key.at(0.0, 0.5), key.at(1.0, 0.5), REQUESTS),
        });
        let text = Font::SmallStrong.shortened(setting.lang.either(&text), width - 20.0);
        scene.shapes.push(Shape::text(
            text,
            key.middle.plus(point(11.0, 0.0)),
            Align::Start,
            Font::SmallStrong,
            colour,
        ));
    }
}
