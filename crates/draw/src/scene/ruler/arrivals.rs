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
/// A tick that takes more of the scale to come is shown ahead.
const SLOW: f64 = 0.08;
const LOST: Words = words("lost", "丢失");

fn is_lost(message: &MessageRow, now: Time) -> bool {
    message.ends <= now && !matches!(message.fate, Fate::Delivered(_))
}

/// From lane to lane. Its start may lie before the scale.
fn way(message: &MessageRow, lanes: &[LaneLayout]) -> Option<[Point; 2]> {
    let lane = |node: NodeId| lanes.iter().find(|it| it.lane.node == node);
    let (from, to) = lane(message.name.from).zip(lane(message.name.to))?;
    let edge = if from.rect.middle.y < to.rect.middle.y { 1.0 } else { 0.0 };
    let start = point(to.scale.x_unclamped(message.sent), from.moment(message.sent).at(0.0, edge).y);
    let end = point(to.scale.x_unclamped(message.ends), to.moment(message.ends).at(0.0, 1.0 - edge).y);
    Some([start, end])
}

/// A message has the colour of its sender's latest bar.
pub(super) fn add(message: &MessageRow, lanes: &[LaneLayout], labels: &mut Labels, shapes: &mut Vec<Shape>) {
    let from = lanes.iter().find(|it| it.lane.node == message.name.from);
    let Some((from, [start, end])) = from.zip(way(message, lanes)) else { return };
    // Arrows would hide the curves.
    if from.ruler.gauge.is_some() {
        return add_tick(message, from, labels, shapes);
    }
    let tone = from.lane.bars.iter().rev().filter(|bar| bar.from <= message.sent).find_map(hue);
    let is_long = end.x.min(from.scale.x(from.ruler.now)) - start.x > LONG * from.scale.plot.size.x;
    let name = message.tag.name;
    let remark =
        if is_long { from.setting.lang.pick(told!("{name}, delayed", "{name}，被延迟")) } else { name.to_owned() };
    let pen = Pen::solid(tone.map_or(Colour::Text, Colour::Tone), 1.75);
    add_message(message, [start, end], pen, Some(&remark), from, labels, shapes);
}

/// Marks a message that is no plain tick of its sender's lane: one that is lost, overtaken, or long on its way.
fn add_tick(message: &MessageRow, lane: &LaneLayout, labels: &mut Labels, shapes: &mut Vec<Shape>) {
    let (scale, now) = (lane.scale, lane.ruler.now);
    let (x, others) = (scale.x(message.ends), &lane.setting.past.arrivals);
    let overtakes = |it: &MessageRow| {
        it.name.from == message.name.from && it.sent > message.sent && it.ends < message.ends && !is_lost(it, now)
    };
    let is_slow = x - scale.x_unclamped(message.sent) > SLOW * scale.plot.size.x;
    let dot = |fill, pen| Shape::Box { rect: lane.tick(x), corner: 9.0, fill: Some(fill), pen: Some(pen) };
    if !scale.shows(message.ends) {
        return;
    }
    if is_lost(message, now) {
        shapes.push(Shape::Lost { at: lane.tick(x).middle });
        lane.add_footnote(LOST, x, Colour::Danger, labels);
    } else if message.ends > now && is_slow {
        shapes.push(dot(Colour::Surface, Pen::solid(Colour::Text, 1.25)));
        lane.add_footnote(words("on its way", "在途中"), x, Colour::Muted, labels);
    } else if message.ends <= now && others.iter().any(overtakes) {
        shapes.push(dot(Colour::Line, Pen::solid(Colour::StrongLine, 1.25)));
        lane.add_footnote(words("overtaken", "被超过"), x, Colour::Muted, labels);
    }
}

/// Gives the messages of a note's subject their ways from lane to lane, and its other acts their moments.
pub(super) fn add_subject(lanes: &[LaneLayout], setting: &Setting, labels: &mut Labels, scene: &mut Scene) {
    let Some(plot) = lanes.first().map(|lane| lane.scale.plot) else { return };
    for message in setting.subject.into_iter().flat_map(|subject| subject.messages()) {
        let Some(way) = way(&message.row, lanes) else { continue };
        // However early it was sent, and however late it will arrive, it is drawn whole.
        let [start, end] = way.map(|at| point(at.x.clamp(plot.corner().x, plot.at(1.0, 0.0).x), at.y));
        let end = if message.progress == Progress::Lost { start.toward(end, 0.6) } else { end };
        labels.avoid([start, end]);
        scene.ways.push((message.id, Lane::straight(start, end)));
    }
    for (event, node, time) in &setting.past.marks {
        let lane = lanes.iter().find(|it| it.lane.node == *node && it.scale.shows(*time));
        scene.events.extend(lane.map(|lane| (*event, lane.moment(*time).grown(1.0))));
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
