//! The captions of sides, quorums and arrows. Each stands near what it explains, where it covers no node and no other caption.

use super::pills::nearest_free;
use crate::geometry::{Point, Rect, point};
use crate::phrase::Phrase;

/// The height of the strip above the nodes that is kept for captions, in pixels.
pub const STRIP: f64 = 26.0;
/// The height of a caption, and the room at each of its ends.
const HEIGHT: f64 = 22.0;
pub const PADDING: f64 = 6.0;

/// The distance between the places that are tried along an edge.
const STEP: f64 = 12.0;

/// A phrase in its place.
#[derive(Clone, PartialEq, Debug)]
pub struct Caption {
    pub rect: Rect,
    pub phrase: Phrase,
}

/// Gives captions their places, one after the other.
pub struct Placer {
    /// What is taken.
    pub obstacles: Vec<Rect>,
    /// How far from a corner a caption may stand, in pixels.
    pub reach: f64,
}

impl Placer {
    /// The size of a caption with this phrase.
    pub fn size(phrase: &Phrase) -> Point {
        point(phrase.width + 2.0 * PADDING, HEIGHT)
    }

    /// The first free place, if there is one. Each try is a place for the caption's middle, how far it may lie from there,
    /// and the room that the caption must stay in.
    pub fn place(&mut self, phrase: Phrase, tries: impl IntoIterator<Item = (Point, f64, Rect)>) -> Option<Caption> {
        let size = Placer::size(&phrase);
        let free = |(wanted, reach, room)| nearest_free(size, wanted, reach, None, room, &self.obstacles);
        let rect = Rect { middle: tries.into_iter().find_map(free)?, size };
        self.obstacles.push(rect);
        Some(Caption { rect, phrase })
    }

    /// A place near the top left corner of the first of `rooms` that has one, or else further along a top edge.
    pub fn in_corner(&mut self, phrase: Phrase, rooms: &[Rect]) -> Option<Caption> {
        let half = Placer::size(&phrase).times(0.5);
        let reach = self.reach;
        let mut tries: Vec<_> = rooms.iter().map(|room| (room.corner().plus(half), reach, *room)).collect();
        for room in rooms {
            let places = (1..(room.size.x / STEP) as u32).map(|nth| half.plus(point(STEP * f64::from(nth), 0.0)));
            tries.extend(places.map(|at| (room.corner().plus(at), 0.0, *room)));
        }
        self.place(phrase, tries)
    }
}
