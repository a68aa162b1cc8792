//! Exports runs in other tools' formats, and imports logs of real systems.
//!
//! [`export()`] writes part of a run. [`shiviz`] reads a log into the same kind of trace that a run has, and [`Replay`]
//! plays it.

mod diagram;
mod format;
mod history;
mod itf;
mod jsonl;
mod mermaid;
pub mod pattern;
mod perfetto;
mod program_history;
mod recorded_test;
pub mod replay;
mod sequence;
pub mod shiviz;
mod story;

pub use format::{ExportFormat, export};
pub use history::records_as_json_lines;
pub use recorded_test::{NETWORK, OPERATION, RecordedTest, STDERR, VERDICT};
pub use replay::Replay;
pub use sequence::{Sequence, SequenceDrawing};
pub use story::Extent;
