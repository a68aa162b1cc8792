//! What the pictures of a theory page show. They are directed as the steps of a lesson are.

use super::counts::{Count, stale_readers};
use super::{Page, text};
use netsplit_protocols::{Words, words};
use netsplit_run::Session;
use netsplit_run::file::{FileError, read_show};
use netsplit_run::lesson::Show;
use netsplit_sim::{InterventionKind, NodeId, Span, Time};
use std::ops::Range;

const STALE: Words = words("old value", "旧值");
const BROKEN: Words = words("invariant violated", "破坏不变式");

const BEFORE_REQUEST: Span = Span::millis(5);
const AFTER_REQUEST: Span = Span::millis(50);

/// What the picture of a page's run shows, by the run's place among them.
///
/// # Errors
/// `pictures.toml` has no table for the run, or one with a mistake. A test reads them all.
pub fn show_of(page: &Page, place: usize, run: &dyn Session) -> Result<Show, FileError> {
    read_show(text("pictures.toml"), page.runs[place].trim_end_matches(".toml"), run.scenario())
}

/// The times that a diagram of a page shows: those around the run's first planned request. All of a page's diagrams then have
/// one scale.
pub fn request_times(run: &dyn Session) -> Option<Range<Time>> {
    let request = run.scenario().timeline.iter().find(|planned| planned.what.kind() == InterventionKind::Invoke)?;
    Some(Time(request.when.at.0.saturating_sub(BEFORE_REQUEST.0))..request.when.at + AFTER_REQUEST)
}

/// The nodes at which something that the page counts has gone wrong by the cursor, each with a word that says what.
pub fn wrong_nodes(page: &Page, run: &dyn Session) -> Vec<(NodeId, Words)> {
    let mut wrong = Vec::new();
    if page.counts.contains(&Count::Stale) {
        wrong.extend(stale_readers(&run.history()).into_iter().map(|node| (node, STALE)));
    }
    if page.counts.contains(&Count::Broken) {
        let first = run.violations().first().map(|it| it.event).filter(|event| event.0 < run.cursor().events);
        wrong.extend(first.and_then(|event| Some((run.trace().event(event)?.somewhere()?, BROKEN))));
    }
    wrong
}
