//! Finds moments of a run by conditions ([`netsplit_conditions`]): the next one, the one before, or all of them.

mod bodies;
mod names;
mod pursuit;
mod sight;

pub use bodies::bodies;
pub use names::Lexicon;
pub use netsplit_conditions::pattern::{self, Match, Pattern};
pub use netsplit_conditions::{LONGEST, Mistake, Names, Query, Sight, Watch};
pub use pursuit::{Pursued, Pursuit, Way, matches};
pub use sight::{sight, sights};
