//! Finds the parts of a subject that a recorded figure does not show.

use crate::surface::{Meaning, Recording};
use netsplit_teaching::lesson::Subject;

/// An arrow's own label may lie on it, so this share of its line is enough.
const ENOUGH: f64 = 0.4;

/// What a figure lacks.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Undrawn {
    /// No shape stands for it.
    Missing(Meaning),
    /// It is outside the picture, or under other shapes.
    Covered(Meaning),
}

/// Each message needs a line and a tip, and each part of the subject a text. [`Recording::flaws`] says whether that can be read.
pub fn undrawn(subject: &Subject, figure: &Recording) -> Vec<Undrawn> {
    let mut found = Vec::new();
    for meaning in subject.messages().flat_map(|it| [Meaning::Line(it.id), Meaning::Tip(it.id)]) {
        match figure.share_in_view(meaning) {
            None => found.push(Undrawn::Missing(meaning)),
            Some(share) if share < ENOUGH => found.push(Undrawn::Covered(meaning)),
            Some(_) => {}
        }
    }
    let acts = subject.acts.iter().flat_map(|it| it.acts()).map(Meaning::Label);
    let labels =
        acts.chain((0..subject.rows.len()).map(Meaning::Row)).chain((0..subject.counts.len()).map(Meaning::Count));
    found.extend(labels.filter(|it| figure.texts_of(*it).next().is_none()).map(Undrawn::Missing));
    found
}
