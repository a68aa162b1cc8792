//! The nodes n1, n2 and so on, by their places from 0. Where all of them are choices, these are also the places of an answer.

use crate::practice::draw::Draw;
use crate::practice::wording::and;
use crate::practice::{Answer, Choice, Form, Picks};
use netsplit_sim::NodeId;
use netsplit_text::Bilingual;

pub(super) fn id(place: usize) -> NodeId {
    NodeId(place as u16)
}

pub(super) fn name(place: usize) -> String {
    format!("n{}", place + 1)
}

/// `n1, n2 and n4`.
pub(super) fn listed(places: &[usize]) -> Bilingual {
    and(&Vec::from_iter(places.iter().copied().map(name)))
}

/// All places in a random order.
pub(super) fn shuffled(draw: &mut Draw, count: usize) -> Vec<usize> {
    let mut places = Vec::from_iter(0..count);
    draw.shuffle(&mut places);
    places
}

/// Any set of the nodes.
pub(super) fn any_of(names: &[String]) -> Form {
    Form::Choices(Picks::Set, (0..names.len()).map(|place| Choice::node(id(place), names)).collect())
}

/// A node that an answer has picked wrongly, or else one that it has missed.
pub(super) fn first_mistake(answer: &Answer, right: &[usize]) -> Option<usize> {
    let extra = answer.picks().iter().find(|place| !right.contains(place));
    extra.or(right.iter().find(|place| !answer.picks().contains(place))).copied()
}
