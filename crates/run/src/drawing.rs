//! How a scenario holds a drawn diagram. It is a run by hand whose requests, deliveries and losses happen at multiples of
//! [`STEP`], so links, files and verdicts need nothing of their own for it. Only the [`Annotations`] are extra.

mod obstacle;

use crate::model::Scenario;
use crate::names;
use crate::reserved::DRAWING;
use crate::tree::Tree;
use netsplit_protocols::picture::PictureKind;
use netsplit_protocols::{Notation, TEXTBOOK};
use netsplit_sim::{Control, Intervention, NodeId, Span, Target, Time};
pub use obstacle::warnings;

/// The time from one step of a drawing to the next.
pub const STEP: Span = Span::millis(10);
/// The number of steps that a drawing can have.
pub const MOST_STEPS: u32 = 99;
/// The number of events that it can have.
pub const MOST_EVENTS: usize = 300;
/// The number of characters that an event's name can have.
pub const LONGEST_NAME: usize = 12;
const MOST_LANES: usize = 12;

/// A position in a drawing. It holds at most one event.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Position {
    /// The step, from 1.
    pub step: u32,
    /// The lane.
    pub node: NodeId,
}

impl Position {
    /// The position of a node at a time, if that is the time of a step.
    pub fn at(node: NodeId, time: Time) -> Option<Position> {
        let position = Position { step: u32::try_from(time.0 / STEP.0).ok()?, node };
        ((1..=MOST_STEPS).contains(&position.step) && position.time() == time).then_some(position)
    }

    /// The time of its step.
    pub fn time(self) -> Time {
        Time(STEP.0 * u64::from(self.step))
    }
}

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
    Annotations::of(scenario).is_exercise && scenario.picture() == Some(PictureKind::Diagram) && is_drawing(scenario)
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

/// Whether a text can be the name of an event.
pub fn is_name(text: &str) -> bool {
    text.chars().count() <= LONGEST_NAME && !text.contains(char::is_control)
}

/// What a drawing says besides its run: the table `[drawing]` of a file. It does not change the hash.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Annotations {
    /// The names of events.
    pub names: Vec<(Position, String)>,
    /// Whether the numbers are hidden, for the reader to fill in.
    pub is_exercise: bool,
}

impl Annotations {
    /// Those of a scenario. Malformed ones, which only a link can hold, are left out.
    pub fn of(scenario: &Scenario) -> Annotations {
        let Some(Tree::Map(table)) = scenario.config.get(DRAWING) else { return Annotations::default() };
        let nodes = names::size(scenario);
        let names = match table.get("names") {
            Some(Tree::List(names)) => names.iter().filter_map(|name| stored_name(name, nodes)).collect(),
            _ => Vec::new(),
        };
        Annotations { names, is_exercise: table.get("exercise") == Some(&Tree::Bool(true)) }
    }

    /// Replaces those of a scenario.
    pub fn store(self, scenario: &mut Scenario) {
        let stored = |(at, name): (Position, String)| {
            Tree::List(vec![Tree::Int(at.node.0.into()), Tree::Int(at.step.into()), Tree::Text(name)])
        };
        let mut table = Vec::new();
        if !self.names.is_empty() {
            table.push(("names", Tree::List(self.names.into_iter().map(stored).collect())));
        }
        if self.is_exercise {
            table.push(("exercise", Tree::Bool(true)));
        }
        scenario.reserve(DRAWING, table);
    }
}

fn stored_name(stored: &Tree, nodes: usize) -> Option<(Position, String)> {
    let Tree::List(parts) = stored else { return None };
    let [Tree::Int(node), Tree::Int(step), Tree::Text(name)] = &parts[..] else { return None };
    let at = Position { step: u32::try_from(*step).ok()?, node: NodeId(u16::try_from(*node).ok()?) };
    (at.node.index() < nodes && (1..=MOST_STEPS).contains(&at.step) && is_name(name)).then(|| (at, name.clone()))
}
