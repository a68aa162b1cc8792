//! The place that a recorded shape takes.

use super::recording::{Form, Segment, Shape, Text};
use crate::geometry::{Point, Rect, point};

/// A fill of this opacity hides what lies below it.
pub(super) const SOLID: f64 = 0.85;
/// Paths are looked at in steps of so many pixels.
pub(super) const STEP: f64 = 1.0;

/// A shape with its path as straight lines.
pub(super) struct Outlined<'a> {
    pub shape: &'a Shape,
    /// A list of corners for each part of the path.
    pub parts: Vec<Vec<Point>>,
    pub bounds: Rect,
}

/// The box round a text's letters. The shares of the font's size are Inter's, and those of usual Chinese fonts.
fn letters_of(text: &Text) -> Rect {
    let is_chinese = text.text.chars().any(|letter| letter >= '\u{2e80}');
    let has_descenders = text.text.contains(['g', 'j', 'p', 'q', 'y', '(', ')']);
    let above = if is_chinese { 0.82 } else { 0.73 };
    let below = match (has_descenders, is_chinese) {
        (true, _) => 0.18,
        (false, true) => 0.08,
        (false, false) => 0.0,
    };
    // Letters leave a little room at their sides.
    let side = 0.04 * text.size;
    Rect::between(
        text.start.plus(point(side, -above * text.size)),
        text.start.plus(point(text.width - side, below * text.size)),
    )
}

impl<'a> Outlined<'a> {
    pub fn of(shape: &'a Shape) -> Outlined<'a> {
        let (parts, width) = match &shape.form {
            Form::Text(text) => return Outlined { shape, parts: Vec::new(), bounds: letters_of(text) },
            Form::Fill(path) => (flattened(path), 0.0),
            Form::Stroke(stroke) => (flattened(&stroke.path), stroke.width),
        };
        let corners = || parts.iter().flatten().copied();
        let [least, most] = [Point::min, Point::max].map(|extreme| corners().reduce(extreme).unwrap_or_default());
        Outlined { shape, bounds: Rect::between(least, most).grown(width / 2.0), parts }
    }

    /// Whether a point is inside, by the nonzero rule.
    pub fn encloses(&self, at: Point) -> bool {
        let mut winding = 0;
        for part in &self.parts {
            for (start, end) in part.iter().zip(part.iter().cycle().skip(1)) {
                if (start.y <= at.y) != (end.y <= at.y)
                    && at.x < start.toward(*end, (at.y - start.y) / (end.y - start.y)).x
                {
                    winding += if end.y > start.y { 1 } else { -1 };
                }
            }
        }
        winding != 0
    }

    pub fn hides(&self, at: Point) -> bool {
        matches!(self.shape.form, Form::Fill(_)) && self.shape.opacity >= SOLID && self.encloses(at)
    }

    /// The points of its path that lie in a rectangle.
    pub fn points_within(&self, rect: Rect) -> Vec<Point> {
        let mut found = Vec::new();
        for line in self.parts.iter().flat_map(|part| part.windows(2)) {
            let (start, end) = (line[0], line[1]);
            if Rect::between(start.min(end), start.max(end)).grown(0.1).overlaps(rect) {
                let steps = (start.distance(end) / STEP).ceil().max(1.0);
                let along = (0..=steps as u32).map(|step| start.toward(end, f64::from(step) / steps));
                found.extend(along.filter(|at| rect.contains(*at)));
            }
        }
        found
    }
}

fn flattened(path: &[Segment]) -> Vec<Vec<Point>> {
    let mut parts: Vec<Vec<Point>> = Vec::new();
    for segment in path {
        if let Segment::Move(at) = segment {
            parts.push(vec![*at]);
        }
        let Some(part) = parts.last_mut() else { continue };
        let start = part[part.len() - 1];
        let shares = |end: Point| {
            let count = (start.distance(end) / 12.0).clamp(3.0, 24.0) as u32;
            (1..=count).map(move |nth| f64::from(nth) / f64::from(count))
        };
        match *segment {
            Segment::Move(_) => {}
            Segment::Line(end) => part.push(end),
            Segment::Close => part.push(part[0]),
            Segment::Curve { control, end } => part.extend(shares(end).map(|it| start.along_curve(control, end, it))),
            Segment::Cubic { first, second, end } => part.extend(
                shares(end)
                    .map(|it| start.along_curve(first, second, it).toward(first.along_curve(second, end, it), it)),
            ),
            Segment::Arc { middle, end, .. } => {
                let on_circle = |share| start.toward(end, share).minus(middle).unit().times(middle.distance(end));
                part.extend(shares(end).map(|share| middle.plus(on_circle(share))));
            }
        }
    }
    parts
}
