//! Decides which variables each step tells, so that no value contradicts an earlier step.

use super::steps::{BACKGROUND, CLOSE, Outline, REQUIRED};
use crate::why::TreeStep;
use crate::why::code::Output;
use crate::why::record::ChangeId;
use crate::why::value::size;
use netsplit_sim::EventId;
use netsplit_text::internal::SharedSort;

/// A step tells so many changes besides those that matter, and so many variables that it read. In a protocol's own words, it
/// tells fewer.
const MOST_CHANGES: usize = 5;
const MOST_READS: usize = 4;
const MOST_NARRATED: usize = 2;

impl Outline<'_> {
    pub(super) fn choose_variables(&mut self) {
        self.choose_reads();
        self.choose_changes();
        self.add_writers();
    }

    fn choose_reads(&mut self) {
        let record = self.record;
        for (event, step) in &mut self.steps {
            let is_unchanged = |name: &String| record[*event].changes.iter().all(|change| change.variable() != name);
            step.reads.retain(|name| is_unchanged(name) && record.value(*event, name).is_some());
            if self.code.is_narrated() && (step.distance > REQUIRED || record.is_at_client(*event)) {
                step.reads.clear();
            }
            if !self.code.has_hidden_state() {
                step.reads.truncate(MOST_READS);
            }
        }
    }

    /// First a role and the changes that matter to the step, then those that matter to other steps. A protocol's own words
    /// make the rest needless.
    fn choose_changes(&mut self) {
        let record = self.record;
        let mut important = Vec::new();
        for (event, step) in self.steps.iter().filter(|(_, step)| step.distance <= CLOSE) {
            important.extend(step.changes().take(1).map(|nth| &record[(*event, nth)].path));
        }
        for (event, step) in &mut self.steps {
            let changes = &record[*event].changes;
            let own: Vec<usize> = step.changes().collect();
            let mut ranked = Vec::new();
            for (nth, change) in changes.iter().enumerate() {
                let is_role = change.is_other_case() && change.path.len() == 1;
                let is_important = important.iter().any(|path| change.overlaps(path));
                let place = own.iter().position(|it| *it == nth).unwrap_or(usize::MAX);
                let is_told = !self.code.is_narrated()
                    || is_role
                    || is_important
                    || own.contains(&nth)
                    || record.fault(*event).is_some();
                if is_told && self.code.change_text(record, change).is_some() {
                    ranked.push((!is_role, place, !is_important, size(&change.old) + size(&change.new), nth));
                }
            }
            ranked.shared_sort_by_key(|rank| *rank);
            let is_bookkeeping =
                record.is_at_client(*event) && (step.distance > REQUIRED || step.outputs.contains(&Output::Answer));
            ranked.truncate(match self.code.is_narrated() {
                true if is_bookkeeping => 0,
                true if step.distance > REQUIRED => 1,
                true => MOST_NARRATED,
                false => MOST_CHANGES.max(own.len()),
            });
            // The first output chooses the quoted line.
            let main = step.outputs.first().copied().filter(|main| !matches!(main, Output::Change(_)));
            step.outputs.retain(|output| !matches!(output, Output::Change(_)));
            let place = usize::from(main.is_some());
            step.outputs.splice(place..place, ranked.into_iter().map(|(.., nth)| Output::Change(nth)));
        }
    }

    /// Adds the changes behind each value that a step reads, and behind the main old value of a required one.
    fn add_writers(&mut self) {
        let mut reads = Vec::new();
        for event in self.events() {
            let step = &self.steps[&event];
            if let (REQUIRED, Some(main)) = (step.distance, step.changes().next()) {
                reads.push((event, self.record[(event, main)].path.clone()));
            }
            for variable in self.steps[&event].reads.clone() {
                let path = vec![TreeStep::Key(variable)];
                let last = self.record.last_change(event, &path).filter(|(writer, _)| self.steps.contains_key(writer));
                if let (Some((writer, _)), Some(node)) = (last, self.record[event].node) {
                    for change in self.record.changes_of(node, &path, writer..event) {
                        self.add_change(change, BACKGROUND);
                    }
                }
                reads.push((event, path));
            }
        }
        for (event, path) in reads {
            for change in self.untold_changes(event, &path) {
                self.add_change(change, BACKGROUND);
            }
        }
    }

    /// The changes that a reader lacks to get from the earlier steps to the value that a place has before an event.
    pub fn untold_changes(&self, event: EventId, path: &[TreeStep]) -> Vec<ChangeId> {
        let record = self.record;
        let (Some(node), Some(TreeStep::Key(variable))) = (record[event].node, path.first()) else { return Vec::new() };
        let mut earlier = self.steps.range(..event).filter(|(step, _)| record[**step].node == Some(node));
        let first = earlier.find(|(id, step)| {
            step.reads.contains(variable) || step.changes().any(|nth| record[(**id, nth)].overlaps(path))
        });
        let Some((first, _)) = first else { return Vec::new() };
        let mut overwritten: Vec<&[TreeStep]> = Vec::new();
        let mut untold = Vec::new();
        for (writer, nth) in record.changes_of(node, path, *first..event).into_iter().rev() {
            let change = &record[(writer, nth)];
            if overwritten.iter().any(|later| change.path.starts_with(later)) {
                continue;
            }
            if !change.is_items {
                overwritten.push(&change.path);
            }
            if !self.steps.get(&writer).is_some_and(|step| step.outputs.contains(&Output::Change(nth))) {
                untold.push((writer, nth));
            }
        }
        untold
    }
}
