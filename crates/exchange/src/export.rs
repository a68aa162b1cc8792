//! Exports part of a run in another tool's format.

pub use crate::format::ExportFormat;
use crate::format::export_to;
use crate::story::Extent;
pub use crate::story::{Export, Story};
use netsplit_run::Session;
use std::ops::Range;

/// The page holds an export in its memory.
const MOST_BYTES: usize = 256 << 20;

/// Writes the events of a range, as far as they come before the cursor; the cursor ends where it was. A history always begins
/// with the run, since what is read in it was written before.
pub fn export(session: &mut dyn Session, format: ExportFormat, events: Range<u32>) -> Export {
    let mut bytes = Vec::new();
    let extent = Extent { has_bodies: false, most_bytes: MOST_BYTES };
    let events = export_to(session, format, events, extent, None, &mut bytes).expect("writing to memory cannot fail");
    Export { text: String::from_utf8(bytes).expect("every format is text"), events }
}
