//! Records what is painted as a list of shapes. Its calls mean what those of a canvas do.

use super::Meaning;
use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::palette::Ink;
use std::f64::consts::{PI, TAU};

/// Inter's baseline lies so far below the middle of its em box, as a share of the font's size.
const BASELINE: f64 = 0.3;

/// A picture as shapes, from back to front. All lengths are in its CSS pixels.
pub struct Recording {
    /// Its width and height.
    pub size: Point,
    pub(super) shapes: Vec<Shape>,
}

pub(super) struct Shape {
    pub form: Form,
    pub ink: Ink,
    pub opacity: f64,
    /// Nothing of it shows outside this rectangle.
    pub clip: Option<Rect>,
    /// What it stands for.
    pub meanings: Vec<Meaning>,
}

pub(super) enum Form {
    Fill(Vec<Segment>),
    Stroke(Stroke),
    Text(Text),
}

pub(super) struct Stroke {
    pub path: Vec<Segment>,
    pub width: f64,
    pub dashes: Vec<f64>,
    /// Whether it strikes a text out.
    pub is_strike: bool,
}

pub(super) struct Text {
    pub text: String,
    /// The left end of its baseline.
    pub start: Point,
    pub width: f64,
    /// The font's size.
    pub size: f64,
    pub is_bold: bool,
    pub halo: Option<Ink>,
}

/// A piece of a path, which begins where the one before it ends.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Segment {
    Move(Point),
    Line(Point),
    Curve {
        control: Point,
        end: Point,
    },
    Cubic {
        first: Point,
        second: Point,
        end: Point,
    },
    /// Less than half a circle.
    Arc {
        middle: Point,
        end: Point,
        is_clockwise: bool,
    },
    Close,
}

/// Where the painters' coordinates lie in the picture.
#[derive(Clone, Copy)]
pub(super) struct Transform {
    pub scale: f64,
    pub origin: Point,
    /// Whether x and y change places.
    pub is_turned: bool,
}

impl Transform {
    fn apply(self, at: Point) -> Point {
        let at = if self.is_turned { point(at.y, at.x) } else { at };
        self.origin.plus(at.times(self.scale))
    }
}

/// The settings that last from one shape to the next.
#[derive(Clone)]
pub(super) struct Style {
    pub transform: Transform,
    pub opacity: f64,
    pub dashes: Vec<f64>,
    clip: Option<Rect>,
}

impl Default for Style {
    fn default() -> Style {
        let transform = Transform { scale: 1.0, origin: Point::default(), is_turned: false };
        Style { transform, opacity: 1.0, dashes: Vec::new(), clip: None }
    }
}

#[derive(Default)]
pub(super) struct Recorder {
    pub shapes: Vec<Shape>,
    pub style: Style,
    /// What the next shapes stand for.
    pub meanings: Vec<Meaning>,
    /// The style to return to after a clip.
    saved: Vec<Style>,
    path: Vec<Segment>,
    /// Where the path ends, in the painter's coordinates.
    end: Option<Point>,
}

impl Recorder {
    fn place(&self, at: Point) -> Point {
        self.style.transform.apply(at)
    }
    fn push(&mut self, segment: Segment, end: Point) {
        // A canvas ignores a point that is not a number, too.
        if end.x.is_finite() && end.y.is_finite() {
            self.path.push(segment);
            self.end = Some(end);
        }
    }

    pub fn begin_path(&mut self) {
        self.path.clear();
        self.end = None;
    }
    pub fn move_to(&mut self, at: Point) {
        self.push(Segment::Move(self.place(at)), at);
    }
    pub fn line_to(&mut self, at: Point) {
        match self.end {
            None => self.move_to(at),
            Some(end) if end.distance(at) < 0.01 => {}
            Some(_) => self.push(Segment::Line(self.place(at)), at),
        }
    }
    pub fn curve_to(&mut self, control: Point, end: Point) {
        self.push(Segment::Curve { control: self.place(control), end: self.place(end) }, end);
    }
    pub fn cubic_to(&mut self, first: Point, second: Point, end: Point) {
        self.push(Segment::Cubic { first: self.place(first), second: self.place(second), end: self.place(end) }, end);
    }
    pub fn close_path(&mut self) {
        if self.end.is_some() {
            self.path.push(Segment::Close);
        }
    }
    pub fn rect(&mut self, rect: Rect) {
        self.move_to(rect.corner());
        for (x, y) in [(1.0, 0.0), (1.0, 1.0), (0.0, 1.0)] {
            self.line_to(rect.at(x, y));
        }
        self.close_path();
    }

