//! First steps, time and order: links, logical and physical clocks, causal broadcast and snapshots.

// No float decides anything in a run: rounding differs between machines and optimisers.
#![cfg_attr(not(test), deny(clippy::float_arithmetic))]

mod card;
pub mod causal_broadcast;
pub mod chandy_lamport;
pub mod clock_sync;
pub mod lamport_clock;
pub mod ping;
pub mod reliable_link;
mod textbook;
pub mod vector_clock;

pub use textbook::{DRAWING_SETTINGS, DiagramKind, Notation, TEXTBOOK};
