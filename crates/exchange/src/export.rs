//! Exports part of a run in another tool's format.

pub use crate::format::ExportFormat;
use crate::format::export_with;
pub use crate::story::{Export, Story};
use netsplit_scenario::Session;
use std::ops::Range;

/// The first release's name for it.
#[deprecated = "is called ExportFormat"]
pub type Format = ExportFormat;

/// Writes the events of a range, as far as they come before the cursor; the cursor ends where it was. A history always begins
/// with the run, since what is read in it was written before.
pub fn export(session: &mut dyn Session, format: ExportFormat, events: Range<u32>) -> Export {
    export_with(session, format, events, false)
}