    /// Clockwise, with angles in radians from the right.
    pub fn arc(&mut self, middle: Point, radius: f64, from: f64, to: f64) {
        let sweep = if to - from >= TAU { TAU } else { (to - from).rem_euclid(TAU) };
        let on_circle = |angle: f64| middle.plus(point(angle.cos(), angle.sin()).times(radius));
        self.line_to(on_circle(from));
        // SVG finds an arc's middle from its ends, which for half a circle suffers from rounding.
        let pieces = (sweep / (0.7 * PI)).ceil();
        for piece in 1..=pieces as u32 {
            self.short_arc(middle, on_circle(from + sweep * f64::from(piece) / pieces), true);
        }
    }
    pub fn round_corner(&mut self, corner: Point, next: Point, radius: f64) {
        let back = self.end.unwrap_or(corner).minus(corner).unit();
        let on = next.minus(corner).unit();
        if radius <= 0.0 || back.cross(on).abs() < 1e-6 {
            return self.line_to(corner);
        }
        let half_angle = back.dot(on).acos() / 2.0;
        let reach = radius / half_angle.tan();
        self.line_to(corner.plus(back.times(reach)));
        let middle = corner.plus(back.plus(on).unit().times(radius / half_angle.sin()));
        self.short_arc(middle, corner.plus(on.times(reach)), back.cross(on) < 0.0);
    }
    fn short_arc(&mut self, middle: Point, end: Point, is_clockwise: bool) {
        // Turning the picture mirrors it.
        let is_clockwise = is_clockwise != self.style.transform.is_turned;
        self.push(Segment::Arc { middle: self.place(middle), end: self.place(end), is_clockwise }, end);
    }

    pub fn clip(&mut self, rect: Rect) {
        self.saved.push(self.style.clone());
        self.style.clip = Some(Rect::between(self.place(rect.corner()), self.place(rect.at(1.0, 1.0))));
    }
    pub fn end_clip(&mut self) {
        self.style = self.saved.pop().unwrap_or_default();
    }

    fn add(&mut self, form: Form, ink: &Ink) {
        let is_empty = match &form {
            Form::Fill(path) | Form::Stroke(Stroke { path, .. }) => path.len() < 2,
            Form::Text(text) => text.text.trim().is_empty(),
        };
        if !is_empty && self.style.opacity > 0.0 {
            let Style { opacity, clip, .. } = self.style;
            self.shapes.push(Shape { form, ink: ink.clone(), opacity, clip, meanings: self.meanings.clone() });
        }
    }
    pub fn fill(&mut self, ink: &Ink) {
        self.add(Form::Fill(self.path.clone()), ink);
    }
    pub fn stroke(&mut self, ink: &Ink, width: f64) {
        let scale = self.style.transform.scale;
        let dashes = self.style.dashes.iter().map(|length| length * scale).collect();
        self.add(Form::Stroke(Stroke { path: self.path.clone(), width: width * scale, dashes, is_strike: false }), ink);
    }
    pub fn mark_as_strike(&mut self) {
        if let Some(Shape { form: Form::Stroke(stroke), .. }) = self.shapes.last_mut() {
            stroke.is_strike = true;
        }
    }
    /// `at` is the middle of its left end.
    pub fn text(&mut self, text: &str, at: Point, font: Font, ink: &Ink, halo: Option<&Ink>) {
        let scale = self.style.transform.scale;
        let text = Text {
            text: text.to_owned(),
            start: self.place(at.plus(point(0.0, BASELINE * font.size()))),
            width: font.exact_width(text) * scale,
            size: font.size() * scale,
            is_bold: font.is_bold(),
            halo: halo.cloned(),
        };
        self.add(Form::Text(text), ink);
    }
}
