//! Finds the texts of a recording that cannot be read: those that are cut, lie on another, or are crossed or covered.
//!
//! A text is the box round its letters. A shape that was painted before it does no harm where a solid background lies between the
//! two. A halo is no such background: the line still shows between the letters.

use super::outline::{Outlined, SOLID, STEP};
use super::recording::{Form, Recording, Text};
use crate::geometry::{Point, Rect};
use crate::palette::Ink;
use std::fmt;

/// A line or a shape with less contrast to the picture's background is a tint or a grid, and a text can be read across it.
const FAINT: f64 = 1.3;
/// A line that comes nearer to a letter touches it, in pixels.
const CLEARANCE: f64 = 0.25;

/// Why a text cannot be read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Flaw {
    /// It ends in an ellipsis, or goes beyond the picture or its clip.
    Cut(String),
    /// It overlaps another text.
    OnText(String, String),
    /// A line goes through it.
    Crossed(String),
    /// A shape is painted over it.
    Covered(String),
}

impl fmt::Display for Flaw {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Flaw::Cut(text) => write!(out, "{text:?} is cut"),
            Flaw::OnText(text, other) => write!(out, "{text:?} lies on {other:?}"),
            Flaw::Crossed(text) => write!(out, "{text:?} is crossed by a line"),
            Flaw::Covered(text) => write!(out, "{text:?} is covered by a shape"),
        }
    }
}

impl Recording {
    /// Its texts, from back to front.
    pub fn texts(&self) -> impl Iterator<Item = &str> {
        self.shapes.iter().filter_map(|shape| if let Form::Text(it) = &shape.form { Some(&*it.text) } else { None })
    }

    /// The first flaw of each text, with the middle of that text.
    pub fn flaws(&self, background: &Ink) -> Vec<(Flaw, Point)> {
        let all: Vec<Outlined> = self.shapes.iter().map(Outlined::of).collect();
        let picture = Rect::from_corner(Point::default(), self.size);
        let mut found = Vec::new();
        for (place, it) in all.iter().enumerate() {
            let Form::Text(text) = &it.shape.form else { continue };
            let room = it.shape.clip.unwrap_or(picture);
            // A diagram scrolls, so it may have texts that are wholly outside.
            if it.shape.clip.is_some() && !room.overlaps(it.bounds) {
                continue;
            }
            let is_inside =
                |room: Rect| [0.0, 1.0].iter().all(|end| room.grown(0.5).contains(it.bounds.at(*end, *end)));
            let flaw = if is_shortened(&text.text) || !is_inside(room) || !is_inside(picture) {
                Some(Flaw::Cut(text.text.clone()))
            } else {
                disturbance(text, &all, place, background)
            };
            found.extend(flaw.map(|flaw| (flaw, it.bounds.middle)));
        }
        found
    }
}

/// An ellipsis by itself is a sign, and so is one after a space: it says that a request waits.
fn is_shortened(text: &str) -> bool {
    text.strip_suffix('…').is_some_and(|kept| !kept.is_empty() && !kept.ends_with(' '))
}

/// The first other shape that disturbs the text at `place`.
fn disturbance(text: &Text, all: &[Outlined], place: usize, background: &Ink) -> Option<Flaw> {
    let letters = all[place].bounds;
    let near: Vec<usize> = (0..all.len()).filter(|it| *it != place && all[*it].bounds.overlaps(letters)).collect();
    for &index in &near {
        let other = &all[index];
        let is_faint = background.mix(&other.shape.ink, other.shape.opacity).contrast(background) < FAINT;
        let shows = |at: &Point| {
            let mut between = near.iter().filter(|it| (index + 1..place).contains(it));
            other.shape.clip.is_none_or(|clip| clip.contains(*at)) && !between.any(|it| all[*it].hides(*at))
        };
        let name = || text.text.clone();
        let flaw = match &other.shape.form {
            // The later text reports the pair.
            Form::Text(below) if index < place => {
                let mut shared = points_in(letters).filter(|at| other.bounds.contains(*at));
                shared.any(|at| shows(&at)).then(|| Flaw::OnText(name(), below.text.clone()))
            }
            Form::Text(_) => None,
            Form::Stroke(stroke) if stroke.is_strike || (is_faint && index < place) => None,
            Form::Stroke(stroke) => {
                let reach = letters.grown(stroke.width / 2.0 + CLEARANCE);
                // The line's edge touches the letters there.
                let touched = |at: &Point| at.max(letters.corner()).min(letters.at(1.0, 1.0));
                other.points_within(reach).iter().any(|at| shows(&touched(at))).then(|| Flaw::Crossed(name()))
            }
            Form::Fill(_) => {
                let is_veil = other.shape.opacity < SOLID && is_faint;
                let covers = |at: &Point| other.encloses(*at) && shows(at);
                // An earlier fill is the text's background, unless its edge runs through the letters.
                let is_background = index < place && (is_faint || points_in(letters).all(|at| other.encloses(at)));
                (!is_veil && !is_background && points_in(letters).any(|at| covers(&at))).then(|| Flaw::Covered(name()))
            }
        };
        if flaw.is_some() {
            return flaw;
        }
    }
    None
}

