//! The arrows of a pipeline. They lie where messages travel.

use crate::draw::geometry::{Point, Rect, point};
use crate::draw::metrics::Font;
use crate::draw::scene::{Colour, Pen, Scene, Setting, Shape};
use crate::draw::surface::Align;
use netsplit_protocols::picture::{Arrow, Emphasis};

/// The distance that an arrow keeps from its nodes, in pixels.
const CLEAR: f64 = 4.0;

/// Call it last: the arrows go behind all other shapes, and their labels where room is left.
pub(super) fn lay_out(arrows: &[Arrow], setting: &Setting, scene: &mut Scene) {
    let (mut lines, mut named) = (Vec::new(), Vec::new());
    let is_severed = |arrow: &&Arrow| setting.past.severed.contains(&(arrow.from, arrow.to));
    // Severed arrows come first, so that no label hides a cross.
    let ordered = arrows.iter().filter(is_severed).chain(arrows.iter().filter(|arrow| !is_severed(arrow)));
    let mut crosses: Vec<Point> = Vec::new();
    for arrow in ordered.filter(|arrow| arrow.from != arrow.to) {
        let Some((from, to)) = scene.link_end(arrow.from).zip(scene.link_end(arrow.to)) else { continue };
        let right = to.middle.minus(from.middle).unit().right();
        let control = from.middle.toward(to.middle, 0.5).plus(right.times(scene.bend(arrow.from, arrow.to)));
        let (start, end) = (from.grown(CLEAR).edge_toward(control), to.grown(CLEAR).edge_toward(control));
        let at = |share: f64| start.toward(control, share).toward(control.toward(end, share), share);
        let is_severed = is_severed(&arrow);
        let pen = match arrow.emphasis {
            Emphasis::Alarm => Pen::dashed(Colour::Danger, 1.5),
            Emphasis::Warning => Pen::dashed(Colour::Warning, 1.5),
            _ if is_severed || setting.is_down(arrow.to) => Pen::dashed(Colour::StrongLine, 1.25),
            _ => Pen::solid(Colour::StrongLine, 1.75),
        };
        lines.push(Shape::Curve { start, control, end, pen, is_arrow: true });
        if is_severed {
            crosses.push(at(0.5));
            continue;
        }
        // Plain arrows with the same label share it.
        let text = setting.lang.either(&arrow.label);
        if text.is_empty()
            || (arrow.emphasis == Emphasis::Plain && (named.contains(&text) || setting.is_down(arrow.to)))
        {
            continue;
        }
        let colour = if arrow.emphasis == Emphasis::Plain { Colour::Muted } else { pen.colour };
        let label = |share| Shape::text(text.to_owned(), at(share), Align::Middle, Font::Small, colour);
        let is_free = |rect: &Rect| scene.is_free(*rect) && !crosses.iter().any(|at| rect.grown(6.0).contains(*at));
        let free = |label: Shape| Some((label.label_rect().map(|it| it.grown(2.0)).filter(is_free)?, label));
        let is_long = start.distance(end) >= 56.0 && Font::Small.width(text) <= (end.x - start.x).abs().max(64.0);
        if let Some((ground, label)) = [0.5, 0.7, 0.3].map(label).into_iter().find_map(free).filter(|_| is_long) {
            scene.shapes.extend([Shape::filled(ground, 4.0, Colour::Surface), label]);
            named.push(text);
        }
    }
    lines.extend(crosses.into_iter().flat_map(cross));
    lines.append(&mut scene.shapes);
    scene.shapes = lines;
}

fn cross(at: Point) -> [Shape; 2] {
    [point(5.0, 5.0), point(5.0, -5.0)]
        .map(|arm| Shape::line(at.minus(arm), at.plus(arm), Pen::solid(Colour::Danger, 2.25)))
}
