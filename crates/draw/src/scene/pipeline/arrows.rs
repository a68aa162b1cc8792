//! The arrows of a pipeline. They lie where messages travel.

use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::scene::Scene;
use crate::scene::setting::Setting;
use crate::scene::shape::{Colour, Pen, Shape};
use crate::surface::Align;
use netsplit_protocols::picture::{Emphasis, Pipeline, PipelineArrow};
use netsplit_sim::{Bilingual, NodeId};
use netsplit_teaching::lesson::Subject;

/// The distance that an arrow keeps from its nodes, in pixels.
const CLEAR: f64 = 4.0;
/// A shorter arrow has no label.
const SHORTEST: f64 = 56.0;

const PLAIN: Pen = Pen { colour: Colour::StrongLine, width: 1.25, is_dashed: false };
/// The way of the copies within a stage.
const COPIES: Pen = Pen { colour: Colour::Text, width: 2.25, is_dashed: false };

/// An arrow that is laid out: a quadratic Bézier curve.
struct Path<'a> {
    arrow: &'a PipelineArrow,
    start: Point,
    control: Point,
    end: Point,
    pen: Pen,
    is_severed: bool,
    is_in_stage: bool,
}

/// Call it last: the arrows go behind all other shapes, and their labels where room is left.
pub(super) fn lay_out(pipeline: &Pipeline, has_queues: bool, setting: &Setting, scene: &mut Scene) {
    let mut paths: Vec<Path> = pipeline.arrows.iter().filter_map(|arrow| Path::of(arrow, setting, scene)).collect();
    // At a note, a dashed arrow across a break would look like a message that is getting through.
    paths.retain(|path| setting.subject.is_none() || !path.is_severed);
    if let Some(subject) = setting.subject.filter(|it| !it.acts.is_empty()) {
        paths.retain(|path| path.stays_beside(subject, pipeline, has_queues));
        for path in paths.iter_mut().filter(|path| path.pen == COPIES) {
            path.pen = PLAIN;
        }
    }
    for &Path { arrow, start, control, end, pen, .. } in &paths {
        scene.links.push((arrow.from, arrow.to));
        scene.shapes.insert(0, Shape::Curve { start, control, end, pen, is_arrow: true });
    }
    let mut named: Vec<&str> = Vec::new();
    for path in paths.iter().filter(|path| !path.is_severed) {
        // Plain arrows with the same label share it.
        let text = setting.lang.either(&path.arrow.label);
        let is_spare = path.arrow.emphasis == Emphasis::Plain && (named.contains(&text) || path.pen.is_dashed);
        if text.is_empty() || is_spare {
            continue;
        }
        let colour = if path.arrow.emphasis == Emphasis::Plain { Colour::Muted } else { path.pen.colour };
        if scene.label_arrow([path.start, path.control, path.end], text, colour) {
            named.push(text);
        }
    }
}

/// The label of all arrows, if they are alike and lead from each of several nodes to each of the second stage.
pub(super) fn common_label<'a>(arrows: &'a [PipelineArrow], stages: &[Vec<NodeId>]) -> Option<&'a Bilingual> {
    let ([from, to], label) = (<&[_; 2]>::try_from(stages).ok()?, &arrows.first()?.label);
    let is_alike = |it: &PipelineArrow| {
        it.label == *label && it.emphasis == Emphasis::Plain && from.contains(&it.from) && to.contains(&it.to)
    };
    let is_complete = from.len() > 1 && arrows.len() == from.len() * to.len();
    (is_complete && !label.en.is_empty() && arrows.iter().all(is_alike)).then_some(label)
}

/// Frames two stages, and draws one arrow from frame to frame.
pub(super) fn between_frames(frames: [Rect; 2], label: &str, setting: &Setting, scene: &mut Scene) {
    let pen = Some(Pen::solid(Colour::StrongLine, 1.0));
    scene.shapes.extend(frames.map(|rect| Shape::Box { rect, corner: 12.0, fill: None, pen }));
    // The messages of a note need the room between the frames.
    if setting.subject.is_some_and(|subject| subject.messages().next().is_some()) {
        return;
    }
    let (start, end) = (frames[0].at(1.0, 0.5), frames[1].at(0.0, 0.5));
    scene.shapes.push(Shape::arrow(start, end, Pen::solid(Colour::Text, 2.25)));
    let lines = Font::Name.wrapped(label, end.x - start.x - 2.0 * CLEAR, 2);
    if end.x - start.x < SHORTEST || lines.iter().any(|line| line.ends_with('…')) {
        return;
    }
    for (nth, line) in lines.into_iter().rev().enumerate() {
        let at = start.toward(end, 0.5).minus(point(0.0, 18.0 * (nth + 1) as f64));
        scene.shapes.push(Shape::text(line, at, Align::Middle, Font::Name, Colour::Text));
    }
}

