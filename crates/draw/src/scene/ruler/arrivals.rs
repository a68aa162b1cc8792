//! Draws messages as arrows from lane to lane, so that one sees which has overtaken another.

use super::labels::Labels;
use super::lane::{LaneLayout, between, hue};
use crate::geometry::{Point, point};
use crate::message_lane::Lane;
use crate::metrics::Font;
use crate::scene::shape::{Colour, Pen, Shape};
use crate::scene::{Scene, Setting};
use crate::surface::Align;
use netsplit_protocols::picture::Progress;
use netsplit_sim::card::{Words, words};
use netsplit_sim::trace::{Fate, MessageRow};
use netsplit_sim::{NodeId, Time, told};

/// An arrow that spans more of the scale is called delayed.
const LONG: f64 = 0.2;
const LOST: Words = words("lost", "丢失");

fn is_lost(message: &MessageRow, now: Time) -> bool {
    message.ends <= now && !matches!(message.fate, Fate::Delivered(_))
}

/// A message has the colour of its sender's latest bar. One that causes a warning or an alarm ends at that.
pub(super) fn add(message: &MessageRow, lanes: &[LaneLayout], labels: &mut Labels, shapes: &mut Vec<Shape>) {
    let lane = |node: NodeId| lanes.iter().find(|it| it.lane.node == node);
    let Some((from, to)) = lane(message.name.from).zip(lane(message.name.to)) else { return };
    // Arrows would hide the curves, so only a loss is marked.
    if from.ruler.gauge.is_some() {
        if is_lost(message, from.ruler.now) {
            let at = point(from.scale.x(message.ends), from.baseline());
            shapes.push(Shape::Lost { at });
            from.add_footnote(LOST, at.x, Colour::Danger, labels);
        }
        return;
    }
    let edge = if from.rect.middle.y < to.rect.middle.y { 1.0 } else { 0.0 };
    let start = point(to.scale.x_unclamped(message.sent), from.track(0).at(0.0, edge).y);
    let mut end = point(to.scale.x_unclamped(message.ends), to.track(1).at(0.0, 1.0 - edge).y);
    if let Some((bar, rect, _)) = to.verdict()
        && bar.from == message.ends
    {
        end = if start.x < rect.corner().x { rect.at(0.0, 0.7) } else { point(end.x, rect.at(0.0, 1.0 - edge).y) };
    }
    let tone = from.lane.bars.iter().rev().filter(|bar| bar.from <= message.sent).find_map(hue);
    let is_long = end.x.min(to.scale.x(to.ruler.now)) - start.x > LONG * to.scale.plot.size.x;
    let name = message.tag.name;
    let remark =
        if is_long { to.setting.lang.pick(told!("{name}, delayed", "{name}，被延迟")) } else { name.to_owned() };
    add_message(
        message,
        [start, end],
        Pen::solid(tone.map_or(Colour::Text, Colour::Tone), 3.0),
        Some(&remark),
        to,
        labels,
        shapes,
    );
}

/// Gives the messages of a note's subject their ways from lane to lane.
pub(super) fn add_subject(lanes: &[LaneLayout], setting: &Setting, scene: &mut Scene) {
    let lane = |node: NodeId| lanes.iter().find(|it| it.lane.node == node);
    for message in setting.subject.into_iter().flat_map(|subject| subject.messages()) {
        let row = &message.row;
        let Some((from, to)) = lane(row.name.from).zip(lane(row.name.to)) else { continue };
        let start = point(from.scale.x(row.sent), from.baseline());
        let end = point(to.scale.x(row.ends), to.baseline());
        let end = if message.progress == Progress::Lost { start.toward(end, 0.6) } else { end };
        scene.ways.push((message.id, Lane::straight(start, end)));
    }
}

/// Draws as much of its way as a message has come, with a remark below it. A lost one ends in a cross.
pub(super) fn add_message(
    message: &MessageRow,
    way: [Point; 2],
    pen: Pen,
    remark: Option<&str>,
    &LaneLayout { ruler, scale, setting, .. }: &LaneLayout,
    labels: &mut Labels,
    shapes: &mut Vec<Shape>,
) {
    let [start, end] = between(&way, scale.plot.corner().x, scale.x(ruler.now))[..] else { return };
    let word = |word: &str, at, align, ink| Shape::text(word.to_owned(), at, align, Font::Name, ink);
    if is_lost(message, ruler.now) {
        let end = start.toward(end, 0.6);
        shapes.push(Shape::line(start, end, pen));
        shapes.push(Shape::Lost { at: end });
        labels.place(word(setting.lang.of(LOST), end.plus(point(10.0, 0.0)), Align::Start, Colour::Danger), None);
        return;
    }
    shapes.push(Shape::arrow(start, end, pen));
    if let Some(remark) = remark.filter(|_| start.distance(end) > 60.0) {
        let beside = point(-4.0, 12.0_f64.copysign(end.y - start.y));
        let places = [0.55, 0.8].map(|share| start.toward(end, share).plus(beside));
        places.into_iter().any(|at| labels.place(word(remark, at, Align::End, pen.colour), None));
    }
}
