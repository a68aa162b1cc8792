//! Runs for other tools, and logs of real systems.

mod logs;
mod pattern;
mod programs;
mod replay;
mod runs;
mod shiviz;

use netsplit_exchange::{ExportFormat, Extent};
use std::ops::Range;

/// An exported file, with the events in it.
struct Export {
    text: String,
    events: Range<u32>,
}

fn export(session: &mut dyn netsplit_run::Session, format: ExportFormat, events: Range<u32>) -> Export {
    let mut bytes = Vec::new();
    let extent = Extent { has_bodies: false, most_bytes: usize::MAX };
    let events = netsplit_exchange::export(session, format, events, extent, None, &mut bytes).expect("it is written");
    Export { text: String::from_utf8(bytes).expect("every format is text"), events }
}
