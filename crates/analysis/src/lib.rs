//! Analyses of a run: its flaws and its verdict, the story of a failure, pictures, performance, comparisons and transcripts.
//!
//! [`flaws`] lists what is wrong with a run, [`Conclusion`] is its verdict, and [`why`] explains a failure. [`replay`] and
//! [`steps`] play a run again, also with changes; the searches of `netsplit-search` build on them.
//!
//! Every module sees a run through [`netsplit_run::Session`], and reaches further details only through
//! [`recorded`](netsplit_run::Session::recorded).

pub mod assumptions;
mod bodies;
pub mod compare;
mod conclusion;
pub mod curve;
mod displaced;
pub mod drawing;
mod dropped;
pub mod find;
mod find_error;
mod find_remark;
pub mod flaws;
mod key_names;
mod milestones;
mod misses;
pub mod moments;
mod narration;
pub mod performance;
pub mod picture;
pub mod replay;
pub mod steps;
pub mod tag;
pub mod tolerance;
pub mod transcript;
mod variant;
pub mod vary;
pub mod why;

pub use bodies::{Bodies, message_text};
pub use conclusion::Conclusion;
pub use displaced::{NUMBERING_FIELDS, displaced_fault};
pub use find_error::{error_in, find_error};
pub use find_remark::find_remark;
pub use key_names::{PART_NAMES, SETTING_NAMES};
pub use milestones::{Milestone, MilestoneKind, milestones};
pub use misses::{Miss, missed_message_in_words, misses};
pub use narration::narrate;
pub use variant::variant_name;
