//! Exports part of a run in another tool's format.

pub use crate::format::ExportFormat;
use crate::story::Selection;
pub use crate::story::{Export, Story};
use netsplit_scenario::{Cursor, Session};
use netsplit_text::lines;
use std::borrow::Cow;
use std::ops::Range;

/// The first release's name for it.
#[deprecated = "is called ExportFormat"]
pub type Format = ExportFormat;

/// Writes the events of a range, as far as they come before the cursor; the cursor ends where it was. A history always begins
/// with the run, since what is read in it was written before.
pub fn export(session: &mut dyn Session, format: ExportFormat, events: Range<u32>) -> Export {
    export_with(session, format, events, false)
}

/// The same, with the bodies of messages if they are wanted and the format has a place for them.
#[doc(hidden)]
pub fn export_with(session: &mut dyn Session, format: ExportFormat, events: Range<u32>, has_bodies: bool) -> Export {
    let cursor = session.cursor();
    let end = events.end.min(cursor.events);
    let start = events.start.min(end);
    let events = start..end.min(start.saturating_add(format.most_events()));
    let mut export = format.write(session, Selection { events, wanted: end, has_bodies });
    back_to(session, cursor);
    // JSON lets pass what commands a terminal or turns letters around.
    if let Cow::Owned(escaped) = lines(&export.text) {
        export.text = escaped;
    }
    export
}

/// Goes back to a cursor that the session had.
fn back_to(session: &mut dyn Session, cursor: Cursor) {
    session.seek(cursor.events);
    if session.cursor().time < cursor.time {
        session.seek_time(cursor.time);
    }
}