/// A grid of points in a rectangle, a little away from its edge.
fn points_in(rect: Rect) -> impl Iterator<Item = Point> {
    let inner = rect.grown(-0.75);
    let columns = (inner.size.x / (2.0 * STEP)).ceil().max(1.0) as u32;
    let rows = 4;
    let at =
        move |column: u32, row: u32| inner.at(f64::from(column) / f64::from(columns), f64::from(row) / f64::from(rows));
    (0..=columns).flat_map(move |column| (0..=rows).map(move |row| at(column, row)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geometry::point;
    use crate::palette::Palette;
    use crate::surface::{Align, Surface};

    /// The flaws of the word "leader" at the point (20, 20), with something painted before and after it.
    fn flaws(before: impl Fn(&Surface, &Palette), after: impl Fn(&Surface, &Palette)) -> Vec<Flaw> {
        let ([palette, _], surface) = (Palette::of_site(), Surface::recorder((100.0, 50.0)));
        surface.begin();
        before(&surface, &palette);
        surface.text("leader", 20.0, 20.0, &palette.fonts.small, &palette.text, Align::Start);
        after(&surface, &palette);
        surface.take_recording().flaws(&palette.surface).into_iter().map(|(flaw, _)| flaw).collect()
    }
    fn nothing(_: &Surface, _: &Palette) {}
    fn line(surface: &Surface, palette: &Palette) {
        surface.begin_path();
        surface.add_line(30.0, 0.0, 40.0, 50.0);
        surface.stroke(&palette.line_strong, 1.0);
    }
    fn plate(surface: &Surface, palette: &Palette) {
        surface.rounded(16.0, 12.0, 50.0, 16.0, 3.0);
        surface.fill(&palette.surface);
    }
    fn write(text: &'static str, x: f64) -> impl Fn(&Surface, &Palette) {
        move |surface, palette| surface.text(text, x, 24.0, &palette.fonts.small, &palette.text, Align::Start)
    }

    #[test]
    fn each_kind_of_flaw_is_found() {
        let leader = || "leader".to_owned();
        assert_eq!(flaws(line, nothing), [Flaw::Crossed(leader())]);
        assert_eq!(flaws(nothing, line), [Flaw::Crossed(leader())]);
        assert_eq!(flaws(nothing, plate), [Flaw::Covered(leader())]);
        assert_eq!(flaws(write("n1", 50.0), nothing), [Flaw::OnText(leader(), "n1".to_owned())]);
        assert_eq!(flaws(write("follower", 70.0), nothing), [Flaw::Cut("follower".to_owned())]);
        assert_eq!(flaws(write("fo…", 70.0), nothing), [Flaw::Cut("fo…".to_owned())]);
        let dot = |surface: &Surface, palette: &Palette| {
            surface.disc(30.0, 20.0, 3.0);
            surface.fill(&palette.accent);
        };
        assert_eq!(flaws(dot, nothing), [Flaw::Covered(leader())]);
    }

    #[test]
    fn a_background_a_neighbour_and_a_strike_are_no_flaws() {
        let hidden_line = |surface: &Surface, palette: &Palette| {
            line(surface, palette);
            plate(surface, palette);
        };
        assert_eq!(flaws(hidden_line, write("n1", 58.0)), []);
        assert_eq!(
            flaws(nothing, |surface, palette| surface.strike_out(
                point(18.0, 24.0),
                point(60.0, 16.0),
                &palette.text,
                1.0
            )),
            []
        );
    }
}
