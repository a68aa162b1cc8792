//! What recorded shapes stand for, and where they are.

use super::outline::Outlined;
use super::recording::{Form, Recording};
use crate::geometry::{Point, Rect, point};
use netsplit_analysis::picture::Act;
use netsplit_sim::{MsgId, NodeId};

/// A larger fill is a background, and no sign or value. In pixels.
const LARGEST_SIGN: Point = point(130.0, 60.0);
/// A line is looked at in steps of so many pixels.
const LINE_STEP: f64 = 8.0;

/// What a shape stands for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Meaning {
    /// The name of a node.
    Node(NodeId),
    /// The word on the tag of a node that is marked as wrong.
    Wrong(NodeId),
    /// The line of a message's arrow.
    Line(MsgId),
    /// Its head, or the cross where it is lost.
    Tip(MsgId),
    /// The label of an act.
    Label(Act),
    /// The subject's row with this index.
    Row(usize),
    /// Its count with this index.
    Count(usize),
}

/// The places that a picture has taken.
#[derive(Default)]
pub(crate) struct Footprint {
    /// The boxes of its texts.
    pub words: Vec<Rect>,
    /// Those of its small filled shapes, such as values and the heads of arrows, and of its crosses and ticks.
    pub signs: Vec<Rect>,
    /// Points along its other lines.
    pub lines: Vec<Point>,
}

impl Recording {
    /// It does not depend on the colours, so both themes get the same layout from it.
    pub(crate) fn footprint(&self) -> Footprint {
        let mut footprint = Footprint::default();
        for it in self.shapes.iter().map(Outlined::of) {
            if matches!(it.shape.form, Form::Text(_)) {
                footprint.words.push(it.bounds);
            }
            // Like shapes share a path, so each part counts by itself.
            for part in &it.parts {
                let [least, most] = [Point::min, Point::max].map(|extreme| part.iter().copied().reduce(extreme));
                let bounds = Rect::between(least.unwrap_or_default(), most.unwrap_or_default());
                let is_within = |size: Point| bounds.size.x <= size.x && bounds.size.y <= size.y;
                match it.shape.form {
                    _ if it.shape.opacity < 0.5 => {}
                    Form::Fill(_) if is_within(LARGEST_SIGN) => footprint.signs.push(bounds),
                    Form::Stroke(_) if is_within(point(16.0, 16.0)) => footprint.signs.push(bounds),
                    Form::Stroke(_) => footprint.lines.extend(points_along(part)),
                    Form::Fill(_) | Form::Text(_) => {}
                }
            }
        }
        footprint
    }

    /// The box round all shapes that stand for something.
    pub(crate) fn bounds_of(&self, meaning: Meaning) -> Option<Rect> {
        let shapes = self.shapes.iter().filter(|shape| shape.meanings.contains(&meaning));
        shapes.map(|shape| Outlined::of(shape).bounds).reduce(Rect::union)
    }

    /// The texts that stand for something.
    pub fn texts_of(&self, meaning: Meaning) -> impl Iterator<Item = &str> {
        let shapes = self.shapes.iter().filter(move |shape| shape.meanings.contains(&meaning));
        shapes.filter_map(|shape| if let Form::Text(it) = &shape.form { Some(&*it.text) } else { None })
    }

    /// The share of the outlines that stand for something which is in the picture, and under no later shape. Nothing if there are none.
    pub(crate) fn share_in_view(&self, meaning: Meaning) -> Option<f64> {
        let (mut all, mut seen) = (0_u32, 0_u32);
        let picture = Rect::from_corner(Point::default(), self.size);
        for (place, shape) in self.shapes.iter().enumerate().filter(|(_, shape)| shape.meanings.contains(&meaning)) {
            let later: Vec<Outlined> = self.shapes[place + 1..].iter().map(Outlined::of).collect();
            for at in Outlined::of(shape).parts.iter().flat_map(|part| points_along(part)) {
                let is_covered = later.iter().any(|it| it.bounds.contains(at) && it.hides(at));
                all += 1;
                seen += u32::from(shape.clip.unwrap_or(picture).contains(at) && !is_covered);
            }
        }
        (all > 0).then(|| f64::from(seen) / f64::from(all))
    }
}

/// Points along straight lines through some corners.
fn points_along(corners: &[Point]) -> Vec<Point> {
    let mut points: Vec<Point> = Vec::new();
    for line in corners.windows(2) {
        // A line may begin far outside the picture.
        let steps = (line[0].distance(line[1]) / LINE_STEP).ceil().clamp(1.0, 400.0);
        points.extend((0..steps as u32).map(|step| line[0].toward(line[1], f64::from(step) / steps)));
    }
    points
}
