//! How a scenario holds a drawn diagram. It is a run by hand whose requests, deliveries and losses happen at multiples of
//! [`STEP`], so links, files and verdicts need nothing of their own for it. Only the [`Annotations`] are extra.

mod obstacle;

use crate::model::Scenario;
use crate::names;
use crate::tree::Tree;
use netsplit_protocols::picture::PictureKind;
use netsplit_protocols::{Notation, TEXTBOOK};
use netsplit_sim::{Control, Intervention, NodeId, Target, Time};
pub use obstacle::warnings;

pub use crate::model::annotations::{Annotations, LONGEST_NAME, MOST_STEPS, Position, STEP, is_name};

/// The number of events that it can have.
pub const MOST_EVENTS: usize = 300;
const MOST_LANES: usize = 12;

/// Whether a scenario's protocol counts as textbooks do.
pub fn is_textbook(scenario: &Scenario) -> bool {
    scenario.config.get(TEXTBOOK) == Some(&Tree::Bool(true)) && Notation::of(&scenario.protocol).is_some()
}

/// Whether a drawing can show all that happens in a scenario. It may be empty.
pub fn is_drawing(scenario: &Scenario) -> bool {
    is_textbook(scenario) && obstacle::positions(scenario).is_ok()
}

/// Whether a scenario opens as a drawing whose numbers are hidden.
pub fn is_exercise(scenario: &Scenario) -> bool {
    scenario.drawing.is_exercise && scenario.picture == Some(PictureKind::Diagram) && is_drawing(scenario)
}

/// The lane on which an entry of the timeline is drawn, if it can be. A lost message ends before its receiver's lane.
pub fn drawn_node(what: &Intervention<Tree>) -> Option<NodeId> {
    match what {
        Intervention::Invoke(Target::Node(node), _) => Some(*node),
        Intervention::Deliver(message) | Intervention::Drop(message) => Some(message.to),
        _ => None,
    }
}

fn begins_by_hand(scenario: &Scenario) -> bool {
    let Some(first) = scenario.timeline.first() else { return false };
    first.when.at == Time::ZERO && Control::of(&first.what) == Some(Control::ByHand(true))
}

impl Annotations {
    /// Those of a scenario, without the names at nodes that it does not have.
    pub fn of(scenario: &Scenario) -> Annotations {
        let mut annotations = scenario.drawing.clone();
        annotations.names.retain(|(at, _)| at.node.index() < names::size(scenario));
        annotations
    }
}
