//! Paints the mark on a node that a lesson or the story of a failure says is wrong.

use super::geometry::{Point, Rect, point};
use super::metrics::Font;
use super::surface::Align;
use super::{Palette, Surface, signs};

/// The size of the tag with this word.
pub(super) fn size(word: &str) -> Point {
    point(Font::SmallStrong.width(word) + 29.0, 18.0)
}

/// The place of a tag in a picture of this `height`: on the node's lower edge, or beside it where that `is_free`.
pub(super) fn place(node: Rect, word: &str, height: f64, is_free: &dyn Fn(Rect) -> bool) -> Rect {
    let size = size(word);
    let corner = node.at(1.0, 1.0);
    // A node at the lower edge of the picture has its tag on top.
    let y = if corner.y + size.y <= height { corner.y + 10.0 } else { (node.corner().y - 10.0).max(size.y / 2.0) };
    let tag = Rect { middle: point((corner.x - size.x / 2.0 - 6.0).max(node.middle.x).max(size.x / 2.0), y), size };
    let apart = point((size.x - node.size.x) / 2.0, (node.size.y + size.y) / 2.0 + 2.0);
    let places = [(0.0, -1.0), (1.0, -1.0), (-1.0, -1.0), (0.0, 1.0), (1.0, 1.0), (-1.0, 1.0)];
    let places = places.map(|(x, y)| Rect { middle: node.middle.plus(point(x * apart.x, y * apart.y)), size });
    places.into_iter().find(|it| it.corner().x.min(it.corner().y) >= 0.0 && is_free(*it)).unwrap_or(tag)
}

/// A red outline round a node's box, and a tag with a cross and a word.
pub(super) fn paint(surface: &Surface, palette: &Palette, node: Rect, word: &str, tag: Option<Rect>) {
    surface.round_rect(node.grown(3.5), 9.0);
    surface.stroke(&palette.danger, 2.5);
    let Some(tag) = tag else { return };
    surface.round_rect(tag, 9.0);
    surface.fill(&palette.danger);
    let left = tag.at(0.0, 0.5);
    surface.context().begin_path();
    signs::cross(surface, left.plus(point(12.0, 0.0)), 3.5);
    surface.stroke(&palette.surface, 1.75);
    surface.text(word, left.x + 21.0, left.y, &palette.fonts.small_strong, &palette.surface, Align::Start);
}
