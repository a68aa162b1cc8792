//! What every protocol needs. A protocol implements [`Entry`] and describes itself in an [`About`]. The page, the command and
//! the searches know protocols only through these two and through [`any`].

// No float decides anything in a run: rounding differs between machines and optimisers.
#![cfg_attr(not(test), deny(clippy::float_arithmetic))]

pub mod about;
pub mod any;
mod arrows;
mod assumptions;
mod entry;
pub mod impossible;
mod labels;
mod macros;
pub mod narration;
pub mod picture;
mod sandbox;
pub mod shared;
pub mod start;
mod timer_action;
pub mod transactions;

pub use about::{
    About, Bug, Bugs, Field, FieldKind, Invariant, Liars, Line, Measure, OpForm, Part, Role, Words, words,
};
pub use arrows::{Arrow, Arrows};
pub use assumptions::Assumptions;
pub use entry::{Cast, Entry, HashRing, Listed, MakeSeat};
pub use impossible::Impossible;
pub use labels::LABELS;
pub use narration::{Narration, Narrator, told_line};
pub use sandbox::{FirstRequest, Sandbox};
pub use timer_action::TimerAction;
