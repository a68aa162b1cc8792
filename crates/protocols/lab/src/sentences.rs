//! No sentence that narrates a run has a hole: its event has a value for each placeholder.

use crate::Lab;
use netsplit_common::Entry;
use netsplit_common::narration::{Narrator, told_line};
use netsplit_sim::trace::What;
use std::collections::BTreeSet;

impl<E: Entry> Lab<E> {
    /// The first sentence of the run that has a placeholder without a value.
    pub(crate) fn sentence_with_a_hole(&self) -> Option<&'static str> {
        let trace = self.run.trace();
        let replay = &|event, with_figure| self.run.said(event, with_figure);
        let narrator =
            Narrator { about: E::ABOUT, trace, replay, names: &[], has_remarks: false, span: |_| String::new() };
        let mut seen = BTreeSet::new();
        for (event, row) in trace.events() {
            let Some(line) = told_line(E::ABOUT, trace, event) else { continue };
            // A past face takes a replay, so a sentence is checked once for each kind of event.
            let kind = (matches!(row.what, What::Deliver(_)), matches!(row.what, What::Timer(_) | What::Fault(_)));
            if seen.insert((line, kind)) && narrator.tell(event).is_some_and(|told| !told.is_complete) {
                return Some(E::ABOUT.lines[usize::from(line)].say.en);
            }
        }
        None
    }
}
