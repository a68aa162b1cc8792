//! What a script's `picture` block can draw, and its `moments` block can mark. Each has a file with its marks, and what they add.
//!
//! The block runs like an invariant, but outside the run's events. Its marks become the same plain data that the other
//! protocols return from `Entry::picture`.

mod given;
mod grid;
pub(crate) mod logs;
pub(crate) mod moments;
pub(crate) mod phases;
mod pipeline;
mod ring;
mod ruler;

pub(crate) use given::Given;

use crate::mistake::Wrong;
use netsplit_common::picture::{Body, Grid, Phases, Picture, PictureKind, Pipeline, Ring};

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

/// What the marks of a block are added to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Target {
    Picture(PictureKind),
    /// The picture of logs. It is no [`Picture`], because only the recorded run can complete it.
    Logs,
    Moments,
}

impl Target {
    pub fn name(self) -> &'static str {
        match self {
            Target::Picture(kind) => kind.name(),
            Target::Logs => "logs",
            Target::Moments => "moments",
        }
    }

    /// The reader numbers them in this order.
    pub fn marks(self) -> impl Iterator<Item = &'static Mark> {
        let own = match self {
            Target::Picture(kind) => blank(kind).map_or(&[][..], |(_, marks)| marks),
            Target::Logs => logs::MARKS,
            Target::Moments => moments::MARKS,
        };
        own.iter().chain((self != Target::Moments).then_some(&CAPTION))
    }
}

/// The empty body of a kind, with its own marks. Nothing if scripts cannot draw that kind.
fn blank(kind: PictureKind) -> Option<(Body, &'static [Mark])> {
    match kind {
        PictureKind::Grid => Some((Grid::default().into(), grid::MARKS)),
        PictureKind::Ruler => Some((ruler::blank().into(), ruler::MARKS)),
        PictureKind::Ring => Some((Ring::default().into(), ring::MARKS)),
        PictureKind::Pipeline => Some((Pipeline::default().into(), pipeline::MARKS)),
        PictureKind::Phases => Some((Phases::empty(&[]).into(), phases::MARKS)),
        _ => None,
    }
}

/// The pictures that scripts can draw.
pub(crate) fn pictures() -> impl Iterator<Item = Target> {
    let kinds = PictureKind::ALL.iter().copied().filter(|kind| blank(*kind).is_some());
    kinds.map(Target::Picture).chain([Target::Logs])
}

/// A picture on which nothing is drawn yet.
pub(crate) fn empty(kind: PictureKind) -> Option<Picture> {
    blank(kind).map(|(body, _)| Picture::new(body))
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
        Body::Phases(body) => phases::draw_present(body, given),
    }
}
