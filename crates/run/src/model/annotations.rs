//! The names of a drawing's events, and their positions.

use netsplit_sim::{NodeId, Span, Time};
use serde::{Deserialize, Serialize};

/// The time from one step of a drawing to the next.
pub const STEP: Span = Span::millis(10);
/// The number of steps that a drawing can have.
pub const MOST_STEPS: u32 = 99;
/// The number of characters that an event's name can have.
pub const LONGEST_NAME: usize = 12;

/// A position in a drawing. It holds at most one event.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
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

/// Whether a text can be the name of an event.
pub fn is_name(text: &str) -> bool {
    text.chars().count() <= LONGEST_NAME && !text.contains(char::is_control)
}

/// What a drawing says besides its run: the table `[drawing]` of a file. It does not change the hash.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Annotations {
    /// The names of events.
    pub names: Vec<(Position, String)>,
    /// Whether the numbers are hidden, for the reader to fill in.
    pub is_exercise: bool,
}
