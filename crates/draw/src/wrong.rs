//! Paints the mark on a node that a lesson or the story of a failure says is wrong.

use super::geometry::{Point, Rect, point};
use super::metrics::Font;
use super::surface::{Align, Meaning};
use super::{Palette, Surface, signs};
use netsplit_sim::NodeId;

/// A wider tag would cover the picture, so its node has only the outline. In pixels.
pub(super) const WIDEST: f64 = 250.0;
/// A tag stays so far from other nodes, if it can.
pub(super) const APART: f64 = 8.0;

/// The size of the tag with this word.
pub(super) fn size(word: &str) -> Point {
    point(Font::SmallStrong.width(word) + 25.0, 18.0)
}

/// The first place at a node that lies in `room` and `is_free` for its tag.
pub(super) fn place(node: Rect, word: &str, room: Rect, is_free: &dyn Fn(Rect) -> bool) -> Option<Rect> {
    let size = size(word);
    if size.x > WIDEST {
        return None;
    }
    // A tag may slide sideways, to stay in the room.
    let slack = (room.size.x - size.x).max(0.0) / 2.0 - 0.5;
    for (across, down) in offsets(node, size) {
        let x = (node.middle.x + across - room.middle.x).min(slack).max(-slack) + room.middle.x;
        let tag = Rect { middle: point(x, node.middle.y + down), size };
        let is_inside = room.contains(tag.corner()) && room.contains(tag.at(1.0, 1.0));
        if is_inside && !tag.overlaps(node) && is_free(tag) {
            return Some(tag);
        }
    }
    None
}

/// The ways from the middle of a node to that of its tag, the best first.
fn offsets(node: Rect, size: Point) -> Vec<(f64, f64)> {
    let flush = (size.x - node.size.x) / 2.0;
    let Point { x, y } = node.grown(2.0).size.plus(size).times(0.5);
    // Above, below and beside it.
    let mut offsets =
        vec![(0.0, -y), (flush, -y), (-flush, -y), (0.0, y), (flush, y), (-flush, y), (-x, 0.0), (x, 0.0)];
    // At its corners.
    for side in [x, -x] {
        for far in [0.6, 0.8, 1.0] {
            offsets.extend([(side, -far * y), (side, far * y)]);
        }
    }
    // Beyond a line of text that stands above or below it.
    offsets.extend([(0.0, -y - 12.0), (0.0, y + 12.0)]);
    offsets
}

/// Strokes the current path, which is the outline in the box `node`, in red, and paints a tag with a word.
/// Its sign is that of [`Look::No`](super::phrase::Look::No).
pub(super) fn paint(
    surface: &Surface,
    palette: &Palette,
    (id, word): &(NodeId, String),
    node: Rect,
    tag: Option<Rect>,
) {
    surface.stroke(&palette.danger, 2.5);
    let Some(tag) = tag else { return };
    // A stem joins it to the outline, which is a circle if the node is as wide as high.
    let start = node.middle.max(tag.grown(-6.0).corner()).min(tag.grown(-6.0).at(1.0, 1.0));
    let on_circle = node.middle.plus(start.minus(node.middle).unit().times(node.size.x / 2.0));
    let end = if node.size.x == node.size.y { on_circle } else { node.edge_toward(start) };
    surface.begin_path();
    surface.add_line(start.x, start.y, end.x, end.y);
    surface.stroke(&palette.danger, 2.5);
    surface.round_rect(tag, 9.0);
    surface.fill(&palette.danger);
    let left = tag.at(0.0, 0.5);
    surface.begin_path();
    signs::exclamation_mark(surface, left.plus(point(10.0, 0.0)), 5.0);
    surface.fill(&palette.surface);
    surface.standing_for(&[Meaning::Wrong(*id)], || {
        surface.text(word, left.x + 17.0, left.y, &palette.fonts.small_strong, &palette.surface, Align::Start);
    });
}
