//! The plain shapes that a scene is made of.

use crate::geometry::{Point, Rect, point};
use crate::metrics::Font;
use crate::phrase::{HEIGHT, Phrase};
use crate::surface::Align;

/// A colour of the theme.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Colour {
    Text,
    Muted,
    /// The ground of the picture, and text on a strong colour.
    Surface,
    /// A sunken ground.
    Well,
    /// The background of a row on a sunken ground.
    Raised,
    /// A hairline.
    Line,
    /// A line that carries meaning.
    StrongLine,
    Accent,
    /// The green of a yes.
    Ok,
    /// The colour of a value, by its [tone](netsplit_analysis::picture::tone). As a fill it is light: see [`Colour::text`].
    Tone(usize),
    /// Text on the fill of a tone.
    OnTone,
    /// A tone, pale enough for text to stand on.
    PaleTone(usize),
    Danger,
    Warning,
    /// The same as `Warning`, pale enough for text to stand on.
    PaleWarning,
}

impl Colour {
    /// The colour of text on this fill.
    pub fn text(self) -> Colour {
        match self {
            Colour::Tone(_) | Colour::Warning => Colour::OnTone,
            Colour::Surface | Colour::Well | Colour::Raised | Colour::Line => Colour::Text,
            Colour::PaleTone(_) | Colour::PaleWarning => Colour::Text,
            _ => Colour::Surface,
        }
    }
}

/// How a line is drawn.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Pen {
    pub colour: Colour,
    /// In pixels.
    pub width: f64,
    /// Dashes mean that something is not settled.
    pub is_dashed: bool,
}

impl Pen {
    /// The line after the last committed entry of logs.
    pub const COMMITTED: Pen = Pen { colour: Colour::Ok, width: 2.0, is_dashed: false };

    pub fn solid(colour: Colour, width: f64) -> Pen {
        Pen { colour, width, is_dashed: false }
    }
    pub fn dashed(colour: Colour, width: f64) -> Pen {
        Pen { colour, width, is_dashed: true }
    }
}

/// One thing to paint. Places are in the picture's pixels.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Shape {
    /// A rectangle with corners of this radius. A large radius makes a disc.
    Box { rect: Rect, corner: f64, fill: Option<Colour>, pen: Option<Pen> },
    /// A quadratic Bézier curve, perhaps with an arrow's head at its end.
    Curve { start: Point, control: Point, end: Point, pen: Pen, is_arrow: bool },
    /// A line through a text that no longer holds.
    Strike { start: Point, end: Point, colour: Colour },
    /// Straight lines through points. A fill closes them.
    Path { points: Vec<Point>, fill: Option<Colour>, pen: Option<Pen> },
    /// A part of a circle, clockwise. Angles are in radians, from the right.
    Arc { middle: Point, radius: f64, from: f64, to: f64, pen: Pen },
    /// Words, with the middle of their left end at `at`.
    Text { text: String, at: Point, font: Font, colour: Colour },
    /// Items, with the middle of their left end at `at`.
    Phrase { phrase: Phrase, at: Point },
    /// The box of a value.
    Value { rect: Rect, tone: usize, is_settled: bool },
    /// The cross where a message is lost.
    Lost { at: Point },
    /// The crown of a leader.
    Crown { at: Point, colour: Colour },
    /// The small symbol of a client.
    Person { at: Point },
}

impl Shape {
    /// A filled rectangle with round corners.
    pub fn filled(rect: Rect, corner: f64, fill: Colour) -> Shape {
        Shape::Box { rect, corner, fill: Some(fill), pen: None }
    }
    /// A straight line.
    pub fn line(start: Point, end: Point, pen: Pen) -> Shape {
        Shape::Curve { start, control: start.toward(end, 0.5), end, pen, is_arrow: false }
    }
    /// A straight arrow.
    pub fn arrow(start: Point, end: Point, pen: Pen) -> Shape {
        Shape::Curve { start, control: start.toward(end, 0.5), end, pen, is_arrow: true }
    }
    /// Words beside a point.
    pub fn text(text: String, at: Point, align: Align, font: Font, colour: Colour) -> Shape {
        Shape::Text { at: left_end(at, font.width(&text), align), text, font, colour }
    }
    /// Items beside a point.
    pub fn phrase(phrase: Phrase, at: Point, align: Align) -> Shape {
        Shape::Phrase { at: left_end(at, phrase.width, align), phrase }
    }

    /// Whether it is there to be read, or is the plain ground of something that is.
    pub fn is_label(&self) -> bool {
        let is_ground = matches!(self, Shape::Box { fill: Some(Colour::Surface), pen: None, .. });
        is_ground
            || matches!(self, Shape::Text { .. } | Shape::Phrase { .. } | Shape::Crown { .. } | Shape::Strike { .. })
    }
    /// Its box, if it is there to be read.
    pub fn label_rect(&self) -> Option<Rect> {
        let (at, size) = match self {
            Shape::Text { text, at, font, .. } => (at, point(font.width(text), 14.0)),
            Shape::Phrase { phrase, at } => (at, point(phrase.width, HEIGHT)),
            _ => return None,
        };
        (size.x > 0.0).then(|| Rect { middle: at.plus(point(size.x / 2.0, 0.0)), size })
    }
}

fn left_end(at: Point, width: f64, align: Align) -> Point {
    match align {
        Align::Start => at,
        Align::Middle => at.minus(point(width / 2.0, 0.0)),
        Align::End => at.minus(point(width, 0.0)),
    }
}
