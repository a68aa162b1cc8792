//! The outlines of quorums, and the bridge along the lane of a node that is in two of them.

use super::lanes::Lanes;
use super::marks::Boxes;
use super::{Panel, write};
use crate::geometry::{Rect, point};
use crate::scene::Scene;
use crate::scene::setting::Setting;
use crate::scene::shape::{Colour, Pen, Shape};
use netsplit_protocols::picture::first_value;
use netsplit_sim::card::words;

/// The tones of a quorum whose round brings a value, and of one whose round looks for it.
const WRITING: usize = 1;
const READING: usize = 5;

/// Names the quorums, and returns their shapes, which belong behind the arrows. `boxes` are by panel.
pub(super) fn lay_out(
    panels: &[Panel],
    boxes: &[Boxes],
    lanes: &Lanes,
    room: Rect,
    setting: &Setting,
    scene: &mut Scene,
) -> Vec<Shape> {
    let mut shapes = Vec::new();
    let mut earlier = Vec::new();
    for (panel, boxes) in panels.iter().zip(boxes) {
        for (nth, column) in panel.round.columns.iter().enumerate() {
            let Some((name, members)) = &column.quorum else { continue };
            let tone = if first_value(&panel.round.title).is_some() { WRITING } else { READING };
            let mut places = Vec::new();
            // An outline must not take in a node that stands between two members.
            for neighbours in lanes.rows.split(|(node, _)| !members.contains(node)) {
                let Some(rect) = neighbours.iter().map(|(node, _)| boxes[&(*node, nth + 1)]).reduce(Rect::union) else {
                    continue;
                };
                let rect = rect.grown((0.1 * panel.width).min(0.25 * lanes.height));
                shapes.push(Shape::Box {
                    rect,
                    corner: 12.0,
                    fill: Some(Colour::PaleTone(tone)),
                    pen: Some(Pen::solid(Colour::Tone(tone), 2.0)),
                });
                for shift in [0.0, 20.0, 40.0] {
                    places.extend([
                        rect.at(0.5, 0.0).plus(point(shift, -10.0)),
                        rect.at(0.5, 1.0).plus(point(shift, 10.0)),
                    ]);
                }
            }
            write(setting.lang.of(*name), Colour::Tone(tone), places, room, scene);
            earlier.push((panel.round.number, panel.edge(nth + 1)));
            let Some((shared, number)) = &panel.round.overlap else { continue };
            let Some((_, left)) = earlier.iter().find(|(it, _)| it == number) else { continue };
            for (_, y) in lanes.rows.iter().filter(|(node, _)| !panel.is_faded && shared.contains(node)) {
                let (start, end) = (point(*left, *y), point(panel.edge(nth + 1), *y));
                shapes.push(Shape::line(start, end, Pen::solid(Colour::Text, 4.0)));
                let places = [0.5, 0.4, 0.3].map(|share| start.toward(end, share).plus(point(0.0, 14.0)));
                write(setting.lang.of(words("in both", "两组共有")), Colour::Text, places, room, scene);
            }
        }
    }
    shapes
}
