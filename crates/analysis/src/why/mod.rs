//! Explains why a run failed, or why a field has its value. [`explain()`] tells the story of a [`Failure`];
//! [`WriteSearch`] finds the event that wrote a field, and [`Needs`] the events that were necessary. `docs/why.md` defines
//! the terms.
//!
//! A story is made in three stages. `recorder.rs` turns the run into plain data (`record/`), and asks the nodes' kind of code
//! (`code/`) what each event read, wrote and sent. `outline/` makes steps of its events and folds some, and `telling/` puts
//! them into words. `findings.rs` calls them in order. No stage reads a sentence, and none guesses which step is wrong.
//! A short run keeps every step that changes something, because no rule for choosing a few keeps the wrong one in view.
//! JavaScript's variables and lines come from a replay with probes, so the run itself has none of their cost.
//!
//! Whatever else a story claims is the result of a replay. Excerpts give the needed events (`needs.rs`). An excerpt with
//! other processes gives the step at which a bug or a change of the script matters (`mended/`). Comparing whole runs would give
//! their first divergence, which is often harmless.
//!
//! `told/` tells the same findings in at most eight notes.
//!
//! A [`Story`] is plain data in both languages. So the command and the page tell the same, and a worker can
//! compute it.

pub(crate) mod changes;
pub(crate) mod code;
mod contradiction;
mod dispute;
mod explain;
pub(crate) mod failure;
mod faults;
mod field;
mod findings;
mod goal;
pub(crate) mod mended;
mod needs;
mod neighbour;
mod outline;
mod passages;
mod record;
mod recorder;
mod renumbering;
mod settings;
mod step;
pub(crate) mod story;
mod telling;
mod text;
pub(crate) mod told;
pub(crate) mod value;
pub(crate) mod writes;

pub use changes::{Change, changes};
pub use code::recording::recorded_fault;
pub use code::script::deciding_conditions;
pub use contradiction::{contradiction_in_words, edge_in_words};
pub use explain::{all_needed, explain};
pub use failure::{DEADLOCK, Failure};
pub use failure::{contradiction_of, recorded_failure, unknown_verdict, wrong_facts};
pub use faults::fault_in_words;
pub(crate) use faults::is_repair;
pub use field::{FieldShape, StateField};
pub use goal::Asked;
pub use mended::original::OriginalRun;
pub use needs::{Answer, Needs, Unanswered};
pub use netsplit_run::state::TreeStep;
pub use passages::{FieldChange, Passage, passages};
pub use step::{Step, steps};
pub use story::{Arrow, Conflict, Story, StoryStep};
pub use text::{Detail, Sentence};
pub use told::find::{notes_of_find, notes_without_find};
pub use told::voice::{mistake_in_moments, moments_of_event};
pub use told::{ToldNote, ToldRun, tell_failure};
pub use value::{Printer, part_at, path_text};
pub use writes::{Chain, ChainLink, FieldWrite, Reason, WriteSearch, writes};
pub use writes::{last_change, variables_after};

use field::look;
