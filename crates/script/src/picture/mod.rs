//! What a script's `picture` block can draw. Each kind of picture has a file with its marks, and what they add to it.
//!
//! The block runs like an invariant, but outside the run's events. Its marks become the same plain data that the other
//! protocols return from `Entry::picture`.

mod given;
mod grid;
mod pipeline;
mod ring;
mod ruler;

pub(crate) use given::Given;

use crate::mistake::Wrong;
use netsplit_common::picture::{Body, Grid, Picture, PictureKind, Pipeline, Ring};

/// Something that `draw` can add to a picture.
#[derive(Debug)]
pub(crate) struct Mark {
    pub name: &'static str,
    /// The names of its values.
    pub takes: &'static [&'static str],
    /// How many of the last ones can be left out.
    pub optional: usize,
}

const CAPTION: Mark = Mark { name: "caption", takes: &["text"], optional: 0 };

/// The empty body of a kind, with its own marks. Nothing if scripts cannot draw that kind.
fn blank(kind: PictureKind) -> Option<(Body, &'static [Mark])> {
    match kind {
        PictureKind::Grid => Some((Grid::default().into(), grid::MARKS)),
        PictureKind::Ruler => Some((ruler::blank().into(), ruler::MARKS)),
        PictureKind::Ring => Some((Ring::default().into(), ring::MARKS)),
        PictureKind::Pipeline => Some((Pipeline::default().into(), pipeline::MARKS)),
        _ => None,
    }
}

/// The kinds that scripts can draw.
pub(crate) fn kinds() -> impl Iterator<Item = PictureKind> {
    PictureKind::ALL.iter().copied().filter(|kind| blank(*kind).is_some())
}

/// A picture on which nothing is drawn yet.
pub(crate) fn empty(kind: PictureKind) -> Option<Picture> {
    blank(kind).map(|(body, _)| Picture::new(body))
}

/// The marks of a kind. The reader numbers them in this order.
pub(crate) fn marks(kind: PictureKind) -> impl Iterator<Item = &'static Mark> {
    blank(kind).map_or(&[][..], |(_, marks)| marks).iter().chain([&CAPTION])
}

/// Adds a mark to a picture.
pub(crate) fn draw(picture: &mut Picture, given: &Given) -> Result<(), Wrong> {
    if given.mark.name == CAPTION.name {
        picture.caption = given.words(0);
        return Ok(());
    }
    match &mut picture.body {
        Body::Grid(body) => grid::draw(body, given),
        Body::Ruler(body) => ruler::draw(body, given),
        Body::Ring(body) => ring::draw(body, given),
        Body::Pipeline(body) => pipeline::draw(body, given),
        _ => Ok(()),
    }
}
