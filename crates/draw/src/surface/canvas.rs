//! What a browser supplies to paint on.

use crate::geometry::Point;
use crate::palette::Ink;
use std::any::Any;

/// A canvas with its 2D context. Names in backticks are those of the HTML standard.
pub trait Canvas: Any {
    /// Its width and height in the page, in CSS pixels, and the screen's pixels for each of them.
    fn size_on_screen(&self) -> ((f64, f64), f64);
    /// Gives it so many pixels of its own.
    fn resize(&self, width: u32, height: u32);
    /// Empties it, and resets the style: opaque, with butt caps, round joins, and texts at their vertical middle.
    fn clear(&self, width: f64, height: f64);
    /// Fills it from its corner.
    fn fill_background(&self, width: f64, height: f64, ink: &Ink);
    /// `setTransform(along, across, across, along, origin.x, origin.y)`.
    fn set_transform(&self, along: f64, across: f64, origin: Point);
    /// `save`, then `clip`.
    fn clip(&self);
    /// `restore`.
    fn end_clip(&self);
    /// `beginPath`.
    fn begin_path(&self);
    /// `moveTo`.
    fn move_to(&self, x: f64, y: f64);
    /// `lineTo`.
    fn line_to(&self, x: f64, y: f64);
    /// `quadraticCurveTo`.
    fn curve_to(&self, control: Point, end: Point);
    /// `bezierCurveTo`.
    fn cubic_to(&self, first: Point, second: Point, end: Point);
    /// `arcTo`.
    fn round_corner(&self, corner: Point, next: Point, radius: f64);
    /// `arc`, clockwise.
    fn arc(&self, middle: Point, radius: f64, from: f64, to: f64);
    /// `rect`.
    fn rect(&self, x: f64, y: f64, width: f64, height: f64);
    /// `closePath`.
    fn close_path(&self);
    /// Fills the path.
    fn fill(&self, ink: &Ink);
    /// Strokes the path.
    fn stroke(&self, ink: &Ink, width: f64);
    /// `setLineDash`.
    fn set_dashes(&self, lengths: &[f64]);
    /// `lineDashOffset`.
    fn shift_dashes(&self, by: f64);
    /// `globalAlpha`.
    fn set_opacity(&self, alpha: f64);
    /// Writes a text in a CSS font. A halo is a line of this colour and width round its letters.
    fn text(&self, text: &str, at: Point, font: &str, ink: &Ink, halo: Option<(&Ink, f64)>);
    /// The width of a text in a CSS font.
    fn width_of(&self, text: &str, font: &str) -> f64;
}
