//! Divides the room of a scene.

use crate::geometry::{Point, Rect, point};

/// The room for a client with its request and the answer, in pixels.
pub const CLIENT: Point = point(92.0, 96.0);

/// So many strips of equal height, from the top down.
pub fn strips(rect: Rect, count: usize) -> impl Iterator<Item = Rect> {
    let share = move |nth: usize| nth as f64 / count as f64;
    (0..count).map(move |nth| Rect::between(rect.at(0.0, share(nth)), rect.at(1.0, share(nth + 1))))
}

/// So many columns of equal width, from the left.
pub fn columns(rect: Rect, count: usize) -> impl Iterator<Item = Rect> {
    let share = move |nth: usize| nth as f64 / count as f64;
    (0..count).map(move |nth| Rect::between(rect.at(share(nth), 0.0), rect.at(share(nth + 1), 1.0)))
}