/// Where a straight way has left the labels of its node behind. A fifth of it always remains.
fn past_labels(start: Point, end: Point, scene: &Scene) -> Point {
    let mut backwards = (0..32).rev().map(|step| start.toward(end, f64::from(step) / 40.0));
    let own = || scene.labels().filter(|label| label.middle.distance(start) < label.middle.distance(end));
    backwards.find(|at| own().any(|label| label.grown(CLEAR).contains(*at))).unwrap_or(start)
}

impl<'a> Path<'a> {
    fn of(arrow: &'a PipelineArrow, setting: &Setting, scene: &Scene) -> Option<Path<'a>> {
        let (from, to) = scene.link_end(arrow.from).zip(scene.link_end(arrow.to)).filter(|_| arrow.from != arrow.to)?;
        let bend = scene.bend(arrow.from, arrow.to);
        let mut control = from.middle.control_toward(to.middle, bend);
        let (mut start, mut end) = (from.grown(CLEAR).edge_toward(control), to.grown(CLEAR).edge_toward(control));
        if bend == 0.0 {
            start = past_labels(start, end, scene);
            end = past_labels(end, start, scene);
            control = start.toward(end, 0.5);
        }
        let is_severed = setting.past.severed.contains(&(arrow.from, arrow.to));
        let is_in_stage = (from.middle.x - to.middle.x).abs() < 1.0;
        let pen = match arrow.emphasis {
            Emphasis::Alarm => Pen::dashed(Colour::Danger, 1.5),
            Emphasis::Warning => Pen::dashed(Colour::Warning, 1.5),
            _ if is_severed || setting.is_down(arrow.from) || setting.is_down(arrow.to) => {
                Pen::dashed(Colour::StrongLine, 1.25)
            }
            _ if is_in_stage => COPIES,
            _ => PLAIN,
        };
        Some(Path { arrow, start, control, end, pen, is_severed, is_in_stage })
    }

    /// Beside the acts of a note, most arrows would look like further messages. Those stay that show how the nodes are
    /// connected: in a chain, or through a balancer before their queues.
    fn stays_beside(&self, subject: &Subject, pipeline: &Pipeline, has_queues: bool) -> bool {
        let PipelineArrow { from, to, emphasis, .. } = *self.arrow;
        if subject.messages().any(|it| [(from, to), (to, from)].contains(&(it.row.name.from, it.row.name.to))) {
            return false;
        }
        let is_of_chain = self.is_in_stage && !pipeline.stations.iter().any(|it| it.leads);
        has_queues || is_of_chain || emphasis == Emphasis::Alarm
    }
}

impl Scene {
    /// Writes a label beside an arrow. False if every place would cover something.
    pub fn label_arrow(&mut self, [start, control, end]: [Point; 3], text: &str, colour: Colour) -> bool {
        let way = end.minus(start);
        let size = point(Font::Small.width(text), 14.0);
        if way.length() < SHORTEST || size.x > way.x.abs().max(SHORTEST + 8.0) {
            return false;
        }
        let across = way.unit().right();
        let apart = (across.x.abs() * size.x + across.y.abs() * size.y) / 2.0 + 2.0 * CLEAR;
        let taken = [self.obstacles(), self.arrows()].concat();
        for share in [0.5, 0.7, 0.3] {
            for side in [-apart, apart] {
                let rect = Rect { middle: start.along_curve(control, end, share).plus(across.times(side)), size };
                if rect.corner().x >= 0.0 && !taken.iter().any(|it| it.overlaps(rect)) {
                    self.shapes.push(Shape::text(text.to_owned(), rect.middle, Align::Middle, Font::Small, colour));
                    return true;
                }
            }
        }
        false
    }
}
