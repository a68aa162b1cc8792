//! A query language for runs. A *condition* finds the next or previous moment at which it becomes true:
//! `any node.role == leader and term > 3`, `event deliver Vote at n3`, `violated(agreement)`. A *pattern* is a shape
//! that messages form in a trace, such as a broadcast or a message that overtakes another.
//!
//! [`Query::read`] parses a condition against the [`Names`] of a run, so a misspelt name is reported with its position
//! and the accepted names. A [`Watch`] evaluates the condition after each event, and looks only at the nodes that the
//! event touched.
//!
//! A condition on states *matches* at an event that changes it from false to true. A condition on the event itself
//! (`event …`, `line …`, `lamport …`) matches at every event for which it is true. Conditions joined by `or` are
//! evaluated separately.

mod constraint;
mod expr;
mod fault_names;
mod invariant;
mod judge;
mod messages;
mod mistake;
mod names;
pub mod pattern;
mod read;
mod token;
mod value;
mod watch;

pub use constraint::{Constraint, NodeState, variable_path};
pub use expr::Query;
pub use fault_names::{SECOND_NAMES, timeline_key};
pub use invariant::{Invariant, Mention, Witness};
pub use judge::Sight;
pub use mistake::{Expected, Mistake, Named, Slip};
pub use names::Names;
pub use read::paths::condition;
pub use token::LONGEST;
pub use watch::Watch;
